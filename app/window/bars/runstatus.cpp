// SPDX-License-Identifier: MIT
#include "app/window/bars/runstatus.h"

#include "app/window/bars/commitbutton.h"
#include "app/window/bars/verdict.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QLabel>
#include <QMouseEvent>
#include <QVBoxLayout>

namespace app {

using ui::ColorRole;

RunStatus::RunStatus(const ui::Session& session, ui::ThemeManager& themes, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_themes(themes)
    , m_commit(new CommitButton(themes, this))
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(4);
    row->addWidget(m_commit);
    for (Figure* figure : {&m_term, &m_committed, &m_safety}) {
        *figure = {new QWidget(this), new QLabel(this), new QLabel(this)};
        auto* column = new QVBoxLayout(figure->box);
        column->setContentsMargins(6, 0, 6, 0);
        column->setSpacing(0);
        for (QLabel* label : {figure->caption, figure->value}) {
            label->setAlignment(Qt::AlignCenter);
            column->addWidget(label);
        }
        row->addWidget(figure->box);
    }
    connect(m_commit, &CommitButton::clicked, this, [this] { Q_EMIT whyWanted(Topic::Committing); });
    for (const auto signal : {&ui::Session::opened, &ui::Session::refreshed, &ui::Session::transportChanged,
                              &ui::Session::viewpointChanged})
        connect(&session, signal, this, &RunStatus::refresh);
    connect(&themes, &ui::ThemeManager::changed, this, &RunStatus::applyTheme);
    applyTheme();
}

void RunStatus::applyTheme()
{
    const ui::Theme& theme = m_themes.theme();
    for (const Figure& figure : {m_term, m_committed, m_safety}) {
        QFont caption = theme.font(ui::FontRole::Section);
        caption.setPixelSize(std::max(9, caption.pixelSize() - 2));
        figure.caption->setFont(caption);
        figure.caption->setStyleSheet(
            QStringLiteral("color: %1").arg(theme.color(ColorRole::TextFaint).name()));
        figure.value->setFont(theme.font(ui::FontRole::Value));
    }
    // A short caption, as in Chinese, leaves it to the number how wide a figure is.
    const QFontMetrics digits(theme.font(ui::FontRole::Value));
    m_term.value->setMinimumWidth(digits.horizontalAdvance(QStringLiteral("44")) + 2);
    m_committed.value->setMinimumWidth(digits.horizontalAdvance(QStringLiteral("444")) + 2);
    refresh();
}

void RunStatus::fold(int parts)
{
    m_committed.box->setVisible(parts < 1);
    m_term.box->setVisible(parts < 2); // It stands on every node too.
    m_commit->setVisible(parts < 3);   // The picture has the crown, and a link to Why.
    layout()->activate();
}

void RunStatus::setWithholdsCommit(bool withholds)
{
    if (std::exchange(m_withholdsCommit, withholds) != withholds)
        refresh();
}

void RunStatus::setFigure(const Figure& figure, const QString& caption, const QString& text,
                          const QColor& color)
{
    figure.caption->setText(caption);
    figure.value->setText(text);
    const QString sheet = QStringLiteral("color: %1").arg(color.name());
    if (figure.value->styleSheet() != sheet)
        figure.value->setStyleSheet(sheet);
    if (const QString name = caption + u' ' + text;
        figure.box->accessibleName() != name) // Each call is an event for screen readers.
        figure.box->setAccessibleName(name);
}

void RunStatus::refresh()
{
    if (window()->isVisible() && !isVisible())
        return;
    const raft::trace::ClusterState& state = m_session.shownState();
    const ui::Theme& theme = m_themes.theme();
    const bool isForeign =
        !m_session.header().knows(raft::trace::Known::Disks); // Then 0 may only mean that it is not known.
    const auto orUnknown = [isForeign](const auto& value) {
        return isForeign && value.isZero() ? QStringLiteral("?") : ui::text::of(value);
    };
    setFigure(m_term, tr("TERM"), orUnknown(state.highestTerm), theme.color(ColorRole::Text));
    setFigure(m_committed, tr("COMMITTED"), orUnknown(state.highestCommit), theme.color(ColorRole::Text));
    const ShownVerdict verdict = state.viewpoint.isEmpty()
        ? verdictOf(m_session)
        : ShownVerdict{.text = QStringLiteral("–"), .hint = ui::scene::aboutCover(state.viewpoint)};
    setFigure(m_safety, tr("SAFETY"), verdict.text, theme.color(verdict.color));
    // Every verdict has the same room, so that none moves the toolbar. A long one gets a smaller type.
    const QFontMetrics large(theme.font(ui::FontRole::Value));
    const QFontMetrics small(theme.font(ui::FontRole::Caption));
    const int room = roomForVerdicts(large, small);
    m_safety.value->setFixedSize(room, large.height());
    m_safety.value->setFont(theme.font(large.horizontalAdvance(verdict.text) < room ? ui::FontRole::Value
                                                                                    : ui::FontRole::Caption));
    m_safety.box->setToolTip(verdict.hint);
    m_safety.box->setCursor(state.violations.empty() ? Qt::ArrowCursor : Qt::PointingHandCursor);
    refreshCommit();
}

void RunStatus::refreshCommit()
{
    const raft::trace::ClusterState& state = m_session.shownState();
    const ui::why::CommitStatus status = m_session.isOpen() && !m_withholdsCommit && state.viewpoint.isEmpty()
        ? ui::why::commitStatusOf(state, m_session.header(), &m_session.index().timeline())
        : ui::why::CommitStatus{.headline = "–", .reason = {}};
    m_commit->setStatus(status);
    m_commit->setEnabled(m_session.isOpen());
    QStringList lines{status.headline, status.reason};
    for (const raft::trace::NodeState& node : state.nodes) {
        if (node.up && node.role == raft::Role::Leader)
            lines << tr("%1 is the leader of term %2.")
                         .arg(ui::text::of(node.id), ui::text::of(node.currentTerm));
    }
    lines.removeAll(QString());
    m_commit->setToolTip((lines << tr("Click to ask why.")).join(u'\n'));
}

void RunStatus::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    refresh();
}

void RunStatus::mouseReleaseEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton && m_safety.box->geometry().contains(event->position().toPoint())
        && !m_session.shownState().violations.empty())
        Q_EMIT whyWanted(Topic::Violation);
}

void RunStatus::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        refresh();
    QWidget::changeEvent(event);
}

} // namespace app
