// SPDX-License-Identifier: MIT
// What takes a run out of the window: a web page, pictures, a video, a transcript and the formats of other tools.
#include "app/window/actions/actions.h"

#include "app/window/common/actionbuilder.h"
#include "app/window/common/tr.h"
#include "app/window/runs/exporter.h"

namespace app {

void declareExportActions(ui::ActionRegistry& registry, Exporter& exporter)
{
    const ActionMenu menu(registry, "cluster/exports", QT_TRANSLATE_NOOP("app::actions", "Export"));
    const Forbidden needsRun = [&exporter] { return exporter.whyNoRun(); };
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
}

} // namespace app
