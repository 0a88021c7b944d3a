// SPDX-License-Identifier: MIT
#include <QtTest>

#include "tests/support/synthetictrace.h"
#include "tests/support/testclass.h"
#include "tests/ui/session/fakecluster.h"
#include "ui/rules/rulesetbox.h"
#include "ui/rules/rulesets.h"
#include "ui/rules/rulesmodel.h"
#include "ui/rules/rulespanel.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QTreeView>

namespace tst_rules {

using namespace raft;
namespace command = raft::cluster::command;

class RulesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void changedRulesHaveOneName()
    {
        trace::ClusterState state;
        for (const Rule rule : rulesOf(RuleSet::Basic).off())
            state.rulesOff.emplace_back(toString(rule));
        QVERIFY(ui::rulesets::badges(state).isEmpty()); // only the box names the rule set
        state.rulesOff.erase(std::ranges::find(state.rulesOff, toString(Rule::PreVote)));
        QCOMPARE(ui::rulesets::badges(state), QStringList{QStringLiteral("PreVote on")});
        state.rulesOff.emplace_back(toString(Rule::CommitOwnTermOnly));
        ui::RuleSetBox box;
        box.setRuleSet(raft::nearestRuleSet(state.rules()), !ui::rulesets::inUse(state));
        QCOMPARE(box.currentText(), QStringLiteral("Basic (changed)"));
    }

    void theSwitchesFollowTheState()
    {
        trace::ClusterState state;
        state.rulesOff = {"oneVoteATerm"};
        state.rulesOn = {"saveCommitIndex"};
        ui::RulesModel model;
        model.show(state.rules());
        QVERIFY(!model.rules().isOn(Rule::OneVoteATerm));
        QVERIFY(model.rules().isOn(Rule::SaveCommitIndex));
        QVERIFY(model.rules().isOn(Rule::PreVote));
        ui::RulesFilter filter;
        filter.setSourceModel(&model);
        QCOMPARE(filter.rowCount(), static_cast<int>(allRules().size()));
        filter.setOffOnly(true);
        QCOMPARE(filter.rowCount(), 2);
        model.show(RuleBook::paper(), {{Rule::PreVote, {NodeId("S2")}}});
        QCOMPARE(filter.rowCount(), 1);
        QVERIFY(filter.index(0, 0).data().toString().endsWith(u"(on for S2)"));
        filter.setOffOnly(false);
        filter.setText(QStringLiteral("vote TERM oneVote"));
        QCOMPARE(filter.rowCount(), 1);
    }

    void aClickAsksTheClusterAndChangesNothingByItself()
    {
        ui::ThemeManager themes;
        ui::Session session;
        auto cluster = std::make_shared<ui::test::FakeCluster>(test::syntheticElection());
        session.open(cluster, cluster->trace());
        ui::RulesPanel panel(session, themes);
        auto* list = panel.findChild<QTreeView*>();
        QVERIFY(list);
        panel.showRule(Rule::DurableVote);
        const QModelIndex row = list->currentIndex();
        list->model()->setData(row, Qt::Unchecked, Qt::CheckStateRole);
        const auto* given = cluster->last<command::SetRule>();
        QVERIFY(given);
        QVERIFY(given->rule == Rule::DurableVote);
        QVERIFY(!given->on);
        QCOMPARE(row.data(Qt::CheckStateRole).toInt(), static_cast<int>(Qt::Checked));
        QVERIFY(given->node.isEmpty());
        QTest::keyClick(panel.findChild<QComboBox*>(), Qt::Key_Down);
        list->model()->setData(row, Qt::Unchecked, Qt::CheckStateRole);
        QVERIFY(cluster->last<command::SetRule>()->node == NodeId("S1"));
    }

    void theLessonOfARuleIsALink()
    {
        ui::ThemeManager themes;
        ui::Session session;
        ui::RulesPanel panel(session, themes);
        panel.showRule(Rule::DurableVote);
        const QList<QLabel*> labels = panel.findChildren<QLabel*>();
        const auto found = std::find_if(labels.begin(), labels.end(), [](const QLabel* label) { return label->text().contains(QLatin1String("href")); });
        QVERIFY(found != labels.end());
        QVERIFY((*found)->text().contains(QLatin1String("Play the lesson")));
        QSignalSpy asked(&panel, &ui::RulesPanel::lessonAsked);
        Q_EMIT (*found)->linkActivated(QStringLiteral("lesson"));
        Q_EMIT (*found)->linkActivated(QStringLiteral("without"));
        QCOMPARE(asked.size(), 2);
        QVERIFY(asked[0][0].value<raft::Rule>() == Rule::DurableVote);
        QCOMPARE(asked[0][1].toBool(), false);
        QCOMPARE(asked[1][1].toBool(), true);
    }
};

RAFTARIUM_TEST(RulesTest, QApplication)

} // namespace tst_rules

#include "tst_rules.moc"
