// SPDX-License-Identifier: MIT
#include "raftcore/teaching/page/film.h"

#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/narration/keymoments.h"
#include "raftcore/analysis/narration/labels.h"
#include "raftcore/analysis/narration/lognews.h"
#include "raftcore/analysis/narration/logstrip.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/stepstory.h"
#include "raftcore/analysis/narration/useraction.h"
#include "raftcore/analysis/narration/viewpoint.h"
#include "raftcore/analysis/why/commitstatus.h"
#include "raftcore/analysis/why/outagewords.h"
#include "raftcore/teaching/page/messagesheets.h"
#include "raftcore/teaching/page/sceneparts.h"
#include "raftcore/teaching/page/votetracks.h"
#include "raftcore/trace/jsonlines.h"
#include "raftcore/trace/leadership.h"

#include <algorithm>
#include <cmath>
#include <deque>
#include <set>
#include <unordered_map>
#include <utility>

namespace raft::page {

using trace::Known;
using trace::NodeState;
using ui::Narrator;

namespace {

const char* shapeOf(MessageKind kind)
{
    using enum MessageKind;
    switch (kind) {
    case RequestVote:
    case PreVote:
    case TimeoutNow:
        return "ask";
    case VoteAccepted:
    case PreVoteAccepted:
        return "grant";
    case VoteRejected:
    case PreVoteRejected:
        return "deny";
    case AppendEntries:
        return "entries";
    case Heartbeat:
        return "heartbeat";
    case EntriesAccepted:
    case SnapshotReceived:
        return "accept";
    case EntriesRejected:
        return "reject";
    case InstallSnapshot:
        return "snapshot";
    case Forward:
    case ForwardResult:
        break;
    }
    return "request";
}

Text valuesOf(const NodeState& node)
{
    constexpr std::size_t mostValues = 2;
    constexpr std::size_t longestValue = 15;
    TextList values;
    for (auto each = node.keyValues->begin(); each != node.keyValues->end() && values.size() < mostValues;
         ++each)
        values.push_back(ui::text::plain(each->first, longestValue) + " = "
                         + ui::text::plain(each->second, longestValue));
    if (!node.keyValuesKnown || node.keyValues->size() > mostValues)
        values.emplace_back("…");
    return ui::text::plain(Text::join(values, ", "), longestValue);
}

// Where a packet waits, as a percentage of its way.
int waitingPlace(PacketPlace place)
{
    return place == PacketPlace::Gate ? 30 : 95;
}

Value styleOfScene()
{
    namespace scene = ui::scene;
    const auto fraction = [](double number) {
        return Value::verbatim(std::to_string(std::lround(number * 1e3)) + "e-3");
    };
    return Value::object({{"overwriteStays", scene::overwriteStays},
                          {"captionStaysCurrent", scene::captionStaysCurrent},
                          {"commitStays", scene::commitStays},
                          {"keyMomentStays", ui::keyMomentStays.count()},
                          {"snapshotWord", scene::snapshotWord()},
                          {"fadingShare", fraction(scene::fadingShare)},
                          {"fastestSlowMotion", fraction(scene::fastestSlowMotion)},
                          {"slowestLingering", fraction(ui::slowestLingering)},
                          {"sight", fraction(scene::sight)},
                          {"firstSeenAt", fraction(scene::firstSeenAt)},
                          {"voteColumnsAtOnce", voteColumnsAtOnce},
                          {"maxLargeMessages", scene::maxLargeMessages},
                          {"maxNodesWithLargeMessages", scene::maxNodesWithLargeMessages}});
}

Error tooLong(const trace::TraceStore& run, Time from, std::uint64_t first, std::uint64_t count)
{
    trace::Event beyond;
    run.read(first + mostPageEvents, beyond);
    Time fits = std::max(from, beyond.t - Duration(1));
    if (const Time round = std::chrono::floor<std::chrono::seconds>(fits); round > from)
        fits = round;
    return {PageTr::tr("the run is too long for a web page: it has %1 events, and a page holds %2. Choose a "
                       "shorter range, such as %3 to %4 (--from %3 --to %4)")
                .arg(ui::text::of(count), ui::text::of(mostPageEvents), trace::toText(from),
                     trace::toText(fits))};
}

} // namespace

class Camera::Impl {
public:
    Impl(const trace::TraceStore& run, Scenes scenes, Time from, Stops stops)
        : m_run(run)
        , m_state(run.header())
        , m_indexer(run.header(), ui::annotatorFor(run.header()))
        , m_narrator(
              [this](PacketId id) {
                  const auto found = m_state.inFlight.find(id);
                  return found == m_state.inFlight.end()
                      ? ui::KnownPacket()
                      : ui::KnownPacket{found->second.from, found->second.msg};
              },
              [&run] { return &run; }, {},
              [this](const NodeId& id, std::uint64_t) {
                  const NodeState* node = m_state.node(id);
                  return node != nullptr ? std::optional(node->configuration) : std::nullopt;
              })
        , m_hasScenes(scenes == Scenes::Recorded)
        , m_stops(std::move(stops))
        , m_from(from)
        , m_now(from)
    {
        textOf({}); // so that 0 means no text
    }

