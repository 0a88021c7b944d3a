// SPDX-License-Identifier: MIT
#pragma once

#include <QJsonObject>
#include <QStringList>

#include <functional>
#include <vector>

namespace raft::outside {

// Each list begins with the standard name. The others are in lower case, most specific first.
using Synonyms = std::initializer_list<const char*>;
inline const Synonyms termNames{"term",       "currentterm",   "curterm",      "currterm",
                                "leaderterm", "candidateterm", "followerterm", "voterterm",
                                "replyterm",  "myterm",        "termid",       "termnumber"};
inline const Synonyms lastIndexNames{"lastLogIndex",   "lastindex", "candidatelastlogindex",
                                     "lastentryindex", "logindex",  "loglength",
                                     "loglen"};
inline const Synonyms lastTermNames{"lastLogTerm", "lastterm", "candidatelastlogterm", "lastentryterm",
                                    "logterm"};
inline const Synonyms grantedNames{"voteGranted", "granted", "votegrant", "isvotegranted",
                                   "isgranted",   "grant",   "grantvote", "success",
                                   "agree",       "accept",  "vote",      "ok"};
inline const Synonyms previousIndexNames{"prevLogIndex", "prelogindex",      "previndex",
                                         "preindex",     "previouslogindex", "prefixlen"};
inline const Synonyms previousTermNames{"prevLogTerm", "prelogterm",      "prevterm",
                                        "preterm",     "previouslogterm", "prefixterm"};
inline const Synonyms entriesNames{"entries", "logentries", "logs", "log", "entrys", "entry", "suffix"};
inline const Synonyms commitNames{"leaderCommit",   "leadercommitindex", "leadercommitted",
                                  "committedindex", "commitindex",       "commit"};
inline const Synonyms successNames{"success",   "succeeded", "succeed", "succ",
                                   "issuccess", "accepted",  "accept",  "ok"};
inline const Synonyms matchNames{"matchIndex", "matchedindex", "match", "ack"};
inline const Synonyms snapshotIndexNames{"lastIncludedIndex", "lastincludeindex", "snapshotindex",
                                         "lastsnapshotindex", "lastindex"};
inline const Synonyms snapshotTermNames{"lastIncludedTerm", "lastincludeterm", "snapshotterm",
                                        "lastsnapshotterm", "lastterm"};
inline const Synonyms commandNames{"command", "cmd", "op", "operation", "data", "value", "request"};
inline const Synonyms preVoteNames{"preVote", "isprevote", "pre", "ispre"};

bool mentions(const QString& name, Synonyms words);

// The fields of one object of another program. It remembers the first field that was needed and unclear.
class MessageFields {
public:
    using Test = std::function<bool(const QString& plainName, const QJsonValue& value)>;
    struct Field {
        QString name, plain; // as the program wrote it; in lower case and without punctuation
        QJsonValue value;
        bool isTaken = false; // its meaning is known
    };
    // A field that the user has named with --field is `isNamed`, and hides others of that name.
    void add(Field field, bool isNamed);
    void ignore(const QString& name); // as the program wrote it

    // These give standard names to fields that have none, by their types, their values and parts of their names.
    enum class Request : std::uint8_t { Vote, Append, Snapshot };
    void inferRequest(Request kind, qint64 sender);
    void inferEntry();
    // Returns true if only its type tells which field is the answer, so that true might also mean no.
    bool inferReply(Synonyms answer);

    QJsonValue find(Synonyms names) const;
    bool has(Synonyms names) const { return !find(names).isUndefined(); }
    qint64 number(Synonyms names, qint64 least = -2);
    bool flag(Synonyms names);
    bool any(const Test& matches) const;
    std::ptrdiff_t numbers() const;

    void require(bool isClear, Synonyms names);
    const char* unclear() const { return m_unclear; }
    bool isUnclearMissing() const { return m_isMissing; }
    QStringList candidates() const; // the fields of unknown meaning that have the type of the unclear one

private:
    std::ptrdiff_t placeOf(Synonyms names) const; // -1 if there is none
    bool take(Synonyms names);
    bool takeOnly(Synonyms names, const Test& fits);
    std::vector<Field*> untaken(const Test& fits);
    void inferEntries();

    std::vector<Field> m_fields;
    const char* m_unclear = nullptr;
    bool m_isMissing = false;
};

} // namespace raft::outside
