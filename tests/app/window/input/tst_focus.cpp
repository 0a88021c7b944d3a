// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/window/bars/topbar.h"
#include "tests/app/window/input/labwindow.h"
#include "tests/support/testclass.h"
#include "ui/actions/actionbutton.h"
#include "ui/cluster/clusterview.h"
#include "ui/faults/linkmatrix.h"
#include "ui/packets/packetsmodel.h"

#include <QAbstractItemView>
#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QSlider>
#include <QSpinBox>

#include <ranges>

namespace tst_focus {

class FocusTest : public QObject {
    Q_OBJECT

    std::unique_ptr<LabWindow> m_lab;
    QWidget* m_picture = nullptr;
    QStringList m_triggered;

    bool triggers(Qt::Key key, const char* id)
    {
        m_triggered.clear();
        LabWindow::press(key);
        return m_triggered == QStringList{QString::fromLatin1(id)};
    }

    // Releases the button outside the control, so that no button opens a dialog.
    static void click(QWidget* control)
    {
        const auto* area = qobject_cast<QAbstractScrollArea*>(control);
        QWidget* surface = area ? area->viewport() : control;
        QWidget* window = control->window();
        QTimer closer; // a menu runs its own event loop
        const auto closePopup = [] {
            if (QWidget* popup = QApplication::activePopupWidget())
                popup->close();
        };
        closer.callOnTimeout(closePopup);
        closer.start(0);
        QTest::mousePress(surface, Qt::LeftButton);
        QTest::mouseRelease(surface, Qt::LeftButton, {}, QPoint(-5, -5));
        closePopup();
        QTest::qWait(0);
        window->activateWindow(); // without a window manager, nobody does that after a pop-up
        QTRY_COMPARE(QGuiApplication::focusWindow(), window->windowHandle());
    }

    void walk(const QWidget& panel, int& visited)
    {
        const QList<QWidget*> children = panel.findChildren<QWidget*>();
        for (const QPointer<QWidget>& control : QList<QPointer<QWidget>>(children.begin(), children.end())) {
            if (!control || !control->isVisible() || !control->isEnabled() || control->focusProxy()
                || control->focusPolicy() == Qt::NoFocus)
                continue;
            const QByteArray name =
                QStringLiteral("%1: %2 %3")
                    .arg(panel.objectName(), QLatin1String(control->metaObject()->className()),
                         control->accessibleName())
                    .toUtf8();
            ++visited;
            control->setFocus(Qt::TabFocusReason);
            LabWindow::press(Qt::Key_Escape);
            QVERIFY2(m_picture->hasFocus(), name.constData());

            const auto* line = qobject_cast<QLineEdit*>(control);
            const bool isForTyping =
                (line && !line->text().isEmpty()) || qobject_cast<QAbstractSpinBox*>(control);
            QTest::qWait(0); // The window finishes with the focus of Tab before a user can click.
            click(control);
            QVERIFY2(triggers(Qt::Key_Space, "run.togglePlay") != isForTyping, name.constData());
            m_lab->window.session().follow();
            m_lab->window.session().pause();
        }
    }

    // Until the panels show the effects of all commands so far.
    void settle()
    {
        ui::Session& session = m_lab->window.session();
        const std::uint64_t before = session.trace()->size();
        session.follow();
        session.stepForward(); // It follows the other commands, and always leaves an event.
        QVERIFY(LabWindow::eventually([&] { return session.state().n > before && !session.isWaiting(); }));
        Q_EMIT session.refreshed();
        for (int depth = 0; depth < 5; ++depth) // A request for a new layout climbs one widget in each round.
            QCoreApplication::sendPostedEvents();
    }

private Q_SLOTS:
    void init()
    {
        m_lab = std::make_unique<LabWindow>();
        QVERIFY(m_lab->start());
        m_picture = m_lab->window.findChild<ui::ClusterView*>();
        connect(&m_lab->window.actions(), &ui::ActionRegistry::triggered, this,
                [this](const QString& id) { m_triggered << id; });
    }

