// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/labels.h"

#include "raftcore/analysis/narration/actioneffects.h"
#include "raftcore/analysis/narration/folding.h"
#include "raftcore/analysis/narration/pagereader.h"
#include "raftcore/analysis/narration/repeats.h"
#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/wire/encoder.h"

#include <set>

namespace ui {

using namespace raft::trace;
using raft::Role;
using raft::index::RunIndex;

namespace spacetime {

namespace {

std::optional<MarkKind> ofRole(const raft::RoleChanged& role)
{
    switch (role.to) {
    case Role::Leader:
        return MarkKind::Elected;
    case Role::Candidate:
        return MarkKind::Campaign;
    case Role::PreCandidate:
        return MarkKind::PreCampaign;
    case Role::Follower:
    case Role::Learner:
        break;
    }
    return role.from == Role::Leader || role.from == Role::Candidate ? std::optional(MarkKind::SteppedDown)
                                                                     : std::nullopt;
}

} // namespace

std::optional<MarkKind> markOf(const Event& event)
{
    using Result = std::optional<MarkKind>;
    return visitSealed(raft::Overloaded{
                           [](const Started&) -> Result { return MarkKind::Started; },
                           [](const Stopped&) -> Result { return MarkKind::Stopped; },
                           [](const Paused&) -> Result { return MarkKind::Paused; },
                           [](const Resumed&) -> Result { return MarkKind::Resumed; },
                           [](const TimerFired& e) -> Result {
                               return e.timer == raft::Timer::Election ? Result(MarkKind::Timeout)
                                                                       : std::nullopt;
                           },
                           [](const raft::TermChanged&) -> Result { return MarkKind::NewTerm; },
                           [](const raft::RoleChanged& e) -> Result { return ofRole(e); },
                           [](const raft::VoteDecided& e) -> Result {
                               return e.granted ? MarkKind::VoteGranted : MarkKind::VoteRefused;
                           },
                           [](const raft::EntryAppended&) -> Result { return MarkKind::Appended; },
                           [](const raft::LogTruncated&) -> Result { return MarkKind::Truncated; },
                           [](const raft::CommitAdvanced&) -> Result { return MarkKind::Committed; },
                           [](const WriteDurable&) -> Result { return MarkKind::Durable; },
                           [](const DiskError&) -> Result { return MarkKind::DiskTrouble; },
                           [](const DiskChanged&) -> Result { return MarkKind::DiskTrouble; },
                           [](const Requested&) -> Result { return MarkKind::Asked; },
                           [](const Responded& e) -> Result {
                               return e.outcome == Outcome::Ok ? MarkKind::Answered : MarkKind::Refused;
                           },
                           [](const raft::SnapshotNoted&) -> Result { return MarkKind::Snapshot; },
                           [](const raft::ConfigurationTaken& e) -> Result {
                               return e.index.isZero() ? std::nullopt : Result(MarkKind::Members);
                           },
                           [&](const AdminGiven&) -> Result {
                               return event.node.isEmpty() ? std::nullopt : Result(MarkKind::ByHand);
                           },
                           [](const auto&) -> Result { return std::nullopt; },
                       },
                       event.body);
}

std::optional<MarkKind> markOf(const raft::index::Label& label)
{
    return label.mark == 0 ? std::nullopt : std::optional(static_cast<MarkKind>(label.mark - 1));
}

} // namespace spacetime

namespace {

static_assert(categoryCount <= raft::index::PacketTable::mostCategories);

// Follows the user's entries from the request to the commit. Without a session, an entry does not name its client, so
// it is recognized by its command.
class OwnEntries {
public:
    bool areCommittedBy(const Event& event)
    {
        if (const auto* request = std::get_if<Requested>(&event.body); request && request->client == "you") {
            m_requested.insert_range(request->entries);
        } else if (const auto* appended = std::get_if<raft::EntryAppended>(&event.body)) {
            note(appended->index, *appended->entry);
        } else if (const auto* commit = std::get_if<raft::CommitAdvanced>(&event.body)) {
            const std::size_t waiting = m_appended.size();
            m_appended.erase(m_appended.begin(), m_appended.upper_bound(commit->to));
            return m_appended.size() < waiting;
        }
        return false;
    }

private:
    void note(raft::Index index, const raft::Entry& entry)
    {
        if (const auto known = m_appended.find(index); known != m_appended.end()) {
            if (known->second >= entry.term) // A follower appends it.
                return;
            m_appended.erase(known);
        }
        if (const auto found = m_requested.find(entry.data);
            found != m_requested.end() && std::pair(entry.term, index) > m_newest) {
            m_requested.erase(found);
            m_appended[index] = entry.term;
        }
        m_newest = std::max(m_newest, std::pair(entry.term, index));
    }

