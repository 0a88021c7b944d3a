// SPDX-License-Identifier: MIT
#pragma once

#include "ui/export/framesink.h"

#include <QImage>

#include <memory>

struct GifFileType;

namespace raft::files {
class OutputFile;
}

namespace ui::exports {

// An animated GIF: of each frame only what differs from what the film shows so far, with a palette of its own.
class GifSink : public FrameSink {
    Q_OBJECT

public:
    GifSink();
    ~GifSink() override;

    raft::Result<raft::Ok> begin(const QString& path, QSize size, int framesASecond) override;
    void add(const QImage& frame) override;
    void finish() override;

private:
    void flush(int hundredths); // the frame that is kept
    int put(const QRect& area, int hundredths); // for how long it stands: no longer than that
    raft::Error lastError() const;
    void fail();

    std::unique_ptr<raft::files::OutputFile> m_file;
    GifFileType* m_gif = nullptr;
    double m_frame = 4;      // hundredths of a second
    double m_due = 0;        // since the beginning, when the next one is shown …
    int m_told = 0;          // … and how much of it the file knows
    QImage m_shown;          // what the film shows, with the colours that it has there
    QImage m_next;           // is put as soon as it is known how long it stands
};

} // namespace ui::exports
