// SPDX-License-Identifier: MIT
#include "ui/scenarios/scenariolist.h"

#include <QRegularExpression>

#include <algorithm>
#include <numeric>

namespace ui::scenarios {

namespace {

QString wordsOf(const Offer& offer)
{
    QStringList words{QString::number(offer.number), offer.place, offer.chapter, offer.id.section(QLatin1Char('/'), -1), offer.title, offer.about, offer.question, offer.moral, (offer.sections + offer.dissertation).join(QLatin1Char(' '))};
    if (offer.isExercise) // in English too, and in the plural
        words << ScenarioList::exerciseWord() << QStringLiteral("exercises");
    if (offer.isToRepeat)
        words << ScenarioList::repeatWord();
    for (const Variant& variant : offer.variants)
        words << variant.title << variant.about << variant.rulesOff.join(QLatin1Char(' '));
    return words.join(QLatin1Char('\n'));
}

// "pre-vote" finds "PreVote", and "up to date" finds "up-to-date".
bool has(QString text, QString wanted)
{
    static const QRegularExpression joints(QStringLiteral("[- ]"));
    return text.remove(joints).contains(wanted.remove(joints), Qt::CaseInsensitive);
}

// Those of one group stand together, in the order in which they came.
std::vector<Offer> grouped(std::vector<Offer> offers)
{
    std::stable_sort(offers.begin(), offers.end(), [](const Offer& a, const Offer& b) { return a.group < b.group; });
    return offers;
}

} // namespace

QString questionOf(const Offer& offer, const Preview& preview)
{
    QString question = offer.question;
    for (auto name = preview.names.begin(); name != preview.names.end(); ++name)
        question.replace(QLatin1Char('{') + name.key() + QLatin1Char('}'), name.value());
    return question.contains(QLatin1Char('{')) ? QString() : question;
}

ScenarioList::ScenarioList(std::vector<Offer> offers, QObject* parent)
    : QAbstractListModel(parent), m_offers(grouped(std::move(offers))), m_found(m_offers.size())
{
    std::iota(m_found.begin(), m_found.end(), std::size_t{0});
}

void ScenarioList::setOffers(std::vector<Offer> offers)
{
    beginResetModel();
    m_offers = grouped(std::move(offers));
    m_found.clear();
    endResetModel();
    search(m_words);
}

void ScenarioList::search(const QString& words)
{
    m_words = words;
    static const QRegularExpression space(QStringLiteral("\\s+"));
    const QStringList wanted = words.split(space, Qt::SkipEmptyParts);
    beginResetModel();
    m_found.clear();
    for (std::size_t i = 0; i < m_offers.size(); ++i) {
        if (m_offers[i].minutes > 0 && !wanted.isEmpty()) // It would be found twice.
            continue;
        const QString all = wordsOf(m_offers[i]);
        if (std::all_of(wanted.begin(), wanted.end(), [&all](const QString& word) { return has(all, word); }) || has(m_offers[i].contents, words.simplified()))
            m_found.push_back(i);
    }
    endResetModel();
}

const Offer* ScenarioList::offerAt(int row) const
{
    return row >= 0 && row < rowCount() ? &m_offers[m_found[static_cast<std::size_t>(row)]] : nullptr;
}

int ScenarioList::rowOf(const QString& id, bool isOnPath) const
{
    const auto found = std::find_if(m_found.begin(), m_found.end(), [&](std::size_t offer) { return m_offers[offer].id == id && (m_offers[offer].minutes > 0) == isOnPath; });
    return found == m_found.end() ? -1 : static_cast<int>(found - m_found.begin());
}

// The number or the title, the file's name, the whole phrase in the title or the name, all its words in the title, or else
// the first one. A title does not give the outcome away, so it is the name that has the field's words, as in "02-split-vote".
int ScenarioList::best() const
{
    const QString phrase = m_words.simplified();
    const QStringList wanted = phrase.split(QLatin1Char(' '), Qt::SkipEmptyParts);
    const QString asName = phrase.toLower().replace(QLatin1Char(' '), QLatin1Char('-'));
    static const QRegularExpression aroundName(QStringLiteral("^(.*/)?[a-z]?\\d+-|\\.json$")); // "course/e04-" and ".json"
    const auto distance = [&](std::size_t found) {
        const Offer& offer = m_offers[found];
        const QString name = offer.id.toLower().remove(aroundName);
        const auto isInTitle = [&offer](const QString& words) { return offer.title.contains(words, Qt::CaseInsensitive); };
        return phrase.isEmpty() || phrase == offer.place                ? 0
               : phrase == QString::number(offer.number)                ? 0
               : phrase.compare(offer.title, Qt::CaseInsensitive) == 0  ? 0
               : asName == name                                         ? 1
               : isInTitle(phrase) || name.contains(asName)             ? 2
               : std::all_of(wanted.begin(), wanted.end(), isInTitle)   ? 3
                                                                        : 4;
    };
    const auto nearest = std::min_element(m_found.begin(), m_found.end(), [&](std::size_t a, std::size_t b) { return distance(a) < distance(b); });
    return nearest == m_found.end() ? -1 : static_cast<int>(nearest - m_found.begin());
}

int ScenarioList::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_found.size());
}

QVariant ScenarioList::data(const QModelIndex& index, int role) const
{
    const Offer* offer = offerAt(index.row());
    if (!offer)
        return {};
    if (role == Qt::DisplayRole)
        return offer->place.isEmpty() ? offer->title : tr("%1  %2", "number and title of a scenario").arg(offer->place, offer->title);
    if (role == Qt::AccessibleDescriptionRole && offer->isExercise)
        return QString(exerciseWord() + QLatin1Char('\n') + offer->about);
    if (role == Qt::ToolTipRole || role == Qt::AccessibleDescriptionRole)
        return offer->about;
    return {};
}

} // namespace ui::scenarios
