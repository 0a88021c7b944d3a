// SPDX-License-Identifier: MIT
#include <QtTest>

#include "tests/app/window/input/labwindow.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"
#include "ui/actions/commandpalette.h"
#include "ui/actions/palettemodel.h"
#include "ui/cluster/clusterview.h"
#include "ui/manual/manualview.h"
#include "ui/manual/manualwindow.h"

#include <QAbstractButton>
#include <QContextMenuEvent>
#include <QLabel>
#include <QMenuBar>
#include <QShortcut>

namespace tst_menus {

namespace {

const QString arrow = QStringLiteral(" › ");

QList<QAction*> entriesOf(const QWidget& menu)
{
    QList<QAction*> entries = menu.actions();
    entries.removeIf(std::mem_fn(&QAction::isSeparator));
    return entries;
}

// Calls `visit` with every entry below the menu, and its path: "File › Open…".
void walk(const QWidget& menu, const QString& above,
          const std::function<void(QAction*, const QString&)>& visit)
{
    static const QRegularExpression mnemonic(QStringLiteral(R"(\(&\w\)|&)"));
    for (QAction* entry : entriesOf(menu)) {
        const QString path = above + entry->text().remove(mnemonic);
        visit(entry, path);
        if (const QMenu* inner = QMenu::menuInAction(entry))
            walk(*inner, path + arrow, visit);
    }
}

// The places at which the text names a menu path that is not one of these.
QStringList wrongPaths(const QString& text, QStringList paths)
{
    paths << QStringLiteral("Grades › Import")
          << QStringLiteral("More… › Mark fates"); // Moodle, the web page
    QStringList wrong;
    for (qsizetype at = 0; (at = text.indexOf(arrow, at)) >= 0;) {
        qsizetype end = 0;
        for (const QString& path : std::as_const(paths)) {
            const qsizetype start = at - path.indexOf(arrow);
            if (path.contains(arrow) && start >= 0 && QStringView(text).sliced(start).startsWith(path))
                end = std::max(end, start + path.size());
        }
        if (end == 0 && at > 0 && text[at - 1] != u'"') // The arrow alone joins the parts of a path.
            wrong << text.mid(std::max<qsizetype>(0, at - 20), 50);
        at = std::max(end, at + 1);
    }
    return wrong;
}

QString contentsOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

} // namespace

class MenusTest : public QObject {
    Q_OBJECT

    LabWindow m_lab;

    QStringList paths()
    {
        QStringList all;
        walk(*m_lab.window.menuBar(), {}, [&all](QAction*, const QString& path) { all << path; });
        return all;
    }

private Q_SLOTS:
    void initTestCase() { QVERIFY(m_lab.start()); }
    void init() { m_lab.environment.languages.use(QStringLiteral("en")); }

    void sixShortMenusHaveAtMost120Entries()
    {
        const QStringList all = paths();
        QCOMPARE(all.filter(QRegularExpression(QStringLiteral("^[^›]*$"))).join(u' '),
                 QStringLiteral("File Edit View Run Cluster Help"));
        QVERIFY2(all.size() <= 120, qPrintable(QString::number(all.size())));
        for (QAction* menu : m_lab.window.menuBar()->actions())
            QVERIFY2(entriesOf(*QMenu::menuInAction(menu)).size() <= 12, qPrintable(menu->text()));
        QSet<const QAction*> listed;
        walk(*m_lab.window.menuBar(), {}, [&](QAction* entry, const QString&) { listed << entry; });
        QCOMPARE(listed.size(), all.size());
        const ui::ActionRegistry& actions = m_lab.window.actions();
        for (const QString& id : actions.ids().filter(u"view.dock."))
            QVERIFY2(listed.contains(actions.action(id)), qPrintable(id));
    }

    void thePaletteHasEveryAction()
    {
        ui::PaletteModel& model = *m_lab.window.findChild<ui::CommandPalette*>()->model();
        model.setQuery({});
        QStringList missing = m_lab.window.actions().ids();
        for (int row = 0; row < model.rowCount(); ++row)
            missing.removeAll(model.row(row).id);
        // The palette has Play, Pause and Select node in their place. The truth is shown only while its key is held.
        missing.removeIf(
            [](const QString& id) { return id.startsWith(u"node.select") && id.back().isDigit(); });
        missing.sort();
        QCOMPARE(missing.join(u' '), "run.togglePlay scenario.move view.palette view.truth");
    }