    std::multiset<std::string> m_requested;
    std::map<raft::Index, raft::Term> m_appended;
    std::pair<raft::Term, raft::Index> m_newest; // of all entries; anything older is a copy
};

// Recognizes the requests of streams, their entries, and the commits of nothing but such entries. While a stream runs,
// entries also get lost or overtake each other all the time.
class StreamRoutine {
public:
    bool includes(const Event& event, Category category)
    {
        if (const auto* given = std::get_if<CommandGiven>(&event.body)) {
            const auto command = raft::cluster::commandFromTrace(given->command);
            if (const auto* stream =
                    command ? std::get_if<raft::cluster::command::AppendStream>(&*command) : nullptr)
                m_clients[stream->client] = stream->perSecond > 0;
        }
        if (m_clients.empty())
            return false;
        if (isMishap(event) && (category == Category::Replication || category == Category::Clients))
            return isRunning();
        if (const auto* request = std::get_if<Requested>(&event.body))
            return m_clients.contains(request->client);
        if (std::holds_alternative<RequestsTaken>(event.body))
            return isRunning();
        if (const auto* reply = std::get_if<Responded>(&event.body))
            return m_clients.contains(reply->client);
        if (const auto* appended = std::get_if<raft::EntryAppended>(&event.body)) {
            const bool isOfStream = m_clients.contains(appended->entry->client);
            if (!isOfStream)
                m_others.insert(appended->index);
            else if (!m_first)
                m_first = appended->index;
            return isOfStream;
        }
        const auto* commit = std::get_if<raft::CommitAdvanced>(&event.body);
        return commit != nullptr && m_first && commit->from.next() >= *m_first
            && m_others.upper_bound(commit->from) == m_others.upper_bound(commit->to);
    }

    // Whether a message carries or answers nothing but entries of streams.
    bool includes(const raft::NodeId& from, const PacketSent& sent)
    {
        if (m_clients.empty())
            return false;
        if (const auto* request = std::get_if<raft::AppendEntries>(&sent.msg)) {
            return std::ranges::all_of(request->entries, [this](const raft::EntryPtr& entry) {
                return m_clients.contains(entry->client);
            });
        }
        if (const auto* reply = std::get_if<raft::EntriesAccepted>(&sent.msg)) {
            return m_first && reply->prevLogIndex.next() >= *m_first
                && m_others.upper_bound(reply->prevLogIndex) == m_others.upper_bound(reply->matchIndex);
        }
        if (const auto* forward = std::get_if<raft::Forward>(&sent.msg)) {
            const bool isOfStream =
                !forward->entries.empty() && m_clients.contains(forward->entries.front().client);
            if (!isOfStream)
                m_otherForwards.emplace(from, forward->request);
            return isOfStream;
        }
        if (const auto* result = std::get_if<raft::ForwardResult>(&sent.msg))
            return !m_otherForwards.contains({sent.to, result->request});
        return std::holds_alternative<raft::EntriesRejected>(sent.msg) && isRunning();
    }

    bool isRunning() const
    {
        return std::ranges::any_of(m_clients, [](const auto& client) { return client.second; });
    }

private:
    static bool isMishap(const Event& event)
    {
        if (const auto* lost = std::get_if<PacketLost>(&event.body))
            return lost->cause != raft::LossCause::ByHand;
        const auto* ignored = std::get_if<raft::MessageIgnored>(&event.body);
        return ignored != nullptr
            && raft::holdsAny<raft::why::StaleReply, raft::why::LogTooShort>(ignored->why);
    }

