// SPDX-License-Identifier: MIT
#pragma once

#include <QHash>
#include <QJsonObject>
#include <QMap>
#include <QSet>

#include "app/addons/outside/host/lexicon.h"
#include "app/addons/outside/host/messagefields.h"
#include "raftcore/consensus/message.h"

#include <map>

namespace raft::outside {

// Translates the messages of one cluster of another program into ours (raftcore/trace/observe/messages.h). Programs
// name their fields and count their indexes in many ways. A message that is in any doubt becomes an unrecognized one.
// A field gets its meaning from the user, from the paper's names, from the lexicon, or else by a guess.
class Dialect {
public:
    using Names = std::map<QString, QString>; // as in Options::fields
    using Notice = std::function<void(const QString&)>;

    Dialect(const Names& names, Notice notice, std::shared_ptr<const Lexicon> lexicon = {});
    static QStringList standardNames();

    struct Request { // what is needed to read its reply
        MessageKind kind = MessageKind::Forward;
        Term term;
        Index previous, last;
        std::uint64_t round = 0;
        friend bool operator==(const Request&, const Request&) = default;
    };
    static Request summary(const Message& request);

    // A request, or a reply that names no request. `round` is 0 if no reply will name it.
    Message read(const NodeId& from, const QString& type, const QJsonObject& body, std::uint64_t round);
    Message readReply(const Request& request, const QString& type, const QJsonObject& body);
    // Numbers entries from 0, so that a list can name them (app/addons/outside/golab/shim/entries.go).
    void numberEntries(const QJsonArray& entries);
    // The term in which an unrecognized AppendEntries shows that its sender leads, or 0.
    Term ledTerm(const QString& type, const QJsonObject& body);

    // The user's names that no message has had so far, although every cluster sends what they stand for.
    QStringList unseenNames() const { return m_unseen.values(); }

    // The keys of Maelstrom's lin-kv workload are integers, and many nodes accept nothing else. So a key such as "x"
    // travels as a large number, which no other key has.
    int keyNumber(const QString& key);
    // "set x 3", "get x" or "cas x 3 4" for a request of that workload; empty for other values.
    QString keyValueCommand(const QJsonValue& value) const;

private:
    using Fields = MessageFields;
    struct ReadEntry {
        EntryPtr entry;
        qint64 ownIndex = 0;
        bool isClear = false, holdsCommand = false;
    };

    QString plain(const QString& name);
    Message readVote(const NodeId& from, const QString& name, Fields& fields);
    Message readAppend(const NodeId& from, const QString& name, Fields& fields, std::uint64_t round);
    ReadEntry readEntry(const QJsonValue& value);
    Entries readEntries(const QJsonArray& list, Fields& fields, qint64& previous, qint64 previousTerm);
    Message readAnswer(const Request& request, Fields& fields);
    Fields fieldsOf(const QJsonObject& object);
    const Lexicon::Method* learned(const QString& type) const;
    void addNumbers(Fields& fields, const Lexicon::Meanings& meanings, const QJsonObject& body);
    void inferReply(Fields& fields, Synonyms answer);
    void inferStatus(const Request& request, Fields& fields);
    bool reportsMismatch(const Request& request, const Fields& fields);
    Message checked(Message message, const Fields& fields, const QString& type, const QJsonObject& body);
    qint64 base() const { return m_appendBase.value_or(m_voteBase.value_or(0)); }

    QHash<QString, QString> m_names, m_plain;
    QMap<QString, QString> m_unseen; // as they were typed, by their letters
    QHash<QString, int> m_keyNumbers;
    QHash<int, QString> m_keyNames;
    std::vector<ReadEntry> m_numbered;
    Notice m_notice;
    std::shared_ptr<const Lexicon> m_lexicon; // never null
    QSet<QString> m_noticed, m_harmlessFlags;
    std::optional<QJsonValue> m_goodStatus;
    std::map<std::string_view, bool> m_beganTrue;                 // by the standard name of an answer
    std::optional<qint64> m_voteBase, m_appendBase, m_commitBase; // what these indexes are for an empty log
    std::optional<qint64> m_entryOffset;                          // of an entry's own index from its position
    bool m_beganEmpty = true, m_flagsPreVotes = false, m_hasNoticedCommit = false;
    bool m_hasTermAtStart = false; // the very first entry was sent with a prevLogTerm
};

QString lettersOf(const QString& name);    // Names that differ only in case or punctuation are the same.
QString jsonText(const QJsonValue& value); // a string without its quotes, and anything else as compact JSON

} // namespace raft::outside
