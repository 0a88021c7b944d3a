// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/files/errortext.h"
#include "raftcore/files/input.h"
#include "raftcore/files/output.h"
#include "raftcore/files/terminaltext.h"
#include "raftcore/text/language.h"
#include "tests/raftcore/files/filefixture.h"
#include "tests/support/testclass.h"

#ifndef _WIN32
#include <csignal>
#include <sys/resource.h>
#include <unistd.h>
#endif

namespace tst_filelibrary {

using namespace filetest;
using namespace raft::files;

namespace {

template <class T>
QString problem(const raft::Result<T>& result)
{
    return result ? QString() : QString::fromStdString(result.error().message);
}

} // namespace

class FileLibraryTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everySavedFormReadsTheSame()
    {
        const Scratch scratch;
        // Shifting the text puts every character and line break across a block boundary once.
        const QByteArray tail = "ö中😀\n\n  z\n";
        for (int shift = 0; shift < 16; ++shift) {
            const QByteArray text = QByteArray(65'536 - shift, 'a') + tail;
            const auto forms = savedForms(text);
            for (auto form = forms.begin(); form != forms.end(); ++form) {
                put("in", *form);
                const auto read = readText("in", limit::MiB);
                QVERIFY2(read && *read == text.toStdString(), qPrintable(form.key() + problem(read)));
            }
        }
        QCOMPARE(decodeText({"\xFF\xFE\0\0\0\xF6\1\0", 8}), "😀"); // UTF-32
        QCOMPARE(decodeText("a\r\r\r\nb\r\r\xE9\r"), "a\n\nb\n\n\xE9\n");
    }

    void utf16WithoutAMarkIsRefusedWithTheCure()
    {
        const Scratch scratch;
        for (const char* form : {"UTF-16 LE", "UTF-16 BE"}) {
            const QByteArray bytes = savedForms("{}\n").value(form).mid(2);
            for (const QByteArray& saved : {bytes, gzipped(bytes)}) {
                put("in", saved);
                QVERIFY(problem(readText("in", limit::MiB)).endsWith("byte order mark; save text as UTF-8"));
            }
        }
    }

