// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/phasewords.h"

#include "raftcore/analysis/narration/electionwords.h"
#include "raftcore/analysis/narration/faultgroups.h"
#include "raftcore/analysis/why/evidence.h"
#include "raftcore/analysis/why/faultwords.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace ui::why {

using namespace raft;
using raft::index::Phase, raft::index::Timeline, raft::index::Wait;

namespace {

struct Words {
    Text clause, brief;
};

Words ofNoMajority(const Timeline& timeline, const Phase& phase)
{
    if (phase.wait.hasOwnQuorums)
        return {Tr::tr("without a quorum", "2 s …"), Tr::tr("no quorum", "a phase")};
    const Text repair = phase.isOpen ? Text() : repairAt(timeline, phase.until);
    return {repair.isEmpty() ? Tr::tr("without a majority", "2 s …")
                             : Tr::tr("without a majority, until %1", "2 s …; the restart of S1").arg(repair),
            Tr::tr("no majority", "a phase")};
}

Words ofTimeout(const Phase& phase)
{
    const Text brief = Tr::tr("timeout", "a phase");
    if (!phase.wait.node.isEmpty())
        return {Tr::tr("while the heartbeats of %1 held back an election", "2 s …")
                    .arg(text::of(phase.wait.node)),
                brief};
    return {phase.timedOut.isEmpty() ? Tr::tr("waiting for a timeout", "2 s …")
                                     : Tr::tr("until %1 timed out", "2 s …").arg(text::of(phase.timedOut)),
            brief};
}

Words ofFailedTerm(const raft::index::Election& election, const Text& term)
{
    using enum raft::index::Election::Result;
    switch (election.result()) {
    case Split:
        return {Tr::tr("for a split vote in term %1", "2 s …").arg(term), Tr::tr("split vote", "a phase")};
    case LogBehind:
        return {Tr::tr("for term %1, lost for an outdated log", "2 s …").arg(term),
                Tr::tr("outdated log", "a phase")};
    case Won:
    case VotesMissed:
        return {Tr::tr("for term %1, whose votes were late or lost", "2 s …").arg(term),
                Tr::tr("votes missed", "a phase")};
    case TooFewVotes:
        break;
    }
    return {Tr::tr("for term %1, with too few votes", "2 s …").arg(term), Tr::tr("too few votes", "a phase")};
}

Words ofElection(const Timeline& timeline, const Phase& phase)
{
    const Text term = text::of(phase.wait.term), winner = text::of(phase.winner);
    // A round of pre-votes takes no longer than the votes, unless something holds it up.
    const Duration preVotes = phase.firstCandidacy.value_or(phase.until) - phase.from;
    const bool isHeldUp = preVotes > 2 * (phase.length() - preVotes);
    if (isHeldUp && !phase.wait.peer.isEmpty()) {
        const Text voter = text::of(phase.wait.peer);
        return {phase.winner.isEmpty()
                    ? Tr::tr("while %1 denied pre-votes", "2 s …").arg(voter)
                    : Tr::tr("while %1 denied pre-votes, until %2 won", "2 s …").arg(voter, winner),
                Tr::tr("pre-vote denied", "a phase")};
    }
    if (!phase.winner.isEmpty())
        return {isHeldUp ? Tr::tr("mostly for pre-votes, until %1 won term %2", "2 s …").arg(winner, term)
                         : Tr::tr("until %1 won term %2", "2 s …").arg(winner, term),
                Tr::tr("%1 wins", "a phase").arg(winner)};
    if (!phase.firstCandidacy)
        return {Tr::tr("waiting for pre-votes", "2 s …"), Tr::tr("pre-votes", "a phase")};
    if (phase.isOpen)
        return {Tr::tr("waiting for the votes of term %1", "2 s …").arg(term), Tr::tr("votes", "a phase")};
    return ofFailedTerm(timeline.leadership().elections().at(phase.wait.term), term);
}

Words ofCommit(const Wait& wait)
{
    const Text leader = text::of(wait.node), links = nodesInRows(wait.links);
    const Text disks = wait.disks.size() == 1 ? Tr::tr("the disk of %1") : Tr::tr("the disks of %1");
    if (!wait.slowNodes.empty() && wait.disks.empty())
        return {Tr::tr("waiting for the slowed %1", "2 s …; nodes").arg(nodesInRows(wait.slowNodes)),
                Tr::tr("slow node", "a phase")};
    if (!wait.peer.isEmpty())
        return {Tr::tr("for a write to get from %1 to %2", "2 s …").arg(text::of(wait.peer), leader),
                Tr::tr("link", "a phase")};
    if (!wait.disks.empty())
        return {
            wait.links.empty()
                ? Tr::tr("waiting for %1", "2 s …; the disk of S1").arg(disks.arg(nodesInRows(wait.disks)))
                : Tr::tr("waiting for %1 and the links of %2", "2 s …; the disk of S1")
                      .arg(disks.arg(nodesInRows(wait.disks)), leader),
            wait.links.empty() ? Tr::tr("disks", "a phase") : Tr::tr("disks and links", "a phase")};
    if (!wait.links.empty())
        return {Tr::tr("waiting for %1's links to %2", "2 s …").arg(leader, links),
                Tr::tr("links", "a phase")};
    return {Tr::tr("for %1 to commit over its links and disks", "2 s …").arg(leader),
            Tr::tr("commit", "a phase")};
}

// The leader that began it serves again.
bool isGivenUp(const Timeline& timeline, const Phase& transfer)
{
    const auto next =
        std::ranges::upper_bound(timeline.servers(), transfer.until, {}, &raft::index::LeaderSpan::from);
    return !transfer.isOpen && std::prev(next)->leader == transfer.wait.node;
}

Words ofPhase(const Timeline& timeline, const Phase& phase)
{
    const Wait& wait = phase.wait;
    switch (wait.kind) {
    case Wait::Kind::NoMajority:
        return ofNoMajority(timeline, phase);
    case Wait::Kind::Timeout:
        return ofTimeout(phase);
    case Wait::Kind::Election:
        return ofElection(timeline, phase);
    case Wait::Kind::Transfer:
        return {(isGivenUp(timeline, phase) ? Tr::tr("for the transfer to %1, which was given up", "2 s …")
                                            : Tr::tr("for the transfer to %1", "2 s …"))
                    .arg(text::of(wait.peer)),
                Tr::tr("transfer", "a phase")};
    case Wait::Kind::Repair:
        return {
            Tr::tr("for %1 to repair the log of %2", "2 s …").arg(text::of(wait.node), text::of(wait.peer)),
            Tr::tr("log repair", "a phase")};
    case Wait::Kind::Commit:
        break;
    }
    return ofCommit(wait);
}

// "for 5 elections (3 split votes and 2 won)"
Text ofElections(const Timeline& timeline, const raft::index::Phases& phases)
{
    std::map<Term, const Phase*> terms; // A leader that does not last can interrupt the pre-votes of a term.
    for (const Phase& phase : phases) {
        if (phase.wait.kind == Wait::Kind::Election)
            terms[phase.wait.term] = &phase;
    }
    if (terms.size() == 1)
        return ofElection(timeline, *terms.begin()->second).clause;
    std::vector<Term> failed;
    int won = 0;
    for (const auto& [term, phase] : terms) {
        if (!phase->firstCandidacy || phase->isOpen)
            continue;
        if (timeline.leadership().elections().at(term).hasLeader)
            ++won;
        else
            failed.push_back(term);
    }
    TextList outcomes = failureWords(timeline.leadership(), failed);
    if (won > 0)
        outcomes.push_back(Tr::tr("%1 won", "a number of elections").arg(won));
    if (const std::size_t rest = terms.size() - failed.size() - static_cast<std::size_t>(won);
        rest > 0 && !outcomes.empty())
        outcomes.push_back(Tr::tr("%1 undecided", "a number of elections").arg(rest));
    const Text words = Tr::tr("for %1 elections", "2 s …; two or more").arg(terms.size());
    return outcomes.empty()
        ? words
        : Tr::tr("%1 (%2)", "for 5 elections; their outcomes").arg(words, Text::list(outcomes));
}

Words ofCommits(const raft::index::Phases& phases)
{
    std::set<NodeId> disks, nodes;
    bool hasLinks = false;
    for (const Phase& phase : phases) {
        disks.insert_range(phase.wait.disks);
        nodes.insert_range(phase.wait.slowNodes);
        hasLinks = hasLinks || !phase.wait.links.empty();
    }
    const bool hasNodes = !disks.empty() || !nodes.empty();
    if (hasNodes == hasLinks)
        return {Tr::tr("waiting for disks and links", "2 s …"), Tr::tr("disks and links", "a phase")};
    return hasLinks
        ? Words{Tr::tr("waiting for links", "2 s …"), Tr::tr("links", "a phase")}
        : ofCommit({.disks = {disks.begin(), disks.end()}, .slowNodes = {nodes.begin(), nodes.end()}});
}

Words ofSeveral(const Timeline& timeline, const raft::index::Phases& phases, const Phase& longest)
{
    Words words = ofPhase(timeline, longest);
    switch (longest.wait.kind) {
    case Wait::Kind::NoMajority:
        return longest.wait.hasOwnQuorums ? words : Words{Tr::tr("without a majority", "2 s …"), words.brief};
    case Wait::Kind::Timeout:
        return {Tr::tr("waiting for timeouts", "2 s …"), words.brief};
    case Wait::Kind::Election:
        return {ofElections(timeline, phases), Tr::tr("elections", "phases")};
    case Wait::Kind::Transfer:
        return {Tr::tr("for transfers", "2 s …"), words.brief};
    case Wait::Kind::Repair:
        return {Tr::tr("for repairs of logs", "2 s …"), words.brief};
    case Wait::Kind::Commit:
        break;
    }
    const auto namesOthers = [&](const Phase& each) {
        return each.wait.kind == Wait::Kind::Commit && ofCommit(each.wait).clause != words.clause;
    };
    return std::ranges::any_of(phases, namesOthers) ? ofCommits(phases) : words;
}

} // namespace

