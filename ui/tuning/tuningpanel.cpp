// SPDX-License-Identifier: MIT
#include "ui/tuning/tuningpanel.h"

#include "raftcore/analysis/narration/text.h"
#include "ui/session/session.h"
#include "raftcore/analysis/narration/timing.h"
#include "ui/tuning/tuningform.h"

#include <QComboBox>
#include <QEvent>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace ui {

using raft::RaftTuning;

TuningPanel::TuningPanel(Session& session, ThemeManager& themes, QWidget* parent)
    : QWidget(parent), m_session(session), m_targetTitle(new QLabel(this)), m_target(new QComboBox(this))
    , m_form(new TuningForm(themes, TuningForm::Part::All, this)), m_defaults(new QPushButton(this))
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(14, 8, 14, 12);
    column->setSpacing(6);
    auto* row = new QHBoxLayout;
    row->addWidget(m_targetTitle);
    row->addWidget(m_target, 1);
    m_targetTitle->setBuddy(m_target);
    column->addLayout(row);
    column->addWidget(m_form);
    column->addWidget(m_defaults, 0, Qt::AlignLeft);
    column->addStretch(1);
    connect(m_form, &TuningForm::edited, this, &TuningPanel::apply);
    connect(m_defaults, &QPushButton::clicked, this, [this] { m_session.submit(raft::cluster::command::Tune{defaults(), target()}); });
    connect(m_target, &QComboBox::currentIndexChanged, this, &TuningPanel::showWhatHolds);
    connect(&m_session, &Session::refreshed, this, [this] {
        if (isVisible())
            refresh();
    });
    connect(&m_session, &Session::opened, this, &TuningPanel::showWhatHolds);
    connect(&m_session, &Session::commandRefused, this, [this] { // back to what holds
        m_given.reset();
        m_shown.reset();
    });
    connect(&m_session, &Session::commandsWhileRewound, this, &TuningPanel::showWhatHolds, Qt::QueuedConnection);
    retranslate();
}

raft::NodeId TuningPanel::target() const
{
    return raft::NodeId::parse(m_target->currentData().toString().toStdString()).value_or(raft::NodeId());
}

RaftTuning TuningPanel::defaults() const
{
    return target().isEmpty() ? m_session.header().tuning() : m_session.state().tuning;
}

// Updates the list in place, so that it can stay open while the cluster runs.
void TuningPanel::listTargets()
{
    const QSignalBlocker blocker(m_target);
    const QString chosen = m_target->currentData().toString();
    int row = 0;
    const auto put = [&](const QString& label, const QString& id) {
        if (row == m_target->count())
            m_target->addItem(label);
        m_target->setItemText(row, label);
        m_target->setItemData(row++, id);
    };
    put(tr("All nodes"), {});
    for (const raft::trace::NodeState& node : m_session.state().nodes)
        put(node.ownTuning ? tr("%1 (own settings)").arg(text::of(node.id)) : text::of(node.id), QString::fromStdString(node.id.toString()));
    while (m_target->count() > row)
        m_target->removeItem(row);
    if (m_target->currentData().toString() != chosen)
        m_target->setCurrentIndex(std::max(0, m_target->findData(chosen)));
}

RaftTuning TuningPanel::entered() const
{
    return m_form->entered(m_session.state().tuningOf(target()));
}

void TuningPanel::apply()
{
    const RaftTuning tuning = entered();
    showWarning(tuning);
    const RaftTuning before = m_given.value_or(m_session.state().tuningOf(target()));
    if (!timing::obstacle(tuning).isEmpty() || tuning == before)
        return;
    // Sets only the edited fields, so that a node with its own settings keeps the others.
    raft::cluster::command::Tune command{tuning, target()};
    const auto addIfEdited = [&](const auto& field) {
        if (tuning.*field.member != before.*field.member)
            command.only.emplace_back(field.name);
    };
    std::apply([&](const auto&... fields) { (addIfEdited(fields), ...); }, RaftTuning::fields());
    m_given = tuning;
    m_session.submit(command);
}

// The boxes show the cluster as it is, whoever changed it, unless the person writes in one of them.
void TuningPanel::refresh()
{
    listTargets();
    const RaftTuning& now = m_session.state().tuningOf(target());
    if (now == m_given)
        m_given.reset();
    if (now != m_shown && !m_given) {
        m_form->setTuning(now);
        m_shown = now;
    }
    const QString reason = m_session.unsupported(raft::cluster::command::Tune{});
    const bool isEditable = m_session.hasCluster() && reason.isEmpty();
    setToolTip(reason);
    m_form->setEditable(isEditable);
    const auto& nodes = m_session.state().nodes;
    const bool isForAll = target().isEmpty();
    const bool nodesDiffer = std::any_of(nodes.begin(), nodes.end(), [](const auto& node) { return node.ownTuning.has_value(); });
    m_defaults->setEnabled(isEditable && (now != defaults() || (isForAll && nodesDiffer)));
    m_defaults->setToolTip(isForAll ? tr("Restore the timers and limits that the cluster started with") : tr("Give this node the cluster's timers and limits"));
    showWarning(entered());
}

// The person may have thought better of it.
void TuningPanel::showWhatHolds()
{
    m_given.reset();
    m_shown.reset();
    refresh();
}

void TuningPanel::showWarning(const RaftTuning& tuning)
{
    const QString wrong = timing::obstacle(tuning);
    const bool hasPreVote = m_session.state().rulesOf(target()).isOn(raft::Rule::PreVote);
    m_form->warn(wrong.isEmpty() ? timing::warning(tuning, timing::slowestAnswer(m_session.state(), m_session.header()), hasPreVote) : wrong);
}

void TuningPanel::retranslate()
{
    m_defaults->setText(tr("Reset"));
    m_targetTitle->setText(tr("Apply to"));
    m_target->setAccessibleName(tr("Apply to"));
    refresh();
}

void TuningPanel::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    refresh();
}

void TuningPanel::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace ui
