// SPDX-License-Identifier: MIT
#include "app/window/runs/fileopener.h"

#include "app/window/common/complaint.h"
#include "app/window/common/filedialogs.h"
#include "app/window/document/document.h"
#include "app/window/document/recentfiles.h"
#include "app/window/runs/branchcontroller.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "raftcore/files/linereader.h"
#include "raftcore/storage/clusterdirectory.h"
#include "raftcore/trace/merge.h"
#include "ui/session/session.h"

#include <QApplication>
#include <QDir>
#include <QDropEvent>
#include <QMainWindow>
#include <QMimeData>
#include <QTemporaryDir>

#include <algorithm>

namespace app {

namespace {

const QStringList recordingNames{QStringLiteral("*.raftlog"), QStringLiteral("*.raftlog.gz")};

bool looksLikeRecording(const QFileInfo& file)
{
    if (file.isDir())
        return false;
    // A pipe can be read only once.
    if (!file.isFile()
        || QDir::match(recordingNames + QStringList(QStringLiteral("*.raftrun")), file.fileName()))
        return true;
    using raft::files::LineReader;
    const auto reader = LineReader::open(file.filePath().toStdString());
    std::string_view line;
    constexpr int firstLines = 10; // Comments may precede the header.
    for (int i = 0; reader && i < firstLines && (*reader)->next(line) == LineReader::Next::Line; ++i) {
        if (line.contains("\"raftlog\":"))
            return true;
    }
    return false;
}

} // namespace

FileOpener::FileOpener(const WindowContext& context, LessonController& lessons, BranchController& branches)
    : m_context(context)
    , m_lessons(lessons)
    , m_branches(branches)
{
    context.window.setAcceptDrops(true);
    qApp->installEventFilter(this);
    // Finder sends each file of a selection in an event of its own.
    constexpr std::chrono::milliseconds betweenFiles{100};
    m_openSoon.setInterval(betweenFiles);
    connect(&m_openSoon, &QTimer::timeout, this, &FileOpener::openHandedOver);
}

bool FileOpener::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::FileOpen) {
        m_handedOver << static_cast<QFileOpenEvent*>(event)->file();
        m_openSoon.start();
        return true;
    }
    if (watched != &m_context.window || (event->type() != QEvent::DragEnter && event->type() != QEvent::Drop))
        return false;
    auto* drop = static_cast<QDropEvent*>(event);
    QStringList paths;
    for (const QUrl& url : drop->mimeData()->urls()) {
        if (url.isLocalFile())
            paths << url.toLocalFile();
    }
    if (paths.isEmpty())
        return false;
    drop->setDropAction(Qt::CopyAction); // After a move, the file manager would delete the files.
    drop->accept();
    if (event->type() == QEvent::Drop) // A dialog must not keep the file manager waiting.
        QTimer::singleShot(0, this, [this, paths] { open(paths); });
    return true;
}

void FileOpener::openHandedOver()
{
    // An open dialog may be about the run that would be replaced, so the timer tries again.
    if (QApplication::activeModalWidget() != nullptr)
        return;
    m_openSoon.stop();
    open(std::exchange(m_handedOver, {}));
}

void FileOpener::choose()
{
    QStringList filters = tr("All files (*);;Saved runs (*.raftrun);;Recordings (*.raftlog "
                             "*.raftlog.gz);;Lessons, exercises and submissions (*.json)")
                              .split(QStringLiteral(";;"));
    if (m_otherFilter != nullptr)
        filters << m_otherFilter();
    open(askOpenPaths(&m_context.window, tr("Open"), filters.join(u";;")));
}

void FileOpener::setOtherFiles(QString (*filter)(), std::function<void(const QStringList&)> opener)
{
    m_otherFilter = filter;
    m_openOthers = std::move(opener);
}

void FileOpener::refuse(const QString& reason)
{
    complain(&m_context.window, Deed::OpenFiles, raft::Error{reason.toStdString()});
}

void FileOpener::open(const QStringList& paths)
{
    QStringList recordings, lessons, others;
    for (const QString& given : paths) {
        const QString path = QDir::toNativeSeparators(given); // Messages show it.
        const QFileInfo file(path);
        if (!file.exists() && path != u"-") {
            recentfiles::remove(given);
            return refuse(tr("%1 does not exist.").arg(path));
        }
        if (raft::storage::ClusterDirectory::holdsCluster(path))
            return refuse(tr("%1 holds a saved cluster. To start it, enter it under “Store disks in” in New "
                             "cluster, or use --data.")
                              .arg(path));
        const QFileInfoList inside =
            file.isDir() ? QDir(path).entryInfoList(recordingNames, QDir::Files) : QFileInfoList();
        if (looksLikeRecording(file)) {
            recordings << path;
        } else if (LessonController::recognizes(path)) {
            lessons << path;
        } else if (inside.isEmpty()) {
            others << path;
        } else {
            for (const QFileInfo& each : inside)
                recordings << each.filePath();
        }
    }
    if (const QFileInfo only(paths.value(0)); paths.size() == 1 && (only.isFile() || only.isDir()))
        recentfiles::add(paths.front());
    if (recordings.isEmpty() + lessons.isEmpty() + others.isEmpty() < 2)
        refuse(tr("Recordings, logs and lessons cannot be opened together."));
    else if (!lessons.isEmpty())
        m_lessons.open(lessons);
    else if (!others.isEmpty())
        m_openOthers ? m_openOthers(others)
                     : refuse(tr("%1 is neither a recording nor a lesson.").arg(others.front()));
    else if (!recordings.isEmpty())
        openRecordings(recordings);
}

void FileOpener::openRecordings(const QStringList& paths)
{
    if (paths.size() == 1 && raft::scenario::isSavedRun(paths.front()))
        return m_context.document.open(paths.front());
    std::vector<std::string> members;
    for (const QString& path : paths) {
        if (QFileInfo(path).isFile() && raft::trace::isMemberRecording(path.toStdString()))
            members.push_back(path.toStdString());
    }
    if (members.empty() ? paths.size() > 2 : std::ssize(members) != paths.size())
        return refuse(tr("These recordings are not all from members of one cluster. Open one run, or two to "
                         "compare them."));
    const auto folder = members.empty() ? nullptr : std::make_shared<QTemporaryDir>();
    const QString path = folder ? folder->filePath(QStringLiteral("members.raftlog")) : paths.front();
    const QString name = QFileInfo(path).fileName();
    const auto shown = [this, folder, path, beside = folder ? QString() : paths.value(1)] {
        m_merged = folder;
        Q_EMIT recordingShown(QFileInfo(path).absolutePath());
        beside.isEmpty() ? Q_EMIT shownAlone() : m_branches.compareWithFile(beside);
    };
    const auto read = [members, path, name,
                       shown](const Document::Progress& progress) -> raft::Result<Opening> {
        if (!members.empty()) {
            if (const auto merged = raft::trace::mergeRecordings(members, path.toStdString()); !merged)
                return merged.error();
        }
        auto recording = loadRecording(path, progress);
        if (!recording)
            return recording.error();
        return Opening{.run = {std::move(*recording), name}, .then = shown};
    };
    m_context.document.replace(folder ? Deed::OpenFiles : Deed::OpenRecording,
                               folder ? tr("Merging the members' recordings…") : tr("Reading %1…").arg(name),
                               read);
}

} // namespace app