    std::optional<Value> take(std::uint64_t last, Time end, const std::function<bool(double)>& goesOn)
    {
        bool isCanceled = false;
        bool hasBegun = !m_shotAt.empty();
        m_indexer.catchUp(m_run, last);
        const ui::RunSteps steps(runIndex());
        m_run.forEach(m_state.n + 1, last, [&](const trace::Event& event) {
            if (event.t < m_now) {
                m_state.apply(event);
            } else {
                if (!std::exchange(hasBegun, true))
                    followAll();
                const bool beginsStep =
                    runIndex().events().classOf(event.n).label.step == trace::StepPart::First;
                if (m_state.n > 0 && m_state.n != m_shotEvent
                    && (event.t > m_now || (beginsStep && !m_step.empty()) || m_stops.contains(event.n - 1)))
                    shoot();
                m_now = event.t;
                if (const auto step = beginsStep ? steps.at(event.n) : std::nullopt)
                    beginStep(*step, event);
                observe(event);
            }
            isCanceled = goesOn && event.n % 4'096 == 1
                && !goesOn(static_cast<double>(event.n) / static_cast<double>(last));
            return !isCanceled;
        });
        if (isCanceled)
            return std::nullopt;
        if (!hasBegun)
            followAll();
        if (m_shotAt.empty() || m_state.n != m_shotEvent)
            shoot();
        return piece(end);
    }

    // Only for a camera that has taken nothing.
    Value takeStill(const trace::ClusterState& known, const ui::scene::Viewing& viewing,
                    const ui::scene::VoteTable& votes, std::size_t maxColumns)
    {
        m_state = known;
        m_shortestAge = ui::scene::shortestAgeOf(viewing);
        followAll();
        std::map<NodeId, trace::PacketState>
            arrivals; // The latest on each link glides the last part of its way.
        for (const trace::EndedPacket& ended : known.ended) {
            if (m_now >= ended.endedAt + viewing.fade)
                continue;
            trace::PacketState& packet = arrivals[ended.packet.from] = ended.packet;
            packet.sentAt = ended.endedAt;
            packet.due = ended.endedAt + viewing.fade;
        }
        for (const auto& [from, packet] : arrivals)
            m_flights.emplace(packet.id, Flight{packet, 0, {0, std::lround(100 * ui::scene::firstSeenAt)}});
        for (const auto& [node, commit] : viewing.news.commits)
            m_nodes[node].commits.add(0, {whole(commit.last.value() + 1 - commit.first.value())});
        for (const auto& [node, overwrite] : viewing.news.overwrites) {
            Row row;
            for (const auto& [index, entry] : overwrite.entries)
                addOverwritten(index, *entry, row);
            m_nodes[node].overwrites.add(0, row);
        }
        for (const NodeState& node : known.nodes)
            m_nodes[node.id].changedFrom = Index(node.log.lastIndex().value()
                                                 - std::min(node.log.lastIndex().value(), mostShownEntries));
        m_votes.shootColumns(frame(), votes, known, votes.size() - std::min(votes.size(), maxColumns));
        shoot();
        return piece(m_now);
    }

