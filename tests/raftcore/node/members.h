// SPDX-License-Identifier: MIT
#pragma once

#include <QTest>

#include "raftcore/analysis/check/verdict.h"
#include "raftcore/node/clientsession.h"
#include "raftcore/node/keyvaluemachine.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/merge.h"

#include <QDeadlineTimer>
#include <QTemporaryDir>

#include <mutex>

#define IS(actual, expected) QCOMPARE(QString::fromStdString(actual), QString(expected))

namespace raft::test {

using Texts = client::Client<std::string>;
using Reply = client::Response<std::string>;
using Append = client::AppendEntries<std::string>;
constexpr NodeId s1("S1"), s2("S2"), s3("S3"), s4("S4");
constexpr int patienceMs = 30'000;

inline std::string codeOf(const Reply& reply)
{
    const auto* rejected = std::get_if<client::Rejected>(&reply);
    return rejected != nullptr ? std::string(raft::codeOf(rejected->reason)) : "ok";
}

// Retries, as a program would, when a busy machine causes a timeout or an election.
inline std::string settled(const std::function<std::future<Reply>()>& ask)
{
    std::string code;
    for (const QDeadlineTimer end(patienceMs); !end.hasExpired(); QTest::qSleep(20)) {
        code = codeOf(ask().get());
        if (code != "timed-out" && code != "no-leader" && code != "transferring" && code != "overwritten")
            break;
    }
    return code;
}

inline std::string resultOf(const Reply& reply)
{
    const auto* accepted = std::get_if<client::Accepted<std::string>>(&reply);
    return accepted != nullptr ? accepted->result : codeOf(reply);
}

inline std::unique_ptr<StateMachine> makeStore()
{
    return std::make_unique<KeyValueMachine>();
}

// The values from firstIndex on, with commas between them.
inline std::string valuesOf(Texts& node)
{
    Reply reply;
    settled([&] {
        return std::async(std::launch::deferred, [&] {
            return reply = node.send(client::IndexRange::toEnd(node.status().firstIndex)).get();
        });
    });
    const auto* accepted = std::get_if<client::Accepted<std::string>>(&reply);
    std::string text = accepted != nullptr ? "" : codeOf(reply);
    for (std::size_t k = 0; accepted != nullptr && k < accepted->entries.size(); ++k) {
        if (const std::optional<std::string>& value = accepted->entries[k].value)
            text += (text.empty() ? "" : ",") + *value;
    }
    return text;
}

inline Texts started(const NodeOptions& options)
{
    auto channel = RaftNode::spinUp(options);
    if (!channel)
        qFatal("%s", channel.error().message.c_str());
    return Texts(std::move(*channel));
}

inline std::string errorOf(const NodeOptions& options)
{
    const auto channel = RaftNode::spinUp(options);
    return channel ? "" : channel.error().message;
}

inline bool mentions(const std::string& text, std::string_view part)
{
    return text.find(part) != std::string::npos;
}

// S1 to S3 are founders of a key-value store, and S4 joins. All of them record.
struct Members {
    QTemporaryDir place;
    std::map<NodeId, UdpAddress> addresses;
    mutable std::mutex mutex;
    mutable std::string lines; // of all logs, and why nodes stopped; under the mutex
    std::map<NodeId, Texts> nodes;

    std::function<void(NodeOptions&)> adjust;

    explicit Members(std::function<void(NodeOptions&)> adjustment = {}) : adjust(std::move(adjustment))
    {
        for (std::array<UdpPort, 4> ports; UdpPort& port : ports)
            addresses.emplace(NodeId::numbered(addresses.size() + 1), *port.bind(QHostAddress::LocalHost, 0));
        for (const NodeId& id : {s1, s2, s3})
            start(id);
    }

    NodeOptions optionsOf(const NodeId& id) const
    {
        NodeOptions options{.id = id, .members = addresses, .keptEntries = 0, .joins = id == s4};
        if (!options.joins)
            options.members.erase(s4);
        options.file = place.filePath(QString::fromStdString(id.toString() + ".db"));
        options.recordings = place.path();
        options.stateMachine = makeStore;
        options.log = options.failed = [this](const std::string& line) {
            const std::scoped_lock lock(mutex);
            lines += line + '\n';
        };
        if (adjust)
            adjust(options);
        return options;
    }

    bool hasLogged(std::string_view part) const
    {
        const std::scoped_lock lock(mutex);
        return lines.find(part) != std::string::npos;
    }

    void start(const NodeId& id) { start(optionsOf(id)); }
    void start(const NodeOptions& options) { nodes.emplace(options.id, started(options)); }

    void deleteFilesOf(const NodeId& id)
    {
        nodes.erase(id);
        const QString pattern = QString::fromStdString(id.toString() + ".[dw]*");
        for (const QFileInfo& file : QDir(place.path()).entryInfoList({pattern}))
            QFile::remove(file.filePath());
    }

    // The result of a request that is safe to repeat, or why it was rejected.
    std::string result(const NodeId& at, const client::Request<std::string>& request)
    {
        Reply reply;
        settled([&] {
            return std::async(std::launch::deferred,
                              [&] { return reply = nodes.at(at).send(request).get(); });
        });
        return resultOf(reply);
    }

    std::string ask(const NodeId& at, const client::AdminRequest& request)
    {
        return settled([&] { return nodes.at(at).administer(request); });
    }

    std::string append(const NodeId& at, const std::string& command)
    {
        return settled([&] { return nodes.at(at).send(Append{{command}}); });
    }

    // Stops all nodes, merges the matching recordings, and checks the run.
    std::string verdict(const QString& pattern = "S*.raftlog")
    {
        nodes.clear();
        std::vector<std::string> paths;
        for (const QFileInfo& file : QDir(place.path()).entryInfoList({pattern}))
            paths.push_back(file.filePath().toStdString());
        const std::string merged = place.filePath("merged.raftlog").toStdString();
        if (const auto done = trace::mergeRecordings(paths, merged); !done)
            return done.error().message;
        const auto store = trace::loadFile(merged)->store;
        std::string text = store->header().knows(trace::Known::Messages) ? "complete" : "partial";
        for (const trace::Violated& violation : check::checkTrace(*store).violations)
            text += ' ' + violation.why.code;
        return text;
    }
};

} // namespace raft::test
