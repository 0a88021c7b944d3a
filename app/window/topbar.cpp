// SPDX-License-Identifier: MIT
#include "app/window/topbar.h"

#include "app/window/commitbutton.h"
#include "app/window/verdict.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/actions/actionbutton.h"
#include "ui/actions/actionregistry.h"
#include "ui/session/session.h"
#include "ui/theme/icons.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QComboBox>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMouseEvent>
#include <QScopedValueRollback>
#include <QToolButton>
#include <QVBoxLayout>

namespace app {

namespace command = raft::cluster::command;
using ui::ColorRole;

TopBar::TopBar(ui::Session& session, ui::ThemeManager& themes, ui::ActionRegistry& actions, QWidget* parent)
    : QWidget(parent), m_session(session), m_themes(themes), m_mode(new QLabel(this)), m_line(new QLineEdit(this)),
      m_target(new QComboBox(this)), m_commit(new CommitButton(themes, this)), m_find(new QToolButton(this))
{
    setObjectName(QStringLiteral("topBar"));
    ui::setKind(m_mode, "goodbadge");
    m_line->setFont(themes.theme().font(ui::FontRole::Mono));
    m_line->setMaximumWidth(360);
    m_line->setMaxLength(4096);
    m_line->setText(QStringLiteral("set x 3"));
    m_target->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    ui::setKind(m_find, "pill");
    m_find->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);

    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(8, 2, 8, 2);
    layout->setSpacing(8);
    layout->addWidget(m_mode);
    layout->addWidget(m_line, 12); // what is free is the line's first
    layout->addWidget(m_target);
    for (const char* id : {"cluster.append", "cluster.killLeader", "faults.partition", "faults.healAll"})
        layout->addWidget(m_buttons.emplace_back(actions.createButton(QString::fromLatin1(id), this)));
    layout->addStretch(2);
    layout->addWidget(m_commit);
    for (Figure* figure : {&m_term, &m_committed, &m_safety, &m_otherSafety}) {
        *figure = makeFigure();
        layout->addWidget(figure->box);
    }
    m_otherSafety.box->hide();
    layout->addStretch(1);
    layout->addWidget(m_find);
    setTabOrder(m_buttons.back(), m_commit);
    setTabOrder(m_commit, m_find);

    connect(m_commit, &CommitButton::clicked, this, &TopBar::whyWanted);
    connect(m_line, &QLineEdit::returnPressed, this, &TopBar::append);
    connect(m_find, &QToolButton::clicked, &actions, [&actions] { actions.trigger(QStringLiteral("view.palette")); });
    connect(&m_session, &ui::Session::refreshed, this, &TopBar::refresh);
    connect(&m_session, &ui::Session::transportChanged, this, &TopBar::refresh);
    connect(&m_session, &ui::Session::opened, this, [this] {
        refreshNodes();
        refresh();
    });
    connect(&m_themes, &ui::ThemeManager::changed, this, &TopBar::dress);
    connect(&m_themes, &ui::ThemeManager::changed, this, &TopBar::fit, Qt::QueuedConnection); // the widgets know their sizes then
    dress();
    retranslate();
}

TopBar::Figure TopBar::makeFigure()
{
    Figure figure{new QWidget(this), new QLabel(this), new QLabel(this)};
    auto* layout = new QVBoxLayout(figure.box);
    layout->setContentsMargins(6, 0, 6, 0);
    layout->setSpacing(0);
    figure.caption->setAlignment(Qt::AlignCenter);
    figure.value->setAlignment(Qt::AlignCenter);
    layout->addWidget(figure.caption);
    layout->addWidget(figure.value);
    return figure;
}

void TopBar::dress()
{
    const ui::Theme& theme = m_themes.theme();
    m_line->setFont(theme.font(ui::FontRole::Mono));
    m_find->setIcon(ui::themedIcon(QStringLiteral("search"), theme));
    for (const Figure& figure : {m_term, m_committed, m_safety, m_otherSafety}) {
        QFont caption = theme.font(ui::FontRole::Section);
        caption.setPixelSize(std::max(9, caption.pixelSize() - 2));
        figure.caption->setFont(caption);
        figure.caption->setStyleSheet(QStringLiteral("color: %1").arg(theme.color(ColorRole::TextFaint).name()));
        figure.value->setFont(theme.font(ui::FontRole::Value));
    }
    m_line->setMinimumWidth(QFontMetrics(m_line->font()).horizontalAdvance(QStringLiteral("set x 99")) + static_cast<int>(theme.scaled(26)));
    refresh();
}

