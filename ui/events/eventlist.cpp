// SPDX-License-Identifier: MIT
#include "ui/events/eventlist.h"

#include "raftcore/analysis/narration/citationtext.h"
#include "raftcore/analysis/narration/faultgroups.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/why/outagewords.h"
#include "ui/session/outagetravel.h"
#include "ui/session/session.h"
#include "ui/theme/textlines.h"
#include "ui/theme/thememanager.h"

#include <QClipboard>
#include <QContextMenuEvent>
#include <QGuiApplication>
#include <QHelpEvent>
#include <QLocale>
#include <QMenu>
#include <QPainter>
#include <QScrollBar>
#include <QToolTip>

namespace ui {

namespace {

constexpr int pollMs = 20;
constexpr qsizetype mostStories = 2'000;
constexpr double narrow = 290; // at scale 1: then the sentence needs the room of the time, which the tool tip tells
constexpr int mostLines = 2;   // of a sentence, so that ten fit into a low window; the selected one is whole

bool beginsAction(const raft::trace::Event& event)
{
    using namespace raft::trace;
    return raft::index::EventClass{event.body.index()}.is<CommandGiven, FaultBegan, FaultHealed>();
}

// The nodes that asked for pre-votes for a term, up to a time.
std::vector<raft::NodeId> preCandidatesFor(const raft::index::Timeline& timeline, raft::Term term, raft::Time until)
{
    std::vector<raft::NodeId> nodes;
    for (const raft::index::NodeLife& node : timeline.nodes()) {
        if (std::ranges::any_of(node.spans, [&](const raft::index::Span& span) {
                return span.standing == raft::index::Standing::PreCandidate && span.term.next() == term && span.from <= until;
            }))
            nodes.push_back(node.id);
    }
    return nodes;
}

} // namespace

EventList::EventList(Session& session, ThemeManager& themes, QWidget* parent)
    : QAbstractScrollArea(parent), m_session(session), m_themes(themes)
{
    accessible::install();
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    viewport()->setMouseTracking(true);
    setAccessibleName(tr("Events"));
    takeTheme();
    connect(&m_themes, &ThemeManager::changed, this, &EventList::takeTheme);
    connect(&m_session, &Session::opened, this, [this] {
        m_index.open(m_session.trace(), m_session.index());
        m_stories.clear();
        m_rows = 0;
        verticalScrollBar()->setValue(0);
    });
    connect(&m_session, &Session::refreshed, this, &EventList::refresh);
    const auto repaint = [this] { viewport()->update(); };
    connect(&m_session, &Session::selectionChanged, this, repaint);
    connect(&m_session, &Session::selectionChanged, this, &EventList::updateRows); // A row opens.
    connect(&m_session, &Session::hoverChanged, this, repaint);
    connect(verticalScrollBar(), &QScrollBar::actionTriggered, this, [this] { m_within = 0; });
    m_poll.setSingleShot(true);
    connect(&m_poll, &QTimer::timeout, this, &EventList::refresh);
    if (m_session.isOpen())
        m_index.open(m_session.trace(), m_session.index());
}

void EventList::takeTheme()
{
    const Theme& theme = m_themes.theme();
    m_lineHeight = QFontMetricsF(theme.font(FontRole::Small)).lineSpacing();
    m_rowHeight = m_lineHeight + theme.scaled(7);
    m_stories.clear();
    updateRows();
    viewport()->update();
}

void EventList::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange) {
        m_stories.clear();
        setAccessibleName(tr("Events"));
        viewport()->update();
    }
    QAbstractScrollArea::changeEvent(event);
}

void EventList::setFilter(const events::Filter& filter)
{
    m_index.setFilter(filter);
    m_stories.clear();
    refresh();
}

void EventList::showEvent(QShowEvent* event)
{
    QAbstractScrollArea::showEvent(event);
    refresh();
}

void EventList::refresh()
{
    if (!isVisible() || !m_session.isOpen())
        return;
    m_index.setPlayhead(m_session.state().n, m_session.isStepping());
    m_index.update(m_session.index());
    if (m_index.isSearching())
        m_poll.start(pollMs);
    updateRows();
    viewport()->update();
    Q_EMIT rowsChanged();
}

