// SPDX-License-Identifier: MIT
// The logs of Raft libraries whose lines name their writer: etcd's (also in CockroachDB), raft-rs (TiKV), dragonboat,
// and that of NATS. Each is a table of regular expressions, whose named groups mean the same in all of them:
//
//     node, term           the writer and its term
//     peer                 the other node
//     role, leader         the writer's new role, or the leader that it has heard of
//     leads                the writer has led until this line
//     pre                  the line is about a pre-vote
//     no                   the peer has denied its vote
//     asked                the term of the peer's vote request
//     higher, asks         the term of the peer's message, and that this message is a vote request
//     ownTerm, ownIndex    the writer's last entry
//     lastTerm, lastIndex  the candidate's last entry
//     voted, hasLeader     other reasons for a denial
#include "app/addons/import/phrases.h"

namespace raft::trace::logs {

namespace {

struct Library {
    std::string_view name;
    std::vector<std::string_view>
        hints;                 // Every line of interest has one. They spare the others the expressions.
    QRegularExpression mark;   // No other program prints such a line.
    QRegularExpression writer; // It matches every line of the library, and has the groups that they share.
    QRegularExpression group;
    std::vector<Phrase> phrases;

    bool mayHaveWritten(const Line& line) const
    {
        return std::ranges::any_of(hints, [&line](std::string_view hint) { return mentions(line, hint); });
    }
};

// "[logterm: 5, index: 420, vote: 0] " and " [logterm: 5, index: 400]"
constexpr const char* ownLog =
    R"((?:\[log_?term: (?<ownTerm>\d+), index: ?(?<ownIndex>\d+)(?:, vote: ?(?<voted>\w+))?\] |\[[^\]]*\] )?)";
constexpr const char* candidatesLog =
    R"((?: \[log_?term: (?<lastTerm>\d+), index: ?(?<lastIndex>\d+)\]| \[[^\]]*\])?)";
// "[group 7]", "region_id=7", or CockroachDB's "[n1,s1,r7/2:/Table/5]"
constexpr const char* numberedGroup =
    R"re((?|\b(?:group|shard|region|range)(?:[-_]?[iI][dD])?"?[:= ] ?"?(\d+)|[\[,]r(\d+)/[\d?]))re";

// "8a0d [logterm: 5, index: 420, vote: 0] rejected MsgVote from a878 [logterm: 5, index: 400] at term 7"
Library etcd()
{
    const std::string node = R"((?<![\w.:-])(?<node>[\da-f]{1,16}) )";
    const std::string vote = "(?:Msg(?:Request)?(?<pre>Pre)?Vote|vote)";
    const auto form = [&node](const std::string& middle, const char* end = "") {
        return expression(node + ownLog + middle + candidatesLog + R"( at term (?<term>\d+))" + end);
    };
    return {
        "etcd",
        {" at term ", " higher term ", "leadership ", "since quorum", "MsgTimeoutNow", "newRaft "},
        // Course labs borrow etcd's sentences about roles, but not its ids, its loggers or its messages.
        expression(
            R"((?:\b[\da-f]{12,16}|(?:"msg":"|INFO: |raft: \[?|raft\.node: |\[(?:group|region) \d+\] |\brange=\d+ .*: |[\[,]r\d+/.*\] +(?:\d+ +)?))"
            R"([\da-f]+) (?:(?:became \S+|elected leader \w+|is starting a new election) at term \d|)"
            R"(\[term \d+\] starts to transfer leadership|stepped down to follower since quorum)|)"
            R"([\da-f] \[logterm: \d+, index: ?\d+[^\]]*\] (?:sent|cast|voted|rejected|ignored) |)"
            R"([\da-f] \[term: \d+\] received a Msg|[\da-f] received Msg\w*VoteResp\w* (?:rejection )?from |)"
            R"([\da-f] \[term \d+\] received MsgTimeoutNow from |)"
            R"re("leadership transfer starting","local-member-id")re"),
        expression("^"),
        expression(numberedGroup),
        {{Meaning::None, form(R"(became (?<role>\S+))")},
         {Meaning::Vote, form("(?:cast " + vote + R"(|voted) for (?<peer>\w+))")},
         {Meaning::Denial, form("rejected " + vote + R"( from (?<peer>\w+))")},
         {Meaning::Denial, form("ignored " + vote + R"( from (?<peer>\w+))", "(?<hasLeader>: lease is not)")},
         {Meaning::Send, form("sent " + vote + R"( request to (?<peer>\w+))")},
         {Meaning::Receive,
          form("received " + vote + R"((?:Resp\w*)?(?<no> rejection)? +from (?<peer>\w+))")},
         {Meaning::Leader, form(R"((?:elected leader|changed leader from \w+ to) (?<leader>\w+))")},
         {Meaning::None, form(R"((?:is starting a new election|lost leader (?<peer>\w+)))")},
         {Meaning::None,
          expression(node
                     + R"(\[term (?<term>\d+)\] received MsgTimeoutNow from \w+ and starts an election)")},
         {Meaning::None,
          expression(node
                     + R"(\[term: (?<term>\d+)\] received a (?:(?<asks>Msg(?:Request)?Vote)|\w+) message )"
                     + R"(with higher term(?: from (?<peer>\w+) \[term: (?<higher>\d+))?)")},
         {Meaning::None,
          expression(node + R"((?<leads>\[term (?<term>\d+)\] starts to transfer leadership|)"
                     + R"(sen(?:ds|t) MsgTimeoutNow to|starts leadership transfer from \k<node>\b))")},
         {Meaning::None,
          expression(
              R"re((?<leads>"leadership transfer starting").*"current-leader-member-id": ?"(?<node>[\da-f]+)")re")},
         {Meaning::Follower, expression(node + "(?<leads>stepped down to follower since quorum)")},
         {Meaning::None, expression(R"(\bnewRaft (?<node>[\da-f]{1,16}) \[peers)")}}};
}

// ["became leader at term 8"] [term=8] [raft_id=12] [region_id=11], or "…, term: 8, raft_id: 12", or JSON
Library raftRs()
{
    // The fields come in any order.
    const auto field = [](const char* name, const char* value) {
        return std::string(R"re((?=.*(?:[\[{,]|, )"?)re") + name + R"("?[=:] ?"?)" + value + ')';
    };
    const auto ifAny = [](const std::string& part) { return "(?:" + part + "|)"; };
    const auto vote = [](const char* words, const char* end = "") {
        return expression(std::string(ownLog) + words + R"( (?<peer>\d+))" + candidatesLog + end);
    };
    return {"raft-rs",
            {"raft_id"},
            expression(R"(^(?=.*\braft_id"?[=:] ?\d).*(?:became \S+ at term \d|\[logterm: \d|)"
                       R"(er term from \d|received votes response|broadcasting vote request))"),
            expression('^' + field("raft_id", R"((?<node>\d+))") + ifAny(field("term", R"((?<term>\d+))"))
                       + ifAny(field("message_term", R"((?<higher>\d+))"))
                       + ifAny(R"((?=.*\bMsgRequest(?:(?<pre>Pre)|(?<asks>Vote\b))))")),
            expression(numberedGroup),
            {{Meaning::None, expression(R"(became (?<role>\S+) at term (?<term>\d+))")},
             {Meaning::Vote, vote("cast vote for", R"( at term (?<term>\d+))")},
             {Meaning::Denial, vote(R"(rejected \w+ from)", R"( at term (?<term>\d+))")},
             {Meaning::Denial, vote("ignored vote from", "(?<hasLeader>: lease is not)")},
             {Meaning::Send, vote("sent request to")},
             {Meaning::Receive, expression(R"(received(?<no> rejection)? from (?<peer>\d+))")},
             {Meaning::Receive,
              expression("^(?=.*received votes response)" + field("from", R"((?<peer>\d+))")
                         + field("vote", "(?:true|(?<no>false))"))},
             {Meaning::None, expression(R"(a message with (?:higher|lower) term from (?<peer>\d+))")},
             {Meaning::None, expression(R"(\[term (?<term>\d+)\] (?<leads>starts to transfer leadership))")},
             {Meaning::Follower, expression("(?<leads>stepped down to follower since quorum)")},
             {Meaning::None, expression("starting a new election|broadcasting vote request")}}};
}

// "[f:1,l:80,t:14,c:80,a:80] [00007:00002] t15 became candidate" is node 2 of group 7 in term 15. The first brackets
// describe its log.
Library dragonboat()
{
    const auto writer =
        expression(R"(\[f[\w-]*:\d+,l[\w-]*:(?<ownIndex>\d+),(?:t|logterm):(?<ownTerm>\d+),[^\]]*\] )"
                   R"(\[\d+:0*(?<node>\d+)\] t(?:erm )?(?<term>\d+) )");
    const std::string peer = R"((?:node )?n0*(?<peer>\d+))", vote = "(?:(?<pre>pre)V|v)ote ";
    return {"dragonboat",
            {"[f"},
            writer,
            writer,
            expression(R"(\[(?=\d{5}:\d{5}\])0*(\d+))"),
            {{Meaning::None, expression(R"( became (?:an? |the )?(?<role>\w+))")},
             {Meaning::Vote, expression(" cast " + vote + "from " + peer)},
             {Meaning::Denial,
              expression(" rejected " + vote + peer
                         + R"( index ?(?<lastIndex>\d+) term ?\d+,logterm ?(?<lastTerm>\d+))")},
             {Meaning::Denial,
              expression(R"( dropped RequestVote at term \d+ from )" + peer + ", (?<hasLeader>leader)")},
             {Meaning::Send, expression(" sent Request(?<pre>Pre)?Vote to " + peer)},
             {Meaning::Receive,
              expression(" received Request(?<pre>Pre)?VoteResp(?<no> rejection)? from " + peer)},
             {Meaning::None,
              expression(R"( received (?:(?<asks>RequestVote)|\w+) with higher term \((?<higher>\d+)\) from )"
                         + peer)},
             {Meaning::Follower, expression("(?<leads> has lost quorum)")},
             {Meaning::None, writer}}};
}

// "RAFT [S1Nunr6R - S-R3F-orders] Sending out voteRequest {term:4 lastTerm:3 lastIndex:20 candidate:S1Nunr6R reply:}"
Library nats()
{
    const auto writer = expression(R"(\bRAFT \[(?<node>\w+) \p{Pd} [^\s\]]+\] )");
    return {
        "nats",
        {"RAFT ["},
        writer,
        writer,
        expression(R"(\bRAFT \[\w+ \p{Pd} ([^\s\]]+)\] )"),
        {{Meaning::None, expression(R"(\] Switching to (?<role>\w+))")},
         {Meaning::Candidate, expression(R"(\] Sending out voteRequest &?\{term:(?<term>\d+))")},
         {Meaning::Receive,
          expression(R"(\] Received a voteRequest &?\{term:(?<asked>\d+) .*\bcandidate:(?<peer>\w+))")},
         // The term of a response may be the one that its sender had before the request.
         {Meaning::Receive,
          expression(
              R"(\] Received a voteResponse &?\{term:\d+ peer:(?<peer>\w+) granted:(?:true|(?<no>false)))")},
         {Meaning::Vote, expression(R"(\] Sending a voteResponse &?\{term:(?<term>\d+) \S+ granted:true)")},
         {Meaning::Denial,
          expression(R"(\] Sending a voteResponse &?\{term:(?<term>\d+) \S+ granted:false)")},
         {Meaning::Follower,
          expression(R"(\] Stepping down from (?:(?<leads>leader)|\w+), detected higher term: )"
                     R"((?<higher>\d+) vs (?<term>\d+))")},
         {Meaning::Leader, expression(R"(\] AppendEntry updating leader to \\?"(?<leader>\w+))")},
         {Meaning::Up, expression(R"(\] Started(?:$| \())")},
         {Meaning::Down, expression(R"(\] Shutdown$)")}}};
}

// raft-rs has the sentences of etcd, so it comes first.
const std::vector<Library>& libraries()
{
    static const std::vector<Library> all{raftRs(), etcd(), dragonboat(), nats()};
    return all;
}

// What the named groups of a library's expressions have captured in one line.
struct Fields {
    QRegularExpressionMatch ofWriter, ofPhrase;
    HostNames& names;

    bool has(QStringView name) const { return ofPhrase.hasCaptured(name) || ofWriter.hasCaptured(name); }
    QString text(QStringView name) const
    {
        return (ofPhrase.hasCaptured(name) ? ofPhrase : ofWriter).captured(name);
    }
    Term term(QStringView name) const { return termFrom(text(name)); }
    Index index(QStringView name) const { return Index(term(name).value()); }
    NodeId node(QStringView name) const
    {
        // A store with thousands of groups has as many short ids, which must not count against the limit for nodes.
        constexpr qsizetype longestWholeId = 10;
        const QString id = text(name);
        return id.size() <= longestWholeId
            ? NodeId::parse(id.toStdString()).value_or(NodeId())
            : names.of(id.toStdString(), {id.left(6).toStdString(), id.left(12).toStdString()});
    }
};

// The libraries print the numbers that decided, and not which of them did.
std::shared_ptr<const Why> reasonOfDenial(const Line& line, const Fields& fields)
{
    const why::LogBehind logs{fields.term(u"lastTerm"), fields.index(u"lastIndex"), fields.term(u"ownTerm"),
                              fields.index(u"ownIndex")};
    if (fields.has(u"hasLeader"))
        return std::make_shared<const Why>(why::LeaderAlive{});
    if (fields.has(u"lastTerm")
        && std::pair(logs.candidateTerm, logs.candidateIndex) < std::pair(logs.ownTerm, logs.ownIndex))
        return std::make_shared<const Why>(logs);
    const NodeId voted = fields.text(u"voted") == u"0" ? NodeId() : fields.node(u"voted");
    if (!line.isPreVote && !voted.isEmpty() && voted != line.peer)
        return std::make_shared<const Why>(why::AlreadyVoted{voted});
    return nullptr;
}

void interpret(Line& line, const Fields& fields)
{
    line.term = fields.term(u"term");
    line.peer = fields.node(u"peer");
    line.isPreVote = fields.has(u"pre");
    if (fields.has(u"leads"))
        line.ledUntilHere = line.term;
    if (const NodeId leader = fields.node(u"leader"); !leader.isEmpty()) {
        line.peer = std::exchange(line.node, leader);
        line.isHearsay = line.peer != leader;
        line.evidence = Evidence::Change;
    } else if (const Term higher = fields.term(u"higher"); !higher.isZero()) {
        line.reason = std::make_shared<const Why>(why::HigherTerm{line.peer, higher, line.term});
        line.candidatesTerm = fields.has(u"asks") ? higher : Term();
        line.term = line.meaning == Meaning::Follower ? higher : line.term;
    } else if (fields.has(u"asked")) {
        line.candidatesTerm = fields.term(u"asked");
    } else if (line.meaning == Meaning::Receive && line.peer == line.node) {
        line.meaning = line.isPreVote ? Meaning::None : Meaning::Vote;
    } else if (line.meaning == Meaning::Receive) {
        line.meaning = fields.has(u"no") ? Meaning::DenialByPeer : Meaning::VoteByPeer;
    }
    // A node enters the candidate's term before it decides, except for a pre-vote and while it has a leader.
    if ((line.meaning == Meaning::Vote || line.meaning == Meaning::Denial) && !line.isPreVote
        && !fields.has(u"hasLeader"))
        line.candidatesTerm = line.term;
    if (line.meaning == Meaning::Denial)
        line.reason = reasonOfDenial(line, fields);
}

using Member = std::pair<std::string, NodeId>; // a group and a node

// A start prints "became follower at term 5" and then "newRaft". A leader that has lost its quorum becomes a follower in
// the same term, so its next line tells the term that it led.
void joinPairsOfLines(Lines& lines)
{
    std::map<Member, Line*> latest;
    for (Line& line : lines) {
        if (!line.hasFixedWords || line.isHearsay)
            continue;
        Line* before = std::exchange(latest[{line.group, line.node}], &line);
        if (before == nullptr || before->meaning != Meaning::Follower)
            continue;
        if (mentions(line, "newRaft"))
            before->meaning = Meaning::Up;
        else if (before->ledUntilHere == Term() && line.meaning == Meaning::Follower)
            before->ledUntilHere = line.term;
    }
}

// In "raft.node: 8a0d lost leader 8a0d at term 5", the node names itself.
void dateLateStepDownsOfEtcd(Lines& lines)
{
    static const auto hasLed = expression(R"(\b([\da-f]{1,16}) (?:lost leader|changed leader from) \1\b)");
    std::set<NodeId> seen;
    for (Line& line : lines) {
        const NodeId writer = line.isHearsay ? line.peer : line.node;
        if (line.hasFixedWords && mentions(line, " leader ") && searchedPart(line.text).contains(hasLed)
            && seen.insert(writer).second)
            dateLateStepDown(lines, line, writer);
    }
}

// "8a0d is starting a new election at term 5" has the term that the node leaves, and its next line gives its new role.
// An excerpt may have only the former. If a node repeats a term there, the cluster uses pre-votes.
void completeCampaignsOfEtcd(Lines& lines)
{
    std::vector<Line*> campaigns;
    std::set<std::pair<Member, Term>> distinct;
    for (Line& line : lines) {
        if (line.meaning == Meaning::Candidate || line.meaning == Meaning::PreCandidate || line.isPreVote)
            return;
        if (line.hasFixedWords
            && (mentions(line, "is starting a new election") || mentions(line, "and starts an election"))) {
            campaigns.push_back(&line);
            distinct.emplace(Member(line.group, line.node), line.term);
        }
    }
    for (Line* line : campaigns) {
        // A transfer of the leadership skips the pre-vote.
        const bool isPreVote = distinct.size() < campaigns.size() && !mentions(*line, "MsgTimeoutNow");
        line->mayBePreVote = !mentions(*line, "MsgTimeoutNow");
        line->meaning = isPreVote ? Meaning::PreCandidate : Meaning::Candidate;
        line->term = isPreVote ? line->term : line->term.next();
    }
}

// After "received terminated signal, shutting down", a leader first hands over. It stops when that has ended.
void readStopsOfEtcd(Lines& lines)
{
    static const auto stop = expression("^closed etcd server|received \\w+ signal, shutting down");
    static const auto ended = expression("finished leader(?:ship)? transfer|failed to transfer leadership");
    Line* signal = nullptr;
    bool isHandingOver = false;
    for (Line& line : lines) {
        if (!line.isInterpreted && searchedPart(line.words).contains(stop)) {
            line.meaning = Meaning::Down;
            signal = mentions(line, "signal") ? &line : nullptr;
        } else if (signal != nullptr && line.ledUntilHere && line.meaning == Meaning::None) {
            std::exchange(signal, nullptr)->meaning = Meaning::None;
            isHandingOver = true;
        } else if (line.isUnderstood()) {
            signal = nullptr;
        } else if (isHandingOver && !line.isInterpreted && searchedPart(line.words).contains(ended)) {
            line.meaning = Meaning::Down;
            isHandingOver = false;
        }
    }
}

// NATS names a candidate only when its request arrives, and the term of an election only when it asks for votes.
void completeLinesOfNats(Lines& lines)
{
    std::map<Member, const Line*> requests; // until they are answered
    std::map<Member, Term> campaigns;
    for (Line& line : lines) {
        if (!line.hasFixedWords || line.isHearsay)
            continue;
        const Member member(line.group, line.node);
        const Line*& request = requests[member];
        if (line.meaning == Meaning::Receive) {
            request = &line;
        } else if (line.meaning == Meaning::Vote || line.meaning == Meaning::Denial) {
            if (request == nullptr) {
                line.forget();
                continue;
            }
            line.peer = request->peer;
            line.candidatesTerm = std::exchange(request, nullptr)->candidatesTerm;
            if (line.candidatesTerm < line.term)
                line.reason = std::make_shared<const Why>(why::StaleTerm{line.candidatesTerm, line.term});
            line.term = std::max(line.term, line.candidatesTerm);
        } else if (line.reason) {
            why::HigherTerm higher = std::get<why::HigherTerm>(*line.reason);
            const bool isRequest = request != nullptr && request->candidatesTerm == higher.messageTerm;
            higher.from = isRequest ? request->peer : NodeId();
            line.reason = isRequest ? std::make_shared<const Why>(higher) : nullptr;
        } else if (line.meaning == Meaning::Leader) {
            line.term = campaigns[member];
        }
        if (givesRole(line))
            campaigns[member] = line.meaning == Meaning::Candidate ? line.term : Term();
    }
}

} // namespace

bool isLibrary(std::string_view format)
{
    return std::ranges::contains(libraries(), format, &Library::name);
}

std::string libraryOf(const std::vector<Lines>& files)
{
    for (const Library& library : libraries()) {
        const auto isMark = [&library](const Line& line) {
            return library.mayHaveWritten(line) && searchedPart(line.text).contains(library.mark);
        };
        if (std::ranges::any_of(files,
                                [&](const Lines& lines) { return std::ranges::any_of(lines, isMark); }))
            return std::string(library.name);
    }
    return {};
}

void readLibrary(std::string_view format, Lines& lines, HostNames& names)
{
    static const auto message = expression(R"re("msg": ?"((?:[^"\\]|\\.)*)")re");
    const Library& library = *std::ranges::find(libraries(), format, &Library::name);
    for (Line& line : lines) {
        if (line.isInterpreted)
            continue;
        // CockroachDB puts these marks around what may be confidential.
        const QString text = searchedPart(line.words).remove(u'\u2039').remove(u'\u203A');
        if (const auto quoted = message.match(text); quoted.hasMatch())
            line.words = quoted.captured(1).toStdString();
        line.group = library.group.match(text).captured(1).toStdString();
        const auto writer =
            library.mayHaveWritten(line) ? library.writer.match(text) : QRegularExpressionMatch();
        if (!writer.hasMatch())
            continue;
        const Fields fields{writer, matchPhrase(library.phrases, text, line), names};
        line.node = fields.node(u"node");
        line.hasFixedWords = !line.node.isEmpty();
        if (fields.ofPhrase.hasMatch())
            interpret(line, fields);
    }
    joinPairsOfLines(lines);
    if (format == "etcd") {
        completeCampaignsOfEtcd(lines);
        dateLateStepDownsOfEtcd(lines);
        readStopsOfEtcd(lines);
    } else if (format == "nats") {
        completeLinesOfNats(lines);
    }
    giveToOnlyWriter(lines);
}

} // namespace raft::trace::logs
