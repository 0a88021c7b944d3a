// SPDX-License-Identifier: MIT
#include "raftcore/outside/laboverlay.h"

#include "raftcore/files/errortext.h"
#include "raftcore/outside/labsources.h"
#include "raftcore/outside/servicehooks.h"
#include "raftcore/outside/tr.h"

#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>

#include <set>

namespace raft::outside {

namespace {

QString findAbove(QDir directory, const QStringList& names)
{
    do {
        for (const QString& name : names) {
            if (directory.exists(name))
                return directory.filePath(name);
        }
    } while (directory.cdUp());
    return {};
}

// The shim wraps these methods.
Result<Ok> hookNetwork(const QString& path, QString& source)
{
    const auto hook = [&](const QString& pattern, const QString& replacement) {
        const QString before = source;
        return source.replace(linePattern(pattern), replacement) != before;
    };
    QString missing;
    for (const char* each : {"AddServer", "DeleteServer", "Connect", "Enable", "ProcessReq"}) {
        const QString name = QLatin1String(each);
        if (!hook(QStringLiteral(R"(^(func \(\w+ \*Network\) )(?i:%1)\()").arg(name),
                  QStringLiteral(R"(\1untapped%1()").arg(name)))
            missing = name;
    }
    if (!hook(QStringLiteral(R"((go \w+\.)[pP]rocessReq\()"), QStringLiteral(R"(\1tapRequest()")))
        missing = QStringLiteral("go processReq");
    if (!hook(QStringLiteral(R"((\bserver\.dispatch\((?:\w+, )?(\w+)\)))"),
              QStringLiteral(R"(tapDispatch(server, \2, func() replyMsg { return \1 }))")))
        missing = QStringLiteral("server.dispatch");
    if (missing.isEmpty())
        return Ok{};
    return Error{
        OutsideText::tr("Cannot tap %1, because it has no “%2”. Restore the course's version of this file.")
            .arg(path, missing)
            .toStdString()};
}

// An editor's spelling check may have turned the course's "endname" into "endName".
QString withFieldsOf(const QString& network, QString shim)
{
    for (const char* each : {"endname", "svcMeth", "replyCh"}) {
        const QString name = QLatin1String(each);
        const QRegularExpressionMatch found =
            linePattern(QStringLiteral(R"(\breqMsg struct \{[\s\S]*?^\s*((?i:%1))\s)").arg(name))
                .match(network);
        if (found.hasMatch())
            shim.replace(QStringLiteral("req.") + name, QStringLiteral("req.") + found.captured(1));
    }
    return shim;
}

// Gives the shim the test that a network belongs to, for its name and result.
void hookTests(const QString& directory, Sources& overlay)
{
    static const QRegularExpression creation = linePattern(QStringLiteral(
        R"(^(func [^\n]*?\b([a-zA-Z]\w*) \*testing\.[TB]\b[^\n]*\{\r?\n(?:(?!\})[^\n]*\n)*?[^\n]*?)labrpc\.MakeNetwork\(\))"));
    for (auto& [path, source] : sourcesIn(directory)) {
        if (source.contains(u"labrpc.MakeNetwork()"))
            overlay[path] =
                source.replace(creation, QStringLiteral(R"(\1labrpc.TapTest(\2, labrpc.MakeNetwork()))"));
    }
}

// Since 2026, the tester starts each server from a program that make has built, which may be older than the code.
// The shim rebuilds it (resources/tap/server.go).
void hookServers(const QString& directory, Sources& overlay)
{
    const Sources sources = sourcesIn(directory);
    const QString start = QStringLiteral("exec.Command(");
    const QString labrpc = labrpcImportIn(sources);
    for (const auto& [path, source] : sources) {
        if (labrpc.isEmpty() || !source.contains(start))
            continue;
        QString& edited = overlay.try_emplace(path, source).first->second;
        importShim(edited.replace(start, QStringLiteral("raftariumTap.TapServer(exec.Command)(")), labrpc);
    }
}

// Annotations go to a running test. In play mode there is none, and they would follow a nil pointer.
void muteAnnotations(const QString& directory, Sources& overlay)
{
    // The head of a function such as "func Annotate(tag string, details interface{}) {".
    static const QRegularExpression head =
        linePattern(QStringLiteral(R"(^(func \w*Annotat\w*\((?:(?:interface|struct)\s*\{\s*\}|[^{])*+\{))"));
    for (const auto& [path, source] : sourcesIn(directory)) {
        if (source.contains(head))
            overlay.try_emplace(path, source)
                .first->second.replace(head, QStringLiteral(R"(\1 defer func() { _ = recover() }();)"));
    }
}

Result<Ok> addPlayTest(const QDir& directory, Sources& overlay)
{
    for (const auto& [path, source] : sourcesIn(directory.path())) {
        if (!source.contains(u"\nfunc Make("))
            continue;
        const QString package = linePattern(QStringLiteral(R"(^package \w+)")).match(source).captured();
        overlay[directory.filePath(QStringLiteral("raftarium_play_test.go"))] =
            QStringLiteral("%1\nimport %2\nimport \"testing\"\nfunc TestRaftariumPlay(*testing.T) { "
                           "labrpc.TapPlay(Make) }\n")
                .arg(package, labrpcImportIn(sourcesIn(directory.path())));
        return Ok{};
    }
    return Error{
        OutsideText::tr(
            "Run this in the directory with your Raft's Make function, such as src/raft or src/raft1.")
            .toStdString()};
}

Result<Ok> writeOverlay(const Sources& overlay, const QString& path)
{
    QJsonObject replacements;
    for (const auto& [original, source] : overlay) {
        const QString copy =
            QStringLiteral("%1-%2-%3")
                .arg(path, QString::number(replacements.size()), QFileInfo(original).fileName());
        replacements[original] = copy;
        if (Result<Ok> written = writeScratchFile(copy, source.toUtf8()); !written)
            return written;
    }
    return writeScratchFile(path,
                            QJsonDocument(QJsonObject{{QStringLiteral("Replace"), replacements}}).toJson());
}

// A variable hides the value that "go env -w" saved under its name, so we must carry that value over.
// Only Go knows where it saves these values on each system.
QString goSetting(const Child::Setup& setup, const QString& name)
{
    constexpr int timeoutMs = 10'000; // Go answers within milliseconds. This limit only ends one that hangs.
    if (QString value = setup.environment.value(name); !value.isEmpty())
        return value;
    QProcessEnvironment environment = setup.environment;
    // Otherwise Go may first download the version that a go.mod asks for.
    environment.insert(QStringLiteral("GOTOOLCHAIN"), QStringLiteral("local"));
    const QString& program = setup.command.first();
    QProcess go;
    go.setProcessEnvironment(environment);
    go.setWorkingDirectory(setup.directory);
    go.start(program.endsWith(u"/go") ? program : QStringLiteral("go"), {QStringLiteral("env"), name});
    return go.waitForFinished(timeoutMs) && go.exitCode() == 0
        ? QString::fromUtf8(go.readAllStandardOutput()).trimmed()
        : QString();
}

// Labs up to 2020 have no go.mod. They import either "labrpc" from the GOPATH, or "../labrpc".
void useOldLayout(const QDir& source, Child::Setup& setup)
{
    setup.environment.insert(QStringLiteral("GO111MODULE"), QStringLiteral("off"));
    for (const auto& [path, text] : sourcesIn(source.filePath(QStringLiteral("raft")))) {
        if (!text.contains(linePattern(QStringLiteral(R"(^(import)?\s*"labrpc")"))))
            continue;
        const QString name = QStringLiteral("GOPATH"), root = QFileInfo(source.path()).path();
        const QString others = goSetting(setup, name);
        setup.environment.insert(name, others.isEmpty() ? root : root + u':' + others);
        return;
    }
}

} // namespace

Result<Ok> writeScratchFile(const QString& path, const QByteArray& bytes)
{
    QFile file(path);
    if (file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() && file.flush())
        return Ok{};
    return files::cannotWrite(path.toStdString(), file.errorString().toStdString());
}

bool blamesHook(const QString& line)
{
    // As in "./config.go:12:3: cannot use raftariumTap.TapRaft(…".
    static const QRegularExpression complaint(QStringLiteral(R"(\.go:\d+:\d+: .*(?i:raftarium))"));
    return line.contains(complaint);
}

Result<TappedLab> overlayLab(const Options& options, const QString& scratch, bool hooksTester)
{
    const QDir directory(QDir(options.directory).canonicalPath());
    const QString network =
        findAbove(directory, {QStringLiteral("labrpc/labrpc.go"), QStringLiteral("src/labrpc/labrpc.go")});
    if (network.isEmpty())
        return Error{OutsideText::tr("There is no labrpc/labrpc.go in or above %1. Run this in your lab's "
                                     "src/raft or src/raft1 directory.")
                         .arg(directory.path())
                         .toStdString()};
    const QDir labrpc = QFileInfo(network).dir(), source = QFileInfo(labrpc.path()).dir();
    Sources overlay{{network, sourcesIn(labrpc.path())[network]}};
    if (const Result<Ok> hooked = hookNetwork(network, overlay[network]); !hooked)
        return hooked.error();
    for (const auto& [path, text] : sourcesIn(QStringLiteral(":/tap")))
        overlay[labrpc.filePath(QStringLiteral("raftarium_") + QFileInfo(path).fileName())] =
            withFieldsOf(overlay[network], text);
    std::set<QString> packages{directory.path()};
    for (const QFileInfo& sibling : source.entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot))
        packages.insert({sibling.filePath(), sibling.filePath() + QStringLiteral("/rsm")});
    packages.erase(labrpc.path());
    TappedLab lab;
    for (const QString& package : packages) {
        hookTests(package, overlay);
        if (hooksTester) {
            hookTester(package, overlay);
            lab.seesPersister = hookPersister(package, overlay) || lab.seesPersister;
        }
        if (!QFileInfo(package).fileName().startsWith(u"tester"))
            continue;
        hookServers(package, overlay);
        if (options.play)
            muteAnnotations(package, overlay);
    }
    if (hooksTester)
        hookServices({packages.begin(), packages.end()}, overlay);

