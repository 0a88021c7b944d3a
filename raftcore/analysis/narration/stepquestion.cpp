// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/stepquestion.h"

#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/text.h"

#include <algorithm>
#include <set>

namespace ui::quiz {

namespace {

class QuestionWriter {
    RAFT_TR_CONTEXT(ui::quiz)
    using Index = raft::Index;
    using Rule = raft::Rule;
    using Terms = std::vector<raft::Term>;
    using Decision = Kind::Decision;

public:
    QuestionWriter(const decision::Step& step, const std::function<bool(const StepQuestion&)>& isWanted)
        : m_step(step)
        , m_node(step.node)
        , m_packet(std::get<raft::trace::PacketDelivered>(step.input.body))
        , m_isWanted(isWanted)
    { }

    std::optional<StepQuestion> write()
    {
        std::visit([this](const auto& message) { ask(message); }, *m_step.message);
        if (m_question.answers.size() < 2)
            return std::nullopt;
        TextList checks;
        for (const decision::Check& check : decision::checksOf(m_step)) {
            if (!check.line) // The node took a shortcut.
                return std::nullopt;
            checks.push_back(symbolOf(check.mark) + " " + check.words);
        }
        if (!m_remark.isEmpty() && !checks.empty())
            checks.push_back(m_remark);
        m_question.checks = tr("%1 checks:").arg(text::of(m_node.id)) + "\n" + Text::join(checks, "\n");
        return checks.empty() ? std::nullopt : std::optional(std::move(m_question));
    }

private:
    // More than this cannot be worked out at a glance.
    static constexpr std::uint64_t maxShownEntries = 1'000, maxSingleEntries = 14, maxShownVoters = 9;

    bool begin(Kind kind, Index index)
    {
        m_question = {
            kind,       raft::termOf(*m_step.message), index, m_step.input.n, m_node.id, m_packet.from,
            m_packet.id};
        return m_isWanted(m_question);
    }

    // `rules` are those that bear on the answer.
    void pose(const Text& situation, const Text& message, const Text& own, const Text& question,
              std::initializer_list<Rule> rules)
    {
        const Text name = text::of(m_node.id);
        TextList facts{tr("Message: %1").arg(message), tr("%1: %2", "a node, its state").arg(name, own)};
        for (const Rule rule : rules) {
            if (!m_step.rules.isOn(rule))
                facts.push_back(tr("“%1” is off.").arg(rules::title(rule)));
        }
        m_question.situation = situation.arg(text::of(m_packet.from), name);
        m_question.facts = Text::join(facts, "\n");
        m_question.text = question.arg(name);
    }

    void offer(const Text& text, Topic topic, bool isRight)
    {
        if (isRight)
            m_question.right = m_question.answers.size();
        m_question.answers.push_back({text, topic});
    }

    // A wrong answer is offered only if some fact could mislead a student to it. Of two true reasons, the node gives
    // only the first. The other is no wrong answer, so it is left out too.
    void offerRefusal(const Text& text, Topic topic, bool isRefused, bool isTrue, bool isPlausible = true)
    {
        const bool isRight = isRefused && topic == m_question.kind.topic;
        if (isRight || (isPlausible && !(isRefused && isTrue)))
            offer(text, topic, isRight);
    }

    // ------------------------------------------------------------ logs

    // A log is shown whole if it is short, and otherwise from a little before this index.
    [[nodiscard]] Index firstShown(Index index) const
    {
        const std::uint64_t end = std::min(index, m_node.log.lastIndex()).value();
        return std::max(m_node.log.baseIndex().next(), Index(end <= maxSingleEntries ? 1 : end - 2));
    }

    [[nodiscard]] bool canShow(Index index) const
    {
        return m_node.log.lastIndex() < firstShown(index) + maxShownEntries
            && (index > m_node.log.baseIndex() || m_node.log.baseIndex().isZero());
    }

    [[nodiscard]] Terms termsFrom(Index first) const
    {
        Terms terms;
        for (Index index = first; m_node.log.contains(index); index = index.next())
            terms.push_back(*m_node.log.termAt(index));
        return terms;
    }

    // "[1, 1, 2]", or "[1, 2 (×40)]" if it is long.
    static Text listOf(const Terms& terms)
    {
        constexpr std::ptrdiff_t shortestCountedRun = 5;
        TextList parts;
        for (auto first = terms.begin(); first != terms.end();) {
            const auto end =
                std::find_if(first, terms.end(), [&](raft::Term term) { return term != *first; });
            const bool isCounted = terms.size() > maxSingleEntries && end - first >= shortestCountedRun;
            parts.push_back(isCounted ? Text("%1 (×%2)").arg(text::of(*first), end - first)
                                      : text::of(*first));
            first = isCounted ? end : first + 1;
        }
        return Text("[%1]").arg(Text::join(parts, ", "));
    }

