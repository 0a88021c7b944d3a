// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/consensus/ruleset.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/scenario/texts.h"
#include "raftcore/teaching/course/course.h"
#include "tests/app/window/layout/shownwindow.h"
#include "tests/app/window/scenarios/lessonroom.h"
#include "tests/app/window/wholewindow.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"
#include "ui/scenarios/exercisepanel.h"

#include <QMenuBar>
#include <QScrollArea>

#include <ranges>

namespace tst_pathtext {

using namespace lessonroom;
using raft::course::Lesson;

std::vector<Lesson> stopsOfPath()
{
    std::vector<Lesson> stops;
    for (const raft::course::Chapter& chapter : raft::course::shippedCourse().chapters)
        std::ranges::copy_if(chapter.lessons, std::back_inserter(stops), &Lesson::stop);
    std::ranges::sort(stops, {}, &Lesson::stop);
    return stops;
}

std::vector<std::string> variantsOf(const Lesson& stop)
{
    std::vector<std::string> names{"standard"};
    names.insert(names.end(), stop.variants.begin(), stop.variants.end());
    return names;
}

// Knows which words of the glossary a student has met.
class Vocabulary {
public:
    Vocabulary()
    {
        // The path uses these in their everyday sense, or they are the names of its own buttons.
        const QStringList everyday{"Action", "Course",   "Event", "Harm", "Lesson", "Link", "Move",
                                   "Run",    "Rejected", "Rule",  "Step", "Stop",   "Tap"};
        QFile file(testclass::sourcePath("docs/glossary.md"));
        const QString text = file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
        const QRegularExpression row(R"(^\| (?!Name )([^|]+?) \|)", QRegularExpression::MultilineOption);
        for (const QRegularExpressionMatch& match : row.globalMatch(text)) {
            if (const QString name = match.captured(1); !everyday.contains(name))
                m_unknown.insert(name, patternOf(name));
        }
    }

    [[nodiscard]] bool isUnknown(const QString& name) const { return m_unknown.contains(name); }
    void learn(const QString& name) { m_unknown.remove(name); }
    [[nodiscard]] QStringList unknownIn(const QString& text) const
    {
        QStringList found;
        for (const auto& [name, pattern] : m_unknown.asKeyValueRange()) {
            if (text.contains(pattern))
                found << name;
        }
        return found;
    }

private:
    // "Step down" also finds "steps down", "Entry" finds "entries", and "Committed" finds "commit".
    static QRegularExpression patternOf(QString name)
    {
        name.replace(QRegularExpression("^Committed$"), "(un)?commit(ted)?")
            .replace(QRegularExpression("^Par$"), "Par(?=:)")
            .replace(QRegularExpression("y$"), "(y|ies|ied)")
            .replace("Step down", "step(s|ped)? down");
        return QRegularExpression("\\b" + name + "(s|ed|ing)?\\b", QRegularExpression::CaseInsensitiveOption);
    }

    QMap<QString, QRegularExpression> m_unknown;
};

// Reads each screen of a stop, as it is drawn.
class Reader {
public:
    explicit Reader(Room& room) : m_room(room) { }

    QStringList problems;

    void beginStop(const Lesson& stop)
    {
        m_stop = stop.stop;
        for (const std::string& name : stop.introduces.value_or(std::vector<std::string>())) {
            m_promised << QString::fromStdString(name);
            if (!m_words.isUnknown(m_promised.last()))
                complain("introduces a word that is known, or not in the glossary: " + m_promised.last());
        }
    }

    // Only a caption, the line under it, or a challenge's task and takeaway can explain a word.
    // The way to that text may already show it.
    void learnFrom(const QString& text)
    {
        for (const QString& name : m_words.unknownIn(text)) {
            if (m_promised.removeOne(name))
                m_words.learn(name);
        }
    }

