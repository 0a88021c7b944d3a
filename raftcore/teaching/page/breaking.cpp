// SPDX-License-Identifier: MIT
#include "raftcore/teaching/page/breaking.h"

#include "raftcore/analysis/narration/rules.h"
#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/consensus/changedlines.h"
#include "raftcore/scenario/harm/truerule.h"
#include "raftcore/scenario/harm/verdict.h"

namespace raft::page {

namespace {

Value valueOfMove(const harm::Move& move)
{
    return Value::verbatim(cluster::toJson(cluster::Command(move)));
}

Value valueOfVerdict(const harm::Verdict& verdict)
{
    const std::optional<scenario::Scenario>& run = verdict.runToShow();
    return Value::object({{"kind", toString(verdict.isUndecided ? harm::Verdict::Stalls : verdict.kind)},
                          {"action", verdict.action()},
                          {"title", verdict.title},
                          {"summary", verdict.summary},
                          {"moves", verdict.moves},
                          {"notes", verdict.notes},
                          {"file", run ? scenario::toJson(*run) : std::string()},
                          {"rule", verdict.lesson ? toString(*verdict.lesson) : std::string_view()},
                          {"lesson", verdict.lesson ? infoOf(*verdict.lesson).lesson : 0}});
}

} // namespace

Value changeableLines(const trace::ClusterState& state)
{
    const RuleBook rules = state.rules();
    Values lines;
    for (const auto& [title, changes] : ui::rules::changeableLines(state)) {
        Values choices;
        for (const Rule change : changes)
            choices.push_back(Value::object({{"id", toString(change)},
                                             {"title", ui::rules::title(change)},
                                             {"help", ui::rules::instead(change)},
                                             {"isOn", rules.isOn(change)}}));
        lines.push_back(Value::object({{"title", title}, {"choices", choices}}));
    }
    return lines;
}

Value linesOfDeviations(const std::vector<Rule>& deviations)
{
    Values lines;
    for (const Rule rule : deviations)
        lines.push_back(
            Value::object({{"original", ui::rules::original(rule)}, {"instead", ui::rules::instead(rule)}}));
    return lines;
}

Value linkToVerdict(const trace::ClusterState& state)
{
    const RuleBook rules = ui::rules::ofAnyNode(state);
    TextList names;
    for (const Rule rule : harm::deviationsFromSet(rules))
        names.emplace_back(toString(rule));
    return Value::object({{"break", Text::join(names, ",")},
                          {"size", std::to_string(harm::nodesToSearch(rules, state.voterCount()))}});
}

Value movesOfChallenge(const harm::Game& game, const trace::ClusterState& state, std::size_t prepared,
                       std::uint64_t par)
{
    Values nodes;
    for (std::size_t node = 0; node < game.model().size(); ++node) {
        Values offers;
        for (const harm::Game::Offer& offer : game.offersAt(node))
            offers.push_back(Value::object({{"move", valueOfMove(offer.move)},
                                            {"title", offer.title},
                                            {"obstacle", offer.obstacle},
                                            {"asksWhomItReaches", offer.asksWhomItReaches}}));
        nodes.emplace_back(offers);
    }
    const std::optional<harm::RefusedStep> refused = harm::refusedStepOf(game, state);
    const Value mark =
        refused ? Value::object({{"node", refused->node.view()}, {"label", refused->label}}) : Value();
    const auto made =
        static_cast<std::size_t>(std::ranges::count(game.moves(), false, &harm::Move::isEnding));
    const std::size_t own = made - std::min(made, prepared);
    // What the true rule would have done is told only when the student turns it on.
    Text message = harm::wordsOfHarm(game, state);
    if (message.isEmpty() && (own > 0 || prepared == 0))
        message = harm::wordsOfLastMove(game, state);
    return Value::object({{"offers", nodes},
                          {"mark", mark},
                          {"moves", own},
                          {"score", harm::wordsOfScore(own, made - own, par)},
                          {"message", message},
                          {"isBetweenMoves", harm::isBetweenMoves(state)}});
}

std::string lessonWithTrueRule(const trace::TraceStore& run, const cluster::LabOptions& options)
{
    const harm::TrueRun played = harm::withTrueRule(run, options);
    const auto lessonUntil = [&played](Time end, const Text& caption) {
        return scenario::fromRun(played.options, played.options.schedule, caption.toStdString(), end);
    };
    scenario::Scenario lesson = lessonUntil(Time(), PageTr::tr("The rule is on. Here are your moves again."));
    lesson.steps.push_back(lessonUntil(played.end, played.words).steps.front());
    return scenario::toJson(lesson);
}

Result<Value> SlicedSearch::findHarm(std::string_view names, std::size_t nodes)
{
    std::vector<Rule> deviations;
    while (!names.empty()) {
        const std::string_view name = names.substr(0, names.find(','));
        const std::optional<Rule> rule = ruleFromString(name);
        if (!rule)
            return Error{PageTr::tr("the link is damaged or incomplete")};
        if (!std::ranges::contains(deviations, *rule))
            deviations.push_back(*rule);
        names.remove_prefix(std::min(names.size(), name.size() + 1));
    }
    Result<harm::HarmFinder> finder = harm::HarmFinder::create(deviations, nodes);
    if (!finder)
        return finder.error();
    m_hint.reset();
    m_harm.emplace(std::move(*finder));
    return Value::object({{"lines", linesOfDeviations(deviations)}});
}

void SlicedSearch::findHint(std::unique_ptr<harm::Game> game)
{
    m_harm.reset();
    m_hint.emplace(std::move(game));
}

Value SlicedSearch::advance()
{
    if (m_harm && m_harm->advance())
        return Value::object({{"percent", static_cast<int>(100 * m_harm->progress())}});
    if (m_hint && m_hint->advance())
        return Value::object({{"percent", 0}});
    Value result = Value::object({});
    if (m_harm) {
        result = valueOfVerdict(harm::verdictOn(m_harm->takeFindings()));
    } else if (m_hint) {
        const harm::Hint hint = m_hint->takeHint();
        result =
            Value::object({{"words", hint.words}, {"move", hint.move ? valueOfMove(*hint.move) : Value()}});
    }
    m_harm.reset();
    m_hint.reset();
    return result;
}

} // namespace raft::page
