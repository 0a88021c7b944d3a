// SPDX-License-Identifier: MIT
#include "app/addons/outside/host/lexicon.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace raft::outside {

namespace {

using Path = Lexicon::Path;

void addPaths(const QJsonObject& object, const Path& above, std::set<Path>& paths)
{
    for (auto each = object.begin(); each != object.end(); ++each) {
        const QJsonValue value = each.value();
        if (value.isObject())
            addPaths(value.toObject(), above + Path{each.key()}, paths);
        else if (value.isBool() || value.isDouble() || value.isString())
            paths.insert(above + Path{each.key()});
    }
}

std::set<Path> pathsIn(const std::vector<Evidence>& evidence)
{
    std::set<Path> paths;
    for (const Evidence& each : evidence)
        addPaths(each.body, {}, paths);
    return paths;
}

// Keeps the candidate with the highest score, unless another one has that score too.
template <class Candidate>
class BestFit {
public:
    void offer(Candidate candidate, qint64 score)
    {
        if (m_score && score == *m_score)
            m_best.reset();
        if (m_score && score <= *m_score)
            return;
        m_best = std::move(candidate);
        m_score = score;
    }
    const std::optional<Candidate>& result() const { return m_best; }

private:
    std::optional<Candidate> m_best;
    std::optional<qint64> m_score;
};

std::optional<Lexicon::Number> learnNumber(const std::vector<Evidence>& evidence, qint64 maxOffset)
{
    // A request may be built a moment before it is sent, so a few may show an older state.
    constexpr qint64 minPercent = 90;
    const auto truths =
        evidence | std::views::transform(&Evidence::truth) | std::ranges::to<std::set<qint64>>();
    if (truths.size() < 2) // Any constant would fit.
        return std::nullopt;
    BestFit<Lexicon::Number> best;
    for (const Path& path : pathsIn(evidence)) {
        for (qint64 offset = -maxOffset; offset <= maxOffset; ++offset) {
            std::set<qint64> shown;
            qint64 fits = 0;
            for (const Evidence& each : evidence) {
                const QJsonValue value = valueAt(each.body, path);
                // Programs write the term of an empty log as 0 or -1.
                const qint64 number =
                    maxOffset == 0 ? std::max<qint64>(value.toInteger(), 0) : value.toInteger();
                if (value.isDouble() && number == each.truth + offset) {
                    shown.insert(each.truth);
                    ++fits;
                }
            }
            if (shown.size() > 1 && 100 * fits >= minPercent * std::ssize(evidence))
                best.offer({path, offset}, fits);
        }
    }
    return best.result();
}

} // namespace

QJsonValue valueAt(const QJsonObject& body, const Path& path)
{
    QJsonValue value = body;
    for (const QString& name : path)
        value = value.toObject().value(name);
    return value;
}

std::optional<Lexicon::Number> learnTerm(const std::vector<Evidence>& evidence)
{
    return learnNumber(evidence, 0);
}

// A program may count from 0, name the entry after the one that is meant, or both.
std::optional<Lexicon::Number> learnIndex(const std::vector<Evidence>& evidence)
{
    return learnNumber(evidence, 2);
}

// A hint such as conflictIndex also tells a rejection from an acceptance, but the answer needs fewer values for that.
std::optional<Lexicon::Answer> learnAnswer(const std::vector<Evidence>& evidence)
{
    constexpr std::size_t maxWaysToAgree = 2; // as with "appended" and "nothing new"
    BestFit<Lexicon::Answer> best;
    for (const Path& path : pathsIn(evidence)) {
        Lexicon::Answer answer{path, {}, {}};
        for (const Evidence& each : evidence) {
            std::vector<QJsonValue>& values = each.truth != 0 ? answer.yes : answer.no;
            if (QJsonValue value = valueAt(each.body, path); !std::ranges::contains(values, value))
                values.push_back(std::move(value));
        }
        if (answer.yes.empty() || answer.no.empty() || answer.yes.size() > maxWaysToAgree
            || std::ranges::find_first_of(answer.yes, answer.no) != answer.yes.end())
            continue;
        // Between two fields with equally many values, a flag or a word beats a number.
        const qint64 cost =
            2 * (std::ssize(answer.yes) + std::ssize(answer.no)) + (answer.yes.front().isDouble() ? 1 : 0);
        best.offer(answer, -cost);
    }
    return best.result();
}

} // namespace raft::outside
