// SPDX-License-Identifier: MIT
#include "ui/scenarios/gallery.h"

#include "ui/theme/textlines.h"
#include "ui/theme/thememanager.h"

#include <QCoreApplication>
#include <QKeyEvent>
#include <QPainter>
#include <QPainterPath>
#include <QScrollBar>

#include <algorithm>
#include <cmath>

namespace ui::scenarios {

namespace {

struct GalleryTr {
    Q_DECLARE_TR_FUNCTIONS(ui::scenarios)
};

constexpr int mostOfTitle = 3, mostOfSummary = 8, mostOfQuestion = 5; // lines: nothing of the usual scenarios is cut
constexpr double aboveWords = 7, belowWords = 7, besideWords = 9;     // at scale 1

QString titleOfCard(const Offer& offer)
{
    return offer.minutes == 0 ? offer.title : GalleryTr::tr("%1 (%2 min)").arg(offer.title, QString::number(offer.minutes));
}

// Returns where the next words may begin.
double drawLines(QPainter& painter, const QRectF& room, const QString& words, int most)
{
    const QFontMetricsF metrics(painter.font());
    double y = room.y();
    for (const QString& line : inLines(words, painter.font(), room.width(), most)) {
        painter.drawText(QPointF(room.x(), y + metrics.ascent()), line);
        y += metrics.lineSpacing();
    }
    return y;
}

// The farthest row on the way that is no more than a page away; the next one in any case.
int pageAway(const GalleryLayout& layout, int card, Way way, double page)
{
    const auto top = [&layout](int of) { return layout.cards[static_cast<std::size_t>(of)].top(); };
    card = std::max(card, 0);
    int to = neighbour(layout, card, way);
    for (int next = neighbour(layout, to, way); next != to && std::abs(top(next) - top(card)) <= page; next = neighbour(layout, to, way))
        to = next;
    return to;
}

} // namespace

QString titleOf(Group group)
{
    switch (group) {
    case Group::Elections: return GalleryTr::tr("Elections");
    case Group::Logs: return GalleryTr::tr("Log replication");
    case Group::Safety: return GalleryTr::tr("Safety");
    case Group::Members: return GalleryTr::tr("Membership");
    case Group::Clients: return GalleryTr::tr("Clients");
    case Group::Disturbances: return GalleryTr::tr("Faults");
    case Group::Others: return GalleryTr::tr("Other");
    }
    return {};
}

QString headingOf(const Offer& offer)
{
    return offer.chapter.isEmpty() ? titleOf(offer.group) : offer.chapter;
}

Gallery::Gallery(const ScenarioList& list, Previews previews, ThemeManager& themes, QWidget* parent)
    : QAbstractScrollArea(parent), m_list(list), m_previews(std::move(previews)), m_themes(themes)
{
    accessible::install();
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn); // or its coming would change what it is there for
    viewport()->setMouseTracking(true);
    viewport()->setAutoFillBackground(false); // the cards lie on the dialog itself
    connect(&m_list, &QAbstractItemModel::modelReset, this, [this] {
        m_hovered = -1;
        m_current = std::min(m_current, m_list.rowCount() - 1);
        settle();
    });
    connect(&m_themes, &ThemeManager::changed, this, &Gallery::settle);
    settle();
}

GalleryMeasures Gallery::measures() const
{
    const Theme& theme = m_themes.theme();
    GalleryMeasures measures;
    measures.margin = 3;
    measures.gap = theme.scaled(12);
    measures.leastWidth = theme.scaled(188);
    measures.heading = theme.scaled(30);
    return measures;
}

double Gallery::heightOfWords(int row, double width) const
{
    const Theme& theme = m_themes.theme();
    const Offer& offer = *m_list.offerAt(row);
    const double room = width - 2 * theme.scaled(besideWords);
    const auto height = [&](const QString& words, FontRole role, int most) {
        const QFont font = theme.font(role);
        return static_cast<double>(inLines(words, font, room, most).size()) * QFontMetricsF(font).lineSpacing() + 1;
    };
    return theme.scaled(aboveWords + belowWords) + height(titleOfCard(offer), FontRole::BodyStrong, mostOfTitle) + height(offer.about, FontRole::Small, mostOfSummary)
           + height(offer.question, FontRole::Small, mostOfQuestion);
}

