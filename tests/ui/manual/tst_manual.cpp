// SPDX-License-Identifier: MIT
#include <QAbstractTextDocumentLayout>
#include <QtTest>

#include "tests/support/paths.h"
#include "tests/support/testclass.h"
#include "tests/ui/accessible/nameless.h"
#include "ui/manual/manualview.h"
#include "ui/manual/manualwindow.h"
#include "ui/theme/thememanager.h"

#include <QApplication>
#include <QClipboard>
#include <QDesktopServices>
#include <QDirIterator>
#include <QImageReader>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QScrollBar>
#include <QTextBlock>

namespace tst_manual {

using namespace Qt::StringLiterals;
using ui::manual::ManualView;
using ui::manual::ManualWindow;

namespace {

QList<QTextCharFormat> formatsOf(const ManualView& view)
{
    QList<QTextCharFormat> formats;
    for (QTextBlock block = view.document()->begin(); block.isValid(); block = block.next()) {
        for (const QTextLayout::FormatRange& range : block.textFormats())
            formats << range.format;
    }
    return formats;
}

QString topLine(const ManualView& view)
{
    return view.cursorForPosition({30, 16}).block().text();
}

void click(ManualView& view, const QString& words)
{
    QTextCursor inside = view.document()->find(words);
    inside.setPosition(inside.selectionStart() + 1);
    QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, view.cursorRect(inside).center());
}

// Translates the notice, and nothing else.
struct NoticeTranslator : QTranslator {
    [[nodiscard]] bool isEmpty() const override { return false; }
    QString translate(const char*, const char* source, const char*, int) const override
    {
        return QByteArray(source).contains("only in English") ? u"Nur Englisch"_s : QString();
    }
};

// Such as "/reference/faults.md"
QStringList pagesIn(const QDir& folder)
{
    QStringList pages;
    for (QDirIterator each(folder.path(), {u"*.md"_s}, QDir::Files, QDirIterator::Subdirectories);
         each.hasNext();)
        pages << each.next().mid(folder.path().size());
    pages.sort();
    return pages;
}

} // namespace

class ManualTest : public QObject {
    Q_OBJECT

    ui::ThemeManager m_themes;
    QTemporaryDir m_folder;
    std::unique_ptr<ManualWindow> m_window;
    QList<QUrl> m_opened;

    void write(const QString& name, const QByteArray& text)
    {
        QFile file(m_folder.filePath(name));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(text);
    }

    ManualView& view() { return m_window->view(); }

public Q_SLOTS:
    void openOnDesktop(const QUrl& address) { m_opened << address; }

private Q_SLOTS:
    void initTestCase()
    {
        m_themes.applyTo(*qApp);
        QDesktopServices::setUrlHandler(u"https"_s, this, "openOnDesktop");
        const QByteArray filler = QByteArray("Some words. ").repeated(30).append("\n\n").repeated(20);
        write(u"README.md"_s,
              "# Index\r\n\r\n[Second](long.md#what-if-x_y-1) [Web](https://example.org/a) "
              "[Gone](gone.md)\r\n\r\n"
              "<!-- hidden -->\r\n```\r\n<!-- shown -->\r\n```\r\n\r\nA <NAME> stays.\r\n");
        write(u"long.md"_s,
              "# Long\n\nneedle\n\n" + filler + "## What if `x_y`?\n\n" + filler + "## What if x_y…\n\n"
                  + filler + "Needle\n");
        write(u"picture.md"_s, "![A `wide`\npicture](wide.png)\n");
        QImage stripes(1280, 200, QImage::Format_RGB32);
        stripes.fill(Qt::red);
        for (int x = 0; x < stripes.width(); x += 2) {
            for (int y = 0; y < stripes.height(); ++y)
                stripes.setPixelColor(x, y, Qt::blue);
        }
        QVERIFY(stripes.save(m_folder.filePath(u"wide.png"_s)));
    }

    void cleanupTestCase() { QDesktopServices::unsetUrlHandler(u"https"_s); }

    void init()
    {
        m_window = std::make_unique<ManualWindow>(m_themes, QDir(m_folder.path()));
        m_window->resize(900, 600);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    }

    void cleanup() { m_window.reset(); }

