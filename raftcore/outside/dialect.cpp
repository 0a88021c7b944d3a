// SPDX-License-Identifier: MIT
#include "raftcore/outside/dialect.h"

#include "raftcore/outside/tr.h"
#include "raftcore/trace/observe/messages.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

namespace raft::outside {

namespace {

constexpr qsizetype longestText = 200;

// Each list begins with the standard name. The others are in lower case, most specific first.
using Synonyms = std::initializer_list<const char*>;
const Synonyms termNames{"term",       "currentterm",   "curterm",      "currterm",
                         "leaderterm", "candidateterm", "followerterm", "voterterm",
                         "replyterm",  "myterm",        "termid",       "termnumber"};
const Synonyms lastIndexNames{"lastLogIndex",   "lastindex", "candidatelastlogindex",
                              "lastentryindex", "logindex",  "loglength",
                              "loglen"};
const Synonyms lastTermNames{"lastLogTerm", "lastterm", "candidatelastlogterm", "lastentryterm", "logterm"};
const Synonyms grantedNames{"voteGranted", "granted", "votegrant", "isvotegranted", "isgranted", "grant",
                            "grantvote",   "success", "agree",     "accept",        "vote",      "ok"};
const Synonyms previousIndexNames{"prevLogIndex", "prelogindex",      "previndex",
                                  "preindex",     "previouslogindex", "prefixlen"};
const Synonyms previousTermNames{"prevLogTerm", "prelogterm",      "prevterm",
                                 "preterm",     "previouslogterm", "prefixterm"};
const Synonyms entriesNames{"entries", "logentries", "logs", "log", "entrys", "entry", "suffix"};
const Synonyms commitNames{"leaderCommit",   "leadercommitindex", "leadercommitted",
                           "committedindex", "commitindex",       "commit"};
const Synonyms successNames{"success",   "succeeded", "succeed", "succ",
                            "issuccess", "accepted",  "accept",  "ok"};
const Synonyms matchNames{"matchIndex", "matchedindex", "match", "ack"};
const Synonyms snapshotIndexNames{"lastIncludedIndex", "lastincludeindex", "snapshotindex",
                                  "lastsnapshotindex", "lastindex"};
const Synonyms snapshotTermNames{"lastIncludedTerm", "lastincludeterm", "snapshotterm", "lastsnapshotterm",
                                 "lastterm"};
const Synonyms commandNames{"command", "cmd", "op", "operation", "data", "value", "request"};
const Synonyms preVoteNames{"preVote", "isprevote", "pre", "ispre"};

QString lettersOf(const QString& name)
{
    return name.toLower()
        .removeIf([](QChar c) { return !c.isLetterOrNumber(); })
        .replace(QLatin1String("idx"), QLatin1String("index"));
}

bool mentions(const QString& name, Synonyms words)
{
    return std::ranges::any_of(words, [&](const char* word) { return name.contains(QLatin1String(word)); });
}

template <class Number>
Number atLeastZero(qint64 value)
{
    return Number(static_cast<std::uint64_t>(std::max<qint64>(value, 0)));
}

} // namespace

QString jsonText(const QJsonValue& value)
{
    if (value.isString())
        return value.toString();
    return QString::fromUtf8(
        QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact).mid(1).chopped(1));
}

int Dialect::keyNumber(const QString& key)
{
    constexpr int firstNamed = 1'000'000'000;
    if (const int number = key.toInt(); number >= 0 && number < firstNamed && QString::number(number) == key)
        return number;
    const int number = m_keyNumbers.value(key, firstNamed + static_cast<int>(m_keyNumbers.size()));
    m_keyNumbers.insert(key, number);
    m_keyNames.insert(number, key);
    return number;
}

