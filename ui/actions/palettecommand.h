// SPDX-License-Identifier: MIT
#pragma once

#include <QHash>
#include <QRegularExpression>
#include <QStringList>

#include <functional>
#include <optional>
#include <vector>

namespace ui {

class ActionRegistry;

// What a query says besides the name of a command.
struct PaletteArguments {
    struct Shorthand { // a word that stands for nodes: a data center, or a selector such as "leader"
        QString word;
        QStringList nodes;
        bool isSelector = false;
    };

    // "s1 s2 | s3" has two sides. In "to s2", the first is empty and means all nodes.
    QList<QStringList> sides;
    bool oneWay = false;    // from the first side to the second: "s1 -> s2", "to s2 from s1"
    QString emptySelector;  // "leader" while there is no leader
    QStringList values;     // with units: "200ms", "5%"
    QString lasts, every;   // "for 200ms every 1s"
    std::optional<bool> on; // "enable", "off"
    QString text;           // what PaletteCommand::textPattern captured
    QList<Shorthand> shorthands;

    QStringList nodes() const;                  // of all sides, each node once
    void restoreShorthands(bool withSelectors); // puts their words in the place of their nodes
};

// A command with its arguments filled in.
struct PaletteOffer {
    QString reason = {}; // why it is disabled
    std::function<void()> run = {};
    QString title = {}; // replaces the command's title and the list of nodes
};

struct PaletteCommand {
    enum class Nodes : std::uint8_t {
        None,
        Optional,
        Required, // the selected node if the query names none
        Links,    // all links, the links of some nodes, or the links between two sides
        TwoSides,
        Groups // any number of sides; "s1 s2" is one side
    };

    QString id, title, description, category, icon, shortcut;
    // Other ways to ask for it. "|" separates alternatives for one word: "slow disk|fsync".
    QStringList phrases;
    Nodes nodes = Nodes::None;
    QStringList defaults;      // one for each value that it takes; the first gives the unit
    bool asksForValue = false; // Return proposes the defaults instead of running with them
    bool isTimed = false;      // takes "for" and "every"
    // It gets a data center by its name. If it repeats, it also gets selectors, which choose again in each round.
    bool takesShorthands = false;
    bool alwaysRepeats = false;
    bool isSwitch = false; // takes "on" and "off"
    bool checked = false;
    bool harmful = false;
    bool switchesRule = false;
    int bias = 0; // added to its score; a matching word is worth 20
    // It is offered only for queries that match. The last group is the text, and a group `node` may name a node.
    // A query that also matches a group `verb` can mean nothing else.
    std::optional<QRegularExpression> textPattern;
    std::function<PaletteOffer(const PaletteArguments&)> offer;
    std::function<std::optional<QString>()> unavailable = {}; // why no choice of nodes can enable it
};

// Everything that the palette can find.
struct PaletteCatalog {
    std::vector<PaletteCommand> commands;
    QList<QStringList> synonyms;
    QStringList groups; // the names of data centers, which `select` knows too
    // The nodes that a lower-case word such as "leader" stands for now; nothing if the word is not a selector.
    std::function<std::optional<QStringList>(const QString& word)> select;

    static PaletteCatalog of(ActionRegistry& registry); // one command for each action
    PaletteCommand* find(const QString& id);
};

} // namespace ui
