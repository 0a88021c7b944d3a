// SPDX-License-Identifier: MIT
#include "app/addons/import/reading.h"
#include "app/addons/observe/deriver.h"
#include "raftcore/trace/file.h"

namespace raft::trace::logs {

namespace {

class EventWriter {
public:
    EventWriter(const Run& run, const std::function<void(const Event&)>& take)
        : m_run(run)
        , m_take(take)
        , m_writers(writersOf(run.lines))
        , m_facts(Configuration::ofVoters(run.nodes),
                  [this](const NodeId& node, EventBody body) { add(node, std::move(body)); })
    {
        for (std::size_t i = 0; i < run.messages.size(); ++i) {
            m_sends.emplace(run.messages[i].sent, i);
            if (const auto ended = run.messages[i].ended)
                m_ends.emplace(*ended, i);
        }
        for (const NodeId& node : run.nodes) // nothing says that a node was down before its first line
            m_facts.start(node);
        for (const std::string& note : run.notes)
            add({}, Noted{note});
    }

    void write(std::size_t position)
    {
        const Line& line = m_run.lines[position];
        m_event.t = line.time.value_or(m_event.t);
        m_event.source = line.source;
        for (auto [each, end] = m_ends.equal_range(position); each != end; ++each)
            endMessage(each->second, line);
        if (line.hasFixedWords && !line.peer.isEmpty() && !m_writers.contains(line.peer))
            stateOfPeer(line);
        if (line.reason)
            m_reasons[line.node] = line.reason;
        if (!line.node.isEmpty())
            state(line);
        if (givesRole(line) || line.meaning == Meaning::Denial)
            m_reasons.erase(line.node);
        const bool isMessage = line.isExported && !line.peer.isEmpty()
            && (m_sends.contains(position) || m_ends.contains(position));
        if (!isMessage && line.meaning != Meaning::Ignored)
            add(line.isHearsay && line.meaning == Meaning::Leader ? line.peer : line.node,
                Noted{noteOf(line)});
        for (auto [each, end] = m_sends.equal_range(position); each != end; ++each) {
            const Transmission& message = m_run.messages[each->second];
            const PacketId id{m_packets.size() + 1, 0};
            m_packets[each->second] = id;
            add(line.node, PacketSent{id, message.to, messageOf(line)});
            if (message.ended)
                add(message.to, PacketDue{id, m_run.lines[*message.ended].time, PacketPlace::Link});
        }
    }

private:
    static std::string noteOf(const Line& line)
    {
        if (line.meaning >= Meaning::RunStart)
            return line.text;
        const std::string_view rest = afterNode(line);
        return rest.size() == line.words.size() ? line.words : line.words.substr(0, 5).append(rest);
    }

    static void explain(EventBody& body, const Why& reason)
    {
        const auto* higher = std::get_if<why::HigherTerm>(&reason);
        auto* change = std::get_if<RoleChanged>(&body);
        auto* vote = std::get_if<VoteDecided>(&body);
        if (higher != nullptr && change != nullptr && change->to == Role::Follower
            && change->term == higher->messageTerm)
            change->why = reason;
        else if (higher == nullptr && vote != nullptr)
            vote->why = reason;
    }

    void add(const NodeId& node, EventBody body)
    {
        if (const auto reason = m_reasons.find(node); reason != m_reasons.end())
            explain(body, *reason->second);
        ++m_event.n;
        m_event.node = node;
        m_event.body = std::move(body);
        m_take(m_event);
    }

    void endMessage(std::size_t message, const Line& line)
    {
        const PacketId id = m_packets.at(message);
        if (line.meaning != Meaning::Loss) {
            add(line.node, PacketDue{id, m_event.t, PacketPlace::Link});
            add(line.node, PacketDelivered{id, m_run.lines[m_run.messages[message].sent].node});
            return;
        }
        const std::string cause = line.words.substr(line.words.rfind('(') + 1);
        add(line.node,
            PacketLost{id, lossCauseFromString(cause.substr(0, cause.size() - 1)).value_or(LossCause::Loss)});
    }

