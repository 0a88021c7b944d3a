// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/backoff.h"

#include "raftcore/analysis/index/commitcheck.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/why/causes.h"
#include "raftcore/analysis/why/claims.h"
#include "raftcore/analysis/why/replication.h"
#include "raftcore/consensus/ruleset.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

// The index at which an AppendEntries failed the consistency check; 0 for any other event.
Index rejectedAt(const trace::Event& event)
{
    const auto* ignored = std::get_if<MessageIgnored>(&event.body);
    if (const auto* tooShort =
            ignored != nullptr ? std::get_if<raft::why::LogTooShort>(&ignored->why) : nullptr)
        return tooShort->prevLogIndex;
    const auto* mismatch = ignored != nullptr ? std::get_if<raft::why::TermMismatch>(&ignored->why) : nullptr;
    return mismatch != nullptr ? mismatch->prevLogIndex : Index();
}

} // namespace

Index firstDifference(const Log& own, const Log& leader)
{
    const Index base = std::max(own.baseIndex(), leader.baseIndex());
    Index index = std::min(own.lastIndex(), leader.lastIndex()).next();
    while (index > base && own.termAt(index.previous()) != leader.termAt(index.previous()))
        index = index.previous();
    return index;
}

std::uint64_t entriesToGoBack(const ClusterState& state, const NodeState& leader, const NodeState& follower)
{
    const ProgressView* progress = progressOf(leader, follower.id);
    if (progress == nullptr || progress->state != ProgressState::Probe || follower.leader != leader.id
        || isOn(state, Rule::FastBacktracking, leader.id) || !isRunning(&leader) || !isRunning(&follower)
        || raft::index::CommitCheck(state).obstacle(leader.id, follower.id) == raft::index::Obstacle::Link)
        return 0;
    // At the start of a compacted log, the leader sends its snapshot instead.
    const Index end = std::max(firstDifference(follower.log, leader.log), leader.log.baseIndex());
    return progress->next > end ? progress->next.value() - end.value() : 0;
}

bool tellBackOff(const Evidence& evidence, const NodeState& leader, const NodeState& follower, Answer& answer)
{
    const ClusterState& state = evidence.state;
    const std::uint64_t remaining = entriesToGoBack(state, leader, follower);
    if (remaining == 0)
        return false;
    const std::uint64_t since =
        std::max(evidence.firstAt(leader.roleSince),
                 evidence.last(evidence.all<EntryAppended, trace::Started>(follower.id)));
    const auto first =
        evidence.event(evidence.first(evidence.all<MessageIgnored>(follower.id), since, state.n,
                                      [](const trace::Event& event) { return !rejectedAt(event).isZero(); }));
    if (!first)
        return false;
    const Text who = text::of(follower.id);
    const Text leads = text::of(leader.id);
    beginWith(answer,
              ruleSetOf(state.rulesOf(leader.id)) == RuleSet::Basic
                  ? Tr::tr("Basic goes back one entry per rejection.", "the rule set")
                  : Tr::tr("The leader goes back one entry per rejection."));
    const Index next = progressOf(leader, follower.id)->next;
    const std::uint64_t done = std::max(rejectedAt(*first).next(), next).value() - next.value();
    if (done > 0) {
        addSentence(
            answer.verdict,
            Tr::tr("In search of the last entry that %2 shares with it, %1 has gone back from index %3 to "
                   "%4 since %5.")
                .arg(leads, who, text::of(rejectedAt(*first)), text::of(next.previous()),
                     text::clock(first->t)));
        const Wait rest =
            Wait(evidence.playhead - first->t) * static_cast<double>(remaining) / static_cast<double>(done);
        addSentence(answer.verdict, Tr::tr("The rest will take an estimated %1.").arg(waitWords(rest)));
    }
    const Symptom symptom = lastingSymptom(evidence, Symptom::Kind::Lagging, follower.id,
                                           firstDifference(follower.log, leader.log), first->n);
    if (Answer rule; tellRulesOff(evidence, symptom, {Rule::FastBacktracking}, first->n - 1, rule)) {
        const Text title = rules::title(Rule::FastBacktracking);
        addSentence(answer.verdict,
                    causeSentence({Tr::tr("the rule “%1” is off").arg(title)}, !rule.limit.isEmpty()));
        rule.help = Tr::tr("Turn on “%1” in the Rules panel.").arg(title);
        continueWith(answer, rule);
    }
    answer.reasons.push_back(eventReason(evidence, *first));
    return true;
}

} // namespace ui::why
