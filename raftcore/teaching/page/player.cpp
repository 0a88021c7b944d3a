// SPDX-License-Identifier: MIT
#include "raftcore/teaching/page/player.h"

#include "raftcore/analysis/narration/decision.h"
#include "raftcore/analysis/narration/quiz.h"
#include "raftcore/analysis/narration/scene.h"
#include "raftcore/analysis/narration/steps.h"
#include "raftcore/analysis/narration/stepstory.h"
#include "raftcore/analysis/narration/viewpoint.h"
#include "raftcore/analysis/position/notation.h"
#include "raftcore/analysis/why/fates.h"
#include "raftcore/analysis/why/questions.h"
#include "raftcore/analysis/why/subjectfocus.h"
#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/scenario/harm/ending.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/scenario/moves.h"
#include "raftcore/scenario/positionlesson.h"
#include "raftcore/scenario/practice.h"
#include "raftcore/teaching/course/submission.h"
#include "raftcore/teaching/page/attempts.h"
#include "raftcore/teaching/page/breaking.h"
#include "raftcore/teaching/page/labels.h"
#include "raftcore/teaching/page/lesson.h"
#include "raftcore/teaching/page/menus.h"
#include "raftcore/teaching/page/messagesheets.h"
#include "raftcore/teaching/page/positions.h"
#include "raftcore/teaching/page/runlink.h"
#include "raftcore/teaching/page/sceneparts.h"
#include "raftcore/trace/history.h"

#include <algorithm>

namespace raft::page {

namespace {

// A member that is missing or has another type counts as empty or 0.
struct Request {
    const trace::Json& root;

