// SPDX-License-Identifier: MIT
#include "raftcore/trace/fieldlist.h"
#include "raftcore/trace/jsonreader.h"
#include "raftcore/trace/jsontext.h"
#include "raftcore/trace/jsonwords.h"

#include <cstring>

namespace raft::trace {

namespace {

// Expects each member where JsonOut puts it, so it builds no tree and looks nothing up. The line break ends every scan.
// The inlining attributes turn the comparison of a name into one or two instructions.
class QuickReader {
public:
    explicit QuickReader(std::string_view line) : m_at(line.data()), m_end(line.data() + line.size()) { }

    bool read(Event& out)
    {
        if (!skip("{"))
            return false;
        out.node = {};
        out.order = 0;
        out.source = {};
        member("n", out.n);
        member("t", out.t);
        expect(skip(R"(,"kind":")"));
        body<PacketSent, PacketDue, PacketDelivered, ProgressChanged, TimerSet, WriteStarted, WriteDurable,
             EntryAppended, Applied, CommitAdvanced, Requested, Responded, TimerFired, PacketLost,
             RandomDrawn, LeaseChanged>(out);
        optional("order", out.order);
        optional("source", out.source);
        return m_ok && skip("}\n") && m_at == m_end;
    }

private:
    void expect(bool condition) { m_ok = m_ok && condition; }
    std::size_t left() const { return static_cast<std::size_t>(m_end - m_at); }

    [[gnu::always_inline]] bool skip(std::string_view text)
    {
        if (left() < text.size() || std::memcmp(m_at, text.data(), text.size()) != 0)
            return false;
        m_at += text.size();
        return true;
    }

    [[gnu::always_inline]] bool key(std::string_view name)
    {
        if (left() < name.size() + 4)
            return false;
        const bool isFirst = m_at[-1] == '{';
        const char* const at = m_at + (isFirst ? 1 : 2);
        if ((!isFirst && *m_at != ',') || at[-1] != '"' || std::memcmp(at, name.data(), name.size()) != 0
            || std::memcmp(at + name.size(), "\":", 2) != 0)
            return false;
        m_at = at + name.size() + 2;
        return true;
    }

    template <class T>
    [[gnu::always_inline]] void member(std::string_view name, T& out)
    {
        if (key(name))
            value(out);
        else
            m_ok = false;
    }

    template <class T>
    [[gnu::always_inline]] void optional(std::string_view name, T& out)
    {
        if (key(name))
            value(out);
    }

    [[gnu::always_inline]] std::string_view word(std::string_view name)
    {
        expect(key(name));
        return string();
    }

    [[gnu::noinline]] std::uint64_t number()
    {
        std::uint64_t sum = 0;
        const char* at = m_at;
        for (; *at >= '0' && *at <= '9'; ++at)
            sum = sum * 10 + static_cast<std::uint64_t>(*at - '0');
        const auto digits = at - m_at;
        expect(digits == 1 || (digits > 1 && digits <= 16 && *m_at != '0' && sum < Term::limit));
        m_at = at;
        return sum;
    }

    // ASCII without escapes.
    [[gnu::noinline]] std::string_view string()
    {
        expect(skip("\""));
        const char* at = m_at;
        while (*at != '"' && *at != '\\' && static_cast<signed char>(*at) >= ' ')
            ++at;
        const std::string_view text(std::exchange(m_at, at), at);
        expect(skip("\""));
        return text;
    }

    template <class T>
    void take(const std::optional<T>& parsed, T& out)
    {
        if (parsed)
            out = *parsed;
        else
            m_ok = false;
    }

    void value(std::uint64_t& out) { out = number(); }
    void value(Duration& out) { out = Duration(static_cast<std::int64_t>(number())); }
    [[gnu::noinline]] void value(std::string& out) { out = string(); }
    [[gnu::noinline]] void value(NodeId& out)
    {
        const std::string_view name = string();
        expect(NodeId::parse(name).has_value());
        std::construct_at(&out, name);
    }

    void value(bool& out)
    {
        out = skip("true");
        expect(out || skip("false"));
    }

    void value(std::uint32_t& out)
    {
        const std::uint64_t wide = number();
        expect(wide <= UINT32_MAX);
        out = static_cast<std::uint32_t>(wide);
    }

    void value(PacketId& out)
    {
        expect(skip("\""));
        out.number = number();
        expect(skip("\""));
    }

    template <class Tag>
    void value(Strong<Tag>& out)
    {
        out = Strong<Tag>(number());
    }

    template <class T>
    void value(std::optional<T>& out)
    {
        if (!skip("null"))
            value(out.emplace());
    }

    template <class T>
    [[gnu::noinline]] void value(std::vector<T>& out)
    {
        expect(skip("["));
        while (m_ok && !skip("]")) {
            expect(out.empty() || skip(","));
            value(out.emplace_back());
        }
    }

    template <class T>
    [[gnu::noinline]] void value(T& out)
    {
        if constexpr (std::is_enum_v<T>) {
            take(Wording<T>::of(string()), out);
        } else {
            expect(skip("{"));
            members(out);
            expect(skip("}"));
        }
    }

    template <class... Kinds>
    void body(Event& out)
    {
        expect((bodyOf<Kinds>(out) || ...));
    }

    template <class Kind>
    [[gnu::always_inline]] bool bodyOf(Event& out)
    {
        if (left() <= Kind::kind.size() || m_at[Kind::kind.size()] != '"' || *m_at != Kind::kind[0]
            || !skip(Kind::kind))
            return false;
        ++m_at;
        nodeAndBody<Kind>(out);
        return true;
    }

    template <class Kind>
    [[gnu::noinline, gnu::hot]] void nodeAndBody(Event& out)
    {
        optional("node", out.node);
        members(out.body.emplace<Kind>());
    }

    template <class T>
    [[gnu::flatten]] void members(T& out)
    {
        visitFields(out, [this](std::string_view name, auto& field) {
            if (name == "readmits")
                this->optional(name, field);
            else
                this->member(name, field);
        });
    }

    void members(Applied& out)
    {
        member("index", out.index);
        member("term", out.term);
        take(fromHex16(word("hash")), out.hash);
        member("changes", out.changes);
        member("duplicate", out.duplicate);
    }

    void members(Requested& out)
    {
        member("client", out.client);
        member("serial", out.serial);
        expect(word("op") == "append");
        member("entries", out.entries);
    }

    void members(Responded& out)
    {
        member("client", out.client);
        member("serial", out.serial);
        expect(skip(R"(,"ok":true)"));
        member("index", out.index);
        optional("mode", out.mode);
        member("result", out.result);
        expect(skip(R"(,"why":{"code":"done"})"));
    }

    void members(Why& out)
    {
        const std::string_view code = word("code");
        if (code == why::LeaderCommit::code)
            members(out.emplace<why::LeaderCommit>());
        else if (code == why::QuorumReached::code)
            members(out.emplace<why::QuorumReached>());
        else
            m_ok = false;
    }

    void members(ForwardedEntry& out) { contents(out); }

    void members(Entry& out)
    {
        member("type", out.type);
        contents(out);
    }

    template <class T>
    void contents(T& out)
    {
        member("client", out.client);
        member("serial", out.serial);
        member("data", out.data);
        if constexpr (std::is_same_v<T, Entry>)
            optional("more", out.more);
        optional("session", out.session);
        optional("acknowledged", out.acknowledged);
    }

    void members(EntryPtr& out)
    {
        auto entry = std::make_shared<Entry>();
        member("term", entry->term);
        members(*entry);
        out = std::move(entry);
    }

    void members(EntryAppended& out)
    {
        auto entry = std::make_shared<Entry>();
        member("index", out.index);
        expect(!out.index.isZero());
        member("term", entry->term);
        member("entry", *entry);
        out.entry = std::move(entry);
    }

    void members(Message& out)
    {
        if (skip(R"("type":"append_entries")"))
            members(out.emplace<AppendEntries>());
        else if (skip(R"("type":"append_entries_res")"))
            appendResult(out);
        else if (skip(R"("type":"forward")"))
            members(out.emplace<Forward>());
        else if (skip(R"("type":"forward_res")"))
            members(out.emplace<ForwardResult>());
        else
            m_ok = false;
    }

    void appendResult(Message& out)
    {
        EntriesRejected reply;
        bool success = false;
        Index match;
        member("term", reply.term);
        member("success", success);
        member("prev_log_index", reply.prevLogIndex);
        member("match_index", match);
        member("conflict_index", reply.conflictIndex);
        member("conflict_term", reply.conflictTerm);
        member("round", reply.round);
        optional("numbers", reply.awaited);
        if (success)
            out.emplace<EntriesAccepted>(EntriesAccepted{reply.term, reply.prevLogIndex, match, reply.round,
                                                         0, std::move(reply.awaited)});
        else
            out.emplace<EntriesRejected>(std::move(reply));
    }

    void members(ForwardResult& out)
    {
        member("term", out.term);
        member("request", out.request);
        out.ok = true;
        expect(skip(R"(,"ok":true,"leader":null)"));
        member("last_index", out.lastIndex);
        optional("mode", out.mode);
        member("result", out.result);
        member("reason", out.reason);
        member("entries", out.entries);
    }

    const char* m_at;
    const char* m_end;
    bool m_ok = true;
};

} // namespace

bool quickEventFromJson(std::string_view line, Event& event)
{
    return line.ends_with('\n') && QuickReader(line).read(event);
}

} // namespace raft::trace
