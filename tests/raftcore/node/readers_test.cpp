// SPDX-License-Identifier: MIT
// How the entries of ranges and subscriptions reach a program, with real threads.
#include "tests/raftcore/node/members.h"
#include "tests/support/testclass.h"

#include <atomic>
#include <condition_variable>
#include <thread>

namespace readers_test {

using namespace raft;
using namespace std::chrono_literals;

namespace {

// Decoding "slow" waits until the gate is open. "bad" is no value, and "worse" throws.
struct Picky {
    static inline std::mutex mutex;
    static inline std::condition_variable opened;
    static inline bool isOpen = true;
    static inline std::atomic<int> waiting = 0;

    static void setOpen(bool open)
    {
        const std::scoped_lock lock(mutex);
        isOpen = open;
        opened.notify_all();
    }
    static std::string serialize(const std::string& text) { return text; }
    static std::optional<std::string> deserialize(std::string_view bytes)
    {
        if (bytes == "worse")
            throw std::runtime_error("no value");
        if (bytes == "slow") {
            std::unique_lock lock(mutex);
            ++waiting;
            opened.wait(lock, [] { return isOpen; });
            --waiting;
        }
        return bytes == "bad" ? std::nullopt : std::optional(std::string(bytes));
    }
};
using Node = client::Client<std::string, Picky>;
using Page = client::Accepted<std::string>;
using test::Append;
using test::Reply;

Node startAlone(bool isPlainLog)
{
    NodeOptions options{
        .id = test::s1, .members = {{test::s1, {QHostAddress::LocalHost, 0}}}, .keptEntries = 0};
    options.requestTimeout = 60s;
    options.file = NodeOptions::inMemory;
    if (!isPlainLog)
        options.stateMachine = test::makeStore;
    options.log = [](const std::string&) { };
    auto channel = RaftNode::spinUp(options);
    if (!channel)
        qFatal("%s", channel.error().message.c_str());
    return Node(std::move(*channel));
}

// What a subscriber has got, and on which threads.
struct Heard {
    std::mutex mutex;
    std::vector<std::string> values; // and at last the code of its end
    std::set<std::thread::id> threads;

    void take(const Reply& reply)
    {
        const std::scoped_lock lock(mutex);
        threads.insert(std::this_thread::get_id());
        if (std::holds_alternative<client::Rejected>(reply))
            return values.push_back(test::codeOf(reply));
        for (const auto& [index, term, value] : std::get<Page>(reply).entries) {
            if (value)
                values.push_back(*value);
        }
    }
    std::size_t count()
    {
        const std::scoped_lock lock(mutex);
        return values.size();
    }
    auto callback()
    {
        return [this](const Reply& reply) { take(reply); };
    }
};

} // namespace

class ReadersTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { Picky::setOpen(true); }

    void anEntryThatDoesNotDecodeIsNamed()
    {
        Node node = startAlone(true);
        const auto appended = std::get<Page>(node.send(Append{{"a", "bad", "worse"}}).get());
        std::promise<Page> subscribed;
        const quint64 id = node.subscribe(appended.entries.at(0).index, [&subscribed](const Reply& reply) {
            if (const auto* batch = std::get_if<Page>(&reply))
                subscribed.set_value(*batch);
        });
        const auto range = std::get<Page>(node.send(client::IndexRange::toEnd(Index(1))).get());
        QVERIFY(range.entries.size() > 3); // The node's own entries have no value either.
        for (const Page& page : {appended, range, subscribed.get_future().get()}) {
            QCOMPARE(page.undecoded.size(), 2U);
            QVERIFY(page.undecoded[0].index == appended.lastIndex.previous()
                    && page.undecoded[0].bytes == "bad");
            QVERIFY(page.undecoded[1].index == appended.lastIndex && page.undecoded[1].bytes == "worse");
            QVERIFY(!page.entries.back().value);
        }
        node.unsubscribe(id);
    }