    const index::RunIndex& indexOfRun()
    {
        m_indexer.catchUp(m_run);
        return runIndex();
    }

private:
    enum class Fate : std::uint8_t { Delivered, Lost, InFlight };
    struct NodeTracks {
        Track state, facts, timer, log, entries, overwrites, commits;
        std::map<Index, EntryPtr> shown;
        Index changedFrom;
    };
    struct Flight {
        trace::PacketState packet;
        std::int64_t firstFrame = 0;
        Row path{}; // pairs of the time since it was sent and the percentage of the way
    };

    void observe(const trace::Event& event)
    {
        using namespace trace;
        narrate(event);
        narrateOutage(event);
        markLog(event);
        m_state.apply(event);
        const EventBody& body = event.body;
        const auto is = [&body]<class... Kind>() { return (std::holds_alternative<Kind>(body) || ...); };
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
        else if (const auto* appended = std::get_if<EntryAppended>(&body))
            m_nodes[event.node].changedFrom = std::min(m_nodes[event.node].changedFrom, appended->index);
        else if (is.operator()<Started, Stopped, Loaded>())
            m_nodes[event.node].changedFrom = {};
        m_concernsAll = m_concernsAll
            || is.operator()<FaultBegan, FaultHealed, Started, Stopped, RoleChanged, TermChanged,
                             ConfigurationTaken, trace::Paused, trace::Resumed, trace::RuleSwitched,
                             trace::AdminGiven>();
        m_hasCardNews =
            m_hasCardNews || is.operator()<Requested, Responded, Violated, LogTruncated, VoteDecided>();
        m_touched.insert(event.node);
    }

    void beginStep(ui::StepSpan step, const trace::Event& first)
    {
        const ui::StepStory story = ui::tellStep(step, m_state, m_run, runIndex());
        m_step = {textOf(story.sentence), textOf(story.reasons), placeOf(first.node)};
        m_stepSpan = step;
        m_stepEvent = first;
    }

    // Few parts of scenes differ, so each is stored once, as a text.
    Row rowOf(const Value::Members& parts)
    {
        Row row;
        for (const auto& [name, part] : parts)
            row.push_back(part.json() == "[]" ? 0 : textOf(part.json()));
        return row;
    }

    // The scene of a large cluster takes long to make, and says little. So it is made only while it has labels or
    // something happens that could give it some, and the steps have none of their own.
    void shootScenes(bool endsStep)
    {
        using ui::scene::Focus;
        const bool isLarge = m_state.nodes.size() > ui::scene::maxNodesWithLargeMessages;
        const bool hasNews =
            std::exchange(m_hasCardNews, false) || m_concernsAll || m_stops.contains(m_state.n);
        if (isLarge && !m_hasLabels && !hasNews)
            return;
        ui::scene::Viewing viewing = viewingOf(m_state, m_run.header(), m_now);
        viewing.isSlow = !isLarge;
        if (!isLarge || m_overwriteFrame >= 0)
            viewing.news = m_news.at(m_run, m_state, m_now, 0);
        const ui::scene::Scene scene = ui::scene::sceneOf(m_state, viewing);
        m_hasLabels = !scene.notices.empty() || !scene.nodeNotes.empty() || !scene.logNotes.empty()
            || !scene.seats.empty() || !scene.arrows.empty();
        const Row usual = rowOf(labelsOfFocus(scene, m_state));
        m_cards.set(frame(), rowOf(cardsOf(scene, m_state, viewing)));
        m_usual.set(frame(), usual);
        const auto addLabels = [&](std::optional<Focus> focus, Row& row) {
            viewing.focus = std::move(focus);
            const Row own = rowOf(labelsOfFocus(ui::scene::sceneOf(m_state, viewing), m_state));
            for (std::size_t i = 0; i < own.size(); ++i)
                row.push_back(own[i] == usual[i] ? -1 : own[i]);
        };
        if (endsStep && !isLarge)
            addLabels(ui::scene::focusOnEvent(m_stepEvent, m_state, Focus::Source::Sentence), m_step);
        for (auto [stop, end] = m_stops.equal_range(m_state.n); stop != end; ++stop) {
            const auto& [caption, focus] = stop->second;
            if (caption == 0)
                continue;
            Row row{caption};
            addLabels(focus, row);
            m_captions.add(frame(), row);
        }
    }

