// SPDX-License-Identifier: MIT
#include "app/addons/import/shape.h"

#include "raftcore/files/limits.h"
#include "raftcore/text/ascii.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>

namespace raft::trace::logs {

namespace {

// Many course logs are in Chinese. Longer phrases come before their prefixes.
// clang-format off
constexpr std::pair<std::string_view, std::string_view> vocabulary[] = {
    {"→", "->"}, {"←", "<-"}, {"，", ","}, {"。", ","}, {"；", ","}, {"！", ","}, {"？", "?"},
    {"成为", "become"}, {"变为", "become"}, {"变成", "become"}, {"转为", "become"}, {"换为", "become"},
    {"换成", "become"}, {"化为", "become"}, {"升为", "become"}, {"级为", "become"}, {"选为", "become"},
    {"改为", "become"}, {"置为", "become"}, {"成了", "become"}, {"转成", "become"}, {"主节点", "leader"},
    {"当选", "elected"}, {"选举成功", "wins election"}, {"竞选成功", "wins election"}, {"赢得", "wins"},
    {"领导", "leader"}, {"候选", "candidate"}, {"跟随", "follower"}, {"追随", "follower"},
    {"任期", "term"}, {"节点", "node"}, {"结点", "node"}, {"服务器", "server"}, {"当前", "current"},
    {"竞选成为", "try become"}, {"竞选为", "try become"},
    {"试图", "try"}, {"试着", "try"}, {"企图", "try"}, {"争取", "try"}, {"竞争", "try"}, {"申请", "try"},
    {"准备", "want"}, {"打算", "want"}, {"希望", "want"}, {"期望", "want"}, {"计划", "want"}, {"意图", "want"},
    {"放弃", "give up"}, {"取消", "abort"}, {"等待", "wait"}, {"如果", "if"}, {"是否", "if"}, {"能否", "if"},
    {"可能", "may"}, {"才能", "would"},
    {"发起", "start"}, {"开始", "start"}, {"选举", "election"}, {"竞选", "election"}, {"超时", "timeout"},
    {"投票给", "vote for"}, {"投给", "vote for"}, {"投票", "vote"}, {"请求", "request"}, {"回复", "reply"},
    {"拒绝", "reject"}, {"同意", "agree"}, {"发送", "send"}, {"收到", "receive"}, {"心跳", "heartbeat"},
    {"来自", "from"}, {"向", "to"}, {"给", "to"}, {"日志", "log"}, {"命令", "command"}, {"客户", "client"},
    {"发现", "finds"}, {"尝试", "try"}, {"失败", "failed"}, {"其他", "other"}, {"想", "want"},
    {"不", "not"}, {"没", "not"}, {"未", "not"}, {"无法", "not"},
};
// clang-format on

bool isDigit(char c)
{
    return c >= '0' && c <= '9';
}
bool isUpper(char c)
{
    return c >= 'A' && c <= 'Z';
}
bool isLower(char c)
{
    return c >= 'a' && c <= 'z';
}
bool isLetter(char c)
{
    return isUpper(c) || isLower(c);
}

// `before` ends with the key of a field.
Shape::Hint hintOfKey(std::string_view before)
{
    if (before.ends_with('"') || before.ends_with('\''))
        before.remove_suffix(1);
    std::string key;
    for (; !before.empty() && (isLetter(before.back()) || std::string_view("_-.").contains(before.back()));
         before.remove_suffix(1)) {
        if (isLetter(before.back()))
            key.insert(key.begin(), toAsciiLower(before.back()));
    }
    const bool isId = key.ends_with("id");
    key.resize(key.size() - (isId ? 2 : 0));
    constexpr std::array<std::string_view, 13> writers{"node",    "server", "me",      "rfme", "self",
                                                       "my",      "local",  "this",    "raft", "raftnode",
                                                       "replica", "member", "instance"};
    constexpr std::array<std::string_view, 6> prepositions{" to ", " from ", " for ", " by ", "-> ", "<- "};
    constexpr std::array<std::string_view, 8> others{"candidate", "follower", "peer", "node",
                                                     "server",    "from",     "to",   "for"};
    if ((isId && key.empty()) || std::ranges::contains(writers, key))
        return std::ranges::any_of(prepositions, [before](auto word) { return before.ends_with(word); })
            ? Shape::Plain
            : Shape::Writer;
    if (key.ends_with("leader"))
        return Shape::Leader;
    return isId || std::ranges::any_of(others, [&key](auto word) { return key.ends_with(word); })
        ? Shape::Other
        : Shape::Plain;
}

// Whether the text after a number is what it counts: " followers", " of 3 servers" or " new entries".
bool isCounted(std::string_view rest)
{
    const auto drop = [&rest](std::string_view letters) {
        rest.remove_prefix(std::min(rest.find_first_not_of(letters), rest.size()));
    };
    for (const std::string_view word :
         {"/", " out ", " of ", " other ", " more ", " remaining ", " new ", " log "}) {
        if (rest.starts_with(word)) {
            rest.remove_prefix(word.size());
            drop("0123456789 ");
            rest = {rest.data() - 1, rest.size() + 1}; // with the blank
        }
    }
    if (!rest.starts_with(' '))
        return false;
    std::string noun;
    for (drop(" "); !rest.empty() && isLetter(rest.front()); rest.remove_prefix(1))
        noun += toAsciiLower(rest.front());
    drop(" ");
    constexpr std::array<std::string_view, 8> parties{"followers", "peers",   "nodes",  "servers",
                                                      "replicas",  "members", "voters", "candidates"};
    if (std::ranges::contains(parties, noun))
        return !rest.starts_with('=');
    // These are also labels and verbs: "to 2 entries: []" and "2 votes for 1".
    return (noun == "entries" || noun == "logs"
            || (noun == "votes" && !rest.starts_with("for ") && !rest.starts_with("to ")))
        && rest.find_first_of("=:[{0123456789") != 0;
}

class Shaper {
public:
    explicit Shaper(std::string_view text) : m_text(text) { }

