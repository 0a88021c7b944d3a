// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/teaching/course/course.h"
#include "tests/app/window/layout/shownwindow.h"
#include "tests/app/window/scenarios/lessonroom.h"
#include "tests/support/testclass.h"
#include "ui/logs/logsview.h"
#include "ui/votes/votesview.h"

namespace tst_shown {

using namespace lessonroom;
using ui::picture::LinkShape;
using ui::picture::NodeShape;

// Compares a caption's words with what the window draws. tests/app/page/shown_test.py does the same for the page.
QStringList problemsAt(Room& room, const ui::scenarios::Caption& caption, const raft::scenario::Step& step)
{
    Q_EMIT room.window.session().refreshed();
    settle();
    room.picture.repaint();
    const ui::picture::Picture& picture = room.picture.shownPicture();
    const ui::scene::Scene scene = room.picture.sceneNow();
    const bool hasPicture = room.picture.isVisible();
    const bool hasLogs = room.window.findChild<ui::LogsView*>()->isVisible();
    const auto anyNode = [&](auto test) { return hasPicture && std::ranges::any_of(picture.nodes, test); };
    const auto anyLink = [&](auto test) { return hasPicture && std::ranges::any_of(picture.links, test); };

    QStringList problems;
    const auto need = [&problems](bool isShown, const QString& what) {
        if (!isShown)
            problems << what;
    };
    // From a node's viewpoint, that node is the focus.
    for (const auto& match : QRegularExpression(R"(\bS\d+\b)").globalMatch(caption.text)) {
        const raft::NodeId id(match.captured().toStdString());
        const NodeShape* node = picture.node(id);
        if (step.seeAs.isEmpty() && room.window.session().state().node(id) != nullptr)
            need(scene.focus.has(id) && (!hasPicture || (node != nullptr && node->isPointedOut)),
                 match.captured());
    }
    if (step.entry > 0)
        need(hasLogs && scene.counted && scene.counted->index.value() == step.entry, "its entry");
    const auto isNamed = [&scene](const ui::picture::PacketShape& packet) {
        return scene.focus.covers(packet.from, packet.to) && !packet.name.isEmpty();
    };
    if (!step.message.empty() && hasPicture)
        need(scene.strip || !scene.marks.empty() || std::ranges::any_of(picture.packets, isNamed),
             "its message");
    if (scene.strip && step.seeAs.isEmpty())
        need(scene.focus.has(scene.strip->request.to), "only the messages to its own nodes");

    const std::initializer_list<std::pair<const char*, bool>> marks{
        {"▲|●", hasLogs && !scene.marks.empty()},
        {"under the logs|hollow box", hasLogs && scene.strip},
        {R"(\bbox(es)?\b|\bLogs panel)", hasLogs || anyNode([](auto& node) { return !node.log.empty(); })},
        {"Votes", room.window.findChild<ui::VotesView*>()->isVisible()},
        {"orange", anyLink([](const LinkShape& link) { return link.impaired || link.held; })},
        {"two bars", anyLink(&LinkShape::held)},
        {"crown", anyNode([](const NodeShape& node) { return node.role == raft::Role::Leader; })},
        {R"(\bseats?\b)", hasPicture && !picture.seats.empty()},
        {R"(\brings?\b)",
         anyNode([](const NodeShape& node) { return node.timerLeft || node.hasRingButton; })},
        {R"(\bbands?\b)", hasPicture && !step.majorities.empty()},
        {"timeline|panel State|thick line", false}}; // The page has none of these.
    for (const auto& [words, isDrawn] : marks)
        need(isDrawn || !(caption.text + u' ' + caption.why).contains(QRegularExpression(words)), words);
    return problems;
}

class ShownTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void whatACaptionNamesIsVisibleAndInFocus()
    {
        const OwnSettings settings;
        Room room;
        QStringList problems;
        int lessons = 0, captions = 0;
        for (const raft::course::Chapter& chapter : raft::course::shippedCourse().chapters) {
            for (const raft::course::Lesson& lesson : chapter.lessons) {
                if (lesson.scenario.exercise || lesson.scenario.isPractice
                    || testclass::leavesOut(lessons++, 8))
                    continue;
                for (const std::string& variant : lesson.scenario.variantNames()) {
                    const QString name = QString::fromStdString(lesson.id + ' ' + variant);
                    QVERIFY2(room.open(lesson.id.c_str(), variant.c_str()), qPrintable(name));
                    room.window.session().pause();
                    const raft::scenario::ScenarioPlayer& player = *room.teller.player();
                    for (std::size_t i = 0; i < player.moments().size(); ++i, ++captions) {
                        QVERIFY2(room.goTo(i), qPrintable(name));
                        for (const QString& problem : problemsAt(room, room.teller.story().captions[i],
                                                                 player.stepOf(player.moments()[i])))
                            problems << QStringLiteral("%1, caption %2 does not show %3")
                                            .arg(name, QString::number(i + 1), problem);
                    }
                }
            }
        }
        QTextStream(stdout) << problems.join(u'\n'); // Qt Test would cut a long message short.
        QCOMPARE(problems.size(), 0);
        QCOMPARE_GT(captions, testclass::sample(20, 300));
    }
};

RAFTARIUM_TEST(ShownTest, QApplication)

} // namespace tst_shown

#include "tst_shown.moc"
