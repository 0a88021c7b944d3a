// SPDX-License-Identifier: MIT
#include "app/window/bars/modebar.h"

#include "ui/actions/actionregistry.h"
#include "ui/rules/rulesetbox.h"
#include "ui/rules/rulesets.h"
#include "ui/session/session.h"
#include "ui/theme/kind.h"

#include <QCheckBox>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QMainWindow>
#include <QMenuBar>
#include <QPushButton>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace app {

namespace {

constexpr int switchIndent = 12;

QWidget* makeHost(QMainWindow& window)
{
    if (!window.menuBar()->isNativeMenuBar())
        return window.menuBar();
    auto* host = new QWidget(&window);
    auto* row = new QHBoxLayout(host);
    row->setContentsMargins(0, 2, 0, 2);
    row->addStretch(1);
    // QMainWindow::setMenuWidget() would delete the menus. From here on, QMainWindow::menuBar() would make a second bar.
    window.layout()->setMenuBar(host);
    return host;
}

} // namespace

ModeBar::ModeBar(ui::Session& session, ui::ActionRegistry& actions, QMainWindow& window)
    : QWidget(makeHost(window))
    , m_host(*parentWidget())
    , m_course(new QPushButton(this))
    , m_legend(new QToolButton(this))
    , m_elections(new QCheckBox(this))
    , m_caption(new QLabel(tr("Rules"), this))
    , m_rules(new ui::RuleSetBox(this))
{
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 1, 10, 1);
    row->setSpacing(4);
    row->addWidget(m_course);
    m_legend->setDefaultAction(actions.action(QStringLiteral("view.dock.legend")));
    m_legend->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
    m_legend->setFocusPolicy(Qt::TabFocus);
    row->addWidget(m_legend);
    row->addSpacing(switchIndent);
    for (const QString& id : actions.ids().filter(QStringLiteral("view.workspace."))) {
        auto* button = new QToolButton(this);
        button->setDefaultAction(actions.action(id));
        button->setToolButtonStyle(Qt::ToolButtonTextOnly);
        ui::setKind(button, "chip");
        row->addWidget(button);
    }
    row->addSpacing(switchIndent);
    row->addWidget(m_elections);
    connectElections(actions);
    m_rules->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored); // It is as high as the buttons.
    ui::setKind(m_caption, "muted");
    m_caption->setIndent(16);
    row->addWidget(m_caption);
    row->addWidget(m_rules);

    const auto refresh = [this, &session, &actions] {
        const bool areKnown = session.isOpen() && session.header().knows(raft::trace::Known::Rules);
        if (std::exchange(m_knowsRules, areKnown) != areKnown)
            fit();
        m_rules->setEnabled(!actions.reason(actionFor(raft::RuleSet::Figure2)));
        m_rules->setRuleSet(raft::nearestRuleSet(session.state().rules()),
                            !ui::rulesets::inUse(session.state()));
    };
    connect(&session, &ui::Session::opened, this, refresh);
    connect(&session, &ui::Session::refreshed, this, refresh);
    connect(m_rules, &ui::RuleSetBox::chosen, this,
            [&actions](raft::RuleSet set) { actions.trigger(actionFor(set)); });
    connectCourse(actions);
    refresh();
    place();
    m_host.installEventFilter(this);
}

void ModeBar::place()
{
    if (auto* menus = qobject_cast<QMenuBar*>(&m_host))
        menus->setCornerWidget(this); // The menu bar does not notice a new size by itself.
    else if (m_host.layout()->indexOf(this) < 0)
        m_host.layout()->addWidget(this);
}

void ModeBar::connectCourse(ui::ActionRegistry& actions)
{
    const QString id = QStringLiteral("lessons.continue");
    const QAction* course = actions.action(id);
    const QAction* learn = actions.action(QStringLiteral("view.workspace.learn"));
    const auto follow = [this, &actions, id, course, learn] {
        m_isInLearn = learn->isChecked();
        m_offersCourse = course->isEnabled() && m_isInLearn;
        m_course->setText(actions.title(id));
        m_course->setToolTip(course->toolTip());
        fit();
    };
    m_course->setFocusPolicy(Qt::TabFocus);
    m_course->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
    ui::setKind(m_course, "primary");
    m_course->setStyleSheet(
        QStringLiteral("QPushButton { padding-top: 0; padding-bottom: 0; margin-right: 8px; }"));
    connect(course, &QAction::changed, this, follow);
    connect(learn, &QAction::changed, this, follow);
    connect(m_course, &QPushButton::clicked, this, [&actions, id] { actions.trigger(id); });
    follow();
}

// The box shows the state at the playhead, so a click changes it only if the cluster takes the command.
void ModeBar::connectElections(ui::ActionRegistry& actions)
{
    const QString id = QStringLiteral("cluster.electionsByHand");
    const auto follow = [this, &actions, id] {
        const QAction* action = actions.action(id);
        m_elections->setChecked(action->isChecked());
        m_elections->setEnabled(action->isEnabled());
        m_elections->setToolTip(action->toolTip());
        m_elections->setText(actions.title(id));
    };
    m_elections->setObjectName(QStringLiteral("electionsByHand"));
    m_elections->setFocusPolicy(Qt::TabFocus); // After a click, Space still plays and pauses.
    connect(actions.action(id), &QAction::changed, this, follow);
    connect(m_elections, &QCheckBox::clicked, this, [&actions, id, follow] {
        actions.trigger(id);
        follow();
    });
    follow();
}

QString ModeBar::actionFor(raft::RuleSet set)
{
    return QStringLiteral("cluster.rules.") + QString::fromUtf8(raft::toString(set));
}

void ModeBar::setWithheld(bool withheld)
{
    if (std::exchange(m_isWithheld, withheld) != withheld)
        fit();
}

void ModeBar::setLessonLeads(bool leads)
{
    if (std::exchange(m_lessonLeads, leads) != leads)
        fit();
}

void ModeBar::fit()
{
    constexpr int padding = 22; // of a menu's title
    int room = m_host.width() - layout()->contentsMargins().right() - 2 * switchIndent;
    for (const QAction* menu : m_host.actions())
        room -= m_host.fontMetrics().size(Qt::TextShowMnemonic, menu->text()).width() + padding;
    const auto fits = [&](const QWidget* widget) {
        return (room -= widget->sizeHint().width() + layout()->spacing()) >= 0;
    };
    // The caption gives way first, then the legend and the rule set, which the menus have too.
    QList<QToolButton*> workspaces = findChildren<QToolButton*>(Qt::FindDirectChildrenOnly);
    workspaces.removeOne(m_legend);
    setVisible(std::ranges::all_of(workspaces, fits) && !m_isWithheld);
    const bool offersRules = m_knowsRules && !m_lessonLeads;
    m_elections->setVisible(offersRules && fits(m_elections));
    m_course->setVisible(m_offersCourse && fits(m_course));
    m_rules->setVisible(offersRules && fits(m_rules));
    m_legend->setVisible(m_isInLearn && fits(m_legend));
    m_caption->setVisible(offersRules && fits(m_caption));
    if (!isHidden() && width() != sizeHint().width())
        place();
}

bool ModeBar::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        m_caption->setText(tr("Rules"));
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest)
        fit();
    return QWidget::eventFilter(watched, event);
}

} // namespace app
