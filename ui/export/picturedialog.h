// SPDX-License-Identifier: MIT
#pragma once

#include "ui/dialogs/spokendialog.h"

#include "ui/export/figure.h"

#include <vector>

class QComboBox;
class QDialogButtonBox;
class QLabel;
class QDoubleSpinBox;

namespace ui {

class ThemeManager;

namespace exports {

// What to export, as what, how large and in which theme; with a look at what will come.
class PictureDialog : public SpokenDialog {
    Q_OBJECT

public:
    PictureDialog(std::vector<Motif> motifs, ThemeManager& themes, QWidget* parent = nullptr);

    void choose(const QString& motif, Format format);
    void setPaperSize(QSizeF size);
    const Motif& motif() const;
    Paper paper() const; // as large as the cropped figure
    raft::Result<raft::Ok> writeTo(const QString& path) const; // what is chosen

private:
    void fillSizes();
    void takeSize();
    void sizeEdited();
    void redraw();
    void showPreview();

    std::vector<Motif> m_motifs;
    ThemeManager& m_themes;
    Figure m_figure;
    QComboBox* m_what;
    QComboBox* m_format;
    QComboBox* m_size;
    QDoubleSpinBox* m_width;
    QDoubleSpinBox* m_height;
    QComboBox* m_resolution;
    QLabel* m_resolutionLabel;
    QComboBox* m_theme;
    QLabel* m_preview;
    QLabel* m_remark;
    QDialogButtonBox* m_buttons;
};

} // namespace exports
} // namespace ui
