// SPDX-License-Identifier: MIT
// A program's own code cannot stall, abort or re-enter its node. These tests have real threads.
#include "raftcore/node/embedded/feed.h"
#include "tests/raftcore/node/members.h"
#include "tests/support/testclass.h"

#include <atomic>
#include <latch>
#include <thread>

namespace callbacks_test {

using namespace raft;
using namespace raft::test;
using namespace std::chrono_literals;

namespace {

// Its commands and questions name the function that must throw.
class TouchyMachine final : public StateMachine {
public:
    static inline std::function<std::string()> onWait;

    ApplyResult apply(const Entry& entry) override
    {
        m_last = entry.data;
        throwAt("apply", m_last);
        return {m_last == "wait" ? onWait() : "", {}};
    }
    bool isQuestion(std::string_view text) const override { return throwAt("isQuestion", text); }
    std::string query(std::string_view text) const override { return throwAt("query", text) ? "" : "?"; }
    std::uint64_t hash() const override { return throwAt("hash", m_last) ? 0 : 1; }
    std::string snapshot() const override { return m_last; }
    std::function<std::string()> snapshotLater() const override
    {
        throwAt("snapshotLater", m_last);
        return [last = m_last] { return throwAt("snapshot", last) ? last : ""; };
    }
    bool restore(std::string_view) override { return true; }

private:
    static bool throwAt(std::string_view function, std::string_view asked)
    {
        if (function == asked)
            throw std::runtime_error("failed in " + std::string(function));
        return true;
    }

    std::string m_last;
};

} // namespace

class CallbacksTest : public QObject {
    Q_OBJECT

    std::optional<QTemporaryDir> m_place;
    NodeOptions m_options;
    std::mutex m_mutex;
    std::string m_lines; // under the mutex

    bool hasLogged(std::string_view part)
    {
        const std::scoped_lock lock(m_mutex);
        return mentions(m_lines, part);
    }

private Q_SLOTS:
    void init()
    {
        m_place.emplace();
        m_lines.clear();
        m_options = {
            .id = s1, .members = {{s1, {QHostAddress::LocalHost}}}, .file = m_place->filePath("S1.db")};
        m_options.requestTimeout = std::chrono::milliseconds(patienceMs);
        m_options.log = m_options.failed = [this](const std::string& line) {
            const std::scoped_lock lock(m_mutex);
            m_lines += line + '\n';
        };
    }

