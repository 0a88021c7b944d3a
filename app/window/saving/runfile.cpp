// SPDX-License-Identifier: MIT
#include "app/window/saving/runfile.h"

#include "app/window/complaint.h"
#include "app/window/runs/clusterkeeper.h"
#include "app/window/runs/comparison.h"
#include "app/window/savepath.h"
#include "app/window/saving/recentfiles.h"
#include "app/window/saving/resumedrun.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "ui/session/session.h"
#include "ui/theme/plaintext.h"

#include <QFileInfo>
#include <QMainWindow>
#include <QMessageBox>
#include <QPushButton>
#include <QStandardPaths>

namespace app {

RunFile::RunFile(const WindowContext& context, Comparison& comparison, const LessonController& lessons)
    : m_context(context)
    , m_comparison(comparison)
    , m_saving(&context.window)
{
    context.keeper.ignoreEditsWhile([this, &lessons] { return m_path.isEmpty() && lessons.keepsWork(); });
    connect(&context.keeper, &ClusterKeeper::editsChanged, this, &RunFile::followEdits);
    connect(&context.keeper, &ClusterKeeper::closed, this, [this] { setFile({}); });
    connect(&m_saving, &BackgroundWork::cancelled, this, [this] {
        m_afterSaving = {};
        setFile(m_path);
        m_context.warn(tr("The run was not saved."));
    });
}

RunFile::~RunFile()
{
    m_context.keeper.ignoreEditsWhile({});
}

void RunFile::showTitle(const QString& kindOfRun)
{
    m_kindOfRun = kindOfRun;
    const bool isModified = m_context.keeper.wouldLoseSomething();
    const QString name = m_path.isEmpty() ? tr("Unsaved run") : QFileInfo(m_path).fileName();
    m_context.window.setWindowTitle(
        m_path.isEmpty() && !isModified
            ? kindOfRun
            : QStringLiteral("%1[*] – %2").arg(ui::plainWindowTitle(name), kindOfRun));
    m_context.window.setWindowModified(isModified);
}

void RunFile::setFile(const QString& path)
{
    m_path = path.isEmpty() ? path : QFileInfo(path).absoluteFilePath();
    m_fileTime = QFileInfo(m_path).lastModified();
    m_file = path.isEmpty() ? raft::files::Reservation()
                            : raft::files::Reservation::forInput(m_path.toStdString());
    showTitle(m_kindOfRun);
}

void RunFile::followEdits()
{
    showTitle(m_kindOfRun);
    if (m_recovery)
        m_context.keeper.wouldLoseSomething() ? m_recovery->update() : m_recovery->remove();
}

// ------------------------------------------------------------ saving

SavedRun RunFile::snapshot() const
{
    const ui::Session& session = m_context.session;
    SavedRun run = m_context.keeper.snapshot(m_comparison.other());
    run.isFollowing = session.isFollowing();
    run.playhead = session.playhead();
    run.event = session.state().t == session.playhead() ? session.state().n : 0;
    run.rate = session.rate();
    return run;
}

bool RunFile::save(Then then)
{
    if (isSaving()) {
        m_afterSaving = [this, then] { save(then); };
        return true;
    }
    if (m_path.isEmpty())
        return saveAs(std::move(then));
    if (const QFileInfo file(m_path); file.exists() && file.lastModified() != m_fileTime) {
        QMessageBox box(QMessageBox::Warning, tr("Save run"),
                        tr("“%1” was changed outside this window. Replace it?").arg(file.fileName()),
                        QMessageBox::Yes | QMessageBox::No, &m_context.window);
        box.setTextFormat(Qt::PlainText);
        box.setDefaultButton(QMessageBox::No);
        if (box.exec() != QMessageBox::Yes)
            return saveAs(std::move(then));
    }
    write(m_path, std::move(then));
    return true;
}

bool RunFile::saveAs(Then then)
{
    if (isSaving()) {
        m_afterSaving = [this, then] { saveAs(then); };
        return true;
    }
    const QString path = askSavePath(&m_context.window, tr("Save run"),
                                     m_path.isEmpty() ? QStringLiteral("run.raftrun") : m_path,
                                     tr("Saved runs (*.raftrun)"), {QStringLiteral(".raftrun")});
    if (!path.isEmpty())
        write(path, std::move(then));
    return !path.isEmpty();
}

void RunFile::write(const QString& path, Then then)
{
    m_file = {};
    const auto finish = [this, path, next = std::move(then),
                         edits = m_context.keeper.edits()](const raft::Result<raft::Ok>& written) {
        const Then afterSaving = std::exchange(m_afterSaving, {});
        if (!written) {
            if (!m_path.isEmpty())
                m_file = raft::files::Reservation::forInput(m_path.toStdString());
            return complain(&m_context.window, Deed::SaveRun, written.error());
        }
        if (m_context.keeper.markSaved(edits))
            setFile(path);
        recentfiles::add(path);
        m_context.say(tr("Saved the run to %1.").arg(path));
        if (const Then& last = afterSaving ? afterSaving : next)
            last();
    };
    m_saving.begin(tr("Save run"), tr("Writing %1…").arg(QFileInfo(path).fileName()),
                   [path, finish, run = snapshot()](const BackgroundWork::Progress& progress) {
                       return std::bind_front(finish, writeSavedRun(path, run, Events::All, progress));
                   });
}

bool RunFile::leave(const Then& then, bool isAgreed)
{
    // The user may change the run while it is written, so the question comes again afterward if needed.
    const auto again = [this, then, isAgreed] { leave(then, isAgreed); };
    if (isSaving()) {
        m_afterSaving = again;
        return true;
    }
    if (!isAgreed && m_context.keeper.wouldLoseSomething()) {
        QMessageBox box(QMessageBox::Warning, tr("Unsaved run"),
                        m_path.isEmpty() ? tr("Save this run?")
                                         : tr("Save the changes to “%1”?").arg(QFileInfo(m_path).fileName()),
                        QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel, &m_context.window);
        box.setTextFormat(Qt::PlainText);
        box.setInformativeText(tr("Otherwise, your unsaved commands, branches and bookmarks will be lost."));
        box.button(QMessageBox::Discard)->setText(tr("Discard")); // Some desktops say "Close without saving".
        box.setDefaultButton(QMessageBox::Save);
        const int answer = box.exec();
        if (answer != QMessageBox::Discard)
            return answer == QMessageBox::Save && save(again);
    }
    then();
    return true;
}

// ------------------------------------------------------------ opening

void RunFile::open(const QString& path)
{
    read(path, nullptr);
}

void RunFile::read(const QString& path, const Claim& copy)
{
    m_context.giveUpWork();
    const bool isAgreed = m_context.keeper.wouldLoseSomething(); // The user has been asked already.
    const auto work = [this, path, copy, isAgreed](const BackgroundWork::Progress& progress) {
        return [this, path, copy, isAgreed,
                run = std::make_shared<raft::Result<ResumedRun>>(resumeRun(path, progress))] {
            if (!*run)
                return complain(&m_context.window, Deed::OpenRun, run->error());
            leave([this, path, copy, run] { show(std::move(**run), path, copy); }, isAgreed);
        };
    };
    m_context.preparing.begin(tr("Open"), tr("Replaying the run…"), work);
}

void RunFile::show(ResumedRun run, const QString& path, const Claim& copy)
{
    const SavedRun saved = run.saved;
    const QString problem = run.problem;
    ui::Session& session = m_context.session;
    const ui::branches::BranchId compared = m_context.keeper.show(std::move(run));
    if (!session.hasCluster())
        session.setRate(std::clamp(saved.rate, 0.001, raft::cluster::LabCluster::fastest));
    if (!saved.isFollowing || !session.hasCluster())
        saved.event != 0 ? session.seekEvent(saved.event) : session.seek(saved.playhead);
    m_comparison.compareWith(compared);

    // Ctrl+S must not replace a file that has more than the window could take from it, or that was saved after the crash.
    const QString file = copy ? saved.file : path;
    const bool isNewer = copy && QFileInfo(file).lastModified() > QFileInfo(path).lastModified();
    setFile(problem.isEmpty() && !isNewer ? file : QString());
    if (copy && m_recovery) {
        m_recovery->adopt(copy);
        m_context.keeper.noteEdit();
    }
    if (!problem.isEmpty())
        m_context.warn(problem);
    else if (!session.isLab())
        m_context.say({});
    else if (saved.branches.at(saved.shown - 1).trace->header().mode == raft::trace::Mode::Live)
        m_context.say(tr("This run was live, and continues in the Lab. Press Space to go on."));
    else
        m_context.say(tr("The run is paused where you left it. Press Space to go on."));
}

// ------------------------------------------------------------ after a crash

void RunFile::startRecovery()
{
    const auto copied = [this] {
        SavedRun run = snapshot();
        run.file = m_path;
        return run;
    };
    const auto failed = [this](const raft::Error& error) {
        m_context.warn(tr("A crash would lose this run, because its recovery copy cannot be written: %1")
                           .arg(QString::fromStdString(error.message)));
    };
    m_recovery = std::make_unique<RecoveryCopy>(
        QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation) + QStringLiteral("/unsaved"),
        copied, failed);
    // A window that the user closed has no run left. So here, a signal or a logout is ending the program.
    connect(QCoreApplication::instance(), &QCoreApplication::aboutToQuit, this, [this] {
        if (const auto recovery = std::move(m_recovery); recovery && m_context.keeper.wouldLoseSomething())
            recovery->leaveBehind();
    });
    if (const Claim copy = m_recovery->claimLeftCopy())
        offer(copy);
}

// It does not block, so that what the command line asked for goes on behind it.
void RunFile::offer(const Claim& copy)
{
    auto* box = new QMessageBox(QMessageBox::Question, tr("Unsaved run"),
                                tr("Raftarium ended before your last run was saved. Reopen it?"),
                                QMessageBox::NoButton, &m_context.window);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setInformativeText(
        tr("It is from %1.", "a date and time")
            .arg(QLocale().toString(QFileInfo(copy->path).lastModified(), QLocale::ShortFormat)));
    QPushButton* reopen = box->addButton(tr("Reopen"), QMessageBox::AcceptRole);
    QPushButton* discard = box->addButton(tr("Discard"), QMessageBox::DestructiveRole);
    box->setEscapeButton(box->addButton(tr("Later"), QMessageBox::RejectRole));
    box->setDefaultButton(reopen);
    connect(reopen, &QPushButton::clicked, this,
            [this, copy] { leave([this, copy] { read(copy->path, copy); }, false); });
    connect(discard, &QPushButton::clicked, this, [copy] { QFile::remove(copy->path); });
    box->open();
}

} // namespace app

#include "moc_runfile.cpp" // NOLINT(bugprone-suspicious-include)
