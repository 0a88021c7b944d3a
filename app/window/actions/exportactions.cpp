// SPDX-License-Identifier: MIT
// What takes a run out of the window: a web page, pictures, a video, a transcript and the formats of other tools.
#include "app/window/actions/actions.h"

#include "app/window/common/actionbuilder.h"
#include "app/window/common/tr.h"
#include "app/window/runs/exporter.h"
#include "app/addons/export/formats.h"
#include "ui/session/session.h"

namespace app {

void declareExportActions(ui::ActionRegistry& registry, ui::Session& session, Exporter& exporter)
{
    const ActionMenu menu(registry, "cluster/exports", QT_TRANSLATE_NOOP("app::actions", "Export"));
    const Forbidden needsRun = [&session]() -> std::optional<QString> {
        if (session.isReading() && !session.hasCluster())
            return Tr::tr("Wait until the recording has been read.");
        return session.isOpen() ? std::nullopt : std::optional(Tr::tr("There is no run yet. Start a cluster or open a recording."));
    };
    menu.action("cluster.exportPicture", "camera")
        .words(QT_TRANSLATE_NOOP("app::actions", "Export picture…"), QT_TRANSLATE_NOOP("app::actions", "Saves the cluster, messages, logs, votes or charts as PNG, SVG or PDF."))
        .keys({QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_S)})
        .unless(needsRun)
        .does([&] { exporter.exportPicture(); });
    menu.action("cluster.copyPicture", "copy")
        .words(QT_TRANSLATE_NOOP("app::actions", "Copy picture"), QT_TRANSLATE_NOOP("app::actions", "Copies the view on the stage, as an image and as SVG."))
        .keys({QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_C)})
        .unless(needsRun)
        .does([&] { exporter.copyPicture(); });
    menu.action("cluster.exportHandout", "book")
        .words(QT_TRANSLATE_NOOP("app::actions", "Export handout…"), QT_TRANSLATE_NOOP("app::actions", "Saves the lesson, the bookmarks, or the faults and their costs as one PDF."))
        .unless(needsRun)
        .unless([&] { return exporter.hasHandout() ? std::nullopt : std::optional(Tr::tr("Open a lesson, add a bookmark, or inject a fault first.")); })
        .does([&] { exporter.exportHandout(); });
    menu.action("cluster.exportFilm", "player-play")
        .words(QT_TRANSLATE_NOOP("app::actions", "Export video…"), QT_TRANSLATE_NOOP("app::actions", "Saves the run as a GIF, MP4 or WebM video."))
        .unless(needsRun)
        .does([&] { exporter.exportFilm(); });
    menu.action("cluster.exportTranscript", "file-export")
        .words(QT_TRANSLATE_NOOP("app::actions", "Export transcript…"), QT_TRANSLATE_NOOP("app::actions", "Saves a timestamped description of the run as text or Markdown."))
        .unless(needsRun)
        .does([&] { exporter.exportTranscript(); });
    menu.action("cluster.exportPage", "world")
        .words(QT_TRANSLATE_NOOP("app::actions", "Export run as web page…"), QT_TRANSLATE_NOOP("app::actions", "Saves the run as one HTML file that plays offline in any browser."))
        .unless(needsRun)
        .does([&] { exporter.exportPage(); });

    const QHash<QString, const char*> titles{
        {QStringLiteral("etcd-tla"), QT_TRANSLATE_NOOP("app::actions", "Export etcd TLA+ trace…")},
        {QStringLiteral("history"), QT_TRANSLATE_NOOP("app::actions", "Export client history…")},
        {QStringLiteral("shiviz"), QT_TRANSLATE_NOOP("app::actions", "Export ShiViz log…")},
        {QStringLiteral("chrome-trace"), QT_TRANSLATE_NOOP("app::actions", "Export Perfetto trace…")},
        {QStringLiteral("mermaid"), QT_TRANSLATE_NOOP("app::actions", "Export Mermaid diagram…")},
        {QStringLiteral("plantuml"), QT_TRANSLATE_NOOP("app::actions", "Export PlantUML diagram…")},
        {QStringLiteral("dslogs"), QT_TRANSLATE_NOOP("app::actions", "Export for dslogs…")},
        {QStringLiteral("csv"), QT_TRANSLATE_NOOP("app::actions", "Export CSV…")},
        {QStringLiteral("pcapng"), QT_TRANSLATE_NOOP("app::actions", "Export Wireshark capture…")}};
    const ActionMenu tools(registry, "cluster/export", QT_TRANSLATE_NOOP("app::actions", "Export for other tools"));
    for (const raft::trace::ExportFormat& format : raft::exportFormats()) {
        const QString name = QString::fromStdString(std::string(format.name));
        tools.action(QStringLiteral("export.") + name, "file-export").words(titles.value(name)).unless(needsRun).does([&exporter, name] { exporter.exportAs(name); });
    }
}

} // namespace app
