// SPDX-License-Identifier: MIT
#include <QtTest>

#include "tests/support/testclass.h"
#include "ui/dialogs/scenariosdialog.h"
#include "ui/scenarios/chapterlist.h"
#include "ui/scenarios/gallery.h"
#include "ui/scenarios/storypanel.h"
#include "ui/theme/thememanager.h"

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QToolButton>

namespace tst_scenarios {

using namespace ui::scenarios;

namespace {

std::vector<Offer> offers()
{
    return {
        {"09-figure-8", 9, "Figure 8", "Stored on a majority is not committed.", {"§5.4.2"}, {}, 7,
         {{"standard", {}, {}, {}}, {"old-terms-count", "Without the rule", "Commits what is taken away.", {"Own term only"}}}},
        {"02-split-vote", 2, "A split vote", "Two timers meet.", {"§5.2"}, {}, 4, {{"standard", {}, {}, {}}}},
    };
}

Story story()
{
    Story story;
    story.title = "Figure 8";
    story.captions = {
        {10, raft::Time(100), "First.", "Why first.", std::nullopt, {{"S1 leads", true, {}}, {"S2 is <up>", false, "S2: down"}}, false},
        {20, raft::Time(200), "Second.", {}, Question{"Is it committed?", {"Yes", "No"}, {1}, "Its term is old."}, {{"commit 0", false, {}}}, false},
        {30, raft::Time(300), {}, {}, std::nullopt, {}, true},
    };
    story.words = 2;
    return story;
}

QPushButton* buttonNamed(QWidget& in, const QString& text)
{
    const auto all = in.findChildren<QPushButton*>();
    const auto found = std::find_if(all.begin(), all.end(), [&text](const QPushButton* each) { return each->text() == text; });
    return found == all.end() ? nullptr : *found;
}

bool shows(const QWidget& in, const QString& part)
{
    const auto all = in.findChildren<QLabel*>();
    return std::any_of(all.begin(), all.end(), [&](const QLabel* each) { return each->isVisibleTo(&in) && each->text().contains(part); });
}

} // namespace

class ScenariosTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theWordExerciseFindsExercises()
    {
        auto all = offers();
        all.back().isExercise = true;
        ScenarioList list(all);
        for (const char* word : {"exercise", "Exercises"}) {
            list.search(word);
            QCOMPARE(list.rowCount(), 1);
            QCOMPARE(list.offerAt(0)->id, all.back().id);
        }
    }

    void theListIsSearchedInTitlesSectionsAndRulesThatAreOff()
    {
        ScenarioList list(offers());
        QCOMPARE(list.rowCount(), 2);
        list.search("SPLIT");
        QCOMPARE(list.rowCount(), 1);
        QCOMPARE(list.offerAt(0)->id, QString("02-split-vote"));
        list.search("§5.4.2 majority");
        QCOMPARE(list.offerAt(0)->id, QString("09-figure-8"));
        list.search("own term");
        QCOMPARE(list.rowCount(), 1);
        list.search("majority split");
        QCOMPARE(list.rowCount(), 0);
        QCOMPARE(list.offerAt(0), nullptr);
        list.search(" ");
        QCOMPARE(list.rowCount(), 2);
    }

    void whatIsMostLikelyMeantIsChosen()
    {
        std::vector<Offer> all = offers();
        all.insert(all.begin(), {"07-figure-7", 7, "Figure 7", "Its neighbour in the paper is Figure 8.", {"§5.3"}, {}, 7, {{"standard", {}, {}, {}}}});
        ScenarioList list(all);
        const auto chosen = [&list](const QString& words) {
            list.search(words);
            const Offer* offer = list.offerAt(list.best());
            return offer ? offer->id : QString();
        };
        QCOMPARE(chosen("figure 8"), QString("09-figure-8"));
        QCOMPARE(chosen("8 figure"), QString("09-figure-8"));
        QCOMPARE(chosen("9"), QString("09-figure-8")); // its number
        QCOMPARE(chosen("neighbour"), QString("07-figure-7"));
        QCOMPARE(chosen("nothing of the kind"), QString());
        QCOMPARE(chosen({}), QString("07-figure-7"));
    }

