// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/window/scenarios/scenariocatalog.h"
#include "app/window/scenarios/storyteller.h"
#include "app/window/scenarios/syllabus.h"
#include "raftcore/analysis/narration/citation.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/monitorobserver.h"
#include "tests/support/testclass.h"
#include "ui/scenarios/scenariolist.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QSignalSpy>

#include <set>

namespace tst_scenarios {

using namespace raft::scenario;
using app::StoryTeller;
using raft::cluster::LabCluster;
using ui::scenarios::Story;
using ui::scenarios::StoryPanel;
namespace command = raft::cluster::command;

namespace {

std::unique_ptr<ScenarioPlayer> prepared(const std::string& name, const std::string& variant = std::string(standard))
{
    const auto scenario = find(name);
    auto player = scenario ? ScenarioPlayer::prepare(*scenario, variant) : raft::Result<std::unique_ptr<ScenarioPlayer>>(scenario.error());
    return player ? std::move(*player) : nullptr;
}

// What the window has: a session that shows the Lab of a scenario, and who tells it.
struct Theatre {
    explicit Theatre(const std::string& name, double rate = LabCluster::fastest) : Theatre(name, {rate, false, {}}) {}
    Theatre(const std::string& name, LabCluster::Pace pace)
    {
        auto player = prepared(name);
        LabCluster::Observers observers;
        observers.push_back(std::make_unique<MonitorObserver>());
        lab = std::move(*LabCluster::create(player->options(), pace, std::move(observers)));
        session.open(lab, lab->trace());
        teller.begin(std::move(player), lab);
    }
    ~Theatre() { teller.end(); }
    std::uint64_t shown() const { return session.state().n; }
    bool areAllUp() const
    {
        const auto& nodes = session.state().nodes;
        return std::all_of(nodes.begin(), nodes.end(), [](const auto& node) { return node.up; });
    }
    std::uint64_t placeOf(int caption) const { return teller.story().captions.at(static_cast<std::size_t>(caption)).n; }

    std::shared_ptr<LabCluster> lab;
    ui::Session session;
    StoryTeller teller{session};
};

} // namespace

class WindowScenariosTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyScenarioIsOfferedWithItsVariants()
    {
        const auto offers = app::shippedScenarios();
        QCOMPARE(offers.size(), shipped().size());
        std::set<QString> ids;
        for (const ui::scenarios::Offer& offer : offers) {
            QVERIFY(ids.insert(offer.id).second);
            QVERIFY2(!offer.title.isEmpty() && !offer.about.isEmpty() && offer.captions > 0, qPrintable(offer.id));
            const bool isReview = offer.place.startsWith(u"10."); // It teaches nothing new.
            QVERIFY2(isReview || (!offer.moral.isEmpty() && !offer.question.isEmpty()), qPrintable(offer.id));
            QVERIFY2(isReview || !offer.sections.isEmpty() || !offer.dissertation.isEmpty(), qPrintable(offer.id));
            QVERIFY(!offer.variants.empty());
        }
        const auto figure8 = std::find_if(offers.begin(), offers.end(), [](const auto& each) { return each.number == 9; });
        QCOMPARE(figure8->variants.size(), std::size_t(3));
        QCOMPARE(figure8->variants[2].rulesOff.size(), 1);
        QVERIFY(figure8->sections.contains(QStringLiteral("§5.4.2")));
    }

    void aLessonListsExactlyTheSectionsThatItCites()
    {
        static const QRegularExpression section(QStringLiteral("(dissertation )?§[\\d.]*\\d"));
        for (const Shipped& each : shipped()) {
            const auto lesson = find(each.name);
            std::set<QString> listed, cited;
            for (const std::string& citation : lesson->citations) {
                QVERIFY2(raft::Citation::fromString(citation), citation.c_str());
                listed.insert(section.match(QString::fromStdString(citation)).captured());
            }
            for (const std::string& text : textsIn(*lesson)) {
                for (const QRegularExpressionMatch& match : section.globalMatch(QString::fromStdString(text)))
                    cited.insert(match.captured());
            }
            QVERIFY2(lesson->isPractice ? std::ranges::includes(listed, cited) : listed == cited, each.name.c_str()); // Its texts are drawn.
        }
        const ui::scenarios::Offer offer = app::offerOf(*find("19"), {});
        QVERIFY(offer.dissertation.contains(QStringLiteral("§4.2.3")) && !offer.sections.contains(QStringLiteral("§4.2.3")));
    }

