// SPDX-License-Identifier: MIT
#include "app/addons/gradebook/typedids.h"

#include "app/addons/gradebook/names.h"

namespace raft::gradebook {

namespace {

enum class IdKind : std::uint8_t { Number, Login, Email }; // Uploads prefer the earlier ones.

IdKind kindOf(const QString& key)
{
    if (key.contains(u'@'))
        return IdKind::Email;
    return std::ranges::all_of(key, [](QChar each) { return each.isDigit(); }) ? IdKind::Number
                                                                               : IdKind::Login;
}

struct TypedId {
    const Sender* sender = nullptr;
    QString id, key;
    bool isShared = false; // Another sender of the download typed it too, so the file may be a copy.
};
using TypedIds = std::vector<TypedId>;

TypedIds typedIdsIn(const std::vector<GradedFile>& files)
{
    TypedIds all;
    std::map<std::pair<QString, QString>, std::set<QString>> typists; // by download and ID
    for (const GradedFile& file : files) {
        const QString key = idKey(typedIn(file));
        for (const Sender& sender : file.senders) {
            all.push_back({&sender, typedIn(file), key});
            typists[{sender.download, key}].insert(sender.number);
        }
    }
    for (TypedId& each : all)
        each.isShared = typists[{each.sender->download, each.key}].size() > 1;
    return all;
}

// Two senders in one download are two students, and so are senders with different numbers or email addresses.
bool hasNamesakes(const TypedIds& typed)
{
    std::map<QString, QString> numbers; // by download
    std::map<IdKind, QString> keys;
    return std::ranges::any_of(typed, [&](const TypedId& each) {
        const Sender& sender = *each.sender;
        return numbers.try_emplace(sender.download, sender.number).first->second != sender.number
            || (!each.key.isEmpty()
                && keys.try_emplace(kindOf(each.key), each.key).first->second != each.key);
    });
}

// Moodle gives a student another number in each assignment, so only her name joins her downloads.
std::map<QString, TypedIds> groupByStudent(const TypedIds& all)
{
    std::map<QString, TypedIds> byName;
    for (const TypedId& each : all) {
        const bool isFromMoodle = each.sender->platform == Platform::Moodle;
        byName[isFromMoodle ? nameKey(each.sender->name) : QString()].push_back(each);
    }
    std::map<QString, TypedIds> students;
    for (const auto& [name, typed] : byName) {
        const bool isOneStudent = !name.isEmpty() && !hasNamesakes(typed);
        for (const TypedId& each : typed)
            students[isOneStudent ? name : each.sender->key()].push_back(each);
    }
    return students;
}

// Drops the other IDs, unless none would be left.
void prefer(TypedIds& typed, const std::function<bool(const TypedId&)>& isPreferred)
{
    if (std::ranges::any_of(typed, isPreferred))
        std::erase_if(typed, std::not_fn(isPreferred));
}

} // namespace

QString idKey(const QString& id)
{
    return QString::fromStdString(course::normalizedId(id.toStdString()));
}

QString typedIn(const GradedFile& file)
{
    return QString::fromStdString(file.grade.student);
}

std::map<QString, QStringList> idsOfSenders(const std::vector<GradedFile>& files,
                                            const std::function<bool(const QString&)>& isListed)
{
    std::map<QString, QStringList> ids;
    for (const auto& [student, typed] : groupByStudent(typedIdsIn(files))) {
        TypedIds best = typed;
        std::erase_if(best, [](const TypedId& each) { return each.key.isEmpty(); });
        prefer(best, [&isListed](const TypedId& each) { return isListed(each.id); });
        prefer(best, [](const TypedId& each) { return !each.isShared; });
        std::map<QString, int> uses;
        for (const TypedId& each : best)
            ++uses[each.key];
        std::ranges::stable_sort(best, {}, [&uses](const TypedId& each) {
            return std::pair(kindOf(each.key), -uses.at(each.key));
        });
        QStringList own;
        for (const TypedId& each : best) {
            if (uses.erase(each.key) > 0)
                own << each.id;
        }
        for (const TypedId& each : typed)
            ids[each.sender->key()] = own;
    }
    return ids;
}

} // namespace raft::gradebook
