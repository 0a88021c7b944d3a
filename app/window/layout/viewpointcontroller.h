// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/common/windowcontext.h"

#include <QObject>

namespace app {

// While the window shows what one node knows, this covers the panels that know more, and serves the two keys that
// lead to the truth: Esc, and the one that is held.
class ViewpointController : public QObject {
public:
    ViewpointController(const WindowContext& context, QObject* parent);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void listenWhileChosen();
    [[nodiscard]] bool takesEscape(const QObject* watched) const;

    const WindowContext& m_context;
    bool m_listens = false;
};

} // namespace app
