// SPDX-License-Identifier: MIT
#include "app/window/layout/presenterline.h"

#include "app/window/common/windowcontext.h"
#include "app/window/layout/stage.h"
#include "ui/actions/actionregistry.h"
#include "ui/session/session.h"
#include "ui/theme/elidedlabel.h"
#include "ui/theme/icons.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"
#include "ui/timeline/rates.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QMainWindow>
#include <QMenu>
#include <QToolButton>

namespace app {

namespace {

constexpr QLatin1String togglePlayAction("run.togglePlay");
constexpr std::chrono::seconds keysShownFor{8};

} // namespace

PresenterLine::PresenterLine(const WindowContext& context)
    : QWidget(&context.window)
    , m_context(context)
    , m_play(new QToolButton(this))
    , m_state(new QLabel(this))
    , m_offScript(new QLabel(this))
    , m_notice(new ui::ElidedLabel(this))
    , m_more(new QToolButton(this))
{
    setObjectName(QStringLiteral("presenterLine"));
    setAttribute(Qt::WA_StyledBackground);
    m_state->setObjectName(QStringLiteral("runState"));
    ui::setKind(m_state, "muted");
    m_offScript->setObjectName(QStringLiteral("offScript"));
    ui::setKind(m_offScript, "fault");
    m_offScript->hide();
    m_notice->setObjectName(QStringLiteral("presenterNotice"));
    m_notice->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_play->setFocusPolicy(Qt::TabFocus);
    connect(m_play, &QToolButton::clicked, this, [this] { m_context.actions.trigger(togglePlayAction); });
    m_more->setIcon(ui::themedIcon(QStringLiteral("dots"), context.themes));
    m_more->setFocusPolicy(Qt::TabFocus);
    connect(m_more, &QToolButton::clicked, this, &PresenterLine::showMore);

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(10, 0, 10, 0);
    row->setSpacing(2);
    row->addWidget(m_play);
    for (QLabel* label : {m_state, m_offScript, static_cast<QLabel*>(m_notice)}) {
        label->setContentsMargins(2, 0, 12, 0);
        row->addWidget(label, label == m_notice ? 1 : 0);
    }
    using enum Stage::View;
    for (const Stage::View view : {Cluster, Logs, Votes, Messages, Charts})
        m_views << addButton(Stage::actionOf(view), Qt::ToolButtonTextOnly);
    row->addSpacing(12);
    addButton(QStringLiteral("view.pen"), Qt::ToolButtonIconOnly);
    addButton(QStringLiteral("view.spotlight"), Qt::ToolButtonIconOnly);
    row->addWidget(m_more);

    m_keysTimer.setSingleShot(true);
    connect(&m_keysTimer, &QTimer::timeout, this, &PresenterLine::refresh);
    connect(&context.session, &ui::Session::transportChanged, this, &PresenterLine::refresh);
    connect(&context.session, &ui::Session::opened, this, &PresenterLine::refresh);
    hide();
    refresh();
}

QToolButton* PresenterLine::addButton(const QString& action, Qt::ToolButtonStyle style)
{
    auto* button = new QToolButton(this);
    button->setObjectName(action);
    button->setDefaultAction(m_context.actions.action(action));
    button->setToolButtonStyle(style);
    button->setFocusPolicy(Qt::TabFocus); // After a click, Space still plays and pauses.
    layout()->addWidget(button);
    return button;
}

void PresenterLine::setOffScript(bool isOff)
{
    m_offScript->setVisible(isOff);
}

void PresenterLine::setNotice(const QString& words, bool isProblem)
{
    m_noticeWords = words;
    m_isProblem = isProblem;
    refresh();
}

void PresenterLine::showKeys()
{
    m_keysTimer.start(keysShownFor);
    setNotice({}, false);
}

void PresenterLine::showMore()
{
    const QString ids = QStringLiteral("scenario.return run.slower run.faster view/stage | cluster.names "
                                       "cluster.fromLogs cluster.scenarios | "
                                       "cluster.copyPicture cluster.exportHandout |");
    QMenu* menu = m_context.actions.createContextMenu(QString(ids).remove(u'|').split(u' '), {}, this);
    menu->addAction(tr("Leave presenter mode"), this,
                    [this] { m_context.actions.trigger(QStringLiteral("view.presenter")); });
    menu->setAttribute(Qt::WA_DeleteOnClose);
    ui::setKind(menu, "short");
    const QSize size = menu->sizeHint();
    menu->popup(mapToGlobal(QPoint(width() - size.width(), -size.height())));
}

void PresenterLine::refresh()
{
    m_play->setToolTip(m_context.actions.title(togglePlayAction));
    m_play->setAccessibleName(m_play->toolTip());
    m_more->setToolTip(tr("More"));
    m_more->setAccessibleName(m_more->toolTip());
    if (isHidden()) // The rest takes time, and the run changes often outside presenter mode too.
        return;
    const ui::Session& session = m_context.session;
    m_play->setIcon(
        ui::themedIcon(session.isRunning() ? QStringLiteral("player-pause") : QStringLiteral("player-play"),
                       m_context.themes));
    // The way to a caption has a pace of its own.
    m_state->setText(!session.isRunning() ? tr("Paused")
                         : session.isOnWay()
                         ? tr("Playing")
                         : tr("Playing at %1", "a speed").arg(ui::timeline::shortRateText(session.rate())));
    m_offScript->setText(tr("Off the script"));
    const bool showsKeys = m_noticeWords.isEmpty() && m_keysTimer.isActive();
    m_notice->setWords(showsKeys ? tr("→ Next  ·  ← Back  ·  B Blank screen  ·  Esc Exit") : m_noticeWords);
    ui::setKind(m_notice, m_isProblem ? "fault" : "muted");
    fit();
}

// On a narrow screen, the views give way, because the menu has them too. The longest state decides, so that they
// do not come and go.
void PresenterLine::fit()
{
    constexpr int marginsAndGaps = 90;
    const QString longest =
        tr("Playing at %1", "a speed").arg(ui::timeline::shortRateText(ui::timeline::slowestRate));
    int needed =
        m_state->fontMetrics().horizontalAdvance(longest) + m_offScript->sizeHint().width() + marginsAndGaps;
    for (const QToolButton* button : findChildren<QToolButton*>())
        needed += button->sizeHint().width();
    for (QToolButton* view : std::as_const(m_views))
        view->setVisible(needed <= width());
}

void PresenterLine::resizeEvent(QResizeEvent* event)
{
    fit();
    QWidget::resizeEvent(event);
}

void PresenterLine::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        refresh();
    QWidget::changeEvent(event);
}

} // namespace app
