// SPDX-License-Identifier: MIT
#include "raftcore/analysis/sequence/diagram.h"

#include "raftcore/analysis/sequence/drawing.h"
#include "raftcore/analysis/sequence/story.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace ui::sequence {

namespace {

// The sizes of the type. If the smallest is too large, the lanes scroll, or a story takes more than one sheet.
constexpr std::array sharesOfEm{1.0, 0.84, 0.7};
constexpr double roomForArrows =
    1.3; // in ems between two lanes, so that an arrow shows on both sides of its name
constexpr std::size_t firstSteps = 64; // that are read; most sheets have fewer
constexpr double largestSlack = 9;     // A few steps do not spread over the whole width.
constexpr double shareOfPast = 0.7;    // of the width, if the playhead has a future to show
// A sheet begins after a band, rather than in the middle of a story, if it still has this share of its width to show.
constexpr double leastShareAfterBand = 0.3;

// Chooses the beats of one sheet. It lays out only as many steps as could possibly fit.
class Pager {
public:
    Pager(const View& view, std::span<const raft::NodeId> hidden, std::vector<EventRange> unfolded)
        : m_view(view)
        , m_plotter(view, hidden, withFocus(view, std::move(unfolded)))
    {
        setType(sharesOfEm.back());
        m_maxSteps = static_cast<std::size_t>(std::max(1.0, (m_grid.right - m_grid.start) / stepGap));
    }

    [[nodiscard]] double shareOfEm() const { return m_shareOfEm; }
    [[nodiscard]] const Plotter& plotter() const { return m_plotter; }

    // More steps can be narrower than fewer, whose arrows need names before they end. So this tries `events` first.
    Sheet from(EventRange events, double shareOfEm)
    {
        setType(shareOfEm);
        for (std::size_t steps = firstSteps;; steps *= 2) {
            read({events.first, m_plotter.stepsAfter(events.first, steps) - 1});
            if (m_plot.events.last >= m_view.horizon || steps >= m_maxSteps || overflows())
                break;
        }
        const auto wanted = cutAfter(events.last);
        return finish(fits(*wanted) ? wanted : m_cuts.begin());
    }

    // The sheet has that event, and as much before it as fits into this share of the width.
    Sheet upTo(std::uint64_t last, double share)
    {
        // A plot that begins later may name other arrows. The sheet is made as the next one will be, so that it stays.
        std::uint64_t first = firstFor(last, share);
        for (;;) {
            Sheet sheet = from({first, last}, m_shareOfEm);
            if (sheet.events.last >= last)
                return sheet;
            first = std::min(last, m_plotter.stepsAfter(first, 1));
        }
    }

private:
    static std::vector<EventRange> withFocus(const View& view, std::vector<EventRange> unfolded)
    {
        // Of an arrival, the message is enough. Its routine reply would move the next band.
        if (const auto step = view.told != 0 ? RunSteps(view.run).at(view.told) : std::nullopt) {
            const bool isArrival = view.run.events().classOf(step->first).is<raft::trace::PacketDelivered>();
            unfolded.push_back({step->first, isArrival ? step->first : step->last});
        }
        if (const std::uint64_t event = eventOfSelection(view); event != 0)
            unfolded.push_back({event, event});
        return unfolded;
    }

    [[nodiscard]] bool isBand(std::size_t beat) const { return m_plot.beats[beat].as<Band>() != nullptr; }

    [[nodiscard]] std::vector<std::size_t>::iterator cutAfter(std::uint64_t event)
    {
        return std::partition_point(m_cuts.begin(), m_cuts.end() - 1,
                                    [&](std::size_t cut) { return m_plot.beats[cut].event <= event; });
    }

    void setType(double shareOfEm)
    {
        const double smallest = std::clamp(m_view.smallestEm, m_view.em * sharesOfEm.back(), m_view.em);
        const std::size_t lanes = m_plotter.lanes().size();
        const double forLanes =
            m_view.height / (Grid::heightFor(lanes) + roomForArrows * static_cast<double>(lanes - 1));
        m_shareOfEm = shareOfEm;
        m_em = std::max(smallest, std::floor(std::min(forLanes, m_view.em * shareOfEm)));
        m_grid = gridOf(m_view, m_plotter.lanes(), m_em);
    }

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

    [[nodiscard]] bool fits(std::size_t end, double slack = 1) const
    {
        return spaced(m_plot, m_grid, 0, end, slack).right <= m_grid.right;
    }

    [[nodiscard]] double shareOf(std::size_t first, std::size_t end) const
    {
        return (spaced(m_plot, m_grid, first, end).right - m_grid.start) / (m_grid.right - m_grid.start);
    }

    // Even without its last steps, whose arrows may be cut short, the plot is wider than the sheet.
    [[nodiscard]] bool overflows() const { return !fits(m_cuts[(m_cuts.size() - 1) * 3 / 4]); }