    void shoot()
    {
        const bool endsStep = !m_step.empty() && m_state.n >= m_stepSpan.last;
        if (m_hasScenes)
            shootScenes(endsStep);
        if (endsStep)
            m_steps.add(frame(), std::exchange(m_step, {}));
        for (const NodeState& node : m_state.nodes) {
            NodeTracks& tracks = m_nodes[node.id];
            m_concernsAll = m_concernsAll || !tracks.state.isSet();
            if (m_concernsAll || m_touched.contains(node.id)) {
                shootNode(node, tracks);
                shootLog(node.log, tracks);
            }
        }
        m_touched.clear();
        if (m_state.viewpoint.isEmpty()) // A still brings its own columns.
            m_votes.followVotes(frame(), runIndex(), m_state, m_concernsAll);
        if (std::exchange(m_hasTimerNews, false) || m_concernsAll)
            m_votes.shootRace(frame(), m_state, m_run.header(), m_now);
        m_votes.shootFocus(frame(), m_state, m_now);
        shootCommitStatus();
        if (std::exchange(m_concernsAll, false))
            shootCuts();
        m_violated.set(frame(), {whole(ui::scene::violatedIndexOf(m_state).value())});
        const NodeState* leader = leaderInForce(m_state);
        m_summary.set(
            frame(),
            {leader != nullptr ? placeOf(leader->id) : -1, ifKnown(Known::Terms, m_state.highestTerm.value()),
             ifKnown(Known::Commits, m_state.highestCommit.value()), whole(m_state.violationCount),
             m_commitStatus[0], m_commitStatus[1], m_commitStatus[2], m_state.electionsByHand ? 1 : 0});
        m_times.push_back(m_now.count() - (m_shotAt.empty() ? 0 : m_shotAt.back()));
        m_shotAt.push_back(m_now.count());
        m_events.push_back(whole(m_state.n - std::exchange(m_shotEvent, m_state.n)));
    }

    Value piece(Time end)
    {
        if (m_times.empty())
            return Value::object({{"end", end}});
        Track open;
        for (const auto& [id, flight] : m_flights)
            tell(flight, Fate::InFlight, open);
        Values nodes;
        for (const NodeState& node : m_state.nodes) {
            NodeTracks& tracks = m_nodes[node.id];
            nodes.push_back(Value::object({{"name", node.id.view()},
                                           {"label", ui::text::of(node.id)},
                                           {"state", tracks.state.take()},
                                           {"facts", tracks.facts.take()},
                                           {"timer", tracks.timer.take()},
                                           {"log", tracks.log.take()},
                                           {"entries", tracks.entries.take()},
                                           {"overwrites", tracks.overwrites.take()},
                                           {"commits", tracks.commits.take()}}));
        }
        Value::Members parts({{"times", std::exchange(m_times, {})},
                              {"events", std::exchange(m_events, {})},
                              {"texts", std::exchange(m_newTexts, {})},
                              {"nodes", nodes},
                              {"packets", m_packets.take()},
                              {"open", open.take()},
                              {"summary", m_summary.take()},
                              {"cuts", m_cuts.take()},
                              {"violated", m_violated.take()},
                              {"cards", m_cards.take()},
                              {"usual", m_usual.take()},
                              {"captions", m_captions.take()},
                              {"sentences", m_sentences.take()},
                              {"steps", m_steps.take()},
                              {"requests", std::exchange(m_newRequests, {})},
                              {"style", styleOfScene()},
                              {"delay", usualDelay()},
                              {"hasLogs", knows(Known::Logs)},
                              {"end", end}});
        std::ranges::move(m_votes.take(), std::back_inserter(parts));
        if (m_hasScenes)
            parts.emplace_back("sheets",
                               recordedSheets(m_run, runIndex(), {m_run.firstAtOrAfter(m_from), m_state.n}));
        return Value::object(parts);
    }