void EventList::updateRows()
{
    const std::size_t rows = m_session.isOpen() ? m_index.countUpTo(m_index.filter().outagesOnly ? m_index.run().size() : m_session.state().n) : 0;
    QScrollBar* bar = verticalScrollBar();
    const bool atTop = bar->value() == 0;
    const auto added = static_cast<std::ptrdiff_t>(rows) - static_cast<std::ptrdiff_t>(m_rows);
    m_rows = rows;
    bar->setSingleStep(1);
    bar->setRange(0, rows == 0 ? 0 : static_cast<int>(firstAbove(rows - 1)));
    m_within = rows == 0 ? 0 : std::min(m_within, std::max(0.0, heightOf(static_cast<std::size_t>(bar->value())) - viewport()->height()));
    bar->setPageStep(std::max(1, static_cast<int>(rowsInSight().size()) - 1));
    if (!atTop && added > 0) // keeps what is being read in its place
        bar->setValue(bar->value() + static_cast<int>(added));
}

void EventList::resizeEvent(QResizeEvent* event)
{
    QAbstractScrollArea::resizeEvent(event);
    if (event->size().width() != event->oldSize().width())
        m_stories.clear();
    updateRows();
}

std::uint64_t EventList::eventOfRow(std::size_t row) const
{
    return row < m_rows ? m_index.at(m_rows - 1 - row) : 0;
}

const EventList::Told& EventList::told(std::uint64_t n) const
{
    const auto found = m_stories.constFind(n);
    const std::size_t folded = m_index.foldedInto(n, m_session.state().n).size();
    const bool isSelected = m_session.selected() == Subject(EventRef{n});
    const std::uint64_t toldAt = m_index.electionOf(n) || m_index.outageOf(n) ? m_session.state().n + m_index.run().size() : 0;
    if (found != m_stories.constEnd() && found->toldAt == toldAt && found->folded == folded && found->isSelected == isSelected)
        return *found;
    if (m_stories.size() > mostStories)
        m_stories.clear();
    raft::trace::Event event;
    m_index.event(n, event);
    const Theme& theme = m_themes.theme();
    Story story = m_index.narrator().tell(event);
    if (folded > 0 && !beginsAction(event))
        story.sentence = tr("(%1×) %2", "how often, what happened").arg(text::of(std::uint64_t{folded + 1}), story.sentence).toStdString();
    QString source;
    if (const auto& files = m_session.header().sources; event.source.line != 0 && event.source.file < files.size()) {
        const std::string& path = files[event.source.file];
        source = QStringLiteral("%1:%2").arg(text::plain(path.substr(path.rfind('/') + 1), 60), QString::number(event.source.line));
    }
    Told words{event, story, {}, folded, source, isSelected};
    words.toldAt = toldAt;
    if (beginsAction(event) && m_index.shows(n))
        tellAction(words);
    sumUp(words);
    const double room = std::max(theme.scaled(40), viewport()->width() - theme.scaled(4) - columnsFor(words.story.subject).sentence);
    const auto add = [&](const QString& sentence, bool isWhole) {
        if (!sentence.isEmpty())
            words.lines << inLines(sentence, theme.font(FontRole::Small), room, isWhole ? 4 * mostLines : mostLines);
    };
    add(words.outage, true);
    words.outageLines = words.lines.size();
    add(words.story.sentence, isSelected);
    for (const QString& sentence : std::as_const(words.more))
        add(sentence, true);
    return *m_stories.insert(n, std::move(words));
}

// The row of faults that repeat or end by themselves tells all of them. If that brings one node back, it says so.
void EventList::tellTimedFaults(Told& words) const
{
    using namespace raft::trace;
    const auto folded = m_index.foldedInto(words.event.n, m_session.state().n);
    const bool begins = std::holds_alternative<FaultBegan>(words.event.body);
    FaultGroup faults;
    for (const raft::index::FaultSpan& span : m_index.run().timeline().faults()) {
        if (const std::uint64_t n = begins ? span.began : span.healed; n == words.event.n || std::ranges::binary_search(folded, n))
            faults.push_back({span.id, span.fault});
    }
    if (faults.size() > 1) {
        const Text form = begins ? Narrator::tr("repeats: %1", "a fault …; what it is") : Narrator::tr("ends: %1", "a fault …; what it was");
        words.story.sentence = form.arg(wordsOfFaults(faults, m_session.state().dataCenters));
        return;
    }
    const auto back = std::ranges::find_if(folded, [this](std::uint32_t n) { return m_index.run().events().classOf(n).is<Started, Resumed>(); });
    if (Event event; back != folded.end() && m_index.event(*back, event))
        words.story = m_index.narrator().tell(event);
}

