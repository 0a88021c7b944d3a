// SPDX-License-Identifier: MIT
// The run as a film.
#include "app/window/runs/exporter.h"

#include "app/window/scenarios/lessoncontroller.h"
#include "app/window/scenarios/lessonfilm.h"
#include "ui/cluster/clusterview.h"
#include "ui/export/ffmpegsink.h"
#include "ui/export/filmdialog.h"
#include "ui/export/gifsink.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QImage>
#include <QProgressDialog>
#include <QSettings>

#include <algorithm>

namespace app {

using ui::exports::FilmOptions;

namespace {

constexpr int wholeFilm = 1'000;
constexpr double designHeight = 620; // of a picture, at which type has its usual size
const QString settingFilm = QStringLiteral("export/film");

std::unique_ptr<ui::exports::FrameSink> sinkFor(FilmOptions::Format format)
{
    using ui::exports::FfmpegSink;
    switch (format) {
    case FilmOptions::Format::Gif: break;
    case FilmOptions::Format::Mp4: return std::make_unique<FfmpegSink>(FfmpegSink::findProgram(), FfmpegSink::Kind::Mp4);
    case FilmOptions::Format::WebM: return std::make_unique<FfmpegSink>(FfmpegSink::findProgram(), FfmpegSink::Kind::WebM);
    }
    return std::make_unique<ui::exports::GifSink>();
}

} // namespace

Exporter::~Exporter() = default;

void Exporter::exportFilm()
{
    QSettings settings;
    Footage footage = m_lessons ? m_lessons->footage() : Footage{m_session.trace(), m_session.liveEdge()};
    footage.script.seeAs = m_session.viewpoint();
    ui::exports::FilmDialog dialog(footage.end, m_session.playhead(), m_session.rate(), ui::exports::FfmpegSink::findProgram(), m_themes, m_window);
    dialog.setScript(footage.script);
    dialog.chooseFormat(static_cast<FilmOptions::Format>(std::clamp(settings.value(settingFilm).toInt(), 0, 2)));
    if (dialog.exec() != QDialog::Accepted)
        return;
    const FilmOptions options = dialog.options();
    settings.setValue(settingFilm, static_cast<int>(options.format));
    const QString filter = options.format == FilmOptions::Format::Gif   ? tr("Animations (*.gif)")
                           : options.format == FilmOptions::Format::Mp4 ? tr("Videos (*.mp4)")
                                                                        : tr("Videos (*.webm)");
    const QString ending = options.format == FilmOptions::Format::Gif   ? QStringLiteral("gif")
                           : options.format == FilmOptions::Format::Mp4 ? QStringLiteral("mp4")
                                                                        : QStringLiteral("webm");
    if (const QString path = askPath(tr("Export video"), QStringLiteral("video"), filter, ending); !path.isEmpty())
        film(footage.run, options, path);
}

// Type grows with the frame, so that it can be read in a small film and is not lost in a large one.
void Exporter::film(std::shared_ptr<const raft::trace::TraceStore> run, const FilmOptions& options, const QString& path)
{
    const double scale = std::clamp(options.size.height() / designHeight, 0.8, 2.0) * m_themes.theme().scale();
    const ui::Theme theme(options.isLight ? ui::ThemeKind::Light : m_themes.theme().kind(), scale);
    const auto scene = std::make_shared<ui::exports::FilmScene>(std::move(run), m_views.cluster->lookAt(options.size, theme), theme, options);
    m_film = std::make_unique<ui::exports::Film>(options, [scene](const ui::exports::Shot& shot) { return scene->at(shot); }, sinkFor(options.format));
    delete m_filmProgress;
    m_filmProgress = new QProgressDialog(tr("Rendering the video…"), tr("Cancel"), 0, wholeFilm, m_window);
    m_filmProgress->setWindowTitle(tr("Export video"));
    m_filmProgress->setWindowModality(Qt::NonModal);
    m_filmProgress->setAutoReset(false);
    m_filmProgress->setMinimumDuration(0);
    m_filmProgress->setValue(0);
    // Ended from outside of their own signals: they are deleted by it.
    connect(m_filmProgress, &QProgressDialog::canceled, this, [this] {
        endFilm();
        Q_EMIT said(tr("The export was canceled. Nothing was saved."));
    }, Qt::QueuedConnection);
    connect(m_film.get(), &ui::exports::Film::progressed, m_filmProgress, [bar = m_filmProgress.data()](double share) {
        bar->setValue(std::min(wholeFilm - 1, static_cast<int>(share * wholeFilm)));
    });
    connect(m_film.get(), &ui::exports::Film::finished, this, [this, path] {
        endFilm();
        Q_EMIT said(tr("Saved the video to %1.").arg(path));
    }, Qt::QueuedConnection);
    connect(m_film.get(), &ui::exports::Film::failed, this, [this](const QString& reason) {
        endFilm();
        Q_EMIT failed(tr("The video was not exported"), reason);
    }, Qt::QueuedConnection);
    m_film->start(path);
}

void Exporter::endFilm()
{
    m_film.reset();
    if (m_filmProgress) {
        m_filmProgress->disconnect(this);
        delete m_filmProgress;
    }
}

} // namespace app
