// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/why/events.h"

#include <algorithm>
#include <set>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

using Weight = Reason::Weight;

// How often something happened in a range of time, and when first.
struct Tally {
    std::uint64_t count = 0, first = 0;
    void add(std::uint64_t n)
    {
        first = count++ == 0 ? n : std::min(first, n);
    }
};

// What is counted in a range of time.
struct Happened {
    Tally campaigns, leaders, unseated, terms, lost, faults, healed, stops, starts, truncations, refusals, violations, excused, unknown;
    Term from, to;
    std::map<LossCause, Tally> causes;

    void take(const trace::Event& event, Term& highest);
};

void Happened::take(const trace::Event& event, Term& highest)
{
    visitSealed(Overloaded{
                   [&](const RoleChanged& e) {
                       if (e.to == Role::Leader)
                           leaders.add(event.n);
                       if (e.from == Role::Leader)
                           unseated.add(event.n);
                   },
                   [&](const TermChanged& e) {
                       if (from.isZero())
                           from = e.from;
                       if (e.to > highest && !std::holds_alternative<raft::why::HigherTerm>(e.why)) { // else another node began it
                           highest = e.to;
                           to = e.to;
                           terms.add(event.n);
                       }
                   },
                   [&](const PacketLost& e) {
                       lost.add(event.n);
                       causes[e.cause].add(event.n);
                   },
                   [&](const MessageIgnored& e) {
                       if (std::holds_alternative<raft::why::LogTooShort>(e.why) || std::holds_alternative<raft::why::TermMismatch>(e.why))
                           refusals.add(event.n);
                   },
                   [&](const LogTruncated&) { truncations.add(event.n); },
                   [&](const Stopped&) { stops.add(event.n); },
                   [&](const trace::Started&) { starts.add(event.n); },
                   [&](const Violated& e) { (e.assumption ? excused : violations).add(event.n); },
                   [&](const Responded& e) {
                       if (e.outcome == Outcome::Unknown)
                           unknown.add(event.n);
                   },
                   [](const auto&) {},
               },
               event.body);
}

// Which headlines tell most of a range of time, the least first: what was done to the cluster and who led it, then how
// that came, and what clients asked last.
int rankOf(const trace::Event& event, const Narrator& narrator)
{
    const auto* role = std::get_if<RoleChanged>(&event.body);
    if (role && (role->to == Role::Leader || role->from == Role::Leader))
        return 0;
    if (std::holds_alternative<trace::Started>(event.body)) // at the beginning all nodes do
        return 2;
    switch (narrator.categoryOf(event)) {
    case Category::Safety:
    case Category::Faults:
    case Category::Members: return 0;
    case Category::Elections: return 1;
    case Category::Clients: return 3;
    case Category::Replication:
    case Category::Heartbeats:
    case Category::Disks:
    case Category::Timers:
    case Category::Snapshots: break;
    }
    return 2;
}

} // namespace