    // A node without lines of its own is known by its requests and replies in the lines of the others.
    void stateOfPeer(const Line& line)
    {
        const Deriver::Node& peer = m_facts.node(line.peer);
        const Term asked = line.candidatesTerm;
        if (line.meaning == Meaning::VoteByPeer || line.meaning == Meaning::DenialByPeer)
            m_facts.vote(line.peer, line.node, line.isPreVote ? Term() : line.term,
                         line.meaning == Meaning::VoteByPeer, line.isPreVote);
        else if (!asked.isZero() && (asked > peer.term || (peer.role == Role::Follower && !peer.votedFor)))
            m_facts.role(line.peer, Role::Candidate, asked);
    }

    void state(const Line& line)
    {
        const NodeId& id = line.node;
        const Meaning meaning = line.meaning;
        const bool isActive = meaning >= Meaning::Leader && meaning <= Meaning::Vote && !line.isExported;
        // A killed process writes no last line, so only its next start shows that it had stopped.
        if (meaning == Meaning::Up && m_haveActed.erase(id) > 0)
            m_facts.stop(id);
        if (isActive)
            m_haveActed.insert(id);
        if (!m_facts.node(id).isUp && (meaning == Meaning::Up || isActive))
            m_facts.start(id, line.isExported ? std::optional(indexIn(line)) : std::nullopt);
        if (line.leadsFromHere) {
            m_haveActed.insert(id);
            m_facts.start(id);
            takeOffice(line);
        }
        if (meaning == Meaning::Leader) {
            lead(line);
        } else if (meaning == Meaning::Candidate) {
            campaign(line);
        } else if (meaning == Meaning::PreCandidate && (line.hasFixedWords || line.isNewCandidacy)
                   && m_facts.node(id).role == Role::PreCandidate && line.term == m_facts.node(id).term) {
            add(id,
                RoleChanged{Role::PreCandidate, Role::PreCandidate, line.term,
                            why::Unknown{}}); // the next round
        } else if (meaning == Meaning::Follower || meaning == Meaning::PreCandidate) {
            m_facts.role(id, meaning == Meaning::Follower ? Role::Follower : Role::PreCandidate, line.term);
        } else if ((meaning == Meaning::Vote || meaning == Meaning::Denial) && !line.peer.isEmpty()) {
            m_facts.term(id, line.term);
            // An excerpt may begin after the candidacy.
            if (line.hasFixedWords && line.peer == id && m_facts.node(id).role == Role::Follower)
                m_facts.role(id, Role::Candidate, line.term);
            m_facts.vote(id, line.peer, line.hasFixedWords ? line.candidatesTerm : line.term,
                         meaning == Meaning::Vote, line.isPreVote);
        } else if (meaning == Meaning::Down) {
            m_facts.stop(id);
        } else if (meaning == Meaning::LogChange) {
            changeLog(line);
        } else if (line.term > m_facts.node(id).term) {
            const bool asksForVotes = meaning == Meaning::Send && !line.isPreVote
                && kindOf(messageOf(line)) == MessageKind::RequestVote;
            if (asksForVotes)
                m_facts.role(id, Role::Candidate, line.term);
            m_facts.term(id, line.term);
        }
    }

    void campaign(const Line& line)
    {
        const Term term = campaignTerm(line);
        if (term.isZero() && line.isNewCandidacy && m_facts.node(line.node).role == Role::Candidate)
            add(line.node, RoleChanged{Role::Candidate, Role::Candidate, Term(), why::Unknown{}});
        else
            m_facts.role(line.node, Role::Candidate, term);
    }

    // A new candidate that names no term, or its old one, usually names the new one a few lines later.
    Term campaignTerm(const Line& line)
    {
        const Deriver::Node& node = m_facts.node(line.node);
        if (line.isExported || line.term > node.term || (node.role == Role::Candidate && !line.term.isZero()))
            return line.term;
        const Line* end = &line + std::min<std::ptrdiff_t>(50, &m_run.lines.back() - &line + 1);
        const Line* next = std::find_if(&line, end, [&](const Line& each) {
            return each.node == line.node && !each.term.isZero() && &each != &line;
        });
        const bool isOwn = next != end && next->term > node.term && next->meaning != Meaning::Follower
            && (next->meaning != Meaning::Vote || next->peer == line.node);
        return isOwn ? next->term : line.term;
    }

