// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/window/common/languages.h"
#include "app/window/mainwindow.h"
#include "app/window/scenarios/scenariocatalog.h"
#include "tests/support/testclass.h"
#include "tests/ui/accessible/nameless.h"
#include "ui/dialogs/newclusterdialog.h"
#include "ui/dialogs/preferencesdialog.h"
#include "ui/dialogs/scenariosdialog.h"
#include "ui/dialogs/whatifdialog.h"

#include <QDockWidget>
#include <QSet>
#include <QSettings>
#include <QTemporaryDir>

namespace tst_names {

// The controls that the Tab key never comes to, though they say that it does.
static QStringList missedByTab(QWidget& window)
{
    QSet<const QWidget*> reached;
    constexpr int presses = 150;
    for (int i = 0; i < presses; ++i) {
        QTest::keyClick(window.focusWidget() ? window.focusWidget() : &window, Qt::Key_Tab);
        reached.insert(window.focusWidget());
    }
    QStringList missed;
    for (const QWidget* each : window.findChildren<QWidget*>()) {
        const bool isStop = each->isVisible() && each->isEnabled() && !each->focusProxy() && (each->focusPolicy() & Qt::TabFocus) == Qt::TabFocus;
        if (isStop && !ui::test::isPart(each) && !reached.contains(each))
            missed << QString::fromLatin1(each->metaObject()->className()) + QLatin1Char(' ') + each->accessibleName();
    }
    return missed;
}

// Everything in the window that a person can use has a name for a screen reader, and the keyboard comes to it.
class NamesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QCoreApplication::setOrganizationName(QStringLiteral("Raftarium tests"));
        QCoreApplication::setApplicationName(QStringLiteral("names"));
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, settings.path());
    }

    void everyControlOfTheWindowHasAName()
    {
        ui::ThemeManager themes;
        themes.applyTo(*qApp);
        app::Languages languages;
        app::MainWindow window(themes, languages);
        window.resize(1440, 900);
        window.show();
        for (QDockWidget* dock : window.findChildren<QDockWidget*>())
            dock->show();
        raft::cluster::LabOptions options;
        window.startLab(options, {1.0, true, raft::Time(1'500'000)});
        QTRY_VERIFY(window.session().state().leader() != nullptr);
        for (const raft::trace::NodeState& node : window.session().state().nodes)
            window.session().select(ui::NodeRef{node.id});
        QTest::qWait(0);
        int seen = 0;
        const QStringList nameless = ui::test::namelessControls(window, &seen);
        QVERIFY2(nameless.isEmpty(), qPrintable(QLatin1Char('\n') + nameless.join(QLatin1Char('\n'))));
        QVERIFY2(seen > 150, qPrintable(QString::number(seen)));
    }

    void theKeyboardGoesOnlyWhereItCanBeSeen_data()
    {
        QTest::addColumn<int>("fewestControls");
        QTest::addColumn<int>("panelCount"); // with the picture and the timeline
        QTest::newRow("learn") << 15 << 2;
        QTest::newRow("faults") << 30 << 4;
        QTest::newRow("analyze") << 20 << 3;
    }
    void theKeyboardGoesOnlyWhereItCanBeSeen()
    {
        QFETCH(int, fewestControls);
        QFETCH(int, panelCount);
        ui::ThemeManager themes;
        themes.applyTo(*qApp);
        app::Languages languages;
        app::MainWindow window(themes, languages);
        window.resize(1440, 900);
        window.restoreLayout(); // which depends on the size
        window.show();
        window.startLab(raft::cluster::LabOptions(), {1.0, true, raft::Time(1'500'000)});
        QVERIFY(QTest::qWaitForWindowActive(&window));
        QVERIFY(window.actions().trigger(QStringLiteral("view.workspace.") + QLatin1String(QTest::currentDataTag())));
        QTest::qWait(0);
        const QRect seen = window.rect();
        const QWidget* first = window.focusWidget();
        int controls = 0;
        do {
            QTest::keyClick(window.focusWidget(), Qt::Key_Tab);
            const QWidget* now = window.focusWidget();
            QVERIFY2(seen.intersects(QRect(now->mapTo(&window, QPoint()), now->size())), now->metaObject()->className());
            QVERIFY(++controls < 200);
        } while (window.focusWidget() != first);
        QVERIFY2(controls > fewestControls, qPrintable(QString::number(controls)));

        QSet<const QWidget*> panels;
        for (int i = 0; i < panelCount; ++i) {
            QTest::keyClick(&window, Qt::Key_F6);
            panels.insert(window.focusWidget());
        }
        QCOMPARE(panels.size(), panelCount);
        QCOMPARE(window.focusWidget(), first);
    }

    void everyControlOfADialogHasANameAndIsReachedByTab()
    {
        ui::ThemeManager themes;
        std::vector<std::unique_ptr<QDialog>> dialogs;
        dialogs.push_back(std::make_unique<ui::ScenariosDialog>(app::shippedScenarios, ui::scenarios::Previews(), themes));
        dialogs.push_back(std::make_unique<ui::WhatIfDialog>(ui::RunFacts(), themes));
        dialogs.push_back(std::make_unique<ui::NewClusterDialog>(raft::cluster::LiveOptions(), themes));
        dialogs.push_back(std::make_unique<ui::PreferencesDialog>(themes, QList<std::pair<QString, QString>>{}, QString()));
        for (const auto& dialog : dialogs) {
            dialog->setAttribute(Qt::WA_DontShowOnScreen);
            dialog->show();
            int seen = 0;
            const QStringList nameless = ui::test::namelessControls(*dialog, &seen);
            QVERIFY2(nameless.isEmpty(), qPrintable(dialog->windowTitle() + QLatin1Char('\n') + nameless.join(QLatin1Char('\n'))));
            QVERIFY2(seen > 0, qPrintable(QStringLiteral("%1: %2").arg(dialog->windowTitle()).arg(seen)));
            const QStringList unreached = missedByTab(*dialog);
            QVERIFY2(unreached.isEmpty(), qPrintable(dialog->windowTitle() + QLatin1Char('\n') + unreached.join(QLatin1Char('\n'))));
        }
    }

private:
    QTemporaryDir settings;
};

RAFTARIUM_TEST(NamesTest, QApplication)

} // namespace tst_names

#include "tst_names.moc"
