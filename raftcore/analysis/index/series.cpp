// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/series.h"

#include <algorithm>
#include <numeric>

namespace raft::index {

void Track::add(Time at, double value)
{
    // The newest always stands at the end; it stays there for good if its turn has come.
    const bool replaces = m_skipped > 0 && m_samples.size() > 1;
    if (replaces)
        m_samples.back() = {at, value};
    else
        m_samples.push_back({at, value});
    m_skipped = (m_skipped + 1) % m_keepOneOf;
    if (m_samples.size() < most)
        return;
    std::size_t kept = 0;
    for (std::size_t i = 0; i < m_samples.size(); i += 2)
        m_samples[kept++] = m_samples[i];
    if (m_samples.size() % 2 == 0)
        m_samples[kept++] = m_samples.back();
    m_samples.resize(kept);
    m_keepOneOf *= 2;
    m_skipped = 1;
}

void Track::addPeak(Time at, double value)
{
    if (m_skipped == 0)
        m_samples.push_back({at, value});
    else if (value > m_samples.back().value)
        m_samples.back() = {at, value};
    m_skipped = (m_skipped + 1) % m_keepOneOf;
    if (m_samples.size() < most)
        return;
    for (std::size_t i = 0; i < most / 2; ++i)
        m_samples[i] = std::ranges::max(m_samples[2 * i], m_samples[2 * i + 1], {}, &Sample::value);
    m_samples.resize(most / 2);
    m_keepOneOf *= 2;
    m_skipped = 0;
}

std::optional<double> Track::valueAt(Time time) const
{
    const auto after = std::upper_bound(m_samples.begin(), m_samples.end(), time,
                                        [](Time t, const Sample& s) { return t < s.at; });
    if (after == m_samples.begin())
        return std::nullopt;
    return std::prev(after)->value;
}

void Counts::widen()
{
    m_width *= 2;
    const std::size_t half = (m_buckets.size() + 1) / 2;
    for (std::size_t i = 0; i < half; ++i) {
        for (std::size_t kind = 0; kind < kinds; ++kind) {
            const std::uint64_t second = 2 * i + 1 < m_buckets.size() ? m_buckets[2 * i + 1][kind] : 0;
            m_buckets[i][kind] = m_buckets[2 * i][kind] + second;
        }
    }
    m_buckets.resize(half);
}

void Counts::addTo(Time at, std::size_t kind, std::uint64_t amount)
{
    while (static_cast<std::size_t>(at / m_width) >= most)
        widen();
    const auto bucket = static_cast<std::size_t>(at / m_width);
    if (bucket >= m_buckets.size())
        m_buckets.resize(bucket + 1);
    m_buckets[bucket][kind] += amount;
    m_totals[kind] += amount;
}

std::uint64_t Counts::total() const
{
    return std::accumulate(m_totals.begin(), m_totals.end(), std::uint64_t{0});
}

void Levels::set(Time at, double value)
{
    while (static_cast<std::size_t>(at / m_width) >= most) {
        m_width *= 2;
        const std::size_t half = (m_highest.size() + 1) / 2;
        for (std::size_t i = 0; i < half; ++i)
            m_highest[i] = std::max(m_highest[2 * i], m_highest[std::min(2 * i + 1, m_highest.size() - 1)]);
        m_highest.resize(half);
    }
    const auto bucket = static_cast<std::size_t>(at / m_width);
    if (bucket >= m_highest.size())
        m_highest.resize(bucket + 1, m_now); // it has held since
    m_highest[bucket] = std::max(m_highest[bucket], value);
    m_now = value;
}

Track Levels::track() const
{
    Track steps;
    for (std::size_t i = 0; i < m_highest.size(); ++i) {
        if (i == 0 || m_highest[i] != m_highest[i - 1])
            steps.add(m_width * static_cast<std::int64_t>(i), m_highest[i]);
    }
    if (!m_highest.empty() && m_now != m_highest.back()) // fallen since
        steps.add(m_width * static_cast<std::int64_t>(m_highest.size()), m_now);
    return steps;
}

} // namespace raft::index