    [[nodiscard]] const index::RunIndex& runIndex() const { return m_indexer.index(); }
    [[nodiscard]] std::int64_t frame() const { return std::ssize(m_shotAt); }
    [[nodiscard]] bool knows(Known fact) const { return m_run.header().knows(fact); }
    [[nodiscard]] std::int64_t ifKnown(Known fact, std::uint64_t value) const
    {
        return knows(fact) ? whole(value) : -1;
    }
    [[nodiscard]] Duration usualDelay() const { return ui::scene::usualFlightOf(m_run.header()); }
    [[nodiscard]] std::int64_t placeOf(const NodeId& id) const
    {
        const NodeState* node = m_state.node(id);
        return node != nullptr ? node - m_state.nodes.data() : -1;
    }
    std::int64_t textOf(std::string_view text)
    {
        if (const auto known = m_textPlaces.find(text); known != m_textPlaces.end())
            return known->second;
        const std::int64_t place = std::ssize(m_texts);
        const std::string_view kept = m_texts.emplace_back(text);
        m_textPlaces.emplace(kept, place);
        m_newTexts.push_back(kept);
        return place;
    }

    void narrate(const trace::Event& event)
    {
        const bool isPacket =
            holdsAny<trace::PacketDelivered, trace::PacketSent, trace::PacketLost>(event.body);
        const auto action = std::holds_alternative<trace::CommandGiven>(event.body)
            ? ui::userActionAt(m_run, event.n)
            : std::nullopt;
        m_hasUntoldCommand = m_hasUntoldCommand || action;
        const bool tellsAction = action && action->isCompound && action->first == event.n;
        if (isPacket || (m_narrator.weightOf(event) == ui::Weight::Detail && !tellsAction))
            return;
        const ui::Story story = m_narrator.tell(event);
        const bool isAlarm = std::holds_alternative<trace::Violated>(event.body);
        // The picture shows an overwrite, so nothing else of that instant becomes the headline.
        const bool isHeadline = tellsAction
            || (story.weight == ui::Weight::Headline && !runIndex().events().classOf(event.n).label.isOfStream
                && m_overwriteFrame != frame() && ui::wholeActionOf(event, m_run) == 0);
        const bool commitsOwn = runIndex().events().classOf(event.n).label.commitsOwnEntry;
        Row row{textOf(story.subject), textOf(story.sentence),
                isAlarm                        ? 2
                    : isHeadline || commitsOwn ? 1
                                               : 0};
        if (row.back() > 0) {
            const bool isUrgent = std::exchange(m_hasUntoldCommand, false) || isAlarm;
            row.insert(row.end(),
                       {ui::readingTime(story.sentence).count(),
                        ui::isKeyMoment(event.n, m_state, runIndex()) ? 1 : 0, isUrgent ? 1 : 0});
        }
        if (const auto* commit = std::get_if<CommitAdvanced>(&event.body); commit != nullptr && commitsOwn)
            row.insert(row.end(), {whole(commit->from.next().value()), whole(commit->to.value())});
        m_sentences.add(frame(), row);
        if (std::holds_alternative<LogTruncated>(event.body))
            m_overwriteFrame = frame();
    }

    void narrateOutage(const trace::Event& event)
    {
        const index::Timeline& timeline = runIndex().timeline();
        const index::Outage* outage = outageAt(timeline.outages(), event.t - Duration(1));
        if (outage == nullptr || outage->ended != event.n)
            return;
        const Text headline = ui::why::outageHeadline(timeline, *outage, event.t);
        m_sentences.add(frame(), {textOf({}), textOf(headline), 1, ui::readingTime(headline).count(), 0, 0});
    }

    // The state must be the one before the event.
    void markLog(const trace::Event& event)
    {
        const NodeState* node = m_state.node(event.node);
        if (const auto* commit = std::get_if<CommitAdvanced>(&event.body)) {
            m_nodes[event.node].commits.add(frame(),
                                            {whole(commit->to.value()) - whole(commit->from.value())});
        } else if (const auto* truncated = std::get_if<LogTruncated>(&event.body);
                   truncated != nullptr && node != nullptr) {
            Row row;
            const Index first = std::max(truncated->from, node->log.firstIndex());
            const Index last = std::min(node->log.lastIndex(), first + (ui::scene::maxOverwrittenShown - 1));
            for (Index index = first; index <= last; index = index.next())
                addOverwritten(index, *node->log.at(index), row);
            m_nodes[event.node].overwrites.add(frame(), row);
        }
    }

