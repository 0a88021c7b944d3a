// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/stepstory.h"

#include "raftcore/analysis/narration/decisionchecks.h"
#include "raftcore/analysis/narration/labels.h"
#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/narration/teller.h"
#include "raftcore/trace/observe/messages.h"

#include <algorithm>

namespace ui {

using namespace raft;
using namespace raft::trace;

namespace {

// A node's step is told as a list of clauses: its input, and then each kind of effect.
class StepTeller {
    RAFT_TR_CONTEXT(ui::StepTeller)

public:
    StepTeller(StepSpan step, const ClusterState& before, const TraceStore& store, const index::RunIndex& run,
               const NodeId& viewpoint)
        : m_viewpoint(viewpoint)
        , m_before(before)
        , m_store(store)
        , m_run(run)
        , m_narrator(narratorFor(store, run))
    {
        store.forEach(step.first, step.last, [this](const Event& event) {
            // A start can load a million entries.
            if ((m_events.empty() || !is<Loaded>(event)) && isSeen(event))
                m_events.push_back(event);
            return true;
        });
    }

    StepStory tell()
    {
        if (m_events.empty())
            return {};
        if (is<PacketLost, PacketDuplicated, PacketDue>(first()))
            tellNetwork();
        else if (is<PacketDelivered, TimerFired, WriteDurable, Requested, RequestsTaken, PacketSent>(first()))
            tellInput();
        if (m_story.sentence.isEmpty())
            tellAct();
        for (const Event& event : m_events) {
            if (isHeadline(event))
                m_story.headline = event.n;
            if (m_story.citation.isEmpty()
                && is<RoleChanged, VoteDecided, LogTruncated, CommitAdvanced, MessageIgnored>(event))
                m_story.citation = reasons::of(event.body).citation;
        }
        if (const Event* violation = find<Violated>(); violation != nullptr && violation != &first())
            m_reasons.insert(m_reasons.begin(), sentenceOf(*violation));
        m_story.reasons = Text::join(m_reasons, "\n");
        return m_story;
    }

private:
    // ------------------------------------------------------------ the step's events

    template <class... Body>
    static bool is(const Event& event)
    {
        return (std::holds_alternative<Body>(event.body) || ...);
    }
    // The network's events bear the name of the receiver, which notices none of them.
    [[nodiscard]] bool isSeen(const Event& event) const
    {
        return m_viewpoint.isEmpty()
            || (event.node == m_viewpoint
                && !is<PacketLost, PacketDue, PacketDuplicated, CommandGiven, AdminGiven, FaultBegan,
                       FaultHealed, DiskChanged, Violated, Noted>(event));
    }
    template <class... Body>
    [[nodiscard]] const Event* find() const
    {
        const auto found = std::ranges::find_if(m_events, is<Body...>);
        return found != m_events.end() ? &*found : nullptr;
    }
    template <class Body>
    [[nodiscard]] std::vector<const Body*> all() const
    {
        std::vector<const Body*> found;
        for (const Event& event : m_events) {
            if (const auto* body = std::get_if<Body>(&event.body))
                found.push_back(body);
        }
        return found;
    }
    [[nodiscard]] const Event& first() const { return m_events.front(); }
    [[nodiscard]] bool findsNodeDown() const
    {
        return std::ranges::any_of(all<Responded>(),
                                   [](const Responded* reply) { return ui::findsNodeDown(*reply); });
    }
    [[nodiscard]] bool isHeadline(const Event& event) const
    {
        return static_cast<Weight>(m_run.events().classOf(event.n).label.weight) == Weight::Headline;
    }
    [[nodiscard]] KnownPacket packet(PacketId id) const
    {
        const auto found = m_before.inFlight.find(id);
        return found != m_before.inFlight.end() ? KnownPacket{found->second.from, found->second.msg}
                                                : m_narrator.packet(id);
    }

    // A forward says so itself. AppendEntries is a resend if a lost packet has carried the first of its entries, with
    // none since that has brought it.
    [[nodiscard]] bool repeatsLoss(const Message& message, const NodeId& to) const
    {
        if (isResent(message))
            return true;
        const auto* request = std::get_if<AppendEntries>(&message);
        if (request == nullptr || request->entries.empty() || m_before.packets.lost.empty()
            || !m_viewpoint.isEmpty())
            return false;
        const auto latest =
            std::find_if(m_before.ended.rbegin(), m_before.ended.rend(), [&](const EndedPacket& ended) {
                const auto* earlier = std::get_if<AppendEntries>(ended.packet.msg.get());
                return ended.packet.to == to && earlier != nullptr && earlier->term == request->term
                    && earlier->prevLogIndex == request->prevLogIndex && !earlier->entries.empty();
            });
        return latest != m_before.ended.rend() && latest->lost.has_value();
    }

