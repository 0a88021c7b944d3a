// SPDX-License-Identifier: MIT
#pragma once

#include "ui/theme/choices.h"

#include <QImage>
#include <QMap>
#include <QStringList>

#include <functional>
#include <optional>
#include <set>
#include <vector>

// What is told of a scenario, as plain data: the views know nothing of how it is made.
namespace ui::scenarios {

struct Expected {
    QString text;
    bool isMet = true;
    QString instead; // what is there, where it is not met
    friend bool operator==(const Expected&, const Expected&) = default;
};

using Picks = std::set<std::size_t>; // positions of answers

struct Question { // the person predicts
    QString text;
    QStringList answers;
    Picks right; // empty without an answer key
    QString why;
    QStringList explanations{}; // one for each answer; may be empty
    QStringList refutations{};  // likewise: the variant that is played for the answer
    std::vector<Choices::Target> targets{}; // likewise: the node or entry that the answer stands for
    bool isMultiple = false;             // Any number of answers can be picked.
    friend bool operator==(const Question&, const Question&) = default;
};

struct Caption {
    std::uint64_t n = 0; // the last event before it
    raft::Time at{};
    QString text, why;
    std::optional<Question> question;
    std::vector<Expected> expected;
    bool isEnd = false; // behind the last words of the story
    QString task{};     // what the learner is asked to do here
    std::vector<QStringList> sheet{}; // lists that take the picture's place; each begins with its heading
    QString news{};           // of a challenge: a hint, or what the latest move did
    QString next{};           // the label of Next, unless it has its usual one
    bool isSkippable = false; // Next leaves the story here, although its task is not done.
    friend bool operator==(const Caption&, const Caption&) = default;
};

struct Story {
    QString title, variant; // variant: empty for the standard one
    std::vector<Caption> captions; // ascending; the last one is the end
    int words = 0;          // how many of them are captions, and not the end alone
    bool passed = true;     // all that was expected came
    QStringList failures;   // what did not, in words
    QString moral{};        // shown at the end
    bool isGuided = false;  // it introduces the picture part by part
    bool isOneQuestion = false; // of Ask me; it has no other captions to go to
    bool isChallenge = false;
    friend bool operator==(const Story&, const Story&) = default;
};

// What a scenario is about; in the order in which the gallery shows them.
enum class Group : std::uint8_t { Elections, Logs, Safety, Members, Clients, Disturbances, Others };

// A scenario as the gallery offers it.
struct Variant {
    QString id, title, about;
    QStringList rulesOff; // besides those that are off in the standard one: their titles
};

struct Offer {
    QString id; // a name or a path
    int number = 0;
    QString title, about;
    QStringList sections, dissertation; // of the paper, of Ongaro's dissertation: "§5.4.2"
    int captions = 0;
    std::vector<Variant> variants; // the standard one first
    Group group = Group::Others;
    QString question{}; // the first that it asks; a "{name}" in it stands for a node, which the run tells
    QString moral{};    // searched but never shown, because it answers the question
    QString chapter{};  // in a course; it replaces the group as the heading
    QString place{};    // in the course: "2.3"
    QString contents{}; // its topic and captions, which are searched for a whole phrase
    bool isExercise = false;
    bool isDone = false;
    bool isToRepeat = false; // A question was missed.
    int minutes = 0;         // only on the path, whose lessons come again in their chapters
};

// A scenario at its most telling moment. While that is being found out, both are empty.
struct Preview {
    QImage picture;
    QMap<QString, QString> names; // "leader" → "S3"
};
// Of a scenario and its variant, as large as that in pixels of the device.
using Previews = std::function<Preview(const QString& scenario, const QString& variant, QSize pixels)>;

// The question with the nodes in it; empty while they are not known.
QString questionOf(const Offer& offer, const Preview& preview);

} // namespace ui::scenarios