    void addOverwritten(Index index, const Entry& entry, Row& row)
    {
        row.insert(row.end(),
                   {whole(index.value()), whole(entry.term.value()), textOf(ui::scene::wordsOf(entry)),
                    textOf(ui::scene::aboutOverwritten(index, entry))});
    }

    // While something waits for a commit, the status also changes with time.
    void shootCommitStatus()
    {
        const NodeState* leader = m_state.leader();
        const bool awaitsCommit =
            leader != nullptr && (!m_state.requests.empty() || leader->log.lastIndex() > leader->commitIndex);
        if (!std::exchange(m_awaitsCommit, awaitsCommit) && !awaitsCommit && !m_concernsAll)
            return;
        const ui::why::CommitStatus status = m_state.viewpoint.isEmpty()
            ? ui::why::commitStatusOf(m_state, m_run.header(), &m_indexer.index().timeline())
            : ui::why::CommitStatus{.headline = "–", .reason = {}};
        m_commitStatus = {static_cast<int>(status.kind), textOf(status.headline), textOf(status.reason)};
    }

    void shootNode(const NodeState& node, NodeTracks& tracks)
    {
        const bool lacksMajority = node.up && node.role == Role::Leader && knows(Known::Rules)
            && m_state.viewpoint.isEmpty() && !index::canCommit(m_state, node);
        const ui::scene::NodeLabel label =
            ui::scene::labelOf(node, m_state, {knows(Known::Roles), lacksMajority, m_shortestAge});
        Text look = !node.up                                      ? "down"
            : !knows(Known::Roles) && node.role == Role::Follower ? "unknown"
                                                                  : Text(toString(node.role));
        if (m_state.isHearsay(node.id))
            look = ui::scene::isTakenForLeader(node, m_state) ? "leader hearsay" : "hearsay";
        else if (node.up && (node.paused || lacksMajority))
            look += node.paused ? " paused" : " stranded";
        tracks.state.set(frame(),
                         {textOf(look), textOf(label.status), ifKnown(Known::Terms, node.currentTerm.value()),
                          textOf(node.up && knows(Known::StateMachine) ? valuesOf(node) : Text()),
                          textOf(label.role), textOf(label.ballot),
                          ui::scene::hasRingButton(m_state, node) ? 1 : 0,
                          m_hasScenes ? textOf(ui::scene::noteOf(node, m_state)) : 0, textOf(label.remark)});
        Row facts{!knows(Known::Votes) ? -1 : textOf(node.votedFor ? ui::text::of(*node.votedFor) : Text()),
                  ifKnown(Known::StateMachine, node.lastApplied.value())};
        for (const trace::ProgressView& peer : node.up&& node.role == Role::Leader && knows(Known::Progress)
                 ? node.progress
                 : std::vector<trace::ProgressView>())
            facts.insert(facts.end(),
                         {placeOf(peer.peer), whole(peer.next.value()), whole(peer.match.value())});
        tracks.facts.set(frame(), facts);
        const auto& timer = node.electionTimer;
        m_hasTimerNews |=
            tracks.timer.set(frame(),
                             timer && node.up && !node.paused && !m_state.electionsByHand
                                 ? Row{(timer->deadline - timer->setAt).count(), timer->setAt.count()}
                                 : Row{0, 0});
        const Index durable = knows(Known::Disks) ? node.durableIndex : node.log.lastIndex();
        tracks.log.set(frame(),
                       {whole(node.log.firstIndex().value()), whole(node.log.lastIndex().value()),
                        whole(node.commitIndex.value()), whole(durable.value()),
                        whole(ui::scene::snapshotEndOf(node).value())});
    }