    [[nodiscard]] Text logAround(Index index) const
    {
        const Index first = firstShown(index);
        const Text terms = listOf(termsFrom(first));
        constexpr Index longestAtAGlance(4);
        return first == Index(1) && m_node.log.lastIndex() <= longestAtAGlance
            ? tr("log %1").arg(terms)
            : tr("log %1 from index %2 to %3").arg(terms, text::of(first), text::of(m_node.log.lastIndex()));
    }

    // ------------------------------------------------------------ requests

    void ask(const auto& /*otherMessage*/) { }

    void ask(const raft::RequestVote& request)
    {
        const auto* vote = m_step.seen<raft::VoteDecided>();
        const bool isOld = m_step.reason<raft::why::StaleTerm>() != nullptr;
        const bool isTaken = m_step.reason<raft::why::AlreadyVoted>() != nullptr;
        const bool isBehind = m_step.reason<raft::why::LogBehind>() != nullptr;
        const Index last = m_node.log.lastIndex();
        // A real vote follows a pre-vote that is granted, and the same question with it.
        if (vote == nullptr || !canShow(last)
            || !(isBehind || (!request.pre && (isOld || isTaken || vote->granted))))
            return;
        const Topic topic = isOld ? Topic::OldTerm : isTaken ? Topic::OneVote : Topic::UpToDate;
        const bool doesLengthMislead =
            topic == Topic::UpToDate && vote->granted == (request.lastLogIndex < last);
        if (!begin({Decision::Vote, topic, {vote->granted, doesLengthMislead}}, last))
            return;
        pose(request.pre ? tr("%1 asks %2 for a pre-vote.") : tr("%1 asks %2 for its vote."),
             Text("term %1, lastLogIndex %2, lastLogTerm %3")
                 .arg(text::of(request.term), text::of(request.lastLogIndex), text::of(request.lastLogTerm)),
             Text("currentTerm %1, votedFor %2, %3")
                 .arg(text::of(m_node.currentTerm),
                      m_node.votedFor ? text::of(*m_node.votedFor) : tr("none", "no vote"), logAround(last)),
             tr("Does %1 grant it?"), {Rule::OneVoteATerm, Rule::ElectionRestriction});
        if (m_node.votedFor && m_step.seen<raft::TermChanged>() != nullptr)
            m_remark = tr("The new term has cleared votedFor.");
        offer(tr("Yes"), Topic::UpToDate, vote->granted);
        offerRefusal(tr("No: the term is old"), Topic::OldTerm, !vote->granted, isOld,
                     request.term != m_node.currentTerm);
        offerRefusal(tr("No: it has already voted"), Topic::OneVote, !vote->granted, isOld && m_node.votedFor,
                     m_node.votedFor.has_value());
        offerRefusal(tr("No: its own log is more up-to-date"), Topic::UpToDate, !vote->granted,
                     std::pair(m_node.log.lastTerm(), last)
                         > std::pair(request.lastLogTerm, request.lastLogIndex),
                     !last.isZero());
    }

    void ask(const raft::AppendEntries& request)
    {
        const bool isOld = m_step.reason<raft::why::StaleTerm>() != nullptr;
        const bool isShort = m_step.reason<raft::why::LogTooShort>() != nullptr;
        const bool isRejected = isOld || isShort || m_step.reason<raft::why::TermMismatch>() != nullptr;
        const bool hasMore = m_node.log.lastIndex() > request.prevLogIndex + request.entries.size();
        const bool matches = m_node.log.termAt(request.prevLogIndex) == request.prevLogTerm;
        const bool isRoutine = matches && request.entries.empty() && !hasMore;
        if (!canShow(request.prevLogIndex)
            || (!isRejected && (isRoutine || m_step.seen<raft::MessageIgnored>() != nullptr)))
            return;
        const Kind kind = isRejected
            ? Kind{Decision::Append, isOld ? Topic::OldTerm : Topic::Consistency, {isShort, false}}
            : Kind{
                  Decision::Append, Topic::Conflict, {m_step.seen<raft::LogTruncated>() != nullptr, hasMore}};
        if (!begin(kind, request.prevLogIndex))
            return;
        Terms entries;
        for (const raft::EntryPtr& entry : request.entries)
            entries.push_back(entry->term);
        pose(tr("AppendEntries from %1 reaches %2."),
             Text("term %1, prevLogIndex %2, prevLogTerm %3, entries %4")
                 .arg(text::of(request.term), text::of(request.prevLogIndex), text::of(request.prevLogTerm),
                      listOf(entries)),
             Text("currentTerm %1, %2").arg(text::of(m_node.currentTerm), logAround(request.prevLogIndex)),
             tr("Does %1 accept, and what is its log afterward?"),
             {Rule::LogMatchingCheck, Rule::TruncateOnConflictOnly});
        offerLogs(request.prevLogIndex, entries, !isRejected);
        const auto differs = [this](raft::Term term) { return term != m_node.currentTerm; };
        offerRefusal(tr("No: the term is old"), Topic::OldTerm, isRejected, isOld,
                     differs(request.term) || differs(request.prevLogTerm)
                         || std::ranges::any_of(entries, differs));
        offerRefusal(tr("No: the logs do not match"), Topic::Consistency, isRejected, !matches);
    }

