// SPDX-License-Identifier: MIT
#include "raftcore/files/errortext.h"
#include "raftcore/trace/blake2b.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/jsonreader.h"
#include "raftcore/trace/linereader.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace raft::trace {

namespace {

// Reads a file from front to back and checks what no single line can say: that n has no gap, that time does not
// fall, that the hash at the end agrees.
class Reading {
public:
    explicit Reading(std::string path) : m_path(std::move(path)) { }

    Result<Ok> open(Header& header);
    Result<std::optional<Event>> next(); // nothing at the end

    double progress() const { return m_lines->progress(); }
    bool isCutOff() const { return !m_ended; }
    std::string remark() const;

private:
    Error at(const std::string& what) const
    {
        return Error{files::ErrorText::tr("%1, line %2: %3").arg(m_path, m_lines->number(), what)};
    }
    Result<std::optional<Event>> take(std::string_view line);

    std::string m_path;
    std::unique_ptr<LineReader> m_lines;
    Blake2b64 m_hash;
    std::uint64_t m_n = 0;
    Time m_t{};
    bool m_ended = false;
    bool m_torn = false;
    bool m_hashDiffers = false;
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
    return Ok{};
}

Result<std::optional<Event>> Reading::next()
{
    std::string_view line;
    switch (m_lines->next(line)) {
    case LineReader::Next::Line:
        return take(line);
    case LineReader::Next::Unended:
        if (lineFromJson(line))
            return take(line); // whole, but for its break
        m_torn = true;
        return std::optional<Event>();
    case LineReader::Next::End:
        return std::optional<Event>();
    case LineReader::Next::Torn:
        m_torn = true;
        return std::optional<Event>();
    case LineReader::Next::TooLong:
        return at(files::ErrorText::tr("the line is longer than %1").arg(files::sizeText(LineReader::maxLine)));
    case LineReader::Next::Failed:
        break;
    }
    return Error{files::ErrorText::tr("%1: cannot be read after line %2: %3").arg(m_path, m_lines->number(), m_lines->failure())};
}

Result<std::optional<Event>> Reading::take(std::string_view line)
{
    if (m_ended)
        return at(files::ErrorText::tr("nothing may follow the “end” line"));
    auto read = lineFromJson(line);
    if (!read)
        return at(read.error().message);
    if (!read->unknown.empty())
        ++m_unknown;
    Event& event = read->event;
    if (event.n != m_n + 1)
        return at(files::ErrorText::tr("n is %1, but %2 was expected").arg(event.n, m_n + 1));
    if (event.t < m_t) {
        return at(files::ErrorText::tr("the time t goes backward, from %1 to %2").arg(m_t.count(), event.t.count()));
    }
    m_n = event.n;
    m_t = event.t;
    if (const auto* end = std::get_if<Ended>(&event.body)) {
        m_ended = true;
        m_hashDiffers = end->hash != m_hash.value();
    } else {
        m_hash.add(line);
    }
    return std::optional<Event>(std::move(event));
}

std::string Reading::remark() const
{
    std::string text;
    const auto add = [&](const std::string& sentence) { text += (text.empty() ? "" : " ") + sentence; };
    if (m_torn)
        add(files::ErrorText::tr("The file ends in the middle of a line; it was read up to event %1.").arg(m_n));
    else if (!m_ended)
        add(files::ErrorText::tr("The file has no end line, so it may be incomplete. Its last event is %1.").arg(m_n));
    if (m_hashDiffers)
        add(files::ErrorText::tr("The file was changed after it was recorded: the hash in its last line does not match its events."));
    if (m_unknown > 0)
        add(files::ErrorText::tr("Events skipped because they are unknown to this version: %1.").arg(m_unknown));
    return text;
}

} // namespace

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

} // namespace raft::trace
