// SPDX-License-Identifier: MIT
#include "ui/actions/palettemodel.h"

#include "ui/actions/actionregistry.h"
#include "ui/actions/fuzzymatch.h"
#include "ui/actions/palettesearch.h"

#include <map>
#include <tuple>
#include <utility>

namespace ui {

namespace {

constexpr int largestRecent = 5;

bool lacksNode(const PaletteMatch& match)
{
    const qsizetype sides = match.arguments.sides.size();
    return (match.command->nodes == PaletteCommand::Nodes::Required && sides == 0)
        || (match.command->nodes == PaletteCommand::Nodes::TwoSides && sides < 2);
}

// "Network delay: S1 → S2, 200ms, for 2s"
QString titleWithArguments(const PaletteCommand& command, const PaletteArguments& given, const QString& offered)
{
    const QString comma = QStringLiteral(", ");
    QStringList sides;
    for (const QStringList& side : given.sides)
        sides << (side.isEmpty() && given.oneWay ? PaletteModel::tr("all", "nodes, as one end of a link") : side.join(comma));
    const char* between = command.nodes == PaletteCommand::Nodes::Groups ? " | " : given.oneWay ? " → " : " ↔ ";
    QStringList details{offered.isEmpty() ? sides.join(QString::fromUtf8(between)) : QString(),
                        given.values.join(QStringLiteral("–")), given.text};
    if (!given.lasts.isEmpty())
        details << PaletteModel::tr("for %1", "how long a fault lasts").arg(given.lasts);
    if (!given.every.isEmpty())
        details << PaletteModel::tr("every %1", "how often a fault repeats").arg(given.every);
    details.removeAll(QString());
    QString title = offered.isEmpty() ? command.title : offered;
    return details.isEmpty() ? title : PaletteModel::tr("%1: %2", "action, arguments").arg(title.remove(u'…'), details.join(comma));
}

QList<int> matchedPositions(const QString& query, const PaletteRow& row)
{
    if (const auto letters = row.isGuess ? fuzzyMatch(query, row.title) : std::nullopt)
        return letters->positions;
    QList<int> positions;
    for (const QString& word : query.split(QLatin1Char(' '))) {
        const qsizetype start = word.size() > 1 ? row.title.indexOf(word, 0, Qt::CaseInsensitive) : -1;
        for (qsizetype at = 0; start >= 0 && at < word.size(); ++at)
            positions << static_cast<int>(start + at);
    }
    return positions;
}

} // namespace

PaletteModel::PaletteModel(ActionRegistry& registry, QObject* parent)
    : QAbstractListModel(parent)
    , m_registry(registry)
{ }

PaletteModel::~PaletteModel() = default;

void PaletteModel::setExtension(std::function<void(PaletteCatalog&)> extend)
{
    m_extend = std::move(extend);
    reload();
}

void PaletteModel::reload()
{
    m_search.reset();
    m_continued = {};
}

void PaletteModel::continueWith(const PaletteRow& chosen)
{
    m_continued = chosen;
}

PaletteRow PaletteModel::rowOf(const PaletteMatch& match, const QString& typed) const
{
    const PaletteCommand& command = *match.command;
    PaletteArguments given = match.arguments;
    const bool usesDefaults = given.values.isEmpty() && given.on.value_or(true) && !lacksNode(match);
    if (usesDefaults)
        given.values = command.defaults;
    if (command.takesShorthands && given.on.value_or(true))
        given.restoreShorthands(command.alwaysRepeats || !given.every.isEmpty());
    PaletteOffer offer;
    if (!given.emptySelector.isEmpty())
        offer.reason = tr("No node matches “%1” right now.").arg(given.emptySelector);
    else if (!lacksNode(match))
        offer = command.offer(given);
    else if (command.unavailable && given.on.value_or(true))
        offer.reason = command.unavailable().value_or(QString());

    PaletteRow row;
    if (usesDefaults && command.asksForValue)
        row.proposal = std::exchange(given.values, {}).join(QLatin1Char('-'));
    row.id = command.id;
    row.title = titleWithArguments(command, given, offer.title);
    const bool heals = command.isTimed && !given.on.value_or(true); // The description and the key are for injecting.
    row.description = heals ? QString() : command.description;
    row.category = command.category;
    row.shortcut = heals ? QString() : command.shortcut;
    row.reason = offer.reason;
    row.icon = command.icon;
    row.harmful = command.harmful;
    row.checked = command.checked;
    // A part of a name is not enough to do harm: "append 5 entries" fits "Crash S5: after appending entries" that well.
    const bool needsName = ((command.harmful && !heals) || command.switchesRule) && m_continued.id != command.id;
    row.isGuess = match.fit < (needsName ? PaletteMatch::Fit::Exact : PaletteMatch::Fit::Partial) && !m_query.isEmpty();
    row.completion = typed;
    if (row.proposal.isEmpty() && !lacksNode(match))
        row.run = offer.run;
    else if (!row.title.endsWith(u'…'))
        row.title += u'…';
    return row;
}

// The command's own row, followed by one row for each node that could complete it. A node is only filled in if the
// user has selected it or there is no other choice.
QList<PaletteRow> PaletteModel::rowsOf(const PaletteMatch& match, const QStringList& nodes) const
{
    const QStringList named = match.arguments.nodes();
    const bool isTyped = !m_query.isEmpty() && match.fit != PaletteMatch::Fit::Guess;
    const QString typed = isTyped ? m_query : (QStringList{match.command->title} + named + match.arguments.values).join(u' ').remove(u'…');
    QList<PaletteRow> rows{rowOf(match, typed)};
    if (!lacksNode(match))
        return rows;
    const auto rowWith = [&](const QString& node) {
        PaletteMatch completed = match;
        completed.arguments.sides << QStringList{node};
        return rowOf(completed, typed + QLatin1Char(' ') + node);
    };
    const auto selected = match.command->nodes == PaletteCommand::Nodes::Required ? m_registry.currentTarget() : std::nullopt;
    QStringList reasons;
    for (const QString& node : nodes) {
        if (named.contains(node) || (selected && selected->value == node))
            continue;
        PaletteRow choice = rowWith(node);
        choice.shortcut.clear();
        if (choice.reason.isEmpty())
            rows << choice;
        else if (!reasons.contains(choice.reason))
            reasons << choice.reason;
    }
    if (selected && m_continued.id.isEmpty()) {
        if (const PaletteRow own = rowWith(selected->value.toString()); own.reason.isEmpty() || rows.size() == 1) {
            rows.first() = own;
            return rows;
        }
    }
    if (rows.size() == 1)
        rows.first().reason = reasons.size() == 1 ? reasons.first() : tr("This does not apply to any node right now.");
    else if (rows.size() == 2 || m_continued.id == match.command->id)
        rows.removeFirst();
    return rows;
}

void PaletteModel::setQuery(const QString& query)
{
    if (!m_search) {
        PaletteCatalog catalog = PaletteCatalog::of(m_registry);
        if (m_extend)
            m_extend(catalog);
        m_search = std::make_unique<PaletteSearch>(std::move(catalog));
    }
    m_query = query.trimmed();
    if (!m_query.startsWith(m_continued.completion))
        m_continued = {};
    QStringList nodes;
    for (const ActionTarget& target : m_registry.targets())
        nodes << target.value.toString();

    std::multimap<std::tuple<PaletteMatch::Fit, bool, qsizetype>, QList<PaletteRow>, std::greater<>> ranked;
    for (const PaletteMatch& match : m_search->find(m_query, nodes)) {
        if (!m_continued.id.isEmpty() && m_continued.id != match.command->id)
            continue;
        const QList<PaletteRow> rows = rowsOf(match, nodes);
        const qsizetype recent = m_query.isEmpty() ? m_recent.indexOf(match.command->id) : -1;
        ranked.emplace(std::tuple(match.fit, rows.first().reason.isEmpty(), recent < 0 ? match.score : largestRecent - recent), rows);
    }
    beginResetModel();
    m_rows.clear();
    for (const auto& [rank, rows] : ranked) // Only the best command lists its nodes.
        m_rows += m_rows.isEmpty() && !m_query.isEmpty() ? rows : rows.first(1);
    for (PaletteRow& each : m_rows)
        each.positions = matchedPositions(m_query, each);
    endResetModel();
}

void PaletteModel::noteUse(const QString& id)
{
    m_recent.removeAll(id);
    m_recent.prepend(id);
    while (m_recent.size() > largestRecent)
        m_recent.removeLast();
}

int PaletteModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

QVariant PaletteModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid())
        return {};
    const PaletteRow& entry = m_rows.at(index.row());
    if (role == Qt::DisplayRole)
        return entry.title;
    if (role == Qt::AccessibleTextRole) {
        if (!entry.reason.isEmpty())
            return tr("%1, in %2, unavailable: %3").arg(entry.title, entry.category, entry.reason);
        if (!entry.shortcut.isEmpty())
            return tr("%1, in %2, shortcut %3").arg(entry.title, entry.category, entry.shortcut);
        return tr("%1, in %2").arg(entry.title, entry.category);
    }
    if (role == Qt::ToolTipRole)
        return entry.reason.isEmpty() ? entry.description : entry.reason;
    return {};
}

Qt::ItemFlags PaletteModel::flags(const QModelIndex& index) const
{
    // Forbidden lines can be reached too: their reason is worth reading.
    return index.isValid() ? Qt::ItemIsEnabled | Qt::ItemIsSelectable : Qt::NoItemFlags;
}

} // namespace ui
