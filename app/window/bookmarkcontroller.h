// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/windowcontext.h"

#include <QCoreApplication>
#include <QPoint>

namespace app {

// Adds bookmarks, moves between them and edits them.
class BookmarkController {
    Q_DECLARE_TR_FUNCTIONS(app::BookmarkController)

public:
    explicit BookmarkController(const WindowContext& context) : m_context(context), m_session(context.session)
    { }

    void add();
    void step(bool forward);
    void showList();
    void showMenu(std::uint64_t id, QPoint global);

private:
    void goTo(std::uint64_t id);

    const WindowContext& m_context;
    ui::Session& m_session;
};

} // namespace app
