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
    Value(std::string_view text);
    Value(const char* text) : Value(std::string_view(text)) { }
    Value(const std::string& text) : Value(std::string_view(text)) { }
    Value(const Text& text) : Value(text.toStdString()) { }
    template <class Item>
    Value(const std::vector<Item>& items) : m_json("[")
    {
        for (const Item& item : items)
            addItem(item);
        m_json += ']';
    }

    static Value object(const Members& members);
    static Value verbatim(std::string json)
    {
        Value value;
        value.m_json = std::move(json);
        return value;
    }

    [[nodiscard]] const std::string& json() const { return m_json; }

private:
    void addItem(const Value& item);

    std::string m_json = "null";
};

using Values = std::vector<Value>;

struct PageTr {
    RAFT_TR_CONTEXT(app::page)
};

} // namespace raft::page
