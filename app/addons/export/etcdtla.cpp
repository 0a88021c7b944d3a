// SPDX-License-Identifier: MIT
#include "app/addons/export/etcdtla.h"

#include "raftcore/consensus/rulebook.h"
#include "raftcore/files/errortext.h"
#include "raftcore/trace/durationtext.h"
#include "app/addons/export/wording.h"

#include <ostream>

namespace raft::trace {

using etcd::Type;

namespace {

constexpr std::size_t mostLanded = 1024; // packets that are remembered: a person may send an old one once more

// Events of the network: they name a node, but no code of it runs.
bool isOfNetwork(const EventBody& body)
{
    return holdsAny<PacketDue, PacketLost, PacketDuplicated>(body);
}

std::string_view roleName(etcd::Role role)
{
    switch (role) {
    case etcd::Role::Candidate:
        return "StateCandidate";
    case etcd::Role::Leader:
        return "StateLeader";
    case etcd::Role::Follower:
        break;
    }
    return "StateFollower";
}

std::string_view typeName(Type type)
{
    switch (type) {
    case Type::AppResp:
        return "MsgAppResp";
    case Type::Vote:
        return "MsgVote";
    case Type::VoteResp:
        return "MsgVoteResp";
    case Type::Snap:
        return "MsgSnap";
    case Type::App:
        break;
    }
    return "MsgApp";
}

} // namespace

// ------------------------------------------------------------ lines

// etcd's validate.sh sorts the file as text, starting at the third colon-separated field. A line number of fixed width
// in that place keeps the order, which the cluster's time would not: many steps share a microsecond.
JsonLine& EtcdTlaExporter::beginLine(std::string_view tag)
{
    constexpr std::uint64_t padding = 1'000'000'000'000;
    return m_line.begin().member("tag", tag).member("ts", std::to_string(padding + ++m_lines).substr(1));
}

void EtcdTlaExporter::line(std::string_view name, const Node& node, const State& state, const Message* message)
{
    beginLine("trace").open("event");
    m_line.member("name", name).member("nid", node.name);
    m_line.open("state").member("term", state.term.value());
    m_line.member("vote", state.vote ? nameOf(*state.vote) : "0").member("commit", state.commit.value()).close();
    m_line.member("role", roleName(state.role)).member("log", state.last.value());
    auto& writer = m_line.writer();
    m_line.key("conf");
    writer.StartArray();
    writer.StartArray();
    for (const NodeId& id : m_order)
        m_line.string(nameOf(id));
    writer.EndArray();
    writer.StartArray();
    writer.EndArray();
    writer.EndArray();
    if (message) {
        m_line.open("msg").member("type", typeName(message->type)).member("term", message->term.value());
        m_line.member("from", nameOf(message->from)).member("to", nameOf(message->to));
        m_line.member("entries", message->entries).member("logTerm", message->logTerm.value());
        m_line.member("index", message->index.value()).member("commit", message->commit.value());
        m_line.member("vote", "0").flag("reject", message->reject).member("rejectHint", std::uint64_t{0}).close();
    }
    m_line.close().put(*m_out);
}

std::string_view EtcdTlaExporter::nameOf(const NodeId& id) const
{
    const auto found = m_nodes.find(id);
    return found == m_nodes.end() ? "0" : std::string_view(found->second.name);
}

etcd::Node* EtcdTlaExporter::nodeOf(const NodeId& id)
{
    const auto found = m_nodes.find(id);
    return found == m_nodes.end() ? nullptr : &found->second;
}

Result<> EtcdTlaExporter::fail(const std::string& reason, std::string_view remedy) const
{
    TextList sentences{files::ErrorText::tr("event %1 cannot be expressed in etcd's specification: %2.").arg(m_n, reason)};
    if (!remedy.empty())
        sentences.push_back(files::ErrorText::tr("To avoid that, record the run with %1.").arg(remedy));
    if (m_stepBegan > Time(1))
        sentences.push_back(files::ErrorText::tr("To export the part before that event, add --to %1.").arg(toText(m_stepBegan - Duration(1))));
    return Error{Text::join(sentences, " ")};
}

// ------------------------------------------------------------ the run

// The trace specification has no step that duplicates a message, so the sender is shown to send a duplicated request
// several times. A duplicated reply needs no step, because receiving a reply again changes nothing.
void EtcdTlaExporter::survey(const Event& event)
{
    if (const auto* copied = std::get_if<PacketDuplicated>(&event.body))
        ++m_duplicates[copied->id.number];
    surveyOverlaps(event);
}

void EtcdTlaExporter::beginSurvey(const Header& header)
{
    const bool takesShortcuts = !std::ranges::contains(header.rulesOff, toString(Rule::Shortcuts));
    for (const NodeId& id : header.configuration.voters)
        m_surveyed[id].takesShortcuts = takesShortcuts;
}

// The specification takes nothing from an AppendEntries that begins among the receiver's committed entries. Without
// etcd's shortcuts, a node takes the rest of it. The two agree if the message is shown to begin at that commit index.
void EtcdTlaExporter::surveyOverlaps(const Event& event)
{
    if (const auto* rule = std::get_if<RuleSwitched>(&event.body); rule && rule->name == toString(Rule::Shortcuts)) {
        for (auto& [id, node] : m_surveyed) {
            if (event.node.isEmpty() || event.node == id)
                node.takesShortcuts = rule->on;
        }
    } else if (const auto* copied = std::get_if<PacketDuplicated>(&event.body)) {
        if (const auto original = m_surveyedAppends.find(copied->id); original != m_surveyedAppends.end())
            m_surveyedAppends.emplace(copied->copy, original->second);
    } else if (const auto* lost = std::get_if<PacketLost>(&event.body)) {
        m_surveyedAppends.erase(lost->id);
    }
    const auto found = m_surveyed.find(event.node);
    if (found == m_surveyed.end())
        return;
    Surveyed& node = found->second;
    visitSealed(Overloaded{
                    [&](const Started& e) {
                        node.firstIndex = e.firstIndex;
                        node.commit = std::max(std::min(e.commitIndex, e.lastIndex), e.snapshotIndex);
                    },
                    [&](const CommitAdvanced& e) { node.commit = e.to; },
                    [&](const LogCompacted& e) { node.firstIndex = e.firstIndex; },
                    [&](const SnapshotNoted& e) {
                        if (e.what == SnapshotNoted::What::Installed)
                            node = {node.takesShortcuts, e.index.next(), e.index};
                    },
                    [&](const PacketSent& e) {
                        if (const auto* m = std::get_if<AppendEntries>(&e.msg); m && !m->entries.empty())
                            m_surveyedAppends[e.id] = {m->prevLogIndex, m->prevLogIndex + m->entries.size()};
                    },
                    [&](const PacketDelivered& e) {
                        const auto append = m_surveyedAppends.extract(e.id);
                        if (!append || node.takesShortcuts)
                            return;
                        const auto [prev, last] = append.mapped();
                        const bool isInLog = prev.next() >= node.firstIndex; // else the node takes the shortcut too
                        if (isInLog && prev < node.commit && node.commit < last)
                            m_trimmed[e.id].index = node.commit;
                    },
                    [](const auto&) {},
                },
                event.body);
}

Result<> EtcdTlaExporter::begin(const Header& header, const ExportRange& range, std::ostream& out)
{
    m_out = &out;
    if (range.from > Time(0))
        return Error{files::ErrorText::tr("etcd's specification checks a run from its beginning, so --from cannot be used")};
    if (!header.knows(Known::Reasons) || !header.knows(Known::Disks))
        return Error{files::ErrorText::tr("an imported run has too little information for etcd's specification")};
    if (!header.configuration.learners.empty() || header.configuration.isJoint())
        return Error{files::ErrorText::tr("the run begins with learners or a joint configuration, but this export needs a fixed set of voters")};
    m_order = header.configuration.voters;
    std::sort(m_order.begin(), m_order.end());
    if (m_order.empty())
        return Error{files::ErrorText::tr("the run has no voters")};
    for (std::size_t i = 0; i < m_order.size(); ++i) {
        Node& node = m_nodes[m_order[i]];
        node.id = m_order[i];
        node.name = std::to_string(i + 1);
    }
    if (const std::string words = rulesOffOf(header); !words.empty())
        beginLine("remark").member("text", words).put(out); // the model looks at the tag "trace" alone
    for (const NodeId& id : m_order)
        line("InitState", m_nodes[id]);
    return Ok{};
}

Result<> EtcdTlaExporter::take(const Event& event)
{
    if (isOfNetwork(event.body)) {
        note(event);
        return Ok{};
    }
    if (!m_step.empty() && (event.node != m_step.front().node || beginsStep(event))) {
        if (const auto closed = closeStep(); !closed)
            return closed;
    }
    if (const auto* rule = std::get_if<RuleSwitched>(&event.body)) {
        if (rule->name == "saveCommitIndex")
            m_savesCommit = rule->on || (m_savesCommit && !event.node.isEmpty()); // restarted() checks the value itself.
        return Ok{};
    }
    if (const auto* packet = std::get_if<PacketSent>(&event.body))
        m_packets.insert_or_assign(packet->id, packetOf(event.node, *packet));
    if (!event.node.isEmpty() && m_nodes.contains(event.node))
        m_step.push_back(event);
    return Ok{};
}

Result<> EtcdTlaExporter::end()
{
    return closeStep();
}

std::string EtcdTlaExporter::warning() const
{
    if (!m_hasLostDisk)
        return {};
    return files::ErrorText::tr("TLC may reject this run. A node that lost its disk denies votes that etcd's specification expects it to grant.");
}

bool EtcdTlaExporter::beginsStep(const Event& event) const
{
    return visitSealed(Overloaded{
                          [](const Started&) { return true; },
                          [](const Stopped&) { return true; },
                          [](const PacketDelivered&) { return true; },
                          [](const TimerFired&) { return true; },
                          [](const WriteDurable&) { return true; },
                          [](const DiskError&) { return true; },
                          [](const Requested&) { return true; },
                          [](const RequestsTaken&) { return true; },
                          [](const AdminGiven&) { return true; },
                          [](const Paused&) { return true; },
                          [](const Resumed&) { return true; },
                          [](const auto&) { return false; },
                      },
                      event.body);
}

// Packets are followed as they go, whoever they belong to.
EtcdTlaExporter::Packet EtcdTlaExporter::packetOf(const NodeId& from, const PacketSent& sent)
{
    Packet packet{from, sent.to, sent.msg, false, {}};
    Message& message = packet.message;
    message.from = from;
    message.to = sent.to;
    message.term = termOf(sent.msg);
    packet.isModelled = std::visit(
        Overloaded{
            [&](const RequestVote& m) {
                message.type = Type::Vote;
                message.index = m.lastLogIndex;
                message.logTerm = m.lastLogTerm;
                return !m.pre;
            },
            [&](const VoteAccepted& m) {
                message.type = Type::VoteResp;
                return !m.pre;
            },
            [&](const VoteRejected& m) {
                message.type = Type::VoteResp;
                message.reject = true;
                return !m.pre;
            },
            [&](const AppendEntries& m) {
                message.type = Type::App;
                message.index = m.prevLogIndex;
                message.logTerm = m.prevLogTerm;
                message.entries = m.entries.size();
                message.commit = std::min(m.leaderCommit, m.prevLogIndex + m.entries.size()); // there, the leader limits it
                return true;
            },
            [&](const EntriesAccepted& m) {
                message.type = Type::AppResp;
                message.index = m.matchIndex;
                return true;
            },
            [&](const EntriesRejected& m) {
                message.type = Type::AppResp;
                message.index = m.prevLogIndex;
                message.reject = true;
                return true;
            },
            [](const auto&) { return false; },
        },
        sent.msg);
    if (auto* append = std::get_if<AppendEntries>(&packet.body))
        append->entries.clear();
    return packet;
}

void EtcdTlaExporter::note(const Event& event)
{
    if (const auto* lost = std::get_if<PacketLost>(&event.body)) {
        m_packets.erase(lost->id);
    } else if (const auto* copied = std::get_if<PacketDuplicated>(&event.body)) {
        const auto original = m_packets.find(copied->id);
        const auto old = std::find_if(m_delivered.begin(), m_delivered.end(),
                                      [&](const auto& each) { return each.first == copied->id; });
        if (original != m_packets.end())
            m_packets.insert_or_assign(copied->copy, Packet(original->second));
        else if (old != m_delivered.end())
            m_packets.insert_or_assign(copied->copy, old->second);
        else if (copied->from && copied->msg) // one that was lost, and is sent once more
            m_packets.insert_or_assign(copied->copy, packetOf(*copied->from, PacketSent{copied->id, event.node, *copied->msg}));
    }
}

// All events of one input to one node.
Result<> EtcdTlaExporter::closeStep()
{
    if (m_step.empty())
        return Ok{};
    const std::vector<Event> step = std::exchange(m_step, {});
    Node& node = m_nodes.at(step.front().node);
    Input input;
    m_n = step.front().n;
    m_stepBegan = step.front().t;
    if (const auto* delivered = std::get_if<PacketDelivered>(&step.front().body)) {
        const auto packet = m_packets.find(delivered->id);
        if (packet != m_packets.end() && m_nodes.contains(packet->second.from)) {
            input.packet = std::move(packet->second);
            input.id = delivered->id;
            if (const auto trimmed = m_trimmed.extract(input.id))
                input.packet->message = trimmed.mapped();
            input.before = node.state;
            m_packets.erase(packet);
            m_delivered.emplace_back(input.id, *input.packet);
            if (m_delivered.size() > mostLanded)
                m_delivered.pop_front();
            look(input, step);
            if (const auto received = receive(node, input); !received)
                return received;
        }
    }
    for (const Event& event : step) {
        m_n = event.n;
        if (node.appended > 0 && !std::holds_alternative<EntryAppended>(event.body))
            answerSelf(node);
        if (const auto handled = handle(node, input, event); !handled)
            return handled;
    }
    if (node.appended > 0)
        answerSelf(node);
    if (node.hasPending)
        ready(node);
    return Ok{};
}

} // namespace raft::trace
