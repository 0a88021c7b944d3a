// SPDX-License-Identifier: MIT
#include <QTest>

#include "tests/raftcore/cluster/labscene.h"
#include "tests/support/testclass.h"

#include <algorithm>
#include <set>

namespace selectors_test {

using namespace raft;
using namespace raft::cluster;
using namespace raft::test;
namespace fault = raft::trace::fault;

namespace {

const NodeId s1("S1"), s2("S2"), leader("leader"), followers("followers"), minority("minority"), twoOf("random-2");

struct Begun {
    Time at{};
    trace::FaultId id = 0;
    trace::Fault fault;
    std::optional<Time> healed;
};

// The faults of a run of five nodes, S1 being the first leader.
std::vector<Begun> faultsOf(std::vector<Planned> schedule, std::uint64_t seed = 5)
{
    LabOptions options;
    options.seed = seed;
    options.delay = Duration(4'000);
    options.firstElectionAfter = Duration::zero();
    options.schedule = {at(0, command::PinTimeout{s1, Duration(10'000)})};
    options.schedule.insert(options.schedule.end(), schedule.begin(), schedule.end());
    Lab lab(std::move(options), judges());
    lab.runUntil(Time(5'000'000));
    std::vector<Begun> all;
    lab.trace()->forEach(1, lab.trace()->size(), [&all](const trace::Event& event) {
        if (const auto* began = std::get_if<trace::FaultBegan>(&event.body))
            all.push_back(Begun{event.t, began->id, began->fault, {}});
        if (const auto* healed = std::get_if<trace::FaultHealed>(&event.body)) {
            for (Begun& each : all) {
                if (each.id == healed->id)
                    each.healed = event.t;
            }
        }
        return true;
    });
    return all;
}

Planned lossAt(std::int64_t milliseconds, std::vector<NodeId> from, std::vector<NodeId> to, Duration lasts = {})
{
    return at(milliseconds, command::Inflict{fault::Loss{std::move(from), std::move(to), 100'000}, lasts});
}

const fault::Loss& lossOf(const Begun& begun) { return std::get<fault::Loss>(begun.fault); }

} // namespace

// Links whose ends are named by who the nodes are when the fault begins.
class SelectorsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void rolesAreThoseOfTheMoment()
    {
        const auto faults = faultsOf({lossAt(1'000, {leader}, {followers})});
        QCOMPARE(faults.size(), 1U);
        QVERIFY(lossOf(faults[0]).from == std::vector{s1});
        QCOMPARE(lossOf(faults[0]).to.size(), 4U);
        QVERIFY(!faults[0].healed);
    }

    void sidesAreThoseOfThePartition()
    {
        const auto faults = faultsOf({lossAt(900, {minority}, {}), // nobody yet: refused
                                      inflictAt(1'000, fault::Partition{"free", {{s1, s2}, {NodeId("S3"), NodeId("S4"), NodeId("S5")}}}),
                                      lossAt(1'100, {minority}, {})});
        QCOMPARE(faults.size(), 2U);
        QVERIFY((lossOf(faults[1]).from == std::vector{s1, s2}));
    }

    void chanceIsASeedsOwn()
    {
        std::set<std::vector<NodeId>> seen;
        for (std::uint64_t seed = 1; seed <= 12; ++seed) {
            const auto once = faultsOf({lossAt(1'000, {twoOf}, {twoOf})}, seed);
            const auto twice = faultsOf({lossAt(1'000, {twoOf}, {twoOf})}, seed);
            QCOMPARE(once.size(), 1U);
            const fault::Loss& loss = lossOf(once[0]);
            QVERIFY(loss == lossOf(twice[0]));
            QCOMPARE(loss.from.size(), 2U);
            QCOMPARE(loss.to.size(), 2U);
            for (const NodeId& node : loss.to)
                QVERIFY(std::find(loss.from.begin(), loss.from.end(), node) == loss.from.end());
            seen.insert(loss.from);
        }
        QVERIFY(seen.size() > 3);
    }

    void anotherFaultChangesNoChoice()
    {
        const auto alone = faultsOf({lossAt(1'000, {twoOf}, {})});
        const auto later = faultsOf({inflictAt(500, fault::Offset{{twoOf}, {}, Duration(3'000)}), lossAt(1'000, {twoOf}, {})});
        QCOMPARE(later.size(), 2U);
        QVERIFY(lossOf(alone[0]) == lossOf(later[1]));
    }

    void aFaultEndsByItself()
    {
        const auto faults = faultsOf({lossAt(1'000, {leader}, {}, Duration(750'000)),
                                      at(1'000, command::Inflict{fault::SlowDisk{s2, Duration(5'000)}, Duration(500'000)})});
        QCOMPARE(faults.size(), 2U);
        QVERIFY(faults[0].healed == Time(1'750'000));
        QVERIFY(faults[1].healed == Time(1'500'000));
    }

    void itIsHealedInTheWordsThatBeganIt()
    {
        const fault::Loss asked{{twoOf}, {leader}, 100'000};
        const auto faults = faultsOf({inflictAt(1'000, asked), at(1'500, command::KillLeader{}), at(3'000, command::HealSame{asked})});
        QCOMPARE(faults.size(), 2U);
        QVERIFY(faults[0].healed == Time(3'000'000));
    }
};

RAFTARIUM_TEST(SelectorsTest, QCoreApplication)

} // namespace selectors_test

#include "selectors_test.moc"
