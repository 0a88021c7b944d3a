// SPDX-License-Identifier: MIT
#include "app/window/scenarios/scenariocatalog.h"

#include "raftcore/consensus/ruleset.h"
#include "raftcore/analysis/narration/citation.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/position/report.h"
#include "raftcore/scenario/library.h"
#include "ui/scenarios/gallery.h"

#include <QCoreApplication>
#include <QLocale>
#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <map>
#include <ranges>

namespace app {

using namespace raft::scenario;
namespace told = ui::scenarios;

namespace {

struct ScenarioTr {
    Q_DECLARE_TR_FUNCTIONS(app::scenarios)
};

QString failedItemCaption(const QString& failure)
{
    return ScenarioTr::tr("The item failed: %1.").arg(failure.endsWith(u'.') ? failure.chopped(1) : failure);
}

QString words(const std::string& text)
{
    return QString::fromStdString(text).simplified();
}

// Values and checks stand one to a line.
QString linesOfWords(const std::string& text)
{
    QStringList lines = QString::fromStdString(text).split(u'\n');
    for (QString& line : lines)
        line = line.simplified();
    lines.removeAll(QString());
    return lines.join(u'\n');
}

QString words(const Texts& texts, const std::string& text)
{
    return words(ui::text::withNames(texts.of(text)));
}

// Texts that are wrong were complained about when the scenario was opened: then it is told in English.
Texts textsOf(const Scenario& scenario)
{
    const raft::Result<Texts> texts = spokenTexts(scenario);
    return texts ? *texts : Texts();
}

struct Sections {
    QStringList paper, dissertation;
};

Sections sectionsIn(const Scenario& scenario)
{
    Sections found;
    for (const std::string& text : scenario.citations) {
        if (const auto cited = raft::Citation::fromString(text)) {
            QStringList& list = cited->document() == raft::Citation::Document::Paper ? found.paper : found.dissertation;
            list << QStringLiteral("§") + words(std::string(cited->section()));
        }
    }
    return found;
}

QStringList rulesOff(const raft::RuleBook& rules, const raft::RuleBook& standard)
{
    return rules.off() | std::views::filter([&](const raft::Rule rule) { return standard.isOn(rule); })
        | std::views::transform([](const raft::Rule rule) { return ui::rules::title(rule); })
        | std::ranges::to<QStringList>();
}

int captionsOf(const Scenario& scenario, std::string_view variant)
{
    return static_cast<int>(std::count_if(scenario.steps.begin(), scenario.steps.end(), [&](const Step& step) { return isTold(step, variant); }));
}

QString comparison(const Number& number)
{
    const QString value = ui::text::of(number.value);
    switch (number.is) {
    case Number::Is::Equal: return value;
    case Number::Is::Not: return QStringLiteral("≠ %1").arg(value);
    case Number::Is::AtLeast: return QStringLiteral("≥ %1").arg(value);
    case Number::Is::AtMost: return QStringLiteral("≤ %1").arg(value);
    case Number::Is::Above: return QStringLiteral("> %1").arg(value);
    case Number::Is::Below: return QStringLiteral("< %1").arg(value);
    }
    return value;
}

QString role(raft::Role role)
{
    switch (role) {
    case raft::Role::Follower: return ScenarioTr::tr("follower");
    case raft::Role::PreCandidate: return ScenarioTr::tr("pre-candidate");
    case raft::Role::Candidate: return ScenarioTr::tr("candidate");
    case raft::Role::Leader: return ScenarioTr::tr("leader");
    case raft::Role::Learner: return ScenarioTr::tr("learner");
    }
    return {};
}

using Names = std::map<std::string, std::string>; // that a scenario has given, and whom they mean now

QString nameOf(const raft::NodeId& node, const Names& names)
{
    static const std::map<std::string_view, QString (*)()> groups{
        {"all", [] { return ScenarioTr::tr("all nodes"); }},        {"up", [] { return ScenarioTr::tr("all running nodes"); }},
        {"followers", [] { return ScenarioTr::tr("the followers"); }}, {"others", [] { return ScenarioTr::tr("the others"); }},
        {"leader", [] { return ScenarioTr::tr("the leader"); }},    {"candidate", [] { return ScenarioTr::tr("the candidate"); }}};
    if (const auto known = names.find(node.toString()); known != names.end())
        return ui::text::of(raft::NodeId(known->second));
    const auto group = groups.find(node.view());
    return group == groups.end() ? ui::text::of(node) : group->second();
}

QString namesOf(const std::vector<raft::NodeId>& nodes, const Names& names)
{
    QStringList all;
    for (const raft::NodeId& node : nodes)
        all << nameOf(node, names);
    return QLocale().createSeparatedList(all);
}

QString factsOfNodes(const Condition& condition, const Names& names)
{
    QStringList facts;
    if (condition.role)
        facts << role(*condition.role);
    if (condition.up)
        facts << (*condition.up ? ScenarioTr::tr("up") : ScenarioTr::tr("down"));
    const auto number = [&facts](const std::optional<Number>& of, const QString& text) {
        if (of)
            facts << text.arg(comparison(*of));
    };
    number(condition.term, ScenarioTr::tr("term %1"));
    if (condition.log) {
        QStringList terms;
        for (const std::uint64_t term : *condition.log)
            terms << QString::number(term);
        facts << (terms.isEmpty() ? ScenarioTr::tr("empty log") : ScenarioTr::tr("log terms %1").arg(terms.join(QLatin1Char(' '))));
    }
    number(condition.last, ScenarioTr::tr("last index %1"));
    number(condition.durable, ScenarioTr::tr("durable up to %1"));
    number(condition.commit, ScenarioTr::tr("commit index %1"));
    number(condition.applied, ScenarioTr::tr("applied up to %1"));
    number(condition.snapshot, ScenarioTr::tr("snapshot up to %1"));
    if (condition.votedFor)
        facts << (condition.votedFor->isEmpty() ? ScenarioTr::tr("has not voted") : ScenarioTr::tr("voted for %1").arg(nameOf(*condition.votedFor, names)));
    if (condition.follows)
        facts << (condition.follows->isEmpty() ? ScenarioTr::tr("knows no leader") : ScenarioTr::tr("follows %1").arg(nameOf(*condition.follows, names)));
    for (const auto& [key, value] : condition.values)
        facts << (value ? ScenarioTr::tr("%1 = %2", "a key and its value").arg(words(key), words(*value)) : ScenarioTr::tr("%1 is not set", "a key").arg(words(key)));
    if (condition.voters)
        facts << ScenarioTr::tr("voters %1").arg(namesOf(*condition.voters, names));
    return ScenarioTr::tr("%1: %2", "nodes, facts about each").arg(namesOf(condition.nodes, names), facts.join(QStringLiteral(", ")));
}

QString wordsOfCondition(const Condition& condition, const Names& names)
{
    const auto parts = [&](const QString& between) {
        QStringList all;
        for (const Condition& part : condition.parts)
            all << wordsOfCondition(part, names);
        return all.join(between);
    };
    switch (condition.kind) {
    case Condition::Kind::Node: return factsOfNodes(condition, names);
    case Condition::Kind::Leaders:
        if (condition.number.is == Number::Is::Equal && condition.number.value <= 1)
            return condition.number.value == 0 ? ScenarioTr::tr("there is no leader") : ScenarioTr::tr("there is exactly one leader");
        return ScenarioTr::tr("the number of leaders is %1").arg(comparison(condition.number));
    case Condition::Kind::Leaderless: return ScenarioTr::tr("%1 without a leader").arg(ui::text::duration(condition.time));
    case Condition::Kind::TiedTerms: return ScenarioTr::tr("terms with a tied vote: %1").arg(comparison(condition.number));
    case Condition::Kind::SplitVotes: return ScenarioTr::tr("split votes in a row: %1").arg(comparison(condition.number));
    case Condition::Kind::Committed: return ScenarioTr::tr("highest commit index %1").arg(comparison(condition.number));
    case Condition::Kind::Term: return ScenarioTr::tr("highest term %1").arg(comparison(condition.number));
    case Condition::Kind::Violation:
        return condition.property.empty() ? ScenarioTr::tr("violations: %1").arg(comparison(condition.number))
                                          : ScenarioTr::tr("violations of %1: %2", "a property, how many").arg(words(condition.property), comparison(condition.number));
    case Condition::Kind::Time: return ScenarioTr::tr("at %1").arg(ui::text::duration(condition.time));
    case Condition::Kind::After: return ScenarioTr::tr("%1 later").arg(ui::text::duration(condition.time));
    case Condition::Kind::Quiet: return ScenarioTr::tr("no packets in flight and no pending disk writes");
    case Condition::Kind::All: return parts(QStringLiteral("; "));
    case Condition::Kind::Any: return parts(ScenarioTr::tr(" or ", "one of several conditions"));
    case Condition::Kind::Not: return ScenarioTr::tr("not: %1").arg(parts(QStringLiteral("; ")));
    case Condition::Kind::Event: break;
    }
    // An event by its members as the file has them, without the signs of JSON.
    static const QRegularExpression signs(QStringLiteral("[{}\"\\[\\]]"));
    QStringList members = words(condition.json).remove(signs).replace(QLatin1Char(':'), QLatin1Char(' ')).split(QLatin1Char(','));
    members.removeIf([](const QString& each) { return each.startsWith(QLatin1String("event ")) || each.startsWith(QLatin1String("times ")); });
    const QString event = QString::fromStdString(condition.event);
    const QString what = members.isEmpty() ? event : QStringLiteral("%1 (%2)").arg(event, members.join(QStringLiteral(", ")));
    return ScenarioTr::tr("number of “%1” events: %2", "an event, how often").arg(what, comparison(condition.number));
}

void tellExpectations(const std::vector<Expectation>& expectations, const ScenarioPlayer& player, const Texts& texts, const Names& names, std::vector<told::Expected>& out)
{
    for (const Expectation& each : expectations) {
        if (!isIn(each.in, player.variant()) || player.isOfFinishedRun()) // Its report does not say which were met.
            continue;
        const std::vector<Failure>& failures = player.report().failures;
        const auto failed = std::find_if(failures.begin(), failures.end(), [&each](const Failure& failure) {
            return failure.line == each.that.line && !failure.actual.empty() && failure.message.contains(each.that.json);
        });
        // A check without words of its own is the author's, and concerns the reader only if it fails.
        if (!each.say.empty() || failed != failures.end())
            out.push_back({ui::Text(wordsOf(each, texts, names).toStdString()).capitalized(), failed == failures.end(), failed == failures.end() ? QString() : words(failed->actual)});
    }
}

QString firstQuestion(const Scenario& scenario, const Texts& texts)
{
    const auto asks = std::find_if(scenario.steps.begin(), scenario.steps.end(), [](const Step& step) { return isIn(step.in, standard) && questionOf(step, standard) != nullptr; });
    if (scenario.isPractice) // Its first question is about logs that the gallery does not show.
        return raft::position::questionOfElection();
    return asks == scenario.steps.end() ? QString() : words(texts, asks->ask->text);
}

} // namespace

told::Question toldQuestion(const Question& asked, const std::function<QString(const std::string&)>& say, const std::map<std::string, std::string>& names)
{
    told::Question question{say(asked.text), {}, asked.right, say(asked.why)};
    question.isMultiple = asked.isMultiple;
    for (const AnswerTarget& target : asked.targets)
        question.targets.push_back({target.resolved(names).node, target.index, target.term});
    for (const std::string& answer : asked.answers)
        question.answers << say(answer);
    for (const AnswerKey& key : asked.keys) {
        question.explanations << say(key.why);
        question.refutations << QString::fromStdString(key.plays);
    }
    return question;
}

std::vector<std::string> spokenLanguages()
{
    // As QTranslator looks for them: "de_AT", then "de"; what a person would rather read than English.
    std::vector<std::string> languages;
    for (QString language : QLocale().uiLanguages()) {
        language.replace(QLatin1Char('-'), QLatin1Char('_'));
        if (language == QLatin1String("en") || language.startsWith(QLatin1String("en_")))
            break;
        languages.push_back(language.toStdString());
        languages.push_back(language.section(QLatin1Char('_'), 0, 0).toStdString());
    }
    return languages;
}

raft::Result<Texts> spokenTexts(const Scenario& scenario)
{
    return textsBeside(scenario, spokenLanguages());
}

QString wordsOf(const Expectation& expectation, const Texts& texts, const std::map<std::string, std::string>& names)
{
    return expectation.say.empty() ? wordsOfCondition(expectation.that, names) : words(texts, expectation.say);
}

// By its number in the list of lessons (docs/reference/rules.md names the lesson of each rule).
told::Group groupOf(std::uint64_t lesson)
{
    using enum told::Group;
    static const std::map<std::uint64_t, told::Group> groups{
        {1, Elections},     {2, Elections},      {4, Elections},      {29, Elections},    {3, Logs},          {7, Logs},          {8, Logs},
        {14, Logs},         {16, Logs},          {26, Logs},          {5, Safety},        {6, Safety},        {9, Safety},        {10, Safety},
        {11, Safety},       {12, Safety},        {13, Safety},        {15, Safety},       {17, Safety},       {19, Members},      {25, Members},
        {23, Clients},      {24, Clients},       {18, Disturbances},  {20, Disturbances}, {21, Disturbances}, {22, Disturbances}, {27, Disturbances},
        {28, Disturbances}, {30, Disturbances}};
    const auto found = groups.find(lesson);
    return found == groups.end() ? Others : found->second;
}

told::Offer offerOf(const Scenario& scenario, const QString& id)
{
    const ui::text::ScopedNames names(scenario.names);
    const Sections sections = sectionsIn(scenario);
    const Texts texts = textsOf(scenario);
    told::Offer offer{id, static_cast<int>(scenario.lesson), words(texts, scenario.title), words(texts, scenario.about), sections.paper, sections.dissertation,
                      captionsOf(scenario, standard), {}, groupOf(scenario.lesson), firstQuestion(scenario, texts), words(texts, scenario.moral)};
    const bool isBasic = !scenario.cluster.rules.isOn(raft::Rule::Shortcuts);
    offer.variants.push_back({QString::fromLatin1(standard.data(), static_cast<qsizetype>(standard.size())), {}, {},
                              rulesOff(scenario.cluster.rules, raft::rulesOf(isBasic ? raft::RuleSet::Basic : raft::RuleSet::Figure2))});
    for (const Variant& variant : scenario.variants) {
        if (!scenario.stepThatPlays(variant.name))
            offer.variants.push_back({QString::fromStdString(variant.name), words(texts, variant.title.empty() ? variant.name : variant.title), words(texts, variant.about),
                                      rulesOff(variant.cluster.rules, scenario.cluster.rules)});
    }
    offer.place = QString::fromStdString(numberOf(id.toStdString()));
    offer.isExercise = scenario.exercise.has_value();
    QStringList contents;
    if (offer.group != told::Group::Others)
        contents << told::titleOf(offer.group);
    for (const Step& step : scenario.steps)
        contents << words(texts, step.caption) << words(texts, step.why);
    offer.contents = contents.join(QLatin1Char('\n'));
    return offer;
}

std::vector<told::Offer> shippedScenarios()
{
    std::vector<told::Offer> offers;
    for (const Shipped& each : shipped()) {
        if (const auto scenario = find(each.name))
            offers.push_back(offerOf(*scenario, QString::fromStdString(each.name)));
    }
    return offers;
}

told::Story storyOf(const ScenarioPlayer& player)
{
    const Scenario& scenario = player.scenario();
    const Texts texts = textsOf(scenario);
    told::Story story;
    story.title = words(texts, scenario.title);
    const auto variant = std::find_if(scenario.variants.begin(), scenario.variants.end(), [&player](const Variant& each) { return each.name == player.variant(); });
    if (variant != scenario.variants.end())
        story.variant = words(texts, variant->title.empty() ? variant->name : variant->title);
    std::size_t step = 0; // those without words are judged on the way to the next caption
    for (const Moment& moment : player.moments()) {
        const auto say = [&](const std::string& text) { return words(filled(texts.of(text), moment.names)); };
        const auto sayLines = [&](const std::string& text) { return linesOfWords(filled(texts.of(text), moment.names)); };
        told::Caption caption{moment.n, moment.at, say(moment.caption), sayLines(moment.why), std::nullopt, {}, false, say(player.stepOf(moment).tryIt)};
        if (const Question* asked = questionOf(player.stepOf(moment), player.variant()))
            caption.question = toldQuestion(*asked, sayLines, moment.names);
        for (const std::vector<std::string>& lines : player.stepOf(moment).sheet)
            std::transform(lines.begin(), lines.end(), std::back_inserter(caption.sheet.emplace_back()), say);
        story.isGuided = story.isGuided || moment.show.has_value();
        for (; step <= moment.step; ++step) {
            if (isIn(scenario.steps[step].in, player.variant()))
                tellExpectations(scenario.steps[step].expect, player, texts, moment.names, caption.expected);
        }
        story.captions.push_back(std::move(caption));
    }
    story.words = static_cast<int>(story.captions.size());
    const Report& report = player.report();
    const Names names = player.moments().empty() ? Names() : player.moments().back().names;
    std::vector<told::Expected> atTheEnd;
    for (; step < scenario.steps.size(); ++step) {
        if (isIn(scenario.steps[step].in, player.variant()))
            tellExpectations(scenario.steps[step].expect, player, texts, names, atTheEnd);
    }
    tellExpectations(scenario.expect, player, texts, names, atTheEnd);
    if (story.captions.empty() || story.captions.back().n < report.events)
        story.captions.push_back({report.events, report.end, {}, {}, std::nullopt, {}, true});
    told::Caption& last = story.captions.back();
    last.isEnd = true;
    last.expected.append_range(atTheEnd);
    story.moral = scenario.stepThatPlays(player.variant()) ? QString() : words(texts, scenario.moral);
    story.passed = report.passed();
    for (const Failure& failure : report.failures)
        story.failures << words(failure.message);
    if (player.isOfFinishedRun() && !story.passed) {
        const QString failure = story.failures.first();
        if (!failure.isEmpty())
            last.text = failedItemCaption(failure);
        story.failures = QStringList{story.moral};
    }
    return story;
}

QString fileNameFor(const std::string& title)
{
    static const QRegularExpression separators(QStringLiteral("[^\\p{L}\\p{N}]+"));
    const QString name = words(title).toLower().split(separators, Qt::SkipEmptyParts).join(QLatin1Char('-')).right(80);
    return name.isEmpty() ? QStringLiteral("lesson") : name;
}

double paceFor(raft::Time length)
{
    constexpr std::array rates{0.01, 0.02, 0.04, 0.1, 0.2, 0.5, 1.0, 2.0, 5.0, 10.0};
    constexpr double wantedSeconds = 75;
    const double wanted = std::chrono::duration<double>(length).count() / wantedSeconds;
    const auto found = std::lower_bound(rates.begin(), rates.end(), wanted);
    return found == rates.end() ? rates.back() : *found;
}

} // namespace app
