// SPDX-License-Identifier: MIT
#include "ui/actions/palettesearch.h"

#include "ui/actions/fuzzymatch.h"

#include <algorithm>

namespace ui {

namespace {

using Fit = PaletteMatch::Fit;

// What one word of the query adds to the score.
constexpr int sameWord = 20;
constexpr int sameStem = 19;
constexpr int sameMeaning = 18;
constexpr int startOfWord = 13;
constexpr int startOfSynonym = 10;
constexpr int misspelled = 8;
constexpr int relatedWord = 5;
constexpr int spareFiller = -1;
constexpr int unknownWord = -10;

constexpr int untypedWord = -7; // for each word of a phrase that the query leaves out
constexpr int lastResort = -10'000;

// Enough English to bring "dropped", "dropping" and "drops" together.
QString stemOf(QString word)
{
    constexpr qsizetype shortest = 3;
    if (word.size() > 4 && word.endsWith(QLatin1String("ies")))
        return word.chopped(3) + QLatin1Char('y');
    if (word.endsWith(QLatin1String("ss")) || word == QLatin1String("settings"))
        return word;
    for (const QLatin1String ending :
         {QLatin1String("s"), QLatin1String("ing"), QLatin1String("ed"), QLatin1String("e")}) {
        if (word.endsWith(ending) && word.size() - ending.size() >= shortest)
            word.chop(ending.size());
    }
    if (word.size() > shortest && QStringView(u"bgmnpt").contains(word.back())
        && word.back() == word[word.size() - 2])
        word.chop(1);
    return word;
}

// One letter is wrong, missing or extra, or two neighbors are swapped.
bool isTypoOf(QStringView a, QStringView b)
{
    if (std::max(a.size(), b.size()) < 4 || std::abs(a.size() - b.size()) > 1 || a.front() != b.front())
        return false;
    while (!a.isEmpty() && !b.isEmpty() && a.front() == b.front()) {
        a = a.mid(1);
        b = b.mid(1);
    }
    while (!a.isEmpty() && !b.isEmpty() && a.back() == b.back()) {
        a.chop(1);
        b.chop(1);
    }
    return (a.size() <= 1 && b.size() <= 1)
        || (a.size() == 2 && b.size() == 2 && a[0] == b[1] && a[1] == b[0]);
}

// Chinese has no spaces, and German joins nouns, so a word may also start inside a long one.
bool startsIn(const QString& typed, const QString& word)
{
    const bool isCompound =
        typed.front().script() == QChar::Script_Han || (typed.size() >= 5 && word.size() >= typed.size() + 4);
    return isCompound ? word.contains(typed) : word.startsWith(typed);
}

std::optional<PaletteMatch> lastGuess(const QString& query, const QStringList& words,
                                      const PaletteCommand& command)
{
    const auto isDescribed = [&command](const QString& word) {
        return word.size() > 2 && command.description.contains(word, Qt::CaseInsensitive);
    };
    if (!words.isEmpty() && std::all_of(words.begin(), words.end(), isDescribed))
        return PaletteMatch{&command, {}, Fit::Guess, command.bias};
    if (const auto letters = fuzzyMatch(query, command.title))
        return PaletteMatch{&command, {}, Fit::Guess, lastResort + letters->score};
    return std::nullopt;
}

std::optional<PaletteMatch> matchText(const QString& query, const QStringList& nodes,
                                      const PaletteCommand& command, const PaletteCatalog& catalog)
{
    const QRegularExpressionMatch parts = command.textPattern->match(query.simplified());
    if (!parts.hasMatch())
        return std::nullopt;
    const bool isNamed = !parts.captured(u"verb").isEmpty();
    PaletteMatch match{
        &command, {}, isNamed ? Fit::Exact : Fit::Partial, isNamed ? -lastResort : command.bias};
    if (const QString node = parts.captured(u"node"); !node.isEmpty()) {
        // The last reading takes every word for a node that can be one.
        match.arguments = PaletteQuery(node, nodes, catalog).readingsFor(command).back().arguments;
        if (match.arguments.sides.isEmpty())
            match.arguments.emptySelector = node;
    }
    match.arguments.text = parts.captured(parts.lastCapturedIndex());
    return match;
}

// If the command that the user clearly named is disabled, a weaker reading must not take its place: a second
// "cut s1 s2" is no request to isolate both nodes.
void keepOnlyBestExact(std::vector<PaletteMatch>& matches)
{
    constexpr int clearLead = 5;
    int best = lastResort;
    for (const PaletteMatch& match : matches)
        best = std::max(best, match.fit == Fit::Exact ? match.score : best);
    for (PaletteMatch& match : matches) {
        if (match.score <= best - clearLead)
            match.fit = Fit::Partial;
    }
}

} // namespace

PaletteSearch::PaletteSearch(PaletteCatalog catalog) : m_catalog(std::move(catalog))
{
    for (const QStringList& group : m_catalog.synonyms) {
        const QString meaning = stemOf(group.first());
        m_synonyms[meaning] += group;
        for (const QString& word : group) {
            if (const QString stem = stemOf(word); !m_meanings.contains(stem))
                m_meanings.insert(stem, meaning);
        }
    }
    for (const PaletteCommand& command : m_catalog.commands)
        m_entries.push_back(entryOf(command));
}

const PaletteSearch::Word& PaletteSearch::wordOf(const QString& text) const
{
    static const QStringList fillers = searchWords(
        QStringLiteral("a an the this that it its s my me i is be of to from for every on in "
                       "into at as by with and or between all some one "
                       "there please now current how do want can make let set change adjust configure "
                       "turn switch toggle use show open view go "
                       "add inject simulate introduce cause trigger force give get put take "
                       "increase decrease reduce raise lower more less "
                       "high big huge very lots again just should would like try test node network cluster "
                       "raft mode der die das den von zu festlegen"));
    const auto [place, isNew] = m_words.try_emplace(text);
    Word& word = place->second;
    if (isNew) {
        word.text = text;
        word.stem = stemOf(text);
        word.meaning = m_meanings.value(word.stem, word.stem);
        word.isFiller = fillers.contains(text) || word.meaning == stemOf(QStringLiteral("node"));
    }
    return word;
}

PaletteSearch::Entry PaletteSearch::entryOf(const PaletteCommand& command) const
{
    Entry entry;
    const auto add = [&](const QString& text, bool isTitle) {
        Phrase phrase{{}, isTitle};
        for (const QString& part : text.split(QLatin1Char(' '))) {
            bool needsPlace = true;
            for (const QString& each : searchWords(part)) {
                if (needsPlace)
                    phrase.places.emplace_back();
                needsPlace = !part.contains(QLatin1Char('|'));
                phrase.places.back().push_back(&wordOf(each));
                entry.related.insert(wordOf(each).meaning);
            }
        }
        entry.phrases.push_back(std::move(phrase));
    };
    add(command.title, true);
    for (const QString& phrase : command.phrases)
        add(phrase, false);
    static const QRegularExpression hump(QStringLiteral("(?=[A-Z])"));
    add(QString(command.id).replace(hump, QStringLiteral(" ")), false); // English in every language
    for (const QString& each : searchWords(command.category))
        entry.related.insert(wordOf(each).meaning);
    return entry;
}

int PaletteSearch::likeness(const Word& typed, const Alternatives& place) const
{
    const auto isStarted = [&typed](const QString& word) { return startsIn(typed.text, word); };
    const auto isMisspelled = [&typed](const QString& word) { return isTypoOf(typed.text, word); };
    const bool isComplete = typed.isFiller || typed.text.back().isDigit() || typed.text.front().isDigit();
    const bool isKnown = m_meanings.contains(typed.stem);
    int best = 0;
    for (const Word* word : place) {
        if (word->meaning == typed.meaning) {
            best = std::max(best,
                            word == &typed                 ? sameWord
                                : word->stem == typed.stem ? sameStem
                                                           : sameMeaning);
        } else if (!isComplete && isStarted(word->text)) {
            best = std::max(best, startOfWord);
        } else if (!isComplete && !isKnown) {
            const QStringList synonyms = m_synonyms.value(word->meaning);
            if (typed.text.size() > 2 && std::any_of(synonyms.begin(), synonyms.end(), isStarted))
                best = std::max(best, startOfSynonym);
            else if (isMisspelled(word->text) || std::any_of(synonyms.begin(), synonyms.end(), isMisspelled))
                best = std::max(best, misspelled);
        }
    }
    return best;
}

std::optional<PaletteMatch> PaletteSearch::compare(const PaletteQuery::Reading& reading, const Phrase& phrase,
                                                   const Entry& entry) const
{
    Fit fit = Fit::Exact;
    int score = reading.score;
    const auto note = [&](int points, Fit atBest) {
        score += points;
        fit = std::min(fit, atBest);
    };
    std::vector<bool> isTyped(phrase.places.size());
    const auto takePlace = [&](const Word& word) {
        int best = 0;
        std::size_t bestAt = 0;
        for (std::size_t at = 0; at < isTyped.size(); ++at) {
            if (const int points = isTyped[at] ? 0 : likeness(word, phrase.places[at]); points > best) {
                best = points;
                bestAt = at;
            }
        }
        if (best > 0)
            isTyped[bestAt] = true;
        return best;
    };
    bool hasKeyword = false, matchesKeyword = false, matchesAny = false;
    for (const QString& text : reading.words) {
        const Word& word = wordOf(text);
        const int points = takePlace(word);
        hasKeyword = hasKeyword || !word.isFiller;
        matchesKeyword = matchesKeyword || (points > 0 && !word.isFiller);
        matchesAny = matchesAny || points > 0;
        if (word.isFiller)
            note(points > 0 ? relatedWord : spareFiller, Fit::Exact);
        else if (points > 0)
            note(points,
                 points >= sameMeaning     ? Fit::Exact
                     : points > misspelled ? Fit::Partial
                                           : Fit::Guess);
        else if (entry.related.contains(word.meaning))
            note(relatedWord, Fit::Partial);
        else
            note(unknownWord, Fit::Guess);
    }
    if (hasKeyword && !matchesKeyword)
        return std::nullopt;
    const bool namesNode =
        !reading.arguments.sides.isEmpty() && takePlace(wordOf(QStringLiteral("node"))) > 0;
    for (std::size_t at = 0; at < isTyped.size(); ++at) {
        if (isTyped[at])
            continue;
        const bool isOptional = phrase.isTitle && phrase.places[at].front()->isFiller;
        note(isOptional ? spareFiller : untypedWord,
             isOptional       ? Fit::Exact
                 : hasKeyword ? Fit::Partial
                              : Fit::Guess);
    }
    if (!matchesAny && !(namesNode && fit == Fit::Exact))
        return std::nullopt;
    return PaletteMatch{nullptr, reading.arguments, fit, score};
}

std::optional<PaletteMatch> PaletteSearch::bestMatch(const PaletteQuery& query, std::size_t index) const
{
    const PaletteCommand& command = m_catalog.commands[index];
    std::optional<PaletteMatch> best;
    for (const PaletteQuery::Reading& reading : query.readingsFor(command)) {
        for (const Phrase& phrase : m_entries[index].phrases) {
            auto match = compare(reading, phrase, m_entries[index]);
            if (match && (!best || std::pair(match->fit, match->score) > std::pair(best->fit, best->score)))
                best = std::move(match);
        }
    }
    if (best) {
        best->command = &command;
        best->score += command.bias;
    }
    return best;
}

std::vector<PaletteMatch> PaletteSearch::find(const QString& query, const QStringList& nodes) const
{
    constexpr qsizetype longestName = 200; // only the text of an entry can be longer
    const PaletteQuery parsed(query.size() > longestName ? QString() : query, nodes, m_catalog);
    std::vector<PaletteMatch> found, guesses;
    std::vector<const PaletteCommand*> others;
    for (std::size_t index = 0; index < m_entries.size(); ++index) {
        const PaletteCommand& command = m_catalog.commands[index];
        if (command.textPattern) {
            if (auto match = matchText(query, nodes, command, m_catalog))
                found.push_back(std::move(*match));
        } else if (query.isEmpty()) {
            found.push_back({&command, {}, Fit::Partial, 0});
        } else if (const auto match = bestMatch(parsed, index)) {
            (match->fit == Fit::Guess ? guesses : found).push_back(*match);
        } else {
            others.push_back(&command);
        }
    }
    keepOnlyBestExact(found);
    if (!found.empty())
        return found;
    const QStringList words = searchWords(query);
    for (const PaletteCommand* command : others) {
        if (const auto guess = lastGuess(query, words, *command))
            guesses.push_back(*guess);
    }
    return guesses;
}

} // namespace ui