    void aFailedReadIsNotTheEndOfTheFile()
    {
        const Scratch scratch;
        QByteArray bytes = gzipped(QByteArray("a line\n").repeated(30'000));
        put("torn", bytes.chopped(20));
        QCOMPARE(problem(readText("torn", limit::MiB)), "torn: cannot be read: the gzip data is incomplete");
        put("damaged", bytes.replace(bytes.size() - 8, 4, "crc!"));
        QCOMPARE(problem(readText("damaged", limit::MiB)),
                 "damaged: cannot be read: the gzip data is damaged");
        QCOMPARE(problem(readText(".", limit::MiB)), ".: cannot be read: It is a directory, not a file");
    }

    void limitsHoldForEndlessAndCompressedInput()
    {
        const Scratch scratch;
#ifndef _WIN32
        QCOMPARE(problem(readText("/dev/zero", limit::MiB)), "/dev/zero: line 1 is longer than 1 MiB");
#endif
        put("blanks", gzipped(QByteArray("       \n").repeated(200'000)));
        QCOMPARE(problem(readText("blanks", limit::MiB)), "blanks: the file is longer than 1 MiB");
        put("exact", QByteArray(1024, 'x'));
        QCOMPARE(readText("exact", 1024)->size(), 1024U);
        QVERIFY(!readText("exact", 1023));
        QVERIFY(problem(cleanJson(std::string(65, '['))).contains("nested"));
        QVERIFY(problem(cleanJson(std::string(limit::jsonValues + 1, ','))).contains("values"));
    }

    void commentsAndTrailingCommasBecomeBlanks()
    {
        QCOMPARE(*cleanJson("[1, // \"a\n2, /* b\n*/ ] # c"), "[1,      \n2      \n   ]    ");
        for (const char* same : {"[\"a//b /*c*/ \\\" #d,]\"]", "[,]", "[1,,]", "[1 /* open"})
            QCOMPARE(*cleanJson(same), same);
    }

#ifndef _WIN32 // tests/windows has their counterparts.
    void replacingKeepsPermissionsAndLinks()
    {
        const Scratch scratch;
        QVERIFY(QFile::link("file", "link"));
        QVERIFY(writeFile("link", "through a dangling link"));
        for (const mode_t mode : {0600U, 0664U}) {
            QCOMPARE(chmod("file", mode), 0);
            QVERIFY(writeFile("link", "new"));
            QCOMPARE(raft::platform::Location::ofInput("file").status->st_mode & 0777U, mode);
        }
        QVERIFY(QFileInfo("link").isSymLink());
        QCOMPARE(contents("file"), "new");
        QCOMPARE(fileNames(), (QStringList{"file", "link"}));
        QVERIFY(writeFile(std::string(255, 'n'), "the longest name"));
    }

    void aFailedOrAbandonedWriteLeavesTheOldFile()
    {
        const Scratch scratch;
        put("file", "old");
        {
            const auto file = OutputFile::create("file");
            QVERIFY(file && (*file)->write("new") && (*file)->flush() && (*file)->pathForProgram());
        }
        rlimit before{};
        getrlimit(RLIMIT_FSIZE, &before);
        const rlimit small{2, before.rlim_max};
        std::signal(SIGXFSZ, SIG_IGN);
        setrlimit(RLIMIT_FSIZE, &small);
        const auto written = writeFile("file", "too much");
        setrlimit(RLIMIT_FSIZE, &before);
        QCOMPARE(problem(written), "file: cannot be written: File too large");
        QCOMPARE(contents("file"), "old");
        QCOMPARE(fileNames(), QStringList{"file"});
    }

    void aWritableFileInAReadOnlyDirectoryIsOverwritten()
    {
        const Scratch scratch;
        put("file", "the old text");
        chmod("file", 0666);
        chmod(".", 0555);
        constexpr uid_t nobody = 65'534; // permissions do not apply to root
        const bool wasRoot = getuid() == 0 && setresuid(nobody, nobody, 0) == 0;
        const auto written = writeFile("file", "new");
        QVERIFY(!wasRoot || setresuid(0, 0, 0) == 0);
        chmod(".", 0700);
        QCOMPARE(problem(written), "");
        QCOMPARE(contents("file"), "new");
    }

    void aReservedFileIsRefusedUnderAnyName()
    {
        const Scratch scratch;
        put("in", "input");
        QVERIFY(QDir().mkdir("sub") && QFile::link("in", "soft") && QFile::link(".", "here")
                && link("in", "hard") == 0);
        QVERIFY(QFile::link("out", "dangling"));
        {
            const auto input = Reservation::forInput("in");
            for (const char* name : {"in", "./in", "sub/../in", "here/in", "soft", "hard"})
                QVERIFY2(problem(writeFile(name, "x")).contains("overwrite the input"), name);
            const auto output = OutputFile::create("out");
            for (const char* name : {"out", "here/out", "sub/../out", "dangling"})
                QVERIFY2(problem(writeFile(name, "x")).contains("another output"), name);
        }
        QCOMPARE(contents("in"), "input");
        QVERIFY(writeFile("in", "no longer reserved"));
    }
#endif

    void errorsAreTranslatedWithTheirReason()
    {
        struct Marked : raft::Language {
            std::string translation(const char*, const char* source, const char*, int) const override
            {
                return '<' + std::string(source) + '>';
            }
        } const marked;
        raft::Language::use(&marked);
        const auto read = readText("no %2 file", 1);
        raft::Language::use(nullptr);
        QCOMPARE(problem(read), "<no %2 file: cannot be read: <No such file or directory>>");
    }

    void printedTextCannotControlATerminal()
    {
        const std::string rightToLeft = QString(QChar(0x202E)).toStdString();
        QCOMPARE(printable("\x1b[2J\r\a\xC2\x9B" + rightToLeft + "“ü”\t\n"), "�[2J����“ü”\t\n");
        QCOMPARE(printableJson("\"\xC2\x9B\x7F\"\n"), "\"\\u009b\\u007f\"\n");
    }
};

RAFTARIUM_TEST(FileLibraryTest, QCoreApplication)

} // namespace tst_filelibrary

#include "tst_filelibrary.moc"
