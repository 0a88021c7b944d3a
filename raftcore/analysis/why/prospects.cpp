// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/prospects.h"

#include "raftcore/analysis/why/evidence.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace ui::why {

using namespace raft;
using namespace raft::trace;
using position::EntryId;

namespace {

// What a crash can leave on the node's disk: what is durable now, and that after each write that has begun.
std::vector<Log> logsAfterCrash(const NodeState& node)
{
    std::vector<Log> logs{node.disk.log};
    for (const PendingWrite& write : node.disk.pending) {
        Log log = logs.back();
        if (write.base > log.baseIndex() && log.termAt(write.base) != write.baseTerm)
            log = Log(write.base, write.baseTerm);
        if (write.firstNew > log.baseIndex() && write.firstNew <= log.lastIndex().next()) {
            log.truncateFrom(write.firstNew);
            for (const EntryPtr& entry : write.entries)
                log.append(entry);
        }
        logs.push_back(std::move(log));
    }
    return logs;
}

EntryId baseOf(const ClusterState& state)
{
    const auto fits = [](const NodeState& node) {
        return node.log.baseIndex().isZero() && node.disk.log.baseIndex().isZero()
            && node.log.lastIndex().value() <= position::maxEntries;
    };
    const auto hasOwnMembers = [](const NodeState& node) { return !node.configurationIndex.isZero(); };
    EntryId base;
    if (std::ranges::all_of(state.nodes, fits) && std::ranges::none_of(state.nodes, hasOwnMembers))
        return base;
    for (const NodeState& node : state.nodes) {
        for (const auto& [log, index] :
             {std::pair(&node.log, std::max(node.commitIndex, node.log.baseIndex())),
              {&node.disk.log, node.disk.log.baseIndex()}}) {
            if (const auto term = log->termAt(index); term && index.value() > base.index)
                base = {term->value(), index.value()};
        }
    }
    return base;
}

class ProspectsBuilder {
public:
    ProspectsBuilder(const ClusterState& state, const std::vector<NodeId>& voters) : m_state(state)
    {
        m_out.voters = voters;
        m_out.base = baseOf(state);
        if (m_out.base.index > 0)
            tree().addTerm(m_out.base.term, {});
    }

    std::optional<RunProspects> build()
    {
        for (const NodeState& node : m_state.nodes)
            add(node.log); // A node without a vote may be the only one that still has an entry.
        for (std::size_t i = 0; i < m_out.voters.size(); ++i) {
            m_now.push_back(add(voter(i).log).value_or(EntryId()));
            for (const Log& log : logsAfterCrash(voter(i)))
                m_changes.push_back({i, add(log).value_or(EntryId()), {}});
        }
        const std::size_t crashes = m_changes.size();
        addPackets();
        for (std::size_t i = 0; i < m_out.voters.size(); ++i)
            addLeader(i);
        addStarts(crashes);
        return m_isConsistent ? std::optional(std::move(m_out)) : std::nullopt;
    }

private:
    // It can happen to one voter without an election.
    struct Change {
        std::size_t voter = 0;
        EntryId log;
        Text words; // none for a crash
    };

    position::LogTree& tree() { return m_out.prospects.tree; }
    [[nodiscard]] const NodeState& voter(std::size_t i) const { return *m_state.node(m_out.voters[i]); }
    [[nodiscard]] Text nameOf(std::size_t i) const { return text::of(m_out.voters[i]); }
    // A crash takes a node back to the term on its disk.
    [[nodiscard]] bool mayAccept(std::size_t i, Term term) const
    {
        return std::min(voter(i).currentTerm, voter(i).disk.durable.term) <= term;
    }

    // None if the log lacks the base, or continues entries that no node has.
    std::optional<EntryId> add(const Log& log)
    {
        const Index first = std::max(log.baseIndex(), Index(m_out.base.index));
        if (first.value() == m_out.base.index ? !m_out.hasBase(log) : !tree().knows(log.baseTerm().value()))
            return std::nullopt;
        for (Index last = log.lastIndex(); log.termAt(last) != log.termAt(first);) {
            const Term term = *log.termAt(last);
            last = Index(*std::ranges::partition_point(
                std::views::iota(first.value(), last.value()),
                [&](std::uint64_t index) { return log.termAt(Index(index + 1)) < term; }));
            m_isConsistent =
                tree().addTerm(term.value(), {log.termAt(last)->value(), last.value()}) && m_isConsistent;
        }
        return lastEntryOf(log);
    }

    void addPackets()
    {
        // The playhead may stand between the delivery of a packet and its effects.
        std::vector<const PacketState*> packets;
        const EndedPacket* handled = nullptr;
        for (const EndedPacket& ended : m_state.ended | std::views::reverse) {
            const NodeState* receiver = m_state.node(ended.packet.to);
            if (ended.endedAt < m_state.t || handled != nullptr)
                break;
            if (!ended.lost && receiver != nullptr && receiver->up) {
                handled = &ended;
                packets.push_back(&ended.packet);
            }
        }
        for (const auto& [id, packet] : m_state.inFlight)
            packets.push_back(&packet);
        const auto appendOf = [](const PacketState* packet) {
            return std::get_if<AppendEntries>(packet->msg.get());
        };
        std::erase_if(packets, [&](const PacketState* packet) {
            return appendOf(packet) == nullptr || appendOf(packet)->entries.empty();
        });
        std::ranges::stable_sort(packets, {},
                                 [&](const PacketState* packet) { return appendOf(packet)->prevLogIndex; });
        for (const PacketState* packet : packets)
            addPacket(*packet, *appendOf(packet), handled != nullptr && packet == &handled->packet);
    }

