// SPDX-License-Identifier: MIT
#include "ui/spacetime/spacetimepanel.h"

#include "raftcore/analysis/narration/text.h"
#include "ui/session/session.h"
#include "ui/spacetime/diagramlegend.h"
#include "ui/spacetime/lanechooser.h"
#include "ui/spacetime/stepsview.h"
#include "ui/theme/elidedlabel.h"
#include "ui/theme/icons.h"
#include "ui/theme/kind.h"
#include "ui/theme/plaintext.h"
#include "ui/theme/thememanager.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QToolButton>

#include <algorithm>

namespace ui {

using namespace spacetime;

namespace {

constexpr std::size_t mostTerms = 12;

// What the chips switch; crashes, faults, members and violations are always shown.
constexpr std::array chipCategories{Category::Elections, Category::Replication, Category::Heartbeats, Category::Clients, Category::Snapshots, Category::Disks};

} // namespace

SpaceTimePanel::SpaceTimePanel(Session& session, ThemeManager& themes, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_themes(themes)
    , m_view(new SpaceTimeView(session, themes, this))
    , m_steps(new StepsView(session, themes, this))
    , m_bar(new QWidget(this))
    , m_lanes(new LaneChooser(session, m_bar))
    , m_chipRow(new QWidget(m_bar))
    , m_filters(new QToolButton(m_bar))
    , m_what(new ElidedLabel(m_bar))
    , m_legend(new DiagramLegend(themes, this))
{
    auto* row = new QHBoxLayout(m_bar);
    addChips();
    row->addWidget(m_chipRow);
    setKind(m_filters, "pill");
    m_filters->setPopupMode(QToolButton::InstantPopup);
    m_filters->setMenu(new QMenu(m_filters));
    connect(m_filters->menu(), &QMenu::aboutToShow, this, &SpaceTimePanel::fillFilters);
    row->addWidget(m_filters);
    setKind(m_what, "caption");
    m_what->setAlignment(Qt::AlignVCenter | Qt::AlignRight);
    m_what->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    row->addWidget(m_what, 1);
    m_fold = new QToolButton(m_bar);
    setKind(m_fold, "pill");
    connect(m_fold, &QToolButton::clicked, m_steps, &StepsView::foldAll);
    row->addWidget(m_fold);
    m_cone = addTool("git-fork", [this] { m_view->setShowsCone(!m_view->showsCone()); });
    m_cone->setCheckable(true);
    m_turn = addTool("rotate", [this] { toggleDirection(); });
    m_less = addTool("zoom-out", [this] { m_scale == Scale::Time ? m_view->zoomHere(2) : m_steps->zoom(-1); });
    m_more = addTool("zoom-in", [this] { m_scale == Scale::Time ? m_view->zoomHere(0.5) : m_steps->zoom(1); });
    m_whole = addTool("arrows-left-right", [this] { m_view->showWholeRun(); });
    m_follow = addTool("focus-centered", [this] { m_scale == Scale::Time ? m_view->keepUp() : m_steps->follow(); });
    m_follow->setCheckable(true);
    m_key = addTool("help", [this] { fold(); });
    m_key->setCheckable(true);
    m_key->setObjectName(QStringLiteral("key"));
    m_save = addTool("camera", [this] { Q_EMIT pictureWanted(); });
    row->addWidget(m_lanes);
    m_bySteps = addScale(Scale::Steps);
    m_byTime = addScale(Scale::Time);
    m_bar->installEventFilter(this);
    auto* all = new QVBoxLayout(this);
    all->setContentsMargins(0, 0, 0, 0);
    all->setSpacing(0);
    all->setSizeConstraint(QLayout::SetNoConstraint); // the hint below is smaller than all buttons at once
    m_bar->setMinimumWidth(1);
    all->addWidget(m_bar);
    auto* body = new QHBoxLayout;
    body->addWidget(m_steps, 1);
    body->addWidget(m_view, 1);
    m_view->hide();
    setFocusProxy(m_steps);
    body->addWidget(m_legend);
    all->addLayout(body, 1);
    connect(m_view, &SpaceTimeView::changed, this, &SpaceTimePanel::showNow);
    connect(m_steps, &StepsView::changed, this, &SpaceTimePanel::showNow, Qt::QueuedConnection); // after all changes
    connect(m_view, &SpaceTimeView::menuWanted, this, &SpaceTimePanel::menuWanted);
    connect(m_steps, &StepsView::menuWanted, this, &SpaceTimePanel::menuWanted);
    connect(m_lanes, &LaneChooser::changed, this, &SpaceTimePanel::takeLanes);
    connect(&m_session, &Session::opened, this, &SpaceTimePanel::takeLanes);
    connect(&m_session, &Session::refreshed, this, &SpaceTimePanel::showNow);
    connect(&m_themes, &ThemeManager::changed, this, &SpaceTimePanel::takeTheme);
    retranslate();
    takeTheme();
}

QToolButton* SpaceTimePanel::addTool(const char* icon, std::function<void()> does)
{
    auto* button = new QToolButton(m_bar);
    setKind(button, "quiet");
    button->setIcon(themedIcon(QString::fromLatin1(icon), m_themes));
    button->setFocusPolicy(Qt::TabFocus);
    connect(button, &QToolButton::clicked, this, [this, does = std::move(does)] {
        does();
        showNow();
    });
    m_bar->layout()->addWidget(button);
    return button;
}

QToolButton* SpaceTimePanel::addScale(Scale scale)
{
    auto* button = new QToolButton(m_bar);
    setKind(button, "chip");
    button->setCheckable(true);
    button->setFocusPolicy(Qt::TabFocus);
    connect(button, &QToolButton::clicked, this, [this, scale] { setScale(scale); });
    m_bar->layout()->addWidget(button);
    return button;
}

// By time shows the stretch that the steps covered. If the user has moved it, By steps then ends where it ends, or
// follows the playhead if it has that.
void SpaceTimePanel::setScale(Scale scale)
{
    if (std::exchange(m_scale, scale) == scale)
        return showNow();
    QWidget* wanted = scale == Scale::Time ? static_cast<QWidget*>(m_view) : m_steps;
    const bool hadFocus = hasFocus();
    const bool hasSteps = m_session.isOpen() && m_steps->isVisible() && m_steps->sheet().events.last != 0;
    const auto [from, to] = scale == Scale::Time && hasSteps ? m_steps->times() : std::pair(m_view->range().from, m_view->range().to);
    (scale == Scale::Time ? static_cast<QWidget*>(m_steps) : m_view)->hide(); // first, so that the other gets all the room
    wanted->show();
    setFocusProxy(wanted);
    if (hadFocus)
        wanted->setFocus();
    const raft::Duration margin = std::max((to - from) / 20, raft::Duration(500));
    if (scale == Scale::Time) {
        if (hasSteps)
            m_view->setRange({from - margin, to + margin});
        m_rangeOfSteps = m_view->range();
    } else if (m_view->range() != m_rangeOfSteps) {
        m_session.playhead() < from || m_session.playhead() > to ? m_steps->showUpTo(to) : m_steps->follow();
    }
    fold();
    showNow();
}

void SpaceTimePanel::takeLanes()
{
    m_steps->setHiddenNodes(m_lanes->hiddenNodes());
    Filter filter = m_view->index().filter();
    filter.hidden.reset();
    for (const raft::NodeId& node : m_lanes->hiddenNodes()) {
        if (const auto row = m_session.index().timeline().find(node); row && *row < filter.hidden.size())
            filter.hidden.set(*row);
    }
    m_view->setFilter(filter);
}

void SpaceTimePanel::addChips()
{
    auto* chips = new QHBoxLayout(m_chipRow);
    chips->setContentsMargins(0, 0, 0, 0);
    chips->setSpacing(4);
    for (const Category category : chipCategories) {
        auto* chip = new QToolButton(m_chipRow);
        setKind(chip, "chip");
        chip->setCheckable(true);
        chip->setChecked(true);
        chip->setFocusPolicy(Qt::TabFocus);
        connect(chip, &QToolButton::clicked, this, [this, category](bool on) { toggle(category, on); });
        chips->addWidget(chip);
        m_chips.push_back({category, chip});
    }
}

void SpaceTimePanel::toggle(Category category, bool on)
{
    Filter filter = m_view->index().filter();
    filter.set(category, on);
    m_view->setFilter(filter);
}

// All that narrows what is shown: kinds, and one term.
void SpaceTimePanel::fillFilters()
{
    QMenu* menu = m_filters->menu();
    menu->clear();
    const Filter now = m_view->index().filter();
    const auto add = [&](QMenu* to, const QString& title, bool on, std::function<void(Filter&)> change) {
        QAction* action = to->addAction(withoutMnemonic(title));
        action->setCheckable(true);
        action->setChecked(on);
        connect(action, &QAction::triggered, this, [this, change = std::move(change)] {
            Filter filter = m_view->index().filter();
            change(filter);
            m_view->setFilter(filter);
        });
    };
    for (const Chip& chip : m_chips)
        add(menu, Narrator::category(chip.category), now.has(chip.category), [category = chip.category, on = !now.has(chip.category)](Filter& filter) { filter.set(category, on); });
    menu->addSeparator();
    QMenu* terms = menu->addMenu(tr("Term"));
    add(terms, tr("All terms"), !now.term, [](Filter& filter) { filter.term.reset(); });
    std::vector<std::uint32_t> found; // those in sight
    for (const LaneShape& lane : m_view->diagram().lanes) {
        for (const timeline::BandShape& band : lane.bands)
            found.push_back(static_cast<std::uint32_t>(band.term.value()));
    }
    if (now.term)
        found.push_back(*now.term);
    std::sort(found.begin(), found.end());
    found.erase(std::unique(found.begin(), found.end()), found.end());
    const std::size_t first = found.size() > mostTerms ? found.size() - mostTerms : 0;
    for (std::size_t i = first; i < found.size(); ++i)
        add(terms, tr("Term %1").arg(found[i]), now.term == found[i], [term = found[i]](Filter& filter) { filter.term = term; });
}

void SpaceTimePanel::lendBar(QBoxLayout* row)
{
    if (row != nullptr)
        row->addWidget(m_bar, 1);
    else
        qobject_cast<QBoxLayout*>(layout())->insertWidget(0, m_bar);
}

void SpaceTimePanel::drawOn(QPainter& painter, QSizeF size, const Theme& theme)
{
    m_scale == Scale::Time ? m_view->drawOn(painter, size, theme) : m_steps->drawOn(painter, size, theme);
}

void SpaceTimePanel::toggleDirection()
{
    m_view->setDirection(m_view->direction() == Direction::Rightwards ? Direction::Downwards : Direction::Rightwards);
}

// ------------------------------------------------------------ the bar

void SpaceTimePanel::showNow()
{
    const Filter& filter = m_view->index().filter();
    for (const Chip& chip : m_chips)
        chip.button->setChecked(filter.has(chip.category));
    m_cone->setChecked(m_view->showsCone());
    const bool isByTime = m_scale == Scale::Time;
    m_bySteps->setChecked(!isByTime);
    m_byTime->setChecked(isByTime);
    m_fold->setVisible(!isByTime && m_steps->hasUnfolded());
    m_follow->setChecked(isByTime ? m_view->keepsUp() && !m_view->showsWholeRun() : !m_steps->isVisible() || m_steps->hasPlayhead());
    QStringList parts;
    if (isByTime && filter.term)
        parts << tr("term %1").arg(*filter.term);
    if (m_session.isOpen() && m_view->isVisible() && m_view->index().lanes() > 0) {
        parts << text::duration(m_view->range().length());
        if (m_session.index().reveals(raft::trace::Known::Messages))
            parts << tr("%Ln messages", nullptr, static_cast<int>(std::min<std::uint64_t>(m_view->diagram().messages, 2'000'000'000)));
    }
    m_what->setText(parts.join(QStringLiteral(" · ")));
}

void SpaceTimePanel::takeTheme()
{
    const Theme& theme = m_themes.theme();
    const int gap = theme.pixels(SizeRole::GapTiny);
    m_bar->layout()->setContentsMargins(theme.pixels(SizeRole::Gap) + gap, 1, theme.pixels(SizeRole::Gap), 1);
    m_bar->layout()->setSpacing(gap);
    fold();
    showNow();
}

// The chips may take half the bar; beyond that they fold into the filters' menu. Where it is narrow, what wheel and keys
// do as well has no button.
void SpaceTimePanel::fold()
{
    const bool isByTime = m_scale == Scale::Time;
    const auto isWider = [this](double width) { return m_bar->width() >= m_themes.theme().scaled(width); };
    int tools = 0;
    for (const QToolButton* tool : m_bar->findChildren<QToolButton*>(Qt::FindDirectChildrenOnly))
        tools += tool == m_fold ? 0 : tool->sizeHint().width() + m_bar->layout()->spacing();
    const int room = m_bar->width() - tools - 4 * m_themes.theme().pixels(SizeRole::Gap); // less the margins
    m_chipRow->setVisible(isByTime && m_chipRow->sizeHint().width() <= std::min(m_bar->width() * 6 / 10, room));
    m_filters->setVisible(isByTime);
    for (QToolButton* button : {m_cone, m_turn, m_key})
        button->setVisible(isByTime && (room >= 0 || isWider(560)));
    m_whole->setVisible(isByTime && room >= 0);
    for (QToolButton* button : {m_less, m_more})
        button->setVisible(isByTime ? room >= 0 : isWider(480));
    m_legend->setVisible(isByTime && m_key->isChecked());
}

QSize SpaceTimePanel::minimumSizeHint() const
{
    const QSize view = m_view->minimumSizeHint();
    int tools = 40;
    for (const QToolButton* button : std::initializer_list<const QToolButton*>{m_filters, m_follow, m_save, m_lanes, m_bySteps, m_byTime})
        tools += button->sizeHint().width();
    return {std::max(view.width(), tools), view.height() + m_filters->sizeHint().height() + 8};
}

bool SpaceTimePanel::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Resize)
        fold();
    return QWidget::eventFilter(watched, event);
}

void SpaceTimePanel::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

void SpaceTimePanel::retranslate()
{
    for (const Chip& chip : m_chips)
        chip.button->setText(Narrator::category(chip.category));
    const auto name = [](QToolButton* button, const QString& words, const QString& more) {
        button->setAccessibleName(words);
        button->setToolTip(words + QLatin1Char('\n') + more);
    };
    m_filters->setText(tr("Filters"));
    m_filters->setToolTip(tr("Filter messages and events by kind and term"));
    m_bySteps->setText(tr("By steps"));
    m_bySteps->setToolTip(tr("Give each step the room that its words need, and fold idle time"));
    m_byTime->setText(tr("By time"));
    m_byTime->setToolTip(tr("Draw every message to the scale of time"));
    m_fold->setText(tr("Fold again"));
    name(m_cone, tr("Causes and effects"), tr("Point at an event or message to highlight its possible causes and effects"));
    name(m_turn, tr("Rotate"), tr("Switch between a horizontal and a vertical time axis"));
    name(m_less, tr("Zoom out"), tr("Show more of the run"));
    name(m_more, tr("Zoom in"), tr("Show less of the run, and larger"));
    name(m_whole, tr("Zoom to fit"), tr("Show the whole run"));
    name(m_follow, tr("Follow the playhead"), tr("Scroll to keep the playhead in view"));
    name(m_key, tr("Legend"), tr("Show what the lines and marks mean"));
    name(m_save, tr("Export picture…"), tr("PNG, SVG or PDF"));
    fold();
    showNow();
}

} // namespace ui
