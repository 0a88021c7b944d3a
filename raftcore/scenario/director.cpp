// SPDX-License-Identifier: MIT
#include "raftcore/scenario/director.h"

#include "raftcore/files/errortext.h"
#include "raftcore/scenario/awaited.h"
#include "raftcore/scenario/eventpattern.h"

#include <algorithm>

namespace raft::scenario {

using files::ErrorText;

namespace {

// Settings, streams and most faults can be given to nodes that are down, so that the nodes start under them.
bool worksBeforeStart(const cluster::Command& given)
{
    using namespace cluster::command;
    if (const auto fault = cluster::faultBegunBy(given))
        return !std::holds_alternative<trace::fault::Down>(*fault) && !std::holds_alternative<trace::fault::Pause>(*fault);
    if (const auto* client = std::get_if<ConfigureClient>(&given))
        return !client->session;
    return cluster::isOfTheClock(given)
        || holdsAny<cluster::command::Tune, SetDataCenters, SetRule, ElectionsByHand, PinTimeout, Note, AppendStream, AddNode, Heal, HealSame, CutLink, HoldLink>(given);
}

} // namespace

Director::Director(const Scenario& scenario, std::string variant, const trace::Header& header)
    : m_scenario(scenario), m_variant(std::move(variant)), m_state(header)
{
    if (header.knows(trace::Known::Inputs)) // Another program's nodes appear only when they first act.
        m_unstarted.insert_range(header.nodes);
    for (const Step& step : m_scenario.steps) {
        if (!isIn(step.in, m_variant))
            continue;
        if (step.until)
            watch(*step.until);
        for (const Expectation& each : step.expect)
            watch(each.that);
        if (const Question* question = questionOf(step, m_variant)) {
            for (const AnswerKey& key : question->keys) {
                if (key.check)
                    watch(*key.check);
            }
        }
    }
    for (const Expectation& each : m_scenario.expect)
        watch(each.that);
    enterStep();
}

void Director::watch(const Condition& condition)
{
    visitConditions(condition, [this](const Condition& part) {
        if (part.kind != Condition::Kind::Event)
            return;
        m_counterOf[&part] = m_counters.size();
        m_counters.push_back({&part, 0, 0});
    });
}

void Director::observe(const trace::Event& event)
{
    if (std::holds_alternative<trace::Started>(event.body) || std::holds_alternative<trace::Stopped>(event.body))
        m_unstarted.erase(event.node);
    m_elections.observe(event);
    const std::string_view kind = trace::kindOf(event.body);
    if (!m_isDone && kind == m_scenario.steps[m_step].before && (!m_before || m_before->first != event.t))
        m_before = {event.t, event.n};
    const bool isAsked = std::any_of(m_counters.begin(), m_counters.end(), [kind](const Counter& counter) {
        return counter.condition->event == kind;
    });
    if (!isAsked)
        return m_state.apply(event);
    EventText text(event, m_state);
    m_state.apply(event);
    for (Counter& counter : m_counters) {
        const Condition& wanted = *counter.condition;
        if (!text.is(wanted, m_state, m_names) || (!wanted.distinct.empty() && !counter.seen.insert(text.member(wanted.distinct)).second))
            continue;
        ++counter.count;
        if (m_isDone || !m_scenario.steps[m_step].keep || m_awaitedPacket != 0)
            continue;
        visitConditions(*m_scenario.steps[m_step].until, [&](const Condition& part) {
            if (&part == &wanted)
                m_awaitedPacket = packetOf(event.body).value_or(PacketId()).number;
        });
    }
}

Circumstances Director::circumstances(bool sinceStep) const
{
    return {m_state, m_elections, m_names, m_state.t, m_stepBegan, [this, sinceStep](const Condition& condition) -> std::uint64_t {
                const auto found = m_counterOf.find(&condition);
                if (found == m_counterOf.end())
                    return 0;
                const Counter& counter = m_counters[found->second];
                return counter.count - (sinceStep ? counter.atStep : 0);
            }};
}

bool Director::isTrue(const Condition& condition) const
{
    return holds(condition, circumstances(false));
}

void Director::takeOver(Names names, raft::Time now)
{
    m_names = std::move(names);
    m_stepBegan = now;
    m_elections.restart(now);
}

// Goes past the steps of other variants.
void Director::enterStep()
{
    while (m_step < m_scenario.steps.size() && !isIn(m_scenario.steps[m_step].in, m_variant))
        ++m_step;
    for (Counter& counter : m_counters)
        counter.atStep = counter.count;
    m_before.reset();
    m_isDone = m_isDone || m_step == m_scenario.steps.size();
}

bool Director::advance(raft::Time now)
{
    if (m_isDone)
        return false;
    const Step& step = m_scenario.steps[m_step];
    Circumstances circumstances = this->circumstances(true);
    circumstances.now = now;
    if (step.until && !holds(*step.until, circumstances)) {
        if (now >= m_stepBegan + step.within) {
            fail(step.line, ErrorText::tr("%1 did not happen within %2; found: %3")
                                .arg(step.until->json, trace::toText(step.within), whatIs(*step.until, circumstances)));
            m_failures.back().say = ErrorText::tr("This did not happen within %1: %2.")
                                        .arg(trace::toText(step.within), awaitedBy(*step.until, circumstances));
            m_isDone = true;
        } else if (m_repeated != nullptr && now >= m_repeatAt) {
            m_repeatAt = now + m_repeated->every;
            prepareCommands(*m_repeated);
            return true;
        }
        return false;
    }
    m_awaitsStart = !m_unstarted.empty() && (m_awaitsStart || needsStartedNodes(step));
    if (m_awaitsStart && now < m_stepBegan + step.within)
        return false;
    reach(step, now);
    return true;
}

// A step that waits for an event has chosen its moment itself.
bool Director::needsStartedNodes(const Step& step) const
{
    bool awaitsEvent = false;
    if (step.until)
        visitConditions(*step.until, [&](const Condition& part) { awaitsEvent = awaitsEvent || part.kind == Condition::Kind::Event; });
    const auto isUnresolved = [this](const auto& named) { return !resolve(named.second, m_state, m_names); };
    const auto needsNodes = [&](const cluster::Command& given) {
        return !worksBeforeStart(given) || (step.as.empty() && !withNodes(given, m_state, m_names));
    };
    return !awaitsEvent && (std::ranges::any_of(step.as, isUnresolved) || std::ranges::any_of(step.commands, needsNodes));
}

namespace {

// All that a person reads at this step, and where nodes may be named.
std::string wordsOf(const Step& step)
{
    std::string words = step.caption + step.why + step.tryIt;
    for (const std::vector<std::string>& lines : step.sheet) {
        for (const std::string& line : lines)
            words += line;
    }
    if (step.ask) {
        words += step.ask->text + step.ask->why;
        for (const std::string& answer : step.ask->answers)
            words += answer;
        for (const AnswerKey& key : step.ask->keys)
            words += key.why;
    }
    return words;
}

// Who takes another node's own name gives it theirs: so each node still has one.
void giveName(Names& names, const trace::ClusterState& state, const NodeId& name, const NodeId& who)
{
    if (state.node(name) != nullptr) {
        const NodeId former = resolve(name, state, names).value_or(name);
        for (const trace::NodeState& node : state.nodes) {
            if (resolve(node.id, state, names) == who) {
                names[node.id] = former;
                break;
            }
        }
    }
    names[name] = who;
}

} // namespace

ui::scene::Focus Director::focusOf(const Step& step)
{
    ui::scene::Focus focus{.source = ui::scene::Focus::Source::Caption, .index = Index(step.entry)};
    const auto add = [&](const std::vector<NodeId>& nodes) {
        for (const NodeId& node : nodes) {
            if (m_state.node(node) != nullptr && !focus.has(node))
                focus.nodes.push_back(node);
        }
    };
    const ui::text::ScopedNames idsOnly({});
    add(step.highlight.empty() ? ui::text::wholeWordsIn(filled(step.caption, namesIn(step.caption))) : resolveAll(step.highlight, m_state, m_names));
    if (const std::vector<NodeId> ends = resolveAll(step.message, m_state, m_names); ends.size() == 2) {
        focus.from = ends.front();
        focus.to = ends.back();
        add({focus.to, focus.from});
    } else if (!step.message.empty()) {
        fail(step.line, ErrorText::tr("“message” should name a sender and a receiver"));
    }
    return focus;
}

void Director::reach(const Step& step, raft::Time now)
{
    for (const auto& [name, who] : step.as) {
        if (const auto found = resolve(who, m_state, m_names))
            giveName(m_names, m_state, name, *found);
        else
            fail(step.line, ErrorText::tr("no node matches “%1” at this point").arg(who.view()));
    }
    if (step.show)
        m_show = step.show;
    if (!step.view.empty())
        m_view = step.view;
    if (!step.stage.empty())
        m_stage = step.stage;
    const bool isBefore = m_before && m_before->first == m_state.t;
    if (!step.before.empty() && !isBefore)
        fail(step.line, ErrorText::tr("“before” names the event “%1”, but there is none at this instant").arg(step.before));
    if (isTold(step, m_variant)) {
        m_moments.push_back({m_step, isBefore ? m_before->second - 1 : m_state.n, isBefore ? m_state.t : now, step.caption, step.why, namesIn(wordsOf(step)), m_show, resolveAll(step.highlight, m_state, m_names)});
        m_moments.back().view = m_view;
        m_moments.back().stage = m_stage;
        m_moments.back().focus = focusOf(step);
        if (const auto found = step.seeAs.isEmpty() ? std::nullopt : resolve(step.seeAs, m_state, m_names))
            m_moments.back().seeAs = *found;
        else if (!step.seeAs.isEmpty())
            fail(step.line, ErrorText::tr("no node matches “%1” at this point").arg(step.seeAs.view()));
        for (const std::vector<NodeId>& nodes : step.majorities)
            m_moments.back().majorities.push_back(resolveAll(nodes, m_state, m_names));
        for (const auto& [name, who] : m_names) // expectations have them without braces
            m_moments.back().names.emplace(name.toString(), who.toString());
        checkAnswers(CheckAt::NextCaption, now);
        if (const Question* question = questionOf(step, m_variant))
            m_unchecked.push_back(question);
        checkAnswers(CheckAt::Question, now);
    }
    judge(step.expect, now);
    if (step.keep)
        m_keptPacket = std::exchange(m_awaitedPacket, 0);
    m_repeated = step.every > Duration::zero() ? &step : nullptr;
    m_repeatAt = now + step.every;
    prepareCommands(step);
    if (isTold(step, m_variant))
        m_moments.back().commands = m_commands;
    ++m_step;
    m_stepBegan = now;
    enterStep();
}

void Director::prepareCommands(const Step& step)
{
    m_commands.clear();
    for (const cluster::Command& command : step.commands) {
        Result<cluster::Command> given = withNodesOf(command);
        if (!given) {
            fail(step.line, given.error().message);
            continue;
        }
        if (auto* replay = std::get_if<cluster::command::ReplayPacket>(&*given); replay != nullptr && replay->packet == 0)
            replay->packet = m_keptPacket;
        if (auto* hand = std::get_if<cluster::command::HandlePacket>(&*given); hand != nullptr && hand->packet == 0)
            hand->packet = m_keptPacket;
        m_commands.push_back(std::move(*given));
    }
}

// A fault is healed as it was inflicted: somebody else may lead since.
Result<cluster::Command> Director::withNodesOf(const cluster::Command& command)
{
    if (const auto* heal = std::get_if<cluster::command::HealSame>(&command)) {
        const auto found = std::find_if(m_inflicted.rbegin(), m_inflicted.rend(), [&](const auto& each) { return each.first == heal->fault; });
        if (found != m_inflicted.rend())
            return cluster::Command(cluster::command::HealSame{found->second});
    }
    Result<cluster::Command> given = withNodes(command, m_state, m_names);
    if (const auto* inflict = std::get_if<cluster::command::Inflict>(&command); inflict != nullptr && given)
        m_inflicted.emplace_back(inflict->fault, std::get<cluster::command::Inflict>(*given).fault);
    return given;
}

void Director::refused(const std::string& reason)
{
    // The step that was reached stands before the one that is waited for.
    const auto before = m_scenario.steps.rend() - static_cast<std::ptrdiff_t>(m_step);
    const auto reached = std::find_if(before, m_scenario.steps.rend(), [&](const Step& step) { return isIn(step.in, m_variant); });
    if (reached != m_scenario.steps.rend() && !reached->mayBeRefused)
        fail(reached->line, ErrorText::tr("a command was rejected: %1").arg(reason));
}

raft::Time Director::wakeAt(raft::Time now) const
{
    if (m_isDone)
        return raft::Time::max();
    const Step& step = m_scenario.steps[m_step];
    const raft::Time deadline = std::min(m_stepBegan + step.within, m_repeated != nullptr ? m_repeatAt : raft::Time::max());
    const auto wake = step.until ? wakeTime(*step.until, m_stepBegan) : std::optional(m_stepBegan);
    return wake && *wake > now ? std::min(*wake, deadline) : deadline;
}

void Director::judge(const std::vector<Expectation>& expectations, raft::Time at)
{
    for (const Expectation& each : expectations) {
        Circumstances now = circumstances(false);
        now.now = at;
        if (!isIn(each.in, m_variant) || holds(each.that, now))
            continue;
        const std::string expected = each.say.empty() ? each.that.json : each.that.json + " (" + each.say + ")";
        const std::string actual = whatIs(each.that, now);
        fail(each.that.line, ErrorText::tr("expected %1; found: %2").arg(expected, actual));
        m_failures.back().actual = actual;
        m_failures.back().say = each.say.empty() ? "" : ErrorText::tr("expected that %1").arg(filled(each.say, namesIn(each.say))).toStdString();
        m_failures.back().isOfStaging = false;
        m_failures.back().isOverdue = each.that.kind == Condition::Kind::Not && each.that.parts.front().kind == Condition::Kind::After;
    }
}

// Compares answer keys with the run. The end also settles a question that no caption followed.
void Director::checkAnswers(CheckAt due, raft::Time at)
{
    Circumstances now = circumstances(false);
    now.now = at;
    for (const Question* question : std::exchange(m_unchecked, {})) {
        if (question->checkAt != due && due != CheckAt::End) {
            m_unchecked.push_back(question);
            continue;
        }
        for (std::size_t i = 0; i < std::min(question->keys.size(), question->answers.size()); ++i) {
            const std::optional<Condition>& check = question->keys[i].check;
            const bool isRight = question->right.contains(i);
            if (!check || holds(*check, now) == isRight)
                continue;
            const std::string answer = filled(question->answers[i], namesIn(question->answers[i]));
            fail(check->line, isRight ? ErrorText::tr("the answer “%1” is marked right, but the run contradicts it; found: %2").arg(answer, whatIs(*check, now))
                                      : ErrorText::tr("the answer “%1” is marked wrong, but the run confirms it").arg(answer));
        }
    }
}

bool Director::expectsViolation() const
{
    bool expects = false;
    const auto look = [&](const std::vector<Expectation>& expectations) {
        for (const Expectation& each : expectations) {
            if (isIn(each.in, m_variant))
                visitConditions(each.that, [&](const Condition& part) {
                    expects = expects || part.kind == Condition::Kind::Violation;
                });
        }
    };
    look(m_scenario.expect);
    for (const Step& step : m_scenario.steps) {
        if (isIn(step.in, m_variant))
            look(step.expect);
    }
    return expects;
}

// Unless it says otherwise, a scenario expects that every property holds.
void Director::finish()
{
    if (std::exchange(m_hasFinished, true))
        return;
    judge(m_scenario.expect, m_state.t);
    checkAnswers(CheckAt::End, m_state.t);
    if (m_state.violationCount > 0 && !m_scenario.exercise && !expectsViolation()) {
        const trace::Violated& first = m_state.violations.front();
        fail(0, ErrorText::tr("unexpected violation of %1 (%2)").arg(trace::toString(first.property), first.why.code));
    }
}

void Director::fail(std::size_t line, std::string message) { m_failures.push_back({line, std::move(message)}); }

// Whom "{leader}" means: those of the text's braces that are somebody.
std::map<std::string, std::string> Director::namesIn(const std::string& text) const
{
    std::map<std::string, std::string> names;
    for (std::size_t open = text.find('{'); open != std::string::npos; open = text.find('{', open + 1)) {
        const std::size_t close = text.find('}', open);
        if (close == std::string::npos)
            break;
        const std::string name = text.substr(open + 1, close - open - 1);
        const auto id = NodeId::parse(name);
        const auto who = id ? resolve(*id, m_state, m_names) : std::nullopt;
        names[name] = who ? who->toString() : "nobody";
    }
    return names;
}

std::string filled(std::string text, const std::map<std::string, std::string>& names)
{
    for (const auto& [name, who] : names) {
        const std::string placeholder = "{" + name + "}";
        for (std::size_t at = text.find(placeholder); at != std::string::npos; at = text.find(placeholder, at + who.size()))
            text.replace(at, placeholder.size(), who);
    }
    return ui::text::withNames(text);
}

} // namespace raft::scenario