    // The subscriber's entries are not kept, so it must have been handed them before the snapshot.
    void aBlockedDecoderStopsNoAppendAndMissesNothing()
    {
        Heard subscriber, reader, writer;
        Node node = startAlone(false);
        const auto opensGate = qScopeGuard([] { Picky::setOpen(true); });
        node.send(Append{{"slow"}}).wait();
        Picky::setOpen(false);
        node.subscribe(Index(1), subscriber.callback());
        node.send(client::IndexRange::toEnd(Index(1)), reader.callback());
        auto range = node.send(client::IndexRange::toEnd(Index(1)));
        QTRY_COMPARE_WITH_TIMEOUT(Picky::waiting.load(), 3, test::patienceMs);

        std::vector<std::string> expected{"slow"};
        for (int round = 0; round < 50; ++round) {
            const std::vector batch(100, "set x " + std::to_string(round) + std::string(500, 'x'));
            expected.insert(expected.end(), batch.begin(), batch.end());
            node.send(Append{batch}, writer.callback());
            node.channel().takeSnapshot();
        }
        QTRY_COMPARE_WITH_TIMEOUT(writer.count(), expected.size() - 1, test::patienceMs);
        QCOMPARE(subscriber.count() + reader.count(), 0U);
        Picky::setOpen(true);
        QTRY_COMPARE_WITH_TIMEOUT(subscriber.count() + reader.count(), expected.size() + 1, test::patienceMs);
        QVERIFY(subscriber.values == expected);
        QCOMPARE(std::get<Page>(range.get()).entries.back().value, "slow");
        QVERIFY(writer.threads.size() == 1 && reader.threads == writer.threads);
        QVERIFY(!subscriber.threads.contains(*writer.threads.begin()));
    }

    void decodingOneAppendStopsNoOther()
    {
        Node node = startAlone(true);
        Picky::setOpen(false);
        auto slow = std::async(std::launch::async, [&node] { return node.send(Append{{"slow"}}).get(); });
        const auto opensGate = qScopeGuard([] { Picky::setOpen(true); });
        QTRY_COMPARE_WITH_TIMEOUT(Picky::waiting.load(), 1, test::patienceMs);
        QVERIFY(node.send(Append{{"a"}}).wait_for(30s) == std::future_status::ready);
        Picky::setOpen(true);
        QCOMPARE(std::get<Page>(slow.get()).entries.at(0).value, "slow");
    }

    void aSlowBatchIsNotPushedOutOfItsSession()
    {
        using Session = client::Session<std::string, Picky>;
        const Node node = startAlone(true);
        auto session = std::get<Session>(Session::open(node));
        const auto append = [&](const std::vector<std::string>& batch) {
            return std::async(std::launch::async, [&, batch] { return session.append(node, batch).get(); });
        };
        Picky::setOpen(false);
        std::future<Reply> slow = append({"slow"}), many;
        const auto opensGate = qScopeGuard([] { Picky::setOpen(true); });
        QTRY_COMPARE_WITH_TIMEOUT(Picky::waiting.load(), 1, test::patienceMs);
        many = append(std::vector<std::string>(1'100, "a"));
        many.wait_for(200ms); // It would be done by then if it could overtake.
        Picky::setOpen(true);
        IS(test::codeOf(slow.get()), "ok");
        IS(test::codeOf(many.get()), "ok");
    }

    void aSubscriberThatKeepsUpGetsAllBeforeItsEnd()
    {
        for (int round = 0; round < 20; ++round) {
            Heard unsubscribed, stopped;
            {
                Node node = startAlone(true);
                const quint64 id = node.subscribe(Index(1), unsubscribed.callback());
                node.subscribe(Index(1), stopped.callback());
                node.send(Append{{"a"}}).wait();
                node.unsubscribe(id);
                node.send(Append{{"b"}}).wait();
            }
            QVERIFY((unsubscribed.values == std::vector<std::string>{"a", "aborted"}));
            QVERIFY((stopped.values == std::vector<std::string>{"a", "b", "node-stopped"}));
        }
    }

    void oneThatIsFarBehindEndsWithoutTheRest()
    {
        Heard heard;
        Node node = startAlone(true);
        const auto opensGate = qScopeGuard([] { Picky::setOpen(true); });
        node.send(Append{{"slow"}}).wait();
        for (int round = 0; round < 10; ++round)
            node.send(Append{std::vector(10, std::string(100'000, 'x'))}).wait();
        Picky::setOpen(false);
        const quint64 id = node.subscribe(Index(1), heard.callback());
        QTRY_COMPARE_WITH_TIMEOUT(Picky::waiting.load(), 1, test::patienceMs);
        node.unsubscribe(id);
        node.send(Append{{"later"}}).wait();
        Picky::setOpen(true);
        QTRY_VERIFY_WITH_TIMEOUT(heard.count() > 0, test::patienceMs);
        node = startAlone(true);
        QVERIFY(heard.values.size() < 10 && heard.values.front() == "slow"
                && heard.values.back() == "aborted");
    }
};

RAFTARIUM_TEST(ReadersTest, QCoreApplication)

} // namespace readers_test

#include "readers_test.moc"
