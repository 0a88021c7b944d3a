// SPDX-License-Identifier: MIT
#include "ui/faults/faultspanel.h"

#include "raftcore/analysis/narration/text.h"
#include "ui/actions/obstacles.h"
#include "ui/faults/faultform.h"
#include "ui/faults/linkmatrix.h"
#include "ui/session/session.h"
#include "ui/theme/icons.h"
#include "ui/theme/thememanager.h"

#include <QEvent>
#include <QGridLayout>
#include <QLabel>
#include <QMouseEvent>
#include <QPushButton>
#include <QSlider>
#include <QStyleOptionSlider>
#include <QVBoxLayout>

#include <algorithm>

namespace ui {

namespace command = raft::cluster::command;
namespace fault = raft::trace::fault;

namespace {

constexpr int mostDelayMs = 400;
constexpr int mostJitterMs = 200;
constexpr int mostLossPercent = 60;
constexpr int mostDuplicatesPercent = 60;
constexpr std::int64_t aMillisecond = 1'000; // in microseconds
constexpr std::int64_t onePercent = 10'000;  // of a million

// It is down before a press moves it, so that a press and a drag are one action. A press on the handle changes nothing.
class FaultSlider : public QSlider {
public:
    using QSlider::QSlider;

protected:
    void mousePressEvent(QMouseEvent* event) override
    {
        QStyleOptionSlider option;
        initStyleOption(&option);
        const QRect handle = style()->subControlRect(QStyle::CC_Slider, &option, QStyle::SC_SliderHandle, this);
        if (event->buttons() == Qt::LeftButton)
            setSliderDown(true);
        QSlider::mousePressEvent(event);
        if (handle.contains(event->position().toPoint()))
            setValue(option.sliderValue);
    }
    void mouseReleaseEvent(QMouseEvent* event) override
    {
        QSlider::mouseReleaseEvent(event);
        if (event->buttons() == Qt::NoButton)
            setSliderDown(false);
    }
};

QString timeWords(std::int64_t us)
{
    return text::duration(raft::Duration(us));
}

QString percentWords(std::int64_t ppm)
{
    return FaultsPanel::tr("%1%").arg(text::percent(static_cast<std::uint64_t>(ppm)));
}

template <class T>
const T* onAllLinks(const raft::trace::ClusterState& state)
{
    for (const raft::trace::ActiveFault& active : state.faults) {
        const auto* found = std::get_if<T>(&active.fault);
        if (found && found->from.empty() && found->to.empty())
            return found;
    }
    return nullptr;
}

} // namespace

FaultsPanel::FaultsPanel(Session& session, ThemeManager& themes, QWidget* parent)
    : QWidget(parent), m_session(session), m_themes(themes)
{
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(14, 8, 14, 12);
    layout->setSpacing(6);
    m_halves = new QBoxLayout(QBoxLayout::TopToBottom);
    layout->addLayout(m_halves);
    auto* links = new QVBoxLayout;
    links->setSpacing(6);
    m_halves->addLayout(links);
    m_linksHeading = makeHeading();
    links->addWidget(m_linksHeading);
    m_matrix = new LinkMatrix(session, themes, this);
    links->addWidget(m_matrix);
    links->addStretch();
    auto* network = new QVBoxLayout;
    network->setSpacing(6);
    m_halves->addLayout(network);
    m_networkHeading = makeHeading();
    network->addWidget(m_networkHeading);
    auto* knobs = new QGridLayout;
    knobs->setVerticalSpacing(2);
    knobs->setColumnStretch(1, 1);
    network->addLayout(knobs);
    m_delay = {.name = [] { return tr("Delay"); }, .words = timeWords, .step = aMillisecond};
    m_jitter = {.name = [] { return tr("Jitter"); }, .words = [](std::int64_t us) { return QStringLiteral("± ") + timeWords(us); }, .step = aMillisecond};
    m_loss = {.name = [] { return tr("Loss"); }, .words = percentWords, .step = onePercent};
    m_duplicates = {.name = [] { return tr("Duplicates"); }, .words = percentWords, .step = onePercent};
    makeKnob(m_delay, knobs, mostDelayMs, [this] { sendDelay(); });
    makeKnob(m_jitter, knobs, mostJitterMs, [this] { sendDelay(); });
    makeKnob(m_loss, knobs, mostLossPercent, [this] { sendLoss(); });
    makeKnob(m_duplicates, knobs, mostDuplicatesPercent, [this] { sendDuplicates(); });
    m_unfold = new QPushButton(this);
    m_unfold->setObjectName(QStringLiteral("unfold"));
    m_unfold->setCheckable(true);
    network->addWidget(m_unfold, 0, Qt::AlignLeft);
    network->addStretch();
    m_form = new FaultForm(session, themes, this);
    layout->addWidget(m_form);
    connect(m_unfold, &QPushButton::toggled, this, &FaultsPanel::showForm);
    connect(m_form, &FaultForm::wanted, m_unfold, [this] { m_unfold->setChecked(true); });
    layout->addStretch(1);
    connect(&m_session, &Session::refreshed, this, [this] {
        if (isVisible())
            refresh();
    });
    connect(&m_session, &Session::policyChanged, this, &FaultsPanel::refresh);
    connect(&m_session, &Session::opened, this, &FaultsPanel::refresh);
    connect(&m_themes, &ThemeManager::changed, this, &FaultsPanel::dress);
    retranslate();
    dress();
}

QLabel* FaultsPanel::makeHeading()
{
    auto* heading = new QLabel(this);
    heading->setProperty("kind", QStringLiteral("section"));
    heading->setWordWrap(true);
    return heading;
}

void FaultsPanel::makeKnob(Knob& knob, QGridLayout* grid, int most, std::function<void()> send)
{
    knob.title = new QLabel(this);
    knob.value = new QLabel(this);
    knob.slider = new FaultSlider(Qt::Horizontal, this);
    knob.slider->setRange(0, most);
    knob.slider->setPageStep(std::max(1, most / 10));
    knob.title->setBuddy(knob.slider);
    knob.value->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    const int row = grid->count() / 3;
    grid->addWidget(knob.title, row, 0);
    grid->addWidget(knob.slider, row, 1);
    grid->addWidget(knob.value, row, 2);
    connect(knob.slider, &QSlider::valueChanged, this, [this, &knob, send](int now) {
        if (m_settling)
            return;
        knob.amount = now * knob.step;
        knob.value->setText(knob.words(knob.amount));
        if (!knob.slider->isSliderDown())
            send();
    });
    connect(knob.slider, &QSlider::sliderPressed, this, [this, &knob] { m_grippedAt = knob.slider->value(); });
    connect(knob.slider, &QSlider::sliderReleased, this, [this, &knob, send] {
        if (knob.slider->value() != m_grippedAt)
            send();
    });
}

template <class T>
void FaultsPanel::mendAll()
{
    std::vector<raft::cluster::Command> commands;
    for (const raft::trace::ActiveFault& active : m_session.state().faults) {
        const auto* found = std::get_if<T>(&active.fault);
        if (found && found->from.empty() && found->to.empty())
            commands.emplace_back(command::Heal{active.id});
    }
    m_session.submitAll(commands);
}

// A slider back at the cluster's own value takes the fault away.
void FaultsPanel::sendDelay()
{
    const raft::trace::Header& header = m_session.header();
    const raft::Duration delay(m_delay.amount), jitter(m_jitter.amount);
    const auto* before = onAllLinks<fault::Delay>(m_session.state());
    if (delay == header.delay && jitter == header.jitter)
        mendAll<fault::Delay>();
    else
        m_session.submit(command::Inflict{fault::Delay{{}, {}, delay, jitter, before ? before->shape : std::nullopt}});
}

void FaultsPanel::sendLoss()
{
    if (m_loss.amount > 0)
        m_session.submit(command::Inflict{fault::Loss{{}, {}, static_cast<std::uint64_t>(m_loss.amount)}});
    else
        mendAll<fault::Loss>();
}

void FaultsPanel::sendDuplicates()
{
    if (m_duplicates.amount > 0)
        m_session.submit(command::Inflict{fault::Duplicate{{}, {}, static_cast<std::uint64_t>(m_duplicates.amount)}});
    else
        mendAll<fault::Duplicate>();
}

void FaultsPanel::showForm()
{
    m_unfold->setIcon(themedIcon(m_unfold->isChecked() ? QStringLiteral("chevron-down") : QStringLiteral("chevron-right"), m_themes.theme()));
    m_form->setVisible(m_unfold->isChecked());
}

void FaultsPanel::refresh()
{
    refreshKnobs();
    m_form->refresh();
}

// The sliders show the world as it is, whoever changed it, unless the person holds one of them.
void FaultsPanel::refreshKnobs()
{
    m_settling = true;
    const raft::trace::ClusterState& state = m_session.state();
    const raft::trace::Header& header = m_session.header();
    const auto* delay = onAllLinks<fault::Delay>(state);
    const auto* loss = onAllLinks<fault::Loss>(state);
    const auto* duplicate = onAllLinks<fault::Duplicate>(state);
    const bool isKnown = header.knows(raft::trace::Known::Faults);
    const auto set = [this, isKnown](Knob& knob, const raft::trace::Fault& kind, std::int64_t amount) {
        if (!knob.slider->isSliderDown()) {
            knob.amount = amount;
            knob.slider->setValue(static_cast<int>(std::min<std::int64_t>(amount / knob.step, knob.slider->maximum())));
        }
        const auto obstacle = missingSupport(m_session, command::Inflict{kind});
        knob.slider->setEnabled(!obstacle);
        knob.slider->setToolTip(obstacle.value_or(QString()));
        knob.value->setText(isKnown ? knob.words(knob.amount) : tr("unknown"));
    };
    set(m_delay, fault::Delay{}, (delay ? delay->delay : header.delay).count());
    set(m_jitter, fault::Delay{}, (delay ? delay->jitter : header.jitter).count());
    set(m_loss, fault::Loss{}, loss ? static_cast<std::int64_t>(loss->ppm) : 0);
    set(m_duplicates, fault::Duplicate{}, duplicate ? static_cast<std::int64_t>(duplicate->ppm) : 0);
    m_settling = false;
}

void FaultsPanel::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    refresh();
}

