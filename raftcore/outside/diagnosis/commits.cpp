// SPDX-License-Identifier: MIT
// Why a leader of another program does not commit an entry, and why a node took a wrong one for committed.
#include "raftcore/outside/diagnosis/cause.h"
#include "raftcore/outside/diagnosis/claimkinds.h"
#include "raftcore/outside/diagnosis/progress.h"
#include "raftcore/outside/diagnosis/stateclaims.h"
#include "raftcore/outside/diagnosis/statehistory.h"

#include <algorithm>

namespace ui::why::observed {

namespace {

enum class Uncommitted : std::uint8_t { NotAnnounced, NeedsAll, NotAdvanced };

// What the leader had counted when it sent this request. The numbers are the report's own, which may be negative.
std::optional<Claim> toldMatchIndexes(const Inquiry& inquiry, const Rpc& request)
{
    constexpr std::string_view key = " match=";
    const StateHistory& history = StateHistory::of(inquiry);
    const ProbedState* state = history.at(request.from, request.sent.n);
    const std::size_t at = state != nullptr ? state->seen->text.find(key) : std::string::npos;
    if (at == std::string::npos || state->term != request.term)
        return std::nullopt;
    std::string numbers = state->seen->text.substr(at + key.size());
    numbers = numbers.substr(0, numbers.find_first_of(" @"));
    std::ranges::replace(numbers, ',', ' ');
    return reads::matchWas({state->seen->at.n}, request.from, history.nameOf(Variable::Match), numbers);
}

Classified<Uncommitted> examineUncommitted(const Inquiry& inquiry)
{
    const Rpc* leadership = inquiry.leadership;
    const std::optional<LogPosition> entry = awaitedEntry(inquiry);
    if (leadership == nullptr || !entry || entry->term != leadership->term)
        return std::nullopt;
    const NodeId leader = leadership->from;
    const Rpcs sent = where(inquiry.requestsOf(leader, leadership->term),
                            [](const Rpc& rpc) { return rpc.kind == Rpc::Kind::Append; });
    const Replicas replicas = replicasOf(inquiry, *leadership, entry->index, inquiry.end);
    if (!replicas.majority || sent.empty()
        || std::ranges::any_of(sent, [&](const Rpc* rpc) { return rpc->commit >= entry->index; }))
        return std::nullopt;
    // Some leaders tell each follower another leaderCommit. Of the last round, the highest counts.
    const auto round = std::min(std::ssize(sent), std::ssize(inquiry.evidence.state.nodes) - 1);
    const Rpc& last = **std::ranges::max_element(sent.rbegin(), sent.rbegin() + round, {}, &Rpc::commit);
    const Period idle{replicas.majority, last.sent};
    if (idle.length() < inquiry.patience(threshold::fewHeartbeats)
        || inquiry.wasStalled(idle.from.t, idle.to.t))
        return std::nullopt;
    Detection detection{
        leader,
        {says::heldBy({idle.from.n, last.sent.n}, entry->index,
                      replicasOf(inquiry, *leadership, entry->index, idle.from).holders),
         says::stillAnnounced({last.sent.n, idle.from.n}, leader, last.commit, idle.length())}};
    if (const Sighting* applied = inquiry.latest(witness::apply, leader, [&](const Sighting& seen) {
            return seen.index == entry->index && seen.at > leadership->sent;
        })) {
        detection.evidence.push_back(toldApply(*applied));
        return {{Uncommitted::NotAnnounced, detection}};
    }
    if (const std::optional<Claim> counted = toldMatchIndexes(inquiry, last))
        detection.evidence.push_back(*counted);
    // It did commit while more nodes answered.
    const bool needsMore = !last.commit.isZero()
        && replicasOf(inquiry, *leadership, last.commit, inquiry.end).holders.size()
            > replicas.holders.size();
    return {{needsMore ? Uncommitted::NeedsAll : Uncommitted::NotAdvanced, detection}};
}

// The entry that was sent with an applied command's index and text, if any was.
const std::pair<const LogPosition, Ledger::SentEntry>* sentEntryOf(const Inquiry& inquiry,
                                                                   const Sighting& applied)
{
    for (const auto& [term, leaders] : inquiry.ledger.leaderships) {
        const auto found = inquiry.ledger.entries.find({term, applied.index});
        if (found != inquiry.ledger.entries.end() && found->second.entry->data == applied.text)
            return &*found;
    }
    return nullptr;
}

// A follower may apply only what a leader has told it to. That is proven by what reached the node, whatever its
// later role is.
Detected detectCommitBeyondLeader(const Inquiry& inquiry)
{
    if (inquiry.ledger.firstUnreadable || !inquiry.evidence.run.knows(raft::trace::Known::Replies))
        return std::nullopt;
    // What each node was told, or may have committed by itself as a leader, in the order in which it learned that.
    std::vector<std::tuple<Mark, NodeId, Index, bool>> news;
    for (const Rpc& rpc : inquiry.ledger.rpcs) {
        if (!rpc.isBallot() && rpc.delivered)
            news.emplace_back(rpc.delivered, rpc.to,
                              rpc.kind == Rpc::Kind::Snapshot ? rpc.last.index : rpc.commit,
                              rpc.kind == Rpc::Kind::Append);
        if (!rpc.isBallot())
            news.emplace_back(rpc.sent, rpc.from, rpc.last.index, false);
    }
    std::ranges::sort(news);
    std::map<NodeId, Index> allowed, told;
    auto next = news.begin();
    const Sighting* found = nullptr;
    Index highest;
    for (const Sighting* applied : inquiry.all(witness::apply)) {
        for (; next != news.end() && std::get<Mark>(*next) < applied->at; ++next) {
            const auto& [at, node, index, isLeaderCommit] = *next;
            allowed[node] = std::max(allowed[node], index);
            told[node] = std::max(told[node], isLeaderCommit ? index : Index());
        }
        const auto* sent = applied->index > allowed[applied->node] ? sentEntryOf(inquiry, *applied) : nullptr;
        const bool isBeyond = sent != nullptr && sent->second.request->from != applied->node
            && applied->detail != witness::invalid;
        // Of the entries that it applied in one go, the last shows how far it went.
        if (found != nullptr && applied->node == found->node
            && (!isBeyond || applied->at.t - found->at.t > threshold::scheduling))
            break;
        if (isBeyond && (found == nullptr || applied->node == found->node)) {
            found = applied;
            highest = told[applied->node];
        }
    }
    if (found == nullptr)
        return std::nullopt;
    Detection detection{found->node,
                        {toldApply(*found), says::highestCommit({found->at.n}, found->node, highest)}};
    detection.text =
        Tr::tr("%1 committed entry %2 as a follower, beyond leaderCommit. Figure 2, AppendEntries rule 5: "
               "commitIndex becomes the smaller of leaderCommit and the index of the last new entry.")
            .arg(text::of(found->node), text::of(found->index));
    // As a leader, such a node announces that commit index, but its code as a leader is not at fault.
    for (const std::string_view code : {"committed-without-majority", "committed-earlier-term"}) {
        const Violation* later = inquiry.firstViolation(code);
        if (later != nullptr && later->at > found->at) {
            detection.explains = later->at.n;
            detection.replaces = true;
        }
    }
    return detection;
}

enum class WrongApply : std::uint8_t {
    ShiftedBySnapshot,
    Misplaced,
    Mislabeled,
    AtOnce,
    WithoutMajority,
    EarlierTerm,
    PreviousNotCompared,
    ConflictKept,
    BeforeCheck,
    BeyondMatch
};

// The command was sent, but for another index.
Classified<WrongApply> examineMisplaced(const Inquiry& inquiry, const Sighting& applied)
{
    const auto& entries = inquiry.ledger.entries;
    const auto other = std::ranges::find_if(
        entries, [&](const auto& each) { return each.second.entry->data == applied.text; });
    if (other == entries.end() || sentEntryOf(inquiry, applied) != nullptr)
        return std::nullopt;
    const Rpc& request = *other->second.request;
    Detection detection{
        applied.node,
        {toldApply(applied),
         says::sentCommand({request.sent.n}, request.from, {applied.text}, other->first.index)}};
    if (const Sighting* snapshot = inquiry.snapshotOf(applied.node, applied.at)) {
        detection.evidence.push_back(toldSnapshot(*snapshot));
        return {{WrongApply::ShiftedBySnapshot, detection}};
    }
    return {{request.from == applied.node ? WrongApply::Mislabeled : WrongApply::Misplaced, detection}};
}

// A majority had the entry, but no entry of the leader's own term. The monitor sees that only if it is announced.
Classified<WrongApply> examineEarlierTerm(const Inquiry& inquiry, const Sighting& applied, const Rpc& led,
                                          const Replicas& replicas)
{
    const Rpcs acknowledged = where(inquiry.requestsOf(led.from, led.term), [&](const Rpc& rpc) {
        return rpc.isAccepted && rpc.returned && rpc.returned < applied.at && rpc.last.index >= applied.index;
    });
    const Rpc& deciding = **std::ranges::find(acknowledged, replicas.majority, &Rpc::returned);
    const bool hasOwnEntry = std::ranges::any_of(acknowledged, [&](const Rpc* rpc) {
        return rpc->last.term >= led.term && replicasOf(inquiry, led, rpc->last.index, applied.at).majority;
    });
    if (hasOwnEntry || deciding.last.term.isZero() || deciding.last.term >= led.term
        || replicas.holders.size() == inquiry.evidence.state.nodes.size()
        || replicas.majority < inquiry.startOf(applied.node, applied.at))
        return std::nullopt;
    return {
        {WrongApply::EarlierTerm,
         {applied.node,
          {says::led({deciding.sent.n}, led.from, led.term),
           says::acknowledged({deciding.answered.n}, deciding.to, deciding.last.index, deciding.last.term),
           toldApply(applied)}}}};
}

// No leader had told the node of that commit, so it decided by itself.
Classified<WrongApply> examineOwnCommit(const Inquiry& inquiry, const Sighting& applied)
{
    // Without a round trip, an entry gets from Start() to applyCh in this time.
    constexpr Duration atOnce = std::chrono::milliseconds(15);
    const Sighting* start = inquiry.latest(witness::start, applied.node, [&](const Sighting& seen) {
        return seen.text == applied.text && seen.index == applied.index;
    });
    const Rpc* led = inquiry.lastRpc(
        [&](const Rpc& rpc) { return rpc.from == applied.node && !rpc.isBallot() && rpc.sent < applied.at; });
    if (led == nullptr)
        return std::nullopt;
    const Replicas replicas = replicasOf(inquiry, *led, applied.index, applied.at);
    if (replicas.majority)
        return examineEarlierTerm(inquiry, applied, *led, replicas);
    const bool isAtOnce =
        replicas.holders.size() == 1 && start != nullptr && applied.at.t - start->at.t < atOnce;
    return {
        {isAtOnce ? WrongApply::AtOnce : WrongApply::WithoutMajority,
         {applied.node,
          {toldApply(applied), says::heldBy({applied.at.n, led->sent.n}, applied.index, replicas.holders)}}}};
}

// The command that a request carries for an index.
std::string commandIn(const Inquiry& inquiry, const Rpc& rpc, Index index)
{
    const auto packet = inquiry.evidence.as<raft::trace::PacketSent>(rpc.sent.n);
    const auto* request = packet ? std::get_if<raft::AppendEntries>(&packet->msg) : nullptr;
    return request != nullptr ? request->entries[distance(rpc.previous.index, index) - 1]->data
                              : std::string();
}

// Whether the leader that sent this request has another command at the applied index.
bool disagrees(const Inquiry& inquiry, const Rpc& request, const Sighting& applied)
{
    const Rpcs carrying = where(inquiry.requestsOf(request.from, request.term),
                                [&](const Rpc& rpc) { return rpc.carries(applied.index); });
    if (!carrying.empty())
        return commandIn(inquiry, *carrying.front(), applied.index) != applied.text;
    const Sighting* own = inquiry.latest(witness::apply, request.from,
                                         [&](const Sighting& seen) { return seen.index == applied.index; });
    return own != nullptr && own->text != applied.text;
}

// What made this node believe that this entry was committed?
Classified<WrongApply> examineApply(const Inquiry& inquiry, const Sighting& applied)
{
    if (auto misplaced = examineMisplaced(inquiry, applied))
        return misplaced;
    if (inquiry.ledger.hasDeliveredUnreadable)
        return std::nullopt;
    Rpcs told = inquiry.rpcsWhere([&](const Rpc& rpc) {
        return rpc.kind == Rpc::Kind::Append && rpc.to == applied.node && rpc.delivered
            && rpc.delivered < applied.at && rpc.delivered > inquiry.startOf(applied.node, applied.at)
            && rpc.commit >= applied.index && rpc.replyTerm <= rpc.term;
    });
    if (told.empty())
        return examineOwnCommit(inquiry, applied);
    std::ranges::sort(told, {}, &Rpc::delivered);
    if (!disagrees(inquiry, *told.back(), applied))
        return std::nullopt;
    const auto tell = [&](WrongApply kind, std::vector<Claim> evidence) {
        evidence.push_back(toldApply(applied));
        return Classified<WrongApply>({kind, {applied.node, std::move(evidence)}});
    };
    const Rpc* replacement = inquiry.lastRpc([&](const Rpc& rpc) {
        return rpc.to == applied.node && rpc.term == told.back()->term && rpc.carries(applied.index)
            && rpc.isAccepted && rpc.delivered < applied.at;
    });
    const auto accepted =
        std::find_if(told.rbegin(), told.rend(), [](const Rpc* rpc) { return rpc->isAccepted; });
    if (replacement != nullptr)
        return tell(WrongApply::ConflictKept,
                    {says::sentCommand({replacement->sent.n}, replacement->from,
                                       {commandIn(inquiry, *replacement, applied.index)}, applied.index),
                     says::acknowledged({replacement->answered.n}, applied.node, replacement->last.index,
                                        replacement->last.term)});
    if (accepted == told.rend()) {
        const Rpc& request = *told.back();
        std::vector<Claim> evidence{says::gotCommit({request.delivered.n}, applied.node, request.commit)};
        if (request.isBare()) { // it confirmed nothing, whatever the reply says
            evidence.push_back(toldPrevious(request));
            return tell(WrongApply::BeyondMatch, evidence);
        }
        if (request.isRejected())
            evidence.push_back(says::rejected({request.answered.n}, applied.node, request.previous.index));
        return tell(WrongApply::BeforeCheck, evidence);
    }
    const Rpc& request = **accepted;
    const Claim acceptance =
        says::acceptedUpTo({request.answered.n}, applied.node, request.commit, request.last.index);
    if (request.last.index < applied.index)
        return tell(WrongApply::BeyondMatch, {acceptance});
    // By Log Matching, it would have the leader's entry if this request or an earlier one had been checked.
    return tell(WrongApply::PreviousNotCompared, {toldPrevious(request), acceptance});
}

// The applies that the monitor or the tester objected to, the later one first.
Classified<WrongApply> examineWrongApply(const Inquiry& inquiry)
{
    const Violation* violation = inquiry.firstViolation("applied-different-commands");
    const Complaint::Kind kind = inquiry.complaint.kind;
    const Sighting* last = inquiry.latest(witness::apply);
    if (violation == nullptr)
        return last != nullptr
                && (kind == Complaint::CommitWithoutMajority || kind == Complaint::DifferentCommands)
            ? examineApply(inquiry, *last)
            : std::nullopt;
    for (auto n = violation->events.rbegin(); n != violation->events.rend(); ++n) {
        const Sighting* applied =
            inquiry.latest(witness::apply, {}, [&](const Sighting& seen) { return seen.at.n == *n; });
        if (auto found = applied != nullptr ? examineApply(inquiry, *applied) : std::nullopt) {
            found->second.explains = violation->at.n;
            return found;
        }
    }
    return std::nullopt;
}

} // namespace

Causes commitCauses()
{
    using raft::Rule;
    using raft::cite::paper;
    const auto wrong = [](WrongApply kind) { return when(kind, examineWrongApply); };
    return {
        {"committed-beyond-leadercommit", Step::Proven, wrongCommand | Complaints{Complaint::Panic},
         detectCommitBeyondLeader, nullptr, paper("5.3"), Rule::CommitWithinMatch, "16-commit-within-match"},
        {"leadercommit-not-sent",
         Step::Commit,
         noProgress,
         when(Uncommitted::NotAnnounced, examineUncommitted),
         RAFT_TRANSLATE_NOOP(
             "ui::why", "leaderCommit is not set to the leader's commitIndex (Figure 2, AppendEntries)."),
         paper("5.3"),
         {},
         "03-replicate-commit-apply"},
        {"commit-needs-too-many", Step::Commit, noProgress, when(Uncommitted::NeedsAll, examineUncommitted),
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "the leader needs more than a majority to commit. It must count itself (Figure 2, Leaders)."),
         paper("5.3"), Rule::StrictMajority, "06-quorum-lost"},
        {"commit-not-advanced",
         Step::Commit,
         noProgress,
         when(Uncommitted::NotAdvanced, examineUncommitted),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the leader does not update matchIndex, or does not advance commitIndex from it "
                             "(Figure 2, Leaders)."),
         paper("5.3"),
         {},
         "03-replicate-commit-apply"},
        {"snapshot-off-by-one", Step::Apply, anyVerdict, wrong(WrongApply::ShiftedBySnapshot)},
        {"entries-misplaced", Step::Apply, anyVerdict, wrong(WrongApply::Misplaced),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the follower does not append exactly the entries that it lacks, each at its "
                             "index after prevLogIndex (Figure 2, AppendEntries rule 4)."),
         paper("5.3"), Rule::TruncateOnConflictOnly, "14-reordered-append-entries"},
        {"apply-index-off", Step::Apply, anyVerdict, wrong(WrongApply::Mislabeled)},
        {"applies-before-commit",
         Step::Commit,
         anyVerdict,
         wrong(WrongApply::AtOnce),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "Start() applies or commits the entry at once. It must wait for a majority "
                             "(Figure 2, Leaders)."),
         paper("5.3"),
         {},
         "03-replicate-commit-apply"},
        {"applies-without-majority", Step::Commit, anyVerdict, wrong(WrongApply::WithoutMajority),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the leader miscounts replicas, or sets matchIndex beyond what a reply "
                             "confirmed (Figure 2, Leaders)."),
         paper("5.3"), Rule::AnswerWhatWasAsked, "15-what-was-asked"},
        {"commits-earlier-term", Step::Commit, anyVerdict, wrong(WrongApply::EarlierTerm),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the leader commits an entry of an earlier term by counting replicas. Commit N "
                             "only if log[N].term is the current term (Figure 2, Leaders)."),
         paper("5.4.2"), Rule::CommitOwnTermOnly, "09-figure-8"},
        {"prevlogterm-not-compared", Step::Replication, anyVerdict, wrong(WrongApply::PreviousNotCompared)},
        {"conflict-not-deleted", Step::Replication, anyVerdict, wrong(WrongApply::ConflictKept),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the follower keeps an entry that conflicts with a new one. Check the last "
                             "entry of its log too (Figure 2, AppendEntries rule 3)."),
         paper("5.3"), Rule::TruncateOnConflictOnly, "07-figure-7"},
        {"commits-before-check", Step::Commit, anyVerdict, wrong(WrongApply::BeforeCheck),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the follower uses leaderCommit before it has checked and updated its log "
                             "(Figure 2, AppendEntries)."),
         paper("5.3"), Rule::CommitWithinMatch, "16-commit-within-match"},
        {"commits-beyond-match", Step::Commit, anyVerdict, wrong(WrongApply::BeyondMatch),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the follower commits beyond the last new entry of the request (Figure 2, "
                             "AppendEntries rule 5)."),
         paper("5.3"), Rule::CommitWithinMatch, "16-commit-within-match"},
    };
}

} // namespace ui::why::observed
