// SPDX-License-Identifier: MIT
#include "raftcore/trace/jsonlines.h"

#include "raftcore/files/errortext.h"
#include "raftcore/files/input.h"
#include "raftcore/trace/jsonin.h"

#include <algorithm>

namespace raft::trace {

namespace {

Error atLine(std::size_t line, std::string_view what)
{
    return Error{line == 0 ? Text(what) : files::ErrorText::tr("line %1: %2").arg(line, what)};
}

} // namespace

Result<JsonLines> JsonLines::parse(std::string_view text, std::size_t maxBytes)
{
    constexpr unsigned flags = rapidjson::kParseInsituFlag | rapidjson::kParseIterativeFlag
        | rapidjson::kParseValidateEncodingFlag | rapidjson::kParseFullPrecisionFlag;
    if (text.size() > maxBytes)
        return Error{files::ErrorText::tr("the file is longer than %1").arg(files::sizeText(maxBytes))};
    Result<std::string> clean = files::cleanJson(text);
    if (!clean)
        return clean.error();
    text = *clean;
    JsonLines lines;
    for (std::size_t place = 0; place < text.size(); ++place) {
        if (text[place] == '\0')
            return Error{files::ErrorText::tr("this is not JSON: it contains a zero byte; save text as UTF-8")};
        if (text[place] == '\n')
            lines.m_breaks.push_back(place);
    }
    lines.m_text = std::make_unique<std::string>(std::move(*clean));
    lines.m_document = std::make_unique<rapidjson::Document>();
    lines.m_document->ParseInsitu<flags>(lines.m_text->data());
    if (lines.m_document->HasParseError()) {
        const std::size_t lastByte = lines.m_text->size() - 1; // an unexpected end is on the last line, not after it
        const char* place = lines.m_text->data() + std::min(lines.m_document->GetErrorOffset(), lastByte);
        return atLine(lines.lineOfText(place), files::ErrorText::tr("this is not JSON: %1").arg(syntaxErrorText(lines.m_document->GetParseError())));
    }
    if (!isShallow(*lines.m_document))
        return Error{files::ErrorText::tr("the JSON is nested too deeply")};
    return lines;
}

std::size_t JsonLines::lineOfText(const char* place) const
{
    const auto offset = static_cast<std::size_t>(place - m_text->data());
    return static_cast<std::size_t>(std::lower_bound(m_breaks.begin(), m_breaks.end(), offset) - m_breaks.begin()) + 1;
}

std::size_t JsonLines::lineOfValue(const Json& value) const
{
    if (value.IsObject() && value.MemberCount() > 0)
        return lineOfText(value.MemberBegin()->name.GetString());
    if (value.IsString() && value.GetStringLength() > 0)
        return lineOfText(value.GetString());
    return value.IsArray() && !value.Empty() ? lineOfValue(value[0]) : 0;
}

std::size_t JsonLines::lineOf(const Json& object, std::string_view member) const
{
    if (!member.empty() && object.IsObject()) {
        for (const auto& each : object.GetObject()) {
            if (viewOf(each.name) == member)
                return lineOfText(each.name.GetString());
        }
    }
    return lineOfValue(object);
}

Error JsonLines::error(const Json& object, std::string_view member, std::string_view what) const
{
    return atLine(lineOf(object, member), (member.empty() ? "" : quoted(member) + " ") + std::string(what));
}

Error JsonLines::error(const JsonIn& in) const
{
    return atLine(in.object() ? lineOf(*in.object(), in.name()) : 0,
                  in.error().empty() ? files::ErrorText::tr("%1 is not known").arg(in.unknown().substr(std::min(in.unknown().find("“"), in.unknown().size()))) : Text(in.error()));
}

Result<Ok> JsonLines::only(const Json& object, const std::vector<std::string_view>& names) const
{
    for (auto member = object.MemberBegin(); member != object.MemberEnd(); ++member) {
        const std::string_view name = viewOf(member->name);
        const auto isTwice = [name](const auto& other) { return viewOf(other.name) == name; };
        if (std::any_of(object.MemberBegin(), member, isTwice))
            return atLine(lineOfText(member->name.GetString()), files::ErrorText::tr("“%1” appears twice").arg(name));
        if (std::ranges::contains(names, name))
            continue;
        std::string known;
        for (const std::string_view each : names)
            known += (known.empty() ? "" : ", ") + std::string(each);
        return atLine(lineOfText(member->name.GetString()), files::ErrorText::tr("“%1” is not known here; expected one of: %2").arg(name.substr(0, 40), known));
    }
    return Ok{};
}

std::optional<Duration> durationFromJson(const Json& value)
{
    if (value.IsString())
        return durationFromText(viewOf(value));
    if (!value.IsUint64() || value.GetUint64() > static_cast<std::uint64_t>(longestDuration.count()))
        return std::nullopt;
    return Duration(static_cast<std::int64_t>(value.GetUint64()));
}

} // namespace raft::trace
