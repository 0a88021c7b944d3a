// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/nodeoptions.h"
#include "raftcore/node/peers/addressbook.h"
#include "raftcore/trace/file.h"

#include <chrono>
#include <unordered_map>

namespace raft {

// Records one embedded node from its start to its stop. trace::mergeRecordings() joins such files into a run.
class NodeRecorder {
public:
    NodeRecorder() = default;
    NodeRecorder(const NodeRecorder&) = delete;
    NodeRecorder& operator=(const NodeRecorder&) = delete;
    ~NodeRecorder();

    // Creates a new file in `options.recordings`. `scratch` is an unused state machine.
    Result<Ok> start(const NodeOptions& options, const RaftOptions& raft, const Restored& restored,
                     const std::string& disk, AddressBook& scratch);
    bool isOn() const { return m_file != nullptr; }
    Time now() const; // the recording's clock, which never stands still

    void record(trace::EventBody body);
    void observe(const Observation& observation, Time nodeTime);
    void requested(ClientRequest& request);
    void answered(std::uint64_t serial, const Answer& answer);
    // Call it before anything leaves the node, so that a killed process has recorded all that others saw of it.
    void flush();
    void stop(Why why);

private:
    void check(const Result<Ok>& written);

    std::unique_ptr<trace::FileWriter> m_file;
    NodeId m_node;
    std::chrono::steady_clock::time_point m_epoch;
    std::uint64_t m_events = 0, m_flushed = 0;
    bool m_recordsClients = false;
    std::vector<trace::EventBody> m_fromDisk;
    std::unordered_map<std::uint64_t, std::pair<std::string, std::uint64_t>>
        m_requests; // as recorded, by serial
};

} // namespace raft
