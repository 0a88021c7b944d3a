// SPDX-License-Identifier: MIT
#include "raftcore/network/udpport.h"
#include "tests/support/testclass.h"

#include <QTest>
#include <QTimer>

namespace udpport_test {

using namespace raft;

class UdpPortTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aFloodLeavesTimersTheirTurn();
    void whoCannotWaitTakesAllAtOnce();
    void whoWasReadByOthersHearsTheNextOneToo();
#ifndef _WIN32 // Windows does not count dropped datagrams.
    void aCappedBufferThatOverflowsIsReportedOnce();
#endif
    void cleanup() { qunsetenv("RAFTARIUM_SOCKET_BUFFER"); }

private:
    static constexpr int flood = 150; // what the kernel's buffer surely holds

    // From one to the other; what arrives is counted.
    struct Pair {
        explicit Pair(int& arrived)
        {
            const auto address = to.bind(QHostAddress::LocalHost, 0);
            QVERIFY(address && from.bind(QHostAddress::LocalHost, 0));
            to.setReceived([this, &arrived](std::string_view, const QHostAddress&, quint16) {
                if (++arrived == 1 && first)
                    first();
            });
            for (int i = 0; i < flood; ++i)
                QVERIFY(from.send("datagram", address.value()));
        }
        UdpPort from, to;
        std::function<void()> first;
    };
};

void UdpPortTest::aFloodLeavesTimersTheirTurn()
{
    int arrived = 0;
    int whenTheTimerRanOut = 0;
    Pair ports(arrived);
    ports.first = [&] { QTimer::singleShot(0, this, [&] { whenTheTimerRanOut = arrived; }); };
    QTRY_COMPARE(arrived, flood);
    QTRY_VERIFY(whenTheTimerRanOut > 0);
    QVERIFY2(whenTheTimerRanOut < flood, qPrintable(QString::number(whenTheTimerRanOut)));
}

void UdpPortTest::whoCannotWaitTakesAllAtOnce()
{
    int arrived = 0;
    Pair ports(arrived);
    ports.to.drain();
    QCOMPARE(arrived, flood);
}

// The event loop finds both readable; whoever is first takes the other's datagrams, too.
void UdpPortTest::whoWasReadByOthersHearsTheNextOneToo()
{
    int arrivedAtOne = 0, arrivedAtOther = 0;
    Pair one(arrivedAtOne), other(arrivedAtOther);
    one.first = [&] { other.to.drain(); };
    other.first = [&] { one.to.drain(); };
    QTRY_COMPARE(arrivedAtOne, flood);
    QTRY_COMPARE(arrivedAtOther, flood);
    QCoreApplication::processEvents();
    QVERIFY(one.from.send("one more", one.to.address()) && other.from.send("one more", other.to.address()));
    QTRY_COMPARE(arrivedAtOne, flood + 1);
    QTRY_COMPARE(arrivedAtOther, flood + 1);
}

#ifndef _WIN32
void UdpPortTest::aCappedBufferThatOverflowsIsReportedOnce()
{
    qputenv("RAFTARIUM_SOCKET_BUFFER", "16384");
    UdpPort from, to;
    QVERIFY(from.bind(QHostAddress::LocalHost, 0) && to.bind(QHostAddress::LocalHost, 0));
    QStringList messages;
    to.setOverflowed([&](const QString& message) { messages << message; });
    for (const auto& [burst, reports] : {std::pair(3, 0), {flood, 1}, {flood, 1}}) {
        for (int i = 0; i < burst; ++i)
            QVERIFY(from.send("datagram", to.address()));
        to.drain();
        QCOMPARE(messages.size(), reports);
    }
    QVERIFY2(messages[0].contains("16 KiB") && messages[0].contains("rmem_max=4194304"), qPrintable(messages[0]));
}
#endif

RAFTARIUM_TEST(UdpPortTest, QCoreApplication)

} // namespace udpport_test

#include "udpport_test.moc"
