// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/common/backgroundwork.h"
#include "ui/export/film.h"

#include <vector>

class QProgressDialog;

namespace ui {
class ChartsView;
class ClusterView;
class LogsView;
class VotesView;
class Session;
class SpaceTimePanel;
class ThemeManager;
namespace exports {
struct Motif;
}
} // namespace ui

namespace app {

class LessonController;
class Stage;

// Takes what the window shows out of it: pictures of its views, and the run as a handout, a film, a web page or sentences.
class Exporter : public QObject {
    Q_OBJECT

public:
    struct Views { // all of them; they outlive it
        ui::ClusterView* cluster = nullptr;
        ui::SpaceTimePanel* messages = nullptr;
        ui::LogsView* logs = nullptr;
        ui::VotesView* votes = nullptr;
        ui::ChartsView* charts = nullptr;
        const Stage* stage = nullptr;
    };

    Exporter(ui::Session& session, ui::ThemeManager& themes, QWidget* window);
    ~Exporter() override;
    void setViews(const Views& views) { m_views = views; }
    void setLessons(const LessonController* lessons) { m_lessons = lessons; }

    bool isBusy() const { return m_film != nullptr || m_work.isBusy(); } // with a handout, a film, a transcript or a page
    void exportPicture(const QString& motif = {}); // The dialog proposes it, or else the view on the stage.
    void copyPicture(); // of the view on the stage
    bool hasHandout() const; // There is a lesson, a bookmark or a fault.
    void exportHandout();
    void exportFilm();
    void exportTranscript();
    void exportPage();
    std::optional<QString> whyNoRun() const; // that could be exported

    // Runs in the background. Returns a warning for the user, or an empty text.
    using Writer = std::function<raft::Result<std::string>(const std::shared_ptr<const raft::trace::TraceStore>& run, const std::string& path,
                                                           const BackgroundWork::Progress& progress)>;
    void exportRun(const QString& title, const QString& filter, const QString& ending, const Writer& write); // Asks for the path.

Q_SIGNALS:
    void said(const QString& words);
    void failed(const QString& title, const QString& why);

private:
    std::vector<ui::exports::Motif> motifs() const;
    void film(std::shared_ptr<const raft::trace::TraceStore> run, const ui::exports::FilmOptions& options, const QString& path);
    void endFilm();
    QString askPath(const QString& title, const QString& name, const QString& filter, const QString& ending) const;

    ui::Session& m_session;
    ui::ThemeManager& m_themes;
    QWidget* m_window;
    Views m_views;
    const LessonController* m_lessons = nullptr;
    BackgroundWork m_work;
    std::unique_ptr<ui::exports::Film> m_film; // being made
    QPointer<QProgressDialog> m_filmProgress;
};

} // namespace app
