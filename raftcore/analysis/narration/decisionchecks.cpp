// SPDX-License-Identifier: MIT
// Each function follows the handler of the same name in raftcore/consensus. The core's observations say how a
// check ended: it failed if the step has its reason, and it passed if the step went on. The node's state and
// the message supply only the values.
#include "raftcore/analysis/narration/decisionchecks.h"

#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/narration/replication.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/consensus/quorumrule.h"

#include <algorithm>

namespace ui::decision {

namespace {

using alight::Line;
using raft::Index;
using raft::MessageKind;
using raft::NodeId;
using raft::Role;
using raft::Rule;
using raft::Term;
namespace why = raft::why;

class HandlerChecks {
    RAFT_TR_CONTEXT(ui::decision)

public:
    explicit HandlerChecks(const Step& step) : m_step(step), m_node(step.node) { }

    std::vector<Check> take()
    {
        if (const auto* delivered = std::get_if<raft::trace::PacketDelivered>(&m_step.input.body)) {
            m_from = delivered->from;
            receive(*m_step.message);
        } else if (const auto* fired = std::get_if<raft::trace::TimerFired>(&m_step.input.body)) {
            timerExpired(fired->timer);
        } else if (std::holds_alternative<raft::trace::WriteDurable>(m_step.input.body)) {
            committed();
        }
        if (!m_checks.empty() && m_checks.back().mark == Mark::Passed)
            m_checks.clear();
        return std::move(m_checks);
    }

private:
    // ------------------------------------------------------------ what the step recorded

    [[nodiscard]] const raft::ProgressChanged* progressOfSender() const
    {
        for (const raft::trace::EventBody& effect : m_step.effects) {
            const auto* change = std::get_if<raft::ProgressChanged>(&effect);
            if (change != nullptr && change->peer == m_from)
                return change;
        }
        return nullptr;
    }

    [[nodiscard]] const raft::trace::ProgressView* progressBefore(const NodeId& peer) const
    {
        const auto found = std::ranges::find(m_node.progress, peer, &raft::trace::ProgressView::peer);
        return found != m_node.progress.end() ? &*found : nullptr;
    }

    template <class... Body>
    [[nodiscard]] raft::index::EventSet ownEvents() const
    {
        return {m_step.run.events(),
                [row = m_step.run.events().classOf(m_step.input.n).row](const auto& event) {
                    return event.row == row && event.template is<Body...>();
                }};
    }

    // The senders of the packets that the node received from event `first` up to this step.
    [[nodiscard]] std::vector<NodeId> sendersSince(
        std::uint64_t first, const std::function<bool(const raft::index::Packet&)>& counts) const
    {
        std::vector<NodeId> senders;
        const raft::index::EventSet arrivals = ownEvents<raft::trace::PacketDelivered>();
        for (std::uint64_t n = arrivals.before(m_step.input.n + 1); n != 0 && n >= first;
             n = arrivals.before(n)) {
            const std::optional<std::uint32_t> listed = m_step.run.packets().ofEvent(n);
            if (listed && counts(m_step.run.packets()[*listed]))
                senders.push_back(m_step.run.timeline().nodes()[m_step.run.packets()[*listed].from].id);
        }
        std::ranges::sort(senders);
        return senders;
    }

    // ------------------------------------------------------------ words

    template <class Value>
    static Text is(const Text& name, const Value& value)
    {
        return tr("%1 is %2", "a variable, its value").arg(name, text::of(value));
    }
    static Text both(const Text& first, const Text& second)
    {
        return tr("%1, %2", "two facts").arg(first, second);
    }
    static Text goOn() { return tr("go on"); }
    [[nodiscard]] Text role() const { return tr("its role is %1").arg(Narrator::role(m_node.role)); }
    [[nodiscard]] Text ofSender(const char* name) const { return Text("%1[%2]").arg(name, text::of(m_from)); }
    [[nodiscard]] Text endOfLog() const
    {
        return tr("the log ends at index %1").arg(text::of(m_node.log.lastIndex()));
    }

