// SPDX-License-Identifier: MIT
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <QtTest>

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>

namespace tst_program {

// The program from outside, as a desktop or a shell sees it.
class ProgramTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anEndFromOutsideLeavesNothingBehind()
    {
        QTemporaryDir folder;
        QProcess program;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(QStringLiteral("TMPDIR"), folder.path());
        environment.insert(QStringLiteral("XDG_CONFIG_HOME"), folder.path());
        environment.insert(QStringLiteral("QT_QPA_PLATFORM"), QStringLiteral("offscreen"));
        program.setProcessEnvironment(environment);
        program.start(testclass::buildPath("bin/raftarium"), {});
        const auto disks = [&folder] { return QDir(folder.path()).entryList({QStringLiteral("raftarium-*")}, QDir::Dirs); };
        QTRY_COMPARE_WITH_TIMEOUT(disks().size(), 1, 30'000);
        program.terminate();
        QVERIFY(program.waitForFinished(30'000));
        QCOMPARE(program.exitStatus(), QProcess::NormalExit);
        QCOMPARE(disks(), QStringList());
    }

    // The limit on a file's size stands for a disk that is nearly full. Opening a file adds it to the recent ones.
    void aFullDiskLeavesTheSettingsWhole()
    {
#ifdef Q_OS_LINUX // Around the function, this would hide it from moc.
        QTemporaryDir folder;
        QFile settings(folder.filePath(QStringLiteral("Raftarium/raftarium.conf")));
        const QByteArray before = "[lessons]\ncompleted=" + QByteArray(3'000, 'x') + '\n';
        QVERIFY(QDir(folder.path()).mkdir(QStringLiteral("Raftarium")) && settings.open(QIODevice::WriteOnly));
        QCOMPARE(settings.write(before), before.size());
        settings.close();
        QProcess program;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        for (const char* name : {"TMPDIR", "XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_CACHE_HOME"})
            environment.insert(QString::fromLatin1(name), folder.path());
        environment.insert(QStringLiteral("QT_QPA_PLATFORM"), QStringLiteral("offscreen"));
        program.setProcessEnvironment(environment);
        program.start("sh", {"-c", "trap '' XFSZ; ulimit -f 1; exec \"$@\"", "sh", testclass::buildPath("bin/raftarium"), "--language", "en",
                             testclass::sourcePath("tests/app/page/release-0.5.0/pinned.raftlog")});
        QByteArray errors;
        QTRY_VERIFY_WITH_TIMEOUT((errors += program.readAllStandardError()).contains("Your settings cannot be saved"), 30'000);
        program.terminate();
        QVERIFY(program.waitForFinished(30'000));
        QVERIFY(settings.open(QIODevice::ReadOnly));
        QCOMPARE(settings.readAll(), before);
#endif
    }

    void withoutADisplayItSaysSo()
    {
        QProcess program;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        for (const char* name : {"DISPLAY", "WAYLAND_DISPLAY", "QT_QPA_PLATFORM"})
            environment.remove(QString::fromLatin1(name));
        environment.insert(QStringLiteral("LANGUAGE"), QStringLiteral("en"));
        program.setProcessEnvironment(environment);
        program.start(testclass::buildPath("bin/raftarium"), {QStringLiteral("--language"), QStringLiteral("en")});
        QVERIFY(program.waitForFinished(30'000));
        QCOMPARE(program.exitCode(), 1);
        QVERIFY(program.readAllStandardError().contains("no display"));
        environment.insert(QStringLiteral("DISPLAY"), QStringLiteral(":77777")); // of a server that is gone
        program.setProcessEnvironment(environment);
        program.start(testclass::buildPath("bin/raftarium"), {QStringLiteral("--language"), QStringLiteral("en")});
        QVERIFY(program.waitForFinished(30'000));
        QCOMPARE(program.exitStatus(), QProcess::NormalExit);
        QCOMPARE(program.exitCode(), 1);
        QVERIFY(program.readAllStandardError().contains("no display"));
        program.start(testclass::buildPath("bin/raftarium"), {QStringLiteral("--help")});
        QVERIFY(program.waitForFinished(30'000));
        QCOMPARE(program.exitCode(), 0);
        QVERIFY(program.readAllStandardOutput().contains("--scenario"));
        program.start(testclass::buildPath("bin/raftarium"), {QStringLiteral("--has-display")}); // as ./run does
        QVERIFY(program.waitForFinished(30'000));
        QCOMPARE(program.exitCode(), 1);
        QCOMPARE(program.readAllStandardError(), "");
    }

    void aLanguageThatItDoesNotSpeakIsNamed()
    {
        QProcess program;
        program.start(testclass::buildPath("bin/raftarium"), {QStringLiteral("--language"), QStringLiteral("xx")});
        QVERIFY(program.waitForFinished(30'000));
        QCOMPARE(program.exitCode(), 2);
        const QByteArray said = program.readAllStandardError();
        QVERIFY2(said.contains("en, de, zh_CN"), said.constData());
    }
};

RAFTARIUM_TEST(ProgramTest, QCoreApplication)

} // namespace tst_program

#include "tst_program.moc"
