// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/folding.h"

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/scene.h"

namespace ui {

using namespace raft;
using namespace raft::trace;

namespace {

Index lastIndexIn(const Message& message)
{
    if (const auto* request = std::get_if<AppendEntries>(&message))
        return request->prevLogIndex + request->entries.size();
    if (const auto* reply = std::get_if<EntriesAccepted>(&message))
        return reply->matchIndex;
    const auto* forward = std::get_if<Forward>(&message);
    return Index(forward != nullptr ? forward->request : 0);
}

} // namespace

Folding::Link& Folding::linkOf(std::size_t from, std::size_t to)
{
    m_links.resize(std::max(m_links.size(), from + 1));
    m_links[from].resize(std::max(m_links[from].size(), to + 1));
    return m_links[from][to];
}

Fold Folding::ofSending(const PacketSent& sent, std::size_t from, std::size_t to, bool isOfStream)
{
    // A rejection in a higher term than the request's deposes the leader, which is no routine of a stream.
    const auto* rejection = std::get_if<EntriesRejected>(&sent.msg);
    if (isOfStream && !scene::isRoutine(sent.msg)
        && (rejection == nullptr || rejection->term.value() == linkOf(to, from).term))
        return Fold::Stream;
    Link& link = linkOf(from, to);
    const std::tuple gist(kindOf(sent.msg), termOf(sent.msg), lastIndexIn(sent.msg));
    const bool isRetry = std::exchange(link.gist, gist) == gist && link.isGistLost;
    link.isGistLost = isRetry;
    return m_inFlight[sent.id] = isRetry ? Fold::Retry : Fold::News;
}

Fold Folding::ofEnd(const index::Packet& packet, std::optional<LossCause> loss)
{
    Link& link = linkOf(packet.from, packet.to);
    const bool isCut = loss == LossCause::Cut || loss == LossCause::CutInFlight;
    const bool wasCut = std::exchange(link.isCut, isCut);
    if (!loss) {
        link.term = packet.term;
        m_arrived = packet;
    }
    if (const auto sent = m_inFlight.extract(packet.packet()); !sent.empty()) {
        link.isGistLost = loss.has_value();
        return !loss || loss == LossCause::ByHand ? Fold::News : sent.mapped();
    }
    if (loss == LossCause::ByHand || (isCut && !wasCut)) // The first loss shows where a partition cuts.
        return Fold::News;
    return packet.category == static_cast<std::uint8_t>(Category::Heartbeats) ? Fold::Heartbeat
                                                                              : Fold::Stream;
}

// The reply to a heartbeat is news if it tells the leader of entries that it did not know the follower to have.
Fold Folding::ofProgress(const ProgressChanged& progress, bool isOfStream)
{
    if (!m_arrived || m_arrived->kind != MessageKind::EntriesAccepted)
        return Fold::Never;
    const std::pair match(m_arrived->term, progress.match);
    const bool hasGrown = std::exchange(linkOf(m_arrived->from, m_arrived->to).match, match) < match;
    const bool isRoutine = m_arrived->category == static_cast<std::uint8_t>(Category::Heartbeats);
    return isRoutine && hasGrown && !progress.match.isZero() && !isOfStream ? Fold::News : Fold::Never;
}

// The network holds or copies a packet.
Fold Folding::ofHandling(PacketId id) const
{
    const auto sent = m_inFlight.find(id);
    return m_isByHand ? Fold::News : sent != m_inFlight.end() ? sent->second : Fold::Heartbeat;
}

Fold Folding::ofNode(const Event& event, bool isOfStream)
{
    const index::EventClass kind{event.body.index()};
    if (kind.is<Requested, Responded, EntryAppended, CommitAdvanced>()) {
        m_hasOccasion = m_hasOccasion || (kind.is<Requested>() && !isOfStream);
        return isOfStream ? Fold::Stream : Fold::News;
    }
    if (const auto* role = std::get_if<RoleChanged>(&event.body)) {
        m_hasOccasion = m_hasOccasion || role->to == Role::Leader;
        return role->from == Role::PreCandidate && role->to == Role::PreCandidate ? Fold::Retry : Fold::News;
    }
    if (const auto* snapshot = std::get_if<SnapshotNoted>(&event.body))
        return snapshot->what == SnapshotNoted::What::Installed ? Fold::News : Fold::Never;
    if (kind.is<Started>())
        return event.t > Time() ? Fold::News : Fold::Never;
    return kind.is<Stopped, Paused, Resumed, TermChanged, LogTruncated, FaultBegan, FaultHealed, Violated>()
        ? Fold::News
        : Fold::Never;
}

Fold Folding::of(const Event& event, const index::Packet* packet, bool isOfStream, StepPart step,
                 const index::Timeline& timeline)
{
    if (step == StepPart::First) {
        m_isByHand = std::holds_alternative<CommandGiven>(event.body);
        m_hasOccasion = false;
        m_arrived.reset();
    }
    if (const auto* sent = std::get_if<PacketSent>(&event.body)) {
        if (scene::isRoutine(sent->msg) && !m_hasOccasion)
            return Fold::Heartbeat;
        const auto from = timeline.find(event.node), to = timeline.find(sent->to);
        return from && to ? ofSending(*sent, *from, *to, isOfStream) : Fold::Never;
    }
    if (const auto* due = std::get_if<PacketDue>(&event.body))
        return due->where == PacketPlace::Link ? Fold::Never : ofHandling(due->id);
    if (const auto* copied = std::get_if<PacketDuplicated>(&event.body)) {
        const Fold fold = ofHandling(copied->id);
        return fold == Fold::News ? m_inFlight[copied->copy] = fold : fold;
    }
    if (const auto* progress = std::get_if<ProgressChanged>(&event.body))
        return ofProgress(*progress, isOfStream);
    if (packet == nullptr)
        return ofNode(event, isOfStream);
    const auto* lost = std::get_if<PacketLost>(&event.body);
    return ofEnd(*packet, lost != nullptr ? std::optional(lost->cause) : std::nullopt);
}

} // namespace ui