    void aRowOfCardsIsAsHighAsItsLongestWords()
    {
        const GalleryMeasures measures;
        const GalleryLayout layout = layOut(std::vector<Group>(4), 2 * measures.leastWidth + measures.gap + 20, measures,
                                            [](std::size_t card, double) { return card == 1 ? 200.0 : 100.0; });
        QCOMPARE(layout.cards[0].height(), layout.cards[1].height());
        QCOMPARE(layout.cards[0].height(), layout.cards[2].height() + 100);
        QCOMPARE(layout.cards[2].top(), layout.cards[0].bottom() + measures.gap);
    }

    void theCardsOfAGroupStandInRowsUnderItsHeading()
    {
        using enum Group;
        const GalleryMeasures measures;
        const GalleryLayout layout = layOut({Elections, Elections, Elections, Logs, Logs}, 2 * measures.leastWidth + measures.gap + 20, measures);
        QCOMPARE(layout.columns, 2);
        QCOMPARE(layout.headings.size(), std::size_t(2));
        const std::vector<QRectF>& cards = layout.cards;
        QCOMPARE(cards[0].y(), cards[1].y());
        QVERIFY(cards[1].x() > cards[0].right());
        QCOMPARE(cards[2].x(), cards[0].x());
        QVERIFY(cards[2].y() > cards[0].bottom());
        QVERIFY(layout.headings[1].area.top() > cards[2].bottom());
        QVERIFY(cards[3].top() >= layout.headings[1].area.bottom());
        QVERIFY(layout.height > cards[4].bottom());
        QCOMPARE(cardAt(layout, cards[3].center()), 3);
        QCOMPARE(cardAt(layout, layout.headings[1].area.center()), -1);
        // Down from the right column comes to the last card of a short row, and on to the next group.
        QCOMPARE(neighbour(layout, 1, Way::Down), 2);
        QCOMPARE(neighbour(layout, 2, Way::Down), 3);
        QCOMPARE(neighbour(layout, 4, Way::Down), 4);
        QCOMPARE(neighbour(layout, 4, Way::Up), 2);
        QCOMPARE(neighbour(layout, 0, Way::Left), 0);
        QCOMPARE(neighbour(layout, 2, Way::Right), 3);
        QCOMPARE(neighbour(layOut({}, 300, measures), -1, Way::Down), -1);
    }

    void theQuestionNamesTheNodesOnceTheyAreKnown()
    {
        Offer offer;
        offer.question = "What does {old} do now?";
        QCOMPARE(questionOf(offer, {}), QString());
        QCOMPARE(questionOf(offer, {{}, {{"old", "S2"}}}), QString("What does S2 do now?"));
        offer.question = "Who wins?";
        QCOMPARE(questionOf(offer, {}), QString("Who wins?"));
    }

    void theGalleryIsUsedByKeyboard()
    {
        ui::ThemeManager themes;
        ui::ScenariosDialog dialog(offers, {}, themes);
        auto* gallery = dialog.findChild<Gallery*>();
        auto* search = dialog.findChild<QLineEdit*>();
        dialog.show();
        QVERIFY(QTest::qWaitForWindowExposed(&dialog));
        QTest::keyClick(search, Qt::Key_Down);
        QVERIFY(gallery->hasFocus());
        QTest::keyClick(gallery, Qt::Key_Right);
        QCOMPARE(dialog.scenario(), QString("02-split-vote"));
        QTest::keyClick(gallery, Qt::Key_Home);
        QCOMPARE(dialog.scenario(), QString("09-figure-8"));
        QTest::keyClick(gallery, Qt::Key_S, Qt::NoModifier); // belongs to the search
        QVERIFY(search->hasFocus());
        QCOMPARE(search->text(), QString("s"));
        search->clear();
        QTest::keyClick(gallery, Qt::Key_Return);
        QCOMPARE(dialog.result(), int(QDialog::Accepted));
    }