    std::map<std::string, bool> m_clients; // and whether each one's stream runs
    std::optional<raft::Index> m_first;    // of a stream's entries
    std::set<raft::Index> m_others;        // the other entries since a stream began
    std::set<std::pair<raft::NodeId, std::uint64_t>> m_otherForwards; // likewise, by sender and number
};

// Recognizes the events that the row of an election sums up, from the pre-votes to the commit of the winner's no-op.
class ElectionParts {
public:
    bool includes(const Event& event, Category category, const raft::index::Timeline& timeline)
    {
        if (const auto* appended = std::get_if<raft::EntryAppended>(&event.body);
            appended && appended->entry->type == raft::EntryType::NoOp)
            m_newestNoOp = std::max(m_newestNoOp, std::pair(appended->entry->term, appended->index));
        if (const auto* commit = std::get_if<raft::CommitAdvanced>(&event.body))
            return commit->from < m_newestNoOp.second && m_newestNoOp.second <= commit->to;
        const auto* role = std::get_if<raft::RoleChanged>(&event.body);
        if (role == nullptr) {
            return category == Category::Elections
                && raft::index::EventClass{event.body.index()}
                       .is<raft::VoteDecided, raft::TermChanged, TimerFired, PacketLost,
                           raft::MessageIgnored>();
        }
        if (role->to == Role::Candidate || role->to == Role::Leader || role->from == Role::Candidate)
            return true;
        // A leader's step down is news of its own. So is a pre-vote against a working leader, which leads to no election.
        const raft::index::LeaderSpan& working = timeline.committers().back();
        const bool challengesLeader = working.leader && role->term >= working.term;
        return !challengesLeader && (role->to == Role::PreCandidate || role->from == Role::PreCandidate);
    }

private:
    std::pair<raft::Term, raft::Index> m_newestNoOp;
};

// A command is filtered with the events that it leads to.
Category categoryOfCommand(const CommandGiven& given)
{
    namespace c = raft::cluster::command;
    const auto command = raft::cluster::commandFromTrace(given.command);
    const auto is = [&command]<class... Kind>() {
        return command && (std::holds_alternative<Kind>(*command) || ...);
    };
    if (is.operator()<c::AppendCommand, c::ReadRange, c::AppendStream, c::ReadState, c::ConfigureClient,
                      c::RetryRequest, c::GiveUp>())
        return Category::Clients;
    if (is.operator()<c::AddNode, c::ChangeMembers, c::AbortChange>())
        return Category::Members;
    if (is.operator()<c::Transfer, c::AbortTransfer, c::ForgetLeader>())
        return Category::Elections;
    return is.operator()<c::TakeSnapshot>() ? Category::Snapshots : Category::Faults;
}

class Labeler {
public:
    explicit Labeler(const Header& header) : m_splitter(header)
    {
        m_envelope.cluster = raft::wire::isName(header.cluster) ? header.cluster : "cluster";
        m_envelope.incarnation = raft::Incarnation(1);
        m_envelope.cookie = 4'503'599'627'370'496; // no trace holds the cookie; nearly all have 16 digits
    }

