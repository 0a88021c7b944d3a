// SPDX-License-Identifier: MIT
#pragma once

#include "ui/cluster/clusterpainter.h"
#include "ui/cluster/sides.h"

#include <QPaintEngine>
#include <QPainter>

#include <algorithm>
#include <cmath>

// Finds what cannot be read in a picture of a cluster. It paints the picture and notes where each text really lands,
// so it does not depend on the rooms that the layout has promised.
namespace legibility {

struct Written {
    QString text;
    QRectF ink;
    QRectF clip; // null if there is none
};

class Recorder : public QPaintDevice, private QPaintEngine {
public:
    explicit Recorder(QSizeF size)
        : QPaintEngine(AllFeatures)
        , m_paper(size.toSize().expandedTo({1, 1}), QImage::Format_Mono)
    { }
    [[nodiscard]] QPaintEngine* paintEngine() const override { return &m_engine; }
    [[nodiscard]] const std::vector<Written>& written() const { return m_written; }

private:
    [[nodiscard]] int metric(PaintDeviceMetric which) const override
    {
        return which == PdmWidth                           ? m_paper.width()
            : which == PdmHeight                           ? m_paper.height()
            : which == PdmDpiX || which == PdmPhysicalDpiX ? m_paper.logicalDpiX()
            : which == PdmDpiY || which == PdmPhysicalDpiY ? m_paper.logicalDpiY()
            : which == PdmDevicePixelRatioScaled           ? static_cast<int>(devicePixelRatioFScale())
                                                           : 1;
    }
    bool begin(QPaintDevice* /*device*/) override { return true; }
    bool end() override { return true; }
    [[nodiscard]] Type type() const override { return User; }
    void updateState(const QPaintEngineState& /*state*/) override { }
    void drawPixmap(const QRectF& /*to*/, const QPixmap& /*pixmap*/, const QRectF& /*from*/) override { }
    void drawPath(const QPainterPath& /*path*/) override { }
    using QPaintEngine::drawPolygon;
    void drawPolygon(const QPointF* /*points*/, int /*count*/, PolygonDrawMode /*mode*/) override { }
    void drawTextItem(const QPointF& baseline, const QTextItem& item) override
    {
        const double size = QFontInfo(item.font()).pixelSize();
        const QFontMetricsF metrics(item.font());
        const double blank = item.text().endsWith(u' ') ? metrics.horizontalAdvance(u' ')
            : item.text().endsWith(u'）')               ? metrics.rightBearing(u'）')
                                                        : 0;
        const QRectF ink(baseline.x(), baseline.y() - 0.7 * size, item.width() - blank, 0.8 * size);
        if (!item.text().trimmed().isEmpty())
            m_written.push_back({item.text(), painter()->transform().mapRect(ink).adjusted(0.8, 0, -0.8, 0),
                                 painter()->hasClipping()
                                     ? painter()->transform().mapRect(painter()->clipBoundingRect())
                                     : QRectF()});
    }

    QPaintEngine& m_engine = *this;
    QImage m_paper;
    std::vector<Written> m_written;
};

struct Part {
    QString name;
    QRectF rect;
    bool isRound = false;

