// SPDX-License-Identifier: MIT
// Gives each learned field of a correct lab a wrong meaning in turn. That may cost a verdict, but must make none.
#include "app/addons/outside/exam/labattempt.h"
#include "app/addons/outside/golab/lockstep/lockstep.h"
#include "app/addons/outside/golab/lockstep/rehearsal.h"
#include "app/addons/outside/golab/virtual/testrunner.h"
#include "app/addons/outside/host/lexicon.h"
#include "raftcore/scenario/monitorobserver.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>

namespace tst_misreading {

using namespace raft;
using outside::Lexicon;

namespace {

struct Misreading {
    QString name;
    std::shared_ptr<const Lexicon> lexicon;
};

// These fields have no meaning for us, but a wrong reading might give them one.
const std::map<QString, QString> otherRequestFields{
    {"RequestVote", "CandidateId"}, {"AppendEntries", "LeaderId"}, {"InstallSnapshot", "LeaderId"}};

std::vector<Misreading> misreadingsOf(const Lexicon& right)
{
    std::vector<Misreading> all;
    for (const auto& [method, learned] : right.methods) {
        for (const auto side : {&Lexicon::Method::request, &Lexicon::Method::reply}) {
            const bool isReply = side == &Lexicon::Method::reply;
            const auto add = [&, &method = method](std::string_view field, const QString& how,
                                                   const auto& spoil) {
                auto wrong = std::make_shared<Lexicon>(right);
                Lexicon::Meanings& meanings = wrong->methods[method].*side;
                meanings.overridesNames = true;
                spoil(meanings);
                all.push_back({QString("%1%2 %3 %4")
                                   .arg(method, isReply ? " reply" : "", std::string(field).c_str(), how),
                               wrong});
            };
            using Meanings = Lexicon::Meanings&;
            for (const auto& number : (learned.*side).numbers) {
                const std::string_view field = number.first;
                for (const int offset : {-1, 1})
                    add(field, QString("off by %1").arg(offset),
                        [&](Meanings m) { m.numbers[field].offset += offset; });
                add(field, "lost", [&](Meanings m) { m.numbers.erase(field); });
                const QString other = isReply ? "ConflictIndex" : otherRequestFields.at(method);
                add(field, "read from " + other,
                    [&](Meanings m) { m.numbers[field].path = Lexicon::Path{other}; });
                for (const auto& twin : (learned.*side).numbers) {
                    if (field < twin.first)
                        add(field, QString("swapped with ") + std::string(twin.first).c_str(),
                            [&](Meanings m) { std::swap(m.numbers[field], m.numbers[twin.first]); });
                }
            }
            if (!(learned.*side).answer)
                continue;
            const Lexicon::Answer answer = *(learned.*side).answer;
            const std::vector<QJsonValue> both{true, false};
            add("answer", "lost", [](Meanings m) { m.answer.reset(); });
            add("answer", "inverted", [&](Meanings m) { m.answer = {answer.path, answer.no, answer.yes}; });
            add("answer", "always yes", [&](Meanings m) { m.answer = {answer.path, both, {}}; });
            add("answer", "always no", [&](Meanings m) { m.answer = {answer.path, {}, both}; });
        }
    }
    return all;
}

QString violationIn(const trace::TraceStore& run)
{
    QString code;
    run.forEach(1, run.size(), [&code](const trace::Event& event) {
        if (const auto* violated = std::get_if<trace::Violated>(&event.body))
            code = QString::fromStdString(violated->why.code);
        return code.isEmpty();
    });
    return code;
}

// Each misreading takes every nth item or test, and the next one begins elsewhere.
std::size_t strideFor(std::size_t usual)
{
    if (qEnvironmentVariableIsSet("RAFTARIUM_ALL_VARIANTS"))
        return 1;
    return testclass::triesEverySeed() ? usual : 3 * usual;
}

} // namespace

class MisreadingTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    outside::Options m_options;
    std::vector<Misreading> m_misreadings;
    std::shared_ptr<const outside::LabBuild> m_examBuild;

