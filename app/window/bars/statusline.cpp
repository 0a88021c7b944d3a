// SPDX-License-Identifier: MIT
#include "app/window/bars/statusline.h"

#include "app/support/refusaltext.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/theme/thememanager.h"

#include <QCoreApplication>
#include <QHBoxLayout>
#include <QStatusBar>

namespace app {

namespace {

constexpr std::chrono::seconds staysFor{12};

void paintWith(QLabel* label, const QColor& color)
{
    QPalette palette = label->palette();
    palette.setColor(QPalette::WindowText, color);
    label->setPalette(palette);
}

} // namespace

StatusLine::StatusLine(QStatusBar* bar, ui::ThemeManager& themes, QObject* parent)
    : QObject(parent), m_themes(themes), m_row(new QHBoxLayout), m_message(new ui::ElidedLabel(bar)), m_failures(new ui::ElidedLabel(bar)), m_refusals(new ui::ElidedLabel(bar)),
      m_summary(new ui::ElidedLabel(bar))
{
    auto* all = new QWidget(bar);
    all->setLayout(m_row);
    m_row->setContentsMargins(10, 0, 10, 0);
    m_row->setSpacing(14);
    for (ui::ElidedLabel* label : {m_message, m_summary, m_failures, m_refusals}) {
        const bool isWide = label == m_message || label == m_summary; // one of them at a time
        label->setLines(2);
        label->setAlignment(Qt::AlignVCenter | (label == m_message ? Qt::AlignLeading : Qt::AlignTrailing));
        label->setSizePolicy(isWide ? QSizePolicy::Ignored : QSizePolicy::Preferred, QSizePolicy::Preferred);
        label->setVisible(label == m_summary);
        m_row->addWidget(label, isWide ? 1 : 0);
    }
    bar->setSizeGripEnabled(false);
    bar->addPermanentWidget(all, 1); // so that a menu's tip does not hide the controls
    connect(bar, &QStatusBar::messageChanged, this, [this](const QString& tip) {
        m_tip = tip;
        show();
    });
    m_fade.setSingleShot(true);
    m_fade.setInterval(staysFor);
    connect(&m_fade, &QTimer::timeout, this, [this] { say({}, Message::Done); });
    connect(&m_themes, &ui::ThemeManager::changed, this, &StatusLine::dress);
    dress();
}

void StatusLine::addControls(QWidget* controls)
{
    m_controls = controls;
    QSizePolicy policy = controls->sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    controls->setSizePolicy(policy);
    m_row->insertWidget(0, controls);
}

void StatusLine::setControlsWithheld(bool withheld)
{
    m_controls->setHidden(withheld);
    show();
}

void StatusLine::dress()
{
    const ui::Theme& theme = m_themes.theme();
    for (ui::ElidedLabel* label : {m_message, m_summary, m_failures, m_refusals})
        label->setFont(theme.font(ui::FontRole::Small));
    paintWith(m_summary, theme.color(ui::ColorRole::TextFaint));
    paintWith(m_message, theme.color(m_kind == Message::Done ? ui::ColorRole::Text : ui::ColorRole::Fault));
    paintWith(m_failures, theme.color(ui::ColorRole::Fault));
    paintWith(m_refusals, theme.color(ui::ColorRole::Fault));
}

void StatusLine::say(const QString& words, Message kind)
{
    m_kind = kind;
    m_said = words.section(u'\n', 0, 0); // More lines would make the status bar grow.
    dress();
    show();
    Q_EMIT messageChanged(m_said, kind == Message::Problem);
    if (words.isEmpty()) {
        m_fade.stop();
        QCoreApplication::instance()->removeEventFilter(this);
    } else {
        m_fade.start();
        QCoreApplication::instance()->installEventFilter(this);
    }
}

// A window gets each input before its widgets and shortcuts do, so what they say in reply stays.
bool StatusLine::eventFilter(QObject* watched, QEvent* event)
{
    const QEvent::Type type = event->type();
    if (watched->isWindowType() && (type == QEvent::ShortcutOverride || type == QEvent::KeyPress || type == QEvent::MouseButtonPress))
        say({}, Message::Done);
    return false;
}

QString StatusLine::said() const
{
    return m_message->text();
}

void StatusLine::setWaiting(const QString& words)
{
    m_waiting = words;
    show();
}

void StatusLine::show()
{
    m_message->setWords(!m_tip.isEmpty() ? m_tip : m_said.isEmpty() ? m_waiting : m_said);
    m_summary->setVisible(m_message->text().isEmpty() && !(m_controls && m_controls->isHidden()));
    m_message->setVisible(!m_message->text().isEmpty());
}

void StatusLine::setFailures(const std::vector<ui::faults::Failure>& failures)
{
    std::vector<raft::NodeId> nodes;
    QStringList reasons;
    for (const ui::faults::Failure& failure : failures) {
        nodes.push_back(failure.node);
        reasons << failure.words;
    }
    m_failures->setVisible(!failures.empty());
    m_failures->setWords(failures.empty() ? QString() : tr("Failed: %1", "nodes").arg(ui::text::nodesInShort(nodes)));
    m_failures->setToolTip(reasons.join(QLatin1Char('\n')));
    m_failures->setAccessibleDescription(m_failures->toolTip());
}

void StatusLine::setSummary(const QString& words, const QString& timings)
{
    m_summary->setWords(words);
    m_summary->setToolTip(QString(words + u'\n' + timings).trimmed());
}

void StatusLine::setRefusals(const raft::cluster::Refusals& refusals)
{
    if (refusals == m_shown)
        return;
    m_shown = refusals;
    retranslate();
}

void StatusLine::retranslate()
{
    m_refusals->setVisible(m_shown.total() > 0);
    m_refusals->setText(tr("%n packets rejected", nullptr, static_cast<int>(m_shown.total())));
    QStringList causes{tr("These packets arrived but are not valid for this cluster:")};
    causes << refusalLines(m_shown);
    m_refusals->setToolTip(causes.join(QLatin1Char('\n')));
    m_refusals->setAccessibleDescription(m_refusals->toolTip());
}

} // namespace app
