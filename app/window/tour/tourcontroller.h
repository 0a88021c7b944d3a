// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/common/windowcontext.h"

#include <QObject>

class QLayout;

namespace app {

class TourBar;

// Puts the tour under the toolbar in Learn. It follows a new cluster, or the run in which the user has asked for it.
class TourController : public QObject {
    Q_OBJECT

public:
    TourController(const WindowContext& context, QLayout& toolbar);

    [[nodiscard]] TourBar& bar() const { return *m_tour; }
    void setInLearn(bool isInLearn);

private:
    void refresh();

    const WindowContext& m_context;
    TourBar* m_tour;
    bool m_isAskedFor = false; // in this document
    bool m_isInLearn = true;
};

} // namespace app
