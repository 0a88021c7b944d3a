// SPDX-License-Identifier: MIT
#include "ui/faults/faultspanel.h"

#include "raftcore/analysis/narration/commandtext.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/actions/actionregistry.h"
#include "ui/actions/obstacles.h"
#include "ui/faults/faultform.h"
#include "ui/faults/hints.h"
#include "ui/faults/linkmatrix.h"
#include "ui/session/session.h"
#include "ui/theme/icons.h"
#include "ui/theme/kind.h"
#include "ui/theme/plaintext.h"
#include "ui/theme/textlines.h"
#include "ui/theme/thememanager.h"

#include <QEvent>
#include <QGridLayout>
#include <QLabel>
#include <QLocale>
#include <QPushButton>
#include <QSlider>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace ui {

namespace command = raft::cluster::command;
namespace fault = raft::trace::fault;

namespace {

constexpr int hintLines = 5; // Nearly every hint fits, so the controls below stay in place.
constexpr int mostDelayMs = 400;
constexpr int mostJitterMs = 200;
constexpr int mostLossPercent = 60;
constexpr int mostDuplicatesPercent = 60;
constexpr std::int64_t aMillisecond = 1'000; // in microseconds
constexpr std::int64_t onePercent = 10'000;  // of a million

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

bool canTryAnything(const Session& session)
{
    return !missingSupport(session, command::KillLeader{}) && !missingSupport(session, command::CutLink{});
}

QString noFaultsText(const Session& session)
{
    if (!session.isOpen())
        return FaultsPanel::tr("There is no cluster yet. Press Ctrl+N to start one.");
    if (!session.header().knows(raft::trace::Known::Faults))
        return FaultsPanel::tr("Unknown. This run does not record its faults.");
    if (canTryAnything(session))
        return FaultsPanel::tr("None. Cut a link above, or press L to kill the leader.");
    if (session.hasCluster() || !session.header().knows(raft::trace::Known::Inputs))
        return FaultsPanel::tr("There are no active faults.");
    return FaultsPanel::tr("None. To inject faults into a recording, fork it with Ctrl+B.");
}

void clear(QLayout* layout)
{
    while (QLayoutItem* item = layout->takeAt(0)) {
        if (QWidget* widget = item->widget())
            widget->deleteLater();
        delete item;
    }
}

} // namespace

