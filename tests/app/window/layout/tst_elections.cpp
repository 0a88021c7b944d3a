// SPDX-License-Identifier: MIT
#include <QtTest>

#include "tests/app/window/layout/shownwindow.h"
#include "tests/support/testclass.h"
#include "ui/cluster/clusterview.h"

#include <QCheckBox>

namespace tst_elections {

class ElectionSwitchTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theSwitchFitsASmallWindowAndMakesTheRingsButtons_data()
    {
        QTest::addColumn<QString>("language");
        for (const char* language : {"de", "zh_CN", "en"})
            QTest::newRow(language) << language;
    }

    void theSwitchFitsASmallWindowAndMakesTheRingsButtons()
    {
        QFETCH(const QString, language);
        const OwnSettings settings;
        ShownWindow shown({1024, 700}, language);
        const ui::Session& session = shown.window.session();
        QVERIFY(shown.startLab({}, raft::Time(500'000)));
        auto* box = shown.window.findChild<QCheckBox*>(QStringLiteral("electionsByHand"));
        QVERIFY(box->isVisible() && box->width() >= box->sizeHint().width() && !box->isChecked());

        const auto views = shown.window.findChildren<ui::ClusterView*>();
        ui::ClusterView* view = *std::ranges::find_if(views, &QWidget::isVisible);
        const auto shape = [view](std::size_t node) {
            view->repaint();
            return view->shownPicture().nodes.at(node);
        };
        const auto click = [&](std::size_t node, double radii) {
            QTest::mouseClick(view, Qt::LeftButton, {},
                              (shape(node).center - QPointF(0, shape(node).radius * radii)).toPoint());
        };
        click(0, 1.06); // A running timer is no button.
        box->click();
        QTRY_VERIFY(session.state().electionsByHand && box->isChecked());
        QVERIFY(shape(1).hasRingButton && !shape(1).timerLeft);
        click(0, 0);
        QVERIFY(session.selectedNode() == shape(0).id);
        click(1, 1.06);
        QTRY_VERIFY(session.state().nodes.at(1).role == raft::Role::PreCandidate);
        QVERIFY(session.state().nodes.at(0).role == raft::Role::Follower);
        box->click();
        QTRY_VERIFY(!session.state().electionsByHand && !box->isChecked() && shape(1).timerLeft);
    }
};

RAFTARIUM_TEST(ElectionSwitchTest, QApplication)

} // namespace tst_elections

#include "tst_elections.moc"
