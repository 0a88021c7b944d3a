// SPDX-License-Identifier: MIT
#include "ui/export/picturedialog.h"

#include "ui/dialogs/formarea.h"
#include "ui/export/spanbox.h"
#include "ui/theme/amountbox.h"
#include "ui/theme/thememanager.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QScreen>
#include <QSignalBlocker>
#include <QVBoxLayout>

#include <array>

namespace ui::exports {

namespace {

constexpr int smallest = 200, largest = 8'000; // pixels of the layout
constexpr std::array resolutions{96, 192, 300, 600};

// In the order of their names. After them comes the user's own.
constexpr std::array sizes{slideSize, QSizeF(1024, 768), QSizeF(1123, 794), QSizeF(794, 559)};

} // namespace

PictureDialog::PictureDialog(std::vector<Motif> motifs, ThemeManager& themes, QWidget* parent)
    : SpokenDialog(parent)
    , m_motifs(std::move(motifs))
    , m_themes(themes)
    , m_what(new QComboBox(this))
    , m_format(new QComboBox(this))
    , m_size(new QComboBox(this))
    , m_width(new AmountBox(AmountBox::Unit::Pixels, smallest, largest, this))
    , m_height(new AmountBox(AmountBox::Unit::Pixels, smallest, largest, this))
    , m_resolution(new QComboBox(this))
    , m_resolutionLabel(new QLabel(this))
    , m_theme(new QComboBox(this))
    , m_preview(new QLabel(this))
    , m_remark(new QLabel(this))
    , m_buttons(new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this))
{
    for (std::size_t i = 0; i < m_motifs.size(); ++i)
        m_what->addItem(QString());
    for (int i = 0; i < 3; ++i)
        m_format->addItem(QString());
    for (std::size_t i = 0; i <= sizes.size(); ++i)
        m_size->addItem(QString());
    for (std::size_t i = 0; i < resolutions.size(); ++i)
        m_resolution->addItem(QString());
    m_resolution->setCurrentIndex(2);
    m_theme->addItems({QString(), QString()});
    for (QDoubleSpinBox* box : {m_width, m_height})
        giveRoom(box);
    auto* edges = new QHBoxLayout;
    edges->addWidget(m_width);
    edges->addWidget(new QLabel(QStringLiteral("×"), this));
    edges->addWidget(m_height);
    edges->addStretch(1);
    auto* content = new QWidget;
    auto* form = new QFormLayout(content);
    form->setContentsMargins(0, 0, 0, 0);
    form->addRow(say(new QLabel(this), [] { return tr("View"); }), m_what);
    form->addRow(say(new QLabel(this), [] { return tr("Format"); }), m_format);
    form->addRow(say(new QLabel(this), [] { return tr("Size"); }), m_size);
    form->addRow(QString(), edges);
    form->addRow(m_resolutionLabel, m_resolution);
    form->addRow(say(new QLabel(this), [] { return tr("Theme"); }), m_theme);
    m_preview->setAlignment(Qt::AlignCenter);
    const QSizeF room = QSizeF(screen()->availableSize()) * 0.3; // a low screen needs it for the rest
    m_preview->setFixedSize(QSizeF(std::min(themes.theme().scaled(380), 2 * room.height()), std::min(themes.theme().scaled(190), room.height())).toSize());
    m_remark->setWordWrap(true);
    m_remark->setFont(themes.theme().font(FontRole::Small));
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(20, 16, 20, 16);
    layout->addWidget(m_preview, 0, Qt::AlignCenter);
    layout->addWidget(new FormArea(content, this), 1);
    layout->addWidget(m_remark);
    layout->addWidget(m_buttons);
    connect(m_buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(m_buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    say([this] {
        setWindowTitle(tr("Export picture"));
        for (std::size_t i = 0; i < m_motifs.size(); ++i)
            m_what->setItemText(static_cast<int>(i), m_motifs[i].title());
        m_format->setItemText(0, tr("PNG: bitmap"));
        m_format->setItemText(1, tr("SVG: scalable, for the web and for editing"));
        m_format->setItemText(2, tr("PDF: scalable, for print"));
        fillSizes();
        for (std::size_t i = 0; i < resolutions.size(); ++i)
            m_resolution->setItemText(static_cast<int>(i), tr("%1 dots per inch").arg(resolutions[i]));
        m_theme->setItemText(0, tr("White, for slides and print"));
        m_theme->setItemText(1, tr("Same as the window"));
        m_resolutionLabel->setText(tr("Resolution"));
        m_what->setAccessibleName(tr("View to export"));
        m_format->setAccessibleName(tr("File format"));
        m_size->setAccessibleName(tr("Picture size"));
        m_width->setAccessibleName(tr("Width in pixels"));
        m_height->setAccessibleName(tr("Height in pixels"));
        m_resolution->setAccessibleName(tr("Dots per inch"));
        m_theme->setAccessibleName(tr("Picture theme"));
        m_preview->setAccessibleName(tr("Preview"));
        m_buttons->button(QDialogButtonBox::Ok)->setText(tr("Export…"));
    });
    takeSize();
    for (QComboBox* box : {m_what, m_theme})
        connect(box, &QComboBox::currentIndexChanged, this, &PictureDialog::redraw);
    connect(m_size, &QComboBox::currentIndexChanged, this, &PictureDialog::takeSize);
    for (QDoubleSpinBox* box : {m_width, m_height})
        connect(box, &QDoubleSpinBox::valueChanged, this, &PictureDialog::sizeEdited);
    for (QComboBox* box : {m_format, m_resolution})
        connect(box, &QComboBox::currentIndexChanged, this, &PictureDialog::showPreview);
    takeRoom();
}

void PictureDialog::fillSizes()
{
    m_size->setItemText(0, tr("Slide, 16:9"));
    m_size->setItemText(1, tr("Slide, 4:3"));
    m_size->setItemText(2, tr("A4, landscape"));
    m_size->setItemText(3, tr("A5, landscape"));
    m_size->setItemText(4, tr("Custom"));
}

void PictureDialog::takeSize()
{
    if (const auto chosen = static_cast<std::size_t>(m_size->currentIndex()); chosen < sizes.size()) {
        const QSignalBlocker quietWidth(m_width), quietHeight(m_height);
        m_width->setValue(sizes[chosen].width());
        m_height->setValue(sizes[chosen].height());
    }
    redraw();
}

void PictureDialog::sizeEdited()
{
    const QSignalBlocker quiet(m_size);
    m_size->setCurrentIndex(static_cast<int>(sizes.size()));
    redraw();
}

void PictureDialog::redraw()
{
    m_figure = figureOf(motif(), {m_width->value(), m_height->value()}, m_theme->currentIndex() == 0 ? ThemeKind::Paper : m_themes.theme().kind());
    showPreview();
}

void PictureDialog::choose(const QString& motif, Format format)
{
    for (std::size_t i = 0; i < m_motifs.size(); ++i) {
        if (m_motifs[i].id == motif)
            m_what->setCurrentIndex(static_cast<int>(i));
    }
    m_format->setCurrentIndex(static_cast<int>(format));
}

void PictureDialog::setPaperSize(QSizeF size)
{
    m_width->setValue(qRound(size.width()));
    m_height->setValue(qRound(size.height()));
}

const Motif& PictureDialog::motif() const
{
    return m_motifs[static_cast<std::size_t>(std::max(0, m_what->currentIndex()))];
}

Paper PictureDialog::paper() const
{
    Paper paper;
    paper.format = static_cast<Format>(std::max(0, m_format->currentIndex()));
    paper.size = m_figure.size;
    paper.dotsPerInch = resolutions[static_cast<std::size_t>(std::max(0, m_resolution->currentIndex()))];
    paper.title = motif().title();
    return paper;
}

raft::Result<raft::Ok> PictureDialog::writeTo(const QString& path) const
{
    return write(path, paper(), m_figure.paint);
}

void PictureDialog::showPreview()
{
    const Paper chosen = paper();
    const bool hasDots = chosen.format == Format::Png;
    m_resolution->setEnabled(hasDots);
    m_resolutionLabel->setEnabled(hasDots);
    const QSize pixels = pixelsOf(chosen);
    const QString inches = tr("%1 × %2 cm").arg(QLocale().toString(chosen.size.width() / layoutDotsPerInch * 2.54, 'f', 1),
                                                QLocale().toString(chosen.size.height() / layoutDotsPerInch * 2.54, 'f', 1));
    m_remark->setText(hasDots ? tr("%1 × %2 pixels; %3 in print").arg(pixels.width()).arg(pixels.height()).arg(inches)
                              : tr("%1; the text is searchable").arg(inches));
    const double ratio = devicePixelRatioF();
    const double share = std::min(m_preview->width() / chosen.size.width(), m_preview->height() / chosen.size.height());
    QPixmap small((chosen.size * share * ratio).toSize());
    if (small.isNull())
        return;
    small.setDevicePixelRatio(ratio);
    QPainter painter(&small);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.scale(small.width() / ratio / chosen.size.width(), small.height() / ratio / chosen.size.height()); // whole pixels, to the edges
    m_figure.paint(painter);
    painter.end();
    m_preview->setPixmap(small);
}

} // namespace ui::exports
