// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/vocabulary.h"
#include "raftcore/analysis/why/finding.h"

#include <initializer_list>

namespace addon::diagnosis {

// What a tester's verdict is about. Its message is parsed once, and no cause reads it again.
struct Complaint {
    enum Kind : std::uint8_t {
        NoVerdict, // the run has no tester, or has not ended
        Passed,
        // The tester waited in vain.
        NoLeader,
        UnstableTerm,
        StartRefused,
        NoAgreement,
        TooSlow,
        TimedOut,    // by the limit of go test
        Expectation, // of an exam's item
        // The tester saw something wrong.
        WrongLeader,
        CommitWithoutMajority,
        DifferentCommands,
        OutOfOrder,
        WrongIndex,
        BadSnapshot,
        LogTooLarge,
        TooManyRpcs,
        TooManyBytes,
        WrongResult, // of a key-value service
        // The test ended without a message of its own.
        Crash, // a panic or an exit
        Race,
        Violation,
        Unknown // a message that is not one of the course's
    };

    Kind kind = NoVerdict;
    std::string message{};
    std::string command{}; // that the tester waited for; a long one is cut off
    NodeId node{};         // that the message names
    Index index{};         // that the node applied
    // Of a key-value test: the two values that it compared.
    std::string wanted{}, got{};
};

Complaint parseComplaint(std::string message);
// The node that a message calls "S2" or "server 2". It is empty unless the message names exactly one of these nodes.
NodeId onlyNodeIn(const std::string& message, const std::vector<NodeId>& nodes);

class Complaints {
public:
    constexpr Complaints(std::initializer_list<Complaint::Kind> kinds)
    {
        for (const Complaint::Kind kind : kinds)
            m_bits |= 1U << kind;
    }
    constexpr bool has(Complaint::Kind kind) const { return (m_bits >> kind & 1U) != 0; }
    constexpr Complaints operator|(Complaints other) const
    {
        other.m_bits |= m_bits;
        return other;
    }

private:
    std::uint32_t m_bits = 0;
};

// The cluster does not commit and apply a command.
constexpr Complaints noProgress{Complaint::NoVerdict, Complaint::NoAgreement, Complaint::TooSlow,
                                Complaint::TimedOut,  Complaint::Expectation, Complaint::Unknown};
// That, or it has no steady leader.
constexpr Complaints standstill =
    noProgress | Complaints{Complaint::NoLeader, Complaint::UnstableTerm, Complaint::StartRefused};
// A node has applied a wrong command.
constexpr Complaints wrongCommand{Complaint::CommitWithoutMajority, Complaint::DifferentCommands,
                                  Complaint::WrongResult, Complaint::Violation, Complaint::Unknown};
constexpr Complaints anyFailure = standstill | wrongCommand
    | Complaints{Complaint::WrongLeader,  Complaint::OutOfOrder,  Complaint::WrongIndex,
                 Complaint::BadSnapshot,  Complaint::LogTooLarge, Complaint::TooManyRpcs,
                 Complaint::TooManyBytes, Complaint::Crash};
// For the cause of a violation, which is told wherever that violation is.
constexpr Complaints anyVerdict = anyFailure | Complaints{Complaint::Passed, Complaint::Race};

} // namespace addon::diagnosis
