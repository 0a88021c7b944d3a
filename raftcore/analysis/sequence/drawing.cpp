// SPDX-License-Identifier: MIT
#include "raftcore/analysis/sequence/drawing.h"

#include "raftcore/analysis/sequence/fieldsbox.h"
#include "raftcore/analysis/sequence/story.h"
#include "raftcore/analysis/sequence/words.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>

namespace ui::sequence {

using raft::index::Span;
using raft::index::Standing;
using Form = Figure::Form;

namespace {

constexpr double thinLine = 0.08, arrowLine = 0.105, boldLine = 0.2;
constexpr double timesApart = 11; // A few times are enough to tell how long the steps took.

// Figures are drawn layer by layer.
enum Layer : std::uint8_t { Lanes, Bands, Arrows, Symbols, Labels, Front, LayerCount };

class Drawer {
public:
    Drawer(const View& view, const Plot& plot, const Grid& grid, const Spacing& spacing, EventRange events)
        : m_view(view)
        , m_plot(plot)
        , m_grid(grid)
        , m_spacing(spacing)
        , m_beats(std::span(plot.beats).first(spacing.beats.size()))
        , m_story(selectedStory(view, plot))
        , m_focus(arrowInFocus(view, plot))
    {
        m_sheet.events = events;
    }

    Sheet draw()
    {
        for (std::size_t lane = 0; lane < m_plot.lanes.size(); ++lane)
            drawLane(lane);
        for (std::size_t i = 0; i < m_beats.size(); ++i)
            drawBeat(i);
        for (const PlacedArrow& arrow : m_spacing.arrows)
            drawArrow(arrow);
        drawFields();
        begin(std::nullopt, false);
        drawPlayhead();
        drawTimes();
        drawRest();
        for (std::vector<Figure>& layer : m_layers)
            std::ranges::move(layer, std::back_inserter(m_sheet.figures));
        sortItems();
        return std::move(m_sheet);
    }

private:
    // The figures that follow belong to this item.
    void begin(std::optional<Item> item, bool isDim)
    {
        m_item = item ? std::optional(m_sheet.items.size()) : std::nullopt;
        m_isDim = isDim;
        if (item)
            m_sheet.items.push_back(std::move(*item));
    }

    void add(Layer layer, Figure figure)
    {
        figure.item = m_item;
        figure.isDim = m_isDim;
        m_layers.at(layer).push_back(std::move(figure));
    }

    void addLine(Layer layer, std::vector<Point> points, Ink ink, double width, Dash dash = Dash::Solid)
    {
        add(layer, {.points = std::move(points), .stroke = ink, .strokeWidth = width, .dash = dash});
    }

    void addWords(const Words& words, const Box& box, Ink ink, std::uint64_t term = 0, Layer layer = Labels)
    {
        add(m_isDim && layer == Labels ? Symbols : layer,
            {.form = Form::Words,
             .box = box,
             .fill = ink,
             .text = words.text,
             .type = words.type,
             .term = term});
        m_taken.push_back(box);
    }

    // Lines pass behind the words. A dim label must not interrupt the arrows that stand out.
    void addLabel(const Label& label, Ink ink)
    {
        add(m_isDim ? Bands : Labels,
            {.form = Form::Box, .box = label.box.grown(-0.05, -0.12), .radius = 0.3, .fill = Ink::Ground});
        addWords(*label.words, label.box, ink);
    }

    void addCross(const Box& box, Ink ink, double width)
    {
        addLine(Symbols, {{box.left, box.top}, {box.right, box.bottom}}, ink, width);
        addLine(Symbols, {{box.left, box.bottom}, {box.right, box.top}}, ink, width);
        m_taken.push_back(box);
    }

    // ------------------------------------------------------------ lanes