void EventList::tellAction(Told& words) const
{
    using namespace raft::trace;
    constexpr qsizetype maxEffects = 200; // An action on every link has thousands.
    const auto folded = m_index.foldedInto(words.event.n, m_session.state().n);
    if (!std::holds_alternative<CommandGiven>(words.event.body) && !folded.empty())
        tellTimedFaults(words);
    words.story.weight = Weight::Headline;
    const Narrator narrator = m_index.narrator();
    Event effect;
    for (const std::uint32_t n : folded) {
        if (!m_index.event(n, effect) || std::holds_alternative<CommandGiven>(effect.body))
            continue;
        // A repetition belongs to the action, and not to the node that one of its rounds has struck.
        if (auto* began = std::get_if<FaultBegan>(&effect.body); began && began->repeat && began->repeat->round == 1)
            began->repeat.reset();
        const auto* healed = std::get_if<FaultHealed>(&effect.body);
        const raft::index::FaultSpan* span = healed ? m_index.run().timeline().fault(healed->id, n) : nullptr;
        const Text line = span && span->id != healed->id ? Text(tr("no more rounds follow").toStdString()) : narrator.tell(effect).line();
        if (line == words.story.line())
            continue;
        words.opens = true;
        if (!words.isSelected)
            return;
        if (words.more.size() == maxEffects) {
            words.more << QStringLiteral("…");
            return;
        }
        words.more << line;
    }
}

void EventList::sumUp(Told& words) const
{
    const std::uint64_t n = words.event.n;
    const raft::index::Timeline& timeline = m_index.run().timeline();
    const ElectionRun* election = m_index.electionOf(n);
    if (election != nullptr) {
        constexpr std::size_t maxTerms = 200; // A node that is cut off can begin thousands.
        words.opens = true;
        words.story.weight = Weight::Headline;
        words.story.sentence = electionWords(timeline.leadership(), *election);
        const std::size_t count = election->terms.size();
        for (std::size_t i = 0; words.isSelected && i < std::min(count, maxTerms); ++i) {
            const raft::Term term = election->terms[count - 1 - i];
            words.more << ballotWords(timeline.leadership(), term, m_session.state().n, i > 0);
            if (const auto asking = preCandidatesFor(timeline, term, words.event.t); !asking.empty())
                words.more << tr("Before term %1, %2 asked for pre-votes").arg(text::of(term), text::nodesInShort(asking));
        }
        if (words.isSelected && count > maxTerms)
            words.more << tr("and %Ln earlier terms", nullptr, static_cast<int>(count - maxTerms));
    }
    const raft::index::Outage* outage = m_index.outageOf(n);
    if (outage == nullptr)
        return;
    const raft::Time now = m_index.filter().outagesOnly ? m_index.run().lastTime() : m_session.state().t;
    words.outage = ui::why::outageHeadline(timeline, *outage, now);
    if (election == nullptr && !m_index.shows(n))
        words.story = {Category::Faults, Weight::Headline, tr("Outage").toStdString(), {}, {}};
    words.opens = true;
    for (const Text& line : words.isSelected ? ui::why::outageDetails(timeline, *outage, now) : TextList())
        words.more << line;
}

// ------------------------------------------------------------ where rows stand

EventList::Columns EventList::columnsFor(const QString& subject) const
{
    const Theme& theme = m_themes.theme();
    Columns columns;
    double x = theme.scaled(4);
    if (viewport()->width() >= theme.scaled(narrow)) {
        columns.timeWidth = QFontMetricsF(theme.font(FontRole::MonoSmall)).horizontalAdvance(QStringLiteral("000.000"));
        x += columns.timeWidth + theme.scaled(6);
    }
    columns.dot = x + 3;
    columns.subject = x + theme.scaled(11);
    columns.sentence = columns.subject + std::max(theme.scaled(16), QFontMetricsF(theme.font(FontRole::SmallStrong)).horizontalAdvance(subject)) + theme.scaled(5);
    return columns;
}

