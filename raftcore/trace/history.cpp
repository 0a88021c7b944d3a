// SPDX-License-Identifier: MIT
#include "raftcore/trace/history.h"

#include "raftcore/platform/mutex.h"

#include <algorithm>
#include <atomic>
#include <bit>
#include <map>

namespace raft::trace {

namespace {

constexpr std::uint64_t firstSpacing = 2048; // events between keyframes of a short trace
constexpr std::size_t maxKeyframes = 512;
constexpr std::size_t maxKeyframeBytes = 96U << 20U;
constexpr std::size_t maxNearby = 16; // finer keyframes around the last seek

// About what a keyframe costs beyond what it shares with its neighbours.
std::size_t costOf(const ClusterState& state)
{
    std::size_t bytes = sizeof(ClusterState) + 400 * (state.inFlight.size() + state.ended.size())
        + 300 * (state.requests.size() + state.answers.size() + state.violations.size());
    for (const NodeState& node : state.nodes) {
        bytes += sizeof(NodeState) + 200 * node.disk.pending.size();
        bytes +=
            static_cast<std::size_t>(distance(node.log.baseIndex(), node.log.lastIndex())) / 256 * 32 + 8192;
        bytes += node.keyValues->size() * 17; // leaves and pointers of those that change before the next one
    }
    return bytes;
}

} // namespace

class History::Impl {
public:
    // States at even distances along the trace. Any thread.
    class Keyframes {
    public:
        // Starts with the spacing that the whole trace will need.
        explicit Keyframes(const TraceStore& trace)
        {
            const double expected = static_cast<double>(trace.size()) / std::max(trace.loading().share, 0.001);
            m_spacing = std::max(firstSpacing, std::bit_ceil(static_cast<std::uint64_t>(expected) / maxKeyframes));
        }

        std::uint64_t spacing() const { return m_spacing.load(std::memory_order_relaxed); } // a power of two
        std::shared_ptr<const ClusterState> atOrBefore(std::uint64_t n) const;              // null if there is none
        void keep(const ClusterState& state);

    private:
        void thin();

        mutable platform::Mutex m_mutex;
        std::map<std::uint64_t, std::shared_ptr<const ClusterState>> m_states;
        std::size_t m_bytes = 0;
        std::atomic<std::uint64_t> m_spacing = firstSpacing;
    };

    explicit Impl(std::shared_ptr<const TraceStore> s) : store(std::move(s)), current(store->header()) { }

    enum class Way : std::uint8_t { MayBeWalkedAgain, Onwards };
    const ClusterState& stateAfter(std::uint64_t n, Way way);
    void apply(const Event& event);

    const std::shared_ptr<const TraceStore> store;
    ClusterState current;
    std::shared_ptr<Keyframes> keyframes = std::make_shared<Keyframes>(*store);

private:
    void foldTo(std::uint64_t n, Way way);
    void restoreBefore(std::uint64_t n);
    void keepNearby(std::uint64_t spacing);

    std::map<std::uint64_t, ClusterState> m_nearby;
};

std::shared_ptr<const ClusterState> History::Impl::Keyframes::atOrBefore(std::uint64_t n) const
{
    const std::lock_guard lock(m_mutex);
    const auto after = m_states.upper_bound(n);
    return after == m_states.begin() ? nullptr : std::prev(after)->second;
}

void History::Impl::Keyframes::keep(const ClusterState& state)
{
    const std::lock_guard lock(m_mutex);
    if (m_states.contains(state.n))
        return;
    m_states.emplace(state.n, std::make_shared<const ClusterState>(state));
    m_bytes += costOf(state);
    while ((m_states.size() > maxKeyframes || m_bytes > maxKeyframeBytes) && m_states.size() > 1)
        thin();
}

// Doubles the distance between keyframes.
void History::Impl::Keyframes::thin()
{
    m_spacing = spacing() * 2;
    std::erase_if(m_states, [this](const auto& item) {
        const bool goes = item.first % spacing() != 0;
        if (goes)
            m_bytes -= costOf(*item.second);
        return goes;
    });
}

const ClusterState& History::Impl::stateAfter(std::uint64_t n, Way way)
{
    n = std::min(n, store->size());
    if (n < current.n)
        restoreBefore(n);
    else if (n - current.n > keyframes->spacing()) {
        if (const auto key = keyframes->atOrBefore(n); key && key->n > current.n)
            restoreBefore(n);
    }
    if (current.n < n)
        foldTo(n, way);
    return current;
}

// The nearest state that is kept at or before event n.
void History::Impl::restoreBefore(std::uint64_t n)
{
    const auto key = keyframes->atOrBefore(n);
    const auto near = m_nearby.upper_bound(n);
    const std::uint64_t nearAt = near == m_nearby.begin() ? 0 : std::prev(near)->first;
    if (nearAt > (key ? key->n : 0))
        current = std::prev(near)->second;
    else if (key)
        current = *key;
    else
        current = ClusterState(store->header());
}

void History::Impl::apply(const Event& event)
{
    current.apply(event);
    if ((current.n & (keyframes->spacing() - 1)) == 0)
        keyframes->keep(current);
}

void History::Impl::foldTo(std::uint64_t n, Way way)
{
    // A way of many events is likely to be walked again, a little further or a little back.
    const std::uint64_t fine = std::max<std::uint64_t>(64, (n - current.n) / maxNearby);
    const bool isLong = way == Way::MayBeWalkedAgain && n - current.n > 4 * 64 && n - current.n <= 2 * keyframes->spacing();
    const std::uint64_t from = current.n;
    store->forEach(from + 1, n, [&](const Event& event) {
        apply(event);
        if (isLong && (current.n - from) % fine == 0 && current.n != n)
            keepNearby(fine);
        return true;
    });
}

void History::Impl::keepNearby(std::uint64_t spacing)
{
    // Only those around here are of use.
    std::erase_if(m_nearby, [&](const auto& item) {
        const std::uint64_t away = item.first > current.n ? item.first - current.n : current.n - item.first;
        return away > 2 * maxNearby * spacing;
    });
    while (m_nearby.size() >= 2 * maxNearby)
        m_nearby.erase(m_nearby.begin());
    m_nearby.insert_or_assign(current.n, current);
}

History::History(std::shared_ptr<const TraceStore> store) : m_impl(std::make_unique<Impl>(std::move(store)))
{ }
History::History(History&&) noexcept = default;
History::~History() = default;

History History::sibling() const
{
    History other(m_impl->store);
    other.m_impl->keyframes = m_impl->keyframes;
    return other;
}

void History::apply(const Event& next)
{
    m_impl->apply(next);
}

const TraceStore& History::store() const
{
    return *m_impl->store;
}
const ClusterState& History::stateAfter(std::uint64_t n)
{
    return m_impl->stateAfter(n, Impl::Way::MayBeWalkedAgain);
}
const ClusterState& History::walkTo(std::uint64_t n)
{
    return m_impl->stateAfter(n, Impl::Way::Onwards);
}
const ClusterState& History::stateAt(Time time)
{
    return stateAfter(m_impl->store->firstAtOrAfter(time + Time(1)) - 1);
}
const ClusterState& History::current() const
{
    return m_impl->current;
}

} // namespace raft::trace
