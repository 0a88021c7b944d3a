// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/teaching/page/player.h"
#include "raftcore/teaching/page/runlink.h"
#include "raftcore/text/language.h"
#include "raftcore/trace/file.h"
#include "tests/raftcore/analysis/why/runs.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"
#include "ui/why/whyview.h"

namespace tst_sameanswers {

using namespace raft;
using namespace std::chrono_literals;

namespace {

QJsonObject askPage(page::Player& player, const QJsonObject& request)
{
    const std::string reply = player.answer(QJsonDocument(request).toJson().toStdString());
    return QJsonDocument::fromJson(QByteArray::fromStdString(reply)).object();
}

QJsonObject askCommandLine(const QStringList& arguments)
{
    QProcess program;
    program.start(testclass::buildPath("bin/raftarium-cli"), QStringList{"why", "--json"} + arguments);
    program.waitForFinished();
    return QJsonDocument::fromJson(program.readAllStandardOutput()).object();
}

QStringList linesOf(const QJsonValue& question, const QJsonObject& answer)
{
    QStringList lines{question.toString(), answer["verdict"].toString(), answer["limit"].toString()};
    for (const auto& reason : answer["reasons"].toArray())
        lines << reason.toObject()["text"].toString();
    return lines;
}

} // namespace

// The Why panel is open all the time, so it has answered at other instants before, as it does in a saved layout.
class SameAnswersTest : public QObject {
    Q_OBJECT

    QTranslator m_plurals;

private Q_SLOTS:
    void initTestCase() // The language is the command line's.
    {
        QLocale::setDefault(QLocale(QLocale::English));
        useQtLanguage();
        QVERIFY(m_plurals.load(QStringLiteral(":/i18n/raftarium_en.qm")));
        QCoreApplication::installTranslator(&m_plurals);
    }

    void theWindowThePageAndTheCommandLineAgree_data()
    {
        QTest::addColumn<QString>("options");
        QTest::newRow("lossy leader")
            << "--seed 1 --rules basic --delay 12ms --jitter 3ms --disk-latency 5ms "
               "--loss 99%,to=leader@1s --write x@1.1s,node=S4";
        raft::test::Prng prng(51);
        for (int i = 0; i < testclass::sample(1, 8, 100); ++i)
            QTest::addRow("generated %d", i) << whyruns::generatedOptions(prng);
    }

    void theWindowThePageAndTheCommandLineAgree()
    {
        QFETCH(QString, options);
        constexpr Time end = 2500ms;
        std::unique_ptr<cluster::Lab> first;
        whyruns::record(options, end, first, true);
        QVERIFY(first);
        page::LinkedRun run{first->options(), end};
        run.options.schedule = first->schedule();
        const auto link = page::linkTo(run);
        QVERIFY(link);
        page::Player player;
        QVERIFY(
            !askPage(player, {{"ask", "run"}, {"link", QString::fromStdString(*link)}}).contains(u"error"));

        cluster::Lab lab(page::runOfLink(*link)->options, scenario::monitors());
        lab.runUntil(end);
        const QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("run.raftlog"));
        QVERIFY(trace::saveFile(path.toStdString(), *lab.trace()));

        ui::ThemeManager themes;
        ui::Session session;
        ui::WhyView view(session, themes);
        view.show();
        const auto loaded = trace::loadFile(path.toStdString());
        QVERIFY(loaded);
        auto walked = std::make_unique<trace::History>(loaded->store); // as the window's reader leaves it
        walked->walkTo(loaded->store->size());
        session.open(nullptr, loaded->store, std::move(walked));

        const std::pair<Time, QString> asked[] = {
            {loaded->store->lastTime(), {}}, {1101ms, {}}, {1800ms, {}}, {1500ms, "S2"}, {2200ms, "S2"}};
        for (const auto& [at, node] : asked) {
            session.seek(at);
            session.select(node.isEmpty() ? ui::Subject() : ui::NodeRef{NodeId(node.toStdString())});
            QVERIFY(QTest::qWaitFor([&view] { return view.isSettled(); }, 60'000));
            const ui::why::Answer& shown = view.answer();
            QStringList plain{shown.question.words, shown.verdict, shown.limit};
            QStringList cited = plain;
            for (const ui::why::Reason& reason : shown.reasons) {
                plain << reason.sentence;
                if (!reason.experiment || reason.experiment->symptom) // The page offers no comparison.
                    cited << reason.toText();
            }

            QStringList arguments{path, "--at", QStringLiteral("%1us").arg(at.count())};
            if (!node.isEmpty())
                arguments << "--node" << node;
            const QJsonObject printed = askCommandLine(arguments);
            QCOMPARE(linesOf(printed["question"], printed), plain);
            QCOMPARE(printed["help"].toString(), QString(shown.help));

            const QJsonObject drawn = askPage(player,
                                              {{"ask", "why"},
                                               {"event", static_cast<qint64>(session.state().n)},
                                               {"time", static_cast<qint64>(at.count())},
                                               {"node", node}});
            QCOMPARE(linesOf(drawn["questions"][drawn["asked"].toInt()], drawn), cited);
            QCOMPARE(drawn["actions"].toArray().size(), std::ssize(shown.actions));
        }
    }

    void anotherInstantsResultDoesNotHideACause_data()
    {
        QTest::addColumn<bool>("isMoving");
        QTest::newRow("at rest") << false;
        QTest::newRow("playing") << true;
    }

    void anotherInstantsResultDoesNotHideACause()
    {
        QFETCH(bool, isMoving);
        std::shared_ptr<const trace::TraceStore> store;
        whyruns::record(QStringLiteral("--loss 99%,to=leader@1s --rules basic --write x@1.1s,node=S3"), 2s,
                        store);
        QVERIFY(store);
        ui::why::Hypothesis hypothesis;
        const auto keep = [&hypothesis](const ui::why::Hypothesis& made) {
            if (made.suspects.front().remedy.empty())
                hypothesis = made;
            return ui::why::Proof();
        };
        whyruns::firstAnswer(*store, ui::indexOf(*store), trace::History(store).stateAt(2s), 2s, {}, keep);
        ui::why::Hypothesis early = hypothesis;
        early.symptom.from = early.symptom.until = 1050ms; // Nothing waits yet.
        const trace::History history(store);
        ui::ProofQueue queue;
        QTRY_VERIFY(queue.proofOf(early, history, nullptr, isMoving).obstacle.isEmpty());
        QVERIFY(queue.proofOf(early, history, nullptr, isMoving).cures.empty());
        QTRY_COMPARE_WITH_TIMEOUT(queue.proofOf(hypothesis, history, nullptr, isMoving).cures.size(), 1U,
                                  60'000);
    }
};

RAFTARIUM_TEST(SameAnswersTest, QApplication)

} // namespace tst_sameanswers

#include "tst_sameanswers.moc"
