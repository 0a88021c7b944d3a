// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>
#include <QThread>

#include "raftcore/trace/clusterstate.h"
#include "ui/scenarios/story.h"

#include <atomic>
#include <memory>

namespace ui {
class ThemeManager;
}

namespace app {

// The instant of a run at which a picture of it tells most, and whom its story names.
struct Scene {
    raft::trace::ClusterState state;
    raft::Time at{};
    QMap<QString, QString> names;
};

// Runs a scenario in the Lab, and looks for that instant. Null: it cannot be run. Any thread; takes some milliseconds.
std::shared_ptr<const Scene> sceneOf(const QString& scenario, const QString& variant, const std::function<bool(double)>& progress = {});

// The pictures of the gallery: each scenario is run once, in the background, when it is first asked for, and drawn in the
// theme of the window. Kept as long as this lives. GUI thread.
class ScenarioPictures : public QObject {
    Q_OBJECT

public:
    explicit ScenarioPictures(ui::ThemeManager& themes, QObject* parent = nullptr);
    ~ScenarioPictures() override;

    // Empty where it is not there yet: arrived() tells. Without a size, only the names.
    ui::scenarios::Preview preview(const QString& scenario, const QString& variant, QSize pixels);

    void drawAnew(); // in another theme or language

Q_SIGNALS:
    void arrived();

private:
    using Key = std::pair<QString, QString>; // scenario, variant

    void find(const Key& key);
    QImage draw(const Scene& scene, QSize pixels) const;

    ui::ThemeManager& m_themes;
    QThread m_thread;
    QObject m_worker; // lives there; what is to be run is run through it
    std::atomic<bool> m_isOver{false};
    QMap<Key, std::shared_ptr<const Scene>> m_scenes; // null: asked for, or there is none
    QMap<std::pair<Key, std::pair<int, int>>, QImage> m_pictures;
};

} // namespace app
