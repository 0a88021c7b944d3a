// SPDX-License-Identifier: MIT
#include "ui/export/ffmpegsink.h"

#include "raftcore/files/errortext.h"
#include "raftcore/files/output.h"

#include <QImage>
#include <QStandardPaths>

#include <cerrno>

namespace ui::exports {

namespace {

constexpr qint64 mostWaiting = 24 * 1024 * 1024; // bytes of frames that it has not taken yet
constexpr qsizetype mostWords = 2'000;

// ffmpeg quotes the C library in English, as in "Error closing file a.mp4: No space left on device".
int writeErrorIn(const QByteArray& words)
{
    for (const auto& [text, number] : {std::pair("No space left on device", ENOSPC), {"quota exceeded", EDQUOT},
                                       {"File too large", EFBIG}, {"Input/output error", EIO}}) {
        if (words.contains(text))
            return number;
    }
    return 0;
}

} // namespace

QString FfmpegSink::findProgram() { return QStandardPaths::findExecutable(QStringLiteral("ffmpeg")); }

FfmpegSink::FfmpegSink(QString program, Kind kind) : m_program(std::move(program)), m_kind(kind) {}

FfmpegSink::~FfmpegSink()
{
    m_process.disconnect(this);
    if (m_process.state() != QProcess::NotRunning) {
        m_process.kill();
        m_process.waitForFinished(2'000);
    }
}

QStringList FfmpegSink::arguments(QSize size, int framesASecond) const
{
    QStringList all{QStringLiteral("-hide_banner"), QStringLiteral("-loglevel"), QStringLiteral("error"), QStringLiteral("-xerror"), QStringLiteral("-y"),
                    QStringLiteral("-f"), QStringLiteral("rawvideo"), QStringLiteral("-pix_fmt"), QStringLiteral("bgra"),
                    QStringLiteral("-s"), QStringLiteral("%1x%2").arg(size.width()).arg(size.height()),
                    QStringLiteral("-r"), QString::number(framesASecond), QStringLiteral("-i"), QStringLiteral("-"), QStringLiteral("-an")};
    // Left alone, ffmpeg converts by BT.601 and says nothing, while players assume BT.709 from 720p on. The frames
    // are sRGB, which has the primaries of BT.709 but a transfer curve of its own.
    all << QStringLiteral("-vf") << QStringLiteral("scale=out_color_matrix=bt709:out_range=tv:flags=accurate_rnd,format=yuv420p,"
                                                   "setparams=colorspace=bt709:range=tv:color_primaries=bt709:color_trc=iec61966-2-1");
    if (m_kind == Kind::Mp4) {
        all << QStringLiteral("-c:v") << QStringLiteral("libx264") << QStringLiteral("-preset") << QStringLiteral("medium") << QStringLiteral("-crf")
            << QStringLiteral("18") << QStringLiteral("-movflags")
            << QStringLiteral("+faststart") << QStringLiteral("-f") << QStringLiteral("mp4");
    } else {
        all << QStringLiteral("-c:v") << QStringLiteral("libvpx-vp9") << QStringLiteral("-crf") << QStringLiteral("28") << QStringLiteral("-b:v")
            << QStringLiteral("0") << QStringLiteral("-deadline") << QStringLiteral("good") << QStringLiteral("-cpu-used") << QStringLiteral("4")
            << QStringLiteral("-f") << QStringLiteral("webm");
    }
    return all << m_part;
}

raft::Result<raft::Ok> FfmpegSink::begin(const QString& path, QSize size, int framesASecond)
{
    m_path = path;
    auto file = raft::files::OutputFile::create(path.toStdString());
    if (!file)
        return file.error();
    const auto part = (*file)->pathForProgram();
    if (!part)
        return part.error();
    m_file = std::move(*file);
    m_part = QString::fromStdString(*part);
    connect(&m_process, &QProcess::bytesWritten, this, [this] {
        if (isReady())
            Q_EMIT ready();
    });
    connect(&m_process, &QProcess::readyReadStandardError, this, [this] { m_words = (m_words + m_process.readAllStandardError()).right(mostWords); });
    connect(&m_process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            fail(tr("%1 cannot be started").arg(m_program));
    });
    connect(&m_process, &QProcess::finished, this, &FfmpegSink::ended);
    m_process.setStandardOutputFile(QProcess::nullDevice());
    m_process.start(m_program, arguments(size, framesASecond));
    return raft::Ok{};
}

bool FfmpegSink::isReady() const { return !m_hasFailed && m_process.bytesToWrite() < mostWaiting; }

void FfmpegSink::add(const QImage& frame)
{
    if (m_hasFailed)
        return;
    const QImage plain = frame.convertToFormat(QImage::Format_RGB32); // in memory: blue, green, red and one that does not count
    for (int y = 0; y < plain.height(); ++y)
        m_process.write(reinterpret_cast<const char*>(plain.constScanLine(y)), static_cast<qint64>(plain.width()) * 4);
}

void FfmpegSink::finish()
{
    m_isEnding = true;
    if (!m_hasFailed)
        m_process.closeWriteChannel(); // it writes the end, and goes
}

void FfmpegSink::ended()
{
    // The exit code is not enough: ffmpeg can return 0 although it could not write the end of the file.
    m_words += m_process.readAllStandardError();
    if (const int error = writeErrorIn(m_words); error != 0)
        return fail(QString::fromStdString(raft::files::systemReason(error)));
    const bool isFine = m_isEnding && m_process.exitStatus() == QProcess::NormalExit && m_process.exitCode() == 0;
    if (!isFine) {
        const QString said = QString::fromUtf8(m_words).trimmed().section(QLatin1Char('\n'), -1);
        return fail(said.isEmpty() ? tr("ffmpeg stopped unexpectedly") : tr("ffmpeg reported: %1").arg(said));
    }
    if (const auto saved = std::exchange(m_file, nullptr)->commit(); !saved) {
        m_hasFailed = true;
        Q_EMIT failed(QString::fromStdString(saved.error().message));
        return;
    }
    Q_EMIT finished();
}

void FfmpegSink::fail(const QString& reason)
{
    if (m_hasFailed)
        return;
    m_hasFailed = true;
    m_file.reset();
    Q_EMIT failed(QString::fromStdString(raft::files::cannotWrite(m_path.toStdString(), reason.toStdString()).message));
}

} // namespace ui::exports