    // ------------------------------------------------------------ words

    static Text sentence(const Text& subject, const Text& rest)
    {
        return (subject.isEmpty() ? rest : tr("%1 %2.", "who, what happened").arg(subject, rest))
            .capitalized();
    }
    [[nodiscard]] Text sentenceOf(const Event& event) const
    {
        const Story story = m_narrator.tell(event);
        return sentence(story.subject, story.sentence);
    }
    // Text::list() follows the locale, and the C locale has no "and".
    static Text listOf(const TextList& clauses)
    {
        Text list;
        for (const Text& clause : clauses) {
            const Text joint = &clause != &clauses.back() ? tr("%1, %2", "does this, does that")
                : clauses.size() == 2                     ? tr("%1 and %2", "does this and does that")
                                                          : tr("%1, and %2", "does this, and does that");
            list = list.isEmpty() ? clause : joint.arg(list, clause);
        }
        return list;
    }
    static Text entries(Index from, Index to)
    {
        return from >= to ? tr("entry %1").arg(text::of(to))
                          : tr("entries %1 to %2").arg(text::of(from), text::of(to));
    }

    // The object of "sends", "receives" or "loses".
    static Text nounOf(const Message* message)
    {
        if (message == nullptr || unrecognizedText(*message) != nullptr)
            return tr("a message");
        if (const auto* request = std::get_if<AppendEntries>(message)) {
            return request->entries.empty()
                ? tr("a heartbeat")
                : tr("AppendEntries (%1)")
                      .arg(entries(request->prevLogIndex.next(),
                                   request->prevLogIndex + request->entries.size()));
        }
        if (const auto* vote = std::get_if<VoteAccepted>(message))
            return vote->pre ? tr("a pre-vote") : tr("a vote");
        const MessageKind kind = kindOf(*message);
        if (std::holds_alternative<VoteRejected>(*message))
            return tr("a denial");
        if (kind == MessageKind::EntriesAccepted || kind == MessageKind::SnapshotReceived)
            return tr("an OK");
        if (kind == MessageKind::EntriesRejected)
            return tr("a rejection");
        if (kind == MessageKind::Forward)
            return tr("the client's request");
        if (asksForResend(*message))
            return tr("a call for a resend");
        return kind == MessageKind::ForwardResult ? tr("the reply for the client")
                                                  : Narrator::messageName(kind);
    }

    // ------------------------------------------------------------ the user and the network

    void tellNetwork()
    {
        const auto about = [this](const Text& words, PacketId id) {
            const KnownPacket known = packet(id);
            if (!known.from.isEmpty())
                m_story.sentence =
                    words.arg(nounOf(known.msg.get()), text::of(known.from), text::of(first().node));
        };
        if (const auto* lost = std::get_if<PacketLost>(&first().body)) {
            about(tr("The network loses %1 from %2 to %3."), lost->id);
            m_reasons.push_back(tr("Cause: %1.").arg(Narrator::cause(lost->cause)));
        } else if (const auto* copied = std::get_if<PacketDuplicated>(&first().body)) {
            about(tr("The network duplicates %1 from %2 to %3."), copied->id);
        } else if (const auto* due = std::get_if<PacketDue>(&first().body)) {
            about(due->where == PacketPlace::Inbox ? tr("%3 leaves %1 from %2 in its inbox for now.")
                                                   : tr("The network holds back %1 from %2 to %3."),
                  due->id);
        }
    }

    // The act is followed by the last thing that it made a node do.
    void tellAct()
    {
        std::vector<NodeId> started;
        const Event* effect = nullptr;
        for (const Event& event : m_events) {
            if (is<Started>(event))
                started.push_back(event.node);
            if (&event != &first() && !event.node.isEmpty() && isHeadline(event)
                && !is<AdminGiven, RuleSwitched, Violated>(event))
                effect = &event;
        }
        const Text result = started.size() > 1 ? tr("The nodes %1 start.").arg(text::nodesInShort(started))
            : effect != nullptr                ? sentenceOf(*effect)
                                               : Text();
        const bool isCause = is<CommandGiven>(first()) || result.isEmpty()
            || (isHeadline(first()) && find<Started, Stopped>() == nullptr);
        m_story.sentence = isCause ? sentenceOf(first()) : result;
        if (isCause && !result.isEmpty())
            m_reasons.push_back(result);
        if (const auto lost = all<PacketLost>(); !lost.empty() && is<CommandGiven>(first()))
            m_reasons.push_back(
                tr("%n messages are lost, and no sender is told.", nullptr, static_cast<int>(lost.size())));
    }

