// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/text/language.h"

#include <map>
#include <optional>
#include <tuple>

namespace raft {

// A language for a program without Qt. It reads the .qm file that lrelease makes of a .ts file.
class Catalog final : public Language {
public:
    static std::optional<Catalog> fromQm(std::string_view bytes); // Nothing if they are not a whole .qm file.
    // Only the fields that fromQm() reads. Qt cannot use the result, because it lacks the table of hashes.
    static std::string withoutIndex(std::string_view qm);

    std::string translation(const char* context, const char* source, const char* comment,
                            int count) const override;
    std::string decimalPoint() const override;
    std::string groupSeparator() const override;
    Text list(std::span<const Text> items) const override;

private:
    bool readMessages(std::string_view bytes);
    std::size_t pluralForm(int count) const;
    std::string translate(const char* context, const char* source, const char* comment) const
    {
        return translation(context, source, comment, -1);
    }

    using Key = std::tuple<std::string, std::string, std::string>; // context, source, comment
    std::map<Key, std::vector<std::string>, std::less<>> m_forms;
    std::string m_pluralRules;
};

} // namespace raft
