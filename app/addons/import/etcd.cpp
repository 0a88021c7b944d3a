// SPDX-License-Identifier: MIT
// The logs of etcd, and of other programs that use its Raft library.
#include "app/addons/import/phrases.h"

namespace raft::trace::logs {

namespace {

// At each start, etcd prints "ID became follower at term 5", and then "newRaft ID [peers: …".
void markStartsOfEtcd(Lines& lines, const std::function<NodeId(const QString&)>& idOf)
{
    static const auto start = expression(R"(\bnewRaft ([\da-f]{1,16}) \[peers)");
    std::map<NodeId, Line*> latest;
    for (Line& line : lines) {
        if (line.isInterpreted)
            continue;
        if (!line.node.isEmpty() && !line.isHearsay)
            latest[line.node] = &line;
        if (!mentions(line, "newRaft "))
            continue;
        const auto before = latest.find(idOf(start.match(searchedPart(line.words)).captured(1)));
        if (before != latest.end() && before->second->meaning == Meaning::Follower)
            before->second->meaning = Meaning::Up;
    }
}

void readStepDownsOfEtcd(Lines& lines, const std::function<NodeId(const QString&)>& idOf)
{
    // "8a0d [term 4] starts to transfer leadership to a878", and the lines of the server around it
    static const auto handsOver = expression(
        R"re((?|\b([\da-f]{1,16}) (?:\[term (\d+)\] starts to transfer leadership|sen(?:ds|t) MsgTimeoutNow to|)re"
        R"re(starts leadership transfer from \1\b)|"leadership transfer starting".*"current-leader-member-id": ?"([\da-f]+)"))re");
    static const auto losesQuorum = expression(R"(\b([\da-f]{1,16}) stepped down to follower since quorum)");
    // "raft.node: 8a0d lost leader 8a0d at term 5", where the node names itself
    static const auto hasLed = expression(R"(\b([\da-f]{1,16}) (?:lost leader|changed leader from) \1\b)");
    std::map<NodeId, Line*> lateRemarks; // the first of each node
    // Having lost its quorum, a node becomes a follower in the same term, so its next line tells that term.
    std::map<NodeId, Line*> withoutTerm;
    for (Line& line : lines) {
        if (const auto waiting = withoutTerm.extract(line.node); waiting && line.meaning == Meaning::Follower)
            waiting.mapped()->ledUntilHere = line.term;
        if (line.isInterpreted
            || !(mentions(line, "leader") || mentions(line, "MsgTimeoutNow") || mentions(line, "stepped")))
            continue;
        const QString text = searchedPart(line.text);
        if (const auto found = handsOver.match(text); found.hasMatch()) {
            line.node = idOf(found.captured(1));
            line.ledUntilHere = line.term = termFrom(found.captured(2));
        } else if (const auto lost = losesQuorum.match(text); lost.hasMatch()) {
            line.node = idOf(lost.captured(1));
            line.meaning = Meaning::Follower;
            line.ledUntilHere = Term();
            withoutTerm[line.node] = &line;
        } else if (const auto late = hasLed.match(text); late.hasMatch()) {
            lateRemarks.try_emplace(idOf(late.captured(1)), &line);
        }
    }
    for (const auto& [node, remark] : lateRemarks)
        dateLateStepDown(lines, *remark, node);
}

// After "received terminated signal, shutting down", a leader first hands over. It stops when that has ended.
void postponeStopsOfEtcd(Lines& lines)
{
    static const auto ended = expression("finished leader(?:ship)? transfer|failed to transfer leadership");
    Line* signal = nullptr;
    bool isHandingOver = false;
    for (Line& line : lines) {
        if (line.meaning == Meaning::Down && mentions(line, "signal")) {
            signal = &line;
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

} // namespace

bool isEtcd(const Lines& lines)
{
    // Course labs borrow etcd's sentences, but not its ids or its logger.
    static const auto form = expression(
        R"((?:\b[\da-f]{12,16}|(?:"msg":"|INFO: |raft: )[\da-f]+) (?:(?:became \S+|elected leader \w+) at term \d|)"
        R"(\[term \d+\] starts to transfer leadership|stepped down to follower since quorum)|)"
        R"re("leadership transfer starting","local-member-id")re");
    return std::any_of(lines.begin(), lines.end(), [](const Line& line) {
        return (mentions(line, " at term ") || mentions(line, "leadership ")
                || mentions(line, "since quorum"))
            && searchedPart(line.text).contains(form);
    });
}

void readEtcd(Lines& lines, HostNames& names)
{
    const auto form = [](const char* middle) {
        return expression(
            std::string(
                R"((?:^|"msg": ?"|msg="|[:\]] |\.go:\d+ +|\[")(?<node>[\da-f]{1,16}) (?:\[[^\]]*\] )?)")
            + middle + R"( (?:\[[^\]]*\] )?at term (?<term>\d+))");
    };
    static const std::vector<Phrase> phrases{
        {Meaning::None, form(R"(became (?<role>\S+))")},
        {Meaning::Vote, form(R"((?:cast MsgVote|voted) for (?<peer>\w+))")},
        {Meaning::Denial, form(R"(rejected (?:MsgVote|vote) from (?<peer>\w+))")},
        {Meaning::Send, form(R"(sent (?:MsgVote|vote) request to (?<peer>\w+))")},
        {Meaning::Receive, form(R"(received (?:MsgVoteResp|vote)(?: rejection)? from (?<peer>\w+))")},
        {Meaning::Leader, form(R"((?:elected leader|changed leader from \w+ to) (?<leader>\w+))")},
        {Meaning::None,
         form(R"((?:is starting a new election|(?:lost leader|\w+ MsgPreVote\w* [a-z ]+) (?<peer>\w+)))")},
        {Meaning::None,
         expression(
             R"(\b(?<node>[\da-f]{1,16}) \[term: (?<term>\d+)\] received a \w+ message with higher term)")},
    };
    static const auto message = expression(R"re("msg": ?"((?:[^"\\]|\\.)*)")re");
    static const auto stop = expression("^closed etcd server|received \\w+ signal, shutting down");
    static const auto group =
        expression(R"re(\b(?:group|shard|region|range)(?:[-_]?[iI][dD])?"?[:= ] ?"?(\d+))re");
    const auto idOf = [&names](const QString& id) {
        return id.isEmpty()
            ? NodeId()
            : names.of(id.toStdString(), {id.left(6).toStdString(), id.left(12).toStdString()});
    };
    for (Line& line : lines) {
        if (line.isInterpreted)
            continue;
        const QString text = searchedPart(line.words);
        if (const auto quoted = message.match(text); quoted.hasMatch())
            line.words = quoted.captured(1).toStdString();
        if (searchedPart(line.words).contains(stop))
            line.meaning = Meaning::Down;
        if (!mentions(line, " at term ") && !mentions(line, " higher term "))
            continue;
        const auto found = matchPhrase(phrases, text, line);
        if (!found.hasMatch())
            continue;
        line.node = idOf(found.captured(u"node"));
        line.peer = idOf(found.captured(u"peer"));
        if (const auto number = group.match(text); number.hasMatch())
            line.group = number.captured(1).toULongLong();
        if (const NodeId leader = idOf(found.captured(u"leader")); !leader.isEmpty()) {
            line.peer = std::exchange(line.node, leader);
            line.isHearsay = line.peer != leader;
            line.evidence = Evidence::Change;
        } else if (line.peer == line.node && line.meaning == Meaning::Receive) {
            line.meaning = Meaning::Vote;
        }
    }
    markStartsOfEtcd(lines, idOf);
    readStepDownsOfEtcd(lines, idOf);
    postponeStopsOfEtcd(lines);
    giveToOnlyWriter(lines);
}

} // namespace raft::trace::logs