    // What the log has at the place that a request names. `indexName` and `termName` are the request's fields.
    [[nodiscard]] Text compared(const char* indexName, Index index, const char* termName, Term term) const
    {
        if (index.isZero())
            return is(indexName, index);
        const std::optional<Term> own = m_node.log.termAt(index);
        return own ? both(termAt(index, *own), is(termName, term)) : both(is(indexName, index), endOfLog());
    }
    static Text termAt(Index index, Term term) { return is(Text("log[%1].term").arg(text::of(index)), term); }

    // In joint consensus, the numbers of a reason count only the new voters.
    static Text majority(const raft::Why& reason, bool isJoint)
    {
        return isJoint ? both(Narrator::why(reason), tr("and the old voters have a majority too"))
                       : Narrator::why(reason);
    }

    // `rule` is the check's switch. The check says so if that is off.
    void add(Mark mark, const Text& facts, const Text& outcome, std::optional<Line> line,
             std::optional<Rule> rule = {})
    {
        const Text words = rule && !m_step.rules.isOn(*rule)
            ? tr("%1: %2 (“%3” is off)", "facts, outcome, rule").arg(facts, outcome, rules::title(*rule))
            : tr("%1: %2", "facts, outcome").arg(facts, outcome);
        m_checks.push_back({mark, words, line});
    }

    // Adds to the latest check what the node follows in place of Figure 2, if that line is changed.
    void noteChange(Rule ofLine)
    {
        for (const Rule change : m_step.rules.changes()) {
            if (raft::areOfOneLine(change, ofLine))
                m_checks.back().words = tr("%1 (changed line: %2)", "a check, a sentence")
                                            .arg(m_checks.back().words, rules::instead(change));
        }
    }

    // Ends the checks with the core's own reason, if it ignored the message.
    bool isIgnored()
    {
        const auto* ignored = m_step.seen<raft::MessageIgnored>();
        if (ignored != nullptr)
            add(Mark::Refused, Narrator::why(ignored->why), tr("ignore the message"),
                reasons::lineOf(*ignored));
        return ignored != nullptr;
    }

    // ------------------------------------------------------------ all messages

    void receive(const raft::Message& message)
    {
        const MessageKind kind = raft::kindOf(message);
        if (kind == MessageKind::Forward || kind == MessageKind::ForwardResult)
            return;
        if ((m_step.reason<why::ForgedSender>() != nullptr || m_step.reason<why::ForgedTerm>() != nullptr)
            && isIgnored())
            return;
        // A pre-vote and its grant name a future term, and a node that lost its disk has lost its term too.
        const auto* denial = std::get_if<raft::VoteRejected>(&message);
        const bool isAbstention =
            denial != nullptr && denial->pre && denial->rejoining != 0 && denial->term < m_node.currentTerm;
        if (kind == MessageKind::PreVote || kind == MessageKind::PreVoteAccepted || isAbstention
            || checkTerm(message))
            std::visit([this](const auto& body) { handle(body); }, message);
    }

    [[nodiscard]] Text terms() const
    {
        return both(is("term", raft::termOf(*m_step.message)), is("currentTerm", m_node.currentTerm));
    }

