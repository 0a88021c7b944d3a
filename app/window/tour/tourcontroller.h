// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/windowcontext.h"

#include <QObject>

class QLayout;

namespace app {

class Comparison;
class LessonController;
class TourBar;

// Puts the tour under the toolbar in Learn, and hides it during lessons, comparisons and presentations.
class TourController : public QObject {
    Q_OBJECT

public:
    TourController(const WindowContext& context, const LessonController& lessons,
                   const Comparison& comparison, QLayout& toolbar);

    [[nodiscard]] TourBar& bar() const { return *m_tour; }
    void setInLearn(bool isInLearn);

private:
    void refresh();

    const WindowContext& m_context;
    const LessonController& m_lessons;
    const Comparison& m_comparison;
    TourBar* m_tour;
    bool m_isInLearn = true;
};

} // namespace app
