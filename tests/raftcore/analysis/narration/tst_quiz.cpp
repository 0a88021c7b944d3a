// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/analysis/narration/labels.h"
#include "raftcore/analysis/narration/quiz.h"
#include "raftcore/consensus/ruleset.h"
#include "tests/raftcore/analysis/narration/chaosrun.h"
#include "tests/support/testclass.h"

namespace tst_quiz {

namespace {

using namespace raft;
using ui::quiz::Quiz;
using ui::quiz::StepQuestion;

// Answers by Figure 2 and §5.3, from nothing but the words that a user reads.
class Student {
public:
    explicit Student(const StepQuestion& question)
        : m_words(question.situation + Text("\n") + question.facts)
        , m_first(std::max(1, number("from index")))
        , m_log(list("log"))
    { }

    [[nodiscard]] QString answer(const QString& question) const
    {
        if (question.contains("nextIndex"))
            return QString::number(nextIndex());
        if (question.contains("commit"))
            return commit();
        if (number("term") < number("currentTerm"))
            return "No: the term is old";
        return question.contains("grant") ? vote() : append();
    }

    // Writes "2 (×3)" out.
    static QString expanded(QString text)
    {
        static const QRegularExpression counted(R"((\d+) \(×(\d+)\))");
        for (auto run = counted.match(text); run.hasMatch(); run = counted.match(text))
            text.replace(run.capturedStart(), run.capturedLength(),
                         QStringList(run.captured(2).toInt(), run.captured(1)).join(", "));
        return text;
    }

private:
    [[nodiscard]] QString find(const QString& pattern) const
    {
        return QRegularExpression(pattern).match(m_words).captured(1);
    }
    [[nodiscard]] int number(const QString& name) const { return find(name + R"( (\d+))").toInt(); }
    [[nodiscard]] QStringList list(const QString& name) const
    {
        return expanded(find(name + R"( \[(.*?)\])")).split(", ", Qt::SkipEmptyParts);
    }
    [[nodiscard]] int termAt(int index) const { return m_log.value(index - m_first).toInt(); }
    [[nodiscard]] QString sender() const { return find(R"((S\d+))"); }

    [[nodiscard]] QString vote() const
    {
        const QString votedFor = find(R"(votedFor (\w+))");
        if (number("term") == number("currentTerm") && votedFor != "none" && votedFor != sender())
            return "No: it has already voted";
        const int last = m_first + static_cast<int>(m_log.size()) - 1;
        return std::pair(termAt(last), last) > std::pair(number("lastLogTerm"), number("lastLogIndex"))
            ? "No: its own log is more up-to-date"
            : "Yes";
    }

    [[nodiscard]] QString append() const
    {
        if (termAt(number("prevLogIndex")) != number("prevLogTerm"))
            return "No: the logs do not match";
        QStringList log = m_log;
        int place = number("prevLogIndex") - m_first;
        for (const QString& term : list("entries")) {
            if (log.value(++place) != term)
                log = log.first(place) << term;
        }
        return QString("Yes: [%1]").arg(log.join(", "));
    }

    [[nodiscard]] int nextIndex() const
    {
        if (m_words.contains("no hint"))
            return number(R"(nextIndex\[\w+\])") - 1;
        if (!m_words.contains("begins at"))
            return number("(?:up to|ends at) index") + 1;
        const auto own = static_cast<int>(m_log.lastIndexOf(find(R"(has term (\d+))")));
        return own < 0 ? number("begins at index") : m_first + own + 1;
    }

    [[nodiscard]] QString commit() const
    {
        std::vector<int> copies;
        for (const QString& each : find("so far: (.*)").split(", "))
            copies.push_back(each.section('=', 0, 0) == sender() ? number("up to index")
                                                                 : each.section('=', 1).toInt());
        std::ranges::sort(copies, std::greater());
        const int reached = copies[copies.size() / 2];
        if (reached <= number("commitIndex"))
            return "No: too few copies";
        return termAt(reached) == number("currentTerm") ? QString("Yes, up to index %1").arg(reached)
                                                        : "No: the entry is from an earlier term";
    }

    QString m_words;
    int m_first;
    QStringList m_log;
};

// `choose` gives each answer. Returns the questions.
std::vector<StepQuestion> takeQuiz(Quiz& quiz, const std::shared_ptr<const trace::TraceStore>& run,
                                   const std::function<std::size_t(const StepQuestion&)>& choose)
{
    trace::History history(run);
    const index::RunIndex index = ui::indexOf(*run);
    std::vector<StepQuestion> asked;
    while (const auto* question =
               quiz.ask(asked.empty() ? 0 : asked.back().event - 1, run->size(), history, index))
        quiz.answer(choose(asked.emplace_back(*question)));
    return asked;
}

} // namespace

class QuizTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyQuestionCanBeAnsweredFromItsOwnWords()
    {
        std::set<ui::quiz::Topic> topics;
        std::size_t count = 0;
        for (std::uint64_t seed = 0; seed < (testclass::triesEverySeed() ? 150U : 36U); ++seed) {
            Quiz quiz;
            for (const StepQuestion& question : takeQuiz(
                     quiz, test::chaosRun(seed, rulesOf(allRuleSets.at(seed % 3))), &StepQuestion::right)) {
                const QString right = Student::expanded(question.answers.at(question.right).text);
                QVERIFY2(
                    Student(question).answer(question.text) == right,
                    qPrintable(QString("seed %1: %2\n%3").arg(seed).arg(QString(question.facts), right)));
                topics.insert(question.kind.topic);
                ++count;
            }
        }
        qInfo("%zu questions", count);
        QCOMPARE(topics.size(), 8U);
    }

    void anIdleClusterIsAskedAboutItsElectionOnly()
    {
        cluster::LabOptions options;
        options.rules = rulesOf(RuleSet::Basic);
        cluster::Lab lab(options);
        lab.runUntil(std::chrono::seconds(3));
        Quiz quiz;
        const auto asked = takeQuiz(quiz, lab.trace(), [](const auto&) { return 1; });
        QCOMPARE(asked.size(), 1U);
        QCOMPARE(asked[0].answers.size(), 2U); // Nothing suggests an earlier vote or a better log.
        QCOMPARE(QString(quiz.tally()), "0 of 1 right. Mistakes: old terms (1)");
    }

    void whatIsAnsweredWrongComesAgain()
    {
        const auto run = test::chaosRun(1, rulesOf(RuleSet::Basic));
        Quiz good;
        Quiz weak;
        const std::size_t few = takeQuiz(good, run, &StepQuestion::right).size();
        QCOMPARE(QString(good.tally()), QString("%1 of %1 right").arg(few));
        QVERIFY(takeQuiz(weak, run, [](const StepQuestion& each) { return each.right == 0 ? 1 : 0; }).size()
                > few);
    }
};

RAFTARIUM_TEST(QuizTest, QCoreApplication)

} // namespace tst_quiz

#include "tst_quiz.moc"
