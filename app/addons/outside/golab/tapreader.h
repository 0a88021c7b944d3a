// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/host/adapter.h"
#include "app/addons/outside/host/dialect.h"

#include <set>

namespace raft::outside {

// Tells a host what the shim reports of one cluster. app/addons/outside/golab/shim/tap.go describes the lines.
class TapReader {
public:
    // Sends "deliver", "drop" or "again" for a message that waits. `copy` is the id of the newest copy.
    using Order = std::function<void(const char* type, qint64 id, qint64 copy)>;
    static constexpr std::chrono::milliseconds settleTime{2}; // a test changes many links in a row

    // `hello` is the line "new". It must be sound.
    TapReader(ClusterHost& host, const Options& options, const QJsonObject& hello, Order order = {});
    static bool isSound(const QJsonObject& hello);
    // Whether the probes have found the commit index and a leader's progress, which views then need not infer.
    static bool readsProgress(const QString& fields);

    const std::vector<NodeId>& nodes() const { return m_nodes; }
    trace::KnownFacts knownFacts(bool seesPersister) const;

    // Returns the result that an "end" line gives, and nothing for other lines.
    std::optional<OutsideCluster::State> read(const QJsonObject& line);
    void tellResult(OutsideCluster::State state); // unless the tester has

    // Changed links are shown with the first line that comes after `settleTime`, when a message uses one, or else by
    // showLinks().
    bool hasChangedLinks() const { return m_linksChanged.has_value(); }
    void showLinks();

private:
    struct Call {
        NodeId from, to;
        QString method;
        Dialect::Request request;
        PacketId packet; // the request, and then the reply
    };

    NodeId nodeAt(const QJsonValue& number) const;
    void readWitness(const QJsonObject& line);
    void readCall(qint64 id, Call call, const QJsonObject& line);
    Host::Verdict verdictFor(const QJsonObject& line, const Call& request);
    void changeLinks();
    std::vector<trace::Fault> cuts();

    ClusterHost& m_host;
    const Options& m_options;
    Order m_order;
    Dialect m_dialect;
    std::vector<NodeId> m_nodes;
    std::map<qint64, Call> m_calls;
    std::map<std::pair<NodeId, NodeId>, bool> m_open;
    std::set<std::pair<NodeId, NodeId>> m_changed; // and not yet shown
    qint64 m_copies = 0;                           // the id of the newest copy of a request; they count down
    Time m_latest{};                               // by the shim's clock
    std::optional<Time> m_linksChanged;
    bool m_seesMake, m_readsProgress, m_hasTraffic = false, m_hasResult = false, m_hasOtherApplyType = false;
};

} // namespace raft::outside
