// SPDX-License-Identifier: MIT
#include "app/window/scenarios/scenariopictures.h"

#include "app/window/scenarios/scenariocatalog.h"
#include "raftcore/analysis/narration/sides.h"
#include "raftcore/teaching/course/authoring.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/trace/history.h"
#include "ui/cluster/clusterpainter.h"
#include "ui/theme/thememanager.h"

#include <QGuiApplication>
#include <QPainter>

#include <algorithm>
#include <cmath>
#include <numbers>

namespace app {

using raft::trace::ClusterState;
using raft::trace::NodeState;
using ui::scenarios::Group;

namespace {

constexpr double cardWidth = 250, posterWidth = 520; // a picture is drawn so wide, and then brought to its size …
constexpr int mostOfACard = 300;                     // … as a card up to so many pixels at a density of one
constexpr std::uint64_t mostLooks = 240; // instants that are looked at
constexpr raft::Duration fade{9'000};

template <class Test>
double count(const ClusterState& state, Test test)
{
    return static_cast<double>(std::count_if(state.nodes.begin(), state.nodes.end(), test));
}

// Messages in the middle of their way: those that say something, a few of them.
double flights(const ClusterState& state, raft::Time at)
{
    double seen = 0;
    for (const auto& [id, packet] : state.inFlight) {
        const raft::MessageKind kind = raft::kindOf(*packet.msg);
        if (kind == raft::MessageKind::Heartbeat || !packet.due || *packet.due <= packet.sentAt)
            continue;
        const double share = static_cast<double>((at - packet.sentAt).count()) / static_cast<double>((*packet.due - packet.sentAt).count());
        seen += share > 0.25 && share < 0.7 ? 1 : 0; // on a node it would hide it
    }
    return std::min(seen, 5.0);
}

// Logs whose last entries are of different terms.
double disagreement(const ClusterState& state)
{
    double differing = 0;
    for (const NodeState& node : state.nodes) {
        const bool isAlone = std::any_of(state.nodes.begin(), state.nodes.end(), [&node](const NodeState& other) {
            return node.log.lastIndex().value() > 0 && other.log.lastTerm() != node.log.lastTerm();
        });
        differing += isAlone ? 1 : 0;
    }
    return std::min(differing, 4.0);
}

// How much a picture of this instant says about such a subject.
double worth(const ClusterState& state, raft::Time at, Group group)
{
    const auto is = [group](Group of) { return group == of ? 3.0 : 1.0; };
    const double candidates = count(state, [](const NodeState& n) { return n.up && (n.role == raft::Role::Candidate || n.role == raft::Role::PreCandidate); });
    const double leaders = count(state, [](const NodeState& n) { return n.up && n.role == raft::Role::Leader; });
    const double away = count(state, [](const NodeState& n) { return !n.up || n.paused; });
    const double incoming = count(state, [](const NodeState& n) { return n.incoming.has_value(); });
    const double joint = count(state, [](const NodeState& n) { return !n.configuration.outgoing.empty(); });
    const bool isParted = std::any_of(state.faults.begin(), state.faults.end(), [](const raft::trace::ActiveFault& each) {
        return std::holds_alternative<raft::trace::fault::Partition>(each.fault) || std::holds_alternative<raft::trace::fault::Cut>(each.fault);
    });
    const double half = static_cast<double>(state.nodes.size()) / 2;
    const double won = group == Group::Elections ? 0 : 1.5 * std::min(leaders, 1.0); // there who wins is the question
    return 2 * std::min(candidates, 2.0) * is(Group::Elections) + 5 * std::max(0.0, leaders - 1) + won
        + 0.6 * std::min(away, half) * is(Group::Disturbances) + 2.5 * isParted * is(Group::Disturbances)
        + 3 * std::min(incoming, 1.0) + 0.6 * std::min(joint, 3.0) * is(Group::Members) + 0.7 * disagreement(state) * is(Group::Logs)
        + 1.1 * flights(state, at) + 4 * static_cast<double>(state.violationCount > 0) - 3 * static_cast<double>(away > half);
}

// For a card: a wide ring of large nodes, with their names alone.
ui::picture::Picture cardOf(const ClusterState& state, ui::picture::Look look)
{
    const double n = static_cast<double>(state.nodes.size());
    look.hasRows = false;
    look.focus = ui::scene::Focus{ui::scene::Focus::Source::Sentence}; // A card has no room for labels.
    if (!state.dataCenters.isEmpty())
        return ui::picture::build(state, look);
    look.layout.arrangement = ui::picture::Arrangement::Free;
    for (std::size_t i = 0; i < state.nodes.size(); ++i) {
        const double angle = 2 * std::numbers::pi * static_cast<double>(i) / n - std::numbers::pi / 2;
        look.layout.moved.emplace_back(state.nodes[i].id, QPointF(0.5 + 0.32 * std::cos(angle), 0.57 + 0.26 * std::sin(angle)));
    }
    ui::picture::Picture picture = ui::picture::build(state, look);
    const double radius = picture.size.height() * (n > 5 ? 0.09 : 0.115);
    for (ui::picture::NodeShape& node : picture.nodes)
        node.radius = radius; // links end beneath it
    picture.seats.clear();
    picture.votes.clear();
    picture.radius = radius;
    for (ui::picture::SideShape& side : picture.sides)
        side.label.clear(); // A card has no room for it.
    picture.arrangement = ui::picture::Arrangement::Ring;
    picture.middle = QPointF(picture.size.width() / 2, picture.size.height() * 0.57);
    picture.labelled = false;
    for (ui::picture::NodeShape& node : picture.nodes)
        node.label = ui::picture::nameOf(node, picture, look.scale);
    return picture;
}

QMap<QString, QString> namesIn(const std::vector<raft::scenario::Moment>& moments)
{
    QMap<QString, QString> names;
    for (const raft::scenario::Moment& moment : moments) {
        for (const auto& [name, node] : moment.names) {
            if (!names.contains(QString::fromStdString(name))) // whom it means at first
                names.insert(QString::fromStdString(name), QString::fromStdString(node));
        }
    }
    return names;
}

} // namespace

std::shared_ptr<const Scene> sceneOf(const QString& name, const QString& variant, const std::function<bool(double)>& progress)
{
    const auto scenario = raft::scenario::find(name.toStdString());
    if (!scenario)
        return nullptr;
    const auto played = raft::scenario::run(raft::course::studentsCopy(*scenario), variant.isEmpty() ? std::string(raft::scenario::standard) : variant.toStdString(), progress);
    if (!played)
        return nullptr;
    const Group group = groupOf(scenario->lesson);
    auto scene = std::make_shared<Scene>();
    scene->names = namesIn(played->report.moments);
    raft::trace::History history(played->lab->trace());
    const std::uint64_t size = played->lab->trace()->size();
    double best = -1'000;
    for (std::uint64_t look = scenario->exercise ? mostLooks : 1; look <= mostLooks; ++look) { // An exercise shows its start.
        const ClusterState& state = history.stateAfter(size * look / mostLooks);
        const double now = worth(state, state.t, group);
        if (now <= best)
            continue;
        best = now;
        scene->state = state;
        scene->at = state.t;
    }
    return scene;
}

ScenarioPictures::ScenarioPictures(ui::ThemeManager& themes, QObject* parent) : QObject(parent), m_themes(themes)
{
    m_thread.setObjectName(QStringLiteral("gallery"));
    m_worker.moveToThread(&m_thread);
    m_thread.start(QThread::LowPriority); // the cluster in the window goes first
    connect(&m_themes, &ui::ThemeManager::changed, this, &ScenarioPictures::drawAnew);
}

void ScenarioPictures::drawAnew()
{
    m_pictures.clear();
    Q_EMIT arrived();
}

ScenarioPictures::~ScenarioPictures()
{
    m_isOver = true;
    m_thread.quit();
    m_thread.wait(); // for one run at most
}

ui::scenarios::Preview ScenarioPictures::preview(const QString& scenario, const QString& variant, QSize pixels)
{
    const Key key{scenario, variant == QLatin1String(raft::scenario::standard.data()) ? QString() : variant};
    if (!m_scenes.contains(key)) {
        m_scenes.insert(key, nullptr);
        find(key);
    }
    const std::shared_ptr<const Scene> scene = m_scenes.value(key);
    if (!scene)
        return {};
    if (pixels.isEmpty())
        return {{}, scene->names};
    QImage& picture = m_pictures[{key, {pixels.width(), pixels.height()}}];
    if (picture.isNull())
        picture = draw(*scene, pixels);
    return {picture, scene->names};
}

void ScenarioPictures::find(const Key& key)
{
    QMetaObject::invokeMethod(&m_worker, [this, key] {
        if (m_isOver)
            return;
        const std::shared_ptr<const Scene> scene = sceneOf(key.first, key.second, [this](double) { return !m_isOver; });
        QMetaObject::invokeMethod(this, [this, key, scene] { // it waits for this thread before it goes, so it is still there
            m_scenes[key] = scene;
            Q_EMIT arrived();
        }, Qt::QueuedConnection);
    }, Qt::QueuedConnection);
}

QImage ScenarioPictures::draw(const Scene& scene, QSize pixels) const
{
    const ui::text::ScopedNames ids({}); // The names in the window belong to another cluster.
    const ui::Theme theme(m_themes.theme().kind());
    const bool isCard = pixels.width() <= mostOfACard * m_themes.theme().scaled(qApp->devicePixelRatio());
    const double scale = pixels.width() / (isCard ? cardWidth : posterWidth);
    ui::picture::Look look;
    look.playhead = scene.at;
    look.size = QSizeF(pixels) / scale;
    look.fade = fade;
    ui::picture::Picture picture = isCard ? cardOf(scene.state, look) : ui::picture::build(scene.state, look);
    // The words beside it name the rules that are off.
    std::erase_if(picture.notices, [isCard](const auto& notice) { return isCard || notice.kind == ui::picture::Notice::Kind::RulesOff; });
    QImage image(pixels, QImage::Format_ARGB32_Premultiplied);
    QPainter painter(&image);
    painter.scale(scale, scale);
    ui::picture::ClusterPainter painting(theme);
    painting.setShapesOnly(true);
    ui::picture::Highlight highlight;
    highlight.paused = true; // one sees where to
    painting.paint(painter, picture, highlight, 1);
    return image;
}

} // namespace app
