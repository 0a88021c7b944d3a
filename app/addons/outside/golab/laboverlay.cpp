// SPDX-License-Identifier: MIT
#include "app/addons/outside/golab/laboverlay.h"

#include "app/addons/outside/golab/govet.h"
#include "app/addons/outside/golab/labsources.h"
#include "app/addons/outside/golab/servicehooks.h"
#include "app/addons/outside/host/tr.h"
#include "raftcore/files/errortext.h"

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

// The file that defines the course's network, in a package beside this directory or beside one above it.
QString findNetwork(const QDir& start)
{
    if (QString usual =
            findAbove(start, {QStringLiteral("labrpc/labrpc.go"), QStringLiteral("src/labrpc/labrpc.go")});
        !usual.isEmpty())
        return usual;
    constexpr int maxLevels = 3; // as from src/kvraft1/rsm
    QDir directory = start;
    for (int level = 0; level < maxLevels; ++level, directory.cdUp()) {
        for (const QFileInfo& package : directory.entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            for (const auto& [path, source] : sourcesIn(package.filePath())) {
                if (source.contains(u"\nfunc MakeNetwork(") && source.contains(u"\ntype ClientEnd struct"))
                    return path;
            }
        }
    }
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
    // These two only improve a message, so a network may lack them. The panic must not be in a file of the shim.
    hook(QStringLiteral(R"(^(func MakeService\((\w+) (?:interface ?\{\}|any)\) [^{\n]*\{))"),
         QStringLiteral(R"(\1 tapNoteService(\2);)"));
    hook(QStringLiteral(
             R"(^(func \(\w+ \*ClientEnd\) Call\((\w+) string, (\w+)[^,\n]*, (\w+) [^,\n]*\) bool \{))"),
         QStringLiteral(R"(\1 if mistake := tapMistakeIn(\2, \3, \4); mistake != "" { panic(mistake) };)"));
    if (missing.isEmpty())
        return Ok{};
    return Error{
        OutsideText::tr("Cannot tap %1, because it has no “%2”. Restore the course's version of this file.")
            .arg(path, missing)
            .toStdString()};
}

// An editor's spelling check may have turned the course's "endname" into "endName".
QString withNamesOf(const QString& network, QString shim)
{
    static const QRegularExpression package = linePattern(QStringLiteral(R"(^package \w+)"));
    shim.replace(QStringLiteral("\npackage labrpc\n"), u'\n' + package.match(network).captured() + u'\n');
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
        R"(^(func [^\n]*?\b([a-zA-Z]\w*) \*testing\.[TB]\b[^\n]*\{\r?\n(?:(?!\})[^\n]*\n)*?[^\n]*?)\b(\w+)\.MakeNetwork\(\))"));
    for (auto& [path, source] : sourcesIn(directory)) {
        if (source.contains(u".MakeNetwork()"))
            overlay[path] = source.replace(creation, QStringLiteral(R"(\1\3.TapTest(\2, \3.MakeNetwork()))"));
    }
}