// In a wide panel, the sliders stand beside the matrix.
void FaultsPanel::resizeEvent(QResizeEvent* event)
{
    const Theme& theme = m_themes.theme();
    const bool isWide = width() >= theme.scaled(440);
    m_halves->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_halves->setStretch(1, isWide ? 1 : 0);
    m_halves->setSpacing(isWide ? 18 : 6);
    QWidget::resizeEvent(event);
}

void FaultsPanel::dress()
{
    showForm();
    const Theme& theme = m_themes.theme();
    for (const Knob* knob : {&m_delay, &m_jitter, &m_loss, &m_duplicates}) {
        knob->value->setFont(theme.font(FontRole::MonoSmall));
        // The slider keeps its length while its value changes.
        knob->value->setMinimumWidth(knob->value->fontMetrics().horizontalAdvance(QStringLiteral("± 200 ms")));
        QPalette palette = knob->value->palette();
        palette.setColor(QPalette::WindowText, theme.color(ColorRole::TextMuted));
        knob->value->setPalette(palette);
    }
    refresh();
}

void FaultsPanel::retranslate()
{
    m_networkHeading->setText(tr("NETWORK"));
    m_linksHeading->setText(tr("LINKS  from ↓ to →"));
    m_unfold->setText(tr("Inject a fault"));
    for (const Knob* knob : {&m_delay, &m_jitter, &m_loss, &m_duplicates}) {
        knob->title->setText(knob->name());
        knob->slider->setAccessibleName(knob->name());
    }
    refresh();
}

void FaultsPanel::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace ui
