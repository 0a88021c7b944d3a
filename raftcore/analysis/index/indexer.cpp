// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/indexer.h"

#include "raftcore/analysis/index/servicewatch.h"
#include "raftcore/analysis/index/votewatch.h"
#include "raftcore/cluster/coresetup.h"
#include "raftcore/consensus/changedlines.h"
#include "raftcore/consensus/quorumrule.h"
#include "raftcore/trace/flights.h"
#include "raftcore/trace/rulesoff.h"

#include <cassert>
#include <deque>
#include <set>

namespace raft::index {

using namespace trace;

// The index, with short names for its parts. In a copy they name the copy's parts.
class Indexer::Parts {
protected:
    Parts() = default;
    Parts(const Parts& other) : m_index(other.m_index) { }

    RunIndex m_index;
    Statistics& m_counted = m_index.m_counted;
    Timeline& m_timeline = m_index.m_timeline;
    Samples& m_samples = m_index.m_samples;
    PacketTable& m_packets = m_index.m_packets;
};

// The index, and what it must remember to pair events: a packet with its end, a request with its reply.
class Indexer::Pass : Parts {
public:
    Pass(const Header& header, Annotator annotator)
        : m_annotator(std::move(annotator))
        , m_service(header, m_timeline, m_timeline.m_service, clusterForService())
        , m_votes(header, m_index.m_votes)
    {
        m_index.m_header = std::make_shared<const Header>(header);
        m_timeline.m_actions = Actions(header.dataCenters);
        m_timeline.m_electionTimeout = header.electionTimeoutMin;
        m_timeline.m_requestTimeout =
            header.requestTimeout > Duration() ? header.requestTimeout : cluster::usualRequestTimeout(header);
        m_counted.rulesOff = header.rulesOff;
        deviate(m_rules, header.rulesOff);
        for (const NodeId& id : header.nodes)
            rowOf(id, Standing::Down);
    }

    std::unique_ptr<Pass> copy() const
    {
        assert(!m_annotator); // The table of packets is changed in place, and a copy would share it.
        std::unique_ptr<Pass> made(new Pass(*this));
        made->m_service.attach(made->m_timeline, made->m_timeline.m_service, made->clusterForService());
        made->m_votes.attach(made->m_index.m_votes);
        made->m_kinds = {};
        return made;
    }

    const RunIndex& index() const { return m_index; }

    void add(const Event& event)
    {
        if (m_counted.events++ == 0)
            m_counted.first = event.t;
        m_now = m_counted.last = event.t;
        std::uint64_t*& ofKind = m_kinds[event.body.index()];
        if (!ofKind)
            ofKind = &m_counted.eventsByKind[std::string(kindOf(event.body))];
        ++*ofKind;
        m_row = event.node.isEmpty() ? noRow : rowOf(event.node);
        if (m_row != noRow)
            ++stats().events;

        m_milestone = Milestone::None;
        while (!m_ruleStarts.empty() && *m_ruleStarts.begin() <= m_now)
            startPacketRule(m_ruleStarts.extract(m_ruleStarts.begin()).value());
        m_service.tracker().advance(m_now, m_counted.events);
        const bool isNews = m_counted.events == 1 || !isRoutine(event);
        if (isNews)
            extendTimeline(event);
        visitSealed([&](const auto& body) { take(event, body); }, event.body);
        if ((isNews || std::holds_alternative<EntryAppended>(event.body)) && m_index.knowsOutages()) {
            if (m_row != noRow)
                m_timeline.followLog(event, m_row);
            m_service.take(event, m_milestone);
        }
    }

private:
    Pass(const Pass&) = default;

    static constexpr std::size_t kinds = std::variant_size_v<EventBody::variant>;
    static constexpr std::size_t mostClassRows = 1'024;
    static constexpr std::uint32_t unlisted = UINT32_MAX;

    struct PendingWrite {
        WriteToken token;
        Time started{};
        Index commit; // of its node then
    };
    struct Node {
        std::optional<Term> transferredIn;           // the term of an election that the leader asked for
        std::deque<WaitWatch::Appended> uncommitted; // while it leads
        std::deque<PendingWrite> writes;
        Index commit; // its highest so far, because a restart forgets the index but keeps the entries
        std::uint32_t lastArrived = unlisted;
        RuleBook rules;
    };
    struct Asked {
        Time at{};
        std::optional<ReadMode> mode{};
        ClientOp op = ClientOp::Append;
        Time due{}, since{}; // as in AttemptMark
        AttemptMark::State state = AttemptMark::State::Unsent;
    };
    struct Route {
        std::size_t from = 0, to = 0;
        MessageKind kind = MessageKind::Heartbeat;
        Term term;
        std::uint32_t listed = unlisted; // its position in the PacketTable
    };

