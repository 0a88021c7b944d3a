// SPDX-License-Identifier: MIT
#include "ui/faults/costspanel.h"

#include "raftcore/analysis/index/runindex.h"
#include "ui/faults/blamepane.h"
#include "ui/faults/coststable.h"
#include "ui/session/session.h"
#include "ui/theme/amountbox.h"
#include "ui/theme/kind.h"

#include <QBoxLayout>
#include <QEvent>
#include <QLabel>
#include <QPushButton>

namespace ui {

namespace {

constexpr double longestDeadlineMs = 3'600'000;

} // namespace

CostsPanel::CostsPanel(Session& session, ThemeManager& themes, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_deadlineLabel(new QLabel(this))
    , m_deadline(new AmountBox(AmountBox::Unit::Milliseconds, 1, longestDeadlineMs, this))
    , m_sweep(new QPushButton(this))
    , m_table(new CostsTable(session, themes, this))
    , m_blame(new BlamePane(session, themes, this))
    , m_body(new QBoxLayout(QBoxLayout::TopToBottom))
{
    setKind(m_deadlineLabel, "muted");
    setKind(m_sweep, "pill");
    m_deadlineLabel->setBuddy(m_deadline);
    m_deadlineLabel->setMinimumWidth(1); // A narrow panel shortens it first.
    m_deadline->setKeyboardTracking(false);
    m_sweep->setFocusPolicy(Qt::TabFocus);
    m_blame->hide();
    setFocusProxy(m_table);
    auto* bar = new QHBoxLayout;
    bar->setContentsMargins(4, 4, 4, 0);
    bar->setSpacing(6);
    bar->addWidget(m_deadlineLabel);
    bar->addWidget(m_deadline);
    bar->addStretch();
    bar->addWidget(m_sweep);
    m_body->addWidget(m_table, 3);
    m_body->addWidget(m_blame, 2);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(2);
    layout->addLayout(bar);
    layout->addLayout(m_body, 1);

    connect(m_table, &CostsTable::repetitionsWanted, this, &CostsPanel::repetitionsWanted);
    connect(m_table, &CostsTable::whyOfPeriodWanted, this, &CostsPanel::whyOfPeriodWanted);
    connect(m_deadline, &AmountBox::valueChanged, this,
            [this] { m_session.setDeadline(m_deadline->time()); });
    connect(m_sweep, &QPushButton::clicked, this, [this] {
        const raft::index::Cost* row = m_table->chosenRow();
        Q_EMIT sweepAsked(row != nullptr ? row->from : m_session.playhead());
    });
    connect(&session, &Session::opened, this, &CostsPanel::showDeadline);
    connect(&session, &Session::deadlineChanged, this, &CostsPanel::showDeadline);
    connect(&session, &Session::refreshed, this, &CostsPanel::showChosenRow);
    connect(&session.timeMarks(), &TimeMarks::changed, this, &CostsPanel::showChosenRow);
    retranslate();
    showDeadline();
}

void CostsPanel::setWithheld(bool withheld)
{
    m_isWithheld = withheld;
    showChosenRow();
}

void CostsPanel::retranslate()
{
    m_deadlineLabel->setText(tr("Clients give up after"));
    m_deadline->setAccessibleName(m_deadlineLabel->text());
    m_deadline->setToolTip(tr("An answer counts as late after this time. The run itself does not change."));
    m_sweep->setText(tr("How much can it take?"));
}

void CostsPanel::showDeadline()
{
    const QSignalBlocker silent(m_deadline);
    m_deadline->setEnabled(m_session.isOpen());
    m_sweep->setEnabled(m_session.isOpen());
    if (m_session.isOpen())
        m_deadline->setTime(deadlineOf(m_session.index().timeline(), m_session.deadline()));
}

void CostsPanel::showChosenRow()
{
    const raft::index::Cost* row = m_isWithheld ? nullptr : m_table->chosenRow();
    const bool appears = row != nullptr && m_blame->isHidden();
    m_blame->setVisible(row != nullptr);
    m_blame->setRow(row != nullptr ? std::optional(*row) : std::nullopt);
    if (appears) {
        layout()->activate();
        m_table->scrollTo(m_table->model()->index(static_cast<int>(row->period), 0));
    }
}

void CostsPanel::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

void CostsPanel::resizeEvent(QResizeEvent* event)
{
    constexpr int widthOfBoth = 860; // The table and the verdict side by side.
    m_body->setDirection(width() >= widthOfBoth ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    QWidget::resizeEvent(event);
}

} // namespace ui
