// SPDX-License-Identifier: MIT
#include "raftcore/trace/jsonreader.h"

#include "raftcore/consensus/wordtable.h"
#include "raftcore/files/errortext.h"
#include "raftcore/files/limits.h"
#include "raftcore/trace/datacenterjson.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/jsonin.h"

namespace raft::trace {

namespace {

// A line as an object. Nesting costs no stack: RapidJSON's iterative parser, and nobody walks what is not known.
using Document = rapidjson::GenericDocument<rapidjson::UTF8<>, rapidjson::MemoryPoolAllocator<>>;

Result<Ok> parse(std::string_view line, Document& document)
{
    constexpr unsigned flags = rapidjson::kParseIterativeFlag | rapidjson::kParseValidateEncodingFlag;
    if (line.contains('\0'))
        return Error{files::ErrorText::tr("this is not JSON: it contains a zero byte")};
    document.Parse<flags>(line.data(), line.size());
    if (document.HasParseError()) {
        return Error{files::ErrorText::tr("this is not JSON: %1, at byte %2")
                         .arg(syntaxErrorText(document.GetParseError()), document.GetErrorOffset() + 1)};
    }
    if (!document.IsObject())
        return Error{files::ErrorText::tr("expected a JSON object")};
    return Ok{};
}

Mode modeFrom(std::string_view text, std::string& importedFrom)
{
    if (text == "live")
        return Mode::Live;
    if (text == "lab")
        return Mode::Lab;
    importedFrom = text.starts_with("import:") ? text.substr(7) : text;
    return Mode::Imported;
}

void readConfig(JsonIn& in, const Json& document, Header& header)
{
    const Json* config = find(document, "config");
    if (!config || !config->IsObject())
        return;
    std::vector<Duration> election;
    in.member(*config, "electionTimeoutUs", election);
    if (election.size() == 2) {
        header.electionTimeoutMin = election[0];
        header.electionTimeoutMax = election[1];
    }
    const auto duration = [&](std::string_view name, Duration& out) {
        if (find(*config, name))
            in.member(*config, name, out);
    };
    duration("heartbeatUs", header.heartbeatInterval);
    duration("delayUs", header.delay);
    duration("jitterUs", header.jitter);
    duration("diskLatencyUs", header.diskLatency);
    duration("firstElectionAfterUs", header.firstElectionAfter);
    duration("requestTimeoutUs", header.requestTimeout);
    if (find(*config, "maxAppendBytes"))
        in.member(*config, "maxAppendBytes", header.maxAppendBytes);
    visitFields(static_cast<RaftTuning&>(header), [&](std::string_view name, auto& value) {
        if constexpr (std::is_same_v<std::decay_t<decltype(value)>, std::uint64_t>) {
            if (find(*config, name))
                in.member(*config, name, value);
        }
    });
}

// Facts that only a later version knows are ignored.
void readKnown(JsonIn& in, const Json& document, Header& header)
{
    if (!find(document, "known"))
        return;
    std::vector<std::string> words;
    in.member(document, "known", words);
    header.known.emplace();
    for (const std::string& word : words) {
        if (const auto fact = valueOf<Known>(knownWords, word))
            header.known->add(*fact);
    }
    // Recordings of release 0.2.0 have none of these three words, so they follow from the program that was watched.
    KnownFacts& known = *header.known;
    if (!known.has(Known::Messages) || !known.has(Known::Votes) || find(document, "sources") != nullptr
        || known.has(Known::Replies) || known.has(Known::Handling) || known.has(Known::Results))
        return;
    known.add(header.importedFrom == "tap" ? Known::Handling : Known::Results);
    if (header.importedFrom != "etcd")
        known.add(Known::Replies);
}

} // namespace

Result<Header> headerFromJson(std::string_view line)
{
    Document document;
    if (const auto parsed = parse(line, document); !parsed)
        return parsed.error();
    const Json* version = find(document, "raftlog");
    if (!version || !version->IsUint64())
        return Error{files::ErrorText::tr("this is not a recording: its first line should begin with %1").arg("{\"raftlog\":1")};
    if (version->GetUint64() != 1) {
        return Error{files::ErrorText::tr("the recording has format version %1, but this program reads only version 1").arg(version->GetUint64())};
    }
    Header header;
    std::string mode;
    JsonIn in;
    in.member(document, "program", header.program);
    in.member(document, "mode", mode);
    header.mode = modeFrom(mode, header.importedFrom);
    if (find(document, "seed"))
        in.member(document, "seed", header.seed);
    in.member(document, "started", header.started);
    in.member(document, "cluster", header.cluster);
    in.required(document, "nodes", header.nodes);
    if (const Json* configuration = find(document, "configuration");
        configuration && configuration->IsObject())
        in.members(*configuration, header.configuration);
    else
        header.configuration = Configuration::ofVoters(header.nodes);
    readConfig(in, document, header);
    for (const OldBehaviorInfo& old : oldBehaviors) {
        header.corrections[old.behavior] = Corrections::never;
        if (find(document, old.member))
            in.member(document, old.member, header.corrections[old.behavior]);
    }
    if (find(document, "leader")) {
        in.member(document, "leader", header.leader.node);
        in.member(document, "nextIndex", header.leader.nextIndex);
    }
    in.member(document, "latePackets", header.latePackets);
    in.member(document, "electionsByHand", header.electionsByHand);
    readDataCenters(in, document, header.dataCenters);
    in.member(document, "noAbstentions", header.noAbstentions);
    in.member(document, "rulesOff", header.rulesOff);
    readKnown(in, document, header);
    in.member(document, "sources", header.sources);
    if (const Json* schedule = find(document, "schedule"); schedule && schedule->IsArray() && !schedule->Empty() && isShallow(*schedule))
        header.schedule = serialized(*schedule);
    if (const Json* origin = find(document, "origin"); origin && origin->IsObject()) {
        std::string from;
        in.member(*origin, "mode", from);
        in.member(*origin, "events", header.origin.emplace().events);
        header.origin->mode = from == "lab" ? Mode::Lab : Mode::Live;
    }
    if (!in.isFine())
        return Error{in.error()};
    if (header.nodes.size() > files::limit::recordingNodes)
        return Error{files::ErrorText::tr("the recording has %1 nodes; the limit is %2").arg(header.nodes.size(), files::limit::recordingNodes)};
    return header;
}

Result<LineRead> lineFromJson(std::string_view line)
{
    char values[16 * 1024]; // most lines need no more, and then nothing is allocated
    rapidjson::MemoryPoolAllocator<> allocator(values, sizeof values);
    Document document(&allocator);
    if (const auto parsed = parse(line, document); !parsed)
        return parsed.error();
    JsonIn in;
    LineRead read;
    Event& event = read.event;
    std::string kind;
    in.required(document, "n", event.n);
    in.required(document, "t", event.t);
    in.required(document, "kind", kind);
    if (find(document, "node"))
        in.member(document, "node", event.node);
    if (find(document, "order"))
        in.member(document, "order", event.order);
    if (const Json* source = find(document, "source"); source && source->IsObject())
        in.members(*source, event.source);
    if (!in.isFine())
        return Error{in.error()};
    if (JsonIn::chooseByName<EventBody>(
            kind, [](auto type) { return decltype(type)::type::kind; }, event.body))
        visitSealed([&](auto& body) { in.body(document, body); }, event.body);
    else
        in.later("the kind " + trace::quoted(kind.substr(0, 40)));
    if (!in.error().empty())
        return Error{files::ErrorText::tr("event “%1”: %2").arg(kind, in.error())};
    read.unknown = in.unknown();
    if (!read.unknown.empty())
        event.body = Noted{"? " + read.unknown};
    return read;
}

Result<std::optional<Event>> eventFromJson(std::string_view line)
{
    auto read = lineFromJson(line);
    if (!read)
        return read.error();
    return read->unknown.empty() ? std::optional<Event>(std::move(read->event)) : std::nullopt;
}

} // namespace raft::trace
