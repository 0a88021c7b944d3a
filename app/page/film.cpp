// SPDX-License-Identifier: MIT
#include "app/page/film.h"

#include "raftcore/narration/narrator.h"
#include "raftcore/narration/text.h"
#include "raftcore/trace/clusterstate.h"
#include "raftcore/trace/jsonlines.h"
#include "raftcore/trace/leadership.h"
#include "raftcore/trace/store.h"

#include <QCoreApplication>
#include <QHash>
#include <QJsonArray>

namespace app::page {

using raft::Error;

using namespace Qt::StringLiterals;
using raft::trace::Known;
using raft::trace::NodeState;

namespace {

struct FilmTr {
    Q_DECLARE_TR_FUNCTIONS(app::page)
};

qint64 whole(std::uint64_t number)
{
    return static_cast<qint64>(number);
}
qint64 whole(raft::Time time)
{
    return time.count();
}

// A value over time: a row for each frame in which it changes.
struct Track {
    QJsonArray rows;
    QJsonArray last;

    void set(qint64 frame, QJsonArray value)
    {
        if (!rows.isEmpty() && value == last)
            return;
        last = value;
        value.prepend(frame);
        rows.append(value);
    }
};

QString shapeOf(raft::MessageKind kind)
{
    using enum raft::MessageKind;
    switch (kind) {
    case RequestVote:
    case PreVote:
    case TimeoutNow:
        return u"ask"_s;
    case VoteAccepted:
    case PreVoteAccepted:
        return u"grant"_s;
    case VoteRejected:
    case PreVoteRejected:
        return u"deny"_s;
    case AppendEntries:
        return u"entries"_s;
    case Heartbeat:
        return u"heartbeat"_s;
    case EntriesAccepted:
    case SnapshotReceived:
        return u"accept"_s;
    case EntriesRejected:
        return u"reject"_s;
    case InstallSnapshot:
        return u"snapshot"_s;
    case Forward:
    case ForwardResult:
        break;
    }
    return u"request"_s;
}

class Camera {
public:
    Camera(const raft::trace::TraceStore& run, raft::trace::ClusterState state)
        : m_header(run.header())
        , m_state(std::move(state))
        , m_narrator(
              [this](raft::PacketId id) {
                  const auto found = m_state.inFlight.find(id);
                  return found == m_state.inFlight.end()
                      ? ui::KnownPacket()
                      : ui::KnownPacket{found->second.from, found->second.msg};
              },
              [&run] { return &run; })
    {
        textOf({}); // so that 0 means no text
        for (const auto& packet : m_state.inFlight)
            follow(packet.first);
    }

    void observe(const raft::trace::Event& event)
    {
        using namespace raft::trace;
        narrate(event);
        m_state.apply(event);
        const EventBody& body = event.body;
        if (const auto* sent = std::get_if<PacketSent>(&body))
            follow(sent->id);
        else if (const auto* due = std::get_if<PacketDue>(&body))
            follow(due->id);
        else if (const auto* duplicated = std::get_if<PacketDuplicated>(&body))
            follow(duplicated->copy);
        else if (const auto* delivered = std::get_if<PacketDelivered>(&body))
            land(delivered->id, Fate::Delivered);
        else if (const auto* lost = std::get_if<PacketLost>(&body))
            land(lost->id, Fate::Lost);
        else if (const auto* appended = std::get_if<raft::EntryAppended>(&body))
            m_nodes[event.node].changedFrom = std::min(m_nodes[event.node].changedFrom, appended->index);
        else if (std::holds_alternative<Started>(body) || std::holds_alternative<Stopped>(body)
                 || std::holds_alternative<Loaded>(body))
            m_nodes[event.node].changedFrom = {};
        else if (std::holds_alternative<FaultBegan>(body) || std::holds_alternative<FaultHealed>(body))
            m_faultsChanged = true;
        m_touched.insert(event.node);
    }

    void shoot(raft::Time now)
    {
        for (const NodeState& node : m_state.nodes) {
            NodeTracks& tracks = m_nodes[node.id];
            const bool isNew = tracks.state.rows.isEmpty();
            m_faultsChanged = m_faultsChanged || isNew;
            if (isNew || m_touched.contains(node.id)) {
                shootNode(node, tracks);
                shootLog(node.log, tracks);
            }
        }
        m_touched.clear();
        if (std::exchange(m_faultsChanged, false))
            shootFaults();
        const NodeState* leader = leaderInForce(m_state);
        m_summary.set(
            frame(),
            {leader != nullptr ? placeOf(leader->id) : -1, ifKnown(Known::Terms, m_state.highestTerm.value()),
             ifKnown(Known::Commits, m_state.highestCommit.value()), whole(m_state.violationCount)});
        m_times.append(whole(now) - (m_shotAt.empty() ? 0 : m_shotAt.back()));
        m_shotAt.push_back(whole(now));
        m_events.append(whole(m_state.n - std::exchange(m_shotEvent, m_state.n)));
    }

