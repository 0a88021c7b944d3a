// SPDX-License-Identifier: MIT
#include "raftcore/scenario/clustersetup.h"

#include "raftcore/cluster/commands/commandfields.h"
#include "raftcore/cluster/packets/selectors.h"
#include "raftcore/consensus/changedlines.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/files/errortext.h"
#include "raftcore/files/limits.h"
#include "raftcore/trace/datacenterjson.h"
#include "raftcore/trace/filler.h"
#include "raftcore/trace/jsonin.h"
#include "raftcore/trace/jsonout.h"

#include <array>
#include <ranges>

namespace raft::scenario {

using files::ErrorText;
using cluster::LabOptions;
using trace::Json;
using trace::JsonLines;

namespace {

constexpr std::size_t longestLog = files::limit::scenarioLogEntries; // of an initial disk
constexpr std::size_t mostNodes = 50;

struct NamedTime {
    std::string_view name;
    Duration& value;
};
auto timesOf(LabOptions& options)
{
    return std::array<NamedTime, 7>{{{"heartbeat", options.heartbeatInterval},
                                     {"delay", options.delay},
                                     {"jitter", options.jitter},
                                     {"diskLatency", options.diskLatency},
                                     {"firstElection", options.firstElectionAfter},
                                     {"requestTimeout", options.requestTimeout},
                                     {"electionTimeout", options.electionTimeoutMin}}};
}

struct NamedLimit {
    std::string_view name;
    std::uint64_t& value;
};
auto limitsOf(RaftTuning& tuning)
{
    return std::array<NamedLimit, 8>{{{"maxInflightMessages", tuning.maxInflightMessages},
                                      {"maxInflightBytes", tuning.maxInflightBytes},
                                      {"maxUncommittedBytes", tuning.maxUncommittedBytes},
                                      {"maxPendingReads", tuning.maxPendingReads},
                                      {"snapshotEntries", tuning.snapshotEntries},
                                      {"snapshotBytes", tuning.snapshotBytes},
                                      {"keptEntries", tuning.keptEntries},
                                      {"maxInflightChunks", tuning.maxInflightChunks}}};
}

class ClusterReader {
public:
    ClusterReader(const JsonLines& lines, const Json& object, LabOptions& out) : m_lines(lines), m_object(object), m_out(out) {}

    Result<Ok> read()
    {
        if (!m_object.IsObject())
            return m_lines.error(m_object, {}, ErrorText::tr("“cluster” should be an object"));
        std::vector<std::string_view> names{"nodes", "seed", "rules", "paper", "off", "on", "disks", "maxAppendBytes", "latePackets", "electionsByHand",
                                            "noAbstentions", "leader", "nextIndex", "dataCenters", "dataCenterDelays"};
        for (const OldBehaviorInfo& old : oldBehaviors) {
            if (!old.isOnlyInRecordings) {
                names.emplace_back(old.member);
                number(old.member, m_out.corrections[old.behavior], Term::limit - 1);
            }
        }
        for (const NamedTime& each : timesOf(m_out))
            names.push_back(each.name);
        for (const NamedLimit& each : limitsOf(m_out))
            names.push_back(each.name);
        if (const auto clean = m_lines.only(m_object, names); !clean)
            return clean;
        std::uint64_t nodes = m_out.nodes;
        number("nodes", nodes, mostNodes);
        m_out.nodes = static_cast<std::size_t>(nodes);
        number("seed", m_out.seed, Term::limit - 1);
        for (const NamedLimit& each : limitsOf(m_out))
            number(each.name, each.value, Term::limit - 1);
        std::uint64_t appendBytes = m_out.maxAppendBytes;
        number("maxAppendBytes", appendBytes, 1U << 20U);
        m_out.maxAppendBytes = static_cast<std::size_t>(appendBytes);
        for (const NamedTime& each : timesOf(m_out))
            time(each.name, each.value);
        flag("latePackets", m_out.latePackets);
        flag("electionsByHand", m_out.electionsByHand);
        flag("noAbstentions", m_out.noAbstentions);
        readRules();
        readDisks();
        readLeader();
        if (m_error)
            return *m_error;
        if (const auto placed = trace::readDataCenters(m_lines, m_object, m_out.dataCenters); !placed)
            return placed;
        if (const auto sound = cluster::checkLab(m_out); !sound)
            return m_lines.error(m_object, {}, sound.error().message);
        return Ok{};
    }

private:
    void fail(std::string_view member, std::string_view what, const Json* object = nullptr)
    {
        if (!m_error)
            m_error = m_lines.error(object ? *object : m_object, member, what);
    }