    // ------------------------------------------------------------ a node

    void tellInput()
    {
        m_node = m_before.node(first().node);
        if (m_node == nullptr)
            return;
        addInput();
        const std::size_t inputs = m_clauses.size();
        addElection();
        addRefusal();
        addLog();
        addProgress();
        addCommit();
        addSends();
        addResendReasons();
        addChecks();
        for (const Event& event : m_events) {
            if (is<SnapshotNoted, TransferChanged, MembersChanging, Stopped>(event))
                m_reasons.push_back(sentenceOf(event));
        }
        const bool isQuiet = m_clauses.size() == inputs
            && find<SnapshotNoted, TransferChanged, MembersChanging, LeaseChanged>() == nullptr;
        // Without checks, the node may have noted something that the trace does not show.
        if (isQuiet && m_input.msg && m_hasChecks) {
            const bool isVote = holdsAny<VoteAccepted, VoteRejected>(*m_input.msg);
            m_clauses.push_back(isVote ? tr("still needs more votes") : tr("changes nothing"));
        }
        m_story.sentence = sentence(text::of(m_node->id), listOf(m_clauses));
    }

    // An OK can arrive after a later request has left, so it says what it answers.
    [[nodiscard]] Text nounOfInput() const
    {
        const auto* reply = std::get_if<EntriesAccepted>(m_input.msg.get());
        if (reply == nullptr || !m_run.knows(Known::Reasons))
            return nounOf(m_input.msg.get());
        return tr("an OK for %1")
            .arg(reply->matchIndex == reply->prevLogIndex
                     ? tr("a heartbeat")
                     : entries(reply->prevLogIndex.next(), reply->matchIndex));
    }

    void addInput()
    {
        if (const auto* delivered = std::get_if<PacketDelivered>(&first().body)) {
            m_input = {delivered->from, packet(delivered->id).msg};
            const Text words = delivered->id.copies > 0 && m_viewpoint.isEmpty()
                ? tr("receives %1 from %2 as a duplicate")
                : m_input.msg && repeatsLoss(*m_input.msg, m_node->id) ? tr("receives %1, resent by %2")
                                                                       : tr("receives %1 from %2");
            m_clauses.push_back(words.arg(nounOfInput(), text::of(delivered->from)));
        } else if (const auto* durable = std::get_if<WriteDurable>(&first().body)) {
            m_clauses.push_back(finishedWrite(durable->token));
        } else if (const Event* request = find<Requested>(); request != nullptr && findsNodeDown()) {
            m_clauses.push_back(m_narrator.tell(*request).sentence);
        } else if (const auto requests = all<Requested>(); requests.size() > 1) {
            m_clauses.push_back(tr("receives %n requests", nullptr, static_cast<int>(requests.size())));
        } else if (!requests.empty() && requests.front()->entries.size() == 1) {
            m_clauses.push_back(
                tr("receives %1 from a client").arg(text::data(requests.front()->entries.front())));
        } else if (!is<PacketSent>(first())) {
            m_clauses.push_back(m_narrator.tell(first()).sentence);
        }
    }

    [[nodiscard]] Text finishedWrite(WriteToken token) const
    {
        const DiskView& disk = m_node->disk;
        const auto done =
            std::ranges::find(disk.pending, token, [](const PendingWrite& each) { return each.write.token; });
        if (done == disk.pending.end())
            return tr("finishes a write to its disk");
        if (!done->entries.empty())
            return tr("now has %1 on disk").arg(entries(done->firstNew, done->write.lastIndex));
        if (done->write.term == disk.durable.term && done->write.votedFor == disk.durable.votedFor)
            return tr("finishes a write to its disk");
        return done->write.votedFor ? tr("now has its vote on disk") : tr("now has its term on disk");
    }

