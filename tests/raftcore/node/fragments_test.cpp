// SPDX-License-Identifier: MIT
#include <QTest>

#include "raftcore/node/peers/fragments.h"
#include "raftcore/wire/codec.h"
#include "raftcore/wire/packed.h"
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
            if (const auto reply = receiver.dueReply(now))
                carry(*reply);
            if (!sender.deadline() || now >= end)
                return;
            const Time due = std::min(*sender.deadline(), receiver.deadline().value_or(Time::max()));
            if (underWay.empty() || due < underWay.begin()->first) {
                now = std::max(now, due);
                continue;
            }
            now = std::max(now, underWay.begin()->first);
            const wire::LinkMessage message = underWay.extract(underWay.begin()).mapped();
            if (const auto* reply = std::get_if<wire::FragmentReceived>(&message))
                sender.acknowledge(*reply, now);
            else if (const auto answer = receiver.take(std::get<wire::Fragment>(message), now, received))
                carry(*answer);
            peakBytes = std::max(peakBytes, receiver.heldBytes());
        }
    }

    std::string noise(std::size_t size)
    {
        std::string bytes(size, '\0');
        std::ranges::generate(bytes, [this] { return static_cast<char>(random() | 0x10U); }); // no line feed
        return bytes;
    }

    void push(const Message& message, const std::string& encoded)
    {
        sender.push(message, sender.packs() ? encoded + '\n' : encoded, now);
    }
};

} // namespace

class FragmentsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<bool>("packs");
        QTest::newRow("packed") << true;
        QTest::newRow("JSON") << false;
    }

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
        QFETCH_GLOBAL(const bool, packs);
        LossyLink link{{7, piece, packs}, {}, lossPercent, delayMs * 1ms};
        std::vector<std::string> messages;
        for (const std::size_t size : {std::size_t{1}, piece, std::size_t{1} << 20U, piece + 1, 3 * piece}) {
            messages.push_back(link.noise(size));
            link.push(forwardNumber(messages.size()), messages.back());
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
        QFETCH_GLOBAL(const bool, packs);
        LossyLink link{{7, 500, packs}};
        link.push(forwardNumber(1), link.noise(1U << 20U));
        link.run(10ms);
        QVERIFY(link.receiver.heldBytes() > 0);
        if (trouble == 'r')
            link.receiver = {};
        if (trouble == 's')
            link.sender = {8, 500, packs};
        link.lossPercent = trouble == 'c' ? 100 : 0;
        link.run();
        QCOMPARE(link.sender.queuedBytes(), 0U);
        link.lossPercent = 0;
        link.underWay.clear();
        const std::string next = link.noise(5'000);
        link.push(forwardNumber(2), next);
        link.run();
        QVERIFY(!link.received.empty() && link.received.back() == next);
        QVERIFY(link.received.size() == 1 || (trouble == 'r' && link.received.front().size() < 1U << 20U));
    }

    void lateRepliesDoNotRepeatTheWholeWindow()
    {
        QFETCH_GLOBAL(const bool, packs);
        LossyLink link{{7, 500, packs}, {}, 0, 2ms, 0ms};
        link.push(forwardNumber(1), link.noise(1U << 20U));
        link.run(20ms);
        link.now += 500ms; // the sender was held up, and its replies wait in the socket
        link.run();
        QCOMPARE(link.received.size(), 1U);
        QVERIFY2(link.sent < 2'110, qPrintable(QString::number(link.sent))); // 2,098 are needed
    }

    void memoryIsBounded()
    {
        FragmentSender sender(7, 500, true);
        for (std::uint64_t request = 0; request < 80; ++request)
            sender.push(forwardNumber(request), std::string(1U << 20U, 'x'), Time());
        QCOMPARE(sender.queuedBytes(), FragmentSender::maxQueuedBytes);

        std::vector<std::string> messages;
        for (const std::uint64_t firstToArrive :
             {0U, 1U}) { // a message without an end, and one without a beginning
            FragmentReceiver receiver;
            for (std::uint64_t number = firstToArrive; number < 400; ++number) {
                receiver.take({7, number, 0, number == 399, std::string(60'000, 'x')}, Time(), messages);
                QVERIFY(receiver.heldBytes() <= wire::largestMessage);
            }
        }
        QVERIFY(messages.empty());
    }

    void aHeartbeatAsksOnlyForWhatHasArrived()
    {
        FragmentSender sender(7, 500, true);
        sender.push(appendAfter(9, 1), "large", Time());
        QVERIFY(sender.holds(appendAfter(9, 1)) && !sender.holds(appendAfter(9, 0)));
        AppendEntries later = appendAfter(11, 0), earlier = appendAfter(8, 0);
        sender.limitHeartbeat(later);
        sender.limitHeartbeat(earlier);
        QVERIFY(later == appendAfter(9, 0) && earlier == appendAfter(8, 0));
    }

    void smallMessagesShareTheirPieces()
    {
        LossyLink link{{7, 1'000, true}, {}, 0, 15ms, 0ms};
        for (std::uint64_t request = 0; request < 1'000; ++request)
            link.push(forwardNumber(request), link.noise(99));
        link.run();
        QCOMPARE(link.received.size(), 1'000U);
        QCOMPARE(link.sent, 100U);
    }

    void aResultDoesNotWaitForTheWholeLog()
    {
        LossyLink link{{7, 1'000, true}};
        for (std::uint64_t index = 0; index < 20; ++index)
            link.push(appendAfter(index, 1), link.noise(100'000));
        link.run(5ms);
        link.push(ForwardResult{}, "result");
        link.run();
        QCOMPARE(link.received.at(1), "result");
    }

    void aLittleLossDoesNotSlowALongLink()
    {
        const auto timeAt = [](unsigned lossPercent) {
            LossyLink link{{7, 1'000, true}, {}, lossPercent, 15ms, 0ms};
            for (std::uint64_t request = 0; request < 30; ++request)
                link.push(forwardNumber(request), std::string(1'000'000, 'x'));
            link.run();
            return link.received.size() == 30 ? link.now : Time(1h);
        };
        QVERIFY(timeAt(0) < 1s);
        QVERIFY(timeAt(1) < 2s);
    }

    void aPackedDatagramIsTakenOnlyWholeAndWithTheKey()
    {
        const wire::Envelope envelope{NodeId("S1"), NodeId("S2"),   {}, "raft",
                                      "d41f",       Incarnation(2), 7,  wire::DiskState::First,
                                      "none"};
        wire::Codec codec({"raft", 7, QByteArray(100, 'k'), wire::networkDatagram, NodeId("S2"), {}});
        std::string text;
        QVERIFY(codec.encodeAny(envelope, wire::LinkMessage(wire::Fragment{1, 2, 2, false, "data", 3, true}),
                                text));
        const auto causeAt = [](wire::Codec& receiver, std::string_view bytes) {
            const wire::DecodedAny decoded = receiver.decodeAny(bytes);
            const auto* rejection = std::get_if<wire::Rejection>(&decoded);
            return rejection != nullptr ? std::optional(rejection->cause) : std::nullopt;
        };
        QVERIFY(!causeAt(codec, text));
        for (std::size_t place = 0; place < text.size(); ++place) {
            std::string changed = text;
            changed[place] ^= 2;
            QVERIFY(causeAt(codec, changed) && causeAt(codec, text.substr(0, place)));
        }
        wire::Codec otherKey({"raft", 7, QByteArray(99, 'k'), wire::networkDatagram, NodeId("S2"), {}});
        wire::Codec otherCookie({"raft", 8, QByteArray(100, 'k'), wire::networkDatagram, NodeId("S2"), {}});
        QVERIFY(causeAt(otherKey, text) == wire::Cause::BadMac);
        QVERIFY(causeAt(otherCookie, text) == wire::Cause::BadCookie);
    }

    void linkMessagesFitEveryDatagramSize()
    {
        const std::string longest(wire::largestNameSize, 'x');
        const NodeId a("aaaaaaaaaaaaaaa"), b("bbbbbbbbbbbbbbb");
        constexpr std::uint64_t large = Term::limit - 1;
        const wire::DiskRecord record{a, "0123456789abcdef", wire::DiskState::Replaced};
        const wire::Envelope envelope{
            a, b, {}, longest, record.disk, Incarnation(large), large, record.state, "none"};
        for (const std::size_t size :
             {wire::smallestDatagramLimit, wire::networkDatagram, wire::largestUdpPayload}) {
            wire::Codec codec({longest, large, QByteArray("key"), size, b, {}});
            const std::string data(wire::fragmentBudget(codec.options()), '\xff');
            for (const wire::LinkMessage& message :
                 {wire::LinkMessage(wire::Fragment{large, large, large, false, data, large}),
                  {wire::FragmentReceived{1, 2, 3, 4}},
                  {wire::Fragment{large, large, large, false,
                                  std::string(wire::packedBudget(codec.options()), '\xff'), large, true}},
                  {wire::FragmentReceived{1, 2, 3, 4, true, 5, 6us}},
                  {wire::Disks{{wire::Disks::maxRecords, record}}}}) {
                std::string text;
                QVERIFY(codec.encodeAny(envelope, message, text) && text.size() <= size);
                const auto decoded = std::get<wire::LinkDatagram>(codec.decodeAny(text));
                QVERIFY(decoded.envelope == envelope && decoded.body == message);
                QVERIFY(std::get<wire::Rejection>(codec.decode(text)).cause
                        == (wire::isPacked(message) ? wire::Cause::NotJson : wire::Cause::Unsupported));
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
                                   wire::Machine{false, true},
                                   true};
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
