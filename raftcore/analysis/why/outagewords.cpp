// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/outagewords.h"

#include "raftcore/analysis/narration/electionwords.h"
#include "raftcore/analysis/why/evidence.h"
#include "raftcore/analysis/why/faultwords.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using raft::index::FaultSpan, raft::index::Outage, raft::index::Timeline, raft::index::Trigger;

namespace {

std::vector<trace::Fault> faultsHealedAt(const Timeline& timeline, Time time)
{
    std::vector<trace::Fault> faults;
    for (const FaultSpan& span : timeline.faults()) {
        if (span.to == time)
            faults.push_back(span.fault);
    }
    return faults;
}

// The nodes that have restarted, or nothing if other faults were healed too.
Text restartedIn(const std::vector<trace::Fault>& healed)
{
    std::vector<NodeId> nodes;
    for (const trace::Fault& each : healed) {
        if (const auto* down = std::get_if<trace::fault::Down>(&each))
            nodes.push_back(down->node);
    }
    return nodes.size() == healed.size() ? text::nodesInShort(nodes) : Text();
}

Text lengthAndRepair(const Text& length, const std::vector<trace::Fault>& healed)
{
    if (healed.empty())
        return Tr::tr("No commits for %1").arg(length);
    if (const Text nodes = restartedIn(healed); !nodes.isEmpty())
        return Tr::tr("No commits for %1 after the restart of %2").arg(length, nodes);
    return Tr::tr("No commits for %1 after the end of %2", "faults, as after “without”")
        .arg(length, faultNames(healed));
}

Text waitForRepair(const Text& length, const std::vector<trace::Fault>& healed)
{
    const Text nodes = restartedIn(healed);
    return nodes.isEmpty()
        ? Tr::tr("%1 until the end of %2", "faults, as after “without”").arg(length, faultNames(healed))
        : Tr::tr("%1 until the restart of %2").arg(length, nodes);
}

// The waits for the first timeout and for the last repair before the election was won, one after the other.
TextList waitsOf(const Timeline& timeline, const Outage& outage, Time won)
{
    TextList waits;
    Time since = outage.from;
    const auto until = [&since](Time at) { return text::duration(at - std::exchange(since, at)); };
    const FaultSpan* healed = lastHealedIn(timeline, outage, won);
    const Time repaired = healed != nullptr ? healed->to.value_or(won) : won;
    const bool isRepairFirst = healed != nullptr && (!outage.noticed || repaired <= outage.noticed->at);
    if (isRepairFirst)
        waits.push_back(waitForRepair(until(repaired), faultsHealedAt(timeline, repaired)));
    if (outage.noticed)
        waits.push_back(
            Tr::tr("%1 until %2 timed out").arg(until(outage.noticed->at), text::of(outage.noticed->node)));
    if (healed != nullptr && !isRepairFirst)
        waits.push_back(waitForRepair(until(repaired), faultsHealedAt(timeline, repaired)));
    return waits;
}

Text lengthAndTrigger(const Timeline& timeline, const Outage& outage, Time now)
{
    const Text length = outage.until
        ? text::duration(*outage.until - outage.from)
        : Tr::tr("%1 so far", "a duration").arg(text::duration(outage.length(now)));
    switch (outage.trigger.kind) {
    case Trigger::Kind::Fault:
        return Tr::tr("No commits for %1 after %2", "faults, as after “without”")
            .arg(length, faultNames(faultsBegunAt(timeline, outage.trigger.at)));
    case Trigger::Kind::Heal:
        return lengthAndRepair(length, faultsHealedAt(timeline, outage.trigger.at));
    case Trigger::Kind::Transfer:
        return Tr::tr("No commits for %1 after the leadership transfer").arg(length);
    case Trigger::Kind::Timeout:
        return Tr::tr("No commits for %1 after the timeout by hand").arg(length);
    case Trigger::Kind::Members:
        return Tr::tr("No commits for %1 after the membership change").arg(length);
    case Trigger::Kind::Settings:
        return Tr::tr("No commits for %1 after the change of rules or timers").arg(length);
    case Trigger::Kind::None:
        break;
    }
    return Tr::tr("No commits for %1").arg(length);
}

Text phasesOf(const Timeline& timeline, const Outage& outage)
{
    if (!outage.lacksLeader && !outage.won)
        return Tr::tr("the leader stayed, but writes had to wait");
    std::span<const Term> failed = outage.failedTerms;
    if (!outage.until && !failed.empty()) // The latest term may still be won.
        failed = failed.first(failed.size() - 1);
    if (outage.until && !outage.won) // The leader has stayed, so the terms of other nodes did not matter.
        failed = {};
    TextList phases = failureWords(timeline.leadership(), failed);
    if (!outage.won) {
        phases.insert(phases.begin(), Tr::tr("no leader had enough working voters"));
        return Text::join(phases, Tr::tr("; ", "between clauses"));
    }
    const TextList waits = waitsOf(timeline, outage, outage.won->at);
    phases.insert(phases.begin(), waits.begin(), waits.end());
    const Text winner = text::of(outage.won->node);
    return phases.empty()
        ? Tr::tr("%1 won after %2").arg(winner, text::duration(outage.won->at - outage.from))
        : Tr::tr("%1, and then %2 won").arg(Text::join(phases, Tr::tr(", ", "between phases")), winner);
}

Text requestWords(const raft::index::AffectedRequests& requests)
{
    const auto count = [](std::uint64_t number) { return static_cast<int>(number); };
    const std::uint64_t failed = requests.rejected + requests.unknown;
    TextList parts;
    if (requests.timedOut > 0)
        parts.push_back(Tr::tr("%Ln requests timed out", nullptr, count(requests.timedOut)));
    if (failed > 0)
        parts.push_back(parts.empty() ? Tr::tr("%Ln requests failed", nullptr, count(failed))
                                      : Tr::tr("%Ln more failed", "requests", count(failed)));
    if (requests.delayed > 0)
        parts.push_back(parts.empty() ? Tr::tr("%Ln requests were delayed", nullptr, count(requests.delayed))
                                      : Tr::tr("%Ln were delayed", "requests", count(requests.delayed)));
    if (requests.unanswered > 0)
        parts.push_back(parts.empty()
                            ? Tr::tr("%Ln requests have no reply yet", nullptr, count(requests.unanswered))
                            : Tr::tr("%Ln have no reply yet", "requests", count(requests.unanswered)));
    return parts.empty() ? Text() : Tr::tr("%1.").arg(Text::list(parts));
}

} // namespace

