// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/commitstatus.h"

#include <QAbstractButton>

namespace ui {
class ThemeManager;
} // namespace ui

namespace app {

// "S3 can commit", or "Cannot commit" above its reason. Its width does not depend on what it says.
class CommitButton : public QAbstractButton {
public:
    CommitButton(ui::ThemeManager& themes, QWidget* parent);

    void setStatus(const ui::why::CommitStatus& status);
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    ui::ThemeManager& m_themes;
    ui::why::CommitStatus m_status;
};

} // namespace app
