// SPDX-License-Identifier: MIT
#pragma once

#include "ui/cluster/picture.h"
#include "ui/cluster/sprites.h"
#include "ui/cluster/stamps.h"
#include "ui/theme/theme.h"

#include <QHash>
#include <QPixmap>

#include <map>
#include <optional>
#include <tuple>

class QPainter;

namespace ui::picture {

struct Highlight {
    Subject selected;
    Subject hovered;
    bool paused = false;      // draw arrowheads: nothing moves, but one sees where to
    bool presenter = false;   // larger type
    QPolygonF drawnLine;      // a partition being drawn across the picture
    std::optional<raft::NodeId> crownFrom; // the crown being dragged, to dragTo
    std::optional<raft::NodeId> dragFrom; // a link being cut or mended …
    QPointF dragTo;                       // … up to here
};

struct PacketLabel { // the name of a message, or why it was lost
    QRectF room;
    QString words;
    FontRole font = FontRole::Caption;
    ColorRole color = ColorRole::Text;
    double opacity = 1;
};

// Draws a picture. What rests (ground, sides, links) is kept in a pixmap; the rest is drawn anew each frame.
class ClusterPainter {
public:
    explicit ClusterPainter(const Theme& theme);

    void setTheme(const Theme& theme);
    // For files: everything as shapes and words, nothing as a pixmap.
    void setShapesOnly(bool on) { m_shapesOnly = on; }
    void paint(QPainter& painter, const Picture& picture, const Highlight& highlight, double devicePixelRatio);
    // Paints only `region`, and replaces the painter's clipping.
    void paintParts(QPainter& painter, const QRegion& region, const Picture& picture, const Highlight& highlight, double devicePixelRatio);

    // These two follow from the picture and from the labels of the sides, as paint() has placed them last.
    std::vector<PacketLabel> labelsOfPackets(const Picture& picture, bool withNames) const;
    // What the packets with their tails and labels, and the entries that land, cover while time runs.
    std::vector<QRectF> boundsOfTraffic(const Picture& picture) const;
    QRectF boundsOfCommit(const NodeShape& node) const;

    // Single symbols, for the legend.
    void drawSymbol(QPainter& painter, const NodeShape& node) const;
    void drawCell(QPainter& painter, const Cell& cell, bool showsTerm = true) const;
    void drawOverwritten(QPainter& painter, const Cell& cell, bool showsTerm = true) const;
    void drawBadge(QPainter& painter, const PacketShape& packet, bool showsTerms = true) const; // a large packet
    void drawLink(QPainter& painter, const LinkShape& link, const QColor& color, double width) const;
    void drawSide(QPainter& painter, const SideShape& side) const;

private:
    struct Resting { // what the kept layer was drawn from
        QSizeF size;
        double ratio = 0;
        std::vector<std::tuple<QPointF, QPointF, bool, bool, bool>> links;
        std::vector<SideShape> sides;
        std::vector<QRectF> clearings; // crowns and words, which the sides and their labels avoid
        std::vector<std::pair<QRectF, std::string>> boxes;
        friend bool operator==(const Resting&, const Resting&) = default;
    };

    struct Words { // what the kept words of a node were drawn from
        QPointF offset;
        QSizeF room;
        LabelSide side = LabelSide::Below;
        scene::NodeLabel label;
        std::tuple<bool, bool, bool, bool, bool> is; // the flags of the node and picture that its words depend on
        std::uint64_t hidden = 0;
        std::vector<std::tuple<raft::Index, raft::Term, bool, bool, bool>> cells;
        friend bool operator==(const Words&, const Words&) = default;
    };

    struct Notice {
        QString words;
        ColorRole edge = ColorRole::Border, ground = ColorRole::Canvas;
        QRectF room{};
        friend bool operator==(const Notice&, const Notice&) = default;
    };
    struct Banner { // what the places of the notices follow from
        std::vector<Notice> notices;
        std::vector<QRectF> nodes;
        QSizeF size;
        friend bool operator==(const Banner&, const Banner&) = default;
    };

    static constexpr QMarginsF wordsRim{8, 3, 8, 3}; // how far stampWords() may draw outside of its room

