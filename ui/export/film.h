// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/votetable.h"
#include "ui/export/framesink.h"

#include "raftcore/analysis/index/indexer.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/trace/history.h"
#include "ui/cluster/clusterpainter.h"
#include "ui/export/filmscript.h"

#include <QTimer>

#include <functional>
#include <memory>

namespace ui::exports {

struct FilmOptions {
    enum class Format { Gif, Mp4, WebM };

    raft::Time from{}, to{};
    double rate = 1.0 / 25;   // cluster seconds a second of the film
    int framesASecond = 25;
    QSize size{1280, 720};    // even numbers: what videos are made of
    Format format = Format::Gif;
    bool isLight = true;      // else the theme of the window
    FilmScript script{};
};

// What one frame shows.
struct Shot {
    raft::Time at{};
    double seconds = 0;  // since the film began
    int card = -1;       // the latest of the script; −1: none yet
    bool isHeld = false; // The run stands still at that card.
};

inline constexpr std::int64_t mostFrames = 30'000;
std::int64_t framesOf(const FilmOptions& options);
Shot shotOf(const FilmOptions& options, std::int64_t frame);

// The cluster picture at any instant of a run, with its clock and the last headline or caption under it. Reads the trace by
// itself: what is watched meanwhile does not matter.
class FilmScene {
public:
    // `look`: what is shown of the cluster, and where its nodes stand.
    FilmScene(std::shared_ptr<const raft::trace::TraceStore> run, const picture::Look& look, const Theme& theme, const FilmOptions& options);
    QImage at(const Shot& shot); // cheapest forwards

private:
    picture::Picture pictureOf(const raft::trace::ClusterState& state, double seconds);
    const raft::index::RunIndex& indexUpTo(std::uint64_t last);
    void readHeadline(std::uint64_t last);
    void readOwnStep(std::uint64_t last);  // instead, from a node's viewpoint
    void drawFoot(QPainter& painter, const QRectF& foot, const Shot& shot, std::uint64_t event) const;
    double layCard(const FilmCard& card, QPainter* painter, QPointF corner, bool isHeld) const; // returns its height

    raft::trace::History m_history;
    std::optional<raft::index::Indexer> m_indexer; // for the steps of a node, and the votes
    scene::VoteTable m_votes;
    picture::Look m_look;
    scene::NewsReader m_news;
    Theme m_theme, m_logsTheme;
    FilmOptions m_options;
    picture::ClusterPainter m_painter;
    Narrator m_narrator{{}, [this] { return &m_history.store(); }};
    std::uint64_t m_read = 0;
    picture::Picture m_shown; // in the previous frame
    std::vector<std::size_t> m_places;
    std::optional<double> m_glidesSince; // seconds of the film
    double m_typeScale = 1;              // of the cards
    int m_stillCard = -1;                // m_still shows it, and nothing moves in it any more
    QImage m_still;
    QString m_headline;
    raft::Time m_headlineAt{};
};

// Draws frame after frame, as fast as the sink takes them, and gives the window its turn between them. Destroyed before
// it has ended, it leaves no file.
class Film : public QObject {
    Q_OBJECT

public:
    Film(const FilmOptions& options, std::function<QImage(const Shot&)> scene, std::unique_ptr<FrameSink> sink);

    void start(const QString& path); // failed() or finished() follows

Q_SIGNALS:
    void progressed(double share); // 0 … 1
    void finished();
    void failed(const QString& reason);

private:
    void work();

    FilmOptions m_options;
    std::function<QImage(const Shot&)> m_scene;
    std::unique_ptr<FrameSink> m_sink;
    QTimer m_next;
    std::int64_t m_frame = 0;
};

} // namespace ui::exports