    void lead(const Line& line)
    {
        // Without terms, nothing else would end the previous leadership.
        if (!m_termlessLeader.isEmpty() && m_termlessLeader != line.node
            && m_facts.node(m_termlessLeader).role == Role::Leader)
            m_facts.role(m_termlessLeader, Role::Follower, Term());
        m_termlessLeader = line.term.isZero() ? line.node : NodeId();
        if (line.term.isZero()) // it may have led an earlier term
            m_facts.role(line.node,
                         m_facts.node(line.node).role == Role::Candidate ? Role::Candidate : Role::Follower,
                         Term());
        takeOffice(line);
    }

    void takeOffice(const Line& line)
    {
        if (line.isDisputed)
            m_facts.term(line.node, line.termLed());
        m_facts.role(line.node, Role::Leader, line.isDisputed ? Term() : line.termLed());
    }

    static Index indexIn(const Line& line)
    {
        static const auto index = expression(R"((?:entry|from|up to) (\d+))");
        return Index(termFrom(index.match(searchedPart(line.words)).captured(1)).value());
    }

    void changeLog(const Line& line)
    {
        static const auto term = expression(R"(of term (\d+))");
        const std::string_view words = afterNode(line);
        if (words.starts_with("truncates")) {
            m_facts.truncate(line.node, indexIn(line));
        } else if (words.starts_with("commits")) {
            m_facts.commit(line.node, indexIn(line));
        } else {
            constexpr std::string_view command = "command ";
            const std::string_view data = words.substr(words.find(": ") + 2);
            Entry entry;
            entry.term = termFrom(term.match(searchedPart(words)).captured(1));
            if (data == toString(EntryType::NoOp))
                entry.type = EntryType::NoOp;
            else
                entry.data = data.substr(data.starts_with(command) ? command.size() : 0);
            m_facts.append(line.node, indexIn(line), std::make_shared<const Entry>(std::move(entry)));
        }
    }

    const Run& m_run;
    const std::function<void(const Event&)>& m_take;
    std::set<NodeId> m_writers;
    Event m_event;
    Deriver m_facts;
    std::multimap<std::size_t, std::size_t> m_sends, m_ends; // line → message
    std::map<std::size_t, PacketId> m_packets;               // by message
    std::set<NodeId> m_haveActed;                            // since they last started
    std::map<NodeId, std::shared_ptr<const Why>> m_reasons;  // for each node's next denial or change of role
    NodeId m_termlessLeader;
};

} // namespace

Header headerOf(const Log& log, const Run& run)
{
    KnownFacts known{Known::Terms, Known::Roles};
    if (std::ranges::contains(run.lines, Meaning::LogChange, &Line::meaning)) {
        known.add(Known::Logs);
        known.add(Known::Commits);
    }
    Header header = observedHeader(log.format, run.nodes, known);
    header.sources = log.files;
    return header;
}

void forEachEvent(const Run& run, const std::function<void(const Event&)>& take, const Progress& progress)
{
    EventWriter writer(run, take);
    for (std::size_t i = 0; i < run.lines.size(); ++i) {
        if (progress && i % 1024 == 0
            && !progress(static_cast<double>(i) / static_cast<double>(run.lines.size())))
            return;
        writer.write(i);
    }
}

Result<std::uint64_t> saveRun(const Log& log, const Run& run, const std::string& path)
{
    const auto file = FileWriter::createAtomic(path, headerOf(log, run));
    if (!file)
        return file.error();
    Result<Ok> written = Ok{};
    std::uint64_t events = 0;
    Time end{};
    forEachEvent(run, [&](const Event& event) {
        if (written)
            written = (*file)->write(event);
        events = event.n;
        end = event.t;
    });
    if (written)
        written = (*file)->close(end);
    if (!written)
        return written.error();
    return events;
}

} // namespace raft::trace::logs
