// SPDX-License-Identifier: MIT
#include "app/addons/export/window/toolactions.h"

#include "app/addons/export/formats.h"
#include "app/window/common/actionbuilder.h"
#include "app/window/common/windowcontext.h"
#include "app/window/runs/exporter.h"
#include "raftcore/files/output.h"
#include "raftcore/trace/store.h"

#include <QCoreApplication>
#include <QHash>

namespace app {

namespace {

// The events so far. A running cluster adds more, but an exporter must see the same ones in each pass.
class RunSoFar : public raft::trace::StoreSource {
public:
    RunSoFar(const std::shared_ptr<const raft::trace::TraceStore>& trace,
             const BackgroundWork::Progress& progress)
        : StoreSource(trace)
        , m_size(trace->size())
        , m_progress(progress)
    { }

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

raft::Result<std::string> exportToFile(const RunSoFar& run, const raft::trace::ExportFormat& format,
                                       const std::string& path)
{
    const auto file = raft::files::OutputFile::create(path);
    if (!file)
        return file.error();
    auto warning = raft::trace::exportRun(run, *format.make(), {}, (*file)->stream());
    if (!warning && (*file)->stream())
        return warning;
    if (const auto saved = (*file)->commit(); !saved)
        return saved.error();
    return warning;
}

void exportAs(Exporter& exporter, const raft::trace::ExportFormat& format)
{
    const QString name = QString::fromUtf8(format.name), ending = QString::fromUtf8(format.extension);
    exporter.exportRun(
        QCoreApplication::translate("app::Exporter", "Export as %1").arg(name),
        QStringLiteral("%1 (*.%2)").arg(name, ending), ending,
        [&format](const auto& run, const std::string& path, const BackgroundWork::Progress& progress) {
            return exportToFile(RunSoFar(run, progress), format, path);
        });
}

} // namespace

void declareExportsForOtherTools(const WindowParts& parts)
{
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
    const ActionMenu tools(parts.context.actions, "cluster/export",
                           QT_TRANSLATE_NOOP("app::actions", "Export for other tools"));
    Exporter& exporter = parts.exporter;
    for (const raft::trace::ExportFormat& format : raft::exportFormats()) {
        const QString name = QString::fromUtf8(format.name);
        tools.action(QStringLiteral("export.") + name, "file-export")
            .words(titles.value(name))
            .unless([&exporter] { return exporter.whyNoRun(); })
            .does([&exporter, &format] { exportAs(exporter, format); });
    }
}

std::vector<std::pair<std::string, const char*>> phrasesOfExports()
{
    return {
        {"export.etcd-tla", "tla|etcd|ndjson, export tla|etcd|ndjson"},
        {"export.history",
         "jepsen|porcupine|knossos|linearizability, export jepsen|porcupine|history|json|jsonl"},
        {"export.shiviz", "vector clock"},
        {"export.chrome-trace", "perfetto|chrome, export perfetto|chrome"},
        {"export.mermaid", "export sequence diagram"},
        {"export.plantuml", "uml, export plant uml"},
        {"export.csv", "spreadsheet|excel, export spreadsheet|excel|table|data"},
        {"export.pcapng", "wireshark|pcap|tcpdump, export wireshark|pcap|packet, packet capture"},
    };
}

} // namespace app
