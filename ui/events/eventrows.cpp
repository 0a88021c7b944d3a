// SPDX-License-Identifier: MIT
#include "ui/events/eventrows.h"

#include "raftcore/analysis/why/outagewords.h"

#include <algorithm>
#include <utility>

namespace ui::events {

using namespace raft::trace;

namespace {

template <class T>
const T* as(const Event& event)
{
    return std::get_if<T>(&event.body);
}

std::optional<raft::PacketId> endedPacket(const Event& event)
{
    if (const auto* e = as<PacketDelivered>(event))
        return e->id;
    if (const auto* e = as<PacketLost>(event))
        return e->id;
    if (const auto* e = as<PacketDuplicated>(event))
        return e->id;
    return std::nullopt;
}

std::size_t countUpToIn(const std::vector<std::uint32_t>& numbers, std::uint64_t n)
{
    return static_cast<std::size_t>(std::upper_bound(numbers.begin(), numbers.end(), n) - numbers.begin());
}

} // namespace

std::optional<raft::PacketId> packetOf(const Event& event)
{
    if (const auto* e = as<PacketSent>(event))
        return e->id;
    if (const auto* e = as<PacketDue>(event))
        return e->id;
    return endedPacket(event);
}

void Filter::set(Category category, bool on)
{
    const std::uint32_t bit = 1U << static_cast<unsigned>(category);
    categories = on ? categories | bit : categories & ~bit;
}

Filter Filter::standard()
{
    Filter filter;
    for (const Category category :
         {Category::Elections, Category::Replication, Category::Clients, Category::Faults, Category::Safety,
          Category::Members, Category::Snapshots})
        filter.set(category, true);
    return filter;
}

void EventRows::open(std::shared_ptr<const TraceStore> store, const raft::index::RunIndex& run)
{
    m_search.cancel();
    m_store = std::move(store);
    m_run = {};
    m_folded.clear();
    setFilter(m_filter);
    update(run);
}

void EventRows::setFilter(const Filter& filter)
{
    m_search.cancel();
    m_filter = filter;
    m_found.clear();
    m_searched = m_finishedAt = 0;
    select();
    search();
    sumUp();
}

void EventRows::setPlayhead(std::uint64_t n, bool isStepping)
{
    // A search does not depend on it, and may be reading the selection.
    const bool selects = std::exchange(m_isStepping, isStepping) != isStepping && m_filter.text.isEmpty();
    if (selects)
        select();
    if (std::exchange(m_playhead, n) != n || selects)
        sumUp();
}

void EventRows::update(const raft::index::RunIndex& run)
{
    if (m_search.isBusy())
        return;
    if (m_finishedAt != 0) {
        m_found.append_range(m_finding);
        m_searched = std::exchange(m_finishedAt, 0);
    }
    if (run.size() > m_run.size()) {
        const auto& repeats = run.events().repeats();
        for (std::size_t i = m_run.events().repeats().size(); i < repeats.size(); ++i)
            m_folded[repeats[i].first].push_back(repeats[i].n);
        m_run = run;
        select();
    }
    search();
    sumUp();
}

// The events of another program's election stay apart, because each leads to its line in a log.
bool EventRows::foldsElections() const
{
    return folds() && m_run.knows(Known::Reasons);
}

// A run without commands shows only what its nodes did, so none of that is routine. Heartbeats have their own switch.
bool EventRows::isRoutine(const raft::index::EventClass& event) const
{
    return m_run.knows(Known::Inputs) && static_cast<Category>(event.label.category) != Category::Heartbeats
        && (static_cast<Weight>(event.label.weight) == Weight::Normal || event.is<Started>());
}

void EventRows::sumUp()
{
    const raft::index::Timeline& timeline = m_run.timeline();
    const auto matches = [this](const auto& words) {
        return m_filter.text.isEmpty() || QString(words()).contains(m_filter.text, Qt::CaseInsensitive);
    };
    m_elections.clear();
    m_outages.clear();
    m_added.clear();
    if (m_filter.has(Category::Elections) && !m_filter.outagesOnly
        && (foldsElections() || !m_filter.text.isEmpty())) {
        for (ElectionRun& election : electionsUpTo(timeline.leadership(), m_playhead)) {
            if (const std::uint64_t n = election.event;
                matches([&] { return electionWords(timeline.leadership(), election); }))
                m_elections.emplace(n, std::move(election));
        }
    }
    for (std::size_t i = 0;
         (m_filter.outagesOnly || m_filter.has(Category::Faults)) && i < timeline.outages().size(); ++i) {
        const raft::index::Outage& outage = timeline.outages()[i];
        if (matches([&] { return ui::why::outageSentence(timeline, outage, m_run.lastTime()); }))
            m_outages.emplace(m_filter.outagesOnly || !outage.until || outage.ended > m_playhead
                                  ? outage.began
                                  : outage.ended,
                              i);
    }
    for (const auto& [n, election] : m_elections)
        m_added.push_back(static_cast<std::uint32_t>(n));
    for (const auto& [n, outage] : m_outages) {
        if (!m_elections.contains(n))
            m_added.push_back(static_cast<std::uint32_t>(n));
    }
    std::erase_if(m_added, [this](std::uint32_t n) { return shows(n); });
    std::ranges::sort(m_added);
}

const ElectionRun* EventRows::electionOf(std::uint64_t n) const
{
    const auto found = m_elections.find(n);
    return found != m_elections.end() ? &found->second : nullptr;
}

const raft::index::Outage* EventRows::outageOf(std::uint64_t n) const
{
    const auto found = m_outages.find(n);
    return found != m_outages.end() ? &m_run.timeline().outages()[found->second] : nullptr;
}

void EventRows::select()
{
    const bool hidesRoutine = folds() && !m_filter.routine;
    m_passing = raft::index::EventSet(m_run.events(), [&](const raft::index::EventClass& each) {
        const bool isDetail =
            static_cast<Weight>(each.label.weight) == Weight::Detail && !each.is<CommandGiven>();
        if (m_filter.outagesOnly || !m_filter.has(static_cast<Category>(each.label.category))
            || (isDetail && !m_filter.details)
            || (each.is<PacketSent, PacketDelivered, PacketDuplicated>() && !m_filter.packets))
            return false;
        if ((each.label.isOfElection && foldsElections()) || (each.label.isRepeat && folds()))
            return false;
        if (each.label.isOfStream && !m_filter.streams && !m_isStepping && m_filter.text.isEmpty())
            return false;
        return !hidesRoutine || !isRoutine(each);
    });
}

// Searches the next part of the run, so that the first matches appear early.
void EventRows::search()
{
    constexpr std::uint64_t part = 500'000, instant = 2'000; // events
    const std::uint64_t to = std::min(m_run.events().size(), m_searched + part);
    if (m_filter.text.isEmpty() || to == m_searched)
        return;
    const auto find = [this, to](const raft::Job::Context* job, Numbers& found) {
        const Narrator teller = narrator();
        Event each;
        for (std::uint64_t n = m_passing.after(m_searched);
             n != 0 && n <= to && !(job && job->isCanceled()) && event(n, each); n = m_passing.after(n)) {
            const Story story = teller.tell(each);
            if (QString(story.sentence).contains(m_filter.text, Qt::CaseInsensitive)
                || QString(story.subject).contains(m_filter.text, Qt::CaseInsensitive))
                found.push_back(static_cast<std::uint32_t>(n));
        }
    };
    if (to - m_searched <= instant) {
        find(nullptr, m_found);
        m_searched = to;
        return;
    }
    m_finding.clear();
    m_search.start([this, find, to](const raft::Job::Context& job) {
        find(&job, m_finding);
        return [this, to] { m_finishedAt = to; };
    });
}

bool EventRows::shows(std::uint64_t n) const
{
    return m_filter.text.isEmpty() ? m_passing.contains(n) : std::ranges::binary_search(m_found, n);
}

std::size_t EventRows::countUpTo(std::uint64_t n) const
{
    return (m_filter.text.isEmpty() ? m_passing.countUpTo(n) : countUpToIn(m_found, n))
        + countUpToIn(m_added, n);
}

std::uint64_t EventRows::at(std::size_t position) const
{
    const auto next =
        std::ranges::partition_point(m_added, [&](std::uint32_t n) { return countUpTo(n) <= position; });
    if (next != m_added.end() && countUpTo(*next) == position + 1)
        return *next;
    position -= static_cast<std::size_t>(next - m_added.begin());
    if (m_filter.text.isEmpty())
        return m_passing.at(position);
    return position < m_found.size() ? m_found[position] : 0;
}

std::span<const std::uint32_t> EventRows::foldedInto(std::uint64_t first, std::uint64_t n) const
{
    const auto found = m_folded.find(first);
    if (found == m_folded.end() || !folds())
        return {};
    return std::span(found->second).first(countUpToIn(found->second, n));
}

raft::Term EventRows::termOf(std::uint64_t n) const
{
    return m_run.timeline().termAfter(m_run.events().classOf(n).row, n);
}

} // namespace ui::events