QString Dialect::keyValueCommand(const QJsonValue& value) const
{
    const QJsonValue body = value[u"body"].isObject() ? value[u"body"] : value;
    const QString type = body[u"type"].toString();
    if (body[u"key"].isUndefined())
        return {};
    const QString key = m_keyNames.value(body[u"key"].toInt(), jsonText(body[u"key"]));
    if (type == u"write")
        return QStringLiteral("set %1 %2").arg(key, jsonText(body[u"value"]));
    if (type == u"cas")
        return QStringLiteral("cas %1 %2 %3").arg(key, jsonText(body[u"from"]), jsonText(body[u"to"]));
    return type == u"read" ? QStringLiteral("get ") + key : QString();
}

// The fields of one object under their plain names. It remembers the first field that was needed and unclear.
class Dialect::Fields {
public:
    Fields(Dialect& dialect, const QJsonObject& object)
    {
        for (auto each = object.begin(); each != object.end(); ++each)
            m_values.emplace_back(dialect.plain(each.key()), each.value());
    }

    QJsonValue find(Synonyms names) const
    {
        for (const char* name : names) {
            const QLatin1String wanted(name);
            for (const auto& [key, value] : m_values) {
                if (key.size() == wanted.size() && key.compare(wanted, Qt::CaseInsensitive) == 0)
                    return value;
            }
        }
        return QJsonValue::Undefined;
    }
    bool has(Synonyms names) const { return !find(names).isUndefined(); }

    qint64 number(Synonyms names, qint64 least = -2)
    {
        constexpr qint64 most = qint64{1} << 50;
        const qint64 value = find(names).toInteger(most);
        const bool isSound = value >= least && value < most;
        require(isSound, names);
        return isSound ? value : 0;
    }

    bool flag(Synonyms names)
    {
        require(find(names).isBool(), names);
        return find(names).toBool();
    }

    bool any(const std::function<bool(const QString&, const QJsonValue&)>& matches) const
    {
        return std::ranges::any_of(m_values,
                                   [&](const auto& each) { return matches(each.first, each.second); });
    }

    std::ptrdiff_t numbers() const
    {
        return std::ranges::count_if(
            m_values, [](const auto& each) { return each.second.isDouble() && each.first != u"msgid"; });
    }

    void require(bool isClear, Synonyms names)
    {
        if (!isClear && m_unclear == nullptr)
            m_unclear = *names.begin();
    }
    const char* unclear() const { return m_unclear; }

private:
    std::vector<std::pair<QString, QJsonValue>> m_values;
    const char* m_unclear = nullptr;
};

Dialect::Dialect(const Names& names, Notice notice) : m_notice(std::move(notice))
{
    for (const auto& [theirs, standard] : names)
        m_names.insert(lettersOf(theirs), lettersOf(standard));
}

QStringList Dialect::standardNames()
{
    QStringList names{QStringLiteral("RequestVote"), QStringLiteral("AppendEntries"),
                      QStringLiteral("InstallSnapshot")};
    for (const Synonyms& each :
         {termNames, lastIndexNames, lastTermNames, grantedNames, preVoteNames, previousIndexNames,
          previousTermNames, entriesNames, commandNames, commitNames, successNames, matchNames,
          snapshotIndexNames, snapshotTermNames})
        names << QLatin1String(*each.begin());
    return names << QStringLiteral("ignore");
}

QString Dialect::plain(const QString& name)
{
    constexpr qsizetype mostCached = 1'000;
    if (const auto known = m_plain.constFind(name); known != m_plain.constEnd())
        return *known;
    if (m_plain.size() > mostCached)
        m_plain.clear();
    const QString letters = lettersOf(name);
    return m_plain[name] = m_names.value(letters, letters);
}

Dialect::Request Dialect::summary(const Message& request)
{
    if (const auto* append = std::get_if<AppendEntries>(&request))
        return {kindOf(request), append->term, append->prevLogIndex,
                append->prevLogIndex + append->entries.size(), append->round};
    if (const auto* snapshot = std::get_if<InstallSnapshot>(&request))
        return {kindOf(request), snapshot->term, Index(), snapshot->lastIncludedIndex, snapshot->round};
    return {kindOf(request), termOf(request), Index(), Index(), 0};
}

