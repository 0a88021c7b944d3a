// SPDX-License-Identifier: MIT
#include "app/cli/exportcommand.h"

#include "app/cli/commandfiles.h"
#include "app/cli/extensions.h"
#include "app/cli/terminal.h"
#include "app/page/page.h"
#include "app/support/commandline.h"
#include "app/support/progress.h"
#include "app/support/units.h"
#include "raftcore/files/output.h"
#include "raftcore/scenario/saved/savedrun.h"

#include <QCoreApplication>
#include <QFileInfo>

namespace cli {

using app::Usage;

namespace {

struct ExportTr {
    Q_DECLARE_TR_FUNCTIONS(cli::exports)
};

QStringList formatNames()
{
    return extensions().exportFormats + QStringList(QStringLiteral("html"));
}

int wrong(const QString& problem)
{
    Terminal::problem(problem);
    return 2;
}

raft::Result<> readRange(const QString& from, const QString& to, ExportJob& range)
{
    if (!from.isEmpty()) {
        const auto time = app::parseDuration(from);
        if (!time)
            return time.error();
        range.from = *time;
    }
    if (!to.isEmpty()) {
        const auto time = app::parseDuration(to);
        if (!time)
            return time.error();
        range.to = *time;
    }
    if (range.to && *range.to < range.from)
        return raft::Error{ExportTr::tr("--to is before --from").toStdString()};
    return raft::Ok{};
}

int exportPage(const ExportJob& job)
{
    app::Progress progress(ExportTr::tr("Exporting"));
    const auto loaded = raft::scenario::loadRun(job.recording, progress.callback());
    if (!loaded)
        return reportFileProblem(loaded.error(), 3);
    if (!loaded->remark.empty())
        Terminal::problem(QString::fromUtf8(loaded->remark));
    app::page::Options options;
    options.title = QFileInfo(job.recording).fileName().toStdString();
    options.from = job.from;
    options.to = job.to;
    options.progress = progress.callback();
    const auto page = app::page::ofRun(*loaded->store, options);
    const auto written = page ? raft::files::writeFile(job.out, *page) : page.error();
    return written ? 0 : reportFileProblem(written.error(), 3);
}

} // namespace

Usage traceExportUsage()
{
    return {QStringLiteral("raftarium-cli trace export"),
            QStringLiteral("FILE"),
            ExportTr::tr("Convert a recording to a web page or for another tool."),
            ExportTr::tr("Formats: %1.\nA run that the format cannot express is refused. The file - is standard input. "
                         "docs/reference/exports.md describes each format.").arg(formatNames().join(QStringLiteral(", "))),
            {{ExportTr::tr("Options"),
              {{QStringLiteral("format"), QStringLiteral("NAME"), ExportTr::tr("The format."), {}, formatNames()},
               {QStringLiteral("from"), QStringLiteral("TIME"), ExportTr::tr("Omit events before this time, such as 2s.")},
               {QStringLiteral("to"), QStringLiteral("TIME"), ExportTr::tr("Omit events after this time.")},
               {QStringLiteral("out|output|o"), QStringLiteral("FILE"), ExportTr::tr("The file to write; - is standard output."), QStringLiteral("-")},
               forceOption()}}},
            QStringList(QStringLiteral("raftarium-cli trace export --format html run.raftlog -o run.html")) + extensions().exportExamples};
}

int runExport(const QStringList& arguments)
{
    app::CommandLine parser(traceExportUsage());
    if (const auto read = parser.read(arguments); !read)
        return wrong(QString::fromUtf8(read.error().message));
    const QStringList words = parser.words();
    if (words.size() != 1)
        return wrong(ExportTr::tr("expected “trace export --format NAME FILE -o OUT”"));
    const auto name = parser.choice(QStringLiteral("format"));
    if (!name)
        return wrong(QString::fromUtf8(name.error().message));
    ExportJob job{.recording = words[0], .format = *name, .out = parser.value(QStringLiteral("out")).toStdString()};
    if (const auto read = readRange(parser.value(QStringLiteral("from")), parser.value(QStringLiteral("to")), job); !read)
        return wrong(QString::fromUtf8(read.error().message));
    CommandFiles files(isForced(parser));
    files.recognizeInputs([](const ExistingFile& file) { return file.kind == FileKind::Recording; });
    files.addInput(words[0].toStdString());
    files.addOutput(job.out);
    if (const int code = files.check(); code != 0)
        return code;
    return job.format == u"html" ? exportPage(job) : extensions().exportAs(job);
}

} // namespace cli
