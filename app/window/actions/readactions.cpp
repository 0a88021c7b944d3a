// SPDX-License-Identifier: MIT
// Reading a key in each of the four modes.
#include "app/window/actions/actions.h"
#include "app/window/actions/palette.h"
#include "app/window/actions/verbactions.h"
#include "app/window/common/tr.h"
#include "ui/session/session.h"

namespace app {

namespace {

struct ReadAction {
    raft::ReadMode mode;
    const char* id;
    const char* word; // before "read" in the palette
    const char* title;
    const char* description;
};

constexpr ReadAction readActions[] = {
    {raft::ReadMode::Log, "read.log", "log", QT_TRANSLATE_NOOP("app::actions", "Read through the log"),
     QT_TRANSLATE_NOOP("app::actions", "Reads the last key written. The read is committed like an entry.")},
    {raft::ReadMode::ReadIndex, "read.readIndex", "readindex",
     QT_TRANSLATE_NOOP("app::actions", "ReadIndex read"),
     QT_TRANSLATE_NOOP("app::actions",
                       "Reads the last key written, after a majority has confirmed the leader.")},
    {raft::ReadMode::Lease, "read.lease", "lease", QT_TRANSLATE_NOOP("app::actions", "Lease read"),
     QT_TRANSLATE_NOOP("app::actions", "Reads the last key written. A leader with a lease replies at once.")},
    {raft::ReadMode::Local, "read.local", "local", QT_TRANSLATE_NOOP("app::actions", "Local read"),
     QT_TRANSLATE_NOOP("app::actions",
                       "Reads the last key written from one node, so the value may be stale.")},
};

// The key of the newest write in any log, or else the key that the toolbar proposes.
std::string lastKeyWritten(const raft::trace::ClusterState& state)
{
    std::string key = "x";
    std::pair<raft::Term, raft::Index> newest;
    for (const raft::trace::NodeState& node : state.nodes) {
        for (raft::Index index = node.log.lastIndex(); node.log.contains(index); index = index.previous()) {
            const raft::Entry& entry = *node.log.at(index);
            const QStringList words = QString::fromStdString(entry.data).split(u' ', Qt::SkipEmptyParts);
            if (entry.type != raft::EntryType::Command || words.size() < 2
                || (words[0] != u"set" && words[0] != u"cas" && words[0] != u"del"))
                continue;
            if (const std::pair place(entry.term, index); place > newest) {
                newest = place;
                key = words[1].toStdString();
            }
            break;
        }
    }
    return key;
}

raft::cluster::command::ReadState readOf(const std::string& key, raft::ReadMode mode,
                                         const raft::NodeId& node)
{
    return {.node = node, .query = "get " + key, .mode = mode};
}

} // namespace

// A read goes to the selected node, or to any node if none is selected.
void declareReadActions(ui::ActionRegistry& registry, ui::Session& session)
{
    const ActionMenu menu(registry, "cluster/read", QT_TRANSLATE_NOOP("app::actions", "Read"));
    for (const ReadAction& read : readActions) {
        menu.action(read.id, "eye")
            .words(read.title, read.description)
            .unless(needsSupport(session, readOf("x", read.mode, {})))
            .unlessFor([&session](const QVariant& target) {
                return obstacleAtNode(session, target,
                                      target.isValid() ? Verb::Needs::Up : Verb::Needs::Nothing);
            })
            .doesTo([&session, mode = read.mode](const QVariant& target) {
                session.submit(readOf(lastKeyWritten(session.state()), mode, nodeOf(target)));
            });
    }
}

// The palette also takes nodes or a key: "local read s2", "lease read y".
void addReadCommands(ui::PaletteCatalog& catalog, ui::Session& session)
{
    for (const ReadAction& read : readActions) {
        const auto offer = submitting(
            session, [&session, mode = read.mode](const ui::PaletteArguments& given, const Amounts&) {
                const std::string key =
                    given.text.isEmpty() ? lastKeyWritten(session.state()) : given.text.toStdString();
                std::vector<raft::NodeId> nodes = nodesNamed(given.nodes());
                if (nodes.empty())
                    nodes.push_back(session.selectedNode().value_or(raft::NodeId()));
                Commands commands;
                for (const raft::NodeId& node : nodes)
                    commands.emplace_back(readOf(key, mode, node));
                return commands;
            });
        ui::PaletteCommand& entry = *catalog.find(QString::fromLatin1(read.id));
        entry.offer = offer;
        ui::PaletteCommand withKey = entry;
        entry.nodes = ui::PaletteCommand::Nodes::Optional;
        withKey.id += QStringLiteral(".key");
        withKey.description = Tr::tr("Reads this key. The reply appears in the Clients panel.");
        withKey.textPattern = QRegularExpression(
            QStringLiteral(R"(^(?i:%1 (?:get|read)) (\S+)$)").arg(QLatin1String(read.word)));
        withKey.bias = -100; // In "local read s2", the last word is a node.
        catalog.commands.push_back(std::move(withKey));
    }
}

} // namespace app