    Child::Setup& setup = lab.setup;
    setup.directory = directory.path();
    setup.command = options.command.isEmpty() ? QStringList{QStringLiteral("go"), QStringLiteral("test")}
                                              : options.command;
    if (options.play) {
        if (const Result<Ok> added = addPlayTest(directory, overlay); !added)
            return added.error();
        if (!options.onlyBuilds)
            setup.command << QStringLiteral("-test.run=^TestRaftariumPlay$")
                          << QStringLiteral("-test.timeout=0");
        setup.environment.insert(QStringLiteral("RAFTARIUM_NODES"), QString::number(options.nodes));
        setup.environment.insert(QStringLiteral("RAFTARIUM_EXAM"), QString::number(options.isExam ? 1 : 0));
        setup.environment.insert(QStringLiteral("RAFTARIUM_SNAPSHOTS"),
                                 QString::number(options.snapshotEntries));
    }
    const QString file = scratch + QStringLiteral("/overlay");
    if (const Result<Ok> written = writeOverlay(overlay, file); !written)
        return written.error();
    // GOFLAGS also reaches Go through make or a script. Cached tests would not run, and vet cannot read overlays.
    const QString flags = QStringLiteral("GOFLAGS");
    lab.usersFlags = goSetting(setup, flags);
    setup.environment.insert(flags,
                             QStringLiteral("-count=1 %1 -overlay=%2 -vet=off").arg(lab.usersFlags, file));
    setup.environment.insert(QStringLiteral("RAFTARIUM_LAB"), source.path());
    setup.environment.insert(QStringLiteral("GOTMPDIR"), scratch);
    setup.environment.insert(QStringLiteral("PWD"), directory.path()); // Go prefers it to the real path
    if (findAbove(source, {QStringLiteral("go.mod")}).isEmpty()
        && !directory.exists(QStringLiteral("go.mod")))
        useOldLayout(source, setup);
    return lab;
}

} // namespace raft::outside
