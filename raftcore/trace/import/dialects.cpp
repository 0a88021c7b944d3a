// SPDX-License-Identifier: MIT
// Lines with fixed wording: Go's test runner, etcd, hashicorp/raft and our own exports.
#include "raftcore/trace/import/addresses.h"

namespace raft::trace::logs {

namespace {

bool mentions(const Line& line, std::string_view part)
{
    return line.text.find(part) != std::string::npos;
}

struct Phrase {
    Meaning meaning; // None: as the group "role" says
    QRegularExpression words;
};

// Sets the line's meaning and term from the first phrase that matches.
QRegularExpressionMatch matchPhrase(const std::vector<Phrase>& phrases, const QString& text, Line& line)
{
    for (const Phrase& phrase : phrases) {
        auto found = phrase.words.match(text);
        if (!found.hasMatch())
            continue;
        line.meaning = phrase.meaning == Meaning::None ? roleNamed(found.captured(u"role")) : phrase.meaning;
        line.term = termFrom(found.captured(u"term"));
        line.evidence = line.term.isZero() ? Evidence::Change : Evidence::Proof;
        return found;
    }
    return {};
}

// In a file that one node wrote, the remaining lines are that node's too.
void giveToOnlyWriter(Lines& lines)
{
    const std::set<NodeId> writers = writersOf(lines);
    for (Line& line : lines) {
        if (writers.size() == 1 && line.node.isEmpty() && line.time && !line.isInterpreted)
            line.node = *writers.begin();
        if (line.node.isEmpty() && !line.isInterpreted) {
            line.meaning = Meaning::None;
            line.term = Term();
            line.ledUntilHere.reset();
        }
    }
}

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

// Consul and Nomad print the first two, and Vault the third. "lost leadership because received a requestVote" is not
// among them, because followers print it too.
bool tellsOfLostLeadership(const Line& line)
{
    static const auto hasLed = expression(
        "cluster leadership lost|successfully transferred leadership|leadership lost, stopping active|"
        "has newer term, stopping replication|lost leadership during transfer");
    return !line.isInterpreted && searchedPart(line.words).contains(hasLed);
}

// hashicorp/raft calls itself "Node at 10.0.0.1:8300 [Follower]".
std::string ownAddressIn(const Line& line)
{
    static const auto address = expression(R"(Node at (\S+) \[)");
    return mentions(line, "Node") ? address.match(searchedPart(line.text)).captured(1).toStdString() : "";
}

} // namespace

// Panics, timeouts and the race detector print stacks, whose frames name functions such as becomeLeader.
void readStackTraces(Lines& lines)
{
    // "\t/lab/raft.go:88 +0x1d". Inlined calls have no offset.
    static const auto location = expression(R"((?:^\s*\S+\.(?:go|s):\d+\s*$|[\w\]] ?\+0x[\da-f]+\b))");
    // Other output may come between a frame and its location, so the usual forms are recognized alone:
    // "lab/raft.(*Raft).becomeLeader(0xc0001a, ...)", "created by lab/raft.Make" and "goroutine 7 [running]:".
    static const auto frame = expression(
        R"((?:\.\(\*\w+(?:\[\.\.\.\])?\)\.[\w.-]+\((?:0x[\da-f]+|[{}, ?._])*\)|\w\.\w+\(\{?0x(?:0x|[\da-f{}, ?._])*\)|)"
        R"(\bcreated by \S+\.\S+(?: in goroutine \d+)?|\bgoroutine \d+ (?:\w+=\S+ )*\[[^\]]+\]:|)"
        R"((?:\bat 0x[\da-f]+ by (?:main )?goroutine(?: \d+)?|\bGoroutine \d+ \(\w+\) created at):)\s*$)");
    static const auto call = expression(R"(^\s*\S+\.\S+\((?:\.\.\.)?\)\s*$)"); // "main.becomeLeader()"
    for (std::size_t i = 0; i < lines.size(); ++i) {
        Line& line = lines[i];
        if (!mentions(line, "0x") && !mentions(line, ".go:") && !mentions(line, ".(*")
            && !mentions(line, "oroutine ") && !mentions(line, "created by "))
            continue;
        const QString text = searchedPart(line.text);
        const bool isLocation = text.contains(location);
        line.isInterpreted = isLocation || text.contains(frame);
        if (isLocation && i > 0 && searchedPart(lines[i - 1].text).contains(call))
            lines[i - 1].isInterpreted = true;
    }
}

Term termWithRivals(const Line& line)
{
    static const auto verdict = expression(R"(\bterm (\d+) has \d+ \(>1\) leaders)");
    return mentions(line, "(>1)") ? termFrom(verdict.match(searchedPart(line.text)).captured(1)) : Term();
}

void readTestLines(Lines& lines)
{
    static const std::vector<Phrase> phrases{
        {Meaning::RunStart,
         expression(
             R"(^\W*(?:(?:TEST|INFO) |\w+\.go:\d+: )?(?|(Test ?(?:\([^)]{1,20}\):?|:) .*?)\s*(?:\.\.\..*)?$|RUN +(Test\S+)))")},
        {Meaning::RunStart,
         expression(R"((Test \(\d[A-D]\): .*?) ?\.\.\.)")}, // after a line without its break
        {Meaning::Passed, expression(R"(\.\.\. Passed|^--- PASS: (\S+)|^PASS$|^ok\s+\S+\s+[\d.]+s$)")},
        {Meaning::Failed,
         expression(
             R"(^--- FAIL: (\S+)|^FAIL(?:$|\s+\S+\s+[\d.]+s$)|^(?:panic|Fatal|fatal error): |^exit status \d)")},
    };
    // The labs end a test's name with dots, and students' own remarks often imitate the rest of that line.
    const auto isTitle = [](const Line& line) {
        return line.words.starts_with("Test") && mentions(line, "...");
    };
    const bool hasTitles = std::any_of(lines.begin(), lines.end(), isTitle);
    for (Line& line : lines) {
        line.isInterpreted = line.isInterpreted || !termWithRivals(line).isZero(); // no node wrote it
        if (hasTitles && line.words.starts_with("Test") && !isTitle(line))
            continue;
        const QString text = searchedPart(std::string_view(line.words).substr(0, 200));
        if (const auto found = matchPhrase(phrases, text, line); found.hasMatch()) {
            line.words = found.captured(1).toStdString(); // the test's name
            line.isInterpreted = true;
        }
    }
}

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

bool isHashicorp(const Lines& lines)
{
    static const auto role = expression(R"((?i)entering \w+ state)");
    static const auto stepDown = expression(
        "(?i)raft: (?:failed to contact quorum of nodes, stepping down|starting leadership transfer)|"
        "(?:consul|nomad|server): cluster leadership lost");
    return std::any_of(lines.begin(), lines.end(), [](const Line& line) {
        if (mentions(line, "Node at ") || mentions(line, "\"@message\""))
            return searchedPart(line.text).contains(role);
        return (mentions(line, " quorum of ") || mentions(line, " leadership "))
            && searchedPart(line.text).contains(stepDown);
    });
}

std::map<std::string, Lines> splitByContainer(const Lines& lines)
{
    // "vault-1  | …", "vault-1 2024-03-05…" or "[pod/vault-1/vault] …"
    static const auto prefix =
        expression(R"(^(?|([A-Za-z][\w.-]*) +(?:\| |\d{4}[-/]\d\d[-/]\d\d)|\[pod/([\w.-]+)/[\w.-]+\] ))");
    std::map<std::string, Lines> containers;
    for (const Line& line : lines) {
        if (const auto found = prefix.match(searchedPart(line.text)); found.hasMatch())
            containers[found.captured(1).toStdString()].push_back(line);
    }
    if (std::ranges::count_if(containers, [](const auto& each) { return isHashicorp(each.second); }) < 2)
        containers.clear();
    return containers;
}

void expectServers(const Lines& lines, HostNames& names)
{
    for (const Line& line : lines) {
        if (const std::string address = ownAddressIn(line); !address.empty())
            names.expect(address);
    }
}

void readHashicorp(Lines& lines, Addresses& addresses, const std::function<NodeId()>& nodeOfFile)
{
    const std::string term = R"((?:.*?[ "]term"?[ =:](?<term>\d+))?)";
    static const std::vector<Phrase> phrases{
        {Meaning::None, expression(R"((?i)entering (?<role>follower|candidate|leader) state)" + term)},
        {Meaning::Leader, expression("(?i)election won" + term)},
        {Meaning::None, expression("(?i)(?<!pre-)(?:vote granted|voting for self)" + term)},
        {Meaning::Follower,
         expression("(?i)(?<leads>(?:failed to contact quorum of nodes|new leader elected), stepping down|"
                    "removed ourself, transitioning to follower)")},
        {Meaning::Down, expression("(?i)(?<leads>removed ourself, shutting down)")},
        // The second is Vault's, whose active node is the leader.
        {Meaning::None,
         expression("(?<leads>starting leadership transfer|stepping down from active operation)")},
        // Each start prints "initial configuration: index=7 servers=…".
        {Meaning::Up, expression(R"((?i)initial configuration\b.*\bindex"?[=:])")},
    };
    Line* stepDown = nullptr; // It names no node, but the "entering follower state" after it does.
    for (Line& line : lines) {
        if (line.isInterpreted)
            continue;
        const QString text = searchedPart(line.words);
        line.timesOut = mentions(line, "starting election");
        const auto found = matchPhrase(phrases, text, line);
        if (!found.hasMatch())
            continue;
        line.isNewCandidacy = line.meaning == Meaning::Candidate;
        if (found.hasCaptured(u"leads"))
            line.ledUntilHere = Term();
        if (const std::string address = ownAddressIn(line); !address.empty())
            line.node = addresses.nodeNamedBy(address);
        if (stepDown != nullptr && stepDown->node.isEmpty() && line.meaning == Meaning::Follower)
            stepDown->node = line.node;
        stepDown = line.ledUntilHere && line.meaning == Meaning::Follower ? &line : nullptr;
    }
    // The JSON form leaves out the address.
    const auto first = std::ranges::find_if(lines, [](const Line& line) {
        return !line.isInterpreted && (line.isUnderstood() || tellsOfLostLeadership(line));
    });
    if (first != lines.end() && writersOf(lines).empty())
        first->node = nodeOfFile();
    giveToOnlyWriter(lines);
    if (const auto remark = std::ranges::find_if(lines, tellsOfLostLeadership);
        remark != lines.end() && !remark->node.isEmpty())
        dateLateStepDown(lines, *remark, remark->node);
}

bool showsPreVotes(const Lines& lines)
{
    const Line* candidate = nullptr;
    bool hasTimedOut = false;
    for (const Line& line : lines) {
        // After a real election has timed out, the next one has a higher term.
        const bool isRepeated = hasTimedOut && candidate != nullptr && line.meaning == Meaning::Candidate
            && line.node == candidate->node && line.term == candidate->term && !line.term.isZero();
        if (isRepeated || mentions(line, "pre-vot"))
            return true;
        hasTimedOut = line.meaning == Meaning::None && (hasTimedOut || mentions(line, "restarting election"));
        candidate = line.meaning == Meaning::Candidate ? &line : candidate;
    }
    return false;
}

// With pre-votes, hashicorp/raft prints "entering candidate state" and the next term before it asks for them. The
// election begins only once they have come, or at once after a leadership transfer, which shows when the node wins.
void readPreVotes(Lines& lines)
{
    static const auto elects = expression("pre-vote successful|(?<!pre-)voting for self");
    static const auto denied = expression("pre-vote (?:denied|campaign failed)");
    std::vector<Line*> asking; // the latest line of each node that is a pre-candidate
    for (Line& line : lines) {
        const QString text = line.isInterpreted || asking.empty() ? QString() : searchedPart(line.words);
        const auto own = std::ranges::find_if(asking, [&](const Line* each) {
            return line.node.isEmpty() ? each == asking.back() : each->node == line.node;
        });
        if (own != asking.end() && text.contains(denied)) {
            line.node = (*own)->node;
            line.meaning = Meaning::DeniedPreVote;
        } else if (own != asking.end() && text.contains(elects)) {
            line.node = (*own)->node;
            line.meaning = Meaning::Candidate;
            line.term = (*own)->mentionedTerm;
            asking.erase(own);
        } else if (own != asking.end() && line.meaning != Meaning::None && !line.node.isEmpty()) {
            if (line.meaning == Meaning::Leader) {
                (*own)->meaning = Meaning::Candidate;
                (*own)->term = (*own)->mentionedTerm;
            }
            asking.erase(own);
        }
        if (line.meaning == Meaning::Candidate && !line.isInterpreted && mentions(line, "andidate state")) {
            line.meaning = Meaning::PreCandidate;
            line.mentionedTerm = line.term;
            line.term = Term(line.term.isZero() ? 0 : line.term.value() - 1);
            asking.push_back(&line);
        }
    }
}

std::string_view afterNode(const Line& line)
{
    const std::string_view words = line.words;
    const std::size_t end = 5 + line.node.size();
    const bool hasPrefix = words.size() > end && words[4] == ' ' && words[end] == ' '
        && words.substr(5).starts_with(line.node.view());
    return hasPrefix ? words.substr(end + 1) : words;
}

void readExportedLines(Lines& lines)
{
    static const auto prefix = expression(R"(^[A-Z][A-Z\d]{3} (S\d{1,6}) )");
    static const std::vector<Phrase> anywhere{
        {Meaning::LogChange,
         expression(R"(^(?:appends entry \d+ of term \d+: |truncates its log from \d|commits up to \d))")},
        {Meaning::Up, expression(R"(^starts in term (?<term>\d+) with a log up to \d)")},
        {Meaning::Down, expression(R"(^stops(?:$| \(|: ))")},
        {Meaning::Loss, expression(R"(^never gets from (?<peer>S\d+) .* \([a-z-]+\)$)")},
    };
    static const std::vector<Phrase> inExports{
        {Meaning::Send, expression(R"(^-> (?<peer>S\d+) )")},
        {Meaning::Receive, expression(R"(^<- (?<peer>S\d+) )")},
        {Meaning::None, expression(R"(^becomes (?<role>\w+) of term (?<term>\d+))")},
        {Meaning::None, expression(R"(^goes from term \d+ to term (?<term>\d+))")},
        {Meaning::Vote, expression(R"(^grants (?<peer>\S+) its vote in term (?<term>\d+))")},
        {Meaning::Denial, expression(R"(^refuses (?<peer>\S+) its vote in term (?<term>\d+))")},
    };
    static const auto ownMessage = expression(
        R"((?:(?:Pre|Request)Vote term \d+, last|(?:Heartbeat|AppendEntries) term \d+, prev) \d+ \(term \d+\))");
    const bool isExport = std::any_of(lines.begin(), lines.end(), [](const Line& line) {
        return mentions(line, " (term ") && searchedPart(line.words).contains(ownMessage);
    });
    for (Line& line : lines) {
        if (line.isInterpreted)
            continue;
        QString text = searchedPart(line.words);
        NodeId node = line.node;
        if (const auto start = prefix.match(text); start.hasMatch() && node.isEmpty()) {
            node = NodeId(start.captured(1).toStdString());
            text.remove(0, start.capturedLength());
        }
        line.isInterpreted = isExport;
        if (node.isEmpty())
            continue;
        auto found = matchPhrase(anywhere, text, line);
        if (!found.hasMatch() && isExport)
            found = matchPhrase(inExports, text, line);
        if (!found.hasMatch() && !isExport)
            continue;
        line.node = node;
        line.peer = NodeId::parse(found.captured(u"peer").toStdString()).value_or(NodeId());
        line.isInterpreted = line.isExported = true;
    }
}

} // namespace raft::trace::logs