    // The mistakes are to delete everything after prevLogIndex, to delete nothing, and to append at the end.
    void offerLogs(Index previous, const Terms& entries, bool isAccepted)
    {
        const Index first = firstShown(previous);
        const Terms before = termsFrom(first);
        const auto replacedFrom = [&](Index index, const Terms& rest) {
            Terms log = before;
            log.resize(std::min(log.size(), static_cast<std::size_t>(index.value() - first.value())));
            log.append_range(rest);
            return log;
        };
        Terms appended;
        for (const raft::trace::EventBody& effect : m_step.effects) {
            if (const auto* added = std::get_if<raft::EntryAppended>(&effect))
                appended.push_back(added->entry->term);
        }
        const Index end = m_node.log.lastIndex().next();
        const auto* truncated = m_step.seen<raft::LogTruncated>();
        const Terms after = replacedFrom(truncated != nullptr ? truncated->from : end, appended);
        Terms inPlace = replacedFrom(previous.next(), entries);
        std::set<Terms> logs{inPlace, replacedFrom(end, entries)};
        std::ranges::copy(termsFrom(first + inPlace.size()), std::back_inserter(inPlace));
        logs.insert(inPlace);
        if (isAccepted)
            logs.insert(after);
        for (const Terms& log : logs)
            offer(tr("Yes: %1", "a log").arg(listOf(log)), Topic::Conflict, isAccepted && log == after);
    }

    // ------------------------------------------------------------ replies

    // Before the step. Null unless the reply has changed it.
    [[nodiscard]] const raft::trace::ProgressView* changedProgress() const
    {
        const auto* change = m_step.seen<raft::ProgressChanged>();
        const auto before =
            std::ranges::find(m_node.progress, m_packet.from, &raft::trace::ProgressView::peer);
        const bool isChanged =
            change != nullptr && change->peer == m_packet.from && before != m_node.progress.end();
        return isChanged && before->state != raft::ProgressState::Snapshot ? &*before : nullptr;
    }

    void askNextIndex(const Text& situation, const Text& reply, Index shown, std::set<Index> guesses)
    {
        const Index before = changedProgress()->next;
        const Index after = m_step.seen<raft::ProgressChanged>()->next;
        const Text variable = Text("nextIndex[%1]").arg(text::of(m_packet.from));
        pose(situation, reply, Text("%1 %2, %3").arg(variable, text::of(before), logAround(shown)), {}, {});
        m_question.text = tr("What is %1 afterward?").arg(variable);
        guesses.insert({before, after});
        guesses.erase(Index());
        for (const Index guess : guesses)
            offer(text::of(guess), Topic::NextIndex, guess == after);
    }

    void ask(const raft::EntriesRejected& reply)
    {
        const auto* before = changedProgress();
        const bool isFast = m_step.rules.isOn(Rule::FastBacktracking);
        const bool isShort = reply.conflictTerm.isZero();
        const Index shown = isFast ? reply.conflictIndex : reply.prevLogIndex;
        // Once a match is known, our leader does not go back beyond it, and Figure 2 does not say so.
        if (before == nullptr || reply.rejoining != 0 || !canShow(shown)
            || (isFast ? reply.conflictIndex <= before->match : before->state != raft::ProgressState::Probe)
            || !begin({Decision::NextIndex, Topic::NextIndex, {false, isFast && isShort}},
                      reply.prevLogIndex))
            return;
        const Text hint = !isFast ? tr("this leader uses no hint")
            : isShort ? tr("hint: the log ends at index %1").arg(text::of(reply.conflictIndex.previous()))
                      : tr("hint: it has term %1 there, which begins at index %2")
                            .arg(text::of(reply.conflictTerm), text::of(reply.conflictIndex));
        askNextIndex(isFast ? tr("A rejection from %1 reaches %2, which uses fast backtracking.")
                            : tr("A rejection from %1 reaches the leader %2."),
                     tr("rejects prevLogIndex %1; %2").arg(text::of(reply.prevLogIndex), hint), shown,
                     {reply.prevLogIndex, shown.previous(), reply.conflictIndex});
        if (isFast && !isShort) // §5.3 leaves this open.
            m_question.facts += "\n" + tr("This leader does not resend its own entries from that term.");
    }