    void flag(std::string_view name, bool& out)
    {
        if (const Json* json = trace::find(m_object, name); json != nullptr && json->IsBool())
            out = json->GetBool();
        else if (json != nullptr)
            fail(name, ErrorText::tr("should be true or false"));
    }

    void number(std::string_view name, std::uint64_t& out, std::uint64_t most)
    {
        const Json* json = trace::find(m_object, name);
        if (json == nullptr)
            return;
        if (!json->IsUint64() || json->GetUint64() > most)
            return fail(name, ErrorText::tr("should be an integer from 0 to %1").arg(most));
        out = json->GetUint64();
    }

    void time(std::string_view name, Duration& out)
    {
        const Json* json = trace::find(m_object, name);
        if (json == nullptr)
            return;
        if (name == "electionTimeout")
            return range(*json);
        const auto read = trace::durationFromJson(*json);
        if (!read)
            return fail(name, ErrorText::tr("should be a time such as \"3s\" or \"250ms\", or a number of microseconds"));
        out = *read;
    }

    // "150ms-300ms", or one time for both ends.
    void range(const Json& json)
    {
        constexpr std::string_view name = "electionTimeout";
        const auto ends = json.IsString() ? trace::durationRangeFromText(trace::viewOf(json)) : std::nullopt;
        if (!ends)
            return fail(name, ErrorText::tr("should be a range such as “150ms-300ms”"));
        m_out.electionTimeoutMin = ends->first;
        m_out.electionTimeoutMax = ends->second;
    }

    void readRules()
    {
        if (const Json* name = trace::find(m_object, "rules")) {
            const auto set = name->IsString() ? ruleSetFromString(trace::viewOf(*name)) : std::nullopt;
            if (!set)
                return fail("rules", ErrorText::tr("should be “basic”, “figure-2” or “production”"));
            m_out.rules = rulesOf(*set);
        }
        if (const Json* paper = trace::find(m_object, "paper")) {
            if (!paper->IsBool())
                return fail("paper", ErrorText::tr("should be true or false"));
            if (paper->GetBool())
                m_out.rules = RuleBook::paper();
        }
        for (const auto& [name, on] : {std::pair("off", false), std::pair("on", true)}) {
            trace::JsonIn in;
            std::vector<Rule> rules;
            in.member(m_object, name, rules);
            if (!in.isFine() && !m_error)
                m_error = m_lines.error(in);
            for (const Rule rule : rules)
                m_out.rules.set(rule, on);
        }
    }

    void readDisks()
    {
        const Json* disks = trace::find(m_object, "disks");
        if (disks == nullptr)
            return;
        if (!disks->IsObject())
            return fail("disks", ErrorText::tr("should be an object such as %1").arg(R"({"S1":{"term":2,"log":[1,1,2]}})"));
        std::vector<NodeId> nodes;
        for (std::uint64_t k = 1; k <= m_out.nodes; ++k)
            nodes.push_back(NodeId::numbered(k));
        for (const auto& member : disks->GetObject()) {
            const std::string_view name = trace::viewOf(member.name);
            const NodeId id = cluster::exactName(NodeId::parse(name).value_or(NodeId()), nodes);
            if (!std::ranges::contains(nodes, id) || !member.value.IsObject())
                return fail(name, ErrorText::tr("should be a node of the cluster, with an object as its value"), disks);
            Restored& disk = m_out.disks[id];
            readDisk(member.value, disk);
            if (disk.votedFor)
                disk.votedFor = cluster::exactName(*disk.votedFor, nodes);
        }
    }

