// SPDX-License-Identifier: MIT
#include "app/window/tour/tourbar.h"

#include "raftcore/analysis/narration/text.h"
#include "ui/actions/actionregistry.h"
#include "ui/session/session.h"
#include "ui/theme/icons.h"
#include "ui/theme/kind.h"
#include "ui/theme/plaintext.h"
#include "ui/theme/thememanager.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QSettings>
#include <QToolButton>

#include <utility>

namespace app {

namespace {

constexpr QLatin1String tourSetting("firstSteps/done");
constexpr int tourIsOver = 0b11111; // Existing settings hold one bit for each of five steps.
constexpr QLatin1String playAction("run.togglePlay");
constexpr QLatin1String lessonsAction("cluster.scenarios");

} // namespace

TourBar::TourBar(ui::Session& session, ui::ThemeManager& themes, ui::ActionRegistry& actions, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_themes(themes)
    , m_actions(actions)
    , m_isWanted(QSettings().value(tourSetting).toInt() != tourIsOver)
    , m_progress(new QLabel(this))
    , m_text(new QLabel(this))
    , m_follow(new QPushButton(this))
    , m_lessons(new QPushButton(this))
    , m_close(new QToolButton(this))
{
    ui::setKind(m_progress, "faint");
    ui::setKind(m_lessons, "link");
    ui::setKind(m_close, "quiet");
    m_text->setWordWrap(true);
    for (QWidget* button : std::initializer_list<QWidget*>{m_follow, m_lessons, m_close})
        button->setFocusPolicy(Qt::TabFocus);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(12, 3, 6, 3);
    row->setSpacing(10);
    row->addWidget(m_progress);
    row->addWidget(m_follow);
    row->addWidget(m_text, 1);
    row->addWidget(m_lessons);
    row->addWidget(m_close);

    connect(m_follow, &QPushButton::clicked, this, [this] {
        const Tour::Advice advice = currentAdvice();
        if (advice.node.isEmpty())
            m_actions.trigger(advice.action);
        else
            m_actions.trigger(advice.action, QString(ui::text::id(advice.node)));
    });
    connect(m_lessons, &QPushButton::clicked, this, [this] { m_actions.trigger(lessonsAction); });
    connect(m_close, &QToolButton::clicked, this, [this] {
        m_showsEnding = false;
        setWanted(false);
    });
    connect(&m_session, &ui::Session::opened, this, [this] {
        delete std::exchange(m_start, nullptr);
        m_tour = {};
        for (const auto& [event, tour] : m_reached) {
            if (m_session.trace()->contains(event))
                m_tour = tour;
        }
        m_showsEnding = false;
        refresh();
        Q_EMIT changed();
    });
    connect(&m_session, &ui::Session::refreshed, this, &TourBar::refresh);
    connect(&m_session, &ui::Session::transportChanged, this, &TourBar::refresh);
    connect(&m_themes, &ui::ThemeManager::changed, this, &TourBar::retranslate);
    retranslate();
}

bool TourBar::isOn() const
{
    return m_isWanted && !m_isSuspended && m_session.hasCluster()
        && m_session.header().knows(raft::trace::Known::Inputs);
}

void TourBar::setWanted(bool wanted)
{
    m_isWanted = wanted;
    m_showsEnding = m_showsEnding && !wanted;
    m_tour = {};
    forgetProgress();
    QSettings().setValue(tourSetting, wanted ? 0 : tourIsOver);
    refresh();
    Q_EMIT changed();
}

void TourBar::offerStart(QWidget& picture)
{
    m_start = new QPushButton(&picture);
    ui::setKind(m_start, "primary");
    m_start->setFocusPolicy(Qt::NoFocus);
    delete picture.layout();
    (new QHBoxLayout(&picture))->addWidget(m_start, 0, Qt::AlignCenter);
    connect(m_start, &QPushButton::clicked, &m_session, &ui::Session::play);
    refresh();
}

QString TourBar::withKey(const QString& title, const QString& action) const
{
    const QString key = m_actions.shortcutText(action);
    return ui::withoutMnemonic(key.isEmpty() ? title : tr("%1 (%2)", "an action, its key").arg(title, key));
}

Tour::Advice TourBar::currentAdvice() const
{
    if (!m_session.isFollowing())
        return {tr("You are looking at the past. Return to the present to continue the tour."),
                QStringLiteral("run.toEnd")};
    if (m_start)
        return {tr("Every node begins as a follower. Start the cluster and watch it elect a leader."),
                playAction};
    if (!m_session.isRunning() && m_tour.advice().action.isEmpty())
        return {tr("The cluster is paused. Resume it to see what happens next."), playAction};
    return m_tour.advice();
}

void TourBar::refresh()
{
    const raft::trace::ClusterState& state = m_session.state();
    if (m_start) {
        m_start->setText(withKey(tr("Start the cluster"), playAction));
        const bool userActed = !m_isWanted || !state.clients.empty(); // A fault may only prepare the run.
        if (userActed || m_session.isRunning() || !state.highestTerm.isZero()) {
            std::exchange(m_start, nullptr)->deleteLater();
            Q_EMIT changed();
        }
        if (userActed)
            m_session.play();
    }
    if (m_showsEnding) {
        m_progress->setText(tr("Done"));
        m_text->setText(tr(
            "You have seen Raft survive a crash and a partition. Drag along the timeline to review the run, "
            "press W to ask why, or go on to the lessons."));
        m_follow->hide();
    }
    if (!isOn())
        return;
    const Tour::Step before = m_tour.step();
    if (m_session.isFollowing())
        m_tour.observe(state);
    if (raft::trace::Event last; m_tour.step() != before && m_session.trace()->read(state.n, last))
        m_reached.emplace_back(last, m_tour);
    if (m_tour.step() == Tour::Step::Pause && !m_session.isRunning()) {
        m_showsEnding = true;
        setWanted(false);
        return;
    }
    const Tour::Advice advice = currentAdvice();
    m_progress->setText(tr("%1 of %2").arg(static_cast<int>(m_tour.step()) + 1).arg(Tour::stepCount));
    m_text->setText(advice.text);
    m_follow->setVisible(!advice.action.isEmpty() && !m_start);
    if (advice.action.isEmpty())
        return;
    const QString node = ui::text::of(advice.node);
    const QString title =
        node.isEmpty() ? m_actions.title(advice.action) : m_actions.title(advice.action, {node, node});
    m_follow->setText(withKey(title, advice.action));
}

void TourBar::retranslate()
{
    // There is always room for two lines, so that the picture does not move under the pointer when the advice changes.
    const QFontMetrics metrics(m_themes.theme().font(ui::FontRole::Body));
    m_text->setFixedHeight(2 * metrics.lineSpacing() + 4);
    m_progress->ensurePolished();
    m_progress->setMinimumWidth(m_progress->fontMetrics().horizontalAdvance(tr("%1 of %2").arg(0).arg(0))
                                + 2);
    m_follow->setText(tr("Next step"));
    m_lessons->setText(withKey(tr("Lessons"), lessonsAction));
    m_close->setIcon(ui::themedIcon(QStringLiteral("x"), m_themes.theme()));
    m_close->setToolTip(tr("Close the tour. You can restart it from the Help menu."));
    m_close->setAccessibleName(m_close->toolTip());
    refresh();
}

void TourBar::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

void TourBar::paintEvent(QPaintEvent* /*event*/)
{
    QPainter(this).fillRect(rect(), m_themes.theme().color(ui::ColorRole::AccentSoft));
}

} // namespace app