    void ask(const raft::EntriesAccepted& reply)
    {
        const auto* before = changedProgress();
        if (before == nullptr || reply.matchIndex <= before->match)
            return;
        const Text situation = tr("An OK from %1 reaches the leader %2.");
        const Text words = tr("confirms the log up to index %1").arg(text::of(reply.matchIndex));
        if (reply.matchIndex > m_node.commitIndex)
            askCommit(situation, words, reply);
        if (m_question.answers.empty() && reply.matchIndex >= before->next && canShow(reply.matchIndex)
            && !m_step.rules.isOn(Rule::Pipelining)
            && begin({Decision::NextIndex, Topic::NextIndex, {true, false}}, reply.matchIndex)) {
            askNextIndex(situation, words, reply.matchIndex, {reply.matchIndex, before->next.next()});
            m_remark =
                tr("After an OK, the leader goes on after the last entry that the follower has confirmed.");
        }
    }

    void askCommit(const Text& situation, const Text& words, const raft::EntriesAccepted& reply)
    {
        const raft::Configuration& members = m_node.configuration;
        if (members.isJoint() || members.voters.size() > maxShownVoters || !members.isVoter(m_packet.from)
            || !m_step.rules.isOn(Rule::StrictMajority) || !canShow(m_node.commitIndex.next()))
            return;
        const Index confirmed = reply.matchIndex;
        const Index reached = m_step.confirmedByMajority(reply);
        const auto* commit = m_step.seen<raft::CommitAdvanced>();
        const bool hasMajority = reached > m_node.commitIndex;
        const auto isOld = [&](Index index) { return m_node.log.termAt(index) != m_node.currentTerm; };
        // The copies on a node that recovers its disk do not count, and the facts would not show that.
        const bool isExplained = commit != nullptr
            ? commit->to == reached
            : !hasMajority || (isOld(reached) && m_step.rules.isOn(Rule::CommitOwnTermOnly));
        if (!isExplained
            || !begin({Decision::Commit,
                       hasMajority ? Topic::OwnTerm : Topic::Majority,
                       {commit != nullptr, hasMajority && isOld(m_node.commitIndex.next())}},
                      confirmed))
            return;
        TextList copies;
        for (const raft::NodeId& voter : members.voters)
            copies.push_back(Text("%1=%2").arg(
                text::of(voter), text::of(raft::index::confirmedIndexOf(voter, m_node, m_step.rules))));
        pose(situation, words,
             Text("currentTerm %1, commitIndex %2, %3\n%4")
                 .arg(text::of(m_node.currentTerm), text::of(m_node.commitIndex),
                      logAround(m_node.commitIndex.next()),
                      tr("matchIndex so far: %1").arg(Text::join(copies, ", "))),
             tr("May %1 commit more now?"), {Rule::CommitOwnTermOnly});
        for (const Index index :
             std::set{m_node.commitIndex.next(), std::max(reached, m_node.commitIndex.next()), confirmed})
            offer(tr("Yes, up to index %1").arg(text::of(index)),
                  index > reached ? Topic::Majority : Topic::OwnTerm, commit != nullptr && index == reached);
        offerRefusal(tr("No: too few copies"), Topic::Majority, commit == nullptr, confirmed > reached);
        offerRefusal(tr("No: the entry is from an earlier term"), Topic::OwnTerm, commit == nullptr,
                     isOld(confirmed), isOld(m_node.commitIndex.next()) || isOld(m_node.log.firstIndex()));
    }

    const decision::Step& m_step;
    const raft::trace::NodeState& m_node;
    const raft::trace::PacketDelivered& m_packet;
    const std::function<bool(const StepQuestion&)>& m_isWanted;
    StepQuestion m_question;
    Text m_remark; // what the checks leave unsaid
};

} // namespace

Text titleOf(Topic topic)
{
    switch (topic) {
    case Topic::OldTerm:
        return QuizTr::tr("old terms");
    case Topic::OneVote:
        return QuizTr::tr("one vote per term");
    case Topic::UpToDate:
        return QuizTr::tr("up-to-date logs");
    case Topic::Consistency:
        return QuizTr::tr("the consistency check");
    case Topic::Conflict:
        return QuizTr::tr("deleting conflicts");
    case Topic::NextIndex:
        return "nextIndex";
    case Topic::Majority:
        return QuizTr::tr("counting copies");
    case Topic::OwnTerm:
        break;
    }
    return QuizTr::tr("committing in the current term");
}

std::optional<StepQuestion> questionAbout(const decision::Step& step,
                                          const std::function<bool(const StepQuestion&)>& isWanted)
{
    // The answers and their reasons are those of Figure 2.
    return step.message != nullptr && !step.rules.hasChanges() ? QuestionWriter(step, isWanted).write()
                                                               : std::nullopt;
}

} // namespace ui::quiz