    void theListOfChaptersLeadsThroughTheGallery()
    {
        const auto course = [] {
            std::vector<Offer> all(27, offers().front());
            for (std::size_t i = 0; i < all.size(); ++i) {
                all[i].id = QString::number(i);
                all[i].chapter = QStringList{"Elections", "Logs", "Safety"}.at(static_cast<qsizetype>(i / 9));
                all[i].isDone = i < 11;
            }
            return all;
        };
        ui::ThemeManager themes;
        ui::ScenariosDialog dialog(course, {}, themes);
        dialog.show();
        QVERIFY(QTest::qWaitForWindowExposed(&dialog));
        auto* gallery = dialog.findChild<Gallery*>();
        auto* chapters = dialog.findChild<ChapterList*>();
        QCOMPARE(chapters->count(), 3);
        QCOMPARE(chapters->item(0)->text(), QString("Elections ✓"));
        QCOMPARE(chapters->item(1)->text(), QString("Logs (2/9)"));
        QTest::mouseClick(chapters->viewport(), Qt::LeftButton, {}, chapters->visualItemRect(chapters->item(1)).center());
        QCOMPARE(dialog.scenario(), QString("9"));
        QCOMPARE(gallery->topCard(), 9);
        gallery->verticalScrollBar()->setValue(0);
        QCOMPARE(chapters->currentRow(), 0);
        QTest::keyClick(gallery, Qt::Key_End);
        QCOMPARE(chapters->currentRow(), 2);
        dialog.findChild<QLineEdit*>()->setText("Safety");
        QCOMPARE(chapters->count(), 1);
    }

    void aPageUpOrDownTakesTheChoiceAlong()
    {
        ui::ThemeManager themes;
        const ScenarioList list(std::vector<Offer>(40, offers().front()));
        Gallery gallery(list, {}, themes);
        gallery.resize(500, 700);
        gallery.show();
        QVERIFY(QTest::qWaitForWindowExposed(&gallery));
        gallery.setCurrent(0);
        QTest::keyClick(&gallery, Qt::Key_PageDown);
        QVERIFY(gallery.current() > gallery.layoutNow().columns); // more than a row
        QVERIFY(gallery.viewport()->rect().contains(gallery.itemRect(gallery.current())));
        QTest::keyClick(&gallery, Qt::Key_PageUp);
        QCOMPARE(gallery.current(), 0);
    }

    void theGalleryGivesTheScenarioAndTheVariantThatWereChosen()
    {
        ui::ThemeManager themes;
        ui::ScenariosDialog dialog(offers, {}, themes);
        QCOMPARE(dialog.scenario(), QString("09-figure-8"));
        QCOMPARE(dialog.variant(), QString("standard"));
        QVERIFY(!shows(dialog, "Own term only")); // it would answer the question
        for (QRadioButton* choice : dialog.findChildren<QRadioButton*>()) {
            if (choice->text() == "Without the rule")
                choice->click();
        }
        QCOMPARE(dialog.variant(), QString("old-terms-count"));
        QVERIFY(shows(dialog, "Own term only"));
        dialog.findChild<QLineEdit*>()->setText("timers");
        QCOMPARE(dialog.scenario(), QString("02-split-vote"));
        QCOMPARE(dialog.variant(), QString("standard"));
        dialog.findChild<QLineEdit*>()->setText("nothing of the kind");
        QVERIFY(!buttonNamed(dialog, "Play")->isEnabled());
        QVERIFY(shows(dialog, "No lesson"));
    }

    void theGalleryIsReadAnewInAnotherLanguage()
    {
        ui::ThemeManager themes;
        bool isGerman = false;
        const auto spoken = [&isGerman] {
            std::vector<Offer> all = offers();
            if (isGerman)
                all[0].title = "Figur 8", all[1].title = "Gespaltene Stimmen", all[0].variants[1].title = "Ohne die Regel";
            return all;
        };
        ui::ScenariosDialog dialog(spoken, {}, themes);
        dialog.findChild<QLineEdit*>()->setText("taken away");
        for (QRadioButton* choice : dialog.findChildren<QRadioButton*>()) {
            if (choice->text() == "Without the rule")
                choice->click();
        }
        isGerman = true;
        QEvent change(QEvent::LanguageChange);
        QCoreApplication::sendEvent(&dialog, &change);
        QVERIFY(shows(dialog, "Figur 8"));
        QVERIFY(!shows(dialog, "Figure 8"));
        // What was searched for and chosen stays.
        QCOMPARE(dialog.findChild<Gallery*>()->itemCount(), 1);
        QCOMPARE(dialog.scenario(), QString("09-figure-8"));
        QCOMPARE(dialog.variant(), QString("old-terms-count"));
        const auto choices = dialog.findChildren<QRadioButton*>();
        const auto chosen = std::find_if(choices.begin(), choices.end(), [](const QRadioButton* each) { return each->isChecked(); });
        QVERIFY(chosen != choices.end());
        QCOMPARE((*chosen)->text(), QString("Ohne die Regel"));
    }

