// SPDX-License-Identifier: MIT
// Slips in the code that a program gives its node.
#include "tests/raftcore/node/simulation/operator.h"
#include "tests/raftcore/node/simulation/process.h"

#include <algorithm>
#include <stdexcept>

namespace raft::simulation {

// Each call takes longer than a request may wait.
bool Operator::subscribeSlowly()
{
    const auto calls = std::make_shared<std::size_t>();
    for (Host* host : m_members) {
        const Index from = host->status().appliedIndex;
        m_world.subscribe(*host, from, [host, calls, time = m_dice.between(4s, 9s)](const Answer&) {
            ++*calls;
            host->process->spend(time);
        });
    }
    const Term term = awaitLeader().status().term;
    for (const Time end = m_world.now() + 5s; m_world.now() < end; m_world.run(200ms)) {
        const auto written = m_clients.write(*m_dice.pick(m_members));
        await([&] { return *written == "ok"; }, "a slow subscriber delays an append", 1s);
    }
    require(*calls >= m_members.size() && *calls <= 2 * m_members.size(),
            "a subscriber is not served at its own pace");
    require(awaitLeader().status().term == term, "a slow subscriber causes an election");
    return true;
}

// All members have the same subscriber, so each throws at the same entry.
bool Operator::throwInSubscriber()
{
    const bool allowedTrims = std::exchange(m_world.allowsTrims, false);
    const std::string poison = "poison " + std::to_string(m_dice.next());
    const auto ends = std::make_shared<std::vector<std::string>>();
    for (Host* host : m_members) {
        host->log.clear();
        m_world.subscribe(
            *host, host->status().lastIndex.next(), [=, hasThrown = false](const Answer& answer) mutable {
                const auto* batch = std::get_if<RequestAccepted>(&answer);
                const auto* aborted = batch != nullptr
                    ? nullptr
                    : std::get_if<why::Aborted>(&std::get<RequestRejected>(answer).reason);
                if (hasThrown)
                    ends->push_back(aborted != nullptr ? aborted->exception : outcomeOf(answer));
                else if (batch == nullptr) // A snapshot has overtaken it.
                    ends->emplace_back("bad job");
                hasThrown = hasThrown
                    || (batch != nullptr && std::ranges::count(batch->entries, poison, &Entry::data) > 0);
                if (hasThrown)
                    throw std::runtime_error("bad job"); // also in its last call
            });
    }
    m_world.submit(*m_dice.pick(m_members), AppendRequest{{poison}, {}, {}}, [](const Answer&) { });
    m_world.run(1s);
    require(*ends == std::vector<std::string>(m_members.size(), "bad job"),
            "an exception does not end its subscription with a reason");
    require(std::ranges::none_of(m_members, [](const Host* host) { return host->failure.has_value(); }),
            "a subscriber stops its node");
    awaitLine(m_members, "has thrown an exception: bad job");
    m_world.allowsTrims = allowedTrims;
    return true;
}

bool Operator::throwInMachine()
{
    Host& host = *m_dice.pick(m_members);
    host.throwsNext = true;
    const auto written = m_clients.write(host);
    await([&] { return host.failure && !written->empty(); },
          "a node goes on after its state machine has thrown");
    require(host.failure->ends_with("out of cheese") && !host.status().isRunning,
            "a node stops without the exception");
    require(!m_world.backUp(host), "a state that an exception has left behind is backed up");
    restart(host);
    return true;
}

} // namespace raft::simulation
