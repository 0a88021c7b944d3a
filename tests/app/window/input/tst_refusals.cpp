// SPDX-License-Identifier: MIT
#include <QtTest>

#include "tests/app/window/layout/shownwindow.h"
#include "tests/support/testclass.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QPushButton>

namespace tst_refusals {

using namespace std::chrono_literals;
using raft::NodeId;
namespace command = raft::cluster::command;
namespace fault = raft::trace::fault;

namespace {

// Goes ahead with what each dialog proposes.
class Agreeing : public QTimer {
public:
    QStringList deadEnds;

    Agreeing()
    {
        connect(this, &QTimer::timeout, this, &Agreeing::agree);
        start(0);
    }

private:
    void agree()
    {
        auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
        if (dialog == nullptr)
            return;
        const auto* box = dialog->findChild<QDialogButtonBox*>();
        if (box == nullptr)
            return dialog->reject();
        for (QAbstractButton* button : box->buttons()) {
            if (box->buttonRole(button) == QDialogButtonBox::DestructiveRole)
                return button->click();
        }
        QPushButton* ok = box->button(QDialogButtonBox::Ok);
        if (ok != nullptr && !ok->isEnabled())
            deadEnds << dialog->windowTitle();
        ok != nullptr && ok->isEnabled() ? ok->click() : dialog->reject();
    }
};

raft::cluster::LabOptions clusterAfter(std::size_t nodes, const std::vector<raft::cluster::Command>& commands)
{
    raft::cluster::LabOptions options;
    options.seed = 7;
    options.nodes = static_cast<decltype(options.nodes)>(nodes);
    for (const raft::cluster::Command& given : commands)
        options.schedule.push_back({1s, given, {}, false});
    return options;
}

command::Inflict wipe(const char* node)
{
    return {fault::Wipe{NodeId(node)}};
}

} // namespace

class RefusalsTest : public QObject {
    Q_OBJECT

    OwnSettings m_settings;

private Q_SLOTS:
    void anEnabledActionIsNotRefused_data()
    {
        using raft::cluster::LabOptions;
        QTest::addColumn<LabOptions>("options");
        QTest::newRow("all down") << clusterAfter(3, {command::KillNode{NodeId("all")}});
        if (testclass::triesFewSeeds())
            return;
        QTest::newRow("healthy") << clusterAfter(5, {});
        QTest::newRow("one node") << clusterAfter(1, {});
        QTest::newRow("all paused") << clusterAfter(3, {command::PauseNode{NodeId("all")}});
        QTest::newRow("disks lost") << clusterAfter(
            3, {wipe("S1"), wipe("S2"), command::StartNode{NodeId("all")}});
    }

    // It tries the actions that give the cluster a command, with S1 selected.
    void anEnabledActionIsNotRefused()
    {
        QFETCH(const raft::cluster::LabOptions, options);
        static const QRegularExpression commanding(
            R"(^(node|faults|members|read|rules)\.|^cluster\.(append|kill|data|force|elections|rule|changeLine))");
        ShownWindow shown({1024, 700});
        shown.window.setAnimated(false);
        ui::Session& session = shown.window.session();
        Agreeing user;
        QStringList refused;
        int tried = 0;
        bool isFresh = false;
        for (const QString& id : shown.window.actions().ids().filter(commanding)) {
            if (!std::exchange(isFresh, true)) {
                shown.window.document().close();
                QVERIFY(shown.startLab(options, 2s));
            }
            session.select(ui::NodeRef{NodeId("S1")});
            const QSignalSpy refusals(&session, &ui::Session::commandRefused);
            if (!shown.window.actions().trigger(id))
                continue;
            session.cluster()->waitForCommands();
            ShownWindow::settle();
            if (!refusals.isEmpty())
                refused << id + ": " + refusals.first().first().toString();
            isFresh = false;
            ++tried;
        }
        QVERIFY(tried > 20);
        QVERIFY2(refused.isEmpty(), qPrintable(refused.join(u'\n')));
        QCOMPARE(user.deadEnds, QStringList());
    }

    void forceRecoveryIsEnabledOnlyWhereItWorks()
    {
        ShownWindow shown({1024, 700});
        const auto reasonAfter = [&](const std::vector<raft::cluster::Command>& commands) {
            shown.window.document().close();
            return shown.startLab(clusterAfter(3, commands), 2s)
                ? shown.window.actions().reason("cluster.forceRecovery").value_or("enabled")
                : QString();
        };
        QVERIFY(reasonAfter({}).startsWith("Force recovery is not needed"));
        QVERIFY(reasonAfter({command::KillNode{NodeId("all")}}).startsWith("Force recovery is not needed"));
        QVERIFY(reasonAfter({wipe("S1"), wipe("S2")}).endsWith("Restart them first."));
        QCOMPARE(reasonAfter({wipe("S1"), wipe("S2"), command::StartNode{NodeId("S1")}}), "enabled");
    }
};

RAFTARIUM_TEST(RefusalsTest, QApplication)

} // namespace tst_refusals

#include "tst_refusals.moc"
