// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/analysis/narration/labels.h"
#include "raftcore/analysis/sequence/diagram.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/trace/file.h"
#include "tests/raftcore/analysis/narration/chaosrun.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <random>

namespace tst_diagram {

using namespace raft;
using namespace raft::trace;
using namespace std::chrono_literals;
using namespace ui::sequence;
namespace command = cluster::command;

namespace {

struct ShownRun {
    explicit ShownRun(std::shared_ptr<const TraceStore> events)
        : store(std::move(events))
        , run(ui::indexOf(*store))
    {
        store->forEach(1, store->size(), [this](const Event& event) {
            all.push_back(event);
            return true;
        });
    }

    // At the size of the stage in a window of 1280×720.
    [[nodiscard]] View view(std::uint64_t playhead = 0) const
    {
        playhead = playhead != 0 ? playhead : store->size();
        return {.trace = *store,
                .run = run,
                .width = 1280,
                .height = 460,
                .em = 20,
                .playhead = playhead,
                .now = at(playhead).t,
                .horizon = playhead};
    }

    [[nodiscard]] const Event& at(std::uint64_t n) const { return all.at(n - 1); }

    template <class Body>
    [[nodiscard]] std::uint64_t first(std::uint64_t after = 0) const
    {
        const auto found = std::ranges::find_if(all, [after](const Event& event) {
            return event.n > after && std::holds_alternative<Body>(event.body);
        });
        return found != all.end() ? found->n : 0;
    }

    [[nodiscard]] std::uint64_t sentIn(EventRange range) const
    {
        std::uint64_t count = 0;
        for (std::uint64_t n = range.first; n <= range.last; ++n)
            count += std::holds_alternative<PacketSent>(at(n).body)
                    || std::holds_alternative<PacketDuplicated>(at(n).body)
                ? 1U
                : 0U;
        return count;
    }

