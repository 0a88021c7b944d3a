// SPDX-License-Identifier: MIT
#include "app/cli/exportcommand.h"

#include "app/cli/banner.h"
#include "app/cli/commandfiles.h"
#include "app/cli/help.h"
#include "app/cli/terminal.h"
#include "app/support/units.h"
#include "raftcore/export/formats.h"
#include "raftcore/files/errortext.h"
#include "raftcore/files/limits.h"
#include "raftcore/files/output.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/import/importer.h"

#include <QCommandLineParser>
#include <QCoreApplication>

#include <memory>

namespace cli {

namespace {

struct ExportTr {
    Q_DECLARE_TR_FUNCTIONS(cli::exports)
};

QString text(std::string_view words)
{
    return QString::fromUtf8(words.data(), static_cast<qsizetype>(words.size()));
}

QString formatNames()
{
    QStringList names;
    for (const raft::trace::ExportFormat& format : raft::exportFormats())
        names << text(format.name);
    return names.join(QStringLiteral(", "));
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
    if (const auto location = raft::files::Location::ofInput(path); location.isRegularFile() && location.descriptor < 0)
        return std::unique_ptr<raft::trace::EventSource>(new raft::trace::FileSource(path));
    auto loaded = raft::trace::loadFile(path);
    if (!loaded)
        return loaded.error();
    if (!loaded->remark.empty())
        Terminal::problem(QString::fromStdString(loaded->remark));
    return std::unique_ptr<raft::trace::EventSource>(new raft::trace::StoreSource(loaded->store));
}

} // namespace

int runExport(const QStringList& arguments)
{
    QCommandLineParser parser;
    parser.setApplicationDescription(ExportTr::tr("Converts a recording for another tool. Formats: %1.\n"
                                            "docs/exports.md describes each format.").arg(formatNames()));
    addHelpOption(parser);
    parser.addPositionalArgument(QStringLiteral("export"), QString(), QStringLiteral("export"));
    parser.addPositionalArgument(QStringLiteral("file"), ExportTr::tr("The recording; - is standard input."), QStringLiteral("FILE"));
    const QCommandLineOption formatOption(QStringLiteral("format"), ExportTr::tr("The format."), ExportTr::tr("name"));
    const QCommandLineOption fromOption(QStringLiteral("from"), ExportTr::tr("Omit events before this time, such as 2s."), ExportTr::tr("time"));
    const QCommandLineOption toOption(QStringLiteral("to"), ExportTr::tr("Omit events after this time."), ExportTr::tr("time"));
    const QCommandLineOption outOption({QStringLiteral("o"), QStringLiteral("out")}, ExportTr::tr("The file to write; - is standard output (the default)."), ExportTr::tr("file"),
                                       QStringLiteral("-"));
    parser.addOptions({formatOption, fromOption, toOption, outOption});
    if (!parser.parse(arguments))
        return wrong(parser.errorText());
    showHelpIfAsked(parser, QStringLiteral("trace"));
    const QStringList words = parser.positionalArguments();
    if (words.size() != 2)
        return wrong(ExportTr::tr("expected “trace export --format NAME FILE -o OUT”"));
    const raft::trace::ExportFormat* format = raft::exportFormat(parser.value(formatOption).toStdString());
    if (!format)
        return wrong(ExportTr::tr("--format: expected one of %1").arg(formatNames()));
    const auto range = rangeOf(parser.value(fromOption), parser.value(toOption));
    if (!range)
        return wrong(QString::fromStdString(range.error().message));
    const std::string out = parser.value(outOption).toStdString();
    CommandFiles files;
    files.addInput(words[1].toStdString());
    files.addOutput(out);
    if (const int code = files.check(); code != 0)
        return code;
    const auto source = sourceOf(words[1]);
    if (!source)
        return failed(source.error());

    const auto output = raft::files::OutputFile::create(out);
    if (!output)
        return failed(output.error());
    std::ostream& stream = (*output)->stream();
    const auto exporter = format->make();
    std::vector<std::string> rulesOff;
    const auto remark = raft::trace::exportRun(**source, *exporter, *range, stream, &rulesOff);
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

int runImport(const QStringList& arguments)
{
    QStringList names;
    for (const raft::trace::ImportFormat& format : raft::trace::importFormats())
        names << text(format.name);
    QCommandLineParser parser;
    parser.setApplicationDescription(ExportTr::tr("Converts another program's log to a recording. Formats: %1.\n"
                                            "docs/exports.md lists the lines that are recognized.")
                                         .arg(names.join(QStringLiteral(", "))));
    addHelpOption(parser);
    parser.addPositionalArgument(QStringLiteral("import"), QString(), QStringLiteral("import"));
    parser.addPositionalArgument(QStringLiteral("file"), ExportTr::tr("The log; - is standard input."), QStringLiteral("FILE"));
    const QCommandLineOption formatOption(QStringLiteral("format"), ExportTr::tr("The format."), ExportTr::tr("name"));
    const QCommandLineOption outOption({QStringLiteral("o"), QStringLiteral("out")}, ExportTr::tr("The .raftlog or .raftlog.gz file to write; - is standard output."), ExportTr::tr("file"));
    parser.addOptions({formatOption, outOption});
    if (!parser.parse(arguments))
        return wrong(parser.errorText());
    showHelpIfAsked(parser, QStringLiteral("trace"));
    const QStringList words = parser.positionalArguments();
    const QString out = parser.value(outOption);
    if (words.size() != 2 || out.isEmpty())
        return wrong(ExportTr::tr("expected “trace import --format NAME FILE -o OUT.raftlog”"));
    for (const raft::trace::ImportFormat& format : raft::trace::importFormats()) {
        if (text(format.name) != parser.value(formatOption))
            continue;
        CommandFiles files;
        files.addInput(words[1].toStdString());
        files.addOutput(out.toStdString());
        if (const int code = files.check(); code != 0)
            return code;
        const auto imported = format.run(words[1].toStdString(), out.toStdString());
        if (!imported)
            return failed(imported.error());
        if (imported->shortened > 0) {
            Terminal::problem(ExportTr::tr("lines shortened to the limit of %1: %2")
                                  .arg(text(raft::files::sizeText(raft::files::limit::logLineKeptBytes))).arg(imported->shortened));
        }
        if (imported->skipped > 0)
            Terminal::problem(ExportTr::tr("lines skipped because they do not match the format: %1").arg(imported->skipped));
        return 0;
    }
    return wrong(ExportTr::tr("--format: expected one of %1").arg(names.join(QStringLiteral(", "))));
}

} // namespace cli
