// SPDX-License-Identifier: MIT
#include "raftcore/files/errortext.h"
#include "raftcore/files/gzip.h"
#include "raftcore/trace/blake2b.h"
#include "raftcore/trace/file.h"

namespace raft::trace {

class FileWriter::Impl {
public:
    ~Impl()
    {
        if (gzip && file)
            (void)put({}, Z_FINISH);
    }

    Result<Ok> put(std::string_view bytes, int flush = Z_NO_FLUSH)
    {
        if (!file)
            return files::cannotWrite(path, files::ErrorText::tr("the recording has ended"));
        return gzip ? gzip->write(bytes, flush) : file->write(bytes);
    }

    std::string path;
    std::unique_ptr<files::OutputFile> file;
    std::optional<files::GzipWriter> gzip;
    Blake2b64 hash;
    std::uint64_t n = 0;
    bool isEnded = false;
};

FileWriter::FileWriter() : m_impl(std::make_unique<Impl>()) { }
FileWriter::~FileWriter() = default;

Result<std::unique_ptr<FileWriter>> FileWriter::create(const std::string& path, const Header& header)
{
    auto writer = createAtomic(path, header);
    if (!writer)
        return writer;
    if (const auto published = (*writer)->m_impl->file->publish(); !published)
        return published.error();
    return writer;
}

Result<std::unique_ptr<FileWriter>> FileWriter::createAtomic(const std::string& path, const Header& header)
{
    auto file = files::OutputFile::create(path);
    if (!file)
        return file.error();
    std::unique_ptr<FileWriter> writer(new FileWriter);
    Impl& impl = *writer->m_impl;
    impl.path = path;
    impl.file = std::move(*file);
    if (path.ends_with(".gz"))
        impl.gzip.emplace(*impl.file, Z_DEFAULT_COMPRESSION);
    if (const auto written = impl.put(toJsonLine(header) + '\n'); !written)
        return written.error();
    return writer;
}

Result<Ok> FileWriter::write(const Event& event)
{
    if (m_impl->isEnded)
        return files::cannotWrite(m_impl->path, files::ErrorText::tr("the recording has ended"));
    if (std::holds_alternative<Ended>(event.body)) { // of another file: this one has a hash of its own
        Event end = event;
        end.body = Ended{m_impl->hash.value()};
        m_impl->isEnded = true;
        return m_impl->put(toJsonLine(end) + '\n');
    }
    const std::string line = toJsonLine(event) + '\n';
    m_impl->hash.add(line);
    m_impl->n = event.n;
    return m_impl->put(line);
}

Result<Ok> FileWriter::flush()
{
    const auto written = m_impl->put({}, Z_SYNC_FLUSH);
    return written ? m_impl->file->flush() : written;
}

Result<Ok> FileWriter::close(Time t)
{
    if (!m_impl->isEnded) {
        const Event end{m_impl->n + 1, t, NodeId(), Ended{}};
        if (const auto written = write(end); !written)
            return written;
    }
    const auto written = m_impl->put({}, Z_FINISH);
    return written ? std::exchange(m_impl->file, nullptr)->commit() : written;
}

std::uint64_t FileWriter::hash() const { return m_impl->hash.value(); }

Result<Ok> saveFile(const std::string& path, const TraceStore& store,
                    const std::function<bool(double)>& progress)
{
    if (!store.waitUntilLoaded(progress))
        return Error{files::ErrorText::tr("%1: saving was canceled").arg(path)};
    auto writer = FileWriter::createAtomic(path, store.header());
    if (!writer)
        return writer.error();
    const std::uint64_t total = store.size();
    Result<Ok> result = Ok{};
    bool isCancelled = false;
    Time last{};
    const std::uint64_t visited = store.forEach(1, total, [&](const Event& event) {
        last = event.t;
        result = (*writer)->write(event);
        if (progress && event.n % 4096 == 0)
            isCancelled = !progress(static_cast<double>(event.n) / static_cast<double>(total));
        return result && !isCancelled;
    });
    if (!result)
        return result;
    if (isCancelled)
        return Error{files::ErrorText::tr("%1: saving was canceled").arg(path)};
    if (visited != total)
        return files::cannotWrite(path, files::ErrorText::tr("event %1 cannot be read from the temporary file").arg(visited + 1));
    return (*writer)->close(last);
}

} // namespace raft::trace
