// SPDX-License-Identifier: MIT
#include "app/addons/outside/exam/examiner.h"

#include "app/addons/outside/exam/endedcluster.h"
#include "app/addons/outside/exam/tr.h"
#include "raftcore/cluster/undisturbed.h"
#include "raftcore/trace/observe/messages.h"
#include "raftcore/trace/observe/witness.h"

#include <algorithm>

namespace raft::exam {

namespace {

// In real time the examiner asks for a turn this often, so that a longer gap shows that its thread did not get to run.
constexpr Duration turnInterval{10'000};
// The paper's shortest election timeout is 150 ms, and a heartbeat interval of 50 ms has used up a part of it.
constexpr Duration maxLateness{100'000};
// The course's tester waits this long for an agreement.
constexpr Duration majorityPatience{10'000'000};
// A request that fails sooner than this was refused, and has not timed out.
constexpr Duration shortestRequestTimeout{1'000'000};

// An item that only waits for a leader and writes can be judged even if the program's messages cannot be read.
bool needsMessages(const scenario::Scenario& item)
{
    const auto isOfMessages = [](const scenario::Condition& part) {
        return part.parts.empty() && part.kind != scenario::Condition::Kind::After && part.event != "response"
            && part.event != "role";
    };
    const auto onlyAppends = [](const scenario::Step& step) {
        return std::ranges::all_of(step.commands, [](const cluster::Command& command) {
            return std::holds_alternative<cluster::command::AppendCommand>(command);
        });
    };
    return !item.expect.empty() || asksAbout(item, isOfMessages)
        || !std::ranges::all_of(item.steps, onlyAppends);
}

std::string reasonFor(const scenario::Failure& failure)
{
    return failure.say.empty() ? failure.message : failure.say;
}

// A follower's log is drawn from what it has acknowledged, until a violation proves that it has lost some of that.
void showLostEntry(const trace::ClusterState& state, outside::Pilot::Controls& controls)
{
    for (const trace::Violated& violation : state.violations) {
        const bool isLoss =
            violation.why.code == "truncated-on-stale-request" || violation.why.code == "forgot-entries";
        const trace::NodeState* node = isLoss ? state.node(violation.nodes.back()) : nullptr;
        const Index lost = violation.index;
        if (node != nullptr && lost >= node->log.firstIndex() && lost <= node->log.lastIndex()
            && node->log.at(lost)->term == violation.term)
            return controls.truncate(node->id, lost);
    }
}

bool showsApplies(const trace::Header& header)
{
    return header.mode == trace::Mode::Imported && header.knows(trace::Known::Applies);
}

// The limit is the one that the course's tester sets for an agreement. Part A has no log yet, so a leader must do.
scenario::Scenario healthCheckFor(const scenario::Scenario& item, const trace::Header& header, Time now)
{
    const Part part = partOf(item);
    const std::size_t size = header.nodes.size();
    const auto onNodes = [now](std::size_t count, const char* pattern) {
        return QStringLiteral(R"({%1, "t": ">= %2", "distinct": "node", "times": ">= %3"})")
            .arg(QLatin1String(pattern), QString::number(now.count()), QString::number(count));
    };
    QStringList goal{onNodes(size - 1, R"("event": "delivered", "msg": {"type": "append_entries"})")};
    if (part != Part::A)
        goal = {QStringLiteral(R"({"event": "response", "ok": true})"),
                onNodes(size,
                        showsApplies(header)
                            ? R"("event": "witnessed", "what": "apply", "text": "set healthy 1")"
                            : R"("event": "append", "entry": {"data": "set healthy 1"})")};
    const QString json = QStringLiteral(R"({"scenario": 1, "title": "Health check", "steps": [
        {"do": [{"do": "heal-all"}], "mayBeRefused": true},
        {"every": "500ms", "mayBeRefused": true},
        {"until": {"all": [%1]}, "within": "10s"}]})")
                             .arg(goal.join(u','));
    scenario::Scenario check = scenario::fromJson(json.toStdString()).value();
    for (std::size_t k = 0; part != Part::A && k < size; ++k)
        check.steps[1].commands.emplace_back(
            cluster::command::AppendCommand{header.nodes[k], "you", {"set healthy 1"}, {}, {}});
    for (const scenario::Step& step : item.steps) {
        for (const cluster::Command& command : step.commands) {
            if (const auto* stream = std::get_if<cluster::command::AppendStream>(&command))
                check.steps[0].commands.emplace_back(cluster::command::AppendStream{{}, stream->client, 0});
        }
    }
    return check;
}

} // namespace

outside::OutsideCluster::State Examiner::result() const
{
    return EndedCluster::stateAfter(m_ending.value_or(Ending::Unlucky));
}

void Examiner::begin(const trace::Header& header, Controls& controls)
{
    m_reading.emplace(m_item.scenario, header);
    m_director.emplace(m_item.scenario, std::string(scenario::standard), header);
    // A scenario's nodes are S1, S2 and so on, whatever the program calls them.
    scenario::Names names;
    for (std::size_t k = 0; k < header.nodes.size(); ++k)
        names[NodeId::numbered(k + 1)] = header.nodes[k];
    m_director->takeOver(std::move(names), Time());
    controls.witness(
        {.what = std::string(trace::witness::item), .text = m_item.name, .detail = toJson(m_item.scenario)});
}

void Examiner::read(const trace::TraceStore& run)
{
    run.forEach(acting().state().n + 1, run.size(), [this](const trace::Event& event) {
        note(event);
        const std::optional<trace::Event> translated = m_entries.translate(event);
        acting().observe(translated ? *translated : event);
        return true;
    });
}

void Examiner::note(const trace::Event& event)
{
    namespace witness = trace::witness;
    const trace::ClusterState& before = acting().state();
    if (const auto* packet = std::get_if<trace::PacketSent>(&event.body)) {
        if (const auto* text = trace::unrecognizedText(packet->msg); text != nullptr && !m_unreadable)
            m_unreadable = *text;
        m_hasShownSnapshot = m_hasShownSnapshot || std::holds_alternative<InstallSnapshot>(packet->msg);
    } else if (const auto* delivery = std::get_if<trace::PacketDelivered>(&event.body)) {
        const auto flight = before.inFlight.find(delivery->id);
        if (m_isRealTime && flight != before.inFlight.end() && flight->second.where == PacketPlace::Link)
            m_lateness = std::max(m_lateness, event.t - flight->second.due.value_or(event.t));
    } else if (const auto* seen = std::get_if<trace::Witnessed>(&event.body)) {
        m_reading->observe(*seen);
        if (seen->what == witness::ownError)
            m_ownError = seen->text;
        m_lacksSnapshotInterface = m_lacksSnapshotInterface || seen->what == witness::noSnapshots;
        m_hasPanicked = m_hasPanicked || seen->what == witness::panic;
        m_hasServiceFailed = m_hasServiceFailed || seen->what == witness::failed;
        m_hasOtherApplyType =
            m_hasOtherApplyType || (seen->what == witness::apply && seen->detail == witness::otherType);
        m_hasShownSnapshot = m_hasShownSnapshot || (seen->what == witness::persist && seen->detail != "0");
    } else if (const auto* role = std::get_if<RoleChanged>(&event.body)) {
        m_lastElection = role->to == Role::Leader ? event.n : m_lastElection;
    } else if (holdsAny<trace::FaultBegan, trace::FaultHealed>(event.body)) {
        m_lastFault = event.n;
    } else if (const auto* request = std::get_if<trace::Requested>(&event.body)) {
        m_lastWrite = request->entries.empty() ? m_lastWrite : event.n;
    } else if (const auto* response = std::get_if<trace::Responded>(&event.body)) {
        const auto* error = response->why ? std::get_if<why::BadRequest>(&*response->why) : nullptr;
        const trace::NodeState* node = before.node(event.node);
        if (response->outcome == trace::Outcome::Ok) {
            m_lastSuccess = event.n;
            m_error.clear();
        } else if (error != nullptr && node != nullptr && node->role == Role::Leader) {
            m_erring = event.node;
            m_error = error->detail;
        }
    }
    m_hasShownSnapshot = m_hasShownSnapshot || std::holds_alternative<SnapshotNoted>(event.body);
}

void Examiner::tellMoments(Controls& controls)
{
    for (; m_told < m_director->moments().size(); ++m_told) {
        const scenario::Moment& moment = m_director->moments()[m_told];
        std::string names;
        for (const auto& [name, node] : moment.names)
            names.append(names.empty() ? "" : " ").append(name).append("=").append(node);
        controls.witness({.what = std::string(trace::witness::step),
                          .count = moment.step,
                          .text = scenario::filled(moment.caption, moment.names),
                          .detail = names});
    }
}

// A node has applied enough to be given a snapshot, and yet none was saved or sent.
bool Examiner::lacksSnapshots() const
{
    const std::uint64_t interval = snapshotIntervalOf(m_item.scenario);
    const trace::ClusterState& state = (m_health ? *m_health : *m_director).state();
    return interval != 0 && !m_hasShownSnapshot
        && std::ranges::any_of(state.nodes, [&](const trace::NodeState& node) {
               return node.lastApplied.value() >= interval;
           });
}

// A new leader may lack the last write, and must not commit it without a write of its own term (Figure 8).
bool Examiner::isExcusedByNewLeader(const scenario::Failure& failure) const
{
    const auto isOfEntries = [](const scenario::Condition& part) {
        return part.event == "response" || part.event == "append" || part.applied || part.commit
            || part.kind == scenario::Condition::Kind::Committed;
    };
    // A plain "after" expects that the step's other conditions do not happen, which no election can excuse.
    const auto hasFailed = [&](const scenario::Expectation& each) {
        return each.that.line == failure.line && each.that.kind != scenario::Condition::Kind::After;
    };
    return m_lastWrite != 0 && m_lastElection > m_lastWrite
        && std::ranges::any_of(m_item.scenario.steps, [&](const scenario::Step& step) {
               return std::ranges::any_of(step.expect, hasFailed) && asksAbout(step, isOfEntries);
           });
}

bool Examiner::isLastWriteWaitingAt(const NodeId& leader) const
{
    return std::ranges::any_of(m_director->state().requests, [&](const trace::PendingRequest& each) {
        return each.event == m_lastWrite && each.node == leader;
    });
}

void Examiner::checkMajority(Time now, const trace::TraceStore& run, Controls& controls)
{
    if (m_reading->doubt()) // Only the messages tell who leads.
        return checkHealth(now, run, controls);
    const trace::ClusterState& state = m_director->state();
    const bool canCommit =
        partOf(m_item.scenario) != Part::A && !cluster::committingMajority(state, state.leader()).empty();
    if (!canCommit && (state.faults.empty() || cluster::electingMajority(state).empty()))
        return checkHealth(now, run, controls);
    const QString caption = ExamText::tr("The item gets no further, although a majority is connected.");
    controls.witness({.what = std::string(trace::witness::step),
                      .count = m_item.scenario.steps.size(),
                      .text = caption.toStdString()});
    m_majority = {now + majorityPatience};
    if (canCommit) {
        m_majority->leader = state.leader()->id;
        m_majority->term = state.leader()->currentTerm;
        m_majority->write = m_lastWrite;
        // A further write would hide a commit that always lags by one entry. But an older one may be lost for good.
        if (m_lastWrite < std::max({m_lastElection, m_lastFault, m_lastSuccess})
            || !isLastWriteWaitingAt(m_majority->leader))
            writeToMajority(now, run, controls);
    }
    judgeMajority(now, run, controls);
}

// Each command is new, so that an entry at a wrong index cannot pass for it.
void Examiner::writeToMajority(Time now, const trace::TraceStore& run, Controls& controls)
{
    const std::string command = "set majority " + std::to_string(run.size());
    (void)controls.give(cluster::command::AppendCommand{m_majority->leader, "you", {command}, {}, {}});
    read(run);
    m_majority->write = m_lastWrite;
    m_majority->writtenAt = now;
}

// A success, a refusal, another client's write or a change of leader ends this check without a verdict.
void Examiner::judgeMajority(Time now, const trace::TraceStore& run, Controls& controls)
{
    const trace::ClusterState& state = m_director->state();
    const trace::NodeState* leader = state.node(m_majority->leader);
    const std::vector<NodeId> group =
        leader != nullptr ? cluster::committingMajority(state, leader) : cluster::electingMajority(state);
    const bool isAnswered = leader != nullptr && !isLastWriteWaitingAt(leader->id);
    const bool hasMovedOn = leader != nullptr
        && (leader->currentTerm != m_majority->term || m_lastWrite != m_majority->write
            || m_lastSuccess > m_majority->write
            || (isAnswered && now - m_majority->writtenAt < shortestRequestTimeout));
    if (group.empty() || hasMovedOn || m_reading->doubt()) {
        m_majority.reset();
        return checkHealth(now, run, controls);
    }
    if (now < m_majority->deadline) {
        if (isAnswered) {
            writeToMajority(now, run, controls);
            judgeMajority(now, run, controls);
        }
        return;
    }
    QStringList names;
    for (const NodeId& node : group)
        names << QString::fromStdString(node.toString());
    m_reason = (leader != nullptr
                    ? ExamText::tr("expected that a connected majority (%1) completes a write within 10 s")
                    : ExamText::tr("expected that a connected majority (%1) elects a leader within 10 s"))
                   .arg(names.join(u", "))
                   .toStdString();
    end(Ending::Stuck, controls);
}

void Examiner::checkHealth(Time now, const trace::TraceStore& run, Controls& controls)
{
    const Part part = partOf(m_item.scenario);
    m_healthCheck = healthCheckFor(m_item.scenario, run.header(), now);
    m_health.emplace(m_healthCheck, std::string(scenario::standard), run.header());
    run.forEach(1, m_director->state().n, [this](const trace::Event& event) {
        m_health->observe(event);
        return true;
    });
    m_health->takeOver({}, now);
    const QString caption = part == Part::A
        ? ExamText::tr("The item gets no further. All links work again.")
        : ExamText::tr("The item gets no further. All links work again, and a client keeps writing.");
    controls.witness({.what = std::string(trace::witness::step),
                      .count = m_item.scenario.steps.size(),
                      .text = caption.toStdString()});
}

void Examiner::endInDoubt(const QString& doubt, Controls& controls)
{
    m_reason = doubt.toStdString();
    end(Ending::Unreadable, controls);
}

void Examiner::end(Ending ending, Controls& controls)
{
    const bool isDeadline = ending == Ending::Missed || ending == Ending::Stuck;
    if (isDeadline && m_lateness > maxLateness) {
        m_ending = Ending::Late;
        m_reason = ExamText::tr("The machine is too busy: Raftarium was %1 ms late. Use fewer --jobs.")
                       .arg(std::chrono::duration_cast<std::chrono::milliseconds>(m_lateness).count())
                       .toStdString();
        return;
    }
    // The exam is no tester of the lab's own, so it cannot know what another ApplyMsg means.
    const bool restsOnApplies = isDeadline
        ? partOf(m_item.scenario) != Part::A
        : ending == Ending::Broken && !m_hasPanicked && acting().state().violations.empty();
    if (m_hasOtherApplyType && restsOnApplies)
        return endInDoubt(
            ExamText::tr("Raftarium cannot tell what this lab applies, because its ApplyMsg is not the "
                         "course's. Restore its fields CommandValid bool, Command and CommandIndex int."),
            controls);
    m_ending = ending;
    if (isDeadline && !m_error.empty())
        m_reason = ExamText::tr("%1, but %2 answered “%3”", "what was expected, a node, its error")
                       .arg(QString::fromStdString(m_reason), QString::fromStdString(m_erring.toString()),
                            QString::fromStdString(m_error))
                       .toStdString();
    if (ending == Ending::Passed)
        controls.witness({.what = std::string(trace::witness::passed)});
    else if (ending == Ending::Broken) // The violation or the panic speaks for itself.
        controls.witness({.what = std::string(trace::witness::failed)});
    else if (isDeadline)
        controls.witness({.what = std::string(trace::witness::failed), .text = m_reason, .detail = m_error});
}

void Examiner::judge(Time now, const trace::TraceStore& run, Controls& controls)
{
    scenario::Director& director = acting();
    if (m_ownError) {
        m_reason = *m_ownError;
        return end(Ending::OwnError, controls);
    }
    if (const auto& violations = director.state().violations;
        !violations.empty() || m_hasPanicked || m_hasServiceFailed) {
        m_reason = violations.empty()
            ? std::string()
            : ExamText::tr("unexpected violation of %1 (%2)")
                  .arg(QString::fromUtf8(trace::toString(violations.front().property)),
                       QString::fromStdString(violations.front().why.code))
                  .toStdString();
        showLostEntry(director.state(), controls);
        return end(Ending::Broken, controls);
    }
    if (m_unreadable && (m_majority || m_health || needsMessages(m_item.scenario))) {
        m_reason = ExamText::tr("A message has unknown fields or impossible values: %1")
                       .arg(QString::fromStdString(*m_unreadable))
                       .toStdString();
        return end(Ending::Unreadable, controls);
    }
    if (m_majority)
        return judgeMajority(now, run, controls);
    if (director.isDone() && director.failures().empty())
        director.finish();
    const bool hasFailed = !director.failures().empty();
    if (!hasFailed && !director.isDone())
        return;
    if (const std::optional<QString>& suspicion = m_reading->suspicion(); !m_health && !hasFailed)
        return suspicion ? endInDoubt(*suspicion, controls) : end(Ending::Passed, controls);
    const std::optional<QString> doubt = m_reading->doubt();
    const scenario::Failure& failure = m_director->failures().front();
    if (!m_health) {
        m_reason = reasonFor(failure);
        const bool isDoubtful =
            failure.isOfStaging || doubt || isExcusedByNewLeader(failure) || lacksSnapshots();
        return isDoubtful ? checkMajority(now, run, controls) : end(Ending::Missed, controls);
    }
    if (hasFailed && doubt && (partOf(m_item.scenario) == Part::A || !showsApplies(run.header())))
        return endInDoubt(*doubt, controls); // This check, too, has rested on the messages.
    if (hasFailed) {
        m_reason =
            (partOf(m_item.scenario) == Part::A
                 ? ExamText::tr("expected that a leader is elected within 10 s on a healthy network")
                 : ExamText::tr(
                       "expected that a new entry reaches every node within 10 s on a healthy network"))
                .toStdString();
        return end(Ending::Stuck, controls);
    }
    if (lacksSnapshots()) {
        m_reason =
            (m_lacksSnapshotInterface
                 ? ExamText::tr(
                       "The lab has no Snapshot() or no SnapshotValid, so its tests ask for no snapshots.")
                 : ExamText::tr("The nodes neither save nor send snapshots yet."))
                .toStdString();
        return end(m_lacksSnapshotInterface ? Ending::Unsupported : Ending::NoSnapshots, controls);
    }
    if (doubt && (m_reading->hasWarning() || !(failure.isOfStaging || isExcusedByNewLeader(failure))))
        return endInDoubt(*doubt, controls);
    if (!failure.isOfStaging)
        m_reason = ExamText::tr("The leader changed after the last write.").toStdString();
    end(Ending::Unlucky, controls);
}

std::optional<Time> Examiner::steer(Time now, const trace::TraceStore& run, Controls& controls)
{
    if (!m_director)
        begin(run.header(), controls);
    if (m_isRealTime) {
        const auto turn = std::chrono::steady_clock::now();
        const auto gap = std::chrono::duration_cast<Duration>(turn - m_lastTurn.value_or(turn));
        m_lateness = std::max(m_lateness, gap - turnInterval);
        m_lastTurn = turn;
    }
    read(run);
    for (judge(now, run, controls); !m_ending; judge(now, run, controls)) {
        const Time nextTurn = m_isRealTime ? now + turnInterval : Time::max();
        if (m_majority)
            return std::min(m_majority->deadline, nextTurn);
        scenario::Director& director = acting();
        if (!director.advance(now) && !director.isDone())
            return std::min(director.wakeAt(now), nextTurn);
        if (!director.failures().empty())
            continue;
        for (const cluster::Command& command : std::vector(director.commands())) {
            if (const Result<Ok> done = controls.give(command); !done)
                director.refused(done.error().message);
            read(run);
        }
        tellMoments(controls);
    }
    return std::nullopt;
}

} // namespace raft::exam