    void drawStretch(double from, double to, double y, const Span& span)
    {
        const bool isRunning = span.standing > Standing::Paused;
        if (to <= from || span.standing == Standing::Absent)
            return;
        if (span.standing == Standing::Down)
            return addLine(Lanes, {{from, y}, {to, y}}, Ink::Muted, thinLine, Dash::Dashed);
        if (span.standing == Standing::Follower && span.term.isZero())
            return addLine(Lanes, {{from, y}, {to, y}}, Ink::Line, 2 * thinLine);
        const bool isOutlined = span.standing != Standing::Follower && span.standing != Standing::Leader;
        add(Lanes,
            {.form = Form::Box,
             .box = {from, y - barHeight / 2, to, y + barHeight / 2},
             .radius = barHeight / 4,
             .fill = span.standing == Standing::Leader ? Ink::Term
                 : isRunning                           ? Ink::TermFill
                                                       : Ink::Band,
             .stroke = !isOutlined ? Ink::None
                 : isRunning       ? Ink::Term
                                   : Ink::Muted,
             .strokeWidth = thinLine,
             .dash = span.standing == Standing::Candidate ? Dash::Dashed : Dash::Dotted,
             .term = span.term.value()});
    }

    void drawLife(std::size_t lane, std::size_t row)
    {
        const double y = m_grid.yOf(lane);
        Span span = spanBefore(m_view, row, m_sheet.events.first);
        if (!span.term.isZero() && span.standing != Standing::Absent) {
            const Note term = noteOnTerm(m_view, span.term);
            drawSymbol(
                term,
                {m_grid.left, y - symbolHeight / 2, m_grid.left + widthOfSymbol(term), y + symbolHeight / 2});
        }
        double from = m_grid.left;
        for (std::size_t i = 0; i < m_beats.size(); ++i) {
            const Note* note = m_beats[i].as<Note>();
            if (note == nullptr || !note->changesLane || m_beats[i].lane != lane)
                continue;
            const Span next = spanBefore(m_view, row, m_beats[i].event + 1);
            if (next != span) {
                drawStretch(from, m_spacing.beats[i].x, y, std::exchange(span, next));
                from = m_spacing.beats[i].x;
            }
        }
        drawStretch(from, m_grid.right, y, span);
    }

    void drawCuts(std::size_t lane)
    {
        const double y = m_grid.yOf(lane) - m_grid.pitch / 2;
        for (std::size_t i = 0; i < m_beats.size(); ++i) {
            if (!m_beats[i].cuts[lane])
                continue;
            const bool isOlder = i == 0 && m_beats[i].as<Incident>() == nullptr;
            const double from = isOlder ? m_grid.left : m_spacing.beats[i].x;
            while (i < m_beats.size() && m_beats[i].cuts[lane])
                ++i;
            addLine(Lanes, {{from, y}, {i < m_beats.size() ? m_spacing.beats[i].x : m_grid.right, y}},
                    Ink::Fault, 0.14, Dash::Dashed);
        }
    }

    void drawLane(std::size_t lane)
    {
        const auto& [row, name] = m_plot.lanes[lane];
        const double y = m_grid.yOf(lane);
        const Box box = Box::around({0.7 + name.width / 2, y}, name.width + 2 * labelMargin, lineHeight);
        begin(Item{.kind = Item::Kind::Lane,
                   .subject = row ? Subject(NodeRef{m_view.run.timeline().nodes()[*row].id}) : Subject(),
                   .description = name.text,
                   .box = box},
              false);
        addWords(name, box, row && m_sheet.items.back().subject == m_view.selected ? Ink::Focus : Ink::Text);
        begin(std::nullopt, false);
        if (row)
            drawLife(lane, *row);
        else
            addLine(Lanes, {{m_grid.left, y}, {m_grid.right, y}}, Ink::Line, 2 * thinLine);
        drawCuts(lane);
    }

    // ------------------------------------------------------------ beats

    void drawCrown(const Box& box, std::uint64_t term)
    {
        constexpr std::array<Point, 7> outline{{{0.12, 0.92},
                                                {-0.02, 0.12},
                                                {0.3, 0.42},
                                                {0.5, -0.02},
                                                {0.7, 0.42},
                                                {1.02, 0.12},
                                                {0.88, 0.92}}};
        Figure crown{.form = Form::Polygon, .fill = Ink::Term, .term = term};
        for (const Point point : outline)
            crown.points.push_back(
                {std::lerp(box.left, box.right, point.x), std::lerp(box.top, box.bottom, point.y)});
        add(Symbols, std::move(crown));
    }