    // There is no leader, the queue is full, and the callbacks still retry when the channel goes.
    void aCallbackNeverRunsInsideSend()
    {
        m_options.members[s2] = {QHostAddress::LocalHost, 1};
        std::atomic<int> calls = 0, nested = 0;
        std::function<void()> append;
        {
            Texts node = started(m_options);
            append = [&, &channel = node.channel()] {
                static thread_local bool isSending = false;
                isSending = true;
                channel.request(AppendRequest{{"job"}, {}, {}}, [&](const Answer&) {
                    nested += isSending ? 1 : 0;
                    ++calls;
                    append();
                });
                isSending = false;
            };
            for (std::size_t k = 0; k < NodeChannel::mostWaiting + 100; ++k)
                append();
            QTRY_VERIFY_WITH_TIMEOUT(calls > 100'000, patienceMs);
        }
        QCOMPARE(nested.load(), 0);
    }

    void aCallbackMayWaitForItsNode()
    {
        Texts node = started(m_options);
        auto session = std::get<0>(client::Session<std::string>::open(node));
        std::promise<std::string> codes;
        node.send(Append{{"a"}}, [&](const Reply&) {
            std::string all = codeOf(node.send(Append{{"b"}}).get());
            all += codeOf(session.append(node, {"c"}).get());
            all += codeOf(node.trim(Index(1)).get());
            all += node.channel().backUp(m_place->filePath("backup")) ? "ok" : "no";
            codes.set_value(all + valuesOf(node));
        });
        IS(codes.get_future().get(), "okokokoka,b,c");
    }

    void aCallbackOrSubscriberMayStopItsNode()
    {
        for (int round = 0; round < 20; ++round) {
            std::optional<Texts> node = started(m_options);
            const auto calls = std::make_shared<std::atomic<int>>();
            std::latch asked(1), stopped(1);
            const auto stop = [&, calls](const Reply&) {
                if (++*calls > 1)
                    return;
                asked.wait();
                node.reset();
                stopped.count_down();
            };
            if (round % 2 == 0)
                node->subscribe(Index(1), stop);
            else
                node->send(Append{{"a"}}, stop);
            node->channel().post(AppendRequest{{"b"}, {}, {}});
            asked.count_down();
            stopped.wait();
            QTRY_COMPARE_WITH_TIMEOUT(calls.use_count(), 2, patienceMs); // The channel has freed its copy.
        }
    }

    void theStateMachineGetsAnErrorInPlaceOfADeadlock()
    {
        m_options.stateMachine = [] { return std::make_unique<TouchyMachine>(); };
        Texts node = started(m_options);
        TouchyMachine::onWait = [&] { return codeOf(node.send(Append{{"a"}}).get()); };
        IS(resultOf(node.send(Append{{"wait"}}).get()), "bad-request");
    }

    void blockedCallbacksAndSubscribersStopNothingElse()
    {
        constexpr int blockedSubscribers = 8;
        std::latch gate(1);
        std::atomic<int> blocked = 0;
        const auto block = [&](auto&&...) {
            ++blocked;
            gate.wait();
        };
        std::promise<void> delivered;
        m_options.leaderChanged = block;
        Texts node = started(m_options);
        const auto opensGate = qScopeGuard([&] { gate.count_down(); });
        for (int k = 0; k < blockedSubscribers; ++k)
            node.subscribe(Index(1), block);
        node.send(Append{{"a"}}, block);
        QTRY_COMPARE_WITH_TIMEOUT(blocked.load(), blockedSubscribers + 1, patienceMs);
        const Reply reply = node.send(Append{{"b"}}).get();
        IS(codeOf(reply), "ok");
        node.subscribe(std::get<0>(reply).lastIndex, [&delivered](const Reply& batch) {
            if (batch.index() == 0)
                delivered.set_value();
        });
        QVERIFY(delivered.get_future().wait_for(30s) == std::future_status::ready);
    }

    void anExceptionEndsOnlyItsCallbackOrSubscription()
    {
        m_options.leaderChanged = [](auto&&...) { throw 7; };
        std::vector<std::string> calls;
        {
            Texts node = started(m_options);
            node.send(Append{{"a"}}, [](const Reply&) { throw std::runtime_error("no room"); });
            node.subscribe(Index(1), [&calls](const Reply& reply) {
                const auto* end = std::get_if<client::Rejected>(&reply);
                calls.push_back(end != nullptr ? std::get<why::Aborted>(end->reason).exception : "batch");
                throw std::runtime_error("bad job");
            });
            QTRY_VERIFY_WITH_TIMEOUT(hasLogged("exception: bad job") && hasLogged("exception: no room"),
                                     patienceMs);
            QVERIFY(hasLogged("not a std::exception"));
            IS(codeOf(node.send(Append{{"b"}}).get()), "ok");
        }
        QVERIFY((calls == std::vector<std::string>{"batch", "bad job"}));
    }

    void aStateMachineThatThrowsStopsItsNode_data()
    {
        QTest::addColumn<QString>("function");
        for (const char* function : {"apply", "hash", "isQuestion", "query", "snapshotLater", "snapshot"})
            QTest::newRow(function) << function;
    }
    void aStateMachineThatThrowsStopsItsNode()
    {
        QFETCH(const QString, function);
        m_options.stateMachine = [] { return std::make_unique<TouchyMachine>(); };
        Texts node = started(m_options);
        IS(codeOf(node.send(Append{{"a"}}).get()), "ok");
        const std::string text = function.toStdString();
        const bool isRead = function == "isQuestion" || function == "query";
        std::vector<std::future<Reply>> replies;
        replies.reserve(100);
        for (int k = 0; k < 100; ++k)
            replies.push_back(isRead ? node.send(client::Read{text}) : node.send(Append{{text}}));
        for (std::future<Reply>& reply : replies) {
            QVERIFY(reply.wait_for(30s) == std::future_status::ready);
            QCOMPARE(codeOf(reply.get()) == "ok", function.startsWith("snapshot"));
        }
        node.channel().takeSnapshot();
        QTRY_VERIFY_WITH_TIMEOUT(hasLogged("failed in " + text + '\n'), patienceMs);
        IS(codeOf(node.send(Append{{"b"}}).get()), "node-down");
        QVERIFY(!node.channel().backUp(m_place->filePath("backup")));
    }

    void aStateMachineThatThrowsAtTheStartIsAnError()
    {
        m_options.stateMachine = makeStore;
        IS(codeOf(started(m_options).send(Append{{"apply"}}).get()), "ok");
        m_options.stateMachine = [] { return std::make_unique<TouchyMachine>(); };
        QVERIFY(mentions(errorOf(m_options), "failed in apply"));
        m_options.stateMachine = []() -> std::unique_ptr<StateMachine> {
            throw std::runtime_error("no machine");
        };
        QVERIFY(mentions(errorOf(m_options), "no machine"));
        m_options.stateMachine = [] { return nullptr; };
        QVERIFY(mentions(errorOf(m_options), "returned null"));

        m_options.stateMachine = [] { return std::make_unique<TouchyMachine>(); };
        const QString stopped = std::exchange(m_options.file, m_place->filePath("new.db"));
        const auto restored = RaftNode::restore(stopped, m_options);
        QVERIFY(!restored && mentions(restored.error().message, "failed in apply"));
    }

    // The log is far longer than what a node hands out in advance.
    void aSubscriberWithAContextRunsInItsThread()
    {
        std::optional<Texts> node = started(m_options);
        for (int batch = 0; batch < 30; ++batch)
            IS(codeOf(node->send(Append{std::vector(10, std::to_string(batch) + std::string(20'000, ' '))})
                          .get()),
               "ok");
        node->channel().takeSnapshot();
        std::vector<int> got;
        std::string end;
        node->subscribe(Index(1), this, [&](const Reply& reply) {
            QVERIFY(QThread::currentThread() == thread());
            if (reply.index() != 0) {
                end += codeOf(reply);
                return;
            }
            for (const auto& entry : std::get<0>(reply).entries) {
                if (entry.value)
                    got.push_back(std::stoi(*entry.value));
            }
        });
        QTRY_COMPARE_WITH_TIMEOUT(got.size(), 300U, patienceMs);
        QVERIFY(std::ranges::is_sorted(got));
        node.reset();
        QTRY_COMPARE(QString::fromStdString(end), "node-stopped");
    }

    void aSubscriptionEndsWithItsContext()
    {
        Texts node = started(m_options);
        IS(codeOf(node.send(Append{{"a"}}).get()), "ok");
        const auto calls = std::make_shared<int>();
        for (int round = 0; round < 1'000; ++round) {
            QObject context;
            node.subscribe(Index(1), round % 10 == 0 ? nullptr : &context,
                           [calls](const Reply&) { ++*calls; });
            std::this_thread::sleep_for(std::chrono::microseconds(round % 200));
        }
        IS(codeOf(node.send(Append{{"b"}}).get()), "ok");
        QTRY_COMPARE_WITH_TIMEOUT(calls.use_count(), 1, patienceMs);
        QCOMPARE(*calls, 0);
    }

    // If a context goes while the node signals to it, Qt ends the subscription inside that signal.
    void aFeedMayEndWhileItIsScheduled()
    {
        const auto end = [](const std::shared_ptr<Feed>& scheduled) { scheduled->end(why::Aborted{}); };
        const auto feed = std::make_shared<Feed>([](const Answer&) { }, end, [] { });
        feed->push({});
        QVERIFY(feed->reasonOfEnd());
    }
};

RAFTARIUM_TEST(CallbacksTest, QCoreApplication)

} // namespace callbacks_test

#include "callbacks_test.moc"
