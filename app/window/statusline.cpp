// SPDX-License-Identifier: MIT
#include "app/window/statusline.h"

#include "app/support/refusaltext.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/theme/thememanager.h"

#include <QPainter>
#include <QStatusBar>
#include <QTextLayout>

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

void ElidedLabel::setWords(const QString& words)
{
    if (text() == words)
        return;
    setText(words);
    setToolTip(words);
}

void ElidedLabel::setLines(int lines)
{
    m_lines = lines;
    updateGeometry();
}

QSize ElidedLabel::sizeHint() const
{
    return {QLabel::sizeHint().width(), minimumSizeHint().height()};
}

QSize ElidedLabel::minimumSizeHint() const
{
    const int wide = text().isEmpty() ? 0 : fontMetrics().horizontalAdvance(QStringLiteral("mmmm"));
    return {wide, QLabel::minimumSizeHint().height() + (m_lines - 1) * fontMetrics().lineSpacing()};
}

void ElidedLabel::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setPen(palette().color(QPalette::WindowText));
    QRect room = contentsRect();
    QString words = text();
    for (int line = 1; line < m_lines; ++line) { // as many whole words as have room; what is left goes on below
        QTextLayout layout(words, font());
        layout.beginLayout();
        QTextLine first = layout.createLine();
        first.setLineWidth(room.width());
        layout.endLayout();
        if (!first.isValid())
            return;
        const int pitch = fontMetrics().lineSpacing();
        painter.drawText(QRect(room.left(), room.top(), room.width(), pitch), static_cast<int>(Qt::AlignVCenter | Qt::AlignLeading), words.left(first.textLength()).trimmed());
        words.remove(0, first.textLength());
        room.setTop(room.top() + pitch);
    }
    painter.drawText(room, static_cast<int>(Qt::AlignVCenter | Qt::AlignLeading), fontMetrics().elidedText(words, Qt::ElideRight, room.width()));
}

StatusLine::StatusLine(QStatusBar* bar, ui::ThemeManager& themes, QObject* parent)
    : QObject(parent), m_themes(themes), m_message(new ElidedLabel(bar)), m_failures(new ElidedLabel(bar)), m_refusals(new ElidedLabel(bar)), m_rulesOff(new ElidedLabel(bar)),
      m_timings(new ElidedLabel(bar))
{
    for (ElidedLabel* label : {m_message, m_failures, m_refusals, m_rulesOff, m_timings})
        label->setTextFormat(Qt::PlainText);
    bar->setSizeGripEnabled(false);
    bar->addWidget(m_message, 1);
    bar->addPermanentWidget(m_failures);
    bar->addPermanentWidget(m_refusals);
    bar->addPermanentWidget(m_rulesOff);
    bar->addPermanentWidget(m_timings);
    m_failures->hide();
    m_refusals->hide();
    m_rulesOff->hide();
    m_fade.setSingleShot(true);
    m_fade.setInterval(staysFor);
    connect(&m_fade, &QTimer::timeout, this, [this] { say({}, Message::Done); });
    connect(&m_themes, &ui::ThemeManager::changed, this, &StatusLine::dress);
    dress();
}

void StatusLine::dress()
{
    const ui::Theme& theme = m_themes.theme();
    paintWith(m_message, theme.color(m_kind == Message::Done ? ui::ColorRole::TextMuted : ui::ColorRole::Fault));
    paintWith(m_failures, theme.color(ui::ColorRole::Fault));
    paintWith(m_refusals, theme.color(ui::ColorRole::Fault));
    paintWith(m_rulesOff, theme.color(ui::ColorRole::Fault));
}

void StatusLine::say(const QString& words, Message kind)
{
    m_kind = kind;
    m_said = words.section(u'\n', 0, 0); // More lines would make the status bar grow.
    dress();
    show();
    if (words.isEmpty())
        m_fade.stop();
    else
        m_fade.start();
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
    m_message->setWords(m_said.isEmpty() ? m_waiting : m_said);
    m_rulesOff->setVisible(!m_rulesOff->text().isEmpty() && m_said.isEmpty()); // the picture has it too, and a message needs the room
}

void StatusLine::setRulesOff(const QString& words)
{
    m_rulesOff->setWords(words);
    show();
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

void StatusLine::setTimings(const QString& words)
{
    m_timings->setWords(words);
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

#include "moc_statusline.cpp"