double EventList::heightOf(std::size_t row) const
{
    const Told& words = told(eventOfRow(row));
    const auto lines = words.lines.size() + (words.source.isEmpty() ? 0 : 1);
    return m_rowHeight + static_cast<double>(std::max<qsizetype>(1, lines) - 1) * m_lineHeight;
}

std::size_t EventList::firstAbove(std::size_t row) const
{
    double left = viewport()->height() - heightOf(row);
    while (row > 0 && (left -= heightOf(row - 1)) >= 0)
        --row;
    return row;
}

std::vector<EventList::Row> EventList::rowsInSight() const
{
    std::vector<Row> rows;
    double top = -m_within;
    for (auto row = static_cast<std::size_t>(verticalScrollBar()->value()); row < m_rows && top < viewport()->height(); ++row) {
        rows.push_back({row, QRectF(0, top, viewport()->width(), heightOf(row))});
        top = rows.back().area.bottom();
    }
    return rows;
}

QString EventList::rowText(std::size_t row) const
{
    const std::uint64_t n = eventOfRow(row);
    return n == 0 ? QString() : inOneLine(n);
}

QString EventList::inOneLine(std::uint64_t n) const
{
    const Told& words = told(n);
    QStringList sentences = QStringList{words.story.sentence, words.outage} + words.more;
    sentences.removeAll(QString());
    const QString line = tr("%1  %2  %3", "time, who, what").arg(text::clock(words.event.t), words.story.subject, sentences.join(QStringLiteral("  ")));
    return words.source.isEmpty() ? line : line + QStringLiteral("  ") + words.source;
}

// ------------------------------------------------------------ painting

void EventList::paintEvent(QPaintEvent*)
{
    QPainter painter(viewport());
    const Theme& theme = m_themes.theme();
    painter.fillRect(viewport()->rect(), theme.color(ColorRole::Surface));
    painter.setRenderHint(QPainter::Antialiasing);
    if (m_rows == 0) {
        painter.setFont(theme.font(FontRole::Small));
        painter.setPen(theme.color(ColorRole::TextMuted));
        painter.drawText(viewport()->rect().adjusted(16, 12, -16, -12), Qt::AlignHCenter | Qt::AlignTop | Qt::TextWordWrap,
                         m_index.isSearching()             ? tr("Searching…")
                         : m_index.filter().outagesOnly && m_index.filter().text.isEmpty()
                             ? (m_index.run().knowsOutages() ? tr("There has been no outage.") : tr("The outages of this run are unknown."))
                         : m_index.filter().text.isEmpty() ? tr("No events yet. Use the filters above to show more.")
                                                           : tr("No events up to the playhead match your search."));
        return;
    }
    for (const Row& row : rowsInSight())
        drawRow(painter, row.row, row.area);
    m_focusFrame.paint(painter, viewport()->rect(), theme);
}

