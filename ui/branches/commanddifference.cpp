// SPDX-License-Identifier: MIT
#include "ui/branches/commanddifference.h"

#include "raftcore/analysis/narration/commandtext.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/cluster/commands/commandcodec.h"

#include <QCoreApplication>
#include <QStringList>

#include <array>
#include <map>

namespace ui::branches {

using namespace raft::trace;

namespace {

struct CommandsTr {
    Q_DECLARE_TR_FUNCTIONS(ui::branches)
};

using Instants = std::map<raft::Time, std::array<QStringList, 2>>;

// Rules and timers are what a what-if changes on purpose.
bool changesSettings(const raft::cluster::Command& given)
{
    return raft::holdsAny<raft::cluster::command::SetRule, raft::cluster::command::Tune>(given);
}

// For a command that injects a fault, describe the fault: it names the node that was hit.
void collect(const IndexedRun& run, std::size_t side, raft::Time until, Instants& instants)
{
    const raft::index::EventSet events(
        run.index.events(), [](const auto& each) { return each.template is<CommandGiven, FaultBegan>(); });
    std::optional<raft::Time> commanded;
    Event event;
    int left = 2'000;
    for (std::uint64_t n = events.after(0);
         n != 0 && left-- > 0 && run.trace.read(n, event) && event.t <= until; n = events.after(n)) {
        QString words;
        if (const auto* given = std::get_if<CommandGiven>(&event.body)) {
            const auto command = raft::cluster::commandFromTrace(given->command);
            commanded = event.t;
            if (command && !raft::cluster::faultBegunBy(*command) && !changesSettings(*command))
                words = deedOf(given->command, &run.trace, n);
        } else if (const auto& began = std::get<FaultBegan>(event.body);
                   began.repeat || commanded == event.t) {
            words = Narrator::deed(began.fault);
        }
        if (!words.isEmpty())
            instants[event.t].at(side) << words;
    }
}

} // namespace

std::vector<CommandDifference> differingCommands(const IndexedRun& left, const IndexedRun& right,
                                                 raft::Time until)
{
    Instants instants;
    collect(left, 0, until, instants);
    collect(right, 1, until, instants);
    std::vector<CommandDifference> found;
    for (auto& [at, sides] : instants) {
        auto& [here, there] = sides;
        here.removeIf([&other = there](const QString& words) { return other.removeOne(words); });
        if (here.isEmpty() && there.isEmpty())
            continue;
        const QString when = text::clock(at);
        const QString separator = QStringLiteral("; ");
        found.push_back(
            {at,
             there.isEmpty()
                 ? CommandsTr::tr("At %1, only on the left: you %2.").arg(when, here.join(separator))
                 : here.isEmpty()
                 ? CommandsTr::tr("At %1, only on the right: you %2.").arg(when, there.join(separator))
                 : CommandsTr::tr("At %1, on the left you %2, and on the right you %3.")
                       .arg(when, here.join(separator), there.join(separator))});
    }
    return found;
}

} // namespace ui::branches