    std::size_t rowOf(const NodeId& id, Standing ifNew = Standing::Absent)
    {
        std::size_t& row = m_recentRows[(id.hash() >> 16U) % m_recentRows.size()];
        if (row < m_nodes.size() && m_timeline.nodes()[row].id == id)
            return row;
        row = m_timeline.find(id).value_or(m_nodes.size());
        if (row == m_nodes.size()) {
            m_timeline.addNode(id, ifNew, m_index.m_header->configuration);
            m_nodes.emplace_back().rules = m_rules;
            m_counted.nodes.emplace_back().node = id;
            m_samples.nodes.emplace_back().id = id;
        }
        return row;
    }
    Node& node() { return m_nodes[m_row]; }
    NodeStatistics& stats() { return m_counted.nodes[m_row]; }
    NodeTracks& tracks() { return m_samples.nodes[m_row]; }
    bool leads() { return m_timeline.leadership().claimants().contains(stats().node); }
    bool keepsTables() const { return m_annotator && m_counted.events < UINT32_MAX; }

    static bool isRoutine(const Event& event) // nine in ten are, and the timeline has no use for them
    {
        return EventClass{event.body.index()}
            .is<PacketSent, PacketDue, PacketDelivered, TimerSet, EntryAppended, WriteStarted, WriteDurable,
                ProgressChanged, Applied>();
    }
    void setRule(const std::string& name, bool isOn, std::size_t only)
    {
        const std::optional<Rule> rule = ruleFromString(name);
        if (rule && only == noRow)
            m_rules.set(*rule, isOn);
        for (std::size_t row = 0; rule && row < m_nodes.size(); ++row) {
            if (only == noRow || only == row)
                m_nodes[row].rules.set(*rule, isOn);
        }
    }
    Timeline::RulesOf rulesByRow() const
    {
        return [this](std::size_t row) { return m_nodes[row].rules; };
    }
    WaitWatch::Cluster clusterForService()
    {
        return {[this] { return m_timeline.judgeAt(m_now, rulesByRow()); },
                [this](const NodeId& id) {
                    const std::size_t row = rowOf(id);
                    const Timeline::Facts& facts = m_timeline.m_facts[row];
                    const RuleBook& rules = m_nodes[row].rules;
                    const auto& open = m_nodes[row].uncommitted;
                    return WaitWatch::Node{facts.term, &facts.configuration, facts.endOfLog,
                                           open.empty() ? std::nullopt : std::optional(open.front()),
                                           rules.votesToWin() + rules.copiesToCommit() > 0};
                }};
    }
    void startPacketRule(Time time)
    {
        m_service.tracker().advance(time, m_counted.events - 1);
        m_timeline.updateCommitter(time, rulesByRow());
        m_service.forgetLinks();
        if (m_index.knowsOutages())
            m_service.update();
    }
    std::size_t votesNeeded()
    {
        const Configuration& members = m_timeline.m_facts[m_row].configuration;
        const bool isKnown = m_index.knows(Known::Votes) && !members.voters.empty() && !members.isJoint();
        return isKnown ? neededToWin(node().rules)(members.voters.size()) : 0;
    }
    void extendTimeline(const Event& event)
    {
        const std::optional<Term> candidacy = m_timeline.leadership().candidacyIn(event);
        if (const auto took = m_timeline.m_leadership.observe(event, candidacy ? votesNeeded() : 0))
            m_samples.elections.add(m_now, *took);
        m_milestone = m_timeline.apply(event, m_row);
        if (keepsTables() && m_row != noRow)
            m_votes.take(event, candidacy, m_timeline.m_facts[m_row].configuration,
                         [this] { return votesNeeded(); });
        if (const auto* switched = std::get_if<RuleSwitched>(&event.body))
            setRule(switched->name, switched->on, m_row);
        if (EventClass{event.body.index()}
                .is<Started, Stopped, Paused, Resumed, ConfigurationTaken, TermChanged, RoleChanged,
                    FaultBegan, FaultHealed, RuleSwitched>())
            m_timeline.updateCommitter(m_now, rulesByRow());
        if (const auto* began = std::get_if<FaultBegan>(&event.body)) {
            if (const auto* rule = std::get_if<fault::PacketRule>(&began->fault); rule && rule->since > m_now)
                m_ruleStarts.insert(rule->since);
        }
        if (candidacy) {
            m_timeline.m_elections.push_back({m_now, event.node, *candidacy, false});
            m_milestone = Milestone::Election;
            ++stats().campaigns;
        }
    }

