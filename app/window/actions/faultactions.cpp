// SPDX-License-Identifier: MIT
#include "app/window/actions/actions.h"

#include "app/window/actions/actionbuilder.h"
#include "app/window/tr.h"
#include "ui/faults/failures.h"
#include "ui/faults/hints.h"
#include "ui/faults/presets.h"
#include "ui/packets/packetsmodel.h"
#include "ui/session/session.h"

#include <algorithm>
#include <utility>

namespace app {

namespace command = raft::cluster::command;

void declareFaultActions(ui::ActionRegistry& registry, ui::Session& session, const WindowDeeds& deeds)
{
    const ActionMenu menu(registry, "faults", QT_TRANSLATE_NOOP("app::actions", "&Faults"));
    menu.action("faults.partition", "arrows-split")
        .words(QT_TRANSLATE_NOOP("app::actions", "Partition…"), QT_TRANSLATE_NOOP("app::actions", "Splits the nodes into groups that cannot reach each other."))
        .keys({QKeySequence(Qt::Key_P)})
        .harmful()
        .unless(needsCluster(session))
        .does(deeds.partition);
    bool first = true;
    for (const ui::faults::Preset preset : ui::faults::allPresets()) {
        menu.action(QStringLiteral("faults.preset.") + ui::faults::presetId(preset), "cut")
            .title([preset] { return ui::faults::presetTitle(preset); })
            .description([preset] { return ui::faults::presetDescription(preset); })
            .harmful()
            .separated(std::exchange(first, false))
            .unless([preset, &session, recording = needsCluster(session)]() -> std::optional<QString> {
                if (auto no = recording())
                    return no;
                return ui::faults::obstacleTo(preset, session.state());
            })
            .does([preset, &session] {
                if (const auto fault = ui::faults::faultOf(preset, session.state()))
                    session.submit(command::Inflict{*fault});
            });
    }
    menu.action("faults.healAll", "bandage")
        .words(QT_TRANSLATE_NOOP("app::actions", "Heal all"), QT_TRANSLATE_NOOP("app::actions", "Ends all faults, and restarts or resumes every member of the cluster."))
        .keys({QKeySequence(Qt::Key_H)})
        .separated()
        .unless([&session, recording = needsCluster(session)]() -> std::optional<QString> {
            if (auto no = recording())
                return no;
            const raft::trace::ClusterState& state = session.state();
            const bool isAnyHeld = std::any_of(state.inFlight.begin(), state.inFlight.end(), [](const auto& each) { return ui::isHeld(each.second); });
            const bool isNothingWrong = !isAnyHeld && state.repeating.empty() && ui::wrongNow(state).empty() && ui::faults::failuresIn(state).empty();
            return isNothingWrong ? std::optional(Tr::tr("There are no active faults.")) : std::nullopt;
        })
        .does([&session] { session.submit(command::HealAll{}); });
}

} // namespace app
