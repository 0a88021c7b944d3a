// SPDX-License-Identifier: MIT
#include "raftcore/trace/import/foreign.h"

#include "raftcore/files/errortext.h"
#include "raftcore/files/limits.h"
#include "raftcore/files/reservation.h"

#include <algorithm>
#include <deque>
#include <regex>
#include <set>

namespace raft::trace {

namespace {

struct Line {
    Time t{};
    std::string topic;
    NodeId node; // empty: of nobody
    std::string words;
};

std::optional<Line> lineOf(const std::string& text)
{
    static const std::regex form("([0-9]{1,13}) ([A-Z][A-Z0-9]{3})(?: |$)(?:(S[0-9]{1,6})\\b[ :,]{0,64})?", std::regex::optimize);
    std::smatch found;
    if (!std::regex_search(text, found, form, std::regex_constants::match_continuous))
        return std::nullopt;
    Line line;
    line.t = Time(static_cast<Time::rep>(std::stoull(found[1])) * 100); // tenths of a millisecond
    line.topic = found[2];
    line.node = NodeId(found[3].str());
    line.words = found.suffix();
    return line;
}

struct Told { // of a message
    enum class What : std::uint8_t { Sent, Arrived, Lost };
    What what = What::Sent;
    NodeId from, to;
    std::string words;
    LossCause cause = LossCause::Loss;
};

// "-> S2 AppendEntries …", "<- S1 AppendEntries …", "never gets from S1 AppendEntries … (loss)"
std::optional<Told> toldBy(const Line& line)
{
    static const std::regex passing("(->|<-) (S[0-9]{1,6})\\b[ :,]{0,64}", std::regex::optimize);
    static const std::regex loss("never gets from (S[0-9]{1,6}) (.*) \\(([a-z-]+)\\)", std::regex::optimize);
    std::smatch found;
    if (line.node.isEmpty())
        return std::nullopt;
    if (std::regex_search(line.words, found, passing, std::regex_constants::match_continuous)) {
        const NodeId peer(found[2].str());
        return found[1] == "->" ? Told{Told::What::Sent, line.node, peer, found.suffix()} : Told{Told::What::Arrived, peer, line.node, found.suffix()};
    }
    if (line.topic != "DROP" || line.words.size() > files::limit::logLineSearchedBytes || !std::regex_match(line.words, found, loss))
        return std::nullopt;
    const auto cause = lossCauseFromString(found[3].str());
    return cause ? std::optional(Told{Told::What::Lost, NodeId(found[1].str()), line.node, found[2], *cause}) : std::nullopt;
}

bool speaksOfVotes(const std::string& words)
{
    static const std::regex vote("vote", std::regex::icase | std::regex::optimize);
    return std::regex_search(words, vote);
}

// The messages of a log. Our own exports tell both ends of one in the same words. Strangers seldom do: then an arrival
// is taken for that of the newest message on its link, votes apart from all else; what never arrives stays under way.
class Messages {
public:
    void foresee(const Told& told) // each, before the first is drawn
    {
        if (told.what == Told::What::Sent)
            m_sent.insert(routeOf(told));
        else
            ++m_ends[routeOf(told)];
    }

    // True: the message says all that its line says.
    bool draw(const Told& told, ForeignTrace& trace) { return told.what == Told::What::Sent ? send(told, trace) : end(told, trace); }

private:
    using Link = std::pair<NodeId, NodeId>;               // from, to
    using Route = std::tuple<NodeId, NodeId, std::string>; // and the words
    static constexpr std::size_t mostOpen = 2'000; // messages under way whose end nobody tells: views draw each

    static Route routeOf(const Told& told) { return {told.from, told.to, told.words}; }

    bool send(const Told& told, ForeignTrace& trace)
    {
        const Route route = routeOf(told);
        const auto ends = m_ends.find(route);
        auto& waiting = m_flying[route];
        if (ends != m_ends.end() && ends->second > waiting.size()) {
            waiting.push_back(trace.send(told.from, told.to, told.words));
            return true;
        }
        if (m_openCount < mostOpen) {
            m_open[{told.from, told.to}].emplace_back(trace.send(told.from, told.to, told.words), speaksOfVotes(told.words));
            ++m_openCount;
        }
        return false;
    }

    bool end(const Told& told, ForeignTrace& trace)
    {
        const Route route = routeOf(told);
        --m_ends[route];
        auto& waiting = m_flying[route];
        if (waiting.empty()) {
            if (told.what == Told::What::Arrived && !m_sent.contains(route))
                deliverNewest(told, trace);
            return false;
        }
        if (told.what == Told::What::Lost)
            trace.lose(waiting.front(), told.to, told.cause);
        else
            trace.deliver(waiting.front(), told.from, told.to);
        waiting.pop_front();
        return true;
    }

    void deliverNewest(const Told& told, ForeignTrace& trace)
    {
        auto& open = m_open[{told.from, told.to}];
        const bool isOfVotes = speaksOfVotes(told.words);
        const auto newest = std::find_if(open.rbegin(), open.rend(), [isOfVotes](const auto& each) { return each.second == isOfVotes; });
        if (newest == open.rend())
            return;
        trace.deliver(newest->first, told.from, told.to);
        open.erase(std::next(newest).base());
        --m_openCount;
    }

    std::set<Route> m_sent;
    std::map<Route, std::uint64_t> m_ends; // that are still to come
    std::map<Route, std::deque<PacketId>> m_flying;
    std::map<Link, std::vector<std::pair<PacketId, bool>>> m_open; // whether it speaks of votes
    std::size_t m_openCount = 0;
};

// Who is named though no line is its own: to whom a vote goes.
std::optional<NodeId> candidateIn(const std::string& words)
{
    static const std::regex vote("vote to (S[0-9]{1,6})\\b", std::regex::icase | std::regex::optimize);
    std::smatch found;
    return std::regex_search(words, found, vote) ? std::optional(NodeId(found[1].str())) : std::nullopt;
}

} // namespace

Result<Imported> importDslogs(const std::string& path, const std::string& to)
{
    const auto input = files::Reservation::forInput(path);
    const auto log = readForeignLog(path);
    if (!log)
        return log.error();
    Messages messages;
    std::set<NodeId> nodes;
    std::vector<Line> known;
    for (const std::string& text : log->lines) {
        auto line = lineOf(text);
        if (!line)
            continue;
        if (!line->node.isEmpty())
            nodes.insert(line->node);
        if (const auto told = toldBy(*line)) {
            messages.foresee(*told);
            nodes.insert({told->from, told->to});
        } else if (const auto candidate = candidateIn(line->words)) {
            nodes.insert(*candidate);
        }
        if (nodes.size() > files::limit::recordingNodes)
            return tooManyNodes(path);
        known.push_back(std::move(*line));
    }
    if (known.empty())
        return Error{files::ErrorText::tr("%1: no line looks like “008258 VOTE S1 …”").arg(path)};
    auto trace = ForeignTrace::create(to, "dslogs", {nodes.begin(), nodes.end()});
    if (!trace)
        return trace.error();
    for (const Line& line : known) {
        trace->at(line.t);
        const auto told = toldBy(line);
        if (line.node.isEmpty())
            trace->note(line.topic + " " + line.words);
        else if (!told || !messages.draw(*told, *trace))
            trace->tell(line.node, line.words, line.topic);
    }
    return trace->finish(log->lines.size() - log->blank - known.size(), log->shortened);
}

} // namespace raft::trace
