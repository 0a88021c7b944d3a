// SPDX-License-Identifier: MIT
#include "app/window/runs/exporter.h"

#include "app/window/complaint.h"
#include "app/window/runs/clusterkeeper.h"
#include "app/window/savepath.h"
#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/export/formats.h"
#include "raftcore/files/output.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/trace/rulesoff.h"
#include "ui/charts/chartsview.h"
#include "ui/cluster/clusterview.h"
#include "ui/export/outputdevice.h"
#include "ui/export/picturedialog.h"
#include "ui/export/transcriptdialog.h"
#include "ui/logs/logsview.h"
#include "ui/narration/commandtext.h"
#include "ui/narration/rules.h"
#include "ui/narration/text.h"
#include "ui/session/session.h"
#include "ui/spacetime/spacetimeview.h"
#include "ui/theme/thememanager.h"

#include <QFileInfo>
#include <QMessageBox>
#include <QPushButton>
#include <QScopeGuard>
#include <QSettings>

namespace app {

namespace {

const QString settingMotif = QStringLiteral("export/motif");
const QString settingFormat = QStringLiteral("export/format");

// As large as in the window, where it is shown; else as it looks well.
QSizeF sizeOf(const QWidget& view, QSizeF otherwise)
{
    return view.isVisible() && view.width() > 200 && view.height() > 120 ? QSizeF(view.size()) : otherwise;
}

// Of a cluster that is, or was at any time up to now, without some rules of Raft.
QString bannerOf(const ui::Session& session)
{
    if (!session.isOpen())
        return {};
    const std::vector<std::string>& off = session.state().rulesEverOff;
    return off.empty() ? QString() : Exporter::tr("Rules off: %1").arg(ui::rules::titles(off));
}

QStringList lines(const std::vector<std::string>& texts)
{
    QStringList list;
    for (const std::string& text : texts)
        list << QStringLiteral("• ") + ui::text::plain(text);
    return list;
}

// The events so far. A running cluster adds more, but an exporter must see the same ones in each pass.
class RunSoFar : public raft::trace::StoreSource {
public:
    RunSoFar(const std::shared_ptr<const raft::trace::TraceStore>& trace, const BackgroundWork::Progress& progress)
        : StoreSource(trace), m_size(trace->size()), m_progress(progress)
    {
    }

