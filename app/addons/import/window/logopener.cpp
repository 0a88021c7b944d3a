// SPDX-License-Identifier: MIT
#include "app/addons/import/window/logopener.h"

#include "app/addons/import/window/logpreview.h"
#include "app/support/recording.h"
#include "app/window/common/actionbuilder.h"
#include "app/window/common/tr.h"
#include "app/window/document/document.h"
#include "app/window/runs/fileopener.h"
#include "ui/session/session.h"

#include <QFileInfo>
#include <QMainWindow>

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

LogOpener::LogOpener(const WindowParts& parts) : m_context(parts.context), m_work(&parts.context.window)
{
    parts.opener.setOtherFiles([] { return LogPreview::tr("Logs (*.log *.txt *.out)"); },
                               [this](const QStringList& paths) { open(paths); });
    QObject::connect(&m_context.document, &Document::replacing, &m_work, [this] { giveUp(); });
    ActionBuilder(m_context.actions, QStringLiteral("cluster"), "cluster.anotherRun", "list")
        .words(QT_TRANSLATE_NOOP("app::actions", "Choose another run…"),
               QT_TRANSLATE_NOOP("app::actions", "Reads the imported log again and lists its tests."))
        .unless([this] {
            return m_context.session.header().sources.empty()
                ? std::optional(Tr::tr("No imported log is open."))
                : std::nullopt;
        })
        .does([this] {
            QStringList paths;
            for (const std::string& source : m_context.session.header().sources)
                paths << QString::fromStdString(source);
            open(paths);
        });
}

LogOpener::~LogOpener()
{
    delete m_preview;
}

void LogOpener::open(const QStringList& paths)
{
    m_context.document.giveUpReplacing();
    giveUp();
    auto* preview = new LogPreview(paths, &m_context.window);
    m_preview = preview;
    QObject::connect(preview, &QDialog::finished, preview, &QObject::deleteLater);
    QObject::connect(
        preview, &QDialog::accepted, &m_work, [this, preview, name = QFileInfo(paths.value(0)).fileName()] {
            const auto log = preview->log();
            const logs::Run* run = preview->run();
            const QString title = log->runs.size() == 1
                ? name
                : name + QStringLiteral(" – ") + QString::fromStdString(logs::titleText(*run));
            m_work.begin(
                LogPreview::tr("Open log"), LogPreview::tr("Reading %1…").arg(name),
                [this, log, run, title](const BackgroundWork::Progress& progress) -> BackgroundWork::Finish {
                    return [this, recording = recordingOfLog(*log, *run, progress), title] {
                        m_context.document.replace({{std::move(*recording), title}});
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
