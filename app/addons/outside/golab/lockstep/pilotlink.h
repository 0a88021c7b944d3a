// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/golab/gooutput.h"
#include "app/addons/outside/golab/ownerror.h"
#include "app/addons/outside/host/options.h"
#include "raftcore/platform/pipedprocess.h"

#include <QJsonObject>

#include <functional>
#include <mutex>

namespace raft::outside {

struct LabBuild;

// One process of a lab's Raft in lockstep, and our end of the protocol of app/addons/outside/golab/shim/lockstep.go.
class PilotLink {
public:
    using Print = std::function<void(const QString& line)>;
    enum class Purpose : std::uint8_t {
        Play,
        Rehearsal
    }; // A rehearsal also works with a build of the tests.
    PilotLink(const LabBuild& build, const Options& options, Print print, Purpose purpose = Purpose::Play);

    struct Order {
        std::string_view type;
        std::int64_t to = 0, id = 0, count = 0;
        Time at{};
        std::string_view text{};
    };
    void give(const Order& order); // takes effect when the program runs next

    struct Report {
        std::vector<QJsonObject> lines;
        QString ending;          // how the process has ended, as a sentence; empty while it runs
        bool isOurLimit = false; // we have ended it, because it computed for too long
    };
    // Blocks until the program's clock has reached this time, or it has something to report.
    Report run(Time until);
    [[nodiscard]] Time now() const { return m_now; }

    [[nodiscard]] const QString& ownError() const { return m_ownError.error(); }
    std::vector<trace::Witnessed> takeFacts() { return std::exchange(m_facts, {}); } // that it has printed
    [[nodiscard]] std::string output() const; // the end of what it has printed; any thread

private:
    bool readLines(Report& report); // returns true at the answer to "run"
    void readPrints();
    QString stopSpinning();

    platform::PipedProcess m_process;
    Print m_print;
    Duration m_patience;
    std::string m_orders, m_lines, m_prints; // not written or read yet
    Time m_now{};
    GoOutput m_goOutput;
    OwnErrorWatch m_ownError;
    std::vector<trace::Witnessed> m_facts;
    mutable std::mutex m_mutex; // for m_tail
    std::string m_tail;
};

} // namespace raft::outside