    void readLeader()
    {
        InitialLeader& leader = m_out.leader;
        trace::JsonIn in;
        if (trace::find(m_object, "leader")) {
            leader = {};
            in.member(m_object, "leader", leader.node);
            leader.node = cluster::exactName(leader.node, cluster::numberedNodes(m_out.nodes));
        }
        if (trace::find(m_object, "nextIndex")) {
            leader.nextIndex.clear();
            in.member(m_object, "nextIndex", leader.nextIndex);
        }
        if (!in.isFine() && !m_error)
            m_error = m_lines.error(in);
        if (leader == InitialLeader())
            return;
        const auto disk = m_out.disks.find(leader.node);
        if (disk == m_out.disks.end() || disk->second.votedFor != leader.node || disk->second.currentTerm.isZero())
            return fail("leader", ErrorText::tr("should be a node whose disk has a term and its vote for itself"));
        const Index end = disk->second.log.lastIndex().next();
        if (!leader.nextIndex.empty() && (leader.nextIndex.size() != m_out.nodes || std::ranges::max(leader.nextIndex) > end))
            fail("nextIndex", ErrorText::tr("should have a number up to %1 for each node").arg(end.value()));
    }

    void readDisk(const Json& object, Restored& out)
    {
        out = Restored();
        if (const auto clean = m_lines.only(object, {"term", "votedFor", "commit", "log"}); !clean && !m_error)
            m_error = clean.error();
        trace::JsonIn in;
        in.lenient([&] {
            in.member(object, "term", out.currentTerm);
            in.member(object, "commit", out.commitIndex);
        });
        if (trace::find(object, "votedFor"))
            in.member(object, "votedFor", out.votedFor.emplace());
        if (!in.isFine() && !m_error)
            m_error = m_lines.error(in);
        const Json* log = trace::find(object, "log");
        if (log == nullptr)
            return;
        if (!log->IsArray() || log->Size() > longestLog)
            return fail("log", ErrorText::tr("should be a list of at most %1 items").arg(longestLog), &object);
        for (const Json& each : log->GetArray())
            readEntry(object, each, out);
        if (!m_error && out.log.lastTerm() > out.currentTerm)
            fail("term", ErrorText::tr("should not be lower than the term of the last entry"), &object);
        if (!m_error && out.commitIndex > out.log.lastIndex())
            fail("commit", ErrorText::tr("should not be higher than the index of the last entry"), &object);
    }

    void readEntry(const Json& disk, const Json& json, Restored& out)
    {
        Term term;
        Entry own;
        if (json.IsObject()) {
            trace::JsonIn in;
            in.required(json, "term", term);
            in.member(json, "data", own.data);
            if (trace::find(json, "type"))
                in.member(json, "type", own.type);
            if (trace::find(json, "client")) {
                in.member(json, "client", own.client);
                in.member(json, "serial", own.serial);
            }
            if (!in.isFine() && !m_error)
                m_error = m_lines.error(in);
        } else if (json.IsUint64() && json.GetUint64() < Term::limit) {
            term = Term(json.GetUint64());
        }
        if (term.isZero() || term < out.log.lastTerm())
            return fail("log", ErrorText::tr("should contain terms that are at least 1 and never decrease"), &disk);
        if (own.type == EntryType::Session || (own.type == EntryType::Configuration && !decodeConfiguration(own.data)))
            return fail("type", ErrorText::tr("should be command, noop, or configuration with the members as its data"), &json);
        own.term = term;
        out.log.append(json.IsObject() ? std::make_shared<const Entry>(std::move(own)) : plainEntry(term, out.log.lastIndex().next()));
    }

