// SPDX-License-Identifier: MIT
#pragma once

#include "ui/actions/palettequery.h"

#include <QSet>

#include <unordered_map>

namespace ui {

struct PaletteMatch {
    enum class Fit : std::uint8_t {
        Guess,   // a typo, an unknown word or scattered letters
        Partial, // every word of the query belongs to the command
        Exact    // the query is the command's title or one of its phrases, in any order
    };

    const PaletteCommand* command = nullptr;
    PaletteArguments arguments = {};
    Fit fit = Fit::Guess;
    int score = 0;
};

// Finds the commands of a catalog by their words.
class PaletteSearch {
public:
    explicit PaletteSearch(PaletteCatalog catalog);
    Q_DISABLE_COPY_MOVE(PaletteSearch)

    // In the order of the catalog. It returns guesses only if nothing fits better.
    std::vector<PaletteMatch> find(const QString& query, const QStringList& nodes) const;

private:
    struct Word {
        QString text, stem;
        QString meaning;       // the same for all synonyms
        bool isFiller = false; // "the", "make": a query may add it freely
    };
    using Alternatives = std::vector<const Word*>;
    struct Phrase {
        std::vector<Alternatives> places;
        bool isTitle = false; // a query may leave out its fillers
    };
    struct Entry {
        std::vector<Phrase> phrases;
        QSet<QString> related; // the meanings of all phrases, the menu and the id
    };

    const Word& wordOf(const QString& text) const;
    Entry entryOf(const PaletteCommand& command) const;
    int likeness(const Word& typed, const Alternatives& place) const;
    std::optional<PaletteMatch> compare(const PaletteQuery::Reading& reading, const Phrase& phrase,
                                        const Entry& entry) const;
    std::optional<PaletteMatch> bestMatch(const PaletteQuery& query, std::size_t index) const;

    PaletteCatalog m_catalog;
    QHash<QString, QString> m_meanings;                // by stem
    QHash<QString, QStringList> m_synonyms;            // by meaning
    mutable std::unordered_map<QString, Word> m_words; // phrases point into it
    std::vector<Entry> m_entries;                      // one for each command
};

} // namespace ui
