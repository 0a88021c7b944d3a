// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/operations/newcluster.h"
#include "tests/raftcore/node/simulation/clients.h"
#include "tests/raftcore/node/simulation/process.h"

#include <QTest>

namespace raft::simulation {

inline QString codeIn(const Answer& answer)
{
    const auto* rejected = std::get_if<RequestRejected>(&answer);
    const bool isUnknown = rejected != nullptr && rejected->kind != RequestRejected::Class::Refused;
    return QString::fromStdString(outcomeOf(answer) + (isUnknown ? "?" : ""));
}

// The values with commas between them, or the code of the rejection.
inline QString valuesIn(const Answer& answer)
{
    const auto* accepted = std::get_if<RequestAccepted>(&answer);
    if (accepted == nullptr)
        return codeIn(answer);
    QStringList values;
    for (const EntryPtr& entry : accepted->entries) {
        if (entry->type == EntryType::Command && !isAdminEntry(*entry))
            values << QString::fromStdString(entry->data);
    }
    return values.join(',');
}

// Three nodes, of which the first leads.
struct ThreeLogs : World {
    using Adjust = std::function<void(NodeOptions&)>;
    enum class Founded : std::uint8_t { Today, Before /* 0.10.0 */ };

    explicit ThreeLogs(const Adjust& adjust = [](NodeOptions&) { }) : ThreeLogs(Founded::Today, adjust) { }
    explicit ThreeLogs(Founded founded, const Adjust& adjust = [](NodeOptions&) { }) : World(1)
    {
        foundsAsBefore = founded == Founded::Before;
        applied = [](const Host&, Index, const Entry&, std::uint64_t) { };
        Addresses members;
        for (quint16 k = 1; k <= 3; ++k)
            members[NodeId::numbered(k)] = {QHostAddress::LocalHost, static_cast<quint16>(7'000 + k)};
        for (const auto& [id, address] : members) {
            NodeOptions options{.id = id, .members = members, .keptEntries = 0};
            adjust(options);
            start(addHost(options, 0));
        }
        run(1s);
        lead(0);
    }

    QString order(std::size_t at, const AdminOrder& what)
    {
        const auto code = std::make_shared<QString>();
        administer(hosts[at], what, [code](const Answer& answer) { *code = codeIn(answer); });
        run(1s);
        return *code;
    }
    void lead(std::size_t at) { QCOMPARE(order(at, client::TransferLeader{hosts[at].id()}), "ok"); }
    Index append(std::vector<std::string> values, std::size_t at = 0)
    {
        return std::get<RequestAccepted>(await(hosts[at], AppendRequest{std::move(values), {}, {}}))
            .lastIndex;
    }
    Index openSession() { return std::get<RequestAccepted>(await(hosts[0], RegisterRequest{})).lastIndex; }
    QString ask(std::size_t at, const AppendRequest& request) { return codeIn(await(hosts[at], request)); }
    QString read(std::size_t at, Index from = {})
    {
        return valuesIn(await(
            hosts[at],
            RangeRequest{from.isZero() ? hosts[at].status().firstIndex : from, Index(UINT64_MAX), true}));
    }
    QString subscribe(std::size_t at, Index from)
    {
        const auto got = std::make_shared<QStringList>();
        World::subscribe(hosts[at], from, [got](const Answer& answer) { *got << valuesIn(answer); });
        run(200ms);
        got->removeAll("");
        return got->join(',');
    }
    void compact()
    {
        run(200ms);
        for (const Host& host : hosts) {
            if (host.process)
                host.process->input([](EmbeddedNode& node) { node.takeSnapshot(); });
        }
        run(1s);
    }
    void restart(std::size_t at)
    {
        kill(hosts[at]);
        start(hosts[at]);
    }
    // Starts a node that waits to join.
    Host& startJoiner(const Adjust& adjust = [](NodeOptions&) { })
    {
        NodeOptions options = hosts[0].options;
        options.id = NodeId::numbered(hosts.size() + 1);
        options.members[options.id] = {QHostAddress::LocalHost, static_cast<quint16>(7'001 + hosts.size())};
        options.joins = true;
        adjust(options);
        Host& joiner = addHost(options, 0);
        start(joiner);
        return joiner;
    }
    // Starts a new cluster from the file of a member, or returns why that is refused.
    std::string restore(std::size_t from, const Adjust& adjust = [](NodeOptions&) { })
    {
        const NodeId id = NodeId::numbered(hosts.size() + 1);
        NodeOptions options{
            .id = id,
            .members = {{id, {QHostAddress::LocalHost, static_cast<quint16>(7'001 + hosts.size())}}},
            .keptEntries = 0};
        adjust(options);
        const File& file = *hosts[from].file;
        const auto made = makeNewCluster(file.restored.snapshot, file.restored.log, file.notes, options,
                                         dice.next(), 1'000s + now());
        if (!made)
            return made.error().message;
        indexShift = made->indexShift;
        Host& restored = addHost(options, static_cast<int>(hosts.size()));
        restored.file = {made->restored, "d1", made->notes};
        start(restored);
        run(1s);
        return "ok";
    }
    std::string get(std::size_t at, const std::string& key)
    {
        const Answer answer = await(hosts[at], ReadRequest{"get " + key});
        return outcomeOf(answer) == "ok" ? std::get<RequestAccepted>(answer).result : outcomeOf(answer);
    }
    const std::string& snapshot(std::size_t at) const { return hosts[at].file->restored.snapshot->data; }

    std::uint64_t indexShift = 0; // of the last restore
};

inline void giveStore(NodeOptions& options)
{
    options.stateMachine = [] { return std::make_unique<KeyValueMachine>(); };
}

inline bool hasLogged(const Host& host, std::string_view part)
{
    return host.log.find(part) != std::string::npos;
}

} // namespace raft::simulation
