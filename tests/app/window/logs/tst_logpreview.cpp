// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/addons/import/window/logpreview.h"
#include "app/window/runs/sourceviewer.h"
#include "tests/raftcore/files/filefixture.h"
#include "tests/support/testclass.h"

#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTextBlock>
#include <QTreeWidget>

namespace tst_logpreview {

class TestLogPreview : public QObject {
    Q_OBJECT

    static constexpr int patience = 60'000;
    filetest::Scratch m_scratch;

private Q_SLOTS:
    void initTestCase() { qputenv("XDG_CONFIG_HOME", QDir::currentPath().toUtf8()); }

    void theFailedTestIsSelected()
    {
        filetest::put("a.log",
                      "Test (3A): a ...\nS1 becomes leader T1\n  ... Passed\nTest (3A): b ...\nS2 waits\n--- "
                      "FAIL: TestB\n");
        app::LogPreview preview({"a.log"});
        QTRY_VERIFY_WITH_TIMEOUT(preview.run(), patience);
        QCOMPARE(preview.run()->name, "Test (3A): b");
        QVERIFY(preview.findChild<QLabel*>("summary")->text().contains("5 of 6"));
        auto* runs = preview.findChild<QTreeWidget*>();
        runs->setCurrentItem(runs->topLevelItem(1));
        QCOMPARE(preview.run()->name, "Test (3A): a");
    }

    void everyDoubtIsShown()
    {
        filetest::put(
            "d.log",
            "S1 sends RequestVote to localhost:5002\nS1 becomes leader T1\nserver 8080 votes for 1\n");
        app::LogPreview preview({"d.log"});
        QTRY_VERIFY_WITH_TIMEOUT(preview.run(), patience);
        const auto* warning = preview.findChild<QLabel*>("warning");
        QVERIFY(!warning->isHidden() && warning->text().contains("localhost:5002")
                && warning->text().contains("S8080"));
    }

    void aSavedPatternMakesALogReadable()
    {
        filetest::put("b.log", "oak rules round 3\n");
        app::LogPreview preview({"b.log"});
        const auto* open = preview.findChild<QPushButton*>("open");
        QTRY_VERIFY_WITH_TIMEOUT(preview.log(), patience);
        QVERIFY(!open->isEnabled());
        auto* pattern = preview.findChild<QLineEdit*>();
        pattern->setText("rules");
        preview.findChild<QPushButton*>("add")->click();
        QVERIFY(preview.findChild<QLabel*>("advice")->text().contains("needs {node}"));
        pattern->setText("{node} rules round {term}");
        preview.findChild<QPushButton*>("add")->click();
        QTRY_VERIFY_WITH_TIMEOUT(open->isEnabled(), patience);
        preview.findChild<QPushButton*>("save")->click();

        const app::LogPreview later({"b.log"});
        QTRY_VERIFY_WITH_TIMEOUT(later.run(), patience);
        QCOMPARE(app::logs::leadersText(*later.run(), 9), "oak (3)");
    }

    void theViewerMarksTheLineOrSaysThatItIsGone()
    {
        filetest::put("c.log", QByteArray("before\n\n").repeated(400) + "<b>here\nafter\n");
        raft::trace::Header header;
        header.sources = {QFileInfo("c.log").absoluteFilePath().toStdString()};
        QCOMPARE(app::sourceLine(header, {0, 801}), "c.log:801");
        QCOMPARE(app::sourceLine(header, {1, 801}), "");
        QWidget window;
        app::showSource(&window, header, {0, 801});
        const auto* text = window.findChild<QPlainTextEdit*>();
        QTRY_COMPARE_WITH_TIMEOUT(text->textCursor().block().text().trimmed(), "801  <b>here", patience);
        app::showSource(&window, header, {0, 803});
        QTRY_VERIFY_WITH_TIMEOUT(text->toPlainText().startsWith("Cannot read line 803"), patience);
    }
};

RAFTARIUM_TEST(TestLogPreview, QApplication)

} // namespace tst_logpreview

#include "tst_logpreview.moc"
