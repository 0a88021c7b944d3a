// SPDX-License-Identifier: MIT
#include "raftcore/exam/examiner.h"

#include "raftcore/trace/observe/messages.h"
#include "raftcore/trace/observe/witness.h"

#include <algorithm>

namespace raft::exam {

namespace {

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

} // namespace

bool asksAbout(const scenario::Scenario& item, bool (*isMeant)(const scenario::Condition&))
{
    bool asks = false;
    const auto look = [&](const scenario::Condition& part) { asks = asks || isMeant(part); };
    for (const scenario::Step& step : item.steps) {
        if (step.until)
            visitConditions(*step.until, look);
        for (const scenario::Expectation& each : step.expect)
            visitConditions(each.that, look);
    }
    for (const scenario::Expectation& each : item.expect)
        visitConditions(each.that, look);
    return asks;
}

std::uint64_t snapshotIntervalOf(const scenario::Scenario& scenario)
{
    const std::uint64_t entries = scenario.cluster.snapshotEntries;
    return entries == RaftTuning().snapshotEntries ? 0 : entries;
}

std::string reasonFor(const scenario::Failure& failure)
{
    return failure.say.empty() ? failure.message : failure.say;
}

void Examiner::begin(const trace::Header& header, Controls& controls)
{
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
    run.forEach(m_director->state().n + 1, run.size(), [this](const trace::Event& event) {
        const auto* packet = std::get_if<trace::PacketSent>(&event.body);
        m_hasUnreadable = m_hasUnreadable
            || (packet != nullptr && trace::unrecognizedText(packet->msg) != nullptr
                && needsMessages(m_item.scenario));
        for (const std::string_view what : {trace::witness::failed, trace::witness::panic})
            m_hasBrokenDown = m_hasBrokenDown || trace::witness::of(event, what) != nullptr;
        m_director->observe(event);
        return true;
    });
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

// Returns true if the attempt is over.
bool Examiner::judge(Controls& controls)
{
    using State = outside::OutsideCluster::State;
    m_isProven = m_director->state().violationCount > 0 || m_hasBrokenDown;
    if (m_director->isDone() && m_director->failures().empty())
        m_director->finish();
    const std::vector<scenario::Failure>& failures = m_director->failures();
    if (!m_isProven && !m_hasUnreadable && !m_director->isDone() && failures.empty())
        return false;
    if (!m_isProven && !m_hasUnreadable && !failures.empty())
        m_reason = reasonFor(failures.front());
    if (!m_isProven && (m_hasUnreadable || (!failures.empty() && failures.front().isOfStaging)))
        return true;
    m_result = m_isProven || !failures.empty() ? State::Failed : State::Passed;
    controls.witness(
        {.what = std::string(m_result == State::Passed ? trace::witness::passed : trace::witness::failed),
         .text = m_reason});
    return true;
}

std::optional<Time> Examiner::steer(Time now, const trace::TraceStore& run, Controls& controls)
{
    if (!m_director)
        begin(run.header(), controls);
    read(run);
    while (!judge(controls)) {
        if (!m_director->advance(now) && !m_director->isDone())
            return m_director->wakeAt(now);
        if (!m_director->failures().empty())
            continue;
        for (const cluster::Command& command : std::vector(m_director->commands())) {
            if (const Result<Ok> done = controls.give(command); !done)
                m_director->refused(done.error().message);
            read(run);
        }
        tellMoments(controls);
    }
    return std::nullopt;
}

} // namespace raft::exam
