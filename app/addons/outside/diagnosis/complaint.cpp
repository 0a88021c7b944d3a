// SPDX-License-Identifier: MIT
#include "app/addons/outside/diagnosis/complaint.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>

namespace addon::diagnosis {

namespace {

// Parts of the messages of the course's testers from 2020 to 2026. The first that fits decides.
constexpr auto testerPhrases = std::to_array<std::pair<std::string_view, Complaint::Kind>>({
    {"test timed out", Complaint::TimedOut},
    {"took longer", Complaint::TooSlow},
    {"too slowly", Complaint::TooSlow},
    {"failed to reach agreement", Complaint::NoAgreement},
    {"decided for index", Complaint::NoAgreement},
    {"expected one leader", Complaint::NoLeader},
    {"(>1) leaders", Complaint::WrongLeader},
    {"claims to be leader", Complaint::WrongLeader},
    {"disagree on term", Complaint::UnstableTerm},
    {"term changed too often", Complaint::UnstableTerm},
    {"should be at least 1", Complaint::UnstableTerm},
    {"rejected Start()", Complaint::StartRefused},
    {"Start() failed", Complaint::StartRefused},
    {"no majority", Complaint::CommitWithoutMajority},
    {"committed before Start()", Complaint::CommitWithoutMajority},
    {"out of order", Complaint::OutOfOrder},
    {"index decreased", Complaint::OutOfOrder},
    {"commit index=", Complaint::DifferentCommands},
    {"do not match", Complaint::DifferentCommands},
    {"committed for index", Complaint::DifferentCommands},
    {"not an int", Complaint::DifferentCommands},
    {"expected index", Complaint::WrongIndex},
    {"got index", Complaint::WrongIndex},
    {"size too large", Complaint::LogTooLarge},
    {"were not trimmed", Complaint::LogTooLarge},
    {"too many RPC bytes", Complaint::TooManyBytes},
    {"too many RPCs", Complaint::TooManyRpcs},
    {"too many or few RPCs", Complaint::TooManyRpcs},
    {"snapshot", Complaint::BadSnapshot},
    {"ingestSnap", Complaint::BadSnapshot},
    {"linearizable", Complaint::WrongResult},
    {"wrong value", Complaint::WrongResult},
    {"in Append result", Complaint::WrongResult},
    {"Get(", Complaint::WrongResult},
    {"in minority completed", Complaint::WrongResult},
    {"Wrong number of puts", Complaint::WrongResult},
    {"Wrong value", Complaint::WrongResult},
    {"wrong expecting", Complaint::WrongResult},
    {"puts on server", Complaint::WrongResult},
});

std::optional<std::uint64_t> numberAfter(std::string_view message, std::string_view phrase)
{
    const std::size_t at = message.find(phrase);
    std::uint64_t number = 0;
    if (at == std::string_view::npos
        || std::from_chars(message.data() + at + phrase.size(), message.data() + message.size(), number).ec
            != std::errc()
        || number > Index::limit)
        return std::nullopt;
    return number;
}

// Up to the end of the message, if that is cut off before the second phrase.
std::string textBetween(std::string_view message, std::string_view first, std::string_view second)
{
    const std::size_t at = message.find(first);
    const std::string_view rest = at == std::string_view::npos ? "" : message.substr(at + first.size());
    return std::string(rest.substr(0, rest.find(second)));
}

} // namespace

NodeId onlyNodeIn(const std::string& message, const std::vector<NodeId>& nodes)
{
    std::string words = ' ' + message + ' ';
    std::ranges::replace_if(words, [](unsigned char c) { return std::isalnum(c) == 0; }, ' ');
    std::vector<NodeId> named = nodes;
    std::erase_if(named, [&words](const NodeId& node) {
        const std::string id = node.toString();
        return !words.contains(' ' + id + ' ') && !words.contains(" server " + id.substr(1) + ' ');
    });
    return named.size() == 1 ? named.front() : NodeId();
}

Complaint parseComplaint(std::string message)
{
    const auto phrase =
        std::ranges::find_if(testerPhrases, [&](const auto& each) { return message.contains(each.first); });
    Complaint complaint{phrase == testerPhrases.end() ? Complaint::Unknown : phrase->second};
    // "one(104) failed to reach agreement". The shim may have cut off the end of a long command.
    if (constexpr std::string_view call = "one("; message.starts_with(call)) {
        complaint.kind = Complaint::NoAgreement;
        complaint.command = message.substr(call.size(), message.rfind(") failed") - call.size());
    }
    // "server 2 apply out of order 20", "server 2 apply out of order, expected index 10, got 20", and
    // "commit index=3 server=1 105 != server=2 104"
    constexpr std::uint64_t maxServer = 1'000;
    for (const std::string_view before : {"server ", "server="}) {
        if (const auto server = numberAfter(message, before); server && *server < maxServer)
            complaint.node = NodeId::numbered(*server);
    }
    for (const std::string_view before : {"out of order ", ", got ", "commit index=", "match: index "}) {
        if (const auto index = numberAfter(message, before))
            complaint.index = Index(*index);
    }
    if (complaint.kind == Complaint::WrongResult) {
        const bool isOfCheck = message.contains("\nreceived:\n");
        complaint.wanted = textBetween(message, isOfCheck ? "expected:\n" : "wanted:\n", "\n");
        complaint.got = textBetween(message, isOfCheck ? "\nreceived:\n" : "\n, got\n", "\n");
    }
    complaint.message = std::move(message);
    return complaint;
}

} // namespace addon::diagnosis
