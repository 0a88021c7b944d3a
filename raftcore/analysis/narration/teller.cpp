// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/teller.h"

#include "raftcore/analysis/narration/citationtext.h"
#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/observe/messages.h"

namespace ui {

using namespace raft;
using namespace raft::trace;

void Teller::link(const NodeId& from, const NodeId& to)
{
    m_story.subject = tr("%1 → %2", "a message from … to …").arg(text::of(from), text::of(to));
}

Text Teller::nameOf(PacketId id) const
{
    const std::shared_ptr<const Message> msg = m_narrator.packet(id).msg;
    return msg ? Narrator::message(*msg) : tr("packet %1").arg(Text(toString(id)));
}

namespace {

// A run may shorten one node's first election timeout, so that it begins without a wait.
bool isShortened(const Header& header, const RandomDrawn& draw)
{
    return draw.key == 1 && header.firstElectionAfter > Duration::zero() && Duration(static_cast<std::int64_t>(draw.value)) == header.firstElectionAfter;
}

bool followsShortenedTimeout(const TraceStore& run, const Event& event)
{
    if (event.t >= run.header().electionTimeoutMin) // Only the beginning of the run is read.
        return false;
    bool follows = false;
    run.forEach(1, event.n, [&](const Event& earlier) {
        if (const auto* draw = std::get_if<RandomDrawn>(&earlier.body); draw && earlier.node == event.node && earlier.t < event.t)
            follows = isShortened(run.header(), *draw);
        return true;
    });
    return follows;
}

} // namespace

Text Teller::reason()
{
    const reasons::Info info = reasons::of(m_event.body);
    m_story.citation = info.citation;
    const Why* cause = reasons::whyOf(m_event.body);
    if (cause && std::holds_alternative<why::ElectionTimeout>(*cause)) {
        if (isFiredByHand())
            return tr("its election timer was triggered manually");
        if (run() && followsShortenedTimeout(*run(), m_event))
            return tr("its first election timeout was shortened to %1 to get the run going").arg(text::duration(run()->header().firstElectionAfter));
    } else if (const auto* won = std::get_if<why::ElectionWon>(cause)) {
        if (const Text both = jointMajorities(won->needed <= won->votes ? won->needed : 0); !both.isEmpty())
            return tr("it has votes from %1", "a majority of both").arg(both);
    } else if (const auto* polled = std::get_if<why::PreVoteWon>(cause)) {
        if (const Text both = jointMajorities(polled->needed <= polled->votes ? polled->needed : 0); !both.isEmpty())
            return tr("it has pre-votes from %1", "a majority of both").arg(both);
    }
    return info.clause;
}

Text Teller::jointMajorities(std::uint64_t counted) const
{
    const std::optional<Configuration> joint = m_narrator.jointAt(m_event);
    if (!joint || counted < majorityOf(joint->voters.size())) // A rule may be off, or disks may be lost.
        return {};
    return tr("a majority of both the old voters (%1) and the new voters (%2)").arg(text::nodesInShort(joint->outgoing), text::nodesInShort(joint->voters));
}

// The order stands right before the timer, and that before the new term and role.
bool Teller::isFiredByHand() const
{
    const TraceStore* store = run();
    Event before;
    for (std::uint64_t n = m_event.n; store && n > 1 && store->read(n - 1, before) && before.node == m_event.node; --n) {
        if (const auto* given = std::get_if<AdminGiven>(&before.body))
            return given->what == "campaign";
        if (!std::holds_alternative<TimerFired>(before.body) && !std::holds_alternative<TermChanged>(before.body))
            return false;
    }
    return false;
}

Text Teller::operator()(const Started& e)
{
    if (e.disk == observedDisk)
        return e.incarnation > Incarnation(1) ? tr("restarts; its disk is not visible") : tr("appears; its earlier state is unknown");
    if (e.lastIndex.isZero() && e.term.isZero())
        return tr("starts with an empty disk");
    if (!e.votedFor)
        return tr("restarts from its disk: term %1, no vote, log up to index %2").arg(text::of(e.term), text::of(e.lastIndex));
    return tr("restarts from its disk: term %1, voted for %2, log up to index %3").arg(text::of(e.term), text::of(*e.votedFor), text::of(e.lastIndex));
}

Text Teller::operator()(const Loaded& e)
{
    return tr("loads entry %1 from its disk: %2").arg(text::of(e.index), Narrator::entry(*e.entry));
}

Text Teller::operator()(const StateLoaded& e)
{
    return tr("loads a snapshot from its disk: %n keys, up to index %1", nullptr, static_cast<int>(e.contents.size()))
        .arg(text::of(e.index));
}

Text Teller::operator()(const Stopped&)
{
    return tr("stops: %1. Its volatile state is lost").arg(reason());
}

Text Teller::operator()(const Paused&)
{
    return tr("is paused; incoming packets wait in its inbox");
}

Text Teller::operator()(const Resumed&)
{
    return tr("resumes and processes its inbox");
}

Text Teller::operator()(const TimerSet& e)
{
    return e.deadline ? tr("sets its %1 to expire in %2").arg(Narrator::timer(e.timer), text::duration(*e.deadline - m_event.t))
                      : tr("stops its %1").arg(Narrator::timer(e.timer));
}

Text Teller::operator()(const RandomDrawn& e)
{
    const Duration timeout(static_cast<std::int64_t>(e.value));
    if (run() && isShortened(run()->header(), e))
        return tr("gets a first election timeout of only %1, to get the run going").arg(text::duration(timeout));
    m_story.citation = cite::paper("5.2");
    return tr("picks a random election timeout of %2 (draw %1)")
        .arg(text::of(e.key), text::duration(timeout));
}

Text Teller::operator()(const TimerFired& e)
{
    switch (e.timer) {
    case Timer::Election:
        m_story.citation = cite::paper("5.2");
        return tr("reaches its election timeout");
    case Timer::Heartbeat: return tr("reaches the end of its heartbeat interval");
    case Timer::Quorum:
        m_story.citation = cite::dissertation("6.2");
        return tr("checks whether enough voters have replied within the election timeout");
    case Timer::Transfer:
        m_story.citation = cite::dissertation("3.10");
        return tr("times out waiting for the leadership transfer");
    case Timer::Request: return tr("checks for overdue client requests");
    }
    return {};
}

Text Teller::operator()(const TermChanged& e)
{
    const Text why = reason();
    return tr("moves from term %1 to term %2: %3").arg(text::of(e.from), text::of(e.to), why);
}

Text Teller::operator()(const RoleChanged& e)
{
    switch (e.to) {
    case Role::Candidate:
        return tr("starts an election for term %1: %2").arg(text::of(e.term), reason());
    case Role::PreCandidate:
        // Its term stays what it is, and it asks for the next one (dissertation §9.6).
        return tr("requests pre-votes for term %1: %2").arg(text::of(e.term.next()), reason());
    case Role::Leader:
        return (e.from == Role::Leader && std::holds_alternative<why::HigherTerm>(e.why) ? tr("stays the leader in term %1, although %2")
                                                                                        : tr("becomes leader of term %1: %2")).arg(text::of(e.term), reason());
    case Role::Follower:
        return e.from == Role::Leader
                   ? tr("steps down: %1").arg(reason())
                   : tr("becomes a follower in term %1: %2").arg(text::of(e.term), reason());
    case Role::Learner: return tr("becomes a learner in term %1: %2").arg(text::of(e.term), reason());
    }
    return {};
}

Text Teller::operator()(const VoteDecided& e)
{
    const Text why = reason();
    if (e.candidate == m_event.node)
        return e.pre ? tr("grants itself a pre-vote for term %1").arg(text::of(e.term))
                     : tr("votes for itself in term %1").arg(text::of(e.term));
    // Comparing two empty logs explains nothing. A node that has only just entered the term has not voted in it.
    if (const auto* logs = std::get_if<why::LogUpToDate>(&e.why); logs && logs->candidateIndex.isZero() && logs->ownIndex.isZero()) {
        Event before;
        const bool isNewTerm = run() && run()->read(m_event.n - 1, before) && before.node == m_event.node && std::holds_alternative<TermChanged>(before.body);
        const Text words = e.pre ? tr("grants %1 a pre-vote for term %2")
            : isNewTerm          ? tr("votes for %1 in term %2: its vote in this term is still free")
                                 : tr("votes for %1 in term %2");
        return words.arg(text::of(e.candidate), text::of(e.term));
    }
    if (!e.granted && e.term.isZero()) // A log need not name the term.
        return (e.pre ? tr("denies %1 a pre-vote: %2") : tr("denies %1 its vote: %2")).arg(text::of(e.candidate), why);
    if (e.pre) {
        return e.granted ? tr("grants %1 a pre-vote for term %2: %3").arg(text::of(e.candidate), text::of(e.term), why)
                         : tr("denies %1 a pre-vote for term %2: %3").arg(text::of(e.candidate), text::of(e.term), why);
    }
    return e.granted
               ? tr("votes for %1 in term %2: %3").arg(text::of(e.candidate), text::of(e.term), why)
               : tr("denies %1 its vote in term %2: %3").arg(text::of(e.candidate), text::of(e.term), why);
}

Text Teller::operator()(const PacketSent& e)
{
    link(m_event.node, e.to);
    return Narrator::message(e.msg);
}

Text Teller::operator()(const PacketDue& e)
{
    if (e.where == PacketPlace::Gate && e.at)
        return tr("held for up to %1 so that other packets overtake it: %2").arg(text::duration(*e.at - m_event.t), nameOf(e.id));
    if (e.where == PacketPlace::Gate)
        return tr("held: %1").arg(nameOf(e.id));
    if (e.where == PacketPlace::Inbox)
        return tr("waiting in the inbox of a paused node: %1").arg(nameOf(e.id));
    return e.at ? tr("due in %1: %2").arg(text::duration(*e.at - m_event.t), nameOf(e.id))
                : tr("in flight: %1").arg(nameOf(e.id));
}

Text Teller::operator()(const PacketDelivered& e)
{
    link(e.from, m_event.node);
    return tr("delivered: %1").arg(nameOf(e.id));
}

Text Teller::operator()(const PacketLost& e)
{
    if (const NodeId from = m_narrator.packet(e.id).from; !from.isEmpty())
        link(from, m_event.node);
    else
        m_story.subject = tr("→ %1", "a message to …").arg(text::of(m_event.node));
    return tr("lost: %1 (%2)").arg(nameOf(e.id), Narrator::cause(e.cause));
}

Text Teller::operator()(const PacketDuplicated& e)
{
    return e.from ? tr("is sent an old packet again: %1").arg(nameOf(e.id))
                  : tr("is sent a duplicate: %1").arg(nameOf(e.id));
}

Text Teller::operator()(const EntryAppended& e)
{
    m_story.citation = e.entry->type == EntryType::NoOp ? cite::paper("8") : cite::paper("5.3");
    return tr("appends entry %1 (term %2): %3")
        .arg(text::of(e.index), text::of(e.entry->term), Narrator::entry(*e.entry));
}

Text Teller::operator()(const LogTruncated& e)
{
    return tr("truncates its log from index %1: %2").arg(text::of(e.from), reason());
}

Text Teller::operator()(const WriteStarted& e)
{
    return tr("writes to its disk: term %1, log up to index %2").arg(text::of(e.term), text::of(e.lastIndex));
}

Text Teller::operator()(const WriteDurable& e)
{
    return tr("learns that write %1 is durable").arg(e.token.value());
}

Text Teller::operator()(const WriteReported& e)
{
    return tr("has not yet learned that write %1 is durable").arg(e.token.value());
}

Text Teller::operator()(const DiskError& e)
{
    return tr("gets a disk error: %1").arg(text::plain(e.error));
}

Text Teller::operator()(const DiskChanged& e)
{
    const Text log = text::of(e.lastIndex), term = text::of(e.term);
    switch (e.why.code) {
    case DiskChange::Lost: return tr("loses the writes that were not yet durable: its disk has term %1, log up to index %2").arg(term, log);
    case DiskChange::Torn: return tr("keeps only part of an interrupted write: its disk has term %1, log up to index %2").arg(term, log);
    case DiskChange::Lied: return tr("loses writes that were reported as durable: its disk has term %1, log up to index %2").arg(term, log);
    case DiskChange::Wiped: return tr("now has an empty disk");
    case DiskChange::Rotten: return tr("now has a corrupt disk");
    case DiskChange::RolledBack: return tr("has its disk rolled back to term %1, log up to index %2").arg(term, log);
    }
    return {};
}

Text Teller::operator()(const ProgressChanged& e)
{
    switch (e.state) {
    case ProgressState::Probe:
        return tr("probes the log of %1: matchIndex %2, nextIndex %3")
            .arg(text::of(e.peer), text::of(e.match), text::of(e.next));
    case ProgressState::Replicate:
        return tr("replicates to %1: matchIndex %2, nextIndex %3")
            .arg(text::of(e.peer), text::of(e.match), text::of(e.next));
    case ProgressState::Snapshot:
        return tr("sends its snapshot to %1: matchIndex %2").arg(text::of(e.peer), text::of(e.match));
    }
    return {};
}

Text Teller::counting(const CommitAdvanced& e)
{
    const Text words = reason();
    const auto* quorum = std::get_if<why::QuorumReached>(&e.why);
    const std::optional<Counted> counted = m_narrator.counted(m_event);
    const Text both = quorum ? jointMajorities(quorum->needed) : Text();
    if (!both.isEmpty() && counted && counted->isOlder())
        return tr("entry %1 is stored on %2. It is from term %3, not the current term %4, but the rule “%5” is off or changed", "a majority of both")
            .arg(text::of(counted->index), both, text::of(counted->term), text::of(counted->own), rules::title(Rule::CommitOwnTermOnly));
    if (!both.isEmpty())
        return tr("entry %1 is stored on %2", "a majority of both").arg(text::of(quorum->index), both);
    if (!quorum || !counted)
        return words;
    const Text nodes = text::nodesInShort(quorum->nodes), have = text::of(quorum->have), needed = text::of(quorum->needed);
    if (!counted->isOlder())
        return tr("entry %4 is from the current term and is stored on %1 (replicas: %2, needed: %3)").arg(nodes, have, needed, text::of(counted->index));
    return tr("entry %4 is stored on %1 (replicas: %2, needed: %3). It is from term %5, not the current term %6, but the rule “%7” is off or changed")
        .arg(nodes, have, needed, text::of(counted->index), text::of(counted->term), text::of(counted->own), rules::title(Rule::CommitOwnTermOnly));
}

Text Teller::operator()(const CommitAdvanced& e)
{
    return e.to.value() == e.from.value() + 1
               ? tr("commits entry %1: %2").arg(text::of(e.to), counting(e))
               : tr("commits entries %1 to %2: %3").arg(text::of(e.from.next()), text::of(e.to), counting(e));
}

// Another program does not reveal its reasons, so these sentences state only the fact. Empty for other events.
Text Teller::withoutReason() const
{
    const Why* cause = reasons::whyOf(m_event.body);
    if (cause == nullptr || !std::holds_alternative<why::Unknown>(*cause))
        return {};
    if (const auto* e = std::get_if<TermChanged>(&m_event.body))
        return tr("is now in term %1").arg(text::of(e->to));
    if (const auto* e = std::get_if<LogTruncated>(&m_event.body))
        return tr("truncates its log from index %1").arg(text::of(e->from));
    if (const auto* e = std::get_if<CommitAdvanced>(&m_event.body))
        return (run() && run()->header().knows(Known::Messages) ? tr("knows of the commit up to index %1") : tr("commits up to index %1")).arg(text::of(e->to));
    if (const auto* e = std::get_if<SnapshotNoted>(&m_event.body); e && e->what == SnapshotNoted::What::Installed)
        return tr("installs a snapshot from %1, up to index %2").arg(text::of(e->peer), text::of(e->index));
    if (const auto* e = std::get_if<VoteDecided>(&m_event.body); e && e->candidate != m_event.node) {
        const Text candidate = text::of(e->candidate);
        if (e->pre)
            return e->granted ? tr("grants %1 a pre-vote").arg(candidate) : tr("denies %1 a pre-vote").arg(candidate);
        if (!e->granted)
            return tr("denies %1 its vote").arg(candidate);
        return e->term.isZero() ? tr("votes for %1").arg(candidate) : tr("votes for %1 in term %2").arg(candidate, text::of(e->term));
    }
    if (const auto* e = std::get_if<RoleChanged>(&m_event.body)) {
        switch (e->to) {
        case Role::Candidate: return e->term.isZero() ? tr("starts an election") : tr("starts an election for term %1").arg(text::of(e->term));
        case Role::Leader: return e->term.isZero() ? tr("becomes leader of an unknown term") : tr("becomes leader of term %1").arg(text::of(e->term));
        case Role::PreCandidate: return tr("requests pre-votes");
        case Role::Follower: return e->from == Role::Leader ? tr("steps down") : tr("becomes a follower");
        case Role::Learner: return tr("becomes a learner");
        }
    }
    return std::holds_alternative<Stopped>(m_event.body) ? tr("stops") : Text();
}

Story Narrator::tell(const Event& event) const
{
    Story story;
    story.category = categoryOf(event);
    story.weight = weightOf(event);
    story.subject = event.node.isEmpty() ? tr("you") : text::of(event.node);
    Teller teller(*this, event, story);
    story.sentence = teller.withoutReason();
    if (story.sentence.isEmpty())
        story.sentence = visitSealed(teller, event.body);
    if (story.section.isEmpty())
        story.section = text::citation(story.citation);
    return story;
}

} // namespace ui
