// SPDX-License-Identifier: MIT
// Reads the steps that are shown from the trace, and makes a plot of them.
#include "raftcore/analysis/sequence/plot.h"

#include "raftcore/analysis/index/linkeffect.h"
#include "raftcore/analysis/narration/folding.h"
#include "raftcore/analysis/narration/labels.h"
#include "raftcore/analysis/narration/scene.h"
#include "raftcore/analysis/sequence/words.h"
#include "raftcore/trace/observe/messages.h"

#include <algorithm>
#include <map>
#include <ranges>

namespace ui::sequence {

using namespace raft;
using namespace raft::trace;
using index::EventClass;
using index::Packet;

namespace {

// A shorter pause belongs to its story: it is less than any usual election timeout.
constexpr std::chrono::milliseconds shortestIdleTime{100};
// While a message is under way, the cluster is waiting and not idle, unless that takes this long.
constexpr std::chrono::seconds shortestFoldedFlight{1};
constexpr std::chrono::milliseconds longestBroadcast{5}; // of another program

Arrow::End endOf(const Packet& packet)
{
    if (packet.fate != index::PacketFate::Lost)
        return Arrow::End::Arrived;
    if (packet.cause == LossCause::Cut || packet.cause == LossCause::CutInFlight)
        return Arrow::End::Cut;
    return packet.cause == LossCause::ReceiverDown ? Arrow::End::ReceiverDown : Arrow::End::Lost;
}

} // namespace

// Makes one plot.
class Plotter::Reader {
public:
    Reader(const Plotter& plotter, EventRange events)
        : m_plotter(plotter)
        , m_view(plotter.m_view)
        , m_run(m_view.run)
        , m_plot{plotter.m_lanes, {}, {}, events}
    { }

    Plot read()
    {
        const EventRange events = m_plot.events;
        for (std::uint64_t next = m_plotter.shownAfter(events.first - 1); next != 0 && next <= events.last;) {
            const StepSpan step = m_plotter.stepOf(next);
            if (m_plotter.isOnLanes(next)) {
                readStep(step);
                next = step.last;
            }
            next = m_plotter.shownAfter(next);
        }
        for (const auto& [position, isHeld] : m_packets)
            addMessage(m_run.packets()[position], isHeld);
        nameCells();
        orderArrows();
        nameBroadcasts();
        std::ranges::stable_sort(m_plot.beats, {}, &Beat::event);
        addBands();
        addCuts();
        return std::move(m_plot);
    }

private:
    void readStep(StepSpan step)
    {
        m_step = step.first;
        m_hasTimedOut = false;
        m_cause.reset();
        m_hasNews = false;
        m_view.trace.forEach(std::max(step.first, m_plot.events.first),
                             std::min(step.last, m_plot.events.last), [this](const Event& event) {
                                 readEvent(event);
                                 return true;
                             });
        if (m_cause && m_hasNews) // It has changed something.
            addCause(*m_cause);
    }

    // A reply comes with the heartbeat that it answers.
    void addCause(std::uint32_t position)
    {
        m_packets.try_emplace(position, false);
        const Packet packet = m_run.packets()[position];
        const std::uint64_t step = m_plotter.stepOf(packet.sentN).first;
        if (packet.kind != MessageKind::EntriesAccepted || !m_plot.events.contains(step)
            || !m_run.events().classOf(step).is<PacketDelivered>())
            return;
        const auto request = m_run.packets().ofEvent(step);
        if (request && m_run.packets()[*request].from == packet.to)
            m_packets.try_emplace(*request, false);
    }