    QJsonObject finish()
    {
        while (!m_flights.empty())
            land(m_flights.begin()->first, Fate::InFlight);
        QJsonArray nodes;
        for (const NodeState& node : m_state.nodes) {
            const NodeTracks& tracks = m_nodes[node.id];
            nodes.append(QJsonObject{{u"name"_s, QString(ui::text::of(node.id))},
                                     {u"state"_s, relative(tracks.state.rows)},
                                     {u"timer"_s, relative(tracks.timer.rows, 2)},
                                     {u"log"_s, relative(tracks.log.rows)},
                                     {u"entries"_s, relative(tracks.entries)}});
        }
        return {{u"times"_s, m_times},
                {u"events"_s, m_events},
                {u"texts"_s, m_texts},
                {u"nodes"_s, nodes},
                {u"packets"_s, relative(m_packets, 8)},
                {u"summary"_s, m_summary.rows},
                {u"faults"_s, m_faults.rows},
                {u"sentences"_s, relative(m_sentences)},
                {u"delay"_s, whole(usualDelay())},
                {u"hasLogs"_s, m_header.knows(Known::Logs)},
                {u"captions"_s, QJsonArray()}};
    }

private:
    enum class Fate : std::uint8_t { Delivered, Lost, InFlight };
    struct NodeTracks {
        Track state, timer, log;
        QJsonArray entries;
        std::map<raft::Index, raft::EntryPtr> shown;
        raft::Index changedFrom;
        bool heardHeartbeat = false; // its last message was one
    };
    struct Flight {
        raft::trace::PacketState packet;
        qint64 firstFrame = 0;
        QJsonArray path{}; // pairs of the time since it was sent and the percentage of the way
        bool isRoutine = false;
    };

