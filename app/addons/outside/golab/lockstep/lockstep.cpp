// SPDX-License-Identifier: MIT
#include "app/addons/outside/golab/lockstep/lockstep.h"

#include "app/addons/outside/golab/lockstep/lockstepworld.h"
#include "app/addons/outside/golab/lockstep/rehearsal.h"
#include "app/addons/outside/golab/virtual/labbuild.h"
#include "raftcore/trace/observe/probed.h"

#include <QDateTime>
#include <QDir>
#include <QRandomGenerator>

namespace raft::outside {

namespace {

// A header is written before its run begins, so a short run of its own finds out what the probes can read.
bool probesReadProgress(const LabBuild& build, const Options& options)
{
    constexpr Time latestMake{100'000}; // The probes report their fields when Make returns.
    PilotLink link(build, options, {});
    for (PilotLink::Report report; report.ending.isEmpty() && link.now() < latestMake;) {
        report = link.run(latestMake);
        for (const QJsonObject& line : report.lines) {
            if (line[u"what"].toString().toStdString() == trace::witness::fields)
                return TapReader::readsProgress(line[u"text"].toString());
        }
    }
    return false;
}

class LockstepProgram final : public cluster::LabProgram {
public:
    LockstepProgram(std::shared_ptr<const LabBuild> build, Options options, LockstepListener listener)
        : m_build(std::move(build))
        , m_options(std::move(options))
        , m_listener(std::move(listener))
        , m_readsProgress(!m_options.isExam && probesReadProgress(*m_build, m_options))
    { }

    [[nodiscard]] trace::Header header(const cluster::LabOptions& lab) const override
    {
        std::vector<NodeId> nodes;
        nodes.reserve(lab.nodes);
        for (std::size_t k = 0; k < lab.nodes; ++k)
            nodes.push_back(NodeId::numbered(k));
        trace::KnownFacts known{trace::Known::Applies};
        if (m_build->seesPersister)
            known.add(trace::Known::Persister);
        if (m_readsProgress)
            known.add(trace::Known::Progress);
        trace::Header header =
            headerFor(optionsOf(lab), std::move(nodes), QString::fromStdString(lab.name), known);
        header.started = lab.started;
        return header;
    }

    [[nodiscard]] std::unique_ptr<cluster::RunningProgram> start(
        const cluster::LabOptions& lab) const override
    {
        return std::make_unique<LockstepWorld>(*m_build, optionsOf(lab), header(lab), m_listener);
    }

    [[nodiscard]] std::string unsupported(const cluster::Command& command) const override
    {
        return cluster::isOfTheClock(command) ? "" : Program::unsupported(m_options, command).toStdString();
    }

private:
    // The Lab's options count, so that a caller can run the same program with another seed or network.
    [[nodiscard]] Options optionsOf(const cluster::LabOptions& lab) const
    {
        Options options = m_options;
        options.nodes = lab.nodes;
        options.seed = lab.seed;
        options.delay = lab.delay;
        options.jitter = lab.jitter;
        return options;
    }

    std::shared_ptr<const LabBuild> m_build;
    Options m_options;
    LockstepListener m_listener;
    bool m_readsProgress;
};

} // namespace

cluster::LabOptions lockstepOptions(std::shared_ptr<const LabBuild> build, Options options,
                                    LockstepListener listener)
{
    constexpr int seeds = 10'000; // A short one is easy to type again.
    options.kind = Kind::Tap;
    options.play = options.isVirtual = true;
    if (!options.lexicon)
        options.lexicon = rehearse(*build, options);
    cluster::LabOptions lab;
    lab.nodes = options.nodes;
    lab.seed = options.seed != 0 ? options.seed
                                 : static_cast<std::uint64_t>(QRandomGenerator::system()->bounded(1, seeds));
    lab.delay = options.delay;
    lab.jitter = options.jitter;
    lab.name = (options.title.isEmpty() ? QDir(build->programs.front().directory).dirName() : options.title)
                   .toStdString();
    lab.started = QDateTime::currentDateTimeUtc().toString(Qt::ISODate).toStdString();
    lab.program =
        std::make_shared<LockstepProgram>(std::move(build), std::move(options), std::move(listener));
    return lab;
}

} // namespace raft::outside