    template <class Body>
    void take(const Event& event, const Body& body)
    {
        if constexpr (requires { count(body); }) {
            count(body);
        } else if constexpr (requires { atNode(body); }) {
            if (m_row != noRow)
                atNode(body);
        }
        list(event);
    }

    Annotation annotate(const Event& event, const Packet& packet)
    {
        return m_annotator(event, &packet, m_timeline);
    }
    // Adds the event to the EventTable.
    Annotation list(const Event& event, std::uint32_t listed = unlisted)
    {
        return keepsTables() ? classify(event, listed) : Annotation();
    }
    Annotation classify(const Event& event, std::uint32_t listed)
    {
        Annotation note =
            listed == unlisted ? m_annotator(event, nullptr, m_timeline) : annotate(event, m_packets[listed]);
        const std::size_t row = m_row < mostClassRows ? m_row : noRow;
        const std::size_t slot = (row == noRow ? 0 : row + 1) * kinds + event.body.index();
        if (slot >= m_classes.size())
            m_classes.resize(slot + 1);
        std::vector<std::uint32_t>& ids = m_classes[slot];
        EventTable& table = m_index.m_events;
        auto id = std::find_if(ids.begin(), ids.end(), [&](std::uint32_t each) {
            return table.m_classes[each].label == note.label
                && table.m_classes[each].milestone == m_milestone;
        });
        if (id == ids.end()) {
            id = ids.insert(id, static_cast<std::uint32_t>(table.m_classes.size()));
            table.m_classes.push_back({event.body.index(), row, m_milestone, note.label});
        }
        table.add(m_now, *id);
        if (note.label.isRepeat)
            table.m_repeats.push_back(
                {static_cast<std::uint32_t>(event.n), static_cast<std::uint32_t>(note.repeatOf)});
        return note;
    }

    // ---------------------------------------------------------------- packets
    std::array<PacketFates*, 4> fatesOf(const Route& route)
    {
        return {&m_counted.packets, &m_counted.packetsByKind[route.kind], &m_counted.nodes[route.from].out,
                &m_counted.nodes[route.to].in};
    }
    Route depart(const Event& event, PacketId id, Route route, const Label& label)
    {
        route.listed = unlisted;
        if (!keepsTables() || std::max(route.from, route.to) >= PacketTable::mostRows)
            return route;
        route.listed = static_cast<std::uint32_t>(m_packets.size());
        const auto term = static_cast<std::uint32_t>(std::min<std::uint64_t>(route.term.value(), UINT32_MAX));
        m_packets.add(
            {{m_now.count(), static_cast<std::uint32_t>(event.n), static_cast<std::uint32_t>(id.number), term,
              id.copies, static_cast<std::uint8_t>(route.from), static_cast<std::uint8_t>(route.to),
              route.kind},
             {.category = label.category}});
        return route;
    }
    Route routeOf(const NodeId& from, const NodeId& to, const Message& message)
    {
        return {rowOf(from), rowOf(to), kindOf(message), termOf(message)};
    }
    void take(const Event& event, const PacketSent& sent)
    {
        const Annotation note = list(event);
        const Route route = depart(event, sent.id, routeOf(event.node, sent.to, sent.msg), note.label);
        m_flights.sent(event.node, sent, m_now, route);
        if (keepsTables())
            m_votes.sent({event.node, sent.to, route.kind, route.term});
        for (PacketFates* fates : fatesOf(route))
            ++fates->sent;
        m_samples.traffic.add(m_now, trafficOf(route.kind));
        m_samples.bytes.add(m_now, trafficOf(route.kind), note.bytes);
    }
    void take(const Event& event, const PacketDuplicated& copied)
    {
        m_flights.copied(copied, m_now);
        if (!m_flights.find(copied.copy) && copied.from && copied.msg) // the original predates this trace
            m_flights.sent(*copied.from, {copied.copy, event.node, *copied.msg}, m_now,
                           routeOf(*copied.from, event.node, *copied.msg));
        auto* flight = m_flights.find(copied.copy);
        const Annotation note = list(event, flight ? flight->data.listed : unlisted);
        if (!flight)
            return;
        flight->data = depart(event, copied.copy, flight->data, note.label);
        for (PacketFates* fates : fatesOf(flight->data))
            ++fates->copies;
    }
    void take(const Event& event, const PacketDelivered& delivered)
    {
        end(event, delivered.id, std::nullopt);
    }
    void take(const Event& event, const PacketLost& lost) { end(event, lost.id, lost.cause); }
    void end(const Event& event, PacketId id, std::optional<LossCause> loss)
    {
        const auto flight = m_flights.ended(id);
        list(event, flight ? flight->data.listed : unlisted);
        if (!flight)
            return;
        const Route& route = flight->data;
        for (PacketFates* fates : fatesOf(route))
            ++(loss ? fates->lost[*loss] : fates->delivered);
        m_samples.fates.add(m_now, loss ? fateOf(*loss) : Fate::Delivered);
        if (route.listed != unlisted && keepsTables())
            m_packets.end(route.listed, event);
        if (keepsTables())
            m_votes.ended({flight->from, flight->to, route.kind, route.term}, loss, event.n);
        if (!loss)
            m_nodes[route.to].lastArrived = route.listed;
    }
    void count(const PacketDue& due)
    {
        const auto* flight = m_flights.find(due.id);
        if (!flight || flight->data.listed == unlisted)
            return;
        Packet packet = m_packets[flight->data.listed];
        packet.endAt = due.at ? due.at->count() : Packet::never;
        const PacketFate waiting = due.where == PacketPlace::Gate ? PacketFate::Held : PacketFate::InInbox;
        packet.fate = due.where == PacketPlace::Link ? PacketFate::UnderWay : waiting;
        m_packets.update(flight->data.listed, packet);
    }
    void atNode(const MessageIgnored& ignored) // follows the arrival of its message
    {
        if (node().lastArrived == unlisted)
            return;
        Packet packet = m_packets[node().lastArrived];
        packet.fate = PacketFate::Ignored;
        if (packet.endAt == m_now.count() && packet.kind == ignored.message
            && m_timeline.find(ignored.from) == packet.from)
            m_packets.update(node().lastArrived, packet);
    }