    [[nodiscard]] std::string text(std::string_view name) const
    {
        const trace::Json* member = trace::find(root, name);
        return member != nullptr && member->IsString() ? std::string(trace::viewOf(*member)) : std::string();
    }
    [[nodiscard]] std::uint64_t number(std::string_view name) const
    {
        const trace::Json* member = trace::find(root, name);
        return member != nullptr && member->IsUint64() ? member->GetUint64() : 0;
    }
    [[nodiscard]] std::vector<std::string> list(std::string_view name) const
    {
        std::vector<std::string> items;
        if (const trace::Json* member = trace::find(root, name); member != nullptr && member->IsArray()) {
            for (const trace::Json& item : member->GetArray())
                items.emplace_back(item.IsString() ? trace::viewOf(item) : "");
        }
        return items;
    }
    [[nodiscard]] Time time() const
    {
        return Time(static_cast<std::int64_t>(std::min<std::uint64_t>(number("time"), 1ULL << 50U)));
    }
    [[nodiscard]] NodeId viewpoint() const { return NodeId(text("viewpoint").substr(0, 15)); }
    [[nodiscard]] Student student() const { return {text("student"), text("normalized")}; }
    [[nodiscard]] ui::Subject subject() const
    {
        const NodeId node(text("node").substr(0, 15));
        if (const std::uint64_t event = number("about"); event != 0)
            return ui::EventRef{event};
        if (const std::uint64_t id = number("packet"); id != 0)
            return ui::PacketRef{packetOfNumber(id)};
        if (number("index") != 0)
            return ui::EntryRef{node, Index(number("index"))};
        if (!text("to").empty())
            return ui::LinkRef{node, NodeId(text("to").substr(0, 15))};
        return node.isEmpty() ? ui::Subject() : ui::NodeRef{node};
    }
};

std::unique_ptr<cluster::Lab> watchedLab(cluster::LabOptions options)
{
    return std::make_unique<cluster::Lab>(std::move(options), scenario::monitors());
}

Value ruleSets()
{
    Values sets;
    for (const RuleSet set : allRuleSets)
        sets.push_back(Value::object({{"id", toString(set)}, {"title", ui::scene::titleOf(set)}}));
    return sets;
}

Error runTooLong()
{
    return {PageTr::tr("The run is too long for a web page. Undo a command, or start over.")};
}

std::unique_ptr<cluster::Lab> labAtEndOf(const LinkedRun& run)
{
    std::unique_ptr<cluster::Lab> lab = watchedLab(run.options);
    lab->runUntil(run.end);
    lab->dropPlan();
    return lab;
}

Result<Value> demonstrationFile(const Request& request)
{
    const auto wanted = demonstrationOf(request.text("logs"), request.text("show"),
                                        {request.number("term"), request.number("index")});
    const Result<scenario::Scenario> lesson = wanted ? scenario::lessonOf(*wanted) : wanted.error();
    return lesson ? Result<Value>(Value::object({{"file", scenario::toJson(*lesson)}})) : lesson.error();
}

} // namespace

class Player::Impl {
public:
    Result<Value> answer(const Request& request)
    {
        const std::string ask = request.text("ask");
        if (ask == "words")
            return Value::object({{"labels", labels()},
                                  {"voteLegend", legendOfVotes()},
                                  {"ruleSets", ruleSets()},
                                  {"examples", examplesOfLogs()}});
        if (ask == "position")
            return answersAbout(request.text("logs"), request.number("fast") != 0);
        if (ask == "endQuiz")
            return Value(std::exchange(m_quiz, {}).tally());
        if (ask == "demonstration")
            return demonstrationFile(request);
        if (ask == "identify")
            return identify(request.text("file"));
        if (ask == "relate")
            return relate(request.list("files"), request.list("attempts"));
        if (ask == "judge")
            return Value(solvesItsExercise(request.text("attempt"), request.text("normalized")));
        if (ask == "findHarm")
            return m_search.findHarm(request.text("names"),
                                     static_cast<std::size_t>(request.number("nodes")));
        if (ask == "search")
            return m_search.advance();
        if (ask == "lesson")
            return openLesson(request);
        if (ask == "cluster")
            return openCluster(request);
        if (ask == "run")
            return openRun(request);
        if (!m_run.lab)
            return Error{"no run is open"};
        if (ask == "advance")
            return advance(request.time());
        if (ask == "next") {
            const Time next = m_run.lab->nextTime().value_or(Time::max());
            return Value::object(
                {{"time", next <= m_run.lab->now() + ui::longestStepWait ? next : Time(-1)}});
        }
        if (ask == "scene")
            return scene(request);
        if (ask == "seeAs")
            return still(request);
        if (ask == "messages")
            return messages(request);
        if (ask == "ownStep")
            return ownStep(request);
        if (ask == "give")
            return give(request);
        if (ask == "undo")
            return undo();
        if (ask == "menu")
            return menu(request);
        if (ask == "forms")
            return Value::object({{"forms", forms([&](const auto& each) { return bool(allows(each, 0)); })},
                                  {"rules", rulesOf(stateAt(request))},
                                  {"lines", changeableLines(stateAt(request))}});
        if (ask == "beginQuiz")
            return Value(ui::quiz::Quiz::hint(stateAt(request).rules()));
        if (ask == "verdictLink")
            return linkToVerdict(stateAt(request));
        if ((ask == "challenge" || ask == "findHint" || ask == "playOut") && m_tracker
            && m_run.assignment->exercise().isChallenge())
            return ask == "playOut" ? playOut() : challenge(request, ask == "findHint");
        if (ask == "trueRule" && m_tracker && m_run.assignment->exercise().isChallenge())
            return Value::object({{"file", lessonWithTrueRule(events(), m_run.assignment->options)}});
        if (ask == "why")
            return why(request);
        if (ask == "decision")
            return decision(request);
        if (ask == "question")
            return question(request);
        if (ask == "answer") {
            m_quiz.answer(static_cast<std::size_t>(request.number("answer")));
            return Value(m_quiz.tally());
        }
        if (ask == "fates")
            return fates(request);
        if (ask == "logs") {
            const Result<std::string> logs = position::textOfLogs(stateAt(request));
            return logs ? Result<Value>(Value::object({{"logs", *logs}})) : logs.error();
        }
        if (ask == "link" || ask == "save")
            return share(request.time(), ask == "link");
        if (ask == "goal" && m_tracker)
            return goalAt(request.number("event"));
        if (ask == "handIn" && m_tracker)
            return handIn(request);
        return Error{"unknown request"};
    }

private:
    [[nodiscard]] const trace::TraceStore& events() const { return *m_run.lab->trace(); }
    [[nodiscard]] std::uint64_t startEvent() const
    {
        return m_run.assignment ? m_run.assignment->startEvent : 0;
    }
    const trace::ClusterState& stateAt(const Request& request)
    {
        return m_history->stateAfter(std::min(request.number("event"), events().size()));
    }