    void cleanup() { m_lab.reset(); }

    void spaceAndEscapeWorkInEveryPanel()
    {
        int visited = 0;
        walk(*m_lab->window.findChild<app::TopBar*>(), visited);
        for (const QDockWidget* dock : m_lab->window.findChildren<QDockWidget*>()) {
            if (dock->objectName() != u"packets")
                walk(*m_lab->showPanel(dock->objectName()), visited);
        }
        // Its buttons need the chosen packet to stay in flight, however far the run plays after each Space.
        const raft::NodeId all("all");
        m_lab->window.session().submit(raft::cluster::command::HoldLink{all, all});
        while (std::ranges::none_of(m_lab->state().inFlight | std::views::values, ui::isHeld)
               && !QTest::currentTestFailed())
            settle();
        walk(*m_lab->showPanel("packets"), visited);
        QVERIFY2(visited > 70, qPrintable(QString::number(visited)));
    }

    void spaceSwitchesARuleOnlyForKeyboardUsers()
    {
        const auto views = m_lab->showPanel(QStringLiteral("rules"))->findChildren<QAbstractItemView*>();
        QAbstractItemView* list =
            *std::find_if(views.begin(), views.end(), [](const QWidget* view) { return view->isVisible(); });
        QModelIndex rule = list->model()->index(0, 0);
        if (list->model()->hasChildren(rule))
            rule = list->model()->index(0, 0, rule);
        QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, list->visualRect(rule).center());
        QVERIFY(list->hasFocus());
        QVERIFY(triggers(Qt::Key_Space, "run.togglePlay"));
        LabWindow::press(Qt::Key_Backtab);
        LabWindow::press(Qt::Key_Tab);
        QVERIFY(list->hasFocus());
        QVERIFY(!triggers(Qt::Key_Space, "run.togglePlay"));
        QVERIFY(LabWindow::eventually([this] { return m_lab->state().rulesOff.size() == 1; }));
    }

    void lettersAreShortcutsAgainAfterAnEntry()
    {
        const auto* bar = m_lab->window.findChild<app::TopBar*>();
        auto* line = bar->findChild<QLineEdit*>();
        click(line);
        line->selectAll();
        LabWindow::type(QStringLiteral("set l 1"));
        QVERIFY(m_triggered.isEmpty());
        LabWindow::press(Qt::Key_Return);
        QVERIFY(triggers(Qt::Key_L, "cluster.killLeader"));
        QCOMPARE(line->text(), QStringLiteral("set l 1"));

        click(line);
        click(bar->findChild<ui::ActionButton*>());
        QVERIFY(triggers(Qt::Key_A, "cluster.append"));
        click(bar->findChild<QComboBox*>());
        QVERIFY(triggers(Qt::Key_A, "cluster.append"));
        bar->findChild<ui::ActionButton*>()->setFocus(Qt::TabFocusReason);
        QVERIFY(triggers(Qt::Key_Return, "cluster.append"));
    }

    void escapeDiscardsANumberAndReturnAppliesIt()
    {
        auto* box = m_lab->showPanel(QStringLiteral("tuning"))->findChild<QDoubleSpinBox*>();
        for (const Qt::Key key : {Qt::Key_Escape, Qt::Key_Return}) {
            click(box);
            box->selectAll();
            LabWindow::type(QStringLiteral("170"));
            LabWindow::press(key);
            QVERIFY(m_picture->hasFocus());
            QCOMPARE(box->value(), key == Qt::Key_Escape ? 150 : 170);
        }
    }

    void aDigitReplacesTheWordInASpinBox()
    {
        QSpinBox box;
        box.setSpecialValueText(QStringLiteral("No budget"));
        QTest::keyClick(&box, Qt::Key_End);
        QTest::keyClicks(&box, QStringLiteral("12"));
        QCOMPARE(box.value(), 12);
    }

    void noControlMovesWhenItIsUsed_data()
    {
        QTest::addColumn<QString>("panel");
        for (const char* panel : {"faults", "members", "tuning", "rules", "clients", "packets"})
            QTest::newRow(panel) << QString(panel);
    }

