// SPDX-License-Identifier: MIT
// Qt's own INI format is the judge of ours.
#include <QTest>

#include "app/window/common/settingstext.h"
#include "app/window/common/storesettings.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <QDirIterator>
#include <QRandomGenerator>
#include <QTemporaryDir>

namespace tst_settingsfile {

namespace {

using Map = QSettings::SettingsMap;

QString anyText(QRandomGenerator& random)
{
    const QStringList parts{
        "a", "F",  "7",  " ",    "\t",   "\n",  "\r",         "\"",      "\\",
        ",", ";",  "=",  "@",    "%",    "%41", "[",          "]",       "#",
        "é", "中", "😀", "\x01", "\x7f", ")",   "@Size(1 2)", "general", QString(QChar())};
    QString text;
    for (int left = random.bounded(6); left > 0; --left)
        text += parts.at(random.bounded(static_cast<int>(parts.size())));
    return text;
}

QVariant anyValue(QRandomGenerator& random)
{
    QByteArray bytes(random.bounded(20), 0);
    std::ranges::generate(bytes, [&random] { return static_cast<char>(random.generate()); });
    const QVariantList values{
        anyText(random),
        QStringList{anyText(random), anyText(random), anyText(random)}.mid(random.bounded(4)),
        bytes,
        random.bounded(2) == 0,
        random.generate64(),
        random.generateDouble(),
        QVariant(),
        QRect(1, -2, 3, 4),
        QSize(5, 6),
        QPoint(7, 8),
        QPointF(0.5, 2),
        QVariantList{bytes, anyText(random)},
        QVariantMap{{anyText(random), bytes}}};
    return values.at(random.bounded(static_cast<int>(values.size())));
}

// The two kinds of list convert to each other.
QVariant withPlainList(const QVariant& value)
{
    return value.typeId() == QMetaType::QStringList ? QVariant(value.toList()) : value;
}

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
    Map readByQt(const QByteArray& bytes)
    {
        const QSettings settings(fileWith(bytes), QSettings::IniFormat);
        Map map;
        for (const QString& key : settings.allKeys())
            map[key] = settings.value(key);
        return map;
    }
    QByteArray written(const Map& map, QSettings::Format format)
    {
        QSettings settings(newPath(), format);
        for (const auto& [key, value] : map.asKeyValueRange())
            settings.setValue(key, value);
        return app::storeSettings(settings) ? bytesOf(settings.fileName()) : QByteArray();
    }

    QTemporaryDir m_folder;
    int m_files = 0;

private Q_SLOTS:
    void eachFormatReadsWhatTheOtherWrites()
    {
        QRandomGenerator random(1);
        for (int round = 0; round < 100; ++round) {
            Map map;
            for (int left = 30; left > 0; --left) {
                const QString section =
                    QStringList{"", "General/", "k" + anyText(random) + '/', "a/b/"}.at(random.bounded(4));
                map[QString(section + 'k' + anyText(random)).remove('\\')] = anyValue(random);
            }
            const QByteArray ofQt = written(map, QSettings::IniFormat),
                             ours = written(map, app::checkedSettingsFormat());
            const Map expected = readByQt(ofQt);
            QCOMPARE(expected.size(), map.size());
            for (const Map& read : {app::parseSettings(ofQt), app::parseSettings(ours), readByQt(ours)}) {
                QCOMPARE(read.size(), expected.size());
                for (const auto& [key, value] : expected.asKeyValueRange())
                    QCOMPARE(withPlainList(read.value(key)), withPlainList(value));
            }
        }
    }

    void theSettingsOfEarlierReleasesOpen()
    {
        int files = 0;
        for (QDirIterator each(testclass::sourcePath("tests/app/window/layout/earlier"), QDir::Files);
             each.hasNext(); ++files) {
            const QByteArray bytes = bytesOf(each.next());
            QCOMPARE(app::parseSettings(bytes), readByQt(bytes));
        }
        QVERIFY(files > 0);
    }

    void aFileMayHaveBeenEdited()
    {
        const QByteArray text =
            "\xef\xbb\xbf[General]\r\n; note=1\r\n language = de ; or en\r\nno setting\r\n\r\n"
            " [ files ]\r\nrecent= a b , \"c, d\" \r\nodd=\\101\\x42\\\\\r\n";
        const Map expected{
            {"language", "de"}, {"files/recent", QStringList{"a b", "c, d"}}, {"files/odd", "AB\\"}};
        QCOMPARE(app::parseSettings(text), expected);
        for (qsizetype size = 0; size < text.size(); ++size) // as an earlier release may have cut it
            QVERIFY(app::parseSettings(text.left(size)).size() <= expected.size());
    }
};

RAFTARIUM_TEST(SettingsFileTest, QCoreApplication)

} // namespace tst_settingsfile

#include "tst_settingsfile.moc"
