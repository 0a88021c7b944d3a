// SPDX-License-Identifier: MIT
#include "ui/timeline/transportbar.h"

#include "ui/actions/actionbutton.h"
#include "ui/actions/actionregistry.h"
#include "ui/session/session.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"
#include "ui/timeline/rates.h"
#include "ui/timeline/rateslider.h"

#include <QComboBox>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QLocale>

#include <algorithm>

namespace ui {

using namespace timeline;

namespace {

QString secondsText(raft::Time time)
{
    QLocale locale;
    locale.setNumberOptions(QLocale::OmitGroupSeparator);
    return locale.toString(static_cast<double>(time.count()) / 1e6, 'f', 2);
}

} // namespace

TransportBar::TransportBar(Session& session, ThemeManager& themes, ActionRegistry& registry, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_themes(themes)
    , m_readout(new QWidget(this))
    , m_rate(new QLabel(m_readout))
    , m_slider(new RateSlider(themes, this))
    , m_middle(new QWidget(this))
    , m_stepBy(new QComboBox(m_middle))
    , m_time(new QLabel(m_readout))
{
    auto* middle = new QHBoxLayout(m_middle);
    middle->setContentsMargins(0, 0, 0, 0);
    for (const char* id : {"run.toStart", "run.playBackwards", "run.stepBack", "run.togglePlay", "run.step", "run.toEnd"}) {
        const QString name = QString::fromLatin1(id);
        ActionButton* button = registry.createButton(name, m_middle);
        setKind(button, name == QLatin1String("run.togglePlay") ? "play" : "quiet");
        button->setIconOnly(true);
        middle->addWidget(button);
        m_buttons.push_back(button);
        if (name == QLatin1String("run.step")) {
            middle->addWidget(m_stepBy);
            setTabOrder(button, m_stepBy);
        }
    }
    for (const Waypoint kind : allWaypoints)
        m_stepBy->addItem(QString(), static_cast<int>(kind));
    m_stepBy->setFocusPolicy(Qt::TabFocus);
    m_stepBy->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    nameSteps();
    setKind(m_time, "mono");
    setKind(m_rate, "faint");
    auto* all = new QHBoxLayout(this);
    all->setContentsMargins(0, 0, 0, 0);
    all->setSizeConstraint(QLayout::SetNoConstraint); // It needs less than all its parts at once.
    all->addWidget(m_slider);
    all->addWidget(m_readout, 1); // Its labels have no layout, so that a new text does not lay the whole window out again.
    all->addWidget(m_middle);
    connect(m_slider, &RateSlider::rateChosen, this, [this](double rate) {
        m_session.setRate(rate);
        arrange();
    });
    connect(m_stepBy, &QComboBox::activated, this, [this](int row) { m_session.setStepBy(static_cast<Waypoint>(m_stepBy->itemData(row).toInt())); });
    connect(&m_session, &Session::transportChanged, this, &TransportBar::showTransport);
    connect(&m_session, &Session::opened, this, &TransportBar::showTransport);
    connect(&m_session, &Session::refreshed, this, &TransportBar::showTime);
    connect(&m_themes, &ThemeManager::changed, this, &TransportBar::takeTheme);
    takeTheme();
    showTransport();
}

void TransportBar::takeTheme()
{
    const Theme& theme = m_themes.theme();
    layout()->setSpacing(theme.pixels(SizeRole::Gap));
    m_middle->layout()->setSpacing(0);
    m_slider->setFixedWidth(static_cast<int>(theme.scaled(140)));
    updateGeometry();
    arrange();
}

int TransportBar::buttonsWidth() const
{
    return m_middle->sizeHint().width() - (m_stepBy->isHidden() ? 0 : m_stepBy->sizeHint().width());
}

QSize TransportBar::sizeHint() const
{
    const int clock = m_time->fontMetrics().horizontalAdvance(tr("%1 s, rewound by %2 s").arg(QStringLiteral("00.00"), QStringLiteral("0.00")));
    return {m_slider->width() + clock + buttonsWidth() + m_stepBy->sizeHint().width() + 2 * layout()->spacing(), QWidget::sizeHint().height()};
}

QSize TransportBar::minimumSizeHint() const
{
    return {buttonsWidth() + shortestReadout(), QWidget::minimumSizeHint().height()};
}

int TransportBar::shortestReadout() const
{
    return m_time->fontMetrics().horizontalAdvance(QStringLiteral("000.00 s")) + 2 * layout()->spacing();
}

void TransportBar::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange) {
        nameSteps();
        arrange();
        showTime();
    }
    QWidget::changeEvent(event);
}

