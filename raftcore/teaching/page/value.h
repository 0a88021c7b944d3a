// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/types.h"
#include "raftcore/text/text.h"
#include "raftcore/trace/json.h"

namespace raft::page {

// A piece of JSON for the page.
class Value {
public:
    using Members = std::vector<std::pair<std::string_view, Value>>;

    Value() = default;
    Value(bool truth) : m_json(truth ? "true" : "false") { }
    Value(std::integral auto number) : m_json(std::to_string(number)) { }
    Value(Duration time) : Value(time.count()) { }
    Value(std::string_view text)
        : m_json(trace::serialized(
              trace::Json(rapidjson::StringRef(text.empty() ? "" : text.data(), text.size()))))
    { }
    Value(const char* text) : Value(std::string_view(text)) { }
    Value(const std::string& text) : Value(std::string_view(text)) { }
    Value(const Text& text) : Value(text.toStdString()) { }
    template <class Item>
    Value(const std::vector<Item>& items) : m_json("[")
    {
        for (const auto& item : items)
            m_json.append(m_json.size() > 1 ? "," : "").append(Value(item).m_json);
        m_json += ']';
    }

    static Value object(const Members& members)
    {
        std::string json = "{";
        for (const auto& [name, value] : members)
            json.append(json.size() > 1 ? "," : "")
                .append(Value(name).m_json)
                .append(":")
                .append(value.m_json);
        return verbatim(json + '}');
    }
    static Value verbatim(std::string json)
    {
        Value value;
        value.m_json = std::move(json);
        return value;
    }

    [[nodiscard]] const std::string& json() const { return m_json; }

private:
    std::string m_json = "null";
};

using Values = std::vector<Value>;

struct PageTr {
    RAFT_TR_CONTEXT(app::page)
};

} // namespace raft::page
