// SPDX-License-Identifier: MIT
#include "ui/dialogs/harmdialog.h"

#include "ui/scenarios/changedlines.h"
#include "ui/scenarios/lessonbar.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QCoreApplication>
#include <QDialogButtonBox>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollArea>

namespace ui {

HarmDialog::HarmDialog(std::size_t maxNodes, ThemeManager& themes, QWidget* parent)
    : SpokenDialog(parent)
    , m_lines(new scenarios::ChangedLines(this))
    , m_nodes(new QComboBox(this))
    , m_progress(new QProgressBar(this))
    , m_basis(scenarios::lessonLabel(this))
    , m_title(new QLabel(this))
    , m_summary(scenarios::lessonLabel(this))
    , m_moves(scenarios::lessonLabel(this))
    , m_notes(scenarios::lessonLabel(this))
    , m_play(new QPushButton(this))
{
    m_title->setObjectName(QStringLiteral("verdict"));
    m_progress->setTextVisible(false);
    setKind(m_basis, "muted");
    setKind(m_summary, "heading");
    setKind(m_notes, "muted");
    setKind(m_play, "primary");
    auto* sheet = new QWidget(this);
    auto* column = new QVBoxLayout(sheet);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    column->addWidget(m_lines);
    column->addWidget(m_basis);
    column->addWidget(m_progress);
    column->addWidget(m_title, 0, Qt::AlignLeft);
    for (QLabel* label : {m_summary, m_moves, m_notes})
        column->addWidget(label);
    column->addStretch();
    auto* scroll = new QScrollArea(this);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setWidgetResizable(true);
    scroll->setWidget(sheet);

    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    buttons->addButton(m_play, QDialogButtonBox::ActionRole);
    auto* foot = new QHBoxLayout;
    foot->addWidget(m_nodes);
    foot->addWidget(buttons, 1);
    auto* all = new QVBoxLayout(this);
    all->addWidget(scroll, 1);
    all->addLayout(foot);
    for (std::size_t nodes = 0; nodes <= maxNodes; ++nodes)
        m_nodes->addItem({});
    connect(m_nodes, &QComboBox::activated, this, &HarmDialog::nodesChosen);
    connect(m_play, &QPushButton::clicked, this, &HarmDialog::playWanted);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    say([this] {
        setWindowTitle(tr("Can this go wrong?"));
        m_progress->setAccessibleName(tr("Searching"));
        m_nodes->setAccessibleName(tr("Nodes"));
        for (int nodes = 0; nodes < m_nodes->count(); ++nodes)
            m_nodes->setItemText(nodes, nodes == 0 ? tr("3 to 5 nodes") : tr("%n nodes", nullptr, nodes));
    });
    takeRoom({540, 440}, themes.theme());
}

std::size_t HarmDialog::nodes() const
{
    return static_cast<std::size_t>(m_nodes->currentIndex());
}

void HarmDialog::setNodes(std::size_t nodes)
{
    m_nodes->setCurrentIndex(static_cast<int>(nodes));
}

void HarmDialog::showSearch(const std::vector<raft::Rule>& deviations)
{
    m_lines->setDeviations(deviations);
    m_lines->setVisible(!deviations.empty());
    m_basis->setText(
        deviations.empty()
            ? tr("No line is changed. To change one, choose “Change a line…” in the menu Cluster.")
            : tr("The search uses the rule set Basic, with these changes."));
    showAnswer({tr("Searching…")});
    m_progress->setValue(0);
    m_progress->show();
}

void HarmDialog::showProgress(double share)
{
    m_progress->setValue(static_cast<int>(share * m_progress->maximum()));
}

void HarmDialog::showAnswer(const Answer& answer)
{
    m_progress->hide();
    m_title->setText(answer.title);
    setKind(m_title, answer.kind);
    QEvent restyled(QEvent::StyleChange); // Only then does the label take the padding of its kind.
    QCoreApplication::sendEvent(m_title, &restyled);
    QStringList moves;
    for (const QString& move : answer.moves)
        moves << QStringLiteral("%1. %2").arg(moves.size() + 1).arg(move);
    m_summary->setText(answer.summary);
    m_moves->setText(moves.join(u'\n'));
    m_moves->setVisible(!moves.isEmpty());
    m_notes->setText(answer.notes.join(u'\n'));
    m_play->setText(answer.action);
    m_play->setVisible(!answer.action.isEmpty());
    m_play->setDefault(!answer.action.isEmpty());
}

} // namespace ui
