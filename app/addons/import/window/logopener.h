// SPDX-License-Identifier: MIT
#pragma once

#include <QPointer>
#include <QStringList>

#include "app/window/common/backgroundwork.h"
#include "app/window/common/extensions.h"

class QDialog;

namespace app {

// Opens other programs' logs: shows a preview, then converts the run that the user picks. GUI thread.
class LogOpener {
public:
    explicit LogOpener(const WindowParts& parts);
    ~LogOpener();

private:
    void open(const QStringList& paths); // files or folders; the preview shows any error
    void giveUp();

    const WindowContext& m_context;
    QPointer<QDialog> m_preview;
    BackgroundWork m_work;
};

} // namespace app
