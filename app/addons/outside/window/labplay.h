// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>
#include <QTimer>

#include "app/addons/outside/host/options.h"
#include "raftcore/jobs/job.h"

#include <memory>

namespace app {

class Document;

// Builds a course lab's Raft for virtual time, and shows it as a Lab. From then on it follows the branch that is shown.
class LabPlay : public QObject {
    Q_OBJECT

public:
    // Returns at once. The destructor cancels a build, and leaves the Lab to the document.
    LabPlay(Document& document, const raft::outside::Options& options);

Q_SIGNALS:
    // One of these three follows.
    void began(std::uint64_t seed);
    void misfit(const QString& reason); // the lab has to run in real time
    void buildFailed(const QString& problem);

    void noticed(const QString& hint);
    void outputChanged(const QString& output); // the end of what the program of that branch has printed

private:
    struct Hints;

    raft::Job::Callback build(const raft::outside::Options& options, const raft::Job::Context& job);
    void look();

    Document& m_document;
    std::shared_ptr<Hints> m_hints;
    QTimer m_timer;
    qsizetype m_toldHints = 0;
    QString m_output;
    raft::Job m_builder;
};

} // namespace app