    void everyPageFitsAndHasItsLinksAndPictures()
    {
        const QDir docs = ui::manual::builtInDocs();
        const QStringList pages = pagesIn(docs);
        QVERIFY(pages.contains(u"/manual.md") && pages.contains(u"/reference/faults.md"));
        QStringList forUsers = pagesIn(QDir(testclass::sourcePath("docs")));
        QVERIFY(forUsers.removeIf([](const QString& page) { return page.startsWith(u"/contributing/"); })
                > 0);
        QCOMPARE(pages, forUsers);
        ManualWindow window(m_themes);
        window.resize(1100, 700);
        window.show();
        QVERIFY(QTest::qWaitForWindowExposed(&window));
        ManualView& shown = window.view();
        QStringList links; // Sorted, they load each page only once more.
        for (const QString& page : pages) {
            QVERIFY(shown.follow(QUrl(page)));
            QTest::qWait(0); // The scroll bars are updated later.
            QVERIFY2(shown.horizontalScrollBar()->maximum() <= shown.document()->documentMargin(),
                     qPrintable(page));
            for (const QTextCharFormat& format : formatsOf(shown)) {
                if (const QString link = format.anchorHref(); !link.isEmpty() && !link.startsWith(u"http"))
                    links << QUrl(page).resolved(QUrl(link)).toString();
                if (!format.isImageFormat())
                    continue;
                const QString picture =
                    docs.path() + QUrl(page).resolved(QUrl(format.toImageFormat().name())).path();
                QVERIFY2(QImageReader(picture).canRead(), qPrintable(picture));
            }
        }
        QVERIFY(links.size() > pages.size());
        links.sort();
        links.removeDuplicates();
        links.removeIf([&](const QString& link) { return shown.follow(QUrl(link)); });
        QCOMPARE(links.join(u' '), QString());
    }

    void linksAndPicturesAreRelativeToTheirPage()
    {
        QVERIFY(QDir(m_folder.path()).mkdir(u"deep"_s));
        write(u"deep/a.md"_s, "[Beside](b.md)\n");
        write(u"deep/b.md"_s, "![Stripes](../wide.png)\n\n[Above](../picture.md)\n");
        QVERIFY(view().follow(QUrl(u"deep/a.md"_s)));
        click(view(), u"Beside"_s);
        QCOMPARE(view().page(), u"deep/b.md"_s);
        QVERIFY(view().document()->documentLayout()->blockBoundingRect(view().document()->begin()).height()
                > 80);
        QVERIFY(!view().follow(QUrl(u"../../%1/long.md"_s.arg(QDir(m_folder.path()).dirName()))));
        click(view(), u"Above"_s);
        QCOMPARE(view().page(), u"picture.md"_s);
        view().backward();
        view().home();
        QCOMPARE(view().page(), u"README.md"_s);
    }

    void itStartsAtTheIndexAndHidesComments()
    {
        QCOMPARE(view().toPlainText(), u"Index\nSecond Web Gone\n<!-- shown -->\nA <NAME> stays."_s);
        QCOMPARE(ui::test::namelessControls(*m_window), QStringList());
    }

    void codeBlocksAndTablesStayApart()
    {
        write(u"blocks.md"_s, "```sh\na\nb\n```\n```sh\nc\n```\n\n| d | e |\n|---|---|\n| f | g |\n");
        QVERIFY(view().follow(QUrl(u"blocks.md"_s)));
        QCOMPARE(view().toPlainText().trimmed(), u"a\nb\nc\nd\ne\nf\ng"_s);
        QCOMPARE(view().document()->findBlockByNumber(1).blockFormat().topMargin(), 0);
        QVERIFY(view().document()->findBlockByNumber(2).blockFormat().topMargin() > 0);
    }

    void linksLeadToHeadingsAndBack()
    {
        QVERIFY(!view().canGoBack());
        click(view(), u"Second"_s);
        QCOMPARE(topLine(view()), u"What if x_y…"_s);
        auto* sections = m_window->findChild<QListWidget*>();
        QCOMPARE(sections->currentRow(), 2);
        sections->setCurrentRow(1);
        QCOMPARE(topLine(view()), u"What if x_y?"_s);
        view().verticalScrollBar()->setValue(333);
        QCOMPARE(sections->currentRow(), 0);
        view().home();
        QCOMPARE(view().page(), u"README.md"_s);
        QTest::keyClick(&view(), Qt::Key_Left, Qt::AltModifier);
        QCOMPARE(view().verticalScrollBar()->value(), 333);
        view().backward();
        QCOMPARE(topLine(view()), u"What if x_y…"_s);
        view().forward();
        QCOMPARE(view().verticalScrollBar()->value(), 333);
    }

    void otherLinksLeaveThePageAsItIs()
    {
        const QSignalSpy failures(&view(), &ManualView::linkFailed);
        click(view(), u"Web"_s);
        QCOMPARE(m_opened, QList{QUrl(u"https://example.org/a"_s)});
        click(view(), u"Gone"_s);
        QCOMPARE(failures.size(), 1);
        QVERIFY(!view().follow(QUrl(u"long.md#nowhere"_s)));
        QCOMPARE(view().page(), u"README.md"_s);
        QVERIFY(!view().canGoBack());
    }