    void readEvent(const Event& event)
    {
        const EventClass& kind = m_run.events().classOf(event.n);
        const Fold fold = foldOf(kind.label);
        m_hasNews = m_hasNews || fold == Fold::News;
        // A retry in a step that is shown may be the reply to its message, which must not seem unanswered.
        const bool isShown = fold == Fold::News || fold == Fold::Retry
            || (fold != Fold::Never && m_plotter.isUnfolded(event.n));
        if (kind.is<PacketSent, PacketDelivered, PacketLost, PacketDuplicated, PacketDue>())
            return readPacket(event, isShown);
        if (const auto incident = isShown ? incidentOf(m_view, event) : std::nullopt)
            return addIncident(event, *incident);
        const std::optional<std::size_t> lane = m_plotter.laneOf(kind.row);
        if (!lane)
            return;
        if (kind.is<Requested, Responded>())
            return isShown ? addClientArrow(event, *lane) : void();
        // A step that is shown has all its changes, also those of a stream.
        if (std::optional<Note> note = noteOn(m_view, event, m_hasTimedOut))
            addNote(event, *lane, std::move(*note));
        const auto* role = std::get_if<RoleChanged>(&event.body);
        if (!m_run.knows(Known::Reasons)
            && (kind.is<CommitAdvanced>() || (role != nullptr && role->to == Role::Follower)))
            showLastArrival(event, kind.row);
    }

    // Another program reveals what a message has changed only in a later step, such as that of its reply.
    void showLastArrival(const Event& event, std::size_t row)
    {
        constexpr std::uint64_t maxEventsBetween = 500;
        const std::uint64_t first =
            std::max({m_plot.events.first, event.n - std::min(event.n, maxEventsBetween),
                      m_run.events().firstAtOrAfter(event.t - shortestIdleTime)});
        for (std::uint64_t n = event.n; n-- > first;) {
            const EventClass& kind = m_run.events().classOf(n);
            if (Event arrival; kind.row == row && kind.is<PacketDelivered>() && m_view.trace.read(n, arrival))
                return readPacket(arrival, true);
        }
    }

    void readPacket(const Event& event, bool isShown)
    {
        const auto* due = std::get_if<PacketDue>(&event.body);
        const bool arrives = std::holds_alternative<PacketDelivered>(event.body);
        if (!isShown && !arrives)
            return;
        const auto position =
            due != nullptr ? m_run.packets().find(due->id) : m_run.packets().ofEvent(event.n);
        if (!position || !m_plotter.laneOf(m_run.packets()[*position].from)
            || !m_plotter.laneOf(m_run.packets()[*position].to))
            return;
        if (isShown)
            m_packets[*position] |= due != nullptr;
        else
            m_cause = position;
    }

    void addIncident(const Event& event, const Incident& incident)
    {
        const Incident* last = m_plot.beats.empty() ? nullptr : m_plot.beats.back().as<Incident>();
        if (last == nullptr || m_plot.beats.back().time != event.t || last->words.text != incident.words.text)
            m_plot.beats.push_back({event.n, m_step, event.t, 0, incident});
    }

    // Entries of one term that follow each other share a cell.
    void addNote(const Event& event, std::size_t lane, Note note)
    {
        m_hasTimedOut = m_hasTimedOut || note.symbol == Symbol::Timeout;
        Beat* last = m_plot.beats.empty() ? nullptr : &m_plot.beats.back();
        Note* cell = last != nullptr && last->step == m_step ? std::get_if<Note>(&last->what) : nullptr;
        if (note.symbol == Symbol::Entry && cell != nullptr && cell->symbol == Symbol::Entry
            && cell->term == note.term && cell->last.next() == note.first) {
            cell->last = note.last;
            cell->entries.push_back(note.entries.front());
            return;
        }
        m_plot.beats.push_back({event.n, m_step, event.t, lane, std::move(note)});
    }

    // A cell says if entries before it are folded, and names its term if that is older than its node's.
    void nameCells()
    {
        std::vector<std::optional<Index>> lastIndexes(m_plot.lanes.size());
        for (Beat& beat : m_plot.beats) {
            auto* cell = std::get_if<Note>(&beat.what);
            if (cell == nullptr || cell->symbol != Symbol::Entry)
                continue;
            const std::optional<Index> last = std::exchange(lastIndexes[beat.lane], cell->last);
            Text words =
                (last && last->next() < cell->first ? "… " : "") + indexRange(cell->first, cell->last);
            const Term own = m_run.timeline().termAfter(m_run.events().classOf(beat.event).row, beat.event);
            if (!cell->term.isZero() && cell->term != own)
                words += ", " + SequenceTr::tr("term %1").arg(text::of(cell->term));
            cell->inside = measured(m_view, words, Type::Small);
        }
    }

