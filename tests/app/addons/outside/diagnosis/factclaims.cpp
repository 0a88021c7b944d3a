// SPDX-License-Identifier: MIT
// Verifies the facts about stacks, paths and variables that each kind of failure tells.
#include "app/addons/outside/diagnosis/facts.h"
#include "tests/app/addons/outside/diagnosis/verifiers.h"

#include <QRegularExpression>

namespace pinned {

namespace {

namespace says = addon::diagnosis::says;

// Each line of a list such as "a.go:3-5, 9" or "a.go:3-5 8?9", with its file. A line is not repeated at once.
QStringList expandedLines(const QString& list)
{
    static const QRegularExpression span(R"((?:^| )(?:([^ :]+):)?(?:\d+\?)?(\d+)(?:-(\d+))?(?=[ ,]|$))");
    QStringList lines;
    QString file;
    for (const QRegularExpressionMatch& match : span.globalMatch(list)) {
        file = match.hasCaptured(1) ? match.captured(1) : file;
        const int from = match.captured(2).toInt();
        for (int number = from; number <= std::max(from, match.captured(3).toInt()); ++number) {
            if (const QString line = file + u':' + QString::number(number); !lines.endsWith(line))
                lines << line;
        }
    }
    return lines;
}

// A report's detail is as in "applier raft.go:368 371-373 377?378 ^383". A list that begins with "…" is its end.
bool hasPath(const trace::Witnessed* report, const std::string& function, const std::string& lines)
{
    if (report == nullptr || !report->detail.starts_with(function + ' '))
        return false;
    QString path = QString::fromStdString(report->detail).section(u' ', 1);
    path.replace(QRegularExpression(R"(^(\S+):\d+ (?:(\S+):)?)"), R"(\2|\1:)");
    const QString otherFile = path.section(u'|', 0, 0), rest = path.section(u'|', 1);
    const QStringList ran =
        expandedLines(otherFile.isEmpty() ? rest : otherFile + u':' + rest.section(u':', 1));
    const QStringList told = expandedLines(QString::fromStdString(lines));
    return !told.isEmpty() && (lines.starts_with("…") ? ran.mid(ran.size() - told.size()) : ran) == told;
}

bool isStackAt(const Recording& run, std::uint64_t n, const NodeId& node, const std::string& place,
               const std::string& how)
{
    const trace::Witnessed* waits = run.seen(n, "waits", node);
    const trace::Witnessed* stack = waits != nullptr ? waits : run.seen(n, "holds", node);
    return stack != nullptr && stack->text == place && stack->detail == how;
}

// A value as the probes write it: "S2" is "2", "nobody" is "-1", "7 (term 2)" is "7:2", and "[1 2]" is "1,2".
bool hasVariables(const trace::Witnessed* state, const std::string& values)
{
    static const std::map<QString, QString> keys{
        {"currentTerm", "term"},   {"votedFor", "vote"},       {"role", "role"},
        {"commitIndex", "commit"}, {"lastApplied", "applied"}, {"lastIncludedIndex", "snapshot"},
        {"lastLogIndex", "last"},  {"nextIndex", "next"},      {"matchIndex", "match"}};
    return state != nullptr
        && std::ranges::all_of(QString::fromStdString(values).split(", "), [&](const QString& each) {
               const auto key = keys.find(each.section(" = ", 0, 0));
               QString value =
                   each.section(" = ", 1).toLower().replace("nobody", "-1").replace(" (term ", ":");
               value.remove(QRegularExpression(R"(^s(?=\d)|[\[\])])")).replace(u' ', u',');
               return key != keys.end()
                   && QString::fromStdString(state->text)
                          .contains(QRegularExpression("(^| )" + key->second + '=' + value + "(:0)?( |@|$)"));
           });
}

} // namespace

void addFactVerifiers(Verifiers& verifiers)
{
    using Run = const Recording&;
    using E = const Events&;
    using Words = const std::string&;
    verifiers.add(says::waitsAt, [](Run run, E e, NodeId node, Words place, Words how) {
        return how != "running" && isStackAt(run, e[0], node, place, how);
    });
    verifiers.add(says::runsAt, [](Run run, E e, NodeId node, Words place) {
        return isStackAt(run, e[0], node, place, "running");
    });
    verifiers.add(
        says::waitsAfter,
        [](Run run, E e, NodeId node, Words place, Words how, Duration ago, Words function, Words lines) {
            const trace::Witnessed* turn = run.seen(e[0], "ran", node);
            return isStackAt(run, e[1], node, place, how) && hasPath(turn, function, lines)
                && turn->text == place && std::cmp_equal(turn->index.value(), ago.count());
        });
    verifiers.add(says::lastRan, [](Run run, E e, NodeId node, Words function, Words lines) {
        // A path has a function, its place, and at least one line.
        const auto hasLines = [](const trace::Witnessed& w) { return std::ranges::count(w.detail, ' ') > 1; };
        const std::array kinds{"state", "made", "handled", "replied"};
        return std::ranges::any_of(
                   kinds, [&](auto what) { return hasPath(run.seen(e[0], what, node), function, lines); })
            && std::ranges::all_of(kinds,
                                   [&](auto what) { return run.noneSeen(e[0], e[1], what, node, hasLines); });
    });
    verifiers.add(says::handledOn, [](Run run, E e, NodeId node, NodeId sender, Words function, Words lines) {
        const Packet& request = run.packet(e[1]);
        return request.from == sender && request.to == node && request.delivered < e[0]
            && run.between(e[0], run.replyTo(request).sent) == Duration()
            && hasPath(run.seen(e[0], "handled", node), function, lines);
    });
    verifiers.add(says::hadVariables, [](Run run, E e, NodeId node, Words values) {
        return hasVariables(run.seen(e[0], "state", node), values)
            && run.noneSeen(e[0], e[1], "state", node, [](const trace::Witnessed&) { return true; });
    });
}

} // namespace pinned