    void readScreen()
    {
        Q_EMIT m_room.window.session().refreshed();
        settle();
        m_room.picture.repaint();
        QStringList pieces;
        const auto add = [&pieces](const std::vector<legibility::Written>& texts) {
            for (const legibility::Written& each : texts)
                pieces << each.text.trimmed();
        };
        add(legibility::textsOf(m_room.picture.shownPicture(), m_room.themes.theme()));
        for (QWidget* widget : m_room.window.findChildren<QWidget*>()) {
            // A title announces its stop's words, and the menus are the same outside of the path.
            if (widget->isVisible() && widget->objectName() != u"storyTitle"
                && qobject_cast<QMenuBar*>(widget) == nullptr)
                add(wholewindow::textsOf(*widget));
        }
        pieces << m_room.window.windowTitle().remove(QString::fromStdString(m_room.lessons.playing()->title));
        const QString screen = pieces.join(u' ');
        qCDebug(m_transcript).noquote() << "Stop" << m_stop << screen;
        for (const QString& name : m_words.unknownIn(screen))
            complain("uses a word that nobody has explained: " + name);
        if (screen.contains(QRegularExpression(R"(Lesson \d)")))
            complain("shows the number of its lesson");
    }

    void endStop()
    {
        for (const QString& name : std::exchange(m_promised, {}))
            complain("never explains " + name);
    }

private:
    void complain(const QString& what)
    {
        if (const QString problem = QStringLiteral("Stop %1 %2").arg(m_stop).arg(what);
            !problems.contains(problem))
            problems << problem;
    }

    Room& m_room;
    QLoggingCategory m_transcript{"path", QtInfoMsg}; // QT_LOGGING_RULES=path.debug=true prints each screen.
    Vocabulary m_words;
    QStringList m_promised;
    int m_stop = 0;
};

// The rules for the text of the built-in path.
class PathTextTest : public QObject {
    Q_OBJECT

    static bool opensWith(Room& room, const std::function<void()>& act)
    {
        const QSignalSpy changed(&room.lessons, &app::LessonController::changed);
        act();
        const bool isOpen =
            eventually([&] { return !changed.isEmpty() && room.lessons.playing() != nullptr; });
        settle();
        return isOpen;
    }

    static bool readLesson(Room& room, Reader& reader)
    {
        constexpr std::uint64_t stillsOfWay = 4;
        const auto captions = room.teller.story().captions;
        for (std::size_t i = 0; i < captions.size(); ++i) {
            if (!room.goTo(i))
                return false;
            reader.learnFrom(captions[i].text + u' ' + captions[i].why);
            const std::uint64_t way = i > 0 ? captions[i].n - captions[i - 1].n : 0;
            for (std::uint64_t still = 1; way > 1 && still <= stillsOfWay; ++still) {
                room.window.session().seekEvent(captions[i - 1].n + way * still / (stillsOfWay + 1));
                reader.readScreen();
            }
            if (!room.goTo(i))
                return false;
            reader.readScreen();
            const auto& question = captions[i].question;
            for (std::size_t k = 0; question && std::cmp_less(k, question->answers.size()); ++k) {
                ui::scenarios::Picks wrong = ui::scenarios::afterClick(*question, question->right, k);
                if (wrong != question->right)
                    room.answer(wrong);
                reader.readScreen();
            }
            if (question) {
                room.answer(question->right);
                reader.readScreen();
            }
        }
        return true;
    }