    // ---------------------------------------------------------------- lives and elections
    void atNode(const Started& started)
    {
        forgetPending();
        if (stats().starts++ == 0)
            m_held = std::max(m_held, started.lastIndex);
        stats().commitIndex = started.commitIndex;
        noteTerm(started.term);
        noteCommit(started.commitIndex);
    }
    void atNode(const Stopped& /*unused*/)
    {
        forgetPending();
        m_index.m_firstStops.try_emplace(m_row, m_now);
        ++stats().stops;
    }
    void forgetPending()
    {
        node().uncommitted.clear();
        node().writes.clear();
        tracks().pending.set(m_now, 0);
    }
    void noteTerm(Term term)
    {
        if (const auto value = static_cast<double>(term.value()); tracks().term.valueAt(m_now) != value)
            tracks().term.add(m_now, value);
    }
    void atNode(const TermChanged& change) { noteTerm(change.to); }
    void atNode(const RoleChanged& change)
    {
        node().uncommitted.clear();
        m_counted.transfers.done +=
            change.to == Role::Leader && node().transferredIn == change.term ? 1U : 0U;
        m_counted.elections.preVotes += change.to == Role::PreCandidate ? 1U : 0U;
        if (change.to == Role::Candidate && std::holds_alternative<why::TransferAsked>(change.why)) {
            node().transferredIn = change.term;
            ++m_counted.elections.transferred;
        }
    }
    void atNode(const VoteDecided& vote) { stats().votesGranted += vote.granted && !vote.pre ? 1U : 0U; }

