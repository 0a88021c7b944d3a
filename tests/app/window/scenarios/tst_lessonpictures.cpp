// SPDX-License-Identifier: MIT
#include <QtTest> // First, because moc 6.4 cannot read the standard headers otherwise.

#include "raftcore/scenario/library.h"
#include "tests/app/window/scenarios/lessonroom.h"
#include "tests/support/testclass.h"
#include "tests/ui/cluster/legibility.h"

namespace tst_lessonpictures {

using namespace lessonroom;

// The pictures that fail are kept in build/pictures. RAFTARIUM_KEEP_PICTURES=1 keeps all.
class LessonPicturesTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;

    static QStringList problemsOf(Room& room, const QString& name)
    {
        QStringList problems;
        for (ui::ClusterView* view : room.window.findChildren<ui::ClusterView*>()) {
            if (!view->isVisible())
                continue;
            view->repaint();
            for (const QString& problem : legibility::problemsOf(view->shownPicture(), room.themes.theme()))
                problems << name + ": " + problem;
        }
        const QString folder = QStringLiteral(RAFTARIUM_BINARY_DIR "/pictures/");
        if ((!problems.isEmpty() || qEnvironmentVariableIsSet("RAFTARIUM_KEEP_PICTURES"))
            && QDir().mkpath(folder))
            room.window.grab().save(folder + name + ".png");
        return problems;
    }

private Q_SLOTS:
    void init()
    {
        QCoreApplication::setOrganizationName("lesson pictures");
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.path());
        QSettings().clear();
    }

    void nothingIsCoveredOrClippedAtAnyCaption_data()
    {
        QTest::addColumn<QByteArray>("language");
        QTest::addColumn<QSize>("size");
        for (const char* language : {"en", "de", "zh_CN"}) {
            for (const QSize size : {QSize(1024, 700), QSize(1366, 768)}) {
                if (size.width() == 1024 || testclass::triesEverySeed())
                    QTest::addRow("%s-%d", language, size.width()) << QByteArray(language) << size;
            }
        }
    }

    void nothingIsCoveredOrClippedAtAnyCaption()
    {
        QFETCH(const QByteArray, language);
        QFETCH(const QSize, size);
        Room room(language.constData());
        room.window.resize(size);
        QStringList problems;
        for (const raft::scenario::Shipped& each : raft::scenario::shipped()) {
            if (raft::scenario::find(each.name)->isPractice) // Its logs differ each time.
                continue;
            const QString lesson = QString::fromStdString(each.name);
            QVERIFY2(room.open(lesson), qPrintable(lesson));
            for (std::size_t i = 0; i < room.teller.story().captions.size(); ++i) {
                QVERIFY(room.goTo(i));
                problems << problemsOf(room,
                                       QStringLiteral("%1-%2-%3")
                                           .arg(lesson)
                                           .arg(i + 1)
                                           .arg(QLatin1String(QTest::currentDataTag())));
            }
        }
        for (const QString& problem : problems)
            qInfo().noquote() << problem;
        QCOMPARE(problems.size(), 0);
    }
};

RAFTARIUM_TEST(LessonPicturesTest, QApplication)

} // namespace tst_lessonpictures

#include "tst_lessonpictures.moc"