    // False if the handler ended here.
    bool checkTerm(const raft::Message& message)
    {
        const bool isVote = std::holds_alternative<raft::RequestVote>(message);
        const bool isAppend = std::holds_alternative<raft::AppendEntries>(message);
        const bool isRequest = isVote || isAppend || std::holds_alternative<raft::InstallSnapshot>(message);
        const Line line = isVote ? Line::VoteOld : isRequest ? Line::AppendOld : Line::StaleAnswer;
        if (m_step.reason<why::StaleTerm>() != nullptr) {
            add(Mark::Refused, terms(),
                isVote          ? tr("deny the vote")
                    : isRequest ? tr("reject")
                                : tr("ignore the message"),
                line);
            return false;
        }
        if (m_step.reason<why::HigherTerm>() == nullptr) {
            const bool isOld = raft::termOf(message) < m_node.currentTerm;
            add(Mark::Passed, terms(), goOn(), line,
                isOld && !isAppend ? std::optional(Rule::IgnoreStaleReplies) : std::nullopt);
            if (isOld && isAppend)
                noteChange(Rule::AcceptOldTerm);
            return true;
        }
        if (m_step.seen<raft::TermChanged>() == nullptr) {
            add(Mark::Refused, terms(), tr("ignore the message"), Line::HigherTerm,
                Rule::StepDownOnHigherTerm);
            return false;
        }
        const bool stays = m_node.role == Role::Leader && m_step.rules.isOn(Rule::LeaderStays);
        const bool stepsDown = !stays && m_node.role != Role::Follower && m_node.role != Role::Learner;
        add(Mark::Acted, terms(), stepsDown ? tr("adopt the term and step down") : tr("adopt the term"),
            Line::HigherTerm);
        if (stays)
            noteChange(Rule::LeaderStays);
        // The higher term is all that a reply can tell: the node is no longer the one that asked.
        return isRequest || std::holds_alternative<raft::TimeoutNow>(message);
    }

    // False if the node's role has no use for the reply.
    bool checkRole()
    {
        const bool isWrong = m_step.reason<why::WrongRole>() != nullptr;
        add(isWrong ? Mark::Refused : Mark::Passed, role(), isWrong ? tr("ignore the message") : goOn(),
            Line::StaleAnswer);
        return !isWrong;
    }

    void handle(const raft::Forward& /*unused*/) { }
    void handle(const raft::ForwardResult& /*unused*/) { }

    // ------------------------------------------------------------ elections

    void handle(const raft::RequestVote& request)
    {
        const auto* vote = m_step.seen<raft::VoteDecided>();
        if (vote == nullptr)
            return;
        const Text deny = request.pre ? tr("deny the pre-vote") : tr("deny the vote");
        const bool isLogCompared = vote->granted || m_step.reason<why::LogBehind>() != nullptr;
        const bool isTaken = m_step.reason<why::AlreadyVoted>() != nullptr;
        const bool isNotAhead = m_step.reason<why::TermNotAhead>() != nullptr;
        if (!isLogCompared && !isTaken && !isNotAhead) // It has an active leader, or has lost its disk.
            return add(Mark::Refused, reasons::of(*vote).clause, deny, reasons::lineOf(*vote));

        const auto votedFor = m_step.seen<raft::TermChanged>() != nullptr ? std::nullopt : m_node.votedFor;
        const bool isSticky = m_step.rules.isOn(Rule::LeaderStickiness);
        const bool looksForLeader =
            request.pre ? isSticky || m_step.hasStrictPreVotes : isSticky && !request.transfer && !votedFor;
        if (looksForLeader)
            add(Mark::Passed, tr("it knows of no other active leader"), goOn(),
                request.pre ? Line::PreVoteAnswer : Line::VoteSticky);
        // Two empty logs have nothing to compare, so the check before that one decides.
        const bool isSettled =
            vote->granted && request.lastLogIndex.isZero() && m_node.log.lastIndex().isZero();
        const Text grant = request.pre ? tr("grant the pre-vote") : tr("grant the vote");
        const Mark mark = isSettled ? Mark::Acted : isLogCompared ? Mark::Passed : Mark::Refused;
        const Text outcome = isSettled ? grant : isLogCompared ? goOn() : deny;
        if (request.pre)
            add(mark, terms(), outcome, Line::PreVoteAnswer);
        else
            add(mark, votedFor ? is("votedFor", *votedFor) : tr("votedFor is empty"), outcome,
                Line::VoteTaken, Rule::OneVoteATerm);
        if (!isLogCompared || isSettled)
            return;
        const Text logs =
            tr("the candidate's log ends at index %1 in term %2, its own at index %3 in term %4")
                .arg(text::of(request.lastLogIndex), text::of(request.lastLogTerm),
                     text::of(m_node.log.lastIndex()), text::of(m_node.log.lastTerm()));
        add(vote->granted ? Mark::Acted : Mark::Refused, logs, vote->granted ? grant : deny, Line::VoteBehind,
            Rule::ElectionRestriction);
        noteChange(Rule::VoteByIndex);
    }