    void shootLog(const Log& log, NodeTracks& tracks)
    {
        for (Index index = std::max(tracks.changedFrom, log.firstIndex()); index <= log.lastIndex();
             index = index.next()) {
            const EntryPtr& entry = log.at(index);
            if (std::exchange(tracks.shown[index], entry) != entry)
                tracks.entries.add(frame(),
                                   {whole(index.value()), whole(entry->term.value()),
                                    entry->term == Term() ? 0 : textOf(Narrator::entry(*entry)),
                                    entry->term == Term() ? 0 : textOf(ui::scene::wordsOf(*entry)),
                                    textOf(ui::scene::titleOf(*entry))});
        }
        tracks.changedFrom = log.lastIndex().next();
    }

    void shootCuts()
    {
        Row cuts;
        const index::LinkFaults links(m_state, m_now);
        for (const NodeState& from : m_state.nodes) {
            for (const NodeState& to : m_state.nodes) {
                const index::LinkEffect effect = links.effectOn(from.id, to.id);
                const char* look = effect.state == index::LinkState::Blocked ? "cut"
                    : effect.state == index::LinkState::Held                 ? "held"
                                                                             : "impaired";
                if (effect.isTargeted || effect.stoppedBy != nullptr)
                    cuts.insert(cuts.end(), {placeOf(from.id), placeOf(to.id), textOf(look)});
            }
        }
        m_cuts.set(frame(), cuts);
    }

    void followAll()
    {
        for (const auto& packet : m_state.inFlight)
            follow(packet.first);
    }

    void follow(PacketId id)
    {
        const auto found = m_state.inFlight.find(id);
        if (found == m_state.inFlight.end() || !found->second.msg)
            return;
        const trace::PacketState& packet = found->second;
        const auto [place, isNew] = m_flights.try_emplace(id, Flight{packet, frame()});
        Flight& flight = place->second;
        if (isNew)
            flight.packet.where = PacketPlace::Link;
        for (const PacketPlace where : {flight.packet.where, packet.where}) {
            if (flight.packet.where != packet.where && where != PacketPlace::Link)
                flight.path.insert(flight.path.end(),
                                   {(m_state.t - packet.sentAt).count(), waitingPlace(where)});
        }
        flight.packet = packet;
    }

    void land(PacketId id, Fate fate)
    {
        const auto taken = m_flights.extract(id);
        if (taken.empty())
            return;
        tell(taken.mapped(), fate, m_packets);
    }

    void tell(const Flight& flight, Fate fate, Track& track)
    {
        const trace::PacketState& packet = flight.packet;
        if (placeOf(packet.from) < 0 || placeOf(packet.to) < 0)
            return;
        const MessageKind kind = kindOf(*packet.msg);
        const std::int64_t first = flight.firstFrame < frame()
            ? m_shotAt[static_cast<std::size_t>(flight.firstFrame)]
            : m_now.count();
        Row row{fate == Fate::InFlight ? -1 : frame() - flight.firstFrame,
                placeOf(packet.from),
                placeOf(packet.to),
                textOf(ui::scene::isRoutine(*packet.msg) ? "heartbeat" : shapeOf(kind)),
                textOf(Narrator::message(*packet.msg)),
                whole(termOf(*packet.msg).value()),
                fate == Fate::Lost ? 1 : 0,
                packet.sentAt.count() - first,
                whole(numberOfPacket(packet.id)),
                textOf(ui::scene::nameOf(*packet.msg)),
                textOf(ui::scene::meaningOf(kind))};
        const std::int64_t description = row[4];
        if (const auto* request = std::get_if<AppendEntries>(packet.msg.get());
            m_hasScenes && request != nullptr && m_requests.insert(description).second) {
            // Several links carry the same request, so the page fills in the nodes.
            const ui::scene::Overlay overlay{
                packet.id,       NodeId("%1"), NodeId("%2"), request->prevLogIndex, request->prevLogTerm,
                request->entries};
            m_newRequests.push_back({description, textOf(valueOf({overlay, titleOf(overlay)}).json())});
        }
        const ui::scene::Cargo cargo = ui::scene::cargoOf(*packet.msg);
        row.insert(row.end(), {std::ssize(cargo.entries), whole(cargo.more)});
        for (const ui::scene::CarriedEntry& entry : cargo.entries)
            row.insert(row.end(),
                       {whole(entry.index.value()), whole(entry.term.value()), entry.isCommitted ? 1 : 0});
        row.append_range(flight.path);
        if (packet.where != PacketPlace::Link)
            row.insert(row.end(), {(m_state.t - packet.sentAt).count(), waitingPlace(packet.where)});
        else if (fate != Fate::Delivered)
            row.insert(row.end(),
                       {(packet.due.value_or(m_state.t + usualDelay()) - packet.sentAt).count(), 100});
        track.add(flight.firstFrame, std::move(row));
    }