GalleryLayout Gallery::layoutNow() const
{
    std::vector<Group> groups;
    QStringList chapters;
    for (int row = 0; row < m_list.rowCount(); ++row) {
        groups.push_back(m_list.offerAt(row)->group);
        chapters << m_list.offerAt(row)->chapter;
    }
    const bool isKnown = m_heights.size() == groups.size();
    if (!isKnown)
        m_heights.clear();
    return layOut(groups, viewport()->width(), measures(), [this, isKnown](std::size_t card, double width) {
        if (!isKnown)
            m_heights.push_back(heightOfWords(static_cast<int>(card), width));
        return m_heights[card];
    }, chapters);
}

QSize Gallery::sizeHint() const
{
    const Theme& theme = m_themes.theme();
    return {static_cast<int>(theme.scaled(620)), static_cast<int>(theme.scaled(520))};
}

void Gallery::settle()
{
    m_heights.clear();
    const GalleryLayout layout = layoutNow();
    const int page = viewport()->height();
    verticalScrollBar()->setRange(0, std::max(0, static_cast<int>(layout.height) - page));
    verticalScrollBar()->setPageStep(page);
    verticalScrollBar()->setSingleStep(static_cast<int>(m_themes.theme().scaled(40)));
    viewport()->update();
}

void Gallery::setCurrent(int row)
{
    row = std::clamp(row, -1, m_list.rowCount() - 1);
    const bool isOther = row != m_current;
    m_current = row;
    if (row >= 0) {
        const GalleryLayout layout = layoutNow();
        const QRectF card = layout.cards[static_cast<std::size_t>(row)];
        // With the heading above, where it stands in a group's first row.
        const double heading = measures().heading + 4;
        const int top = static_cast<int>(card.top() - heading), bottom = static_cast<int>(card.bottom() + 4);
        QScrollBar* bar = verticalScrollBar();
        if (bottom > bar->value() + viewport()->height())
            bar->setValue(bottom - viewport()->height());
        if (top < bar->value())
            bar->setValue(top);
    }
    viewport()->update();
    if (!isOther)
        return;
    if (row >= 0)
        accessible::announce(this, row);
    Q_EMIT currentChanged(row);
}

void Gallery::showAtTop(int row)
{
    setCurrent(row);
    verticalScrollBar()->setValue(static_cast<int>(layoutNow().cards.at(static_cast<std::size_t>(row)).top() - measures().heading));
}

int Gallery::topCard() const
{
    const std::vector<QRectF> cards = layoutNow().cards;
    const int top = verticalScrollBar()->value();
    return static_cast<int>(std::ranges::find_if(cards, [top](const QRectF& card) { return card.center().y() >= top; }) - cards.begin());
}

QString Gallery::itemName(int item) const
{
    const Offer* offer = m_list.offerAt(item);
    if (!offer)
        return {};
    const QString name = offer->isDone ? GalleryTr::tr("%1: %2, completed. %3", "a group, a scenario, what it shows")
                                       : GalleryTr::tr("%1: %2. %3", "a group, a scenario, what it shows");
    return name.arg(headingOf(*offer), titleOfCard(*offer), offer->about) + (offer->isToRepeat ? u' ' + ScenarioList::repeatWord() : QString());
}

QRect Gallery::itemRect(int item) const
{
    const GalleryLayout layout = layoutNow();
    if (item < 0 || item >= static_cast<int>(layout.cards.size()))
        return {};
    return layout.cards[static_cast<std::size_t>(item)].translated(0, -verticalScrollBar()->value()).toAlignedRect();
}

// ------------------------------------------------------------ painting

