// SPDX-License-Identifier: MIT
#include "app/addons/outside/host/messagefields.h"

#include <QJsonArray>

#include <algorithm>

namespace raft::outside {

namespace {

bool isTermName(const QString& name)
{
    return mentions(name, {"term", "epoch"});
}

// A number whose name has one of these words, and that is a term or is not.
MessageFields::Test numberNamed(Synonyms words, bool isTerm)
{
    return [wanted = std::vector(words), isTerm](const QString& name, const QJsonValue& value) {
        return value.isDouble() && isTermName(name) == isTerm
            && std::ranges::any_of(wanted,
                                   [&](const char* word) { return name.contains(QLatin1String(word)); });
    };
}

bool isNumber(const QString& /*name*/, const QJsonValue& value)
{
    return value.isDouble();
}

void addLeaves(const QJsonObject& object, const QString& prefix, std::vector<MessageFields::Field>& leaves)
{
    for (auto part = object.begin(); part != object.end(); ++part) {
        if (part.value().isObject())
            addLeaves(part.value().toObject(), prefix + part.key().toLower(), leaves);
        else
            leaves.push_back({part.key(), prefix + part.key().toLower(), part.value()});
    }
}

// Go sends an empty list as null.
bool holdsEntries(const QJsonObject& parts)
{
    return std::ranges::any_of(parts.keys(), [&](const QString& key) {
        return (parts[key].isArray() || parts[key].isNull()) && mentions(key.toLower(), {"entr", "log"});
    });
}

} // namespace

bool mentions(const QString& name, Synonyms words)
{
    return std::ranges::any_of(words, [&](const char* word) { return name.contains(QLatin1String(word)); });
}

void MessageFields::add(Field field, bool isNamed)
{
    field.isTaken = field.plain == u"ignore" || field.plain == u"type" || field.plain == u"msgid"
        || field.plain == u"inreplyto";
    m_fields.insert(isNamed ? m_fields.begin() : m_fields.end(), std::move(field));
}

void MessageFields::ignore(const QString& name)
{
    std::erase_if(m_fields, [&](const Field& field) { return field.name == name; });
}

std::ptrdiff_t MessageFields::placeOf(Synonyms names) const
{
    for (const char* name : names) {
        const QLatin1String wanted(name);
        const auto found = std::ranges::find_if(m_fields, [&](const Field& field) {
            return field.plain.size() == wanted.size()
                && field.plain.compare(wanted, Qt::CaseInsensitive) == 0;
        });
        if (found != m_fields.end())
            return found - m_fields.begin();
    }
    return -1;
}

QJsonValue MessageFields::find(Synonyms names) const
{
    const std::ptrdiff_t place = placeOf(names);
    return place < 0 ? QJsonValue::Undefined : m_fields.begin()[place].value;
}

qint64 MessageFields::number(Synonyms names, qint64 least)
{
    constexpr qint64 most = qint64{1} << 50;
    const qint64 value = find(names).toInteger(most);
    const bool isSound = value >= least && value < most;
    require(isSound, names);
    return isSound ? value : 0;
}

bool MessageFields::flag(Synonyms names)
{
    require(find(names).isBool(), names);
    return find(names).toBool();
}

bool MessageFields::any(const Test& matches) const
{
    return std::ranges::any_of(m_fields, [&](const Field& each) { return matches(each.plain, each.value); });
}

std::ptrdiff_t MessageFields::numbers() const
{
    return std::ranges::count_if(
        m_fields, [](const Field& each) { return each.value.isDouble() && each.plain != u"msgid"; });
}

void MessageFields::require(bool isClear, Synonyms names)
{
    if (isClear || m_unclear != nullptr)
        return;
    m_unclear = *names.begin();
    m_isMissing = !has(names);
}

QStringList MessageFields::candidates() const
{
    const auto is = [this](Synonyms names) { return std::string_view(m_unclear) == *names.begin(); };
    QStringList names;
    for (const Field& field : m_fields) {
        const bool fits = is(grantedNames) || is(successNames) || is(preVoteNames) ? field.value.isBool()
            : is(entriesNames) ? field.value.isArray() || field.value.isObject()
                               : field.value.isDouble();
        if (field.value.isObject() && !field.isTaken && !is(entriesNames))
            return {}; // The field may be inside this struct, where --field does not reach.
        if (fits && !field.isTaken)
            names << field.name;
    }
    return names;
}

bool MessageFields::take(Synonyms names)
{
    const std::ptrdiff_t place = placeOf(names);
    if (place >= 0)
        m_fields.begin()[place].isTaken = true;
    return place >= 0;
}

std::vector<MessageFields::Field*> MessageFields::untaken(const Test& fits)
{
    std::vector<Field*> found;
    for (Field& field : m_fields) {
        if (!field.isTaken && fits(field.plain, field.value))
            found.push_back(&field);
    }
    return found;
}

// If no field has one of the names, and just one fits, that one gets the standard name.
bool MessageFields::takeOnly(Synonyms names, const Test& fits)
{
    if (take(names))
        return true;
    const std::vector<Field*> found = untaken(fits);
    if (found.size() == 1)
        found.front()->plain = QLatin1String(*names.begin());
    return take(names);
}

void MessageFields::inferEntries()
{
    takeOnly(entriesNames, [](const QString&, const QJsonValue& value) { return value.isArray(); })
        || takeOnly(entriesNames, [](const QString& name, const QJsonValue& value) {
               return (value.isObject() || value.isNull()) && mentions(name, {"entr", "log", "item"})
                   && !mentions(name, {"pre", "last"});
           });
    const std::ptrdiff_t place = placeOf(entriesNames);
    if (place < 0 || !m_fields.begin()[place].value.isObject())
        return;
    // A single entry is absent if it has no term, or if a flag says so.
    QJsonValue& entry = m_fields.begin()[place].value;
    const QJsonObject parts = entry.toObject();
    const bool hasTerm = std::ranges::any_of(parts.keys(), [&](const QString& key) {
        return isTermName(key.toLower()) && parts[key].toInteger() > 0;
    });
    const bool isAbsent = any([](const QString& name, const QJsonValue& value) {
        return value.isBool()
            && (value.toBool() ? mentions(name, {"heartbeat", "empty"})
                               : mentions(name, {"has", "valid", "with", "entry"}));
    });
    entry = hasTerm && !isAbsent ? QJsonArray{parts} : QJsonArray();
}

void MessageFields::inferRequest(Request kind, qint64 sender)
{
    // A struct such as LastLog{Index, Term} stands for its fields. An entry is a struct too, but it holds no list.
    const auto unpack = [&](bool (*isMeant)(const QJsonObject&)) {
        std::vector<Field> inner;
        for (Field* outer : untaken([&](const QString& name, const QJsonValue& value) {
                 return value.isObject()
                     && (kind == Request::Snapshot
                         || (!name.contains(u"snapshot") && isMeant(value.toObject())));
             })) {
            addLeaves(outer->value.toObject(), outer->plain, inner);
            *outer = {outer->name, QStringLiteral("ignore"), {}, true};
        }
        m_fields.append_range(inner);
    };
    if (kind == Request::Append) {
        unpack(holdsEntries);
        inferEntries();
    }
    unpack([](const QJsonObject& parts) {
        return std::ranges::all_of(parts, [](const QJsonValue& part) { return part.isDouble(); });
    });

    const Synonyms index = kind == Request::Vote ? lastIndexNames
        : kind == Request::Append                ? previousIndexNames
                                                 : snapshotIndexNames;
    const Synonyms term = kind == Request::Vote ? lastTermNames
        : kind == Request::Append               ? previousTermNames
                                                : snapshotTermNames;
    std::vector<Synonyms> wanted{termNames, index, term};
    if (kind == Request::Append)
        wanted.push_back(commitNames);
    std::erase_if(wanted, [this](Synonyms names) { return take(names); });
    if (wanted.empty())
        return;
    if (kind == Request::Append)
        takeOnly(commitNames, numberNamed({"commit", "comit"}, false));
    takeOnly(term, numberNamed({"pre", "last", "log", "latest", "includ", "snap", "tail"}, true));
    takeOnly(index, numberNamed({"pre", "last", "log", "latest", "includ", "snap", "tail"}, false));
    takeOnly(index,
             numberNamed({"logindex"}, false)); // A lab with no-op entries may also send the tester's index.
    if (takeOnly(termNames, numberNamed({""}, true)))
        takeOnly(term, numberNamed({""}, true));
    if (kind != Request::Append || has(commitNames))
        takeOnly(index, numberNamed({"index"}, false));
    // The sender's id is the number that equals the sender's, and has a name for it.
    takeOnly({"sender"}, [sender](const QString& name, const QJsonValue& value) {
        return value.toInteger(-1) == sender && !isTermName(name)
            && (name == u"me"
                || mentions(name, {"id", "leader", "candidate", "from", "peer", "server", "sender", "who"}));
    });
    // What is left is clear if it is one number for one meaning, or if all numbers are equal, as in an empty log.
    std::erase_if(wanted, [this](Synonyms names) { return has(names); });
    const std::vector<Field*> rest = untaken(isNumber);
    const auto isForeign = [](const Field* field) {
        return mentions(field->plain, {"id", "seq", "time", "num", "match", "next"});
    };
    if (rest.size() != wanted.size() || std::ranges::any_of(rest, isForeign)
        || std::ranges::any_of(rest, [&](const Field* field) { return field->value != rest.front()->value; }))
        return;
    for (std::size_t k = 0; k < rest.size(); ++k)
        *rest[k] = {rest[k]->name, QLatin1String(*wanted[k].begin()), rest[k]->value, true};
}

void MessageFields::inferEntry()
{
    const bool hasCommand = take(commandNames);
    if (hasCommand && has(termNames))
        return;
    const bool hasTerm = takeOnly(termNames, [](const QString& name, const QJsonValue& value) {
        return value.isDouble() && isTermName(name) && !mentions(name, {"snapshot", "pre"});
    });
    if (hasCommand && !hasTerm)
        takeOnly(termNames, [](const QString& name, const QJsonValue& value) {
            return value.isDouble() && !mentions(name, {"index", "id", "pos", "seq", "time"});
        });
    takeOnly(commandNames, [](const QString& name, const QJsonValue& value) {
        return !value.isBool() && !mentions(name, {"index", "id", "pos", "seq", "time"});
    });
}

bool MessageFields::inferReply(Synonyms answer)
{
    takeOnly(termNames, [](const QString& name, const QJsonValue& value) {
        return value.isDouble() && isTermName(name) && !name.startsWith(u'x')
            && !mentions(name, {"conflict", "log", "last", "pre", "hint", "first"});
    });
    const auto flagNamed = [](Synonyms words) -> Test {
        return [words](const QString& name, const QJsonValue& value) {
            return value.isBool() && mentions(name, words);
        };
    };
    const Synonyms no{"reject", "deny", "denied", "refus", "fail", "conflict", "mismatch"};
    const Synonyms yes{"succ", "suce", "grant", "accept", "agree", "voted", "ok"};
    if (takeOnly(answer, flagNamed(yes)))
        return false;
    if (takeOnly(answer, flagNamed(no))) {
        QJsonValue& value = m_fields.begin()[placeOf(answer)].value;
        value = !value.toBool();
        return false;
    }
    return takeOnly(answer, flagNamed({""}));
}

} // namespace raft::outside