    [[nodiscard]] cluster::LabOptions optionsWithCommands() const
    {
        cluster::LabOptions options = m_run.lab->options();
        options.schedule = m_run.lab->schedule();
        return options;
    }

    void use(std::unique_ptr<cluster::Lab> lab)
    {
        m_camera.reset();
        m_run.lab = std::move(lab);
        m_history = std::make_unique<trace::History>(m_run.lab->trace());
        m_prover = ui::why::proverFor(*m_history);
        m_tracker = m_run.assignment ? std::make_unique<course::GoalTracker>(*m_run.assignment) : nullptr;
        m_failsByWaiting.reset();
        m_news = {};
        m_knownVotes = {};
        m_toldStep = {};
        m_sheets = {};
        m_quiz.beginRun();
    }

    void begin(StagedLesson run, bool isLesson)
    {
        m_camera.reset();
        m_tracker.reset();
        m_run = std::move(run);
        ui::text::setNames(m_run.names);
        m_isLesson = isLesson;
        m_ownFrom = startEvent();
        use(std::move(m_run.lab));
    }

    // What the page does not have of the film. Without a camera, that is a new film.
    // A run that grows has a frame wherever it has rested. Filmed in one piece, it must have the one that a link names.
    Value piece(std::uint64_t linkedEvent = 0)
    {
        const bool isNew = !m_camera;
        if (isNew) {
            Stops stops = m_run.stops();
            stops.insert({linkedEvent, {}});
            m_camera = std::make_unique<Camera>(events(), Camera::Scenes::Asked, Time(), std::move(stops));
        }
        return Value::object({{"isNew", isNew},
                              {"story", isNew ? m_run.story : Value()},
                              {"isLive", !m_isLesson},
                              {"ownFrom", m_ownFrom},
                              {"film", m_camera->take(events().size(), m_run.lab->now()).value_or(Value())}});
    }

    Result<Value> openLesson(const Request& request)
    {
        const Result<scenario::Scenario> read = scenario::fromJson(request.text("file"));
        if (!read)
            return read.error();
        const auto draw = scenario::isVariantOfFormerPractice(request.text("variant"))
            ? scenario::drawFormerPractice
            : scenario::drawPractice;
        const scenario::Scenario lesson = read->isPractice ? draw(*read, request.number("seed")) : *read;
        const Result<scenario::Texts> texts = scenario::textsFromJson(request.text("texts"), lesson);
        const std::string variant = lesson.clusterOf(request.text("variant")) != nullptr
            ? request.text("variant")
            : std::string(scenario::standard);
        const Result<course::Submission> attempt = course::submissionFromJson(request.text("attempt"));
        const bool resumes = attempt && lesson.exercise
            && course::differenceBetween(attempt->exercise, lesson, course::Grading::AgainstNewGoal)
                   .isEmpty();
        const scenario::Scenario asPlayed = resumes ? course::asPlayedBy(*attempt, lesson) : lesson;
        Result<StagedLesson> staged =
            stage(asPlayed, texts ? *texts : scenario::Texts(), variant, request.student());
        if (!staged)
            return staged.error();
        begin(std::move(*staged), !lesson.exercise);
        if (m_isLesson && !request.text("link").empty()) {
            const Result<LinkedRun> own = runOfLink(request.text("link"));
            if (!own)
                return own.error();
            m_isLesson = false;
            m_ownFrom = request.number("ownFrom");
            use(labAtEndOf(*own));
        }
        if (resumes) {
            course::continueToday(*m_run.assignment, lesson.cluster.corrections);
            use(course::replay(*m_run.assignment, allowedPart(*attempt, *lesson.exercise)).lab);
        }
        return Value::object({{"piece", piece(request.number("event"))}});
    }