    void addClientArrow(const Event& event, std::size_t lane)
    {
        if (std::optional<Note> unanswered = noteOn(m_view, event, false))
            return addNote(event, 0, std::move(*unanswered));
        Arrow arrow{.sent = event.n, .ended = event.n, .sendingStep = m_step, .endingStep = m_step};
        if (const auto* request = std::get_if<Requested>(&event.body)) {
            arrow.to = lane;
            arrow.name = measured(m_view, nameOfRequest(*request));
            arrow.client = request->client;
            arrow.firstSerial = request->serial;
            arrow.lastSerial = request->serial + std::max<std::size_t>(1, request->entries.size()) - 1;
        } else {
            const auto& reply = std::get<Responded>(event.body);
            arrow.from = lane;
            arrow.name = measured(m_view, nameOfReply(reply));
            arrow.ink = reply.outcome == Outcome::Ok ? Ink::Good : Ink::Fault;
            arrow.client = reply.client;
            arrow.firstSerial = arrow.lastSerial = reply.serial;
        }
        arrow.description = routeOf(arrow, arrow.name.text);
        m_plot.arrows.push_back(std::move(arrow));
    }

    [[nodiscard]] Text routeOf(const Arrow& arrow, const Text& words) const
    {
        return Text("%1 → %2: %3")
            .arg(m_plot.lanes[arrow.from].name.text, m_plot.lanes[arrow.to].name.text, words);
    }

    // A failed consistency check is no reason to ignore a message: its reply repairs the log.
    [[nodiscard]] std::optional<Why> whyIgnored(const Packet& packet) const
    {
        std::optional<Why> reason;
        if (packet.fate == index::PacketFate::Ignored) {
            m_view.trace.forEach(packet.endN, m_plotter.stepOf(packet.endN).last, [&](const Event& event) {
                const auto* ignored = std::get_if<MessageIgnored>(&event.body);
                if (ignored != nullptr && !std::holds_alternative<raft::why::LogTooShort>(ignored->why)
                    && !std::holds_alternative<raft::why::TermMismatch>(ignored->why)
                    && !std::holds_alternative<raft::why::HigherTerm>(ignored->why))
                    reason = ignored->why;
                return ignored == nullptr;
            });
        }
        return reason;
    }

    // Whether an earlier arrow on the same link has carried the same entries in the same term.
    [[nodiscard]] bool isSentAgain(const Arrow& arrow) const
    {
        const auto* request = std::get_if<AppendEntries>(arrow.message.get());
        return request != nullptr && !request->entries.empty() && !arrow.isCopy()
            && std::ranges::any_of(m_plot.arrows, [&](const Arrow& earlier) {
                   const auto* other = std::get_if<AppendEntries>(earlier.message.get());
                   return other != nullptr && earlier.from == arrow.from && earlier.to == arrow.to
                       && other->term == request->term && other->prevLogIndex == request->prevLogIndex
                       && other->entries.size() == request->entries.size();
               });
    }

    void addMessage(const Packet& packet, bool isHeld)
    {
        const bool hasEnded = !packet.isUnderWay() && packet.endN <= m_view.horizon;
        Arrow arrow{.from = m_plotter.laneOf(packet.from).value_or(0),
                    .to = m_plotter.laneOf(packet.to).value_or(0),
                    .sent = packet.sentN,
                    .ended = hasEnded ? packet.endN : 0,
                    .sendingStep = m_plotter.stepOf(packet.sentN).first,
                    .endingStep = hasEnded ? m_plotter.stepOf(packet.endN).first : 0,
                    .end = hasEnded ? endOf(packet) : Arrow::End::UnderWay,
                    .isHeld = isHeld,
                    .packet = packet.packet(),
                    .message = knownPacket(m_view.trace, m_run, packet.packet()).msg};
        const std::optional<Why> ignored = hasEnded ? whyIgnored(packet) : std::nullopt;
        TextList remarks;
        const auto remark = [&remarks](bool holds, const Text& words) {
            if (holds)
                remarks.push_back(words);
        };

        remark(arrow.isCopy(), SequenceTr::tr("copy"));
        remark(isHeld, SequenceTr::tr("held"));
        remark(ignored && holdsAny<raft::why::StaleTerm, raft::why::StaleReply>(*ignored),
               SequenceTr::tr("stale"));
        remark(arrow.end == Arrow::End::Lost, SequenceTr::tr("lost"));
        arrow.remark = measured(m_view, Text::join(remarks, ", "));
        arrow.name.text = arrow.message ? nameOfMessage(*arrow.message, m_run.knows(Known::Reasons))
                                        : Narrator::messageName(packet.kind);
        if (isSentAgain(arrow) || (arrow.message && isResent(*arrow.message)))
            arrow.name.text += ", " + SequenceTr::tr("again");
        arrow.ink = arrow.message ? inkOfMessage(*arrow.message) : Ink::Text;
        arrow.description =
            routeOf(arrow, arrow.message ? Narrator::message(*arrow.message) : arrow.name.text);
        if (ignored) {
            arrow.end = Arrow::End::Ignored;
            arrow.description =
                SequenceTr::tr("%1; ignored: %2").arg(arrow.description, Narrator::why(*ignored));
        } else if (arrow.isLost()) {
            arrow.description =
                SequenceTr::tr("%1; lost: %2").arg(arrow.description, Narrator::cause(packet.cause));
        }
        m_plot.arrows.push_back(std::move(arrow));
    }

