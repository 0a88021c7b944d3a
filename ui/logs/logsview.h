// SPDX-License-Identifier: MIT
#pragma once

#include <QAbstractScrollArea>

#include "ui/accessible/items.h"
#include "ui/logs/cellsprites.h"
#include "ui/logs/logsgeometry.h"
#include "ui/theme/choices.h"
#include "ui/theme/focusframe.h"
#include "ui/theme/wheelturn.h"

class QLineEdit;
class QSettings;

namespace ui {

class MinimapView;
class Session;
class Theme;
class ThemeManager;

// All logs, aligned on the index: solid = committed, dashed = not, hatched = not yet durable. Follows the newest entry
// until a person scrolls away. Click an entry to see it in the inspector. Under them all of them in small, to scroll.
class LogsView : public QAbstractScrollArea, public accessible::Items {
    Q_OBJECT

public:
    LogsView(Session& session, ThemeManager& themes, QWidget* parent = nullptr);

    QSize sizeHint() const override; // as high as its rows
    int readableHeight() const;      // rows whose terms can just be read: all of a small cluster, else five
    int namedHeight() const;         // rows with commands, the notes and the strip; of a large cluster, the readable height
    QSize minimumSizeHint() const override { return {200, 90}; } // a small window has other docks too

    void goTo(raft::Index index); // scrolls there, and no longer follows
    void askIndex();              // in a field above the logs; goes there and selects the entry
    int zoom() const { return m_zoom; }
    void setZoom(int zoom); // wider or narrower cells; 0 = square
    // Whether entries that a node does not know to be committed are marked as safe, open or doomed.
    bool marksFates() const { return m_marksFates; }
    void setMarksFates(bool marks);
    void setWithheld(bool isWithheld); // The marks could answer a lesson's question.
    void setChoices(Choices choices);
    void setPlain(bool isPlain);       // for a beginner, who has not met the indexes yet
    void setMagnified(bool isMagnified); // Its rows, cells and type then grow with its room.
    // The picture and the logs share one scene, and with it one focus. Without a source, the logs make their own.
    void setScene(std::function<scene::Scene(bool isFigure)> source) { m_scene = std::move(source); }
    scene::LogsRoom room() const;
    void refresh();
    void load(const QSettings& settings); // the zoom and the marks
    void save(QSettings& settings) const;
    const MinimapView& minimap() const { return *m_minimap; }
    void drawOn(QPainter& painter, QSizeF size, const Theme& usual) const; // the same logs as a picture

    // One item a row.
    int itemCount() const override;
    QString itemName(int item) const override;
    QRect itemRect(int item) const override;
    bool isItemSelected(int item) const override;
    void selectItem(int item) override;

Q_SIGNALS:
    void whyWanted(const ui::Subject& subject);

protected:
    void contextMenuEvent(QContextMenuEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    bool event(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;
    bool viewportEvent(QEvent* event) override;
    void focusInEvent(QFocusEvent* event) override
    {
        m_focusFrame.take(*event);
        QAbstractScrollArea::focusInEvent(event);
        viewport()->update();
    }
    void focusOutEvent(QFocusEvent* event) override
    {
        m_focusFrame.take(*event);
        QAbstractScrollArea::focusOutEvent(event);
        viewport()->update();
    }

private:
    static constexpr double lowRow = 24; // at scale 1

    int heightWith(double row, std::size_t rows) const;
    double scaleFor(QSizeF room, const Theme& theme) const;
    void takeTheme();
    void retranslate();
    void updateScrollBars();
    void makeMinimap();
    void placeMinimap();
    bool hasRoomForMinimap() const; // and for more than itself
    void measure(); // for the theme, the zoom and the room
    void showInMinimap();
    void makeField();
    void endAsking(bool goes);
    void zoomAt(int zoom, double x); // what stands there stays there
    void drawEmpty(QPainter& painter) const;
    QString explainSnapshot(const raft::NodeId& id) const;
    QString explainMark(const logs::Layout& layout, QPointF point) const; // one that cannot be selected; empty if there is none
    scene::Scene sceneNow() const;
    scene::Scene sceneWith(std::optional<scene::Focus> focus) const;
    bool hasFooter() const;
    logs::Contents contents() const;
    logs::Layout layoutNow() const;
    logs::Layout layOut(const logs::Measures& measures, QSizeF size, double scrollX, double scrollY, const scene::Scene& scene) const;
    void addFates(logs::Layout& layout) const;
    static QString fateWords(const logs::Layout& layout, const EntryRef& entry); // a line for a tool tip, if it has a mark
    void paintChoices(QPainter& painter, const logs::Layout& layout) const;
    std::optional<std::size_t> choiceOf(const Subject& subject) const;
    void moveSelection(int columns, int rows);

    Session& m_session;
    ThemeManager& m_themes;
    Theme m_theme; // of the grid, which may be magnified
    bool m_isMagnified = false;
    logs::Measures m_measures;
    logs::CellSprites m_sprites;
    mutable scene::NewsReader m_news;
    std::function<scene::Scene(bool isFigure)> m_scene;
    bool m_showsNews = false;
    MinimapView* m_minimap;
    QLineEdit* m_field; // asks for an index
    int m_zoom = 0;
    WheelSteps m_wheel;
    bool m_marksFates = false, m_isWithheld = false, m_isPlain = false;
    bool m_following = true;
    bool m_hasFollowedRepair = false; // away from the end of the logs
    Choices m_choices;
    FocusFrame m_focusFrame;
};

} // namespace ui