    Result<Value> openCluster(const Request& request)
    {
        cluster::LabOptions options;
        options.nodes = static_cast<std::size_t>(std::clamp<std::uint64_t>(request.number("nodes"), 1, 9));
        options.seed = request.number("seed");
        options.rules = rulesOf(ruleSetFromString(request.text("rules")).value_or(RuleSet::Basic));
        options.firstElectionAfter = {};
        options.keptEntries = 0; // A snapshot replaces all its entries, as in the paper.
        begin({watchedLab(options)}, false);
        return advance({});
    }

    Result<Value> openRun(const Request& request)
    {
        const Result<LinkedRun> run = runOfLink(request.text("link"));
        if (!run)
            return run.error();
        begin({labAtEndOf(*run)}, false);
        return piece(request.number("event"));
    }

    // An attempt is kept as a submission, and any other run as a link. So each ends where that would overflow.
    Result<Value> advance(Time until)
    {
        cluster::Lab& lab = *m_run.lab;
        const Time last = m_tracker ? Time::max() : longestLinkedRun;
        const auto isFull = [&] {
            return m_tracker ? events().size() > startEvent() + course::mostAttemptEvents
                             : std::max(events().size(), lab.steps()) > mostPageEvents;
        };
        if (isFull() || lab.now() >= last)
            return runTooLong();
        if (!m_isLesson && until >= lab.now())
            lab.runUntil(std::min(until, last), isFull);
        return piece();
    }

    [[nodiscard]] bool fitsInLink(const cluster::Planned& next) const
    {
        LinkedRun run{optionsWithCommands(), next.at};
        run.options.schedule.push_back(next);
        return bool(linkTo(run));
    }

    // From here on, the run is the user's own.
    void returnTo(std::uint64_t n, Time time)
    {
        if (m_isLesson || n < events().size() || time < m_run.lab->now()) {
            cluster::LabOptions options = optionsWithCommands();
            options.endOldBehaviorsAfter(n);
            auto lab = watchedLab(std::move(options));
            lab->runAgain(n);
            lab->dropPlan();
            use(std::move(lab));
        }
        if (time > m_run.lab->now())
            m_run.lab->runUntil(time);
        if (std::exchange(m_isLesson, false)) {
            m_ownFrom = n;
            m_run.story = {};
        }
    }

    Result<Ok> allows(const cluster::Command& given, std::uint64_t n)
    {
        if (!m_tracker)
            return Ok{};
        return scenario::checkMove(m_run.assignment->exercise(), given,
                                   n == 0 ? 0 : m_tracker->statusAt(events(), n).moves);
    }

    Result<Value> give(const Request& request)
    {
        const Result<cluster::Command> given = request.text("verb").empty()
            ? cluster::commandFromTrace(request.text("command"))
            : commandOfForm(request.text("verb"), request.list("values"));
        if (!given)
            return given.error();
        const std::uint64_t n = std::min(std::max(request.number("event"), startEvent()), events().size());
        if (const Result<Ok> allowed = allows(*given, n); !allowed)
            return allowed.error();
        for (const scenario::Moment& moment : m_isLesson ? m_run.moments : std::vector<scenario::Moment>()) {
            if (moment.n == n && moment.commands.size() == 1
                && scenario::isSameMove(*given, moment.commands.front(), stateAt(request)))
                return Value::object({{"isAsked", true}});
        }
        // A command that is refused must not cost the rest of the run, so in the past it is tried on a copy.
        const Time time = std::max(request.time(), m_run.assignment ? m_run.assignment->startTime : Time());
        if (!m_tracker && !fitsInLink({time, *given, m_run.lab->steps(), true}))
            return runTooLong();
        if (m_isLesson || n < events().size()) {
            const auto copy = watchedLab(optionsWithCommands());
            copy->runAgain(n);
            if (const Result<Ok> done = copy->give(*given); !done)
                return done.error();
        }
        returnTo(n, time);
        const Result<Ok> done = m_run.lab->give(*given);
        if (!done && m_camera)
            return done.error();
        return piece();
    }

