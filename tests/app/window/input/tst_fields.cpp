// SPDX-License-Identifier: MIT
// Types into every field for a time, a rate or a size, with the clicks and keys that a window system would send.
#include <QtTest>

#include "tests/app/window/input/labwindow.h"
#include "tests/support/testclass.h"
#include "ui/export/spanbox.h"
#include "ui/faults/faultform.h"
#include "ui/theme/amountbox.h"

#include <QDialog>
#include <QLineEdit>
#include <QScrollArea>

namespace tst_fields {

using Unit = ui::AmountBox::Unit;

class FieldsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<LabWindow> m_lab;
    int m_tried = 0;

    static void typeInto(ui::AmountBox& box, const char* keys, Qt::Key last = Qt::Key_Tab)
    {
        for (QWidget* outer = &box; outer != nullptr; outer = outer->parentWidget()) {
            if (auto* area = qobject_cast<QScrollArea*>(outer))
                area->ensureWidgetVisible(&box);
        }
        box.clearFocus();
        QWindow* window = box.window()->windowHandle();
        const auto* line = box.findChild<QLineEdit*>();
        QTest::mouseClick(window, Qt::LeftButton, {},
                          line->mapTo(box.window(), QPoint(8, line->height() / 2)));
        for (const char key : std::string_view(keys))
            QTest::keyClick(window, key);
        QTest::keyClick(window, last);
    }

    void tryFieldsOf(const QWidget& form)
    {
        static const std::multimap<Unit, std::pair<const char*, double>> samples{
            {Unit::Milliseconds, {"5s", 5'000}},   {Unit::Milliseconds, {"1,5 sec", 1'500}},
            {Unit::Milliseconds, {"2500us", 2.5}}, {Unit::Milliseconds, {"1,200", 1'200}},
            {Unit::Seconds, {"250ms", 0.25}},      {Unit::Percent, {"62.5 %", 62.5}},
            {Unit::PerSecond, {"50/s", 50}},       {Unit::PerSecond, {"120 per minute", 2}},
            {Unit::Kibibytes, {"2MB", 2'048}},     {Unit::Kibibytes, {"4096 bytes", 4}},
            {Unit::Pixels, {"800px", 800}},        {Unit::None, {"3", 3}}};
        for (int depth = 0; depth < 5; ++depth) // A request for a new layout climbs one widget in each round.
            QCoreApplication::sendPostedEvents();
        const QSignalSpy triggered(&m_lab->window.actions(), &ui::ActionRegistry::triggered);
        const QSignalSpy refused(&m_lab->window.actions(), &ui::ActionRegistry::refused);
        QList<QAbstractSpinBox*> fields = form.findChildren<QAbstractSpinBox*>();
        fields.removeIf([](const QWidget* each) { return !each->isVisible() || !each->isEnabled(); });
        for (QAbstractSpinBox* field : std::as_const(fields)) {
            auto* box = dynamic_cast<ui::AmountBox*>(field);
            QVERIFY2(box != nullptr || field->property("suffix").toString().isEmpty(),
                     qPrintable(field->accessibleName()));
            if (box == nullptr)
                continue;
            const QSignalBlocker keepsTheClusterAsItIs(box->parentWidget());
            for (auto [sample, end] = samples.equal_range(box->unit()); sample != end; ++sample) {
                for (const char* keys : {sample->second.first, "7 kills", "99999999999"}) {
                    double taken = box->value();
                    const auto watch =
                        connect(box, &ui::AmountBox::editingFinished, box, [&] { taken = box->value(); });
                    const double expected =
                        keys == sample->second.first ? sample->second.second : box->value();
                    typeInto(*box, keys);
                    disconnect(watch);
                    QVERIFY2(qFuzzyCompare(taken + 1, expected + 1),
                             qPrintable(box->accessibleName() + ": " + keys + " gives " + box->text()));
                }
            }
            ++m_tried;
        }
        QCOMPARE(triggered.size() + refused.size(), 0);
    }

private Q_SLOTS:
    void init()
    {
        m_lab = std::make_unique<LabWindow>();
        QVERIFY(m_lab->start());
        m_tried = 0;
    }

    void cleanup() { m_lab.reset(); }

    void ofEveryKindOfFault()
    {
        auto* form = m_lab->showPanel("faults")->findChild<ui::FaultForm*>();
        for (const ui::faults::FaultKind& kind : ui::faults::allFaultKinds()) {
            form->choose(kind.id);
            tryFieldsOf(*form);
        }
        QVERIFY(m_tried > 60);
    }

    void ofTimersAndLimits()
    {
        tryFieldsOf(*m_lab->showPanel("tuning"));
        QCOMPARE(m_tried, 11);
    }

    void ofDialogs_data()
    {
        QTest::addColumn<int>("fields");
        QTest::newRow("cluster.new") << 6;
        QTest::newRow("cluster.dataCenters") << 3;
        QTest::newRow("cluster.appendStream") << 1;
        QTest::newRow("node.pinTimeout") << 1;
        QTest::newRow("time.whatIf") << 5;
        QTest::newRow("cluster.exportPicture") << 2;
    }

    void ofDialogs()
    {
        bool isDone = false;
        QTimer::singleShot(0, this, [&] {
            auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
            if (dialog != nullptr
                && LabWindow::eventually([&] { return QApplication::activeWindow() == dialog; })) {
                tryFieldsOf(*dialog);
                typeInto(dynamic_cast<ui::AmountBox&>(*dialog->findChild<QDoubleSpinBox*>()), "soon",
                         Qt::Key_Return);
                isDone = dialog->isVisible(); // Return must not go on with a value that was not typed.
                dialog->reject();
            }
        });
        QVERIFY(m_lab->window.actions().trigger(QTest::currentDataTag(), "S1"));
        QTRY_VERIFY(isDone);
        QTEST(m_tried, "fields");
    }

    void ofARangeToExport()
    {
        ui::exports::SpanBox range(raft::Time(2'000'000), {});
        range.show();
        QVERIFY(QTest::qWaitForWindowActive(&range));
        tryFieldsOf(range);
        QCOMPARE(range.from(), raft::Time(250'000));
    }
};

RAFTARIUM_TEST(FieldsTest, QApplication)

} // namespace tst_fields

#include "tst_fields.moc"