FaultsPanel::FaultsPanel(Session& session, ThemeManager& themes, ActionRegistry& actions, QWidget* parent)
    : QWidget(parent), m_session(session), m_themes(themes), m_actions(actions)
{
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(14, 8, 14, 12);
    layout->setSpacing(6);
    m_hintHeading = addHeading(layout); // the first: it is for those who do not know what to look for
    m_hint = new QLabel(this);
    m_hint->setWordWrap(true);
    m_hint->setAlignment(Qt::AlignTop);
    layout->addWidget(m_hint);
    m_scenarios = new QPushButton(this);
    setKind(m_scenarios, "link");
    connect(m_scenarios, &QPushButton::clicked, this, [this] { m_actions.trigger(QStringLiteral("cluster.scenarios")); });
    layout->addWidget(m_scenarios, 0, Qt::AlignLeft);
    // What grows and shrinks comes last, so that no control moves when it is used.
    m_linksHeading = addHeading(layout);
    m_matrix = new LinkMatrix(session, themes, this);
    layout->addWidget(m_matrix);
    layout->addSpacing(8);
    m_networkHeading = addHeading(layout);
    auto* knobs = new QGridLayout;
    knobs->setVerticalSpacing(0);
    layout->addLayout(knobs);
    m_delay = {.name = [] { return tr("Delay"); }, .words = timeWords, .step = aMillisecond};
    m_jitter = {.name = [] { return tr("Jitter"); }, .words = [](std::int64_t us) { return QStringLiteral("± ") + timeWords(us); }, .step = aMillisecond};
    m_loss = {.name = [] { return tr("Loss"); }, .words = percentWords, .step = onePercent};
    m_duplicates = {.name = [] { return tr("Duplicates"); }, .words = percentWords, .step = onePercent};
    makeKnob(m_delay, knobs, mostDelayMs, [this] { sendDelay(); });
    makeKnob(m_jitter, knobs, mostJitterMs, [this] { sendDelay(); });
    makeKnob(m_loss, knobs, mostLossPercent, [this] { sendLoss(); });
    makeKnob(m_duplicates, knobs, mostDuplicatesPercent, [this] { sendDuplicates(); });
    layout->addSpacing(8);
    m_addHeading = addHeading(layout);
    m_form = new FaultForm(session, themes, this);
    layout->addWidget(m_form);
    layout->addSpacing(8);
    m_wrongHeading = addHeading(layout);
    m_nothingWrong = new QLabel(this);
    m_nothingWrong->setWordWrap(true);
    layout->addWidget(m_nothingWrong);
    m_wrong = new QWidget(this);
    auto* list = new QVBoxLayout(m_wrong);
    list->setContentsMargins(0, 0, 0, 0);
    list->setSpacing(4);
    layout->addWidget(m_wrong);
    layout->addSpacing(8);
    m_sums = new QLabel(this);
    m_sums->setWordWrap(true);
    layout->addWidget(m_sums);
    layout->addStretch(1);
    connect(&m_session, &Session::refreshed, this, [this] {
        if (isVisible())
            refresh();
    });
    connect(&m_session, &Session::policyChanged, this, &FaultsPanel::refresh);
    connect(&m_session, &Session::opened, this, [this] {
        m_shownFaults.clear();
        clear(m_wrong->layout());
        refresh();
    });
    connect(&m_themes, &ThemeManager::changed, this, &FaultsPanel::dress);
    retranslate();
    dress();
}

QLabel* FaultsPanel::addHeading(QVBoxLayout* layout)
{
    auto* heading = new QLabel(this);
    heading->setProperty("kind", QStringLiteral("section"));
    heading->setWordWrap(true);
    layout->addWidget(heading);
    return heading;
}

void FaultsPanel::makeKnob(Knob& knob, QGridLayout* grid, int most, std::function<void()> send)
{
    knob.title = new QLabel(this);
    knob.value = new QLabel(this);
    knob.slider = new QSlider(Qt::Horizontal, this);
    knob.slider->setRange(0, most);
    knob.slider->setPageStep(std::max(1, most / 10));
    knob.title->setBuddy(knob.slider);
    knob.value->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    const int row = grid->count() / 3 * 2;
    grid->addWidget(knob.title, row, 0);
    grid->addWidget(knob.value, row, 1);
    grid->addWidget(knob.slider, row + 1, 0, 1, 2);
    connect(knob.slider, &QSlider::valueChanged, this, [this, &knob, send](int now) {
        if (m_settling)
            return;
        knob.amount = now * knob.step;
        knob.value->setText(knob.words(knob.amount));
        if (!knob.slider->isSliderDown())
            send();
    });
    // A click beside the handle moves it, and grips it then: that is sent already.
    connect(knob.slider, &QSlider::sliderPressed, this, [this, &knob] { m_grippedAt = knob.slider->value(); });
    connect(knob.slider, &QSlider::sliderReleased, this, [this, &knob, send] {
        if (knob.slider->value() != m_grippedAt)
            send();
    });
}