    Result<Value> undo()
    {
        std::vector<cluster::Planned> given = m_run.lab->schedule();
        std::erase_if(given, [this](const cluster::Planned& each) {
            return !each.byHand || each.refused || each.events < m_ownFrom
                || cluster::isOfEnding(each.command);
        });
        if (m_isLesson || given.empty())
            return Error{PageTr::tr("There is nothing to undo.")};
        returnTo(given.back().events, given.back().at);
        return piece();
    }

    Value menu(const Request& request)
    {
        Values items;
        const std::string kind = request.text("kind");
        const trace::ClusterState& state = stateAt(request);
        for (const MenuItem& item :
             kind.empty() ? menuFor(request.subject(), state) : menuOfKind(kind, state)) {
            if (allows(item.command, 0))
                items.push_back(
                    Value::object({{"title", item.title}, {"command", cluster::toJson(item.command)}}));
        }
        return Value::object({{"items", items}});
    }

    // What the user has selected, or else the current step, or else the nodes of the caption.
    std::optional<ui::scene::Focus> focusOf(const Request& request, const trace::ClusterState& state)
    {
        using ui::scene::Focus;
        const ui::Subject subject = request.subject();
        const auto* node = std::get_if<ui::NodeRef>(&subject);
        const bool isUnknown = node != nullptr && state.node(node->node) == nullptr;
        if (auto focus = isUnknown ? std::nullopt : ui::scene::focusOnSubject(subject, state))
            return focus;
        if (request.number("isTold") != 0) {
            const index::RunIndex& index = m_camera->indexOfRun();
            const auto step = state.viewpoint.isEmpty() ? ui::RunSteps(index).at(state.n)
                                                        : ui::NodeSteps(index, state.viewpoint).at(state.n);
            trace::Event first;
            if (step && events().read(step->first, first))
                return ui::scene::focusOnEvent(first, state, Focus::Source::Sentence);
        }
        if (const std::uint64_t caption = request.number("caption");
            caption > 0 && caption <= m_run.moments.size())
            return m_run.moments[caption - 1].focus;
        Focus focus{Focus::Source::Sentence};
        for (const std::string& name : request.list("highlight"))
            focus.nodes.emplace_back(name.substr(0, 15));
        return focus.nodes.empty() ? std::nullopt : std::optional(focus);
    }

    ui::scene::Viewing viewingFor(const Request& request, const trace::ClusterState& state)
    {
        ui::scene::Viewing viewing = viewingOf(state, events().header(), request.time());
        viewing.focus = focusOf(request, state);
        viewing.isSlow = request.number("isSlow") != 0;
        viewing.isAsking = request.number("asksMe") != 0;
        viewing.news = m_news.at(events(), state, viewing.playhead, 0);
        if (request.number("hasLogs") == 0)
            viewing.logs = {};
        return viewing;
    }

    Value scene(const Request& request)
    {
        const trace::ClusterState& state = stateAt(request);
        return partsOfScene(state, viewingFor(request, state));
    }

