// SPDX-License-Identifier: MIT
#include "ui/timeline/timelinegeometry.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>
#include <array>
#include <cmath>

namespace ui::timeline {

using raft::Duration;
using raft::Time;

namespace {

constexpr std::size_t mostMerged = 4'096; // stretches in one pixel that are looked at
constexpr Duration shortestRun{200'000}; // a run that has just begun is drawn as if it had lasted so long …
constexpr Duration calmRun{1'000'000};   // … and up to here the scale changes in steps

template <class Marks>
std::size_t firstFrom(const Marks& marks, Time time)
{
    const auto at = std::lower_bound(marks.begin(), marks.end(), time, [](const auto& mark, Time t) { return mark.at < t; });
    return static_cast<std::size_t>(at - marks.begin());
}

// Calls visit(first, end, x) for the marks in range, once for all those that lie within `apart` pixels.
template <class Marks, class Visit>
void forEachMark(const Marks& marks, const Range& range, const Frame& frame, double apart, Visit visit)
{
    std::size_t at = firstFrom(marks, range.from);
    while (at < marks.size() && marks[at].at <= range.to) {
        const double x = xOf(marks[at].at, range, frame);
        const std::size_t end = std::max(at + 1, firstFrom(marks, timeAt(x + apart, range, frame)));
        visit(at, end, x);
        at = end;
    }
}

void layOutFaults(const Timeline& model, const Range& range, Time edge, Layout& layout)
{
    const Frame& frame = layout.frame;
    const auto xAt = [&](Time time) { return std::clamp(xOf(time, range, frame), frame.left, frame.right); };
    std::array<double, Timeline::mostLanes> filled{};
    std::array<std::optional<std::size_t>, Timeline::mostLanes> named; // the last shape with a name
    for (const raft::index::ActionPeriod& period : model.actions().periodsIn(range.from, range.to)) {
        const raft::index::Action& action = model.actions().all()[period.action];
        const auto lane = static_cast<std::size_t>(action.lane);
        const double left = xAt(period.from), right = xAt(period.to.value_or(edge));
        if (std::abs(right - filled[lane]) < 1 && right - left < 2) // a great many of them: what lies under another within a pixel is not drawn
            continue;
        filled[lane] = std::max(left + 1, right - 1);
        const double gap = frame.lane >= 12 ? 2 : std::min(1.0, frame.lane / 3);
        FaultShape shape{QRectF(left, frame.faults.top() + action.lane * frame.lane, std::max(2.0, right - left), frame.lane - gap), period};
        if (period.isFirst) {
            shape.nameEnd = frame.right;
            if (const auto before = std::exchange(named[lane], layout.faults.size()))
                layout.faults[*before].nameEnd = std::min(layout.faults[*before].nameEnd, left);
        }
        layout.faults.push_back(shape);
    }
}

void layOutOutages(const Timeline& model, const Range& range, Time edge, Layout& layout)
{
    constexpr double narrowest = 3; // so that the shortest one can be seen and pointed at
    const Frame& frame = layout.frame;
    const raft::index::Outages& all = model.outages();
    for (std::size_t i = 0; i < all.size() && all[i].from <= range.to; ++i) {
        const Time end = all[i].until.value_or(edge);
        if (end < range.from)
            continue;
        const double left = std::max(frame.left, xOf(all[i].from, range, frame));
        const double right = std::max(left + narrowest, std::min(frame.right, xOf(end, range, frame)));
        if (layout.outages.empty() || left >= layout.outages.back().rect.left() + narrowest) {
            layout.outages.push_back({QRectF(QPointF(left, frame.marks.top()), QPointF(right, frame.commits.bottom())), i});
            continue;
        }
        OutageShape& shared = layout.outages.back();
        shared.rect.setRight(right);
        if (all[i].length(edge) > all[shared.outage].length(edge))
            shared.outage = i;
    }
}

void layOutTicks(const Measures& measures, const Range& range, Layout& layout)
{
    const Frame& frame = layout.frame;
    const double width = frame.right - frame.left;
    if (width <= 0)
        return;
    const double perPixel = static_cast<double>(range.length().count()) / width;
    layout.tick = niceStep(Duration(static_cast<std::int64_t>(perPixel * measures.tickDistance)));
    const std::int64_t step = layout.tick.count();
    for (std::int64_t at = (range.from.count() + step - 1) / step * step; at <= range.to.count(); at += step)
        layout.ticks.push_back({xOf(Time(at), range, frame), Time(at)});
}

} // namespace

// Everything between two x that lies closer than a pixel counts once.
std::vector<BandShape> layOutBands(const NodeLife& node, const Range& range, Time edge, const Frame& frame, double top, double height)
{
    std::vector<BandShape> bands;
    const Time end = std::min(range.to, edge);
    std::size_t at = Timeline::spanAt(node, range.from);
    while (at < node.spans.size() && node.spans[at].from < end) {
        const Span& span = node.spans[at];
        const bool isLast = at + 1 == node.spans.size();
        const Time to = isLast ? end : std::min(end, node.spans[at + 1].from);
        const double left = std::max(frame.left, xOf(span.from, range, frame));
        const double right = xOf(to, range, frame);
        if (right - left >= 1 || isLast) {
            bands.push_back({QRectF(left, top, std::max(1.0, right - left), height), span.term, span.standing, false});
            ++at;
            continue;
        }
        // Goes on with the stretch that holds the next pixel; the highest standing in this one is shown.
        const std::size_t next = std::max(at + 1, Timeline::spanAt(node, timeAt(left + 1, range, frame)));
        const std::size_t read = std::min(next - at, mostMerged);
        const Span& shown = *std::max_element(node.spans.begin() + static_cast<std::ptrdiff_t>(at),
                                              node.spans.begin() + static_cast<std::ptrdiff_t>(at + read),
                                              [](const Span& a, const Span& b) { return a.standing < b.standing; });
        if (!bands.empty() && bands.back().merged && bands.back().term == shown.term && bands.back().standing == shown.standing)
            bands.back().rect.setRight(left + 1);
        else
            bands.push_back({QRectF(left, top, 1, height), shown.term, shown.standing, true, 0});
        bands.back().spansRead += read;
        at = next;
    }
    return bands;
}

std::vector<BookmarkShape> layOutBookmarks(const std::vector<Bookmark>& bookmarks, const Range& range, const Frame& frame)
{
    std::vector<BookmarkShape> shapes;
    for (std::size_t i = 0; i < bookmarks.size(); ++i) {
        const double x = xOf(bookmarks[i].at, range, frame);
        const bool isSeen = bookmarks[i].at >= range.from && bookmarks[i].at <= range.to;
        if (isSeen && (shapes.empty() || x - shapes.back().x >= 1))
            shapes.push_back({x, i});
    }
    return shapes;
}

Range wholeRun(Time edge)
{
    Time end = shortestRun;
    while (end < std::min<Time>(edge, calmRun))
        end = end * 3 / 2;
    end = std::max(end, edge);
    return {Time{}, end + end / 64};
}

Frame frameOf(const Timeline& model, const Measures& measures, QSizeF size)
{
    Frame frame;
    frame.left = measures.labelWidth;
    frame.right = std::max(frame.left + 1, size.width() - measures.rightMargin);
    const double width = frame.right - frame.left;
    const double count = static_cast<double>(std::max<std::size_t>(1, model.nodes().size()));
    const double lanes = model.lanes();
    const double bottom = size.height() - measures.axisHeight - measures.commitHeight;
    const double all = std::max(0.0, bottom - measures.topMargin - measures.markHeight);
    const double thinnest = std::min(measures.thinLane, maxFullLanes * measures.thinLane / lanes);
    frame.lane = std::clamp(std::floor((all - count * measures.comfortPitch) / lanes), thinnest, measures.laneHeight);
    frame.faults = QRectF(frame.left, measures.topMargin, width, lanes * frame.lane);
    frame.marks = QRectF(frame.left, frame.faults.bottom(), width, measures.markHeight);
    const double room = std::max(0.0, bottom - frame.marks.bottom());
    frame.isNamed = room / count >= measures.smallestPitch;
    frame.pitch = std::clamp(std::floor(room / count), frame.isNamed ? measures.smallestPitch : measures.thinnestPitch, measures.largestPitch);
    frame.content = measures.hasRows ? frame.pitch * static_cast<double>(model.nodes().size()) : 0;
    const double height = std::min(room, frame.content);
    frame.rows = QRectF(frame.left, frame.marks.bottom(), width, height);
    frame.commits = QRectF(frame.left, frame.rows.bottom(), width, measures.commitHeight);
    frame.axis = QRectF(frame.left, frame.commits.bottom(), width, measures.axisHeight);
    return frame;
}

double xOf(Time time, const Range& range, const Frame& frame)
{
    const double length = std::max(1.0, static_cast<double>(range.length().count()));
    return frame.left + static_cast<double>((time - range.from).count()) / length * (frame.right - frame.left);
}

Time timeAt(double x, const Range& range, const Frame& frame)
{
    const double share = (x - frame.left) / std::max(1.0, frame.right - frame.left);
    const auto offset = static_cast<std::int64_t>(std::ceil(share * static_cast<double>(range.length().count())));
    return std::max(Time{}, range.from + Duration(offset));
}

Range zoomed(const Range& range, Time around, double factor, const Range& whole, Duration shortest)
{
    const double length = static_cast<double>(range.length().count());
    const double most = static_cast<double>(whole.length().count());
    const double wanted = std::clamp(length * factor, std::min(most, static_cast<double>(shortest.count())), most);
    const double share = length > 0 ? static_cast<double>((around - range.from).count()) / length : 0.5;
    const Time from = around - Duration(static_cast<std::int64_t>(share * wanted));
    return moved({from, from + Duration(static_cast<std::int64_t>(wanted))}, {}, whole);
}

Range moved(const Range& range, Duration by, const Range& whole)
{
    const Duration length = std::min(range.length(), whole.length());
    const Time from = std::clamp(range.from + by, whole.from, whole.to - length);
    return {from, from + length};
}

Duration niceStep(Duration atLeast)
{
    std::int64_t power = 1;
    while (power * 10 <= atLeast.count())
        power *= 10;
    for (const int times : {1, 2, 5, 10}) {
        if (power * times >= atLeast.count())
            return Duration(power * times);
    }
    return Duration(power * 10);
}

QString tickText(Time at, Duration step)
{
    QLocale locale;
    locale.setNumberOptions(QLocale::OmitGroupSeparator);
    int decimals = 0;
    for (std::int64_t unit = 1'000'000; unit > step.count() && decimals < 6; unit /= 10)
        ++decimals;
    return QCoreApplication::translate("ui::timeline", "%1 s").arg(locale.toString(static_cast<double>(at.count()) / 1e6, 'f', decimals));
}

Layout layOut(const Timeline& model, const Measures& measures, QSizeF size, const Range& range, Time edge, double scroll)
{
    Layout layout;
    layout.frame = frameOf(model, measures, size);
    const Frame& frame = layout.frame;
    const double gap = frame.pitch >= 14 ? 3 : frame.pitch >= 11 ? 2 : frame.pitch >= 4 ? 1 : 0;
    for (std::size_t i = 0; i < model.nodes().size(); ++i) {
        const double top = frame.rows.top() + static_cast<double>(i) * frame.pitch - scroll;
        if (top + frame.pitch <= frame.rows.top() || top >= frame.rows.bottom())
            continue;
        layout.rows.push_back({model.nodes()[i].id, QRectF(0, top, frame.right, frame.pitch),
                               layOutBands(model.nodes()[i], range, edge, frame, top + gap / 2, frame.pitch - gap)});
    }
    layOutFaults(model, range, edge, layout);
    layOutOutages(model, range, edge, layout);
    forEachMark(model.elections(), range, frame, 4, [&](std::size_t first, std::size_t end, double x) {
        std::size_t shown = first;
        while (shown + 1 < std::min(end, first + 64) && !model.elections()[shown].won)
            ++shown; // that it was won says more than that it began
        layout.marks.push_back({x, shown});
    });
    forEachMark(model.violations(), range, frame, 2,
                [&](std::size_t first, std::size_t, double x) { layout.violations.push_back({x, first}); });
    forEachMark(model.commits(), range, frame, 1, [&](std::size_t, std::size_t, double x) {
        if (!layout.commits.empty() && x - layout.commits.back().second < 2)
            layout.commits.back().second = x + 1;
        else
            layout.commits.emplace_back(x - 0.5, x + 1);
    });
    layOutTicks(measures, range, layout);
    return layout;
}

} // namespace ui::timeline