void TopBar::retranslate()
{
    m_line->setPlaceholderText(tr("set x 3"));
    m_line->setAccessibleName(tr("Entry to append"));
    m_target->setAccessibleName(tr("Target node"));
    m_target->setToolTip(tr("The node that receives the request. A follower forwards it to the leader."));
    m_term.caption->setText(tr("TERM"));
    m_committed.caption->setText(tr("COMMITTED"));
    m_find->setText(tr("Find action"));
    m_find->setToolTip(tr("Find any action by name (Ctrl+K)"));
    refreshNodes();
    refresh();
    fit();
}

void TopBar::refreshNodes()
{
    const QVariant chosen = m_target->currentData();
    m_target->clear();
    m_target->addItem(tr("to any node"), QString());
    for (const raft::trace::NodeState& node : m_session.state().nodes)
        m_target->addItem(tr("to %1").arg(ui::text::of(node.id)), QString(ui::text::of(node.id)));
    m_target->setCurrentIndex(std::max(0, m_target->findData(chosen)));
}

void TopBar::show(const Figure& figure, const QString& text, const QColor& color)
{
    if (figure.value->text() != text)
        figure.value->setText(text);
    const QString sheet = QStringLiteral("color: %1").arg(color.name());
    if (figure.value->styleSheet() != sheet)
        figure.value->setStyleSheet(sheet);
    figure.box->setAccessibleName(figure.caption->text() + QLatin1Char(' ') + text);
}

void TopBar::refresh()
{
    const raft::trace::ClusterState& state = m_session.state();
    const ui::Theme& theme = m_themes.theme();
    if (m_target->count() != static_cast<int>(state.nodes.size()) + 1)
        refreshNodes();
    refreshCommit();
    const bool isForeign = !m_session.header().knows(raft::trace::Known::Disks); // then 0 is not known
    const auto orUnknown = [isForeign](const auto& value) { return isForeign && value.isZero() ? QStringLiteral("?") : ui::text::of(value); };
    show(m_term, orUnknown(state.highestTerm), theme.color(ColorRole::Text));
    show(m_committed, orUnknown(state.highestCommit), theme.color(ColorRole::Text));
    const QString noAppend = m_session.unsupported(command::AppendCommand{});
    m_line->setEnabled(noAppend.isEmpty());
    m_target->setEnabled(noAppend.isEmpty());
    m_line->setToolTip(noAppend.isEmpty() ? tr("Type a command and press Return to append it. Examples: set x 3, get x, del x, cas x 3 4.") : noAppend);
    refreshSafety();
    refreshMode();
    if (layout()->minimumSize().width() > width()) // a figure has grown
        fit();
}

void TopBar::refreshCommit()
{
    const raft::trace::ClusterState& state = m_session.state();
    const ui::why::CommitStatus status = m_session.isOpen() ? ui::why::commitStatusOf(state, m_session.header(), raft::index::commitHistoryOf(m_session.index(), state))
                                                            : ui::why::CommitStatus{.headline = "–", .reason = {}};
    m_commit->setStatus(status);
    m_commit->setEnabled(m_session.isOpen());
    QStringList lines{status.headline, status.reason};
    for (const raft::trace::NodeState& node : state.nodes) {
        if (node.up && node.role == raft::Role::Leader)
            lines << tr("%1 is the leader of term %2.").arg(ui::text::of(node.id), ui::text::of(node.currentTerm));
    }
    lines.removeAll(QString());
    m_commit->setToolTip((lines << tr("Click to ask why.")).join(u'\n'));
}

void TopBar::setOtherSide(const ui::Session& other)
{
    m_other = &other;
    connect(m_other, &ui::Session::refreshed, this, &TopBar::refresh);
}

void TopBar::refreshSafety()
{
    const auto judge = [this](const Figure& figure, const QString& caption, const ui::Session& session) {
        const ShownVerdict verdict = verdictOf(session);
        figure.caption->setText(caption);
        figure.box->setToolTip(verdict.hint);
        show(figure, verdict.text, m_themes.theme().color(verdict.color));
    };
    const bool compares = m_other && m_other->isOpen();
    judge(m_safety, compares ? tr("SAFETY, LEFT") : tr("SAFETY"), m_session);
    if (compares)
        judge(m_otherSafety, tr("SAFETY, RIGHT"), *m_other);
    if (m_otherSafety.box->isHidden() == compares) {
        m_otherSafety.box->setVisible(compares);
        fit();
    }
}

void TopBar::setAwaitsProgram(bool awaits)
{
    if (std::exchange(m_awaitsProgram, awaits) != awaits)
        refreshMode();
}