void Gallery::paintEvent(QPaintEvent* event)
{
    QPainter painter(viewport());
    painter.setRenderHints(QPainter::Antialiasing | QPainter::SmoothPixmapTransform);
    const double scrolled = verticalScrollBar()->value();
    painter.translate(0, -scrolled);
    const QRectF seen = QRectF(event->rect()).translated(0, scrolled);
    const GalleryLayout layout = layoutNow();
    for (const GalleryHeading& heading : layout.headings) {
        if (heading.area.intersects(seen))
            drawHeading(painter, heading);
    }
    for (std::size_t i = 0; i < layout.cards.size(); ++i) {
        if (layout.cards[i].intersects(seen))
            drawCard(painter, layout.cards[i], static_cast<int>(i));
    }
}

void Gallery::drawHeading(QPainter& painter, const GalleryHeading& heading) const
{
    const Theme& theme = m_themes.theme();
    const QRectF room = heading.area.adjusted(1, 0, 0, -theme.scaled(8));
    painter.setFont(theme.font(FontRole::Section));
    painter.setPen(theme.color(ColorRole::TextMuted));
    QRectF taken;
    painter.drawText(room, Qt::AlignLeft | Qt::AlignBottom, (heading.chapter.isEmpty() ? titleOf(heading.group) : heading.chapter).toUpper(), &taken);
    painter.setPen(QPen(theme.color(ColorRole::Border), 1));
    const double y = std::round(taken.center().y()) + 0.5;
    painter.drawLine(QPointF(taken.right() + theme.scaled(10), y), QPointF(room.right(), y));
}

void Gallery::drawCard(QPainter& painter, const QRectF& card, int row) const
{
    const Theme& theme = m_themes.theme();
    const Offer& offer = *m_list.offerAt(row);
    const QRectF picture = pictureIn(card);
    const double ratio = devicePixelRatioF();
    const Preview preview = m_previews ? m_previews(offer.id, {}, (picture.size() * ratio).toSize()) : Preview();
    const bool isCurrent = row == m_current;
    QPainterPath shape;
    shape.addRoundedRect(card.adjusted(0.5, 0.5, -0.5, -0.5), theme.size(SizeRole::Radius), theme.size(SizeRole::Radius));
    painter.fillPath(shape, theme.color(isCurrent ? ColorRole::Selection : row == m_hovered ? ColorRole::Hover : ColorRole::Raised));
    painter.save();
    painter.setClipPath(shape);
    if (preview.picture.isNull())
        painter.fillRect(picture, theme.color(ColorRole::Canvas));
    else
        painter.drawImage(picture, preview.picture);
    painter.restore();
    drawBadge(painter, card, offer);
    const double beside = theme.scaled(besideWords);
    drawWords(painter, QRectF(QPointF(card.x() + beside, picture.bottom() + theme.scaled(aboveWords)), QPointF(card.right() - beside, card.bottom())), offer, preview);
    painter.setBrush(Qt::NoBrush);
    const bool hasRing = isCurrent && hasFocus();
    painter.setPen(QPen(theme.color(hasRing ? ColorRole::Focus : isCurrent ? ColorRole::Accent : ColorRole::Border), hasRing ? 3 : isCurrent ? 1.5 : 1));
    painter.drawPath(shape);
}

void Gallery::drawBadge(QPainter& painter, const QRectF& card, const Offer& offer) const
{
    const Theme& theme = m_themes.theme();
    const double inset = theme.scaled(besideWords);
    painter.setFont(theme.font(FontRole::BodyStrong));
    painter.setPen(theme.color(offer.isDone ? ColorRole::Good : ColorRole::TextMuted));
    painter.drawText(card.adjusted(inset, inset / 2, 0, 0), offer.isDone ? offer.place + QStringLiteral(" ✓") : offer.place);
    if (!offer.isExercise && !offer.isToRepeat)
        return;
    painter.setFont(theme.font(FontRole::Small));
    const QString word = offer.isToRepeat ? ScenarioList::repeatWord() : ScenarioList::exerciseWord();
    QRectF badge(QPointF(), painter.fontMetrics().size(Qt::TextSingleLine, word) + QSizeF(inset, inset / 4));
    badge.moveTopRight(card.topRight() + QPointF(-inset / 2, inset / 2));
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme.color(offer.isToRepeat ? ColorRole::Fault : ColorRole::Accent));
    painter.drawRoundedRect(badge, badge.height() / 2, badge.height() / 2);
    painter.setPen(theme.color(ColorRole::AccentText));
    painter.drawText(badge, Qt::AlignCenter, word);
}