    Value still(const Request& request)
    {
        const ui::scene::Viewpoint from{request.viewpoint(), packetOfNumber(request.number("arriving"))};
        const trace::ClusterState known =
            ui::scene::stateKnownFrom(from, stateAt(request), events().header(), request.time());
        ui::scene::Viewing viewing = viewingFor(request, known);
        viewing.wayBack = request.text("wayBack");
        m_knownVotes.moveTo(m_camera->indexOfRun(), known);
        const auto columns = static_cast<std::size_t>(request.number("columns"));
        return stillOf(events(), known, viewing, m_knownVotes, std::max(columns, voteColumnsAtOnce));
    }

    Value messages(const Request& request)
    {
        constexpr std::uint64_t largestSheet = 10'000; // in pixels, which no screen reaches
        const auto size = [&](std::string_view name, std::uint64_t least, std::uint64_t most) {
            return static_cast<double>(std::clamp(request.number(name), least, most));
        };
        MessageSheets::Wish wish{
            request.text("action"), static_cast<std::size_t>(request.number("item")), {}};
        for (const std::string& name : request.list("hidden"))
            wish.hiddenNodes.emplace_back(name.substr(0, 15));
        const std::uint64_t playhead = std::min(request.number("event"), events().size());
        return m_sheets.sheetFor({.trace = events(),
                                  .run = m_camera->indexOfRun(),
                                  .width = size("width", 200, largestSheet),
                                  .height = size("height", 100, largestSheet),
                                  .em = size("em", 8, 40),
                                  .playhead = playhead,
                                  .now = request.time(),
                                  .horizon = request.number("showsFuture") != 0 ? events().size() : playhead,
                                  .told = std::min(request.number("told"), playhead),
                                  .selected = request.subject(),
                                  .isPlaying = request.number("isPlaying") != 0},
                                 wish);
    }

    // The node's step that "which" names: its last event, and its words. It is null if there is none.
    Value ownStep(const Request& request)
    {
        const index::RunIndex& index = m_camera->indexOfRun();
        const ui::NodeSteps steps(index, request.viewpoint());
        const std::uint64_t n = std::min(request.number("event"), events().size());
        const std::string which = request.text("which");
        std::optional<ui::StepSpan> step = which == "news" ? steps.newsAt(n) : steps.at(n);
        if (which == "next") {
            const std::uint64_t next = steps.events().after(n);
            step = next != 0 ? ui::RunSteps(index).at(next) : std::nullopt;
        } else if (which == "previous" && step) {
            step = steps.at(step->first - 1);
        }
        if (!step)
            return {};
        if (m_toldStep.first != std::pair(request.viewpoint(), step->last)) {
            const ui::StepStory story = ui::tellStep(*step, m_history->sibling().stateAfter(step->first - 1),
                                                     events(), index, request.viewpoint());
            m_toldStep = {{request.viewpoint(), step->last},
                          Value::object({{"event", step->last},
                                         {"time", index.events().timeOf(step->last)},
                                         {"sentence", story.sentence},
                                         {"reasons", story.reasons}})};
        }
        return m_toldStep.second;
    }

    Value why(const Request& request)
    {
        const index::RunIndex& index = m_camera->indexOfRun();
        ui::why::Evidence evidence(stateAt(request), request.time(), events(), index);
        evidence.prover = std::ref(m_prover);
        evidence.isOfWholeRun = request.time() >= events().lastTime();
        const auto [questions, told] = ui::why::explain(evidence, request.subject(),
                                                        static_cast<std::size_t>(request.number("question")));
        if (questions.empty())
            return Value::object({{"questions", Values()}});
        const auto asked =
            static_cast<std::size_t>(std::ranges::find(questions, told.question) - questions.begin());
        Values words;
        for (const ui::why::Question& question : questions)
            words.emplace_back(question.words);
        Values reasons;
        for (const ui::why::Reason& reason : told.reasons) {
            if (!reason.experiment
                || reason.experiment->symptom) // The page cannot show a second run, so it offers none.
                reasons.push_back(Value::object({{"text", reason.toText()},
                                                 {"event", reason.event},
                                                 {"link", reason.future ? linkOf(*reason.future) : Value()},
                                                 {"weight", static_cast<int>(reason.weight)}}));
        }
        Values actions;
        for (const ui::why::Action& action : told.actions)
            actions.push_back(
                Value::object({{"title", action.words},
                               {"commands", Values(action.commands.begin(), action.commands.end())}}));
        return Value::object({{"questions", words},
                              {"asked", asked},
                              {"verdict", told.verdict},
                              {"reasons", reasons},
                              {"actions", actions},
                              {"limit", told.limit}});
    }