    // The listener keeps each key from its action, so that all can be pressed in the same window.
    void everyKeyReachesItsActionAlone()
    {
        struct Listener : QObject {
            QStringList reached;
            bool eventFilter(QObject* watched, QEvent* event) override
            {
                const auto* shortcut = dynamic_cast<QShortcutEvent*>(event);
                if (shortcut != nullptr)
                    reached << watched->objectName() + (shortcut->isAmbiguous() ? " and another" : "");
                return shortcut != nullptr;
            }
        } listener;
        ui::ActionRegistry& actions = m_lab.window.actions();
        m_lab.window.session().select(ui::NodeRef{raft::NodeId("S2")});
        connect(&actions, &ui::ActionRegistry::refused, &listener,
                [&](const QString& id) { listener.reached << id; });
        for (const QString& id : actions.ids())
            actions.action(id)->installEventFilter(&listener);
        int pressed = 0;
        for (const QString& id : actions.ids()) {
            for (const QKeySequence& key : actions.shortcuts(id)) {
                listener.reached.clear();
                QTest::keyClick(m_lab.window.windowHandle(), key[0].key(), key[0].keyboardModifiers());
                QCOMPARE(listener.reached, QStringList(id));
                ++pressed;
            }
        }
        QVERIFY(pressed > 100);
    }

    void noKeyHasTwoMeanings()
    {
        const ui::ActionRegistry& actions = m_lab.window.actions();
        for (const char* language : {"en", "de", "zh_CN"}) {
            m_lab.environment.languages.use(QString::fromLatin1(language));
            QCoreApplication::processEvents();
            QMultiMap<QString, QString> meanings;
            const auto note = [&](const QString& menu, const QKeySequence& key, const QString& meaning) {
                if (!key.isEmpty())
                    meanings.insert(menu + key.toString(), meaning);
            };
            walk(*m_lab.window.menuBar(), {}, [&](QAction* entry, const QString& path) {
                const QKeySequence key = QKeySequence::mnemonic(entry->text());
                QVERIFY2(!key.isEmpty() || path.contains(arrow), qPrintable(path));
                note(path.section(arrow, 0, -2), key, path);
            });
            for (const QAction* action :
                 m_lab.window.findChildren<QAction*>() + actions.findChildren<QAction*>()) {
                for (const QKeySequence& key : action->shortcuts())
                    note({}, key, action->text());
            }
            for (const QShortcut* shortcut : m_lab.window.findChildren<QShortcut*>())
                note({}, shortcut->key(), shortcut->parent()->metaObject()->className());
            for (const QAbstractButton* button : m_lab.window.findChildren<QAbstractButton*>())
                note({}, button->shortcut(), button->text());
            for (const QLabel* label : m_lab.window.findChildren<QLabel*>())
                note({}, QKeySequence::mnemonic(label->buddy() != nullptr ? label->text() : QString()),
                     label->text());
            QVERIFY(meanings.size() > 100);
            for (const QString& key : meanings.uniqueKeys())
                QVERIFY2(meanings.count(key) == 1, qPrintable(key + ": " + meanings.values(key).join(", ")));
        }
    }

    // A view may zoom itself instead of the picture, and a text field keeps what is typed.
    void noViewTakesTheKeyOfAnAction()
    {
        const ui::ActionRegistry& actions = m_lab.window.actions();
        m_lab.window.session().select(ui::NodeRef{raft::NodeId("S2")});
        QStringList taken;
        for (QWidget* view : m_lab.window.findChildren<QWidget*>()) {
            if (view->inherits("QLineEdit") || view->inherits("QAbstractSpinBox")
                || view->inherits("QComboBox") || view->inherits("QMenu") || view->inherits("QMenuBar"))
                continue;
            for (const QString& id : actions.ids()) {
                for (const QKeySequence& key : actions.shortcuts(id)) {
                    QKeyEvent offer(QEvent::ShortcutOverride, key[0].key(), key[0].keyboardModifiers());
                    offer.ignore();
                    static_cast<QObject*>(view)->event(&offer);
                    if (offer.isAccepted())
                        taken << id + " in " + view->metaObject()->className();
                }
            }
        }
        QVERIFY(taken.contains("view.zoomIn in ui::LogsView"));
        QCOMPARE(taken.filter(QRegularExpression("^(?!view\\.(zoomIn|zoomOut|fit) )")).join(", "), QString());
    }

