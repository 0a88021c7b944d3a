// SPDX-License-Identifier: MIT
// Asks for a handout, and writes it in the background.
#include "app/window/runs/exporter.h"

#include "app/window/runs/handouts.h"
#include "app/window/runs/ticket.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "app/window/scenarios/scenariocatalog.h"
#include "raftcore/analysis/index/indexer.h"
#include "raftcore/analysis/narration/labels.h"
#include "raftcore/scenario/player.h"
#include "ui/cluster/clusterview.h"
#include "ui/export/handoutdialog.h"
#include "ui/export/outputdevice.h"
#include "ui/session/session.h"

#include <QLocale>

#include <algorithm>

namespace app {

using raft::scenario::ScenarioPlayer;
using ui::exports::Handout;
using ui::exports::HandoutDialog;

namespace {

// It is copied from the window, which goes on meanwhile.
struct HandoutOrder {
    QString title, path;
    std::shared_ptr<raft::trace::History> history{};
    raft::index::RunIndex index{};
    std::uint64_t lastEvent = 0; // The index is rebuilt if it ends before this.
    ui::picture::Look look{};
    std::function<void(Handout&, RunFigures&, const BackgroundWork::Progress&)> fill{};
};

raft::Result<raft::Ok> writeHandout(const HandoutOrder& order, const BackgroundWork::Progress& progress)
{
    constexpr std::uint64_t eventsPerPortion = 100'000; // The user can cancel between two.
    const raft::trace::TraceStore& run = order.history->store();
    raft::index::Indexer indexer(run.header(), ui::annotatorFor(run.header()));
    const bool isIndexed = order.index.size() >= order.lastEvent;
    while (!isIndexed && indexer.index().size() < order.lastEvent && progress(0))
        indexer.catchUp(run, std::min(order.lastEvent, indexer.index().size() + eventsPerPortion));
    if (!progress(0))
        return raft::Error{};
    RunFigures figures(std::move(*order.history), isIndexed ? order.index : indexer.index(), order.look);
    const bool usesLetter = QLocale::system().measurementSystem() == QLocale::ImperialUSSystem;
    Handout handout(order.title, QPageSize(usesLetter ? QPageSize::Letter : QPageSize::A4));
    order.fill(handout, figures, [&progress](double share) { return progress(share / 2); });
    return ui::exports::saveThroughDevice(order.path, [&](QIODevice& file) -> raft::Result<raft::Ok> {
        if (handout.write(file, [&progress](double share) { return progress((1 + share) / 2); }))
            return raft::Ok{};
        return raft::Error{Exporter::tr("The PDF could not be written.").toStdString()};
    });
}

// A saved run is played as a lesson too, but has nothing to tell.
const ScenarioPlayer* lessonToHandOut(const LessonController* lessons)
{
    const ScenarioPlayer* player = lessons != nullptr ? lessons->lessonPlayer() : nullptr;
    if (player == nullptr)
        return nullptr;
    return player->moments().size() > (player->scenario().cluster.schedule.empty() ? 0U : 1U) ? player
                                                                                              : nullptr;
}

bool hasFaults(const raft::index::RunIndex& index)
{
    return index.knowsOutages() && !(index.timeline().faults().empty() && index.timeline().outages().empty());
}

} // namespace

bool Exporter::hasHandout() const
{
    return lessonToHandOut(m_lessons) != nullptr || !m_session.bookmarks().list().empty()
        || hasFaults(m_session.index());
}

void Exporter::exportHandout()
{
    // All is taken before the dialogs open, because the run may go on or be replaced behind them.
    const ScenarioPlayer* player = lessonToHandOut(m_lessons);
    const ToldLesson lesson = player != nullptr ? ToldLesson::of(*player) : ToldLesson();
    const auto lessonRun =
        player != nullptr && player->expectedRun() ? player->expectedRun() : m_session.trace();
    const std::vector<ui::Bookmark> bookmarks = m_session.bookmarks().list();
    const raft::Time playhead = m_session.playhead();
    HandoutOrder order{.title = {},
                       .path = {},
                       .history = std::make_shared<raft::trace::History>(m_session.siblingHistory()),
                       .index = m_session.index(),
                       .lastEvent = m_session.isFollowing() ? m_session.state().n : m_session.trace()->size(),
                       .look = m_views.cluster->lookAt({}, ui::Theme())};

    const auto asks = [](const ui::scenarios::Caption& caption) { return caption.question.has_value(); };
    HandoutDialog dialog({.lessonTitle = lesson.story.title,
                          .captions = lesson.story.words,
                          .hasQuestions = std::ranges::any_of(lesson.story.captions, asks),
                          .bookmarks = static_cast<int>(bookmarks.size()),
                          .hasFaults = hasFaults(order.index)},
                         m_window);
    if (dialog.exec() != QDialog::Accepted)
        return;
    order.title = dialog.title();
    order.path = askPath(tr("Export handout"), fileNameFor(order.title.toStdString()),
                         tr("Documents (*.pdf)"), QStringLiteral("pdf"));
    if (order.path.isEmpty())
        return;
    switch (dialog.contents()) {
    case HandoutDialog::Contents::Lesson:
        order.history = std::make_shared<raft::trace::History>(lessonRun);
        order.index = {};
        order.lastEvent = lessonRun->size();
        order.fill = [lesson, hasAnswers = dialog.hasAnswers()](Handout& handout, RunFigures& figures,
                                                                const auto& progress) {
            addLesson(handout, figures, lesson, hasAnswers, progress);
        };
        break;
    case HandoutDialog::Contents::Bookmarks:
        order.lastEvent = std::min(bookmarks.back().event, order.history->store().size());
        order.fill = [bookmarks, view = m_views.stage->shown()](Handout& handout, RunFigures& figures,
                                                                const auto& progress) {
            addBookmarks(handout, figures, bookmarks, view, progress);
        };
        break;
    case HandoutDialog::Contents::Faults:
        order.fill = [playhead, deadline = m_session.deadline()](Handout& handout, RunFigures& figures,
                                                                 const auto& /*progress*/) {
            addTicket(handout, figures, std::max(playhead, figures.index().lastTime()), deadline);
        };
        break;
    }
    m_work.begin(tr("Export handout"), tr("Writing the handout…"),
                 [this, order](const BackgroundWork::Progress& progress) {
                     return [this, path = order.path, saved = writeHandout(order, progress)] {
                         if (saved)
                             Q_EMIT said(tr("Saved to %1.").arg(path));
                         else
                             Q_EMIT failed(tr("The handout was not exported"),
                                           QString::fromStdString(saved.error().message));
                     };
                 });
}

} // namespace app
