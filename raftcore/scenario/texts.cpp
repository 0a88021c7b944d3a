// SPDX-License-Identifier: MIT
#include "raftcore/scenario/texts.h"

#include "raftcore/files/errortext.h"
#include "raftcore/trace/json.h"

#include <algorithm>
#include <set>

namespace raft::scenario {

using files::ErrorText;
using trace::Json;
using trace::JsonLines;

namespace {

constexpr int textsVersion = 1;

// "{leader}" and its like, each once.
std::set<std::string_view> namesIn(std::string_view text)
{
    std::set<std::string_view> names;
    for (std::size_t open = text.find('{'); open != std::string_view::npos; open = text.find('{', open + 1)) {
        if (const std::size_t close = text.find('}', open); close != std::string_view::npos)
            names.insert(text.substr(open, close - open + 1));
    }
    return names;
}

// What a message shows of a text that may be long; cut where a character ends.
std::string beginOf(std::string_view text)
{
    constexpr std::size_t most = 60;
    if (text.size() <= most)
        return trace::quoted(text);
    std::size_t end = most;
    while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xc0U) == 0x80U)
        --end;
    return trace::quoted(std::string(text.substr(0, end)) + "…");
}

// An error, or none: it is a translation of one of these.
std::optional<std::string> mistakeIn(std::string_view english, const Json& text, const std::set<std::string>& known)
{
    if (!known.contains(std::string(english)))
        return ErrorText::tr("the scenario does not contain the text %1").arg(beginOf(english));
    if (!text.IsString() || text.GetStringLength() == 0 || text.GetStringLength() > longestText)
        return ErrorText::tr("the translation of %1 should be a string of 1 to %2 bytes").arg(beginOf(english), longestText);
    if (namesIn(english) != namesIn(trace::viewOf(text)))
        return ErrorText::tr("the translation of %1 should use the same names in braces").arg(beginOf(english));
    return std::nullopt;
}

} // namespace

const std::string& Texts::of(const std::string& english) const
{
    const auto found = m_texts.find(english);
    return found == m_texts.end() ? english : found->second;
}

std::vector<std::string> textsIn(const Scenario& scenario)
{
    std::vector<std::string> texts;
    std::set<std::string> seen{std::string()};
    const auto add = [&](const std::string& text) {
        if (seen.insert(text).second)
            texts.push_back(text);
    };
    const auto addAll = [&add](const std::vector<Expectation>& expectations) {
        for (const Expectation& each : expectations)
            add(each.say);
    };
    const auto addQuestion = [&add](const Question& question) {
        add(question.text);
        std::for_each(question.answers.begin(), question.answers.end(), add);
        add(question.why);
        for (const AnswerKey& key : question.keys)
            add(key.why);
    };
    const auto addStep = [&](const Step& step) {
        add(step.caption);
        add(step.why);
        add(step.tryIt);
        for (const std::vector<std::string>& lines : step.sheet)
            std::for_each(lines.begin(), lines.end(), add);
        if (step.ask)
            addQuestion(*step.ask);
        addAll(step.expect);
    };
    add(scenario.title);
    add(scenario.about);
    if (scenario.isPractice) { // The program writes the rest, in the reader's language.
        add(scenario.moral);
        return texts;
    }
    for (const Variant& variant : scenario.variants) {
        add(variant.title);
        add(variant.about);
    }
    std::for_each(scenario.steps.begin(), scenario.steps.end(), addStep);
    if (const auto& exercise = scenario.exercise) {
        for (const GoalPart& part : exercise->goal)
            add(part.say);
        std::for_each(exercise->hints.begin(), exercise->hints.end(), add);
        std::for_each(exercise->questions.begin(), exercise->questions.end(), addQuestion);
        std::for_each(exercise->solution.begin(), exercise->solution.end(), addStep);
    }
    addAll(scenario.expect);
    add(scenario.moral);
    return texts;
}

Result<Texts> textsFromJson(std::string_view json, const Scenario& scenario, const std::string& source)
{
    return textsFromJson(json, textsIn(scenario), source);
}

Result<Texts> textsFromJson(std::string_view json, const std::vector<std::string>& originals, const std::string& source)
{
    const std::string before = source.empty() ? std::string() : source + ": ";
    const Result<JsonLines> lines = JsonLines::parse(json);
    if (!lines)
        return Error{before + lines.error().message};
    const auto fail = [&](const Json& object, std::string_view member, std::string_view what) {
        return Error{before + lines->error(object, member, what).message};
    };
    const Json& root = lines->root();
    const Json* number = root.IsObject() ? trace::find(root, "translation") : nullptr;
    if (number == nullptr)
        return Error{before + ErrorText::tr("this is not a scenario translation: expected a JSON object with the member “translation”")};
    if (!number->IsInt() || number->GetInt() != textsVersion)
        return fail(root, "translation", ErrorText::tr("should be 1, the only format version that this program reads"));
    if (const auto clean = lines->only(root, {"translation", "texts"}); !clean)
        return Error{before + clean.error().message};
    const Json* texts = trace::find(root, "texts");
    if (texts == nullptr || !texts->IsObject())
        return fail(root, "texts", ErrorText::tr("should be an object that maps English texts to their translations"));
    const std::set<std::string> known(originals.begin(), originals.end());
    Texts read;
    for (const auto& member : texts->GetObject()) {
        const std::string_view english = trace::viewOf(member.name);
        std::optional<std::string> mistake = mistakeIn(english, member.value, known);
        if (!mistake && !read.m_texts.emplace(english, trace::viewOf(member.value)).second)
            mistake = ErrorText::tr("%1 is translated twice").arg(beginOf(english));
        if (mistake) // the line of the member, and not its name, which is a whole sentence
            return Error{before + ErrorText::tr("line %1: %2").arg(lines->lineOf(*texts, english), *mistake)};
    }
    return read;
}

} // namespace raft::scenario