    void thePanelShowsTheCaptionItsRuleAndWhatWentWrong()
    {
        ui::ThemeManager themes;
        StoryPanel panel(themes);
        panel.setStory(story());
        QVERIFY(!shows(panel, "First."));
        panel.setPosition({0, false, StoryPanel::Place::Story});
        QCOMPARE(panel.caption(), QString("First."));
        QVERIFY(shows(panel, "Why first."));
        QVERIFY(shows(panel, "1 of 2"));
        QVERIFY(shows(panel, "S1 leads"));
        QVERIFY(shows(panel, "S2 is &lt;up&gt;")); // a file's words are no markup
        QVERIFY(shows(panel, "S2: down"));
        Story asExpected = story();
        asExpected.captions[0].expected.pop_back();
        panel.retell(asExpected);
        QVERIFY(!shows(panel, "S1 leads"));
        panel.setPosition({2, false, StoryPanel::Place::Story});
        QVERIFY(shows(panel, "The end"));
        QVERIFY(!buttonNamed(panel, "Next")->isEnabled());
    }

    void aPredictionIsAnsweredBeforeItsOutcomeIsTold()
    {
        ui::ThemeManager themes;
        StoryPanel panel(themes);
        panel.setStory(story());
        panel.setPosition({1, false, StoryPanel::Place::Story});
        QVERIFY(shows(panel, "Is it committed?"));
        QVERIFY(!shows(panel, "commit 0"));
        QVERIFY(!shows(panel, "Its term is old."));
        buttonNamed(panel, "Yes")->click();
        QVERIFY(shows(panel, "Not quite. The answer is “No”. Its term is old."));
        QVERIFY(shows(panel, "commit 0"));
        buttonNamed(panel, "No")->click();
        QVERIFY(shows(panel, "Correct. Its term is old."));
        panel.setPosition({0, false, StoryPanel::Place::Story});
        QVERIFY(!shows(panel, "Is it committed?"));
    }

    void aWrongAnswerGetsItsOwnExplanationAndAnotherTry()
    {
        ui::ThemeManager themes;
        StoryPanel panel(themes);
        Story told = story();
        told.captions[1].question = Question{"Which?", {"A", "B", "C"}, {2}, {}, {"Not A.", "Not B.", "Because C."}};
        panel.setStory(told);
        panel.setPosition({1, false, StoryPanel::Place::Story});
        buttonNamed(panel, "B")->click();
        QVERIFY(shows(panel, "Not quite. Not B. Try again."));
        QVERIFY(!shows(panel, "Not A.") && !shows(panel, "Because C.") && !shows(panel, "commit 0"));
        buttonNamed(panel, "C")->click();
        QVERIFY(shows(panel, "Correct. Because C.") && shows(panel, "commit 0"));
    }

    void theMoralComesAtTheEndOfARunThatPassed()
    {
        ui::ThemeManager themes;
        StoryPanel panel(themes);
        Story told = story();
        told.moral = "Count carefully.";
        panel.setStory(told);
        for (const int caption : {0, 1, 2}) {
            panel.setPosition({caption, false, StoryPanel::Place::Story});
            QCOMPARE(shows(panel, "Takeaway: Count carefully."), caption == 2);
        }
        told.passed = false;
        told.failures = QStringList{"the key is wrong"};
        panel.retell(told);
        QVERIFY(!shows(panel, "Count carefully.") && shows(panel, "the key is wrong"));
    }