Text PhaseWords::withLength() const
{
    return Tr::tr("%1 %2", "187 ms; until S1 timed out").arg(text::duration(length), clause);
}

PhaseWords wordsOf(const Timeline& timeline, const Phase& phase)
{
    auto [clause, brief] = ofPhase(timeline, phase);
    const bool isFailure = phase.wait.kind == Wait::Kind::Election && phase.winner.isEmpty() && !phase.isOpen;
    return {phase.wait.kind,   phase.length(),   phase.from, phase.until,
            std::move(clause), std::move(brief), isFailure};
}

std::vector<PhaseWords> wordsOfTotals(const Timeline& timeline, const raft::index::Phases& phases)
{
    std::vector<PhaseWords> all;
    for (const raft::index::PhaseTotal& total : totalsOf(phases)) {
        PhaseWords& words = all.emplace_back(wordsOf(timeline, total.longest));
        words.length = total.length;
        if (total.count > 1) {
            auto [clause, brief] = ofSeveral(timeline, phases, total.longest);
            words.clause = std::move(clause);
            words.brief = std::move(brief);
        }
    }
    std::ranges::stable_sort(all, std::greater(), &PhaseWords::length);
    return all;
}

Text listOf(std::span<const PhaseWords> parts)
{
    const auto items = parts | std::views::transform(&PhaseWords::withLength) | std::ranges::to<TextList>();
    return Text::join(items, Tr::tr("; ", "between clauses"));
}

Text repairAt(const Timeline& timeline, Time time)
{
    std::vector<trace::Fault> healed;
    const raft::index::Action* action = nullptr;
    for (const std::size_t position : timeline.actions().healedIn(time, time)) {
        healed.push_back(timeline.faults()[position].fault);
        action = &timeline.actions().all()[timeline.faults()[position].action];
    }
    if (action == nullptr)
        return {};
    healed = withDataCenters(std::move(healed), *action->dataCenters);
    std::vector<NodeId> restarted;
    for (const trace::Fault& each : healed) {
        if (const auto* down = std::get_if<trace::fault::Down>(&each))
            restarted.push_back(down->node);
    }
    std::ranges::sort(restarted);
    std::erase_if(healed,
                  [](const trace::Fault& each) { return std::holds_alternative<trace::fault::Down>(each); });
    TextList repairs;
    if (!restarted.empty())
        repairs.push_back(
            Tr::tr("the restart of %1", "after “until” or “after”").arg(nodesInRows(restarted)));
    if (!healed.empty())
        repairs.push_back(Tr::tr("the end of %1", "after “until” or “after”; faults, as after “without”")
                              .arg(faultNames(healed)));
    return Text::list(repairs);
}

} // namespace ui::why
