// SPDX-License-Identifier: MIT
#pragma once

#include <QPointer>
#include <QStringList>

#include "app/support/recording.h"
#include "app/window/common/backgroundwork.h"

class QDialog;

namespace app {

// Opens other programs' logs: shows a preview, then converts the run that the user picks. GUI thread.
class LogOpener {
public:
    // Not called if the user cancels. The title names the log and the run.
    using Done = std::function<void(Recording recording, const QString& title)>;

    explicit LogOpener(QWidget* window);
    ~LogOpener();

    void open(const QStringList& paths, const Done& done); // files or folders; the preview shows any error
    void giveUp();

private:
    QWidget* m_window;
    QPointer<QDialog> m_preview;
    BackgroundWork m_work;
};

} // namespace app