    void aLessonsTextStaysText()
    {
        const QString text = "R&D <h1>%1</h1> &lt;";
        const QString onButton = "R&&D <h1>%1</h1> &&lt;";
        const auto plainLabels = [&text](const QWidget& widget) {
            const auto all = widget.findChildren<QLabel*>();
            return std::count_if(all.begin(), all.end(), [&text](const QLabel* each) { return each->text().contains(text) && each->textFormat() == Qt::PlainText; });
        };
        ui::ThemeManager themes;
        StoryPanel panel(themes);
        panel.setStory({text, text, {{1, {}, text, text, Question{text, {text, "No"}, {0}, text}, {{text, false, {}}}, true}}, 1, true, {}, text});
        panel.setPosition({0, false, StoryPanel::Place::Story});
        QVERIFY(buttonNamed(panel, onButton));
        buttonNamed(panel, onButton)->click();
        QCOMPARE(plainLabels(panel), 6); // title, caption, reason, question, explanation, moral
        QVERIFY(shows(panel, text.toHtmlEscaped()));
        const Offer offer{"id", 1, text, text, {}, {}, 1, {{"standard", {}, {}, {}}, {"other", text, text, {}}}, Group::Others, text};
        const ui::ScenariosDialog dialog([&offer] { return std::vector{offer}; }, {}, themes);
        QCOMPARE(plainLabels(dialog), 4);
        QCOMPARE(dialog.findChildren<QRadioButton*>().last()->text(), onButton);
    }

    void inAnotherLanguageThePlaceAndTheAnswerStay()
    {
        ui::ThemeManager themes;
        StoryPanel panel(themes);
        panel.setStory(story());
        panel.setPosition({1, false, StoryPanel::Place::Story});
        buttonNamed(panel, "Yes")->click();
        Story german = story();
        german.title = "Figur 8";
        german.captions[1].text = "Zweitens.";
        german.captions[1].question = Question{"Ist es festgeschrieben?", {"Ja", "Nein"}, {1}, "Sein Term ist alt."};
        panel.retell(german);
        QCOMPARE(panel.caption(), QString("Zweitens."));
        QVERIFY(shows(panel, "Ist es festgeschrieben?"));
        QVERIFY(shows(panel, "Sein Term ist alt."));
        QCOMPARE(buttonNamed(panel, "Yes"), nullptr);
        QVERIFY(buttonNamed(panel, "Ja")->isChecked());
        QVERIFY(shows(panel, "2 of 2"));
    }

    void aLongAnswerStandsWhollyInANarrowPanel()
    {
        ui::ThemeManager themes;
        StoryPanel panel(themes);
        Story told = story();
        const QString sentence = "It is in the log twice; the session table lets it take effect once, and the second copy does nothing at all";
        told.captions[1].question->answers = {sentence, "No"};
        panel.setStory(told);
        panel.setPosition({1, false, StoryPanel::Place::Story});
        panel.resize(330, 300);
        panel.show();
        QVERIFY(QTest::qWaitForWindowExposed(&panel));
        const auto all = panel.findChildren<QPushButton*>();
        const auto found = std::find_if(all.begin(), all.end(), [&](const QPushButton* each) { return each->accessibleName() == sentence; });
        QVERIFY(found != all.end());
        QCOMPARE((*found)->text().simplified(), sentence); // in more lines than one
        QVERIFY((*found)->text().contains(QLatin1Char('\n')));
        QTRY_VERIFY((*found)->geometry().right() < (*found)->parentWidget()->width());
        QVERIFY((*found)->width() >= (*found)->sizeHint().width());
        panel.resize(1200, 300);
        QTRY_COMPARE((*found)->text(), sentence);
    }

    void aRunOfOnesOwnIsNotCalledTheScenario()
    {
        ui::ThemeManager themes;
        StoryPanel panel(themes);
        panel.setStory(story());
        QSignalSpy back(&panel, &StoryPanel::backToStoryWanted);
        panel.setPosition({1, false, StoryPanel::Place::OtherBranch});
        panel.setLead(StoryPanel::Lead::Student);
        QVERIFY(!shows(panel, "Second."));
        QVERIFY(buttonNamed(panel, "Next")->isVisibleTo(&panel) && buttonNamed(panel, "Next")->isEnabled());
        buttonNamed(panel, "Back to the lesson")->click();
        QCOMPARE(back.count(), 1);
    }
};

RAFTARIUM_TEST(ScenariosTest, QApplication)

} // namespace tst_scenarios

#include "tst_scenarios.moc"