    qint64 frame() const { return m_times.size(); }
    qint64 ifKnown(Known fact, std::uint64_t value) const { return m_header.knows(fact) ? whole(value) : -1; }
    raft::Duration usualDelay() const { return std::max(m_header.delay, raft::Duration(1'000)); }
    qint64 placeOf(const raft::NodeId& id) const
    {
        const NodeState* node = m_state.node(id);
        return node != nullptr ? node - m_state.nodes.data() : -1;
    }
    qint64 textOf(const QString& text)
    {
        if (!m_textPlaces.contains(text)) {
            m_textPlaces.insert(text, m_texts.size());
            m_texts.append(text);
        }
        return m_textPlaces.value(text);
    }

    // Small numbers compress better: a frame counts from the previous row's, and a time from its frame's.
    QJsonArray relative(const QJsonArray& rows, qsizetype timeColumn = 0) const
    {
        QJsonArray result;
        qint64 previous = 0;
        for (const auto& each : rows) {
            QJsonArray row = each.toArray();
            const qint64 own = row.first().toInteger();
            row[0] = own - std::exchange(previous, own);
            if (timeColumn != 0)
                row[timeColumn] = row.at(timeColumn).toInteger() - m_shotAt.at(static_cast<std::size_t>(own));
            result.append(row);
        }
        return result;
    }

    void narrate(const raft::trace::Event& event)
    {
        const bool isAlarm = std::holds_alternative<raft::trace::Violated>(event.body);
        const bool isPacket = std::holds_alternative<raft::trace::PacketDelivered>(event.body)
            || std::holds_alternative<raft::trace::PacketSent>(event.body)
            || std::holds_alternative<raft::trace::PacketLost>(event.body);
        if (isPacket || m_narrator.weightOf(event) == ui::Weight::Detail)
            return;
        const ui::Story story = m_narrator.tell(event);
        m_sentences.append(
            QJsonArray{frame(), textOf(story.subject), textOf(story.sentence), isAlarm ? 1 : 0});
    }

    QString valuesOf(const NodeState& node) const
    {
        constexpr qsizetype mostValues = 2;
        constexpr qsizetype longestValue = 15;
        QStringList values;
        if (!node.up || !m_header.knows(Known::StateMachine))
            return {};
        for (auto each = node.keyValues->begin(); each != node.keyValues->end() && values.size() < mostValues;
             ++each)
            values << u"%1 = %2"_s.arg(ui::text::plain(each->first, longestValue),
                                       ui::text::plain(each->second, longestValue));
        if (!node.keyValuesKnown || whole(node.keyValues->size()) > mostValues)
            values << u"…"_s;
        return ui::text::plain(values.join(u", "_s).toStdString(), longestValue);
    }

    void shootNode(const NodeState& node, NodeTracks& tracks)
    {
        QString look = QString::fromStdString(std::string(toString(node.role)));
        QString label = ui::Narrator::role(node.role);
        if (!node.up) {
            look = u"down"_s;
            label = FilmTr::tr("down");
        } else if (!m_header.knows(Known::Roles) && node.role == raft::Role::Follower) {
            look = u"unknown"_s;
            label = FilmTr::tr("role unknown");
        }
        if (node.up && node.paused) {
            look += u" paused"_s;
            label = FilmTr::tr("%1, paused", "a role").arg(label);
        }
        QString votes;
        if (node.up && m_header.knows(Known::Votes)
            && (node.role == raft::Role::Candidate || node.role == raft::Role::PreCandidate)) {
            votes = u"●"_s;
            for (const raft::trace::VoteView& vote : node.votes) {
                if (vote.standing == raft::trace::VoteStanding::Granted)
                    votes.prepend(u'●');
                else
                    votes.append(vote.standing == raft::trace::VoteStanding::Refused ? u'×' : u'○');
            }
        }
        tracks.state.set(frame(),
                         {textOf(look), textOf(label), ifKnown(Known::Terms, node.currentTerm.value()),
                          textOf(votes), textOf(valuesOf(node))});
        const auto& timer = node.electionTimer;
        tracks.timer.set(frame(),
                         timer && node.up && !node.paused
                             ? QJsonArray{whole(timer->deadline - timer->setAt), whole(timer->setAt)}
                             : QJsonArray{0, 0});
        const raft::Index durable = m_header.knows(Known::Disks) ? node.durableIndex : node.log.lastIndex();
        tracks.log.set(frame(),
                       {whole(node.log.firstIndex().value()), whole(node.log.lastIndex().value()),
                        whole(node.commitIndex.value()), whole(durable.value())});
    }

    void shootLog(const raft::Log& log, NodeTracks& tracks)
    {
        for (raft::Index index = std::max(tracks.changedFrom, log.firstIndex()); index <= log.lastIndex();
             index = index.next()) {
            const raft::EntryPtr& entry = log.at(index);
            if (std::exchange(tracks.shown[index], entry) != entry)
                tracks.entries.append(
                    QJsonArray{frame(), whole(index.value()), whole(entry->term.value()),
                               entry->term == raft::Term() ? 0 : textOf(ui::Narrator::entry(*entry))});
        }
        tracks.changedFrom = log.lastIndex().next();
    }

    void shootFaults()
    {
        QStringList faults;
        for (const raft::trace::ActiveFault& active : m_state.faults)
            faults << ui::Narrator::fault(active.fault);
        QJsonArray row{textOf(faults.join(u" · "_s))};
        for (const NodeState& from : m_state.nodes) {
            for (const NodeState& to : m_state.nodes) {
                if (from.id != to.id && m_state.isCut(from.id, to.id))
                    row << placeOf(from.id) << placeOf(to.id);
            }
        }
        m_faults.set(frame(), row);
    }

    // Where a packet waits, as a percentage of its way.
    static int waitingPlace(raft::PacketPlace place) { return place == raft::PacketPlace::Gate ? 30 : 95; }

    void follow(raft::PacketId id)
    {
        const auto found = m_state.inFlight.find(id);
        if (found == m_state.inFlight.end() || !found->second.msg)
            return;
        const raft::trace::PacketState& packet = found->second;
        const auto [place, isNew] = m_flights.try_emplace(id, Flight{packet, frame()});
        Flight& flight = place->second;
        if (isNew) {
            const raft::MessageKind kind = kindOf(*packet.msg);
            flight.packet.where = raft::PacketPlace::Link;
            flight.isRoutine = kind == raft::MessageKind::Heartbeat
                || (kind == raft::MessageKind::EntriesAccepted && m_nodes[packet.from].heardHeartbeat);
        }
        for (const raft::PacketPlace where : {flight.packet.where, packet.where}) {
            if (flight.packet.where != packet.where && where != raft::PacketPlace::Link)
                flight.path << whole(m_state.t - packet.sentAt) << waitingPlace(where);
        }
        flight.packet = packet;
    }

    void land(raft::PacketId id, Fate fate)
    {
        const auto taken = m_flights.extract(id);
        if (taken.empty())
            return;
        const Flight& flight = taken.mapped();
        const raft::trace::PacketState& packet = flight.packet;
        const raft::MessageKind kind = kindOf(*packet.msg);
        if (fate == Fate::Delivered)
            m_nodes[packet.to].heardHeartbeat = kind == raft::MessageKind::Heartbeat;
        if (placeOf(packet.from) < 0 || placeOf(packet.to) < 0)
            return;
        QJsonArray row{flight.firstFrame,
                       frame() - flight.firstFrame,
                       placeOf(packet.from),
                       placeOf(packet.to),
                       textOf(flight.isRoutine ? u"heartbeat"_s : shapeOf(kind)),
                       textOf(ui::Narrator::messageName(kind)),
                       whole(termOf(*packet.msg).value()),
                       fate == Fate::Lost ? 1 : 0,
                       whole(packet.sentAt)};
        for (const auto& number : flight.path)
            row.append(number);
        if (packet.where == raft::PacketPlace::Link && fate != Fate::Delivered)
            row << whole(packet.due.value_or(m_state.t + usualDelay()) - packet.sentAt) << 100;
        else if (packet.where != raft::PacketPlace::Link)
            row << whole(m_state.t - packet.sentAt) << waitingPlace(packet.where);
        m_packets.append(row);
    }

    const raft::trace::Header& m_header;
    raft::trace::ClusterState m_state;
    ui::Narrator m_narrator;
    std::map<raft::NodeId, NodeTracks> m_nodes;
    std::set<raft::NodeId> m_touched;
    std::map<raft::PacketId, Flight> m_flights;
    bool m_faultsChanged = true;
    Track m_summary, m_faults;
    QJsonArray m_times, m_events, m_texts, m_packets, m_sentences;
    QHash<QString, qint64> m_textPlaces;
    std::vector<qint64> m_shotAt;
    std::uint64_t m_shotEvent = 0;
};

QString optionText(raft::Time time)
{
    return QString::fromStdString(raft::trace::toText(time));
}

Error tooLong(const raft::trace::TraceStore& run, raft::Time from, std::uint64_t first, std::uint64_t count)
{
    raft::trace::Event beyond;
    run.read(first + mostPageEvents, beyond);
    raft::Time fits = std::max(from, beyond.t - raft::Duration(1));
    if (const raft::Time round = std::chrono::floor<std::chrono::seconds>(fits); round > from)
        fits = round;
    return {FilmTr::tr("the run is too long for a web page: it has %1 events, and a page holds %2. Choose a "
                       "shorter range, such as %3 to %4 (--from %3 --to %4)")
                .arg(ui::text::of(count), ui::text::of(mostPageEvents), optionText(from), optionText(fits))
                .toStdString()};
}

} // namespace

raft::Result<QJsonObject> filmOf(const raft::trace::TraceStore& run, const Options& options,
                                 const std::set<std::uint64_t>& stops)
{
    const raft::Time from = options.from.value_or(raft::Time());
    const raft::Time to = std::min(options.to.value_or(raft::Time::max()), run.lastTime());
    if (from > to)
        return raft::Error{FilmTr::tr("there is nothing in this range; the run ends at %1")
                               .arg(optionText(run.lastTime()))
                               .toStdString()};
    const std::uint64_t first = run.firstAtOrAfter(from);
    const std::uint64_t last = run.firstAtOrAfter(to + raft::Duration(1)) - 1;
    if (last + 1 - first > mostPageEvents)
        return tooLong(run, from, first, last + 1 - first);

    bool goesOn = true;
    const auto report = [&](std::uint64_t n) {
        constexpr std::uint64_t often = 4'096;
        if (options.progress && n % often == 1)
            goesOn = options.progress(static_cast<double>(n) / static_cast<double>(last));
        return goesOn;
    };
    raft::trace::ClusterState state(run.header());
    run.forEach(1, first - 1, [&](const raft::trace::Event& event) {
        state.apply(event);
        return report(event.n);
    });
    Camera camera(run, std::move(state));
    raft::Time now = from;
    run.forEach(first, last, [&](const raft::trace::Event& event) {
        if (event.t > now || stops.contains(event.n - 1))
            camera.shoot(now);
        now = event.t;
        camera.observe(event);
        return goesOn && report(event.n);
    });
    if (!goesOn)
        return raft::Error{FilmTr::tr("the export was canceled").toStdString()};
    camera.shoot(now);
    QJsonObject film = camera.finish();
    film.insert(u"end"_s, whole(to));
    return film;
}

} // namespace app::page