Message Dialect::checked(Message message, const Fields& fields, const QString& type, const QJsonObject& body)
{
    constexpr qsizetype mostNotices = 8;
    if (fields.unclear() == nullptr)
        return message;
    const QString text = (type + u' ' + jsonText(body)).left(longestText);
    if (m_noticed.size() < mostNotices && !m_noticed.contains(type)) {
        m_noticed.insert(type);
        if (*fields.unclear() != 0)
            m_notice(
                OutsideText::tr("The field %1 is missing or unclear in a message, so fewer properties are "
                                "judged. If it has another name, use --field NAME=%1. The message: %2")
                    .arg(QLatin1String(fields.unclear()), text));
        else if (type.isEmpty())
            m_notice(
                OutsideText::tr("Raftarium delivers a message without a “type”, but cannot read it, so it "
                                "skips some checks. The message: %1")
                    .arg(text.trimmed()));
        else
            m_notice(
                OutsideText::tr("A message was not recognized, so fewer properties are judged. You can "
                                "name it with --field, as in --field Sync=AppendEntries. The message: %1")
                    .arg(text));
    }
    return trace::unrecognizedMessage(text.toStdString());
}

Message Dialect::read(const NodeId& from, const QString& type, const QJsonObject& body, std::uint64_t round)
{
    Fields fields(*this, body);
    const QString name = plain(type);
    const bool isVote = mentions(name, {"vote"});
    const bool isSnapshot = mentions(name, {"snapshot"});
    const bool isReply = fields.find(grantedNames).isBool() || fields.find(successNames).isBool()
        || fields.has({"inreplyto"}) || mentions(name, {"reply", "resp", "result"}) || name.endsWith(u"res")
        || name.endsWith(u"ok") || name.endsWith(u"ack");
    fields.require(isVote || isSnapshot || mentions(name, {"append", "heartbeat"})
                       || fields.has(previousIndexNames),
                   {""});
    const Term term = atLeastZero<Term>(fields.number(termNames, 1));
    Message message;
    if (fields.unclear() != nullptr)
        return checked(message, fields, type, body);
    if (isReply) {
        const bool isPre = mentions(name, {"prevote"}) || fields.find(preVoteNames).toBool();
        fields.require(!isVote || isPre || !m_flagsPreVotes || fields.has(preVoteNames), preVoteNames);
        Request request{isPre        ? MessageKind::PreVote
                            : isVote ? MessageKind::RequestVote
                                     : MessageKind::AppendEntries,
                        term, Index(), Index(), 0};
        if (!isVote && fields.flag(successNames))
            request.last = atLeastZero<Index>(fields.number(matchNames) - base());
        message = readAnswer(request, fields);
    } else if (isVote) {
        message = readVote(from, name, fields);
    } else if (isSnapshot) {
        InstallSnapshot snapshot;
        snapshot.term = term;
        snapshot.leaderId = from;
        snapshot.lastIncludedIndex = atLeastZero<Index>(fields.number(snapshotIndexNames) - base());
        snapshot.lastIncludedTerm = atLeastZero<Term>(fields.number(snapshotTermNames));
        snapshot.done = true;
        snapshot.round = round;
        message = std::move(snapshot);
    } else {
        message = readAppend(from, name, fields, round);
    }
    return checked(std::move(message), fields, type, body);
}

Term Dialect::ledTerm(const QString& type, const QJsonObject& body)
{
    Fields fields(*this, body);
    const bool leads =
        plain(type) == u"appendentries" && !fields.has(successNames) && !fields.has({"inreplyto"});
    return leads ? atLeastZero<Term>(fields.number(termNames)) : Term();
}

