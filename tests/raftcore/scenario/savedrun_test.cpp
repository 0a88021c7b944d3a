// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/files/input.h"
#include "raftcore/scenario/saved/savedrun.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <random>

namespace savedrun_test {

using namespace raft;
using namespace raft::scenario;
using namespace std::chrono_literals;

class SavedRunTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    QString m_path = m_folder.filePath("run.raftrun");
    SavedRun m_run;
    QByteArray m_packed;
    QByteArray m_text;
    std::vector<qsizetype> m_starts; // in m_text: of the `run` line, of each branch, and the end

    void addBranch(const char* name, std::size_t parent, const std::vector<Time>& appends)
    {
        cluster::LabOptions options;
        options.nodes = 3;
        cluster::Lab lab(options);
        for (const Time at : appends) {
            lab.runUntil(at);
            QVERIFY(lab.give(cluster::command::AppendCommand{{}, "you", {"set x 1"}, {}, {}}));
        }
        lab.runUntil(300ms);
        options.schedule = lab.schedule();
        m_run.branches.push_back({name,
                                  0,
                                  parent,
                                  0,
                                  {},
                                  {},
                                  {{3, 1ms, name}},
                                  lab.trace(),
                                  lab.trace()->size(),
                                  true,
                                  lab.now(),
                                  options});
    }

    Result<SavedRun> read(const QByteArray& bytes)
    {
        QFile file(m_path);
        if (!file.open(QIODevice::WriteOnly) || file.write(bytes) != bytes.size() || !file.flush())
            qFatal("The test cannot write its file.");
        return readSavedRun(m_path, {});
    }

    // The names of the branches that are as they were saved, and "!" for anything that is passed off as whole.
    QString wholeIn(const Result<SavedRun>& run) const
    {
        if (!run)
            return {};
        QString names;
        std::size_t place = 0;
        for (const SavedBranch& branch : run->branches) {
            ++place;
            if (branch.parent >= place || (branch.parent == 0) != (place == 1))
                names += u'!';
            if (branch.name == u"Recovered branch" && place == run->shown
                && run->remark.contains(u"was shown"))
                continue;
            const auto saved = std::ranges::find(m_run.branches, branch.name, &SavedBranch::name);
            const bool isSame = saved != m_run.branches.end() && branch.trace->size() == saved->events
                && countCommonEvents(*branch.trace, *saved->trace, saved->events) == saved->events
                && branch.now == saved->now && branch.bookmarks.size() == 1 && branch.setup
                && branch.setup->seed == saved->setup->seed;
            names += isSame ? branch.name : "!";
        }
        const bool hasLoss =
            names != u"ABCD" || run->activity != m_run.activity || run->playhead != m_run.playhead;
        return (hasLoss && run->remark.isEmpty()) || run->shown > place || run->compared > place ? "!"
                                                                                                 : names;
    }