template <class T>
void FaultsPanel::mendAll()
{
    for (const raft::trace::ActiveFault& active : m_session.state().faults) {
        const auto* found = std::get_if<T>(&active.fault);
        if (found && found->from.empty() && found->to.empty())
            m_session.submit(command::Heal{active.id});
    }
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

void FaultsPanel::refresh()
{
    refreshKnobs();
    refreshFaults();
    refreshHint();
    m_form->refresh();
    const raft::trace::PacketCounts& sums = m_session.state().packets;
    if (!m_session.header().knows(raft::trace::Known::Messages))
        return m_sums->clear();
    m_sums->setText(tr("Packets: %1 sent + %2 duplicated = %3 delivered + %4 lost + %5 in flight")
                        .arg(text::of(sums.sent), text::of(sums.copies), text::of(sums.delivered), text::of(sums.lostTotal()), text::of(sums.inFlight())));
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

void FaultsPanel::refreshFaults()
{
    // A repeating fault keeps its place between rounds, so that it can be clicked.
    std::vector<raft::trace::ActiveFault> wrong = m_session.state().repeating;
    for (raft::trace::ActiveFault& active : wrong)
        active.id = active.repeat->id;
    std::stable_sort(wrong.begin(), wrong.end(), [](const auto& a, const auto& b) { return a.id < b.id; });
    for (raft::trace::ActiveFault& active : wrongNow(m_session.state())) {
        if (active.repeat && std::any_of(wrong.begin(), wrong.end(), [&](const auto& listed) { return listed.id == active.repeat->id; }))
            continue;
        active.repeat.reset();
        wrong.push_back(std::move(active));
    }
    decltype(m_shownFaults) now;
    for (const raft::trace::ActiveFault& active : wrong)
        now.emplace_back(active.id, active.fault);
    m_nothingWrong->setText(noFaultsText(m_session));
    std::vector<faults::Failure> failures = faults::failuresIn(m_session.state());
    // A healed fault keeps its place under the pointer, so that a second click does not heal the next one.
    const auto isShown = [this](const auto& each) { return std::find(m_shownFaults.begin(), m_shownFaults.end(), each) != m_shownFaults.end(); };
    if (m_wrong->underMouse() && failures == m_shownFailures && std::all_of(now.begin(), now.end(), isShown)) {
        for (std::size_t k = 0; k < m_shownFaults.size(); ++k)
            m_wrong->layout()->itemAt(static_cast<int>(k))->widget()->setEnabled(std::find(now.begin(), now.end(), m_shownFaults[k]) != now.end());
        if (!m_shownFaults.empty())
            return;
    }
    const bool isAnythingWrong = !now.empty() || !failures.empty();
    m_nothingWrong->setVisible(!isAnythingWrong);
    m_wrong->setVisible(isAnythingWrong);
    if (now == m_shownFaults && failures == m_shownFailures)
        return;
    m_shownFaults = std::move(now);
    m_shownFailures = std::move(failures);
    clear(m_wrong->layout());
    for (const raft::trace::ActiveFault& active : wrong) {
        QString words = Narrator::fault(active.fault);
        if (active.repeat)
            words = QStringLiteral("%1 (%2)").arg(words, repeatText(*active.repeat));
        else if (active.until)
            words = tr("%1 (until %2)", "a fault, the time at which it ends").arg(words, text::clock(*active.until));
        addWrong(words, tr("%1\nClick to heal it.").arg(words), tr("Heal: %1").arg(words), [this, active] {
            if (const auto* down = std::get_if<fault::Down>(&active.fault); down && !active.repeat)
                m_session.submit(command::StartNode{down->node});
            else if (const auto* paused = std::get_if<fault::Pause>(&active.fault); paused && !active.repeat)
                m_session.submit(command::ResumeNode{paused->node});
            else
                m_session.submit(command::Heal{active.id});
        });
    }
    for (const faults::Failure& failure : m_shownFailures)
        addWrong(failure.words, tr("%1\nClick to restart it.").arg(failure.words), tr("Restart: %1").arg(failure.words),
                 [this, node = failure.node] { m_session.submit(command::StartNode{node}); });
    breakWords();
}

void FaultsPanel::addWrong(const QString& words, const QString& help, const QString& name, std::function<void()> mend)
{
    auto* chip = new QPushButton(m_wrong);
    chip->setProperty("kind", QStringLiteral("fault"));
    chip->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed); // the panel is narrow, whatever its words are
    chip->setIcon(themedIcon(QStringLiteral("x"), m_themes.theme()));
    chip->setLayoutDirection(Qt::LeftToRight);
    chip->setProperty("words", words);
    chip->setToolTip(help);
    chip->setAccessibleName(name);
    connect(chip, &QPushButton::clicked, this, std::move(mend));
    m_wrong->layout()->addWidget(chip);
}

// A button does not break its words by itself. What is longer is cut; the tool tip says all of it.
void FaultsPanel::breakWords()
{
    constexpr int mostLines = 4;
    const QMargins margins = layout()->contentsMargins();
    const int frame = static_cast<int>(m_themes.theme().scaled(30)) + 4; // of a button: its padding, its border
    for (QPushButton* chip : m_wrong->findChildren<QPushButton*>()) {
        const int room = width() - margins.left() - margins.right() - frame - chip->iconSize().width();
        chip->ensurePolished(); // it may have another font then
        chip->setText(withoutMnemonic(inLines(chip->property("words").toString(), chip->font(), std::max(40, room), mostLines).join(QLatin1Char('\n'))));
    }
}

void FaultsPanel::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    refresh();
}