void answerSpan(const Evidence& evidence, const Span& span, Answer& answer)
{
    const std::uint64_t from = evidence.store.firstAtOrAfter(span.from);
    const std::uint64_t to = std::min(evidence.state.n, evidence.store.firstAtOrAfter(span.to + Time(1)) - 1);
    if (evidence.memory && evidence.memory->span.first == to && evidence.memory->span.second.question == answer.question) {
        answer = evidence.memory->span.second;
        return;
    }
    const Evidence::Events sent = evidence.all<PacketSent>();
    const Evidence::Events notable(evidence.run.events(), [](const raft::index::EventClass& event) {
        return static_cast<ui::Weight>(event.label.weight) == ui::Weight::Headline || event.is<TermChanged, PacketLost, MessageIgnored>();
    });
    Happened all;
    Term highest;
    const Narrator narrator;
    constexpr std::size_t most = 6;
    std::set<std::pair<int, std::uint64_t>> ranked;
    if (from <= to) {
        const Evidence::Events elections = evidence.all(raft::index::Milestone::Election);
        all.campaigns = {elections.countUpTo(to) - elections.countUpTo(from - 1), elections.after(from - 1)};
        evidence.each(notable, from, to, [&](const trace::Event& event) {
            all.take(event, highest);
            if (narrator.weightOf(event) != ui::Weight::Headline)
                return;
            ranked.emplace(rankOf(event, narrator), event.n);
            if (ranked.size() > most)
                ranked.erase(std::prev(ranked.end()));
        });
    }
    const Text begin = text::clock(span.from), end = text::clock(span.to), took = text::duration(span.to - span.from);
    if (from > to) {
        answer.verdict = Tr::tr("Nothing happened from %1 to %2.").arg(begin, end);
        return;
    }
    const raft::index::Timeline& timeline = evidence.run.timeline();
    for (const raft::index::FaultSpan& fault : timeline.faults()) {
        if (fault.began >= from && fault.began <= to)
            all.faults.add(fault.began);
        if (fault.healed >= from && fault.healed <= to)
            all.healed.add(fault.healed);
    }
    const Tally committed{timeline.committedUpTo(to) - timeline.committedUpTo(from - 1), evidence.all(raft::index::Milestone::Commit).after(from - 1)};
    const auto ifKnown = [&](Known fact, std::uint64_t number) { return evidence.run.knows(fact) ? text::of(number) : Tr::tr("unknown", "a number"); };
    answer.verdict = Tr::tr("From %1 to %2 (%3). Entries committed: %4; packets sent: %5; packets lost: %6.", "time, time, duration")
                         .arg(begin, end, took, ifKnown(Known::Commits, committed.count), ifKnown(Known::Messages, sent.countUpTo(to) - sent.countUpTo(from - 1)),
                              ifKnown(Known::Messages, all.lost.count));
    const auto add = [&](const Tally& tally, const Text& sentence, Citation citation, Weight weight) {
        if (tally.count > 0)
            answer.reasons.push_back({sentence, citation, tally.first, EventRef{tally.first}, {}, weight});
    };
    const auto count = [](const Tally& tally) { return text::of(tally.count); };
    add(all.violations, Tr::tr("Violations: %1.").arg(count(all.violations)), {}, Weight::Blocks);
    add(all.excused, Tr::tr("Violations caused by faults outside Raft's model: %1.").arg(count(all.excused)), {}, Weight::Blocks);
    add(all.faults, Tr::tr("Faults injected: %1.").arg(count(all.faults)), {}, Weight::Blocks);
    add(all.healed, Tr::tr("Faults healed: %1.").arg(count(all.healed)), {}, Weight::Helps);
    add(all.stops, Tr::tr("Nodes stopped: %1.").arg(count(all.stops)), {}, Weight::Blocks);
    add(all.starts, Tr::tr("Nodes started: %1.").arg(count(all.starts)), {}, Weight::Helps);
    add(all.campaigns, Tr::tr("Elections started: %1.").arg(count(all.campaigns)), cite::paper("5.2"), Weight::Plain);
    add(all.unseated, Tr::tr("Leaders that stepped down: %1.").arg(count(all.unseated)), {}, Weight::Blocks);
    add(all.leaders, Tr::tr("Leaders elected: %1.").arg(count(all.leaders)), cite::paper("5.2"), Weight::Helps);
    add(all.terms, Tr::tr("Highest new term: %1.").arg(text::of(all.to)), cite::paper("5.1"), Weight::Plain);
    add(committed, Tr::tr("Entries committed: %1.").arg(count(committed)), cite::paper("5.3"), Weight::Helps);
    for (const auto& [cause, tally] : all.causes)
        add(tally, Tr::tr("Packets lost (%1): %2.", "cause, count").arg(Narrator::cause(cause), count(tally)), {}, Weight::Blocks);
    add(all.refusals, Tr::tr("Failed consistency checks: %1.").arg(count(all.refusals)), cite::paper("5.3"), Weight::Blocks);
    add(all.truncations, Tr::tr("Log truncations: %1.").arg(count(all.truncations)), cite::paper("5.3"), Weight::Plain);
    add(all.unknown, Tr::tr("Requests with an unknown outcome: %1.").arg(count(all.unknown)), cite::paper("8"), Weight::Blocks);
    if (const auto slowest = timeline.slowestReply(from, to))
        add({1, slowest->event}, Tr::tr("The slowest accepted request took %1.").arg(text::duration(slowest->took)), cite::paper("8"), Weight::Plain);
    std::set<std::uint64_t> headlines;
    for (const auto& [rank, n] : ranked)
        headlines.insert(n);
    for (const std::uint64_t n : headlines) {
        if (const auto event = evidence.event(n))
            answer.reasons.push_back(eventReason(evidence, *event));
    }
    if (evidence.memory)
        evidence.memory->span = {to, answer};
}

} // namespace ui::why
