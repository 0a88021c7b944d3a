// SPDX-License-Identifier: MIT
#include "app/window/scenarios/exercisecommands.h"

#include "app/window/common/verbplaces.h"
#include "app/window/layout/panels.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/scenario/moves.h"
#include "ui/actions/actionregistry.h"
#include "ui/actions/obstacles.h"
#include "ui/session/session.h"
#include "ui/theme/kind.h"
#include "ui/theme/plaintext.h"

#include <QMenu>
#include <QPushButton>

#include <algorithm>
#include <set>

namespace app {

namespace {

constexpr int commandSpacing = 6;

// The panel that has the controls for a verb that is too complex for a menu.
QString panelWith(const raft::cluster::Verb& verb)
{
    using Group = raft::cluster::Verb::Group;
    if (verb.group == Group::Clients)
        return QStringLiteral("clients");
    if (verb.name == "rule")
        return QStringLiteral("rules");
    if (verb.name == "tune")
        return QStringLiteral("tuning");
    if (verb.name == "packet" || verb.name == "replay-packet")
        return QStringLiteral("packets");
    return verb.group == Group::Administration ? QStringLiteral("members") : QStringLiteral("faults");
}

} // namespace

ExerciseCommands::ExerciseCommands(const WindowContext& context)
    : QWidget(&context.window)
    , m_context(context)
{
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    hide();
    connect(&context.actions, &ui::ActionRegistry::changed, this, &ExerciseCommands::refresh);
    connect(&context.session, &ui::Session::policyChanged, this, &ExerciseCommands::refresh);
}

void ExerciseCommands::setAllowed(const std::vector<std::string>& words)
{
    m_offers.clear();
    qDeleteAll(findChildren<QPushButton*>(Qt::FindDirectChildrenOnly));
    std::set<std::string> kinds;
    for (const std::string& word : words) {
        const std::string kind = raft::scenario::moveKindNamed(word);
        const raft::cluster::Verb* verb = raft::cluster::findVerb(kind == "heal" ? "heal-all" : kind);
        if (!kinds.insert(kind).second || verb == nullptr || kind == "append" || kind == "move")
            continue;
        Offer offer = offerOf(*verb);
        offer.button = addButton(offer);
        if (verb->isFault())
            ui::setKind(offer.button, "danger");
        m_offers.push_back(std::move(offer));
    }
    m_allowsAppend = kinds.contains("append");
    m_more = addButton({.title = tr("More"), .fill = [this](QMenu& menu) { fillWithRest(menu); }});
    updateGeometry();
    refresh();
    place();
}

ExerciseCommands::Offer ExerciseCommands::offerOf(const raft::cluster::Verb& verb)
{
    Offer offer{verb.title(), [this, &verb] { return ui::missingSupport(m_context.session, verb.blank()); }};
    const VerbPlace place = placeOf(verb);
    const QString action = QString::fromStdString(place.id);
    const ui::ActionSpec* spec =
        place.menu == VerbPlace::Menu::LinkPalette ? nullptr : m_context.actions.spec(action);
    if (verb.name == "cut" || verb.name == "hold") {
        offer.fill = [this, holds = verb.name == "hold"](QMenu& menu) { fillWithLinks(menu, holds); };
    } else if (verb.name == "read") {
        offer.fill = [this](QMenu& menu) { fillWithReads(menu); };
    } else if (spec == nullptr) {
        offer.title += u'…';
        offer.run = [this, &verb] { m_context.panels.show(panelWith(verb)); };
    } else if (spec->needsTarget) {
        offer.fill = [this, action](QMenu& menu) { fillWithTargets(menu, action); };
    } else {
        offer.title = m_context.actions.title(action);
        offer.obstacle = [this, action] { return m_context.actions.reason(action); };
        offer.run = [this, action] { m_context.actions.trigger(action); };
    }
    return offer;
}

void ExerciseCommands::fillWithTargets(QMenu& menu, const QString& action)
{
    for (const ui::ActionTarget& target : m_context.actions.targets()) {
        const auto obstacle = m_context.actions.reason(action, target.value);
        QAction* item =
            menu.addAction(ui::withoutMnemonic(m_context.actions.title(action, target)), this,
                           [this, action, target] { m_context.actions.trigger(action, target.value); });
        item->setEnabled(!obstacle);
        item->setToolTip(obstacle.value_or(QString()));
    }
    menu.setToolTipsVisible(true);
}

void ExerciseCommands::fillWithLinks(QMenu& menu, bool holds)
{
    namespace command = raft::cluster::command;
    const raft::trace::ClusterState& state = m_context.session.state();
    for (const raft::trace::NodeState& sender : state.nodes) {
        const QString name = ui::text::of(sender.id);
        QMenu* links = menu.addMenu(tr("From %1", "a node").arg(name));
        for (const raft::trace::NodeState& receiver : state.nodes) {
            if (receiver.id == sender.id)
                continue;
            const bool isOn =
                holds ? state.isHeld(sender.id, receiver.id) : state.isCut(sender.id, receiver.id);
            const raft::cluster::Command toggle = holds
                ? raft::cluster::Command(command::HoldLink{sender.id, receiver.id, !isOn})
                : command::CutLink{sender.id, receiver.id, !isOn};
            QAction* item = links->addAction(QStringLiteral("%1 → %2").arg(name, ui::text::of(receiver.id)),
                                             this, [this, toggle] { m_context.session.submit(toggle); });
            item->setCheckable(true);
            item->setChecked(isOn);
            item->setEnabled(!ui::missingSupport(m_context.session, toggle));
        }
    }
}

// It reads the first key that a node has. The Clients panel sends any other read.
void ExerciseCommands::fillWithReads(QMenu& menu)
{
    const std::vector<raft::trace::NodeState>& nodes = m_context.session.state().nodes;
    const auto holder =
        std::ranges::find_if(nodes, [](const auto& node) { return !node.keyValues->empty(); });
    const std::string query = "get " + (holder != nodes.end() ? holder->keyValues->begin()->first : "x");
    for (const raft::trace::NodeState& node : nodes) {
        const QString title =
            tr("Send “%1” to %2", "a read, a node").arg(ui::text::plain(query, 30), ui::text::of(node.id));
        menu.addAction(ui::withoutMnemonic(title), this,
                       [this, query, id = node.id] {
                           m_context.session.submit(
                               raft::cluster::command::ReadState{.node = id, .query = query});
                       })
            ->setEnabled(node.up);
    }
}

void ExerciseCommands::fillWithRest(QMenu& menu)
{
    for (const Offer& offer : m_offers) {
        if (!offer.button->isHidden())
            continue;
        if (offer.fill)
            offer.fill(*menu.addMenu(offer.title));
        else
            menu.addAction(offer.title, this, offer.run);
        menu.actions().back()->setEnabled(offer.button->isEnabled());
    }
}

QPushButton* ExerciseCommands::addButton(const Offer& offer)
{
    auto* button = new QPushButton(offer.fill ? offer.title + QStringLiteral(" ▾") : offer.title, this);
    button->setAccessibleName(offer.title);
    button->setFocusPolicy(Qt::TabFocus); // After a click, Space still plays and pauses.
    connect(button, &QPushButton::clicked, this, [this, button, offer] {
        if (offer.run)
            return offer.run();
        auto* menu = new QMenu(this);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        offer.fill(*menu);
        menu->popup(button->mapToGlobal(QPoint(0, button->height())));
    });
    return button;
}

void ExerciseCommands::refresh()
{
    for (const Offer& offer : m_offers) {
        const auto obstacle = offer.obstacle();
        offer.button->setEnabled(!obstacle);
        offer.button->setToolTip(obstacle.value_or(QString()));
    }
}

QSize ExerciseCommands::sizeHint() const
{
    int width = 0;
    for (const Offer& offer : m_offers)
        width += offer.button->sizeHint().width() + commandSpacing;
    return {std::max(0, width - commandSpacing), m_more ? m_more->sizeHint().height() : 0};
}

void ExerciseCommands::resizeEvent(QResizeEvent*)
{
    place();
}

void ExerciseCommands::place()
{
    if (m_more == nullptr)
        return;
    const bool overflows = sizeHint().width() > width();
    const int room = width() - (overflows ? m_more->sizeHint().width() + commandSpacing : 0);
    int x = 0;
    const auto put = [&](QPushButton* button, bool isShown) {
        button->setGeometry(x, 0, button->sizeHint().width(), height());
        button->setVisible(isShown);
        x += isShown ? button->width() + commandSpacing : 0;
    };
    for (const Offer& offer : m_offers)
        put(offer.button, x + offer.button->sizeHint().width() <= room);
    put(m_more, overflows);
}

} // namespace app
