// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/aftermath.h"

namespace ui {

class Session;

// Decides when the sentence under the picture tells an outage or a row of Costs instead of an event, and words it.
class AftermathTeller {
public:
    struct Choice {
        why::Aftermath aftermath;
        enum class By : std::uint8_t { Playhead, ChosenOutage, ChosenRow } by = By::Playhead;
    };
    struct Pace {
        std::uint64_t instead = 0; // the event that would be told otherwise
        bool plays = false;
        bool isBeingRead = false;        // the present sentence
        std::optional<raft::Time> shown; // when the aftermath that is told began
    };

    explicit AftermathTeller(const Session& session) : m_session(&session) { }
    void forgetRun() { m_ledger = {}; }

    [[nodiscard]] std::optional<Choice> choose(const Pace& pace) const;
    [[nodiscard]] why::AftermathWords wordsOf(const Choice& choice);

private:
    [[nodiscard]] std::optional<Choice> chosenByUser(bool plays) const;
    [[nodiscard]] bool isOvertaken(const why::Aftermath& aftermath, const Pace& pace) const;
    [[nodiscard]] bool givesWayToEvent(const raft::index::Outage& lasting, const Pace& pace) const;

    const Session* m_session;
    raft::index::CostLedger m_ledger;
};

} // namespace ui
