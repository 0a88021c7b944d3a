// SPDX-License-Identifier: MIT
#include "app/window/document/document.h"

#include "ui/session/stepper.h"
#include "ui/theme/plaintext.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QMainWindow>
#include <QMessageBox>
#include <QPushButton>

#include <algorithm>

namespace app {

Document::Document(const WindowContext* context, ui::Session& session, QWidget* window)
    : m_context(*context)
    , m_keeper(session)
    , m_preparing(window)
    , m_saving(window)
{
    connect(&m_keeper, &ClusterKeeper::edited, this, &Document::noteEdit);
    connect(&m_saving, &BackgroundWork::cancelled, this, [this] {
        m_afterSaving = {};
        setFile(m_path);
        m_context.warn(tr("The run was not saved."));
    });
}

// ------------------------------------------------------------ unsaved work

void Document::noteEdit()
{
    ++m_edits;
    m_activity->followEdit();
    refresh();
    Q_EMIT edited();
}

bool Document::hasUnsavedWork() const
{
    const auto isKept = [this](const ui::branches::Branch& branch) {
        return m_activity->keepsCommandsOf(branch.id)
            && m_context.session.bookmarks().listOf(branch.trace).empty();
    };
    return m_edits != m_savedEdits
        && (!m_path.isEmpty() || m_activity->isModified()
            || !std::ranges::all_of(m_keeper.branches().all(), isKept));
}

void Document::refresh()
{
    const bool isUnsaved = hasUnsavedWork();
    if (!isUnsaved) // What the activity has kept stays safe when it ends.
        m_savedEdits = m_edits;
    showTitle(m_kindOfRun);
    if (m_recovery)
        isUnsaved ? m_recovery->update() : m_recovery->remove();
}

void Document::showTitle(const QString& kindOfRun)
{
    m_kindOfRun = kindOfRun;
    const bool isModified = hasUnsavedWork();
    QString name = m_activity->ownFileName();
    if (name.isEmpty())
        name = m_path.isEmpty() && isModified ? tr("Unsaved run") : QFileInfo(m_path).fileName();
    m_context.window.setWindowTitle(
        name.isEmpty() ? kindOfRun : QStringLiteral("%1[*] – %2").arg(ui::plainWindowTitle(name), kindOfRun));
    m_context.window.setWindowModified(isModified);
}

int Document::askToSave(bool endsRun)
{
    const QString name = m_activity->isModified() ? m_activity->ownFileName() : QFileInfo(m_path).fileName();
    QMessageBox box(QMessageBox::Warning, tr("Unsaved work"),
                    name.isEmpty() ? tr("Save this run?") : tr("Save the changes to “%1”?").arg(name),
                    QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel, &m_context.window);
    box.setTextFormat(Qt::PlainText);
    if (endsRun) {
        box.setInformativeText(
            m_activity->isModified()
                ? tr("Otherwise, your unsaved texts, commands, branches and bookmarks will be lost.")
                : tr("Otherwise, your unsaved commands, branches and bookmarks will be lost."));
    }
    box.button(QMessageBox::Discard)->setText(tr("Discard")); // Some desktops say "Close without saving".
    box.setDefaultButton(QMessageBox::Save);
    return box.exec();
}

bool Document::offerToSave(const std::function<bool()>& then)
{
    ui::endStep(m_context.session);
    // The user may change the run while it is written, so the question comes again afterward if needed.
    const auto again = [this, then] { return offerToSave(then); };
    if (isSaving()) {
        m_afterSaving = again;
        return true;
    }
    const int answer = hasUnsavedWork() ? askToSave(true) : QMessageBox::Discard;
    if (answer == QMessageBox::Save)
        return m_activity->isModified() ? m_activity->saveOwnFile() && again() : saveRun(again);
    return answer == QMessageBox::Discard && then();
}

bool Document::mayEndActivity()
{
    const int answer = m_activity->isModified() ? askToSave(false) : QMessageBox::Discard;
    return answer == QMessageBox::Discard || (answer == QMessageBox::Save && m_activity->saveOwnFile());
}

bool Document::abandon(const Then& then)
{
    giveUpReplacing();
    return offerToSave([this, then] {
        m_savedEdits = m_edits;
        refresh();
        then();
        return true;
    });
}

// ------------------------------------------------------------ another run or activity

bool Document::replace(Deed deed, const QString& label, const Prepare& prepare, const Then& ifFailed)
{
    using Prepared = raft::Result<Opening>;
    giveUpReplacing();
    return keepWork([=, this] {
        Q_EMIT replacing();
        const auto finish = [this, deed, ifFailed,
                             agreedEdits = m_edits](const std::shared_ptr<Prepared>& prepared) {
            if (!*prepared) {
                complain(&m_context.window, deed, prepared->error());
                if (ifFailed)
                    ifFailed();
                return false;
            }
            const auto show = [this, prepared] {
                install(std::move(**prepared));
                return true;
            };
            // The user's answer does not cover what they have done since.
            return m_edits == agreedEdits && !isSaving() ? show() : keepWork(show);
        };
        if (label.isEmpty())
            return finish(std::make_shared<Prepared>(prepare({})));
        m_preparing.begin(tr("Open"), label, [prepare, finish](const Progress& progress) {
            return std::bind_front(finish, std::make_shared<Prepared>(prepare(progress)));
        });
        return true;
    });
}

bool Document::replace(Opening opening)
{
    return replace(Deed::OpenFiles, {},
                   [ready = std::make_shared<Opening>(std::move(opening))](const Progress&) {
                       return raft::Result<Opening>(std::move(*ready));
                   });
}

void Document::install(Opening opening)
{
    Q_ASSERT(!isSaving()); // The end of that save would be taken for one of the next run.
    close();
    m_isNewCluster = opening.isNewCluster;
    m_context.say({});
    setNames(opening.names);
    m_keeper.open(std::move(opening.run));
    Activity* activity = opening.begin ? opening.begin() : nullptr;
    m_savedEdits = m_edits;
    setActivity(activity);
    if (opening.then)
        opening.then();
}

void Document::close()
{
    giveUpReplacing();
    Q_EMIT replacing();
    std::exchange(m_activity, &m_freeRun)->end();
    m_keeper.close();
    setNames({});
    m_savedEdits = m_edits;
    setFile({});
}

void Document::setNames(const ui::text::NodeNames& names)
{
    if (names == ui::text::names())
        return;
    ui::text::setNames(names);
    QCoreApplication::postEvent(QCoreApplication::instance(), new QEvent(QEvent::LanguageChange));
}

void Document::setActivity(Activity* activity)
{
    if (Activity* next = activity != nullptr ? activity : &m_freeRun; next != m_activity) {
        std::exchange(m_activity, next)->end();
        // Saving a lesson must not change the saved run that it was made from.
        if (!next->ownFileName().isEmpty())
            setFile({});
    }
    refresh();
    Q_EMIT changed();
}

} // namespace app
