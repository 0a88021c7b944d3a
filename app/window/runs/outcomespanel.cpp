// SPDX-License-Identifier: MIT
#include "app/window/runs/outcomespanel.h"

#include "app/window/bars/verdict.h"
#include "app/window/document/comparison.h"
#include "raftcore/analysis/index/indexer.h"
#include "raftcore/analysis/index/outcome.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QEvent>
#include <QHeaderView>

#include <algorithm>

namespace app {

namespace {

raft::index::SafetyResult safetyAtPlayhead(const ui::Session& session)
{
    using Scope = raft::index::SafetyResult::Scope;
    const ui::Judgement& judgement = session.judgement();
    raft::index::SafetyResult result{session.state().violationCount, session.state().excusedCount};
    if (const auto found = judgement.upTo(session.state().n); found.size() > result.violations) {
        result.violations = found.size();
        result.excused = static_cast<std::uint64_t>(std::count_if(
            found.begin(), found.end(), [](const auto& each) { return each.assumption.has_value(); }));
    }
    if (judgement.scope == ui::Judgement::Scope::Pending)
        result.scope = Scope::Pending;
    else if (judgement.scope == ui::Judgement::Scope::LeadersOnly || judgement.undecided > 0)
        result.scope = Scope::Partial;
    return result;
}

} // namespace

OutcomesPanel::OutcomesPanel(const WindowContext& context, const Comparison& comparison)
    : m_context(context)
    , m_comparison(comparison)
{
    setAccessibleName(tr("Outcomes"));
    ui::setKind(this, "bare");
    setEditTriggers(NoEditTriggers);
    setSelectionMode(SingleSelection);
    setTabKeyNavigation(false);
    setShowGrid(false);
    setStyleSheet(QStringLiteral("QTableView::item { padding: 1px 2px; min-height: 0; }"));
    verticalHeader()->setStyleSheet(QStringLiteral("QHeaderView::section { padding: 0; }"));
    verticalHeader()->hide();
    verticalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    horizontalHeader()->setDefaultAlignment(Qt::AlignLeading | Qt::AlignVCenter);
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &OutcomesPanel::refresh);
    const auto soon = [this] { m_soon.start(); };
    for (const ui::Session* session : {&std::as_const(context.session), &comparison.otherSession()}) {
        connect(session, &ui::Session::refreshed, this, soon);
        connect(session, &ui::Session::opened, this, [this] { m_sides = {}; });
    }
    connect(&context.themes, &ui::ThemeManager::changed, this, soon);
    connect(&comparison, &Comparison::changed, this, soon);
}

OutcomesPanel::~OutcomesPanel() = default;

QTableWidgetItem& OutcomesPanel::put(int row, int column, const QString& text)
{
    if (!item(row, column))
        setItem(row, column, new QTableWidgetItem);
    item(row, column)->setText(text);
    item(row, column)->setToolTip(text);
    return *item(row, column);
}

// The session's index covers the whole run, so an earlier time needs a summary of its own.
void OutcomesPanel::fill(int column, const ui::Session& session, std::unique_ptr<Side>& side)
{
    constexpr std::uint64_t eventsPerTurn = 50'000;
    const std::uint64_t n = session.state().n;
    const raft::index::RunIndex* summary = &session.index();
    if (summary->size() != n) {
        if (!side || side->index().size() > n)
            side = std::make_unique<Side>(session.header());
        side->catchUp(*session.trace(), std::min(n, side->index().size() + eventsPerTurn));
        summary = &side->index();
    }
    const bool isCounting = summary->size() < n;
    if (isCounting)
        m_soon.start();
    const raft::Time until = &session == &m_context.session ? session.playhead() : m_comparison.otherTime();
    const auto rows = raft::index::outcomeOf(*summary, safetyAtPlayhead(session), until);
    setRowCount(static_cast<int>(rows.size()));
    int row = 0;
    for (const raft::index::OutcomeRow& each : rows) {
        put(row, 0, QString::fromStdString(each.label));
        put(row++, column, isCounting ? QStringLiteral("…") : QString::fromStdString(each.text));
    }
    item(0, column)->setForeground(m_context.themes.theme().color(verdictOf(session).color));
}

void OutcomesPanel::refresh()
{
    const ui::Session& session = m_context.session;
    if (!isVisible() || !session.isOpen())
        return;
    const bool compares = m_comparison.otherSession().isOpen();
    setColumnCount(compares ? 3 : 2);
    setHorizontalHeaderLabels({tr("Up to %1", "an instant").arg(ui::text::clock(session.playhead())),
                               compares ? tr("Left") : tr("This run"), tr("Right")});
    horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    horizontalHeader()->setSectionResizeMode(0, QHeaderView::ResizeToContents);
    horizontalHeader()->setMaximumSectionSize(viewport()->width() / 2);
    fill(1, session, m_sides[0]);
    if (!compares)
        return;
    fill(2, m_comparison.otherSession(), m_sides[1]);
    for (int row = 0; row < rowCount(); ++row) {
        QFont weight;
        weight.setBold(item(row, 1)->text() != item(row, 2)->text());
        item(row, 2)->setFont(weight);
    }
}

void OutcomesPanel::resizeEvent(QResizeEvent* event)
{
    QTableWidget::resizeEvent(event);
    m_soon.start();
}

void OutcomesPanel::showEvent(QShowEvent* event)
{
    QTableWidget::showEvent(event);
    refresh();
}

void OutcomesPanel::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange) {
        setAccessibleName(tr("Outcomes"));
        refresh();
    }
    QTableWidget::changeEvent(event);
}

} // namespace app