// What is shown: nothing, a recording, a Lab or a live cluster.
void TopBar::refreshMode()
{
    const bool nothing = !m_session.isOpen();
    const bool recording = !nothing && !m_session.hasCluster();
    const bool isNow = m_session.isWaiting() && m_session.isAtLiveEdge(); // at a caption
    const bool past = m_session.hasCluster() && !m_session.isFollowing() && !isNow;
    const bool lab = m_session.isLab();
    const bool isForeign = !m_session.header().knows(raft::trace::Known::Inputs);
    const QString seed = QString::number(m_session.header().seed);
    const auto& origin = m_session.header().origin;
    const bool fromLive = lab && origin && origin->mode == raft::trace::Mode::Live;
    const QString mode = nothing     ? (m_awaitsProgram ? tr("Starting…") : tr("No cluster"))
                         : recording ? (m_session.header().sources.empty() ? tr("Recording") : tr("Imported log"))
                         : isForeign && !lab ? (past ? tr("External · rewound") : tr("External"))
                         : fromLive  ? (past ? tr("Lab · rewound") : tr("◆ Lab · fork"))
                         : lab       ? (past ? tr("Lab · rewound") : tr("◆ Lab · seed %1").arg(seed))
                                     : (past ? tr("Live UDP · rewound") : tr("● Live UDP"));
    m_mode->setToolTip(nothing     ? (m_awaitsProgram ? tr("Your program is being built or started.") : tr("Start a cluster, play a lesson or open a recording."))
                       : isForeign && lab ? tr("Your Raft runs in the Lab, in virtual time from seed %1. Only what it reveals is shown.").arg(seed)
                       : isForeign ? tr("This run belongs to another program. Only what it revealed is shown.")
                       : recording ? tr("A recording cannot be changed. Fork it to continue the run in the Lab.")
                       : fromLive  ? tr("The Lab uses virtual time and simulated disks. This run was forked from a live cluster.")
                       : lab       ? tr("The Lab uses virtual time and simulated disks. Seed %1 reproduces this run.").arg(seed)
                                   : tr("A live cluster uses real UDP sockets, real disks and the system clock."));
    if (m_mode->text() == mode)
        return;
    m_mode->setText(mode);
    ui::setKind(m_mode, nothing || recording || (isForeign && !lab) ? "badge" : lab ? "labbadge" : past ? "badge" : "goodbadge");
    fit(); // it is wider or narrower now
}

void TopBar::focusAppend()
{
    m_line->setFocus(Qt::ShortcutFocusReason);
    m_line->selectAll();
}

void TopBar::append()
{
    appendAt(raft::NodeId::parse(m_target->currentData().toString().toStdString()).value_or(raft::NodeId()));
}

void TopBar::appendAt(const raft::NodeId& node)
{
    const QString entry = m_line->text().trimmed();
    if (entry.isEmpty()) {
        focusAppend();
        return;
    }
    command::AppendCommand append;
    append.node = node;
    append.entries = {entry.toStdString()};
    m_session.submit(append);
    const bool isGiven = m_session.isFollowing() || m_session.isLab(); // else the person, who was looking back, has thought better of it
    if (isGiven && entry.startsWith(QLatin1String("set x ")))
        suggestNext();
}

// "set x 3" becomes "set x 4", so that pressing A again shows something new.
void TopBar::suggestNext()
{
    bool isNumber = false;
    const int value = m_line->text().mid(6).toInt(&isNumber);
    if (isNumber)
        m_line->setText(QStringLiteral("set x %1").arg(value + 1));
}

QSize TopBar::minimumSizeHint() const
{
    return {static_cast<int>(m_themes.theme().scaled(440)), QWidget::minimumSizeHint().height()};
}

void TopBar::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    fit();
}

// Gives up words where there is no room for them, the least needed first.
void TopBar::fit()
{
    if (m_isFitting) // Showing a widget can resize the bar. Hiding it from in there would leave it half shown.
        return;
    const QScopedValueRollback fitting(m_isFitting, true);
    constexpr int folded = 10;
    for (int level = 0; level <= folded; ++level) {
        fold(level);
        layout()->invalidate();
        if (layout()->minimumSize().width() <= width())
            break;
    }
}

void TopBar::fold(int level)
{
    m_find->setToolButtonStyle(level >= 1 ? Qt::ToolButtonIconOnly : Qt::ToolButtonTextBesideIcon);
    for (std::size_t i = 0; i < m_buttons.size(); ++i) {
        m_buttons[i]->setShortcutVisible(level < 2);
        m_buttons[i]->setIconOnly(level >= 4 || (level == 3 && i >= 2));
    }
    m_committed.box->setVisible(level < 4);
    m_term.box->setVisible(level < 5); // it stands on every node, too
    m_find->setVisible(level < 6);     // its key and the menu remain
    m_target->setVisible(level < 7);   // a node's own menu appends at that node
    m_buttons.back()->setVisible(level < 8);
    m_buttons[2]->setVisible(level < 9);
    m_commit->setVisible(level < 10); // the picture has the crown, and a link to Why
}

void TopBar::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace app

#include "moc_topbar.cpp"