void FaultsPanel::leaveEvent(QEvent* event)
{
    QWidget::leaveEvent(event);
    refresh();
}

void FaultsPanel::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    breakWords();
}

void FaultsPanel::refreshHint()
{
    const bool isLimited = m_session.hasCluster() && !(canTryAnything(m_session) && m_session.header().knows(raft::trace::Known::Timers));
    const QString words = !m_session.isOpen() ? tr("Press Ctrl+E to open a lesson.")
        : isLimited                           ? tr("Not every command is available in this run. Press Ctrl+K to see which are.")
                                              : hintFor(m_session.state(), m_session.hasCluster());
    if (m_hint->text() != words && !underMouse()) // Another number of lines would move everything below.
        m_hint->setText(words);
}

void FaultsPanel::setHintShown(bool shown)
{
    for (QWidget* each : {static_cast<QWidget*>(m_hintHeading), static_cast<QWidget*>(m_hint), static_cast<QWidget*>(m_scenarios)})
        each->setVisible(shown);
}

void FaultsPanel::dress()
{
    const Theme& theme = m_themes.theme();
    for (const Knob* knob : {&m_delay, &m_jitter, &m_loss, &m_duplicates}) {
        knob->value->setFont(theme.font(FontRole::MonoSmall));
        QPalette palette = knob->value->palette();
        palette.setColor(QPalette::WindowText, theme.color(ColorRole::TextMuted));
        knob->value->setPalette(palette);
    }
    m_hint->setFont(theme.font(FontRole::Small));
    m_hint->setMinimumHeight(hintLines * m_hint->fontMetrics().lineSpacing());
    m_sums->setFont(theme.font(FontRole::Caption));
    QPalette faint = m_sums->palette();
    faint.setColor(QPalette::WindowText, theme.color(ColorRole::TextMuted));
    m_sums->setPalette(faint);
    m_nothingWrong->setPalette(faint);
    m_shownFaults.clear();
    refresh();
}

void FaultsPanel::retranslate()
{
    m_networkHeading->setText(tr("NETWORK"));
    m_linksHeading->setText(tr("LINKS  from ↓ to →"));
    m_wrongHeading->setText(tr("ACTIVE FAULTS"));
    m_addHeading->setText(tr("INJECT A FAULT"));
    m_hintHeading->setText(tr("TRY THIS"));
    const QString key = m_actions.shortcutText(QStringLiteral("cluster.scenarios"));
    m_scenarios->setText(key.isEmpty() ? tr("Open a lesson") : tr("Open a lesson (%1)").arg(key));
    for (const Knob* knob : {&m_delay, &m_jitter, &m_loss, &m_duplicates}) {
        knob->title->setText(knob->name());
        knob->slider->setAccessibleName(knob->name());
    }
    m_shownFaults.clear();
    refresh();
}

void FaultsPanel::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace ui

#include "moc_faultspanel.cpp"