    void handle(const raft::VoteAccepted& reply) { voteAnswered(reply.pre); }
    void handle(const raft::VoteRejected& reply) { voteAnswered(reply.pre); }

    void voteAnswered(bool isPre)
    {
        if (!checkRole())
            return;
        if (isPre && std::holds_alternative<raft::VoteAccepted>(*m_step.message)) {
            if (m_step.reason<why::StaleReply>() != nullptr)
                return add(Mark::Refused, terms(), tr("ignore the message"), Line::StaleAnswer);
            add(Mark::Passed, terms(), goOn(), Line::StaleAnswer);
        }
        if (isIgnored() || hasTallied())
            return;
        const auto isCounted = [isPre](const raft::index::Packet& packet) {
            return packet.kind == (isPre ? MessageKind::PreVoteAccepted : MessageKind::VoteAccepted)
                && packet.fate == raft::index::PacketFate::Delivered;
        };
        std::vector<NodeId> voters = sendersSince(startOfCampaign(), isCounted);
        voters.insert(voters.begin(), m_node.id);
        const Text count =
            isPre ? tr("the pre-votes of %1 are not enough") : tr("the votes of %1 are not enough");
        const bool isAnyTwice = std::ranges::adjacent_find(voters) != voters.end();
        add(Mark::Refused, count.arg(text::nodesInShort(voters)), tr("wait"),
            isPre ? Line::AskFirst : Line::Win,
            isAnyTwice ? std::optional(Rule::CountVotersOnce) : std::nullopt);
        noteChange(Rule::Votes1);
    }

    // The event of the node's latest vote for itself.
    [[nodiscard]] std::uint64_t startOfCampaign() const
    {
        const raft::index::EventSet votes = ownEvents<raft::VoteDecided>();
        const auto isOwn = [this](std::uint64_t n) {
            const auto& lines = m_step.run.events().classOf(n).label.rules;
            return lines[static_cast<std::size_t>(Line::OwnVote)]
                || lines[static_cast<std::size_t>(Line::AskFirst)];
        };
        std::uint64_t n = votes.before(m_step.input.n);
        while (n != 0 && !isOwn(n))
            n = votes.before(n);
        return n;
    }

    [[nodiscard]] Text startElection() const
    {
        return tr("start an election in term %1").arg(text::of(m_node.currentTerm.next()));
    }

    // False while the election is open.
    bool hasTallied()
    {
        if (const auto* won = m_step.reason<why::ElectionWon>())
            add(Mark::Acted, majority(*won, m_node.configuration.isJoint()), tr("become leader"), Line::Win,
                Rule::StrictMajority);
        else if (const auto* preWon = m_step.reason<why::PreVoteWon>())
            add(Mark::Acted, majority(*preWon, m_node.configuration.isJoint()), startElection(),
                Line::RaiseTerm, Rule::StrictMajority);
        else if (const auto* lost = m_step.reason<why::ElectionLost>())
            add(Mark::Acted, Narrator::why(*lost), tr("become a follower"), Line::GiveUp);
        else
            return false;
        noteChange(Rule::Votes1);
        return true;
    }

    void handle(const raft::TimeoutNow& /*unused*/)
    {
        if (const auto* asked = m_step.reason<why::TransferAsked>(); !isIgnored() && asked != nullptr)
            add(Mark::Acted, Narrator::why(*asked), startElection(), Line::Transfer);
    }

    // ------------------------------------------------------------ a follower's log

    void hearLeader()
    {
        if (m_step.reason<why::LeaderFound>() != nullptr)
            add(Mark::Acted, role(), tr("become a follower"), Line::Yield);
    }