Message Dialect::readVote(const NodeId& from, const QString& name, Fields& fields)
{
    RequestVote vote;
    vote.term = atLeastZero<Term>(fields.number(termNames));
    vote.candidateId = from;
    m_flagsPreVotes = m_flagsPreVotes || fields.has(preVoteNames);
    vote.pre = name.startsWith(u"pre") || mentions(name, {"prevote"})
        || (fields.has(preVoteNames) && fields.flag(preVoteNames));
    // Any other switch might mark a pre-vote, which a node may grant to many candidates.
    const auto isSwitch = [](const QString& key, const QJsonValue& value) {
        return key != u"ignore" && key != u"type"
            && (value.isBool() || mentions(key, {"type", "kind", "phase", "stage", "mode"}));
    };
    fields.require(vote.pre || fields.has(preVoteNames)
                       || !(fields.any(isSwitch) || fields.find({"type"}).isDouble()),
                   preVoteNames);
    // Before the log is implemented, the request has only a term and a candidate.
    if (!fields.has(lastIndexNames) && !fields.has(lastTermNames) && fields.numbers() <= 2)
        return vote;
    const qint64 index = fields.number(lastIndexNames), term = fields.number(lastTermNames);
    if (!m_voteBase && fields.unclear() == nullptr) {
        m_beganEmpty = term <= 0;
        m_voteBase = m_beganEmpty ? index : 0;
    }
    vote.lastLogTerm = atLeastZero<Term>(term);
    vote.lastLogIndex = atLeastZero<Index>(term <= 0 ? 0 : index - m_voteBase.value_or(0));
    return vote;
}

Entries Dialect::readEntries(const QJsonArray& list, Fields& fields, qint64& previous, qint64 previousTerm)
{
    Entries entries;
    const qint64 leaderTerm = fields.number(termNames);
    for (const QJsonValue value : list) {
        Fields parts(*this, value.toObject());
        const qint64 term = parts.has(termNames)
            ? parts.number(termNames)
            : parts.number({"logterm", "entryterm", "commandterm", "termreceived"});
        fields.require(parts.unclear() == nullptr && term <= leaderTerm
                           && std::max<qint64>(term, 0) >= previousTerm,
                       entriesNames);
        previousTerm = term;
        if (term <= 0) { // a placeholder in front of the log
            ++previous;
            continue;
        }
        // An entry that knows its own index must be where prevLogIndex puts it.
        if (const qint64 own = parts.find({"index", "logindex"}).toInt(); own > 0) {
            const qint64 offset = own - previous - std::ssize(entries);
            fields.require(std::exchange(m_entryOffset, offset).value_or(offset) == offset,
                           previousIndexNames);
        }
        const QJsonValue command = parts.has(commandNames) ? parts.find(commandNames) : value;
        auto entry = std::make_shared<Entry>();
        entry->term = atLeastZero<Term>(term);
        if (command.isNull())
            entry->type = EntryType::NoOp;
        else if (const QString words = keyValueCommand(command); !words.isEmpty())
            entry->data = words.left(longestText).toStdString();
        else
            entry->data = jsonText(command).left(longestText).toStdString();
        entries.push_back(std::move(entry));
    }
    return entries;
}