    void addElection()
    {
        for (const TermChanged* term : all<TermChanged>()) {
            if (!std::ranges::contains(all<RoleChanged>(), Role::Candidate, &RoleChanged::to))
                m_clauses.push_back(tr("moves to term %1").arg(text::of(term->to)));
        }
        // The checks give the reasons, so these are told as if they had none.
        for (const RoleChanged* role : all<RoleChanged>())
            m_clauses.push_back(withoutReason(*role));
        for (const VoteDecided* vote : all<VoteDecided>()) {
            if (vote->candidate != m_node->id)
                m_clauses.push_back(withoutReason(*vote));
        }
    }

    template <class Observation>
    [[nodiscard]] Text withoutReason(Observation observation) const
    {
        observation.why = why::Unknown{};
        return m_narrator.tell({first().n, first().t, m_node->id, std::move(observation)}).sentence;
    }

    void addRefusal()
    {
        for (const MessageIgnored* ignored : all<MessageIgnored>()) {
            const auto line = reasons::lineOf(*ignored);
            if (std::holds_alternative<why::Overtaken>(ignored->why))
                m_clauses.push_back(tr("discards its reply to %1").arg(text::of(ignored->from)));
            else if (line == alight::Line::AppendMismatch || line == alight::Line::AppendOld)
                m_clauses.push_back(tr("rejects the message"));
            else if (line != alight::Line::StaleAnswer
                     || find<TermChanged>() == nullptr) // A reply that raises the term is not late.
                m_clauses.push_back(line == alight::Line::StaleAnswer ? tr("ignores this late message")
                                                                      : tr("ignores the message"));
        }
    }

    [[nodiscard]] Text nothingNew(const AppendEntries& request) const
    {
        const Index last = request.prevLogIndex + request.entries.size();
        return m_node->log.termAt(last) == request.entries.back()->term
            ? tr("already has %1").arg(entries(request.prevLogIndex.next(), last))
            : tr("appends nothing");
    }

    void addLog()
    {
        for (const LogTruncated* truncated : all<LogTruncated>())
            m_clauses.push_back(
                tr("deletes %1")
                    .arg(entries(truncated->from, std::max(truncated->from, m_node->log.lastIndex()))));
        const auto* request = std::get_if<AppendEntries>(m_input.msg.get());
        const bool isAccepted =
            request != nullptr && m_run.knows(Known::Reasons) && find<MessageIgnored>() == nullptr;
        if (const auto appended = all<EntryAppended>(); !appended.empty())
            m_clauses.push_back(
                tr("appends %1").arg(entries(appended.front()->index, appended.back()->index)));
        else if (isAccepted && !request->entries.empty())
            m_clauses.push_back(nothingNew(*request));
        else if (isAccepted && find<TimerSet>() != nullptr && find<CommitAdvanced>() == nullptr)
            m_clauses.push_back(tr("resets its election timer"));
    }

    void addProgress()
    {
        const auto changes = all<ProgressChanged>();
        const auto change = std::ranges::find(changes, m_input.from, &ProgressChanged::peer);
        const auto before = std::ranges::find(m_node->progress, m_input.from, &ProgressView::peer);
        if (change == changes.end() || before == m_node->progress.end())
            return;
        if ((*change)->match != before->match)
            m_clauses.push_back(tr("sets matchIndex to %1").arg(text::of((*change)->match)));
        else if ((*change)->next < before->next)
            m_clauses.push_back(tr("lowers nextIndex to %1").arg(text::of((*change)->next)));
    }

    void addCommit()
    {
        if (const auto commits = all<CommitAdvanced>(); !commits.empty()) {
            const Index last = commits.back()->to;
            m_clauses.push_back(std::holds_alternative<why::QuorumReached>(commits.back()->why)
                                    ? tr("commits %1").arg(entries(commits.front()->from.next(), last))
                                    : tr("sets commitIndex to %1").arg(text::of(last)));
        }
        if (const auto applied = all<Applied>(); !applied.empty())
            m_clauses.push_back(tr("applies %1").arg(entries(applied.front()->index, applied.back()->index)));
        if (const Event* reply = find<Responded>(); reply != nullptr && !findsNodeDown()) {
            m_clauses.push_back(tr("replies to the client"));
            if (const auto& body = std::get<Responded>(reply->body); body.outcome != Outcome::Ok || body.mode)
                m_reasons.push_back(sentenceOf(*reply));
        }
    }

