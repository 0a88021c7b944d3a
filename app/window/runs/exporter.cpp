// SPDX-License-Identifier: MIT
#include "app/window/runs/exporter.h"

#include "app/page/page.h"
#include "app/window/common/filedialogs.h"
#include "app/window/layout/stage.h"
#include "app/window/runs/runfigures.h"
#include "raftcore/files/output.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/charts/chartsview.h"
#include "ui/cluster/clusterview.h"
#include "ui/export/outputdevice.h"
#include "ui/export/picturedialog.h"
#include "ui/export/transcriptdialog.h"
#include "ui/logs/logsview.h"
#include "ui/session/session.h"
#include "ui/spacetime/spacetimepanel.h"
#include "ui/theme/thememanager.h"
#include "ui/votes/votesview.h"

#include <QClipboard>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QGuiApplication>
#include <QLineEdit>
#include <QMimeData>
#include <QPushButton>
#include <QScopeGuard>
#include <QSettings>

namespace app {

namespace {

const QString settingFormat = QStringLiteral("export/format");

} // namespace

Exporter::Exporter(ui::Session& session, ui::ThemeManager& themes, QWidget* window)
    : QObject(window), m_session(session), m_themes(themes), m_window(window), m_work(window)
{
}

QString Exporter::askPath(const QString& title, const QString& name, const QString& filter, const QString& ending) const
{
    const QString dotted = QLatin1Char('.') + ending;
    return askSavePath(m_window, title, name + dotted, filter, {dotted});
}

// ------------------------------------------------------------ pictures

std::vector<ui::exports::Motif> Exporter::motifs() const
{
    const QString banner = m_session.isOpen() ? ruleChangesOf(m_session.state()) : QString();
    const QSizeF room = RunFigures::roomFor(m_session.state().nodes.size());
    const auto motif = [&](const char* id, std::function<QString()> title, QSizeF size, auto* view) {
        constexpr bool hasItsOwn = std::is_same_v<decltype(view), ui::ClusterView*>;
        return ui::exports::Motif{QString::fromLatin1(id), std::move(title), size,
                                  [view](QPainter& painter, QSizeF of, const ui::Theme& theme) { view->drawOn(painter, of, theme); },
                                  hasItsOwn ? QString() : banner};
    };
    return {motif("cluster", [] { return tr("Cluster picture"); }, room, m_views.cluster),
            motif("messages", [] { return tr("Messages"); }, room, m_views.messages),
            motif("logs", [] { return tr("Logs"); }, room, m_views.logs),
            motif("votes", [] { return tr("Votes"); }, room, m_views.votes),
            motif("charts", [] { return tr("Charts"); }, {900, 560}, m_views.charts)};
}

void Exporter::copyPicture()
{
    using namespace ui::exports;
    const std::vector<Motif> all = motifs();
    const Motif& motif = *std::ranges::find(all, Stage::nameOf(m_views.stage->shown()), &Motif::id);
    const Figure figure = figureOf(motif, slideSize, ui::ThemeKind::Paper);
    QGuiApplication::clipboard()->setMimeData(mimeDataOf({.size = figure.size, .title = motif.title()}, figure.paint).release());
    Q_EMIT said(tr("Copied the picture."));
}

void Exporter::exportPicture(const QString& motif)
{
    // The picture is of the instant at which it was asked for.
    const bool wasStepping = m_session.isFollowing() && m_session.hasCluster() && m_session.cluster()->clock().stepping; // it stops by itself
    const bool wasRunning = m_session.isRunning() && !wasStepping, wasBackwards = m_session.isPlayingBackwards();
    if (wasRunning)
        m_session.pause();
    const auto goOn = qScopeGuard([this, wasRunning, wasBackwards] {
        if (wasRunning)
            wasBackwards ? m_session.playBackwards() : m_session.play();
    });
    QSettings settings;
    ui::exports::PictureDialog dialog(motifs(), m_themes, m_window);
    dialog.choose(motif.isEmpty() ? Stage::nameOf(m_views.stage->shown()) : motif,
                  static_cast<ui::exports::Format>(std::clamp(settings.value(settingFormat).toInt(), 0, 2)));
    if (dialog.exec() != QDialog::Accepted)
        return;
    const ui::exports::Format format = dialog.paper().format;
    settings.setValue(settingFormat, static_cast<int>(format));
    const QString filter = format == ui::exports::Format::Png   ? tr("Pictures (*.png)")
                           : format == ui::exports::Format::Svg ? tr("Vector graphics (*.svg)")
                                                                : tr("Documents (*.pdf)");
    const QString path = askPath(tr("Export picture"), dialog.motif().id, filter, ui::exports::endingOf(format));
    if (path.isEmpty())
        return;
    if (const auto written = dialog.writeTo(path); !written)
        Q_EMIT failed(tr("The picture was not exported"), QString::fromStdString(written.error().message));
    else
        Q_EMIT said(tr("Saved to %1.").arg(path));
}

// ------------------------------------------------------------ transcript

void Exporter::exportTranscript()
{
    ui::exports::TranscriptDialog dialog(m_session.liveEdge(), m_session.playhead(), m_themes, m_window);
    if (dialog.exec() != QDialog::Accepted)
        return;
    const ui::exports::TranscriptOptions options = dialog.options();
    const QString path = askPath(tr("Export transcript"), QStringLiteral("transcript"), options.markdown ? tr("Markdown (*.md)") : tr("Text (*.txt)"),
                                 options.markdown ? QStringLiteral("md") : QStringLiteral("txt"));
    if (path.isEmpty())
        return;
    m_work.begin(tr("Export transcript"), tr("Writing the transcript…"), [this, path, options, trace = m_session.trace()](const BackgroundWork::Progress& progress) {
        raft::Result<std::uint64_t> told = std::uint64_t{0};
        const auto saved = ui::exports::saveThroughDevice(path, [&](QIODevice& file) {
            told = ui::exports::Transcript::write(file, *trace, options, progress);
            return told ? raft::Result<raft::Ok>(raft::Ok{}) : raft::Result<raft::Ok>(told.error());
        });
        if (!saved)
            told = saved.error();
        return [this, path, told] {
            if (told)
                Q_EMIT said(tr("Saved the transcript to %1 (events: %2).").arg(path, ui::text::of(*told)));
            else
                Q_EMIT failed(tr("The transcript was not exported"), QString::fromStdString(told.error().message));
        };
    });
}

// ------------------------------------------------------------ the whole run

std::optional<QString> Exporter::whyNoRun() const
{
    if (isBusy()) // A new export would end it.
        return tr("Another export is running. Wait until it is done, or cancel it.");
    if (m_session.isReading() && !m_session.hasCluster())
        return tr("Wait until the recording has been read.");
    return m_session.isOpen() ? std::nullopt : std::optional(tr("There is no run yet. Start a cluster or open a recording."));
}

void Exporter::exportRun(const QString& title, const QString& filter, const QString& ending, const Writer& write)
{
    const QString path = askPath(title, QStringLiteral("run"), filter, ending);
    if (path.isEmpty())
        return;
    m_work.begin(title, tr("Exporting the run…"), [this, write, path, trace = m_session.trace()](const BackgroundWork::Progress& progress) {
        return [this, path, warning = write(trace, path.toStdString(), progress)] {
            if (!warning)
                return (void)failed(tr("The run was not exported"), QString::fromStdString(warning.error().message));
            Q_EMIT said(tr("Saved to %1.").arg(path));
            if (!warning->empty())
                Q_EMIT failed(tr("Exported with a warning"), QString::fromStdString(*warning));
        };
    });
}

void Exporter::exportPage()
{
    QDialog dialog(m_window);
    dialog.setWindowTitle(tr("Export web page"));
    auto* title = new QLineEdit;
    auto* span = new ui::exports::SpanBox(m_session.liveEdge(), m_session.playhead());
    span->retranslate();
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
    buttons->button(QDialogButtonBox::Ok)->setText(tr("Export…"));
    auto* form = new QFormLayout(&dialog);
    form->setContentsMargins(20, 16, 20, 16);
    form->addRow(tr("Title"), title);
    form->addRow(tr("Range"), span);
    form->addRow(buttons);
    connect(buttons, &QDialogButtonBox::accepted, &dialog, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, &dialog, &QDialog::reject);
    if (dialog.exec() != QDialog::Accepted)
        return;
    const page::Options chosen{title->text().toStdString(), span->from(), span->isToTheEnd() ? std::nullopt : std::optional(span->to())};
    exportRun(tr("Export web page"), tr("Web pages (*.html)"), QStringLiteral("html"),
              [chosen](const auto& run, const std::string& path, const BackgroundWork::Progress& progress) -> raft::Result<std::string> {
                  page::Options options = chosen;
                  options.progress = progress;
                  const auto html = page::ofRun(*run, options);
                  if (const auto saved = html ? raft::files::writeFile(path, *html) : html.error(); !saved)
                      return saved.error();
                  return std::string();
              });
}

} // namespace app
