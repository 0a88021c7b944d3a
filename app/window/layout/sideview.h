// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/common/windowcontext.h"

#include <QObject>

class QDockWidget;

namespace app {

// Decides whether Logs or Votes is in front where the two share a place. The user's choice comes first, and then the
// lesson's. Otherwise Learn shows Votes while an election is the focus.
class SideView : public QObject {
    Q_OBJECT

public:
    explicit SideView(const WindowContext& context);

    void setWanted(const QString& view); // "auto", "logs" or "votes"; a new one ends the user's choice
    void forgetChoice();
    void setOn(bool isOn); // after the panels have been arranged

private:
    void follow();

    const WindowContext& m_context;
    QDockWidget* m_logs;
    QDockWidget* m_votes;
    QDockWidget* m_chosen = nullptr; // by the user
    QString m_wanted = QStringLiteral("auto");
    bool m_isOn = false;
};

} // namespace app
