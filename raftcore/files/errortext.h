// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

// Never defined: lupdate ignores conditions, and takes the translation context from these declarations.
// It needs the global ones because it forgets the namespace in a function that returns a std:: type.
#ifdef RAFTARIUM_LUPDATE
struct ErrorText {
    Q_DECLARE_TR_FUNCTIONS(raft::files)
};
namespace files {
struct ErrorText {
    Q_DECLARE_TR_FUNCTIONS(raft::files)
};
} // namespace files
#endif

namespace raft::files {

// A translated message, for code that does not use Qt:
//     Error{ErrorText::tr("“%1” has more than %2 steps").arg(name, count)}
// Never use it for text that goes into a trace, which must not depend on the language.
class ErrorText : public std::string {
#ifdef RAFTARIUM_LUPDATE
    Q_DECLARE_TR_FUNCTIONS(raft::files)
#endif
public:
    static ErrorText tr(const char* source);

    // Fills in %1 to %9 in one pass, so a percent sign in a value stays as it is.
    template <class... Values>
    std::string arg(const Values&... values) const
    {
        return filled({spelled(values)...});
    }

private:
    explicit ErrorText(std::string text) : std::string(std::move(text)) { }
    static std::string spelled(std::string_view text)
    {
        return std::string(text);
    }
    static std::string spelled(std::uint64_t number)
    {
        return std::to_string(number);
    }
    static std::string spelled(std::int64_t number)
    {
        return std::to_string(number);
    }
    static std::string spelled(unsigned number)
    {
        return std::to_string(number);
    }
    static std::string spelled(int number)
    {
        return std::to_string(number);
    }
    std::string filled(std::initializer_list<std::string> values) const;
};

// Messages are in English until a translator is set. It is called from any thread.
using Translator = std::string (*)(const char* context, const char* source);
void setTranslator(Translator translator);

std::string systemReason(int errorNumber); // strerror() in the program's language
std::string sizeText(std::size_t bytes);   // "4 MiB"
Error cannotRead(std::string_view path, std::string_view reason);
Error cannotWrite(std::string_view path, std::string_view reason);

} // namespace raft::files