void TransportBar::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    arrange();
}

void TransportBar::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    arrange();
}

void TransportBar::nameSteps()
{
    const QStringList names{tr("step", "a step goes by"),   tr("message", "a step goes by"), tr("term", "a step goes by"),
                            tr("election", "a step goes by"), tr("leader", "a step goes by"),  tr("commit", "a step goes by"),
                            tr("fault", "a step goes by"),  tr("violation", "a step goes by")};
    for (int row = 0; row < m_stepBy->count() && row < names.size(); ++row)
        m_stepBy->setItemText(row, names[row]);
    m_stepBy->setAccessibleName(tr("Step by"));
    m_stepBy->setToolTip(tr("Choose how far each step goes, such as to the next event, message or term"));
}

void TransportBar::showTransport()
{
    m_stepBy->setCurrentIndex(m_stepBy->findData(static_cast<int>(m_session.stepBy())));
    const double rate = m_session.rate();
    m_slider->setReach(m_session.hasCluster() && !m_session.isLab() ? Reach::Live : Reach::Lab);
    if (!m_slider->isSliderDown() && positionOf(rate, m_slider->reach()) != positionOf(m_slider->rate(), m_slider->reach()))
        m_slider->setRate(rate);
    m_slider->setEnabled(m_session.isOpen());
    arrange();
}

// What does not fit beside the buttons is said shorter; with very large type the choice of steps goes, and then the slider.
// Both have keys.
void TransportBar::arrange()
{
    const int room = width() - buttonsWidth() - shortestReadout() - m_slider->width();
    m_slider->setVisible(!isVisible() || room >= 0);
    m_stepBy->setVisible(!isVisible() || room >= m_stepBy->sizeHint().width());
    layout()->activate();
    const QRect all = m_readout->rect();
    const int line = m_time->fontMetrics().height();
    m_time->setGeometry(0, all.center().y() - line, all.width(), line);
    m_rate->setGeometry(0, all.center().y(), all.width(), line);
    const QString words = rateText(m_slider->rate());
    m_rate->setText(m_rate->fontMetrics().horizontalAdvance(words) < all.width() ? words : shortRateText(m_slider->rate()));
    m_rate->setToolTip(words);
    showTime();
}

QString TransportBar::rateWords() const
{
    return rateText(m_slider->rate());
}

QString TransportBar::clockText() const
{
    const raft::Time playhead = m_session.playhead();
    if (!m_session.hasCluster())
        return tr("%1 of %2 s", "cluster time in a recording").arg(secondsText(playhead), secondsText(m_session.expectedEnd()));
    if (m_session.isFollowing() && m_session.isCatchingUp()) // more happens than can be read meanwhile
        return tr("%1 s, %2 s behind").arg(secondsText(playhead), secondsText(m_session.liveEdge() - playhead));
    if (m_session.isFollowing() || m_session.isAtLiveEdge())
        return tr("%1 s").arg(secondsText(playhead));
    return tr("%1 s, rewound by %2 s").arg(secondsText(playhead), secondsText(m_session.liveEdge() - playhead));
}

void TransportBar::showTime()
{
    if (!isVisible())
        return;
    if (!m_session.isOpen()) {
        m_time->clear();
        return;
    }
    const QString clock = clockText();
    const bool fits = m_time->fontMetrics().horizontalAdvance(clock) < m_time->width();
    m_time->setText(fits ? clock : tr("%1 s").arg(secondsText(m_session.playhead())));
    m_time->setToolTip(fits ? QString() : clock);
    m_time->setAccessibleName(clock);
}

} // namespace ui
