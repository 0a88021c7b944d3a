// SPDX-License-Identifier: MIT
#pragma once

#include <QJsonObject>
#include <QStringList>

#include <map>
#include <optional>
#include <vector>

namespace raft::outside {

// What the messages of one program mean, as far as its probed state has shown it. Names play no part in that: a field
// is leaderCommit if it moves with its sender's commit index, and a value means "granted" if it comes just when the
// voter has recorded that vote. golab/lockstep/rehearsal.h collects the evidence, and Dialect reads by the result.
struct Lexicon {
    using Path = QStringList; // to a field, such as Snapshot, Metadata, Index

    struct Number {
        Path path;
        qint64 offset = 0; // of the field from the state, in which the first entry has index 1
    };
    struct Answer {
        Path path;
        std::vector<QJsonValue> yes, no;
    };
    struct Meanings {
        std::map<std::string_view, Number> numbers; // by their standard names (messagefields.h)
        std::optional<Answer> answer;               // only in a reply
        bool overridesNames = false;                // the names alone have left some message unreadable
    };
    struct Method {
        QString standardName; // "RequestVote", "AppendEntries" or "InstallSnapshot"
        Meanings request, reply;
    };

    std::map<QString, Method> methods; // by the program's names
    // The followers got these, but by no field that we can read.
    bool lacksEntries = false, lacksCommit = false;
    // An entry's own index is not its position in the log, as in a lab that hides its no-op entries from the tester.
    bool hasClientIndexes = false;
};

// One message, and the value that a field of a certain meaning must have in it.
struct Evidence {
    QJsonObject body;
    qint64 truth = 0; // 1 or 0 for an answer
};

// Each returns nothing if no field fits, or if the evidence cannot tell two fields apart.
std::optional<Lexicon::Number> learnTerm(const std::vector<Evidence>& evidence);
std::optional<Lexicon::Number> learnIndex(const std::vector<Evidence>& evidence);
std::optional<Lexicon::Answer> learnAnswer(const std::vector<Evidence>& evidence);

QJsonValue valueAt(const QJsonObject& body, const Lexicon::Path& path);

} // namespace raft::outside
