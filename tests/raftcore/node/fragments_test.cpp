// SPDX-License-Identifier: MIT
#include <QTest>

#include "raftcore/node/peers/fragments.h"
#include "raftcore/wire/codec.h"
#include "tests/support/testclass.h"

#include <random>

namespace fragments_test {

using namespace raft;
using namespace std::chrono_literals;

namespace {

Message forwardNumber(std::uint64_t request)
{
    Forward forward;
    forward.request = request;
    return forward;
}

AppendEntries appendAfter(std::uint64_t index, std::size_t entries)
{
    return {
        Term(3),     NodeId("S1"), Index(index), Term(index / 5), Entries(entries, std::make_shared<Entry>()),
        Index(index)};
}

// A sender and a receiver in virtual time. The link loses, repeats and reorders in both directions.
struct LossyLink {
    FragmentSender sender;
    FragmentReceiver receiver{};
    unsigned lossPercent = 0;
    Duration delay = 1ms, jitter = 2 * delay;
    std::mt19937_64 random{1}; // NOLINT(bugprone-random-generator-seed): every run is the same
    Time now{};
    std::multimap<Time, wire::LinkMessage> underWay{};
    std::vector<std::string> received{};
    std::size_t sent = 0, peakBytes = 0;

    void carry(const wire::LinkMessage& message)
    {
        for (int copies = random() % 20 == 0 ? 2 : 1; copies > 0; --copies) {
            if (random() % 100 >= lossPercent)
                underWay.emplace(now + delay + jitter * static_cast<int>(random() % 100) / 100, message);
        }
    }

    void run(Time end = Time::max())
    {
        for (;;) {
            sender.transmit(now, [this](const wire::Fragment& fragment) {
                ++sent;
                carry(fragment);
            });
            if (!sender.deadline() || now >= end)
                return;
            if (underWay.empty() || *sender.deadline() < underWay.begin()->first) {
                now = std::max(now, *sender.deadline());
                continue;
            }
            now = std::max(now, underWay.begin()->first);
            const wire::LinkMessage message = underWay.extract(underWay.begin()).mapped();
            if (const auto* reply = std::get_if<wire::FragmentReceived>(&message))
                sender.acknowledge(*reply, now);
            else if (const auto answer = receiver.take(std::get<wire::Fragment>(message), received))
                carry(*answer);
            peakBytes = std::max(peakBytes, receiver.heldBytes());
        }
    }

    std::string noise(std::size_t size)
    {
        std::string bytes(size, '\0');
        std::ranges::generate(bytes, [this] { return static_cast<char>(random()); });
        return bytes;
    }
};

} // namespace

class FragmentsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void messagesArriveWholeAndInOrder_data()
    {
        QTest::addColumn<int>("pieceBytes");
        QTest::addColumn<unsigned>("lossPercent");
        QTest::addColumn<int>("delayMs");
        QTest::newRow("no loss") << 500 << 0U << 1;
        QTest::newRow("a fifth lost") << 500 << 20U << 1;
        QTest::newRow("a fifth of the large pieces lost") << 48'000 << 20U << 1;
        QTest::newRow("a long way") << 500 << 2U << 20;
    }
    void messagesArriveWholeAndInOrder()
    {
        QFETCH(const int, pieceBytes);
        QFETCH(const unsigned, lossPercent);
        QFETCH(const int, delayMs);
        const auto piece = static_cast<std::size_t>(pieceBytes);
        LossyLink link{{7, piece}, {}, lossPercent, delayMs * 1ms};
        std::vector<std::string> messages;
        for (const std::size_t size : {std::size_t{1}, piece, std::size_t{1} << 20U, piece + 1, 3 * piece}) {
            messages.push_back(link.noise(size));
            link.sender.push(forwardNumber(messages.size()), messages.back(), link.now);
        }
        link.run();
        QVERIFY(link.received == messages);
        QVERIFY2(link.now < 2s, qPrintable(QString::number(link.now.count()))); // within a request's timeout
        QVERIFY(link.sent < 2 * ((1U << 20U) / piece + 8));
        QVERIFY(link.peakBytes < 2U << 20U);
        QCOMPARE(link.sender.queuedBytes() + link.receiver.heldBytes(), 0U);
    }