    void drawSymbol(const Note& note, const Box& box)
    {
        const std::uint64_t term = note.term.value();
        const double width = box.right - box.left;
        const auto addShape = [&](const Box& shape, double radius, Ink fill, Ink stroke, double line) {
            add(Symbols,
                {.form = Form::Box,
                 .box = shape,
                 .radius = radius,
                 .fill = fill,
                 .stroke = stroke,
                 .strokeWidth = line,
                 .term = term});
            m_taken.push_back(shape);
        };
        const Box disc = Box::around(box.center(), width - 0.15, width - 0.15);
        switch (note.symbol) {
        case Symbol::None:
            return;
        case Symbol::Timeout:
            return addShape(disc, width / 2, Ink::Ground, Ink::Text, 0.16);
        case Symbol::Dot:
            return addShape(disc, width / 2, note.ink, Ink::Ground, thinLine);
        case Symbol::Crown:
            addShape(box.grown(0.05, 0), 0.2, Ink::Ground, Ink::None, 0);
            return drawCrown(box.grown(-0.1, -0.08), term);
        case Symbol::Crash:
            addShape(box, 0.25, Ink::Fault, Ink::None, 0);
            return addCross(box.grown(-0.35, -0.35), Ink::Ground, 0.16);
        case Symbol::Term:
            addShape(box.grown(0, -0.08), symbolHeight / 2, Ink::TermFill, Ink::None, 0);
            return addWords(note.inside, box, Ink::OnTermFill, term, Symbols);
        case Symbol::Entry:
            addShape(box, 0.2, Ink::Ground, Ink::Term, 0.13);
            return addWords(note.inside, box, Ink::Text, term, Symbols);
        case Symbol::Commit:
            addShape(box, 0.2, Ink::Good, Ink::Ground, thinLine);
            return addWords(note.inside, box, Ink::Ground, term, Symbols);
        }
    }

    void drawNote(const Beat& beat, const Note& note, const PlacedBeat& placed, bool isDim)
    {
        if (note.symbol == Symbol::None && !placed.label)
            return;
        const double y = m_grid.yOf(beat.lane);
        const Box symbol{placed.x, y - symbolHeight / 2, placed.x + placed.width, y + symbolHeight / 2};
        const Text what = note.symbol == Symbol::Entry
            ? SequenceTr::tr("appends %1 of term %2")
                  .arg(indexRange(note.first, note.last), text::of(note.term))
            : note.above.text + (note.above.isEmpty() || note.inside.isEmpty() ? "" : " ") + note.inside.text;
        // A cell stands for all its entries, so a click on it goes to the end of its step.
        begin(Item{.events = {beat.event,
                              std::min(m_view.horizon,
                                       beat.event + note.entries.size() - (note.entries.empty() ? 0 : 1))},
                   .subject = EventRef{beat.event},
                   .description = m_plot.lanes[beat.lane].name.text + ": " + what,
                   .box = note.symbol != Symbol::None ? symbol : placed.label.value_or(Label()).box},
              isDim);
        if (m_view.selected == m_sheet.items.back().subject) {
            add(Symbols,
                {.form = Form::Box,
                 .box = m_sheet.items.back().box.grown(0.2, 0.2),
                 .radius = 0.4,
                 .stroke = Ink::Focus,
                 .strokeWidth = 0.14});
        }
        drawSymbol(note, symbol);
        if (placed.label)
            addLabel(*placed.label, note.ink);
    }

    void drawBand(const Band& band, const PlacedBeat& placed)
    {
        const Box box{placed.x, m_grid.incidentsY() + lineHeight / 2, placed.x + placed.width,
                      m_grid.timesY() - lineHeight / 2};
        const Text duration = band.lines.front().text;
        begin(Item{.kind = Item::Kind::Band,
                   .events = band.events,
                   .description = band.messages == 0
                       ? SequenceTr::tr("%1 without a message").arg(duration)
                       : SequenceTr::tr("%1 with %Ln folded messages: %2", nullptr, countOf(band.messages))
                             .arg(duration, band.lines[1].text),
                   .box = box,
                   .messages = band.messages},
              false);
        add(Bands, {.form = Form::Box, .box = box, .radius = 0.45, .fill = Ink::Band});
        const std::size_t lines =
            std::min(band.lines.size(), static_cast<std::size_t>((box.bottom - box.top) / lineHeight));
        constexpr double lowestWords = 12; // Many lanes scroll, and the words should be in sight at first.
        Point center{box.center().x,
                     std::min(box.center().y, box.top + lowestWords)
                         - lineHeight * static_cast<double>(lines - 1) / 2};
        for (const Words& line : std::span(band.lines).first(lines)) {
            addWords(line, Box::around(center, placed.width, lineHeight - 0.01), Ink::Muted);
            center.y += lineHeight;
        }
        m_taken.push_back(box);
    }

