// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/commands/command.h"
#include "ui/actions/actionspec.h"

namespace ui {
class ActionRegistry;
class Session;
} // namespace ui

namespace app {

using Forbidden = std::function<std::optional<QString>()>; // why not, in words; nothing where it is allowed

// Puts an action together, step by step, and hands it to the registry. Words that are read later, in the language of
// that moment, are marked with QT_TRANSLATE_NOOP("app::actions", "…").
//     menu.action("run.step", "player-track-next").words(…, …).keys({Qt::Key_Period}).does([…] { … });
class ActionBuilder {
public:
    ActionBuilder(ui::ActionRegistry& registry, const QString& category, const char* id, const char* icon);

    ActionBuilder& words(const char* title, const char* description = nullptr);
    ActionBuilder& title(std::function<QString()> title);
    ActionBuilder& menuTitle(std::function<QString()> title);
    ActionBuilder& englishTitle(const char* title);
    ActionBuilder& description(std::function<QString()> description);
    ActionBuilder& titleFor(const char* title); // "Kill %1": the action is done to a target
    ActionBuilder& titleFor(std::function<QString(const QString& label)> title);
    ActionBuilder& keys(QList<QKeySequence> keys);
    ActionBuilder& iconNow(std::function<QString()> icon);
    ActionBuilder& unless(Forbidden forbidden); // conditions add up, and the first that applies gives the reason
    ActionBuilder& unlessFor(std::function<std::optional<QString>(const QVariant& target)> forbidden);
    ActionBuilder& checkedIf(std::function<bool()> checked);
    ActionBuilder& harmful();
    ActionBuilder& hiddenInPalette();

    // The last step.
    void does(std::function<void()> run);
    void doesTo(std::function<void(const QVariant& target)> run);

private:
    ui::ActionRegistry& m_registry;
    ui::ActionSpec m_spec;
};

// A category that actions are added to. The table in menus.cpp decides which of them are in a menu.
class ActionMenu {
public:
    ActionMenu(ui::ActionRegistry& registry, const char* id, const char* title); // declares it, too
    ActionMenu(ui::ActionRegistry& registry, const char* id)
        : m_registry(registry)
        , m_id(QString::fromLatin1(id))
    { }
    ActionBuilder action(const char* id, const char* icon = "") const { return {m_registry, m_id, id, icon}; }
    ActionBuilder action(const QString& id, const char* icon = "") const { return action(id.toLatin1().constData(), icon); }

private:
    ui::ActionRegistry& m_registry;
    QString m_id;
};

raft::NodeId nodeOf(const QVariant& target); // what an action on a node is done to

// "A recording is read-only. …" where there is no cluster to act on.
Forbidden needsCluster(const ui::Session& session);
// The same, or why this cluster or exercise does not take the command.
Forbidden needsSupport(const ui::Session& session, raft::cluster::Command given);

} // namespace app
