// SPDX-License-Identifier: MIT
#include "raftcore/files/errortext.h"
#include "raftcore/files/linereader.h"
#include "raftcore/platform/paths.h"
#include "raftcore/trace/blake2b.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/jsonreader.h"

#include <algorithm>
#include <atomic>
#include <fstream>
#include <optional>
#include <thread>
#include <utility>

namespace raft::trace {

using files::LineReader;

namespace {

constexpr const Event* noEvent = nullptr;

// Reads a file from front to back and checks what no single line can say: that n has no gap, that time does not
// fall, that the hash at the end agrees.
class Reading {
public:
    explicit Reading(std::string path) : m_path(std::move(path)) { }

    Result<Ok> open(Header& header);
    Result<const Event*> next(); // null at the end; valid until the next call

    double progress() const { return m_lines->progress(); }
    bool isCutOff() const { return !m_ended; }
    std::string remark() const;
    std::uint64_t bytes() const { return m_bytes; }       // of the events so far
    std::uint64_t lastLine() const { return m_lastLine; } // that held a valid event
    bool isPipe() const { return m_lines->fileBytes() == 0; }
    // Hashing is a third of the work. These leave the rest of it to a second pass, after the last event.
    void deferHash();
    void finishHash(const std::atomic<bool>& isCanceled);

private:
    Error at(const std::string& what) const
    {
        return Error{files::ErrorText::tr("%1, line %2: %3").arg(m_path, m_lines->number(), what)};
    }
    Result<const Event*> take(std::string_view line);

    std::string m_path;
    std::unique_ptr<LineReader> m_lines;
    std::unique_ptr<LineReader> m_secondPass;
    Blake2b64 m_hash;
    std::uint64_t m_hashedLine = 0; // the last one before deferHash()
    Event m_event;
    std::uint64_t m_bytes = 0;
    std::uint64_t m_lastLine = 1;
    std::uint64_t m_n = 0;
    Time m_t{};
    bool m_ended = false;
    bool m_torn = false;
    bool m_isSavedRun = false; // Its other branches follow the end line.
    std::uint64_t m_statedHash = 0;
    std::uint64_t m_unknown = 0;
};

Result<Ok> Reading::open(Header& header)
{
    auto lines = LineReader::open(m_path);
    if (!lines)
        return lines.error();
    m_lines = std::move(*lines);
    std::string_view line;
    const LineReader::Next found = m_lines->next(line);
    switch (found) {
    case LineReader::Next::Line:
        break;
    case LineReader::Next::End:
        return Error{files::ErrorText::tr("%1: this is not a recording: the file is empty").arg(m_path)};
    case LineReader::Next::Unended:
    case LineReader::Next::Torn:
        return Error{files::ErrorText::tr("%1: this is not a recording: the file ends in its first line").arg(m_path)};
    case LineReader::Next::TooLong:
        return Error{files::ErrorText::tr("%1: this is not a recording: its first line is too long").arg(m_path)};
    case LineReader::Next::Failed:
        return files::cannotRead(m_path, m_lines->failure());
    }
    auto read = headerFromJson(line);
    if (!read)
        return at(read.error().message);
    header = std::move(*read);
    m_isSavedRun = line.starts_with(savedRunMark);
    return Ok{};
}

Result<const Event*> Reading::next()
{
    if (m_ended && m_isSavedRun)
        return noEvent;
    std::string_view line;
    switch (m_lines->next(line)) {
    case LineReader::Next::Line:
        return take(line);
    case LineReader::Next::Unended:
        if (lineFromJson(line))
            return take(line); // whole, but for its break
        m_torn = true;
        return noEvent;
    case LineReader::Next::End:
        return noEvent;
    case LineReader::Next::Torn:
        m_torn = true;
        return noEvent;
    case LineReader::Next::TooLong:
        return at(files::ErrorText::tr("the line is longer than %1").arg(files::sizeText(LineReader::maxLine)));
    case LineReader::Next::Failed:
        break;
    }
    return Error{files::ErrorText::tr("%1: cannot be read after line %2: %3").arg(m_path, m_lines->number(), m_lines->failure())};
}

Result<const Event*> Reading::take(std::string_view line)
{
    if (m_ended)
        return at(files::ErrorText::tr("nothing may follow the “end” line"));
    if (!quickEventFromJson(line, m_event)) {
        auto read = lineFromJson(line);
        if (!read)
            return at(read.error().message);
        if (!read->unknown.empty())
            ++m_unknown;
        m_event = std::move(read->event);
    }
    const Event& event = m_event;
    if (event.n != m_n + 1)
        return at(files::ErrorText::tr("n is %1, but %2 was expected").arg(event.n, m_n + 1));
    if (event.t < m_t) {
        return at(files::ErrorText::tr("the time t goes backward, from %1 to %2").arg(m_t.count(), event.t.count()));
    }
    m_n = event.n;
    m_t = event.t;
    if (const auto* end = std::get_if<Ended>(&event.body)) {
        m_ended = true;
        m_statedHash = end->hash;
    } else if (!m_secondPass) {
        m_hash.add(line);
    }
    m_bytes += line.size();
    m_lastLine = m_lines->number();
    return &event;
}

void Reading::deferHash()
{
    if (auto lines = LineReader::open(m_path))
        m_secondPass = std::move(*lines);
    m_hashedLine = m_lastLine;
}

void Reading::finishHash(const std::atomic<bool>& isCanceled)
{
    if (!m_secondPass || !m_ended)
        return;
    std::string_view line;
    while (!isCanceled && m_secondPass->next(line) == LineReader::Next::Line && m_secondPass->number() < m_lastLine) {
        if (m_secondPass->number() > m_hashedLine)
            m_hash.add(line);
    }
}

std::string Reading::remark() const
{
    std::string text;
    const auto add = [&](const std::string& sentence) { text += (text.empty() ? "" : " ") + sentence; };
    if (m_torn)
        add(files::ErrorText::tr("The file ends in the middle of a line; it was read up to line %1 (event %2).").arg(m_lastLine, m_n));
    else if (!m_ended)
        add(files::ErrorText::tr("The file has no end line, so it may be incomplete. Its last event is %1.").arg(m_n));
    if (m_ended && m_statedHash != m_hash.value())
        add(files::ErrorText::tr("The file was changed after it was recorded: the hash in its last line does not match its events."));
    if (m_isSavedRun)
        add(files::ErrorText::tr("This is a saved run. Only the branch that was shown when it was saved is read."));
    if (m_unknown > 0)
        add(files::ErrorText::tr("Events skipped because they are unknown to this version: %1.").arg(m_unknown));
    return text;
}

// The time of the last event that can be read without reading the rest; none for a compressed file.
std::optional<Time> timeAtEndOf(const std::string& path)
{
    std::ifstream file(platform::toPath(path), std::ios::binary);
    file.seekg(-4096, std::ios::end);
    std::optional<Time> last;
    for (std::string line; std::getline(file, line);) {
        if (const auto read = lineFromJson(line))
            last = read->event.t;
    }
    return last;
}

// A store together with the thread that fills it.
class GrowingTrace {
public:
    GrowingTrace(std::unique_ptr<Reading> from, Header header) : reading(std::move(from)), store(std::move(header)) { }
    ~GrowingTrace()
    {
        m_isDropped = true;
        if (m_thread.joinable())
            m_thread.join();
    }