    void drawBeat(std::size_t position)
    {
        const Beat& beat = m_beats[position];
        const PlacedBeat& placed = m_spacing.beats[position];
        if (const auto* note = beat.as<Note>()) {
            drawNote(beat, *note, placed, m_story && !m_story->beats[position]);
        } else if (const auto* band = beat.as<Band>()) {
            drawBand(*band, placed);
        } else if (const auto* incident = beat.as<Incident>(); incident != nullptr && placed.label) {
            begin(Item{.events = {beat.event, beat.event},
                       .subject = EventRef{beat.event},
                       .description = incident->words.text,
                       .box = placed.label->box},
                  false);
            addLine(Lanes, {{placed.x, placed.label->box.top}, {placed.x, m_grid.timesY() - lineHeight}},
                    incident->ink, incident->ink == Ink::Alarm ? boldLine : thinLine,
                    incident->ink == Ink::Alarm ? Dash::Solid : Dash::Dotted);
            addLabel(*placed.label, incident->ink);
        }
    }

    // ------------------------------------------------------------ arrows

    // Returns where the line ends.
    Point drawHead(const PlacedArrow& placed, Ink ink, bool isHollow, double size)
    {
        const double length = std::hypot(placed.tip.x - placed.tail.x, placed.tip.y - placed.tail.y);
        const Point back{(placed.tail.x - placed.tip.x) / length * size,
                         (placed.tail.y - placed.tip.y) / length * size};
        const Point base{placed.tip.x + back.x, placed.tip.y + back.y};
        constexpr double spread = 0.4;
        add(Arrows,
            {.form = Form::Polygon,
             .points = {placed.tip,
                        {base.x - back.y * spread, base.y + back.x * spread},
                        {base.x + back.y * spread, base.y - back.x * spread}},
             .fill = isHollow ? Ink::Ground : ink,
             .stroke = isHollow ? ink : Ink::None,
             .strokeWidth = thinLine});
        return base;
    }

    void drawArrow(const PlacedArrow& placed)
    {
        const Arrow& arrow = m_plot.arrows[placed.arrow];
        const bool isInFocus = m_focus == placed.arrow;
        const bool isSelected =
            isInFocus || (!arrow.packet && m_view.selected == Subject(EventRef{arrow.sent}));
        const bool isOfStory = m_story && m_story->arrows[placed.arrow];
        begin(
            Item{.kind = arrow.packet ? Item::Kind::Message : Item::Kind::Request,
                 .events = {arrow.sent, std::max(arrow.sent, arrow.ended)},
                 .subject = arrow.packet ? Subject(PacketRef{*arrow.packet}) : Subject(EventRef{arrow.sent}),
                 .description = arrow.description,
                 .box = placed.label ? placed.label->box : Box::around(placed.tip, crossSize, crossSize),
                 .arrow = std::pair(placed.tail, placed.tip)},
            m_story && !isOfStory);
        const Ink ink = isSelected ? Ink::Focus : arrow.ink;
        const double width = isSelected ? boldLine : isOfStory ? 1.4 * arrowLine : arrowLine;
        Point end = placed.tip;
        if (placed.hasTip && arrow.isLost())
            addCross(Box::around(placed.tip, crossSize - 0.1, crossSize - 0.1), Ink::Fault, 0.14);
        else if (placed.hasTip)
            end = drawHead(placed, ink, arrow.end == Arrow::End::Ignored, isSelected ? 0.85 : 0.65);
        else
            add(Arrows,
                {.form = Form::Box,
                 .box = Box::around(end, dotSize, dotSize),
                 .radius = dotSize / 2,
                 .fill = ink});
        addLine(Arrows, {placed.tail, end}, ink, width,
                arrow.isHeld         ? Dash::Dotted
                    : arrow.isCopy() ? Dash::Dashed
                                     : Dash::Solid);
        if (isInFocus)
            m_focused = std::pair(&placed, m_item);
        else if (placed.label)
            addLabel(*placed.label, placed.hasTip && arrow.isLost() ? Ink::Fault : ink);
    }