Message Dialect::readAppend(const NodeId& from, const QString& name, Fields& fields, std::uint64_t round)
{
    AppendEntries append;
    append.term = atLeastZero<Term>(fields.number(termNames));
    append.leaderId = from;
    append.round = round;
    const QJsonValue list = fields.find(entriesNames);
    const auto isPayload = [](const QString& key, const QJsonValue& value) {
        return key != u"ignore" && (value.isObject() || !value.toArray().isEmpty());
    };
    fields.require(list.isArray() || list.isNull() || (list.isUndefined() && !fields.any(isPayload)),
                   entriesNames);
    fields.require(!fields.any([](const QString& key, const QJsonValue& value) {
        return mentions(key, {"snapshot"})
            && (value.toBool() || value.isObject() || !value.toString().isEmpty());
    }),
                   entriesNames);
    const bool isBare = list.toArray().isEmpty() && (mentions(name, {"heartbeat"}) || fields.numbers() <= 3);
    if (!isBare || fields.has(previousIndexNames)) {
        qint64 previous = fields.number(previousIndexNames);
        const qint64 previousTerm = fields.number(previousTermNames);
        append.entries = readEntries(list.toArray(), fields, previous, previousTerm);
        if (!append.entries.empty() && fields.unclear() == nullptr) {
            if (!m_appendBase)
                m_appendBase = previousTerm <= 0 ? previous : base();
            // Only the start of the log has no term, though some programs forget the term of a snapshot.
            const bool isAtStart = previous == base() && (previousTerm <= 0 || !m_beganEmpty);
            const bool hasPlaceholder = std::ssize(append.entries) != list.toArray().size();
            fields.require(isAtStart || (previous > base() && !hasPlaceholder), previousIndexNames);
        }
        append.prevLogIndex = atLeastZero<Index>(
            (m_appendBase && previous != 0) || !append.entries.empty() || previousTerm > 0 ? previous - base()
                                                                                           : 0);
        append.prevLogTerm = atLeastZero<Term>(append.prevLogIndex.isZero() ? 0 : previousTerm);
    }
    if (!isBare || fields.has(commitNames)) {
        const qint64 commit = fields.number(commitNames);
        m_commitBase = std::min(m_commitBase.value_or(m_beganEmpty ? commit : 0), commit);
        // Where the first entry has index 0, a commit index that starts at 0 may be a count, and a 0 in a heartbeat may be unset.
        fields.require(commit == *m_commitBase || *m_commitBase <= base(), commitNames);
        if (commit > *m_commitBase
            && (commit != 0 || !append.entries.empty() || !append.prevLogIndex.isZero()))
            append.leaderCommit = atLeastZero<Index>(commit - base());
    }
    return append;
}

Message Dialect::readReply(const Request& request, const QString& type, const QJsonObject& body)
{
    if (request.kind == MessageKind::Forward) // its request was not recognized
        return trace::unrecognizedMessage((type + u' ' + jsonText(body)).left(longestText).toStdString());
    Fields fields(*this, body);
    Message message = readAnswer(request, fields);
    return checked(std::move(message), fields, type, body);
}

Message Dialect::readAnswer(const Request& request, Fields& fields) const
{
    const Term stated = atLeastZero<Term>(fields.has(termNames) ? fields.number(termNames) : 0);
    if (request.kind == MessageKind::RequestVote || request.kind == MessageKind::PreVote) {
        const bool isPre = request.kind == MessageKind::PreVote;
        return fields.flag(grantedNames) ? Message(VoteAccepted{request.term, isPre})
                                         : Message(VoteRejected{stated, NodeId(), isPre});
    }
    const bool isTermOnly = request.kind == MessageKind::InstallSnapshot
        || (request.kind == MessageKind::Heartbeat && request.last.isZero() && !fields.has(successNames));
    if (isTermOnly ? stated > request.term : !fields.flag(successNames))
        return EntriesRejected{stated, request.previous, Index(), Term(), request.round};
    // In some programs "success" only means that the term is current, and another field reports a mismatch.
    fields.require(isTermOnly || !fields.any([](const QString& key, const QJsonValue& value) {
        const bool isNegative =
            mentions(key, {"conflict", "mismatch", "inconsist", "fail", "reject", "retry"});
        return value.isBool()
            && (isNegative ? value.toBool()
                           : !value.toBool() && mentions(key, {"match", "consistent", "append"}));
    }),
                   successNames);
    // A follower may report that it took fewer entries, or has more.
    Index match = request.last;
    if (const qint64 own = fields.find(matchNames).toInt(); own > 0 && !isTermOnly)
        match = atLeastZero<Index>(own - base());
    else if (const qint64 next = fields.find({"nextindex"}).toInt();
             next > 0 && !isTermOnly && request.round != 0)
        match = atLeastZero<Index>(next - 1 - base());
    return EntriesAccepted{request.term, request.previous, match, request.round};
}

} // namespace raft::outside
