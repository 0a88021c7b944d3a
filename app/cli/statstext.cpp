// SPDX-License-Identifier: MIT
#include "app/cli/statstext.h"

#include "app/cli/banner.h"
#include "app/cli/coststext.h"
#include "app/support/console.h"
#include "raftcore/analysis/index/runindex.h"
#include "raftcore/analysis/narration/electionwords.h"
#include "raftcore/analysis/narration/logtimes.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/why/outagewords.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLocale>
#include <QStringList>

#include <set>

namespace cli {

using raft::index::Durations;
using raft::index::PacketFates;
using raft::index::Statistics;
using raft::trace::Known;
using raft::trace::LogClock;
using namespace ui;

namespace {

struct StatsTr {
    Q_DECLARE_TR_FUNCTIONS(cli::stats)
};

QString spread(const Durations& durations, LogClock clock = LogClock::Fine)
{
    if (durations.count() == 0)
        return QStringLiteral("–");
    const auto at = [&](int percent) { return text::duration(durations.percentile(percent), clock); };
    const QString longest = text::duration(durations.max(), clock);
    if (clock != LogClock::Fine && QString(text::duration(durations.min(), clock)) == longest)
        return longest;
    return StatsTr::tr("p50 %1, p95 %2, p99 %3, max %4").arg(at(50), at(95), at(99), longest);
}

QString fates(const PacketFates& packets)
{
    QStringList lost;
    for (const auto& [cause, count] : packets.lost)
        lost << QStringLiteral("%1 %2").arg(QString::fromUtf8(raft::toString(cause)), text::of(count));
    const QString sums = StatsTr::tr("%1 sent + %2 duplicated = %3 delivered + %4 lost + %5 in flight")
                             .arg(text::of(packets.sent), text::of(packets.copies), text::of(packets.delivered), text::of(packets.lostTotal()),
                                  text::of(packets.inFlight()));
    return lost.isEmpty() ? sums : StatsTr::tr("%1 (%2)").arg(sums, lost.join(QStringLiteral(", ")));
}

QJsonObject asJson(const Durations& durations, LogClock clock = LogClock::Fine)
{
    const auto us = [clock](raft::Duration d) {
        const raft::Duration known = clock == LogClock::Fine ? d : std::chrono::round<std::chrono::seconds>(d);
        return clock == LogClock::None ? QJsonValue() : QJsonValue(static_cast<qint64>(known.count()));
    };
    return {{QStringLiteral("count"), static_cast<qint64>(durations.count())},
            {QStringLiteral("minUs"), us(durations.min())},
            {QStringLiteral("p50Us"), us(durations.percentile(50))},
            {QStringLiteral("p95Us"), us(durations.percentile(95))},
            {QStringLiteral("p99Us"), us(durations.percentile(99))},
            {QStringLiteral("maxUs"), us(durations.max())}};
}

QJsonObject asJson(const PacketFates& packets)
{
    QJsonObject lost;
    for (const auto& [cause, count] : packets.lost)
        lost.insert(QString::fromUtf8(raft::toString(cause)), static_cast<qint64>(count));
    return {{QStringLiteral("sent"), static_cast<qint64>(packets.sent)},
            {QStringLiteral("copies"), static_cast<qint64>(packets.copies)},
            {QStringLiteral("delivered"), static_cast<qint64>(packets.delivered)},
            {QStringLiteral("lost"), lost},
            {QStringLiteral("inFlight"), static_cast<qint64>(packets.inFlight())}};
}

QString requestCounts(const Statistics& s)
{
    const QString counts = StatsTr::tr("%1 sent: %2 accepted, %3 rejected, %4 with outcome unknown, %5 without a reply")
                               .arg(text::of(s.requests), text::of(s.ok), text::of(s.refused), text::of(s.unknown), text::of(s.unanswered + s.superseded));
    return s.extraReplies == 0 ? counts : StatsTr::tr("%1 (counted twice, because of a late reply: %2)").arg(counts, text::of(s.extraReplies));
}

QString electionCounts(const raft::index::RunIndex& run)
{
    const raft::index::Leadership& leadership = run.timeline().leadership();
    std::vector<raft::Term> failed;
    for (const auto& [term, election] : leadership.elections()) {
        if (!election.hasLeader)
            failed.push_back(term);
    }
    const auto tally = leadership.tally();
    const std::uint64_t terms = tally.won + tally.failed;
    const QString counts = (run.isOfLog() ? StatsTr::tr("%Ln terms: %1 won, %2 with no known winner", nullptr, static_cast<int>(terms))
                                          : StatsTr::tr("%Ln terms: %1 won, %2 without a winner", nullptr, static_cast<int>(terms)))
                               .arg(text::of(tally.won), text::of(tally.failed));
    return failed.empty() || !run.knows(raft::trace::Known::Votes) ? counts : StatsTr::tr("%1 (%2)").arg(counts, QString(Text::list(failureWords(leadership, failed))));
}

} // namespace

QString toText(const raft::index::RunIndex& run, raft::Duration deadline, LogClock clock)
{
    const Statistics s = run.statistics();
    QStringList lines = rulesWereOffBanner(s.rulesOff);
    const auto add = [&lines](const QString& label, const QString& value) { lines << QStringLiteral("%1  %2").arg(label.leftJustified(22), value); };
    const auto known = [&run](Known fact, const QString& value) { return run.reveals(fact) ? value : StatsTr::tr("unknown"); };
    // In a log, a zero only means that no line has told of a term or a stop.
    const bool isOfLog = run.isOfLog();
    const auto termOf = [isOfLog](raft::Term term) { return isOfLog && term.isZero() ? StatsTr::tr("unknown") : QString(text::of(term)); };
    const auto lasted = [clock](raft::Duration time) { return text::duration(time, time == raft::Duration::zero() ? LogClock::Fine : clock); };
    const auto downtime = [&](raft::Duration time) { return isOfLog && time == raft::Duration::zero() ? StatsTr::tr("unknown") : known(Known::Faults, lasted(time)); };
    if (clock != LogClock::Fine)
        lines << QString(text::limitOf(clock));
    add(StatsTr::tr("Events"), clock == LogClock::None ? QString(text::of(s.events)) : StatsTr::tr("%1 in %2 of cluster time").arg(text::of(s.events), lasted(s.span())));
    add(StatsTr::tr("Outages"), run.knowsOutages() ? QString(ui::why::outageTotals(run.timeline().outages(), s.last)) : StatsTr::tr("unknown"));
    add(StatsTr::tr("Terms"), known(Known::Terms, termOf(s.highestTerm)));
    add(StatsTr::tr("Elections"), known(Known::Roles, electionCounts(run)));
    add(StatsTr::tr("Candidacies"), known(Known::Roles, !run.knows(Known::Reasons) ? QString(text::of(s.elections.campaigns)) : StatsTr::tr("%1 (%2 by leadership transfer)").arg(text::of(s.elections.campaigns), text::of(s.elections.transferred))));
    add(StatsTr::tr("Election durations"), known(Known::Roles, spread(s.elections.durations, clock)));
    add(run.knows(Known::Messages) ? StatsTr::tr("Without a leader") : StatsTr::tr("No known leader"), known(Known::Roles, StatsTr::tr("%Ln times, %1 in total, longest %2", nullptr, static_cast<int>(s.leaderlessSpells))
                                    .arg(lasted(s.leaderless), lasted(s.longestLeaderless))));
    add(StatsTr::tr("No leader with quorum"), s.unavailable ? StatsTr::tr("%Ln times, %1 in total, longest %2", nullptr, static_cast<int>(s.unavailable->times))
                                                             .arg(text::duration(s.unavailable->total), text::duration(s.unavailable->longest))
                                                       : StatsTr::tr("unknown"));
    add(StatsTr::tr("Committed"), known(Known::Commits, StatsTr::tr("%Ln entries, %1 per second", nullptr, static_cast<int>(s.committed)).arg(QLocale().toString(s.committedPerSecond(), 'f', 1))));
    add(StatsTr::tr("Commit latency"), known(Known::Commits, spread(s.commitLatency)));
    add(StatsTr::tr("Requests"), known(Known::Clients, requestCounts(s)));
    add(StatsTr::tr("Request latency"), known(Known::Clients, spread(s.requestLatency)));
    add(StatsTr::tr("Sessions"), known(Known::Reasons, StatsTr::tr("%1 opened, %2 closed").arg(text::of(s.sessionsOpened), text::of(s.sessionsClosed))));
    add(StatsTr::tr("Retries"), known(Known::Clients, StatsTr::tr("%1; answered from a session: %2").arg(text::of(s.retries), text::of(s.duplicates))));
    const auto reads = [&s](raft::ReadMode mode) {
        const auto found = s.reads.find(mode);
        return text::of(found == s.reads.end() ? 0 : found->second);
    };
    add(StatsTr::tr("Reads"), known(Known::Reasons, StatsTr::tr("%1 through the log, %2 by ReadIndex, %3 by lease, %4 local")
                         .arg(reads(raft::ReadMode::Log), reads(raft::ReadMode::ReadIndex), reads(raft::ReadMode::Lease), reads(raft::ReadMode::Local))));
    add(StatsTr::tr("Pre-votes"), known(s.elections.preVotes > 0 ? Known::Roles : Known::Messages, StatsTr::tr("%1 requested").arg(text::of(s.elections.preVotes))));
    add(StatsTr::tr("Leadership transfers"), known(Known::Reasons, StatsTr::tr("%1 started, %2 completed, %3 canceled, %4 rejected")
                             .arg(text::of(s.transfers.begun), text::of(s.transfers.done), text::of(s.transfers.givenUp), text::of(s.transfers.refused))));
    add(StatsTr::tr("Membership changes"), known(Known::Reasons, StatsTr::tr("%1 completed, %2 canceled, %3 rejected")
                                      .arg(text::of(s.memberChanges), text::of(s.memberChangesGivenUp), text::of(s.memberChangesRefused))));
    add(StatsTr::tr("Snapshots"), known(Known::Reasons, StatsTr::tr("%1 taken (%2 bytes), %3 installed (%4 bytes), log compactions: %5")
                             .arg(text::of(s.snapshots.taken), text::of(s.snapshots.bytesTaken), text::of(s.snapshots.installed),
                                  text::of(s.snapshots.bytesInstalled), text::of(s.snapshots.compactions))));
    add(StatsTr::tr("Disk writes"), known(Known::Disks, StatsTr::tr("%1; %2").arg(text::of(s.writes), spread(s.writeDurations))));
    const auto fatesOf = [isOfLog](const PacketFates& packets) {
        return isOfLog && packets.lost.empty() ? StatsTr::tr("%1 logged as sent, %2 of them also as received").arg(text::of(packets.sent), text::of(packets.delivered)) : fates(packets);
    };
    add(StatsTr::tr("Packets"), known(Known::Messages, fatesOf(s.packets)));
    for (const auto& [kind, packets] : s.packetsByKind)
        add(QStringLiteral("  ") + Narrator::messageName(kind), fatesOf(packets));
    add(StatsTr::tr("Faults"), isOfLog ? StatsTr::tr("unknown") : known(Known::Faults, text::of(s.faults)));
    add(StatsTr::tr("Violations"), text::of(s.violations));
    if (const QStringList costs = run.knowsOutages() ? costLines(run, s.last, deadline, SIZE_MAX) : QStringList(); !costs.isEmpty())
        lines << QString() << StatsTr::tr("Costs") << costs;
    if (!run.timeline().outages().empty())
        lines << QString() << StatsTr::tr("Outages") << outageLines(run, s.last, SIZE_MAX);
    lines << QString() << StatsTr::tr("Leaders");
    std::set<raft::NodeId> lostSightOf; // The log shows a later leader, but not what became of these.
    for (const raft::index::Reign& reign : s.reigns) {
        QString end = reign.to ? StatsTr::tr("to %1").arg(text::clock(*reign.to, clock)) : StatsTr::tr("until the end");
        if (isOfLog && !reign.to && &reign != &s.reigns.back()) {
            end = StatsTr::tr("to an unknown time");
            lostSightOf.insert(reign.leader);
        }
        lines << StatsTr::tr("  term %1: %2 from %3 %4").arg(termOf(reign.term), text::of(reign.leader), text::clock(reign.from, clock), end);
    }
    lines << QString() << StatsTr::tr("Nodes");
    for (const raft::index::NodeStatistics& node : s.nodes) {
        lines << StatsTr::tr("  %1: term %2, commit index %3, leader for %4, down for %5, paused for %6, elections %7, starts %8")
                     .arg(text::of(node.node), termOf(node.term), known(Known::Commits, text::of(node.commitIndex)),
                          lostSightOf.contains(node.node) ? StatsTr::tr("unknown") : QString(lasted(node.leading)),
                          downtime(node.down), downtime(node.paused), text::of(node.campaigns), isOfLog && node.starts == 1 ? StatsTr::tr("unknown") : QString(text::of(node.starts)));
    }
    return lines.join(QLatin1Char('\n'));
}

QString toJson(const raft::index::RunIndex& run, raft::Duration deadline, LogClock clock)
{
    const Statistics s = run.statistics();
    QJsonObject kinds, packets;
    for (const auto& [kind, count] : s.eventsByKind)
        kinds.insert(QString::fromStdString(kind), static_cast<qint64>(count));
    for (const auto& [kind, fates] : s.packetsByKind)
        packets.insert(QString::fromUtf8(raft::toString(kind)), asJson(fates));
    QJsonObject reads;
    for (const auto& [mode, count] : s.reads)
        reads.insert(QString::fromUtf8(raft::toString(mode)), static_cast<qint64>(count));
    QJsonArray reigns, nodes, rulesOff;
    for (const std::string& name : s.rulesOff)
        rulesOff.append(QString::fromStdString(name));
    for (const raft::index::Reign& reign : s.reigns)
        reigns.append(QJsonObject{{QStringLiteral("term"), static_cast<qint64>(reign.term.value())},
                                  {QStringLiteral("leader"), QString(text::of(reign.leader))},
                                  {QStringLiteral("fromUs"), static_cast<qint64>(reign.from.count())},
                                  {QStringLiteral("toUs"), reign.to ? QJsonValue(static_cast<qint64>(reign.to->count())) : QJsonValue()}});
    for (const raft::index::NodeStatistics& node : s.nodes)
        nodes.append(QJsonObject{{QStringLiteral("node"), QString(text::of(node.node))},
                                 {QStringLiteral("term"), static_cast<qint64>(node.term.value())},
                                 {QStringLiteral("commitIndex"), static_cast<qint64>(node.commitIndex.value())},
                                 {QStringLiteral("leadingUs"), static_cast<qint64>(node.leading.count())},
                                 {QStringLiteral("downUs"), static_cast<qint64>(node.down.count())},
                                 {QStringLiteral("writes"), asJson(node.writeDurations)},
                                 {QStringLiteral("out"), asJson(node.out)},
                                 {QStringLiteral("in"), asJson(node.in)}});
    const QJsonObject all{{QStringLiteral("events"), static_cast<qint64>(s.events)},
                          {QStringLiteral("spanUs"), static_cast<qint64>(s.span().count())},
                          {QStringLiteral("eventsByKind"), kinds},
                          {QStringLiteral("packets"), asJson(s.packets)},
                          {QStringLiteral("packetsByKind"), packets},
                          {QStringLiteral("campaigns"), static_cast<qint64>(s.elections.campaigns)},
                          {QStringLiteral("electionsWon"), static_cast<qint64>(s.elections.won)},
                          {QStringLiteral("electionsFailed"), static_cast<qint64>(s.elections.failed)},
                          {QStringLiteral("splitVotes"), static_cast<qint64>(s.elections.splitVotes)},
                          {QStringLiteral("electionDurations"), asJson(s.elections.durations, clock)},
                          {QStringLiteral("clock"), QLatin1String(clock == LogClock::Fine ? "fine" : clock == LogClock::None ? "none" : "whole-seconds")},
                          {QStringLiteral("leaderlessUs"), static_cast<qint64>(s.leaderless.count())},
                          {QStringLiteral("unavailableUs"), s.unavailable ? QJsonValue(static_cast<qint64>(s.unavailable->total.count())) : QJsonValue()},
                          {QStringLiteral("outages"), run.knowsOutages() ? QJsonValue(outagesAsJson(run)) : QJsonValue()},
                          {QStringLiteral("costs"), run.knowsOutages() ? QJsonValue(costsAsJson(run, deadline)) : QJsonValue()},
                          {QStringLiteral("committed"), static_cast<qint64>(s.committed)},
                          {QStringLiteral("committedPerSecond"), s.committedPerSecond()},
                          {QStringLiteral("commitLatency"), asJson(s.commitLatency)},
                          {QStringLiteral("requests"), static_cast<qint64>(s.requests)},
                          {QStringLiteral("ok"), static_cast<qint64>(s.ok)},
                          {QStringLiteral("refused"), static_cast<qint64>(s.refused)},
                          {QStringLiteral("unknown"), static_cast<qint64>(s.unknown)},
                          {QStringLiteral("unanswered"), static_cast<qint64>(s.unanswered + s.superseded)},
                          {QStringLiteral("lateReplies"), static_cast<qint64>(s.extraReplies)},
                          {QStringLiteral("requestLatency"), asJson(s.requestLatency)},
                          {QStringLiteral("retries"), static_cast<qint64>(s.retries)},
                          {QStringLiteral("duplicates"), static_cast<qint64>(s.duplicates)},
                          {QStringLiteral("readsByMode"), reads},
                          {QStringLiteral("preVotes"), static_cast<qint64>(s.elections.preVotes)},
                          {QStringLiteral("transfersBegun"), static_cast<qint64>(s.transfers.begun)},
                          {QStringLiteral("transfersDone"), static_cast<qint64>(s.transfers.done)},
                          {QStringLiteral("transfersGivenUp"), static_cast<qint64>(s.transfers.givenUp)},
                          {QStringLiteral("transfersRefused"), static_cast<qint64>(s.transfers.refused)},
                          {QStringLiteral("memberChanges"), static_cast<qint64>(s.memberChanges)},
                          {QStringLiteral("memberChangesGivenUp"), static_cast<qint64>(s.memberChangesGivenUp)},
                          {QStringLiteral("memberChangesRefused"), static_cast<qint64>(s.memberChangesRefused)},
                          {QStringLiteral("sessionsOpened"), static_cast<qint64>(s.sessionsOpened)},
                          {QStringLiteral("sessionsClosed"), static_cast<qint64>(s.sessionsClosed)},
                          {QStringLiteral("rulesOff"), rulesOff},
                          {QStringLiteral("snapshotsTaken"), static_cast<qint64>(s.snapshots.taken)},
                          {QStringLiteral("snapshotsInstalled"), static_cast<qint64>(s.snapshots.installed)},
                          {QStringLiteral("snapshotBytesTaken"), static_cast<qint64>(s.snapshots.bytesTaken)},
                          {QStringLiteral("snapshotBytesInstalled"), static_cast<qint64>(s.snapshots.bytesInstalled)},
                          {QStringLiteral("compactions"), static_cast<qint64>(s.snapshots.compactions)},
                          {QStringLiteral("writes"), asJson(s.writeDurations)},
                          {QStringLiteral("violations"), static_cast<qint64>(s.violations)},
                          {QStringLiteral("reigns"), reigns},
                          {QStringLiteral("nodes"), nodes}};
    return QString::fromUtf8(QJsonDocument(all).toJson(QJsonDocument::Indented)).trimmed();
}

QString toText(const std::array<ComparedRun, 2>& runs)
{
    const auto& [a, b] = runs;
    const auto line = [](const std::string& label, const std::string& left, const std::string& right) {
        return QString::fromStdString(label).leftJustified(24) + QString::fromStdString(left).rightJustified(19) + QString::fromStdString(right).rightJustified(19);
    };
    QStringList lines{QStringLiteral("A: ") + app::console::oneLine(a.path), QStringLiteral("B: ") + app::console::oneLine(b.path), QString(), line("", "A", "B")};
    for (std::size_t i = 0; i < a.rows.size(); ++i)
        lines << line(a.rows[i].label, a.rows[i].text, b.rows[i].text);
    return lines.join(QLatin1Char('\n'));
}

QString toJson(const std::array<ComparedRun, 2>& runs)
{
    const auto side = [](const ComparedRun& run) {
        QJsonObject all{{QStringLiteral("file"), run.path}};
        for (const raft::index::OutcomeRow& row : run.rows)
            all.insert(QString::fromStdString(row.key), row.value ? QJsonValue(static_cast<qint64>(*row.value)) : QJsonValue());
        const char* unbroken = run.safety.scope == raft::index::SafetyResult::Scope::Whole ? "holds" : "partly-checked";
        const char* broken = run.safety.violations > run.safety.excused ? "violated" : "assumption-broken";
        all.insert(QStringLiteral("safety"), QLatin1String(run.safety.violations == 0 ? unbroken : broken));
        return all;
    };
    const QJsonObject both{{QStringLiteral("a"), side(runs[0])}, {QStringLiteral("b"), side(runs[1])}};
    return QString::fromUtf8(QJsonDocument(both).toJson(QJsonDocument::Indented)).trimmed();
}

} // namespace cli