    // False when there is no more to read.
    bool readPortion()
    {
        for (const std::uint64_t goal = reading->bytes() + 256 * files::limit::KiB; reading->bytes() < goal;) {
            const auto event = reading->next();
            if (!event) {
                damage = event.error();
                return finish(files::ErrorText::tr("The recording is damaged, so it was read up to line %1. %2")
                                  .arg(reading->lastLine(), damage->message));
            }
            if (!*event) {
                reading->finishHash(m_isDropped);
                return finish(reading->remark());
            }
            store.append(**event);
        }
        report();
        return true;
    }

    void readInBackground(std::optional<Time> end)
    {
        m_end = end;
        if (end) // an uncompressed file, which is cheap to read twice
            reading->deferHash();
        report();
        m_thread = std::thread([this] {
            while (!m_isDropped && readPortion()) { }
        });
    }

    const std::unique_ptr<Reading> reading;
    TraceStore store;
    std::optional<Error> damage;

private:
    void report()
    {
        const double share = reading->progress();
        const auto estimate = std::chrono::duration_cast<Time>(store.lastTime() / std::max(share, 0.001));
        store.setLoading({false, share, m_end.value_or(estimate)});
    }
    bool finish(std::string remark)
    {
        store.setLoading({true, 1, store.lastTime(), std::move(remark)});
        return false;
    }

    std::optional<Time> m_end;
    std::atomic<bool> m_isDropped = false;
    std::thread m_thread;
};

} // namespace

Result<LoadedTrace> openFile(const std::string& path, const std::function<bool(double)>& progress, std::uint64_t firstBytes)
{
    auto reading = std::make_unique<Reading>(path);
    Header header;
    if (const auto opened = reading->open(header); !opened)
        return opened.error();
    const auto growing = std::make_shared<GrowingTrace>(std::move(reading), std::move(header));
    const std::shared_ptr<TraceStore> store(growing, &growing->store);
    while (growing->readPortion()) {
        if (progress && !progress(growing->reading->progress()))
            return Error{files::ErrorText::tr("%1: loading was canceled").arg(path)};
        // A thread that waits for a pipe could not be stopped.
        if (growing->reading->bytes() >= firstBytes && !growing->reading->isPipe()) {
            growing->readInBackground(timeAtEndOf(path));
            return LoadedTrace{store, false, {}};
        }
    }
    if (growing->damage && store->size() == 0)
        return *growing->damage;
    return LoadedTrace{store, growing->reading->isCutOff(), store->loading().remark};
}

Result<LoadedTrace> loadFile(const std::string& path, const std::function<bool(double)>& progress)
{
    Reading reading(path);
    Header header;
    if (const auto opened = reading.open(header); !opened)
        return opened.error();
    LoadedTrace loaded;
    loaded.store = std::make_shared<TraceStore>(std::move(header));
    for (std::uint64_t count = 1;; ++count) {
        auto event = reading.next();
        if (!event)
            return event.error();
        if (!*event)
            break;
        loaded.store->append(**event);
        if (progress && count % 4096 == 0 && !progress(reading.progress()))
            return Error{files::ErrorText::tr("%1: loading was canceled").arg(path)};
    }
    loaded.cutOff = reading.isCutOff();
    loaded.remark = reading.remark();
    return loaded;
}

Result<std::string> streamFile(const std::string& path, const std::function<void(const Header&)>& onHeader,
                               const std::function<bool(const Event&)>& onEvent)
{
    Reading reading(path);
    Header header;
    if (const auto opened = reading.open(header); !opened)
        return opened.error();
    onHeader(header);
    for (;;) {
        auto event = reading.next();
        if (!event)
            return event.error();
        if (!*event)
            break;
        if (!onEvent(**event))
            return std::string();
    }
    return reading.remark();
}

bool TraceStore::waitUntilLoaded(const std::function<bool(double)>& progress) const
{
    for (Loading now = loading(); !now.isDone; now = loading()) {
        if (progress && !progress(now.share))
            return false;
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
    return true;
}

} // namespace raft::trace
