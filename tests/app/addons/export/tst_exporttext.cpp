// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/addons/export/csv.h"
#include "app/addons/export/formats.h"
#include "raftcore/trace/store.h"
#include "tests/support/testclass.h"
#include "tests/support/tracebuilder.h"

#include <sstream>

namespace tst_exporttext {

using namespace raft;
using raft::test::TraceBuilder;

namespace {

struct Exported {
    QString text;
    QString warning;
};

Exported exportAs(const char* format, const TraceBuilder& run, const trace::ExportRange& range = {})
{
    const auto store = std::make_shared<trace::TraceStore>(run.header);
    for (const trace::Event& event : run.events)
        store->append(event.t, event.node, event.body);
    std::ostringstream out;
    const auto done = trace::exportRun(trace::StoreSource(store), *exportFormat(format)->make(), range, out);
    return {QString::fromStdString(out.str()), QString::fromStdString(done ? *done : done.error().message)};
}

} // namespace

// Checks that user text survives each export, and that an export warns when its tool will not show it.
class TestExportText : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void textStaysText_data()
    {
        QTest::addColumn<QString>("format");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* name, const char* format, const char* text, const char* expected) {
            QTest::addRow("%s: %s", format, name) << format << text << expected;
        };
        row("formula", "csv", "x", ",note,'=1+1,");
        row("backslash", "mermaid", "C:\\new", "note: C#58;#92;new\n");
        row("entity", "mermaid", "&lt;", "note: #38;lt#59;\n");
        row("math", "mermaid", "$$x$$", "note: #36;#36;x#36;#36;\n");
        row("comment", "plantuml", "a /' b '/", "note: a /<U+0027> b <U+0027>/\n");
        row("entity", "plantuml", "&#65;", "note: <U+0026>#65;\n");
        row("heading", "plantuml", "x", "participant \"<U+003D>1+1\"");
        for (const char* format : {"mermaid", "plantuml", "shiviz", "dslogs", "chrome-trace"})
            row("controls", format, "u\x1bv\xc2\x9bw\u2028x\ny§", "note: u v w x y§");
    }

    void textStaysText()
    {
        QFETCH(QString, format);
        QFETCH(QString, text);
        QFETCH(QString, expected);
        TraceBuilder run({"=1+1"});
        run.add("=1+1", trace::Noted{text.toStdString()});
        const Exported exported = exportAs(qPrintable(format), run);
        QVERIFY2(exported.text.contains(expected), qPrintable(exported.text));
        QCOMPARE(exported.warning, QString());
    }

    void aPauseInterruptsARoleAsInTheTimeline()
    {
        TraceBuilder run({"S1"});
        run.start("S1");
        run.lead("S1");
        run.pause("S1");
        run.resume("S1");
        run.stop("S1");
        const QString text = exportAs("chrome-trace", run).text;
        QCOMPARE(text.count("\"name\":\"paused\",\"cat\":\"role\""), 1);
        QCOMPARE(text.count("\"name\":\"leader\",\"cat\":\"role\""), 2);
    }

    void noCellIsAFormula()
    {
        QCOMPARE(trace::csvText("+A1"), "'+A1");
        QCOMPARE(trace::csvText("-A1"), "'-A1");
        QCOMPARE(trace::csvText("@SUM(1,2)"), "\"'@SUM(1,2)\"");
        QCOMPARE(trace::csvText("\t=1"), "\"'\t=1\"");
        QCOMPARE(trace::csvText("a;=1"), "\"a;=1\"");
        QCOMPARE(trace::csvText("host-1"), "host-1");
        QCOMPARE(trace::csvText(""), "");
    }

    void anOversizedDiagramNamesTheLongestRangeThatFits()
    {
        TraceBuilder run({"S1"});
        for (int i = 0; i < 2'000; ++i) {
            run.wait(Duration(1'000));
            run.add("S1", trace::Noted{"größer 🐟"});
        }
        const Exported mermaid = exportAs("mermaid", run);
        QVERIFY(mermaid.warning.contains(QStringLiteral("has %1 characters").arg(mermaid.text.size())));
        const QRegularExpression advice(QStringLiteral("--to (\\d+)ms"));
        for (const char* format : {"mermaid", "plantuml"}) {
            const Time from(100'000);
            const Time to(advice.match(exportAs(format, run, {.from = from}).warning).captured(1).toLongLong()
                          * 1'000);
            QVERIFY(to > from);
            const Exported fits = exportAs(format, run, {from, to});
            QCOMPARE(fits.warning, QString());
            QVERIFY(fits.text.size() <= 50'000);
            QVERIFY(!exportAs(format, run, {from, to + Duration(1'000)}).warning.isEmpty());
        }
    }

    void dslogsWarnsAboutMarkupAndTwoDigitNodes()
    {
        TraceBuilder run({"S1"});
        run.add("S1", trace::Noted{"[1, 2] [] [b"});
        QCOMPARE(exportAs("dslogs", run).warning, QString());
        run.add("S1", trace::Noted{"[b]"});
        QVERIFY(exportAs("dslogs", run).warning.contains(QStringLiteral("square brackets")));
        QVERIFY(exportAs("dslogs", TraceBuilder({"S10"})).warning.contains(QStringLiteral("wrong columns")));
    }

    void aShivizFileWithoutEventsGetsAWarning()
    {
        QVERIFY(exportAs("shiviz", TraceBuilder({"S1"})).warning.contains(QStringLiteral("no events")));
    }
};

RAFTARIUM_TEST(TestExportText, QCoreApplication)

} // namespace tst_exporttext

#include "tst_exporttext.moc"
