// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/common/windowcontext.h"
#include "ui/session/bookmarks.h"

#include <QCoreApplication>
#include <QPoint>

namespace app {

// Adds bookmarks, moves between them and edits them.
class BookmarkController {
    Q_DECLARE_TR_FUNCTIONS(app::BookmarkController)

public:
    explicit BookmarkController(const WindowContext& context);

    void add();
    void step(bool forward);
    void showList();
    void showMenu(std::uint64_t id, QPoint global);

private:
    void recordChange();
    void goTo(std::uint64_t id);

    const WindowContext& m_context;
    ui::Session& m_session;
    const raft::trace::TraceStore* m_listedRun = nullptr; // only compared
    std::vector<ui::Bookmark> m_listed;
    QObject m_receiver;
};

} // namespace app
