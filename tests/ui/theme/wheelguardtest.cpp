// SPDX-License-Identifier: MIT
#include <QtTest>

#include "tests/support/testclass.h"
#include "ui/theme/wheelguard.h"

#include <QApplication>
#include <QComboBox>
#include <QLineEdit>
#include <QScrollArea>
#include <QScrollBar>
#include <QSlider>
#include <QSpinBox>
#include <QTabBar>
#include <QVBoxLayout>
#include <QWheelEvent>

#include <qtestspontaneevent.h>

namespace wheelguardtest {

namespace {

// As it comes from a mouse, over the middle of the widget.
void turnWheelOver(QWidget* widget, QPoint delta = {0, -120})
{
    const QPointF at = QRectF(widget->rect()).center();
    QWidget* under = widget->childAt(at.toPoint()) ? widget->childAt(at.toPoint()) : widget;
    QWheelEvent event(under->mapFrom(widget, at.toPoint()), widget->mapToGlobal(at), {}, delta, Qt::NoButton, Qt::NoModifier, Qt::NoScrollPhase, false);
    QSpontaneKeyEvent::setSpontaneous(&event);
    qApp->notify(under, &event);
}

} // namespace

class WheelGuardTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        guard = std::make_unique<ui::WheelGuard>(*qApp);
        area = std::make_unique<QScrollArea>();
        auto* content = new QWidget;
        auto* column = new QVBoxLayout(content);
        number = new QSpinBox;
        number->setRange(0, 300);
        number->setValue(150);
        choice = new QComboBox;
        choice->addItems({QStringLiteral("a"), QStringLiteral("b"), QStringLiteral("c")});
        choice->setCurrentIndex(1);
        slider = new QSlider(Qt::Horizontal);
        slider->setValue(50);
        other = new QLineEdit;
        for (QWidget* widget : std::initializer_list<QWidget*>{other, number, choice, slider})
            column->addWidget(widget);
        content->setMinimumHeight(2'000);
        column->addStretch(1);
        area->setWidget(content);
        area->resize(300, 300);
        area->show();
        QVERIFY(QTest::qWaitForWindowActive(area.get()));
        other->setFocus();
    }
    void cleanup()
    {
        area.reset();
        guard.reset();
    }

    void theWheelScrollsThePanelAndChangesNothingInIt()
    {
        for (QWidget* widget : std::initializer_list<QWidget*>{number, choice, slider}) {
            const int before = area->verticalScrollBar()->value();
            turnWheelOver(widget);
            QVERIFY2(area->verticalScrollBar()->value() > before, widget->metaObject()->className());
            QVERIFY2(other->hasFocus(), widget->metaObject()->className());
        }
        QCOMPARE(number->value(), 150);
        QCOMPARE(choice->currentIndex(), 1);
        QCOMPARE(slider->value(), 50);
    }

    void whoeverHasTheFocusTakesTheWheel()
    {
        number->setFocus();
        turnWheelOver(number);
        QVERIFY(number->value() < 150);
        choice->setFocus();
        turnWheelOver(choice);
        QCOMPARE(choice->currentIndex(), 2);
        QCOMPARE(area->verticalScrollBar()->value(), 0);
    }

    void outsideOfAScrollAreaNothingIsDifferent()
    {
        QSpinBox alone;
        alone.setValue(50);
        alone.show();
        QVERIFY(QTest::qWaitForWindowExposed(&alone));
        turnWheelOver(&alone);
        QVERIFY(alone.value() < 50);
    }

    void aTouchpadMovesAsFarAsAWheel()
    {
        QComboBox box;
        QTabBar tabs;
        for (int item = 0; item < 40; ++item) {
            box.addItem(QString::number(item));
            tabs.addTab(QString::number(item));
        }
        for (QWidget* widget : std::initializer_list<QWidget*>{&box, &tabs}) {
            widget->show();
            QVERIFY(QTest::qWaitForWindowExposed(widget));
            for (int part = 0; part < 30; ++part)
                turnWheelOver(widget, {1, -8});
            QCOMPARE(widget->property("currentIndex").toInt(), 2);
        }
        turnWheelOver(&box, {0, -100});
        turnWheelOver(&box, {0, 120}); // What is left of a turn does not count against the other direction.
        QCOMPARE(box.currentIndex(), 1);
    }

private:
    std::unique_ptr<ui::WheelGuard> guard;
    std::unique_ptr<QScrollArea> area;
    QSpinBox* number = nullptr;
    QComboBox* choice = nullptr;
    QSlider* slider = nullptr;
    QLineEdit* other = nullptr;
};

RAFTARIUM_TEST(WheelGuardTest, QApplication)

} // namespace wheelguardtest

#include "wheelguardtest.moc"
