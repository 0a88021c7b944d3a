// SPDX-License-Identifier: MIT
// Puts the palette's catalog together, and adds the commands that need the window: lessons, panels and appearance.
#include "app/window/actions/actions.h"
#include "app/window/actions/palette.h"
#include "app/window/actions/verbactions.h"
#include "app/window/common/actionbuilder.h"
#include "app/window/common/languages.h"
#include "app/window/common/tr.h"
#include "app/window/common/windowcontext.h"
#include "app/window/layout/panels.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "app/window/scenarios/scenariocatalog.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/cluster/packets/selectors.h"
#include "raftcore/scenario/library.h"
#include "ui/actions/actionregistry.h"
#include "ui/actions/commandpalette.h"
#include "ui/actions/palettemodel.h"
#include "ui/faults/faultform.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QDockWidget>
#include <QLocale>
#include <QScrollArea>
#include <QSettings>

namespace app {

using ui::PaletteArguments;
using ui::PaletteCatalog;
using ui::PaletteCommand;

namespace {

std::function<ui::PaletteOffer(const PaletteArguments&)> running(const std::function<void()>& run)
{
    return [run](const PaletteArguments&) { return ui::PaletteOffer{{}, run}; };
}

// Selectors are resolved here, so that the palette can show which nodes it is about to act on.
std::optional<QStringList> nodesSelectedBy(const QString& word, const ui::Session& session)
{
    for (const auto& [node, name] : ui::text::names()) {
        if (word.compare(QString::fromStdString(name), Qt::CaseInsensitive) == 0
            && session.state().node(node) != nullptr && !raft::cluster::isSelector(nodeOf(word)))
            return QStringList{ui::text::id(node)};
    }
    const raft::NodeId name = nodeOf(word);
    const bool isOrdinaryWord = word == u"up" || word == u"others";
    if (isOrdinaryWord
        || (!raft::cluster::isSelector(name) && session.state().dataCenters.named(name) == nullptr))
        return std::nullopt;
    QStringList names;
    for (const raft::NodeId& node : nodesMeantBy(name, session))
        names << ui::text::id(node);
    return names;
}

std::vector<PaletteCommand> lessonCommands(LessonController& controller)
{
    PaletteCatalog lessons;
    const PaletteSection section{lessons, Tr::tr("Lessons"), "book"};
    const QString lesson = QStringLiteral("lesson ");
    for (const raft::scenario::Shipped& shipped : raft::scenario::shipped()) {
        const auto scenario = raft::scenario::find(shipped.name);
        if (!scenario)
            continue;
        const QString name = QString::fromStdString(shipped.name);
        const ui::scenarios::Offer offer = offerOf(*scenario, name);
        const QString number = QString::number(offer.number), topic = name.section(QLatin1Char('-'), 1);
        PaletteCommand& entry = section.add(
            QStringLiteral("lesson.") + name,
            Tr::tr("Lesson %1: %2", "its number, its title").arg(offer.place, offer.title), offer.about);
        entry.phrases = {offer.title,
                         QString::fromStdString(scenario->title),
                         topic,
                         lesson + topic,
                         lesson + number,
                         QStringLiteral("play|start|run ") + lesson + number,
                         lesson + offer.place};
        for (const raft::RuleInfo& info : raft::allRules()) {
            if (info.lesson == offer.number)
                entry.phrases << lesson + ui::rules::title(info.rule);
        }
        entry.bias = -12; // an action comes before the lesson about it
        entry.offer = running([&controller, name] { controller.openScenario(name, {}); });
    }
    return lessons.commands;
}

void addAppearance(const PaletteSection& section, ui::ThemeManager& themes, Languages& languages)
{
    const auto addTheme = [&](const char* id, const char* title, ui::ThemePreference preference) {
        PaletteCommand& entry = section.add(id, title, nullptr);
        entry.checked = themes.preference() == preference;
        entry.offer = running([&themes, preference] {
            themes.setPreference(preference);
            QSettings settings;
            ui::ThemeManager saved; // without the choices that the command line made for this run only
            saved.load(settings);
            saved.setPreference(preference);
            saved.save(settings);
        });
    };
    addTheme("theme.dark", QT_TRANSLATE_NOOP("app::actions", "Dark theme"), ui::ThemePreference::Dark);
    addTheme("theme.light", QT_TRANSLATE_NOOP("app::actions", "Light theme"), ui::ThemePreference::Light);
    addTheme("theme.contrast", QT_TRANSLATE_NOOP("app::actions", "High-contrast theme"),
             ui::ThemePreference::HighContrast);
    for (const auto& language : Languages::available()) {
        const QString code = language.first;
        if (code.isEmpty())
            continue;
        PaletteCommand& entry =
            section.add(QStringLiteral("language.") + code, Tr::tr("Language: %1").arg(language.second), {});
        entry.phrases << QLocale::languageToString(QLocale(code).language());
        entry.offer = running([&languages, code] { languages.choose(code); });
    }
}

// A key may toggle, but a typed "pause" must never start the run, and "logs" must never hide the logs.
void replaceToggles(PaletteCatalog& catalog, ui::Session& session, const ui::ActionRegistry& registry)
{
    const auto add = [&](const char* id, const char* icon, const char* title, bool runs) {
        PaletteCommand& entry =
            PaletteSection{catalog, registry.categoryTitle(QStringLiteral("run")), icon}.add(id, title,
                                                                                             nullptr);
        entry.shortcut = registry.shortcutText(QStringLiteral("run.togglePlay"));
        entry.offer = running([&session, runs] {
            if (session.isRunning() != runs)
                session.togglePlay();
        });
    };
    add("run.play", "player-play", QT_TRANSLATE_NOOP("app::actions", "Play"), true);
    add("run.pause", "player-pause", QT_TRANSLATE_NOOP("app::actions", "Pause"), false);
    const QString filters = registry.categoryTitle(QStringLiteral("view/messages"));
    for (PaletteCommand& entry : catalog.commands) {
        if (entry.category == filters) // "clients" means the panel, not the filter of the same name
            entry.bias = -3;
        if (entry.id.startsWith(u"view.stage.")) {
            // Logs and Votes are at home in their panels, but Messages and Charts have none.
            entry.bias = entry.id == u"view.stage.messages" || entry.id == u"view.stage.charts" ? 1 : -1;
            entry.offer = [choose = entry.offer, title = entry.title](const PaletteArguments& given) {
                ui::PaletteOffer offer = choose(given);
                offer.title = Tr::tr("Put on the stage: %1").arg(title);
                return offer;
            };
        }
        if (!entry.id.startsWith(u"view.dock."))
            continue;
        entry.phrases << entry.id.section(QLatin1Char('.'), -1);
        entry.offer = [toggle = entry.offer, title = entry.title](PaletteArguments given) {
            given.on = given.on.value_or(true);
            ui::PaletteOffer offer = toggle(given);
            offer.title = (*given.on ? Tr::tr("Show panel: %1") : Tr::tr("Hide panel: %1")).arg(title);
            return offer;
        };
    }
}

// "kill s1 s2" triggers a node's action twice, but the user has acted once.
void joinActionsOnNodes(PaletteCatalog& catalog, ui::Session& session)
{
    for (PaletteCommand& entry : catalog.commands) {
        entry.offer = [&session, each = entry.offer](const PaletteArguments& given) {
            ui::PaletteOffer offer = each(given);
            if (given.nodes().size() > 1)
                offer.run = [&session, run = offer.run] { session.asOneAction(run); };
            return offer;
        };
    }
}

} // namespace

void makePalette(const WindowContext& context, Languages& languages, LessonController& controller)
{
    const auto editPacketRule = [&context] {
        const auto* dock = context.panels.dock(QStringLiteral("faults"));
        auto* form = dock->findChild<ui::FaultForm*>();
        context.panels.show(dock->objectName());
        form->choose(QStringLiteral("rule"));
        Panels::focusFirstIn(*form);
        if (auto* area = dock->findChild<QScrollArea*>())
            QTimer::singleShot(0, form, [area, form] { area->ensureWidgetVisible(form); });
    };
    using LessonsByLanguage =
        QHash<QString, std::vector<PaletteCommand>>; // reading all their files takes a moment
    auto* palette = new ui::CommandPalette(context.actions, &context.window);
    palette->model()->setExtension([&, editPacketRule,
                                    lessons = LessonsByLanguage()](PaletteCatalog& catalog) mutable {
        catalog.select = [&context](const QString& word) { return nodesSelectedBy(word, context.session); };
        for (const raft::NodeId& name : context.session.state().dataCenters.names())
            catalog.groups << ui::text::of(name);
        joinActionsOnNodes(catalog, context.session);
        replaceToggles(catalog, context.session, context.actions);
        addFaultCommands(catalog, context.session);
        joinMemberChanges(catalog, context.session);
        PaletteSection{catalog, Tr::tr("Faults panel"), "filter"}
            .add("network.rule", QT_TRANSLATE_NOOP("app::actions", "Add packet rule…"),
                 QT_TRANSLATE_NOOP(
                     "app::actions",
                     "Drops, delays or duplicates only certain messages, such as the next AppendEntries."))
            .offer = running(editPacketRule);
        addSettingCommands(catalog, context.session);
        addReadCommands(catalog, context.session);
        addAppearance({catalog, Tr::tr("Preferences"), "palette"}, context.themes, languages);
        std::vector<PaletteCommand>& known = lessons[languages.preference()];
        if (known.empty())
            known = lessonCommands(controller);
        catalog.commands.append_range(known);
        addVocabulary(catalog);
    });
}

} // namespace app