    std::shared_ptr<const TraceStore> store;
    index::RunIndex run;
    std::vector<Event> all;
};

// S1 wins at once, and then the commands follow.
ShownRun played(std::size_t nodes, std::vector<cluster::Planned> commands, Time end,
                RuleSet rules = RuleSet::Basic)
{
    cluster::LabOptions options;
    options.nodes = nodes;
    options.firstElectionAfter = {};
    options.rules = rulesOf(rules);
    options.schedule = std::move(commands);
    options.schedule.insert(options.schedule.begin(), {1ms, command::TimeOutNode{NodeId("S1")}, {}});
    cluster::Lab lab(options);
    lab.runUntil(end);
    return ShownRun(lab.trace());
}

cluster::Planned appendAt(Time time, const char* node, const char* text)
{
    return {time, command::AppendCommand{NodeId(node), "you", {text}, {}, {}}, {}};
}

QStringList wordsOf(const Sheet& sheet, bool areDim = false)
{
    QStringList words;
    for (const Figure& figure : sheet.figures) {
        if (figure.form == Figure::Form::Words && figure.isDim == areDim)
            words << QString(figure.text).remove(QChar(0x2068)).remove(QChar(0x2069));
    }
    return words;
}

std::vector<Item> itemsOf(const Sheet& sheet, Item::Kind kind)
{
    std::vector<Item> items = sheet.items;
    std::erase_if(items, [kind](const Item& item) { return item.kind != kind; });
    return items;
}

void checkWords(const Sheet& sheet)
{
    std::vector<const Figure*> words;
    for (const Figure& figure : sheet.figures) {
        if (figure.form != Figure::Form::Words)
            continue;
        const double size = sheet.em * (figure.type == Type::Small ? smallType : 1);
        const Box ink =
            Box::around(figure.box.center(), estimatedWidth(figure.text, figure.type) * size, 1.2 * size);
        const QByteArray name = QString(figure.text).toUtf8();
        QVERIFY2(ink.left >= 0 && ink.top >= 0 && ink.right <= sheet.width && ink.bottom <= sheet.height,
                 name);
        QVERIFY2(ink.left >= figure.box.left - 0.01 && ink.right <= figure.box.right + 0.01, name);
        for (const Figure* other : words)
            QVERIFY2(!other->box.grown(-0.01, -0.01).overlaps(figure.box),
                     name + " | " + QString(other->text).toUtf8());
        words.push_back(&figure);
    }
}

void checkOrder(const Sheet& sheet, std::uint64_t horizon)
{
    std::multimap<std::uint64_t, double> places;
    for (const Item& item : sheet.items) {
        QVERIFY(item.events.last <= horizon);
        if (!item.arrow)
            continue;
        QVERIFY(item.arrow->first.x < item.arrow->second.x);
        if (sheet.events.contains(item.events.first))
            places.emplace(item.events.first, item.arrow->first.x);
        if (item.events.last > item.events.first && sheet.events.contains(item.events.last))
            places.emplace(item.events.last, item.arrow->second.x);
    }
    QVERIFY(std::ranges::is_sorted(places, {}, [](const auto& place) { return place.second; }));
}

void checkCounts(const Sheet& sheet, const ShownRun& run)
{
    std::uint64_t counted = 0;
    std::set<std::uint64_t> drawn;
    for (const Item& item : sheet.items) {
        if (item.kind == Item::Kind::Band)
            QCOMPARE(item.messages, run.sentIn(item.events));
        if (item.kind == Item::Kind::Message && sheet.events.contains(item.events.first)) {
            QCOMPARE(run.sentIn({item.events.first, item.events.first}), 1U);
            QVERIFY(drawn.insert(item.events.first).second);
        }
        QVERIFY(item.messages <= run.sentIn(sheet.events));
        counted += item.messages;
    }
    QCOMPARE(counted + drawn.size(), run.sentIn(sheet.events));
}

// Counts the arrivals that changed their receiver's term, role or log, or its commit index unless a stream runs.
void checkNews(const Sheet& sheet, const ShownRun& run, bool hasStream, int& found)
{
    std::uint64_t arrival = 0;
    for (std::uint64_t n = sheet.events.first; n <= sheet.events.last; ++n) {
        const index::EventClass kind{run.at(n).body.index()};
        if (kind.is<PacketDelivered>())
            arrival = n;
        else if (arrival == 0 || run.at(n).node != run.at(arrival).node || run.at(n).t != run.at(arrival).t
                 || kind.is<TimerFired, WriteDurable, Requested, Started, AdminGiven>())
            arrival = 0;
        else if (kind.is<TermChanged, RoleChanged, LogTruncated>()
                 || (kind.is<CommitAdvanced>() && !hasStream)) {
            ++found;
            QVERIFY2(std::ranges::any_of(
                         sheet.items,
                         [arrival](const Item& item) { return item.arrow && item.events.last == arrival; }),
                     QByteArray::number(arrival));
        }
    }
}

std::uint64_t seeds()
{
    return testclass::sample(8U, 40U, 600U);
}

ShownRun chaos(std::uint64_t seed)
{
    return ShownRun(test::chaosRun(seed, rulesOf(seed % 2 == 0 ? RuleSet::Basic : RuleSet::Production)));
}

} // namespace

class DiagramTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everySheetIsWholeOrderedAndLegible()
    {
        int news = 0, bands = 0;
        for (std::uint64_t seed = 1; seed <= seeds(); ++seed) {
            const ShownRun run = chaos(seed);
            const bool hasStream = std::ranges::any_of(
                run.run.events().classes(), [](const auto& each) { return each.label.isOfStream; });
            std::mt19937_64 random(seed);
            Diagram diagram;
            std::uint64_t playhead = 1;
            for (int turn = 0; turn < 30; ++turn) {
                // The playhead always moves, because otherwise the sheet stays where it was scrolled to.
                playhead = 1 + (playhead + random() % (run.store->size() - 1)) % run.store->size();
                View view = run.view(playhead);
                view.width = static_cast<double>(400 + random() % 1'500);
                view.height = static_cast<double>(150 + random() % 800);
                view.horizon = random() % 2 == 0 ? view.playhead : run.store->size();
                view.told = random() % 2 == 0 ? view.playhead : 0;
                diagram.setHiddenNodes(turn % 5 == 4 ? std::vector{NodeId("S2")} : std::vector<NodeId>());
                Sheet sheet = diagram.layOut(view);
                QVERIFY2(sheet.events.contains(view.playhead),
                         qPrintable(QStringLiteral("seed %1, turn %2").arg(seed).arg(turn)));
                const Item item = sheet.items.at(random() % sheet.items.size());
                view.selected = item.subject;
                if (item.messages > 0)
                    diagram.unfold(item.events);
                if (turn % 3 == 2)
                    diagram.scroll(view, static_cast<int>(random() % 21) - 10);
                for (const Sheet& each : {sheet, diagram.layOut(view)}) {
                    checkWords(each);
                    checkOrder(each, view.horizon);
                    checkCounts(each, run);
                    if (diagram.hiddenNodes().empty())
                        checkNews(each, run, hasStream, news);
                    bands += static_cast<int>(itemsOf(each, Item::Kind::Band).size());
                    QVERIFY2(!QTest::currentTestFailed(),
                             qPrintable(QStringLiteral("seed %1, turn %2").arg(seed).arg(turn)));
                }
            }
        }
        QVERIFY(news > testclass::sample(100, 1'000) && bands > testclass::sample(10, 100));
    }

    void itWorksOnRecordingsOfOtherPrograms()
    {
        const QDir folder(testclass::sourcePath("tests/app/addons/outside/diagnosis/recordings"));
        const QStringList files = folder.entryList({"*.raftlog.gz"});
        std::size_t arrows = 0;
        for (qsizetype i = 0; i < files.size(); i += testclass::triesEverySeed() ? 1 : 12) {
            const auto loaded = loadFile(folder.filePath(files[i]).toStdString());
            QVERIFY(loaded);
            const ShownRun run(loaded->store);
            for (std::uint64_t part = 1; part <= 5; ++part) {
                const View view = run.view(run.store->size() * part / 5);
                const Sheet sheet = Diagram().layOut(view);
                checkWords(sheet);
                checkOrder(sheet, view.horizon);
                checkCounts(sheet, run);
                QVERIFY2(!QTest::currentTestFailed(), qPrintable(files[i]));
                arrows += itemsOf(sheet, Item::Kind::Message).size();
            }
        }
        QVERIFY(arrows > 100);
    }

    void turningThePagesShowsTheWholeRun()
    {
        for (std::uint64_t seed = 1; seed <= seeds() / 4; ++seed) {
            const ShownRun run = chaos(seed);
            Diagram diagram;
            std::uint64_t next = 1;
            while (next <= run.store->size()) {
                diagram.showFrom(next);
                const Sheet sheet = diagram.layOut(run.view());
                QCOMPARE(sheet.events.first, next);
                QVERIFY(sheet.events.last >= next);
                QCOMPARE(sheet.hasLater, sheet.events.last < run.store->size());
                next = sheet.events.last + 1;
            }
            for (Sheet sheet = diagram.layOut(run.view()); sheet.hasEarlier;) {
                next = sheet.events.first;
                diagram.showUpTo(run.view(), next - 1);
                sheet = diagram.layOut(run.view());
                QVERIFY2(sheet.events.contains(next - 1),
                         qPrintable(QStringLiteral("seed %1, event %2").arg(seed).arg(next)));
            }
        }
    }

    void anElectionAndAnAppendShareASheetWithABandBetween()
    {
        const ShownRun run = played(3, {appendAt(2'500ms, "S1", "set x 5")}, 2'590ms);
        const Sheet sheet = Diagram().layOut(run.view());
        const QStringList words = wordsOf(sheet);
        for (const char* once : {"Client", "times out", "RequestVote", "leads", "set x 5", "AppendEntries",
                                 "accepted", "heartbeats"})
            QVERIFY2(words.count(once) == 1, qPrintable(once + words.join(" | ")));
        QCOMPARE(words.count("✓ vote"), 2);
        QCOMPARE(words.count("✓ has #1"), 2);
        QCOMPARE(itemsOf(sheet, Item::Kind::Band).size(), 1U);
        QVERIFY(!sheet.hasEarlier && !sheet.hasLater);
    }

    void aBandUnfoldsAndFoldsAgain()
    {
        const ShownRun run = played(3, {}, 3s);
        Diagram diagram;
        const Sheet folded = diagram.layOut(run.view());
        const Item band = itemsOf(folded, Item::Kind::Band).at(0);
        QVERIFY(band.messages > 200);
        QCOMPARE(folded.items.at(folded.itemAt(band.box.center()).value_or(0)).events, band.events);
        diagram.unfold(band.events);
        const Sheet open = diagram.layOut(run.view());
        QCOMPARE(open.events.first, band.events.first);
        QVERIFY(itemsOf(open, Item::Kind::Band).empty() && itemsOf(open, Item::Kind::Rest).empty());
        QVERIFY(wordsOf(open).count("heartbeat") > 3);
        diagram.foldAll();
        QCOMPARE(wordsOf(diagram.layOut(run.view())), wordsOf(folded));
    }

    void whatIsFoldedBetweenTheStepsUnfoldsWithoutTheBands()
    {
        const ShownRun run = played(3, {appendAt(2'500ms, "S1", "set x 5")}, 2'590ms);
        Diagram diagram;
        View view = run.view();
        view.width = 2'400;
        const Sheet folded = diagram.layOut(view);
        diagram.unfold(itemsOf(folded, Item::Kind::Rest).at(0).events);
        const Sheet open = diagram.layOut(view);
        QCOMPARE(open.events, folded.events);
        QVERIFY(itemsOf(open, Item::Kind::Message).size() >= itemsOf(folded, Item::Kind::Message).size()
                    + itemsOf(folded, Item::Kind::Rest).at(0).messages);
        QVERIFY(itemsOf(open, Item::Kind::Band).at(0).messages > 150);
    }

    void aStreamFoldsButTheUsersOwnAppendShows()
    {
        const ShownRun run = played(
            5, {{200ms, command::AppendStream{{}, "stream", 20}, {}}, appendAt(2'010ms, "S3", "set x 5")}, 4s,
            RuleSet::Production);
        const Sheet sheet = Diagram().layOut(run.view());
        const QStringList words = wordsOf(sheet);
        QVERIFY2(words.contains("stream") && words.contains("set x 5") && words.contains("accepted"),
                 qPrintable(words.join(" | ")));
        QCOMPARE(itemsOf(sheet, Item::Kind::Request).size(), 2U);
        QVERIFY(itemsOf(sheet, Item::Kind::Band).back().messages > 400);
    }

    void whatIsSentInVainAgainAndAgainFolds()
    {
        const ShownRun run =
            played(3, {{200ms, command::KillNode{NodeId("S3")}, {}}, appendAt(300ms, "S1", "set x 5")}, 20s);
        const Sheet sheet = Diagram().layOut(run.view());
        QVERIFY2(wordsOf(sheet).contains("crashes"), qPrintable(wordsOf(sheet).join(" | ")));
        QVERIFY(itemsOf(sheet, Item::Kind::Band).back().messages > 1'000);
    }

    void aRequestOrAnEntryBringsOutItsStory()
    {
        const ShownRun run =
            played(3, {appendAt(1s, "S2", "set x 1"), appendAt(1'060ms, "S3", "set y 2")}, 1'200ms);
        View view = run.view();
        view.width = 2'400;
        for (const ui::Subject& subject : {ui::Subject(ui::EventRef{run.first<Requested>()}),
                                           ui::Subject(ui::EntryRef{NodeId("S3"), Index(1)})}) {
            view.selected = subject;
            const Sheet sheet = Diagram().layOut(view);
            const QStringList own = wordsOf(sheet), others = wordsOf(sheet, true);
            for (const char* word :
                 {"set x 1", "forward", "AppendEntries", "✓ has #1", "commits", "✓ result", "accepted"})
                QVERIFY2(own.contains(word), word);
            for (const char* word : {"set y 2", "forward", "✓ has #2", "#2", "accepted", "RequestVote"})
                QVERIFY2(others.contains(word), qPrintable(own.join(" | ") + " but " + others.join(" | ")));
            QVERIFY(!own.contains("set y 2") && !own.contains("✓ has #2") && !others.contains("#1"));
        }
    }

    void theToldStepIsNeverFoldedAndShowsItsFields()
    {
        const ShownRun run = played(3, {}, 3s);
        View view = run.view(run.first<PacketDelivered>(run.store->size() / 2));
        const auto hasArrival = [&view](const Sheet& sheet) {
            return std::ranges::any_of(sheet.items, [&view](const Item& item) {
                return item.arrow && item.events.last == view.playhead;
            });
        };
        QVERIFY(!hasArrival(Diagram().layOut(view)));
        view.told = view.playhead;
        QVERIFY(hasArrival(Diagram().layOut(view)));
        view.told = run.first<PacketDelivered>();
        QVERIFY(wordsOf(Diagram().layOut(view)).contains("term 1, candidateId S1"));
    }

    void lostHeldCopiedAndStaleMessagesSaySo()
    {
        const std::vector commands{appendAt(1s, "S1", "set x 5")};
        const ShownRun plain = played(3, commands, 2s);
        const auto reply = std::ranges::find_if(plain.all, [](const Event& event) {
            const auto* sent = std::get_if<PacketSent>(&event.body);
            const auto* accepted = sent != nullptr ? std::get_if<EntriesAccepted>(&sent->msg) : nullptr;
            return accepted != nullptr && accepted->matchIndex == Index(1);
        });
        const std::uint64_t packet = std::get<PacketSent>(reply->body).id.number;
        using enum command::HandlePacket::What;
        for (const auto& [what, word] : {std::pair(Drop, "✓ has #1, lost"), std::pair(Hold, "✓ has #1, held"),
                                         std::pair(Duplicate, "copy")}) {
            const ShownRun run =
                played(3, {commands[0], {reply->t + 1ms, command::HandlePacket{packet, 0, what}, {}}}, 2s);
            const QStringList words = wordsOf(Diagram().layOut(run.view()));
            QVERIFY2(words.filter(word).size() == 1, qPrintable(word + words.join(" | ")));
        }
        // A reply to a heartbeat later tells the leader what the lost one had to say.
        const ShownRun lossy =
            played(3, {commands[0], {reply->t + 1ms, command::HandlePacket{packet, 0, Drop}, {}}}, 2s,
                   RuleSet::Basic);
        const std::vector<Item> arrows = itemsOf(Diagram().layOut(lossy.view()), Item::Kind::Message);
        const auto countOf = [&](const char* route) {
            return std::ranges::count_if(arrows, [&](const Item& item) {
                return item.events.first > reply->n
                    && item.description.contains(ui::Text(route).arg(reply->node.view()));
            });
        };
        QVERIFY(countOf("%1 → S1") >= 1 && countOf("S1 → %1") >= countOf("%1 → S1"));
        const ShownRun late = played(3,
                                     {commands[0],
                                      {reply->t + 1ms, command::HandlePacket{packet, 0, Hold}, {}},
                                      appendAt(1'200ms, "S1", "set y 1"),
                                      {1'500ms, command::HandlePacket{packet, 0, Release}, {}}},
                                     2s);
        QCOMPARE(wordsOf(Diagram().layOut(late.view())).filter("stale").size(), 1);
    }

    void figure8FromCToDFitsOneSheet()
    {
        QFile file(testclass::sourcePath("resources/scenarios/09-figure-8.json"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto lesson = scenario::fromJson(file.readAll().toStdString());
        QVERIFY(lesson);
        const auto result = scenario::run(*lesson, std::string(scenario::standard));
        QVERIFY(result);
        const ShownRun run(result->lab->trace());
        const QStringList words = wordsOf(Diagram().layOut(run.view()));
        QVERIFY2(words.contains("set x 4") && words.count("overwrites #2") == 2,
                 qPrintable(words.join(" | ")));
        QCOMPARE(words.count("#2, term 3"), 3);
        QCOMPARE(words.count("no answer"), 1); // The crashed leader sends nothing to its client.

        // S1 learns from the reply to a heartbeat that S2 stores index 2.
        const auto heard = std::ranges::find_if(run.all, [](const Event& event) {
            const auto* role = std::get_if<RoleChanged>(&event.body);
            return role != nullptr && role->to == Role::Leader && role->term == Term(4);
        });
        const Sheet sheet = Diagram().layOut(run.view(run.first<Requested>(heard->n)));
        QVERIFY(std::ranges::any_of(sheet.items, [&heard](const Item& item) {
            return item.events.first > heard->n && item.description.contains("S2 → S1")
                && item.description.contains("up to index 2");
        }));
    }

    void aLaneShowsNoHoleInItsLog()
    {
        const ShownRun run = played(3,
                                    {{200ms, command::AppendStream{{}, "stream", 20}, {}},
                                     appendAt(1s, "S1", "set x 1"),
                                     appendAt(2s, "S1", "set x 2")},
                                    2'500ms);
        View view = run.view();
        view.width = 4'000;
        QVERIFY(wordsOf(Diagram().layOut(view)).filter("… #").size() >= 3);
    }

    void aPartitionShowsWhereItCuts()
    {
        const fault::Partition split{
            "split", {{NodeId("S1"), NodeId("S2")}, {NodeId("S3"), NodeId("S4"), NodeId("S5")}}};
        const ShownRun run = played(5, {{1s, command::Inflict{split}, {}}}, 1'100ms);
        const Sheet sheet = Diagram().layOut(run.view());
        const double cut = std::midpoint(sheet.items.at(2).box.center().y, sheet.items.at(3).box.center().y);
        const auto isCut = [](const Figure& figure) {
            return figure.stroke == Ink::Fault && figure.dash == Dash::Dashed;
        };
        QCOMPARE(std::ranges::count_if(sheet.figures, isCut), 1);
        QVERIFY(std::abs(std::ranges::find_if(sheet.figures, isCut)->points.front().y - cut) < 0.1);
        QVERIFY(std::ranges::count_if(sheet.items,
                                      [cut](const Item& item) {
                                          return item.arrow && std::abs(item.arrow->second.y - cut) < 0.1;
                                      })
                >= 3);
    }

    void theSheetStaysWhileThePlayheadMovesOnIt()
    {
        for (std::uint64_t seed = 1; seed <= seeds(); ++seed) {
            const ShownRun run = chaos(seed);
            Diagram diagram;
            View view = run.view(run.store->size() / 2);
            view.horizon = run.store->size();
            const EventRange events = diagram.layOut(view).events;
            for (const std::uint64_t playhead : {events.first, events.last}) {
                view.playhead = playhead;
                view.now = run.at(playhead).t;
                QVERIFY2(playhead == view.horizon || diagram.layOut(view).events == events,
                         QByteArray::number(seed));
            }
            view.playhead = std::min(events.last + 1, view.horizon);
            QVERIFY(diagram.layOut(view).events.contains(view.playhead));
        }
    }
};

RAFTARIUM_TEST(DiagramTest, QCoreApplication)

} // namespace tst_diagram

#include "tst_diagram.moc"
