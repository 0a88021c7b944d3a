// SPDX-License-Identifier: MIT
// Saving, opening and recovering the document.
#include "app/window/document/document.h"

#include "app/window/common/filedialogs.h"
#include "app/window/document/comparison.h"
#include "app/window/document/recentfiles.h"
#include "app/window/document/resumedrun.h"
#include "raftcore/files/output.h"
#include "ui/session/stepper.h"

#include <QFileInfo>
#include <QJsonDocument>
#include <QMainWindow>
#include <QMessageBox>
#include <QPushButton>
#include <QStandardPaths>

namespace app {

void Document::setFile(const QString& path)
{
    m_path = path.isEmpty() ? path : QFileInfo(path).absoluteFilePath();
    m_fileTime = QFileInfo(m_path).lastModified();
    m_file = path.isEmpty() ? raft::files::Reservation()
                            : raft::files::Reservation::forInput(m_path.toStdString());
    refresh();
}

// ------------------------------------------------------------ saving

SavedRun Document::snapshot() const
{
    const ui::Session& session = m_context.session;
    SavedRun run = m_keeper.snapshot(m_context.comparison.other());
    run.isFollowing = session.isFollowing();
    run.playhead = session.playhead();
    run.event = session.state().t == session.playhead() ? session.state().n : 0;
    run.rate = session.rate();
    run.stage = m_stage.name();
    run.names = ui::text::names();
    m_activity->leaveOutTemporary(run);
    if (const QJsonObject state = m_activity->state(); !state.isEmpty())
        run.activity = QJsonDocument(state).toJson(QJsonDocument::Compact);
    return run;
}

void Document::save()
{
    ui::endStep(m_context.session);
    const bool hasOwnFile = !m_activity->ownFileName().isEmpty();
    if (hasOwnFile && !m_activity->saveOwnFile())
        return;
    if (!hasOwnFile || !m_path.isEmpty())
        saveRun();
    else if (hasUnsavedWork())
        m_context.say(tr("Saved %1. To keep the other branches and the bookmarks too, choose File › Save as…")
                          .arg(m_activity->ownFileName()));
}

bool Document::saveRun(Then then)
{
    if (isSaving()) {
        m_afterSaving = [this, then] { saveRun(then); };
        return true;
    }
    if (m_path.isEmpty())
        return saveRunAs(std::move(then));
    if (const QFileInfo file(m_path); file.exists() && file.lastModified() != m_fileTime) {
        QMessageBox box(QMessageBox::Warning, tr("Save run"),
                        tr("“%1” was changed outside this window. Replace it?").arg(file.fileName()),
                        QMessageBox::Yes | QMessageBox::No, &m_context.window);
        box.setTextFormat(Qt::PlainText);
        box.setDefaultButton(QMessageBox::No);
        if (box.exec() != QMessageBox::Yes)
            return saveRunAs(std::move(then));
    }
    write(m_path, std::move(then));
    return true;
}

bool Document::saveRunAs(Then then)
{
    if (isSaving()) {
        m_afterSaving = [this, then] { saveRunAs(then); };
        return true;
    }
    const QString path = askSavePath(&m_context.window, tr("Save run"),
                                     m_path.isEmpty() ? QStringLiteral("run.raftrun") : m_path,
                                     tr("Saved runs (*.raftrun)"), {QStringLiteral(".raftrun")});
    if (!path.isEmpty())
        write(path, std::move(then));
    return !path.isEmpty();
}

void Document::write(const QString& path, Then then)
{
    m_file = {};
    const auto finish = [this, path, next = std::move(then),
                         edits = m_edits](const raft::Result<raft::Ok>& written) {
        const Then afterSaving = std::exchange(m_afterSaving, {});
        if (!written) {
            m_isPresenting = m_hasSavedUnasked = false; // A full disk must not trap the user in this run.
            if (!m_path.isEmpty())
                m_file = raft::files::Reservation::forInput(m_path.toStdString());
            return complain(&m_context.window, Deed::SaveRun, written.error());
        }
        m_savedEdits = edits;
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

// ------------------------------------------------------------ while presenting

namespace {

QString presentedRunsFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation)
        + QStringLiteral("/presented");
}

} // namespace

bool Document::keepWork(const std::function<bool()>& then)
{
    ui::endStep(m_context.session);
    const auto again = [this, then] { return keepWork(then); };
    if (isSaving()) {
        m_afterSaving = again;
        return true;
    }
    // Without a folder, a question is still better than lost work.
    if (!m_isPresenting || !hasUnsavedWork() || !raft::files::makeFolder(presentedRunsFolder().toStdString()))
        return offerToSave(then);
    const QString time = QDateTime::currentDateTime().toString(QStringLiteral("yyyy-MM-dd-HHmmss"));
    QString path = QStringLiteral("%1/%2.raftrun").arg(presentedRunsFolder(), time);
    for (int number = 2; QFileInfo::exists(path); ++number)
        path = QStringLiteral("%1/%2-%3.raftrun").arg(presentedRunsFolder(), time, QString::number(number));
    m_hasSavedUnasked = true;
    write(path, again);
    return true;
}

void Document::setPresenting(bool isPresenting)
{
    m_isPresenting = isPresenting;
    if (!isPresenting && std::exchange(m_hasSavedUnasked, false))
        m_context.say(tr("The runs that you changed were saved. File › Open recent lists them."));
}

// ------------------------------------------------------------ opening

void Document::read(const QString& path, const Claim& copy)
{
    replace(Deed::OpenRun, tr("Replaying the run…"),
            [this, path, copy](const Progress& progress) -> raft::Result<Opening> {
                auto run = resumeRun(path, progress);
                if (!run)
                    return run.error();
                const QJsonObject state = QJsonDocument::fromJson(run->saved.activity).object();
                const auto kind = m_kinds.find(state.value(u"kind").toString());
                Activity* activity = kind != m_kinds.end() ? kind->second : &m_freeRun;
                const auto resume = kind != m_kinds.end() || state.isEmpty()
                    ? activity->prepareToResume(state, *run, progress)
                    : raft::Error{tr("this release does not know its kind").toStdString()};
                QStringList problems{run->saved.remark, run->problem};
                if (!resume)
                    problems << tr("The run opens without its lesson: %1")
                                    .arg(QString::fromStdString(resume.error().message));
                const SavedRun saved = run->saved;
                const auto begin = [this, saved, resume, activity]() -> Activity* {
                    restoreView(saved);
                    if (resume)
                        (*resume)();
                    return resume ? activity : nullptr;
                };
                const auto then = [=, this] {
                    m_stage.choose(saved.stage); // after its lesson has had its say
                    adoptFile(saved, problems.join(u' ').trimmed(), path, copy);
                };
                return Opening{.run = {std::move(*run)}, .begin = begin, .then = then, .names = saved.names};
            });
}

void Document::restoreView(const SavedRun& saved)
{
    ui::Session& session = m_context.session;
    if (!session.hasCluster())
        session.setRate(std::clamp(saved.rate, 0.001, raft::cluster::LabCluster::fastest));
    if (!saved.isFollowing || !session.hasCluster())
        saved.event != 0 ? session.seekEvent(saved.event) : session.seek(saved.playhead);
    if (saved.compared != 0)
        m_context.comparison.compareWith(m_keeper.branches().all().at(saved.compared - 1).id);
}

void Document::adoptFile(const SavedRun& saved, const QString& problem, const QString& path,
                         const Claim& copy)
{
    // Ctrl+S must not replace a file that has more than the window could take from it, or that was saved after the crash.
    const QString file = copy ? saved.file : path;
    const bool isNewer = copy && QFileInfo(file).lastModified() > QFileInfo(path).lastModified();
    setFile(problem.isEmpty() && !isNewer ? file : QString());
    if (copy && m_recovery) {
        m_recovery->adopt(copy);
        noteEdit();
    }
    if (!problem.isEmpty())
        m_context.warn(problem);
    else if (!m_context.session.isLab())
        m_context.say({});
    else if (saved.branches.at(saved.shown - 1).trace->header().mode == raft::trace::Mode::Live)
        m_context.say(tr("This run was live, and continues in the Lab. Press Space to go on."));
    else
        m_context.say(tr("The run is paused where you left it. Press Space to go on."));
}

// ------------------------------------------------------------ after a crash

void Document::startRecovery()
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
        if (const auto recovery = std::move(m_recovery); recovery && hasUnsavedWork())
            recovery->leaveBehind();
    });
    if (const Claim copy = m_recovery->claimLeftCopy())
        offer(copy);
}

// It does not block, so that what the command line asked for goes on behind it.
void Document::offer(const Claim& copy)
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
    connect(reopen, &QPushButton::clicked, this, [this, copy] { read(copy->path, copy); });
    connect(discard, &QPushButton::clicked, this, [copy] { QFile::remove(copy->path); });
    box->open();
}

} // namespace app