    // Chooses the type too.
    std::uint64_t firstFor(std::uint64_t last, double share)
    {
        setType(sharesOfEm.back());
        for (std::size_t steps = firstSteps;; steps *= 2) {
            read({m_plotter.stepsBefore(last + 1, steps), last});
            if (m_plot.events.first == 1 || steps >= m_maxSteps || !fits(m_cuts.back()))
                break;
        }
        const auto end = m_cuts.end() - 1;
        if (end == m_cuts.begin())
            return m_plot.events.first;
        const auto followsBand = [this](std::size_t cut) { return cut > 0 && isBand(cut - 1); };
        const auto storyBefore = [&](auto cut) {
            const auto found = std::find_if(std::reverse_iterator(cut), m_cuts.rend(), followsBand);
            return found == m_cuts.rend() ? m_cuts.begin() : found.base() - 1;
        };
        // The type is the largest in which the last two stories fit, or else the last one, or else the smallest.
        const auto fitsInSomeType = [&](auto story) {
            return std::ranges::any_of(sharesOfEm, [&](double type) {
                setType(type);
                return shareOf(*story, *end) <= share;
            });
        };
        if (!fitsInSomeType(storyBefore(storyBefore(end))))
            fitsInSomeType(storyBefore(end));
        auto first = std::partition_point(m_cuts.begin(), end - 1,
                                          [&](std::size_t cut) { return shareOf(cut, *end) > share; });
        if (first != m_cuts.begin()) {
            const auto story = std::find_if(first, end, followsBand);
            first = story != end && shareOf(*story, *end) >= leastShareAfterBand * share ? story : first;
        }
        // A band is no news at the left edge, unless nothing earlier can lead to its messages.
        const Band* band = m_plot.beats[*first].as<Band>();
        if (band != nullptr && first + 1 != end && (band->messages == 0 || *first > 0))
            ++first;
        return *first == 0 ? m_plot.events.first : std::min(last, m_plot.beats[*first].event);
    }

    // The sheet has the beats up to `least`, at least one event, and then as many steps as fit.
    Sheet finish(std::vector<std::size_t>::iterator least)
    {
        const auto shortest = std::max(least, cutAfter(m_plot.events.first));
        // The next sheet begins its search where this one ends, and must find nothing more.
        auto tooLong = shortest + 1;
        for (auto known = shortest; known != tooLong;) {
            known = tooLong;
            tooLong =
                std::partition_point(known, m_cuts.end(), [this](std::size_t cut) { return fits(cut); });
        }
        std::size_t end = *(tooLong - 1);
        if (end > *shortest && end < m_plot.beats.size()
            && m_plot.beats[end].event == m_plot.beats[end - 1].event)
            end = *(tooLong - 2); // A band without events belongs to the step after it.
        double slack = 1;
        for (int halvings = 1; halvings <= 7; ++halvings) {
            const double more = std::ldexp(largestSlack, -halvings);
            slack += fits(end, slack + more) ? more : 0;
        }

        Grid grid = m_grid;
        grid.right = INFINITY; // One step may be wider than a very narrow sheet, which then grows.
        Spacing spacing = spaced(m_plot, grid, 0, end, slack);
        grid.right = std::max(m_grid.right, spacing.right);
        untangle(m_plot, grid, spacing);
        const EventRange events{m_plot.events.first,
                                end == m_plot.beats.size() ? m_plot.events.last
                                                           : m_plot.beats[end].event - 1};
        Sheet sheet = sheetOf(m_view, m_plot, grid, spacing, events, m_em);
        sheet.hasEarlier = m_plotter.stepsBefore(events.first, 1) > 1
            || messagesSentIn(m_view.run, {1, events.first - 1}) > 0;
        sheet.hasLater = events.last < m_view.horizon;
        return sheet;
    }

    const View& m_view;
    Plotter m_plotter;
    double m_shareOfEm = 1, m_em = 0;
    Grid m_grid;
    std::size_t m_maxSteps = 0;
    Plot m_plot;
    std::vector<std::size_t> m_cuts; // the beats with which a sheet may begin or end: those that begin a step
};

bool hasLanes(const View& view, std::span<const raft::NodeId> hidden)
{
    const auto isShown = [hidden](const raft::index::NodeLife& node) {
        return !std::ranges::contains(hidden, node.id);
    };
    return view.horizon > 0 && view.horizon <= view.run.size()
        && std::ranges::any_of(view.run.timeline().nodes(), isShown);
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
            width += narrow.contains(letter) ? 0.38
                : wide.contains(letter)      ? 0.98
                : letter < 'a'               ? 0.7
                                             : 0.61;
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
    const auto around = [&](std::uint64_t event) {
        return pager.upTo(event, event < view.horizon ? shareOfPast : 1);
    };

    // While the playhead moves through the past, the sheet stays until the playhead leaves it.
    std::optional<Sheet> sheet;
    if (m_first != 0 && m_first <= view.horizon && (m_isPlaced || view.playhead < view.horizon))
        sheet = pager.from({m_first, m_last}, m_shareOfEm);
    if (!sheet || (!m_isPlaced && !sheet->events.contains(view.playhead)))
        sheet = around(std::max<std::uint64_t>(1, view.playhead));
    const auto isSelected = [&view](const Item& item) { return item.subject == view.selected; };
    if (selected != 0 && !sheet->events.contains(selected)
        && std::ranges::none_of(sheet->items, isSelected)) {
        sheet = pager.upTo(selected, 1 - shareOfPast); // Its story goes on after it.
        m_isPlaced = true;
    }
    m_first = sheet->events.first;
    m_last = sheet->events.last;
    m_shareOfEm = pager.shareOfEm();
    m_hasLater = sheet->hasLater;
    m_bands.clear();
    for (const Item& item : sheet->items) {
        if (item.kind == Item::Kind::Band)
            m_bands.push_back(item.events);
    }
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
    if (!hasLanes(view, m_hidden))
        return;
    Pager pager(view, m_hidden, m_unfolded);
    showFrom(pager.upTo(std::clamp<std::uint64_t>(event, 1, view.horizon), 1).events.first);
    m_last = event;
    m_shareOfEm = pager.shareOfEm();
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
    showFrom(events.first);
    for (const EventRange band : m_bands) { // What is folded between the steps unfolds without the bands.
        if (band != events && events.contains(band.first) && events.contains(band.last))
            m_unfolded.push_back({std::exchange(events.first, band.last + 1), band.first - 1});
    }
    m_unfolded.push_back(events);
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
