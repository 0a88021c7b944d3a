// SPDX-License-Identifier: MIT
#include "raftcore/text/language.h"

#include <atomic>

namespace raft {

namespace {

std::atomic<const Language*> chosenLanguage{nullptr};

} // namespace

const Language& Language::current()
{
    static const Language sources;
    const Language* chosen = chosenLanguage;
    return chosen != nullptr ? *chosen : sources;
}

void Language::use(const Language* language)
{
    chosenLanguage = language;
}

std::string Language::translation(const char*, const char* source, const char*, int) const
{
    return source;
}

} // namespace raft