std::vector<trace::Fault> faultsBegunAt(const Timeline& timeline, Time time)
{
    std::vector<trace::Fault> faults;
    for (auto span = std::ranges::lower_bound(timeline.faults(), time, {}, &FaultSpan::from);
         span != timeline.faults().end() && span->from == time; ++span)
        faults.push_back(span->fault);
    return faults;
}

const FaultSpan* lastHealedIn(const Timeline& timeline, const Outage& outage, Time until)
{
    const FaultSpan* last = nullptr;
    for (const std::size_t position : outage.faults) {
        const FaultSpan& span = timeline.faults()[position];
        if (span.to > outage.from && span.to <= until && (last == nullptr || span.healed > last->healed))
            last = &span;
    }
    return last;
}

Text outageSentence(const Timeline& timeline, const Outage& outage, Time now)
{
    return text::twoSentences(
        Tr::tr("%1: %2.").arg(lengthAndTrigger(timeline, outage, now), phasesOf(timeline, outage)),
        requestWords(outage.requests));
}

Text outageDetails(const Timeline& timeline, const Outage& outage)
{
    Text words = outage.until ? Tr::tr("It lasted from %1 to %2.", "an outage")
                                    .arg(text::clock(outage.from), text::clock(*outage.until))
                              : Tr::tr("It began at %1.", "an outage").arg(text::clock(outage.from));
    std::vector<trace::Fault> others;
    for (const std::size_t position : outage.faults) {
        const FaultSpan& span = timeline.faults()[position];
        const bool isTrigger = outage.trigger.kind == Trigger::Kind::Fault && span.from == outage.trigger.at;
        if (!isTrigger && std::ranges::count(others, span.fault) == 0)
            others.push_back(span.fault);
    }
    if (!others.empty())
        addSentence(words,
                    Tr::tr("The cluster also had %1.", "faults, as after “without”").arg(faultNames(others)));
    const FaultSpan* healed = lastHealedIn(timeline, outage, outage.until.value_or(outage.from));
    if (const std::optional<Time> lastHeal = healed != nullptr ? healed->to : std::nullopt)
        addSentence(words,
                    Tr::tr("%1 ended at %2.", "faults, as after “without”")
                        .arg(faultNames(faultsHealedAt(timeline, *lastHeal)), text::clock(*lastHeal))
                        .capitalized());
    if (outage.won && outage.until && outage.endsWithCommit)
        addSentence(words,
                    Tr::tr("%1 won term %2 at %3, and the first commit took another %4.")
                        .arg(text::of(outage.won->node), text::of(outage.won->term),
                             text::clock(outage.won->at), text::duration(*outage.until - outage.won->at)));
    return words;
}

Text outageTotals(const raft::index::Outages& outages, Time now)
{
    const Outage* longest = longestOutage(outages, {}, now);
    if (longest == nullptr)
        return Tr::tr("no outages");
    const auto count = std::ranges::upper_bound(outages, now, {}, &Outage::from) - outages.begin();
    const Text length = text::duration(longest->length(now));
    return count == 1 ? Tr::tr("1 outage of %1").arg(length)
                      : Tr::tr("%1 outages, %2 in total, longest %3", "two or more")
                            .arg(count, text::duration(timeInOutages(outages, {}, now)), length);
}

} // namespace ui::why
