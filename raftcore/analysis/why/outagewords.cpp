// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/outagewords.h"

#include "raftcore/analysis/narration/faultgroups.h"
#include "raftcore/analysis/why/evidence.h"
#include "raftcore/analysis/why/faultwords.h"
#include "raftcore/analysis/why/phasewords.h"

#include <algorithm>
#include <ranges>

namespace ui::why {

using namespace raft;
using raft::index::FaultSpan, raft::index::Outage, raft::index::Timeline, raft::index::Trigger;

namespace {

using raft::index::LeaderLoss;

Text triggerWords(const Timeline& timeline, const Outage& outage)
{
    if (const FaultSpan* disk = diskThatBegan(timeline, outage))
        return faultNames({disk->fault});
    const Trigger& trigger = outage.trigger;
    switch (trigger.kind) {
    case Trigger::Kind::Fault: {
        const raft::index::Action& latest =
            timeline.actions().all()[timeline.actions().positionAt(trigger.at)];
        const std::vector<trace::Fault> faults =
            withDataCenters(triggeringFaults(timeline, outage), *latest.dataCenters);
        // Users raise a loss step by step, so only its rate tells which one is meant.
        const bool isLoss = faults.size() == 1 && std::holds_alternative<trace::fault::Loss>(faults.front());
        return isLoss ? Narrator::fault(faults.front()) : faultNames(faults);
    }
    case Trigger::Kind::Heal:
        return followsRepair(timeline, outage) ? repairAt(timeline, trigger.at) : Text();
    case Trigger::Kind::Transfer:
        return Tr::tr("the leadership transfer", "after “after”");
    case Trigger::Kind::Timeout:
        return Tr::tr("the timeout by hand", "after “after”");
    case Trigger::Kind::Members:
        return Tr::tr("the membership change", "after “after”");
    case Trigger::Kind::Settings:
        return Tr::tr("the change of rules or timers", "after “after”");
    case Trigger::Kind::None:
        break;
    }
    return {};
}

Text wordsOf(const LeaderLoss& loss)
{
    const Text leader = text::of(loss.leader), other = text::of(loss.by);
    switch (loss.how) {
    case LeaderLoss::How::Crashed:
        return Tr::tr("The leader %1 crashed.").arg(leader);
    case LeaderLoss::How::Paused:
        return Tr::tr("The leader %1 was paused.").arg(leader);
    case LeaderLoss::How::CutOff:
        return Tr::tr("The leader %1 was cut off.").arg(leader);
    case LeaderLoss::How::LostVoters:
        return Tr::tr("The leader %1 had too few working voters.").arg(leader);
    case LeaderLoss::How::SteppedDown:
        return Tr::tr("%1 stepped down, because it heard from too few voters in time.").arg(leader);
    case LeaderLoss::How::Removed:
        return Tr::tr("The change removed the leader %1.").arg(leader);
    case LeaderLoss::How::HandedOver:
        return Tr::tr("%1 took no writes while it handed over to %2.").arg(leader, other);
    case LeaderLoss::How::Deposed:
        break;
    }
    return loss.by.isEmpty() ? Tr::tr("A higher term deposed %1.").arg(leader)
                             : Tr::tr("The higher term of %1 deposed %2.").arg(other, leader);
}

} // namespace

const FaultSpan* diskThatBegan(const Timeline& timeline, const Outage& outage)
{
    // The write that stops the node has already waited for a moment.
    const Time latest = outage.from + timeline.electionTimeout() / 2;
    const auto isDownSoon = [&](const NodeId& node) {
        const raft::index::NodeLife& life = timeline.nodes()[timeline.find(node).value_or(0)];
        const raft::index::Span& then = life.spans[Timeline::spanAt(life, latest)];
        return then.standing == raft::index::Standing::Down && then.from >= outage.from;
    };
    for (const std::size_t position : outage.faults) {
        const FaultSpan& span = timeline.faults()[position];
        const bool stopsNode = holdsAny<trace::fault::FullDisk, trace::fault::BrokenDisk>(span.fault);
        if (stopsNode && span.from <= outage.from && span.armedUntil != UINT64_MAX
            && isDownSoon(targetOf(span.fault).value_or(NodeId())))
            return &span;
    }
    return nullptr;
}

bool followsRepair(const Timeline& timeline, const Outage& outage)
{
    const auto acts = [&](std::size_t position) {
        const FaultSpan& span = timeline.faults()[position];
        return span.from <= outage.from && span.mayMatterAt(outage.began);
    };
    const auto wasRepaired = [&](std::size_t position) {
        const auto node = targetOf(timeline.faults()[position].fault);
        return !node || node == outage.losses.front().by;
    };
    return std::ranges::none_of(outage.faults, acts)
        || (!outage.losses.empty() && outage.losses.front().how == LeaderLoss::How::Deposed
            && std::ranges::any_of(timeline.actions().healedIn(outage.trigger.at, outage.trigger.at),
                                   wasRepaired));
}

std::vector<trace::Fault> triggeringFaults(const Timeline& timeline, const Outage& outage)
{
    // A fault that deposes a leader does so within two election timeouts, and these vary by a factor of two.
    constexpr int timeoutsUntilEffect = 4;
    const Time at = outage.trigger.at;
    const bool isRecent = outage.from - at <= timeoutsUntilEffect * timeline.electionTimeout();
    std::vector<trace::Fault> faults;
    for (const std::size_t position : outage.faults) {
        const FaultSpan& span = timeline.faults()[position];
        // A write was already waiting when this fault took the leader, so an older fault may have no part in it.
        if (span.from > outage.from && at < outage.from && !outage.losses.empty()
            && span.from == outage.losses.front().at && span.mayMatterAt(span.began))
            return {};
        if (span.from > outage.from || !span.mayMatterAt(outage.began + 1)
            || std::holds_alternative<trace::fault::Duplicate>(span.fault))
            continue;
        if (span.from == at)
            faults.push_back(span.fault);
        else if (!isRecent)
            return {};
    }
    // A crash point that was reached is told by its crash.
    if (std::ranges::any_of(faults, [](const trace::Fault& each) {
            return std::holds_alternative<trace::fault::Down>(each);
        }))
        std::erase_if(faults, [](const trace::Fault& each) {
            return std::holds_alternative<trace::fault::CrashAt>(each);
        });
    return faults;
}

Text outageHeadline(const Timeline& timeline, const Outage& outage, Time now)
{
    Text length = text::duration(outage.length(now));
    if (!outage.until || *outage.until > now)
        length = Tr::tr("%1 so far", "a duration").arg(length);
    const Text trigger = triggerWords(timeline, outage);
    if (trigger.isEmpty())
        return Tr::tr("No commits for %1").arg(length);
    return outage.trigger.kind == Trigger::Kind::Fault || diskThatBegan(timeline, outage) != nullptr
        ? Tr::tr("No commits for %1 after %2", "faults, as after “without”").arg(length, trigger)
        : Tr::tr("No commits for %1 after %2", "the restart of S1, the membership change")
              .arg(length, trigger);
}

Text outageSentence(const Timeline& timeline, const Outage& outage, Time now)
{
    const raft::index::Phases all = phasesOf(timeline, outage, now);
    const Text phases = listOf(wordsOfTotals(timeline, all));
    Text words = phases.isEmpty() ? Tr::tr("%1.").arg(outageHeadline(timeline, outage, now))
                                  : Tr::tr("%1: %2.").arg(outageHeadline(timeline, outage, now), phases);
    const bool headlineTellsLoss = outage.losses.size() == 1
        && outage.losses.front().how == LeaderLoss::How::Crashed
        && outage.losses.front().at == outage.trigger.at;
    if (!headlineTellsLoss)
        words = text::twoSentences(words, lossWords(outage, now));
    // Without delays, the election that ends it takes no time, and so is no phase.
    if (outage.won && outage.won->at == outage.until && outage.won->at <= now && !all.empty()
        && all.back().winner.isEmpty())
        words = text::twoSentences(
            words,
            Tr::tr("Then %1 won term %2.").arg(text::of(outage.won->node), text::of(outage.won->term)));
    return words;
}

Text lossWords(const Outage& outage, Time now)
{
    const std::span losses(outage.losses.begin(),
                           std::ranges::upper_bound(outage.losses, now, {}, &LeaderLoss::at));
    if (losses.empty())
        return {};
    Text first = wordsOf(losses.front());
    const std::span later = losses.subspan(1);
    if (later.empty())
        return first;
    const int count = static_cast<int>(later.size());
    const bool isOneStory = std::ranges::all_of(later, [&](const LeaderLoss& each) {
        return each.how == LeaderLoss::How::SteppedDown && each.leader == later.front().leader;
    });
    return text::twoSentences(
        first,
        isOneStory ? Tr::tr("%1 won %n more elections, and stepped down each time.", nullptr, count)
                         .arg(text::of(later.front().leader))
                   : Tr::tr("%n more leaders were lost before they could commit.", nullptr, count));
}

TextList outageDetails(const Timeline& timeline, const Outage& outage, Time now)
{
    constexpr std::size_t maxListed = 12; // More would not fit into a tool tip.
    TextList lines;
    if (Text loss = lossWords(outage, now); !loss.isEmpty())
        lines.push_back(std::move(loss));
    const raft::index::Phases phases = phasesOf(timeline, outage, now);
    if (phases.size() <= maxListed) {
        for (const raft::index::Phase& phase : phases)
            lines.push_back(why::wordsOf(timeline, phase).withLength());
    } else {
        lines.append_range(wordsOfTotals(timeline, phases) | std::views::transform(&PhaseWords::withLength));
    }
    return lines;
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
