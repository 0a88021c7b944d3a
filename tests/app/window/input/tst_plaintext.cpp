// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/window/bars/topbar.h"
#include "tests/app/window/answers.h"
#include "tests/app/window/input/labwindow.h"
#include "tests/support/testclass.h"
#include "ui/actions/commandpalette.h"

#include <QAbstractButton>
#include <QComboBox>
#include <QDialog>
#include <QHelpEvent>
#include <QLabel>
#include <QLineEdit>
#include <QTextDocument>
#include <QToolTip>

namespace tst_plaintext {

// Sends one awkward string through the fields that users fill, and reads the window as a user would see it.
class PlainTextTest : public QObject {
    Q_OBJECT

    const QString m_awkward = QStringLiteral("<b>zq</b>R&D%1&lt;");
    std::unique_ptr<LabWindow> m_lab;
    QSet<QString> m_intact, m_garbled;

    static QString afterMnemonics(QString text)
    {
        return text.replace(QRegularExpression(QStringLiteral("&(.)")), QStringLiteral("\\1"));
    }

    static QString shownBy(const QLabel& label)
    {
        if (label.textFormat() == Qt::RichText
            || (label.textFormat() == Qt::AutoText && Qt::mightBeRichText(label.text()))) {
            QTextDocument document;
            document.setHtml(label.text());
            return document.toPlainText();
        }
        return label.buddy() ? afterMnemonics(label.text()) : label.text();
    }

    // Each "zq" must be part of the whole string, or of its beginning followed by an ellipsis.
    void check(const QString& place, QString shown)
    {
        if (shown.remove(u'\n').contains(m_awkward))
            m_intact << place;
        QString rest = QString(shown).remove(m_awkward);
        for (qsizetype length = 1; length < m_awkward.size(); ++length)
            rest.remove(m_awkward.left(length) + u'…');
        if (rest.contains(u"zq"))
            m_garbled << place + QStringLiteral(": ") + shown;
    }

    void checkToolTips(const QString& place, QWidget& widget)
    {
        constexpr int step = 7; // less than the smallest log cell
        for (int y = step / 2; y < widget.height(); y += step) {
            for (int x = step / 2; x < widget.width(); x += step) {
                const QString before = QToolTip::text();
                QWidget* under = widget.childAt(x, y) ? widget.childAt(x, y) : &widget;
                QHelpEvent help(QEvent::ToolTip, under->mapFrom(&widget, QPoint(x, y)),
                                widget.mapToGlobal(QPoint(x, y)));
                QCoreApplication::sendEvent(under, &help);
                if (QToolTip::text() == before)
                    continue;
                for (const QWidget* top : QApplication::topLevelWidgets()) {
                    if (const auto* tip = qobject_cast<const QLabel*>(top); tip && tip->isVisible())
                        check(place + QStringLiteral(" tip"), shownBy(*tip));
                }
            }
        }
    }

    void read(const QString& place, const QWidget& root)
    {
        for (const QWidget* widget : root.findChildren<QWidget*>()) {
            if (!widget->isVisible() || widget->isWindow())
                continue;
            if (const auto* label = qobject_cast<const QLabel*>(widget))
                check(place + QStringLiteral(" label"), shownBy(*label));
            if (const auto* button = qobject_cast<const QAbstractButton*>(widget))
                check(place + QStringLiteral(" button"), afterMnemonics(button->text()));
            if (const auto* box = qobject_cast<const QComboBox*>(widget))
                check(place + QStringLiteral(" choice"), box->currentText());
        }
    }

    bool isShownIn(const QString& place)
    {
        return LabWindow::eventually([&] {
            read(QStringLiteral("window"), m_lab->window);
            return m_intact.contains(place) || !m_garbled.isEmpty();
        });
    }

    void fillDialogOf(const char* action)
    {
        const Answers answers({[this](QWidget& dialog) {
            for (QLineEdit* line : dialog.findChildren<QLineEdit*>())
                line->setText(m_awkward);
            read(QStringLiteral("dialog"), dialog);
            static_cast<QDialog&>(dialog).accept();
        }});
        QVERIFY(m_lab->window.actions().trigger(QString::fromLatin1(action)));
        QVERIFY(answers.areGiven());
    }

private Q_SLOTS:
    void init()
    {
        m_intact = m_garbled = {};
        m_lab = std::make_unique<LabWindow>();
        QVERIFY(m_lab->start());
    }

