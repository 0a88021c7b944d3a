// SPDX-License-Identifier: MIT
#include "raftcore/scenario/saved/savedparts.h"

#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/files/errortext.h"
#include "raftcore/files/linereader.h"
#include "raftcore/scenario/clustersetup.h"
#include "raftcore/scenario/saved/oldwarnings.h"
#include "raftcore/trace/blake2b.h"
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

constexpr std::string_view runStart = R"({"run":)", branchStart = R"({"branch":)";

// Reads each part as far as it can, and goes on with the next one. A step returns false when it finds damage.
class SavedRunReader {
public:
    SavedRunReader(const QString& path, LineReader& lines, const SaveProgress& progress)
        : m_path(path.toStdString())
        , m_lines(lines)
        , m_progress(progress)
    { }

    Result<SavedRun> read()
    {
        const bool hasHeader = readRecording();
        m_parts.isDamaged = !hasHeader || m_parts.recording.state != State::Whole;
        while (std::exchange(m_isLineUnread, false) || fetchLine()) {
            if (!(m_line.starts_with(runStart) ? readRun() : m_line.starts_with(branchStart) && readBranch()))
                m_parts.isDamaged = true;
        }
        if (m_error)
            return *m_error;
        if (!hasHeader)
            m_parts.recording.branch.events = 0;
        m_parts.isDamaged = m_parts.isDamaged || m_next != LineReader::Next::End;
        for (auto& [place, part] : m_parts.branches) {
            // Damaged gzip data may have changed any line before the one at which zlib notices it.
            if (m_next == LineReader::Next::Failed && !part.isVerified)
                part.state = State::Changed;
            m_parts.count = std::max(m_parts.count, place);
        }
        SavedRun run = salvage(std::move(m_parts));
        if (run.branches.empty())
            return errorHere(files::ErrorText::tr("the saved run is damaged or incomplete"));
        return run;
    }

private:
    using State = SavedPart::State;

    Error errorHere(const std::string& what) const
    {
        return {files::ErrorText::tr("%1, line %2: %3").arg(m_path, m_lines.number(), what)};
    }
    void refuseAsNewer()
    {
        m_error = errorHere(files::ErrorText::tr("this run was saved by a newer release of Raftarium"));
    }

    bool fetchLine()
    {
        constexpr std::uint64_t linesPerReport = 4'096;
        if (m_lines.number() % linesPerReport == 0 && m_progress && !m_progress(m_lines.progress()))
            m_error = {files::ErrorText::tr("%1: loading was canceled").arg(m_path)};
        const auto hasLine = [this] {
            return m_next == LineReader::Next::Line || m_next == LineReader::Next::Unended;
        };
        if (m_error || !hasLine())
            return false;
        m_next = m_lines.next(m_line);
        if (hasLine() && m_line.starts_with(R"({"raftlog":)"))
            ++m_headers;
        return hasLine();
    }

    // The next line of the same part.
    bool nextLine()
    {
        if (!fetchLine())
            return false;
        m_isLineUnread = m_line.starts_with(runStart) || m_line.starts_with(branchStart);
        if (m_statedHash)
            m_hash->add(m_line);
        return !m_isLineUnread;
    }

    QJsonObject beginPart(const char* name)
    {
        const QJsonObject line = QJsonDocument::fromJson(QByteArrayView(m_line).toByteArray()).object();
        m_hash = std::make_unique<trace::Blake2b64>();
        m_hash->add(m_line.substr(0, m_line.rfind(partHashMark)));
        m_statedHash.reset();
        if (line.contains(u"hash"))
            m_statedHash = line.value(u"hash").toString().toULongLong(nullptr, 16);
        m_hasUnknownEvent = false;
        return line.value(QLatin1String(name)).toObject();
    }

    // Whether the part is as it was written. Only the hash tells a new kind of event from a damaged one.
    bool endPart()
    {
        const bool agrees = m_statedHash == m_hash->value();
        if (agrees && m_hasUnknownEvent) // Saving the run again would lose that event.
            refuseAsNewer();
        return (agrees || !m_statedHash) && !m_hasUnknownEvent;
    }

    bool readEvent(TraceStore& store)
    {
        if (!nextLine())
            return false;
        if (!trace::quickEventFromJson(m_line, m_event)) {
            auto read = trace::lineFromJson(m_line);
            if (!read)
                return false;
            m_hasUnknownEvent = m_hasUnknownEvent || !read->unknown.empty();
            m_event = std::move(read->event);
        }
        // If time goes backward, the earlier line may be the damaged one.
        m_isOutOfOrder = m_event.n == store.size() + 1 && m_event.t < store.lastTime();
        if (m_event.n != store.size() + 1 || m_isOutOfOrder)
            return false;
        store.append(m_event);
        return true;
    }