    raft::Result<std::string> read(const OnHeader& onHeader, const OnEvent& onEvent) const override
    {
        bool goesOn = true;
        const auto remark = StoreSource::read(onHeader, [&](const raft::trace::Event& event) {
            if (event.n > m_size)
                return false;
            goesOn = m_progress(static_cast<double>(event.n) / static_cast<double>(m_size));
            return goesOn && onEvent(event);
        });
        return goesOn ? remark : raft::Result<std::string>(raft::Error{});
    }

private:
    std::uint64_t m_size;
    const BackgroundWork::Progress& m_progress;
};

raft::Result<std::string> exportToFile(const RunSoFar& run, const raft::trace::ExportFormat& format, const QString& path)
{
    const auto file = raft::files::OutputFile::create(path.toStdString());
    if (!file)
        return file.error();
    auto warning = raft::trace::exportRun(run, *format.make(), {}, (*file)->stream());
    if (!warning && (*file)->stream())
        return warning;
    if (const auto saved = (*file)->commit(); !saved)
        return saved.error();
    return warning;
}

} // namespace

Exporter::Exporter(ui::Session& session, ui::ThemeManager& themes, ClusterKeeper& keeper, QWidget* window)
    : QObject(window), m_session(session), m_themes(themes), m_keeper(keeper), m_window(window), m_work(window)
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
    const QString banner = bannerOf(m_session);
    const auto motif = [&](const char* id, std::function<QString()> title, QSizeF size, auto* view) {
        constexpr bool hasItsOwn = std::is_same_v<decltype(view), ui::ClusterView*>;
        return ui::exports::Motif{QString::fromLatin1(id), std::move(title), size,
                                  [view](QPainter& painter, QSizeF of, const ui::Theme& theme) { view->drawOn(painter, of, theme); },
                                  hasItsOwn ? QString() : banner};
    };
    const double rows = static_cast<double>(m_session.state().nodes.size());
    const QSizeF logs(760, m_themes.theme().scaled(22 + 42 * rows));
    return {motif("cluster", [] { return tr("Cluster picture"); }, sizeOf(*m_views.cluster, {1000, 700}), m_views.cluster),
            motif("space-time", [] { return tr("Space-time diagram"); }, sizeOf(*m_views.spaceTime, {1200, 480}), m_views.spaceTime),
            motif("logs", [] { return tr("Logs"); }, sizeOf(*m_views.logs, logs), m_views.logs),
            motif("charts", [] { return tr("Charts"); }, {1000, 800}, m_views.charts)};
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
    dialog.choose(motif.isEmpty() ? settings.value(settingMotif).toString() : motif,
                  static_cast<ui::exports::Format>(std::clamp(settings.value(settingFormat).toInt(), 0, 2)));
    if (dialog.exec() != QDialog::Accepted)
        return;
    const ui::exports::Format format = dialog.paper().format;
    settings.setValue(settingMotif, dialog.motif().id);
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
    if (!mayBegin())
        return;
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

// ------------------------------------------------------------ formats of other tools

void Exporter::exportAs(const QString& format)
{
    const raft::trace::ExportFormat* chosen = raft::exportFormat(format.toStdString());
    if (!chosen || !m_session.isOpen() || !mayBegin())
        return;
    const QString title = tr("Export as %1").arg(format), ending = QString::fromStdString(std::string(chosen->extension));
    const QString path = askPath(title, QStringLiteral("run"), QStringLiteral("%1 (*.%2)").arg(format, ending), ending);
    if (path.isEmpty())
        return;
    m_work.begin(title, tr("Exporting the run…"), [this, chosen, path, trace = m_session.trace()](const BackgroundWork::Progress& progress) {
        return [this, path, warning = exportToFile(RunSoFar(trace, progress), *chosen, path)] {
            if (!warning)
                return (void)failed(tr("The run was not exported"), QString::fromStdString(warning.error().message));
            Q_EMIT said(tr("Saved to %1.").arg(path));
            if (!warning->empty())
                Q_EMIT failed(tr("Exported with a warning"), QString::fromStdString(*warning));
        };
    });
}

// ------------------------------------------------------------ a scenario of what was done

// Read back as anybody would read it, and run.
raft::Result<Exporter::Tried> Exporter::tryOut(raft::Result<raft::scenario::KeptRun> kept, const BackgroundWork::Progress& progress)
{
    if (!kept)
        return kept.error();
    std::string json = raft::scenario::toJson(kept->scenario);
    Tried tried{std::move(*kept), std::move(json), {}};
    const auto read = raft::scenario::fromJson(tried.json);
    if (!read)
        return read.error();
    const auto run = raft::scenario::run(*read, std::string(raft::scenario::standard), progress);
    if (!run)
        return run.error();
    for (const raft::scenario::Failure& failure : run->report.failures)
        tried.failures.push_back(failure.message);
    return tried;
}

void Exporter::saveAsScenario()
{
    if (!mayBegin())
        return;
    const std::shared_ptr<raft::cluster::LabCluster> lab = m_keeper.lab();
    const bool isExact = lab && !lab->isRebuilt();
    raft::cluster::LabOptions options;
    std::vector<raft::cluster::Planned> given;
    if (isExact) {
        options = lab->options();
        given = lab->schedule();
    }
    const auto words = [run = m_session.trace()](raft::Time at, const raft::cluster::Command& command) {
        return ui::deedAt(at, raft::cluster::toJson(command), run.get()).toStdString();
    };
    m_work.begin(tr("Save as scenario"), tr("Replaying the run…"),
                 [this, isExact, options, given, words, trace = m_session.trace()](const BackgroundWork::Progress& progress) {
                     const auto tried = tryOut(isExact ? raft::scenario::keepLab(options, given, *trace, words) : raft::scenario::keepRun(*trace, words), progress);
                     return [this, tried] {
                         if (tried)
                             offerScenario(*tried);
                         else
                             complain(m_window, Deed::KeepAsScenario, tried.error());
                     };
                 });
}

void Exporter::offerScenario(const Tried& tried)
{
    if (tried.kept.commands == 0 && tried.kept.leftOut.empty())
        return (void)failed(tr("There is nothing to save yet"), tr("A scenario stores your commands. First append an entry, kill a node or cut a link."));
    QStringList remarks;
    if (!tried.kept.leftOut.empty()) {
        remarks << tr("A scenario cannot express these commands, so they are left out:") + QLatin1Char('\n')
                       + lines({tried.kept.leftOut.begin(), tried.kept.leftOut.begin() + static_cast<std::ptrdiff_t>(std::min<std::size_t>(12, tried.kept.leftOut.size()))}).join(QLatin1Char('\n'));
        if (tried.kept.leftOut.size() > 12)
            remarks << tr("… and %n more.", nullptr, static_cast<int>(tried.kept.leftOut.size() - 12));
    }
    if (!tried.failures.empty())
        remarks << tr("The scenario ends differently when it runs in the Lab:") + QLatin1Char('\n') + lines({tried.failures.front()}).join(QString());
    if (!remarks.isEmpty()) {
        QMessageBox box(QMessageBox::Information, tr("The scenario differs from the run"), remarks.join(QStringLiteral("\n\n")), QMessageBox::Cancel, m_window);
        QPushButton* save = box.addButton(tr("Save anyway…"), QMessageBox::AcceptRole);
        box.exec();
        if (box.clickedButton() != save)
            return;
    }
    const QString path = askPath(tr("Save as scenario"), QStringLiteral("scenario"), tr("Scenarios (*.json)"), QStringLiteral("json"));
    if (path.isEmpty())
        return;
    if (const auto saved = raft::files::writeFile(path.toStdString(), tried.json); !saved)
        Q_EMIT failed(tr("The scenario was not saved"), QString::fromStdString(saved.error().message));
    else
        Q_EMIT said(tr("Saved the scenario to %1. Press Ctrl+E to open it.").arg(path));
}

} // namespace app

#include "moc_exporter.cpp"
