// SPDX-License-Identifier: MIT
#include "app/addons/export/cli/exportas.h"

#include "app/addons/export/formats.h"
#include "app/cli/banner.h"
#include "app/cli/terminal.h"
#include "app/support/progress.h"
#include "raftcore/files/output.h"
#include "raftcore/scenario/saved/savedrun.h"

#include <QCoreApplication>

namespace cli {

namespace {

// An export reads its run twice, a pipe can be read once only: what comes from there is kept.
raft::Result<std::unique_ptr<raft::trace::EventSource>> eventSourceOf(const QString& file)
{
    const std::string path = file.toStdString();
    if (const auto location = raft::platform::Location::ofInput(path);
        location.isRegularFile() && location.descriptor < 0 && !raft::scenario::isSavedRun(file))
        return std::unique_ptr<raft::trace::EventSource>(new raft::trace::FileSource(path));
    auto loaded = raft::scenario::loadRun(file);
    if (!loaded)
        return loaded.error();
    if (!loaded->remark.empty())
        Terminal::problem(QString::fromStdString(loaded->remark));
    return std::unique_ptr<raft::trace::EventSource>(new raft::trace::StoreSource(loaded->store));
}

class CountedSource : public raft::trace::EventSource {
public:
    explicit CountedSource(const EventSource& source) : m_source(source) { }

    raft::Result<std::string> read(const OnHeader& onHeader, const OnEvent& onEvent) const override
    {
        app::Progress progress(QCoreApplication::translate("cli::exports", "Exporting"));
        return m_source.read(onHeader, [&](const raft::trace::Event& event) {
            progress.set(event.n, 0);
            return onEvent(event);
        });
    }

private:
    const EventSource& m_source;
};

} // namespace

int exportForAnotherTool(const ExportJob& job)
{
    const auto fail = [](const raft::Error& error) {
        Terminal::problem(QString::fromStdString(error.message));
        return 3;
    };
    const auto source = eventSourceOf(job.recording);
    if (!source)
        return fail(source.error());
    const auto output = raft::files::OutputFile::create(job.out);
    if (!output)
        return fail(output.error());
    std::ostream& stream = (*output)->stream();
    const auto exporter = raft::exportFormat(job.format.toStdString())->make();
    const raft::trace::ExportRange range{job.from, job.to.value_or(raft::Time::max())};
    std::vector<std::string> rulesOff;
    const auto remark = raft::trace::exportRun(CountedSource(**source), *exporter, range, stream, &rulesOff);
    if (!remark && stream)
        return fail(remark.error());
    if (const auto finished = (*output)->commit(); !finished)
        return fail(finished.error()); // It names the file, and what is wrong with it.
    for (const QString& line : QString::fromStdString(*remark).split(u'\n', Qt::SkipEmptyParts))
        Terminal::problem(line);
    for (const QString& line : rulesWereOffBanner(rulesOff)) // Not every format has a place for it.
        Terminal::problem(line);
    return 0;
}

} // namespace cli