    State stateAfterBreak()
    {
        return std::exchange(m_isOutOfOrder, false) || m_hasUnknownEvent ? State::Changed : State::Broken;
    }

    // False if its header is damaged. The branches have their own headers, so they can still share its events.
    bool readRecording()
    {
        const std::string_view first = fetchLine() ? m_line : std::string_view();
        int version = 0;
        if (first.starts_with(savedRunMark))
            std::from_chars(first.data() + savedRunMark.size(), first.data() + first.size(), version);
        if (version > savedRunVersion)
            refuseAsNewer();
        const auto header = trace::headerFromJson(first);
        const auto store = std::make_shared<TraceStore>(header ? *header : trace::Header());
        SavedPart& part = m_parts.recording;
        part.branch.trace = store;
        while (!m_statedHash && readEvent(*store)) {
            if (const auto* end = std::get_if<trace::Ended>(&m_event.body)) {
                m_statedHash = end->hash;
            } else {
                m_hash->add(m_line);
                ++part.branch.events;
            }
        }
        part.isVerified = m_statedHash && endPart();
        part.state = part.isVerified ? State::Whole : m_statedHash ? State::Changed : stateAfterBreak();
        return bool(header);
    }

    bool readRun()
    {
        const QJsonObject about = beginPart("run");
        const auto count = static_cast<std::size_t>(countIn(about, "branches"));
        SavedRun run;
        run.shown = static_cast<std::size_t>(countIn(about, "shown"));
        run.compared = static_cast<std::size_t>(countIn(about, "compared"));
        run.isFollowing = about.value(u"following").toBool();
        run.playhead = timeIn(about, "playheadUs");
        run.event = countIn(about, "event");
        run.rate = about.value(u"rate").toDouble(1);
        run.stage = about.value(u"stage").toString();
        const QJsonObject names = about.value(u"names").toObject();
        for (const QString& node : names.keys())
            run.names.emplace(NodeId(node.toStdString()), names.value(node).toString().toStdString());
        if (!ui::text::problemWithNames(run.names).isEmpty()) // No release writes such names.
            run.names.clear();
        run.file = about.value(u"file").toString();
        run.activity = about.value(u"activity").toString().toUtf8();
        if (!endPart() || run.shown == 0 || run.shown > count || run.compared > count)
            return false;
        m_parts.run = std::move(run);
        m_parts.count = count;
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

    static SavedBranch branchIn(const QJsonObject& about)
    {
        SavedBranch branch;
        branch.name = about.value(u"name").toString();
        branch.number = static_cast<std::uint16_t>(countIn(about, "number"));
        branch.parent = static_cast<std::size_t>(countIn(about, "parent"));
        branch.forkEvent = countIn(about, "forkEvent");
        branch.forkAt = timeIn(about, "forkUs");
        if (branch.parent != 0 && about.contains(u"commandedEvent"))
            branch.commandedAt = {countIn(about, "commandedEvent"), timeIn(about, "commandedUs")};
        branch.continues = about.value(u"continues").toBool();
        branch.now = timeIn(about, "nowUs");
        branch.events = countIn(about, "events");
        const QJsonArray bookmarks = about.value(u"bookmarks").toArray();
        for (const auto& each : bookmarks) {
            const QJsonObject mark = each.toObject();
            branch.bookmarks.push_back(
                {countIn(mark, "event"), timeIn(mark, "atUs"), mark.value(u"name").toString()});
        }
        return branch;
    }

    bool readBranch()
    {
        // Each branch has one header, so the headers also count a branch whose first line is damaged.
        const std::size_t last = m_parts.branches.empty() ? 0 : m_parts.branches.rbegin()->first;
        const std::size_t counted = std::max(last + 1, m_headers);
        const QJsonObject about = beginPart("branch");
        SavedPart part{branchIn(about)};
        part.state = readBranchLines(about, part);
        const bool knowsPlace = part.state == State::Whole && m_statedHash;
        const std::size_t place = knowsPlace ? static_cast<std::size_t>(countIn(about, "place")) : counted;
        if (part.branch.parent >= place || (part.branch.parent == 0) != (place == 1))
            part.state = State::Changed;
        return (m_parts.branches[place] = std::move(part)).state == State::Whole;
    }

    State readBranchLines(const QJsonObject& about, SavedPart& part)
    {
        SavedBranch& branch = part.branch;
        const auto sharedWith = static_cast<std::size_t>(countIn(about, "sharedWith"));
        const std::uint64_t shared = countIn(about, "sharedEvents"), own = countIn(about, "ownEvents");
        if (about.isEmpty() || (sharedWith != 0 && !m_parts.branches.contains(sharedWith)))
            return State::Changed;
        const SavedPart& base =
            sharedWith == 0 || shared == 0 ? m_parts.recording : m_parts.branches[sharedWith];
        if (shared > 0 && (base.state == State::Changed || shared > base.branch.trace->size()))
            return State::Changed;
        if ((about.contains(u"commands") && !readSetup(countIn(about, "commands"), branch.setup))
            || !nextLine())
            return State::Changed;
        auto header = trace::headerFromJson(m_line);
        if (!header)
            return State::Changed;
        if (branch.setup) // Only the header shows that an earlier release has played the run.
            branch.setup->corrections =
                header->corrections.continuedAfter(branch.events, branch.setup->corrections);
        const auto store = copyEvents(*base.branch.trace, shared, std::move(*header));
        branch.trace = store;
        while (store->size() < shared + own) {
            if (!readEvent(*store)) // Only an event of its own confirms how many it shares.
                return stateAfterBreak() == State::Broken && store->size() > shared ? State::Broken
                                                                                    : State::Changed;
        }
        part.isVerified = m_statedHash && (shared == 0 || base.isVerified);
        part.isRecording = sharedWith == 0 && own == 0 && shared >= base.branch.events;
        const bool isComplete = store->size() == branch.events || (store->size() == 0 && branch.setup);
        return endPart() && isComplete ? State::Whole : State::Changed;
    }

    std::string m_path;
    LineReader& m_lines;
    const SaveProgress& m_progress;
    LineReader::Next m_next = LineReader::Next::Line;
    std::string_view m_line;
    bool m_isLineUnread = false; // It begins the next part.
    std::size_t m_headers = 0;
    trace::Event m_event;
    bool m_isOutOfOrder = false;
    SavedParts m_parts;
    std::optional<Error> m_error; // It refuses the whole file.

    // Of the part that is being read.
    std::unique_ptr<trace::Blake2b64> m_hash = std::make_unique<trace::Blake2b64>();
    std::optional<std::uint64_t> m_statedHash;
    bool m_hasUnknownEvent = false;
};

} // namespace