    void stamp(QPainter& painter, const QString& key, const QRectF& bounds, const Stamps::Draw& draw);
    bool isExposed(const QRectF& bounds) const { return m_exposed.isEmpty() || m_exposed.intersects(bounds); }
    QSizeF sizeOf(const QString& words, FontRole font) const;
    void prepare(QPainter& painter, const Picture& picture, double ratio); // up to the layer, and the places of labels
    void drawExposed(QPainter& painter, const Picture& picture, const Highlight& highlight);
    void keepLayer(const Picture& picture, double ratio);
    void drawLayer(QPainter& painter, const Picture& picture);
    void placeSideLabels(const Picture& picture);
    void drawSideLabels(QPainter& painter, const Picture& picture);
    void drawRequestLines(QPainter& painter, const Picture& picture) const;
    void drawClient(QPainter& painter, const Picture& picture);
    static void drawHead(QPainter& painter, const LinkShape& link, double share, const QColor& color);
    void addLossLabels(const Picture& picture, std::vector<QRectF>& taken, std::vector<PacketLabel>& labels) const;
    void addNames(const Picture& picture, std::vector<QRectF>& taken, std::vector<PacketLabel>& labels) const;
    bool isHidden(const PacketShape& packet, const Picture& picture) const;
    QRectF boundsOf(const PacketShape& packet) const;
    QPolygonF tailOf(const PacketShape& packet) const; // empty if it has none
    QRectF roomForCommitWord(const NodeShape& node) const;
    void drawTrails(QPainter& painter, const Picture& picture, bool isStill);
    void stampBadge(QPainter& painter, PacketShape packet, bool showsTerms);
    void stampWords(QPainter& painter, QRectF room, const QString& words, FontRole font, ColorRole color);
    void drawLogMarks(QPainter& painter, const NodeShape& node, const Picture& picture);
    void drawGround(QPainter& painter, QSizeF size) const;
    void drawBox(QPainter& painter, const BoxShape& box) const;
    void drawBoxName(QPainter& painter, const BoxShape& box) const;
    void drawChosenLink(QPainter& painter, const Picture& picture, const LinkRef& ref) const;
    void drawFlows(QPainter& painter, const Picture& picture) const;
    void drawFlowCounts(QPainter& painter, const Picture& picture, const Highlight& highlight);
    void drawNode(QPainter& painter, const NodeShape& node, const Picture& picture, const Highlight& highlight);
    void drawGlow(QPainter& painter, const NodeShape& node);
    void drawKeptBody(QPainter& painter, const NodeShape& node); // stamps the track and the body, drawn once per look
    void drawBody(QPainter& painter, const NodeShape& node) const;
    void drawTrack(QPainter& painter, const NodeShape& node) const;
    void drawRingButton(QPainter& painter, const NodeShape& node) const;
    void drawTimer(QPainter& painter, const NodeShape& node, Stamps* stamps = nullptr) const;
    void stampVotes(QPainter& painter, const NodeShape& node);
    void drawVotes(QPainter& painter, const NodeShape& node) const;
    void drawCrowns(QPainter& painter, const Picture& picture);
    void drawCrownAt(QPainter& painter, QPointF base, double radius, const QColor& color, bool filled) const;
    void drawTransfer(QPainter& painter, const Picture& picture) const;
    void drawReceived(QPainter& painter, const NodeShape& node) const;
    void placeBanner(QPainter& painter, const Picture& picture);
    void drawBanner(QPainter& painter);
    void placeNotice(QPainter& painter, Notice notice, std::vector<QRectF>& taken);
    static QString markedName(const NodeShape& node);
    static QString wordsOfRulesOff(const std::vector<std::string>& off);
    void drawKeptWords(QPainter& painter, const NodeShape& node, const Picture& picture, const Highlight& highlight); // name, role and log
    void drawLabel(QPainter& painter, const NodeShape& node, bool withRole) const;
    void drawWords(QPainter& painter, const QRectF& room, Qt::Alignment align, const QString& words) const;
    void drawLog(QPainter& painter, const NodeShape& node, const Highlight& highlight) const;
    void drawContents(QPainter& painter, const Cell& cell) const;
    void drawNumbers(QPainter& painter, const NodeShape& node) const;
    void drawPackets(QPainter& painter, const Picture& picture, const Highlight& highlight);
    void drawNote(QPainter& painter, const Picture& picture, const PacketShape& packet, bool isMeant, std::vector<QRectF>& taken) const;
    void drawNotes(QPainter& painter, const Picture& picture, const Highlight& highlight) const;
    void stampPacket(QPainter& painter, const PacketShape& packet);
    void drawArrow(QPainter& painter, const PacketShape& packet) const;
    void drawDrag(QPainter& painter, const Picture& picture, const Highlight& highlight) const;

    Theme m_theme;
    bool m_shapesOnly = false;
    std::optional<Sprites> m_sprites;
    double m_spriteRatio = 0;
    QHash<quint64, QPixmap> m_bodies;
    std::map<raft::NodeId, std::pair<Words, QPixmap>> m_words;
    Stamps m_stamps;
    Banner m_banner;
    std::vector<Notice> m_notices; // as placed
    QPixmap m_layer;
    std::vector<QRectF> m_sideLabels; // one for each side; null where it has no room
    QRectF m_exposed;                 // what paint() repaints; empty for everything
    mutable QHash<std::pair<QString, int>, QSizeF> m_wordSizes; // by FontRole
    std::optional<Resting> m_resting;
};

} // namespace ui::picture
