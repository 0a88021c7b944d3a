// SPDX-License-Identifier: MIT
// Members whose options plainLog and stateMachine differ. RAFTARIUM_SEEDS=FIRST-LAST chooses other seeds.
#include "tests/raftcore/node/simulation/threelogs.h"
#include "tests/support/testclass.h"

namespace mixedoptions_test {

using namespace raft;
using namespace raft::simulation;

namespace {

// Stores each entry as a key. With a `mark`, its snapshots are no longer those of the key-value store.
class Notebook final : public KeyValueMachine {
public:
    explicit Notebook(std::string mark) : m_mark(std::move(mark)) { }

    ApplyResult apply(const Entry& entry) override
    {
        Entry command = entry;
        command.data = isCommand(entry.data) ? entry.data : "set " + entry.data + " yes";
        return KeyValueMachine::apply(command);
    }
    [[nodiscard]] std::function<std::string()> snapshotLater() const override
    {
        return [mark = m_mark, store = KeyValueMachine::snapshotLater()] { return mark + store(); };
    }
    bool restore(std::string_view snapshot) override
    {
        return snapshot.starts_with(m_mark) && KeyValueMachine::restore(snapshot.substr(m_mark.size()));
    }

private:
    std::string m_mark;
};

void giveNotebook(NodeOptions& options, const std::string& mark = "")
{
    options.plainLog = false;
    options.stateMachine = [mark] { return std::make_unique<Notebook>(mark); };
}

bool hasStoppedFor(const Host& host, std::string_view option)
{
    return host.failure && host.failure->find(option) != std::string::npos;
}

Result<NewCluster> restoreFrom(const File& file, const NodeOptions& options)
{
    return makeNewCluster(file.restored.snapshot, file.restored.log, file.notes, options, 1, 1'000s);
}

NodeOptions optionsOfRestore()
{
    return {.id = NodeId("R"), .members = {{NodeId("R"), {QHostAddress::LocalHost, 8'000}}}};
}

// Each start draws new options, while notes are appended at all members.
class MixedRun : World {
public:
    explicit MixedRun(std::uint64_t seed) : World(seed), m_mark(dice.oneIn(2) ? "notebook" : "")
    {
        applied = [](const Host&, Index, const Entry&, std::uint64_t) { };
        Addresses members;
        for (auto k = static_cast<quint16>(3 + dice.below(3)); k > 0; --k)
            members[NodeId::numbered(k)] = {QHostAddress::LocalHost, static_cast<quint16>(7'000 + k)};
        for (const auto& [id, address] : members) {
            NodeOptions options{
                .id = id, .members = members, .snapshotEntries = 3 + dice.below(20), .keptEntries = 0};
            draw(options, dice.oneIn(2));
            m_members.push_back(&addHost(options, 0));
        }
    }

    // The first thing that went wrong, or nothing.
    std::string play()
    {
        keepWriting();
        for (Host* host : m_members) {
            start(*host);
            run(dice.between(0ms, 500ms));
        }
        for (int round = 0; round < 5 && m_failure.empty(); ++round) {
            mend();
            Host& host = *dice.pick(m_members);
            if (dice.oneIn(4))
                tryRestore(host);
            kill(host);
            run(dice.between(0ms, 1500ms));
            if (dice.oneIn(2))
                loseFile(host);
            draw(host.options, dice.oneIn(2));
            start(host);
        }
        mend();
        for (Host* host : m_members)
            requireNotes(*host, std::set(m_acknowledged));
        return m_acknowledged.size() < 20 && m_failure.empty() ? "hardly a note was accepted" : m_failure;
    }

private:
    static bool isOwn(const Host* host) { return host->options.stateMachine != nullptr; }

    void require(bool holds, const Host& host, const std::string& otherwise)
    {
        if (!holds && m_failure.empty())
            m_failure =
                host.id().toString() + ' ' + otherwise + ": " + host.failure.value_or("") + '\n' + host.log;
    }

    void draw(NodeOptions& options, bool isNotebook)
    {
        options.stateMachine = nullptr;
        options.plainLog = dice.oneIn(3);
        if (isNotebook)
            giveNotebook(options, m_mark);
    }

    static void loseFile(Host& host)
    {
        host.file.reset();
        host.options.lostFile = true;
    }

    void keepWriting()
    {
        at(now() + dice.between(1ms, 200ms), [this] { keepWriting(); });
        const std::string note = "note" + std::to_string(dice.next());
        submit(*dice.pick(m_members), AppendRequest{{note}, {}, {}}, [this, note](const Answer& answer) {
            if (std::holds_alternative<RequestAccepted>(answer))
                m_acknowledged.insert(note);
        });
    }

    // The first majority decides. The others must stop, and then work with the right options.
    void mend()
    {
        const std::size_t own = static_cast<std::size_t>(std::ranges::count_if(m_members, isOwn));
        if (!m_isOwn && 2 * own != m_members.size())
            m_isOwn = 2 * own > m_members.size();
        weather = {dice.oneIn(2) ? 10U : 0U, 10, 0, dice.between(1ms, 30ms)};
        run(1s);
        weather = {};
        run(2s);
        for (Host* host : m_members) {
            if (isOwn(host) == m_isOwn.value_or(isOwn(host))) {
                require(!host->failure, *host, "stops with the cluster's options");
                continue;
            }
            require(hasStoppedFor(*host, "stateMachine"), *host, "does not name its odd option");
            kill(*host);
            draw(host->options, !isOwn(host));
            start(*host);
        }
        run(2s);
        for (const Host* host : m_members)
            require(host->log.find("release") == std::string::npos, *host, "blames a release");
    }

    void requireNotes(Host& host, const std::set<std::string>& notes)
    {
        run(200ms);
        const QStringList kept = isOwn(&host)
            ? QStringList()
            : valuesIn(await(host, RangeRequest{host.status().firstIndex, Index(UINT64_MAX), true}))
                  .split(',');
        const auto has = [&](const std::string& note) {
            if (!isOwn(&host))
                return kept.contains(QString::fromStdString(note));
            auto value = std::make_shared<std::string>();
            submit(host, ReadRequest{"get " + note, ReadMode::Local}, [value](const Answer& answer) {
                *value = outcomeOf(answer) == "ok" ? std::get<RequestAccepted>(answer).result : "";
            });
            run(0ms);
            return *value == "yes";
        };
        require(std::ranges::all_of(notes, has), host, "lacks an acknowledged note");
    }

    // The source's own options must work. Any others must be refused, or keep the notes too.
    void tryRestore(const Host& source)
    {
        const std::set<std::string> notes = m_acknowledged;
        run(200ms);
        NodeOptions options = optionsOfRestore();
        draw(options, dice.oneIn(2));
        const auto made = restoreFrom(*source.file, options);
        if (!made) {
            const std::string& error = made.error().message;
            require((options.stateMachine != nullptr) != isOwn(&source), source,
                    "is not restored, because " + error);
            require(error.find("stateMachine") != std::string::npos, source,
                    "is refused only because " + error);
            return;
        }
        Host& restored = addHost(options, 1);
        restored.file = {made->restored, "d1", made->notes};
        draw(restored.options, dice.oneIn(2));
        start(restored);
        if (hasStoppedFor(restored, "stateMachine")) {
            restored.options = options;
            start(restored);
        }
        run(1s);
        requireNotes(restored, notes);
        kill(restored);
    }

    std::string m_mark, m_failure;
    std::vector<Host*> m_members;
    std::optional<bool> m_isOwn;
    std::set<std::string> m_acknowledged;
};

} // namespace

class MixedOptionsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyMixKeepsAllEntriesOrStopsTheOddMember()
    {
        const QStringList seeds =
            qEnvironmentVariable("RAFTARIUM_SEEDS", testclass::sample("1-12", "1-100")).split('-');
        for (std::uint64_t seed = seeds.first().toULongLong(); seed <= seeds.last().toULongLong(); ++seed) {
            const std::string failure = MixedRun(seed).play();
            QVERIFY2(failure.empty(), ("seed " + std::to_string(seed) + ": " + failure).c_str());
        }
    }

    void theOddFounderStopsBeforeAnyEntry_data()
    {
        QTest::addColumn<bool>("isOwn");
        QTest::newRow("with a state machine") << true;
        QTest::newRow("without one") << false;
    }
    void theOddFounderStopsBeforeAnyEntry()
    {
        QFETCH(const bool, isOwn);
        ThreeLogs logs([=](NodeOptions& options) {
            if ((options.id == NodeId("S3")) == isOwn)
                giveNotebook(options);
        });
        QVERIFY(hasStoppedFor(logs.hosts[2], "stateMachine") && !logs.hosts[0].failure
                && !logs.hosts[1].failure);
        logs.hosts[2].options.stateMachine = logs.hosts[0].options.stateMachine;
        logs.restart(2);
        logs.append({"get milk"}, 2);
        QCOMPARE(logs.read(2), "get milk");
    }

    void aNewcomerWithOtherOptionsIsRefusedByName()
    {
        ThreeLogs logs;
        const Host& joiner = logs.startJoiner([](NodeOptions& options) { giveNotebook(options); });
        QVERIFY(logs.order(1, client::AddMember{joiner.id(), joiner.address()})
                    .contains("has the option stateMachine"));
        QVERIFY(hasStoppedFor(joiner, "Start it without stateMachine"));
        QCOMPARE(logs.hosts[0].status().members.size(), 3U);
    }

    void aFormerMemberWithOtherOptionsIsRefusedToo()
    {
        ThreeLogs logs;
        Host& joiner = logs.startJoiner();
        const client::AddMember add{joiner.id(), joiner.address()};
        QCOMPARE(logs.order(1, add), "ok");
        QCOMPARE(logs.order(1, client::RemoveMember{joiner.id()}), "ok");
        logs.kill(joiner);
        joiner.file.reset();
        giveNotebook(joiner.options);
        logs.restart(3);
        logs.run(5s);
        QVERIFY(logs.order(1, add).contains("has the option stateMachine"));
        QCOMPARE(logs.hosts[0].status().members.size(), 3U);
        joiner.options.stateMachine = nullptr;
        logs.restart(3);
        QCOMPARE(logs.order(1, add), "ok");
    }

    // Release 0.8.0 lets a member with a state machine run in a plain log. Its file is made here by hand.
    void noMemberAcceptsASnapshotWithoutItsEntries()
    {
        ThreeLogs logs(ThreeLogs::Founded::Before, [](NodeOptions& options) { options.plainLog = true; });
        logs.append({"a"});
        logs.compact();
        logs.kill(logs.hosts[2]);
        logs.append({"b"});
        logs.compact();
        logs.kill(logs.hosts[0]);
        logs.kill(logs.hosts[1]);
        auto lossy = std::make_shared<Snapshot>(*logs.hosts[0].file->restored.snapshot);
        lossy->data = encodeState(KeyValueMachine(), SessionTable());
        lossy->crc = crc32(lossy->data);
        logs.hosts[0].file->restored.snapshot = lossy;
        logs.hosts[0].options.plainLog = false;
        logs.start(logs.hosts[0]);
        logs.start(logs.hosts[2]);
        logs.run(3s);
        QVERIFY(hasLogged(logs.hosts[2], "refuses the snapshot of S1")
                && !hasLogged(logs.hosts[2], "release"));
        QCOMPARE(logs.hosts[2].installedSnapshots, 0U);

        logs.start(logs.hosts[1]);
        logs.run(1s);
        logs.lead(1);
        QCOMPARE(logs.read(2, Index(1)), "a,b");
        QCOMPARE(logs.hosts[2].installedSnapshots, 1U);
    }
};

RAFTARIUM_TEST(MixedOptionsTest, QCoreApplication)

} // namespace mixedoptions_test

#include "mixedoptions_test.moc"
