// SPDX-License-Identifier: MIT
#include "app/addons/outside/golab/lockstep/rehearsal.h"

#include "app/addons/outside/golab/lockstep/pilotlink.h"
#include "app/addons/outside/host/dialect.h"
#include "raftcore/trace/observe/messages.h"
#include "raftcore/trace/observe/probed.h"

#include <QJsonArray>

#include <deque>
#include <set>

namespace raft::outside {

namespace {

constexpr int rehearsingNodes = 3;

// In each round one node is cut off, for longer than an election takes, and then comes back. That brings denied votes
// and rejected entries. The later rounds write so much that the node needs a snapshot.
std::vector<QJsonObject> rehearsedLines(const LabBuild& build, Options options)
{
    using namespace std::chrono_literals;
    constexpr int rounds = 8, stepsPerRound = 18, stepsAway = 12;
    constexpr Duration step = 200ms, latency = 2ms;
    constexpr std::size_t maxLines = 30'000; // A lab that sends without a pause would never get to the end.
    options.nodes = rehearsingNodes;
    options.seed = 1;
    options.isExam = false;
    options.snapshotEntries = 7;
    PilotLink link(build, options, {}, PilotLink::Purpose::Rehearsal);

    std::vector<QJsonObject> lines;
    std::deque<std::pair<Time, PilotLink::Order>> verdicts;
    for (int number = 0; number < rounds * stepsPerRound; ++number) {
        const int round = number / stepsPerRound, phase = number % stepsPerRound;
        const int away = round > 0 && phase < stepsAway ? round % rehearsingNodes : -1;
        const std::string command = "set x " + std::to_string(number);
        if (phase % 8 == 7 || round >= rounds / 2)
            link.give(
                {.type = "append", .to = (round + 1) % rehearsingNodes, .id = number + 1, .text = command});
        for (const Time end = (number + 1) * step; link.now() < end;) {
            for (; !verdicts.empty() && verdicts.front().first <= link.now(); verdicts.pop_front())
                link.give(verdicts.front().second);
            const PilotLink::Report report =
                link.run(verdicts.empty() ? end : std::min(end, verdicts.front().first));
            for (const QJsonObject& line : report.lines) {
                lines.push_back(line);
                const bool isCut = line[u"type"].toString() == u"call"
                    && (line[u"from"].toInt() == away || line[u"to"].toInt() == away);
                if (line[u"waits"].toBool())
                    verdicts.push_back({link.now() + latency,
                                        {.type = isCut ? "drop" : "deliver", .id = line[u"id"].toInteger()}});
            }
            if (!report.ending.isEmpty() || lines.size() > maxLines)
                return lines;
        }
    }
    return lines;
}

// A node's variables, with the terms of all entries that it has had.
struct ProbedNode {
    trace::probed::State state;
    std::map<Index, Term> terms{{Index(), Term()}};

