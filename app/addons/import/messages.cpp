// SPDX-License-Identifier: MIT
// Finds the two ends of each message, and its kind.
#include "raftcore/trace/observe/messages.h"
#include "app/addons/import/reading.h"

#include <deque>

namespace raft::trace::logs {

namespace {

// What follows "-> S2 " and the like.
std::string_view messageText(const Line& line)
{
    std::string_view words = afterNode(line);
    if (line.meaning == Meaning::Loss)
        words = words.substr(0, words.rfind(" ("));
    for (const std::string_view start : {"-> ", "<- ", "never gets from ", "sends "}) {
        if (words.starts_with(start) && (line.isExported || start != "sends "))
            return words.substr(words.find(' ', start.size()) + 1);
    }
    return words;
}

struct Wording {
    bool isAboutVotes = false, isAboutEntries = false, isReply = false, accepts = false, rejects = false;
};

Wording wordingOf(const Line& line)
{
    static const auto votes = expression(R"((?i)vot|\bRV\b)");
    static const auto entries = expression(R"((?i)append|appent|entries|heart ?beat|\b(?:AE|HB|PLI)\b)");
    static const auto rejects =
        expression(R"((?i)reject|refus|den[yi]|conflict|(?:granted|success|ok)\W+false|not grant)");
    static const auto accepts =
        expression(R"((?i)accept|grant|success|\bok\b|(?:g[eo]ts?|received?s?) (?:a )?vote\b(?! req))");
    static const auto reply = expression(R"((?i)repl(?:y|ie)|resp|result|answer|\back)");
    Wording wording;
    if (line.hasFixedWords) { // The libraries log no other messages than those of elections.
        wording.isAboutVotes = true;
        wording.accepts = line.meaning == Meaning::VoteByPeer;
        wording.rejects = line.meaning == Meaning::DenialByPeer;
        wording.isReply = wording.accepts || wording.rejects;
        return wording;
    }
    const QString text = searchedPart(messageText(line).substr(0, 200));
    wording.isAboutEntries = text.contains(entries);
    wording.isAboutVotes = !wording.isAboutEntries && text.contains(votes);
    wording.rejects = text.contains(rejects);
    wording.accepts = !wording.rejects && text.contains(accepts);
    wording.isReply = wording.accepts || wording.rejects || text.contains(reply);
    return wording;
}

class MessagePairer {
public:
    explicit MessagePairer(Run& run) : m_run(run) { }

    void pair()
    {
        for (std::size_t i = 0; i < m_run.lines.size(); ++i) {
            if (!m_run.lines[i].peer.isEmpty() && !m_run.lines[i].node.isEmpty() && !m_run.lines[i].isPreVote)
                take(i);
        }
        // A message without an end stays in the picture, so only the last few are drawn.
        std::size_t open = 0;
        for (; !m_messages.empty(); m_messages.pop_back()) {
            const Transmission& message = m_messages.back();
            if (message.ended || (m_run.lines[message.sent].meaning == Meaning::Send && ++open <= 16))
                m_run.messages.push_back(message);
        }
        std::reverse(m_run.messages.begin(), m_run.messages.end());
    }

private:
    using Route = std::tuple<NodeId, NodeId, std::string_view>; // from, to, kind

    // Our exports use the same words at both ends. Other logs only agree on the kind of message.
    static std::string_view kindOfLine(const Line& line, bool isExact)
    {
        if (isExact)
            return messageText(line);
        const Wording wording = wordingOf(line);
        return wording.isAboutVotes ? (wording.isReply ? "vote" : "vote request")
                                    : (wording.isReply ? "reply" : "request");
    }

    void take(std::size_t i)
    {
        const Line& line = m_run.lines[i];
        if (line.meaning == Meaning::Send) {
            send(i, kindOfLine(line, line.isExported));
        } else if (line.meaning >= Meaning::Receive && line.meaning <= Meaning::Loss) {
            if (!end(i, kindOfLine(line, line.isExported)) && line.isExported)
                end(i, kindOfLine(line, false));
        } else if ((line.meaning == Meaning::Vote || line.meaning == Meaning::Denial) && !line.isExported) {
            if (end(i, "vote request") || m_asked.erase({line.peer, line.node}) > 0)
                send(i, "vote");
        }
    }

    void send(std::size_t i, std::string_view kind)
    {
        const Line& line = m_run.lines[i];
        auto& waiting = m_waiting[{line.node, line.peer, kind}];
        if (!line.isExported) // an arrival belongs to the newest message
            waiting.clear();
        waiting.push_back(m_messages.size());
        m_messages.push_back({i, {}, line.peer});
    }

    bool end(std::size_t i, std::string_view kind)
    {
        const Line& line = m_run.lines[i];
        const auto waiting = m_waiting.find({line.peer, line.node, kind});
        if (waiting == m_waiting.end())
            return false;
        m_messages[waiting->second.front()].ended = i;
        if (kind == "vote request" && line.meaning == Meaning::Receive)
            m_asked.emplace(line.peer, line.node);
        waiting->second.pop_front();
        if (waiting->second.empty())
            m_waiting.erase(waiting);
        return true;
    }

    Run& m_run;
    std::set<std::pair<NodeId, NodeId>> m_asked; // candidate and voter, until the voter decides
    std::vector<Transmission> m_messages;
    std::map<Route, std::deque<std::size_t>> m_waiting;
};

} // namespace

void pairMessages(Run& run)
{
    MessagePairer(run).pair();
}

Message messageOf(const Line& line)
{
    static const auto exportedTerm = expression(R"(^\w+ term (\d+))");
    const std::string_view text = messageText(line);
    const Term term =
        line.isExported ? termFrom(exportedTerm.match(searchedPart(text)).captured(1)) : line.term;
    const bool isPre = text.contains("PreVote");
    const Wording wording = wordingOf(line);
    if (line.meaning == Meaning::Vote
        || (line.meaning != Meaning::Denial && wording.isAboutVotes && wording.accepts))
        return VoteAccepted{term, isPre};
    if (line.meaning == Meaning::Denial || (wording.isAboutVotes && wording.rejects))
        return VoteRejected{term, {}, isPre};
    if (wording.isAboutVotes && !wording.isReply)
        return RequestVote{term, line.node, {}, {}, isPre, false};
    if (wording.isAboutEntries && wording.accepts)
        return EntriesAccepted{term, {}, {}, 0};
    if (wording.isAboutEntries && wording.rejects)
        return EntriesRejected{term, {}, {}, {}, 0};
    if (wording.isAboutEntries && !wording.isReply)
        return AppendEntries{term, line.node, {}, {}, {}, {}, 0};
    return unrecognizedMessage(std::string(text));
}

} // namespace raft::trace::logs