    // The core records nothing when it skips a request that begins among its committed entries. Such a step
    // changes nothing. Without shortcuts, that also happens if the log has all of the request already.
    [[nodiscard]] bool isBehindCommit(const raft::AppendEntries& request) const
    {
        if (request.prevLogIndex >= m_node.commitIndex || m_step.seen<raft::EntryAppended>() != nullptr)
            return false;
        if (request.prevLogIndex
            >= m_step.lastGuarded) // Only the shortcut skips entries that are not guarded.
            return m_step.rules.isOn(Rule::Shortcuts)
                && m_node.log.termAt(std::min(m_node.commitIndex, m_node.log.lastIndex())) == request.term
                && request.prevLogIndex < m_node.log.lastIndex()
                && m_node.log.termAt(request.prevLogIndex) == request.prevLogTerm;
        Index index = request.prevLogIndex;
        const auto isInLog = [&](const raft::EntryPtr& entry) {
            index = index.next();
            return m_node.log.termAt(index) == entry->term;
        };
        return m_step.rules.isOn(Rule::Shortcuts) || !m_step.rules.isOn(Rule::TruncateOnConflictOnly)
            || m_node.log.termAt(request.prevLogIndex) != request.prevLogTerm
            || !std::ranges::all_of(request.entries, isInLog);
    }

    // Only a broken Raft has such a request. The core skips it too, if it guards that entry (Raft::lastGuarded).
    [[nodiscard]] std::optional<Text> conflictWithCommitted(const raft::AppendEntries& request) const
    {
        Index index = request.prevLogIndex;
        if (index < m_step.lastGuarded
            && m_node.log.termAt(index).value_or(request.prevLogTerm) != request.prevLogTerm)
            return compared("prevLogIndex", index, "prevLogTerm", request.prevLogTerm);
        for (const raft::EntryPtr& entry : request.entries) {
            index = index.next();
            if (const Term own = m_node.log.termAt(index).value_or(entry->term);
                index <= m_step.lastGuarded && own != entry->term)
                return both(termAt(index, own), tr("the new entry's term is %1").arg(text::of(entry->term)));
        }
        return std::nullopt;
    }

