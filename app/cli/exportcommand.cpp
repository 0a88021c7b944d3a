// SPDX-License-Identifier: MIT
#include "app/cli/exportcommand.h"

#include "app/cli/banner.h"
#include "app/cli/commandfiles.h"
#include "app/cli/terminal.h"
#include "app/page/page.h"
#include "app/support/commandline.h"
#include "app/support/progress.h"
#include "app/support/units.h"
#include "app/addons/export/formats.h"
#include "raftcore/files/output.h"
#include "raftcore/scenario/saved/savedrun.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <memory>

namespace cli {

using app::Usage;

namespace {

struct ExportTr {
    Q_DECLARE_TR_FUNCTIONS(cli::exports)
};

QString text(std::string_view words)
{
    return QString::fromUtf8(words.data(), static_cast<qsizetype>(words.size()));
}

QStringList formatNames()
{
    QStringList names;
    for (const raft::trace::ExportFormat& format : raft::exportFormats())
        names << text(format.name);
    return names << QStringLiteral("html");
}

int wrong(const QString& problem)
{
    Terminal::problem(problem);
    return 2;
}

int failed(const raft::Error& error)
{
    Terminal::problem(QString::fromStdString(error.message));
    return 3;
}

raft::Result<raft::trace::ExportRange> rangeOf(const QString& from, const QString& to)
{
    raft::trace::ExportRange range;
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
    if (range.to < range.from)
        return raft::Error{ExportTr::tr("--to is before --from").toStdString()};
    return range;
}

// An export reads its run twice, a pipe can be read once only: what comes from there is kept.
raft::Result<std::unique_ptr<raft::trace::EventSource>> sourceOf(const QString& file)
{
    const std::string path = file.toStdString();
    if (const auto location = raft::platform::Location::ofInput(path); location.isRegularFile() && location.descriptor < 0 && !raft::scenario::isSavedRun(file))
        return std::unique_ptr<raft::trace::EventSource>(new raft::trace::FileSource(path));
    auto loaded = raft::scenario::loadRun(file);
    if (!loaded)
        return loaded.error();
    if (!loaded->remark.empty())
        Terminal::problem(QString::fromStdString(loaded->remark));
    return std::unique_ptr<raft::trace::EventSource>(new raft::trace::StoreSource(loaded->store));
}

int exportPage(const QString& file, const raft::trace::ExportRange& range, const std::string& out)
{
    app::Progress progress(ExportTr::tr("Exporting"));
    const auto loaded = raft::scenario::loadRun(file, progress.callback());
    if (!loaded)
        return failed(loaded.error());
    if (!loaded->remark.empty())
        Terminal::problem(text(loaded->remark));
    app::page::Options options;
    options.title = QFileInfo(file).fileName().toStdString();
    options.from = range.from;
    if (range.to != raft::trace::ExportRange().to)
        options.to = range.to;
    options.progress = progress.callback();
    const auto page = app::page::ofRun(*loaded->store, options);
    const auto written = page ? raft::files::writeFile(out, *page) : page.error();
    return written ? 0 : failed(written.error());
}

class CountedSource : public raft::trace::EventSource {
public:
    explicit CountedSource(const EventSource& source) : m_source(source) {}

    raft::Result<std::string> read(const OnHeader& onHeader, const OnEvent& onEvent) const override
    {
        app::Progress progress(ExportTr::tr("Exporting"));
        return m_source.read(onHeader, [&](const raft::trace::Event& event) {
            progress.set(event.n, 0);
            return onEvent(event);
        });
    }

private:
    const EventSource& m_source;
};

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
            {QStringLiteral("raftarium-cli trace export --format html run.raftlog -o run.html"),
             QStringLiteral("raftarium-cli trace export --format mermaid --to 300ms run.raftlog"),
             QStringLiteral("raftarium-cli trace export --format dslogs run.raftlog -o lab.log")}};
}

int runExport(const QStringList& arguments)
{
    app::CommandLine parser(traceExportUsage());
    if (const auto read = parser.read(arguments); !read)
        return wrong(text(read.error().message));
    const QStringList words = parser.words();
    if (words.size() != 1)
        return wrong(ExportTr::tr("expected “trace export --format NAME FILE -o OUT”"));
    const auto name = parser.choice(QStringLiteral("format"));
    if (!name)
        return wrong(text(name.error().message));
    const auto range = rangeOf(parser.value(QStringLiteral("from")), parser.value(QStringLiteral("to")));
    if (!range)
        return wrong(QString::fromStdString(range.error().message));
    const std::string out = parser.value(QStringLiteral("out")).toStdString();
    CommandFiles files(isForced(parser));
    files.recognizeInputs([](const ExistingFile& file) { return file.kind == FileKind::Recording; });
    files.addInput(words[0].toStdString());
    files.addOutput(out);
    if (const int code = files.check(); code != 0)
        return code;
    const raft::trace::ExportFormat* format = raft::exportFormat(name->toStdString());
    if (!format)
        return exportPage(words[0], *range, out);
    const auto source = sourceOf(words[0]);
    if (!source)
        return failed(source.error());

    const auto output = raft::files::OutputFile::create(out);
    if (!output)
        return failed(output.error());
    std::ostream& stream = (*output)->stream();
    const auto exporter = format->make();
    std::vector<std::string> rulesOff;
    const auto remark = raft::trace::exportRun(CountedSource(**source), *exporter, *range, stream, &rulesOff);
    if (!remark && stream)
        return failed(remark.error());
    if (const auto finished = (*output)->commit(); !finished)
        return failed(finished.error()); // it names the file, and what is wrong with it
    for (const QString& line : text(*remark).split(QLatin1Char('\n'), Qt::SkipEmptyParts))
        Terminal::problem(line);
    for (const QString& line : rulesWereOffBanner(rulesOff)) // not every format has a place for it
        Terminal::problem(line);
    return 0;
}

} // namespace cli
