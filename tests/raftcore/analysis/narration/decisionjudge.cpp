// SPDX-License-Identifier: MIT
#include "tests/raftcore/analysis/narration/decisionjudge.h"

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/narration/rules.h"

#include <QRegularExpression>

namespace decisionjudge {

using namespace raft;

namespace {

// A step, and the values that a pattern found in the words about it.
struct Claim : std::reference_wrapper<const Step> {
    QRegularExpressionMatch match;

    const Step* operator->() const { return &get(); }
    [[nodiscard]] Index index(int group = 1) const { return Index(match.captured(group).toULongLong()); }
    [[nodiscard]] Term term(int group = 1) const { return Term(match.captured(group).toULongLong()); }
    [[nodiscard]] NodeId node(int group = 1) const { return NodeId(match.captured(group).toStdString()); }
    [[nodiscard]] std::multiset<NodeId> nodes(int group = 1) const
    {
        std::multiset<NodeId> all;
        for (const auto& each :
             QRegularExpression(QStringLiteral("S\\d+")).globalMatch(match.captured(group)))
            all.emplace(each.captured().toStdString());
        return all;
    }
    [[nodiscard]] const Log& log() const { return get().before.log; }
    template <class Kind>
    [[nodiscard]] const Kind& message() const
    {
        return std::get<Kind>(*get().message);
    }
    template <class Effect>
    [[nodiscard]] const Effect* effect() const
    {
        for (const trace::EventBody& each : get().effects) {
            if (const auto* found = std::get_if<Effect>(&each))
                return found;
        }
        return nullptr;
    }
    [[nodiscard]] bool sends(MessageKind kind) const
    {
        return std::ranges::any_of(get().effects, [kind](const trace::EventBody& each) {
            const auto* sent = std::get_if<trace::PacketSent>(&each);
            return sent != nullptr && kindOf(sent->msg) == kind;
        });
    }
    [[nodiscard]] bool commitsTo(Index to) const
    {
        return std::ranges::any_of(get().effects, [to](const trace::EventBody& each) {
            const auto* commit = std::get_if<CommitAdvanced>(&each);
            return commit != nullptr && commit->to == to;
        });
    }
    [[nodiscard]] bool votes(bool isGranted) const
    {
        const auto* vote = effect<VoteDecided>();
        return vote != nullptr && vote->granted == isGranted
            && vote->pre == match.captured().contains(u"pre-");
    }
    [[nodiscard]] bool keepsLog() const
    {
        return effect<EntryAppended>() == nullptr && effect<LogTruncated>() == nullptr
            && get().after.commitIndex == get().before.commitIndex;
    }
    [[nodiscard]] bool accepts() const
    {
        return effect<MessageIgnored>() == nullptr && !sends(MessageKind::EntriesRejected);
    }
    [[nodiscard]] Index endOfRequest() const
    {
        return message<AppendEntries>().prevLogIndex + message<AppendEntries>().entries.size();
    }
    [[nodiscard]] Term newTermAt(Index at) const
    {
        const auto& request = message<AppendEntries>();
        return request.entries.at(distance(request.prevLogIndex, at) - 1)->term;
    }
    // The first index at which the log lacks the request's entry.
    [[nodiscard]] Index firstNew() const
    {
        Index at = message<AppendEntries>().prevLogIndex.next();
        while (at <= endOfRequest() && log().termAt(at) == newTermAt(at))
            at = at.next();
        return at;
    }
    [[nodiscard]] Index storedOn(const NodeId& id) const
    {
        const trace::NodeState& leader = get().after;
        if (id == leader.id)
            return get().rules.isOn(Rule::OwnDiskCounts) ? leader.durableIndex : log().lastIndex();
        return progressOf(leader, id).match;
    }
    static trace::ProgressView progressOf(const trace::NodeState& leader, const NodeId& peer)
    {
        const auto found = std::ranges::find(leader.progress, peer, &trace::ProgressView::peer);
        return found != leader.progress.end() ? *found : trace::ProgressView();
    }
    [[nodiscard]] bool isMajority(const std::multiset<NodeId>& some) const
    {
        const auto isMajorityOf = [&some](const std::vector<NodeId>& voters) {
            return std::cmp_greater(
                2 * std::ranges::count_if(voters, [&](const NodeId& id) { return some.contains(id); }),
                voters.size());
        };
        const Configuration& members = get().before.configuration;
        return isMajorityOf(members.voters) && (!members.isJoint() || isMajorityOf(members.outgoing));
    }
};

using Test = bool (*)(const Claim&);
using C = const Claim&;

struct Pattern {
    Pattern(const char* words, Test test, char letter = ' ', Test passing = nullptr)
        : regex(QStringLiteral("^(?:%1)(?:, |$)").arg(QString::fromUtf8(words)))
        , isTrue(test)
        , kind(QLatin1Char(letter))
        , passes(passing)
    { }

