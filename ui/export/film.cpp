// SPDX-License-Identifier: MIT
#include "ui/export/film.h"

#include "ui/votes/votespainter.h"
#include "raftcore/analysis/narration/keymoments.h"
#include "raftcore/analysis/narration/labels.h"
#include "raftcore/analysis/narration/sides.h"
#include "raftcore/analysis/narration/stepstory.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/narration/viewpoint.h"
#include "ui/theme/textlines.h"

#include <QEasingCurve>
#include <QPainter>

#include <algorithm>
#include <cmath>

namespace ui::exports {

using raft::Duration;
using raft::Time;

namespace {

constexpr double fadeSeconds = 0.65;     // of the film: as in the window
constexpr double windowFrameSeconds = 0.016;
constexpr double glideSeconds = 0.72;
constexpr double headlineSeconds = 2.5;
constexpr double footHeight = 34;        // at scale 1
constexpr double clockWidth = 76;        // likewise
constexpr double larger = 1.25;          // Captions and logs are, because a film is often watched in a small frame.

double clusterTimePerFrame(const FilmOptions& options) // in microseconds
{
    return options.rate * 1e6 / options.framesASecond;
}

// The moving frames that show an earlier instant.
std::int64_t framesBefore(Time time, const FilmOptions& options)
{
    return static_cast<std::int64_t>(std::ceil(static_cast<double>((time - options.from).count()) / clusterTimePerFrame(options) - 1e-6));
}

std::int64_t framesHeld(const FilmCard& card, const FilmOptions& options)
{
    return card.at < options.from || card.at > options.to ? 0 : std::llround(card.readingSeconds() * options.framesASecond);
}

} // namespace

// About 200 words a minute, as for subtitles, and a moment to look at the picture. A Chinese character counts as three letters.
double FilmCard::readingSeconds() const
{
    constexpr double toLook = 1.5, perLetter = 0.06;
    const QString words = repeats ? question : caption + note + question;
    const auto han = std::ranges::count_if(words, [](QChar letter) { return letter.script() == QChar::Script_Han; });
    return toLook + perLetter * static_cast<double>(words.size() + 2 * han);
}

std::int64_t framesOf(const FilmOptions& options)
{
    const double length = static_cast<double>(std::max<std::int64_t>(0, (options.to - options.from).count()));
    std::int64_t moving = static_cast<std::int64_t>(std::floor(length / clusterTimePerFrame(options) + 1e-6)) + 1, held = 0;
    for (const FilmCard& card : options.script.cards) {
        held += framesHeld(card, options);
        if (card.at == options.to) // The film ends on it.
            moving = framesBefore(card.at, options);
    }
    return moving + held;
}

Shot shotOf(const FilmOptions& options, std::int64_t frame)
{
    Shot shot{.seconds = static_cast<double>(frame) / options.framesASecond};
    for (const FilmCard& card : options.script.cards) {
        const std::int64_t begin = framesBefore(card.at, options), held = framesHeld(card, options);
        if (frame < begin || card.at > options.to)
            break;
        ++shot.card;
        if (frame < begin + held)
            return {card.at, shot.seconds, shot.card, true};
        frame -= held;
    }
    shot.at = std::min(options.to, options.from + Duration(std::llround(static_cast<double>(frame) * clusterTimePerFrame(options))));
    return shot;
}

// ------------------------------------------------------------ the scene

FilmScene::FilmScene(std::shared_ptr<const raft::trace::TraceStore> run, const picture::Look& look, const Theme& theme, const FilmOptions& options)
    : m_history(std::move(run)), m_look(look), m_theme(theme), m_logsTheme(theme.kind(), theme.scale() * larger), m_options(options), m_painter(theme)
{
    // All cards get the room of the longest, so that the nodes stay in place. Long ones get smaller type.
    constexpr double mostOfHeight = 0.4, smallestType = 0.5;
    const auto footNeeded = [&] {
        double height = theme.scaled(footHeight);
        for (const FilmCard& card : options.script.cards)
            height = std::max(height, layCard(card, nullptr, {}, true) + 2 * theme.size(SizeRole::Gap));
        return std::round(height);
    };
    while (footNeeded() > mostOfHeight * options.size.height() && m_typeScale > smallestType)
        m_typeScale -= 0.1;
    const double logs = options.script.logsWidth ? std::min(options.script.logsWidth(m_logsTheme), options.size.width() * 0.45) : 0;
    m_look.size = QSizeF(options.size) - QSizeF(std::round(logs), std::min(footNeeded(), options.size.height() * 0.6));
    m_look.scale = theme.scale();
    m_look.header = &m_history.store().header();
    if (logs > 0)
        m_look.logs = options.script.logsRoom({std::round(logs), m_look.size.height()}, m_logsTheme);
    m_look.fade = Duration(static_cast<std::int64_t>(fadeSeconds * options.rate * 1e6));
}

QImage FilmScene::at(const Shot& shot)
{
    if (shot.isHeld && shot.card == m_stillCard)
        return m_still;
    const FilmScript& script = m_options.script;
    // Before its first card, a lesson's picture already has only the parts that the card shows.
    const FilmCard* card = script.cards.empty() ? nullptr : &script.cards[static_cast<std::size_t>(std::max(0, shot.card))];
    const raft::trace::ClusterState& truth = shot.isHeld ? m_history.stateAfter(card->event) : m_history.stateAt(shot.at);
    m_look.playhead = shot.at;
    m_look.isSlow = shot.isHeld || m_options.rate <= scene::fastestSlowMotion;
    const bool showsVotes = card && (card->view == "votes" || (card->view == "auto" && scene::isElectionInFocus(truth, shot.at, m_look.fade)));
    raft::NodeId viewpoint = script.seeAs;
    if (truth.n > script.stagedUntil) {
        card = nullptr;
        viewpoint.isEmpty() ? readHeadline(truth.n) : readOwnStep(truth.n);
    } else if (const auto ahead = static_cast<std::size_t>(shot.card + (shot.isHeld ? 0 : 1)); ahead < script.cards.size()) {
        viewpoint = script.cards[ahead].seeAs;
    }
    std::optional<raft::trace::ClusterState> known;
    if (!viewpoint.isEmpty())
        known = scene::stateKnownFrom({viewpoint}, truth, *m_look.header, shot.at, m_look.isSlow ? Duration() : m_look.fade);
    const raft::trace::ClusterState& state = known ? *known : truth;
    m_look.frame = Duration(shot.isHeld ? 0 : static_cast<std::int64_t>(windowFrameSeconds * m_options.rate * 1e6)); // flows where the window would show them
    m_look.news = m_news.at(m_history.store(), state, shot.at, shot.isHeld ? 0 : m_options.rate);
    m_look.focus = card && shot.isHeld && !known ? card->focus : std::nullopt;
    m_look.hasRows = m_look.show.logs || (card ? card->hasRows : std::nullopt).value_or(!script.drawLogs);
    m_look.logs.mayCount = !card || !shot.isHeld || card->question.isEmpty();
    picture::Picture picture = pictureOf(state, shot.seconds);
    if (card && card->edit)
        card->edit(picture, shot.isHeld);
    QImage frame(m_options.size, QImage::Format_RGB32);
    QPainter painter(&frame);
    m_painter.paint(painter, picture, {}, 1);
    if (card && card->overlay)
        card->overlay(painter, picture, state, m_theme, shot.isHeld);
    if (script.drawLogs) {
        const QSizeF room(m_options.size.width() - m_look.size.width(), m_look.size.height());
        painter.save();
        painter.translate(m_look.size.width(), 0);
        painter.setClipRect(QRectF(QPointF(), room));
        if (showsVotes) {
            m_votes.moveTo(indexUpTo(truth.n), state);
            votes::drawWhole(painter, room, m_votes, state, scene::raceOf(state, *m_look.header, shot.at), m_logsTheme);
        } else {
            script.drawLogs(painter, room, state, picture::sceneOf(state, m_look), m_logsTheme);
        }
        painter.fillRect(QRectF(0, 0, 1, room.height()), m_theme.color(ColorRole::Border));
        painter.restore();
    }
    drawFoot(painter, QRectF(0, m_look.size.height(), m_options.size.width(), m_options.size.height() - m_look.size.height()), shot, state.n);
    painter.end();
    m_stillCard = shot.isHeld && m_look.way >= 1 ? shot.card : -1;
    return m_still = frame;
}

void FilmScene::readHeadline(std::uint64_t last)
{
    std::optional<raft::trace::Event> newest; // only that one is worded
    m_history.store().forEach(std::max(m_read, m_options.script.stagedUntil) + 1, last, [&](const raft::trace::Event& event) {
        if (m_narrator.weightOf(event) == Weight::Headline)
            newest = event;
        return true;
    });
    if (newest && m_history.store().read(captionFor(newest->n, last, m_history.store()), *newest)) {
        const Story story = m_narrator.tell(*newest);
        m_headline = story.line();
        m_headlineAt = newest->t;
    }
    m_read = std::max(m_read, last);
}

const raft::index::RunIndex& FilmScene::indexUpTo(std::uint64_t last)
{
    const raft::trace::TraceStore& run = m_history.store();
    if (!m_indexer)
        m_indexer.emplace(run.header(), annotatorFor(run.header()));
    m_indexer->catchUp(run, last);
    return m_indexer->index();
}

void FilmScene::readOwnStep(std::uint64_t last)
{
    const raft::trace::TraceStore& run = m_history.store();
    const raft::index::RunIndex& index = indexUpTo(last);
    const std::optional<StepSpan> step = NodeSteps(index, m_options.script.seeAs).newsAt(last);
    if (!step || std::exchange(m_read, step->last) == step->last)
        return;
    m_headline = tellStep(*step, m_history.sibling().stateAfter(step->first - 1), run, index, m_options.script.seeAs).sentence;
    m_headlineAt = index.events().timeOf(step->first);
}

// Nodes glide to their sides of a partition and back, as in the window.
picture::Picture FilmScene::pictureOf(const raft::trace::ClusterState& state, double seconds)
{
    const auto places = picture::orderOf(state, m_look.layout.arrangement);
    if (std::exchange(m_places, places) != places && !m_shown.nodes.empty()) {
        m_look.before.clear();
        for (const picture::NodeShape& node : m_shown.nodes)
            m_look.before.emplace_back(node.id, node.center);
        m_look.radiusBefore = m_shown.radius;
        m_glidesSince = seconds;
    }
    const double way = m_glidesSince ? (seconds - *m_glidesSince) / glideSeconds : 1;
    m_look.way = QEasingCurve(QEasingCurve::InOutCubic).valueForProgress(way);
    return m_shown = picture::build(state, m_look);
}

// While the run moves on, the caption stays in a fainter color, because it describes an earlier instant.
double FilmScene::layCard(const FilmCard& card, QPainter* painter, QPointF corner, bool isHeld) const
{
    const double width = m_options.size.width() - 2 * m_theme.size(SizeRole::GapLarge) - m_theme.scaled(clockWidth);
    double y = 0;
    const auto add = [&](const QString& words, FontRole role, ColorRole color) {
        QFont font = m_theme.font(role);
        font.setPixelSize(std::max(1, static_cast<int>(std::lround(font.pixelSize() * larger * m_typeScale))));
        const QFontMetricsF metrics(font);
        QStringList lines;
        for (const QString& paragraph : words.split(u'\n', Qt::SkipEmptyParts))
            lines << inLines(paragraph, font, width);
        for (const QString& line : lines) {
            if (painter) {
                painter->setFont(font);
                painter->setPen(m_theme.color(color));
                painter->drawText(corner + QPointF(0, y + metrics.ascent()), line);
            }
            y += metrics.lineSpacing();
        }
        y += words.isEmpty() ? 0 : m_theme.scaled(4);
    };
    add(card.caption, FontRole::Heading, isHeld ? ColorRole::Text : ColorRole::TextFaint);
    if (isHeld) {
        add(card.note, FontRole::Body, ColorRole::TextMuted);
        add(card.question, FontRole::BodyStrong, ColorRole::Accent);
    }
    return y;
}

void FilmScene::drawFoot(QPainter& painter, const QRectF& foot, const Shot& shot, std::uint64_t event) const
{
    const Time time = shot.at;
    const QRectF area(foot.topLeft(), QSizeF(foot.width(), std::round(m_theme.scaled(footHeight)))); // of one line
    painter.fillRect(foot, m_theme.color(ColorRole::Surface));
    if (!m_options.script.cards.empty())
        painter.fillRect(QRectF(foot.topLeft(), QSizeF(foot.width(), 1)), m_theme.color(ColorRole::Border));
    const double gap = m_theme.size(SizeRole::GapLarge);
    painter.setFont(m_theme.font(FontRole::Small));
    painter.setPen(m_theme.color(ColorRole::TextMuted));
    const QString clock = text::clock(time);
    const double width = painter.fontMetrics().horizontalAdvance(QStringLiteral("0000.000 s")) + gap;
    painter.drawText(area.adjusted(gap, 0, -gap, 0), Qt::AlignVCenter | Qt::AlignRight, clock);
    if (shot.card >= 0 && event <= m_options.script.stagedUntil)
        layCard(m_options.script.cards[static_cast<std::size_t>(shot.card)], &painter, foot.topLeft() + QPointF(gap, m_theme.size(SizeRole::Gap)), shot.isHeld);
    const double since = static_cast<double>((time - m_headlineAt).count()) / 1e6 / m_options.rate;
    if (m_headline.isEmpty() || event <= m_options.script.stagedUntil || since > headlineSeconds)
        return;
    painter.setFont(m_theme.font(FontRole::Body));
    painter.setPen(m_theme.color(ColorRole::Text));
    const QRectF room = area.adjusted(gap, 0, -gap - width, 0);
    painter.drawText(room, Qt::AlignVCenter | Qt::AlignLeft, painter.fontMetrics().elidedText(m_headline, Qt::ElideRight, static_cast<int>(room.width())));
}

// ------------------------------------------------------------ the film

Film::Film(const FilmOptions& options, std::function<QImage(const Shot&)> scene, std::unique_ptr<FrameSink> sink)
    : m_options(options), m_scene(std::move(scene)), m_sink(std::move(sink))
{
    m_next.setSingleShot(true);
    connect(&m_next, &QTimer::timeout, this, &Film::work);
    connect(m_sink.get(), &FrameSink::ready, this, [this] {
        if (m_frame < framesOf(m_options))
            m_next.start(0);
    });
    connect(m_sink.get(), &FrameSink::finished, this, &Film::finished);
    connect(m_sink.get(), &FrameSink::failed, this, [this](const QString& reason) {
        m_next.stop();
        Q_EMIT failed(reason);
    });
}

void Film::start(const QString& path)
{
    if (const auto begun = m_sink->begin(path, m_options.size, m_options.framesASecond); begun)
        m_next.start(0);
    else
        Q_EMIT failed(QString::fromStdString(begun.error().message));
}

void Film::work()
{
    if (!m_sink->isReady())
        return; // it says when
    const std::int64_t frames = framesOf(m_options);
    m_sink->add(m_scene(shotOf(m_options, m_frame)));
    ++m_frame;
    Q_EMIT progressed(static_cast<double>(m_frame) / static_cast<double>(frames));
    if (m_frame < frames)
        m_next.start(0);
    else
        m_sink->finish();
}

} // namespace ui::exports
