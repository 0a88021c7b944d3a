// SPDX-License-Identifier: MIT
#pragma once

#include "ui/actions/palettecommand.h"

namespace ui {

// The words of a text, in lower case and without accents. A run of Chinese characters is one word.
QStringList searchWords(const QString& text);

// Splits a query into words and arguments. The split depends on the command: "leader" is a word in "make s2 leader"
// and a node in "pause leader", and 8 is a word in "figure 8" and a value in "delay 8".
class PaletteQuery {
public:
    struct Reading {
        QStringList words;
        PaletteArguments arguments;
        int score = 0; // for the parts that became arguments
    };

    PaletteQuery(const QString& text, const QStringList& nodes, const PaletteCatalog& catalog);

    std::vector<Reading> readingsFor(const PaletteCommand& command) const;

private:
    struct Token {
        QString text;
        std::optional<QStringList> nodes = {};
        bool isName = false; // of a node, so it cannot be a word
        std::optional<bool> on = {};
        std::optional<QString> unit = {}; // of a number; empty if it has none
        PaletteArguments::Shorthand shorthand = {};
    };

    bool takeNumber(std::size_t at, const PaletteCommand& command, PaletteArguments& arguments) const;
    Reading read(const PaletteCommand& command, unsigned choices) const;
    static bool isAmbiguous(const Token& token, const PaletteCommand& command);

    std::vector<Token> m_tokens;
};

} // namespace ui