    void handle(const raft::AppendEntries& request)
    {
        const bool isMismatch =
            m_step.reason<why::TermMismatch>() != nullptr || m_step.reason<why::LogTooShort>() != nullptr;
        if (!isMismatch && isIgnored())
            return;
        hearLeader();
        if (m_step.rules.isOn(Rule::AppendClearsVote) && m_node.votedFor
            && request.term == m_node.currentTerm) {
            add(Mark::Acted, is("votedFor", *m_node.votedFor), tr("clear votedFor"), Line::VoteTaken);
            noteChange(Rule::AppendClearsVote);
        }
        const Text previous =
            compared("prevLogIndex", request.prevLogIndex, "prevLogTerm", request.prevLogTerm);
        if (isMismatch)
            return add(Mark::Refused, previous, tr("reject"), Line::AppendMismatch);
        if (const std::optional<Text> conflict = conflictWithCommitted(request))
            return add(Mark::Acted, both(*conflict, is("commitIndex", m_node.commitIndex)),
                       tr("keep the committed entry and accept, although they differ; a follower of Figure 2 "
                          "would overwrite it"),
                       std::nullopt);
        if (isBehindCommit(request))
            return add(Mark::Acted,
                       both(is("prevLogIndex", request.prevLogIndex), is("commitIndex", m_node.commitIndex)),
                       tr("accept without a change, because the request begins among the committed entries"),
                       std::nullopt);
        add(Mark::Passed, previous, goOn(), Line::AppendMismatch, Rule::LogMatchingCheck);

        const Index last = request.prevLogIndex + request.entries.size();
        if (const auto* conflict = m_step.reason<why::Conflict>()) {
            const Text facts = m_step.rules.isOn(Rule::TruncateOnConflictOnly)
                ? both(termAt(conflict->index, conflict->ownTerm),
                       tr("the new entry's term is %1").arg(text::of(conflict->leaderTerm)))
                : both(is("prevLogIndex", request.prevLogIndex), endOfLog());
            add(Mark::Acted, facts, tr("delete the entries from index %1 on").arg(text::of(conflict->index)),
                Line::AppendConflict, Rule::TruncateOnConflictOnly);
        } else if (!request.entries.empty()) {
            add(Mark::Passed, tr("no entry conflicts with a new one"), goOn(), Line::AppendConflict);
        }

        const auto* appended = m_step.seen<raft::EntryAppended>();
        if (appended == nullptr)
            add(Mark::Passed, tr("the request has no new entries"), goOn(), Line::AppendNew);
        else if (appended->index == last)
            add(Mark::Acted, tr("entry %1 is not in the log").arg(text::of(last)), tr("append it"),
                Line::AppendNew);
        else
            add(Mark::Acted,
                tr("entries %1 to %2 are not in the log").arg(text::of(appended->index), text::of(last)),
                tr("append them"), Line::AppendNew);

        Text commits = both(is("leaderCommit", request.leaderCommit), is("commitIndex", m_node.commitIndex));
        if (request.leaderCommit > std::max(last, m_node.commitIndex))
            commits = both(commits, tr("the request ends at index %1").arg(text::of(last)));
        const auto* commit = m_step.seen<raft::CommitAdvanced>();
        add(Mark::Acted, commits,
            commit != nullptr ? tr("set commitIndex to %1 and accept").arg(text::of(commit->to))
                              : tr("accept"),
            Line::AppendCommit, Rule::CommitWithinMatch);
    }

    void handle(const raft::InstallSnapshot& chunk)
    {
        const Index last = chunk.lastIncludedIndex;
        const bool isCovered = last <= m_node.commitIndex;
        if ((isCovered || m_step.reason<why::SameTermLeader>() != nullptr) && isIgnored())
            return;
        hearLeader();
        const Text indexes = both(is("lastIncludedIndex", last), is("commitIndex", m_node.commitIndex));
        if (isCovered)
            return add(Mark::Acted, indexes, tr("accept"), Line::InstallSnapshot);
        add(Mark::Passed, indexes, goOn(), Line::InstallSnapshot);
        const Text entry = compared("lastIncludedIndex", last, "lastIncludedTerm", chunk.lastIncludedTerm);
        if (const auto* commit = m_step.seen<raft::CommitAdvanced>())
            return add(Mark::Acted, entry, tr("set commitIndex to %1 and accept").arg(text::of(commit->to)),
                       Line::InstallSnapshot);
        add(Mark::Passed, entry, goOn(), Line::InstallSnapshot);
        if (isIgnored())
            return;
        const auto* noted = m_step.seen<raft::SnapshotNoted>();
        if (noted != nullptr && noted->what == raft::SnapshotNoted::What::Installed)
            add(Mark::Acted, tr("all chunks have arrived"), tr("replace the log with the snapshot"),
                Line::InstallSnapshot);
        else
            add(Mark::Refused, tr("chunks are still missing"), tr("wait"), Line::InstallSnapshot);
    }

    // ------------------------------------------------------------ a leader's replies

    void handle(const raft::EntriesAccepted& reply)
    {
        if (!checkRole() || isIgnored())
            return;
        const raft::trace::ProgressView* before = progressBefore(m_from);
        const Index match = m_step.confirmedOn(m_from, reply);
        const bool hasGrown = before != nullptr && match != before->match;
        if (before == nullptr || (hasGrown && progressOfSender() == nullptr))
            return; // The core records no progress of a node that is leaving.
        const Text facts = both(tr("the reply confirms index %1").arg(text::of(reply.matchIndex)),
                                is(ofSender("matchIndex"), before->match));
        add(Mark::Acted, facts,
            (hasGrown ? tr("set %1 to %2") : tr("leave %1 at %2"))
                .arg(ofSender("matchIndex"), text::of(match)),
            Line::MoveUp);
        noteChange(Rule::MatchIsLastIndex);
        if (!committed() && hasGrown && match > m_node.commitIndex)
            notCommitted(reply);
    }