    static bool readChallenge(Room& room, Reader& reader)
    {
        reader.learnFrom(QString::fromStdString(room.lessons.playing()->about));
        const auto questions = room.window.findChild<ui::scenarios::ExercisePanel*>()->questions();
        for (const ui::scenarios::Question& question : questions) {
            for (std::size_t i = 0; std::cmp_less(i, question.answers.size()); ++i) {
                room.answer({i});
                reader.readScreen();
            }
            room.answer(question.right);
            room.next().click();
        }
        reader.readScreen();
        const auto solution = room.lessons.playing()->exercise->solution;
        for (const raft::scenario::Step& step : solution) {
            if (&step == &solution.back())
                reader.learnFrom(QString::fromStdString(room.lessons.playing()->moral));
            room.move(step);
            reader.readScreen();
        }
        if (!room.shows("Solved"))
            return false;
        room.next().click();
        const bool isTold = eventually([&] { return room.shows("With the true rule,"); });
        reader.readScreen();
        return isTold;
    }

private Q_SLOTS:
    void theVocabularyFindsAWordInItsForms()
    {
        Vocabulary words;
        words.learn("Leader");
        QCOMPARE(words.unknownIn("The leader steps down, and its entries stay uncommitted. Seed 4, Par: 2"),
                 QStringList({"Committed", "Entry", "Par", "Seed", "Step down"}));
    }

    void nothingIsUsedBeforeItIsExplained()
    {
        const OwnSettings settings;
        Room room;
        Reader reader(room);
        QString onward = "Start the course";
        settle();
        const std::vector<Lesson> stops = stopsOfPath();
        for (const Lesson& stop : stops | std::views::take(testclass::sample(4UZ, stops.size()))) {
            reader.beginStop(stop);
            for (const std::string& variant : variantsOf(stop)) {
                QPushButton* button = room.button(variant == "standard" ? onward : "The other ending");
                QVERIFY2(button != nullptr && opensWith(room, [button] { button->click(); }),
                         stop.id.c_str());
                QVERIFY2(stop.scenario.exercise ? readChallenge(room, reader) : readLesson(room, reader),
                         stop.id.c_str());
            }
            reader.endStop();
            onward = "Next stop";
        }
        QTextStream(stdout) << reader.problems.join(u'\n'); // Qt Test would cut a long message short.
        QCOMPARE(reader.problems.size(), 0);
    }

    void itPlaysFigure2Alone()
    {
        for (const Lesson& stop : stopsOfPath()) {
            raft::RuleBook wanted = raft::rulesOf(raft::RuleSet::Basic);
            // A server that is alone has no leader from which to learn its commit index again.
            wanted.set(raft::Rule::SaveCommitIndex, stop.scenario.cluster.nodes == 1);
            for (const std::string& variant : variantsOf(stop))
                QVERIFY2(stop.scenario.exercise || stop.scenario.clusterOf(variant)->rules == wanted,
                         stop.id.c_str());
        }
    }

    void eachSafetyRuleIsBrokenJustBeforeItIsTaught()
    {
        using raft::Rule;
        const std::vector<Lesson> stops = stopsOfPath();
        for (const auto& [rule, words] :
             {std::pair(Rule::OneVoteATerm, "one vote per term|votes (only )?once|not voted|a new vote"),
              {Rule::ElectionRestriction, "election restriction|up-to-date|den(y|ies|ied) (its|their) vote"},
              {Rule::CommitOwnTermOnly, "entry of (its|the leader.s) own term"}}) {
            const auto challenge = std::ranges::find_if(stops, [rule](const Lesson& stop) {
                return stop.scenario.exercise && !stop.scenario.cluster.rules.isOn(rule);
            });
            const auto teacher = std::ranges::find_if(stops, [words](const Lesson& stop) {
                const auto statesRule = [words](const std::string& text) {
                    return QString::fromStdString(text).contains(QRegularExpression(words));
                };
                return !stop.scenario.exercise && std::ranges::any_of(textsIn(stop.scenario), statesRule);
            });
            QVERIFY2(challenge != stops.end() && teacher != stops.end(), words);
            QCOMPARE(teacher->stop, challenge->stop + 1);
        }
    }