    void drawFields()
    {
        if (!m_focused)
            return;
        const PlacedArrow& placed = *m_focused->first;
        m_item = m_focused->second;
        m_isDim = false;
        std::vector<Box> taken = m_taken;
        if (placed.label
            && m_grid.pitch < 2 * Grid::smallestPitch) // A crowded sheet may need the name there.
            taken.push_back(placed.label->box);
        const auto [box, lines] =
            fieldsBoxOf(m_view, m_grid, m_plot.arrows[placed.arrow], placed, m_spacing.arrows, taken);
        const bool hasName = lines.size() > 1;
        if (placed.label && !hasName)
            addLabel(*placed.label, Ink::Focus);
        const Point middle{(placed.tail.x + placed.tip.x) / 2, (placed.tail.y + placed.tip.y) / 2};
        addLine(
            Arrows,
            {middle, {std::clamp(middle.x, box.left, box.right), std::clamp(middle.y, box.top, box.bottom)}},
            Ink::Focus, thinLine, Dash::Dotted);
        add(Front,
            {.form = Form::Box,
             .box = box,
             .radius = 0.35,
             .fill = Ink::Ground,
             .stroke = Ink::Focus,
             .strokeWidth = 0.1});
        const double widest = std::ranges::max(lines, {}, &Words::width).width;
        Point center{0, box.center().y - lineHeight * static_cast<double>(lines.size() - 1) / 2};
        for (const Words& line : lines) {
            center.x = box.center().x + (line.width - widest) / 2;
            addWords(line, Box::around(center, line.width + 2 * labelMargin, lineHeight - 0.01),
                     line.type == Type::Strong ? Ink::Focus : Ink::Text, 0, Front);
            center.y += lineHeight;
        }
        m_taken.push_back(box);
    }

    // ------------------------------------------------------------ around the lanes

    void drawPlayhead()
    {
        if (!m_view.hasPlayhead || m_view.playhead >= m_view.horizon
            || !m_sheet.events.contains(m_view.playhead))
            return;
        const auto next = static_cast<std::size_t>(
            std::ranges::upper_bound(m_beats, m_view.playhead, {}, &Beat::event) - m_beats.begin());
        double x = m_grid.start - stepGap / 2;
        if (next > 0) {
            const Beat& last = m_beats[next - 1];
            const PlacedBeat& placed = m_spacing.beats[next - 1];
            const Band* band = last.as<Band>();
            const double share = band == nullptr ? 1
                                                 : static_cast<double>((m_view.now - last.time).count())
                    / static_cast<double>((band->until - last.time).count());
            x = placed.x + placed.width * std::clamp(share, 0.0, 1.0);
            x = next < m_beats.size() ? std::min(x + stepGap / 2, m_spacing.beats[next].x) : x;
        }
        const double top = m_grid.incidentsY() + lineHeight / 2;
        addLine(Bands, {{x, top}, {x, m_grid.timesY() - lineHeight / 2}}, Ink::Muted, thinLine);
        add(Bands,
            {.form = Form::Polygon,
             .points = {{x - 0.35, top}, {x + 0.35, top}, {x, top + 0.45}},
             .fill = Ink::Text});
    }

    void drawTimes()
    {
        double free = 0;
        Text last;
        for (std::size_t i = 0; i < m_beats.size(); ++i) {
            const Beat& beat = m_beats[i];
            const bool beginsStory = i == 0 || m_beats[i - 1].as<Band>() != nullptr;
            const double x = m_spacing.beats[i].x;
            if (beat.as<Band>() != nullptr || (!beginsStory && (x < free || beat.as<Note>() == nullptr)))
                continue;
            const Words time = measured(m_view, text::clock(beat.time), Type::Small);
            const Box box = Box::around({x + m_spacing.beats[i].width / 2, m_grid.timesY()},
                                        time.width + 4 * labelMargin, lineHeight);
            if (time.text == last || box.right > m_grid.right
                || std::ranges::any_of(
                    m_taken, [box = box.grown(0, -0.01)](const Box& each) { return each.overlaps(box); }))
                continue;
            addWords(time, box, Ink::Muted);
            last = time.text;
            free = x + timesApart;
        }
    }