    void theLinkGoesOnAfterARestartOrSilence_data()
    {
        QTest::addColumn<char>("trouble");
        QTest::newRow("the receiver restarts") << 'r';
        QTest::newRow("the sender restarts") << 's';
        QTest::newRow("the link is cut") << 'c';
    }
    void theLinkGoesOnAfterARestartOrSilence()
    {
        QFETCH(const char, trouble);
        LossyLink link{{7, 500}};
        link.sender.push(forwardNumber(1), link.noise(1U << 20U), link.now);
        link.run(10ms);
        QVERIFY(link.receiver.heldBytes() > 0);
        if (trouble == 'r')
            link.receiver = {};
        if (trouble == 's')
            link.sender = {8, 500};
        link.lossPercent = trouble == 'c' ? 100 : 0;
        link.run();
        QCOMPARE(link.sender.queuedBytes(), 0U);
        link.lossPercent = 0;
        link.underWay.clear();
        const std::string next = link.noise(5'000);
        link.sender.push(forwardNumber(2), next, link.now);
        link.run();
        QVERIFY(link.received == std::vector{next});
    }

    void lateRepliesDoNotRepeatTheWholeWindow()
    {
        LossyLink link{{7, 500}, {}, 0, 2ms, 0ms};
        link.sender.push(forwardNumber(1), link.noise(1U << 20U), link.now);
        link.run(20ms);
        link.now += 500ms; // the sender was held up, and its replies wait in the socket
        link.run();
        QCOMPARE(link.received.size(), 1U);
        QVERIFY2(link.sent < 2'110, qPrintable(QString::number(link.sent))); // 2,098 are needed
    }

    void memoryIsBounded()
    {
        FragmentSender sender(7, 500);
        for (std::uint64_t request = 0; request < 80; ++request)
            sender.push(forwardNumber(request), std::string(1U << 20U, 'x'), Time());
        QCOMPARE(sender.queuedBytes(), FragmentSender::maxQueuedBytes);

        std::vector<std::string> messages;
        for (const std::uint64_t firstToArrive :
             {0U, 1U}) { // a message without an end, and one without a beginning
            FragmentReceiver receiver;
            for (std::uint64_t number = firstToArrive; number < 400; ++number) {
                receiver.take({7, number, 0, number == 399, std::string(60'000, 'x')}, messages);
                QVERIFY(receiver.heldBytes() <= wire::largestMessage);
            }
        }
        QVERIFY(messages.empty());
    }

    void nothingOvertakesWaitingEntries()
    {
        FragmentSender sender(7, 500);
        sender.push(appendAfter(9, 1), "large", Time());
        QVERIFY(sender.holds(appendAfter(9, 1)) && !sender.holds(appendAfter(9, 0)));
        Message later = appendAfter(10, 1), earlier = appendAfter(8, 1), heartbeat = appendAfter(11, 0);
        QVERIFY(sender.keepOrder(later) && !sender.keepOrder(earlier) && !sender.keepOrder(heartbeat));
        QVERIFY(heartbeat == Message(appendAfter(9, 0)));
    }

    void linkMessagesFitEveryDatagramSize()
    {
        const std::string longest(wire::largestNameSize, 'x');
        const NodeId a("aaaaaaaaaaaaaaa"), b("bbbbbbbbbbbbbbb");
        constexpr std::uint64_t large = Term::limit - 1;
        const wire::DiskRecord record{a, "0123456789abcdef", wire::DiskState::Replaced};
        const wire::Envelope envelope{a,     b,           {}, longest, record.disk, Incarnation(large),
                                      large, record.state};
        for (const std::size_t size :
             {wire::smallestDatagramLimit, wire::networkDatagram, wire::largestUdpPayload}) {
            wire::Codec codec({longest, large, QByteArray("key"), size, b, {}});
            const std::string data(wire::fragmentBudget(codec.options()), '\xff');
            for (const wire::LinkMessage& message :
                 {wire::LinkMessage(wire::Fragment{large, large, large, false, data, large}),
                  {wire::FragmentReceived{1, 2, 3, 4}},
                  {wire::Disks{{wire::Disks::maxRecords, record}}}}) {
                std::string text;
                QVERIFY(codec.encodeAny(envelope, message, text) && text.size() <= size);
                const auto decoded = std::get<wire::LinkDatagram>(codec.decodeAny(text));
                QVERIFY(decoded.envelope == envelope && decoded.body == message);
                QVERIFY(std::get<wire::Rejection>(codec.decode(text)).cause == wire::Cause::Unsupported);
            }
        }
    }

    // The budgets have no room of their own for the identity, so this takes counts that only a run of years reaches.
    void theIdentityAndTheGreetingFitTheSmallestDatagram()
    {
        const std::string longest(wire::largestNameSize, 'x'), disk(16, 'd');
        const NodeId a("aaaaaaaaaaaaaaa"), b("bbbbbbbbbbbbbbb");
        constexpr std::uint64_t random = Term::limit - 1, count = 999'999'999'999;
        const wire::DiskRecord record{a, disk, wire::DiskState::Replaced};
        const wire::Envelope envelope{
            a, b, {}, longest, disk, Incarnation(count), random, record.state, 'r' + disk + "-hpq3v0k2xsa"};
        wire::Codec codec({longest, random, QByteArray("key"), wire::smallestDatagramLimit, b, {}});
        const wire::Mark mark{count, random, count};
        const wire::LogPoint last{Term(999'999'999), Index(random)}; // as in a restored cluster
        const wire::Disks greeting{{record},
                                   random,
                                   true,
                                   true,
                                   {}, // A node leaves the founders out if they do not fit.
                                   mark,
                                   wire::Sighting{disk, mark, {wire::Sighting::maxFormerDisks, disk}},
                                   wire::History{{999, random, last}, last, last},
                                   wire::Verdict{last, false},
                                   true,
                                   last.term,
                                   {},
                                   false,
                                   wire::Machine{false, true}};
        const std::string data(wire::fragmentBudget(codec.options()), '\xff');
        for (const wire::LinkMessage& message :
             {wire::LinkMessage(greeting), {wire::Fragment{random, count, count, true, data, count}}}) {
            std::string text;
            QVERIFY(codec.encodeAny(envelope, message, text));
            const auto decoded = std::get<wire::LinkDatagram>(codec.decodeAny(text));
            QVERIFY(decoded.envelope == envelope && decoded.body == message);
        }
        for (const char* text : {"", "1 2", "1 2 3 4", "1 2 x", "-1 2 3"})
            QVERIFY2(!wire::markFromString(text), text);
        for (const char* text : {"", "d41f 1 2", "d41f 1 2 3 a b c d e", "\" 1 2 3"})
            QVERIFY2(!wire::sightingFromString(text), text);
        for (const char* text : {"", "1 2 3", "0 0 0 0 1 1 1 1 1", "0 0 0 0 1 1 1 x", "0 0 0 0 1 1 1 -1"})
            QVERIFY2(!wire::historyFromString(text), text);
        for (const char* text : {"", "1 2", "1 2 yes", "1 2 fits 3", "-1 2 fits"})
            QVERIFY2(!wire::verdictFromString(text), text);
        for (const char* text : {"", "3 8 2", "3 8 2 x", "3 8 2 77 4"})
            QVERIFY2(!wire::termStartsFromString(text), text);
        QCOMPARE(wire::toString(wire::termStartsFromString("3 8 2 77 4 9 3 5").value()), "3 8 2 77 4 9 3 5");
        const char* history = "1 90210 2 7 3 12 3 11 3 8 2 77";
        QCOMPARE(wire::toString(wire::historyFromString(history).value()), history);
    }
};

RAFTARIUM_TEST(FragmentsTest, QCoreApplication)

} // namespace fragments_test

#include "fragments_test.moc"
