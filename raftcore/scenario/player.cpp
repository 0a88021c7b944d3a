// SPDX-License-Identifier: MIT
#include "raftcore/scenario/player.h"

#include "raftcore/files/errortext.h"

#include <algorithm>

namespace raft::scenario {

using files::ErrorText;

ScenarioPlayer::ScenarioPlayer(Scenario scenario, std::string variant)
    : m_scenario(std::move(scenario)), m_variant(std::move(variant))
{
}

ScenarioPlayer::~ScenarioPlayer() = default;

Result<std::unique_ptr<ScenarioPlayer>> ScenarioPlayer::prepare(Scenario scenario, std::string variant, const Progress& progress)
{
    Result<Run> played = run(scenario, variant, progress);
    if (!played)
        return played.error();
    auto player = std::unique_ptr<ScenarioPlayer>(new ScenarioPlayer(std::move(scenario), std::move(variant)));
    player->m_options = std::move(played->options);
    player->m_options.name = player->m_scenario.title;
    player->m_report = std::move(played->report);
    player->m_moments = player->m_report.moments;
    player->m_expected = played->lab->trace();
    return player;
}

Result<std::unique_ptr<ScenarioPlayer>> ScenarioPlayer::forLive(Scenario scenario, std::string variant)
{
    const cluster::LabOptions* options = scenario.clusterOf(variant);
    if (options == nullptr)
        return noSuchVariant(scenario, variant);
    if (scenario.needsLab())
        return Error{ErrorText::tr("this scenario needs the Lab, because it uses “disks”, “schedule”, “maxAppendBytes” or “requestTimeout”")};
    auto player = std::unique_ptr<ScenarioPlayer>(new ScenarioPlayer(std::move(scenario), std::move(variant)));
    player->m_options = *player->m_scenario.clusterOf(player->m_variant);
    return player;
}

std::unique_ptr<ScenarioPlayer> ScenarioPlayer::forFinishedRun(Scenario scenario, Report report)
{
    auto player = std::unique_ptr<ScenarioPlayer>(new ScenarioPlayer(std::move(scenario), std::string(standard)));
    player->m_isOfFinishedRun = true;
    player->m_report = std::move(report);
    player->m_moments = player->m_report.moments;
    return player;
}

int ScenarioPlayer::momentAt(std::uint64_t n) const
{
    const auto behind = std::upper_bound(m_moments.begin(), m_moments.end(), n,
                                         [](std::uint64_t at, const Moment& moment) { return at < moment.n; });
    return static_cast<int>(behind - m_moments.begin()) - 1;
}

void ScenarioPlayer::follow(cluster::Cluster& cluster)
{
    m_cluster = &cluster;
    if (!m_expected) { // it tells of its growth between two inputs
        const auto note = [whole = m_whole, trace = cluster.trace()] { *whole = trace->size(); };
        connect(&cluster, &cluster::Cluster::grown, this, note, Qt::DirectConnection);
        // Nothing has happened for a while, and so all that has is whole.
        m_idle.setInterval(100);
        connect(&m_idle, &QTimer::timeout, this, [this, note] {
            note();
            readOn();
        });
    }
    connect(&cluster, &cluster::Cluster::grown, this, &ScenarioPlayer::readOn);
    if (!m_expected) { // live
        m_director = std::make_unique<Director>(m_scenario, m_variant, cluster.trace()->header());
        connect(&cluster, &cluster::Cluster::commandRefused, this,
                [this](const QString& reason) {
                    m_awaited -= std::min<std::size_t>(m_awaited, 1);
                    m_director->refused(reason.toStdString());
                });
    }
    readOn();
}

void ScenarioPlayer::readOn()
{
    if (m_hasLeft)
        return; // a signal that was on its way
    if (m_expected)
        readOnLab();
    else
        readOnLive();
}

// Event by event the same as the run that was prepared, or a person reached in.
void ScenarioPlayer::readOnLab()
{
    const trace::TraceStore& store = *m_cluster->trace();
    const std::uint64_t last = std::min(store.size(), m_expected->size());
    store.forEach(m_read + 1, last, [&](const trace::Event& event) {
        m_hasLeft = !m_expected->contains(event);
        m_read = event.n;
        return !m_hasLeft;
    });
    if (m_hasLeft) {
        disconnect(m_cluster, &cluster::Cluster::grown, this, &ScenarioPlayer::readOn);
        Q_EMIT leftScript();
        return;
    }
    for (const int reached = momentAt(m_read); m_reached < reached;)
        Q_EMIT momentReached(++m_reached);
    if (m_read == m_expected->size() && !std::exchange(m_hasFinished, true))
        Q_EMIT finished(m_report.passed());
}

// As in the Lab, the story goes on between two inputs, and when what it asked for has been done.
void ScenarioPlayer::readOnLive()
{
    if (m_hasFinished)
        return;
    m_idle.start();
    const trace::TraceStore& store = *m_cluster->trace();
    m_read += store.forEach(m_read + 1, *m_whole, [&](const trace::Event& event) {
        if (const raft::Time before = m_director->state().t; event.t > before)
            advance(before);
        if (m_director->isDone())
            return false;
        m_director->observe(event);
        if (std::holds_alternative<trace::CommandGiven>(event.body))
            m_awaited -= std::min<std::size_t>(m_awaited, 1);
        return true;
    });
    advance(m_cluster->clock().now);
    m_moments = m_director->moments();
    while (m_reached + 1 < static_cast<int>(m_moments.size()))
        Q_EMIT momentReached(++m_reached);
    if (!m_director->isDone())
        return;
    m_hasFinished = true;
    m_idle.stop();
    m_director->finish();
    m_report = reportOf(m_scenario, m_variant, *m_director, store);
    m_report.events = m_director->state().n;
    Q_EMIT finished(m_report.passed());
}

void ScenarioPlayer::advance(raft::Time now)
{
    while (m_awaited == 0 && m_director->advance(now)) {
        for (const cluster::Command& command : m_director->commands()) {
            if (!cluster::isOfTheClock(command)) // nobody tells of those
                ++m_awaited;
            m_cluster->submit(command);
        }
    }
}

} // namespace raft::scenario