    void cleanup()
    {
        m_lab.reset();
        QVERIFY2(m_garbled.isEmpty(), qPrintable(m_garbled.values().join(u'\n')));
    }

    void entriesAndFiltersInEveryPanel()
    {
        app::MainWindow& window = m_lab->window;
        const raft::Index before = m_lab->state().highestCommit;
        window.findChild<app::TopBar*>()->findChild<QLineEdit*>()->setText(QStringLiteral("set ") + m_awkward
                                                                           + u' ' + m_awkward);
        window.actions().trigger(QStringLiteral("cluster.append"));
        window.actions().trigger(QStringLiteral("run.untilCommit"));
        QVERIFY(LabWindow::eventually(
            [&] { return m_lab->state().highestCommit > before && !window.session().isRunning(); }));
        window.session().select(ui::NodeRef{m_lab->state().leader()->id});
        window.session().bookmarks().add(m_lab->state().n, window.session().playhead(), m_awkward);
        Q_EMIT window.session().refreshed();
        window.actions().trigger(QStringLiteral("view.smallLogs"));
        window.grab(); // The picture explains what it has last painted.
        checkToolTips(QStringLiteral("picture"), *window.centralWidget());
        for (const QDockWidget* each : window.findChildren<QDockWidget*>()) {
            const QString name = each->objectName();
            QDockWidget* dock = m_lab->showPanel(name);
            read(name, *dock);
            checkToolTips(name, *dock);
            for (QLineEdit* line : dock->findChildren<QLineEdit*>()) {
                if (line->isVisible() && !line->focusProxy())
                    line->setText(m_awkward + QStringLiteral("-not-found"));
            }
            read(name, *dock);
        }
        window.findChild<ui::CommandPalette*>()->open(QStringLiteral("set x ") + m_awkward);
        read(QStringLiteral("window"), window);
        for (const char* place : {"picture tip", "logs tip", "clients tip", "state tip", "state label"})
            QVERIFY2(m_intact.contains(QString::fromLatin1(place)), qPrintable(m_intact.values().join(u',')));
    }

    void namesOfBranchesAndDataCenters()
    {
        fillDialogOf("cluster.dataCenters");
        m_lab->window.actions().trigger(QStringLiteral("time.fork"));
        QVERIFY(LabWindow::eventually([this] { return m_lab->window.keeper().branches().size() == 2; }));
        fillDialogOf("time.renameBranch");
        m_lab->window.actions().trigger(QStringLiteral("time.compare"));
        checkToolTips(QStringLiteral("time"), *m_lab->showPanel(QStringLiteral("time")));
        checkToolTips(QStringLiteral("picture"), *m_lab->window.centralWidget());
        read(QStringLiteral("window"), m_lab->window);
        QVERIFY(m_intact.contains(QStringLiteral("time tip")));
    }

    void textsOfAScenario()
    {
        const QByteArray json =
            "{'scenario': 1, 'title': '@', 'about': '@', 'cluster': {'nodes': 3}, 'steps': ["
            "{'until': {'after': '1ms'}, 'caption': '@', 'why': '@',"
            " 'ask': {'text': '@', 'answers': ['@', 'not @'], 'right': 0, 'why': '@'},"
            " 'expect': [{'term': 0, 'say': '@'}]}]}";
        QFile file(m_lab->environment.folder.filePath(QStringLiteral("awkward.json")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(QByteArray(json).replace('\'', '"').replace('@', m_awkward.toUtf8()));
        file.close();
        const Answers none({});
        m_lab->window.openScenario(file.fileName(), {});
        QVERIFY(LabWindow::eventually(
            [this] { return !m_lab->window.actions().reason(QStringLiteral("scenario.next")); }));
        QVERIFY(isShownIn(QStringLiteral("window label")));
        m_lab->window.actions().trigger(QStringLiteral("scenario.next"));
        QVERIFY(isShownIn(QStringLiteral("window button")));
        checkToolTips(QStringLiteral("lesson"), *m_lab->window.centralWidget());
    }

    void fileNameInAnError()
    {
        const Answers answers({[this](QWidget& dialog) {
            read(QStringLiteral("error"), dialog);
            dialog.close();
        }});
        m_lab->window.openScenario(m_awkward + QStringLiteral(".json"), {});
        QVERIFY(m_intact.contains(QStringLiteral("error label")));
    }
};

RAFTARIUM_TEST(PlainTextTest, QApplication)

} // namespace tst_plaintext

#include "tst_plaintext.moc"