    [[nodiscard]] bool meets(const QRectF& other) const
    {
        const QPointF nearest(std::clamp(rect.center().x(), other.left(), other.right()),
                              std::clamp(rect.center().y(), other.top(), other.bottom()));
        return isRound ? QLineF(nearest, rect.center()).length() < rect.width() / 2 : rect.intersects(other);
    }
};

// Nodes, crowns, entries and cards. A card that has no room is a problem, unless the lesson hides it.
inline std::vector<Part> partsOf(const ui::picture::Picture& picture, QStringList& problems)
{
    std::vector<Part> parts;
    for (const ui::picture::NodeShape& node : picture.nodes) {
        const QString name = ui::text::of(node.id);
        const QPointF reach = QPointF(1, 1) * node.radius * 1.1;
        parts.push_back({name, {node.center - reach, node.center + reach}, true});
        parts.push_back(
            {"the crown of " + name, picture.crownOf(node).adjusted(0, 0, 0, -node.radius * 0.05)});
        for (const auto* cells : {&node.log, &node.overwritten}) {
            for (const ui::picture::Cell& cell : *cells)
                parts.push_back({"an entry of " + name, cell.rect});
        }
        for (const ui::picture::Stretch& stretch : node.stretches)
            parts.push_back({stretch.words + " of " + name, stretch.rect});
    }
    const auto addCard = [&](const QString& words, const QRectF& room) {
        parts.push_back({"the card " + words, room});
        if (room.isNull() && !words.isEmpty())
            problems << words + " has no room";
    };
    for (const ui::picture::Notice& notice : picture.notices)
        addCard(notice.words, notice.room);
    for (const ui::picture::FrameShape& frame : picture.frames)
        addCard(frame.label.title, frame.room);
    for (const ui::picture::PairShape& pair : picture.pairs)
        addCard(pair.words, pair.room);
    for (const ui::picture::NodeShape& node : picture.nodes)
        addCard(node.note, node.noteRoom);
    for (const ui::picture::SideShape& side : picture.sides) {
        parts.push_back({"the label " + side.label, side.labelRoom});
        for (const ui::picture::SideShape& other : picture.sides) {
            const bool isOwn = &other == &side;
            if (side.labelRoom.isNull() || (!isOwn && !other.strangers.isEmpty()))
                continue; // The thin bands of a scattered side may pass beneath any label.
            const double rim = isOwn ? 3 : -1;
            if (regionOf(other).intersects(side.labelRoom.adjusted(-rim, -rim, rim, rim)) != isOwn)
                problems << side.label + (isOwn ? " does not touch its side" : " touches another side");
        }
    }
    parts.push_back({"the clients' card", picture.client});
    parts.push_back({"the Why link", picture.whyLink});
    std::erase_if(parts, [](const Part& part) { return part.rect.isEmpty(); });
    return parts;
}

inline std::vector<Written> textsOf(ui::picture::Picture picture, const ui::Theme& theme)
{
    // A message flies over everything, with the entries that it carries. Only its label must find free room.
    for (ui::picture::PacketShape& packet : picture.packets) {
        packet.cargo.clear();
        packet.msg.reset();
    }
    for (ui::picture::NodeShape& node : picture.nodes)
        node.landing.clear();
    Recorder recorder(picture.size);
    QPainter painter(&recorder);
    ui::picture::ClusterPainter painting(theme);
    painting.setShapesOnly(true);
    painting.paint(painter, picture, {}, 1);
    painter.end();
    return recorder.written();
}

inline QStringList problemsOf(const ui::picture::Picture& picture, const ui::Theme& theme)
{
    QStringList problems;
    const QRectF area(QPointF(), picture.size);
    const std::vector<Part> parts = partsOf(picture, problems);
    for (auto part = parts.begin(); part != parts.end(); ++part) {
        if (!area.contains(part->rect))
            problems << part->name + " leaves the picture";
        for (auto other = parts.begin(); other != part; ++other) {
            if (part->meets(other->rect) && other->meets(part->rect))
                problems << part->name + " covers " + other->name;
        }
    }
    const std::vector<Written> texts = textsOf(picture, theme);
    if (texts.size() < picture.nodes.size())
        problems << "a node has no name";
    for (auto text = texts.begin(); text != texts.end(); ++text) {
        const QString quoted = u'"' + text->text + u'"';
        const bool isOfUser = picture.client.contains(text->ink);
        if (!area.contains(text->ink) || (text->text.contains(u'…') && !isOfUser))
            problems << quoted + " is clipped";
        for (const Part& part : parts) {
            if (part.meets(text->ink) && !part.rect.adjusted(-1, -1, 1, 1).contains(text->ink))
                problems << quoted + " lies on the edge of " + part.name;
        }
        for (auto other = texts.begin(); other != text; ++other) {
            if (text->ink.intersects(other->ink))
                problems << quoted + " covers \"" + other->text + u'"';
        }
    }
    constexpr double lowestCell = 13; // Its term is then 9 pixels high.
    for (const ui::picture::NodeShape& node : picture.nodes) {
        const auto isTiny = [](const auto& cell) {
            return !cell.showsTerm || cell.rect.height() < lowestCell;
        };
        if (picture.nodes.size() <= 7 && picture.frames.empty()
            && (!picture.labelled || std::ranges::any_of(node.log, isTiny)))
            problems << "the terms in the logs cannot be read";
    }
    problems.removeDuplicates();
    return problems;
}

} // namespace legibility
