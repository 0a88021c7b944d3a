// SPDX-License-Identifier: MIT
#include "app/window/layout/stage.h"

#include "app/window/common/actionbuilder.h"
#include "app/window/document/comparison.h"
#include "ui/actions/actionregistry.h"
#include "ui/logs/logsview.h"
#include "ui/session/session.h"
#include "ui/spacetime/spacetimepanel.h"
#include "ui/votes/votesview.h"

#include <QBoxLayout>
#include <QCoreApplication>
#include <QFocusEvent>
#include <QSettings>
#include <QTabBar>

#include <algorithm>
#include <array>
#include <utility>

namespace app {

namespace {

struct StageView {
    Stage::View view;
    const char* name;
    const char* panel;
    Qt::Key key;
    const char* title;
    const char* description;
};

constexpr std::array stageViews{
    StageView{Stage::View::Cluster, "cluster", "", Qt::Key_4, QT_TRANSLATE_NOOP("app::actions", "Cluster"),
              QT_TRANSLATE_NOOP("app::actions", "Shows the cluster in the middle of the window.")},
    StageView{Stage::View::Logs, "logs", "logs", Qt::Key_5, QT_TRANSLATE_NOOP("app::actions", "Logs"),
              QT_TRANSLATE_NOOP("app::actions", "Shows the logs in the middle of the window.")},
    StageView{Stage::View::Votes, "votes", "votes", Qt::Key_6, QT_TRANSLATE_NOOP("app::actions", "Votes"),
              QT_TRANSLATE_NOOP("app::actions", "Shows the votes in the middle of the window.")},
    StageView{Stage::View::Messages, "messages", "spacetime", Qt::Key_7,
              QT_TRANSLATE_NOOP("app::actions", "Messages"),
              QT_TRANSLATE_NOOP("app::actions", "Shows the messages in the middle of the window.")},
    StageView{Stage::View::Charts, "charts", "charts", Qt::Key_8, QT_TRANSLATE_NOOP("app::actions", "Charts"),
              QT_TRANSLATE_NOOP("app::actions", "Shows the charts in the middle of the window.")},
};

bool hasPanel(Stage::View view)
{
    return view == Stage::View::Logs || view == Stage::View::Votes;
}

} // namespace

// It passes the keyboard's focus on to its view, and keeps it while See as covers that view.
class Stage::Room : public QWidget {
public:
    explicit Room(Stage& stage) : QWidget(stage.parentWidget()), m_stage(stage)
    {
        setObjectName(QStringLiteral("stageRoom"));
        (new QVBoxLayout(this))->setContentsMargins(0, 0, 0, 0);
        hide();
    }

    [[nodiscard]] bool isCovered() const
    {
        return m_stage.showsWholeRun() && !m_stage.m_session.viewpoint().isEmpty();
    }

