// SPDX-License-Identifier: MIT
#include "app/addons/import/window/logopener.h"

#include "app/addons/import/window/logpreview.h"

#include <QFileInfo>

namespace app {

namespace {

std::shared_ptr<Recording> recordingOfLog(const logs::Log& log, const logs::Run& run,
                                          const logs::Progress& progress)
{
    auto recording = std::make_shared<Recording>();
    const auto store = recording->trace.store =
        std::make_shared<raft::trace::TraceStore>(logs::headerOf(log, run));
    logs::forEachEvent(run, [&store](const raft::trace::Event& event) { store->append(event); }, progress);
    if (!run.warnings.empty())
        recording->trace.remark = run.warnings.front();
    recording->file = raft::files::Reservation::forInput(log.files.front());
    return recording;
}

} // namespace

LogOpener::LogOpener(QWidget* window) : m_window(window), m_work(window) { }

LogOpener::~LogOpener()
{
    delete m_preview;
}

void LogOpener::open(const QStringList& paths, const Done& done)
{
    giveUp();
    auto* preview = new LogPreview(paths, m_window);
    m_preview = preview;
    QObject::connect(preview, &QDialog::finished, preview, &QObject::deleteLater);
    QObject::connect(
        preview, &QDialog::accepted, &m_work,
        [this, preview, done, name = QFileInfo(paths.value(0)).fileName()] {
            const auto log = preview->log();
            const logs::Run* run = preview->run();
            const QString title = log->runs.size() == 1
                ? name
                : name + QStringLiteral(" – ") + QString::fromStdString(logs::titleText(*run));
            m_work.begin(
                LogPreview::tr("Open log"), LogPreview::tr("Reading %1…").arg(name),
                [log, run, title, done](const BackgroundWork::Progress& progress) -> BackgroundWork::Finish {
                    return [recording = recordingOfLog(*log, *run, progress), title, done] {
                        done(std::move(*recording), title);
                    };
                });
        });
    preview->open();
}

void LogOpener::giveUp()
{
    if (m_preview)
        m_preview->reject();
    m_work.giveUp();
}

} // namespace app
