// SPDX-License-Identifier: MIT
// The logs of hashicorp/raft, and so those of Consul, Nomad and Vault.
#include "app/addons/import/addresses.h"
#include "app/addons/import/phrases.h"

namespace raft::trace::logs {

namespace {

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

QRegularExpressionMatch denialIn(const Line& line)
{
    static const auto denial = expression(
        R"((?i)rejecting (?<pre>pre-)?vote (?:request )?(?:from \S+ )?since )"
        R"((?:(?<hasLeader>we have a leader)|our last (?:(?<byTerm>term)|(?<byIndex>index))|node is not))");
    return mentions(line, "ejecting ") ? denial.match(searchedPart(line.text)) : QRegularExpressionMatch();
}

// "rejecting vote request since our last term is greater: candidate=10.0.0.3:8300 last-term=39 last-candidate-term=37",
// or in older versions "Rejecting vote request from 10.0.0.3:8300 since our last term is greater (39, 37)"
void readDenial(Line& line, const QRegularExpressionMatch& denial, Addresses& addresses)
{
    const std::string address = R"(((?:\[[\da-f:]*\]|[\w.-]++)(?::\d+)?+)(?!=))";
    static const auto candidate =
        expression(R"re((?:[ "](?:from|candidate)"?[=:]"?|(?:vote|request) from ))re" + address);
    static const auto leader = expression(R"((?:[ "]leader"?[=:]"?|a leader: ))" + address);
    static const auto own = expression(R"re((?:last-(?:term|index)"?[=:]|greater \()(\d+))re");
    static const auto theirs = expression(R"((?:last-candidate-\w+"?[=:]|greater \(\d+, )(\d+))");
    const QString text = searchedPart(line.text);
    const auto nodeIn = [&](const QRegularExpression& field) {
        const std::string found = field.match(text).captured(1).toStdString();
        return found.empty() ? NodeId() : addresses.nodeNamedBy(found);
    };
    line.peer = nodeIn(candidate);
    if (line.peer.isEmpty())
        return;
    line.meaning = Meaning::Denial;
    line.hasFixedWords = true;
    line.isPreVote = denial.hasCaptured(u"pre");
    const Term ours = termFrom(own.match(text).captured(1));
    const Term candidates = termFrom(theirs.match(text).captured(1));
    if (denial.hasCaptured(u"hasLeader"))
        line.reason = std::make_shared<const Why>(why::LeaderAlive{nodeIn(leader)});
    else if (!denial.hasCaptured(u"byTerm") && !denial.hasCaptured(u"byIndex"))
        line.reason = std::make_shared<const Why>(why::NotVoter{line.peer});
    else if (candidates < ours)
        line.reason = std::make_shared<const Why>(
            denial.hasCaptured(u"byTerm")
                ? why::LogBehind{candidates, {}, ours, {}}
                : why::LogBehind{{}, Index(candidates.value()), {}, Index(ours.value())});
}

bool isOfRaft(const Line& line)
{
    return !line.isInterpreted && mentions(line, "raft: ");
}

} // namespace

bool isHashicorp(const Lines& lines)
{
    static const auto role = expression(R"((?i)entering \w+ state)");
    // An excerpt may show nothing but the end of a leadership.
    static const auto stepDown = expression(
        "(?i)raft: (?:(?:failed to contact quorum of nodes|new leader elected), stepping down|"
        "removed ourself, |starting leadership transfer|lost leadership during transfer|"
        "peer .*has newer term, stopping replication)|"
        "(?:consul|nomad|server): (?:cluster leadership lost|successfully transferred leadership)");
    return std::any_of(lines.begin(), lines.end(), [](const Line& line) {
        if (denialIn(line).hasMatch())
            return true;
        if (mentions(line, "Node at ") || mentions(line, "\"@message\""))
            return searchedPart(line.text).contains(role);
        const bool mayStepDown = mentions(line, "stepping down") || mentions(line, " leadership")
            || mentions(line, " ourself") || mentions(line, "stopping replication");
        return mayStepDown && searchedPart(line.text).contains(stepDown);
    });
}

std::map<std::string, Lines> splitByContainer(const Lines& lines)
{
    // "vault-1  | …", "vault-1 2024-03-05…", "[pod/vault-1/vault] …" or "Mar 05 10:00:01 vault-1 vault[300]: …"
    static const auto prefix = expression(
        R"(^(?|([A-Za-z][\w.-]*) +(?:\| |\d{4}[-/]\d\d[-/]\d\d)|\[pod/([\w.-]+)/[\w.-]+\] |)"
        R"((?:[A-Z][a-z]{2} +\d+ [\d:.]+|\d{4}-\d\d-\d\dT\S+) ([\w.-]+) [\w./-]+(?:\[\d+\]: |: \d{4}[-/])))");
    std::map<std::string, Lines> containers;
    for (const Line& line : lines) {
        if (const auto found = prefix.match(searchedPart(line.text)); found.hasMatch())
            containers[found.captured(1).toStdString()].push_back(line);
    }
    const auto runsRaft = [](const auto& each) {
        return isHashicorp(each.second) || std::ranges::any_of(each.second, isOfRaft);
    };
    if (std::ranges::count_if(containers, runsRaft) < 2)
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
        if (const auto denial = denialIn(line); denial.hasMatch())
            readDenial(line, denial, addresses);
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
    // The JSON form leaves out the address, and so do most lines.
    const auto first = std::ranges::find_if(lines, [](const Line& line) {
        return (!line.isInterpreted && line.isUnderstood()) || tellsOfLostLeadership(line) || isOfRaft(line);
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
        hasTimedOut = (line.meaning == Meaning::None || line.meaning == Meaning::Denial)
            && (hasTimedOut || mentions(line, "restarting election"));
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
        } else if (own != asking.end() && line.meaning != Meaning::None && line.meaning != Meaning::Denial
                   && !line.node.isEmpty()) {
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

} // namespace raft::trace::logs
