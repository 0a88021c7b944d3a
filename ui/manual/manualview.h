// SPDX-License-Identifier: MIT
#pragma once

#include "ui/manual/pagestyle.h"

#include <QDir>
#include <QTextBrowser>

namespace ui {
class ThemeManager;
} // namespace ui

namespace ui::manual {

// Shows one Markdown page of a folder, and follows its links. It keeps its own history, because QTextBrowser's would
// load a page without our style, and remembers a place in pixels, which a new width or text size makes wrong.
class ManualView : public QTextBrowser {
    Q_OBJECT

public:
    ManualView(const QDir& folder, ThemeManager& themes, QWidget* parent);

    // Goes to "page.md", "page.md#heading" or "#heading", or gives a web address to the desktop. A path is
    // relative to the present page, or with a leading "/" to the folder.
    // If that fails, it stays where it is and returns false.
    bool follow(const QUrl& link);
    void backward() override;
    void forward() override;
    void home() override; // the table of contents
    [[nodiscard]] bool canGoBack() const { return !m_earlier.isEmpty(); }
    [[nodiscard]] bool canGoForward() const { return !m_later.isEmpty(); }

    [[nodiscard]] QString page() const { return m_page; }
    [[nodiscard]] const QList<Heading>& headings() const { return m_headings; }
    [[nodiscard]] qsizetype currentHeading() const; // of the section that is being read; -1 above the first

Q_SIGNALS:
    void loaded(); // The document is a new one.
    void moved();
    void linkFailed(const QUrl& link);

protected:
    [[nodiscard]] QMimeData* createMimeDataFromSelection() const override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;

private:
    // The top edge of the view crosses this block, at this share of its height.
    struct Place {
        QString page;
        int block = 0;
        double share = 0;
    };

    [[nodiscard]] QTextDocument* read(const QString& page);
    void present(const QString& page, QTextDocument* text);
    [[nodiscard]] QRectF rectOf(int block) const;
    [[nodiscard]] Place place() const;
    void returnTo(const Place& place);
    void travel(QList<Place>& from, QList<Place>& to);
    void scrollTo(double y);
    void restyle();

    QDir m_folder;
    ThemeManager& m_themes;
    QString m_page;
    QList<Heading> m_headings;
    qsizetype m_linkedHeading = -1; // Near the end of a page, it cannot reach the top. Scrolling resets it.
    QList<Place> m_earlier, m_later;
};

} // namespace ui::manual
