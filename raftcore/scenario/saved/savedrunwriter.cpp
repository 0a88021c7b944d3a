// SPDX-License-Identifier: MIT
#include "raftcore/scenario/saved/savedparts.h"

#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/files/errortext.h"
#include "raftcore/files/gzip.h"
#include "raftcore/files/limits.h"
#include "raftcore/scenario/clustersetup.h"
#include "raftcore/trace/blake2b.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/jsontext.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace raft::scenario {

namespace {

using trace::Event;
using trace::TraceStore;

constexpr std::uint64_t eventsPerBatch = 4'096;

template <class Number>
QJsonValue jsonOf(Number number)
{
    return static_cast<qint64>(number);
}

class SavedRunWriter {
public:
    SavedRunWriter(const QString& path, files::OutputFile& file, const SavedRun& run, Events events,
                   const SaveProgress& progress)
        : m_path(path.toStdString())
        , m_file(file)
        , m_gzip(file, Z_BEST_SPEED)
        , m_run(run)
        , m_events(events)
        , m_progress(progress)
    { }

    Result<Ok> write()
    {
        for (const SavedBranch& branch : m_run.branches) {
            if (!branch.trace->waitUntilLoaded(m_progress))
                return canceled();
            m_total += 2 * stored(branch); // They are hashed first, and then written.
        }
        if (auto written = writeRecording(); !written)
            return written;
        QJsonObject run{{QStringLiteral("branches"), jsonOf(m_run.branches.size())},
                        {QStringLiteral("shown"), jsonOf(m_run.shown)},
                        {QStringLiteral("compared"), jsonOf(m_run.compared)},
                        {QStringLiteral("following"), m_run.isFollowing},
                        {QStringLiteral("playheadUs"), jsonOf(m_run.playhead.count())},
                        {QStringLiteral("event"), jsonOf(m_run.event)},
                        {QStringLiteral("rate"), m_run.rate}};
        if (!m_run.stage.isEmpty())
            run.insert(u"stage", m_run.stage);
        QJsonObject names;
        for (const auto& [node, name] : m_run.names)
            names.insert(QString::fromStdString(node.toString()), QString::fromStdString(name));
        if (!names.isEmpty())
            run.insert(u"names", names);
        if (!m_run.file.isEmpty())
            run.insert(u"file", m_run.file);
        if (!m_run.activity.isEmpty())
            run.insert(u"activity", QString::fromUtf8(m_run.activity));
        if (auto written = writePart("run", run, [](const AddLine&) { return Ok{}; }); !written)
            return written;
        for (const SavedBranch& branch : m_run.branches) {
            if (auto written = writeBranch(branch); !written)
                return written;
        }
        const Result<Ok> finished = m_gzip.write({}, Z_FINISH);
        return finished ? m_file.commit() : finished;
    }

private:
    // The file remembers a failure, and reports it when it is flushed or committed.
    void addLine(const std::string& line) { (void)m_gzip.write(line + '\n'); }
    Error canceled() const { return {files::ErrorText::tr("%1: saving was canceled").arg(m_path)}; }
    const SavedBranch& at(std::size_t place) const { return m_run.branches.at(place - 1); }
    static std::uint64_t length(const SavedBranch& branch)
    {
        return std::min(branch.events, branch.trace->size());
    }
    std::uint64_t stored(const SavedBranch& branch) const
    {
        return m_events == Events::OnlyNeeded && branch.setup ? 0 : length(branch);
    }

    Result<Ok> writeEvents(const TraceStore& trace, std::uint64_t first, std::uint64_t last,
                           const std::function<void(const Event&)>& write)
    {
        for (; first <= last; first += eventsPerBatch) {
            const std::uint64_t count = std::min(eventsPerBatch, last - first + 1);
            const std::uint64_t visited = trace.forEach(first, first + count - 1, [&](const Event& event) {
                write(event);
                return true;
            });
            if (visited != count) {
                return files::cannotWrite(
                    m_path,
                    files::ErrorText::tr("event %1 cannot be read from the temporary file")
                        .arg(first + visited));
            }
            if (auto flushed = m_file.flush(); !flushed)
                return flushed;
            m_done += count;
            if (!m_progress(static_cast<double>(m_done) / static_cast<double>(m_total)))
                return canceled();
        }
        return Ok{};
    }

    using AddLine = std::function<void(const std::string&)>;

    // The hash is in the part's first line, where release 0.5.0 ignores it. So `addRest` runs twice.
    Result<Ok> writePart(const char* name, const QJsonObject& about,
                         const std::function<Result<Ok>(const AddLine&)>& addRest)
    {
        std::string first = QJsonDocument(QJsonObject{{QLatin1String(name), about}})
                                .toJson(QJsonDocument::Compact)
                                .toStdString();
        first.pop_back(); // the closing brace
        trace::Blake2b64 hash;
        hash.add(first);
        if (auto hashed = addRest([&hash](const std::string& line) { hash.add(line + '\n'); }); !hashed)
            return hashed;
        first.append(partHashMark).append(trace::toHex16(hash.value())).append("\"}");
        if (first.size() > files::limit::recordingLineBytes) // No reader would take it.
            return files::cannotWrite(m_path,
                                      files::ErrorText::tr("the line is longer than %1")
                                          .arg(files::sizeText(files::limit::recordingLineBytes)));
        addLine(first);
        return addRest([this](const std::string& line) { addLine(line); });
    }