    void passFocusOn(Qt::FocusReason reason)
    {
        const QList<QWidget*> parts = findChildren<QWidget*>();
        const auto first = std::ranges::find_if(parts, [](const QWidget* part) {
            return part->isVisible() && part->isEnabled() && (part->focusPolicy() & Qt::TabFocus) != 0;
        });
        if (first != parts.end() && !isCovered())
            (*first)->setFocus(reason);
    }

protected:
    void focusInEvent(QFocusEvent* event) override { passFocusOn(event->reason()); }

private:
    const Stage& m_stage;
};

Stage::Stage(const ui::Session& session, ui::ActionRegistry& actions, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_actions(actions)
    , m_tabs(new QTabBar(this))
    , m_tools(new QWidget(this))
    , m_room(new Room(*this))
{
    m_tabs->setObjectName(QStringLiteral("stageTabs"));
    m_tabs->setExpanding(false);
    m_tabs->setElideMode(Qt::ElideNone);
    m_tabs->setFocusPolicy(Qt::NoFocus); // Each tab has a key.
    for (std::size_t tab = 0; tab < stageViews.size(); ++tab)
        m_tabs->addTab({});
    (new QHBoxLayout(m_tools))->setContentsMargins(0, 0, 0, 0);
    // The buttons must not make the window wider.
    m_tools->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(0);
    row->addWidget(m_tabs, 0, Qt::AlignTop);
    row->addWidget(m_tools, 1);
}

void Stage::setUp(const Views& views, const Comparison& comparison)
{
    m_views = views;
    m_comparison = &comparison;
    for (const View view : {View::Messages, View::Charts}) {
        m_room->layout()->addWidget(widgetOf(view));
        widgetOf(view)->hide();
    }
    declareActions();
    retranslate();
    connect(m_tabs, &QTabBar::currentChanged, this, [this](int tab) {
        m_actions.trigger(actionOf(static_cast<View>(tab)));
        follow(); // The action may have been refused.
    });
    connect(&comparison, &Comparison::changed, this, &Stage::follow);
    connect(&m_session, &ui::Session::viewpointChanged, this, &Stage::followViewpoint);
}

void Stage::declareActions()
{
    const ActionMenu menu(m_actions, "view/stage", QT_TRANSLATE_NOOP("app::actions", "Stage"));
    for (const StageView& each : stageViews) {
        QList<QKeySequence> keys{Qt::ALT | each.key};
        if (each.view == View::Messages)
            keys << QKeySequence(Qt::CTRL | Qt::Key_T);
        menu.action(actionOf(each.view))
            .words(each.title, each.description)
            .keys(keys)
            .checkedIf([this, view = each.view] { return m_shown == view; })
            .unless([this] {
                return m_comparison->isOn() ? std::optional(QCoreApplication::translate(
                                                  "app::actions", "Close the comparison first."))
                                            : std::nullopt;
            })
            .does([this, view = each.view] {
                choose(view);
                middle().setFocus();
            });
    }
}

void Stage::retranslate()
{
    m_tabs->setAccessibleName(QCoreApplication::translate("app::actions", "Stage"));
    for (const StageView& each : stageViews) {
        const int tab = std::to_underlying(each.view);
        m_tabs->setTabText(tab, QCoreApplication::translate("app::actions", each.title));
        m_tabs->setTabToolTip(tab, m_actions.shortcutText(actionOf(each.view)));
    }
}

void Stage::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

// Between two columns of panels, the buttons of Messages need a line of their own.
void Stage::resizeEvent(QResizeEvent* event)
{
    constexpr int widthOfButtons = 28; // in heights of a line of text
    const bool isNarrow = width() < m_tabs->sizeHint().width() + widthOfButtons * fontMetrics().height();
    qobject_cast<QBoxLayout*>(layout())->setDirection(isNarrow ? QBoxLayout::TopToBottom
                                                               : QBoxLayout::LeftToRight);
    QWidget::resizeEvent(event);
}

QString Stage::nameOf(View view)
{
    return QString::fromLatin1(stageViews.at(std::to_underlying(view)).name);
}

Stage::View Stage::named(const QString& name)
{
    const auto* found = std::ranges::find_if(
        stageViews, [&name](const StageView& each) { return name == QLatin1String(each.name); });
    return found != stageViews.end() ? found->view : View::Cluster;
}

QString Stage::actionOf(View view)
{
    return QStringLiteral("view.stage.") + nameOf(view);
}

Stage::View Stage::ofFormerPanels(const std::vector<std::string>& panels)
{
    for (const View view : {View::Messages, View::Charts}) {
        if (std::ranges::contains(panels, stageViews.at(std::to_underlying(view)).panel))
            return view;
    }
    return View::Cluster;
}

void Stage::takeKeysOfFormerPanels(QSettings& settings)
{
    for (const View view : {View::Messages, View::Charts}) {
        const StageView& about = stageViews.at(std::to_underlying(view));
        const QString former = QStringLiteral("shortcuts/view.dock.") + QLatin1String(about.panel);
        if (const QString keys = settings.value(former).toString(); !keys.isEmpty()) {
            settings.setValue(QStringLiteral("shortcuts/") + actionOf(view),
                              QKeySequence::listToString({Qt::ALT | about.key, QKeySequence(keys)}));
        }
    }
}

Stage::View Stage::chosen() const
{
    return m_wanted ? m_chosenInLesson.value_or(*m_wanted) : m_own.at(std::to_underlying(m_workspace));
}

bool Stage::holds(const QString& panel) const
{
    return hasPanel(m_shown) && panel == QLatin1String(stageViews.at(std::to_underlying(m_shown)).panel);
}

bool Stage::showsWholeRun() const
{
    return m_shown == View::Messages || m_shown == View::Charts;
}

QWidget& Stage::room() const
{
    return *m_room;
}

QWidget& Stage::middle() const
{
    return m_shown == View::Cluster ? *m_views.picture : room();
}

void Stage::choose(View view)
{
    if (m_wanted)
        m_chosenInLesson = view;
    else
        m_own.at(std::to_underlying(m_workspace)) = view;
    follow();
}

void Stage::setWorkspace(Workspace workspace)
{
    m_workspace = workspace;
    follow();
}

void Stage::setWanted(std::optional<View> view)
{
    m_wanted = view;
    m_chosenInLesson.reset();
    follow();
}

void Stage::follow()
{
    const View view = m_comparison->isOn() ? View::Cluster : chosen();
    const QSignalBlocker blocker(m_tabs);
    m_tabs->setCurrentIndex(std::to_underlying(view));
    if (view == m_shown)
        return;
    const QWidget* focus = window()->focusWidget();
    const bool losesFocus = focus == nullptr || middle().isAncestorOf(focus) || isAncestorOf(focus)
        || widgetOf(view)->isAncestorOf(focus);
    if (losesFocus) // Qt would pass it on to some text field.
        window()->setFocus();
    moveViews(std::exchange(m_shown, view), view);
    if (losesFocus)
        middle().setFocus();
    followViewpoint();
    m_actions.refresh();
    Q_EMIT changed();
}

QWidget* Stage::widgetOf(View view) const
{
    const std::array<QWidget*, stageViews.size()> widgets{m_views.picture, m_views.logs, m_views.votes,
                                                          m_views.messages, m_views.charts};
    return widgets.at(std::to_underlying(view));
}

void Stage::moveViews(View from, View to)
{
    Q_ASSERT(hasPanel(from) == (m_home != nullptr));
    if (from == View::Messages)
        m_views.messages->lendBar(nullptr);
    if (hasPanel(from)) {
        auto* panel = qobject_cast<QBoxLayout*>(std::exchange(m_home, nullptr)->layout());
        panel->insertWidget(0, widgetOf(from), 1);
    }
    widgetOf(from)->setVisible(hasPanel(from));
    m_views.logs->setMagnified(to == View::Logs);
    m_views.votes->setMagnified(to == View::Votes);
    // Focus that is given to the hidden picture goes to the view on the stage.
    m_views.picture->setFocusProxy(to == View::Cluster ? nullptr : m_room);
    if (hasPanel(to)) {
        m_home = widgetOf(to)->parentWidget();
        m_room->layout()->addWidget(widgetOf(to));
    }
    if (to == View::Messages)
        m_views.messages->lendBar(qobject_cast<QBoxLayout*>(m_tools->layout()));
    m_room->setHidden(to == View::Cluster);
    widgetOf(to)->show();
}

// The buttons of Messages tell of the whole cluster too, but lie outside its cover.
void Stage::followViewpoint()
{
    const QWidget* focus = window()->focusWidget();
    if (m_room->isCovered() && (m_room->isAncestorOf(focus) || isAncestorOf(focus)))
        m_room->setFocus();
    else if (focus == m_room) // The view can take the keys again, once its cover has heard of the change too.
        QMetaObject::invokeMethod(
            this,
            [this] {
                if (m_room->hasFocus())
                    m_room->passFocusOn(Qt::OtherFocusReason);
            },
            Qt::QueuedConnection);
    m_tools->setVisible(!m_room->isCovered());
}

} // namespace app