    // What the receiver of the selected message checked. It is null if the run does not tell.
    Value decision(const Request& request)
    {
        const ui::Subject subject = request.subject();
        const auto* message = std::get_if<ui::PacketRef>(&subject);
        if (message == nullptr)
            return {};
        const index::RunIndex& index = m_camera->indexOfRun();
        const std::optional<ui::decision::Decision> found =
            ui::decision::Decisions(*m_history, index).ofMessage(message->packet, request.number("event"));
        if (!found)
            return {};
        Values checks;
        for (const ui::decision::Check& check : found->checks)
            checks.push_back(Value::object({{"mark", symbolOf(check.mark)}, {"words", check.words}}));
        return Value::object({{"title", found->title},
                              {"checks", checks},
                              {"note", found->note},
                              {"arrival", found->arrival}});
    }

    // The first question of Ask me between the playhead and the event `until`, or null.
    Value question(const Request& request)
    {
        const ui::quiz::StepQuestion* found =
            m_quiz.ask(request.number("event"), std::min(request.number("until"), events().size()),
                       *m_history, m_camera->indexOfRun());
        if (found == nullptr)
            return {};
        Values answers;
        for (const ui::quiz::Answer& answer : found->answers)
            answers.push_back(Value::object({{"text", answer.text}, {"why", ""}}));
        return Value::object({{"event", found->event},
                              {"node", found->node.view()},
                              {"sender", found->sender.view()},
                              {"packet", numberOfPacket(found->packet)},
                              {"situation", found->situation},
                              {"facts", found->facts},
                              {"tally", m_quiz.tally()},
                              {"text", found->text},
                              {"answers", answers},
                              {"right", Values{found->right}},
                              {"why", found->checks}});
    }

    // For each node, those of its last entries that it does not know to be committed.
    Value fates(const Request& request)
    {
        const index::RunIndex& index = m_camera->indexOfRun();
        const ui::why::Evidence evidence(stateAt(request), request.time(), events(), index);
        ui::why::RunFates judged(evidence);
        Value::Members nodes;
        for (const trace::NodeState& node : evidence.state.nodes) {
            Values entries;
            for (Index at = node.log.lastIndex();
                 at > node.commitIndex && node.log.contains(at) && entries.size() < mostShownEntries;
                 at = at.previous()) {
                const position::Fate fate = judged.fateOf(node, at);
                entries.emplace_back(Values{at.value(), toString(fate), titleOf(fate)});
            }
            nodes.emplace_back(node.id.view(), entries);
        }
        return Value::object(nodes);
    }

    [[nodiscard]] Result<Value> share(Time time, bool asLink) const
    {
        const LinkedRun run{optionsWithCommands(), std::min(time, m_run.lab->now())};
        if (asLink) {
            const Result<std::string> link = linkTo(run);
            return link ? Result<Value>(Value::object({{"link", *link}})) : link.error();
        }
        scenario::Scenario saved = asScenario(run);
        for (const trace::Violated& each : m_history->stateAt(run.end).violations) {
            if (auto that = scenario::conditionFromText(
                    Value::object({{"violation", toString(each.property)}}).json());
                that && saved.expect.size() < 100)
                saved.expect.push_back({std::move(*that), {}, {}});
        }
        return Value::object({{"file", scenario::toJson(saved)}});
    }

