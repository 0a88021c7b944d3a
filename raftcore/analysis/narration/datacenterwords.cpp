// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/datacenterwords.h"

#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/index/roundtrip.h"
#include "raftcore/analysis/narration/narrator.h"

#include <algorithm>
#include <set>

namespace ui::scene {

using raft::index::Judge, raft::index::Ruling;
using raft::trace::ClusterState, raft::trace::DataCenter, raft::trace::DataCenters;

namespace {

// A data center is lost if none of its nodes runs, or if none of them reaches another one and they have no majority.
bool isLost(const DataCenter& center, const ClusterState& state, const Judge& judge)
{
    const auto runs = [&](const raft::NodeId& id) { return state.node(id)->up && !state.node(id)->paused; };
    return std::ranges::none_of(center.nodes, [&](const raft::NodeId& id) {
        const auto isLinked = [&](const raft::trace::NodeState& other) {
            return !center.has(other.id) && judge.links().effectOn(id, other.id).stoppedBy == nullptr;
        };
        return runs(id)
            && (std::ranges::any_of(state.nodes, isLinked) || judge.reachesMajority(*state.node(id)));
    });
}

void addVerdict(DataCenterLabel& label, const DataCenter& center, const ClusterState& state,
                const Judge& judge, bool isStopped)
{
    using enum DataCenterLabel::Tone;
    const auto say = [&label](DataCenterLabel::Tone tone, const Text& verdict) {
        std::tie(label.tone, label.verdict) = std::tie(tone, verdict);
    };
    const auto all = [&](auto test) {
        return std::ranges::all_of(center.nodes,
                                   [&](const raft::NodeId& id) { return test(*state.node(id)); });
    };
    if (all([](const auto& node) { return !node.up; }))
        return say(Lost, Narrator::tr("down", "a data center"));
    if (all([](const auto& node) { return !node.up || node.paused; }))
        return say(Lost, Narrator::tr("paused", "a data center"));
    if (isLost(center, state, judge))
        return say(Lost, Narrator::tr("cut off", "a data center"));
    if (isStopped)
        return;
    const Ruling::Verdict without = judge.survivesLossOf(center.nodes, state);
    // A slow node may fall behind for good, so the cluster is safe only if it needs none.
    std::vector<raft::NodeId> unreliable = center.nodes;
    for (const raft::trace::ActiveFault& active : state.faults) {
        if (const auto* slow = std::get_if<raft::trace::fault::SlowNode>(&active.fault))
            unreliable.push_back(slow->node);
    }
    if (without == Ruling::Yes
        && (unreliable == center.nodes || judge.survivesLossOf(unreliable, state) == Ruling::Yes))
        say(Safe, Narrator::tr("can be lost", "a data center"));
    else if (without == Ruling::No)
        say(Fatal, Narrator::tr("essential", "a data center"));
    else
        say(Neutral, Narrator::tr("may be essential", "a data center"));
}

// Links that lose every packet have no delay.
void addDelay(PairLabel& label, const DataCenter& one, const DataCenter& other, const ClusterState& state,
              const raft::index::LinkFaults& faults, raft::Duration usualDelay)
{
    using raft::index::LinkState;
    std::set<raft::Duration> delays;
    std::set<LinkState> states;
    for (const raft::NodeId& here : one.nodes) {
        for (const raft::NodeId& there : other.nodes) {
            for (const auto& [from, to] : {std::pair(here, there), std::pair(there, here)}) {
                const raft::index::LinkEffect effect = faults.effectOn(from, to);
                states.insert(effect.state);
                if (effect.stoppedBy == nullptr)
                    delays.insert(
                        raft::index::delayOf(effect, state.dataCenters.delayOfLink(from, to), usualDelay));
            }
        }
        if (faults.all().empty()) // All links are alike.
            break;
    }
    label.isEven = states.size() == 1 && delays.size() <= 1;
    label.isCut = delays.empty();
    label.hasFault = states != std::set{LinkState::Working};
    if (label.isCut)
        label.delay = states.contains(LinkState::Held)
            ? Narrator::tr("held", "the links between two data centers")
            : Narrator::tr("cut", "the links between two data centers");
    else
        label.delay = text::duration(*delays.begin());
    label.isPartlyCut = !label.isCut && states.contains(LinkState::Blocked);
    if (delays.size() > 1)
        label.delay += " – " + text::duration(*delays.rbegin());
}

Text titleOfCenter(const DataCenter& center)
{
    constexpr std::size_t longestLabel = 40;
    if (center.name.isEmpty())
        return Narrator::tr("No data center");
    return center.label.empty()
        ? text::of(center.name)
        : Text("%1 (%2)").arg(text::plain(center.label, longestLabel), text::of(center.name));
}

} // namespace

std::vector<DataCenter> framesOf(const ClusterState& state)
{
    if (state.dataCenters.isEmpty())
        return {};
    // A recording may list a node twice, or one that it does not have. Each node gets exactly one frame.
    std::vector<DataCenter> frames = state.dataCenters.all;
    frames.emplace_back();
    for (DataCenter& frame : frames)
        frame.nodes.clear();
    for (const raft::trace::NodeState& node : state.nodes) {
        const DataCenter* home = state.dataCenters.of(node.id);
        (home != nullptr ? *(frames.begin() + (home - state.dataCenters.all.data())) : frames.back())
            .nodes.push_back(node.id);
    }
    std::erase_if(frames, [](const DataCenter& frame) { return frame.nodes.empty(); });
    return frames;
}

std::vector<DataCenterLabel> labelsOfFrames(const ClusterState& state)
{
    std::vector<DataCenterLabel> labels;
    if (state.dataCenters.isEmpty())
        return labels;
    const Judge judge(state);
    const bool isStopped = judge.survivesLossOf({}, state) == Ruling::No;
    const bool isStarting = isStopped && state.faults.empty() && state.highestTerm.isZero();
    for (const DataCenter& frame : framesOf(state)) {
        labels.push_back({frame.name, frame.nodes, titleOfCenter(frame)});
        if (!frame.name.isEmpty() && !isStarting)
            addVerdict(labels.back(), frame, state, judge, isStopped);
    }
    return labels;
}

Text aboutFrame(const DataCenterLabel& label)
{
    if (label.name.isEmpty())
        return Narrator::tr("These nodes are in no data center, so all their links have the usual delay.");
    Text nodes = Narrator::tr("The data center %1 has %2.").arg(label.title, text::nodes(label.nodes));
    using enum DataCenterLabel::Tone;
    if (label.tone != Safe && label.tone != Fatal)
        return nodes;
    return text::twoSentences(
        nodes,
        label.tone == Safe
            ? Narrator::tr("With the present voters and faults, the cluster survives its loss.")
            : Narrator::tr("With the present voters and faults, its loss stops the cluster."));
}

std::vector<PairLabel> labelsOfPairs(const ClusterState& state, raft::Duration usualDelay, raft::Time now)
{
    const std::vector<DataCenter> frames = framesOf(state);
    std::vector<PairLabel> labels;
    if (frames.empty())
        return labels;
    const raft::index::LinkFaults faults(state, now);
    for (std::size_t other = 0; other < frames.size() && !frames[other].name.isEmpty(); ++other) {
        for (std::size_t one = 0; one < other; ++one) {
            PairLabel label{one, other};
            addDelay(label, frames[one], frames[other], state, faults, usualDelay);
            const Text first = text::of(frames[one].name);
            const Text second = text::of(frames[other].name);
            label.about = label.isCut
                ? Narrator::tr("No packet gets from %1 to %2, or back.").arg(first, second)
                : Narrator::tr("Between %1 and %2, a packet takes %3 one way.")
                      .arg(first, second, label.delay);
            labels.push_back(std::move(label));
        }
    }
    return labels;
}

Text fullWordsOf(const PairLabel& label)
{
    return label.isPartlyCut
        ? Narrator::tr("%1, partly cut", "the delay between two data centers").arg(label.delay)
        : label.delay;
}

Text wordsOf(const DataCenters& centers)
{
    TextList parts;
    std::set<raft::Duration> delays;
    for (const DataCenter& center : centers.all) {
        parts.push_back(Text("%1 (%2)").arg(text::of(center.name), text::nodesInShort(center.nodes)));
        for (const DataCenter& other : centers.all) {
            if (const auto delay = centers.delayBetween(center, other))
                delays.insert(*delay);
        }
    }
    if (delays.empty())
        return Text::list(parts);
    return (delays.size() == 1 ? Narrator::tr("%1, %2 apart", "data centers, a delay")
                               : Narrator::tr("%1, up to %2 apart", "data centers, a delay"))
        .arg(Text::list(parts), text::duration(*delays.rbegin()));
}

Text deedOf(const DataCenters& centers)
{
    return centers.isEmpty() ? Narrator::tr("remove the data centers", "you …")
                             : Narrator::tr("set the data centers: %1", "you …").arg(wordsOf(centers));
}

} // namespace ui::scene
