// SPDX-License-Identifier: MIT
#include <QTest>

#include "app/window/common/storesettings.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <QDirIterator>
#include <QTemporaryDir>

#ifdef Q_OS_LINUX
#include <csignal>
#include <sys/resource.h>
#endif

namespace tst_settingsfile {

namespace {

using Map = QSettings::SettingsMap;

QByteArray bytesOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace

class SettingsFileTest : public QObject {
    Q_OBJECT

    // QSettings remembers each file by its name, so every text gets a new one.
    QString newPath() { return m_folder.filePath(QString::number(++m_files)); }
    QString fileWith(const QByteArray& bytes)
    {
        QFile file(newPath());
        return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() ? file.fileName()
                                                                                    : QString();
    }
    Map read(const QByteArray& bytes, QSettings::Format format)
    {
        const QSettings settings(fileWith(bytes), format);
        Map map;
        for (const QString& key : settings.allKeys())
            map[key] = settings.value(key);
        return map;
    }

    QTemporaryDir m_folder;
    int m_files = 0;

private Q_SLOTS:
    void initTestCase()
    {
        if (!QFile::exists("/proc/self/fd"))
            QSKIP("The window uses the system's own format here.");
    }

    void theSettingsOfEarlierReleasesOpenAndSurviveAChange()
    {
        int files = 0;
        for (QDirIterator each(testclass::sourcePath("tests/app/window/layout/earlier"), QDir::Files);
             each.hasNext(); ++files) {
            const QByteArray bytes = bytesOf(each.next());
            Map expected = read(bytes, QSettings::IniFormat);
            QCOMPARE(read(bytes, app::checkedSettingsFormat()), expected);
            QSettings settings(fileWith(bytes), app::checkedSettingsFormat());
            settings.setValue("a=b/中", expected["a=b/中"] = QStringList{"x=1\n", "\"é\"; @"});
            QVERIFY(app::storeSettings(settings));
            QCOMPARE(read(bytesOf(settings.fileName()), QSettings::IniFormat), expected);
        }
        QVERIFY(files > 0);
    }

    void aLineThatIsNoSettingCostsNoOther()
    {
        const Map expected{{"language", "de"}, {"files/recent", QStringList{"a b", "c, d"}}};
        QCOMPARE(
            read("language=de\nno setting\n[files]\nrecent=a b, \"c, d\"\n", app::checkedSettingsFormat()),
            expected);
    }

    // The limit on a file's size stands for a disk that runs full, at each byte of the new text.
    void aWriteIsWholeOrChangesNothing()
    {
#ifdef Q_OS_LINUX
        const QByteArray start = "[a]\nlong=" + QByteArray(300, 'x') + '\n'; // The lock file must fit.
        const QByteArray before = start + "\n[b]\nx=1\n", after = before + "y=22\n";
        rlimit usual{};
        getrlimit(RLIMIT_FSIZE, &usual);
        std::signal(SIGXFSZ, SIG_IGN);
        for (qsizetype room = start.size() - 2; room <= after.size(); ++room) {
            QSettings settings(fileWith(before), app::checkedSettingsFormat());
            settings.setValue("b/y", 22);
            const rlimit small{static_cast<rlim_t>(room), usual.rlim_max};
            setrlimit(RLIMIT_FSIZE, &small);
            const bool isStored = app::storeSettings(settings);
            setrlimit(RLIMIT_FSIZE, &usual);
            QCOMPARE(isStored, room == after.size());
            QCOMPARE(bytesOf(settings.fileName()), isStored ? after : before);
        }
        QCOMPARE(QDir(m_folder.path()).entryList({"*.*"}, QDir::Files), QStringList()); // no drafts
#endif
    }
};

RAFTARIUM_TEST(SettingsFileTest, QCoreApplication)

} // namespace tst_settingsfile

#include "tst_settingsfile.moc"