    std::size_t partAt(qsizetype at) const
    {
        return static_cast<std::size_t>(std::ranges::upper_bound(m_starts, at) - m_starts.begin());
    }

private Q_SLOTS:
    // B is shown. D shares events with C, and all share events with the leading recording.
    void initTestCase()
    {
        addBranch("A", 0, {});
        addBranch("B", 1, {200ms});
        addBranch("C", 1, {150ms});
        addBranch("D", 3, {150ms, 250ms});
        m_run.shown = 2;
        m_run.compared = 4;
        m_run.playhead = 100ms;
        m_run.activity = "{\"z\": 18446744073709551615,\n\"hash\":\"Größe\"}";
        QVERIFY(writeSavedRun(m_path, m_run, Events::All, [](double) { return true; }));
        QFile file(m_path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        m_packed = file.readAll();
        m_text = QByteArray::fromStdString(*files::readText(m_path.toStdString(), 1U << 24U));
        for (qsizetype at = m_text.indexOf("{\"run\":"); at >= 0; at = m_text.indexOf("{\"branch\":", at + 1))
            m_starts.push_back(at);
        m_starts.push_back(m_text.size());
        const auto whole = read(m_packed);
        QCOMPARE(wholeIn(whole), "ABCD");
        QCOMPARE(whole->remark, "");
    }

    void aCutKeepsTheBranchesBeforeIt()
    {
        std::vector<qsizetype> cuts(m_starts.begin(), m_starts.end() - 1);
        for (qsizetype at = 0; at < m_text.size() - 1; at += 397)
            cuts.push_back(at);
        for (const qsizetype at : cuts) {
            const auto run = read(m_text.left(at));
            QCOMPARE(wholeIn(run), QString("ABCD").left(std::max(0, static_cast<int>(partAt(at + 1)) - 2)));
            const auto lines = static_cast<std::uint64_t>(m_text.left(at + 1).count('\n'));
            QCOMPARE(bool(run), lines > 1);
            if (run)
                QCOMPARE(run->branches[run->shown - 1].events, std::min(lines - 1, m_run.branches[1].events));
        }
    }

    void damageCostsOnlyTheBranchesThatNeedThatPart()
    {
        const QStringList survivors{"", "ABCD", "BCD", "ACD", "AB", "ABC"}; // by part
        for (unsigned seed = 0; seed < 900; ++seed) {
            std::mt19937 random(seed);
            const std::size_t part = seed % m_starts.size();
            const qsizetype begin = part == 0 ? 0 : m_starts[part - 1];
            const qsizetype length =
                std::min<qsizetype>(m_starts[part] - begin - 1, random() % 2 == 0 ? 300 : 1'000'000);
            const qsizetype at = begin + static_cast<qsizetype>(random()) % length;
            QByteArray damaged = m_text;
            if (const qsizetype line = m_text.left(at).lastIndexOf('\n') + 1; random() % 5 == 0)
                damaged.remove(line, m_text.indexOf('\n', at) + 1 - line);
            else
                damaged[at] = "0179x\"{\n"[random() % 8];
            const QString whole = wholeIn(read(damaged));
            QVERIFY2(!whole.contains(u'!')
                         && std::ranges::all_of(survivors[static_cast<int>(part)],
                                                [&](QChar name) { return whole.contains(name); }),
                     qPrintable(QString("seed %1, part %2: %3").arg(seed).arg(part).arg(whole)));
        }
    }

    void aBranchThatForkedBeforeABrokenLineIsWhole()
    {
        QCOMPARE(wholeIn(read(QByteArray(m_text).insert(m_starts[0] - 200, "\"\n"))), "ACD");
        const auto run = read(QByteArray(m_text).insert(m_starts[4] - 20, "\"\n"));
        QCOMPARE(wholeIn(run), "ABD");
        QCOMPARE(run->compared, std::size_t{3});
        QCOMPARE(run->remark,
                 "The saved run is damaged or incomplete. Branches lost: 1 of 4. Among them: C.");
    }

    void damagedGzipDataIsNeverPassedOffAsWhole()
    {
        for (qsizetype at = m_packed.size() - 1; at > 0; at -= 97) {
            const auto cut = read(m_packed.left(at));
            QVERIFY(!wholeIn(cut).contains(u'!') && (!cut || !cut->remark.isEmpty()));
            QByteArray flipped = m_packed;
            flipped[at] = static_cast<char>(flipped[at] ^ 4);
            QVERIFY2(!wholeIn(read(flipped)).contains(u'!'), qPrintable(QString::number(at)));
        }
        QCOMPARE(wholeIn(read(m_packed.chopped(4))), "ABCD");
    }

    void theCommandLineSaysTheSame()
    {
        const QList<QStringList> commands{
            {"trace", "check"}, {"trace", "stats"}, {"trace", "export", "--format", "csv"}, {"why"}};
        QByteArrayList files{m_text.left(40)};
        for (const qsizetype end : m_starts)
            files << m_text.left(end - 10) << QByteArray(m_text).replace(end - 10, 1, "#");
        for (const QByteArray& damaged : files) {
            const auto run = read(damaged);
            for (const QStringList& command : commands) {
                QProcess process;
                process.setProcessChannelMode(QProcess::MergedChannels);
                process.start(testclass::buildPath("bin/raftarium-cli"), command + QStringList{m_path});
                QVERIFY(process.waitForFinished());
                const QString said = QString::fromUtf8(process.readAll()).simplified();
                const bool failsCheck = command.contains("check") && !trace::loadFile(m_path.toStdString());
                QCOMPARE(process.exitCode(), run && !failsCheck ? 0 : 3);
                QVERIFY2(said.contains(u"damaged")
                             && said.contains(run ? run->remark : run.error().message.c_str()),
                         qPrintable(said));
                if (run && command.contains("check"))
                    QCOMPARE(said.count("Other branch"), std::ssize(run->branches) - 1);
            }
        }
    }

    void aLargeActivityComesBackOrIsRefusedWhenSaving()
    {
        SavedRun run = m_run;
        const QByteArray large = "{\"a\":\"" + QByteArray(6'000'000, 'x') + "\"}";
        run.activity = large;
        QVERIFY(writeSavedRun(m_path, run, Events::OnlyNeeded, [](double) { return true; }));
        run.activity += large;
        QVERIFY(!writeSavedRun(m_path, run, Events::OnlyNeeded, [](double) { return true; }));
        const auto kept = readSavedRun(m_path, {});
        QVERIFY(kept && kept->activity == large && kept->remark.isEmpty());
    }
};

RAFTARIUM_TEST(SavedRunTest, QCoreApplication)

} // namespace savedrun_test

#include "savedrun_test.moc"