void Gallery::drawWords(QPainter& painter, const QRectF& room, const Offer& offer, const Preview& preview) const
{
    const Theme& theme = m_themes.theme();
    painter.setFont(theme.font(FontRole::BodyStrong));
    painter.setPen(theme.color(ColorRole::Text));
    QRectF left = room;
    left.setTop(drawLines(painter, left, titleOfCard(offer), mostOfTitle) + 1);
    painter.setFont(theme.font(FontRole::Small));
    painter.setPen(theme.color(ColorRole::TextMuted));
    left.setTop(drawLines(painter, left, offer.about, mostOfSummary) + 1);
    painter.setPen(theme.color(ColorRole::Hyperlink));
    drawLines(painter, left, questionOf(offer, preview), mostOfQuestion);
}

// ------------------------------------------------------------ mouse and keys

int Gallery::cardUnder(QPointF point) const
{
    return cardAt(layoutNow(), point + QPointF(0, verticalScrollBar()->value()));
}

void Gallery::resizeEvent(QResizeEvent* event)
{
    QAbstractScrollArea::resizeEvent(event);
    settle();
    setCurrent(m_current); // keeps it in view
}

void Gallery::mousePressEvent(QMouseEvent* event)
{
    if (const int card = cardUnder(event->position()); card >= 0)
        setCurrent(card);
}

void Gallery::mouseDoubleClickEvent(QMouseEvent* event)
{
    if (cardUnder(event->position()) >= 0)
        Q_EMIT activated();
}

void Gallery::mouseMoveEvent(QMouseEvent* event)
{
    const int card = cardUnder(event->position());
    if (std::exchange(m_hovered, card) != card)
        viewport()->update();
}

bool Gallery::viewportEvent(QEvent* event)
{
    if (event->type() == QEvent::Leave && std::exchange(m_hovered, -1) >= 0)
        viewport()->update();
    return QAbstractScrollArea::viewportEvent(event);
}

void Gallery::keyPressEvent(QKeyEvent* event)
{
    const auto go = [this](Way way) { setCurrent(neighbour(layoutNow(), m_current, way)); };
    const auto turn = [this](Way way) { setCurrent(pageAway(layoutNow(), m_current, way, viewport()->height())); };
    switch (event->key()) {
    case Qt::Key_Left: return go(Way::Left);
    case Qt::Key_Right: return go(Way::Right);
    case Qt::Key_Up: return go(Way::Up);
    case Qt::Key_Down: return go(Way::Down);
    case Qt::Key_PageUp: return turn(Way::Up);
    case Qt::Key_PageDown: return turn(Way::Down);
    case Qt::Key_Home: return setCurrent(0);
    case Qt::Key_End: return setCurrent(m_list.rowCount() - 1);
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Space:
        if (m_current >= 0)
            Q_EMIT activated();
        return;
    default: break;
    }
    const QString words = event->text();
    if (!words.isEmpty() && words.front().isPrint() && !(event->modifiers() & (Qt::ControlModifier | Qt::AltModifier)))
        Q_EMIT typed(words);
    else
        QAbstractScrollArea::keyPressEvent(event);
}

// The ring of the chosen card is the viewport's.
void Gallery::focusInEvent(QFocusEvent* event)
{
    QAbstractScrollArea::focusInEvent(event);
    viewport()->update();
}

void Gallery::focusOutEvent(QFocusEvent* event)
{
    QAbstractScrollArea::focusOutEvent(event);
    viewport()->update();
}

void Gallery::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        viewport()->update();
    QAbstractScrollArea::changeEvent(event);
}

} // namespace ui::scenarios