    Value goalAt(std::uint64_t n)
    {
        const course::GoalStatus status = m_tracker->statusAt(events(), std::min(n, events().size()));
        std::optional<course::DeadEnd> deadEnd = status.deadEnd;
        if (course::awaitsOutcome(m_run.assignment->exercise(), status)) {
            if (!m_failsByWaiting)
                m_failsByWaiting = course::failsByWaiting(
                    *m_run.assignment, course::submissionOf(*m_run.assignment, events(), status.event));
            if (*m_failsByWaiting)
                deadEnd = course::DeadEnd{course::DeadEnd::Cause::NoMoves};
        }
        const Text message = status.isSolved ? PageTr::tr("Solved at %1.").arg(ui::text::clock(status.at))
            : deadEnd                        ? course::wordsOf(*deadEnd, m_run.goal, status.moves)
                                             : Text();
        return Value::object({{"parts", Values(status.parts.begin(), status.parts.end())},
                              {"moves", status.moves},
                              {"isSolved", status.isSolved},
                              {"message", message}});
    }

    Value playOut()
    {
        harm::finishMove(harm::stageOf(*m_run.lab));
        if (m_tracker->statusAt(events(), events().size()).isSolved)
            harm::playEnding(harm::stageOf(*m_run.lab));
        return piece();
    }

    Value challenge(const Request& request, bool wantsHint)
    {
        auto game =
            harm::gameAfter(harm::movesOfRun(events(), request.number("event")), m_run.assignment->options);
        if (!wantsHint)
            return movesOfChallenge(*game, stateAt(request), harm::movesOfRun(events(), startEvent()).size(),
                                    request.number("isOnPath") != 0 ? 0 : m_run.assignment->exercise().par);
        m_search.findHint(std::move(game));
        return Value::object({});
    }

    // The whole run, wherever the playhead is.
    Value handIn(const Request& request)
    {
        course::Answers answers;
        static_assert(files::limit::scenarioAnswers <= 10); // The page writes each pick as one digit: "02".
        for (const std::string& digits : request.list("answers")) {
            scenario::Picks& picks = answers.emplace_back();
            for (const char digit : digits) {
                if (digit >= '0' && digit <= '9')
                    picks.insert(static_cast<std::size_t>(digit - '0'));
            }
        }
        course::Submission submission =
            course::submissionOf(*m_run.assignment, events(), events().size(), answers);
        if (!m_run.assignment->exercise().seedByStudent)
            submission.student = request.text("student");
        return Value::object({{"file", course::toJson(submission)},
                              {"hasMoves", !submission.moves.empty()},
                              {"isSolved", m_tracker->statusAt(events(), events().size()).isSolved}});
    }

    StagedLesson m_run;
    bool m_isLesson = false;     // It has not been changed, and ends with its last caption.
    std::uint64_t m_ownFrom = 0; // Earlier commands cannot be undone.
    std::unique_ptr<Camera> m_camera;
    std::unique_ptr<trace::History> m_history;
    ui::why::Prover
        m_prover; // It keeps its checkpoints and proofs, because an open Why is asked at every step.
    std::unique_ptr<course::GoalTracker> m_tracker;
    ui::scene::NewsReader m_news;
    ui::scene::VoteTable m_knownVotes;                             // for See as
    std::pair<std::pair<NodeId, std::uint64_t>, Value> m_toldStep; // The page asks for it in every frame.
    MessageSheets m_sheets;
    ui::quiz::Quiz m_quiz;
    SlicedSearch m_search;
    std::optional<bool> m_failsByWaiting; // after the last move of the budget
};

Player::Player() : m_impl(std::make_unique<Impl>()) { }

Player::~Player() = default;

std::string Player::answer(std::string_view request)
{
    rapidjson::Document json;
    json.Parse<rapidjson::kParseIterativeFlag>(request.data(), request.size());
    const Result<Value> reply =
        json.IsObject() ? m_impl->answer({json}) : Result<Value>(Error{"the request is not an object"});
    return (reply ? *reply : Value::object({{"error", Text(reply.error().message).capitalized()}})).json();
}

} // namespace raft::page