    void addSends()
    {
        struct Group {
            Text noun;
            bool isResent = false;
            std::vector<NodeId> receivers{};
        };
        constexpr std::size_t maxGroups = 2; // More would not fit under the picture.
        std::vector<Group> groups;
        const auto sends = all<PacketSent>();
        for (const PacketSent* sent : sends) {
            const bool isRefusal = holdsAny<EntriesRejected, VoteRejected>(sent->msg);
            if (isRefusal && find<MessageIgnored, VoteDecided>() != nullptr) // Another clause has said so.
                continue;
            const Group own{nounOf(&sent->msg), repeatsLoss(sent->msg, sent->to)};
            const auto same = std::ranges::find_if(groups, [&](const Group& each) {
                return each.noun == own.noun && each.isResent == own.isResent;
            });
            (same != groups.end() ? *same : groups.emplace_back(own)).receivers.push_back(sent->to);
        }
        if (groups.size() > maxGroups)
            return m_clauses.push_back(tr("sends %n messages", nullptr, static_cast<int>(sends.size())));
        for (const Group& group : groups)
            m_clauses.push_back((group.isResent ? tr("resends %1 to %2") : tr("sends %1 to %2"))
                                    .arg(group.noun, text::nodesInShort(group.receivers)));
    }

    void addResendReasons()
    {
        const auto add = [this](const Text& reason) {
            if (!std::ranges::contains(m_reasons, reason))
                m_reasons.push_back(reason);
        };
        const bool isAsked = m_input.msg && asksForResend(*m_input.msg);
        for (const PacketSent* sent : all<PacketSent>()) {
            if (asksForResend(sent->msg))
                add(tr("%1 says that it waits for a forwarded request, which has never arrived.")
                        .arg(text::of(sent->to)));
            else if (isResent(sent->msg) && isAsked)
                add(tr("The leader knows each request by its number, so it appends only one copy."));
            else if (isResent(sent->msg))
                add(tr("The request still has no answer. Only one copy of it can take effect."));
        }
        if (appendsNoOpForClient())
            add(tr("A client waits for a write of an earlier term. Only a commit in this term can decide it, "
                   "so the leader appends a no-op."));
    }

    // A recovery or a membership change can make a leader append one too.
    [[nodiscard]] bool appendsNoOpForClient() const
    {
        const auto isNoOp = [](const EntryAppended* each) { return each->entry->type == EntryType::NoOp; };
        if (!m_input.msg || !m_run.knows(Known::Rules) || std::ranges::none_of(all<EntryAppended>(), isNoOp)
            || m_before.rulesOf(m_node->id).isOn(Rule::NoOpAtTermStart))
            return false;
        // A follower asks for it with the number 0. A new leader needs no reminder of its own client.
        const auto isAsked = [](const FollowerReply auto& reply) {
            return std::ranges::contains(reply.awaited, 0U);
        };
        const auto hasClient = [this](const VoteAccepted& /*vote*/) {
            return std::ranges::contains(m_before.requests, m_node->id, &PendingRequest::node)
                && !m_node->configuration.isJoint();
        };
        return std::visit(Overloaded{isAsked, hasClient, [](const auto&) { return false; }}, *m_input.msg);
    }

    // The last check decides. The consistency check and the leader's count are worth seeing when they pass, too.
    void addChecks()
    {
        using alight::Line;
        const auto checks = decision::checksOfInput(first(), m_input.msg.get(), m_before, m_store, m_run);
        m_hasChecks = !checks.empty();
        for (const decision::Check& check : checks) {
            const bool decides = check.line == Line::AppendCommit ? find<CommitAdvanced>() != nullptr
                : check.line == Line::AppendConflict              ? find<LogTruncated>() != nullptr
                                                                  : check.line == Line::AppendMismatch
                    || check.line == Line::CommitOwn || &check == &checks.back();
            if (decides)
                m_reasons.push_back(symbolOf(check.mark) + " " + check.words);
        }
    }

    NodeId m_viewpoint;
    const ClusterState& m_before;
    const TraceStore& m_store;
    const index::RunIndex& m_run;
    Narrator m_narrator;
    std::vector<Event> m_events;
    const NodeState* m_node = nullptr; // before its input
    KnownPacket m_input;
    TextList m_clauses, m_reasons;
    bool m_hasChecks = false;
    StepStory m_story;
};

} // namespace

StepStory tellStep(StepSpan step, const ClusterState& before, const TraceStore& store,
                   const index::RunIndex& run, const NodeId& viewpoint)
{
    return StepTeller(step, before, store, run, viewpoint).tell();
}

} // namespace ui