    // ---------------------------------------------------------------- disks and logs
    void atNode(const WriteStarted& write)
    {
        node().writes.push_back({write.token, m_now, node().commit});
        tracks().pending.set(m_now, static_cast<double>(node().writes.size()));
        ++stats().writes;
        ++m_counted.writes;
    }
    void atNode(const WriteDurable& durable)
    {
        auto& writes = node().writes;
        for (; !writes.empty() && writes.front().token <= durable.token; writes.pop_front()) {
            stats().writeDurations.add(m_now - writes.front().started);
            m_samples.writes.add(m_now, m_now - writes.front().started);
        }
        tracks().pending.set(m_now, static_cast<double>(writes.size()));
        noteFarLag(m_row);
    }
    void atNode(const DiskError& /*unused*/) { ++stats().diskErrors; }
    void atNode(const DiskChanged& disk) { node().commit = std::min(node().commit, disk.lastIndex); }
    void atNode(const EntryAppended& append)
    {
        ++stats().appended;
        if (leads())
            node().uncommitted.push_back({append.index, m_now});
    }
    void atNode(const LogTruncated& truncate)
    {
        ++stats().truncated;
        m_held = std::min(m_held, truncate.from.previous());
    }
    void atNode(const CommitAdvanced& commit)
    {
        stats().commitIndex = commit.to;
        noteCommit(commit.to);
        if (!leads())
            return;
        // A new leader may commit again what others have committed.
        const std::uint64_t fresh = distance(std::max({commit.from, m_committed, m_held}), commit.to);
        m_samples.committed.add(m_now, 0, fresh);
        if (auto& marks = m_timeline.m_committed; fresh > 0)
            marks.push_back({m_counted.events, fresh + (marks.empty() ? 0 : marks.back().total)});
        m_committed = std::max(m_committed, commit.to);
        for (auto& open = node().uncommitted; !open.empty() && open.front().index <= commit.to;
             open.pop_front())
            m_samples.commits.add(m_now, m_now - open.front().at);
    }
    void noteCommit(Index commit)
    {
        tracks().commit.add(m_now, static_cast<double>(commit.value()));
        node().commit = std::max(node().commit, commit);
        noteLag(m_row);
        for (std::size_t row = 0;
             m_milestone == Milestone::Commit && row < std::min(m_nodes.size(), mostClassRows); ++row)
            noteLag(row);
    }
    void noteLag(std::size_t row)
    {
        const std::uint64_t missing = distance(m_nodes[row].commit, m_timeline.highestCommit());
        const double lag = missing > 0 && m_timeline.isMember(row) ? static_cast<double>(missing) : 0;
        if (lag != m_samples.nodes[row].behind.now())
            m_samples.nodes[row].behind.set(m_now, lag);
        noteFarLag(row);
    }
    // A follower may keep up in memory while its disk does not. It cannot acknowledge those entries either.
    void noteFarLag(std::size_t row)
    {
        const Node& of = m_nodes[row];
        const auto isFar = [this](Index has) {
            return distance(has, m_timeline.highestCommit()) >= Timeline::minLag;
        };
        LagMark lag{m_now};
        if (isFar(of.commit))
            lag = {m_now, of.commit, LagMark::Where::InMemory};
        else if (!of.writes.empty() && isFar(of.writes.front().commit))
            lag = {m_now, of.writes.front().commit, LagMark::Where::OnDisk};
        const bool counts = lag.where != LagMark::Where::Nowhere && m_timeline.isMember(row);
        m_timeline.noteLag(row, counts ? lag : LagMark{m_now});
    }
    void atNode(const Applied& applied)
    {
        ++stats().applied;
        m_counted.duplicates += applied.duplicate && applied.index > m_applied ? 1U : 0U;
        m_applied = std::max(m_applied, applied.index);
    }

    // ---------------------------------------------------------------- snapshots, members, transfers, rules
    void atNode(const SnapshotNoted& snapshot)
    {
        if (snapshot.what == SnapshotNoted::What::Taken) {
            ++m_counted.snapshots.taken;
            m_counted.snapshots.bytesTaken += snapshot.bytes;
        } else if (snapshot.what == SnapshotNoted::What::Installed) {
            ++m_counted.snapshots.installed;
            m_counted.snapshots.bytesInstalled += snapshot.bytes;
            noteCommit(snapshot.index);
        }
    }
    void count(const LogCompacted& /*unused*/) { ++m_counted.snapshots.compactions; }
    void count(const TransferChanged& transfer)
    {
        m_counted.transfers.begun += transfer.what == TransferChanged::What::Begun ? 1U : 0U;
        m_counted.transfers.givenUp += transfer.what == TransferChanged::What::GivenUp ? 1U : 0U;
        m_counted.transfers.refused += transfer.what == TransferChanged::What::Refused ? 1U : 0U;
    }
    void count(const MembersChanging& change)
    {
        m_counted.memberChanges += change.what == MembersChanging::What::Done ? 1U : 0U;
        m_counted.memberChangesGivenUp += change.what == MembersChanging::What::GivenUp ? 1U : 0U;
        m_counted.memberChangesRefused += change.what == MembersChanging::What::Refused ? 1U : 0U;
    }
    void count(const Violated& violation)
    {
        if (keepsTables())
            m_votes.violated(violation, m_counted.events);
    }
    void count(const RuleSwitched& rule) { noteRule(rule, m_counted.rulesOff); }