    void searchingForItsNameOrTitleSelectsALesson()
    {
        const std::vector<ui::scenarios::Offer> offers = app::Syllabus().offers();
        ui::scenarios::ScenarioList list(offers);
        const auto selected = [&list](const QString& words) {
            list.search(words);
            const ui::scenarios::Offer* offer = list.offerAt(list.best());
            return offer ? offer->id : QString();
        };
        QCOMPARE(selected("Split  Vote"), "02-split-vote");
        QCOMPARE(selected("stale lead"), "05-stale-leader");
        for (const char* term : {"log replication", "log matching", "Leader Completeness", "election timer"})
            QVERIFY2(!selected(QLatin1String(term)).isEmpty(), term);
        list.search(QStringLiteral("pre-vote"));
        QVERIFY(list.rowOf(QStringLiteral("18-disruptive-server")) >= 0);
        for (const ui::scenarios::Offer& offer : offers) {
            QCOMPARE(selected(offer.title), offer.id);
            QCOMPARE(selected(offer.id.section(u'-', 1).replace(u'-', u' ')), offer.id);
        }
    }

    void nextReachesEveryCaptionOfEveryLesson()
    {
        for (const Shipped& each : shipped()) {
            Theatre theatre(each.name, 0.001);
            const int last = static_cast<int>(theatre.teller.story().captions.size()) - 1;
            while (theatre.teller.position().caption < last) {
                const int wanted = theatre.teller.position().caption + 1;
                theatre.teller.next();
                QVERIFY2(QTest::qWaitFor([&] { return theatre.teller.position().caption == wanted && theatre.shown() == theatre.placeOf(wanted); }, 60'000), each.name.c_str());
            }
            QCOMPARE(theatre.teller.position().place, StoryPanel::Place::Story);
        }
    }

    void aStoryHasItsCaptionsInOrderAndAnEnd()
    {
        const auto player = prepared("9");
        const Story story = app::storyOf(*player);
        QVERIFY(story.passed);
        QCOMPARE(story.words, static_cast<int>(player->moments().size()));
        for (std::size_t i = 1; i < story.captions.size(); ++i)
            QVERIFY(story.captions[i - 1].n <= story.captions[i].n);
        QVERIFY(story.captions.back().isEnd);
        QVERIFY(story.captions.front().text.startsWith(QStringLiteral("(a)")));
        QVERIFY(story.captions.front().expected.empty()); // Its checks have no words for the reader.
        const bool asks = std::any_of(story.captions.begin(), story.captions.end(), [](const auto& each) { return each.question.has_value(); });
        QVERIFY(asks);
        for (const auto& caption : story.captions) {
            for (const auto& expected : caption.expected)
                QVERIFY2(expected.isMet && !expected.text.isEmpty() && !expected.text.contains(QLatin1Char('{')), qPrintable(expected.text));
        }
    }

    void aStoryIsToldInTheLanguageOfTheMoment()
    {
        const QLocale before;
        const auto player = prepared("5", "clings");
        Theatre theatre("5", 0.001);
        QSignalSpy retold(&theatre.teller, &StoryTeller::retold);
        const auto number = theatre.teller.story().captions.size();
        const auto switchTo = [&theatre](const char* language) {
            QLocale::setDefault(QLocale(QString::fromLatin1(language)));
            theatre.teller.retell();
            return app::shippedScenarios();
        };
        const auto titleOf = [](const auto& offers) {
            return std::find_if(offers.begin(), offers.end(), [](const auto& each) { return each.number == 5; })->title;
        };
        QCOMPARE(titleOf(switchTo("de_AT")), QStringLiteral("Der Leader ist in der Minderheit"));
        const Story german = app::storyOf(*player);
        QCOMPARE(german.title, QStringLiteral("Der Leader ist in der Minderheit"));
        QCOMPARE(german.variant, QStringLiteral("Ein Leader, der nie zurücktritt"));
        QVERIFY(!german.captions.front().text.contains(QLatin1Char('{')) && german.captions.front().text.endsWith(QStringLiteral(" ist Leader von Term 1.")));
        QCOMPARE(theatre.teller.story().captions.size(), number);
        const auto asks = std::find_if(german.captions.begin(), german.captions.end(), [](const auto& each) { return each.question.has_value(); });
        QVERIFY(asks != german.captions.end());
        QVERIFY(asks->question->text.endsWith(QStringLiteral("Was macht S1 damit?")));
        QCOMPARE(asks->question->answers.at(1), QStringLiteral("Er committet ihn zusammen mit S2"));
        QVERIFY(asks->question->explanations.at(0).startsWith(QStringLiteral("S1 weiß nichts")));
        QVERIFY(german.moral.startsWith(QStringLiteral("Ohne Mehrheit")));
        QCOMPARE(titleOf(switchTo("zh_CN")), QStringLiteral("领导者落入少数派"));
        QCOMPARE(theatre.teller.story().title, QStringLiteral("领导者落入少数派"));
        QCOMPARE(titleOf(switchTo("fr_FR")), QStringLiteral("The leader is in the minority")); // nobody has written it
        QCOMPARE(titleOf(switchTo("en_GB")), QStringLiteral("The leader is in the minority"));
        QCOMPARE(retold.count(), 4);
        QLocale::setDefault(before);
    }

    void whatDidNotComeIsTold()
    {
        auto scenario = fromJson(R"({"scenario": 1, "title": "t", "about": "a", "cluster": {"nodes": 3, "seed": 1},
 "steps": [{"until": {"leaders": 1}, "caption": "{leader} leads",
  "expect": [{"leaders": 1, "say": "one node leads"},
   {"leaders": 2}]}]})");
        QVERIFY(bool(scenario));
        const auto player = ScenarioPlayer::prepare(*scenario, std::string(standard));
        const Story story = app::storyOf(**player);
        QVERIFY(!story.passed);
        QCOMPARE(story.failures.size(), 1);
        QCOMPARE(story.captions.front().expected.size(), std::size_t(2));
        QVERIFY(story.captions.front().expected[0].isMet);
        QVERIFY(!story.captions.front().expected[1].isMet);
        QVERIFY(!story.captions.front().text.contains(QLatin1Char('{')));
    }

    void itStopsExactlyAtEachCaptionAndGoesOn()
    {
        Theatre theatre("9");
        const int captions = static_cast<int>(theatre.teller.story().captions.size());
        for (int i = 0; i < captions; ++i) {
            QTRY_COMPARE(theatre.teller.position().caption, i);
            // A frame can pass the caption, and end where the Lab waits. The teller goes back after that frame.
            QTRY_VERIFY(!theatre.session.isRunning() && theatre.shown() == theatre.placeOf(i));
            QCOMPARE(theatre.teller.position().place, StoryPanel::Place::Story);
            theatre.session.togglePlay();
        }
        // Behind the end the cluster lives on.
        QTRY_VERIFY(theatre.shown() > theatre.placeOf(captions - 1));
    }

    void nextGoesStraightToTheNextCaptionAndBackAgain()
    {
        Theatre theatre("9", 0.001); // by itself it would take minutes
        theatre.teller.next();
        QTRY_COMPARE(theatre.shown(), theatre.placeOf(0));
        theatre.teller.next();
        QTRY_COMPARE(theatre.shown(), theatre.placeOf(1));
        theatre.teller.previous();
        QCOMPARE(theatre.shown(), theatre.placeOf(0));
        theatre.teller.previous();
        QCOMPARE(theatre.teller.position().caption, -1);
        QVERIFY(!theatre.session.isRunning());
        QVERIFY(theatre.areAllUp());
    }

    void captionsOfOneEventAreVisitedOneByOne()
    {
        const QTemporaryDir folder;
        const std::string path = folder.filePath(QStringLiteral("two.json")).toStdString();
        QVERIFY(bool(save(path, *fromJson(R"({"scenario": 1, "title": "t", "about": "a", "cluster": {"nodes": 3, "seed": 1}, "steps": [
            {"until": {"time": "1s"}, "caption": "first"}, {"caption": "second"}, {"until": {"time": "2s"}, "caption": "third"}]})"))));
        Theatre theatre(path, 0.001);
        QCOMPARE(theatre.placeOf(0), theatre.placeOf(1));
        for (const int caption : {0, 1, 2}) {
            theatre.teller.next();
            QTRY_COMPARE(theatre.teller.position().caption, caption);
        }
        for (const int caption : {1, 0, -1}) {
            theatre.teller.previous();
            QCOMPARE(theatre.teller.position().caption, caption);
        }
    }

    void whatASearchHasKeptIsShownAtOnce()
    {
        const QTemporaryDir folder;
        const std::string path = folder.filePath(QStringLiteral("found.json")).toStdString();
        QVERIFY(bool(save(path, fromRun({}, {}, "what was found", raft::Duration(1'000'000)))));
        Theatre theatre(path, 0.001);
        QTRY_COMPARE(theatre.teller.position().caption, 0);
        QCOMPARE(theatre.shown(), theatre.placeOf(0));
        QVERIFY(!theatre.session.isRunning());
    }

    void captionsBeforeTheFirstEventComeOneByOne()
    {
        const QTemporaryDir folder;
        const std::string path = folder.filePath(QStringLiteral("early.json")).toStdString();
        QVERIFY(bool(save(path, *fromJson(R"({"scenario": 1, "title": "Early", "steps": [{"caption": "One"}, {"caption": "Two"},
                                              {"until": {"time": "0ms"}, "caption": "Three"}, {"until": {"leaders": 1}, "caption": "Four"}]})"))));
        Theatre theatre(path, 0.001);
        QTRY_VERIFY(theatre.teller.position().caption >= 0 && !theatre.session.isRunning());
        for (int caption = 0; caption < 3; ++caption) {
            QCOMPARE(theatre.teller.position().caption, caption);
            theatre.teller.next();
        }
        QTRY_COMPARE(theatre.teller.position().caption, 3);
        for (int caption = 2; caption >= -1; --caption) {
            theatre.teller.previous();
            QCOMPARE(theatre.teller.position().caption, caption);
        }
    }

    void withoutStopsItPlaysToTheEnd()
    {
        Theatre theatre("1");
        theatre.teller.setStopsAtCaptions(false);
        const int last = static_cast<int>(theatre.teller.story().captions.size()) - 1;
        QTRY_COMPARE(theatre.teller.position().caption, last);
    }

    void whoReachesInLeavesTheScenario()
    {
        Theatre theatre("9", 0.001);
        theatre.teller.next();
        QTRY_COMPARE(theatre.teller.position().caption, 0);
        theatre.session.follow();
        theatre.session.submitNow({command::KillNode{*raft::NodeId::parse("S3")}});
        QTRY_COMPARE(theatre.teller.position().place, StoryPanel::Place::OwnRun);
        theatre.session.seekEvent(theatre.placeOf(0));
        QCOMPARE(theatre.teller.position().place, StoryPanel::Place::Story);
    }

    // A pause leaves the Lab there when it comes just as that instant is due.
    void aCaptionIsReachedFromItsOwnInstant()
    {
        for (const char* name : {"2", "7", "9"}) {
            const auto captions = Theatre(name).teller.story().captions;
            for (std::size_t i = 0; i < captions.size(); ++i) {
                Theatre theatre(name, {.paused = true, .from = captions[i].at});
                theatre.teller.skipTo(static_cast<int>(i));
                QTRY_COMPARE(theatre.teller.position().caption, static_cast<int>(i));
                QCOMPARE(theatre.shown(), captions[i].n);
            }
        }
    }

    void fromARunOfOnesOwnItGoesBackToTheLastCaptionThatCame()
    {
        Theatre theatre("13", 0.001);
        const auto second = theatre.teller.story().captions.at(1);
        theatre.teller.next();
        QTRY_COMPARE(theatre.teller.position().caption, 0);
        theatre.session.follow();
        theatre.session.submitNow({command::KillNode{*raft::NodeId::parse("S3")}, command::Pause{}});
        QTRY_COMPARE(theatre.teller.position().place, StoryPanel::Place::OwnRun);
        QCOMPARE(theatre.teller.story().captions.size(), std::size_t(1)); // the others never come
        theatre.lab->runTo(second.at * 10);
        QTRY_VERIFY(theatre.shown() > second.n);
        theatre.teller.goBack();
        QCOMPARE(theatre.shown(), theatre.placeOf(0));
        QCOMPARE(theatre.teller.position().place, StoryPanel::Place::Story);
        theatre.teller.next();
        QCOMPARE(theatre.shown(), theatre.placeOf(0));
        theatre.teller.previous();
        QCOMPARE(theatre.teller.position().caption, -1);
        QVERIFY(theatre.areAllUp());
    }

    void theEndOfOneLeavesTheClusterAlone()
    {
        Theatre theatre("9");
        QSignalSpy ended(&theatre.teller, &StoryTeller::ended);
        theatre.teller.end();
        QCOMPARE(ended.count(), 1);
        QVERIFY(!theatre.teller.isOn());
        QVERIFY(theatre.session.hasCluster());
    }
};

RAFTARIUM_TEST(WindowScenariosTest, QApplication)

} // namespace tst_scenarios

#include "tst_scenarios.moc"