void EventList::drawRow(QPainter& painter, std::size_t row, const QRectF& area) const
{
    const Theme& theme = m_themes.theme();
    const std::uint64_t n = eventOfRow(row);
    const Told& words = told(n);
    const raft::trace::Event& event = words.event;
    const Story& story = words.story;
    const Columns columns = columnsFor(story.subject);
    const Subject me = EventRef{n};
    const auto packet = events::packetOf(event);
    const bool hovered = m_session.hovered() == me || (packet && m_session.hovered() == Subject(PacketRef{*packet}));
    const auto* violated = std::get_if<raft::trace::Violated>(&event.body);
    const bool alarm = violated != nullptr && !violated->assumption; // a broken assumption keeps the colour of faults
    if (m_session.selected() == me || hovered) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(theme.color(m_session.selected() == me ? ColorRole::Selection : ColorRole::Hover));
        painter.drawRoundedRect(area.adjusted(4, 0, -4, 0), 4, 4);
    }
    const QRectF line(area.left(), area.top(), area.width(), m_rowHeight); // the first one
    const auto behind = [&line](double x) { return QRectF(line.left() + x, line.top(), line.width() - x, line.height()); };
    if (columns.timeWidth > 0) {
        painter.setFont(theme.font(FontRole::MonoSmall));
        painter.setPen(theme.color(ColorRole::TextFaint));
        QLocale locale;
        locale.setNumberOptions(QLocale::OmitGroupSeparator);
        painter.drawText(QRectF(line.left() + theme.scaled(4), line.top(), columns.timeWidth, line.height()), Qt::AlignVCenter | Qt::AlignRight,
                         locale.toString(static_cast<double>(event.t.count()) / 1e6, 'f', event.t < std::chrono::seconds(1'000) ? 3 : 1));
    }
    QColor dot = theme.color(ColorRole::Fault);
    if (alarm)
        dot = theme.color(ColorRole::Alarm);
    else if (beginsAction(event) && static_cast<Category>(m_index.run().events().classOf(n).label.category) != Category::Faults)
        dot = theme.color(ColorRole::Accent);
    else if (story.category != Category::Faults && !event.node.isEmpty())
        dot = theme.termColor(m_index.termOf(n).value()); // of then, not of the playhead
    painter.setPen(Qt::NoPen);
    painter.setBrush(dot);
    const double below = words.story.sentence.isEmpty() ? 0 : static_cast<double>(words.outageLines) * m_lineHeight; // of the event itself
    const QPointF sign(line.left() + columns.dot, line.center().y() + below);
    if (!words.opens)
        painter.drawEllipse(sign, 3, 3);
    else if (words.isSelected)
        painter.drawPolygon(QPolygonF{{sign + QPointF(-4.5, -3), sign + QPointF(4.5, -3), sign + QPointF(0, 4)}});
    else
        painter.drawPolygon(QPolygonF{{sign + QPointF(-3, -4.5), sign + QPointF(4, 0), sign + QPointF(-3, 4.5)}});

    painter.setFont(theme.font(FontRole::SmallStrong));
    painter.setPen(alarm ? theme.color(ColorRole::Alarm) : theme.color(ColorRole::Text));
    painter.drawText(behind(columns.subject).translated(0, below), Qt::AlignVCenter | Qt::AlignLeft, story.subject);

    painter.setFont(theme.font(FontRole::Small));
    const ColorRole ink = alarm ? ColorRole::Alarm : story.weight == Weight::Headline ? ColorRole::Text : ColorRole::TextMuted;
    for (qsizetype i = 0; i < words.lines.size(); ++i) {
        painter.setPen(theme.color(i < words.outageLines ? ColorRole::Fault : ink));
        painter.drawText(behind(columns.sentence).translated(0, static_cast<double>(i) * m_lineHeight), Qt::AlignVCenter | Qt::AlignLeft, words.lines[i]);
    }
    if (words.source.isEmpty())
        return;
    QFont font = painter.font();
    font.setUnderline(true);
    painter.setFont(font);
    painter.setPen(theme.color(ColorRole::Accent));
    const QRectF link = linkOf(words, area);
    painter.drawText(link, Qt::AlignVCenter | Qt::AlignLeft, QFontMetricsF(font).elidedText(words.source, Qt::ElideLeft, link.width()));
}

QRectF EventList::linkOf(const Told& words, const QRectF& area) const
{
    const double left = columnsFor(words.story.subject).sentence;
    const double width = QFontMetricsF(m_themes.theme().font(FontRole::Small)).horizontalAdvance(words.source) + 2;
    return {left, area.bottom() - (m_rowHeight + m_lineHeight) / 2, std::min(width, area.right() - left), m_lineHeight};
}

bool EventList::isOverLink(QPointF point) const
{
    const std::vector<Row> rows = rowsInSight();
    return std::any_of(rows.begin(), rows.end(), [&](const Row& row) {
        const Told& words = told(eventOfRow(row.row));
        return !words.source.isEmpty() && linkOf(words, row.area).contains(point);
    });
}

// ------------------------------------------------------------ pointer and keys

std::optional<std::size_t> EventList::rowAt(QPointF point) const
{
    for (const Row& row : rowsInSight()) {
        if (row.area.contains(point))
            return row.row;
    }
    return std::nullopt;
}

void EventList::mousePressEvent(QMouseEvent* event)
{
    const auto row = rowAt(event->position());
    if (!row)
        return;
    const std::uint64_t n = eventOfRow(*row);
    const bool followsLink = event->button() == Qt::LeftButton && isOverLink(event->position());
    m_session.select(EventRef{n});
    if (told(n).opens)
        selectRow(static_cast<std::ptrdiff_t>(*row)); // so that all of it comes into view
    if (followsLink)
        Q_EMIT sourceRequested(told(n).event.source);
}

void EventList::mouseDoubleClickEvent(QMouseEvent* event)
{
    if (const auto row = rowAt(event->position()))
        goTo(eventOfRow(*row));
}

void EventList::goTo(std::uint64_t n)
{
    if (const raft::index::Outage* outage = m_index.outageOf(n); outage != nullptr && told(n).story.sentence.isEmpty())
        return goToOutage(m_session, *outage);
    // At its command, an action has not done anything yet.
    const raft::index::EventTable& events = m_index.run().events();
    std::uint64_t last = n;
    for (const std::uint32_t effect : m_index.foldedInto(n, events.size())) {
        if (events.timeOf(effect) != events.timeOf(n))
            break;
        last = effect;
    }
    m_session.seekEvent(last);
}

void EventList::mouseMoveEvent(QMouseEvent* event)
{
    const auto row = rowAt(event->position());
    viewport()->setCursor(isOverLink(event->position()) ? Qt::PointingHandCursor : Qt::ArrowCursor);
    m_session.hover(row ? hoverOf(*row) : Subject{});
}

Subject EventList::hoverOf(std::size_t row) const
{
    raft::trace::Event event;
    const std::uint64_t n = eventOfRow(row);
    if (n == 0 || !m_index.event(n, event))
        return {};
    const auto packet = events::packetOf(event);
    return packet ? Subject(PacketRef{*packet}) : Subject(EventRef{n});
}

void EventList::contextMenuEvent(QContextMenuEvent* event)
{
    if (event->reason() == QContextMenuEvent::Mouse) {
        if (const auto row = rowAt(event->pos()))
            m_session.select(EventRef{eventOfRow(*row)});
    }
    const auto* chosen = std::get_if<EventRef>(&m_session.selected());
    if (!chosen)
        return;
    const std::uint64_t n = chosen->n;
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(tr("Go to this event"), this, [this, n] { goTo(n); });
    if (const raft::index::Outage* outage = m_index.outageOf(n)) {
        menu->addAction(tr("Replay outage"), this, [this, outage = *outage] { replayOutage(m_session, outage); });
        menu->addAction(tr("Was that luck?"), this, [this, outage = *outage] { Q_EMIT repetitionsWanted(outage); });
        menu->addAction(tr("Ask why"), this, [this, from = outage->from, to = outage->until.value_or(m_session.liveEdge())] { Q_EMIT whyOfPeriodWanted(from, to); });
    } else {
        menu->addAction(tr("Ask why"), this, [this, n] { Q_EMIT whyWanted(EventRef{n}); });
    }
    if (!told(n).source.isEmpty())
        menu->addAction(tr("Show source line"), this, [this, line = told(n).event.source] { Q_EMIT sourceRequested(line); });
    menu->addAction(tr("Copy as text"), this, [this, n] {
        QGuiApplication::clipboard()->setText(inOneLine(n));
    });
    if (m_index.filter().canFold()) {
        menu->addSeparator();
        menu->addAction(m_index.filter().folds ? tr("Unfold all rows") : tr("Fold rows"), this, [this] {
            events::Filter filter = m_index.filter();
            filter.folds = !filter.folds;
            setFilter(filter);
        });
    }
    menu->popup(event->globalPos());
}

std::ptrdiff_t EventList::selectedRow() const
{
    const auto* chosen = std::get_if<EventRef>(&m_session.selected());
    if (!chosen)
        return -1;
    const auto at = static_cast<std::ptrdiff_t>(m_index.countUpTo(chosen->n));
    return static_cast<std::ptrdiff_t>(m_rows) - at;
}

void EventList::selectRow(std::ptrdiff_t row)
{
    if (m_rows == 0)
        return;
    row = std::clamp<std::ptrdiff_t>(row, 0, static_cast<std::ptrdiff_t>(m_rows) - 1);
    m_session.select(EventRef{eventOfRow(static_cast<std::size_t>(row))});
    QScrollBar* bar = verticalScrollBar();
    if (row < bar->value())
        bar->setValue(static_cast<int>(row));
    else
        bar->setValue(std::max(bar->value(), static_cast<int>(firstAbove(static_cast<std::size_t>(row)))));
}

// The scroll bar counts rows, but an election of many terms can be higher than the view.
bool EventList::scrollWithinRow(double by)
{
    if (m_rows == 0)
        return false;
    const double hidden = std::max(0.0, heightOf(static_cast<std::size_t>(verticalScrollBar()->value())) - viewport()->height());
    const double before = std::exchange(m_within, std::clamp(m_within + by, 0.0, hidden));
    viewport()->update();
    return m_within != before;
}

void EventList::wheelEvent(QWheelEvent* event)
{
    constexpr double anglePerLine = 40;
    if (!scrollWithinRow(-event->angleDelta().y() / anglePerLine * m_lineHeight))
        QAbstractScrollArea::wheelEvent(event);
}

void EventList::keyPressEvent(QKeyEvent* event)
{
    if ((event->key() == Qt::Key_Down || event->key() == Qt::Key_Up) && scrollWithinRow((event->key() == Qt::Key_Down ? 3 : -3) * m_lineHeight))
        return;
    switch (event->key()) {
    case Qt::Key_Up: selectRow(selectedRow() - 1); return;
    case Qt::Key_Down: selectRow(selectedRow() + 1); return;
    case Qt::Key_PageUp: selectRow(selectedRow() - verticalScrollBar()->pageStep()); return;
    case Qt::Key_PageDown: selectRow(selectedRow() + verticalScrollBar()->pageStep()); return;
    case Qt::Key_Home: selectRow(0); return;
    case Qt::Key_End: selectRow(static_cast<std::ptrdiff_t>(m_rows) - 1); return;
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (const auto* chosen = std::get_if<EventRef>(&m_session.selected()))
            goTo(chosen->n);
        return;
    default: QAbstractScrollArea::keyPressEvent(event);
    }
}

bool EventList::viewportEvent(QEvent* event)
{
    if (event->type() == QEvent::Leave)
        m_session.hover({});
    if (event->type() == QEvent::ToolTip) {
        const auto* help = static_cast<QHelpEvent*>(event);
        if (const auto row = rowAt(help->pos())) {
            const Told& words = told(eventOfRow(*row));
            QStringList tip{tr("%1 · %2", "who, when").arg(words.story.subject, text::clock(words.event.t)), words.story.sentence,
                            text::fullCitation(words.story.citation)};
            if (words.folded > 0 && !beginsAction(words.event))
                tip << tr("Similar events are folded into this row. Right-click to unfold them.");
            if (words.opens && !words.isSelected)
                tip << (beginsAction(words.event) ? tr("Click to see its effects.") : tr("Click to see who voted for whom."));
            tip.removeAll(QString());
            QToolTip::showText(help->globalPos(), tip.join(QLatin1Char('\n')), this);
        } else {
            QToolTip::hideText();
        }
        return true;
    }
    return QAbstractScrollArea::viewportEvent(event);
}

// ------------------------------------------------------------ for screen readers

int EventList::itemCount() const
{
    return static_cast<int>(rowsInSight().size());
}

QString EventList::itemName(int item) const
{
    return rowText(static_cast<std::size_t>(verticalScrollBar()->value() + item));
}

QRect EventList::itemRect(int item) const
{
    const std::vector<Row> rows = rowsInSight();
    const auto at = static_cast<std::size_t>(item);
    return at < rows.size() ? rows[at].area.translated(viewport()->pos()).toAlignedRect() : QRect();
}

bool EventList::isItemSelected(int item) const
{
    return selectedRow() == verticalScrollBar()->value() + item;
}

void EventList::selectItem(int item)
{
    selectRow(verticalScrollBar()->value() + item);
}

} // namespace ui
