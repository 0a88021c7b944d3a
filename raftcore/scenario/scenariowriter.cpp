// SPDX-License-Identifier: MIT
#include "raftcore/scenario/scenario.h"

#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/scenario/clustersetup.h"
#include "raftcore/scenario/texts.h"
#include "raftcore/trace/json.h"

#include <ranges>

namespace raft::scenario {

namespace {

std::string quotedJson(std::string_view text)
{
    return trace::serialized(trace::Json(rapidjson::StringRef(text.empty() ? "" : text.data(), text.size())));
}

std::string quotedList(const std::vector<std::string>& texts)
{
    std::string json;
    for (const std::string& text : texts)
        json.append(json.empty() ? "" : ", ").append(quotedJson(text));
    return "[" + json + "]";
}

std::string quotedNodes(const std::vector<NodeId>& nodes)
{
    const auto names = nodes | std::views::transform(&NodeId::toString)
        | std::ranges::to<std::vector<std::string>>();
    return quotedList(names);
}

// An object, member by member; what says nothing is left out.
class Object {
public:
    explicit Object(std::string between = ", ") : m_between(std::move(between)) {}
    void raw(std::string_view name, std::string_view json)
    {
        m_text += (m_text.empty() ? std::string() : m_between) + quotedJson(name) + ": " + std::string(json);
    }
    void text(std::string_view name, std::string_view value)
    {
        if (!value.empty())
            raw(name, quotedJson(value));
    }
    void list(std::string_view name, const std::vector<std::string>& items, std::string_view between = ", ")
    {
        std::string json;
        for (const std::string& item : items)
            json += (json.empty() ? std::string() : std::string(between)) + item;
        if (!items.empty())
            raw(name, "[" + json + "]");
    }
    void in(const In& variants)
    {
        if (!variants.empty())
            raw("in", quotedList(variants));
    }
    std::string json() const { return "{" + m_text + "}"; }

private:
    std::string m_text, m_between;
};

std::string written(const Condition& condition, const Object& more)
{
    std::string json = condition.json;
    if (more.json().size() > 2) {
        json.pop_back();
        json += ", " + more.json().substr(1);
    }
    return json;
}

std::string written(const GoalPart& part)
{
    Object more;
    if (part.when != When::End)
        more.text("when", whenNames.at(static_cast<std::size_t>(part.when)));
    if (part.afterward)
        more.raw("afterward", "true");
    more.text("say", part.say);
    return written(part.that, more);
}

std::vector<std::string> written(const std::vector<Expectation>& expectations)
{
    std::vector<std::string> items;
    for (const Expectation& each : expectations) {
        Object more;
        more.in(each.in);
        more.text("say", each.say);
        items.push_back(written(each.that, more));
    }
    return items;
}

std::string written(const std::string& answer, const AnswerTarget& target, const AnswerKey& key)
{
    if (target.isEmpty() && key.why.empty() && !key.check && key.plays.empty())
        return quotedJson(answer);
    Object json;
    json.raw("text", quotedJson(answer));
    json.text("node", target.node.view());
    if (target.index != Index()) {
        Object entry;
        entry.raw("index", std::to_string(target.index.value()));
        if (target.term != Term())
            entry.raw("term", std::to_string(target.term.value()));
        json.raw("entry", entry.json());
    }
    json.text("why", key.why);
    if (key.check)
        json.raw("check", key.check->json);
    json.text("plays", key.plays);
    return json.json();
}

std::string written(const Question& question)
{
    Object json;
    json.in(question.in);
    json.raw("text", quotedJson(question.text));
    std::vector<std::string> answers;
    for (std::size_t i = 0; i < question.answers.size(); ++i)
        answers.push_back(written(question.answers[i], i < question.targets.size() ? question.targets[i] : AnswerTarget(),
                                  i < question.keys.size() ? question.keys[i] : AnswerKey()));
    json.list("answers", answers);
    std::vector<std::string> right;
    for (const std::size_t position : question.right)
        right.push_back(std::to_string(position));
    if (question.isMultiple && right.empty())
        json.raw("multiple", "true");
    else if (question.isMultiple)
        json.list("right", right);
    else if (!right.empty())
        json.raw("right", right.front());
    json.text("why", question.why);
    json.text("review", question.review);
    if (question.checkAt != CheckAt::End)
        json.text("checkAt", checkAtNames.at(static_cast<std::size_t>(question.checkAt)));
    return json.json();
}

std::string written(const Step& step)
{
    Object json;
    json.in(step.in);
    if (step.until)
        json.raw("until", step.until->json);
    if (step.within != Step().within)
        json.text("within", trace::toText(step.within));
    if (!step.as.empty()) {
        Object names;
        for (const auto& [name, who] : step.as)
            names.text(name.view(), who.view());
        json.raw("as", names.json());
    }
    json.text("before", step.before);
    json.text("caption", step.caption);
    json.text("why", step.why);
    if (step.show)
        json.raw("show", quotedList(*step.show));
    json.text("view", step.view);
    json.text("stage", step.stage);
    if (!step.highlight.empty())
        json.raw("highlight", quotedNodes(step.highlight));
    if (step.entry > 0)
        json.raw("entry", std::to_string(step.entry));
    if (!step.message.empty())
        json.raw("message", quotedNodes(step.message));
    json.text("seeAs", step.seeAs.view());
    const auto majorities = step.majorities | std::views::transform(quotedNodes)
        | std::ranges::to<std::vector<std::string>>();
    json.list("majorities", majorities);
    const auto sheet = step.sheet | std::views::transform(quotedList)
        | std::ranges::to<std::vector<std::string>>();
    json.list("sheet", sheet);
    json.text("try", step.tryIt);
    if (step.ask)
        json.raw("ask", written(*step.ask));
    json.list("expect", written(step.expect));
    std::vector<std::string> commands;
    for (const cluster::Command& command : step.commands)
        commands.push_back(cluster::toJson(command));
    json.list("do", commands);
    if (step.mayBeRefused)
        json.raw("mayBeRefused", "true");
    if (step.keep)
        json.raw("keep", "true");
    if (step.every > Duration::zero())
        json.raw("every", std::to_string(step.every.count()));
    return json.json();
}

std::string written(const Variant& variant)
{
    Object json;
    json.text("name", variant.name);
    json.text("title", variant.title);
    json.text("about", variant.about);
    if (!variant.change.empty())
        json.raw("cluster", variant.change);
    return json.json();
}

template <class T>
std::vector<std::string> each(const std::vector<T>& items)
{
    return items | std::views::transform([](const T& item) { return written(item); })
        | std::ranges::to<std::vector<std::string>>();
}

std::string written(const Exercise& exercise)
{
    constexpr std::string_view newLine = ",\n   ";
    Object json(",\n  ");
    json.list("goal", each(exercise.goal), newLine);
    json.raw("allow", quotedList(exercise.allow));
    if (exercise.moves != 0)
        json.raw("moves", std::to_string(exercise.moves));
    if (exercise.par != 0)
        json.raw("par", std::to_string(exercise.par));
    if (exercise.within != Exercise().within)
        json.text("within", trace::toText(exercise.within));
    if (!exercise.hints.empty())
        json.raw("hints", quotedList(exercise.hints));
    json.list("questions", each(exercise.questions), newLine);
    if (exercise.seedByStudent)
        json.raw("seedByStudent", "true");
    if (exercise.allowsWhy)
        json.raw("allowWhy", "true");
    if (exercise.isForStudents)
        json.raw("forStudents", "true");
    json.list("solution", each(exercise.solution), newLine);
    if (!exercise.solutionSchedule.empty())
        json.raw("solutionSchedule", cluster::toJson(exercise.solutionSchedule));
    return json.json();
}

} // namespace

std::string toJson(const Texts& texts, const Scenario& scenario)
{
    Object json(",\n ");
    for (const std::string& original : textsIn(scenario)) {
        if (texts.of(original) != original)
            json.text(original, texts.of(original));
    }
    return std::string("{\"translation\": 1, \"texts\":\n").append(json.json()).append("}\n");
}

std::string toJson(const Scenario& scenario)
{
    std::string text = "{\"scenario\": 1";
    const auto add = [&text](std::string_view name, const std::string& json) {
        text += ",\n " + quotedJson(name) + ": " + json;
    };
    const auto lines = [&](std::string_view name, const std::vector<std::string>& items) {
        std::string json;
        for (const std::string& item : items)
            json += (json.empty() ? "\n  " : ",\n  ") + item;
        if (!items.empty())
            add(name, "[" + json + "\n ]");
    };
    add("title", quotedJson(scenario.title));
    if (!scenario.about.empty())
        add("about", quotedJson(scenario.about));
    if (!scenario.moral.empty())
        add("moral", quotedJson(scenario.moral));
    const auto citations = scenario.citations | std::views::transform(quotedJson)
        | std::ranges::to<std::vector<std::string>>();
    lines("citations", citations);
    if (scenario.lesson != 0)
        add("lesson", std::to_string(scenario.lesson));
    if (scenario.panels)
        add("panels", quotedList(*scenario.panels));
    std::string names;
    for (const auto& [node, name] : scenario.names)
        names += (names.empty() ? "" : ", ") + quotedJson(node.toString()) + ": " + quotedJson(name);
    if (!names.empty())
        add("names", "{" + names + "}");
    if (scenario.isPractice) {
        add("practice", "true");
        add("cluster", "{\"seed\": " + std::to_string(scenario.cluster.seed) + "}");
        return text + "\n}\n";
    }
    add("cluster", toJson(scenario.cluster));
    lines("variants", each(scenario.variants));
    if (!scenario.cluster.schedule.empty())
        add("schedule", cluster::toJson(scenario.cluster.schedule));
    lines("steps", each(scenario.steps));
    lines("expect", written(scenario.expect));
    if (scenario.exercise)
        add("exercise", written(*scenario.exercise));
    return text + "\n}\n";
}

Scenario fromRun(const cluster::LabOptions& options, const std::vector<cluster::Planned>& schedule, std::string caption,
                 raft::Time end, const std::vector<trace::Property>& broken)
{
    Scenario scenario;
    scenario.title = options.name.empty() ? caption.substr(0, caption.find('\n')) : options.name;
    scenario.about = caption;
    scenario.cluster = options;
    scenario.cluster.schedule = schedule;
    if (!cluster::dependsOnStrictPreVotes(scenario.cluster))
        scenario.cluster.corrections[OldBehavior::LenientPreVotes] = Corrections::always;
    Step step;
    const auto condition = [](const std::string& json) {
        Result<Condition> made = conditionFromText(json);
        return made ? std::move(*made) : Condition();
    };
    step.until = condition("{\"time\":" + quotedJson(trace::toText(end)) + "}");
    step.within = end + Duration(1'000'000);
    step.caption = std::move(caption);
    scenario.steps.push_back(std::move(step));
    for (const trace::Property property : broken)
        scenario.expect.push_back({condition("{\"violation\":" + quotedJson(trace::toString(property)) + "}"), {}, {}});
    return scenario;
}

} // namespace raft::scenario
