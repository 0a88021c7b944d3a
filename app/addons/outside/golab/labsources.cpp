// SPDX-License-Identifier: MIT
#include "app/addons/outside/golab/labsources.h"

#include "app/addons/outside/host/dialect.h"
#include "app/addons/outside/host/tr.h"

#include <QDir>
#include <QDirIterator>

#include <algorithm>

namespace raft::outside {

namespace {

bool anyContains(const Sources& sources, const QString& pattern)
{
    const QRegularExpression wanted = linePattern(pattern);
    return std::ranges::any_of(sources, [&](const auto& each) { return each.second.contains(wanted); });
}

// In the course's raft1, server.go belongs to the tester. Elsewhere a file of that name is the student's.
bool isCourseFile(const QString& path, const QString& source)
{
    static const QRegularExpression name(QStringLiteral(R"(/(config|test|kvtest|porcupine|\w+_test)\.go$)"));
    return path.contains(name) || (path.endsWith(u"/server.go") && source.contains(u"type rfsrv struct"));
}

// t.Fatalf(format, x) becomes t.Fatalf("%s", raftariumTap.TapFailf(format, x)).
void hookFailures(QString& source)
{
    // The second group is a list of arguments with balanced parentheses, apart from those in literals and comments.
    static const QRegularExpression call = linePattern(QStringLiteral(
        R"re(\.Fatal(f?)(\((?:[^()"'`/]++|"(?:\\.|[^"\\\n])*+"|`[^`]*+`|'(?:\\.|[^'\\\n])++'|//[^\n]*+|/|(?2))*+\)))re"));
    source.replace(call, QStringLiteral(R"(.Fatal\1(raftariumTap.TapFail\1\2))"))
        .replace(QStringLiteral(".Fatalf(raftariumTap."), QStringLiteral(R"(.Fatalf("%s", raftariumTap.)"));
}

// cfg.rafts[i].Start(x) becomes raftariumTap.TapRaft(cfg.rafts[i]).Start(x), if the lab's method has the usual types.
void hookCalls(QString& source, const Sources& package)
{
    const QString integer =
        QStringLiteral(R"((?:\w+ )?int|\w+)"); // "int", "term int", or "index" of "index, term int"
    const QString start =
        QStringLiteral(R"(\w+ (?:interface ?\{\}|[\w.]+)\) \((?:%1), (?:\w+ )?int, (?:\w+ )?bool\))")
            .arg(integer);
    const std::map<QString, QString> signatures{
        {QStringLiteral("Start"), start},
        {QStringLiteral("PutCommand"), start},
        {QStringLiteral("GetState"), QStringLiteral(R"(\) \((?:\w+ )?int, (?:\w+ )?bool\))")},
        {QStringLiteral("Snapshot"), QStringLiteral(R"(\w+ int, \w+ \[\]byte\) \{)")}};
    // One link of a chain of selectors: "ts", "srvs[(leader+1)%n]" or "Raft()".
    const QString link = QStringLiteral(R"([a-zA-Z_]\w*+(?:\[(?:[^\[\]\n]|\[[^\[\]\n]*\])*\]|\(\))*+)");
    for (const auto& [method, signature] : signatures) {
        if (!anyContains(package, QStringLiteral(R"(^func \(\w+ \*Raft\) %1\(%2)").arg(method, signature)))
            continue;
        const QString arguments = method == u"GetState" ? QStringLiteral(R"(\))") : QStringLiteral(R"([^)])");
        source.replace(
            linePattern(
                QStringLiteral(R"((?<![\w.\])])((?:%1\.)*%1)(?=\.%2\(%3))").arg(link, method, arguments)),
            QStringLiteral(R"(raftariumTap.TapRaft(\1))"));
    }
}

void hookMake(QString& source, const QString& file, const QString& make)
{
    static const QRegularExpression loop =
        linePattern(QStringLiteral(R"(\bfor (\w+) := range (\w*[aA]pply\w*) \{)"));
    const QRegularExpression call = linePattern(QStringLiteral(R"((?<== )%1\()").arg(make));
    if (!source.contains(loop) || !source.contains(call))
        return;
    const QString wrapper = QStringLiteral("raftariumMake_") + file;
    source
        .replace(loop,
                 QStringLiteral(R"(for \1 := range \2 { if !raftariumTap.TapApply(\2, \1) { continue };)"))
        .replace(call, wrapper + u'(');
    source += QStringLiteral("\nvar %1 = %2\nfunc init() { raftariumTap.TapMake(&%1) }\n").arg(wrapper, make);
}

} // namespace

Sources sourcesIn(const QString& directory)
{
    constexpr qint64 largest = 4 << 20;
    Sources sources;
    for (const QFileInfo& info : QDir(directory).entryInfoList({QStringLiteral("*.go")}, QDir::Files)) {
        if (QFile file(info.filePath()); info.size() < largest && file.open(QIODevice::ReadOnly))
            sources[info.filePath()] = QString::fromUtf8(file.readAll());
    }
    return sources;
}

QRegularExpression linePattern(const QString& pattern)
{
    return QRegularExpression(pattern, QRegularExpression::MultilineOption);
}

QString labrpcImportIn(const Sources& sources, const QString& network)
{
    const QRegularExpression line = linePattern(
        QStringLiteral(R"(^(?:import)?\s*("(?:[^"\n]*/)?%1"))").arg(QRegularExpression::escape(network)));
    for (const auto& [path, source] : sources) {
        if (const QRegularExpressionMatch found = line.match(source); found.hasMatch())
            return found.captured(1);
    }
    return {};
}

QString constructorIn(const Sources& sources)
{
    // The second fits "func MakeRaft(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg)".
    for (const QString& pattern :
         {QStringLiteral(R"(^func (Make|NewPeer)\()"),
          QStringLiteral(R"(^func ([A-Z]\w*)\(\s*\w+ \[\]\*\w+\.ClientEnd,\s*\w+ int,[^()]*\bchan\b)")}) {
        const QRegularExpression head = linePattern(pattern);
        for (const auto& [path, source] : sources) {
            if (const QRegularExpressionMatch found = head.match(source); found.hasMatch())
                return found.captured(1);
        }
    }
    return {};
}

Result<Ok> checkFieldNames(const QString& directory, const std::map<QString, QString>& fields)
{
    if (fields.empty())
        return Ok{};
    // The group is a name in the code. The other branches skip comments and strings.
    static const QRegularExpression token(
        QStringLiteral(R"re(//[^\n]*+|/\*[\s\S]*?\*/|"(?:\\.|[^"\\\n])*+"|([\p{L}_][\p{L}\d_]*+))re"));
    QStringList packages{directory};
    for (QDirIterator below(directory, QDir::Dirs | QDir::NoDotAndDotDot, QDirIterator::Subdirectories);
         below.hasNext();)
        packages << below.next();
    QSet<QString> letters;
    for (const QString& package : packages) {
        for (const auto& [path, source] : sourcesIn(package)) {
            for (const QRegularExpressionMatch& found : token.globalMatch(source))
                letters << lettersOf(found.captured(1));
        }
    }
    for (const auto& [theirs, standard] : fields) {
        const QStringList parts = theirs.split(u'.');
        if (std::ranges::all_of(parts,
                                [&](const QString& part) { return letters.contains(lettersOf(part)); }))
            continue;
        return Error{
            OutsideText::tr("--field %1=%2: this lab has no field or method “%1”. Write your own name "
                            "before the “=”.")
                .arg(theirs, standard)
                .toStdString()};
    }
    return Ok{};
}

void importShim(QString& source, const QString& labrpc)
{
    static const QRegularExpression package = linePattern(QStringLiteral(R"(^\x{FEFF}?package \w+)"));
    // An edit inside a comment would leave the import unused, which Go refuses.
    if (!source.contains(u"; import raftariumTap ") && source.contains(u"raftariumTap."))
        source.insert(package.match(source).capturedEnd(), QStringLiteral("; import raftariumTap ") + labrpc)
            .append(QStringLiteral("\nvar _ = raftariumTap.TapTeardown\n"));
}

void hookTester(const QString& directory, const QString& network, Sources& overlay)
{
    static const QRegularExpression cleanup =
        linePattern(QStringLiteral(R"(^(func \(\w+ \*(?:[cC]onfig|Test)\) [cC]leanup\(\) \{))"));
    const Sources sources = sourcesIn(directory);
    QString labrpc = labrpcImportIn(sources, network);
    // Since 2025, the key-value tests fail in a package that does not import labrpc.
    if (labrpc.isEmpty() && directory.endsWith(u"/kvtest1"))
        labrpc = labrpcImportIn(sourcesIn(directory + QStringLiteral("/../tester1")), network);
    const QString make = constructorIn(sources);
    for (const auto& [path, original] : sources) {
        if (labrpc.isEmpty() || !isCourseFile(path, original))
            continue;
        QString source = overlay.contains(path) ? overlay[path] : original;
        hookFailures(source);
        source.replace(cleanup, QStringLiteral(R"(\1 raftariumTap.TapTeardown();)"));
        if (!make.isEmpty()) {
            hookCalls(source, sources);
            hookMake(source, QFileInfo(path).baseName(), make);
        }
        importShim(source, labrpc);
        if (source != original)
            overlay[path] = source;
    }
}

bool hookPersister(const QString& directory, const QString& network, Sources& overlay)
{
    // A method up to its "defer ps.mu.Unlock()". What is deferred after that runs with the lock held.
    const QString method = QStringLiteral(
        R"(^(func \((\w+) \*Persister\) %1[^\n]*\{\s*\2\.\w+\.R?Lock\(\)\s*defer \2\.\w+\.R?Unlock\(\)))");
    static const QRegularExpression fields = linePattern(QStringLiteral(
        R"(^type Persister struct \{[^}]*?\b(\w*(?i:state))\b[^}]*?\b(\w*(?i:snapshot))\s+\[\]byte)"));
    const Sources sources = sourcesIn(directory);
    const QString path = directory + QStringLiteral("/persister.go"),
                  labrpc = labrpcImportIn(sources, network);
    QString source = sources.contains(path) ? sources.at(path) : QString();
    const QRegularExpressionMatch names = fields.match(source);
    const auto headOf = [&](const char* name) { return linePattern(method.arg(QLatin1String(name))); };
    if (labrpc.isEmpty() || !names.hasMatch() || !source.contains(headOf(R"(Save\w*\()"))
        || !source.contains(headOf(R"(ReadRaftState\()")))
        return false;
    // Until 2022, SaveRaftState takes only the state, and keeps the snapshot.
    for (const auto& [name, what] :
         {std::pair(R"(Save\w*\([^,)]*,)", "persist"), std::pair(R"(Save\w*\([^,)]*\))", "persist-state"),
          std::pair(R"(ReadRaftState\()", "restore")}) {
        const QRegularExpression head = headOf(name);
        source.replace(
            head,
            QStringLiteral(R"(\1; defer func() { raftariumTap.TapPersister("%1", \2, \2.%2, \2.%3) }())")
                .arg(QLatin1String(what), names.captured(1), names.captured(2)));
    }
    importShim(source, labrpc);
    overlay[path] = source;
    return true;
}

} // namespace raft::outside
