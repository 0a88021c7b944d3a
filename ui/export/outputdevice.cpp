// SPDX-License-Identifier: MIT
#include "ui/export/outputdevice.h"

#include "raftcore/files/output.h"

namespace ui::exports {

namespace {

class OutputDevice : public QIODevice {
public:
    explicit OutputDevice(std::ostream& stream) : m_stream(stream) { }
    bool isSequential() const override { return true; }

private:
    qint64 readData(char*, qint64) override { return -1; }
    qint64 writeData(const char* bytes, qint64 count) override
    {
        return m_stream.write(bytes, count) ? count : -1;
    }

    std::ostream& m_stream;
};

} // namespace

raft::Result<raft::Ok> saveThroughDevice(const QString& path,
                                         const std::function<raft::Result<raft::Ok>(QIODevice&)>& fill)
{
    const auto file = raft::files::OutputFile::create(path.toStdString());
    if (!file)
        return file.error();
    OutputDevice device((*file)->stream());
    device.open(QIODevice::WriteOnly);
    if (auto filled = fill(device); !filled && (*file)->stream())
        return filled;
    return (*file)->commit(); // after a failed write, this gives the reason
}

} // namespace ui::exports
