// SPDX-License-Identifier: MIT
// A state machine and an entry type of your own: a replicated counter.
#include "raftcore/node/clientsession.h"

#include <QCoreApplication>
#include <charconv>
#include <iostream>

struct Amount { // turns an entry into bytes and back
    static std::string serialize(std::uint64_t amount) { return std::to_string(amount); }
    static std::optional<std::uint64_t> deserialize(std::string_view bytes)
    {
        std::uint64_t amount = 0;
        const auto [end, error] = std::from_chars(bytes.data(), bytes.data() + bytes.size(), amount);
        return error == std::errc() && end == bytes.data() + bytes.size() ? std::optional(amount)
                                                                          : std::nullopt;
    }
};

class Counter final : public raft::StateMachine {
public:
    raft::ApplyResult apply(const raft::Entry& entry) override
    {
        m_total += Amount::deserialize(entry.data).value_or(0); // a question changes nothing
        return {query("total"), {}};
    }
    bool isQuestion(std::string_view text) const override { return text == "total"; }
    std::string query(std::string_view) const override { return std::to_string(m_total); }
    std::string snapshot() const override { return Amount::serialize(m_total); }
    bool restore(std::string_view snapshot) override
    {
        const auto total = Amount::deserialize(snapshot);
        m_total = total.value_or(m_total);
        return total.has_value();
    }

private:
    std::uint64_t m_total = 0;
};

int main(int argc, char** argv)
{
    using namespace raft::client;
    const QCoreApplication application(argc, argv);
    const raft::NodeId me("S1");
    raft::NodeOptions options{.id = me, .members = {{me, {QHostAddress::LocalHost}}}, .file = "counter.db"};
    options.stateMachine = [] { return std::make_unique<Counter>(); };
    auto channel = raft::RaftNode::spinUp(options);
    if (!channel)
        qFatal("%s", channel.error().message.c_str());
    Client<std::uint64_t, Amount> node(std::move(*channel));

    auto opened = Session<std::uint64_t, Amount>::open(node);
    auto* session = std::get_if<0>(&opened);
    if (session == nullptr)
        return 1;
    std::uint64_t serial = 0;
    session->append(node, {2, 40}, &serial).wait();
    const auto retried = session->retry(node, serial, {2, 40}).get(); // as after a timeout; it adds nothing
    std::cout << std::get<Accepted<std::uint64_t>>(retried).result << '\n';
    std::cout << std::get<Accepted<std::uint64_t>>(node.send(Read{"total"}).get()).result << '\n';
}
