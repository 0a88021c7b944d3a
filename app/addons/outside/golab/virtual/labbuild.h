// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/golab/virtual/blockingrun.h"
#include "app/addons/outside/host/options.h"
#include "app/addons/outside/host/supervisor.h"

#include <memory>

namespace raft::outside {

// The tests of one package, as "go test" would have started them.
struct TestProgram {
    QString path, directory;
    QStringList arguments;
    QProcessEnvironment environment;
};

// A lab, built for virtual time (app/addons/outside/golab/shim/virtual). Any thread may use and destroy it.
struct LabBuild {
    Scratch scratch;
    std::vector<TestProgram> programs; // empty if, and only if, there is a misfit
    QString misfit;                    // one line that says why the lab has to run in real time
    QString notice;                    // for the user, if there is no misfit; may be empty
    bool seesPersister = false;
};

// Runs the options' command once, with each "go test" turned into a build. It blocks for a second, and for up to a
// minute the first time, when Go compiles its own library. The error says why the lab cannot run at all.
Result<std::shared_ptr<const LabBuild>> buildVirtual(const Options& options,
                                                     const IsCanceled& isCanceled = {});

// Whether Go refuses the lab's own code, in a build to which Raftarium adds nothing. It is false if Go cannot even
// load the packages, because then the machine may be at fault.
bool failsToCompile(const Options& options, const IsCanceled& isCanceled);

} // namespace raft::outside
