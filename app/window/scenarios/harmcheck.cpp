// SPDX-License-Identifier: MIT
#include "app/window/scenarios/harmcheck.h"

#include "app/window/common/actionbuilder.h"
#include "raftcore/analysis/narration/rules.h"
#include "ui/dialogs/changelinedialog.h"
#include "ui/dialogs/harmdialog.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QMainWindow>

namespace app {

HarmCheck::HarmCheck(const WindowContext& context, QObject* parent) : QObject(parent), m_context(context)
{
    ActionBuilder(context.actions, QStringLiteral("cluster"), "cluster.changeLine", "adjustments")
        .words(QT_TRANSLATE_NOOP("app::actions", "Change a line…"),
               QT_TRANSLATE_NOOP(
                   "app::actions",
                   "Replaces a line of Raft with another, such as how many votes win an election."))
        .unless([&session = context.session]() -> std::optional<QString> {
            if (!session.hasCluster())
                return tr("No cluster is running.");
            const QString reason = session.unsupported(raft::cluster::command::SetRule{});
            return reason.isEmpty() ? std::nullopt : std::optional(reason);
        })
        .does([this] { chooseLines(); });
    ActionBuilder(context.actions, QStringLiteral("cluster"), "cluster.findHarm", "bug")
        .words(QT_TRANSLATE_NOOP("app::actions", "Can this go wrong?"),
               QT_TRANSLATE_NOOP("app::actions",
                                 "Searches for the shortest run in which the rules that are off, or the "
                                 "changed lines, do harm."))
        .unless([&session = context.session]() -> std::optional<QString> {
            if (!session.isOpen())
                return tr("There is no run yet.");
            return session.header().knows(raft::trace::Known::Rules)
                ? std::nullopt
                : std::optional(tr("Another program's rules are unknown."));
        })
        .does([this] { open(); });
    connect(&context.session, &ui::Session::refreshed, this, [this] {
        if (m_dialog != nullptr && m_dialog->isVisible())
            followRules(false);
    });
}

void HarmCheck::chooseLines()
{
    auto* dialog = new ui::ChangeLineDialog(m_context.session, m_context.themes.theme(), &m_context.window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this, &HarmCheck::open);
    dialog->open();
}

void HarmCheck::open()
{
    if (m_dialog == nullptr) {
        m_dialog = new ui::HarmDialog(raft::harm::maxNodes, m_context.themes, &m_context.window);
        connect(m_dialog, &ui::HarmDialog::nodesChosen, this, &HarmCheck::search);
        connect(m_dialog, &QDialog::finished, this, [this] { m_search.cancel(); });
        connect(&m_context.session, &ui::Session::opened, m_dialog, &QDialog::reject);
        connect(m_dialog, &ui::HarmDialog::playWanted, this, [this] {
            m_dialog->accept();
            if (const auto& run = m_verdict.runToShow())
                Q_EMIT runWanted(*run);
            else if (m_verdict.lesson)
                Q_EMIT lessonWanted(*m_verdict.lesson);
        });
    }
    followRules(true);
    m_dialog->show();
    m_dialog->raise();
}

void HarmCheck::followRules(bool searchesAnyway)
{
    const raft::trace::ClusterState& state = m_context.session.state();
    const raft::RuleBook rules = ui::rules::ofAnyNode(state);
    if (std::exchange(m_rules, rules) == rules && !searchesAnyway)
        return;
    m_dialog->setNodes(raft::harm::nodesToSearch(rules, state.voterCount()));
    search();
}

void HarmCheck::search()
{
    m_dialog->showSearch(raft::harm::deviationsFromSet(m_rules));
    m_search.start([this, rules = m_rules,
                    nodes = m_dialog->nodes()](const raft::Job::Context& job) -> raft::Job::Callback {
        auto finder = raft::harm::HarmFinder::create(raft::harm::deviationsFromSet(rules), nodes);
        if (!finder)
            return [this, problem = raft::Text(finder.error().message).capitalized()] {
                m_dialog->showAnswer({tr("Not searched"), "badge", problem});
            };
        while (finder->advance()) {
            if (job.isCanceled())
                return {};
            job.post([this, share = finder->progress()] { m_dialog->showProgress(share); });
        }
        return [this, verdict = raft::harm::verdictOn(finder->takeFindings())] { showVerdict(verdict); };
    });
}

void HarmCheck::showVerdict(raft::harm::Verdict verdict)
{
    m_verdict = std::move(verdict);
    constexpr std::array kinds{"alarmbadge", "faultbadge", "badge"}; // in the order of Verdict::Kind
    ui::HarmDialog::Answer answer{
        m_verdict.title, m_verdict.isUndecided ? "faultbadge" : kinds.at(m_verdict.kind), m_verdict.summary};
    std::ranges::copy(m_verdict.moves, std::back_inserter(answer.moves));
    std::ranges::copy(m_verdict.notes, std::back_inserter(answer.notes));
    answer.action = m_verdict.action();
    m_dialog->showAnswer(answer);
}

} // namespace app