    void read(const std::string& text)
    {
        state = trace::probed::parseState(text);
        Index index = state.logFrom;
        for (const auto& [term, length] : state.runs) {
            for (const Index end = index + length; index < end; index = index.next())
                terms[index] = term;
        }
        if (state.snapshot && !state.snapshot->term.isZero())
            terms[state.snapshot->index] = state.snapshot->term;
    }
};

// One request with its sender's state, and the reply, if there was one, with the state that its handler left behind.
struct ProbedCall {
    QJsonObject request;
    std::size_t from = 0, to = 0;
    trace::probed::State sender;
    std::optional<trace::probed::Position> previous{}; // the entry before the sender's nextIndex
    std::optional<QJsonObject> reply{};
    trace::probed::State receiver{};
};

using ProbedCalls = std::map<QString, std::map<qint64, ProbedCall>>; // by method and id

QString methodOf(const QJsonObject& call)
{
    return call[u"text"].toString().section(u'.', -1);
}

ProbedCalls probedCallsIn(const std::vector<QJsonObject>& lines)
{
    ProbedCalls calls;
    std::map<std::size_t, ProbedNode> nodes;
    std::map<qint64, ProbedCall*> byId;
    for (const QJsonObject& line : lines) {
        const auto from = static_cast<std::size_t>(line[u"from"].toInt());
        const auto to = static_cast<std::size_t>(line[u"to"].toInt());
        const qint64 id = line[u"id"].toInteger();
        const QString type = line[u"type"].toString();
        if (line[u"what"].toString().toStdString() == trace::witness::state) {
            nodes[from].read(line[u"text"].toString().toStdString());
        } else if (type == u"call") {
            ProbedNode& node = nodes[from];
            ProbedCall& call = calls[methodOf(line)][id] = {line[u"body"].toObject(), from, to, node.state};
            byId[id] = &call;
            if (to < node.state.next.size() && !node.state.next[to].isZero()) {
                const Index index = node.state.next[to].previous();
                call.previous = {node.terms[index], index};
            }
        } else if (type == u"reply" && byId.contains(id)) {
            ProbedCall& call = *byId[id];
            call.reply = line[u"body"].toObject();
            call.receiver = nodes[call.to].state;
        }
    }
    return calls;
}

// What a field of some meaning must say in a call, if the probes tell.
using Truth = std::optional<std::uint64_t>;

template <class Number>
Truth truthOf(const std::optional<Number>& number)
{
    return number ? Truth(number->value()) : std::nullopt;
}

Truth indexOf(const std::optional<trace::probed::Position>& entry)
{
    return entry ? Truth(entry->index.value()) : std::nullopt;
}

Truth termOfEntry(const std::optional<trace::probed::Position>& entry)
{
    return entry ? Truth(entry->term.value()) : std::nullopt;
}

Truth isGranted(const ProbedCall& call)
{
    const trace::probed::State& voter = call.receiver;
    if (!voter.term || !voter.vote)
        return std::nullopt;
    return voter.term == call.sender.term && voter.vote == NodeId::numbered(call.from) ? 1U : 0U;
}

// Between these cases, the answer depends on what the request said, which is yet to be learned.
Truth isAccepted(const ProbedCall& call)
{
    const trace::probed::State &leader = call.sender, &follower = call.receiver;
    if (!leader.term || !follower.term || !leader.last || !follower.last)
        return std::nullopt;
    if (follower.term == leader.term && follower.last == leader.last)
        return 1U;
    if (follower.term > leader.term || (call.previous && follower.last->index < call.previous->index))
        return 0U;
    return std::nullopt;
}

class MethodLearner {
public:
    explicit MethodLearner(const std::map<qint64, ProbedCall>& calls) : m_calls(calls) { }

    // The name of a method says little, because a lab may ask for pre-votes or send heartbeats through any.
    Lexicon::Method learn()
    {
        using Call = const ProbedCall&;
        const auto isSentBy = [this](Role role) {
            return 2
                * std::ranges::count(m_calls, role, [](const auto& each) { return each.second.sender.role; })
                > std::ssize(m_calls);
        };
        term(termNames, [](Call call) { return truthOf(call.sender.term); });
        if (const auto stated =
                learnTerm(evidence([](Call call) { return truthOf(call.receiver.term); }, true)))
            m_method.reply.numbers[*termNames.begin()] = *stated;
        if (isSentBy(Role::Candidate)) {
            index(lastIndexNames, [](Call call) { return indexOf(call.sender.last); });
            term(lastTermNames, [](Call call) { return termOfEntry(call.sender.last); });
            m_method.reply.answer = learnAnswer(evidence(isGranted, true));
            if (m_method.reply.answer)
                m_method.standardName = QStringLiteral("RequestVote");
        } else if (index(snapshotIndexNames, [](Call call) { return indexOf(call.sender.snapshot); })) {
            // This comes first, because a leader that raises nextIndex to its snapshot makes that index fit both.
            m_method.standardName = QStringLiteral("InstallSnapshot");
            term(snapshotTermNames, [](Call call) { return termOfEntry(call.sender.snapshot); });
            return m_method;
        } else if (index(previousIndexNames, [](Call call) { return indexOf(call.previous); })) {
            m_method.standardName = QStringLiteral("AppendEntries");
            term(previousTermNames, [](Call call) { return termOfEntry(call.previous); });
        }
        if (isSentBy(Role::Leader)) {
            learnCommit();
            m_method.reply.answer = learnAnswer(evidence(isAccepted, true));
        }
        return m_method;
    }

private:
    using Source = Truth (*)(const ProbedCall&);

    std::vector<Evidence> evidence(Source source, bool isOfReplies = false) const
    {
        std::vector<Evidence> all;
        for (const auto& [id, call] : m_calls) {
            if (const Truth truth = source(call); truth && (call.reply || !isOfReplies))
                all.push_back({isOfReplies ? *call.reply : call.request, static_cast<qint64>(*truth)});
        }
        return all;
    }

    // A field has one meaning. In a quiet cluster, prevLogIndex would also pass for the commit index.
    bool keep(Synonyms names, const std::optional<Lexicon::Number>& number)
    {
        auto& known = m_method.request.numbers;
        if (!number
            || std::ranges::any_of(known, [&](const auto& each) { return each.second.path == number->path; }))
            return false;
        known[*names.begin()] = *number;
        return true;
    }
    bool term(Synonyms names, Source source) { return keep(names, learnTerm(evidence(source))); }
    bool index(Synonyms names, Source source) { return keep(names, learnIndex(evidence(source))); }

