// SPDX-License-Identifier: MIT
#include "app/window/bars/topbar.h"

#include "app/window/bars/runstatus.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/actions/actionbutton.h"
#include "ui/actions/actionregistry.h"
#include "ui/session/session.h"
#include "ui/theme/icons.h"
#include "ui/theme/keytext.h"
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

namespace app {

namespace command = raft::cluster::command;

namespace {

std::optional<int> valueOfX(const QString& entry)
{
    bool isNumber = false;
    const int value = entry.mid(6).toInt(&isNumber);
    return isNumber && entry.startsWith(QLatin1String("set x ")) ? std::optional(value) : std::nullopt;
}

} // namespace

TopBar::TopBar(ui::Session& session, ui::ThemeManager& themes, ui::ActionRegistry& actions, QWidget* parent)
    : QWidget(parent), m_session(session), m_themes(themes), m_mode(new QLabel(this)), m_line(new QLineEdit(this)),
      m_target(new QComboBox(this)), m_status(new RunStatus(session, themes, this)), m_find(new QToolButton(this))
{
    setObjectName(QStringLiteral("topBar"));
    ui::setKind(m_mode, "goodbadge");
    m_mode->setAlignment(Qt::AlignCenter);
    m_line->setFont(themes.theme().font(ui::FontRole::Mono));
    m_line->setMaximumWidth(360);
    m_line->setMaxLength(4096);
    m_line->setText(QStringLiteral("set x 3"));
    m_target->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_target->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed); // Qt would keep the least width of the first language.
    ui::setKind(m_find, "pill");
    m_find->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);

    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(12, 4, 12, 4);
    layout->setSpacing(6);
    layout->addWidget(m_mode);
    layout->addWidget(m_line, 12); // what is free is the line's first
    layout->addWidget(m_target);
    for (const char* id : {"cluster.append", "cluster.killLeader", "faults.partition", "faults.healAll"})
        layout->addWidget(m_buttons.emplace_back(actions.createButton(QString::fromLatin1(id), this)));
    layout->addStretch(2);
    layout->addWidget(m_status);
    layout->addStretch(1);
    layout->addWidget(m_find);
    auto* commit = m_status->findChild<QAbstractButton*>();
    setTabOrder(m_buttons.back(), commit);
    setTabOrder(commit, m_find);

    connect(m_line, &QLineEdit::returnPressed, this, &TopBar::append);
    connect(m_find, &QToolButton::clicked, &actions, [&actions] { actions.trigger(QStringLiteral("view.palette")); });
    connect(&m_session, &ui::Session::refreshed, this, &TopBar::refresh);
    connect(&m_session, &ui::Session::transportChanged, this, &TopBar::refresh);
    connect(&m_session, &ui::Session::viewpointChanged, this, &TopBar::followViewpoint);
    connect(&m_session, &ui::Session::opened, this, [this] {
        m_mode->clear();
        refreshNodes();
        refresh();
    });
    connect(&m_themes, &ui::ThemeManager::changed, this, &TopBar::dress);
    const auto measure = [this] {
        m_mode->clear();
        refreshMode();
    };
    connect(&m_themes, &ui::ThemeManager::changed, this, measure, Qt::QueuedConnection); // the widgets know their sizes then
    dress();
    retranslate();
}

void TopBar::dress()
{
    const ui::Theme& theme = m_themes.theme();
    m_line->setFont(theme.font(ui::FontRole::Mono));
    m_find->setIcon(ui::themedIcon(QStringLiteral("search"), theme));
    m_line->setMinimumWidth(QFontMetrics(m_line->font()).horizontalAdvance(QStringLiteral("set x 99")) + static_cast<int>(theme.scaled(26)));
    refresh();
}

void TopBar::retranslate()
{
    m_mode->clear();
    m_line->setPlaceholderText(tr("set x 3"));
    m_line->setAccessibleName(tr("Entry to append"));
    m_target->setAccessibleName(tr("Target node"));
    m_target->setToolTip(tr("The node that receives the request. A follower forwards it to the leader."));
    m_find->setText(tr("Find action"));
    m_find->setToolTip(tr("Find any action by name (%1)").arg(ui::keyText(Qt::CTRL | Qt::Key_K)));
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
        m_target->addItem(tr("to %1").arg(ui::text::of(node.id)), QString(ui::text::id(node.id)));
    m_target->setCurrentIndex(std::max(0, m_target->findData(chosen)));
}

// A request to another node would not be seen. The questions of Ask me come and go too often to choose the target.
void TopBar::followViewpoint()
{
    const bool isPeeking = m_session.hasChosenViewpoint() && m_session.viewpoint().isEmpty();
    if (!isPeeking && !m_session.hasStops())
        m_target->setCurrentIndex(std::max(0, m_target->findData(QString(ui::text::id(m_session.viewpoint())))));
}

void TopBar::refresh()
{
    const raft::trace::ClusterState& state = m_session.state();
    if (m_target->count() != static_cast<int>(state.nodes.size()) + 1)
        refreshNodes();
    const QString noAppend = m_session.unsupported(command::AppendCommand{});
    m_line->setEnabled(noAppend.isEmpty());
    m_target->setEnabled(noAppend.isEmpty());
    m_line->setToolTip(noAppend.isEmpty() ? tr("Type a command and press Return to append it. Examples: set x 3, get x, del x, cas x 3 4.") : noAppend);
    skipRequestedValues();
    refreshMode();
}