    Shape read()
    {
        m_shape.words.push_back(' ');
        while (m_at < m_text.size()) {
            const char c = m_text[m_at];
            const std::size_t taken = c == ' ' ? 1 : address();
            m_at += taken > 0 ? taken : isLetter(c) ? word() : isDigit(c) ? number() : symbol();
        }
        return std::move(m_shape);
    }

private:
    char peek(std::size_t offset) const
    {
        return m_at + offset < m_text.size() ? m_text[m_at + offset] : '\0';
    }
    char behind(std::size_t offset) const { return m_at >= offset ? m_text[m_at - offset] : ' '; }
    std::size_t skip(std::size_t offset, bool (*matches)(char)) const
    {
        while (matches(peek(offset)))
            ++offset;
        return offset;
    }
    void add(std::string_view token)
    {
        for (const char c : token)
            m_shape.words += toAsciiLower(c);
        m_shape.words += ' ';
    }

    // Of the number that begins here. A field's value may be quoted and have a prefix, as in "id": "node-2".
    Shape::Hint hint(std::size_t size) const
    {
        std::size_t back = 1;
        while (isLetter(behind(back)) || behind(back) == '-' || behind(back) == '_')
            ++back;
        const std::size_t sign =
            back > m_at ? std::string_view::npos : m_text.find_last_not_of(" \"'", m_at - back);
        const Shape::Hint field =
            sign != std::string_view::npos && (m_text[sign] == '=' || m_text[sign] == ':')
            ? hintOfKey(m_text.substr(0, sign))
            : Shape::Plain;
        if (field != Shape::Plain)
            return field;
        const std::string_view rest = m_text.substr(m_at + size);
        const std::string& words = m_shape.words;
        if ((rest.starts_with(": ") || rest.starts_with("]: ") || rest.starts_with("): "))
            && (words.contains(" from ") || words.contains(" <- ")))
            return Shape::Speaker;
        return isCounted(rest) ? Shape::Count : Shape::Plain;
    }

    // The length of the host in "localhost:5002", "10.0.0.2:7000", "[::]:7000" or " on :7000".
    std::optional<std::size_t> hostLength() const
    {
        const std::string_view rest = m_text.substr(m_at);
        if (rest.starts_with("localhost"))
            return std::string_view("localhost").size();
        if (isDigit(peek(0))) {
            const std::size_t end = skip(0, [](char c) { return isDigit(c) || c == '.'; });
            return std::ranges::count(rest.substr(0, end), '.') == 3 ? std::optional(end) : std::nullopt;
        }
        if (peek(0) == '[') {
            const std::size_t end =
                skip(1, [](char c) { return isDigit(c) || c == ':' || (c >= 'a' && c <= 'f'); });
            return peek(end) == ']' && rest.substr(0, end).contains("::") ? std::optional(end + 1)
                                                                          : std::nullopt;
        }
        if (peek(0) != ':' || isLetter(behind(1)) || isDigit(behind(1)))
            return std::nullopt;
        constexpr std::array<std::string_view, 8> before{" node ", " server ", " peer ", " on ",
                                                         " at ",   " to ",     " from ", " for "};
        const bool isPort = skip(1, isDigit) > 4
            && std::ranges::any_of(before,
                                   [this](std::string_view word) { return m_shape.words.ends_with(word); });
        return isPort ? std::optional<std::size_t>(0) : std::nullopt;
    }

    // These return the number of bytes that they have read.
    std::size_t address()
    {
        const std::optional<std::size_t> host = hostLength();
        const bool hasPort = host && peek(*host) == ':' && isDigit(peek(*host + 1));
        const bool isBarePort = !host && m_shape.words.ends_with(" port ") && skip(0, isDigit) >= 4;
        if (!hasPort && !isBarePort)
            return 0;
        const std::size_t size = skip(hasPort ? *host + 1 : 0, isDigit);
        if (isBarePort)
            m_shape.words.resize(m_shape.words.size() - std::string_view("port ").size());
        if (m_shape.words.ends_with(" # ") && (behind(1) == '(' || behind(1) == '[' || behind(1) == '@'))
            add("at"); // "node 1 (localhost:5001)"
        add("hostport #");
        m_shape.addresses.emplace_back(m_shape.numbers.size(),
                                       std::string(isBarePort ? ":" : "").append(m_text.substr(m_at, size)));
        m_shape.numbers.push_back(Shape::unusable);
        m_shape.offsets.push_back(m_at);
        m_shape.hints += static_cast<char>(hint(size));
        return size;
    }

