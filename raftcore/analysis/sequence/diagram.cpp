// SPDX-License-Identifier: MIT
#include "raftcore/analysis/sequence/diagram.h"

#include "raftcore/analysis/sequence/drawing.h"
#include "raftcore/analysis/sequence/story.h"

#include <algorithm>
#include <cmath>

namespace ui::sequence {

namespace {

constexpr double smallestShareOfEm = 0.72; // Below this, the lanes scroll instead.
constexpr double largestSlack = 9;         // A few steps do not spread over the whole width.
constexpr double shareOfPast = 0.7;        // of the width, if the playhead has a future to show
// A sheet begins after a band, rather than in the middle of a story, if it still has this share of its width to show.
constexpr double leastShareAfterBand = 0.3;

// Chooses the beats of one sheet. It lays out only as many steps as could possibly fit.
class Pager {
public:
    Pager(const View& view, std::span<const raft::NodeId> hidden, std::vector<EventRange> unfolded)
        : m_view(view)
        , m_plotter(view, hidden, withFocus(view, std::move(unfolded)))
        , m_em(std::clamp(view.height / Grid::heightFor(m_plotter.lanes().size()), view.em * smallestShareOfEm, view.em))
        , m_grid(gridOf(view, m_plotter.lanes(), m_em))
        , m_maxSteps(static_cast<std::size_t>(std::max(1.0, (m_grid.right - m_grid.start) / stepGap)))
    { }

    [[nodiscard]] const Plotter& plotter() const { return m_plotter; }

    Sheet from(std::uint64_t first)
    {
        read({first, m_plotter.stepsAfter(first, m_maxSteps) - 1});
        return finish(0, 0);
    }

    // The sheet has that event, and as much before it as fits into this share of the width.
    Sheet upTo(std::uint64_t last, double share)
    {
        const std::uint64_t end = last < m_view.horizon ? m_plotter.stepsAfter(last, m_maxSteps) - 1 : last;
        read({m_plotter.stepsBefore(last + 1, m_maxSteps), end});
        const auto isPast = [&](std::size_t cut) { return m_plot.beats[cut].event <= last; };
        const auto reached = std::partition_point(m_cuts.begin(), m_cuts.end() - 1, isPast);
        if (reached == m_cuts.begin())
            return finish(0, 0);
        const auto shareFrom = [&](std::size_t first) {
            return (spaced(m_plot, m_grid, first, *reached).right - m_grid.start) / (m_grid.right - m_grid.start);
        };
        auto first = std::partition_point(m_cuts.begin(), reached - 1, [&](std::size_t cut) { return shareFrom(cut) > share; });
        const auto followsBand = [this](std::size_t cut) { return cut > 0 && isBand(cut - 1); };
        if (first != m_cuts.begin()) {
            const auto story = std::find_if(first, reached, followsBand);
            first = story != reached && shareFrom(*story) >= leastShareAfterBand * share ? story : first;
        }
        // A band is no news at the left edge, unless nothing earlier can lead to its messages.
        const Band* band = m_plot.beats[*first].as<Band>();
        if (band != nullptr && first + 1 != reached && (band->messages == 0 || *first > 0))
            ++first;
        return finish(*first, *reached);
    }

private:
    static std::vector<EventRange> withFocus(const View& view, std::vector<EventRange> unfolded)
    {
        if (const auto step = view.told != 0 ? RunSteps(view.run).at(view.told) : std::nullopt)
            unfolded.push_back({step->first, step->last});
        if (const std::uint64_t event = eventOfSelection(view); event != 0)
            unfolded.push_back({event, event});
        return unfolded;
    }

    [[nodiscard]] bool isBand(std::size_t beat) const { return m_plot.beats[beat].as<Band>() != nullptr; }

    void read(EventRange events)
    {
        m_plot = m_plotter.plot(events);
        m_cuts.clear();
        for (std::size_t i = 0; i < m_plot.beats.size(); ++i) {
            if (i == 0 || m_plot.beats[i].step != m_plot.beats[i - 1].step)
                m_cuts.push_back(i);
        }
        m_cuts.push_back(m_plot.beats.size());
    }

    [[nodiscard]] bool fits(std::size_t first, std::size_t end, double slack = 1) const
    {
        return spaced(m_plot, m_grid, first, end, slack).right <= m_grid.right;
    }

    // The sheet has the beats up to `least`, at least one step, and then as many as fit.
    Sheet finish(std::size_t first, std::size_t least)
    {
        const auto shortest = std::min(std::ranges::lower_bound(m_cuts, std::max(least, first + 1)), m_cuts.end() - 1);
        const auto tooLong = std::partition_point(shortest + 1, m_cuts.end(), [&](std::size_t cut) { return fits(first, cut); });
        std::size_t end = *(tooLong - 1);
        if (end > *shortest && end < m_plot.beats.size() && m_plot.beats[end].event == m_plot.beats[end - 1].event)
            end = *(tooLong - 2); // A band without events belongs to the step after it.
        double slack = 1;
        for (double more = largestSlack / 2; more > 0.05; more /= 2)
            slack += fits(first, end, slack + more) ? more : 0;

        Grid grid = m_grid;
        grid.right = INFINITY; // One step may be wider than a very narrow sheet, which then grows.
        Spacing spacing = spaced(m_plot, grid, first, end, slack);
        grid.right = std::max(m_grid.right, spacing.right);
        untangle(m_plot, grid, spacing);
        const EventRange events{first == 0 ? m_plot.events.first : m_plot.beats[first].event,
                                end == m_plot.beats.size() ? m_plot.events.last : m_plot.beats[end].event - 1};
        Sheet sheet = sheetOf(m_view, m_plot, grid, spacing, events, m_em);
        sheet.hasEarlier = m_plotter.stepsBefore(events.first, 1) > 1 || messagesSentIn(m_view.run, {1, events.first - 1}) > 0;
        sheet.hasLater = events.last < m_view.horizon;
        return sheet;
    }