    [[nodiscard]] exam::AttemptReport attempt(const exam::Item& item, std::shared_ptr<const Lexicon> lexicon,
                                              std::uint64_t seed) const
    {
        outside::Options options = m_options;
        options.lexicon = std::move(lexicon);
        options.isExam = true;
        options.seed = seed;
        options = exam::optionsFor(item, options);
        if (const auto obstacle = exam::whyNotFor(item, options))
            return *obstacle;
        cluster::Lab lab(outside::lockstepOptions(m_examBuild, options), scenario::monitors());
        return exam::attemptIn(lab, item, false);
    }

private Q_SLOTS:
    void initTestCase()
    {
        std::filesystem::copy(testclass::sourcePath("tests/app/addons/outside/golab/lab").toStdString(),
                              m_folder.path().toStdString(), std::filesystem::copy_options::recursive);
        QFile source(m_folder.filePath("src/timed/raft.go"));
        QVERIFY(source.open(QIODevice::ReadOnly));
        QByteArray text = source.readAll();
        source.close();
        // With the paper's names, nothing would have to be learned.
        char letter = 'A';
        for (const char* name : {"LastLogIndex", "LastLogTerm", "PrevLogIndex", "PrevLogTerm", "LeaderCommit",
                                 "LastIncludedIndex", "LastIncludedTerm", "VoteGranted", "Success"})
            text.replace(name, QByteArray(1, letter++));
        QVERIFY(source.open(QIODevice::WriteOnly) && source.write(text) > 0);
        source.close();
        m_options.kind = outside::Kind::Tap;
        m_options.play = m_options.isVirtual = true;
        m_options.directory = m_folder.filePath("src/timed");
        const auto built = outside::buildVirtual(m_options);
        QVERIFY(built && (*built)->misfit.isEmpty());
        m_examBuild = *built;
        m_options.lexicon = outside::rehearse(*m_examBuild, m_options);
        m_misreadings = misreadingsOf(*m_options.lexicon);
        QVERIFY2(m_misreadings.size() >= 70, qPrintable(QString::number(m_misreadings.size())));
    }

    void noItemFails()
    {
        const std::vector<exam::Item> items = exam::loadItems().value();
        const std::size_t stride = strideFor(15);
        std::map<exam::Ending, int> endings;
        QStringList failures;
        for (std::size_t k = 0; k < m_misreadings.size(); ++k) {
            for (std::size_t item = k % stride; item < items.size(); item += stride) {
                const exam::AttemptReport report = attempt(items[item], m_misreadings[k].lexicon, k + 1);
                ++endings[report.ending];
                const QString violation = report.trace ? violationIn(*report.trace) : QString();
                if (gradeOf(report.ending) == exam::Grade::Failed || !violation.isEmpty())
                    failures << m_misreadings[k].name + ", " + items[item].name.c_str() + ": " + report.reason
                            + violation;
            }
        }
        QVERIFY2(failures.isEmpty(), qPrintable(failures.join('\n')));
        QVERIFY(endings[exam::Ending::Unreadable] > 0 && endings[exam::Ending::Passed] > 0);
    }

    void noTestFails()
    {
        outside::Options options = m_options;
        options.play = false;
        const auto built = outside::buildVirtual(options);
        QVERIFY(built && (*built)->misfit.isEmpty());
        const std::vector<outside::Trial> tests =
            outside::TestRunner(*built, options, scenario::monitors, {}).selectedTests(false).value();
        const std::size_t stride = strideFor(tests.size());
        int warnings = 0;
        QStringList failures;
        for (std::size_t k = 0; k < m_misreadings.size(); ++k) {
            options.lexicon = m_misreadings[k].lexicon;
            const outside::TestRunner runner(*built, options, scenario::monitors, {});
            for (std::size_t test = k % stride; test < tests.size(); test += stride) {
                const outside::TestRun run = runner.confirmed(runner.run(tests[test]));
                warnings += run.hasUnconfirmed ? 1 : 0;
                if (run.result != outside::TestRun::Result::Passed)
                    failures << m_misreadings[k].name + ", " + tests[test].test + ": "
                            + violationIn(*run.store);
            }
        }
        QVERIFY2(failures.isEmpty(), qPrintable(failures.join('\n')));
        QVERIFY(warnings > 0); // Without the rule, these would have failed.
    }
};

RAFTARIUM_TEST(MisreadingTest, QCoreApplication)

} // namespace tst_misreading

#include "tst_misreading.moc"
