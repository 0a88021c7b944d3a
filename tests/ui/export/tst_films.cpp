// SPDX-License-Identifier: MIT
#include <QtTest>

#include "tests/support/synthetictrace.h"
#include "tests/support/testclass.h"
#include "ui/export/ffmpegsink.h"
#include "ui/export/filmdialog.h"
#include "ui/export/gifsink.h"
#include "ui/theme/thememanager.h"

#include <QImage>
#include <QImageReader>
#include <QMovie>
#include <QPainter>
#include <QProcess>
#include <QSignalSpy>
#include <QTemporaryDir>

namespace tst_films {

using namespace raft;
using namespace ui;
using namespace ui::exports;

namespace {

constexpr int patienceMs = 20'000;

FilmOptions shortFilm()
{
    FilmOptions options;
    options.from = Time(100'000);
    options.to = Time(140'000);
    options.rate = 1.0 / 25; // a second
    options.framesASecond = 10;
    options.size = {320, 180};
    return options;
}

// A square that wanders: each frame differs from the one before, and little of it.
QImage wandering(QSize size, Time time)
{
    QImage image(size, QImage::Format_RGB32);
    image.fill(Qt::white);
    QPainter painter(&image);
    painter.fillRect(QRect(static_cast<int>(time.count() / 500) % 200, 40, 30, 30), Qt::red);
    return image;
}

QString program(const QTemporaryDir& folder, const QByteArray& script)
{
    const QString path = folder.filePath(QStringLiteral("ffmpeg"));
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly))
        return {};
    file.write("#!/bin/sh\n" + script);
    file.close();
    file.setPermissions(QFileDevice::ReadOwner | QFileDevice::WriteOwner | QFileDevice::ExeOwner);
    return path;
}

bool hasTemporaryFiles(const QTemporaryDir& folder)
{
    return !QDir(folder.path()).entryList({QStringLiteral(".*")}, QDir::Files | QDir::Hidden).isEmpty();
}

} // namespace

// A run as a film: the instants that are drawn, and what becomes of the frames.
class ExportedFilmsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void framesStandAtEvenInstantsFromTheFirstToTheLast()
    {
        const FilmOptions options = shortFilm();
        QCOMPARE(framesOf(options), 11);
        QCOMPARE(shotOf(options, 0).at, options.from);
        QCOMPARE(shotOf(options, 1).at - shotOf(options, 0).at, Duration(4'000));
        QCOMPARE(shotOf(options, 10).at, options.to);
    }

    void theRunStandsStillWhileACardIsRead()
    {
        FilmOptions options = shortFilm();
        const QString sentence = QStringLiteral("S1 is the leader of term 2, and it has replicated index 2 only to S2.");
        options.script.cards = {{1, Time(50'000), sentence}, // before the range
                                {2, Time(110'000), sentence},
                                {3, Time(110'000), QStringLiteral("S1 是任期 2 的领导者。")},
                                {4, options.to, sentence},
                                {5, Time(150'000), sentence}};
        std::map<int, int> held;
        Time before = options.from;
        for (std::int64_t frame = 0; frame < framesOf(options); ++frame) {
            const Shot shot = shotOf(options, frame);
            QVERIFY(shot.at >= before);
            before = shot.at;
            QVERIFY(shot.at >= options.script.cards.at(static_cast<std::size_t>(shot.card)).at);
            held[shot.isHeld ? shot.card : -1] += 1;
        }
        // Subtitles allow 17 letters or 6 Chinese characters a second.
        QCOMPARE(held.size(), 4U);
        QCOMPARE(held[-1], 10);
        QVERIFY(held[1] >= sentence.size() * options.framesASecond / 17 && held[3] == held[1]);
        QVERIFY(held[2] >= 14 * options.framesASecond / 6);
        QVERIFY(shotOf(options, framesOf(options) - 1).isHeld);
    }

    void theSceneShowsTheClusterAtThatInstant()
    {
        const auto run = raft::test::syntheticBusyCluster(5, 4'000, 3);
        FilmOptions options = shortFilm();
        options.size = {640, 360};
        FilmScene scene(run, {}, Theme(ThemeKind::Light, 0.8), options);
        const QImage begin = scene.at({}), later = scene.at({run->lastTime() / 2});
        QCOMPARE(begin.size(), options.size);
        QVERIFY(begin != later);
        QVERIFY(scene.at({run->lastTime() / 2}) == later); // a function of the instant
    }

    void aGifHasEveryFrameAndTheirTime()
    {
        const QString path = folder.filePath(QStringLiteral("a.gif"));
        const FilmOptions options = shortFilm();
        Film film(options, [&](const Shot& shot) { return wandering(options.size, shot.at); }, std::make_unique<GifSink>());
        QSignalSpy finished(&film, &Film::finished), failed(&film, &Film::failed);
        film.start(path);
        QVERIFY(finished.wait(patienceMs));
        QCOMPARE(failed.count(), 0);
        QMovie movie(path);
        QCOMPARE(movie.frameCount(), 11);
        for (int frame = 0; frame < 11; ++frame) {
            QVERIFY(movie.jumpToFrame(frame));
            const QImage wanted = wandering(options.size, shotOf(options, frame).at);
            QCOMPARE(movie.currentImage().convertToFormat(QImage::Format_RGB32), wanted); // few colours: exactly
        }
        QImageReader frames(path); // a movie takes off what it needed itself
        for (int frame = 0; frame < 10; ++frame) {
            QVERIFY(!frames.read().isNull());
            QCOMPARE(frames.nextImageDelay(), 100);
        }
    }

    void aGifOfManyColorsIsNearToWhatWasDrawn()
    {
        const QString path = folder.filePath(QStringLiteral("many.gif"));
        QImage image(256, 128, QImage::Format_RGB32);
        for (int y = 0; y < image.height(); ++y) {
            for (int x = 0; x < image.width(); ++x)
                image.setPixel(x, y, qRgb(x, 2 * y, 128));
        }
        GifSink sink;
        QVERIFY(sink.begin(path, image.size(), 25));
        sink.add(image);
        sink.finish();
        const QImage read = QImage(path).convertToFormat(QImage::Format_RGB32);
        QCOMPARE(read.size(), image.size());
        int worst = 0;
        for (int y = 0; y < image.height(); y += 3) {
            for (int x = 0; x < image.width(); x += 3) {
                const QRgb a = image.pixel(x, y), b = read.pixel(x, y);
                worst = std::max({worst, std::abs(qRed(a) - qRed(b)), std::abs(qGreen(a) - qGreen(b)), std::abs(qBlue(a) - qBlue(b))});
            }
        }
        QVERIFY2(worst < 40, qPrintable(QString::number(worst)));
    }

    // More colours than a palette has, and words that come and go: what has gone leaves no trace.
    void nothingThatHasGoneStaysInAGif()
    {
        const QString path = folder.filePath(QStringLiteral("ghosts.gif"));
        const auto painted = [](int frame) {
            QImage image(320, 180, QImage::Format_RGB32);
            QPainter painter(&image);
            painter.setRenderHint(QPainter::Antialiasing);
            QLinearGradient ground(0, 0, 320, 180);
            ground.setColorAt(0, QColor(250, 252, 255));
            ground.setColorAt(1, QColor(226, 232, 240));
            painter.fillRect(image.rect(), ground);
            if (frame < 6) {
                for (int i = 0; i < 40; ++i) { // rings in every colour, each soft at its edges
                    painter.setPen(QPen(QColor::fromHsv(9 * i, 200, 60 + 4 * i), 3));
                    painter.drawEllipse(QPointF(20 + 7 * i, 30 + (17 * i + 11 * frame) % 100), 14, 14);
                }
                painter.drawText(QRectF(8, 150, 300, 24), QStringLiteral("Headline number %1").arg(frame));
            }
            return image;
        };
        GifSink sink;
        QVERIFY(sink.begin(path, {320, 180}, 25));
        for (int frame = 0; frame < 12; ++frame)
            sink.add(painted(frame));
        sink.finish();
        QImageReader frames(path);
        for (int frame = 0; frame < 6; ++frame)
            QVERIFY(!frames.read().isNull());
        QCOMPARE(frames.read().convertToFormat(QImage::Format_RGB32), painted(11)); // at once, and not after a while
    }

    void aGifKeepsTheHueOfSoftGrounds()
    {
        const QString path = folder.filePath(QStringLiteral("soft.gif"));
        QImage image(512, 64, QImage::Format_RGB32);
        for (int y = 0; y < image.height(); ++y) {
            for (int x = 0; x < image.width(); ++x) // nearly white on the left, all colours on the right
                image.setPixel(x, y, x < 256 ? qRgb(255 - x / 20, 253 - x / 20, 250 - x / 20) : qRgb(x - 256, 4 * y, 128));
        }
        GifSink sink;
        QVERIFY(sink.begin(path, image.size(), 25));
        sink.add(image);
        sink.finish();
        const QImage read = QImage(path).convertToFormat(QImage::Format_RGB32);
        for (int x = 0; x < 256; x += 5) {
            const QRgb a = image.pixel(x, 30), b = read.pixel(x, 30);
            const int worst = std::max({std::abs(qRed(a) - qRed(b)), std::abs(qGreen(a) - qGreen(b)), std::abs(qBlue(a) - qBlue(b))});
            QVERIFY2(worst <= 5, qPrintable(QString::number(worst)));
        }
    }

    void ffmpegIsGivenEveryFrameWhole()
    {
        const QString path = folder.filePath(QStringLiteral("a.mp4"));
        const FilmOptions options = shortFilm();
        Film film(options, [&](const Shot& shot) { return wandering(options.size, shot.at); },
                  std::make_unique<FfmpegSink>(program(folder, "for last; do :; done; exec cat > \"$last\""), FfmpegSink::Kind::Mp4));
        QSignalSpy finished(&film, &Film::finished), progressed(&film, &Film::progressed);
        film.start(path);
        QVERIFY(finished.wait(patienceMs));
        QCOMPARE(progressed.count(), 11);
        QCOMPARE(QFileInfo(path).size(), qint64{320} * 180 * 4 * 11);
        QVERIFY(!hasTemporaryFiles(folder));
    }

    void aPlayerShowsEachTermInItsColor()
    {
        const QString ffmpeg = FfmpegSink::findProgram();
        QVERIFY2(!ffmpeg.isEmpty(), "ffmpeg is missing");
        const auto outputOf = [](const QString& name, const QString& options, const QString& file) {
            QProcess process;
            process.start(name, QStringList{QStringLiteral("-i"), file} + options.split(u' '));
            process.waitForFinished(patienceMs);
            return process.readAllStandardOutput();
        };
        const ThemeManager themes;
        constexpr int terms = 8, width = 1280, height = 720, stripe = width / terms;
        QImage stripes(width, height, QImage::Format_RGB32);
        for (int term = 1; term <= terms; ++term)
            QPainter(&stripes).fillRect((term - 1) * stripe, 0, stripe, height, themes.theme().termColor(static_cast<std::uint64_t>(term)));
        FilmOptions options = shortFilm();
        options.size = stripes.size();
        options.framesASecond = 1;
        for (const auto kind : {FfmpegSink::Kind::Mp4, FfmpegSink::Kind::WebM}) {
            const QString path = folder.filePath(QStringLiteral("terms"));
            Film film(options, [&](const Shot&) { return stripes; }, std::make_unique<FfmpegSink>(ffmpeg, kind));
            QSignalSpy finished(&film, &Film::finished);
            film.start(path);
            QVERIFY(finished.wait(patienceMs));
            QCOMPARE(outputOf(QStringLiteral("ffprobe"), QStringLiteral("-show_entries stream=color_range,color_space,color_primaries -of csv"), path).trimmed(),
                     "stream,tv,bt709,bt709");
            // The samples as they are stored, converted by the formulas of BT.709 and not by ffmpeg.
            const QByteArray planes = outputOf(ffmpeg, QStringLiteral("-frames:v 1 -f rawvideo -"), path);
            QCOMPARE(planes.size(), width * height * 3 / 2);
            const auto sample = [&planes](int at) { return static_cast<double>(static_cast<unsigned char>(planes[at])); };
            for (int x = stripe / 2; x < width; x += stripe) {
                const double luma = (sample(x) - 16) / 219;
                const double blue = luma + 1.8556 * (sample(width * height + x / 2) - 128) / 224;
                const double red = luma + 1.5748 * (sample(width * height * 5 / 4 + x / 2) - 128) / 224;
                const double green = (luma - 0.2126 * red - 0.0722 * blue) / 0.7152;
                const QColor drawn = stripes.pixelColor(x, 0);
                const double error = std::max({std::abs(255 * red - drawn.red()), std::abs(255 * green - drawn.green()), std::abs(255 * blue - drawn.blue())});
                QVERIFY2(error < 3, qPrintable(QStringLiteral("%1 is off by %2 of 255").arg(drawn.name()).arg(error)));
            }
        }
    }

    void whenFfmpegFailsThePersonHearsItsWordsAndNoFileStays()
    {
        const QString path = folder.filePath(QStringLiteral("b.webm"));
        const FilmOptions options = shortFilm();
        Film film(options, [&](const Shot& shot) { return wandering(options.size, shot.at); },
                  std::make_unique<FfmpegSink>(program(folder, "cat > /dev/null; echo Unknown encoder >&2; exit 1"), FfmpegSink::Kind::WebM));
        QSignalSpy failed(&film, &Film::failed);
        film.start(path);
        QVERIFY(failed.wait(patienceMs));
        QVERIFY(failed.first().first().toString().contains(QLatin1String("Unknown encoder")));
        QVERIFY(!QFile::exists(path) && !hasTemporaryFiles(folder));
    }

    void anOlderFilmSurvivesWhenTheNewOneCannotReplaceIt()
    {
        QFile older(folder.filePath(QStringLiteral("older.mp4")));
        QVERIFY(older.open(QIODevice::WriteOnly) && older.write("older") == 5 && older.flush());
        const FilmOptions options = shortFilm();
        Film film(options, [&](const Shot& shot) { return wandering(options.size, shot.at); },
                  std::make_unique<FfmpegSink>(program(folder, "for last; do :; done; cat > /dev/null; rm \"$last\""), FfmpegSink::Kind::Mp4));
        QSignalSpy failed(&film, &Film::failed);
        film.start(older.fileName());
        QVERIFY(failed.wait(patienceMs));
        QCOMPARE(QFileInfo(older.fileName()).size(), 5);
    }

    // These are the words and exit codes of ffmpeg 5.1. A full disk does not always change its exit code.
    void aFullDiskKeepsTheOlderFilm()
    {
        QFile older(folder.filePath(QStringLiteral("kept.mp4")));
        QVERIFY(older.open(QIODevice::WriteOnly) && older.write("older") == 5 && older.flush());
        for (const auto& [ending, reason] : {std::pair("echo Error closing file: No space left on device >&2", "No space left"),
                                             {"echo Error writing trailer: Disk quota exceeded >&2", "Disk quota exceeded"},
                                             {"echo Error writing trailer >&2; case \"$*\" in *-xerror*) exit 1; esac", "trailer"}}) {
            const FilmOptions options = shortFilm();
            const QByteArray script = QByteArray("for last; do :; done; cat > \"$last\"; ") + ending;
            Film film(options, [&](const Shot& shot) { return wandering(options.size, shot.at); },
                      std::make_unique<FfmpegSink>(program(folder, script), FfmpegSink::Kind::Mp4));
            QSignalSpy failed(&film, &Film::failed);
            film.start(older.fileName());
            QVERIFY(failed.wait(patienceMs));
            QVERIFY(failed.first().first().toString().contains(QLatin1String(reason)));
            QCOMPARE(QFileInfo(older.fileName()).size(), 5);
            QVERIFY(!hasTemporaryFiles(folder));
        }
    }

    void aFilmThatIsGivenUpLeavesNoFile()
    {
        for (const bool isGif : {true, false}) {
            const QString path = folder.filePath(isGif ? QStringLiteral("c.gif") : QStringLiteral("c.mp4"));
            const FilmOptions options = shortFilm();
            std::unique_ptr<FrameSink> sink;
            if (isGif)
                sink = std::make_unique<GifSink>();
            else
                sink = std::make_unique<FfmpegSink>(program(folder, "for last; do :; done; exec cat > \"$last\""), FfmpegSink::Kind::Mp4);
            auto film = std::make_unique<Film>(options, [&](const Shot& shot) { return wandering(options.size, shot.at); }, std::move(sink));
            QSignalSpy progressed(film.get(), &Film::progressed);
            film->start(path);
            QVERIFY(progressed.wait(patienceMs));
            film.reset();
            QVERIFY(!QFile::exists(path) && !hasTemporaryFiles(folder));
        }
    }

    void withoutFfmpegTheDialogSaysWhatToInstall()
    {
        ThemeManager themes;
        FilmDialog dialog(Time(2'000'000), Time(1'000'000), 1.0 / 25, {}, themes);
        QVERIFY(dialog.canFilm()); // a GIF needs nothing
        QCOMPARE(dialog.options().rate, 1.0 / 25);
        dialog.chooseFormat(FilmOptions::Format::Mp4);
        QVERIFY(!dialog.canFilm());
        QVERIFY(dialog.remark().contains(QLatin1String("apt install ffmpeg")));
        FilmDialog other(Time(2'000'000), Time(1'000'000), 1.0 / 25, QStringLiteral("/usr/bin/ffmpeg"), themes);
        other.chooseFormat(FilmOptions::Format::Mp4);
        QVERIFY(other.canFilm());
    }

    void aFilmThatWouldBeTooLongIsRefusedWithItsLength()
    {
        ThemeManager themes;
        FilmDialog dialog(Time(3'600'000'000), Time(0), 1.0 / 100, {}, themes);
        QVERIFY(!dialog.canFilm());
        QVERIFY(dialog.remark().contains(QLatin1String("shorter range")));
    }

private:
    QTemporaryDir folder;
};

RAFTARIUM_TEST(ExportedFilmsTest, QApplication)

} // namespace tst_films

#include "tst_films.moc"
