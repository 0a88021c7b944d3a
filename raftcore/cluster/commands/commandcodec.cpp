// SPDX-License-Identifier: MIT
#include "raftcore/cluster/commands/commandcodec.h"

#include "raftcore/cluster/commands/commandfields.h"
#include "raftcore/cluster/commands/nearestname.h"
#include "raftcore/cluster/commands/verbs.h"
#include "raftcore/consensus/wordtable.h"
#include "raftcore/files/errortext.h"
#include "raftcore/files/input.h"
#include "raftcore/trace/datacenterjson.h"
#include "raftcore/trace/jsonin.h"
#include "raftcore/trace/jsonout.h"

#include <algorithm>
#include <array>
#include <ranges>

namespace raft::cluster {

namespace command {

namespace {

constexpr std::array<std::string_view, 6> hands{"drop", "deliver-now", "duplicate", "hold", "release", "reorder"};
constexpr std::array<std::string_view, 7> untils{"input", "delivery", "election", "leader", "commit", "term", "violation"};
constexpr std::array<std::string_view, 7> moveKinds{"election", "write", "heartbeat", "restart", "stall-disk", "late-message", "read"};

} // namespace

std::string_view toString(HandlePacket::What what) { return raft::nameOf(hands, what); }
std::string_view toString(Step::Until until) { return raft::nameOf(untils, until); }
std::optional<HandlePacket::What> packetHandFromString(std::string_view text) { return raft::valueOf<HandlePacket::What>(hands, text); }
std::optional<Step::Until> stepUntilFromString(std::string_view text) { return raft::valueOf<Step::Until>(untils, text); }
std::string_view toString(Move::Kind kind) { return raft::nameOf(moveKinds, kind); }
std::optional<Move::Kind> moveKindFromString(std::string_view text) { return raft::valueOf<Move::Kind>(moveKinds, text); }

} // namespace command

namespace {

using trace::Json;
using trace::JsonLines;

// ---------------------------------------------------------------- writing

// Optional fields are left out while they have their default values.
void writeCommand(trace::JsonOut& out, Command given)
{
    Command blank = blankCommands()[given.index()];
    const CommandShape shape = shapeOf(given), usual = shapeOf(blank);
    out.text("do", shape.word);
    for (std::size_t k = 0; k < shape.fields.size(); ++k) {
        const auto write = [&]<class T>(T* value) {
            if (k < shape.required || *value != *std::get<T*>(usual.fields[k].pointer))
                out.member(shape.fields[k].name, *value);
        };
        std::visit(write, shape.fields[k].pointer);
    }
    if (const auto* set = std::get_if<command::SetDataCenters>(&given))
        trace::writeDataCenters(out, set->centers);
    if (given.action != 0)
        out.member("action", given.action);
}

template <class Before>
std::string written(const Command& command, Before&& before)
{
    rapidjson::StringBuffer buffer;
    rapidjson::Writer writer(buffer);
    trace::JsonOut out(writer);
    writer.StartObject();
    before(out);
    writeCommand(out, command);
    writer.EndObject();
    return {buffer.GetString(), buffer.GetSize()};
}

// ---------------------------------------------------------------- reading

std::vector<std::string_view> withNamesOf(const std::vector<CommandField>& fields, std::vector<std::string_view> names)
{
    for (const CommandField& field : fields) {
        if (!std::ranges::contains(names, field.name))
            names.push_back(field.name);
    }
    return names;
}

// A packet rule has many sides, and each says something only when it is given.
bool isLenient(const Json& object)
{
    const Json* what = trace::find(object, "what");
    return what != nullptr && what->IsString() && trace::viewOf(*what) == trace::fault::PacketRule::what;
}

// A single node keeps the settings that the command leaves out.
void keepOmittedSettings(const Json& tuning, command::Tune& out)
{
    if (out.node.isEmpty() || !out.only.empty() || tuning.MemberCount() == std::tuple_size_v<decltype(RaftTuning::fields())>)
        return;
    for (auto member = tuning.MemberBegin(); member != tuning.MemberEnd(); ++member)
        out.only.emplace_back(trace::viewOf(member->name));
}

constexpr std::array<std::string_view, 5> timingNames{"for", "lastsUs", "every", "everyUs", "times"};

// Any command that begins a fault becomes an Inflict when it says how long the fault lasts or how it repeats.
Result<Command> readTiming(const JsonLines& lines, const Json& object, Command given)
{
    const auto first = std::find_if(timingNames.begin(), timingNames.end(), [&](std::string_view name) { return trace::find(object, name) != nullptr; });
    if (first == timingNames.end())
        return given;
    const std::optional<trace::Fault> fault = faultBegunBy(given);
    if (!fault)
        return lines.error(object, *first, files::ErrorText::tr("applies only to a command that injects a fault"));
    command::Inflict timed{*fault};
    for (const auto& [name, out] : {std::pair("for", &timed.lasts), std::pair("lastsUs", &timed.lasts),
                                    std::pair("every", &timed.every), std::pair("everyUs", &timed.every)}) {
        const Json* value = trace::find(object, name);
        if (value == nullptr)
            continue;
        const std::optional<Duration> time = trace::durationFromJson(*value);
        if (!time)
            return lines.error(object, name, files::ErrorText::tr("should be a time such as \"3s\" or \"250ms\", or a number of microseconds"));
        *out = *time;
    }
    trace::JsonIn in;
    in.lenient([&] { in.member(object, "times", timed.times); });
    return in.isFine() ? Result<Command>(Command(std::move(timed))) : Result<Command>(lines.error(in));
}

// A fault's verb takes the fields of the fault itself: {"do":"slow-disk","node":"S2","latencyUs":40000}.
CommandShape shapeOfVerb(const Verb& verb, Command& given, NodeId& node)
{
    CommandShape shape{verb.name};
    for (CommandField field : fieldsOf(given)) {
        const auto* parameter = std::find_if(verb.parameters.begin(), verb.parameters.end(), [&](const Parameter& each) { return field.name == each.field; });
        const bool isRequired = parameter != verb.parameters.end() && parameter->isPositional() && !parameter->isOptional;
        if (isRequired && parameter->kind == Parameter::Kind::Node)
            field = {"node", &node};
        shape.fields.insert(isRequired ? shape.fields.begin() + static_cast<std::ptrdiff_t>(shape.required++) : shape.fields.end(), field);
    }
    return shape;
}

Result<Ok> readFields(const JsonLines& lines, const Json& object, const CommandShape& shape, Command& out)
{
    auto* tune = std::get_if<command::Tune>(&out);
    const Json* fault = !shape.fields.empty() && shape.fields.front().name == "fault" ? trace::find(object, "fault") : nullptr;
    const bool mayBePartial = tune != nullptr || (fault != nullptr && fault->IsObject() && isLenient(*fault));
    trace::JsonIn in;
    for (std::size_t k = 0; k < (fault != nullptr ? 1 : shape.fields.size()); ++k) { // readTiming() reads the rest
        const CommandField& field = shape.fields[k];
        const auto read = [&] { std::visit([&](auto* value) { in.member(object, field.name, *value); }, field.pointer); };
        if (bool absent = false; k < shape.required && trace::find(object, field.name) == nullptr)
            in.required(object, field.name, absent);
        else if (k < shape.required && !mayBePartial)
            read();
        else
            in.lenient(read);
    }
    if (!in.isFine())
        return lines.error(in);
    if (fault != nullptr)
        return lines.only(*fault, withNamesOf(fieldsOf(out), {"what"}));
    if (tune == nullptr)
        return Ok{};
    keepOmittedSettings(*trace::find(object, "tuning"), *tune);
    std::vector<std::string_view> names;
    forEachField(tune->tuning, [&names](std::string_view name, const auto&) { names.push_back(name); });
    return lines.only(*trace::find(object, "tuning"), names);
}

Result<Command> dataCentersFromJson(const JsonLines& lines, const Json& object, std::vector<std::string_view> names, std::uint64_t action)
{
    names.insert(names.end(), {"do", "action", "dataCenters", "dataCenterDelays"});
    trace::DataCenters centers;
    Result<Ok> read = lines.only(object, names);
    if (read)
        read = trace::readDataCenters(lines, object, centers);
    if (!read)
        return read.error();
    Command command = command::SetDataCenters{std::move(centers)};
    command.action = action;
    return command;
}

bool isFaultVerb(const Verb& verb) { return verb.option.name != nullptr && verb.isFault(); }

std::string unknownCommand(const std::string& word)
{
    auto words = blankCommands() | std::views::transform(wordOf)
        | std::ranges::to<std::vector<std::string>>();
    for (const Verb& verb : verbsAndVariants()) {
        if (isFaultVerb(verb))
            words.emplace_back(verb.name);
    }
    return withSuggestion(files::ErrorText::tr("names an unknown command: “%1”").arg(word.substr(0, 40)), word, words);
}

Result<Planned> plannedFromJson(const JsonLines& lines, const Json& object)
{
    Planned planned;
    if (!object.IsObject())
        return lines.error(object, {}, files::ErrorText::tr("a command should be an object such as %1").arg(R"({"at":"3s","do":"kill","node":"S1"})"));
    if (const Json* at = trace::find(object, "at")) {
        const std::optional<Duration> time = trace::durationFromJson(*at);
        if (!time)
            return lines.error(object, "at", files::ErrorText::tr("should be a time such as \"3s\" or \"250ms\", or a number of microseconds"));
        planned.at = *time;
    } else {
        return lines.error(object, "at", files::ErrorText::tr("is missing: every command needs a time"));
    }
    trace::JsonIn in;
    in.member(object, "byHand", planned.byHand);
    if (trace::find(object, "step"))
        in.member(object, "step", planned.step.emplace());
    if (!in.isFine())
        return lines.error(in);
    Result<Command> command = commandFromJson(lines, object, {"at", "step", "byHand"});
    if (!command)
        return command.error();
    planned.command = std::move(*command);
    return planned;
}

} // namespace

std::string_view wordOf(const Command& command)
{
    static const std::vector<std::string_view> words = [] {
        return blankCommands() | std::views::transform([&](Command blank) { return shapeOf(blank).word; })
            | std::ranges::to<std::vector<std::string_view>>();
    }();
    return words[command.index()];
}

std::string toJson(const Command& command)
{
    return toJson(command, false);
}

std::string toJson(const Command& command, bool mayWait)
{
    return written(command, [mayWait](auto& out) {
        if (mayWait)
            out.member("wait", true);
    });
}

std::string toJson(const Planned& planned)
{
    return written(planned.command, [&](auto& out) {
        out.text("at", trace::toText(planned.at));
        if (planned.step)
            out.member("step", *planned.step);
        if (planned.byHand)
            out.member("byHand", true);
    });
}

std::string toJson(const std::vector<Planned>& schedule)
{
    std::string text = "[";
    for (const Planned& planned : schedule)
        text += (text.size() == 1 ? "\n" : ",\n") + toJson(planned);
    return text + (schedule.empty() ? "]" : "\n]");
}

Result<Command> commandFromJson(const JsonLines& lines, const Json& object, const std::vector<std::string_view>& known)
{
    std::string word;
    trace::JsonIn in;
    if (!object.IsObject())
        return lines.error(object, {}, files::ErrorText::tr("a command should be an object such as %1").arg(R"({"do":"kill","node":"S1"})"));
    in.required(object, "do", word);
    std::uint64_t action = 0;
    in.lenient([&] { in.member(object, "action", action); });
    if (!in.isFine())
        return lines.error(in);
    if (word == trace::DataCenters::word)
        return dataCentersFromJson(lines, object, known, action);
    const auto blank = std::find_if(blankCommands().begin(), blankCommands().end(), [&](const Command& each) { return wordOf(each) == word; });
    const Verb* verb = blank == blankCommands().end() ? findVerbOrVariant(word) : nullptr;
    if (blank == blankCommands().end() && (verb == nullptr || !isFaultVerb(*verb)))
        return lines.error(object, "do", unknownCommand(word));
    Command command = verb != nullptr ? verb->blank() : *blank;
    NodeId node;
    const CommandShape shape = verb != nullptr ? shapeOfVerb(*verb, command, node) : shapeOf(command);
    const bool beginsFault = faultBegunBy(command).has_value();
    std::vector<std::string_view> names = known;
    names.push_back("do");
    if (trace::find(object, "action") != nullptr) // Only the window writes it, so no error message suggests it.
        names.push_back("action");
    names = withNamesOf(shape.fields, std::move(names));
    for (const std::string_view name : timingNames) {
        if (beginsFault && !std::ranges::contains(names, name))
            names.push_back(name);
    }
    if (const Result<Ok> clean = lines.only(object, names); !clean)
        return clean.error();
    if (const Result<Ok> read = readFields(lines, object, shape, command); !read) {
        const std::string withLine = files::ErrorText::tr("line %1: %2"); // a missing field has no line of its own
        return read.error().message.starts_with(withLine.substr(0, withLine.find('%'))) ? read.error() : lines.error(object, {}, read.error().message);
    }
    if (verb != nullptr && !node.isEmpty())
        verb->parameters.begin()->setNodes(command, {node});
    Result<Command> read = beginsFault ? readTiming(lines, object, std::move(command)) : Result<Command>(std::move(command));
    if (read)
        read->action = action;
    return read;
}

Result<Command> commandFromTrace(std::string_view json)
{
    const Result<JsonLines> lines = JsonLines::parse(json);
    return lines ? commandFromJson(*lines, lines->root(), {"wait"}) : Result<Command>(lines.error());
}

Result<std::vector<Planned>> scheduleFromJson(std::string_view text)
{
    return JsonLines::parse(text, files::limit::scheduleBytes)
        .and_then([](const JsonLines& lines) { return scheduleFromJson(lines, lines.root()); });
}

Result<std::vector<Planned>> scheduleFromJson(const JsonLines& lines, const Json& list)
{
    if (!list.IsArray())
        return lines.error(list, {}, files::ErrorText::tr("a schedule should be a list of commands"));
    if (list.Size() > mostPlanned)
        return Error{files::ErrorText::tr("the schedule has more than %1 commands").arg(mostPlanned)};
    std::vector<Planned> schedule;
    for (const Json& each : list.GetArray()) {
        Result<Planned> planned = plannedFromJson(lines, each);
        if (!planned)
            return planned.error();
        schedule.push_back(std::move(*planned));
    }
    return schedule;
}

} // namespace raft::cluster