    // The messages that were sent between steps that follow each other too closely for a band.
    void drawRest()
    {
        std::uint64_t rest = messagesSentIn(m_view.run, m_sheet.events);
        for (const Beat& beat : m_beats) {
            if (const auto* band = beat.as<Band>())
                rest -= band->messages;
            else if (const auto* departure = beat.as<Departure>())
                rest -= m_plot.arrows[departure->arrow].packet ? 1U : 0U;
        }
        if (rest == 0)
            return;
        const auto nodes =
            std::ranges::count_if(m_plot.lanes, [](const Lane& lane) { return lane.row.has_value(); });
        const Text sentence = nodes < std::ssize(m_view.run.timeline().nodes())
            ? SequenceTr::tr("%Ln more messages are folded or on other lanes", nullptr, countOf(rest))
            : SequenceTr::tr("%Ln more messages are folded", nullptr, countOf(rest));
        Words words = measured(m_view, sentence, Type::Small);
        if (words.width + 1 > m_grid.right)
            words = measured(m_view, "+" + text::of(rest), Type::Small);
        const Box box{m_grid.right - words.width - 1, m_grid.restY() - lineHeight / 2, m_grid.right,
                      m_grid.restY() + lineHeight / 2};
        begin(Item{.kind = Item::Kind::Rest,
                   .events = m_sheet.events,
                   .description = sentence,
                   .box = box,
                   .messages = rest},
              false);
        add(Bands, {.form = Form::Box, .box = box, .radius = 0.45, .fill = Ink::Band});
        addWords(words, box, Ink::Muted);
    }

    void sortItems()
    {
        std::vector<std::size_t> order(m_sheet.items.size()), places(order.size());
        std::iota(order.begin(), order.end(), 0);
        std::ranges::stable_sort(order, {}, [this](std::size_t i) {
            return m_sheet.items[i].kind == Item::Kind::Rest ? UINT64_MAX : m_sheet.items[i].events.first;
        });
        std::vector<Item> items;
        for (const std::size_t i : order) {
            places[i] = items.size();
            items.push_back(std::move(m_sheet.items[i]));
        }
        m_sheet.items = std::move(items);
        for (Figure& figure : m_sheet.figures)
            figure.item = figure.item ? std::optional(places[*figure.item]) : std::nullopt;
    }

    const View& m_view;
    const Plot& m_plot;
    const Grid& m_grid;
    const Spacing& m_spacing;
    std::span<const Beat> m_beats; // that have places
    std::optional<Story> m_story;
    std::optional<std::size_t> m_focus;
    std::optional<std::pair<const PlacedArrow*, std::optional<std::size_t>>>
        m_focused; // that arrow and its item
    Sheet m_sheet;
    std::array<std::vector<Figure>, LayerCount> m_layers;
    std::vector<Box> m_taken; // by words and symbols
    std::optional<std::size_t> m_item;
    bool m_isDim = false;
};

void toPixels(Sheet& sheet, double em)
{
    const auto scalePoint = [em](Point& point) { point = {point.x * em, point.y * em}; };
    const auto scaleBox = [em](Box& box) {
        box = {box.left * em, box.top * em, box.right * em, box.bottom * em};
    };
    for (Figure& figure : sheet.figures) {
        std::ranges::for_each(figure.points, scalePoint);
        scaleBox(figure.box);
        figure.radius *= em;
        figure.strokeWidth *= em;
    }
    for (Item& item : sheet.items) {
        scaleBox(item.box);
        if (item.arrow) {
            scalePoint(item.arrow->first);
            scalePoint(item.arrow->second);
        }
    }
}

} // namespace

Sheet sheetOf(const View& view, const Plot& plot, const Grid& grid, const Spacing& spacing, EventRange events,
              double em)
{
    Sheet sheet = Drawer(view, plot, grid, spacing, events).draw();
    toPixels(sheet, em);
    sheet.em = em;
    sheet.width = std::max(view.width, (grid.right + labelMargin) * em);
    sheet.height = std::max(view.height, std::floor(Grid::heightFor(grid.lanes) * em));
    return sheet;
}

} // namespace ui::sequence
