// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/scenario/library.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/text/language.h"
#include "tests/raftcore/analysis/why/runs.h"
#include "tests/support/testclass.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"
#include "ui/why/whyview.h"

namespace tst_room {

using namespace raft;
using namespace std::chrono_literals;

// Long answers in a side panel of a small screen.
class WhyRoomTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void allReasonsFit_data()
    {
        QTest::addColumn<QString>("run"); // a lesson and its variant, or the options of a Lab
        for (const char* run :
             {"figure-8 standard", "figure-8 old-terms-count", "election-restriction anybody",
              "membership-joint at-once", "stale-read unconfirmed", "--partition S1,S2|S3,S4|S5@1s",
              "--isolate leader@1s --kill S1@1s --kill S2@1s --write x@1.1s,node=S4", "--cut others->S2@1s",
              "--loss 99%,to=leader@1s --write x@1.1s,node=S4"})
            QTest::newRow(run) << run;
    }

    void allReasonsFit()
    {
        QFETCH(QString, run);
        std::unique_ptr<cluster::Lab> lab;
        if (run.startsWith(u"--")) {
            whyruns::record(run, 3s, lab);
        } else {
            const auto lesson = scenario::find(run.section(u' ', 0, 0).toStdString());
            lab = std::move(scenario::run(*lesson, run.section(u' ', 1).toStdString())->lab);
        }
        QVERIFY(lab);
        useQtLanguage();
        ui::ThemeManager themes;
        themes.applyTo(*qApp);
        for (const char* language : {"de", "zh_CN", "en"}) {
            QTranslator translator;
            QVERIFY(translator.load(QStringLiteral(":/i18n/raftarium_%1.qm").arg(QLatin1String(language))));
            QCoreApplication::installTranslator(&translator);
            ui::Session session;
            ui::WhyView view(session, themes);
            view.resize(400, 520);
            view.show();
            session.open(nullptr, lab->trace());
            session.seekEvent(lab->trace()->size());
            QVERIFY(QTest::qWaitFor([&view] { return view.isSettled(); }, 60'000));
            const std::vector<ui::why::Reason>& reasons = view.answer().reasons;
            QVERIFY(!reasons.empty());
            QVERIFY2(view.fullyVisibleSteps() == std::ssize(reasons), language);
            for (const ui::why::Reason& reason : reasons) // Nothing is cut.
                QVERIFY(view.toPlainText().simplified().contains(QString(reason.toText()).simplified()));
            view.resize(400, 90);
            QVERIFY(view.fullyVisibleSteps() < 2);
        }
    }
};

RAFTARIUM_TEST(WhyRoomTest, QApplication)

} // namespace tst_room

#include "tst_room.moc"
