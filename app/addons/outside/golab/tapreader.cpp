// SPDX-License-Identifier: MIT
#include "app/addons/outside/golab/tapreader.h"

#include "app/addons/outside/host/tr.h"
#include "raftcore/cluster/clustercore.h"
#include "raftcore/trace/observe/messages.h"
#include "raftcore/trace/observe/probed.h"
#include "raftcore/trace/observe/virtualtime.h"

#include <QJsonArray>

namespace raft::outside {

TapReader::TapReader(ClusterHost& host, const Options& options, const QJsonObject& hello, Order order)
    : m_host(host)
    , m_options(options)
    , m_order(std::move(order))
    , m_dialect(
          options.fields, [&host](const QString& text) { host.notice(text); }, options.lexicon)
    , m_seesMake(hello[u"what"].toString() == u"made")
    , m_readsProgress(readsProgress(hello[u"detail"].toString()))
{
    for (int k = 0; k < hello[u"id"].toInt(); ++k)
        m_nodes.push_back(NodeId::numbered(static_cast<std::size_t>(k)));
}

bool TapReader::isSound(const QJsonObject& hello)
{
    const int size = hello[u"id"].toInt();
    return size >= 1 && std::cmp_less_equal(size, cluster::mostNodes);
}

bool TapReader::readsProgress(const QString& fields)
{
    using enum trace::probed::Variable;
    const auto found = trace::probed::parseFields(fields.toStdString());
    return found.contains(Commit) && found.contains(Next) && found.contains(Match);
}

trace::KnownFacts TapReader::knownFacts(bool seesPersister) const
{
    trace::KnownFacts known;
    if (m_seesMake)
        known.add(trace::Known::Applies);
    if (m_seesMake && seesPersister)
        known.add(trace::Known::Persister);
    if (m_readsProgress)
        known.add(trace::Known::Progress);
    return known;
}

void TapReader::tellResult(OutsideCluster::State state)
{
    using enum OutsideCluster::State;
    if (state != Ended && (!m_options.play || m_options.isExam) && !std::exchange(m_hasResult, true))
        m_host.witness(NodeId(),
                       {std::string(state == Passed ? trace::witness::passed : trace::witness::failed)});
}

NodeId TapReader::nodeAt(const QJsonValue& number) const
{
    return m_nodes[static_cast<std::size_t>(number.toInt()) % m_nodes.size()];
}

std::optional<OutsideCluster::State> TapReader::read(const QJsonObject& line)
{
    const QString type = line[u"type"].toString(), text = line[u"text"].toString();
    const NodeId from = nodeAt(line[u"from"]), to = nodeAt(line[u"to"]);
    const qint64 id = line[u"id"].toInteger();
    const auto number = static_cast<std::uint64_t>(id);
    const Time at(line[u"at"].toInteger());
    if (m_linksChanged && at > *m_linksChanged + settleTime)
        showLinks();
    m_host.setTime(m_latest = at);
    m_dialect.numberEntries(line[u"entries"].toArray());
    if (type == u"saw") {
        readWitness(line);
    } else if (type == u"call") {
        readCall(id, Call{from, to, text.section(u'.', -1), {}, {}}, line);
    } else if (type == u"reply") {
        Call& call = m_calls[id];
        call.packet = m_host.watch(call.to, call.from,
                                   m_dialect.readReply(call.request, call.method, line[u"body"].toObject()),
                                   verdictFor(line, {}));
    } else if (type == u"handling" || type == u"done") {
        const Call& call = m_calls[id];
        if (m_changed.contains({call.from, call.to})) // No message may contradict the links that are shown.
            showLinks();
        m_host.settle(call.packet, lossCauseFromString(text.toStdString()));
        if (type == u"done")
            m_calls.erase(id);
    } else if (type == u"open" || type == u"cut") {
        if (const bool isOpen = type == u"open"; std::exchange(m_open[{from, to}], isOpen) != isOpen)
            m_changed.insert({from, to});
        if (m_hasTraffic)
            changeLinks();
    } else if (type == u"up") {
        m_host.up(from);
    } else if (type == u"down" && !m_options.play) {
        m_host.down(from, {});
    } else if (type == u"applied") {
        m_host.answer(number, RequestAccepted{{}, Index(text.toULongLong()), {}});
    } else if (type == u"taken") {
        m_host.answer(number, RequestRejected{why::NotLeader{from}});
    } else if (type == u"refused") {
        m_host.answer(number, RequestRejected{why::NotLeader{}});
    } else if (type == u"end") {
        using enum OutsideCluster::State;
        if (text == u"unclear")
            m_host.notice(OutsideText::tr(
                "This test connects its nodes in an unfamiliar way, so the rest of it is not recorded."));
        return text == u"failed" ? Failed : text == u"passed" ? Passed : Ended;
    }
    return std::nullopt;
}

void TapReader::readWitness(const QJsonObject& line)
{
    const auto number = [&](QStringView name) {
        return static_cast<std::uint64_t>(std::clamp<qint64>(line[name].toInteger(), 0, qint64{1} << 50));
    };
    const auto words = [&](QStringView name) { return line[name].toString().toStdString(); };
    trace::Witnessed seen{words(u"what"),   Index(number(u"index")), Term(number(u"term")),
                          number(u"count"), words(u"text"),          words(u"detail")};
    m_hasResult = m_hasResult || seen.what == trace::witness::failed;
    if (seen.what == trace::witness::apply && seen.detail == trace::witness::otherType && !m_options.isExam
        && !std::exchange(m_hasOtherApplyType, true))
        m_host.notice(
            OutsideText::tr("This lab's ApplyMsg is not the course's, so only its own tester judges what "
                            "it applies."));
    const NodeId node = line[u"from"].toInt() < 0 ? NodeId() : nodeAt(line[u"from"]);
    // An exam's items are written for what messages reveal. The probes are its second source.
    if (!m_options.isExam)
        m_host.facts().witnessed(node, seen);
    m_host.witness(node, std::move(seen));
}

void TapReader::changeLinks()
{
    if (!m_options.play)
        m_linksChanged = m_latest;
}

void TapReader::showLinks()
{
    m_changed.clear();
    if (std::exchange(m_linksChanged, std::nullopt))
        m_host.showCuts(cuts());
}

void TapReader::readCall(qint64 id, Call call, const QJsonObject& line)
{
    if (!std::exchange(m_hasTraffic, true)) {
        changeLinks();
        if (m_options.lexicon && m_options.lexicon->lacksCommit)
            m_host.witness(NodeId(), {std::string(trace::witness::unknownCommit)});
    }
    const QJsonObject body = line[u"body"].toObject();
    Message message = m_dialect.read(call.from, call.method, body, static_cast<std::uint64_t>(id));
    const Term led = trace::unrecognizedText(message) ? m_dialect.ledTerm(call.method, body) : Term();
    call.request = Dialect::summary(message);
    call.packet = m_host.watch(call.from, call.to, std::move(message), verdictFor(line, call));
    if (!led.isZero())
        m_host.facts().role(call.from, Role::Leader, led);
    m_calls[id] = std::move(call);
}

// Only a request can be delivered a second time.
Host::Verdict TapReader::verdictFor(const QJsonObject& line, const Call& request)
{
    if (!line[u"waits"].toBool())
        return nullptr;
    return [this, request, id = line[u"id"].toInteger(), isDecided = std::make_shared<bool>()](bool deliver) {
        if (!std::exchange(*isDecided, true))
            return m_order(deliver ? "deliver" : "drop", id, m_copies);
        m_calls[--m_copies] = request;
        m_order("again", id, m_copies);
    };
}

// The test's links as one partition if they form one, and otherwise as cuts.
std::vector<trace::Fault> TapReader::cuts()
{
    std::set<std::vector<NodeId>> groups;
    std::vector<trace::Fault> faults;
    std::size_t grouped = 0;
    for (const NodeId& from : m_nodes) {
        std::vector<NodeId> reached, cut;
        for (const NodeId& to : m_nodes)
            (from == to || m_open[{from, to}] ? reached : cut).push_back(to);
        grouped += groups.insert(reached).second ? reached.size() : 0;
        if (!cut.empty())
            faults.emplace_back(trace::fault::Cut{{from}, cut});
    }
    if (faults.empty() || grouped != m_nodes.size())
        return faults;
    return {trace::fault::Partition{"free", {groups.begin(), groups.end()}}};
}

} // namespace raft::outside
