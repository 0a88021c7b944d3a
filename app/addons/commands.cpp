// SPDX-License-Identifier: MIT
// All that the add-ons bring to the command line.
#include "app/addons/export/cli/exportas.h"
#include "app/addons/export/formats.h"
#include "app/addons/gradebook/cli/gradecommand.h"
#include "app/addons/import/cli/importcommand.h"
#include "app/addons/outside/cli/examcommand.h"
#include "app/addons/outside/cli/outsidecommand.h"
#include "app/addons/outside/diagnosis/failure.h"
#include "app/addons/outside/options/outsideoptions.h"
#include "app/cli/extensions.h"
#include "app/cli/tr.h"
#include "app/support/windowusage.h"

namespace cli {

namespace {

void extendCommandLine()
{
    ui::why::diagnoser() = addon::diagnosis::diagnoserOfPrograms();
    app::windowUsageExtension() = app::addOutsideUsage; // for the window's man page

    QStringList formats;
    for (const raft::trace::ExportFormat& format : raft::exportFormats())
        formats << QString::fromUtf8(format.name);
    extensions() = {.commands = {{u"trace import", traceImportUsage, runImport},
                                 {u"exam", examUsage, runExam},
                                 {u"tap", tapUsage, runTap},
                                 {u"exec", execUsage, runExec},
                                 {u"etcd", etcdUsage, runEtcd},
                                 {u"grade", gradeUsage, runGrade}},
                    .exportFormats = formats,
                    .exportExamples =
                        {QStringLiteral("raftarium-cli trace export --format mermaid --to 300ms run.raftlog"),
                         QStringLiteral("raftarium-cli trace export --format dslogs run.raftlog -o lab.log")},
                    .exportAs = exportForAnotherTool,
                    .adviceForOtherFiles =
                        Tr::tr("Convert the log of another program with raftarium-cli trace import first.")};
}

} // namespace

Q_COREAPP_STARTUP_FUNCTION(extendCommandLine)

} // namespace cli