    raft::index::Annotation operator()(const Event& event, const raft::index::Packet* packet,
                                       const raft::index::Timeline& timeline)
    {
        raft::index::Annotation note = describe(event, packet, timeline);
        note.label.step = m_splitter.partOf(event);
        note.label.commitsOwnEntry = m_ownEntries.areCommittedBy(event);
        note.label.isOfStream = m_stream.includes(event, static_cast<Category>(note.label.category))
            && !note.label.commitsOwnEntry;
        note.label.isOfElection =
            m_elections.includes(event, static_cast<Category>(note.label.category), timeline)
            && !note.label.commitsOwnEntry;
        const auto* sent = std::get_if<PacketSent>(&event.body);
        const bool isOfStream = sent != nullptr                         ? m_stream.includes(event.node, *sent)
            : std::holds_alternative<raft::ProgressChanged>(event.body) ? m_stream.isRunning()
                                                                        : note.label.isOfStream;
        note.label.fold =
            static_cast<std::uint8_t>(m_folding.of(event, packet, isOfStream, note.label.step, timeline));
        if (const std::uint64_t action = m_actions.actionOf(event, note.label, timeline)) {
            note.label.isRepeat = true; // Like a repeat, it shares the row of an earlier event.
            note.repeatOf = action;
        }
        return note;
    }

private:
    raft::index::Annotation describe(const Event& event, const raft::index::Packet* packet,
                                     const raft::index::Timeline& timeline)
    {
        raft::index::Annotation note;
        // Wiping a disk or rolling it back is healed at once, which is no news.
        const bool followsDisk =
            std::exchange(m_diskChanged, std::holds_alternative<DiskChanged>(event.body));
        // Many events are labeled like the first of their kind.
        const bool isUniform =
            raft::index::EventClass{event.body.index()}.is<PacketDue, WriteStarted, WriteDurable>()
            || (packet && std::holds_alternative<PacketDelivered>(event.body));
        std::optional<raft::index::Label>& uniform = m_uniform[event.body.index()];
        if (isUniform && uniform) {
            note.label = *uniform;
            note.label.category = packet ? packet->category : uniform->category;
            return note;
        }
        const Weight weight = followsDisk && std::holds_alternative<FaultHealed>(event.body)
            ? Weight::Detail
            : m_narrator.weightOf(event);
        const auto* given = std::get_if<CommandGiven>(&event.body);
        const Category category = packet ? static_cast<Category>(packet->category)
            : given                      ? categoryOfCommand(*given)
                                         : m_narrator.categoryOf(event);
        note.label.weight = static_cast<std::uint8_t>(weight);
        note.label.category = static_cast<std::uint8_t>(category);
        note.label.rules = m_page.read(event).lines;
        if (const auto mark = spacetime::markOf(event))
            note.label.mark = static_cast<std::uint8_t>(static_cast<int>(*mark) + 1);
        if (isUniform)
            uniform = note.label;
        if (const auto* started = std::get_if<Started>(&event.body))
            m_envelope.disk = started->disk; // all disk ids are equally long

        if (const auto* sent = std::get_if<PacketSent>(&event.body)) {
            note.bytes = sizeOf(event.node, *sent);
        } else if (weight != Weight::Detail
                   && !raft::index::EventClass{event.body.index()}
                           .is<PacketDelivered, raft::EntryAppended, raft::CommitAdvanced>()) {
            // Repeats looks only at the kind of a message, so any message of that kind will do.
            KnownPacket known = packet
                ? KnownPacket{timeline.nodes()[packet->from].id, m_encoded[packet->kind].message}
                : KnownPacket();
            for (Repeats& repeats : m_repeats)
                repeats.advance(event);
            // The futile pre-votes of all nodes for one term share a row.
            const auto* role = std::get_if<raft::RoleChanged>(&event.body);
            std::optional<Event> ofAnyNode;
            if (role != nullptr && role->to == Role::PreCandidate)
                ofAnyNode = Event{event.n, event.t, {}, *role};
            const auto series = m_repeats[category == Category::Heartbeats ? 1 : 0].add(
                ofAnyNode ? *ofAnyNode : event, [&](raft::PacketId) { return known; });
            note.label.isRepeat = series && series->repeats > 0;
            note.repeatOf = series ? series->first : 0;
        }
        return note;
    }

    struct Encoded {
        std::shared_ptr<raft::Message> message;
        std::size_t size = 0; // without the sender, the receiver and the id
    };

