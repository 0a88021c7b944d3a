// SPDX-License-Identifier: MIT
#include "app/addons/export/dslogs.h"

#include "raftcore/files/errortext.h"
#include "app/addons/export/wording.h"

#include <algorithm>
#include <ostream>

namespace raft::trace {

namespace {

// Empty: not told.
std::string_view topicOf(const EventBody& body)
{
    return visitSealed(Overloaded{
                          [](const Requested&) { return "CLNT"; },
                          [](const RequestsTaken&) { return "CLNT"; },
                          [](const Responded&) { return "CLNT"; },
                          [](const CommitAdvanced&) { return "CMIT"; },
                          [](const Applied&) { return "CMIT"; },
                          [](const MessageIgnored&) { return "DROP"; },
                          [](const DiskError&) { return "ERRO"; },
                          [](const Violated&) { return "ERRO"; },
                          [](const Started&) { return "INFO"; },
                          [](const Stopped&) { return "INFO"; },
                          [](const Paused&) { return "INFO"; },
                          [](const Resumed&) { return "INFO"; },
                          [](const AdminGiven&) { return "INFO"; },
                          [](const ConfigurationTaken&) { return "INFO"; },
                          [](const RuleSwitched&) { return "INFO"; },
                          [](const Noted&) { return "INFO"; },
                          [](const RoleChanged& e) { return e.from == Role::Leader || e.to == Role::Leader ? "LEAD" : "VOTE"; },
                          [](const TransferChanged&) { return "LEAD"; },
                          [](const MembersChanging&) { return "LEAD"; },
                          [](const EntryAppended&) { return "LOG1"; },
                          [](const Loaded&) { return "LOG1"; },
                          [](const StateLoaded&) { return "SNAP"; },
                          [](const LogTruncated&) { return "LOG2"; },
                          [](const LogCompacted&) { return "SNAP"; },
                          [](const WriteStarted&) { return "PERS"; },
                          [](const WriteDurable&) { return "PERS"; },
                          [](const SnapshotNoted&) { return "SNAP"; },
                          [](const TermChanged&) { return "TERM"; },
                          [](const TimerFired&) { return "TIMR"; },
                          [](const VoteDecided&) { return "VOTE"; },
                          [](const auto&) { return ""; },
                      },
                      body);
}

std::string_view topicOf(const Message& message)
{
    return std::visit(Overloaded{
                          [](const RequestVote&) { return "VOTE"; },
                          [](const VoteAccepted&) { return "VOTE"; },
                          [](const VoteRejected&) { return "VOTE"; },
                          [](const InstallSnapshot&) { return "SNAP"; },
                          [](const SnapshotReceived&) { return "SNAP"; },
                          [](const TimeoutNow&) { return "LEAD"; },
                          [](const Forward&) { return "CLNT"; },
                          [](const ForwardResult&) { return "CLNT"; },
                          [](const auto&) { return "LOG1"; },
                      },
                      message);
}

// S and a number: what the tools for such logs know.
bool isServerName(std::string_view name)
{
    return name.size() > 1 && name.front() == 'S' && name.find_first_not_of("0123456789", 1) == std::string_view::npos;
}

} // namespace

Result<> DslogsExporter::begin(const Header& header, const ExportRange& range, std::ostream& out)
{
    m_range = range;
    m_out = &out;
    for (const bool isServer : {true, false}) { // first those that have such a name
        for (const NodeId& node : header.nodes) {
            if (isServerName(node.view()) == isServer)
                serverOf(node, Time(0));
        }
    }
    if (const std::string words = rulesOffOf(header); !words.empty())
        line(Time(0), "TEST", words);
    return Ok{};
}

// Brackets are not escaped, because people and importers read these lines too.
std::string DslogsExporter::warning() const
{
    std::string text;
    if (m_hasBrackets)
        text = files::ErrorText::tr("dslogs treats words in square brackets as markup, so it will hide some of the text in this file.");
    if (std::any_of(m_taken.begin(), m_taken.end(), [](const std::string& name) { return name.size() > 2; }))
        text.append(text.empty() ? "" : "\n").append(files::ErrorText::tr("dslogs puts S10 and higher in the wrong columns. Run it without -c."));
    return text;
}

void DslogsExporter::line(Time t, std::string_view topic, std::string_view text)
{
    std::string time = std::to_string(t.count() / 100);
    if (time.size() < 6)
        time.insert(0, 6 - time.size(), '0');
    for (auto at = text.find('['); at != std::string_view::npos && text.find(']', at) != std::string_view::npos; at = text.find('[', at + 1)) {
        const char first = text[at + 1];
        m_hasBrackets = m_hasBrackets || (first >= 'a' && first <= 'z') || first == '/' || first == '#' || first == '@';
    }
    *m_out << time << ' ' << topic << ' ' << text << '\n';
}

// A server is S and a number there; nodes of other names are counted.
const std::string& DslogsExporter::serverOf(const NodeId& node, Time t)
{
    const auto [found, isNew] = m_servers.try_emplace(node);
    std::string& server = found->second;
    if (!isNew)
        return server;
    const std::string name(node.view());
    const auto isTaken = [this](const std::string& wanted) { return m_taken.contains(wanted); };
    if (isServerName(name) && !isTaken(name)) {
        server = name;
    } else {
        for (std::size_t number = 1; server.empty() || isTaken(server); ++number)
            server = "S" + std::to_string(number);
        line(t, "INFO", server + " is " + name);
    }
    m_taken.insert(server);
    return server;
}

Result<> DslogsExporter::take(const Event& event)
{
    if (const auto* copied = std::get_if<PacketDuplicated>(&event.body))
        m_flights.copied(*copied, event.t);
    std::string words;
    std::string_view topic = topicOf(event.body);
    if (const auto* sent = std::get_if<PacketSent>(&event.body)) {
        topic = topicOf(sent->msg);
        const std::string message = wordsOf(sent->msg);
        words = "-> " + serverOf(sent->to, event.t) + " " + message;
        m_flights.sent(event.node, *sent, event.t, std::string(topic) + message);
    } else if (const auto* delivered = std::get_if<PacketDelivered>(&event.body)) {
        if (const auto flight = m_flights.ended(delivered->id)) {
            const std::string message = flight->data.substr(4);
            words = "<- " + serverOf(flight->from, event.t) + " " + message;
            if (m_range.holds(event.t))
                line(event.t, flight->data.substr(0, 4), serverOf(event.node, event.t) + " " + words);
        }
        return Ok{};
    } else if (const auto* lost = std::get_if<PacketLost>(&event.body)) {
        const auto flight = m_flights.ended(lost->id);
        if (!flight)
            return Ok{};
        topic = "DROP";
        words = "never gets from " + serverOf(flight->from, event.t) + " " + flight->data.substr(4) + " (" + std::string(toString(lost->cause)) + ")";
    } else if (event.node.isEmpty()) {
        topic = std::holds_alternative<Ended>(event.body) ? "" : "TEST"; // what concerns all of them has no column
        words = wordsOf(event.body);
    } else if (!topic.empty()) {
        words = wordsOf(event.body);
    }
    if (words.empty() || topic.empty() || !m_range.holds(event.t))
        return Ok{};
    line(event.t, topic, event.node.isEmpty() ? words : serverOf(event.node, event.t) + " " + words);
    return Ok{};
}

} // namespace raft::trace