    const View& m_view;
    Plotter m_plotter;
    double m_em;
    Grid m_grid;
    std::size_t m_maxSteps;
    Plot m_plot;
    std::vector<std::size_t> m_cuts; // the beats with which a sheet may begin or end: those that begin a step
};

bool hasLanes(const View& view, std::span<const raft::NodeId> hidden)
{
    const auto isShown = [hidden](const raft::index::NodeLife& node) { return std::ranges::count(hidden, node.id) == 0; };
    return view.horizon > 0 && view.horizon <= view.run.size() && std::ranges::any_of(view.run.timeline().nodes(), isShown);
}

} // namespace

double estimatedWidth(const Text& text, Type type)
{
    constexpr std::string_view narrow = " !',.:;[]|fijlrt", wide = "%@MWmw";
    double width = 0;
    for (const char letter : text.toStdString()) {
        const auto byte = static_cast<unsigned char>(letter);
        if (byte >= 0xe0U) // In UTF-8, it begins a symbol or a Chinese character.
            width += 1;
        else if (byte >= 0xc0U)
            width += 0.7;
        else if (byte < 0x80U)
            width += narrow.contains(letter) ? 0.38 : wide.contains(letter) ? 0.98 : letter < 'a' ? 0.7 : 0.61;
    }
    return type == Type::Strong ? width * 1.1 : width;
}

Sheet Diagram::layOut(const View& view)
{
    if (!hasLanes(view, m_hidden))
        return {.width = view.width, .height = view.height, .em = view.em};
    const std::uint64_t before = std::exchange(m_playhead, view.playhead);
    if (before != 0 && before != view.playhead && !view.isPlaying)
        m_isPlaced = false;
    const bool isNewSelection = std::exchange(m_selected, view.selected) != view.selected;
    const std::uint64_t selected = isNewSelection ? eventOfSelection(view) : 0;
    Pager pager(view, m_hidden, m_unfolded);
    const auto around = [&](std::uint64_t event) { return pager.upTo(event, event < view.horizon ? shareOfPast : 1); };

    // While the playhead moves through the past, the sheet stays until the playhead leaves it.
    std::optional<Sheet> sheet;
    if (m_first != 0 && m_first <= view.horizon && (m_isPlaced || view.playhead < view.horizon))
        sheet = pager.from(m_first);
    if (!sheet || (!m_isPlaced && !sheet->events.contains(view.playhead)))
        sheet = around(std::max<std::uint64_t>(1, view.playhead));
    const auto isSelected = [&view](const Item& item) { return item.subject == view.selected; };
    if (selected != 0 && !sheet->events.contains(selected) && std::ranges::none_of(sheet->items, isSelected)) {
        sheet = pager.upTo(selected, 1 - shareOfPast); // Its story goes on after it.
        m_isPlaced = true;
    }
    m_first = sheet->events.first;
    m_hasLater = sheet->hasLater;
    return std::move(*sheet);
}

void Diagram::showFrom(std::uint64_t event)
{
    m_first = std::max<std::uint64_t>(1, event);
    m_isPlaced = true;
}

void Diagram::showUpTo(const View& view, std::uint64_t event)
{
    m_playhead = view.playhead;
    if (hasLanes(view, m_hidden))
        showFrom(Pager(view, m_hidden, m_unfolded).upTo(std::clamp<std::uint64_t>(event, 1, view.horizon), 1).events.first);
}

void Diagram::scroll(const View& view, int steps)
{
    if (!hasLanes(view, m_hidden) || m_first == 0 || m_first > view.horizon || (steps > 0 && !m_hasLater))
        return;
    const Pager pager(view, m_hidden, m_unfolded);
    const auto count = static_cast<std::size_t>(std::abs(steps));
    const std::uint64_t first =
        steps < 0 ? pager.plotter().stepsBefore(m_first, count) : pager.plotter().stepsAfter(m_first, count);
    if (first <= view.horizon)
        showFrom(first);
}

void Diagram::follow()
{
    m_first = 0;
    m_isPlaced = false;
}

void Diagram::unfold(EventRange events)
{
    if (events.last < events.first)
        return;
    m_unfolded.push_back(events);
    showFrom(events.first);
}

void Diagram::foldAll()
{
    m_unfolded.clear();
    follow();
}

void Diagram::setHiddenNodes(std::vector<raft::NodeId> nodes)
{
    m_hidden = std::move(nodes);
}

} // namespace ui::sequence
