// SPDX-License-Identifier: MIT
#include "app/cli/mergecommand.h"

#include "app/cli/commandfiles.h"
#include "app/cli/terminal.h"
#include "app/cli/tr.h"
#include "app/support/commandline.h"
#include "app/support/console.h"
#include "raftcore/trace/merge.h"

namespace cli {

using app::Usage;

Usage traceMergeUsage()
{
    const app::Option output{QStringLiteral("output|out|o"), QStringLiteral("FILE"),
                             Tr::tr("The recording to write; “-” is standard output.")};
    return {
        QStringLiteral("raftarium-cli trace merge"),
        QStringLiteral("FILE..."),
        Tr::tr("Join the recordings of embedded nodes into one run."),
        Tr::tr("Events are ordered by time and by the messages between the nodes. See "
               "docs/reference/embedding.md for "
               "how a node records."),
        {{Tr::tr("Options"), {output, forceOption()}}},
        {QStringLiteral("raftarium-cli trace merge members/*.raftlog --output all.raftlog"),
         QStringLiteral("raftarium-cli trace merge members/*.raftlog -o all.raftlog.gz"),
         QStringLiteral("raftarium-cli trace merge members/*.raftlog -o - | raftarium-cli trace check -")}};
}

int runTraceMerge(const QStringList& arguments)
{
    app::CommandLine line(traceMergeUsage());
    const auto read = line.read(arguments);
    const QString output = line.value(QStringLiteral("output"));
    if (!read || line.words().isEmpty() || output.isEmpty()) {
        Terminal::problem(
            read ? Tr::tr("expected the recordings and --output FILE; see raftarium-cli trace merge --help")
                 : QString::fromStdString(read.error().message));
        return 2;
    }
    CommandFiles files(isForced(line));
    files.recognizeInputs([](const ExistingFile& file) {
        return file.kind == FileKind::Recording && raft::trace::isMemberRecording(file.path);
    });
    std::vector<std::string> paths;
    for (const QString& path : line.words())
        files.addInput(paths.emplace_back(path.toStdString()));
    files.addOutput(output.toStdString());
    if (const int code = files.check(); code != 0)
        return code;
    if (app::console::hasStatusLine())
        app::console::showStatus(Tr::tr("Merging…"));
    const auto merged = raft::trace::mergeRecordings(paths, output.toStdString());
    app::console::showStatus({});
    if (!merged) {
        Terminal::problem(QString::fromStdString(merged.error().message));
        return 3;
    }
    print(Tr::tr("Written to %1").arg(app::console::oneLine(output)) + u'\n');
    return 0;
}

} // namespace cli
