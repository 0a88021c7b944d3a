// SPDX-License-Identifier: MIT
#include "raftcore/trace/json.h"

#include "raftcore/files/errortext.h"

#include <rapidjson/stringbuffer.h>
#include <rapidjson/writer.h>

#include <algorithm>

namespace raft::trace {

bool isShallow(const Json& json, int levels)
{
    if (levels == 0)
        return false;
    if (json.IsArray())
        return std::all_of(json.Begin(), json.End(), [=](const Json& item) { return isShallow(item, levels - 1); });
    return !json.IsObject() || std::all_of(json.MemberBegin(), json.MemberEnd(), [=](const auto& member) {
        return isShallow(member.value, levels - 1);
    });
}

std::string serialized(const Json& json)
{
    rapidjson::StringBuffer buffer;
    rapidjson::Writer writer(buffer);
    json.Accept(writer);
    return {buffer.GetString(), buffer.GetSize()};
}

std::string syntaxErrorText(rapidjson::ParseErrorCode code)
{
    switch (code) {
    case rapidjson::kParseErrorDocumentEmpty:
        return files::ErrorText::tr("the text is empty");
    case rapidjson::kParseErrorDocumentRootNotSingular:
        return files::ErrorText::tr("there is more text after the end");
    case rapidjson::kParseErrorValueInvalid:
        return files::ErrorText::tr("expected a value");
    case rapidjson::kParseErrorObjectMissName:
        return files::ErrorText::tr("expected a name in double quotes");
    case rapidjson::kParseErrorObjectMissColon:
        return files::ErrorText::tr("expected a colon after the name");
    case rapidjson::kParseErrorObjectMissCommaOrCurlyBracket:
        return files::ErrorText::tr("expected a comma or “}”");
    case rapidjson::kParseErrorArrayMissCommaOrSquareBracket:
        return files::ErrorText::tr("expected a comma or “]”");
    case rapidjson::kParseErrorStringUnicodeEscapeInvalidHex:
    case rapidjson::kParseErrorStringUnicodeSurrogateInvalid:
    case rapidjson::kParseErrorStringEscapeInvalid:
        return files::ErrorText::tr("a string contains a line break, a control character or an invalid escape");
    case rapidjson::kParseErrorStringMissQuotationMark:
        return files::ErrorText::tr("a string has no closing quote");
    case rapidjson::kParseErrorStringInvalidEncoding:
        return files::ErrorText::tr("a string contains an invalid character; save the file as UTF-8");
    case rapidjson::kParseErrorNumberTooBig:
    case rapidjson::kParseErrorNumberMissFraction:
    case rapidjson::kParseErrorNumberMissExponent:
        return files::ErrorText::tr("a number is malformed or too large");
    case rapidjson::kParseErrorNone:
    case rapidjson::kParseErrorTermination:
    case rapidjson::kParseErrorUnspecificSyntaxError:
        break;
    }
    return files::ErrorText::tr("syntax error");
}

} // namespace raft::trace