    void noControlMovesWhenItIsUsed()
    {
        QFETCH(QString, panel);
        m_lab->window.actions().trigger(QStringLiteral("view.workspace.faults"));
        QDockWidget* dock = m_lab->showPanel(panel);
        settle();
        auto* area = dock->findChild<QScrollArea*>();
        const QList<QWidget*> children = area->widget()->findChildren<QWidget*>();
        const QList<QPointer<QWidget>> controls(children.begin(), children.end());
        QStringList moved;
        int used = 0;
        for (const QPointer<QWidget>& control : controls) {
            const bool isControl = qobject_cast<QAbstractButton*>(control) || qobject_cast<QSlider*>(control)
                || qobject_cast<QAbstractSpinBox*>(control) || qobject_cast<ui::LinkMatrix*>(control);
            const auto* button = qobject_cast<QPushButton*>(control);
            if (!isControl || !control->isVisible() || !control->isEnabled()
                || (button
                    && (button->menu() || button->property("kind") == "link"
                        || button->text().endsWith(u'…'))))
                continue;
            area->ensureWidgetVisible(control);
            const QPoint before = control->mapToGlobal(QPoint());
            const QPoint inside(qobject_cast<QCheckBox*>(control) ? 8 : control->width() * 2 / 5,
                                control->height() * 3 / 4);
            QTest::mouseMove(m_lab->window.windowHandle(), control->mapTo(&m_lab->window, inside));
            if (auto* box = qobject_cast<QAbstractSpinBox*>(control))
                box->stepBy(100);
            else
                QTest::mouseClick(control, Qt::LeftButton, {}, inside);
            settle();
            ++used;
            if (control && control->isVisible() && control->mapToGlobal(QPoint()) != before)
                moved << control->metaObject()->className() + control->accessibleName()
                        + control->property("text").toString()
                        + QDebug::toString(control->mapToGlobal(QPoint()) - before);
            if (QWidget* popup = QApplication::activePopupWidget())
                popup->close();
        }
        QVERIFY(used > 0);
        QVERIFY2(moved.isEmpty(), qPrintable(moved.join("; ")));
    }

    void theMatrixAndTheSlidersAreAboveTheFold()
    {
        m_lab->window.actions().trigger(QStringLiteral("view.workspace.faults"));
        const QDockWidget* dock = m_lab->showPanel(QStringLiteral("faults"));
        settle();
        QList<QWidget*> controls{dock->findChild<ui::LinkMatrix*>()};
        for (QSlider* slider : dock->findChildren<QSlider*>())
            controls << slider;
        QCOMPARE(controls.size(), 5);
        for (const QWidget* control : controls)
            QCOMPARE(control->visibleRegion().boundingRect(), control->rect());
    }

    void aButtonAttachesAFloatingPanel()
    {
        QDockWidget* dock = m_lab->showPanel(QStringLiteral("events"));
        dock->setFloating(true);
        auto* attach = dock->findChild<QPushButton*>(QStringLiteral("attach"));
        QTRY_VERIFY(attach->isVisible() && dock->rect().contains(attach->geometry())
                    && !attach->geometry().intersects(dock->widget()->geometry()));
        attach->click();
        QTRY_VERIFY(!dock->isFloating() && dock->widget()->isVisible() && !attach->isVisible());
    }

    void escapeLeavesAFloatingPanel()
    {
        QDockWidget* dock = m_lab->showPanel(QStringLiteral("events"));
        dock->setFloating(true);
        dock->activateWindow();
        auto* search = dock->findChild<QLineEdit*>();
        search->setFocus();
        QTRY_COMPARE(QApplication::focusWidget(), search);
        LabWindow::press(Qt::Key_Escape);
        QTRY_COMPARE(QApplication::focusWidget(), m_picture);
    }
};

RAFTARIUM_TEST(FocusTest, QApplication)

} // namespace tst_focus

#include "tst_focus.moc"
