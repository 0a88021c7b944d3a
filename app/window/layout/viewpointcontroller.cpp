// SPDX-License-Identifier: MIT
#include "app/window/layout/viewpointcontroller.h"

#include "app/window/common/actionbuilder.h"
#include "app/window/common/tr.h"
#include "app/window/document/comparison.h"
#include "app/window/layout/panels.h"
#include "app/window/layout/stage.h"
#include "ui/actions/actionregistry.h"
#include "ui/actions/commandpalette.h"
#include "ui/faults/linkmatrix.h"
#include "ui/session/session.h"
#include "ui/theme/kind.h"

#include <QApplication>
#include <QDockWidget>
#include <QKeyEvent>
#include <QLabel>

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace app {

namespace {

constexpr const char* truthAction = "view.truth";

// Lies on a widget, so that no layout changes when it comes or goes.
class ViewpointCover : public QLabel {
public:
    ViewpointCover(const ui::Session& session, QWidget& covered)
        : QLabel(covered.parentWidget())
        , m_session(session)
        , m_covered(covered)
    {
        setObjectName(QStringLiteral("viewpointCover"));
        setAlignment(Qt::AlignCenter);
        setWordWrap(true);
        ui::setKind(this, "cover");
        hide();
        covered.installEventFilter(this);
        connect(&session, &ui::Session::viewpointChanged, this, &ViewpointCover::follow);
    }

protected:
    bool eventFilter(QObject* /*watched*/, QEvent* event) override
    {
        using enum QEvent::Type;
        if (const QEvent::Type type = event->type(); type == Move || type == Resize || type == ShowToParent
            || type == HideToParent || type == LanguageChange)
            follow();
        return false;
    }

private:
    void follow()
    {
        const raft::NodeId node = m_session.viewpoint();
        m_covered.setEnabled(node.isEmpty()); // The keyboard must not reach it either.
        setText(node.isEmpty() ? QString() : QString(ui::scene::aboutCover(node)));
        setGeometry(m_covered.geometry());
        setVisible(!node.isEmpty() && !m_covered.isHidden());
        raise();
    }

    const ui::Session& m_session;
    QWidget& m_covered;
};

} // namespace

ViewpointController::ViewpointController(const WindowContext& context, QObject* parent)
    : QObject(parent)
    , m_context(context)
{
    ui::Session& session = context.session;
    for (const Panels::Panel& panel : context.panels.all()) {
        // These show the node alone, or only what the user sets. Any other panel is covered.
        constexpr std::array<std::string_view, 8> open{"logs", "votes",  "legend", "task",
                                                       "time", "faults", "rules",  "tuning"};
        const bool staysOpen = std::ranges::contains(open, panel.spec.id);
        if (QWidget* covered = staysOpen ? panel.spec.footer : panel.dock->widget())
            new ViewpointCover(session, *covered);
    }
    // So far, the stage's room holds only the views that have no panel.
    for (QWidget* view : context.stage.room().findChildren<QWidget*>(Qt::FindDirectChildrenOnly))
        new ViewpointCover(session, *view);
    new ViewpointCover(session, context.comparison);
    new ViewpointCover(session, *context.window.findChild<QWidget*>(QStringLiteral("firstSteps")));
    new ViewpointCover(session, *context.panels.dock("faults")->findChild<ui::LinkMatrix*>());

    ActionBuilder(context.actions, QStringLiteral("view"), truthAction, "eye")
        .words(QT_TRANSLATE_NOOP("app::actions", "Show the truth while held"),
               QT_TRANSLATE_NOOP("app::actions", "While you see as a node, shows the whole cluster."))
        .keys({QKeySequence(Qt::Key_F3)})
        .hiddenInPalette()
        .unless([&session] {
            return session.hasChosenViewpoint() ? std::nullopt
                                                : std::optional(Tr::tr("You already see the whole cluster."));
        })
        .does([&session] { session.setPeeking(true); });
    connect(&session, &ui::Session::viewpointChanged, this, &ViewpointController::listenWhileChosen);
}

void ViewpointController::listenWhileChosen()
{
    const bool listens = m_context.session.hasChosenViewpoint();
    if (std::exchange(m_listens, listens) == listens)
        return;
    if (listens) {
        qApp->installEventFilter(this);
    } else {
        qApp->removeEventFilter(this);
        m_context.session.setPeeking(false);
    }
    m_context.actions.refresh();
}

bool ViewpointController::takesEscape(const QObject* watched) const
{
    const auto* widget = qobject_cast<const QWidget*>(watched);
    if (widget == nullptr || widget->testAttribute(Qt::WA_InputMethodEnabled)
        || ui::CommandPalette::owns(widget))
        return false;
    const QWidget* top = widget->window();
    return top == &m_context.window
        || (qobject_cast<const QDockWidget*>(top) != nullptr && top->parent() == &m_context.window);
}

bool ViewpointController::eventFilter(QObject* watched, QEvent* event)
{
    const QEvent::Type type = event->type();
    if (type == QEvent::WindowDeactivate) // The key's release will go to another window.
        m_context.session.setPeeking(false);
    if (type != QEvent::KeyPress && type != QEvent::KeyRelease && type != QEvent::ShortcutOverride)
        return false;
    const auto& key = static_cast<const QKeyEvent&>(*event);
    if (type == QEvent::KeyRelease) {
        const auto isThisKey = [&key](const QKeySequence& keys) { return keys[0].key() == key.key(); };
        if (!key.isAutoRepeat()
            && std::ranges::any_of(m_context.actions.shortcuts(QLatin1String(truthAction)), isThisKey))
            m_context.session.setPeeking(false);
        return false;
    }
    if (key.key() != Qt::Key_Escape || !takesEscape(watched))
        return false;
    event->accept();
    if (type == QEvent::KeyPress)
        m_context.session.seeAs({});
    return true;
}

} // namespace app