    Result<Ok> writeRecording()
    {
        const SavedBranch& shown = at(m_run.shown);
        const std::string header = toJsonLine(shown.trace->header());
        addLine(std::string(trace::savedRunMark) + std::to_string(savedRunVersion)
                + header.substr(header.find(',')));
        trace::Blake2b64 hash;
        Event end{1, {}, {}, trace::Ended{}};
        auto written = writeEvents(*shown.trace, 1, stored(shown), [&](const Event& event) {
            end.t = event.t;
            if (std::holds_alternative<trace::Ended>(event.body))
                return;
            const std::string line = toJsonLine(event);
            hash.add(line + '\n');
            addLine(line);
            end.n = event.n + 1;
        });
        end.body = trace::Ended{hash.value()};
        addLine(toJsonLine(end));
        return written;
    }

    // A branch shares its first events with the leading recording or with its parent, whichever has more of them.
    Result<Ok> writeBranch(const SavedBranch& branch)
    {
        const auto commonWith = [&](const SavedBranch& other) {
            const std::uint64_t limit = std::min(stored(branch), stored(other));
            return &other == &branch ? limit : countCommonEvents(*branch.trace, *other.trace, limit);
        };
        const std::uint64_t withRecording = commonWith(at(m_run.shown));
        const std::uint64_t withParent = branch.parent != 0 ? commonWith(at(branch.parent)) : 0;
        const std::uint64_t shared = std::max(withRecording, withParent);
        m_done += &branch == &at(m_run.shown) ? shared : 2 * shared;

        QJsonArray bookmarks;
        for (const SavedBookmark& each : branch.bookmarks) {
            bookmarks << QJsonObject{{QStringLiteral("name"), each.name},
                                     {QStringLiteral("event"), jsonOf(each.event)},
                                     {QStringLiteral("atUs"), jsonOf(each.at.count())}};
        }
        QJsonObject about{
            {QStringLiteral("place"), jsonOf(&branch - m_run.branches.data() + 1)},
            {QStringLiteral("name"), branch.name},
            {QStringLiteral("number"), branch.number},
            {QStringLiteral("parent"), jsonOf(branch.parent)},
            {QStringLiteral("forkEvent"), jsonOf(branch.forkEvent)},
            {QStringLiteral("forkUs"), jsonOf(branch.forkAt.count())},
            {QStringLiteral("bookmarks"), bookmarks},
            {QStringLiteral("continues"), branch.continues},
            {QStringLiteral("nowUs"), jsonOf(branch.now.count())},
            {QStringLiteral("events"), jsonOf(length(branch))},
            {QStringLiteral("sharedWith"), jsonOf(withParent > withRecording ? branch.parent : 0)},
            {QStringLiteral("sharedEvents"), jsonOf(shared)},
            {QStringLiteral("ownEvents"), jsonOf(stored(branch) - shared)}};
        if (branch.commandedAt) {
            about.insert(u"commandedEvent", jsonOf(branch.commandedAt->first));
            about.insert(u"commandedUs", jsonOf(branch.commandedAt->second.count()));
        }
        if (branch.setup)
            about.insert(u"commands", jsonOf(branch.setup->schedule.size()));
        return writePart("branch", about, [&](const AddLine& add) {
            if (branch.setup) {
                std::string cluster = scenario::toJson(*branch.setup);
                std::erase(cluster, '\n'); // Those inside of strings are escaped.
                add(cluster);
                for (const cluster::Planned& planned : branch.setup->schedule)
                    add(toJson(planned));
            }
            add(toJsonLine(branch.trace->header()));
            return writeEvents(*branch.trace, shared + 1, stored(branch),
                               [&add](const Event& event) { add(toJsonLine(event)); });
        });
    }

    std::string m_path;
    files::OutputFile& m_file;
    files::GzipWriter m_gzip;
    const SavedRun& m_run;
    Events m_events;
    const SaveProgress& m_progress;
    std::uint64_t m_total = 0, m_done = 0; // events
};

} // namespace

Result<Ok> writeSavedRun(const QString& path, const SavedRun& run, Events events,
                         const SaveProgress& progress)
{
    return files::OutputFile::create(path.toStdString()).and_then([&](const auto& file) {
        return SavedRunWriter(path, *file, run, events, progress).write();
    });
}

std::uint64_t countCommonEvents(const TraceStore& one, const TraceStore& other, std::uint64_t limit)
{
    std::uint64_t common = 0;
    for (std::uint64_t first = 1; first <= limit && common + 1 == first; first += eventsPerBatch) {
        std::vector<Event> batch;
        one.forEach(first, std::min(limit, first + eventsPerBatch - 1), [&batch](const Event& event) {
            batch.push_back(event);
            return true;
        });
        other.forEach(first, first + batch.size() - 1, [&](const Event& event) {
            // A file leaves out what says nothing, so events are the same if their lines are.
            const Event& own = batch[event.n - first];
            common += event == own || toJsonLine(event) == toJsonLine(own) ? 1U : 0U;
            return common == event.n;
        });
    }
    return common;
}

} // namespace raft::scenario
