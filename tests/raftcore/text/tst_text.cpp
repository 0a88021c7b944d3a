// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/text/ascii.h"
#include "raftcore/text/catalog.h"
#include "raftcore/text/utf8.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

namespace tst_text {

using raft::Catalog;
using raft::Language;
using raft::Text;

namespace {

std::string contentsOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
}

QString qmOf(const char* code)
{
    return testclass::buildPath("translations/raftarium_%1.qm").arg(code);
}

} // namespace

class TextTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void cleanup() { Language::use(nullptr); }

    void lowerCaseChangesOnlyAsciiLetters()
    {
        QCOMPARE(raft::toAsciiLower("@AZ[`az{ S1-Ä"), "@az[`az{ s1-Ä");
        QCOMPARE(raft::toAsciiLower('Q'), 'q');
        QVERIFY(raft::toAsciiLower("").empty());
    }

    void placeholdersAreFilledInOnePass()
    {
        QCOMPARE(Text("%2 before %1, %1").arg("a", 7).toStdString(), "7 before a, a");
        QCOMPARE(Text("%1 %2").arg("%2", "%1").toStdString(), "%2 %1");
        QCOMPARE(Text("%3 %2").arg(std::size_t{1}).arg(-1).toStdString(), "-1 1");
        QCOMPARE(Text("100% of %1%").arg(std::string("x"), "unused").toStdString(), "100% of x%");
        QCOMPARE(raft::translate("none", "%n of %Ln", nullptr, 1'234).toStdString(), "1234 of 1234");
        QVERIFY(raft::translate("none", nullptr).isEmpty());
    }

    void sentencesBeginWithACapital()
    {
        for (const QString word : {"you", "über", "Ärger", "вы", "领导者", "“x”", "÷", "1 s", ""})
            QCOMPARE(QString(Text(word.toStdString()).capitalized()), word.left(1).toUpper() + word.mid(1));
    }

    void everyCharacterSurvivesUtf8()
    {
        for (char32_t character = 1; character <= 0x10FFFF; character += character < 0x900 ? 1U : 61U) {
            if (QChar::isSurrogate(character))
                continue;
            std::string bytes;
            raft::appendUtf8(bytes, character);
            QCOMPARE(bytes, QString::fromUcs4(&character, 1).toStdString());
            std::string_view rest = bytes;
            QVERIFY(raft::takeCharacter(rest) == character && rest.empty());
        }
        std::string_view overlong = "\xC0\xAF";
        QVERIFY(raft::takeCharacter(overlong) == raft::replacementCharacter && overlong.size() == 1);
    }

    void numbersAndListsAreWrittenAsQtWritesThem()
    {
        QRandomGenerator random(29);
        for (const char* code : {"en", "de", "zh_CN"}) {
            const QLocale locale(QString::fromLatin1(code));
            const auto catalog = Catalog::fromQm(contentsOf(qmOf(code)));
            Language::use(&catalog.value());
            for (int round = 0; round < 2'000; ++round) {
                const quint64 whole = random.generate64() >> random.bounded(64);
                QCOMPARE(QString(Text::grouped(whole)), locale.toString(whole));
                const double number =
                    random.bounded(100'000'000) / (round % 2 == 0 ? 8.0 : 1e6); // eighths make ties
                QCOMPARE(QString(Text::decimal(number, round % 4, Text::Digits::Grouped)),
                         locale.toString(number, 'f', round % 4));
            }
            QCOMPARE(QString(Text::decimal(0.7515, 3)), locale.toString(0.7515, 'f', 3)); // just below a tie
            QCOMPARE(QString(Text::shortDecimal(1'200.0, 2)), "1200");
            raft::TextList items;
            QStringList names;
            for (const char* name : {"a", "b", "c", "d"}) {
                items.emplace_back(name);
                QCOMPARE(QString(Text::list(items)), locale.createSeparatedList(names << name));
            }
        }
    }

    void theCatalogTranslatesEverySentenceAsQtDoes()
    {
        for (const char* code : {"en", "de", "zh_CN"}) {
            QTranslator translator;
            QVERIFY(translator.load(qmOf(code)) && QCoreApplication::installTranslator(&translator));
            const auto catalog = Catalog::fromQm(Catalog::withoutIndex(contentsOf(qmOf(code))));
            Language::use(&catalog.value());
            QLocale::setDefault(QLocale(QString::fromLatin1(code)));
            QXmlStreamReader xml(
                QByteArray::fromStdString(contentsOf(testclass::sourcePath("translations/raftarium_de.ts"))));
            QByteArray context, source, comment;
            int compared = 0;
            while (xml.readNext() != QXmlStreamReader::Invalid) {
                if (!xml.isStartElement())
                    continue;
                if (xml.name() == u"name") {
                    context = xml.readElementText().toUtf8();
                } else if (xml.name() == u"source") {
                    source = xml.readElementText().toUtf8();
                    comment.clear();
                } else if (xml.name() == u"comment") {
                    comment = xml.readElementText().toUtf8();
                } else if (xml.name() == u"translation") {
                    ++compared;
                    for (const int count : {-1, 0, 1, 2, 1'001})
                        QCOMPARE(QString(raft::translate(context, source, comment, count)),
                                 QCoreApplication::translate(context, source, comment, count));
                }
            }
            QVERIFY(compared > 3'000);
        }
    }

#ifndef _WIN32 // A cross build has only the other system's lrelease.
    // A translator may add any language by adding a file.
    void pluralRulesOfOtherLanguagesHold()
    {
        const QTemporaryDir folder;
        for (const char* code : {"fr", "pl", "ru", "ar", "lt", "cy"}) {
            QFile source(folder.filePath("x.ts"));
            QVERIFY(source.open(QIODevice::WriteOnly));
            QString forms;
            for (int form = 0; form < 6; ++form)
                forms += QStringLiteral("<numerusform>form %1 😀</numerusform>").arg(form);
            source.write(QStringLiteral(
                             "<TS version='2.1' language='%1'><context><name>c</name><message numerus='yes'>"
                             "<source>s</source><translation>%2</translation></message></context></TS>")
                             .arg(code, forms)
                             .toUtf8());
            source.close();
            QCOMPARE(QProcess::execute(LRELEASE, {"-silent", source.fileName()}), 0);
            QTranslator translator;
            QVERIFY(translator.load(folder.filePath("x.qm")));
            const auto catalog = Catalog::fromQm(contentsOf(folder.filePath("x.qm")));
            for (int count = 0; count < 250; ++count)
                QCOMPARE(catalog.value().translation("c", "s", nullptr, count),
                         translator.translate("c", "s", nullptr, count).toStdString());
        }
    }
#endif

    void aDamagedCatalogIsRefusedOrRead()
    {
        const std::string whole = contentsOf(qmOf("en"));
        QVERIFY(!Catalog::fromQm("") && !Catalog::fromQm(whole.substr(1))
                && !Catalog::fromQm(whole.substr(0, whole.size() / 2)));
        QRandomGenerator random(29);
        for (int round = 0; round < 300; ++round) {
            std::string bytes = whole;
            bytes[random.bounded(quint32(bytes.size()))] = static_cast<char>(random.bounded(256));
            if (const auto catalog = Catalog::fromQm(bytes))
                QCOMPARE(catalog->translation("unknown", "source", nullptr, round), "source");
        }
    }
};

RAFTARIUM_TEST(TextTest, QCoreApplication)

} // namespace tst_text

#include "tst_text.moc"