    // The beats of the arrows come last, because only now do the arrows have their positions.
    void orderArrows()
    {
        std::ranges::sort(m_plot.arrows, {}, &Arrow::sent);
        for (std::size_t i = 0; i < m_plot.arrows.size(); ++i) {
            const Arrow& arrow = m_plot.arrows[i];
            if (m_plot.events.contains(arrow.sent))
                m_plot.beats.push_back(
                    {arrow.sent, arrow.sendingStep, timeOf(arrow.sent), arrow.from, Departure{i}});
            if (m_plot.events.contains(arrow.ended))
                m_plot.beats.push_back(
                    {arrow.ended, arrow.endingStep, timeOf(arrow.ended), arrow.to, Arrival{i}});
        }
    }

    // Another program sends the requests of a broadcast one by one, and each is a step of its own.
    [[nodiscard]] std::size_t broadcastOf(std::size_t position) const
    {
        const Arrow& own = m_plot.arrows[position];
        const auto earlier = std::span(m_plot.arrows).first(position) | std::views::reverse;
        const auto last = std::ranges::find(earlier, own.from, &Arrow::from);
        if (last == earlier.end() || !own.packet || !last->packet || last->name.text != own.name.text)
            return position;
        const bool isTogether = last->sendingStep == own.sendingStep
            || (!m_run.knows(Known::Reasons) && own.ink == Ink::Text && last->to != own.to
                && timeOf(own.sent) - timeOf(m_plot.arrows[last->broadcast].sent) < longestBroadcast);
        return isTogether ? last->broadcast : position;
    }

    void nameBroadcasts()
    {
        std::vector<Arrow>& arrows = m_plot.arrows;
        // The name of a broadcast that is wholly lost stands after its last cross.
        std::vector<std::uint64_t> lastEnds(arrows.size());
        for (std::size_t i = 0; i < arrows.size(); ++i) {
            arrows[i].broadcast = broadcastOf(i);
            std::uint64_t& last = lastEnds[arrows[i].broadcast];
            last = std::max(last, arrows[i].isLost() ? arrows[i].ended : UINT64_MAX);
        }
        for (Arrow& arrow : arrows) {
            arrow.mayName = !arrow.isLost() || arrow.ended == lastEnds[arrow.broadcast];
            arrow.name =
                measured(m_view, arrow.name.text + (arrow.remark.isEmpty() ? "" : ", ") + arrow.remark.text);
        }
    }

    [[nodiscard]] Time timeOf(std::uint64_t event) const { return m_run.events().timeOf(event); }

    [[nodiscard]] Band bandOf(EventRange events, Time from, Time until) const
    {
        Band band{events, until, messagesSentIn(m_run, events)};
        band.lines.push_back(measured(m_view, text::duration(until - from), Type::Strong));
        if (band.messages == 0)
            return band;
        const auto has = [&](Fold fold) {
            const index::EventSet sent(m_run.events(), [fold](const EventClass& each) {
                return each.is<PacketSent>() && foldOf(each.label) == fold;
            });
            return events.contains(sent.after(events.first - 1));
        };
        const Text what = has(Fold::News) ? SequenceTr::tr("other lanes")
            : has(Fold::Stream)           ? SequenceTr::tr("stream")
            : has(Fold::Retry)            ? SequenceTr::tr("retries")
                                          : SequenceTr::tr("heartbeats");
        band.lines.push_back(measured(m_view, what, Type::Small));
        band.lines.push_back(
            measured(m_view, SequenceTr::tr("%Ln messages", nullptr, countOf(band.messages)), Type::Small));
        return band;
    }

