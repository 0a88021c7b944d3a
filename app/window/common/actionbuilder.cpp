// SPDX-License-Identifier: MIT
#include "app/window/common/actionbuilder.h"

#include "app/window/common/tr.h"
#include "ui/actions/actionregistry.h"
#include "ui/actions/obstacles.h"

namespace app {

ActionBuilder::ActionBuilder(ui::ActionRegistry& registry, const QString& category, const char* id, const char* icon)
    : m_registry(registry)
{
    m_spec.id = QString::fromLatin1(id);
    m_spec.category = category;
    m_spec.icon = QString::fromLatin1(icon);
}

ActionBuilder& ActionBuilder::words(const char* title, const char* description)
{
    m_spec.title = [title] { return Tr::tr(title); };
    m_spec.englishTitle = QString::fromUtf8(title);
    if (description)
        m_spec.description = [description] { return Tr::tr(description); };
    return *this;
}

ActionBuilder& ActionBuilder::title(std::function<QString()> title)
{
    m_spec.title = std::move(title);
    return *this;
}

ActionBuilder& ActionBuilder::menuTitle(std::function<QString()> title)
{
    m_spec.menuTitle = std::move(title);
    return *this;
}

ActionBuilder& ActionBuilder::englishTitle(const char* title)
{
    m_spec.englishTitle = QString::fromUtf8(title);
    return *this;
}

ActionBuilder& ActionBuilder::description(std::function<QString()> description)
{
    m_spec.description = std::move(description);
    return *this;
}

ActionBuilder& ActionBuilder::titleFor(const char* title)
{
    return titleFor([title](const QString& label) { return Tr::tr(title).arg(label); });
}

ActionBuilder& ActionBuilder::titleFor(std::function<QString(const QString& label)> title)
{
    m_spec.titleFor = std::move(title);
    m_spec.needsTarget = true;
    return *this;
}

ActionBuilder& ActionBuilder::keys(QList<QKeySequence> keys)
{
    m_spec.shortcuts = std::move(keys);
    return *this;
}

ActionBuilder& ActionBuilder::iconNow(std::function<QString()> icon)
{
    m_spec.iconNow = std::move(icon);
    return *this;
}

ActionBuilder& ActionBuilder::unless(Forbidden forbidden)
{
    return unlessFor([forbidden = std::move(forbidden)](const QVariant&) { return forbidden(); });
}

ActionBuilder& ActionBuilder::unlessFor(std::function<std::optional<QString>(const QVariant& target)> forbidden)
{
    m_spec.forbidden = [first = m_spec.forbidden, second = std::move(forbidden)](const QVariant& target) {
        const std::optional<QString> reason = first ? first(target) : std::nullopt;
        return reason ? reason : second(target);
    };
    return *this;
}

ActionBuilder& ActionBuilder::checkedIf(std::function<bool()> checked)
{
    m_spec.checked = std::move(checked);
    return *this;
}

ActionBuilder& ActionBuilder::harmful()
{
    m_spec.harmful = true;
    return *this;
}

ActionBuilder& ActionBuilder::hiddenInPalette()
{
    m_spec.inPalette = false;
    return *this;
}

void ActionBuilder::does(std::function<void()> run)
{
    doesTo([run = std::move(run)](const QVariant&) { run(); });
}

void ActionBuilder::doesTo(std::function<void(const QVariant& target)> run)
{
    m_spec.run = std::move(run);
    m_registry.add(std::move(m_spec));
}

ActionMenu::ActionMenu(ui::ActionRegistry& registry, const char* id, const char* title)
    : m_registry(registry), m_id(QString::fromLatin1(id))
{
    registry.addCategory(m_id, [title] { return Tr::tr(title); });
}

raft::NodeId nodeOf(const QVariant& target)
{
    return raft::NodeId::parse(target.toString().toStdString()).value_or(raft::NodeId());
}

Forbidden needsCluster(const ui::Session& session)
{
    return [&session] { return ui::missingCluster(session); };
}

Forbidden needsSupport(const ui::Session& session, raft::cluster::Command given)
{
    return [&session, asked = std::move(given)] { return ui::missingSupport(session, asked); };
}

} // namespace app