    const trace::TraceStore& m_run;
    trace::ClusterState m_state;
    index::Indexer m_indexer;
    Narrator m_narrator;
    bool m_hasScenes;
    Stops m_stops;
    ui::scene::NewsReader m_news;
    Time m_from;
    Time m_now;
    Duration m_shortestAge{};
    std::map<NodeId, NodeTracks> m_nodes;
    std::set<NodeId> m_touched;
    std::map<PacketId, Flight> m_flights;
    Row m_commitStatus;
    bool m_awaitsCommit = false; // in the last frame
    bool m_concernsAll = true;   // what has happened since the last frame
    bool m_hasCardNews = false;
    bool m_hasLabels = false; // in the last scene
    Track m_summary, m_cuts, m_violated, m_cards, m_usual, m_captions, m_packets, m_sentences, m_steps;
    VoteTracks m_votes{[this](const Text& text) { return textOf(text); }};
    bool m_hasTimerNews = false;
    Row m_step; // the one that has begun, until it has its frame
    ui::StepSpan m_stepSpan;
    trace::Event m_stepEvent;          // its first
    std::set<std::int64_t> m_requests; // the descriptions of the AppendEntries whose strips the page has
    std::vector<Row> m_newRequests;
    bool m_hasUntoldCommand = false;
    std::int64_t m_overwriteFrame = -1;
    Row m_times, m_events, m_shotAt;
    std::deque<std::string> m_texts; // They never move, because the next two members point into them.
    std::vector<std::string_view> m_newTexts;
    std::unordered_map<std::string_view, std::int64_t> m_textPlaces;
    std::uint64_t m_shotEvent = 0;
};

Camera::Camera(const trace::TraceStore& run, Scenes scenes, Time from, Stops stops)
    : m_impl(std::make_unique<Impl>(run, scenes, from, std::move(stops)))
{ }

Camera::~Camera() = default;

std::optional<Value> Camera::take(std::uint64_t last, Time end, const std::function<bool(double)>& goesOn)
{
    return m_impl->take(last, end, goesOn);
}

const index::RunIndex& Camera::indexOfRun()
{
    return m_impl->indexOfRun();
}

Value stillOf(const trace::TraceStore& run, const trace::ClusterState& known,
              const ui::scene::Viewing& viewing, const ui::scene::VoteTable& votes, std::size_t maxColumns)
{
    return Value::object(
        {{"film",
          Camera::Impl(run, Camera::Scenes::Asked, known.t, {}).takeStill(known, viewing, votes, maxColumns)},
         {"scene", partsOfScene(known, viewing)}});
}

Result<Value> filmOf(const trace::TraceStore& run, std::optional<Time> from, std::optional<Time> to,
                     const std::function<bool(double)>& progress)
{
    const Time begin = from.value_or(Time());
    const Time end = std::min(to.value_or(Time::max()), run.lastTime());
    if (begin > end)
        return Error{PageTr::tr("there is nothing in this range; the run ends at %1")
                         .arg(trace::toText(run.lastTime()))};
    const std::uint64_t first = run.firstAtOrAfter(begin);
    const std::uint64_t last = run.firstAtOrAfter(end + Duration(1)) - 1;
    if (last + 1 - first > mostPageEvents)
        return tooLong(run, begin, first, last + 1 - first);
    if (auto film = Camera(run, Camera::Scenes::Recorded, begin).take(last, end, progress))
        return std::move(*film);
    return Error{PageTr::tr("the export was canceled")};
}

} // namespace raft::page