    void addBands()
    {
        std::vector<Beat> beats;
        std::uint64_t event = m_plot.events.first - 1, busyUntil = 0;
        Time time = timeOf(m_plot.events.first);
        auto arrow = m_plot.arrows.begin();
        const auto foldUpTo = [&](std::uint64_t next, Time until) {
            for (; arrow != m_plot.arrows.end() && arrow->sent <= event; ++arrow)
                busyUntil = std::max(busyUntil, arrow->ended != 0 ? arrow->ended : UINT64_MAX);
            if (until - time
                >= (busyUntil >= next ? Duration(shortestFoldedFlight) : Duration(shortestIdleTime)))
                beats.push_back({event + 1, 0, time, 0, bandOf({event + 1, next - 1}, time, until)});
        };
        for (Beat& beat : m_plot.beats) {
            foldUpTo(beat.event, beat.time);
            event = beat.event;
            time = beat.time;
            beats.push_back(std::move(beat));
        }
        const std::uint64_t last = m_plot.events.last;
        foldUpTo(last + 1, last == m_view.playhead ? std::max(m_view.now, timeOf(last)) : timeOf(last));
        m_plot.beats = std::move(beats);
    }

    void addCuts()
    {
        std::vector<const index::FaultSpan*> spans;
        for (const index::FaultSpan& span : m_run.timeline().faults()) {
            if (span.began <= m_plot.events.last && (span.healed == 0 || span.healed > m_plot.events.first)
                && holdsAny<fault::Cut, fault::Partition>(span.fault))
                spans.push_back(&span);
        }
        std::vector<const Fault*> known;
        std::vector<bool> cuts(m_plot.lanes.size());
        for (Beat& beat : m_plot.beats) {
            std::vector<const Fault*> acting;
            for (const index::FaultSpan* span : spans) {
                // Faults that end at one instant share a beat, and a band begins before its first event.
                const bool hasEnded = beat.as<Incident>() != nullptr && span->to && *span->to <= beat.time;
                if (!hasEnded && span->actsAt(beat.event - (beat.as<Band>() != nullptr ? 1 : 0)))
                    acting.push_back(&span->fault);
            }
            if (std::exchange(known, acting) != acting)
                cuts = cutsOf(acting, beat.time);
            beat.cuts = cuts;
        }
    }

    [[nodiscard]] std::vector<bool> cutsOf(const std::vector<const Fault*>& faults, Time time) const
    {
        const auto nodes = m_run.timeline().nodes() | std::views::transform(&index::NodeLife::id)
            | std::ranges::to<std::vector>();
        const index::LinkFaults links(faults, nodes, std::nullopt, time);
        const auto isBlocked = [&](std::size_t from, std::size_t to) {
            return links.effectOn(nodes[from], nodes[to]).state == index::LinkState::Blocked;
        };
        std::vector<bool> cuts(m_plot.lanes.size());
        for (std::size_t lane = 1; lane < cuts.size(); ++lane) {
            const auto above = m_plot.lanes[lane - 1].row, own = m_plot.lanes[lane].row;
            cuts[lane] = above && own && (isBlocked(*above, *own) || isBlocked(*own, *above));
        }
        return cuts;
    }

    const Plotter& m_plotter;
    const View& m_view;
    const index::RunIndex& m_run;
    Plot m_plot;
    std::map<std::uint32_t, bool> m_packets; // that are drawn, and whether each was held
    std::uint64_t m_step = 0;
    bool m_hasTimedOut = false, m_hasNews = false; // in this step
    std::optional<std::uint32_t> m_cause;          // the routine packet whose arrival began this step
};

Plot Plotter::plot(EventRange events) const
{
    return Reader(*this, events).read();
}

} // namespace ui::sequence
