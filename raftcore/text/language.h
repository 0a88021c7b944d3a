// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/text/text.h"

namespace raft {

// Where a Text gets its translations and its punctuation. This base class, which is in use until a program
// chooses another, gives the source strings and writes numbers and lists as the C locale does.
class Language {
public:
    virtual ~Language() = default;

    static const Language& current();
    static void use(
        const Language* language); // It must stay alive while it is in use. Null selects the base class.

    // Any thread may call these. A translation may still contain %n.
    virtual std::string translation(const char* context, const char* source, const char* comment,
                                    int count) const;
    virtual std::string decimalPoint() const { return "."; }
    virtual std::string groupSeparator() const { return {}; }
    virtual Text list(std::span<const Text> items) const { return Text::join(items, ", "); }
};

// Follows QCoreApplication's translators and the default QLocale from now on. It is not a part of the engine.
void useQtLanguage();

} // namespace raft
