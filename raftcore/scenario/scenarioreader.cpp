// SPDX-License-Identifier: MIT
#include "raftcore/files/errortext.h"
#include "raftcore/files/input.h"
#include "raftcore/scenario/clustersetup.h"
#include "raftcore/scenario/director.h"
#include "raftcore/scenario/moves.h"
#include "raftcore/scenario/practice.h"

#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/cluster/commands/nearestname.h"
#include "raftcore/cluster/commands/verbs.h"
#include "raftcore/cluster/packets/selectors.h"
#include "raftcore/cluster/servername.h"
#include "raftcore/trace/json.h"

#include <algorithm>
#include <limits>
#include <ranges>
#include <set>
#include <span>

namespace raft::scenario {

using files::ErrorText;
using trace::Json;
using trace::JsonLines;

namespace {

constexpr std::size_t mostVariants = files::limit::scenarioVariants;
constexpr std::size_t mostAnswers = files::limit::scenarioAnswers;
constexpr std::size_t mostCitations = 32;
constexpr std::size_t mostItems = 100; // of a goal, of hints, and of similar lists
constexpr std::size_t mostCommands = files::limit::scenarioCommands; // of one step
constexpr Duration longestWait{3'600'000'000};

class ScenarioReader {
public:
    explicit ScenarioReader(const JsonLines& lines) : m_lines(lines) {}

    Result<Scenario> read(std::string source)
    {
        const Json& root = m_lines.root();
        m_out.source = std::move(source);
        if (!root.IsObject() || trace::find(root, "scenario") == nullptr)
            return Error{ErrorText::tr("this is not a scenario: expected a JSON object with the member “scenario”")};
        const Json& version = *trace::find(root, "scenario");
        if (!version.IsUint64() || version.GetUint64() != 1)
            return m_lines.error(root, "scenario", ErrorText::tr("should be 1, the only format version that this program reads"));
        only(root, {"scenario", "title", "about", "moral", "citations", "lesson", "cluster", "variants", "steps", "expect", "schedule", "panels", "names", "exercise", "practice"});
        text(root, "title", m_out.title, true);
        text(root, "about", m_out.about);
        text(root, "moral", m_out.moral);
        list(root, "citations", mostCitations, [&](const Json& item) { textItem(root, "citations", item, m_out.citations.emplace_back()); });
        number(root, "lesson", m_out.lesson, 999);
        m_out.cluster.firstElectionAfter = {};
        readCluster(root);
        list(root, "variants", mostVariants, [this](const Json& json) { readVariant(json); });
        meetNodes();
        words(root, "panels", panelNames, m_out.panels);
        const Json* exercise = trace::find(root, "exercise");
        if (exercise != nullptr && exercise->IsObject())
            flag(*exercise, "forStudents", m_out.exercise.emplace().isForStudents);
        list(root, "steps", mostSteps, [this](const Json& json) { readStep(json, m_out.steps); });
        flag(root, "practice", m_out.isPractice);
        if (m_out.isPractice)
            only(root, {"scenario", "title", "about", "moral", "citations", "lesson", "cluster", "panels", "names", "practice"});
        else if (exercise != nullptr)
            readExercise(root, *exercise);
        else if (m_out.steps.empty())
            fail(root, "steps", ErrorText::tr("should be a list of at least one step"));
        readNodeNames(root);
        for (const auto& [json, condition] : m_checks)
            checkNodes(*json, condition);
        readExpectations(root, m_out.expect);
        if (m_error)
            return *m_error;
        return m_out.isPractice ? drawPractice(m_out, m_out.cluster.seed) : std::move(m_out);
    }

private:
    void fail(const Json& object, std::string_view member, std::string_view what)
    {
        if (!m_error)
            m_error = m_lines.error(object, member, what);
    }
    void take(const Error& error)
    {
        if (!m_error)
            m_error = error;
    }
    void only(const Json& object, const std::vector<std::string_view>& names)
    {
        if (!object.IsObject())
            return fail(object, {}, ErrorText::tr("expected an object"));
        if (const auto clean = m_lines.only(object, names); !clean)
            take(clean.error());
    }
    void text(const Json& object, std::string_view name, std::string& out, bool isNeeded = false)
    {
        const Json* json = trace::find(object, name);
        if (json == nullptr)
            return isNeeded ? fail(object, name, ErrorText::tr("is missing")) : void();
        if (!json->IsString() || json->GetStringLength() > longestText)
            return fail(object, name, ErrorText::tr("should be a string of at most %1 bytes").arg(longestText));
        out = trace::viewOf(*json);
    }
    void textItem(const Json& object, std::string_view name, const Json& item, std::string& out)
    {
        if (!item.IsString() || item.GetStringLength() > longestText)
            return fail(object, name, ErrorText::tr("should contain strings of at most %1 bytes").arg(longestText));
        out = trace::viewOf(item);
    }
    void number(const Json& object, std::string_view name, std::uint64_t& out, std::uint64_t most)
    {
        const Json* json = trace::find(object, name);
        if (json == nullptr)
            return;
        if (!json->IsUint64() || json->GetUint64() > most)
            return fail(object, name, ErrorText::tr("should be an integer from 0 to %1").arg(most));
        out = json->GetUint64();
    }
    template <class Each>
    void list(const Json& object, std::string_view name, std::size_t most, Each&& each)
    {
        const Json* json = trace::find(object, name);
        if (json == nullptr || m_error)
            return;
        if (!json->IsArray() || json->Size() > most)
            return fail(object, name, ErrorText::tr("should be a list of at most %1 items").arg(most));
        for (const Json& item : json->GetArray()) {
            if (m_error)
                return;
            each(item);
        }
    }
    template <class Item, class Read>
    void lists(const Json& object, std::string_view name, std::vector<std::vector<Item>>& out, Read&& read)
    {
        list(object, name, mostItems, [&](const Json& inner) {
            if (!inner.IsArray() || inner.Empty() || inner.Size() > mostItems)
                return fail(object, name, ErrorText::tr("should contain lists of 1 to %1 items").arg(mostItems));
            out.emplace_back();
            for (const Json& item : inner.GetArray())
                read(item, out.back().emplace_back());
        });
    }
    void nodeItem(const Json& object, std::string_view name, const Json& item, NodeId& out)
    {
        const auto node = item.IsString() ? NodeId::parse(trace::viewOf(item)) : std::nullopt;
        if (!node)
            return fail(object, name, ErrorText::tr("should contain nodes or selectors"));
        checkNode(object, out = *node);
    }

    void flag(const Json& object, std::string_view name, bool& out)
    {
        if (const Json* json = trace::find(object, name)) {
            if (!json->IsBool())
                fail(object, name, ErrorText::tr("should be true or false"));
            out = json->IsTrue();
        }
    }
    std::size_t choice(const Json& object, std::string_view name, const Json& item, std::span<const std::string_view> known)
    {
        std::string all;
        for (std::size_t i = 0; i < known.size(); ++i) {
            if (item.IsString() && trace::viewOf(item) == known[i])
                return i;
            all.append(i == 0 ? "" : ", ").append(known[i]);
        }
        fail(object, name, ErrorText::tr("accepts only these names: %1").arg(all));
        return 0;
    }
    void words(const Json& object, std::string_view name, std::span<const std::string_view> known, std::optional<std::vector<std::string>>& out)
    {
        if (trace::find(object, name) != nullptr)
            out.emplace();
        list(object, name, mostItems, [&](const Json& item) { out->emplace_back(known[choice(object, name, item, known)]); });
    }

    void readExercise(const Json& root, const Json& json)
    {
        only(json, {"goal", "allow", "moves", "par", "within", "hints", "questions", "seedByStudent", "allowWhy", "forStudents", "solution", "solutionSchedule"});
        if (!m_out.variants.empty())
            fail(root, "variants", ErrorText::tr("cannot be used in an exercise"));
        if (m_error)
            return;
        Exercise& out = *m_out.exercise;
        if (trace::find(json, "allow") == nullptr)
            fail(json, "allow", ErrorText::tr("is missing"));
        const auto verbs = cluster::verbs() | std::views::transform(&cluster::Verb::name)
            | std::ranges::to<std::vector<std::string>>();
        list(json, "allow", mostItems, [&](const Json& item) {
            textItem(json, "allow", item, out.allow.emplace_back());
            if (moveKindNamed(out.allow.back()).empty())
                fail(json, "allow", withSuggestion(ErrorText::tr("contains “%1”, which is neither a command nor a fault").arg(out.allow.back()), out.allow.back(), verbs));
        });
        if (std::ranges::contains(out.allow, "add")) {
            for (std::uint64_t k = 1; k <= mostItems; ++k) // the goal may name nodes that the student adds
                m_nodes.insert(NodeId::numbered(k));
        }
        list(json, "goal", mostItems, [&](const Json& item) { readGoalPart(item, out.goal.emplace_back()); });
        if (out.goal.empty())
            fail(json, "goal", ErrorText::tr("should be a list of 1 to %1 conditions").arg(mostItems));
        number(json, "moves", out.moves, mostMoves);
        number(json, "par", out.par, mostMoves);
        readWithin(json, out.within);
        flag(json, "seedByStudent", out.seedByStudent);
        flag(json, "allowWhy", out.allowsWhy);
        list(json, "hints", mostItems, [&](const Json& item) { textItem(json, "hints", item, out.hints.emplace_back()); });
        list(json, "questions", mostItems, [&](const Json& item) { readQuestion(item, out.questions.emplace_back()); });
        list(json, "solution", mostSteps, [&](const Json& item) { readStep(item, out.solution); });
        readSchedule(json, "solutionSchedule", out.solutionSchedule);
    }

    void readGoalPart(const Json& json, GoalPart& out)
    {
        Result<Condition> that = conditionFromJson(m_lines, json, {"say", "when", "afterward"});
        if (!that)
            return take(that.error());
        out.that = std::move(*that);
        checkNodes(json, out.that);
        text(json, "say", out.say);
        flag(json, "afterward", out.afterward);
        if (const Json* when = trace::find(json, "when"))
            out.when = static_cast<When>(choice(json, "when", *when, whenNames));
    }

    Result<Ok> readOptions(const Json& object, cluster::LabOptions& options) const
    {
        const Result<Ok> read = scenario::readCluster(m_lines, object, options);
        return read ? checkDeviations(m_lines, object, options.rules) : read;
    }

    void readCluster(const Json& root)
    {
        if (const Json* cluster = trace::find(root, "cluster"); cluster && !m_error) {
            if (const auto done = readOptions(*cluster, m_out.cluster); !done)
                take(done.error());
        }
        readSchedule(root, "schedule", m_out.cluster.schedule);
    }

    void readSchedule(const Json& object, std::string_view name, std::vector<cluster::Planned>& out)
    {
        const Json* schedule = trace::find(object, name);
        if (schedule == nullptr || m_error)
            return;
        auto planned = cluster::scheduleFromJson(m_lines, *schedule);
        if (!planned)
            return take(planned.error());
        out = std::move(*planned);
    }

    void readVariant(const Json& json)
    {
        Variant variant;
        only(json, {"name", "title", "about", "cluster"});
        if (m_error)
            return;
        text(json, "name", variant.name, true);
        text(json, "title", variant.title, true);
        text(json, "about", variant.about);
        const std::vector<std::string> names = m_out.variantNames();
        if (std::ranges::contains(names, variant.name))
            fail(json, "name", ErrorText::tr("is already used by another variant"));
        variant.cluster = m_out.cluster;
        if (const Json* cluster = trace::find(json, "cluster"); cluster && !m_error) {
            if (const auto done = readOptions(*cluster, variant.cluster); !done)
                return take(done.error());
            variant.change = trace::serialized(*cluster);
        }
        m_out.variants.push_back(std::move(variant));
    }

    void readIn(const Json& object, In& out)
    {
        list(object, "in", mostVariants + 1, [&](const Json& item) {
            const std::string name = item.IsString() ? std::string(trace::viewOf(item)) : std::string();
            const std::vector<std::string> names = m_out.variantNames();
            if (!std::ranges::contains(names, name))
                return fail(object, "in", ErrorText::tr("should contain names of variants, or “standard”"));
            out.push_back(name);
        });
    }

    // Those that any variant begins with, and that the schedule adds; steps add theirs.
    void meetNodes()
    {
        std::uint64_t most = m_out.cluster.nodes;
        for (const Variant& variant : m_out.variants)
            most = std::max<std::uint64_t>(most, variant.cluster.nodes);
        for (std::uint64_t k = 1; k <= most; ++k)
            m_nodes.insert(NodeId::numbered(k));
        meetAdded(cluster::command::SetDataCenters{m_out.cluster.dataCenters});
        for (const cluster::Planned& planned : m_out.cluster.schedule)
            meetAdded(planned.command);
    }
    void meetAdded(const cluster::Command& command)
    {
        if (const auto* add = std::get_if<cluster::command::AddNode>(&command))
            m_nodes.insert(cluster::nameOfNew(add->node, m_nodes));
        if (const auto* set = std::get_if<cluster::command::SetDataCenters>(&command)) {
            for (const NodeId& name : set->centers.names())
                m_names.insert(name);
        }
    }

    // Names that no node, role or earlier step has.
    void checkNode(const Json& object, const NodeId& written)
    {
        std::vector<NodeId> known(m_nodes.begin(), m_nodes.end());
        std::copy_if(m_names.begin(), m_names.end(), std::back_inserter(known), [this](const NodeId& name) { return !m_nodes.contains(name); });
        const NodeId id = cluster::exactName(written, known);
        if (id.isEmpty() || isRole(id) || isGroup(id) || isSide(id) || m_names.contains(id) || m_nodes.contains(id))
            return;
        fail(object, {}, cluster::isSelector(id) ? ErrorText::tr("“%1” can be used only in commands").arg(written.view())
                                                 : ErrorText::tr("“%1” is not a node, a selector or a name defined by an earlier step").arg(written.view()));
    }
    void checkNodes(const Json& object, const Condition& condition)
    {
        visitConditions(condition, [&](const Condition& part) {
            for (const NodeId& id : part.nodes)
                checkNode(object, id);
            for (const auto& id : {part.votedFor, part.follows})
                checkNode(object, id.value_or(NodeId()));
            for (const NodeId& id : part.voters.value_or(std::vector<NodeId>()))
                checkNode(object, id);
        });
    }

    void readExpectations(const Json& object, std::vector<Expectation>& out)
    {
        list(object, "expect", mostSteps, [&](const Json& json) {
            Expectation expectation;
            if (!json.IsObject())
                return fail(object, "expect", ErrorText::tr("should contain conditions"));
            readIn(json, expectation.in);
            text(json, "say", expectation.say);
            Result<Condition> that = conditionFromJson(m_lines, json, {"in", "say"});
            if (!that)
                return take(that.error());
            expectation.that = std::move(*that);
            checkNodes(json, expectation.that);
            out.push_back(std::move(expectation));
        });
    }

    void readStep(const Json& json, std::vector<Step>& out)
    {
        Step step;
        only(json, {"in", "until", "within", "as", "caption", "why", "ask", "expect", "do", "mayBeRefused", "show", "view", "stage", "highlight", "entry", "message", "try", "keep", "every", "before", "seeAs", "majorities", "sheet"});
        if (m_error)
            return;
        step.line = m_lines.lineOf(json);
        readIn(json, step.in);
        text(json, "caption", step.caption);
        text(json, "why", step.why);
        readUntil(json, step);
        readNames(json, step);
        words(json, "show", partNames, step.show);
        if (const Json* view = trace::find(json, "view"))
            step.view = viewNames[choice(json, "view", *view, viewNames)];
        if (const Json* stage = trace::find(json, "stage"))
            step.stage = stageNames[choice(json, "stage", *stage, stageNames)];
        list(json, "highlight", mostItems, [&](const Json& item) { nodeItem(json, "highlight", item, step.highlight.emplace_back()); });
        number(json, "entry", step.entry, Term::limit - 1);
        list(json, "message", 2, [&](const Json& item) { nodeItem(json, "message", item, step.message.emplace_back()); });
        lists(json, "majorities", step.majorities, [&](const Json& item, NodeId& node) { nodeItem(json, "majorities", item, node); });
        if (!step.majorities.empty() && step.majorities.size() != 2)
            fail(json, "majorities", ErrorText::tr("should be two lists of nodes"));
        lists(json, "sheet", step.sheet, [&](const Json& item, std::string& line) { textItem(json, "sheet", item, line); });
        if (const Json* as = trace::find(json, "seeAs")) {
            const auto node = as->IsString() ? NodeId::parse(trace::viewOf(*as)) : std::nullopt;
            if (!node)
                return fail(json, "seeAs", ErrorText::tr("should name one node"));
            checkNode(json, step.seeAs = *node);
        }
        if (const Json* ask = trace::find(json, "ask"))
            readQuestion(*ask, step.ask.emplace());
        readExpectations(json, step.expect);
        list(json, "do", mostCommands, [&](const Json& item) {
            Result<cluster::Command> command = cluster::commandFromJson(m_lines, item);
            if (!command)
                return take(command.error());
            meetAdded(*command);
            for (const NodeId& id : nodesIn(*command)) {
                if (!cluster::isSelector(id))
                    checkNode(item, id);
            }
            step.commands.push_back(std::move(*command));
        });
        flag(json, "mayBeRefused", step.mayBeRefused);
        flag(json, "keep", step.keep);
        if (step.keep && !step.until)
            fail(json, "keep", ErrorText::tr("needs an “until” that waits for a packet"));
        if (const Json* every = trace::find(json, "every")) {
            step.every = trace::durationFromJson(*every).value_or(Duration());
            if (step.every < std::chrono::milliseconds(1))
                fail(json, "every", ErrorText::tr("should be a time of 1 ms or more"));
        }
        text(json, "try", step.tryIt);
        text(json, "before", step.before);
        if (!step.tryIt.empty() && (step.commands.empty() || step.caption.empty()))
            fail(json, "try", ErrorText::tr("needs a caption and a command in the same step"));
        out.push_back(std::move(step));
    }

    void readCondition(const Json& object, std::string_view name, std::optional<Condition>& out)
    {
        const Json* json = trace::find(object, name);
        if (json == nullptr)
            return;
        Result<Condition> condition = conditionFromJson(m_lines, *json);
        if (!condition)
            return take(condition.error());
        out = std::move(*condition);
    }

    void readUntil(const Json& json, Step& step)
    {
        readCondition(json, "until", step.until);
        if (step.until)
            checkNodes(*trace::find(json, "until"), *step.until);
        readWithin(json, step.within);
    }

    void readWithin(const Json& json, Duration& out)
    {
        const Json* within = trace::find(json, "within");
        if (within == nullptr)
            return;
        const auto time = trace::durationFromJson(*within);
        if (!time || *time > longestWait)
            return fail(json, "within", ErrorText::tr("should be a time of at most one hour, such as “3s”"));
        out = *time;
    }

    void readNames(const Json& json, Step& step)
    {
        const Json* as = trace::find(json, "as");
        if (as == nullptr)
            return;
        if (!as->IsObject())
            return fail(json, "as", ErrorText::tr("should be an object such as %1").arg(R"({"old":"leader"})"));
        for (const auto& member : as->GetObject()) {
            const auto name = NodeId::parse(trace::viewOf(member.name));
            const auto who = member.value.IsString() ? NodeId::parse(trace::viewOf(member.value)) : std::nullopt;
            if (!name || !who || isRole(*name) || isGroup(*name))
                return fail(json, "as", ErrorText::tr("should map new names (at most 15 characters, no spaces) to nodes or selectors"));
            checkNode(json, *who);
            m_names.insert(*name);
            step.as.emplace_back(*name, *who);
        }
    }

    void readNodeNames(const Json& root)
    {
        const Json* names = trace::find(root, "names");
        if (names == nullptr || m_error)
            return;
        const Text expected = ErrorText::tr("should be an object such as %1").arg(R"({"S1":"Alice"})");
        if (!names->IsObject())
            return fail(root, "names", expected.toStdString());
        for (const auto& member : names->GetObject()) {
            const auto node = NodeId::parse(trace::viewOf(member.name));
            if (!node || !member.value.IsString())
                return fail(root, "names", expected.toStdString());
            if (!m_nodes.contains(*node))
                return fail(root, "names", ErrorText::tr("“%1” is not the id of a node").arg(node->view()).toStdString());
            m_out.names[*node] = trace::viewOf(member.value);
        }
        if (const Text problem = ui::text::problemWithNames(m_out.names); !problem.isEmpty())
            fail(root, "names", problem.toStdString());
    }

    void readQuestion(const Json& json, Question& out)
    {
        only(json, {"in", "text", "answers", "right", "multiple", "why", "checkAt", "review"});
        if (m_error)
            return;
        readIn(json, out.in);
        text(json, "text", out.text, true);
        text(json, "why", out.why);
        text(json, "review", out.review);
        list(json, "answers", mostAnswers, [&](const Json& item) {
            AnswerKey& key = out.keys.emplace_back();
            if (!item.IsObject())
                return textItem(json, "answers", item, out.answers.emplace_back());
            readAnswer(item, out.answers.emplace_back(), key);
            readTarget(item, out);
        });
        std::string when = "end";
        text(json, "checkAt", when);
        const auto known = std::find(checkAtNames.begin(), checkAtNames.end(), when);
        if (known == checkAtNames.end())
            return fail(json, "checkAt", ErrorText::tr("should be “question”, “next-caption” or “end”"));
        out.checkAt = static_cast<CheckAt>(known - checkAtNames.begin());
        if (out.answers.size() < 2)
            fail(json, "answers", ErrorText::tr("should contain at least two answers"));
        readRight(json, out);
    }

    void readRight(const Json& json, Question& out)
    {
        const Json* right = trace::find(json, "right");
        out.isMultiple = right != nullptr && right->IsArray();
        flag(json, "multiple", out.isMultiple);
        const auto add = [&](const Json& item) {
            if (!item.IsUint() || item.GetUint() >= out.answers.size())
                return fail(json, "right", ErrorText::tr("should be the position of an answer, counted from 0"));
            out.right.insert(item.GetUint());
        };
        if (right != nullptr && right->IsArray() && out.isMultiple) {
            list(json, "right", mostAnswers, add);
            if (out.right.empty() || out.right.size() != right->Size())
                fail(json, "right", ErrorText::tr("should list at least one answer, and none twice"));
        } else if (right != nullptr) {
            add(*right);
        } else if (!m_out.exercise && !out.isMultiple) {
            out.right = {0};
        } else if (!m_out.exercise || !m_out.exercise->isForStudents) {
            fail(json, "right", ErrorText::tr("is missing"));
        }
    }

    // Of the question's latest answer. A role such as "leader" may pass to another node while the question is open.
    void readTarget(const Json& answer, Question& out)
    {
        AnswerTarget target;
        if (const Json* node = trace::find(answer, "node")) {
            target.node = NodeId::parse(node->IsString() ? trace::viewOf(*node) : "").value_or(NodeId());
            if (!m_nodes.contains(target.node) && !m_names.contains(target.node))
                fail(answer, "node", ErrorText::tr("should be a node, or a name that “as” has given to one"));
        }
        if (const Json* entry = trace::find(answer, "entry")) {
            only(*entry, {"index", "term"});
            if (m_error)
                return;
            std::uint64_t index = 0, term = 0;
            number(*entry, "index", index, std::numeric_limits<std::uint32_t>::max());
            number(*entry, "term", term, std::numeric_limits<std::uint32_t>::max());
            if (index == 0 || !target.node.isEmpty())
                fail(answer, "entry", ErrorText::tr("needs an “index” of 1 or more, and an answer without “node”"));
            target = {{}, Index(index), Term(term)};
        }
        if (target.isEmpty())
            return;
        if (std::ranges::any_of(out.targets, [&](const AnswerTarget& other) { return other.overlaps(target); }))
            fail(answer, {}, ErrorText::tr("another answer already stands for this node or entry"));
        out.targets.resize(out.answers.size());
        out.targets.back() = target;
    }

    void readAnswer(const Json& json, std::string& answer, AnswerKey& key)
    {
        only(json, {"text", "node", "entry", "why", "check", "plays"});
        text(json, "plays", key.plays);
        if (!key.plays.empty() && (key.plays == standard || m_out.clusterOf(key.plays) == nullptr))
            fail(json, "plays", ErrorText::tr("should be the name of a variant"));
        text(json, "text", answer, true);
        text(json, "why", key.why);
        readCondition(json, "check", key.check);
        if (key.check)
            m_checks.emplace_back(trace::find(json, "check"), *key.check);
    }

    const JsonLines& m_lines;
    Scenario m_out;
    std::set<NodeId> m_names; // that steps gave
    std::set<NodeId> m_nodes; // that are there, or were added
    std::vector<std::pair<const Json*, Condition>> m_checks; // of answers, which may name the nodes of later steps
    std::optional<Error> m_error;
};

} // namespace

bool isIn(const In& in, std::string_view variant)
{
    return in.empty() || std::ranges::contains(in, variant);
}

const Question* questionOf(const Step& step, std::string_view variant)
{
    return step.ask && isIn(step.ask->in, variant) ? &*step.ask : nullptr;
}

bool isTold(const Step& step, std::string_view variant)
{
    return isIn(step.in, variant) && (!step.caption.empty() || questionOf(step, variant) != nullptr);
}

std::optional<std::string> Scenario::firstView() const
{
    for (const std::string& panel : panels.value_or(std::vector<std::string>{"logs"})) {
        if (panel == "logs" || panel == "votes")
            return panel;
    }
    return std::nullopt;
}

std::vector<std::string> Scenario::variantNames() const
{
    std::vector<std::string> all{std::string(standard)};
    all.append_range(variants | std::views::transform(&Variant::name));
    return all;
}

std::optional<std::size_t> Scenario::stepThatPlays(std::string_view variant) const
{
    const auto found = std::ranges::find_if(steps, [variant](const Step& step) {
        return step.ask && !variant.empty() && std::ranges::contains(step.ask->keys, variant, &AnswerKey::plays);
    });
    return found == steps.end() ? std::nullopt : std::optional(static_cast<std::size_t>(found - steps.begin()));
}

std::vector<std::string> Scenario::offeredVariants() const
{
    std::vector<std::string> all = variantNames();
    std::erase_if(all, [this](const std::string& name) { return stepThatPlays(name).has_value(); });
    return all;
}

const cluster::LabOptions* Scenario::clusterOf(std::string_view variant) const
{
    if (variant == standard)
        return &cluster;
    const auto found = std::find_if(variants.begin(), variants.end(), [&](const Variant& each) { return each.name == variant; });
    return found == variants.end() ? nullptr : &found->cluster;
}

bool Scenario::needsLab() const
{
    const auto needs = [](const cluster::LabOptions& options) {
        return !options.disks.empty() || !options.schedule.empty() || options.maxAppendBytes != 0
            || options.requestTimeout > Duration::zero();
    };
    return needs(cluster) || std::any_of(variants.begin(), variants.end(), [&](const Variant& each) { return needs(each.cluster); });
}

Result<Scenario> fromJson(std::string_view text, std::string source)
{
    const std::string before = source.empty() ? std::string() : source + ": ";
    const Result<JsonLines> lines = JsonLines::parse(text);
    if (!lines)
        return Error{before + lines.error().message};
    Result<Scenario> read = ScenarioReader(*lines).read(std::move(source));
    return read ? std::move(read) : Result<Scenario>(Error{before + read.error().message});
}

} // namespace raft::scenario