    void addPacket(const PacketState& packet, const AppendEntries& request, bool isDelivered)
    {
        Log sent(request.prevLogIndex, request.prevLogTerm);
        for (const EntryPtr& entry : request.entries)
            sent.append(entry);
        const auto i =
            static_cast<std::size_t>(std::ranges::find(m_out.voters, packet.to) - m_out.voters.begin());
        const std::optional<EntryId> log = add(sent);
        if (!log || i == m_out.voters.size() || !mayAccept(i, request.term))
            return;
        const bool isTaken = voter(i).up && voter(i).currentTerm <= request.term
            && !tree().has(m_now[i], *log)
            && voter(i).log.termAt(request.prevLogIndex) == request.prevLogTerm;
        if (isDelivered) {
            m_now[i] = isTaken ? *log : m_now[i];
            return;
        }
        m_out.prospects.senders.push_back({*log, {i}});
        if (isTaken)
            m_changes.push_back({i, *log,
                                 Tr::tr("The AppendEntries from %1 that is in flight reaches %2.")
                                     .arg(text::of(packet.from), nameOf(i))});
    }

    // A candidate that the logs allow to win needs no special care. But it may hold the vote of a node whose log has
    // grown since.
    [[nodiscard]] bool mayWinWithEarlierVotes(std::size_t i) const
    {
        const NodeState& candidate = voter(i);
        std::size_t votes = 0;
        bool hasEarlierVote = false;
        for (std::size_t k = 0; k < m_out.voters.size(); ++k) {
            const auto vote = std::ranges::find(candidate.votes, m_out.voters[k], &VoteView::voter);
            const bool hasVoted = k == i
                || (vote != candidate.votes.end()
                    && (vote->standing == VoteStanding::Granted
                        || vote->standing == VoteStanding::GrantedInFlight));
            votes += hasVoted || mayAccept(k, candidate.currentTerm) ? 1U : 0U;
            hasEarlierVote = hasEarlierVote || (hasVoted && m_now[k] > m_now[i]);
        }
        return hasEarlierVote && votes >= majorityOf(m_out.voters.size());
    }

    void addLeader(std::size_t i)
    {
        const NodeState& node = voter(i);
        const bool leads = leadsItsTerm(node);
        // Its log differs if it lacks the base, or if it is just taking another leader's entries.
        if (!node.up || !m_out.hasBase(node.log) || m_now[i] != lastEntryOf(node.log)
            || !(leads || (node.role == Role::Candidate && mayWinWithEarlierVotes(i))))
            return;
        const EntryId appended{node.currentTerm.value(), m_now[i].index + 1};
        if (m_now[i].term < appended.term && !tree().addTerm(appended.term, m_now[i])) {
            m_isConsistent = m_isConsistent && !leads; // Another candidate has won the term, or may.
            m_out.prospects.senders.push_back({m_now[i], receiversIn(node.currentTerm)});
            return;
        }
        m_out.prospects.senders.push_back({appended, receiversIn(node.currentTerm)});
        if (leads)
            m_changes.push_back(
                {i, appended,
                 Tr::tr("%1, which still leads term %2, appends an entry.").arg(nameOf(i), appended.term)});
    }

    [[nodiscard]] position::Nodes receiversIn(Term term) const
    {
        position::Nodes receivers;
        for (std::size_t i = 0; i < m_out.voters.size(); ++i) {
            if (mayAccept(i, term))
                receivers.push_back(i);
        }
        return receivers;
    }

    // Each change by itself, and each together with the crashes that make the other logs least up-to-date.
    void addStarts(std::size_t crashes)
    {
        std::map<std::size_t, const Change*> lowest;
        for (const Change& crash : m_changes | std::views::take(crashes)) {
            if (crash.log < (lowest.contains(crash.voter) ? lowest[crash.voter]->log : m_now[crash.voter]))
                lowest[crash.voter] = &crash;
        }
        addStart({});
        for (const Change& change : m_changes)
            addStart({{change.voter, &change}});
        for (std::size_t i = 0; i < m_now.size(); ++i) {
            auto others = lowest;
            others.erase(i);
            addStart(others);
        }
        for (const Change& change : m_changes) {
            auto together = lowest;
            together[change.voter] = &change;
            addStart(together);
        }
    }

    void addStart(const std::map<std::size_t, const Change*>& changes)
    {
        position::Logs logs = m_now;
        TextList crashed;
        TextList prelude;
        for (const auto& [i, change] : changes) {
            if (std::exchange(logs[i], change->log) == change->log)
                continue;
            if (change->words.isEmpty())
                crashed.push_back(nameOf(i));
            else
                prelude.push_back(change->words);
        }
        if (!crashed.empty())
            prelude.insert(
                prelude.begin(),
                Tr::tr("Suppose that a crash loses the unfinished writes of %1.").arg(Text::list(crashed)));
        if (!m_starts.insert(logs).second)
            return;
        m_out.prospects.starts.push_back(std::move(logs));
        m_out.preludes.push_back(std::move(prelude));
    }

    const ClusterState& m_state;
    RunProspects m_out;
    position::Logs m_now;
    std::vector<Change> m_changes; // the crashes first
    std::set<position::Logs> m_starts;
    bool m_isConsistent = true;
};

} // namespace

bool RunProspects::hasBase(const Log& log) const
{
    return log.termAt(Index(base.index)) == Term(base.term);
}

std::optional<RunProspects> prospectsOf(const ClusterState& state, const std::vector<NodeId>& voters)
{
    return ProspectsBuilder(state, voters).build();
}

} // namespace ui::why
