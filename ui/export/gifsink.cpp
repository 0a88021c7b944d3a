// SPDX-License-Identifier: MIT
#include "ui/export/gifsink.h"

#include "raftcore/files/output.h"

#include <gif_lib.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <functional>
#include <unordered_map>
#include <vector>

namespace ui::exports {

namespace {

constexpr int mostColors = 255; // and one that stands for "as before"
constexpr int mostExact = 160;  // of them, where there are more colours than that
constexpr int unchanged = 255;
constexpr int tableBits = 8;

int writeToFile(GifFileType* gif, const GifByteType* bytes, int count)
{
    return static_cast<raft::files::OutputFile*>(gif->UserData)->stream().write(reinterpret_cast<const char*>(bytes), count) ? count : 0;
}

// The smallest rectangle that holds all that differs.
QRect changedArea(const QImage& before, const QImage& after)
{
    int left = after.width(), right = -1, top = after.height(), bottom = -1;
    for (int y = 0; y < after.height(); ++y) {
        const auto* a = reinterpret_cast<const QRgb*>(before.constScanLine(y));
        const auto* b = reinterpret_cast<const QRgb*>(after.constScanLine(y));
        const auto [first, other] = std::mismatch(b, b + after.width(), a);
        if (first == b + after.width())
            continue;
        int last = after.width() - 1;
        while (a[last] == b[last])
            --last;
        left = std::min(left, static_cast<int>(first - b));
        right = std::max(right, last);
        top = std::min(top, y);
        bottom = y;
    }
    return right < 0 ? QRect() : QRect(QPoint(left, top), QPoint(right, bottom));
}

struct Reduced {
    std::vector<GifByteType> pixels;
    std::array<GifColorType, 256> colors{};
    bool isExact = true;
};

using Used = std::pair<std::size_t, QRgb>; // how often, and which colour

int channelOf(QRgb color, int channel)
{
    return static_cast<int>((color >> (8 * channel)) & 0xffU);
}

// Colours that share a place in the table.
struct Box {
    std::vector<Used>::iterator from, to;
    int channel = 0;       // in which they differ most …
    int low = 0, high = 0; // … and its ends
    int width() const { return high - low; }
};

Box boxOf(std::vector<Used>::iterator from, std::vector<Used>::iterator to)
{
    Box box{from, to};
    for (int channel = 0; channel < 3; ++channel) {
        int low = 255, high = 0;
        for (auto each = from; each != to; ++each) {
            low = std::min(low, channelOf(each->second, channel));
            high = std::max(high, channelOf(each->second, channel));
        }
        if (channel == 0 || high - low > box.width())
            box = {from, to, channel, low, high};
    }
    return box;
}

// The widest box is halved again and again: so no colour is far from the mean that stands for it.
std::vector<Box> boxesOf(std::vector<Used>::iterator from, std::vector<Used>::iterator to, std::size_t most)
{
    std::vector<Box> boxes{boxOf(from, to)};
    while (boxes.size() < most) {
        const auto widest = std::max_element(boxes.begin(), boxes.end(), [](const Box& a, const Box& b) { return a.width() < b.width(); });
        if (widest->width() == 0)
            break;
        const Box box = *widest;
        const auto middle = std::partition(box.from, box.to, [&box](const Used& each) { return channelOf(each.second, box.channel) <= (box.low + box.high) / 2; });
        *widest = boxOf(box.from, middle);
        boxes.push_back(boxOf(middle, box.to));
    }
    return boxes;
}

GifColorType meanOf(const Box& box)
{
    std::array<std::size_t, 3> sums{};
    std::size_t count = 0;
    for (auto each = box.from; each != box.to; ++each) {
        for (std::size_t channel = 0; channel < sums.size(); ++channel)
            sums[channel] += each->first * static_cast<std::size_t>(channelOf(each->second, static_cast<int>(channel)));
        count += each->first;
    }
    const auto mean = [count](std::size_t sum) { return static_cast<GifByteType>((sum + count / 2) / count); };
    return {mean(sums[2]), mean(sums[1]), mean(sums[0])};
}

// All colours as they are, where the table has room for them; else those that are used most, and the others share the rest of it.
Reduced reduced(const std::vector<QRgb>& pixels)
{
    Reduced out;
    std::unordered_map<QRgb, std::size_t> uses;
    for (const QRgb pixel : pixels)
        ++uses[pixel];
    std::vector<Used> colors;
    colors.reserve(uses.size());
    for (const auto& [color, count] : uses)
        colors.emplace_back(count, color);
    std::sort(colors.begin(), colors.end(), std::greater<>());
    out.isExact = colors.size() <= mostColors;
    const auto rare = out.isExact ? colors.end() : colors.begin() + mostExact;
    std::vector<Box> boxes;
    if (rare != colors.end())
        boxes = boxesOf(rare, colors.end(), mostColors - mostExact);
    for (auto each = colors.begin(); each != rare; ++each)
        boxes.push_back({each, each + 1});
    std::unordered_map<QRgb, GifByteType> table;
    for (std::size_t i = 0; i < boxes.size(); ++i) {
        out.colors[i] = meanOf(boxes[i]);
        for (auto each = boxes[i].from; each != boxes[i].to; ++each)
            table.emplace(each->second, static_cast<GifByteType>(i));
    }
    out.pixels.reserve(pixels.size());
    for (const QRgb pixel : pixels)
        out.pixels.push_back(table[pixel]);
    return out;
}

struct MapDeleter {
    void operator()(ColorMapObject* map) const { GifFreeMapObject(map); }
};

} // namespace

GifSink::GifSink() = default;

GifSink::~GifSink()
{
    if (m_gif)
        (void)EGifCloseFile(m_gif, nullptr);
}

raft::Result<raft::Ok> GifSink::begin(const QString& path, QSize size, int framesASecond)
{
    auto file = raft::files::OutputFile::create(path.toStdString());
    if (!file)
        return file.error();
    m_file = std::move(*file);
    m_shown = QImage(size, QImage::Format_ARGB32);
    m_shown.fill(Qt::transparent); // so that every pixel of the first frame is new
    m_frame = 100.0 / framesASecond;
    int error = 0;
    m_gif = EGifOpen(m_file.get(), writeToFile, &error);
    if (!m_gif)
        return lastError();
    EGifSetGifVersion(m_gif, true);
    constexpr std::array<GifByteType, 3> forEver{1, 0, 0};
    const bool isFine = EGifPutScreenDesc(m_gif, size.width(), size.height(), tableBits, 0, nullptr) == GIF_OK
                        && EGifPutExtensionLeader(m_gif, APPLICATION_EXT_FUNC_CODE) == GIF_OK
                        && EGifPutExtensionBlock(m_gif, 11, "NETSCAPE2.0") == GIF_OK
                        && EGifPutExtensionBlock(m_gif, static_cast<int>(forEver.size()), forEver.data()) == GIF_OK
                        && EGifPutExtensionTrailer(m_gif) == GIF_OK;
    return isFine ? raft::Result<raft::Ok>(raft::Ok{}) : raft::Result<raft::Ok>(lastError());
}

// GIF counts in hundredths of a second: what they lack is made up for by later frames.
void GifSink::add(const QImage& frame)
{
    if (!m_gif)
        return;
    const QImage plain = frame.convertToFormat(QImage::Format_RGB32);
    if (!m_next.isNull() && m_next == plain) {
        m_due += m_frame; // the same stands longer
        return;
    }
    flush(static_cast<int>(std::lround(m_due)) - m_told);
    m_next = plain;
    m_due += m_frame;
}

// One image has room for 255 colours. What it shows not quite as it was painted, the next one mends: within a picture that
// stands for a while, or with the picture that follows.
void GifSink::flush(int hundredths)
{
    if (m_next.isNull())
        return;
    m_told += hundredths;
    do {
        QRect area = changedArea(m_shown, m_next);
        if (area.isEmpty())
            area = QRect(0, 0, 1, 1);
        hundredths -= put(area, hundredths);
    } while (m_gif && hundredths > 0);
}

int GifSink::put(const QRect& area, int hundredths)
{
    std::vector<QRgb> changed;
    std::vector<QPoint> places;
    for (int y = area.top(); y <= area.bottom(); ++y) {
        const auto* row = reinterpret_cast<const QRgb*>(m_next.constScanLine(y));
        const auto* old = reinterpret_cast<const QRgb*>(m_shown.constScanLine(y));
        for (int x = area.left(); x <= area.right(); ++x) {
            if (old[x] == row[x])
                continue;
            changed.push_back(row[x]);
            places.emplace_back(x, y);
        }
    }
    const Reduced image = reduced(changed);
    std::vector<GifByteType> pixels(static_cast<std::size_t>(area.width()) * static_cast<std::size_t>(area.height()), unchanged);
    for (std::size_t i = 0; i < places.size(); ++i) {
        const QPoint at = places[i] - area.topLeft();
        pixels[static_cast<std::size_t>(at.y()) * static_cast<std::size_t>(area.width()) + static_cast<std::size_t>(at.x())] = image.pixels[i];
        const GifColorType& color = image.colors[image.pixels[i]];
        reinterpret_cast<QRgb*>(m_shown.scanLine(places[i].y()))[places[i].x()] = QRgba64::fromRgba(color.Red, color.Green, color.Blue, 255).toArgb32();
    }
    const int moment = std::max(2, static_cast<int>(std::lround(m_frame))); // players take less for a mistake
    const int stands = !image.isExact && hundredths >= 2 * moment ? moment : hundredths;
    GraphicsControlBlock control{};
    control.DisposalMode = DISPOSE_DO_NOT;
    control.DelayTime = std::max(1, stands);
    control.TransparentColor = unchanged;
    std::array<GifByteType, 4> bytes{};
    (void)EGifGCBToExtension(&control, bytes.data());
    const std::unique_ptr<ColorMapObject, MapDeleter> map(GifMakeMapObject(256, image.colors.data()));
    bool isFine = EGifPutExtension(m_gif, GRAPHICS_EXT_FUNC_CODE, static_cast<int>(bytes.size()), bytes.data()) == GIF_OK
                  && EGifPutImageDesc(m_gif, area.left(), area.top(), area.width(), area.height(), false, map.get()) == GIF_OK;
    for (int y = 0; y < area.height() && isFine; ++y)
        isFine = EGifPutLine(m_gif, pixels.data() + static_cast<std::ptrdiff_t>(y) * area.width(), area.width()) == GIF_OK;
    if (!isFine)
        fail();
    return stands;
}

void GifSink::finish()
{
    if (!m_gif)
        return;
    flush(std::max(static_cast<int>(std::lround(m_due)) - m_told, 100)); // the last one stands a while
    if (!m_gif)
        return;
    int error = 0;
    const bool isClosed = EGifCloseFile(m_gif, &error) == GIF_OK;
    m_gif = nullptr;
    if (!isClosed || !m_file->commit())
        return fail();
    Q_EMIT finished();
}

raft::Error GifSink::lastError() const
{
    const auto flushed = m_file->flush();
    return flushed ? raft::Error{tr("The GIF could not be encoded.").toStdString()} : flushed.error();
}

void GifSink::fail()
{
    const QString reason = QString::fromStdString(lastError().message);
    if (m_gif)
        (void)EGifCloseFile(m_gif, nullptr);
    m_gif = nullptr;
    m_next = {};
    m_file.reset();
    Q_EMIT failed(reason);
}

} // namespace ui::exports

