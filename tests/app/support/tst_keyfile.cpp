// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/support/keyfile.h"

#include "tests/raftcore/files/filefixture.h"
#include "tests/support/testclass.h"

namespace tst_keyfile {

class KeyFileTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aKeyIsWhatStandsInTheFileWithoutTheLineEnd()
    {
        const QString path = file("0123456789abcdef\n");
        const auto key = app::readKeyFile(path);
        QVERIFY(key);
        QCOMPARE(*key, QByteArray("0123456789abcdef"));
    }

    void aTypedKeyIsTheSameHoweverItWasSaved()
    {
        for (const QByteArray& saved : filetest::savedForms("0123456789abcdef\n"))
            QCOMPARE(*app::readKeyFile(file(saved)), QByteArray("0123456789abcdef"));
    }

    void aBinaryKeyIsNotCleanedLikeText()
    {
        const QByteArray bytes("\x93\r\n\x1b[1m\xff \n0123456789");
        QCOMPARE(*app::readKeyFile(file(bytes)), bytes);
    }

    void aShortKeyIsRefusedWithBothNumbers()
    {
        const QString path = file("0123456789abcde\n\n");
        const auto key = app::readKeyFile(path);
        QVERIFY(!key);
        const QString why = QString::fromStdString(key.error().message);
        QVERIFY2(why.contains(path) && why.contains(QLatin1String("15")) && why.contains(QLatin1String("16")), qPrintable(why));
    }

    void aMissingFileIsNamed()
    {
        const QString path = m_directory.filePath(QStringLiteral("none"));
        const auto key = app::readKeyFile(path);
        QVERIFY(!key);
        QVERIFY(QString::fromStdString(key.error().message).contains(path));
    }

private:
    QString file(const QByteArray& contents)
    {
        QFile made(m_directory.filePath(QStringLiteral("key")));
        if (!made.open(QIODevice::WriteOnly))
            qFatal("no temporary file");
        made.write(contents);
        return made.fileName();
    }

    QTemporaryDir m_directory;
};

RAFTARIUM_TEST(KeyFileTest, QCoreApplication)

} // namespace tst_keyfile

#include "tst_keyfile.moc"