    [[nodiscard]] Text termOfEntry(Index index) const
    {
        // An entry beyond the log is one that the leader appended in this step.
        return both(termAt(index, m_node.log.termAt(index).value_or(m_node.currentTerm)),
                    is("currentTerm", m_node.currentTerm));
    }

    bool committed()
    {
        // A commit that ends joint consensus can let the new voters commit more in the same step.
        bool isJoint = m_node.configuration.isJoint();
        for (const raft::trace::EventBody& effect : m_step.effects) {
            if (const auto* taken = std::get_if<raft::ConfigurationTaken>(&effect))
                isJoint = taken->configuration.isJoint();
            const auto* quorum = std::get_if<why::QuorumReached>(reasons::whyOf(effect));
            if (quorum == nullptr || !std::holds_alternative<raft::CommitAdvanced>(effect))
                continue;
            add(Mark::Passed, majority(*quorum, isJoint), goOn(), Line::CommitOwn, Rule::StrictMajority);
            noteChange(Rule::Copies1);
            add(Mark::Acted, termOfEntry(quorum->index),
                tr("set %1 to %2").arg("commitIndex", text::of(quorum->index)), Line::CommitOwn,
                Rule::CommitOwnTermOnly);
            noteChange(Rule::CommitOldIfOnAll);
        }
        return m_step.seen<raft::CommitAdvanced>() != nullptr;
    }

    // The core records no reason for not committing. Its quorum function tells which of the two checks failed.
    void notCommitted(const raft::EntriesAccepted& reply)
    {
        if (!m_step.rules.isOn(Rule::StrictMajority))
            return;
        const auto holders = [&](Index index) {
            std::vector<NodeId> nodes = m_node.configuration.members();
            std::erase_if(nodes, [&](const NodeId& id) { return m_step.confirmedOn(id, reply) < index; });
            return text::nodesInShort(nodes);
        };
        const Index reached = m_step.confirmedByMajority(reply);
        const bool hasOwnQuorum = m_step.rules.copiesToCommit() != 0;
        if (reached <= m_node.commitIndex) {
            const Index next = m_node.commitIndex.next();
            const Text facts = hasOwnQuorum ? tr("entry %1 is known to be on %2, which is not enough")
                : next == reply.matchIndex
                ? tr("entry %1 is known to be on %2, which is no majority of the voters")
                : tr("even the first uncommitted entry, %1, is known to be only on %2, which is no majority");
            add(Mark::Refused, facts.arg(text::of(next), holders(next)), tr("wait"), Line::CommitOwn);
            noteChange(Rule::Copies1);
        } else if (m_node.log.termAt(reached) != m_node.currentTerm
                   && m_step.rules.isOn(Rule::CommitOwnTermOnly)) {
            add(Mark::Passed,
                (hasOwnQuorum ? tr("entry %1 is stored on %2, which is enough")
                              : tr("entry %1 is stored on %2, which is a majority"))
                    .arg(text::of(reached), holders(reached)),
                goOn(), Line::CommitOwn);
            noteChange(Rule::Copies1);
            add(Mark::Refused, termOfEntry(reached), tr("do not commit"), Line::CommitOwn);
            noteChange(Rule::CommitOldIfOnAll);
        }
    }

    void handle(const raft::EntriesRejected& reply)
    {
        if (!checkRole() || isIgnored())
            return;
        if (const raft::ProgressChanged* change = progressOfSender())
            add(Mark::Acted, tr("the reply rejects prevLogIndex %1").arg(text::of(reply.prevLogIndex)),
                tr("set %1 to %2 and retry").arg(ofSender("nextIndex"), text::of(change->next)),
                Line::GoBack);
    }

