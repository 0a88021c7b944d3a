// SPDX-License-Identifier: MIT
// The ways into the lesson editor, and publishing lessons as web pages.
#include "app/page/page.h"
#include "app/window/common/actionbuilder.h"
#include "app/window/common/complaint.h"
#include "app/window/common/filedialogs.h"
#include "app/window/scenarios/exerciseplayer.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "app/window/scenarios/lessoneditor.h"
#include "app/window/scenarios/lessonplayer.h"
#include "app/window/scenarios/scenariocatalog.h"
#include "app/window/scenarios/syllabus.h"
#include "raftcore/analysis/narration/commandtext.h"
#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/files/output.h"
#include "raftcore/scenario/keptrun.h"
#include "raftcore/scenario/retrace.h"
#include "ui/session/session.h"

#include <QMainWindow>
#include <QMessageBox>

#include <algorithm>
#include <set>

namespace app {

namespace {

struct OpenedDraft {
    OpenedDraft(const raft::scenario::Scenario& lesson, const BackgroundWork::Progress& progress)
        : lab(draft.open(lesson, progress))
    { }

    LessonDraft draft;
    raft::Result<std::unique_ptr<raft::cluster::Lab>> lab;
};

// A run that did not begin in a Lab: as a Lab repeats it, or else as a run in which its commands come to as much.
raft::Result<raft::scenario::KeptRun> keepRecorded(const raft::trace::TraceStore& run,
                                                   std::optional<raft::Time>& differsAt,
                                                   const BackgroundWork::Progress& progress)
{
    auto similar = raft::scenario::keepRun(run, [&run](raft::Time at, const raft::cluster::Command& command) {
        return ui::deedAt(at, raft::cluster::toJson(command), &run).toStdString();
    });
    if (!similar)
        return similar;
    const raft::scenario::Retraced retraced =
        raft::scenario::retrace(run, similar->scenario.cluster, progress);
    differsAt = retraced.differsAt;
    const raft::cluster::Lab& lab = *retraced.lab;
    return differsAt ? similar : raft::scenario::keepLab(lab.options(), lab.schedule(), *lab.trace());
}

// The box is not modal, so that the author can compare the two runs while it is open.
void reportDifference(QWidget& window, raft::Time at, const std::vector<std::string>& leftOut)
{
    QString words = LessonController::tr(
                        "The Lab could not repeat your run up to %1. The lesson gives your commands at their "
                        "times, but may have other leaders or entries. Preview it before you save it.")
                        .arg(QString(ui::text::clock(at)));
    if (!leftOut.empty())
        words += QLatin1String("\n\n") + LessonController::tr("The details list what the lesson leaves out.");
    auto* box = new QMessageBox(QMessageBox::Warning, LessonController::tr("New lesson"), words,
                                QMessageBox::Ok, &window);
    box->setDetailedText(ui::Text::join(ui::TextList(leftOut.begin(), leftOut.end()), "\n"));
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setModal(false);
    box->show();
}

IsByUser givenByHandIn(const LessonDraft::Schedule& schedule)
{
    std::set<std::uint64_t> events;
    for (const raft::cluster::Planned& planned : schedule) {
        if (planned.byHand && !planned.refused)
            events.insert(planned.events + 1);
    }
    return [events](std::uint64_t n) { return events.contains(n); };
}

} // namespace

void LessonController::declareAuthoringActions()
{
    const auto action = [this](const char* menu, const char* id, const char* icon) {
        return ActionBuilder(m_context.actions, QLatin1String(menu), id, icon);
    };
    const Forbidden needsLesson = [this] {
        return isOn() ? std::nullopt : std::optional(tr("No lesson is open."));
    };
    action("lessons", "lessons.new", "file-plus")
        .words(
            QT_TRANSLATE_NOOP("app::actions", "New lesson"),
            QT_TRANSLATE_NOOP("app::actions",
                              "Starts five nodes in the Lab and opens the editor for lessons and exercises."))
        .does([this] { editNew(); });
    action("lessons", "cluster.saveScenario", "book")
        .words(QT_TRANSLATE_NOOP("app::actions", "New lesson from this run"),
               QT_TRANSLATE_NOOP("app::actions",
                                 "Opens your commands in the lesson editor, where you can add captions and "
                                 "save them as a scenario."))
        .unless([this]() -> std::optional<QString> {
            if (m_editor->isOn())
                return tr("Close the lesson editor first.");
            if (!m_context.session.header().knows(raft::trace::Known::Inputs))
                return tr("Another program's run cannot become a lesson.");
            return m_context.session.isOpen()
                ? std::nullopt
                : std::optional(tr("There is no run yet. Start a cluster or open a recording."));
        })
        .does([this] { editRun(); });
    action("lessons", "lessons.edit", "typography")
        .words(QT_TRANSLATE_NOOP("app::actions", "Edit lesson"),
               QT_TRANSLATE_NOOP("app::actions", "Opens the current lesson or exercise in the editor."))
        .unless([this, needsLesson] {
            const bool isForStudents =
                m_exercise->isOn() && m_exercise->assignment().exercise().isForStudents;
            return isForStudents ? tr("This is the students' copy. Open the lecturer's copy to edit it.")
                                 : needsLesson();
        })
        .does([this] { edit(); });
    action("lessons", "lessons.saveAs", "device-floppy")
        .words(QT_TRANSLATE_NOOP("app::actions", "Save lesson as…"),
               QT_TRANSLATE_NOOP("app::actions", "Saves the lesson in the editor under a new name."))
        .unless([this] {
            return m_editor->isOn() ? std::nullopt : std::optional(tr("The lesson editor is not open."));
        })
        .does([this] { m_editor->save(true); });
    action("cluster/exports", "lessons.exportLesson", "world")
        .words(QT_TRANSLATE_NOOP("app::actions", "Export lesson as web page…"),
               QT_TRANSLATE_NOOP("app::actions",
                                 "Saves the current lesson as one file that plays in a browser."))
        .unless(needsLesson)
        .does([this] { exportPage(false); });
    action("cluster/exports", "lessons.exportCourse", "world")
        .words(
            QT_TRANSLATE_NOOP("app::actions", "Export course as web page…"),
            QT_TRANSLATE_NOOP("app::actions",
                              "Saves all lessons of the current course as one file that plays in a browser."))
        .does([this] { exportPage(true); });
}

void LessonController::editNew()
{
    raft::cluster::LabOptions options;
    options.rules = raft::rulesOf(raft::RuleSet::Basic);
    options.keptEntries = 0;
    options.firstElectionAfter = {};
    options.seed = 10; // S1 becomes the first leader.
    m_context.document.replace({{std::make_unique<raft::cluster::Lab>(options, monitors())}, [this] {
                                    m_editor->begin({}, m_context.keeper.branches().current());
                                    return m_editor;
                                }});
}

void LessonController::edit()
{
    if (m_editor->isOn())
        return m_editor->returnToDraft();
    Scenario edited = *playing();
    edited.names = ui::text::names();
    edited.isPractice = false; // The draft keeps the logs that are shown.
    prepare(edited.title, false,
            [this, lesson = edited](const BackgroundWork::Progress& progress) -> Prepared {
                const auto opened = std::make_shared<OpenedDraft>(lesson, progress);
                if (!opened->lab)
                    return opened->lab.error();
                opened->draft.recognizeGeneratedCaptions(*(*opened->lab)->trace());
                return Opening{{std::move(*opened->lab)},
                               [this, opened] {
                                   m_editor->begin(std::move(opened->draft),
                                                   m_context.keeper.branches().current());
                                   return m_editor;
                               },
                               {},
                               false,
                               lesson.names};
            });
}

// The editor needs a Lab in which every command is the author's. Any other run stays, and the lesson gets a new branch.
void LessonController::editRun()
{
    m_context.document.giveUpReplacing();
    m_context.session.pause();
    const auto work = [this, lab = m_context.keeper.lab(), run = m_context.session.trace()](
                          const BackgroundWork::Progress& progress) -> BackgroundWork::Finish {
        if (!run->waitUntilLoaded(progress))
            return [] { };
        const bool isOfLab = lab && !lab->isRebuilt() && !lab->options().program;
        std::optional<raft::Time> differsAt;
        const auto kept = isOfLab ? raft::scenario::keepLab(lab->options(), lab->schedule(), *run)
                                  : keepRecorded(*run, differsAt, progress);
        const auto opened = kept ? std::make_shared<OpenedDraft>(kept->scenario, progress) : nullptr;
        if (!kept || !opened->lab) {
            return [this, error = kept ? opened->lab.error() : kept.error()] {
                complain(&m_context.window, Deed::KeepAsScenario, error);
            };
        }
        opened->draft = isOfLab ? LessonDraft::describing(*run, givenByHandIn(lab->schedule()))
                                : LessonDraft::describing(*(*opened->lab)->trace());
        return [this, leftOut = kept->leftOut, opened, lab, isOfLab, differsAt] {
            m_context.document.setActivity(nullptr);
            if (!isOfLab || m_context.keeper.lab() != lab
                || !std::ranges::all_of(lab->schedule(), &raft::cluster::Planned::byHand))
                m_context.keeper.showBranch(m_context.keeper.addBeside(
                    std::move(*opened->lab), nullptr, m_context.session.rate(), tr("Lesson")));
            m_editor->begin(std::move(opened->draft), m_context.keeper.branches().current(),
                            m_context.document.hasUnsavedWork());
            m_context.document.setActivity(m_editor);
            if (differsAt)
                reportDifference(m_context.window, *differsAt, leftOut);
        };
    };
    m_preparing.begin(tr("New lesson"), tr("Replaying the run…"), work);
}

void LessonController::exportPage(bool isCourse)
{
    std::optional<Scenario> lesson;
    raft::course::Course course;
    if (isCourse) {
        m_syllabus->reload();
        course = m_syllabus->course();
        reportOmissions(&m_context.window, tr("These files are left out of the course:"), course.problems);
    } else {
        lesson = playing() ? *playing() : m_editor->lesson();
        if (!lesson)
            return;
        lesson->names = ui::text::names();
    }
    const QString title = tr("Export web page");
    const QString name = fileNameFor(lesson ? lesson->title : course.title) + QLatin1String(".html");
    const QString path = askSavePath(&m_context.window, title, name, tr("Web pages (*.html)"),
                                     {QStringLiteral(".html"), QStringLiteral(".htm")});
    if (path.isEmpty())
        return;
    m_exporting.begin(
        title, tr("Writing the page…"),
        [=, this, languages = spokenLanguages()](const BackgroundWork::Progress& progress) {
            const page::Options options{.languages = languages, .progress = progress};
            const auto html = lesson ? page::ofLesson(*lesson, options) : page::ofCourse(course, options);
            const auto written = html ? raft::files::writeFile(path.toStdString(), *html) : html.error();
            return [this, written, title, path] {
                if (written)
                    m_context.say((page::hasEngine() ? tr("Saved %1.")
                                                     : tr("Saved %1. The page only plays; for commands and "
                                                          "exercises, build Raftarium with ./run --web."))
                                      .arg(path));
                else
                    QMessageBox::warning(&m_context.window, title,
                                         tr("The page was not saved: %1")
                                             .arg(QString::fromStdString(written.error().message)));
            };
        });
}

} // namespace app
