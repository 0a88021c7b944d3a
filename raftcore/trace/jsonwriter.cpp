// SPDX-License-Identifier: MIT
#include "raftcore/trace/blake2b.h"
#include "raftcore/trace/datacenterjson.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/jsonout.h"

#include <rapidjson/prettywriter.h>
#include <rapidjson/reader.h>
#include <rapidjson/stringbuffer.h>
#include <rapidjson/writer.h>

namespace raft::trace {

namespace {

std::string textOf(const rapidjson::StringBuffer& buffer)
{
    return {buffer.GetString(), buffer.GetSize()};
}

} // namespace

std::string toJsonLine(const Event& event)
{
    rapidjson::StringBuffer buffer;
    rapidjson::Writer writer(buffer);
    JsonOut out(writer);
    writer.StartObject();
    out.key("n");
    out.number(event.n);
    out.member("t", event.t);
    out.text("kind", kindOf(event.body));
    if (!event.node.isEmpty())
        out.member("node", event.node);
    visitSealed([&](const auto& body) { out.body(body); }, event.body);
    if (event.order != 0)
        out.member("order", event.order);
    if (event.source.line != 0)
        out.member("source", event.source);
    writer.EndObject();
    return textOf(buffer);
}

std::string toJson(const EventBody& body)
{
    rapidjson::StringBuffer plain;
    rapidjson::Writer writer(plain);
    JsonOut out(writer);
    writer.StartObject();
    out.text("kind", kindOf(body));
    visitSealed([&](const auto& event) { out.body(event); }, body);
    writer.EndObject();
    rapidjson::StringBuffer buffer;
    rapidjson::PrettyWriter pretty(buffer);
    pretty.SetIndent(' ', 2);
    pretty.SetFormatOptions(rapidjson::kFormatSingleLineArray);
    rapidjson::StringStream written(plain.GetString());
    rapidjson::Reader().Parse(written, pretty);
    return textOf(buffer);
}

std::string toJsonLine(const Header& header)
{
    rapidjson::StringBuffer buffer;
    rapidjson::Writer writer(buffer);
    JsonOut out(writer);
    writer.StartObject();
    out.key("raftlog");
    out.number(1);
    out.member("program", header.program);
    const bool isPlain = header.mode != Mode::Imported;
    out.text("mode",
             header.mode == Mode::Live           ? "live"
                 : isPlain                       ? "lab"
                 : header.importedFrom == "etcd" ? "etcd"
                                                 : "import:" + header.importedFrom);
    out.member("seed", header.seed);
    out.member("started", header.started);
    out.member("cluster", header.cluster);
    out.member("nodes", header.nodes);
    out.member("configuration", header.configuration);
    out.key("config");
    writer.StartObject();
    out.member("electionTimeoutUs", std::vector{header.electionTimeoutMin, header.electionTimeoutMax});
    out.member("heartbeatUs", header.heartbeatInterval);
    out.member("delayUs", header.delay);
    out.member("jitterUs", header.jitter);
    out.member("diskLatencyUs", header.diskLatency);
    if (header.firstElectionAfter > Duration::zero())
        out.member("firstElectionAfterUs", header.firstElectionAfter);
    if (header.requestTimeout > Duration::zero())
        out.member("requestTimeoutUs", header.requestTimeout);
    if (header.maxAppendBytes > 0)
        out.member("maxAppendBytes", header.maxAppendBytes);
    visitFields(header.tuning(), [&out](std::string_view name, const auto& value) {
        if constexpr (std::is_same_v<std::decay_t<decltype(value)>, std::uint64_t>)
            out.member(name, value); // limits; the timers stand above
    });
    writer.EndObject();
    out.member("rulesOff", header.rulesOff);
    for (const OldBehaviorInfo& old : oldBehaviors) {
        if (const std::uint64_t from = header.corrections[old.behavior]; from != Corrections::never)
            out.member(old.member, from);
    }
    if (!header.leader.node.isEmpty()) {
        out.member("leader", header.leader.node);
        out.member("nextIndex", header.leader.nextIndex);
    }
    if (header.latePackets)
        out.member("latePackets", true);
    if (header.electionsByHand)
        out.member("electionsByHand", true);
    if (!header.dataCenters.isEmpty())
        writeDataCenters(out, header.dataCenters);
    if (header.noAbstentions)
        out.member("noAbstentions", true);
    if (header.known) {
        static_assert(knownWords.size() == static_cast<std::size_t>(Known::Persister) + 1);
        out.key("known");
        writer.StartArray();
        for (std::size_t i = 0; i < knownWords.size(); ++i) {
            if (header.known->has(static_cast<Known>(i)))
                out.string(knownWords[i]);
        }
        writer.EndArray();
    }
    if (!header.sources.empty())
        out.member("sources", header.sources);
    if (header.origin) {
        out.key("origin");
        writer.StartObject();
        out.text("mode", header.origin->mode == Mode::Live ? "live" : "lab");
        out.member("events", header.origin->events);
        writer.EndObject();
    }
    out.key("schedule");
    out.raw(header.schedule.empty() ? "[]" : header.schedule, rapidjson::kArrayType);
    writer.EndObject();
    return textOf(buffer);
}

std::uint64_t fileHash(const TraceStore& store)
{
    Blake2b64 hash;
    store.forEach(1, store.size(), [&hash](const Event& event) {
        if (!std::holds_alternative<Ended>(event.body))
            hash.add(toJsonLine(event) + '\n');
        return true;
    });
    return hash.value();
}

} // namespace raft::trace
