// SPDX-License-Identifier: MIT
#include "raftcore/scenario/saved/savedrun.h"

#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/files/errortext.h"
#include "raftcore/files/linereader.h"
#include "raftcore/scenario/clustersetup.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/jsonreader.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <charconv>

namespace raft::scenario {

namespace {

using files::LineReader;
using trace::savedRunMark;
using trace::TraceStore;

// A member that is missing or is no count reads as 0.
std::uint64_t countIn(const QJsonObject& object, const char* name)
{
    constexpr qint64 largest = qint64{1} << 53; // as in recordings
    return static_cast<std::uint64_t>(
        std::clamp(object.value(QLatin1String(name)).toInteger(), qint64{0}, largest));
}

Time timeIn(const QJsonObject& object, const char* name)
{
    return Time(static_cast<std::int64_t>(countIn(object, name)));
}

// Each step returns false after a failure, and m_error says why.
class SavedRunReader {
public:
    SavedRunReader(const QString& path, LineReader& lines, const SaveProgress& progress)
        : m_path(path.toStdString())
        , m_lines(lines)
        , m_progress(progress)
    { }

    Result<SavedRun> read()
    {
        QJsonObject about;
        if (!readRecording() || !readObject("run", about))
            return m_error;
        const std::uint64_t count = countIn(about, "branches");
        m_run.shown = static_cast<std::size_t>(countIn(about, "shown"));
        m_run.compared = static_cast<std::size_t>(countIn(about, "compared"));
        m_run.isFollowing = about.value(u"following").toBool();
        m_run.playhead = timeIn(about, "playheadUs");
        m_run.event = countIn(about, "event");
        m_run.rate = about.value(u"rate").toDouble(1);
        m_run.file = about.value(u"file").toString();
        m_run.activity = about.value(u"activity").toString().toUtf8();
        if (!require(m_run.shown != 0 && m_run.shown <= count && m_run.compared <= count))
            return m_error;
        while (m_run.branches.size() < count) {
            if (!readBranch())
                return m_error;
        }
        // Only the end of the file tells whether its checksum is right.
        if (!require(m_lines.next(m_line) == LineReader::Next::End))
            return m_error;
        return std::move(m_run);
    }

private:
    bool fail(const std::string& what)
    {
        m_error = {files::ErrorText::tr("%1, line %2: %3").arg(m_path, m_lines.number(), what)};
        return false;
    }
    bool require(bool holds)
    {
        return holds || fail(files::ErrorText::tr("the saved run is damaged or incomplete"));
    }
    bool failAsNewer()
    {
        return fail(files::ErrorText::tr("this run was saved by a newer release of Raftarium"));
    }

    bool nextLine()
    {
        constexpr std::uint64_t linesPerReport = 4'096;
        if (m_lines.number() % linesPerReport == 0 && !m_progress(m_lines.progress())) {
            m_error = {files::ErrorText::tr("%1: loading was canceled").arg(m_path)};
            return false;
        }
        const LineReader::Next next = m_lines.next(m_line);
        return require(next == LineReader::Next::Line || next == LineReader::Next::Unended);
    }

    bool readObject(const char* name, QJsonObject& object)
    {
        if (!nextLine())
            return false;
        const QByteArray line(m_line.data(), static_cast<qsizetype>(m_line.size()));
        object = QJsonDocument::fromJson(line).object().value(QLatin1String(name)).toObject();
        return require(!object.isEmpty());
    }

    bool takeHeader(std::shared_ptr<TraceStore>& trace)
    {
        auto header = trace::headerFromJson(m_line);
        if (!header)
            return fail(header.error().message);
        trace = std::make_shared<TraceStore>(std::move(*header));
        return true;
    }

    bool readEvent(TraceStore& trace)
    {
        if (!nextLine())
            return false;
        if (!trace::quickEventFromJson(m_line, m_event)) {
            auto read = trace::lineFromJson(m_line);
            if (!read)
                return fail(read.error().message);
            if (!read->unknown.empty()) // Saving the run again would lose that event.
                return failAsNewer();
            m_event = std::move(read->event);
        }
        if (!require(m_event.n == trace.size() + 1 && m_event.t >= trace.lastTime()))
            return false;
        trace.append(m_event);
        return true;
    }