    std::size_t word()
    {
        if (!isLetter(behind(1)) && !isDigit(behind(1))) {
            const std::size_t name =
                skip(0, [](char c) { return isLetter(c) || isDigit(c) || c == '_' || c == '/'; });
            if (m_text.substr(m_at + name).starts_with(".go:"))
                return skip(name + 4, isDigit);
            if (name > 40) // a random command
                return m_text.size();
        }
        for (const std::string_view variable : {"otedFor", "oteFor", "oted_for"}) { // not a new vote
            if (m_text.substr(m_at + 1).starts_with(variable)) {
                add("votedfor");
                return variable.size() + 1;
            }
        }
        const std::size_t capitals = skip(0, isUpper);
        const std::size_t size =
            capitals > 1 && isLower(peek(capitals)) ? capitals - 1 : skip(capitals, isLower);
        for (const std::string_view negation : {"'t", "’t"}) {
            if (m_text.substr(m_at + size).starts_with(negation)) {
                add("not");
                return size + negation.size();
            }
        }
        add(m_text.substr(m_at, size));
        return size;
    }

    std::size_t number()
    {
        std::size_t size = skip(0, isDigit);
        const bool isDate = size == 4 && (peek(4) == '/' || peek(4) == '-') && skip(5, isDigit) == 7
            && peek(7) == peek(4) && skip(8, isDigit) == 10;
        if (isDate)
            return skip(8, isDigit);
        std::int64_t value = Shape::unusable;
        const bool isNegative = behind(1) == '-' && std::string_view(" :=[({").contains(behind(2));
        if (peek(size) == '.' && isDigit(peek(size + 1))) {
            size = skip(size, [](char c) { return isDigit(c) || c == '.'; });
        } else if (size <= 12 && !isNegative) {
            std::from_chars(m_text.data() + m_at, m_text.data() + m_at + size, value);
        }
        add("#");
        m_shape.numbers.push_back(value);
        m_shape.offsets.push_back(m_at);
        m_shape.hints += static_cast<char>(hint(size));
        return size;
    }

    std::size_t bracket(std::string_view rest)
    {
        if (peek(1) == '{')
            return std::min(rest.find("}]"), rest.size());
        const std::size_t end = skip(1, [](char c) { return isLetter(c) || c == '_' || c == '.'; });
        if (peek(end) != ']' || end < 3)
            return 1;
        const std::size_t start = m_shape.words.size();
        add(rest.substr(1, end - 1));
        const std::string_view name = std::string_view(m_shape.words).substr(start);
        if (name != "leader " && name != "candidate " && name != "follower " && name != "term "
            && name != "node " && name != "server " && name != "id ")
            m_shape.words.insert(start, 1, '@');
        return end;
    }

    // Structured logs quote their keys and their message. Other quoted sentences are somebody's data.
    std::size_t quotation(std::string_view rest)
    {
        const std::size_t end = rest.find(rest.front(), 1);
        if (end == std::string_view::npos || m_at == m_closingQuote)
            return 1;
        const std::string& words = m_shape.words;
        if (rest.find(' ') > end || words.ends_with(" msg ") || words.ends_with(" message ")
            || words.ends_with(" event ")) {
            m_closingQuote = m_at + end;
            return 1;
        }
        m_shape.quoted += rest.substr(0, end);
        return end + 1;
    }

    std::size_t symbol()
    {
        const std::string_view rest = m_text.substr(m_at);
        const char c = rest.front();
        if (c == '[')
            return bracket(rest);
        if (c == '"' || (c == '\'' && !isLetter(behind(1)) && !isDigit(behind(1))))
            return quotation(rest);
        if (rest.starts_with("'s "))
            return 2;
        if (c == '>' && (behind(1) == '-' || behind(1) == '='))
            add("->");
        else if (rest.starts_with("<-"))
            add("<-");
        else if (rest.starts_with("!="))
            add("not");
        else if (c == '?')
            add("?");
        else if ((c == ',' || c == ';' || c == '!' || rest.starts_with(". "))
                 && !m_shape.words.ends_with(", "))
            add(",");
        if (static_cast<unsigned char>(c) < 0xE0)
            return 1;
        for (const auto& [foreign, english] : vocabulary) {
            if (rest.starts_with(foreign)) {
                add(english);
                return foreign.size();
            }
        }
        return 1;
    }

    std::string_view m_text;
    std::size_t m_at = 0;
    std::size_t m_closingQuote = std::string_view::npos;
    Shape m_shape;
};

} // namespace

Shape shapeOf(std::string_view text)
{
    return Shaper(text.substr(0, files::limit::logLineSearchedBytes)).read();
}

} // namespace raft::trace::logs
