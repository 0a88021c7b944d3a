// SPDX-License-Identifier: MIT
#include "app/addons/outside/host/dialect.h"

#include "app/addons/outside/host/tr.h"
#include "raftcore/trace/observe/messages.h"
#include "raftcore/trace/observe/probed.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>

namespace raft::outside {

namespace {

constexpr qsizetype longestText = 200;

template <class Number>
Number atLeastZero(qint64 value)
{
    return Number(static_cast<std::uint64_t>(std::max<qint64>(value, 0)));
}

// Go sends a struct that was not filled in with all its fields.
bool isUnset(const QJsonValue& value)
{
    const QJsonObject parts = value.toObject();
    return !value.toBool() && value.toDouble() <= 0 && value.toString().isEmpty()
        && std::ranges::all_of(parts, [](const QJsonValue& part) { return isUnset(part); });
}

// It suggests --field only where the message has a field that could be meant.
QString adviceOn(const MessageFields& fields, const QString& message)
{
    const QLatin1String standard(fields.unclear());
    if (!fields.isUnclearMissing())
        return OutsideText::tr(
                   "The values of %1 do not fit the other fields, so Raftarium skips some checks. "
                   "The message: %2")
            .arg(standard, message);
    QStringList options;
    for (const QString& name : fields.candidates())
        options << QStringLiteral("--field %1=%2").arg(name, standard);
    if (!options.isEmpty() && standard == QLatin1String(*preVoteNames.begin()))
        options << QStringLiteral("--field %1=ignore").arg(fields.candidates().first());
    if (options.isEmpty())
        return OutsideText::tr("A message has no field that could be %1, so Raftarium skips some checks. "
                               "The message: %2")
            .arg(standard, message);
    return OutsideText::tr(
               "Raftarium cannot find %1 in a message, so it skips some checks. Add the option that "
               "fits: %2. The message: %3")
        .arg(standard, options.join(u", "), message);
}

} // namespace

QString lettersOf(const QString& name)
{
    return name.toLower()
        .removeIf([](QChar c) { return !c.isLetterOrNumber(); })
        .replace(QLatin1String("idx"), QLatin1String("index"));
}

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

Dialect::Dialect(const Names& names, Notice notice, std::shared_ptr<const Lexicon> lexicon)
    : m_notice(std::move(notice))
    , m_lexicon(lexicon ? std::move(lexicon) : std::make_shared<const Lexicon>())
{
    static const QRegularExpression rare(QStringLiteral("snapshot|lastincluded|prevote|command|ignore"));
    for (const auto& [theirs, standard] : names) {
        m_names.insert(lettersOf(theirs), lettersOf(standard));
        if (!lettersOf(standard).contains(rare))
            m_unseen.insert(lettersOf(theirs), theirs);
    }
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
    for (const trace::probed::Variable variable : trace::probed::variables) {
        const QString name = QString::fromStdString(std::string(trace::probed::nameOf(variable)));
        if (!names.contains(name, Qt::CaseInsensitive))
            names << name;
    }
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
    m_unseen.remove(letters);
    return m_plain[name] = m_names.value(letters, letters);
}

MessageFields Dialect::fieldsOf(const QJsonObject& object)
{
    MessageFields fields;
    for (auto each = object.begin(); each != object.end(); ++each) {
        const QString name = plain(each.key());
        fields.add({each.key(), name, each.value()}, !m_names.isEmpty() && name != lettersOf(each.key()));
    }
    return fields;
}

const Lexicon::Method* Dialect::learned(const QString& type) const
{
    const auto found = m_lexicon->methods.find(type);
    return found != m_lexicon->methods.end() ? &found->second : nullptr;
}

// An index is added as the program counts its entries, because that is undone for all indexes alike.
void Dialect::addNumbers(Fields& fields, const Lexicon::Meanings& meanings, const QJsonObject& body)
{
    for (const Synonyms& names : {termNames, lastIndexNames, lastTermNames, previousIndexNames,
                                  previousTermNames, commitNames, snapshotIndexNames, snapshotTermNames}) {
        const auto found = meanings.numbers.find(*names.begin());
        if (found == meanings.numbers.end() || (fields.has(names) && !meanings.overridesNames))
            continue;
        const auto& [path, offset] = found->second;
        const QString name = plain(QLatin1String(*names.begin()));
        if (!m_names.key(name).isEmpty() || plain(path.first()) == u"ignore") // The user knows better.
            continue;
        const qint64 start = name.endsWith(u"term")   ? 0
            : names.begin() == lastIndexNames.begin() ? m_voteBase.value_or(0)
                                                      : base();
        if (path.size() == 1)
            fields.ignore(path.first());
        fields.add({{}, name, valueAt(body, path).toInteger() - offset + start}, true);
    }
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
            m_notice(adviceOn(fields, text));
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
    Fields fields = fieldsOf(body);
    QString name = plain(type);
    const auto isKnown = [&name] {
        return mentions(name, {"vote", "snapshot", "append", "heartbeat", "entr", "replicat"});
    };
    if (const Lexicon::Method* method = learned(type)) {
        addNumbers(fields, method->request, body);
        if (!isKnown() && !method->standardName.isEmpty())
            name = lettersOf(method->standardName);
    }
    const bool isVote = mentions(name, {"vote"});
    const bool isSnapshot = mentions(name, {"snapshot"});
    const bool isReply = fields.find(grantedNames).isBool() || fields.find(successNames).isBool()
        || fields.has({"inreplyto"}) || mentions(name, {"reply", "resp", "result"}) || name.endsWith(u"res")
        || name.endsWith(u"ok") || name.endsWith(u"ack");
    fields.require(isKnown() || fields.has(previousIndexNames), {""});
    if (isReply)
        inferReply(fields, isVote ? grantedNames : successNames);
    else
        fields.inferRequest(isVote           ? Fields::Request::Vote
                                : isSnapshot ? Fields::Request::Snapshot
                                             : Fields::Request::Append,
                            lettersOf(QString::fromLatin1(from.view())).mid(1).toLongLong());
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
        // Some programs send the entries after the snapshot along with it. MessageCheck must know that there is more.
        snapshot.done = !fields.any([](const QString& key, const QJsonValue& value) {
            return key != u"ignore" && value[0].isObject();
        });
        snapshot.round = round;
        message = std::move(snapshot);
    } else {
        message = readAppend(from, name, fields, round);
    }
    return checked(std::move(message), fields, type, body);
}