    bool readRecording()
    {
        if (!nextLine() || !require(m_line.starts_with(savedRunMark)))
            return false;
        int version = 0;
        std::from_chars(m_line.data() + savedRunMark.size(), m_line.data() + m_line.size(), version);
        if (version != savedRunVersion)
            return failAsNewer();
        if (!takeHeader(m_recording))
            return false;
        do {
            if (!readEvent(*m_recording))
                return false;
        } while (!std::holds_alternative<trace::Ended>(m_event.body));
        return true;
    }

    // A setup that cannot be used is no failure, because the events are enough to continue the branch.
    bool readSetup(std::uint64_t commands, std::optional<cluster::LabOptions>& setup)
    {
        if (!nextLine())
            return false;
        const auto cluster = trace::JsonLines::parse(m_line);
        std::string list = "[";
        for (std::uint64_t i = 0; i < commands; ++i) {
            if (!nextLine())
                return false;
            if (list.size() <= files::limit::scheduleBytes)
                list.append(i == 0 ? "" : ",").append(m_line);
        }
        auto schedule = cluster::scheduleFromJson(list + ']');
        cluster::LabOptions options;
        if (cluster && schedule && scenario::readCluster(*cluster, cluster->root(), options)
            && cluster::checkLab(options)) {
            options.schedule = std::move(*schedule);
            setup = std::move(options);
        }
        return true;
    }

    bool readBranch()
    {
        QJsonObject about;
        if (!readObject("branch", about))
            return false;
        SavedBranch branch;
        branch.name = about.value(u"name").toString();
        branch.number = static_cast<std::uint16_t>(countIn(about, "number"));
        branch.parent = static_cast<std::size_t>(countIn(about, "parent"));
        branch.forkEvent = countIn(about, "forkEvent");
        branch.forkAt = timeIn(about, "forkUs");
        branch.continues = about.value(u"continues").toBool();
        branch.now = timeIn(about, "nowUs");
        branch.events = countIn(about, "events");
        const QJsonArray bookmarks = about.value(u"bookmarks").toArray();
        for (const auto& each : bookmarks) {
            const QJsonObject mark = each.toObject();
            branch.bookmarks.push_back(
                {countIn(mark, "event"), timeIn(mark, "atUs"), mark.value(u"name").toString()});
        }
        const std::size_t earlier = m_run.branches.size();
        const auto sharedWith = static_cast<std::size_t>(countIn(about, "sharedWith"));
        if (!require(branch.parent <= earlier && (branch.parent == 0) == (earlier == 0)
                     && sharedWith <= earlier))
            return false;
        const TraceStore& base = sharedWith == 0 ? *m_recording : *m_run.branches[sharedWith - 1].trace;
        const std::uint64_t shared = countIn(about, "sharedEvents");
        if (!require(shared <= base.size()))
            return false;
        if (about.contains(u"commands") && !readSetup(countIn(about, "commands"), branch.setup))
            return false;
        std::shared_ptr<TraceStore> trace;
        if (!nextLine() || !takeHeader(trace))
            return false;
        base.forEach(1, shared, [&trace](const trace::Event& event) {
            trace->append(event);
            return true;
        });
        for (std::uint64_t left = countIn(about, "ownEvents"); left > 0; --left) {
            if (!readEvent(*trace))
                return false;
        }
        if (!require(trace->size() == branch.events || (trace->size() == 0 && branch.setup)))
            return false;
        branch.trace = std::move(trace);
        m_run.branches.push_back(std::move(branch));
        return true;
    }

    std::string m_path;
    LineReader& m_lines;
    const SaveProgress& m_progress;
    std::string_view m_line;
    trace::Event m_event;
    std::shared_ptr<TraceStore> m_recording;
    SavedRun m_run;
    Error m_error;
};

} // namespace

Result<SavedRun> readSavedRun(const QString& path, const SaveProgress& progress)
{
    const auto lines = LineReader::open(path.toStdString());
    if (!lines)
        return lines.error();
    return SavedRunReader(path, **lines, progress).read();
}

bool isSavedRun(const QString& path)
{
    if (!QFileInfo(path).isFile())
        return false;
    const auto lines = LineReader::open(path.toStdString());
    std::string_view line;
    return lines && (*lines)->next(line) == LineReader::Next::Line && line.starts_with(savedRunMark);
}

} // namespace raft::scenario