    // ---------------------------------------------------------------- clients
    void markAttempt(Asked& asked, AttemptMark::State state)
    {
        if (asked.state != state)
            m_timeline.m_attempts.push_back({m_counted.events, m_now, asked.at, asked.due,
                                             std::exchange(asked.since, m_now),
                                             std::exchange(asked.state, state), state});
    }
    static AttemptMark::State endOf(const Responded& response)
    {
        using enum AttemptMark::State;
        if (response.outcome != Outcome::Unknown)
            return response.outcome == Outcome::Ok ? Accepted : Rejected;
        return response.why && std::holds_alternative<why::TimedOut>(*response.why) ? TimedOut : Unknown;
    }
    void count(const Requested& request)
    {
        ++m_counted.requests;
        const Asked first{m_now, request.mode, request.op, m_now + m_service.tracker().usualWay()};
        Asked& asked = m_asked.try_emplace({request.client, request.serial}, first).first->second;
        ++(asked.state == AttemptMark::State::Waiting ? m_counted.superseded : m_counted.unanswered);
        markAttempt(asked, AttemptMark::State::Waiting);
        std::uint64_t& newest = m_newest[request.client];
        m_counted.retries += request.serial <= newest ? 1U : 0U;
        newest = std::max(newest, request.serial);
    }
    void count(const Responded& response)
    {
        auto open = m_asked.extract({response.client, response.serial});
        if (open)
            m_timeline.m_replies.push_back(
                {m_counted.events, m_now - open.mapped().at, m_now, response.outcome, open.mapped().op});
        if (open && open.mapped().state == AttemptMark::State::Waiting)
            --m_counted.unanswered;
        else
            ++m_counted.extraReplies;
        if (open)
            markAttempt(open.mapped(), endOf(response));
        if (response.outcome != Outcome::Ok) { // the client may retry it
            m_asked.insert(std::move(open));
            ++(response.outcome == Outcome::Unknown ? m_counted.unknown : m_counted.refused);
            return;
        }
        ++m_counted.ok;
        if (!open)
            return;
        const Asked& asked = open.mapped();
        m_samples.requests.add(m_now, m_now - asked.at);
        m_service.tracker().accepted(m_now - asked.at);
        m_counted.sessionsOpened += asked.op == ClientOp::Register ? 1U : 0U;
        m_counted.sessionsClosed += asked.op == ClientOp::Close ? 1U : 0U;
        if (asked.mode)
            ++m_counted.reads[response.mode.value_or(*asked.mode)];
    }

    Annotator m_annotator;
    ServiceWatch m_service;
    VoteWatch m_votes;

    std::set<Time> m_ruleStarts; // No event marks the time at which a packet rule begins to act.
    Time m_now{};                // these three describe the current event
    std::size_t m_row = noRow;
    Milestone m_milestone = Milestone::None;

    std::array<std::uint64_t*, kinds> m_kinds{};       // into Statistics::eventsByKind
    std::array<std::size_t, 256> m_recentRows{};       // a cache, by the hash of the node's id
    std::vector<std::vector<std::uint32_t>> m_classes; // by row and kind
    std::vector<Node> m_nodes;
    RuleBook m_rules; // of the cluster
    Flights<Route> m_flights;
    std::map<std::pair<std::string, std::uint64_t>, Asked> m_asked;
    std::map<std::string, std::uint64_t> m_newest; // each client's highest serial
    Index m_applied;
    Index m_committed; // entries up to here are counted
    Index m_held; // entries up to here were on a disk at the start, so an earlier run may have committed them
};

Indexer::Indexer(const Header& header, Annotator annotator)
    : m_pass(std::make_unique<Pass>(header, std::move(annotator)))
{ }
Indexer::~Indexer() = default;
Indexer::Indexer(const Indexer& other) : m_pass(other.m_pass->copy()) { }
Indexer::Indexer(Indexer&&) noexcept = default;
Indexer& Indexer::operator=(Indexer&&) noexcept = default;

void Indexer::add(const Event& event)
{
    m_pass->add(event);
}

const RunIndex& Indexer::index() const
{
    return m_pass->index();
}

void Indexer::catchUp(const TraceStore& store, std::uint64_t upTo)
{
    store.forEach(index().size() + 1, upTo, [this](const Event& event) {
        add(event);
        return true;
    });
}

} // namespace raft::index
