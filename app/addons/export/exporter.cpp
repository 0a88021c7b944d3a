// SPDX-License-Identifier: MIT
#include "app/addons/export/exporter.h"

#include "raftcore/files/errortext.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/rulesoff.h"

#include <optional>
#include <ostream>

namespace raft::trace {

namespace {

Error writeFailed()
{
    return Error{files::ErrorText::tr("the file cannot be written; the disk may be full")};
}

} // namespace

Result<std::string> FileSource::read(const OnHeader& onHeader, const OnEvent& onEvent) const
{
    std::optional<Error> refused;
    auto remark = streamFile(
        m_path,
        [&](const Header& header) {
            if (const auto taken = onHeader(header); !taken)
                refused = taken.error();
        },
        [&](const Event& event) { return !refused && onEvent(event); });
    if (refused)
        return *refused;
    return remark;
}

Result<std::string> StoreSource::read(const OnHeader& onHeader, const OnEvent& onEvent) const
{
    if (const auto taken = onHeader(m_store->header()); !taken)
        return taken.error();
    const std::uint64_t size = m_store->size();
    bool isEnough = false;
    const std::uint64_t visited = m_store->forEach(1, size, [&](const Event& event) {
        isEnough = !onEvent(event);
        return !isEnough;
    });
    if (visited != size && !isEnough)
        return Error{files::ErrorText::tr("event %1 cannot be read from the temporary file").arg(visited + 1)};
    return std::string();
}

Result<std::string> exportRun(const EventSource& source, Exporter& exporter, const ExportRange& range, std::ostream& out,
                              std::vector<std::string>* rulesOff)
{
    // The first line of a file may have to say what comes late in the run: a rule that was switched off, say.
    Header header;
    const auto surveyed = source.read([&](const Header& read) {
                                          header = read;
                                          exporter.beginSurvey(header);
                                          return Result<>(Ok{});
                                      },
                                      [&](const Event& event) {
                                          if (event.t > range.to)
                                              return false;
                                          noteRule(event, header.rulesOff);
                                          if (exporter.wantsSurvey())
                                              exporter.survey(event);
                                          return true;
                                      });
    if (!surveyed)
        return surveyed.error();
    std::optional<Error> refused;
    auto remark = source.read([&](const Header&) { return exporter.begin(header, range, out); },
                              [&](const Event& event) {
                                  if (event.t > range.to)
                                      return false;
                                  if (const auto taken = exporter.take(event); !taken)
                                      refused = taken.error();
                                  else if (!out)
                                      refused = writeFailed();
                                  return !refused;
                              });
    if (refused)
        return *refused;
    if (!remark)
        return remark;
    if (const auto ended = exporter.end(); !ended)
        return ended.error();
    out.flush();
    if (!out)
        return writeFailed();
    if (rulesOff)
        *rulesOff = std::move(header.rulesOff);
    const std::string warning = exporter.warning();
    return *remark + (remark->empty() || warning.empty() ? "" : "\n") + warning;
}

} // namespace raft::trace
