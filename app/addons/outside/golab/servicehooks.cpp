// SPDX-License-Identifier: MIT
#include "app/addons/outside/golab/servicehooks.h"

#include <algorithm>
#include <functional>

namespace raft::outside {

namespace {

// The first group of the first match in any file; empty if there is none.
QString firstCapture(const Sources& sources, const QString& pattern)
{
    const QRegularExpression wanted = linePattern(pattern);
    for (const auto& [path, source] : sources) {
        if (const QRegularExpressionMatch found = wanted.match(source); found.hasMatch())
            return found.captured(1);
    }
    return {};
}

void replaceEach(QString& source, const QString& pattern,
                 const std::function<QString(const QRegularExpressionMatch&)>& replacement)
{
    QString edited;
    qsizetype copied = 0;
    for (const QRegularExpressionMatch& found : linePattern(pattern).globalMatch(source)) {
        edited += source.mid(copied, found.capturedStart() - copied) + replacement(found);
        copied = found.capturedEnd();
    }
    source = edited + source.mid(copied);
}

// "key, value string" has the names key and value.
QStringList parameterNames(const QString& list)
{
    QStringList names;
    for (const QString& part : list.split(u',', Qt::SkipEmptyParts))
        names << part.simplified().section(u' ', 0, 0);
    return names;
}

// The end of a method's head, from its results on, with a deferred call that is given pointers to those results.
// Results without names get some, which does not change what the method does.
QString withDeferred(const QString& results, const QString& call)
{
    QStringList parts = results.split(u',', Qt::SkipEmptyParts), pointers;
    const bool areNamed =
        std::ranges::any_of(parts, [](const QString& part) { return part.trimmed().contains(u' '); });
    for (QString& part : parts) {
        if (!areNamed)
            part.prepend(QStringLiteral("raftariumResult%1 ").arg(pointers.size()));
        pointers << u'&' + parameterNames(part).first();
    }
    return QStringLiteral(" (%1) { defer raftariumTap.%2(%3);")
        .arg(parts.join(u','), call, pointers.join(u','));
}

// The head of a method on one line. The groups are all before the results, the receiver, the name, the parameters and
// the results.
QString methodHead(const QString& type, const QString& names)
{
    return QStringLiteral(
               R"(^(func \((\w+) \*%1\) (%2)\(([^()\n]+)\)) ?\(?((?:[\w.*, ]|\{\})*?)\)? ?\{(?!\}))")
        .arg(type, names);
}

void hookClerk(QString& source)
{
    replaceEach(source, methodHead(QStringLiteral("Clerk"), QStringLiteral("Get|Put|Append")),
                [](const QRegularExpressionMatch& head) {
                    return head.captured(1)
                        + withDeferred(head.captured(5),
                                       QStringLiteral(R"(TapClerk("%1", %2))")
                                           .arg(head.captured(3).toLower(),
                                                parameterNames(head.captured(4)).join(u',')));
                });
}

// What a package's hooks must know of its names.
struct ServiceNames {
    QString serverRaft; // how a KVServer reaches its Raft: "rf" or "rsm.Raft()"
    QString rsmRaft;    // the field of an RSM that holds it
    QString handlers;   // the methods that clerks call: "Get|PutAppend"
    QString channel;    // the name of the applyCh
};

ServiceNames serviceNamesIn(const Sources& sources)
{
    const QString field =
        QStringLiteral(R"(^type %1 struct \{(?:(?!^\})[\s\S])*?^\s+(\w+)[ \t]+\*?(?:\w+\.)?%2\b)");
    const QString server = QStringLiteral("KVServer"), raft = QStringLiteral("Raft"),
                  rsm = QStringLiteral("RSM");
    ServiceNames names{firstCapture(sources, field.arg(server, raft)),
                       firstCapture(sources, field.arg(rsm, raft)),
                       {},
                       firstCapture(sources, QStringLiteral(R"(\b\w+\.Make\([^\n]*?(\w+)\))"))};
    if (const QString machine = firstCapture(sources, field.arg(server, QStringLiteral("RSM")));
        !machine.isEmpty())
        names.serverRaft = machine + QStringLiteral(".Raft()");
    QStringList called;
    for (const auto& [path, source] : sources) {
        for (const auto& call : linePattern(QStringLiteral(R"re("KVServer\.(\w+)")re")).globalMatch(source))
            called << call.captured(1);
    }
    // A clerk may put the name together, as in "KVServer." + op.
    names.handlers = (called << QStringLiteral("Get|Put|Append|PutAppend")).join(u'|');
    return names;
}

void hookHandlers(QString& source, const ServiceNames& names)
{
    if (!names.serverRaft.isEmpty())
        source.replace(
            linePattern(QStringLiteral(R"(^(func \((\w+) \*KVServer\) (?:%1)\(([a-zA-Z]\w*) \*?[\w.]+, )"
                                       R"(([a-zA-Z]\w*) \*[\w.]+\) \{))")
                            .arg(names.handlers)),
            QStringLiteral(R"(\1 defer raftariumTap.TapHandler(\2.%1, \3)(\4);)").arg(names.serverRaft));
    if (!names.rsmRaft.isEmpty())
        replaceEach(source, methodHead(QStringLiteral("RSM"), QStringLiteral("Submit")),
                    [&](const QRegularExpressionMatch& head) {
                        return head.captured(1)
                            + withDeferred(head.captured(5),
                                           QStringLiteral("TapHandler(%1.%2, %3)")
                                               .arg(head.captured(2), names.rsmRaft,
                                                    parameterNames(head.captured(4)).first()));
                    });
}

// Returns false if the source receives nothing from the applyCh in one of the usual ways.
bool hookReceives(QString& source, const QString& name)
{
    const QString before = source;
    const QString channel = QStringLiteral(R"(((?:\w+\.)*(?:%1|[aA]pplyCh\w*)))").arg(name);
    const QString receive = QStringLiteral(R"(([a-zA-Z]\w*)(?:, \w+)? :?= <- ?)") + channel;
    for (const QString& pattern : {QStringLiteral(R"((\bfor ([a-zA-Z]\w*) := range %1 \{))").arg(channel),
                                   QStringLiteral(R"((\bcase %1:))").arg(receive)})
        source.replace(linePattern(pattern), QStringLiteral(R"(\1 raftariumTap.TapServiceApply(\3, \2);)"));
    source.replace(linePattern(QStringLiteral(R"(^([ \t]*%1)(?=[ \t]*(?://|\r?$)))").arg(receive)),
                   QStringLiteral(R"(\1; raftariumTap.TapServiceApply(\3, \2))"));
    return source != before;
}

// raft.Make(…) becomes a call that tells the shim whose Raft, persister and applyCh these are.
void hookServiceMake(QString& source)
{
    static const QRegularExpression call =
        linePattern(QStringLiteral(R"(^((?:(?!//)[^\n])*?)\b(\w+)\.Make\()"));
    const QString package = call.match(source).captured(2);
    if (package.isEmpty())
        return;
    source.replace(call, QStringLiteral(R"(\1raftariumMake()"));
    source += QStringLiteral(
                  "\nvar raftariumMake = %1.Make\nfunc init() { raftariumTap.TapMake(&raftariumMake) }\n")
                  .arg(package);
}

void hookService(const QString& directory, const QString& network, const QString& raftMethods,
                 Sources& overlay)
{
    Sources sources = sourcesIn(directory);
    std::erase_if(sources, [](const auto& each) { return each.first.endsWith(u"_test.go"); });
    const ServiceNames names = serviceNamesIn(sources);
    const QString labrpc = labrpcImportIn(sources, network);
    if (labrpc.isEmpty() || (names.serverRaft.isEmpty() && names.rsmRaft.isEmpty()))
        return;
    const QString raft = names.rsmRaft.isEmpty() ? names.serverRaft : names.rsmRaft;
    const QRegularExpression call = linePattern(QStringLiteral(R"((?<![\w.\])])((?:\w+\.)+%1)(?=\.(?:%2)\())")
                                                    .arg(QRegularExpression::escape(raft), raftMethods));
    Sources edited;
    bool seesApplies = false;
    for (const auto& [path, original] : sources) {
        QString& source = edited[path] = overlay.contains(path) ? overlay[path] : original;
        source.replace(call, QStringLiteral(R"((raftariumTap.TapService{Raft: \1}))"));
        hookClerk(source);
        hookHandlers(source, names);
        seesApplies = (!names.channel.isEmpty() && hookReceives(source, names.channel)) || seesApplies;
    }
    // A node that is seen to be made promises its applies. Without it, only the clerks are seen.
    for (auto& [path, source] : edited) {
        if (seesApplies && source.contains(u".Make(")) {
            const qsizetype before = source.size();
            hookServiceMake(source);
            seesApplies = source.size() == before;
        }
        importShim(source, labrpc);
        if (source != sources[path])
            overlay[path] = source;
    }
}

} // namespace

void hookServices(const QStringList& packages, const QString& network, Sources& overlay)
{
    // Before 2021, each student chose the parameters of Snapshot.
    const bool hasSnapshot = std::ranges::any_of(packages, [](const QString& package) {
        return !firstCapture(sourcesIn(package),
                             QStringLiteral(R"(^func \(\w+ \*Raft\) (Snapshot)\(\w+ int, \w+ \[\]byte\) \{)"))
                    .isEmpty();
    });
    for (const QString& package : packages)
        hookService(package, network,
                    hasSnapshot ? QStringLiteral("Start|Snapshot") : QStringLiteral("Start"), overlay);
}

} // namespace raft::outside