    // The size of the message as a datagram without a key.
    std::size_t sizeOf(const raft::NodeId& from, const PacketSent& sent)
    {
        // A broadcast repeats its message, and so do the replies to it.
        std::size_t address = from.size() + sent.to.size();
        for (std::uint64_t digits = sent.id.number; digits > 0; digits /= 10)
            ++address;
        Encoded& last = m_encoded[raft::kindOf(sent.msg)];
        if (last.message && *last.message == sent.msg)
            return last.size + address;
        m_envelope.src = from;
        m_envelope.dest = sent.to;
        m_envelope.id = sent.id;
        m_bytes.clear();
        (void)raft::wire::appendUnsealed(m_bytes, m_envelope,
                                         sent.msg); // what cannot be written has a size too
        std::size_t size = m_bytes.size() + std::string_view(R"(,"crc":"01234567"})").size();
        // A trace keeps only the length of a snapshot's bytes.
        if (const auto* chunk = std::get_if<raft::InstallSnapshot>(&sent.msg);
            chunk && chunk->data.bytes.size() < chunk->data.length)
            size += static_cast<std::size_t>(chunk->data.length) - chunk->data.bytes.size();
        if (!last.message)
            last.message = std::make_shared<raft::Message>();
        *last.message = sent.msg;
        last.size = size - address;
        return size;
    }

    StepSplitter m_splitter;
    OwnEntries m_ownEntries;
    StreamRoutine m_stream;
    ElectionParts m_elections;
    Folding m_folding;
    ActionEffects m_actions;
    Narrator m_narrator;
    std::array<std::optional<raft::index::Label>, std::variant_size_v<EventBody::variant>>
        m_uniform; // by kind
    alight::Reader m_page;
    // Heartbeats have their own series, so that hiding them never hides the first row of visible repeats.
    std::array<Repeats, 2> m_repeats;
    std::map<raft::MessageKind, Encoded> m_encoded; // the latest
    bool m_diskChanged = false;                     // in the previous event
    raft::wire::Envelope m_envelope;
    std::string m_bytes;
};

} // namespace

raft::index::Annotator annotatorFor(const Header& header)
{
    return Labeler(header);
}

RunIndex indexOf(const TraceStore& trace)
{
    raft::index::Indexer indexer(trace.header(), annotatorFor(trace.header()));
    indexer.catchUp(trace);
    return indexer.index();
}

KnownPacket knownPacket(const TraceStore& trace, const RunIndex& run, raft::PacketId id)
{
    Event event;
    const auto listed = run.packets().find(id);
    if (!listed || !trace.read(run.packets()[*listed].sentN, event))
        return {};
    if (const auto* sent = std::get_if<PacketSent>(&event.body))
        return {event.node, std::make_shared<const raft::Message>(sent->msg)};
    if (const auto* copy = std::get_if<PacketDuplicated>(&event.body); copy && copy->from && copy->msg)
        return {*copy->from, std::make_shared<const raft::Message>(*copy->msg)};
    return id.copies > 0 ? knownPacket(trace, run, {id.number, 0}) : KnownPacket();
}

namespace {

std::optional<raft::Configuration> configurationAt(const TraceStore& trace, const RunIndex& run,
                                                   const raft::NodeId& node, std::uint64_t n)
{
    const auto row = run.timeline().find(node);
    const raft::index::EventSet taken(run.events(), [row](const raft::index::EventClass& event) {
        return event.is<raft::ConfigurationTaken>() && row == event.row;
    });
    Event event;
    const std::uint64_t last = taken.before(std::min(n, run.size() + 1));
    if (last == 0 || !trace.read(last, event))
        return std::nullopt;
    return std::get<raft::ConfigurationTaken>(event.body).configuration;
}

} // namespace

Narrator narratorFor(const TraceStore& trace, const RunIndex& run)
{
    return Narrator([&trace, &run](raft::PacketId id) { return knownPacket(trace, run, id); },
                    [&trace] { return &trace; },
                    [&run](FaultId id, std::uint64_t healed) {
                        const raft::index::FaultSpan* span = run.timeline().fault(id, healed);
                        return span ? std::optional(FaultBegan{span->id, span->fault, span->repeat})
                                    : std::nullopt;
                    },
                    [&trace, &run](const raft::NodeId& node, std::uint64_t n) {
                        return configurationAt(trace, run, node, n);
                    });
}

} // namespace ui
