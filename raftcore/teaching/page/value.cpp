// SPDX-License-Identifier: MIT
#include "raftcore/teaching/page/value.h"

#include <rapidjson/writer.h>

namespace raft::page {

namespace {

// One of RapidJSON's output streams. A film has millions of strings, so none of them gets a buffer of its own.
struct Appender {
    using Ch = char;
    std::string& json;
    void Put(char character) { json += character; }
    void Flush() { }
};

void appendQuoted(std::string& json, std::string_view text)
{
    Appender appender{json};
    rapidjson::Writer<Appender>(appender).String(text.empty() ? "" : text.data(),
                                                 static_cast<rapidjson::SizeType>(text.size()));
}

} // namespace

Value::Value(std::string_view text) : m_json()
{
    m_json.reserve(text.size() + 2);
    appendQuoted(m_json, text);
}

Value Value::object(const Members& members)
{
    std::string json = "{";
    for (const auto& [name, value] : members) {
        if (json.size() > 1)
            json += ',';
        appendQuoted(json, name);
        json += ':';
        json += value.m_json;
    }
    json += '}';
    return verbatim(std::move(json));
}

void Value::addItem(const Value& item)
{
    if (m_json.size() > 1)
        m_json += ',';
    m_json += item.m_json;
}

} // namespace raft::page