// Since 2026, the tester starts each server from a program that make has built, which may be older than the code.
// The shim rebuilds it (app/addons/outside/golab/shim/server.go).
void hookServers(const QString& directory, const QString& network, Sources& overlay)
{
    const Sources sources = sourcesIn(directory);
    const QString start = QStringLiteral("exec.Command(");
    const QString labrpc = labrpcImportIn(sources, network);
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

Result<Ok> addPlayTest(const QDir& directory, const QString& network, Sources& overlay)
{
    const Sources sources = sourcesIn(directory.path());
    const QString make = constructorIn(sources);
    for (const auto& [path, source] : sources) {
        // CMU's NewPeer has no persister, which play mode needs.
        if (make.isEmpty() || make == u"NewPeer" || !source.contains(QStringLiteral("\nfunc %1(").arg(make)))
            continue;
        const QString package = linePattern(QStringLiteral(R"(^package \w+)")).match(source).captured();
        overlay[directory.filePath(QStringLiteral("raftarium_play_test.go"))] =
            QStringLiteral("%1\nimport labrpc %2\nimport \"testing\"\nfunc TestRaftariumPlay(*testing.T) { "
                           "labrpc.TapPlay(%3) }\n")
                .arg(package, labrpcImportIn(sources, network), make);
        return Ok{};
    }
    return Error{
        OutsideText::tr(
            "Run this in the directory with your Raft's Make function, such as src/raft or src/raft1.")
            .toStdString()};
}

// Every test program that contains a Raft can then rehearse it (lockstep/rehearsal.h), also that of a key-value lab.
// Go runs the init functions in the order of their files, and ours must come last.
void addRehearsal(const QString& directory, const QString& network, Sources& overlay)
{
    const Sources sources = sourcesIn(directory);
    const QString make = constructorIn(sources), labrpc = labrpcImportIn(sources, network);
    for (const auto& [path, source] : sources) {
        if (make.isEmpty() || labrpc.isEmpty() || path.endsWith(u"_test.go")
            || !source.contains(QStringLiteral("\nfunc %1(").arg(make)))
            continue;
        overlay[directory + QStringLiteral("/zz_raftarium_rehearsal.go")] =
            QStringLiteral("%1\nimport raftariumTap %2\nfunc init() { raftariumTap.TapRehearse(%3) }\n")
                .arg(linePattern(QStringLiteral(R"(^\x{FEFF}?\Kpackage \w+)")).match(source).captured(),
                     labrpc, make);
    }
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

// Labs up to 2020 have no go.mod. They import their network either from the GOPATH, or as "../labrpc".
void useOldLayout(const QDir& labrpc, Child::Setup& setup)
{
    setup.environment.insert(QStringLiteral("GO111MODULE"), QStringLiteral("off"));
    const QString imported =
        labrpcImportIn(sourcesIn(labrpc.filePath(QStringLiteral("../raft"))), labrpc.dirName()).remove(u'"');
    const QString name = QStringLiteral("GOPATH"), ending = QStringLiteral("/src/") + imported;
    if (!labrpc.path().endsWith(ending))
        return;
    const QString root = labrpc.path().chopped(ending.size()), others = goSetting(setup, name);
    setup.environment.insert(name, others.isEmpty() ? root : root + u':' + others);
}

// Go holds back or wraps a test's output when it is given a package or -json. So this script copies it to a file.
// It does not wait long for the copy, because a server that the test has left behind keeps the pipe open.
constexpr auto outputCopier = R"(#!/bin/sh
pipe=$0-$$
mkfifo "$pipe" || exec "$@"
{ tee -a "$0.log" <"$pipe"; rm -f "$pipe"; } &
"$@" >"$pipe" 2>&1
code=$? tries=100
while [ -e "$pipe" ] && [ $((tries -= 1)) -gt 0 ]; do sleep 0.01; done
exit $code
)";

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
    const QString network = findNetwork(directory);
    if (network.isEmpty())
        return Error{OutsideText::tr("There is no labrpc/labrpc.go in or above %1. Run this in your lab's "
                                     "src/raft or src/raft1 directory.")
                         .arg(directory.path())
                         .toStdString()};
    const QDir labrpc = QFileInfo(network).dir(), source = QFileInfo(labrpc.path()).dir();
    if (const Result<Ok> named = checkFieldNames(source.path(), options.fields); !named)
        return named.error();
    Sources overlay{{network, sourcesIn(labrpc.path())[network]}};
    if (const Result<Ok> hooked = hookNetwork(network, overlay[network]); !hooked)
        return hooked.error();
    for (const auto& [path, text] : sourcesIn(QStringLiteral(":/tap")))
        overlay[labrpc.filePath(QStringLiteral("raftarium_") + QFileInfo(path).fileName())] =
            withNamesOf(overlay[network], text);
    std::set<QString> packages{directory.path()};
    for (const QFileInfo& sibling : source.entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot))
        packages.insert({sibling.filePath(), sibling.filePath() + QStringLiteral("/rsm")});
    packages.erase(labrpc.path());
    TappedLab lab;
    QStringList constructors{QStringLiteral("Make")}; // for the probes, which also reach deeper packages
    for (const QString& package : packages) {
        constructors << constructorIn(sourcesIn(package));
        hookTests(package, overlay);
        if (options.isVirtual && (hooksTester || options.play))
            addRehearsal(package, labrpc.dirName(), overlay);
        if (hooksTester) {
            hookTester(package, labrpc.dirName(), overlay);
            lab.seesPersister = hookPersister(package, labrpc.dirName(), overlay) || lab.seesPersister;
        }
        if (!QFileInfo(package).fileName().startsWith(u"tester"))
            continue;
        hookServers(package, labrpc.dirName(), overlay);
        if (options.play)
            muteAnnotations(package, overlay);
    }
    if (hooksTester)
        hookServices({packages.begin(), packages.end()}, labrpc.dirName(), overlay);

    Child::Setup& setup = lab.setup;
    setup.directory = directory.path();
    setup.command = options.command.isEmpty() ? QStringList{QStringLiteral("go"), QStringLiteral("test")}
                                              : options.command;
    setup.environment.insert(QStringLiteral("RAFTARIUM_MAKE"), constructors.join(u' ').simplified());
    if (options.play) {
        if (const Result<Ok> added = addPlayTest(directory, labrpc.dirName(), overlay); !added)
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
    const QString copier = scratch + QStringLiteral("/output");
    if (const Result<Ok> written = writeScratchFile(copier, outputCopier); !written)
        return written.error();
    QFile::setPermissions(copier, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    lab.outputCopy = copier + QStringLiteral(".log");
    // GOFLAGS also reaches Go through make or a script. Cached tests would not run.
    const QString flags = QStringLiteral("GOFLAGS");
    lab.usersFlags = goSetting(setup, flags);
    const Result<QString> vet = prepareVet(scratch, setup.command + QStringList{lab.usersFlags});
    if (!vet)
        return vet.error();
    setup.environment.insert(
        flags, QStringLiteral("-count=1 -exec=%1 %2 -overlay=%3 %4").arg(copier, lab.usersFlags, file, *vet));
    setup.environment.insert(QStringLiteral("RAFTARIUM_LAB"), source.path());
    QStringList fields;
    for (const auto& [theirs, standard] : options.fields)
        fields << theirs + u'=' + standard;
    setup.environment.insert(QStringLiteral("RAFTARIUM_FIELDS"), fields.join(u','));
    setup.environment.insert(QStringLiteral("GOTMPDIR"), scratch);
    setup.environment.insert(QStringLiteral("PWD"), directory.path()); // Go prefers it to the real path
    if (findAbove(source, {QStringLiteral("go.mod")}).isEmpty()
        && !directory.exists(QStringLiteral("go.mod")))
        useOldLayout(labrpc, setup);
    return lab;
}

} // namespace raft::outside