    // A request may lag behind its sender's commit index. A field that is ever ahead of it means something else, and
    // would prove commits that never happened.
    void learnCommit()
    {
        const std::vector<Evidence> all =
            evidence([](const ProbedCall& call) { return truthOf(call.sender.commit); });
        const std::optional<Lexicon::Number> field = learnIndex(all);
        const auto isAhead = [&](const Evidence& each) {
            return valueAt(each.body, field->path).toInteger() - field->offset > each.truth;
        };
        if (field && std::ranges::none_of(all, isAhead))
            keep(commitNames, field);
    }

    const std::map<qint64, ProbedCall>& m_calls;
    Lexicon::Method m_method;
};

struct Reading {
    std::set<QString> unreadableMethods;
    bool hasEntries = false;
};

Reading readRequests(const std::vector<QJsonObject>& lines, const Options& options, const Lexicon& lexicon)
{
    Reading reading;
    Dialect dialect(options.fields, [](const QString&) { }, std::make_shared<Lexicon>(lexicon));
    for (const QJsonObject& line : lines) {
        dialect.numberEntries(line[u"entries"].toArray());
        if (line[u"type"].toString() != u"call")
            continue;
        const Message message =
            dialect.read(NodeId::numbered(static_cast<std::size_t>(line[u"from"].toInt())), methodOf(line),
                         line[u"body"].toObject(), 1);
        if (trace::unrecognizedText(message) != nullptr)
            reading.unreadableMethods.insert(methodOf(line));
        reading.hasEntries = reading.hasEntries || kindOf(message) == MessageKind::AppendEntries;
    }
    return reading;
}

// Then entries and commit indexes have reached the followers somehow.
bool haveAllApplied(const std::vector<QJsonObject>& lines)
{
    std::set<int> nodes, leaders;
    std::size_t byLeaders = 0, byFollowers = 0;
    for (const QJsonObject& line : lines) {
        const int node = line[u"from"].toInt();
        const std::string what = line[u"what"].toString().toStdString();
        const QString text = line[u"text"].toString();
        if (what == trace::witness::state) {
            if (trace::probed::parseState(text.toStdString()).role == Role::Leader)
                leaders.insert(node);
            else
                leaders.erase(node);
        } else if (what == trace::witness::apply && text.startsWith(u"set x ")) {
            nodes.insert(node);
            ++(leaders.contains(node) ? byLeaders : byFollowers);
        }
    }
    // Each node may lead in its turn and apply only then, or just after it has stepped down.
    return 4 * byFollowers > byLeaders && std::ssize(nodes) == rehearsingNodes;
}

} // namespace

std::shared_ptr<const Lexicon> rehearse(const LabBuild& build, const Options& options)
{
    const std::vector<QJsonObject> lines = rehearsedLines(build, options);
    Lexicon lexicon;
    for (const auto& [method, calls] : probedCallsIn(lines))
        lexicon.methods[method] = MethodLearner(calls).learn();
    Reading reading = readRequests(lines, options, lexicon);
    const auto assumeIfItHelps = [&](bool Lexicon::* fact) {
        if (reading.unreadableMethods.empty())
            return;
        lexicon.*fact = true;
        Reading other = readRequests(lines, options, lexicon);
        lexicon.*fact = other.unreadableMethods.size() < reading.unreadableMethods.size();
        if (lexicon.*fact)
            reading = std::move(other);
    };
    const bool hasWorked = haveAllApplied(lines);
    const auto placesEntries = [](const auto& each) { return each.second.standardName == u"AppendEntries"; };
    if (hasWorked && std::ranges::any_of(lexicon.methods, placesEntries))
        assumeIfItHelps(&Lexicon::hasClientIndexes);
    // A field that has the paper's name and can be read stands as it is. If it is off by one, that is the lab's mistake.
    for (const QString& method : reading.unreadableMethods)
        lexicon.methods[method].request.overridesNames = true;
    if (!reading.unreadableMethods.empty())
        reading = readRequests(lines, options, lexicon);
    if (hasWorked) {
        lexicon.lacksEntries = !reading.hasEntries && reading.unreadableMethods.empty();
        assumeIfItHelps(&Lexicon::lacksCommit);
    }
    return std::make_shared<Lexicon>(std::move(lexicon));
}

} // namespace raft::outside
