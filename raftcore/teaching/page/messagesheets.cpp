// SPDX-License-Identifier: MIT
#include "raftcore/teaching/page/messagesheets.h"

#include "raftcore/teaching/page/film.h"

#include <array>
#include <cmath>
#include <ranges>
#include <utility>

namespace raft::page {

namespace {

namespace sequence = ui::sequence;

// About the stage of a lesson on a laptop, so that the page scales a recorded sheet only a little.
constexpr double recordedWidth = 960;
constexpr double recordedHeight = 420;

Value pixels(double length)
{
    return Value::verbatim(std::to_string(std::lround(length * 10)) + "e-1");
}

Values cornersOf(const sequence::Box& box)
{
    return {pixels(box.left), pixels(box.top), pixels(box.right), pixels(box.bottom)};
}

Values coordinatesOf(const std::vector<sequence::Point>& points)
{
    Values coordinates;
    for (const sequence::Point& point : points)
        coordinates.insert(coordinates.end(), {pixels(point.x), pixels(point.y)});
    return coordinates;
}

std::string classesOf(const sequence::Figure& figure)
{
    constexpr std::array inks{"none",  "ground", "band",  "line", "text",      "muted",       "good",
                              "fault", "alarm",  "focus", "term", "term-fill", "on-term-fill"};
    static_assert(inks.size() == std::to_underlying(sequence::Ink::OnTermFill) + 1);
    constexpr std::array dashes{"", " dashed", " dotted"};
    constexpr std::array types{"", " strong", " small"};
    return std::string("fill-") + inks.at(std::to_underlying(figure.fill)) + " stroke-"
        + inks.at(std::to_underlying(figure.stroke)) + dashes.at(std::to_underlying(figure.dash))
        + types.at(std::to_underlying(figure.type)) + (figure.isDim ? " dim" : "");
}

Value partsOfFigure(const sequence::Figure& figure)
{
    using enum sequence::Figure::Form;
    constexpr std::array tags{"polyline", "polygon", "rect", "text"};
    const bool hasPoints = figure.form == Line || figure.form == Polygon;
    return Values{tags.at(std::to_underlying(figure.form)),
                  classesOf(figure),
                  figure.term,
                  figure.item ? Value(*figure.item) : Value(-1),
                  hasPoints ? coordinatesOf(figure.points) : cornersOf(figure.box),
                  pixels(figure.strokeWidth),
                  pixels(figure.radius),
                  figure.text};
}

Value partsOfSubject(const ui::Subject& subject)
{
    if (const auto* node = std::get_if<ui::NodeRef>(&subject))
        return Value::object({{"node", node->node.view()}});
    if (const auto* entry = std::get_if<ui::EntryRef>(&subject))
        return Value::object({{"node", entry->node.view()}, {"index", entry->index.value()}});
    if (const auto* message = std::get_if<ui::PacketRef>(&subject))
        return Value::object({{"packet", numberOfPacket(message->packet)}});
    if (const auto* event = std::get_if<ui::EventRef>(&subject))
        return Value::object({{"about", event->n}});
    return Value::object({});
}

Value partsOfItem(const sequence::Item& item)
{
    constexpr std::array kinds{"lane", "message", "request", "note", "band", "rest"};
    return Value::object(
        {{"kind", kinds.at(std::to_underlying(item.kind))},
         {"first", item.events.first},
         {"last", item.events.last},
         {"subject", partsOfSubject(item.subject)},
         {"description", item.description},
         {"box", cornersOf(item.box)},
         {"arrow", item.arrow ? Value(coordinatesOf({item.arrow->first, item.arrow->second})) : Value()}});
}

Value partsOfSheet(const sequence::Sheet& sheet, bool hasUnfolded = false)
{
    Values figures;
    figures.append_range(sheet.figures | std::views::transform(partsOfFigure));
    Values items;
    items.append_range(sheet.items | std::views::transform(partsOfItem));
    return Value::object({{"width", pixels(sheet.width)},
                          {"height", pixels(sheet.height)},
                          {"em", pixels(sheet.em)},
                          {"figures", figures},
                          {"items", items},
                          {"last", sheet.events.last},
                          {"hasEarlier", sheet.hasEarlier},
                          {"hasLater", sheet.hasLater},
                          {"hasUnfolded", hasUnfolded}});
}

sequence::View recordedView(const trace::TraceStore& run, const index::RunIndex& index, std::uint64_t event,
                            Time now)
{
    return {.trace = run,
            .run = index,
            .width = recordedWidth,
            .height = recordedHeight,
            .playhead = event,
            .now = now,
            .horizon = event,
            .hasPlayhead = false};
}

} // namespace

Value MessageSheets::sheetFor(const sequence::View& view, const Wish& wish)
{
    if (wish.hiddenNodes != m_diagram.hiddenNodes())
        m_diagram.setHiddenNodes(wish.hiddenNodes);
    if (wish.action == "earlier" && m_last.hasEarlier)
        m_diagram.showUpTo(view, m_last.events.first - 1);
    else if (wish.action == "later" && m_last.hasLater)
        m_diagram.showFrom(m_last.events.last + 1);
    else if (wish.action == "unfold" && wish.item < m_last.items.size())
        m_diagram.unfold(m_last.items[wish.item].events);
    else if (wish.action == "fold")
        m_diagram.foldAll();
    m_last = m_diagram.layOut(view);
    return partsOfSheet(m_last, m_diagram.hasUnfolded());
}

Value recordedSheets(const trace::TraceStore& run, const index::RunIndex& index, sequence::EventRange events)
{
    Values sheets;
    if (events.last == 0)
        return sheets;
    const sequence::View view = recordedView(run, index, events.last, index.events().timeOf(events.last));
    sequence::Diagram diagram;
    for (std::uint64_t first = std::min(events.first, events.last); sheets.size() < maxRecordedSheets;) {
        diagram.showFrom(first);
        const sequence::Sheet sheet = diagram.layOut(view);
        sheets.push_back(partsOfSheet(sheet));
        if (!sheet.hasLater)
            break;
        first = sheet.events.last + 1;
    }
    return sheets;
}

Value recordedSheetAt(const trace::TraceStore& run, const index::RunIndex& index, std::uint64_t event,
                      Time now)
{
    return partsOfSheet(sequence::Diagram().layOut(recordedView(run, index, event, now)));
}

} // namespace raft::page