    void findGoesRoundThePage()
    {
        QVERIFY(view().follow(QUrl(u"long.md"_s)));
        QTest::keyClick(&view(), Qt::Key_F, Qt::ControlModifier);
        QTest::keyClicks(m_window->focusWidget(), u"needle"_s);
        QCOMPARE(view().extraSelections().size(), 2);
        QTest::keyClick(m_window->focusWidget(), Qt::Key_Return);
        QCOMPARE(view().currentHeading(), 2);
        QTest::keyClick(m_window->focusWidget(), Qt::Key_Return);
        QCOMPARE(view().currentHeading(), 0);
        QTest::keyClick(m_window->focusWidget(), Qt::Key_Escape);
        QVERIFY(view().extraSelections().isEmpty() && m_window->isVisible());
    }

    void findTakesJsonLiterally()
    {
        write(u"json.md"_s, "```\n{\"a\":[1],\"b\":2}\n```\n\nAlso [1],\"B\", but not 1,\"b\".\n");
        QVERIFY(view().follow(QUrl(u"json.md"_s)));
        QTest::keyClick(&view(), Qt::Key_F, Qt::ControlModifier);
        QTest::keyClicks(m_window->focusWidget(), u"[1],\"b"_s);
        QCOMPARE(view().extraSelections().size(), 2);
    }

    void aWidePictureShrinksSmoothly()
    {
        QVERIFY(view().follow(QUrl(u"picture.md"_s)));
        QCOMPARE(view().document()->toRawText().count(QChar::ObjectReplacementCharacter), 1);
        for (const int width : {900, 700}) {
            m_window->resize(width, 600);
            const QImage seen = view().viewport()->grab().toImage();
            QCOMPARE(view().horizontalScrollBar()->maximum(), 0);
            const QColor stripes = seen.pixelColor(seen.width() - 50, 80);
            QVERIFY2(stripes.red() > 60 && stripes.blue() > 60 && stripes.green() == 0,
                     qPrintable(stripes.name()));
            const QColor frame = seen.pixelColor(seen.width() - 30, 80);
            QVERIFY2(frame.green() > 0 && frame != seen.pixelColor(seen.width() - 5, 80),
                     qPrintable(frame.name()));
        }
    }

    void onlyAPageThatIsCutOffScrollsSideways()
    {
        write(u"word.md"_s, QByteArray(300, 'x'));
        QVERIFY(view().follow(QUrl(u"word.md"_s)));
        QTRY_VERIFY(view().horizontalScrollBar()->isVisible());
        view().backward();
        QTRY_VERIFY(!view().horizontalScrollBar()->isVisible());
    }

    void aLineOfJsonWrapsAndIsCopiedUnchanged()
    {
        const QByteArray json = '{' + QByteArray(R"("key":"value",)").repeated(40) + '}';
        write(u"json.md"_s, "```\n" + json + "\n```\n");
        QVERIFY(view().follow(QUrl(u"json.md"_s)));
        QVERIFY(view().document()->size().width() <= view().viewport()->width() + 1);
        view().selectAll();
        view().copy();
        QCOMPARE(QGuiApplication::clipboard()->text().trimmed(), QString::fromLatin1(json));
    }

    void theKeyForQuittingClosesEveryWindow()
    {
        QWidget other;
        other.show();
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QTest::keyClick(&view(), Qt::Key_Q, Qt::ControlModifier);
        QVERIFY(!other.isVisible() && !m_window->isVisible());
    }

    void aNewThemeOrWidthKeepsThePlace()
    {
        QVERIFY(view().follow(QUrl(u"long.md#what-if-x_y"_s)));
        m_window->resize(600, 600);
        QTest::qWait(0);
        QCOMPARE(topLine(view()), u"What if x_y?"_s);
        const int before = formatsOf(view()).last().font().pixelSize();
        m_themes.setPreference(ui::ThemePreference::Dark);
        m_themes.setFontScale(1.5);
        QTest::qWait(0);
        QCOMPARE(topLine(view()), u"What if x_y?"_s);
        QCOMPARE(formatsOf(view()).last().font().pixelSize(), before * 3 / 2);
        QCOMPARE(formatsOf(view()).last().foreground().color(), m_themes.theme().color(ui::ColorRole::Text));
        m_themes.setFontScale(1);
    }

    void onlyOtherLanguagesSayThatItIsEnglish()
    {
        const auto shows = [this](const QString& words) {
            return std::ranges::any_of(m_window->findChildren<QLabel*>(), [&](const QLabel* label) {
                return label->isVisible() && label->text().contains(words);
            });
        };
        QVERIFY(!shows(u"English"_s));
        NoticeTranslator translator;
        QCoreApplication::installTranslator(&translator);
        QTRY_VERIFY(shows(u"Nur Englisch"_s));
    }
};

RAFTARIUM_TEST(ManualTest, QApplication)

} // namespace tst_manual

#include "tst_manual.moc"