Term Dialect::ledTerm(const QString& type, const QJsonObject& body)
{
    Fields fields = fieldsOf(body);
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

Dialect::ReadEntry Dialect::readEntry(const QJsonValue& value)
{
    Fields parts = fieldsOf(value.toObject());
    parts.inferEntry();
    const QJsonValue held = parts.find(commandNames), command = held.isUndefined() ? value : held;
    const qint64 term = parts.number(termNames);
    auto entry = std::make_shared<Entry>();
    entry->term = atLeastZero<Term>(term);
    if (command.isNull())
        entry->type = EntryType::NoOp;
    else if (const QString words = keyValueCommand(command); !words.isEmpty())
        entry->data = words.left(longestText).toStdString();
    else
        entry->data = jsonText(command).left(longestText).toStdString();
    return {std::move(entry), parts.find({"index", "logindex"}).toInt(), parts.unclear() == nullptr,
            held.toDouble() > 0 || !held.toString().isEmpty()};
}

void Dialect::numberEntries(const QJsonArray& entries)
{
    for (const QJsonValue entry : entries)
        m_numbered.push_back(readEntry(entry));
}

Entries Dialect::readEntries(const QJsonArray& list, Fields& fields, qint64& previous, qint64 previousTerm)
{
    Entries entries;
    const qint64 leaderTerm = fields.number(termNames);
    const auto add = [&](const ReadEntry& read) {
        const auto term = static_cast<qint64>(read.entry->term.value());
        // Once entries have been read, terms that are out of order are the program's mistake and not ours.
        const bool isInOrder = term <= leaderTerm && term >= previousTerm;
        fields.require(read.isClear && (isInOrder || (m_appendBase && term > 0)), entriesNames);
        previousTerm = term;
        if (term == 0) { // a placeholder in front of the log, unless it has a client's command
            fields.require(previous < base() || !read.holdsCommand, entriesNames);
            ++previous;
            return;
        }
        // An entry that knows its own index must be where prevLogIndex puts it.
        if (read.ownIndex > 0 && !m_lexicon->hasClientIndexes) {
            const qint64 offset = read.ownIndex - previous - std::ssize(entries);
            fields.require(std::exchange(m_entryOffset, offset).value_or(offset) == offset,
                           previousIndexNames);
        }
        entries.push_back(read.entry);
    };
    for (const QJsonValue value : list) {
        const QJsonArray numbers = value[u"#"].toArray();
        if (numbers.isEmpty())
            add(readEntry(value));
        for (const auto number : numbers) {
            const auto place = static_cast<std::size_t>(number.toInteger(-1));
            fields.require(place < m_numbered.size(), entriesNames);
            if (place < m_numbered.size())
                add(m_numbered[place]);
        }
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
        return key != u"ignore"
            && (value.isObject() || !value.toArray().isEmpty() || value.toString().endsWith(u" bytes"));
    };
    fields.require(!m_lexicon->lacksEntries, entriesNames);
    fields.require(list.isArray() || list.isNull() || (list.isUndefined() && !fields.any(isPayload)),
                   entriesNames);
    fields.require(!fields.any([](const QString& key, const QJsonValue& value) {
        return mentions(key, {"snapshot"}) && !value.isDouble() && !isUnset(value);
    }),
                   entriesNames);
    const bool isBare = list.toArray().isEmpty() && (mentions(name, {"heartbeat"}) || fields.numbers() <= 3);
    if (!isBare || fields.has(previousIndexNames)) {
        qint64 previous = fields.number(previousIndexNames);
        qint64 previousTerm = fields.number(previousTermNames);
        // There is nothing before an entry that calls itself the first, whatever the program writes for that.
        if (previous <= 0 && m_appendBase.value_or(0) == 0 && !m_lexicon->hasClientIndexes
            && fieldsOf(list[0].toObject()).find({"index", "logindex"}) == 1)
            m_voteBase = previous = previousTerm = 0;
        const qint64 stated = previous;
        append.entries = readEntries(list.toArray(), fields, previous, previousTerm);
        if (!append.entries.empty() && fields.unclear() == nullptr) {
            if (!m_appendBase) {
                m_appendBase = previousTerm <= 0 ? previous : base();
                m_hasTermAtStart = previousTerm > 0 && previous == base();
            }
            // Only the start of the log has no term, though some programs forget the term of a snapshot.
            const bool isAtStart =
                previous == base() && (previousTerm <= 0 || !m_beganEmpty || m_hasTermAtStart);
            const bool hasPlaceholder = previous != stated;
            fields.require(isAtStart || (previous > base() && !hasPlaceholder), previousIndexNames);
        }
        append.prevLogIndex = atLeastZero<Index>(
            (m_appendBase && previous != 0) || !append.entries.empty() || previousTerm > 0 ? previous - base()
                                                                                           : 0);
        append.prevLogTerm = atLeastZero<Term>(append.prevLogIndex.isZero() ? 0 : previousTerm);
    }
    if (m_lexicon->lacksCommit) {
        if (!std::exchange(m_hasNoticedCommit, true))
            m_notice(OutsideText::tr("No field of your AppendEntries follows the leader's commit index, so "
                                     "Raftarium skips the checks that need leaderCommit."));
    } else if (!isBare || fields.has(commitNames)) {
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
    Fields fields = fieldsOf(body);
    const bool isVote = request.kind == MessageKind::RequestVote || request.kind == MessageKind::PreVote;
    const Synonyms answerNames = isVote ? grantedNames : successNames;
    if (const Lexicon::Method* method = learned(type)) {
        addNumbers(fields, method->reply, body);
        if (const auto& answer = method->reply.answer; answer && !fields.find(answerNames).isBool()) {
            const QJsonValue value = valueAt(body, answer->path);
            const bool isYes = std::ranges::contains(answer->yes, value);
            // A value that the rehearsal has not shown might mean success too, so it is only a doubtful rejection.
            const bool isDoubtful = !isVote && !isYes && !std::ranges::contains(answer->no, value);
            if (answer->path.size() == 1)
                fields.ignore(answer->path.first());
            fields.add({{}, lettersOf(QLatin1String(*answerNames.begin())), isYes || isDoubtful}, true);
            fields.add({{}, QStringLiteral("mismatch"), isDoubtful}, true);
        }
    }
    // Under the paper's name, 0 and 1 need no rehearsal, which may have seen no denial.
    if (const qint64 granted = fields.find(answerNames).toInteger(-1);
        isVote && (granted == 0 || granted == 1))
        fields.add({{}, lettersOf(QLatin1String(*answerNames.begin())), granted == 1}, true);
    if (request.kind != MessageKind::InstallSnapshot)
        inferReply(fields, answerNames);
    if (!isVote && request.kind != MessageKind::InstallSnapshot && !fields.has(successNames))
        inferStatus(request, fields);
    Message message = readAnswer(request, fields);
    return checked(std::move(message), fields, type, body);
}

// A cluster begins with grants and acceptances. So a flag of unknown meaning says yes if it is true at first.
void Dialect::inferReply(Fields& fields, Synonyms answer)
{
    Fields inferred = fields;
    if (inferred.inferReply(answer)
        && !m_beganTrue.try_emplace(*answer.begin(), inferred.find(answer).toBool()).first->second)
        return;
    fields = std::move(inferred);
}

// A reply may have a status such as Err in place of a flag. A request at the start of the log shows the good one.
void Dialect::inferStatus(const Request& request, Fields& fields)
{
    const QJsonValue status =
        fields.find({"err", "error", "status", "result", "res", "code", "replycode", "outcome", "state"});
    if (!status.isDouble() && !status.isString())
        return;
    if (!m_goodStatus && request.previous.isZero()
        && fields.find(termNames).toInteger() <= static_cast<qint64>(request.term.value()))
        m_goodStatus = status;
    // Another status might mean success too, so it is only a doubtful rejection.
    fields.add({{}, QStringLiteral("success"), m_goodStatus.has_value()}, true);
    fields.add({{}, QStringLiteral("mismatch"), status != m_goodStatus}, true);
}

// In some programs "success" only means that the term is current, and another flag reports a mismatch.
bool Dialect::reportsMismatch(const Request& request, const Fields& fields)
{
    return fields.any([&](const QString& key, const QJsonValue& value) {
        const bool isNegative =
            mentions(key, {"conflict", "mismatch", "inconsist", "fail", "reject", "retry"});
        if (!value.isBool()
            || (isNegative ? !value.toBool()
                           : value.toBool() || !mentions(key, {"match", "consistent", "append"})))
            return false;
        // Nothing can mismatch at the start of a log, so a flag that objects there means something else.
        if (request.previous.isZero() && request.round != 0 && !m_goodStatus && key != u"mismatch")
            m_harmlessFlags.insert(key);
        return !m_harmlessFlags.contains(key);
    });
}

Message Dialect::readAnswer(const Request& request, Fields& fields)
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
    if (!isTermOnly && reportsMismatch(request, fields))
        return EntriesRejected{stated, request.previous, request.last, Term(), request.round};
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