void TopBar::setExerciseCommands(QWidget* commands, bool allowsAppend)
{
    if (m_exerciseCommands)
        m_exerciseCommands->setVisible(m_exerciseCommands == commands);
    m_exerciseCommands = commands;
    m_allowsAppend = !commands || allowsAppend;
    if (commands && layout()->indexOf(commands) < 0)
        static_cast<QBoxLayout*>(layout())->insertWidget(layout()->indexOf(m_buttons.back()) + 1, commands);
    if (commands)
        commands->show();
    fit();
}

void TopBar::suggestEntry(const QString& entry, bool isFixed)
{
    m_isEntryFixed = isFixed;
    if (!entry.isEmpty())
        m_line->setText(entry);
}

void TopBar::setStatusShown(bool shown)
{
    m_status->setVisible(shown);
    fit();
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
    const bool isNow = (m_session.isWaiting() || m_session.isPlanned() || m_session.isRunning()) && m_session.isAtLiveEdge(); // at a caption, or in a move
    const bool past = m_session.hasCluster() && !m_session.isFollowing() && !isNow;
    const bool lab = m_session.isLab();
    const bool isForeign = !m_session.header().knows(raft::trace::Known::Inputs);
    const QString seed = QString::number(m_session.header().seed);
    const auto& origin = m_session.header().origin;
    const bool fromLive = lab && origin && origin->mode == raft::trace::Mode::Live;
    const QString kind = nothing     ? (m_awaitsProgram ? tr("Starting…") : tr("No cluster"))
                         : recording ? (m_session.header().sources.empty() ? tr("Recording") : tr("Imported log"))
                         : isForeign && !lab ? tr("External")
                         : fromLive  ? tr("◆ Lab · fork")
                         : lab       ? tr("◆ Lab · seed %1").arg(seed)
                                     : tr("● Live UDP");
    const QString mode = past ? tr("Rewound") : kind;
    m_mode->setToolTip(nothing     ? (m_awaitsProgram ? tr("Your program is being built or started.") : tr("Start a cluster, play a lesson or open a recording."))
                       : isForeign && lab ? tr("Your Raft runs in the Lab, in virtual time from seed %1. Only what it reveals is shown.").arg(seed)
                       : isForeign ? tr("This run belongs to another program. Only what it revealed is shown.")
                       : recording ? tr("A recording cannot be changed. Fork it to continue the run in the Lab.")
                       : fromLive  ? tr("The Lab uses virtual time and simulated disks. This run was forked from a live cluster.")
                       : lab       ? tr("The Lab uses virtual time and simulated disks. Seed %1 reproduces this run.").arg(seed)
                                   : tr("A live cluster uses real UDP sockets, real disks and the system clock."));
    if (m_mode->text() == mode)
        return;
    ui::setKind(m_mode, nothing || recording || (isForeign && !lab) ? "badge" : lab ? "labbadge" : past ? "badge" : "goodbadge");
    // Rewinding and forking must not move the buttons.
    m_mode->setMinimumWidth(0);
    int widest = 0;
    for (const QString& words : {kind, tr("● Live UDP"), tr("◆ Lab · fork"), tr("Rewound"), mode}) {
        m_mode->setText(words);
        widest = std::max(widest, m_mode->sizeHint().width());
    }
    m_mode->setMinimumWidth(widest);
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
    if (isGiven)
        suggestAfter(entry);
}

// "set x 3" becomes "set x 4", so that pressing A again shows something new.
void TopBar::suggestAfter(const QString& requested)
{
    const auto used = valueOfX(requested), suggested = valueOfX(m_line->text());
    if (!m_isEntryFixed && used && suggested && *suggested <= *used)
        m_line->setText(QStringLiteral("set x %1").arg(*used + 1LL));
}

// In a run that was opened again, a suggestion that is already in the log would look like a retry.
void TopBar::skipRequestedValues()
{
    const raft::trace::ClientView* user = m_session.state().client(command::AppendCommand().client);
    if (!user || m_line->isModified() || m_line->hasFocus())
        return;
    for (const raft::trace::ClientRequestView& each : user->history) {
        if (each.request.entries.size() == 1)
            suggestAfter(QString::fromStdString(each.request.entries.front()));
    }
}

QSize TopBar::minimumSizeHint() const
{
    return {static_cast<int>(m_themes.theme().scaled(440)), QWidget::minimumSizeHint().height()};
}

bool TopBar::event(QEvent* event)
{
    const bool hasGrown = event->type() == QEvent::LayoutRequest && layout()->minimumSize().width() > width() && m_level < mostFolded;
    if (event->type() == QEvent::Resize || hasGrown)
        fit();
    return QWidget::event(event);
}

// Gives up words where there is no room for them, the least needed first.
void TopBar::fit()
{
    if (m_isFitting) // Showing a widget can resize the bar. Hiding it from in there would leave it half shown.
        return;
    const QScopedValueRollback fitting(m_isFitting, true);
    for (int level = 0; level <= mostFolded; ++level) {
        fold(m_level = level);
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
        m_buttons[i]->setIconOnly(level >= 8 || (level == 7 && i >= 2));
    }
    m_status->fold(level < 3 ? 0 : level < 4 ? 1 : level < 11 ? 2 : RunStatus::mostFolded);
    m_find->setVisible(level < 5);   // its key and the menu remain
    m_target->setVisible(level < 6 && m_allowsAppend); // a node's own menu appends at that node
    m_line->setVisible(m_allowsAppend);
    m_buttons[0]->setVisible(m_allowsAppend);
    m_buttons[1]->setVisible(!m_exerciseCommands);
    m_buttons[2]->setVisible(level < 10 && !m_exerciseCommands);
    m_buttons[3]->setVisible(level < 9 && !m_exerciseCommands);
}

void TopBar::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace app
