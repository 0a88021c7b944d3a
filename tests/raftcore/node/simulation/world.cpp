// SPDX-License-Identifier: MIT
#include "tests/raftcore/node/simulation/world.h"

#include "raftcore/network/coin.h"
#include "tests/raftcore/node/simulation/process.h"

#include <algorithm>
#include <utility>

namespace raft::simulation {

std::string withNewestTerms(std::string notes, std::size_t count)
{
    constexpr std::string_view lead = "\nhistory ";
    if (notes.find(lead) == std::string::npos)
        return notes;
    const std::size_t begin = notes.find(lead) + lead.size(), size = notes.find('\n', begin) - begin;
    wire::History history = *wire::historyFromString(notes.substr(begin, size));
    std::vector<wire::TermStart>& starts = history.starts;
    starts.erase(starts.begin(), starts.end() - static_cast<std::ptrdiff_t>(std::min(count, starts.size())));
    return notes.replace(begin, size, wire::toString(history));
}

std::uint64_t Dice::next()
{
    return drawCoin(m_seed, CoinStream::Chaos, 0, ++m_draws);
}

std::size_t Dice::below(std::size_t limit)
{
    return coinBelow(next(), limit);
}

Duration Dice::between(Duration least, Duration most)
{
    return least + Duration(below(static_cast<std::size_t>((most - least).count()) + 1));
}

NodeStatus Host::status() const
{
    return process ? process->status() : NodeStatus();
}

// ---------------------------------------------------------------- time

void World::at(Time time, std::function<void()> action)
{
    m_actions.emplace(time, std::move(action)); // behind those of the same time
}

void World::run(Duration duration)
{
    const Time end = m_now + duration;
    while (!m_actions.empty() && m_actions.begin()->first <= end) {
        const auto action = m_actions.extract(m_actions.begin());
        m_now = action.key();
        action.mapped()();
    }
    m_now = end;
}

bool World::runUntil(const std::function<bool()>& isDone, Duration limit)
{
    for (const Time end = m_now + limit; !isDone(); run(2ms)) {
        if (m_now >= end)
            return false;
    }
    return true;
}

// ---------------------------------------------------------------- processes

Host& World::addHost(NodeOptions options, int cluster)
{
    return hosts.emplace_back(Host{std::move(options), {}, cluster});
}

void World::start(Host& host)
{
    if (host.process)
        return;
    host.failure.reset();
    host.process = std::make_shared<Process>(*this, host);
    if (const auto started = host.process->start(); !started) {
        host.failure = started.error().message;
        host.process.reset();
    }
}

void World::kill(Host& host)
{
    if (const auto process = std::exchange(host.process, nullptr))
        process->kill();
}

void World::shutDown(Host& host)
{
    host.process->shutDown();
    kill(host);
}

void World::pause(Host& host, Duration duration)
{
    if (host.process)
        host.process->pause(duration);
}

void World::submit(Host& host, decltype(ClientRequest::body) body, Answered answered)
{
    if (!host.process)
        return answered(RequestRejected{why::NodeDown{}});
    const auto* append = std::get_if<AppendRequest>(&body);
    if (append != nullptr && watchAppend)
        answered = watchAppend(host, *append, std::move(answered));
    const ClientRequest request{
        host.process->client(),
        host.process->expect(std::move(answered), append != nullptr ? append->entries.size() : 1),
        std::move(body)};
    host.process->input([request](EmbeddedNode& node) { node.submit({request}); });
}

Answer World::await(Host& host, decltype(ClientRequest::body) body)
{
    const auto result = std::make_shared<std::optional<Answer>>();
    submit(host, std::move(body), [result](const Answer& answer) { *result = answer; });
    runUntil([&] { return result->has_value(); }, 20s);
    return result->value_or(RequestRejected{why::Aborted{}});
}

void World::administer(Host& host, const AdminOrder& order, Answered answered)
{
    if (!host.process)
        return answered(RequestRejected{why::NodeDown{}});
    const std::uint64_t serial = host.process->expect(std::move(answered));
    host.process->input([serial, order](EmbeddedNode& node) { node.administer(serial, order); });
}

void World::forceRecovery(Host& host)
{
    host.process->input([](EmbeddedNode& node) { node.forceRecovery(); });
}

std::uint64_t World::subscribe(Host& host, Index from, Answered receiver)
{
    const std::uint64_t id = dice.next();
    host.process->subscribe(id, from, std::move(receiver));
    return id;
}

std::optional<File> World::backUp(Host& host)
{
    const auto backup = std::make_shared<std::optional<File>>();
    const auto isDone = std::make_shared<bool>();
    host.process->input([&host, backup, isDone](EmbeddedNode& node) {
        *isDone = true;
        if (!host.status().isRunning && !node.hasLostFiles())
            return;
        storage::Contents contents = (*node.backUpLater())();
        contents.restored.hasForgotten = true;
        *backup = {contents.restored, contents.diskId, contents.notes};
    });
    runUntil([&] { return *isDone; }, 20s);
    return *backup;
}

// ---------------------------------------------------------------- the network

void World::send(const Host& from, std::string datagram, const UdpAddress& to)
{
    constexpr std::string_view packs = R"(,"packs":true)";
    if (const std::size_t place = hidesPacking ? datagram.find(packs) : std::string::npos;
        place != std::string::npos) {
        const wire::Key key = codecOptionsOf(from.options).key;
        datagram = std::string(*wire::withoutSeal(datagram, key)).erase(place, packs.size());
        wire::seal(datagram, key);
    }
    ++datagrams;
    fingerprint =
        drawCoin(fingerprint, CoinStream::Chaos, crc32(datagram), static_cast<std::uint64_t>(m_now.count()));
    const auto listens = [port = to.port](const Host& host) {
        return host.process && host.address().port == port;
    };
    const auto receiver = std::ranges::find_if(hosts, listens);
    const auto happens = [this](std::size_t oneIn) { return oneIn != 0 && dice.oneIn(oneIn); };
    if (receiver == hosts.end() || receiver->side != from.side || happens(weather.lossOneIn))
        return;
    const Duration held = hold ? hold(from, *receiver, datagram) : 0ms;
    for (int copies = happens(weather.duplicateOneIn) ? 2 : 1; copies > 0; --copies) {
        const Duration delay = held + dice.between(50us, happens(weather.lateOneIn) ? 2s : weather.maxDelay);
        at(m_now + delay, [this, listens, datagram, source = from.address()] {
            if (const auto host = std::ranges::find_if(hosts, listens); host != hosts.end())
                host->process->arrive(datagram, source);
        });
    }
}

} // namespace raft::simulation
