// SPDX-License-Identifier: MIT
#include "tests/app/window/random/user.h"

#include "app/addons/outside/window/outsidestart.h"
#include "app/window/common/startoptions.h"
#include "app/window/document/comparison.h"
#include "app/window/document/document.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "raftcore/analysis/narration/stepstory.h"
#include "raftcore/cluster/commands/commandcodec.h"
#include "tests/app/window/random/observation.h"
#include "tests/app/window/wholewindow.h"
#include "ui/actions/commandpalette.h"
#include "ui/cluster/clusterview.h"

#include <QtWidgets>

namespace randomuser {

using namespace std::chrono_literals;

constexpr auto frameTime = 19ms; // A cluster gives away time that comes in jumps of more than 20 ms.

User::User(VirtualTimeApplication& application) : m_application(application)
{
    m_themes.setMotion(ui::MotionPreference::Reduced);
    m_themes.applyTo(application);
    makeWindow();
}

void User::makeWindow()
{
    const QSize size = m_window ? m_window->size() : QSize();
    m_window.reset();
    m_themes.setFontScale(1); // Presenter mode may have been on.
    m_window = std::make_unique<app::MainWindow>(m_themes, m_languages);
    m_window->restoreLayout();
    if (size.isValid()) // Qt has shrunk it to the offscreen platform's screen, which is 800 pixels wide.
        m_window->resize(size);
    m_window->show();
    QObject::connect(&m_window->session(), &ui::Session::submitted,
                     [this](const std::vector<raft::cluster::Command>& commands) {
                         for (const raft::cluster::Command& command : commands) {
                             if (!isOfTheClock(command))
                                 m_outcome.commands << QString::fromStdString(raft::cluster::toJson(command));
                             m_outcome.injectedFault |= faultBegunBy(command).has_value();
                         }
                     });
    QObject::connect(&m_window->actions(), &ui::ActionRegistry::triggered,
                     [this](const QString& id) { m_outcome.actions << id; });
    QObject::connect(m_window->findChild<ui::ClusterView*>(), &ui::ClusterView::moved,
                     [this] { m_outcome.movedNodes = true; });
    showFrames(0);
}

// As main() does. A live cluster comes first in any case, because later ones take their kind of disks from it.
void User::start(const QString& kind, uint seed)
{
    app::StartOptions options;
    options.cluster.seed = options.lab.seed = seed;
    options.cluster.startPaused = true;
    options.cluster.durable = false; // Real disks finish their writes in any order.
    m_window->start(options);
    options.isLab = kind == u"lab";
    if (kind == u"program") { // Its nodes only come up. Timers of their own would run in real time.
        raft::outside::Options& program = options.added.emplace<app::OutsideStart>().options;
        program.seed = seed;
        program.hasDisks = true;
        program.command = {
            u"sed"_s, u"-nuE"_s,
            uR"(s/.*"node_id":("n.").*/{"src":\1,"dest":"c0","body":{"type":"init_ok","in_reply_to":1}}/p)"_s};
    }
    if (kind != u"live")
        m_window->start(options);
    m_window->document().startRecovery();
}

// The next window finds the disk as it is now, whatever this one's destructors do.
void User::crash()
{
    const auto files = readFiles(u".."_s);
    QMap<QString, QDateTime> times; // They decide which recovery copy is offered.
    for (const QString& path : files.keys())
        times[path] = QFileInfo(path).lastModified();
    m_window.reset();
    QSettings().sync();
    for (const QString& folder : {u"../config"_s, u"../data"_s})
        QDir(folder).removeRecursively();
    for (const auto& [path, contents] : files.asKeyValueRange()) {
        QDir().mkpath(QFileInfo(path).path());
        if (QFile file(path); file.open(QIODevice::NewOnly | QIODevice::Unbuffered)) {
            file.write(contents);
            file.setFileTime(times[path], QFileDevice::FileModificationTime);
        }
    }
}

// The window returns to English, because the other steps name its buttons.
void User::glance(const QString& language)
{
    m_languages.use(language);
    rest();
    m_outcome.illegible = illegibleIn(*m_window);
    m_languages.use(u"en"_s);
}

Outcome User::take(const Step& step, const Answerer& answerer)
{
    m_outcome = {};
    m_application.answer = [this, answerer](QWidget& dialog) {
        const Reply reply = giveAnswer(dialog, answerer(dialog));
        m_outcome.replies << reply;
    };
    wholewindow::Places places;
    places.movedIn(*m_window);
    m_outcome.wasPossible = perform(step.verb(), step.argument());
    if (m_window) {
        rest();
        m_outcome.moved = places.movedIn(*m_window);
    }
    if (!m_window || !m_window->isVisible()) {
        m_outcome.restarted = true;
        makeWindow();
        start(u"live"_s, 1);
        rest();
    }
    QSettings().sync();
    return m_outcome;
}

bool User::perform(const QString& verb, const QString& argument)
{
    const QString first = argument.section(u' ', 0, 0), second = argument.section(u' ', 1);
    if (verb == u"do" && m_window->actions().spec(first) != nullptr)
        return second.isEmpty() ? m_window->actions().trigger(first)
                                : m_window->actions().trigger(first, second);
    if (verb == u"type")
        return type(argument);
    if (verb == u"wait")
        return wait(std::chrono::milliseconds(first.toInt()));
    if (verb == u"play")
        return playAtRealTime(std::chrono::milliseconds(first.toInt()));
    if (verb == u"steps")
        return stepThereAndBack(first.toInt());
    if (verb == u"see")
        return visibleText(*m_window).contains(argument)
            || Observation(*m_window).commands.values().join(u' ').contains(argument);
    if (verb == u"start") {
        start(first, second.toUInt());
    } else if (verb == u"size") {
        m_window->resize(first.toInt(), second.toInt());
    } else if (verb == u"glance") {
        glance(first);
    } else if (verb == u"lesson") {
        m_window->openScenario(first, second);
    } else if (verb == u"open" && QFile::exists(argument)) {
        m_window->open({QDir().absoluteFilePath(argument)});
    } else if (verb == u"next") {
        for (int i = 0; i < first.toInt() && m_window->actions().trigger(u"scenario.next"_s); ++i)
            showFrames(1);
    } else if (verb == u"crash") {
        crash();
    } else if (auto* button = verb == u"click" ? buttons(*m_window).value(argument) : nullptr) {
        button->click();
    } else if (auto* list = m_window->findChild<QWidget*>(u"lessonEditor"_s)->findChild<QListWidget*>();
               verb == u"row" && list->isVisible()) {
        list->setCurrentRow(first.toInt());
    } else {
        return false;
    }
    return true;
}

QMap<QString, QAbstractButton*> User::buttons(const QWidget& area) const
{
    QMap<QString, QAbstractButton*> found;
    for (QAbstractButton* button : area.findChildren<QAbstractButton*>()) {
        if (button->isVisible() && button->isEnabled() && !button->objectName().startsWith(u"qt_")
            && button->mapTo(button->window(), QPoint()).x() >= 0)
            found[labelOf(*button)] = button;
    }
    found.remove({});
    return found;
}

bool User::type(const QString& query)
{
    auto* palette = m_window->findChild<ui::CommandPalette*>();
    palette->open(query);
    QKeyEvent key(QEvent::KeyPress, Qt::Key_Return, {});
    QCoreApplication::sendEvent(palette->field(), &key);
    return true;
}

// Each step must show its own sentence, and the way back must pass the same moments.
bool User::stepThereAndBack(int count)
{
    ui::Session& session = m_window->session();
    session.pause();
    showFrames(3);
    session.setStepBy(ui::Waypoint::Event);
    const auto moment = [&session] { return std::pair(session.state().n, session.playhead()); };
    const auto press = [&](const QString& action) {
        m_window->actions().trigger(action);
        showFrames(0);
        const auto step = session.toldStep();
        const QString sentence = step ? QString(session.tell(*step).sentence) : QString();
        // A narrow window cuts the sentence, and neither a comparison nor the editor has one.
        if (!visibleText(*m_window).simplified().contains(sentence.left(20))
            && !m_window->findChild<app::Comparison*>()->isOn()
            && !m_window->findChild<QWidget*>(u"lessonEditor"_s)->isVisible())
            m_outcome.wrongStep = u"This is not shown: "_s + sentence;
        return step.value_or(ui::StepSpan()).first;
    };
    std::vector moments{moment()};
    for (int i = 0; i < count; ++i) {
        const std::uint64_t told = press(u"run.step"_s);
        if (moment() == moments.back()) // The run has ended, or nothing happens.
            break;
        // A question, a breakpoint, or a node that was still starting, may end a step early.
        if (told <= moments.back().first) {
            if (!m_window->findChild<app::LessonController*>()->hasOpenQuestion()
                && ui::RunSteps(session.index()).after(moments.back().first))
                m_outcome.wrongStep = u"Step %1 has no sentence of its own."_s.arg(i + 1);
            return true;
        }
        moments.push_back(moment());
    }
    for (moments.pop_back(); !moments.empty(); moments.pop_back()) {
        press(u"run.stepBack"_s);
        if (moment() != moments.back())
            m_outcome.wrongStep = u"It returns to event %1 at %2, not %3 at %4."_s.arg(moment().first)
                                      .arg(moment().second.count())
                                      .arg(moments.back().first)
                                      .arg(moments.back().second.count());
    }
    return true;
}

// Shows each frame, and then pauses. The picture must then show the moment at which the cluster stands.
bool User::playAtRealTime(std::chrono::milliseconds time)
{
    ui::Session& session = m_window->session();
    const double rate = session.rate();
    session.setRate(1);
    session.play();
    showFrames(static_cast<int>(time / frameTime));
    session.pause();
    session.setRate(rate);
    showFrames(3);
    if (session.isFollowing() && !session.isHeldAtStop() && session.state().n != session.trace()->size())
        m_outcome.wrongStep =
            u"The pause shows event %1 of %2."_s.arg(session.state().n).arg(session.trace()->size());
    return true;
}

// Lets so much cluster time pass, and leaves the run paused.
bool User::wait(std::chrono::milliseconds time)
{
    ui::Session& session = m_window->session();
    if (const auto lab = m_window->keeper().lab(); lab && session.isFollowing()) { // This needs no frames.
        session.pause();
        showFrames(0);
        lab->runTo(lab->clock().now + time);
        lab->waitForCommands();
        Q_EMIT lab->clockChanged(); // Only events wake the session, and there may be none.
    } else {
        playAtRealTime(time);
    }
    showFrames(0);
    if (session.isFollowing())
        session.follow();
    return true;
}

void User::showFrames(int count)
{
    m_application.pass(0ms);
    for (int i = 0; i < count; ++i)
        m_application.pass(frameTime);
}

// The picture trails the cluster by two frames, the panels follow it, and unsaved work is copied within a second.
void User::rest()
{
    if (auto* palette = m_window->findChild<ui::CommandPalette*>(); palette->isVisible())
        palette->close();
    do
        showFrames(3);
    while (m_window->session().isReading());
    m_application.pass(1'100ms);
}

} // namespace randomuser
