// SPDX-License-Identifier: MIT
#include "ui/export/paper.h"

#include "ui/export/outputdevice.h"
#include "ui/theme/absolute.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QImage>
#include <QMimeData>
#include <QPageSize>
#include <QPainter>
#include <QPdfWriter>
#include <QSvgGenerator>

namespace ui::exports {

namespace {

struct Tr {
    Q_DECLARE_TR_FUNCTIONS(ui::exports)
};

QImage imageOf(const Paper& paper, const Paint& paint)
{
    const double ratio = paper.dotsPerInch / layoutDotsPerInch;
    QImage image(pixelsOf(paper), QImage::Format_RGB32);
    if (image.isNull())
        return image; // too large for the memory
    image.fill(blankPaper());
    image.setDevicePixelRatio(ratio);
    QPainter painter(&image);
    painter.scale(image.width() / ratio / paper.size.width(), image.height() / ratio / paper.size.height()); // whole pixels, to the edges
    paint(painter);
    painter.end();
    constexpr double inchesPerMetre = 1 / 0.0254;
    image.setDotsPerMeterX(qRound(paper.dotsPerInch * inchesPerMetre));
    image.setDotsPerMeterY(qRound(paper.dotsPerInch * inchesPerMetre));
    image.setDevicePixelRatio(1);
    return image;
}

bool writeSvg(QIODevice& out, const Paper& paper, const Paint& paint)
{
    QSvgGenerator svg;
    svg.setOutputDevice(&out);
    svg.setResolution(static_cast<int>(layoutDotsPerInch));
    svg.setSize(paper.size.toSize());
    svg.setViewBox(QRectF(QPointF(), paper.size));
    svg.setTitle(paper.title);
    svg.setDescription(QStringLiteral("Raftarium"));
    QPainter painter;
    if (!painter.begin(&svg))
        return false;
    paint(painter);
    return painter.end();
}

bool writePdf(QIODevice& out, const Paper& paper, const Paint& paint)
{
    QPdfWriter pdf(&out);
    pdf.setResolution(static_cast<int>(layoutDotsPerInch));
    constexpr double pointsPerInch = 72;
    pdf.setPageSize(QPageSize(paper.size * pointsPerInch / layoutDotsPerInch, QPageSize::Point, QString(), QPageSize::ExactMatch));
    pdf.setPageMargins(QMarginsF());
    pdf.setTitle(paper.title);
    pdf.setCreator(QStringLiteral("Raftarium"));
    QPainter painter;
    if (!painter.begin(&pdf))
        return false;
    paint(painter);
    return painter.end();
}

} // namespace

QString endingOf(Format format)
{
    switch (format) {
    case Format::Png: return QStringLiteral("png");
    case Format::Svg: return QStringLiteral("svg");
    case Format::Pdf: return QStringLiteral("pdf");
    }
    return {};
}

QSize pixelsOf(const Paper& paper)
{
    return (paper.size * paper.dotsPerInch / layoutDotsPerInch).toSize();
}

raft::Result<raft::Ok> write(const QString& path, const Paper& paper, const Paint& paint)
{
    return saveThroughDevice(path, [&](QIODevice& file) -> raft::Result<raft::Ok> {
        bool isDone = false;
        switch (paper.format) {
        case Format::Png: isDone = imageOf(paper, paint).save(&file, "PNG"); break;
        case Format::Svg: isDone = writeSvg(file, paper, paint); break;
        case Format::Pdf: isDone = writePdf(file, paper, paint); break;
        }
        if (!isDone)
            return raft::Error{Tr::tr("There is not enough memory for this picture. Choose a smaller size.").toStdString()};
        return raft::Ok{};
    });
}

std::unique_ptr<QMimeData> mimeDataOf(const Paper& paper, const Paint& paint)
{
    auto data = std::make_unique<QMimeData>();
    data->setImageData(imageOf(paper, paint));
    if (QBuffer svg; svg.open(QIODevice::WriteOnly) && writeSvg(svg, paper, paint))
        data->setData(QStringLiteral("image/svg+xml"), svg.data());
    return data;
}

} // namespace ui::exports
