// SPDX-License-Identifier: MIT
#include "app/window/common/complaint.h"

#include "ui/theme/keytext.h"

#include <QCoreApplication>
#include <QMessageBox>

namespace app {

namespace {

struct ComplaintTr {
    Q_DECLARE_TR_FUNCTIONS(app::complaints)
};

Complaint complaintAbout(Deed deed)
{
    const QString newCluster = ui::keyText(Qt::CTRL | Qt::Key_N);
    switch (deed) {
    case Deed::OpenRecording:
        return {ComplaintTr::tr("This recording cannot be opened."), {}, ComplaintTr::tr("Choose another file: recordings end in .raftlog or .raftlog.gz.")};
    case Deed::OpenFiles:
        return {ComplaintTr::tr("Nothing was opened."), {}, ComplaintTr::tr("Choose a recording, a log, a lesson, an exercise or a submission.")};
    case Deed::OpenScenario:
        return {ComplaintTr::tr("This scenario cannot be opened."), {}, ComplaintTr::tr("Correct the file or choose another scenario.")};
    case Deed::TranslateScenario:
        return {ComplaintTr::tr("This scenario is shown in English."), {}, ComplaintTr::tr("Correct its translation and open the scenario again.")};
    case Deed::StartCluster:
        return {ComplaintTr::tr("The cluster could not start."), {}, ComplaintTr::tr("Try again with different settings (%1).").arg(newCluster)};
    case Deed::StartLab:
        return {ComplaintTr::tr("The Lab could not start."), {}, ComplaintTr::tr("Try again with different settings (%1).").arg(newCluster)};
    case Deed::Fork:
        return {ComplaintTr::tr("The run cannot be forked here."), {}, ComplaintTr::tr("Move the playhead, or start a new run in the Lab (%1).").arg(newCluster)};
    case Deed::RunAgain:
        return {ComplaintTr::tr("This run cannot be repeated."), {}, ComplaintTr::tr("Start a new run in the Lab (%1), where the same seed always gives the same run.").arg(newCluster)};
    case Deed::Record:
        return {ComplaintTr::tr("The run could not be recorded."), {}, ComplaintTr::tr("Choose another file name or directory.")};
    case Deed::SaveCluster:
        return {ComplaintTr::tr("The cluster was not saved."), {}, ComplaintTr::tr("Choose a new directory.")};
    case Deed::SaveRun:
        return {ComplaintTr::tr("The run was not saved."), {}, ComplaintTr::tr("It is still open. Use File › Save as… to choose another place.")};
    case Deed::OpenRun:
        return {ComplaintTr::tr("This saved run cannot be opened."), {}, ComplaintTr::tr("Choose another file.")};
    case Deed::KeepAsScenario:
        return {ComplaintTr::tr("This run cannot be saved as a scenario."), {}, ComplaintTr::tr("Record it to a file instead: a recording keeps everything.")};
    }
    return {};
}

} // namespace

Complaint complaintOf(Deed deed, const raft::Error& error)
{
    Complaint complaint = complaintAbout(deed);
    complaint.why = ComplaintTr::tr("Reason: %1").arg(QString::fromStdString(error.message));
    return complaint;
}

void complain(QWidget* parent, Deed deed, const raft::Error& error)
{
    const Complaint complaint = complaintOf(deed, error);
    QMessageBox box(QMessageBox::Warning, QStringLiteral("Raftarium"), complaint.what, QMessageBox::Ok, parent);
    box.setTextFormat(Qt::PlainText); // the reason may quote a file
    box.setInformativeText(complaint.why + QStringLiteral("\n\n") + complaint.next);
    box.exec();
}

} // namespace app