Result<SavedRun> readSavedRun(const QString& path, const SaveProgress& progress)
{
    return LineReader::open(path.toStdString()).and_then([&](const auto& lines) {
        return SavedRunReader(path, *lines, progress).read();
    });
}

bool isSavedRun(const QString& path)
{
    if (!QFileInfo(path).isFile())
        return false;
    if (path.endsWith(u".raftrun")) // Its first line may be the damaged one.
        return true;
    const auto lines = LineReader::open(path.toStdString());
    std::string_view line;
    return lines && (*lines)->next(line) == LineReader::Next::Line && line.starts_with(savedRunMark);
}

trace::LoadedTrace shownRecording(const SavedRun& run)
{
    const SavedBranch& shown = run.branches.at(run.shown - 1);
    const auto store = copyEvents(*shown.trace, shown.trace->size(), shown.trace->header());
    if (trace::Event last;
        !store->read(store->size(), last) || !std::holds_alternative<trace::Ended>(last.body))
        store->append({store->size() + 1, store->lastTime(), {}, trace::Ended{trace::fileHash(*store)}});
    const QString which =
        files::ErrorText::tr("This is the branch “%1” of a saved run.").arg(shown.name.toStdString());
    return {store, false, QStringList{run.remark, which}.join(u' ').trimmed().toStdString()};
}

Result<trace::LoadedTrace> loadRun(const QString& path, const SaveProgress& progress)
{
    if (!isSavedRun(path)) {
        auto loaded = trace::loadFile(path.toStdString(), progress);
        if (loaded)
            loaded->store = withUnconfirmedAsWarnings(loaded->store);
        return loaded;
    }
    return readSavedRun(path, progress).transform(shownRecording);
}

std::shared_ptr<TraceStore> copyEvents(const TraceStore& from, std::uint64_t count, trace::Header header)
{
    auto copy = std::make_shared<TraceStore>(std::move(header));
    from.forEach(1, count, [&copy](const trace::Event& event) {
        copy->append(event);
        return true;
    });
    return copy;
}

} // namespace raft::scenario