    QRegularExpression regex;
    Test isTrue;
    QChar kind;  // of the check that begins with this fact, as orderOf() names it
    Test passes; // whether Figure 2 goes on after that check
};

bool termPasses(C c)
{
    const Term own = c->before.currentTerm;
    const MessageKind kind = kindOf(*c->message);
    return kind == MessageKind::PreVote        ? c.term() > own
        : kind == MessageKind::PreVoteAccepted ? c.term() == own.next()
                                               : c.term() >= own;
}

bool rolePasses(C c)
{
    if (!c->message)
        return c->before.role != Role::Leader;
    const MessageKind kind = kindOf(*c->message);
    if (kind == MessageKind::PreVoteAccepted || kind == MessageKind::PreVoteRejected)
        return c->before.role == Role::PreCandidate;
    const bool isVote = kind == MessageKind::VoteAccepted || kind == MessageKind::VoteRejected;
    return c->before.role == (isVote ? Role::Candidate : Role::Leader);
}

std::optional<NodeId> voteInTermOfRequest(C c)
{
    return termOf(*c->message) > c->before.currentTerm ? std::nullopt : c->before.votedFor;
}

bool hasNoOtherLeader(C c)
{
    const auto& contact = c->leaderContact;
    const Duration least = c->minElectionTimeout / 2; // The node's clock may run fast.
    return c->before.role != Role::Leader
        && (!contact || contact->first == c->from || c->input.t - contact->second >= least);
}

bool isStoredOn(C c)
{
    const std::multiset<NodeId> named = c.nodes(2);
    return std::ranges::all_of(c->before.configuration.members(), [&](const NodeId& id) {
        return named.contains(id) == (c.storedOn(id) >= c.index());
    });
}

bool hasVotesOf(C c)
{
    const std::multiset<NodeId> named = c.nodes();
    return named == c->granted && (!c.isMajority(named) || c.effect<RoleChanged>() != nullptr);
}

bool hasHeardFrom(C c)
{
    const Time since = c->before.quorumTimer.value_or(trace::ArmedTimer()).setAt;
    return std::ranges::all_of(c->replied, [&](const auto& each) {
        return c.nodes().contains(each.first) == (each.second >= since);
    });
}

// clang-format off
const std::vector<Pattern>& facts()
{
    static const std::vector<Pattern> all{
        {R"(term is (\d+))", [](C c) { return c.term() == termOf(*c->message); }, 'T', termPasses},
        {R"(currentTerm is (\d+))", [](C c) { return c.term() == c->before.currentTerm; }, 'U'},
        {R"(its role is (\S+))",
         [](C c) { return c.match.captured(1) == QString(ui::Narrator::role(c->before.role)); }, 'R', rolePasses},
        {"it knows of no other active leader", hasNoOtherLeader, 'L'},
        {"votedFor is empty", [](C c) { return !voteInTermOfRequest(c); }, 'V', [](C) { return true; }},
        {R"(votedFor is (S\d+))", [](C c) { return voteInTermOfRequest(c) == c.node(); }, 'V',
         [](C c) { return c.node() == c->from; }},
        {R"(the candidate's log ends at index (\d+) in term (\d+), its own at index (\d+) in term (\d+))",
         [](C c) {
             const auto& request = c.message<RequestVote>();
             return c.index(1) == request.lastLogIndex && c.term(2) == request.lastLogTerm
                 && c.index(3) == c.log().lastIndex() && c.term(4) == c.log().lastTerm();
         }, 'G', [](C c) { return std::pair(c.term(2), c.index(1)) >= std::pair(c.term(4), c.index(3)); }},
        {"the (?:pre-)?votes of (.*) are not enough", hasVotesOf, 'W'},
        {"prevLogIndex is 0$", [](C c) { return c.message<AppendEntries>().prevLogIndex.isZero(); }, 'P'},
        {R"(log\[(\d+)\].term is (\d+), prevLogTerm is (\d+))",
         [](C c) {
             const auto& request = c.message<AppendEntries>();
             return c.index() == request.prevLogIndex && c.log().termAt(c.index()) == c.term(2)
                 && c.term(3) == request.prevLogTerm;
         }, 'P', [](C c) { return c.term(2) == c.term(3); }},
        {R"(prevLogIndex is (\d+), the log ends at index (\d+))",
         [](C c) { return c.index() == c.message<AppendEntries>().prevLogIndex && c.index(2) == c.log().lastIndex(); },
         'P', [](C c) { return c.index(1) <= c.index(2); }},
        {R"(prevLogIndex is (\d+), commitIndex is (\d+))",
         [](C c) {
             return c.index() == c.message<AppendEntries>().prevLogIndex && c.index(2) == c->before.commitIndex
                 && c.index(1) < c.index(2);
         }, 'P'},
        {R"(log\[(\d+)\].term is (\d+), the new entry's term is (\d+))",
         [](C c) {
             return c.index() == c.firstNew() && c.log().termAt(c.index()) == c.term(2)
                 && c.newTermAt(c.index()) == c.term(3);
         }, 'N'},
        {"no entry conflicts with a new one",
         [](C c) { return c.firstNew() > std::min(c.endOfRequest(), c.log().lastIndex()); }, 'N'},
        {"the request has no new entries", [](C c) { return c.firstNew() > c.endOfRequest(); }, 'E'},
        {R"(entr(?:y|ies) (\d+)(?: to (\d+))? (?:is|are) not in the log)",
         [](C c) {
             const auto* cut = c.effect<LogTruncated>();
             return c.index() == (cut != nullptr ? cut->from : c.firstNew())
                 && std::max(c.index(1), c.index(2)) == c.endOfRequest();
         }, 'E'},
        {R"(leaderCommit is (\d+))", [](C c) { return c.index() == c.message<AppendEntries>().leaderCommit; }, 'C'},
        {R"(commitIndex is (\d+))", [](C c) { return c.index() == c->before.commitIndex; }},
        {R"(the request ends at index (\d+))", [](C c) { return c.index() == c.endOfRequest(); }},
        {R"(lastIncludedIndex is (\d+))",
         [](C c) { return c.index() == c.message<InstallSnapshot>().lastIncludedIndex; }, 'I'},
        {R"(the log ends at index (\d+))", [](C c) { return c.index() == c.log().lastIndex(); }},
        {R"(log\[(\d+)\].term is (\d+), lastIncludedTerm is (\d+))",
         [](C c) {
             const auto& chunk = c.message<InstallSnapshot>();
             return c.index() == chunk.lastIncludedIndex && c.log().termAt(c.index()) == c.term(2)
                 && c.term(3) == chunk.lastIncludedTerm;
         }, 'I'},
        {"all chunks have arrived", [](C c) { return c.effect<SnapshotNoted>() != nullptr; }, 'K'},
        {"chunks are still missing", [](C c) { return !c.sends(MessageKind::EntriesAccepted); }, 'K'},
        {R"(the reply confirms index (\d+), matchIndex\[(\w+)\] is (\d+))",
         [](C c) {
             return c.index() == c.message<EntriesAccepted>().matchIndex && c.node(2) == c->from
                 && c.index(3) == Claim::progressOf(c->before, c->from).match;
         }, 'M'},
        {R"(entry (\d+) is stored on (.*), which is a majority)",
         [](C c) { return isStoredOn(c) && c.isMajority(c.nodes(2)); }, 'Q'},
        {R"(entry (\d+) is known to be on (.*), which is no majority of the voters)",
         [](C c) { return isStoredOn(c) && !c.isMajority(c.nodes(2)) && c.index() > c->before.commitIndex; }, 'Q'},
        {R"(even the first uncommitted entry, (\d+), is known to be only on (.*), which is no majority)",
         [](C c) { return isStoredOn(c) && !c.isMajority(c.nodes(2)) && c.index() == c->before.commitIndex.next(); }, 'Q'},
        {R"(log\[(\d+)\].term is (\d+), currentTerm is (\d+))",
         [](C c) { return c.log().termAt(c.index()) == c.term(2) && c.term(3) == c->before.currentTerm; }, 'O',
         [](C c) { return c.term(2) == c.term(3); }},
        {R"(the reply rejects prevLogIndex (\d+))",
         [](C c) { return c.index() == c.message<EntriesRejected>().prevLogIndex; }, 'B'},
        {"the reply confirms (.*) of the snapshot",
         [](C c) { return c.match.captured(1) == QString(ui::text::bytes(c.message<SnapshotReceived>().offset)); }, 'S'},
        {"since it set the timer, it has heard from (.*)", hasHeardFrom, 'H'},
    };
    return all;
}

const std::vector<Pattern>& outcomes()
{
    static const std::vector<Pattern> all{
        {"go on", [](C) { return true; }},
        {"adopt the term", [](C c) { return c->after.currentTerm == termOf(*c->message); }},
        {"adopt the term and step down",
         [](C c) { return c->after.currentTerm == termOf(*c->message) && c->after.role != c->before.role; }},
        {"ignore the message",
         [](C c) { return c.effect<MessageIgnored>() != nullptr && c.keepsLog() && !c.sends(MessageKind::EntriesRejected); }},
        {"deny the vote", [](C c) { return c.votes(false) && !c.sends(MessageKind::VoteAccepted); }},
        {"grant the vote", [](C c) { return c.votes(true) && c->after.votedFor == c->from; }},
        {"deny the pre-vote", [](C c) { return c.votes(false) && !c.sends(MessageKind::PreVoteAccepted); }},
        {"grant the pre-vote", [](C c) { return c.sends(MessageKind::PreVoteAccepted); }},
        {"wait", [](C c) { return c->after.commitIndex == c->before.commitIndex && c->after.role != Role::Leader
                                 ? c.keepsLog() : c->before.role == Role::Leader && c.effect<CommitAdvanced>() == nullptr; }},
        {"become leader", [](C c) { return c->after.role == Role::Leader; }},
        {"become a follower", [](C c) { return c->after.role == Role::Follower || c->after.role == Role::Learner; }},
        {"remain leader", [](C c) { return c->after.role == Role::Leader; }},
        {R"(start an election in term (\d+))",
         [](C c) { return c->after.role == Role::Candidate && c->after.currentTerm == c.term(); }},
        {R"(ask for pre-votes for term (\d+))",
         [](C c) { return c.votes(true) && c.effect<VoteDecided>()->term == c.term(); }},
        {"ask the voters that have not replied",
         [](C c) { return c.sends(MessageKind::RequestVote) || c.sends(MessageKind::PreVote); }},
        {"send heartbeats",
         [](C c) { return c.effect<trace::PacketSent>() != nullptr || c->before.configuration.members().size() == 1; }},
        {"reject", [](C c) { return c.effect<MessageIgnored>() != nullptr && c.keepsLog() && !c.sends(MessageKind::EntriesAccepted); }},
        {"accept without a change, because the request begins among the committed entries",
         [](C c) {
             const auto& request = c.message<AppendEntries>();
             return c.accepts() && c.keepsLog() && c.log().termAt(request.prevLogIndex).value_or(request.prevLogTerm) == request.prevLogTerm;
         }},
        {"keep the committed entry and accept, although they differ; a follower of Figure 2 would overwrite it",
         [](C c) { return c.accepts() && c.keepsLog(); }},
        {"accept", [](C c) { return c.accepts() && c->after.commitIndex == c->before.commitIndex; }},
        {R"(set commitIndex to (\d+) and accept)", [](C c) { return c.accepts() && c->after.commitIndex == c.index(); }},
        {R"(delete the entries from index (\d+) on)",
         [](C c) { return c.effect<LogTruncated>() != nullptr && c.effect<LogTruncated>()->from == c.index(); }},
        {"append (?:it|them)", [](C c) { return c->after.log.lastIndex() == c.endOfRequest(); }},
        {"replace the log with the snapshot",
         [](C c) { return c->after.log.baseIndex() == c.message<InstallSnapshot>().lastIncludedIndex; }},
        {R"((?:set|leave) matchIndex\[(\w+)\] (?:to|at) (\d+))",
         [](C c) {
             const auto* change = c.effect<ProgressChanged>(); // The commit may remove the follower, or the leader.
             return c.index(2) == (change != nullptr && change->peer == c.node() ? change->match : Claim::progressOf(c->before, c.node()).match);
         }},
        {R"(set commitIndex to (\d+))", [](C c) { return c.commitsTo(c.index()); }},
        {"do not commit", [](C c) { return c->after.commitIndex == c->before.commitIndex; }},
        {R"(set nextIndex\[(\w+)\] to (\d+) and retry)",
         [](C c) { return c.effect<ProgressChanged>()->next == c.index(2) && c.effect<trace::PacketSent>() != nullptr; }},
        {"wait until the follower has it on disk", [](C c) { return !c.sends(MessageKind::InstallSnapshot); }},
        {"continue the transfer",
         [](C c) { // The trace has no progress of a node that is leaving.
             return Claim::progressOf(c->after, c->from).state == ProgressState::Snapshot
                 || !c->after.configuration.isMember(c->from);
         }},
    };
    return all;
}
// clang-format on

// The checks of the step's handler, by the letters of facts(). X is a reason that the core recorded.
QString orderOf(const Step& step)
{
    if (const auto* fired = std::get_if<trace::TimerFired>(&step.input.body))
        return fired->timer == Timer::Election ? "RUX?" : fired->timer == Timer::Quorum ? "X|H" : "R";
    if (!step.message)
        return "(XO)+";
    const std::map<MessageKind, QString> orders{{MessageKind::RequestVote, "T(X|L?VG?)?"},
                                                {MessageKind::PreVote, "LTG?"},
                                                {MessageKind::VoteAccepted, "T(R[XW]?)?"},
                                                {MessageKind::VoteRejected, "T(R[XW]?)?"},
                                                {MessageKind::PreVoteAccepted, "R(T[XW]?)?"},
                                                {MessageKind::PreVoteRejected, "T?(R[XW]?)?"},
                                                {MessageKind::AppendEntries, "T(X|R?(N|P([NP]EC)?))?"},
                                                {MessageKind::Heartbeat, "T(X|R?P(EC)?)?"},
                                                {MessageKind::EntriesAccepted, "T(R(X|M((XO)+|QO?)?)?)?"},
                                                {MessageKind::EntriesRejected, "T(R[XB]?)?"},
                                                {MessageKind::InstallSnapshot, "T(X|R?I(I[KX]?)?)?"},
                                                {MessageKind::SnapshotReceived, "T(R[XS]?)?"},
                                                {MessageKind::TimeoutNow, "TX?"}};
    return "X|" + orders.at(kindOf(*step.message));
}

bool isTurnedOff(const QString& title, const Step& step)
{
    return std::ranges::any_of(allRules(), [&](const RuleInfo& each) {
        return !step.rules.isOn(each.rule) && QString(ui::rules::title(each.rule)) == title;
    });
}

// What the node did that no check has told.
QString untold(const QString& outcomes, const Step& step)
{
    if (step.after.currentTerm != step.before.currentTerm && !outcomes.contains(u"term"))
        return "the new term";
    if (step.after.commitIndex != step.before.commitIndex
        && !outcomes.contains(QStringLiteral("commitIndex to %1").arg(step.after.commitIndex.value()))
        && !outcomes.contains(u"replace"))
        return "the commit";
    const Claim claim{step, {}};
    if (claim.effect<LogTruncated>() != nullptr && !outcomes.contains(u"delete"))
        return "the truncation";
    const bool wins = step.after.role == Role::Leader && step.before.role != Role::Leader;
    return wins && !outcomes.contains(u"become leader") && step.message ? "the win" : "";
}

// Keeps what a node has heard in earlier steps.
void remember(Step& step)
{
    const Claim claim{step, {}};
    if (const auto* vote = claim.effect<VoteDecided>();
        vote != nullptr && vote->candidate == step.before.id) {
        step.granted = {step.before.id};
        step.leaderContact.reset();
    } else if (step.message) {
        const MessageKind kind = kindOf(*step.message);
        const bool isCurrent = termOf(*step.message) == step.after.currentTerm;
        if ((kind == MessageKind::VoteAccepted || kind == MessageKind::PreVoteAccepted)
            && claim.effect<MessageIgnored>() == nullptr)
            step.granted.insert(step.from);
        if (isCurrent
            && (kind == MessageKind::EntriesAccepted || kind == MessageKind::EntriesRejected
                || kind == MessageKind::SnapshotReceived))
            step.replied[step.from] = step.input.t;
        if (isCurrent && step.after.leader == step.from
            && (kind == MessageKind::AppendEntries || kind == MessageKind::Heartbeat))
            step.leaderContact = {step.from, step.input.t};
    }
}

} // namespace

void forEachStep(const trace::TraceStore& run, const std::function<bool(const Step&)>& visit)
{
    using namespace trace;
    ClusterState state(run.header());
    std::map<NodeId, Step> steps;
    Step* open = nullptr;
    run.forEach(1, run.size(), [&](const Event& event) {
        const bool isInput = holdsAny<PacketDelivered, TimerFired, WriteDurable>(event.body);
        if (open != nullptr
            && (isInput || event.t != open->input.t
                || holdsAny<CommandGiven, Requested, AdminGiven, Stopped>(event.body))) {
            open->after = *state.node(open->before.id);
            remember(*open);
            if (!visit(*std::exchange(open, nullptr)))
                return false;
        }
        if (holdsAny<Stopped, AdminGiven>(event.body))
            steps[event.node].leaderContact.reset();
        if (isInput) {
            open = &steps[event.node];
            const auto* delivered = std::get_if<PacketDelivered>(&event.body);
            open->input = event;
            open->message = delivered != nullptr ? state.inFlight.at(delivered->id).msg : nullptr;
            open->from = delivered != nullptr ? delivered->from : NodeId();
            open->rules = state.rulesOf(event.node);
            open->minElectionTimeout = state.tuningOf(event.node).electionTimeoutMin;
            open->before = *state.node(event.node);
            open->effects.clear();
        } else if (open != nullptr && event.node == open->before.id) {
            open->effects.push_back(event.body);
        }
        state.apply(event);
        return true;
    });
}

QString Judge::objectionToFacts(QString words, const Step& step, QChar& kind, std::optional<bool>& passes)
{
    if (step.before.configuration.isJoint())
        words.remove(QStringLiteral(", and the old voters have a majority too"));
    const auto isRecorded = [&words](const trace::EventBody& effect) {
        return ui::reasons::whyOf(effect) != nullptr && QString(ui::reasons::of(effect).clause) == words;
    };
    if (std::ranges::any_of(step.effects, isRecorded)) {
        kind = u'X';
        return {};
    }
    while (!words.isEmpty()) {
        const auto fact = std::ranges::find_if(
            facts(), [&](const Pattern& each) { return each.regex.match(words).hasMatch(); });
        if (fact == facts().end())
            return "cannot read: " + words;
        const Claim claim{step, fact->regex.match(words)};
        if (!fact->isTrue(claim))
            return "false: " + claim.match.captured();
        if (kind.isNull()) {
            kind = fact->kind;
            passes = fact->passes != nullptr ? std::optional(fact->passes(claim)) : std::nullopt;
        }
        m_met.insert(fact->regex.pattern());
        words.remove(0, claim.match.capturedLength());
    }
    return {};
}

QString Judge::objectionTo(const std::vector<ui::decision::Check>& checks, const Step& step)
{
    using ui::decision::Mark;
    // log[4].term is 2, prevLogTerm is 3: go on (“Consistency check” is off)
    static const QRegularExpression parts(QStringLiteral("^(.*): ([^:(]*?)(?: \\(“(.*)” is off\\))?$"));
    QString kinds;
    QString told;
    for (const ui::decision::Check& check : checks) {
        const QRegularExpressionMatch words = parts.match(QString(check.words));
        const QString outcome = words.captured(2);
        QChar kind;
        std::optional<bool> passes;
        if (QString objection = objectionToFacts(words.captured(1), step, kind, passes); !objection.isEmpty())
            return objection;
        const auto known = std::ranges::find_if(
            outcomes(), [&](const Pattern& each) { return each.regex.match(outcome).hasMatch(); });
        if (known == outcomes().end() || !known->isTrue({step, known->regex.match(outcome)}))
            return "the node did not " + outcome;
        m_met.insert(known->regex.pattern());
        const bool isOff = words.hasCaptured(3);
        if (isOff && !isTurnedOff(words.captured(3), step))
            return "the rule is on";
        const bool isAboutRole = kind == u'R' && check.mark == Mark::Acted;
        const bool admitsDeviation = outcome.contains(u"Figure 2 would");
        if (admitsDeviation && passes == true)
            return "the entries do not differ";
        if (passes && !isOff && !isAboutRole && !admitsDeviation && *passes != (check.mark != Mark::Refused))
            return "Figure 2 does not " + outcome;
        const bool isLast = &check == &checks.back();
        if ((check.mark == Mark::Passed) != (outcome == u"go on")
            || check.mark == (isLast ? Mark::Passed : Mark::Refused))
            return "wrong mark: " + outcome;
        kinds += kind;
        told += outcome + u'\n';
    }
    if (!QRegularExpression(QRegularExpression::anchoredPattern(orderOf(step))).match(kinds).hasMatch())
        return "wrong order: " + kinds;
    const QString missing = untold(told, step);
    return missing.isEmpty() ? QString() : "no check tells " + missing;
}

QStringList Judge::unmetCases() const
{
    QStringList unmet;
    for (const auto* patterns : {&facts(), &outcomes()}) {
        for (const Pattern& each : *patterns) {
            if (!m_met.contains(each.regex.pattern()))
                unmet << each.regex.pattern();
        }
    }
    return unmet;
}

} // namespace decisionjudge
