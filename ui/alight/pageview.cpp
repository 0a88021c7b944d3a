// SPDX-License-Identifier: MIT
#include "ui/alight/pageview.h"

#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/consensus/changedlines.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QScrollBar>

namespace ui {

using alight::Line;
using alight::lineCount;

namespace {

constexpr std::chrono::milliseconds shines{1'400}; // of wall time at the present speed
constexpr std::size_t mostUses = 5;                // listed under an open line

} // namespace

PageView::PageView(Session& session, ThemeManager& themes, QWidget* parent)
    : QAbstractScrollArea(parent), m_session(session), m_themes(themes), m_narrator({}, [this] { return m_session.trace().get(); })
{
    accessible::install();
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::StrongFocus);
    viewport()->setMouseTracking(true);
    setAccessibleName(tr("Raft on a page"));
    connect(&m_session, &Session::opened, this, &PageView::reopen);
    connect(&m_session, &Session::refreshed, this, &PageView::refresh);
    connect(&m_session, &Session::frameChanged, this, &PageView::updateGlows);
    connect(&m_session, &Session::selectionChanged, this, [this] {
        refresh();
        if (std::holds_alternative<PacketRef>(m_session.selected()))
            verticalScrollBar()->setValue(0);
    });
    connect(&m_themes, &ThemeManager::changed, this, &PageView::lay);
    reopen();
}

void PageView::reopen()
{
    m_lastUses = {};
    m_lastUsesAt = 0;
    m_standings = {};
    m_glows = {};
    m_history.reset();
    m_decisionBox = {};
    refresh();
}

void PageView::refresh()
{
    if (!isVisible())
        return;
    const bool isOpen = m_session.isOpen();
    const std::uint64_t n = isOpen ? m_session.state().n : 0;
    std::uint64_t since = 0;
    if (isOpen)
        since = m_session.trace()->firstAtOrAfter(std::max(raft::Time(), m_session.playhead() - m_session.clusterTimeFor(shines)));
    for (std::size_t i = 0; i < lineCount; ++i)
        m_standings[i] = alight::standingOf(m_session.index(), static_cast<Line>(i), n, since);
    m_rules = isOpen ? m_session.state().rules() : raft::RuleBook();
    const std::size_t voters = isOpen && m_session.header().knows(raft::trace::Known::Rules) ? m_session.state().voterCount() : 0;
    if (std::exchange(m_voters, voters) != voters) {
        for (std::size_t i = 0; i < lineCount; ++i)
            m_alternatives.at(i) = voters > 0 ? alight::alternativesTo(static_cast<Line>(i), voters) : std::vector<raft::Rule>();
    }
    m_openUses.clear();
    m_openNext = 0;
    if (m_open) {
        const raft::index::EventSet uses = alight::usesOf(m_session.index(), *m_open);
        for (std::uint64_t use = uses.before(n + 1); use != 0 && m_openUses.size() < mostUses; use = uses.before(use))
            m_openUses.push_back(use);
        m_openNext = uses.after(n);
    }
    m_decision = decisionToShow();
    lay();
    updateGlows();
}

// A selected event or node narrows "the last step" down to that event's or that node's.
std::optional<decision::Decision> PageView::decisionToShow()
{
    if (!m_session.isOpen())
        return std::nullopt;
    if (m_isWithheld)
        return decision::Decision{tr("Answer the question first, so that the checks do not give it away.").toStdString(), {}, {}};
    if (!m_history)
        m_history.emplace(m_session.siblingHistory());
    const raft::index::RunIndex& run = m_session.index();
    decision::Decisions decisions(*m_history, run);
    const std::uint64_t playhead = m_session.state().n;
    if (const auto* message = std::get_if<PacketRef>(&m_session.selected()))
        return decisions.ofMessage(message->packet, playhead);
    const auto* selected = std::get_if<EventRef>(&m_session.selected());
    raft::trace::Event event;
    if (selected == nullptr || selected->n > playhead || !m_session.trace()->read(selected->n, event))
        return decisions.latest(playhead, m_session.selectedNode().value_or(raft::NodeId()));
    if (const auto listed = run.packets().ofEvent(event.n))
        return decisions.ofMessage(run.packets()[*listed].packet(), playhead);
    return decisions.latest(event.n, event.node);
}

// A pure function of the playhead: the light of a line fades with the cluster's time since its last use.
void PageView::updateGlows()
{
    if (!isVisible() || !m_session.isOpen())
        return;
    const std::uint64_t n = m_session.state().n;
    const raft::Time now = m_session.playhead();
    const auto length = static_cast<double>(std::max<std::int64_t>(1, m_session.clusterTimeFor(shines).count()));
    bool changed = false;
    for (std::size_t i = 0; i < lineCount; ++i) {
        std::optional<raft::Time>& used = m_lastUses[i];
        if (n != m_lastUsesAt) {
            const std::uint64_t last = alight::usesOf(m_session.index(), static_cast<Line>(i)).before(n + 1);
            used = last == 0 ? std::nullopt : std::optional(m_session.index().events().timeOf(last));
        }
        double glow = used ? std::clamp(1 - static_cast<double>((now - *used).count()) / length, 0.0, 1.0) : 0;
        if (m_themes.theme().reducedMotion() && glow > 0)
            glow = 1; // a plain mark
        changed = changed || glow != m_glows[i];
        m_glows[i] = glow;
    }
    m_lastUsesAt = n;
    if (changed)
        viewport()->update();
}

// ------------------------------------------------------------ words

QString PageView::introduction() const
{
    if (!m_session.isOpen())
        return tr("Start a cluster or open a recording. Each rule lights up here when a node uses it.");
    if (!m_session.header().knows(raft::trace::Known::Reasons))
        return tr("This run does not record why its nodes acted. A rule lights up only when an event shows it, so a dark rule may still have been used.");
    return tr("The rules of the paper's Figure 2, plus extensions. A rule lights up in the term's color when a node uses it. Click a rule to change it or to see its latest uses.");
}

QString PageView::switchedOff(Line line) const
{
    const alight::LineInfo& info = alight::info(line);
    QStringList off;
    for (const auto& rule : {info.rule, info.second}) {
        if (rule && !m_rules.isOn(*rule))
            off << rules::title(*rule);
    }
    QStringList lines;
    if (!off.isEmpty())
        lines << tr("Turned off: %1", "a rule of the rule book").arg(off.join(QStringLiteral(", ")));
    for (const raft::Rule rule : m_rules.hasChanges() ? alight::deviationsAt(line, m_rules) : std::vector<raft::Rule>()) {
        if (isChange(rule))
            lines << tr("Changed: %1", "a sentence").arg(rules::instead(rule));
    }
    return lines.join(u'\n');
}

const std::vector<raft::Rule>& PageView::alternativesTo(Line line) const
{
    return m_alternatives.at(static_cast<std::size_t>(line));
}

QString PageView::smallPrint(Line line) const
{
    const alight::Standing& now = standing(line);
    QString section = alight::section(line);
    if (!alternativesTo(line).empty())
        section = tr("%1 · can be changed", "section of the paper").arg(section);
    if (now.count == 0 && !m_session.index().knows(raft::trace::Known::Reasons))
        return tr("%1 · use unknown", "section of the paper").arg(section);
    if (now.count == 0)
        return tr("%1 · not used yet", "section of the paper").arg(section);
    const QString who = now.nodes.size() > 4 ? tr("%n nodes", nullptr, static_cast<int>(now.nodes.size())) : text::nodes(now.nodes);
    const QString count = tr("used %1×", "so many times").arg(text::of(now.count));
    return now.nodes.empty() ? tr("%1 · %2", "section of the paper, how often used").arg(section, count)
                             : tr("%1 · %2 · %3", "section of the paper, how often used, by whom lately").arg(section, count, who);
}

QString PageView::itemName(int item) const
{
    if (item < 0 || item >= itemCount())
        return {};
    const Row& row = rowOf(item);
    if (row.kind == Kind::Choice && isChosen(row))
        return tr("%1 (chosen)", "an alternative to a line").arg(row.text);
    if (row.kind != Kind::Line)
        return row.text;
    QStringList parts{row.text, smallPrint(*row.line)};
    if (glow(*row.line) > 0)
        parts << tr("in use now, term %1").arg(text::of(standing(*row.line).term));
    if (const QString off = switchedOff(*row.line); !off.isEmpty())
        parts << off;
    return parts.join(QStringLiteral(", "));
}

// ------------------------------------------------------------ items

QRect PageView::itemRect(int item) const
{
    if (item < 0 || item >= itemCount())
        return {};
    return rowOf(item).rect.translated(viewport()->pos()).translated(0, -verticalScrollBar()->value()).toAlignedRect();
}

int PageView::itemOf(Line line) const
{
    for (int i = 0; i < itemCount(); ++i) {
        if (rowOf(i).kind == Kind::Line && rowOf(i).line == line)
            return i;
    }
    return -1;
}

void PageView::showItem(int item)
{
    const QRectF rect = rowOf(item).rect;
    QScrollBar* bar = verticalScrollBar();
    const int margin = static_cast<int>(m_themes.theme().scaled(10));
    if (rect.top() - margin < bar->value())
        bar->setValue(item == 0 ? 0 : static_cast<int>(rect.top()) - margin);
    else if (rect.bottom() + margin > bar->value() + viewport()->height())
        bar->setValue(static_cast<int>(rect.bottom()) + margin - viewport()->height());
}

void PageView::selectItem(int item)
{
    if (item < 0 || item >= itemCount())
        return;
    m_current = item;
    showItem(item);
    accessible::announce(this, item);
    viewport()->update();
}

void PageView::setOpen(std::optional<Line> line)
{
    m_open = line;
    refresh();
}

void PageView::setWithheld(bool isWithheld)
{
    m_isWithheld = isWithheld;
    refresh();
}

void PageView::activate(int item)
{
    if (item < 0 || item >= itemCount())
        return;
    const Row row = rowOf(item);
    switch (row.kind) {
    case Kind::Line:
        setOpen(m_open == row.line ? std::nullopt : row.line);
        m_current = itemOf(*row.line); // what was open above it has closed
        for (int below = m_current + 1; below < itemCount() && rowOf(below).kind >= Kind::Choice; ++below)
            showItem(below);
        showItem(m_current);
        return;
    case Kind::Check:
        if (row.line) {
            setOpen(row.line);
            selectItem(itemOf(*row.line));
        }
        return;
    case Kind::Use:
    case Kind::Next:
        m_session.seekEvent(row.event);
        m_session.select(EventRef{row.event});
        return;
    case Kind::Switch: Q_EMIT ruleWanted(*row.rule); return;
    case Kind::Choice: return choose(row);
    case Kind::Harm: Q_EMIT harmWanted(); return;
    case Kind::Title:
    case Kind::Intro:
    case Kind::Heading:
    case Kind::Note: return;
    }
}

bool PageView::isChosen(const Row& choice) const
{
    const std::vector<raft::Rule> now = alight::deviationsAt(*choice.line, m_rules);
    return choice.rule ? std::ranges::contains(now, *choice.rule) : now.empty();
}

// A line has one form at a time, so this takes back the others.
void PageView::choose(const Row& choice)
{
    std::vector<raft::cluster::Command> commands;
    for (const raft::Rule rule : deviationsOf(m_rules)) {
        const bool isOfLine = std::ranges::contains(alight::deviationsAt(*choice.line, m_rules), rule);
        if ((isOfLine && rule != choice.rule) || (choice.rule && contradict(rule, *choice.rule)))
            commands.emplace_back(raft::cluster::command::SetRule{rule, !isChange(rule)});
    }
    if (choice.rule && !isChosen(choice))
        commands.emplace_back(raft::cluster::command::SetRule{*choice.rule, isChange(*choice.rule)});
    m_session.submitAll(commands);
}

// ------------------------------------------------------------ pointer and keys

int PageView::itemAt(QPoint point) const
{
    const QPointF at = QPointF(point) + QPointF(0, verticalScrollBar()->value());
    for (int i = 0; i < itemCount(); ++i) {
        QRectF target = rowOf(i).rect;
        if (rowOf(i).kind == Kind::Choice) // Its circle is left of its words.
            target.setLeft(0);
        if (target.contains(at))
            return i;
    }
    return -1;
}

void PageView::mousePressEvent(QMouseEvent* event)
{
    const int item = event->button() == Qt::LeftButton ? itemAt(event->position().toPoint()) : -1;
    if (item < 0)
        return;
    m_current = item;
    activate(item);
}

void PageView::mouseMoveEvent(QMouseEvent* event)
{
    const int item = itemAt(event->position().toPoint());
    viewport()->setCursor(item >= 0 && (rowOf(item).line || rowOf(item).event != 0 || rowOf(item).kind == Kind::Harm) ? Qt::PointingHandCursor : Qt::ArrowCursor);
    if (item == m_hovered)
        return;
    m_hovered = item;
    const bool isUse = item >= 0 && rowOf(item).kind == Kind::Use;
    m_session.hover(isUse ? Subject(EventRef{rowOf(item).event}) : Subject{});
    viewport()->update();
}

bool PageView::viewportEvent(QEvent* event)
{
    if (event->type() == QEvent::Leave && m_hovered >= 0) {
        m_hovered = -1;
        m_session.hover({});
        viewport()->update();
    }
    return QAbstractScrollArea::viewportEvent(event);
}

void PageView::keyPressEvent(QKeyEvent* event)
{
    const int last = itemCount() - 1;
    const bool isLine = m_current >= 0 && m_current <= last && rowOf(m_current).kind == Kind::Line;
    if (event->modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier) || last < 0)
        QAbstractScrollArea::keyPressEvent(event);
    else if (event->key() == Qt::Key_Down)
        selectItem(std::min(last, m_current + 1));
    else if (event->key() == Qt::Key_Up)
        selectItem(m_current < 0 ? last : std::max(0, m_current - 1));
    else if (event->key() == Qt::Key_Home)
        selectItem(0);
    else if (event->key() == Qt::Key_End)
        selectItem(last);
    else if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && m_current >= 0)
        activate(m_current);
    else if (event->key() == Qt::Key_Right && isLine && m_open != rowOf(m_current).line)
        activate(m_current);
    else if ((event->key() == Qt::Key_Left || event->key() == Qt::Key_Escape) && m_open && m_current >= 0) {
        const Line line = *m_open;
        setOpen(std::nullopt);
        selectItem(itemOf(line));
    } else
        QAbstractScrollArea::keyPressEvent(event);
}

void PageView::focusInEvent(QFocusEvent* event)
{
    QAbstractScrollArea::focusInEvent(event);
    viewport()->update();
}

void PageView::focusOutEvent(QFocusEvent* event)
{
    QAbstractScrollArea::focusOutEvent(event);
    viewport()->update();
}

void PageView::showEvent(QShowEvent* event)
{
    QAbstractScrollArea::showEvent(event);
    refresh();
}

void PageView::resizeEvent(QResizeEvent* event)
{
    QAbstractScrollArea::resizeEvent(event);
    lay();
}

void PageView::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange) {
        setAccessibleName(tr("Raft on a page"));
        refresh();
    }
    QAbstractScrollArea::changeEvent(event);
}

} // namespace ui