    void handle(const raft::SnapshotReceived& reply)
    {
        const raft::trace::ProgressView* before = progressBefore(m_from);
        const bool isWhole = before != nullptr && before->chunks && before->chunks->total == reply.offset;
        if (checkRole() && !isIgnored())
            add(Mark::Acted, tr("the reply confirms %1 of the snapshot").arg(text::bytes(reply.offset)),
                isWhole ? tr("wait until the follower has it on disk") : tr("continue the transfer"),
                Line::SendSnapshot);
    }

    // ------------------------------------------------------------ timers

    void timerExpired(raft::Timer timer)
    {
        if (timer == raft::Timer::Election)
            askBeforehand();
        else if (timer == raft::Timer::Quorum)
            checkQuorum();
        else if (timer == raft::Timer::Heartbeat && m_node.role == Role::Leader)
            add(Mark::Acted, role(), tr("send heartbeats"), Line::Heartbeat);
        else if (timer == raft::Timer::Heartbeat && m_step.seen<raft::trace::PacketSent>() != nullptr)
            add(Mark::Acted, role(), tr("ask the voters that have not replied"), Line::AskForVotes);
    }

    void askBeforehand()
    {
        const auto* ownVote = m_step.seen<raft::VoteDecided>();
        if (ownVote == nullptr)
            return;
        const bool isRetry = m_node.role == Role::Candidate || m_node.role == Role::PreCandidate;
        add(Mark::Passed, role(), goOn(), isRetry ? Line::TryAgain : Line::TimerRanOut);
        const Text term = is("currentTerm", m_node.currentTerm);
        if (ownVote->pre)
            add(Mark::Acted, term, tr("ask for pre-votes for term %1").arg(text::of(ownVote->term)),
                Line::AskFirst);
        else
            add(Mark::Acted, term, startElection(), Line::RaiseTerm);
        hasTallied(); // A single voter needs no reply.
    }

    void checkQuorum()
    {
        if (const auto* lost = m_step.reason<why::QuorumLost>())
            return add(Mark::Acted, Narrator::why(*lost), tr("become a follower"), Line::QuorumLost);
        if (!m_step.rules.isOn(Rule::CheckQuorum) || m_node.role != Role::Leader || !m_node.quorumTimer)
            return;
        const auto isReply = [this](const raft::index::Packet& packet) {
            return packet.term == m_node.currentTerm.value()
                && (packet.kind == MessageKind::EntriesAccepted || packet.kind == MessageKind::EntriesRejected
                    || packet.kind == MessageKind::SnapshotReceived);
        };
        std::vector<NodeId> heard =
            sendersSince(m_step.run.events().firstAtOrAfter(m_node.quorumTimer->setAt), isReply);
        heard.erase(std::unique(heard.begin(), heard.end()), heard.end());
        add(Mark::Acted, tr("since it set the timer, it has heard from %1").arg(text::nodesInShort(heard)),
            tr("remain leader"), Line::QuorumLost);
    }

    const Step& m_step;
    const raft::trace::NodeState& m_node;
    NodeId m_from; // the sender of the message
    std::vector<Check> m_checks;
};

} // namespace

raft::Index Step::confirmedOn(const raft::NodeId& voter, const raft::EntriesAccepted& reply) const
{
    if (voter != std::get<raft::trace::PacketDelivered>(input.body).from)
        return raft::index::confirmedIndexOf(voter, node, rules);
    return rules.isOn(Rule::MatchIsLastIndex) ? node.log.lastIndex() : reply.matchIndex;
}

raft::Index Step::confirmedByMajority(const raft::EntriesAccepted& reply) const
{
    return raft::quorumIndex(
        node.configuration, [&](const raft::NodeId& voter) { return confirmedOn(voter, reply); },
        raft::neededToCommit(rules));
}

std::vector<Check> checksOf(const Step& step)
{
    return HandlerChecks(step).take();
}

} // namespace ui::decision
