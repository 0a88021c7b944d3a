// SPDX-License-Identifier: MIT
#include "app/window/actions/actions.h"

#include "app/window/common/actionbuilder.h"
#include "app/window/common/tr.h"
#include "ui/session/session.h"
#include "ui/timeline/rates.h"

#include <algorithm>

namespace app {

namespace command = raft::cluster::command;
using namespace ui::timeline;

namespace {

std::function<void()> rateBy(ui::Session& session, double factor)
{
    return [&session, factor] {
        const auto reach = session.hasCluster() && !session.isLab() ? Reach::Live : Reach::Lab;
        const double wanted = session.rate() >= unboundedRate && factor < 1 ? fastestLabRate : session.rate() * factor;
        const double bounded = reach == Reach::Lab && wanted > fastestLabRate ? unboundedRate : wanted;
        session.setRate(std::clamp(bounded, slowestRate, fastestOf(reach)));
    };
}

struct StepWords {
    ui::Waypoint kind;
    const char* forward; // the id of the action
    const char* back;
    const char* forwardTitle;
    const char* forwardDescription;
    const char* backTitle;
    QList<QKeySequence> forwardKeys, backKeys;
    const char* icon;
};

std::vector<StepWords> stepWords()
{
    using ui::Waypoint;
    return {
        {Waypoint::Message, "run.stepMessage", "run.backMessage", QT_TRANSLATE_NOOP("app::actions", "Next message"),
         QT_TRANSLATE_NOOP("app::actions", "Runs until a message reaches a node."), QT_TRANSLATE_NOOP("app::actions", "Previous message"),
         {QKeySequence(Qt::Key_M)}, {QKeySequence(Qt::SHIFT | Qt::Key_M)}, "message"},
        {Waypoint::Term, "run.stepTerm", "run.backTerm", QT_TRANSLATE_NOOP("app::actions", "Next term"),
         QT_TRANSLATE_NOOP("app::actions", "Runs until a new term begins."), QT_TRANSLATE_NOOP("app::actions", "Previous term"),
         {QKeySequence(Qt::Key_N)}, {QKeySequence(Qt::SHIFT | Qt::Key_N)}, "history"},
        {Waypoint::Election, "run.stepElection", "run.backElection", QT_TRANSLATE_NOOP("app::actions", "Next election"),
         QT_TRANSLATE_NOOP("app::actions", "Runs until a node starts an election."), QT_TRANSLATE_NOOP("app::actions", "Previous election"),
         {QKeySequence(Qt::Key_E)}, {QKeySequence(Qt::SHIFT | Qt::Key_E)}, "flag"},
        {Waypoint::Leader, "run.untilLeader", "run.backLeader", QT_TRANSLATE_NOOP("app::actions", "Next leader"),
         QT_TRANSLATE_NOOP("app::actions", "Runs until a candidate wins an election."), QT_TRANSLATE_NOOP("app::actions", "Previous leader"),
         {QKeySequence(Qt::SHIFT | Qt::Key_L)}, {}, "crown"},
        {Waypoint::Commit, "run.untilCommit", "run.backCommit", QT_TRANSLATE_NOOP("app::actions", "Next commit"),
         QT_TRANSLATE_NOOP("app::actions", "Runs until a leader commits an entry."), QT_TRANSLATE_NOOP("app::actions", "Previous commit"),
         {QKeySequence(Qt::Key_C)}, {QKeySequence(Qt::SHIFT | Qt::Key_C)}, "circle-check"},
        {Waypoint::Fault, "run.stepFault", "run.backFault", QT_TRANSLATE_NOOP("app::actions", "Next fault"),
         QT_TRANSLATE_NOOP("app::actions", "Goes to the next point where a fault begins or ends."), QT_TRANSLATE_NOOP("app::actions", "Previous fault"),
         {QKeySequence(Qt::Key_F)}, {QKeySequence(Qt::SHIFT | Qt::Key_F)}, "bolt"},
        {Waypoint::Violation, "run.stepViolation", "run.backViolation", QT_TRANSLATE_NOOP("app::actions", "Next violation"),
         QT_TRANSLATE_NOOP("app::actions", "Runs until one of Raft's properties is violated."), QT_TRANSLATE_NOOP("app::actions", "Previous violation"),
         {QKeySequence(Qt::Key_V)}, {QKeySequence(Qt::SHIFT | Qt::Key_V)}, "shield-x"},
    };
}

Forbidden atBeginning(ui::Session& session)
{
    return [&session]() -> std::optional<QString> {
        return session.state().n > 1 ? std::nullopt : std::optional(Tr::tr("The playhead is at the start of the run."));
    };
}

void declareSteps(const ActionMenu& menu, ui::Session& session)
{
    menu.action("run.step", "player-track-next")
        .words(QT_TRANSLATE_NOOP("app::actions", "Step"), QT_TRANSLATE_NOOP("app::actions", "Advances by one step. The box next to the button sets the step size."))
        .keys({QKeySequence(Qt::Key_Period)})
        .does([&session] { session.stepForward(); });
    menu.action("run.stepBack", "player-track-prev")
        .words(QT_TRANSLATE_NOOP("app::actions", "Step back"), QT_TRANSLATE_NOOP("app::actions", "Goes back one step. A live cluster keeps running while you look back; the Lab waits."))
        .keys({QKeySequence(Qt::Key_Comma)})
        .unless(atBeginning(session))
        .does([&session] { session.stepBack(); });
    for (const StepWords& step : stepWords()) {
        menu.action(step.forward, step.icon)
            .words(step.forwardTitle, step.forwardDescription)
            .keys(step.forwardKeys)
            .does([&session, kind = step.kind] { session.stepForwardTo(kind); });
        menu.action(step.back, step.icon)
            .words(step.backTitle)
            .keys(step.backKeys)
            .unless(atBeginning(session))
            .does([&session, kind = step.kind] { session.stepBackTo(kind); });
    }
}

} // namespace

void declareRunActions(ui::ActionRegistry& registry, ui::Session& session)
{
    const ActionMenu menu(registry, "run", QT_TRANSLATE_NOOP("app::actions", "&Run"));
    menu.action("run.togglePlay", "player-play")
        .title([&session] { return session.isRunning() ? Tr::tr("Pause") : Tr::tr("Play"); })
        .description([] { return Tr::tr("Pauses the run, or plays it from the playhead."); })
        .iconNow([&session] { return session.isRunning() ? QStringLiteral("player-pause") : QStringLiteral("player-play"); })
        .keys({QKeySequence(Qt::Key_Space)})
        .hiddenInPalette()
        .does([&session] { session.togglePlay(); });
    menu.action("run.playBackwards", "player-play-back")
        .words(QT_TRANSLATE_NOOP("app::actions", "Play backward"), QT_TRANSLATE_NOOP("app::actions", "Plays the run in reverse at the current speed."))
        .keys({QKeySequence(Qt::SHIFT | Qt::Key_Space)})
        .unless(atBeginning(session))
        .does([&session] { session.playBackwards(); });
    declareSteps(menu, session);
    menu.action("run.toStart", "player-skip-back")
        .words(QT_TRANSLATE_NOOP("app::actions", "Go to start"), QT_TRANSLATE_NOOP("app::actions", "Moves the playhead to the start of the run."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_Home)})
        .does([&session] { session.seek(raft::Time{}); });
    menu.action("run.toEnd", "player-skip-forward")
        .words(QT_TRANSLATE_NOOP("app::actions", "Go to now"), QT_TRANSLATE_NOOP("app::actions", "Moves the playhead to the latest event and follows the run."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_End)})
        .does([&session] { session.follow(); });
    menu.action("run.slower", "chevron-left")
        .words(QT_TRANSLATE_NOOP("app::actions", "Slower"), QT_TRANSLATE_NOOP("app::actions", "Halves the speed."))
        .keys({QKeySequence(Qt::Key_Minus)})
        .does(rateBy(session, 0.5));
    menu.action("run.faster", "chevron-right")
        .words(QT_TRANSLATE_NOOP("app::actions", "Faster"), QT_TRANSLATE_NOOP("app::actions", "Doubles the speed."))
        .keys({QKeySequence(Qt::Key_Plus), QKeySequence(Qt::Key_Equal)})
        .does(rateBy(session, 2));
    menu.action("run.teachingSpeed", "presentation")
        .words(QT_TRANSLATE_NOOP("app::actions", "Teaching speed (1/25)"), QT_TRANSLATE_NOOP("app::actions", "Runs slowly enough for you to follow each message."))
        .keys({QKeySequence(Qt::Key_0)})
        .does([&session] { session.setRate(1.0 / 25); });
    menu.action("run.trueSpeed", "bolt")
        .words(QT_TRANSLATE_NOOP("app::actions", "Real time (1×)"), QT_TRANSLATE_NOOP("app::actions", "One second in the cluster takes one real second."))
        .does([&session] { session.setRate(1.0); });
    menu.action("run.fullSpeed", "player-track-next")
        .words(QT_TRANSLATE_NOOP("app::actions", "As fast as possible"), QT_TRANSLATE_NOOP("app::actions", "Runs as fast as your computer allows."))
        .unless([&session]() -> std::optional<QString> {
            return session.isLab() || !session.hasCluster() ? std::nullopt : std::optional(Tr::tr("This speed is only available in the Lab and for recordings."));
        })
        .does([&session] { session.setRate(unboundedRate); });
}

} // namespace app
