// SPDX-License-Identifier: MIT
#include "raftcore/teaching/course/submission.h"

#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/files/errortext.h"
#include "raftcore/files/input.h"
#include "raftcore/teaching/course/authoring.h"
#include "raftcore/trace/json.h"

namespace raft::course {

using files::ErrorText;
using trace::Json;
using trace::JsonLines;

namespace {

constexpr std::size_t longestStudentId = 1'000;

Result<Move> moveFromJson(const JsonLines& lines, const Json& json)
{
    Result<cluster::Command> command = cluster::commandFromJson(lines, json, {"at", "event", "after"});
    if (!command)
        return command.error();
    const Json* at = trace::find(json, "at");
    const auto time = at != nullptr ? trace::durationFromJson(*at) : std::nullopt;
    if (!time)
        return lines.error(
            json, "at",
            ErrorText::tr("should be a time such as \"3s\" or \"250ms\", or a number of microseconds"));
    Move move{*time, 0, 0, std::move(*command)};
    for (const auto& [name, out] : {std::pair("event", &move.event), std::pair("after", &move.after)}) {
        const Json* number = trace::find(json, name);
        if (number != nullptr && !number->IsUint64())
            return lines.error(json, name, ErrorText::tr("is missing or invalid"));
        *out = number != nullptr ? number->GetUint64() : 0;
    }
    return move;
}

// null, 2 or [0, 2]
std::string written(const scenario::Picks& picks)
{
    std::string list;
    for (const std::size_t position : picks)
        list.append(list.empty() ? "" : ", ").append(std::to_string(position));
    if (picks.size() > 1)
        return '[' + list + ']';
    return picks.empty() ? "null" : list;
}

std::optional<scenario::Picks> picksFromJson(const Json& json)
{
    if (json.IsNull())
        return scenario::Picks();
    if (json.IsUint())
        return scenario::Picks{json.GetUint()};
    if (!json.IsArray() || json.Size() > files::limit::scenarioAnswers)
        return std::nullopt;
    scenario::Picks picks;
    for (const Json& position : json.GetArray()) {
        if (!position.IsUint())
            return std::nullopt;
        picks.insert(position.GetUint());
    }
    return picks;
}

} // namespace

Submission submissionOf(const Assignment& assignment, const trace::TraceStore& run, std::uint64_t n,
                        Answers answers)
{
    const GoalStatus status = GoalTracker(assignment).statusAt(run, std::max(n, assignment.startEvent));
    Submission submission{
        assignment.student, studentsCopy(assignment.scenario), {}, status.event, std::move(answers)};
    submission.corrections = run.header().corrections;
    run.forEach(assignment.startEvent + 1, status.event, [&submission](const trace::Event& event) {
        if (const auto* given = std::get_if<trace::CommandGiven>(&event.body)) {
            if (Result<cluster::Command> command = cluster::commandFromTrace(given->command))
                submission.moves.push_back({event.t, event.n, given->after, std::move(*command)});
        }
        return true;
    });
    return submission;
}

std::string toJson(const Submission& submission)
{
    std::string json = "{\"submission\": 1,\n \"student\": ";
    json +=
        trace::serialized(Json(rapidjson::StringRef(submission.student.data(), submission.student.size())));
    json += ",\n \"answers\": [";
    for (const auto& answer : submission.answers)
        json.append(json.back() == '[' ? "" : ", ").append(written(answer));
    json += "],\n \"moves\": [";
    for (const Move& move : submission.moves) {
        json.append(json.back() == '[' ? "" : ",").append("\n  {\"at\":\"").append(trace::toText(move.at));
        json.append(R"(","event":)").append(std::to_string(move.event));
        json.append(R"(,"after":)").append(std::to_string(move.after));
        json.append(",").append(cluster::toJson(move.command), 1);
    }
    json.append("],\n \"events\": ").append(std::to_string(submission.events));
    for (const OldBehaviorInfo& old : oldBehaviors) {
        if (!old.isOnlyInRecordings)
            json += ",\n \"" + std::string(old.member)
                + "\": " + std::to_string(submission.corrections[old.behavior]);
    }
    return json.append(",\n \"exercise\": ").append(scenario::toJson(submission.exercise)).append("}\n");
}

Result<Submission> submissionFromJson(std::string_view text)
{
    const Result<JsonLines> lines = JsonLines::parse(text);
    if (!lines)
        return lines.error();
    const Json& root = lines->root();
    const Json* version = root.IsObject() ? trace::find(root, "submission") : nullptr;
    if (version == nullptr)
        return Error{ErrorText::tr("this is not a submission; “Hand in” saves one")};
    if (!version->IsInt() || version->GetInt() != 1)
        return lines->error(root, "submission",
                            ErrorText::tr("should be 1, the only format version that this program reads"));
    const auto invalid = [&](std::string_view name) {
        return lines->error(root, name, ErrorText::tr("is missing or invalid"));
    };
    for (const auto& [name, hasType] :
         {std::pair("student", &Json::IsString), std::pair("answers", &Json::IsArray),
          std::pair("moves", &Json::IsArray), std::pair("events", &Json::IsUint64),
          std::pair("exercise", &Json::IsObject)}) {
        if (const Json* member = trace::find(root, name); member == nullptr || !(member->*hasType)())
            return invalid(name);
    }
    Submission submission;
    submission.student = trace::viewOf(*trace::find(root, "student"));
    if (submission.student.size() > longestStudentId)
        return lines->error(root, "student",
                            ErrorText::tr("should be a string of at most %1 bytes").arg(longestStudentId));
    submission.events = trace::find(root, "events")->GetUint64();
    for (const OldBehaviorInfo& old : oldBehaviors) {
        if (old.isOnlyInRecordings)
            continue;
        const Json* event = trace::find(root, old.member);
        if (event != nullptr && !event->IsUint64())
            return invalid(old.member);
        submission.corrections[old.behavior] = event != nullptr ? event->GetUint64() : Corrections::never;
    }
    for (const Json& answer : trace::find(root, "answers")->GetArray()) {
        std::optional<scenario::Picks> picks = picksFromJson(answer);
        if (!picks)
            return invalid("answers");
        submission.answers.push_back(std::move(*picks));
    }
    for (const Json& json : trace::find(root, "moves")->GetArray()) {
        Result<Move> move = moveFromJson(*lines, json);
        if (!move)
            return move.error();
        submission.moves.push_back(std::move(*move));
    }
    Result<scenario::Scenario> exercise =
        scenario::fromJson(trace::serialized(*trace::find(root, "exercise")));
    if (!exercise || !exercise->exercise)
        return invalid("exercise");
    submission.exercise = std::move(*exercise);
    return submission;
}

} // namespace raft::course