    void crashesRestartsAndPartitionsAreToldWhenTheyHappen()
    {
        using namespace raft::trace;
        for (const Lesson& stop : stopsOfPath()) {
            for (const std::string& variant :
                 stop.scenario.exercise ? std::vector<std::string>() : variantsOf(stop)) {
                const auto run = raft::scenario::run(stop.scenario, variant);
                const auto& moments = run->report.moments;
                std::set<FaultId> partitions;
                run->lab->trace()->forEach(1, run->report.events, [&](const Event& event) {
                    const auto* began = std::get_if<FaultBegan>(&event.body);
                    const auto* healed = std::get_if<FaultHealed>(&event.body);
                    if (began != nullptr && std::holds_alternative<fault::Partition>(began->fault))
                        partitions.insert(began->id);
                    const FaultId fault = began != nullptr ? began->id : healed != nullptr ? healed->id : 0;
                    const QString word = std::holds_alternative<Stopped>(event.body) ? "crashed|is down"
                        : std::holds_alternative<Started>(event.body)                ? "restarted|is back"
                        : partitions.contains(fault)                                 ? "partition"
                                                                                     : QString();
                    const auto next =
                        std::ranges::lower_bound(moments, event.n, {}, &raft::scenario::Moment::n);
                    // No message has crossed the network in between.
                    const bool isTold = next != moments.end()
                        && next->at - event.t < std::chrono::milliseconds(10)
                        && QString::fromStdString(next->caption).contains(QRegularExpression(word));
                    if (event.n > moments.front().n && !word.isEmpty() && !isTold)
                        QTest::qFail(qPrintable(QStringLiteral("%1 does not tell event %2: %3")
                                                    .arg(stop.id.c_str())
                                                    .arg(event.n)
                                                    .arg(word)),
                                     __FILE__, __LINE__);
                    return true;
                });
            }
        }
    }

    void eachStopHasTheTimeToBeRead()
    {
        constexpr double secondsOfWord = 0.3, secondsOfCaption = 2, secondsOfQuestion = 15;
        const auto wordsIn = [](const std::string& text) {
            return static_cast<double>(QString::fromStdString(text).split(u' ', Qt::SkipEmptyParts).size());
        };
        int minutes = 0;
        for (const Lesson& stop : stopsOfPath()) {
            double seconds = secondsOfWord * wordsIn(stop.scenario.moral);
            for (const raft::scenario::Step& step : stop.scenario.steps) {
                if (std::ranges::none_of(variantsOf(stop),
                                         [&](const auto& name) { return isTold(step, name); }))
                    continue;
                std::string text = step.caption + ' ' + step.why;
                for (const auto& lines : step.sheet)
                    std::ranges::for_each(lines, [&text](const std::string& line) { text += ' ' + line; });
                if (step.ask) {
                    text += ' ' + step.ask->text + ' ' + step.ask->keys.at(*step.ask->right.begin()).why;
                    for (const std::string& answer : step.ask->answers)
                        text += ' ' + answer;
                }
                seconds +=
                    secondsOfWord * wordsIn(text) + secondsOfCaption + (step.ask ? secondsOfQuestion : 0);
            }
            QVERIFY2(seconds <= 60 * stop.minutes,
                     qPrintable(QStringLiteral("%1: %2 s").arg(stop.id.c_str()).arg(seconds)));
            minutes += stop.minutes;
        }
        QCOMPARE_LE(minutes, 70);
    }

    void eachQuestionOfTheTestPointsBackToItsStop()
    {
        const std::vector<Lesson> stops = stopsOfPath();
        std::set<int> reviewed;
        for (const raft::scenario::Step& step : stops.back().scenario.steps) {
            if (!step.ask)
                continue;
            const auto stop = std::ranges::find(stops, step.ask->review, &Lesson::id);
            QVERIFY2(stop != stops.end(), step.ask->text.c_str());
            QCOMPARE(step.ask->why, "See stop " + std::to_string(stop->stop) + ".");
            reviewed.insert(stop->stop);
        }
        QCOMPARE(reviewed.size(), 11U);
    }
};

RAFTARIUM_TEST(PathTextTest, QApplication)

} // namespace tst_pathtext

#include "tst_pathtext.moc"
