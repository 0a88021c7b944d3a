// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/fates.h"

#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/why/entries.h"
#include "raftcore/analysis/why/recovery.h"
#include "raftcore/analysis/why/start.h"
#include "raftcore/consensus/changedlines.h"

#include <algorithm>
#include <ranges>

namespace ui::why {

using namespace raft;
using namespace raft::trace;
using position::Fate;

namespace {

// Why Raft's guarantees may not hold in this run at all. Empty if they do.
Text brokenGuarantee(const Evidence& evidence)
{
    const ClusterState& state = evidence.state;
    if (!evidence.run.knows(Known::Rules) || !evidence.run.knows(Known::Disks)
        || !evidence.run.knows(Known::Messages))
        return Tr::tr(
            "Entries are not judged, because this run does not record its nodes' rules, disks and messages.");
    for (const RuleInfo& info : allChanges()) {
        if (std::ranges::contains(state.rulesEverOff, info.name))
            return Tr::tr("Entries are not judged, because a line of Raft is or was changed.");
    }
    for (const RuleInfo& info : allRules()) {
        if (info.harm == Harm::Safety && std::ranges::contains(state.rulesEverOff, info.name))
            return Tr::tr("Entries are not judged, because the safety rule “%1” is or was off.")
                .arg(rules::title(info.rule));
    }
    if (const auto objection = objectionToStart(evidence.store))
        return Tr::tr("Entries are not judged, because the run began with disks that Raft cannot produce. %1")
            .arg(objection->toText());
    if (std::ranges::any_of(state.violations,
                            [](const Violated& each) { return each.property != Property::Liveness; }))
        return Tr::tr("Entries are not judged, because a safety property was violated.");
    const auto losesWrites = [&](const raft::index::FaultSpan& span) {
        return span.began <= state.n && isOutsideModel(span.fault);
    };
    if (std::ranges::any_of(evidence.run.timeline().faults(), losesWrites)
        || lastForcedRecovery(evidence) != 0)
        return Tr::tr("Entries are not judged, because durable data may have been lost in this run.");
    return {};
}

Text unsoundDisk(const Evidence& evidence)
{
    for (const raft::index::FaultSpan& span : evidence.run.timeline().faults()) {
        const NodeState* node = span.began <= evidence.state.n
            ? evidence.state.node(targetOf(span.fault).value_or(NodeId()))
            : nullptr;
        if (node == nullptr)
            continue;
        const bool isDamaged = holdsAny<fault::TearWrites, fault::Rot>(span.fault);
        const bool isWiped = std::holds_alternative<fault::Wipe>(span.fault)
            && (node->hasLostDisk() || node->disk.log.lastIndex().isZero());
        if (isWiped || (isDamaged && span.actsAt(evidence.state.n)))
            return Tr::tr("Only committed entries are judged, because the disk of %1 is wiped or damaged, or "
                          "tears writes.")
                .arg(text::of(node->id));
    }
    return {};
}

// A configuration that a log, a disk or a packet may still bring into force would change who votes.
bool areMembersChanging(const ClusterState& state, const RunProspects& run)
{
    const auto isConfiguration = [](const EntryPtr& entry) {
        return entry->type == EntryType::Configuration;
    };
    const auto isChanging = [&](const NodeState& node) {
        return node.configurationIndex.value() > run.base.index || (node.change && node.change->isUnderWay())
            || (run.hasBase(node.log) && node.configuration.voters != run.voters)
            || std::ranges::any_of(node.disk.pending, [&](const PendingWrite& write) {
                   return write.firstNew <= node.disk.log.lastIndex()
                       && node.disk.log.contains(write.firstNew)
                       && std::ranges::any_of(node.disk.log.slice(write.firstNew, node.disk.log.lastIndex()),
                                              isConfiguration);
               });
    };
    const auto carriesOne = [&](const auto& each) {
        const auto* append = std::get_if<AppendEntries>(each.second.msg.get());
        return append != nullptr && append->prevLogIndex.value() + append->entries.size() > run.base.index
            && std::ranges::any_of(append->entries, isConfiguration);
    };
    return state.members()->isJoint() || std::ranges::any_of(state.nodes, isChanging)
        || std::ranges::any_of(state.inFlight, carriesOne);
}

Claim fateClaim(Fate fate, const NodeState& node, Index index)
{
    return (fate == Fate::Safe ? says::safe : fate == Fate::Open ? says::open : says::doomed)(index, node.id);
}

void tellWhoKnows(Draft& draft, const NodeState& holder, Index index)
{
    const auto knowing = draft.state.nodes
        | std::views::filter([&](const NodeState& node) { return node.up && node.commitIndex >= index; })
        | std::views::transform(&NodeState::id) | std::ranges::to<Nodes>();
    draft.say(says::committedAndSafe(index, holder.id));
    if (!knowing.empty())
        draft.say(says::knownCommitted(knowing, index));
}

} // namespace

RunFates::RunFates(const Evidence& evidence) : m_evidence(evidence), m_unjudged(brokenGuarantee(evidence))
{
    const ClusterState& state = evidence.state;
    m_trustsCommits = m_unjudged.isEmpty();
    if (m_trustsCommits)
        m_unjudged = unsoundDisk(evidence);
    if (!m_unjudged.isEmpty() || state.members() == nullptr)
        return;
    const std::vector<NodeId>& voters = state.members()->voters;
    if (!voters.empty()
        && std::ranges::all_of(voters, [&](const NodeId& id) { return state.node(id) != nullptr; }))
        m_run = prospectsOf(state, voters);
    if (m_run && !areMembersChanging(state, *m_run))
        m_fates.emplace(m_run->prospects);
    else
        m_unjudged = Tr::tr(
            "Only committed entries are judged while a membership change is not known to be complete.");
}

bool RunFates::isCommitted(const NodeState& node, Index index)
{
    const auto [found, isNew] = m_committed.try_emplace(node.id);
    if (isNew)
        found->second = std::max(committedIn(m_evidence.state, node), node.log.baseIndex());
    return m_trustsCommits && index <= found->second;
}

// The entry is at or before the base, or in a log that lacks the base.
Fate RunFates::fateBesideBase(const NodeState& node, Index index) const
{
    const std::optional<Term> term = node.log.termAt(index);
    if (m_run->hasBase(node.log))
        return Fate::Safe;
    if (index.value() >= m_run->base.index || term > Term(m_run->base.term))
        return Fate::Doomed;
    for (const NodeState& other : m_evidence.state.nodes) {
        if (m_run->hasBase(other.log) && other.log.termAt(index))
            return other.log.termAt(index) == term ? Fate::Safe : Fate::Doomed;
    }
    return Fate::Undecided;
}

Fate RunFates::fateOf(const NodeState& node, Index index)
{
    if (isCommitted(node, index))
        return Fate::Safe;
    if (!m_fates)
        return Fate::Undecided;
    if (index.value() <= m_run->base.index || !m_run->hasBase(node.log))
        return fateBesideBase(node, index);
    return m_fates->judge({node.log.at(index)->term.value(), index.value()}).fate;
}

void RunFates::tellFuture(Draft& draft, const position::Future& future, const EntryRef& ref, bool keeps) const
{
    TextList sentences = m_run->preludes[future.start];
    sentences.push_back(position::Fates::storyOf(
        future, keeps, [this](std::size_t i) { return text::of(m_run->voters[i]); }));
    Text story;
    for (const Text& sentence : sentences)
        addSentence(story, sentence);
    Claim claim = (keeps ? says::keepingFuture : says::losingFuture)(story, ref.index, ref.node);
    const position::EntryId entry{draft.state.node(ref.node)->log.at(ref.index)->term.value(),
                                  ref.index.value()};

    position::Position start;
    bool areNamesKept = m_run->base.index == 0;
    for (std::size_t i = 0; areNamesKept && i < m_run->voters.size(); ++i) {
        start.push_back({m_run->prospects.tree.termsOf(m_run->prospects.starts[future.start][i]),
                         !m_evidence.state.node(m_run->voters[i])->up});
        areNamesKept = m_run->voters[i] == position::idOf(i);
    }
    if (areNamesKept && position::isWithinLimits(start))
        claim.future = {start,
                        keeps ? position::Demonstration::Kind::Keeps : position::Demonstration::Kind::Loses,
                        entry};
    draft.say(claim);
}

void RunFates::answer(Draft& draft, const NodeState& node, Index index)
{
    const Fate fate = fateOf(node, index);
    const bool isInTree = m_fates && index.value() > m_run->base.index && m_run->hasBase(node.log);
    if (isCommitted(node, index) || (fate == Fate::Safe && !isInTree))
        return tellWhoKnows(draft, node, index);
    if (fate == Fate::Undecided) {
        draft.withholdVerdict(Tr::tr("It is undecided what becomes of entry %1.").arg(text::of(index)));
        return draft.limit(!m_fates       ? m_unjudged
                               : isInTree ? position::Fates::undecidedWords()
                                          : Tr::tr("Its index is committed, but the other nodes have only a "
                                                   "snapshot of it, which does not show the entry."));
    }
    draft.say(fateClaim(fate, node, index));
    if (!isInTree)
        return draft.say(says::provenFate(
            Tr::tr("It conflicts with the committed log, which reaches index %1.").arg(m_run->base.index),
            index, node.id));
    const position::Judgement judgement = m_fates->judge({node.log.at(index)->term.value(), index.value()});
    if (fate != Fate::Open)
        draft.say(says::provenFate(
            m_fates->proofOf(fate, [this](std::size_t i) { return text::of(m_run->voters[i]); }), index,
            node.id));
    if (judgement.keeps)
        tellFuture(draft, *judgement.keeps, {node.id, index}, true);
    if (judgement.loses)
        tellFuture(draft, *judgement.loses, {node.id, index}, false);
    draft.limit(Tr::tr(
        "This allows for any crash, restart or partition, but not for a failing disk or a replayed packet."));
}

void tellFateBriefly(Draft& draft, const NodeState& node, Index index)
{
    if (const Fate fate = RunFates(draft.evidence).fateOf(node, index); fate != Fate::Undecided)
        draft.say(fateClaim(fate, node, index));
}

} // namespace ui::why