    const JsonLines& m_lines;
    const Json& m_object;
    LabOptions& m_out;
    std::optional<Error> m_error;
};

// Timers as text, so that they read as they are written.
template <class Out>
void writeTimes(Out& out, LabOptions& options)
{
    for (const NamedTime& each : timesOf(options)) {
        if (each.name != "electionTimeout")
            out.text(each.name, trace::toText(each.value));
    }
    out.text("electionTimeout", trace::toText(options.electionTimeoutMin) + "-" + trace::toText(options.electionTimeoutMax));
}

template <class Out, class Writer>
void writeDisks(Out& out, Writer& writer, const LabOptions& options)
{
    out.key("disks");
    writer.StartObject();
    for (const auto& [node, disk] : options.disks) {
        out.key(node.view());
        writer.StartObject();
        out.member("term", disk.currentTerm);
        if (disk.votedFor)
            out.member("votedFor", *disk.votedFor);
        if (!disk.commitIndex.isZero())
            out.member("commit", disk.commitIndex);
        out.key("log");
        writer.StartArray();
        for (Index index = disk.log.firstIndex(); index <= disk.log.lastIndex(); index = index.next()) {
            const Entry& entry = *disk.log.at(index);
            if (entry == *plainEntry(entry.term, index)) {
                out.number(entry.term.value());
                continue;
            }
            writer.StartObject();
            out.member("term", entry.term);
            out.member("data", entry.data);
            if (entry.type != EntryType::Command)
                out.member("type", entry.type);
            if (!entry.client.empty()) {
                out.member("client", entry.client);
                out.member("serial", entry.serial);
            }
            writer.EndObject();
        }
        writer.EndArray();
        writer.EndObject();
    }
    writer.EndObject();
}

} // namespace

EntryPtr plainEntry(Term term, Index index)
{
    Entry entry;
    entry.term = term;
    entry.data = trace::fillerCommand(term, index);
    return std::make_shared<const Entry>(std::move(entry));
}

Result<Ok> checkDeviations(const JsonLines& lines, const Json& object, const RuleBook& rules)
{
    std::vector<Rule> named; // A rule book keeps only the last change of a line.
    trace::JsonIn().member(object, "on", named);
    std::erase_if(named, std::not_fn(isChange));
    std::ranges::copy(deviationsOf(rules), std::back_inserter(named));
    if (const auto pair = contradictionIn(named))
        return lines.error(object, {}, ErrorText::tr("“%1” and “%2” change the same line; choose one").arg(toString(pair->first), toString(pair->second)));
    return Ok{};
}

Result<Ok> readCluster(const JsonLines& lines, const Json& object, LabOptions& out)
{
    return ClusterReader(lines, object, out).read();
}

std::string toJson(const LabOptions& given)
{
    LabOptions options = given;
    rapidjson::StringBuffer buffer;
    rapidjson::Writer writer(buffer);
    trace::JsonOut out(writer);
    writer.StartObject();
    out.member("nodes", std::uint64_t{options.nodes});
    out.member("seed", options.seed);
    writeTimes(out, options);
    RaftTuning usual;
    const auto limits = limitsOf(options);
    const auto usualLimits = limitsOf(usual);
    for (std::size_t i = 0; i < limits.size(); ++i) {
        if (limits[i].value != usualLimits[i].value)
            out.member(limits[i].name, limits[i].value);
    }
    if (options.maxAppendBytes != 0)
        out.member("maxAppendBytes", std::uint64_t{options.maxAppendBytes});
    if (options.latePackets)
        out.member("latePackets", true);
    if (options.electionsByHand)
        out.member("electionsByHand", true);
    if (!options.dataCenters.isEmpty())
        trace::writeDataCenters(out, options.dataCenters);
    if (options.noAbstentions)
        out.member("noAbstentions", true);
    for (const OldBehaviorInfo& old : oldBehaviors) {
        if (const std::uint64_t from = options.corrections[old.behavior]; from != Corrections::always && !old.isOnlyInRecordings)
            out.member(old.member, from);
    }
    const auto on = allRulesAndChanges()
        | std::views::filter([&](const RuleInfo& info) { return options.rules.isOn(info.rule) && !info.onByDefault; })
        | std::views::transform(&RuleInfo::rule) | std::ranges::to<std::vector<Rule>>();
    if (!options.rules.off().empty())
        out.member("off", options.rules.off());
    if (!on.empty())
        out.member("on", on);
    if (!options.disks.empty())
        writeDisks(out, writer, options);
    if (!options.leader.node.isEmpty())
        out.member("leader", options.leader.node);
    if (!options.leader.nextIndex.empty())
        out.member("nextIndex", options.leader.nextIndex);
    writer.EndObject();
    return {buffer.GetString(), buffer.GetSize()};
}

} // namespace raft::scenario
