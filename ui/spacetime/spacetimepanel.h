// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include "ui/spacetime/spacetimeview.h"

#include <functional>
#include <vector>

class QBoxLayout;
class QLabel;
class QMenu;
class QToolButton;

namespace ui {

class LaneChooser;
class StepsView;

// The view Messages under its bar. It shows the diagram by steps or by time, with the same lanes and at the same place.
class SpaceTimePanel : public QWidget {
    Q_OBJECT

public:
    enum class Scale : std::uint8_t { Steps, Time };

    SpaceTimePanel(Session& session, ThemeManager& themes, QWidget* parent = nullptr);

    SpaceTimeView* view() const { return m_view; } // by time
    StepsView* steps() const { return m_steps; }
    Scale scale() const { return m_scale; }
    void setScale(Scale scale);
    void toggleDirection();
    void drawOn(QPainter& painter, QSizeF size, const Theme& theme); // what it shows, as a picture
    void lendBar(QBoxLayout* row); // Its buttons go to the end of that row, or back if it is null.
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void pictureWanted(); // of the diagram, as a file
    void menuWanted(QPoint global); // for the instant at the playhead

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    struct Chip {
        Category category;
        QToolButton* button;
    };

    QToolButton* addTool(const char* icon, std::function<void()> does);
    void addChips();
    QToolButton* addScale(Scale scale);
    void takeLanes();
    void toggle(Category category, bool on);
    void fillFilters();
    void retranslate();
    void takeTheme();
    void showNow();
    void fold();

    Session& m_session;
    ThemeManager& m_themes;
    SpaceTimeView* m_view;
    StepsView* m_steps;
    Scale m_scale = Scale::Steps;
    spacetime::Range m_rangeOfSteps; // when By time took over
    QWidget* m_bar;
    LaneChooser* m_lanes;
    QWidget* m_chipRow;
    QToolButton* m_filters;
    QLabel* m_what;
    QWidget* m_legend;
    QToolButton* m_bySteps = nullptr;
    QToolButton* m_byTime = nullptr;
    QToolButton* m_fold = nullptr;
    QToolButton* m_key = nullptr;
    QToolButton* m_cone = nullptr;
    QToolButton* m_turn = nullptr;
    QToolButton* m_less = nullptr;
    QToolButton* m_more = nullptr;
    QToolButton* m_whole = nullptr;
    QToolButton* m_follow = nullptr;
    QToolButton* m_save = nullptr;
    std::vector<Chip> m_chips;
};

} // namespace ui