    void everyMenuPathInATextExists()
    {
        const QString root = testclass::sourcePath("");
        QStringList files{root + QStringLiteral("README.md")};
        for (const char* folder : {"docs", "app", "ui", "raftcore"}) {
            const QStringList kinds{QStringLiteral("*.md"), QStringLiteral("*.cpp")};
            for (QDirIterator each(root + QLatin1String(folder), kinds, QDir::Files,
                                   QDirIterator::Subdirectories);
                 each.hasNext();)
                files << each.next();
        }
        m_lab.window.actions().retranslate();
        const QStringList english = paths();
        QCOMPARE(
            wrongPaths(QStringLiteral("File › Open…, Cluster › Open…, File › Export › No"), english).size(),
            2);
        const QRegularExpression literalBreak(QStringLiteral(R"("\n\s*")"));
        QStringList wrong;
        for (const QString& file : std::as_const(files)) {
            if (QString text = contentsOf(file); text.contains(u'›'))
                wrong << wrongPaths(text.remove(literalBreak).simplified(), english);
        }
        const QRegularExpression source(QStringLiteral("<source>[^<]*</source>"));
        for (const QString language : {"de", "zh_CN"}) {
            m_lab.environment.languages.use(language);
            m_lab.window.actions().retranslate();
            QString text = contentsOf(root + QStringLiteral("translations/raftarium_%1.ts").arg(language));
            QVERIFY(!text.isEmpty());
            wrong << wrongPaths(text.remove(source), paths());
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }

    void aNodesMenuHasReadAndOnlyWhatApplies()
    {
        ui::Session& session = m_lab.window.session();
        session.submit(raft::cluster::command::AppendCommand{{}, "you", {"set color red"}, {}, {}});
        m_lab.window.keeper().lab()->runTo(raft::Time(1'500'000));
        QVERIFY(LabWindow::eventually([&] { return m_lab.state().nodes[1].keyValues->contains("color"); }));
        session.select(ui::NodeRef{raft::NodeId("S2")});
        auto* picture = m_lab.window.findChild<ui::ClusterView*>();
        QContextMenuEvent event(QContextMenuEvent::Keyboard, {}, {});
        QCoreApplication::sendEvent(picture, &event);
        auto* menu = picture->findChild<QMenu*>();
        QVERIFY(menu);
        QHash<QString, QAction*> entries;
        walk(*menu, {}, [&](QAction* entry, const QString&) { entries[entry->objectName()] = entry; });
        QVERIFY(std::ranges::all_of(entries, &QAction::isEnabled));
        QVERIFY(entries.contains("node.kill") && !entries.contains("node.start")
                && entries.contains("read.local"));
        entries["read.local"]->trigger();
        const auto read = std::get<raft::cluster::command::ReadState>(
            m_lab.window.keeper().lab()->schedule().back().command);
        QVERIFY(read.node == raft::NodeId("S2") && read.query == "get color"
                && read.mode == raft::ReadMode::Local);
        menu->close();
    }

    void theManualOpensOnceAndKeepsItsPage()
    {
        QVERIFY(m_lab.window.actions().trigger(QStringLiteral("help.manual")));
        QTRY_VERIFY(qobject_cast<ui::manual::ManualWindow*>(QApplication::activeWindow()));
        auto* manual = qobject_cast<ui::manual::ManualWindow*>(QApplication::activeWindow());
        QVERIFY(manual->view().follow(QUrl(QStringLiteral("manual.md"))));
        manual->close();
        QVERIFY(m_lab.window.actions().trigger(QStringLiteral("help.manual")));
        QVERIFY(manual->isVisible());
        QCOMPARE(manual->view().page(), QStringLiteral("manual.md"));
        manual->close();
    }
};

RAFTARIUM_TEST(MenusTest, QApplication)

} // namespace tst_menus

#include "tst_menus.moc"
