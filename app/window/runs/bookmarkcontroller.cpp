// SPDX-License-Identifier: MIT
#include "app/window/runs/bookmarkcontroller.h"

#include "app/window/document/document.h"
#include "app/window/document/undo.h"
#include "raftcore/analysis/narration/labels.h"
#include "raftcore/analysis/narration/narrator.h"
#include "ui/dialogs/bookmarksdialog.h"
#include "ui/session/session.h"

#include <QInputDialog>
#include <QMainWindow>
#include <QMenu>

namespace app {

BookmarkController::BookmarkController(const WindowContext& context)
    : m_context(context)
    , m_session(context.session)
{
    QObject::connect(&m_session.bookmarks(), &ui::Bookmarks::changed, &m_receiver,
                     [this] { recordChange(); });
}

void BookmarkController::recordChange()
{
    const std::vector<ui::Bookmark> before = std::exchange(m_listed, m_session.bookmarks().list());
    const raft::trace::TraceStore* run = m_session.trace().get();
    if (std::exchange(m_listedRun, run) != run || run == nullptr) // These are another branch's.
        return;
    const auto restore = [this](const std::vector<ui::Bookmark>& wanted) {
        while (!m_listed.empty())
            m_session.bookmarks().remove(m_listed.back().id);
        for (const ui::Bookmark& each : wanted) {
            if (each.event <= m_session.trace()->size())
                m_session.bookmarks().add(each.event, each.at, each.name);
        }
    };
    const auto words = [growth = std::ssize(m_listed) - std::ssize(before)] {
        return growth > 0 ? tr("You add a bookmark")
            : growth < 0  ? tr("You delete a bookmark")
                          : tr("You rename a bookmark");
    };
    const ui::branches::BranchTree& tree = m_context.keeper.branches();
    m_context.undo.record({words, std::bind_front(restore, before), std::bind_front(restore, m_listed),
                           [&tree, branch = tree.current()] { return tree.current() == branch; }});
    m_context.document.noteEdit();
}

// Named after what has just happened there, where that says something.
void BookmarkController::add()
{
    const std::uint64_t n = m_session.state().n;
    QString name = tr("Bookmark %1").arg(m_session.bookmarks().list().size() + 1);
    raft::trace::Event event;
    if (n > 0 && m_session.trace()->read(n, event)) {
        const ui::Story story = ui::narratorFor(*m_session.trace(), m_session.index()).tell(event);
        constexpr int longest = 60;
        const QString told = tr("%1 %2", "who, what").arg(story.subject, story.sentence);
        if (story.weight != ui::Weight::Detail && told.size() <= longest)
            name = told;
    }
    m_session.bookmarks().add(std::max<std::uint64_t>(n, 1), m_session.state().t, name);
    m_context.say(tr("Bookmark: %1").arg(name));
}

void BookmarkController::step(bool forward)
{
    const ui::Bookmarks& bookmarks = m_session.bookmarks();
    const raft::Time at = m_session.state().t;
    const std::uint64_t n = m_session.state().n;
    const ui::Bookmark* found = forward ? bookmarks.next(at, n) : bookmarks.previous(at, n);
    if (found)
        goTo(found->id);
    else
        m_context.say(forward ? tr("There is no later bookmark.") : tr("There is no earlier bookmark."));
}

void BookmarkController::goTo(std::uint64_t id)
{
    if (const ui::Bookmark* bookmark = m_session.bookmarks().find(id)) {
        m_context.say(bookmark->name);
        m_session.seekEvent(bookmark->event);
    }
}

void BookmarkController::showList()
{
    ui::BookmarksDialog dialog(m_session, m_context.themes, &m_context.window);
    dialog.exec();
}

void BookmarkController::showMenu(std::uint64_t id, QPoint global)
{
    auto* menu = new QMenu(&m_context.window);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(tr("Go to bookmark"), menu, [this, id] { goTo(id); });
    menu->addAction(tr("Rename…"), menu, [this, id] {
        const ui::Bookmark* bookmark = m_session.bookmarks().find(id);
        bool isMeant = false;
        const QString name = bookmark
            ? QInputDialog::getText(&m_context.window, tr("Rename bookmark"), tr("Name"), QLineEdit::Normal,
                                    bookmark->name, &isMeant)
            : QString();
        if (isMeant)
            m_session.bookmarks().rename(id, name);
    });
    menu->addAction(tr("Delete"), menu, [this, id] { m_session.bookmarks().remove(id); });
    menu->popup(global);
}

} // namespace app
