// SPDX-License-Identifier: MIT
// What the Lab reads from files, which the engine leaves to its host.
#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/cluster/lab/replay.h"
#include "raftcore/files/input.h"
#include "raftcore/trace/file.h"

namespace raft::cluster {

Result<std::vector<Planned>> loadSchedule(const std::string& path)
{
    const Result<std::string> text = files::readText(path, files::limit::scheduleBytes);
    if (!text)
        return text.error();
    Result<std::vector<Planned>> schedule = scheduleFromJson(*text);
    return schedule ? schedule : Error{path + ": " + schedule.error().message};
}

Result<ReplayReport> replayFile(const std::string& path)
{
    std::optional<Replay> replay;
    const Result<std::string> remark = trace::streamFile(
        path, [&](const trace::Header& header) { replay.emplace(header); },
        [&](const trace::Event& event) { return replay->feed(event); });
    if (!remark)
        return remark.error();
    ReplayReport report = replay->finish();
    if (report.reason.empty())
        report.reason = *remark;
    return report;
}

} // namespace raft::cluster
