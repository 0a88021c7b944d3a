// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/rejectiontext.h"

#include "raftcore/analysis/narration/text.h"

#include <array>

namespace ui::text {

Text rejection(std::string_view detail)
{
    struct Wording {
        std::string_view recorded; // ends with a space if a value follows
        const char* shown;
    };
    static constexpr std::array wordings{
        Wording{"there is no other voter", RAFT_TRANSLATE_NOOP("ui::text", "there is no other voter")},
        Wording{"it leads already", RAFT_TRANSLATE_NOOP("ui::text", "it is already the leader")},
        Wording{"a cluster needs a voter",
                RAFT_TRANSLATE_NOOP("ui::text", "a cluster needs at least one voter")},
        Wording{"the old half of a joint configuration is not chosen",
                RAFT_TRANSLATE_NOOP("ui::text", "the target cannot be a joint configuration")},
        Wording{"a server cannot be voter and learner at once",
                RAFT_TRANSLATE_NOOP("ui::text", "a node cannot be both a voter and a learner")},
        Wording{"a cluster has at most 256 members",
                RAFT_TRANSLATE_NOOP("ui::text", "a cluster can have at most 256 members")},
        Wording{"nothing would change", RAFT_TRANSLATE_NOOP("ui::text", "nothing would change")},
        Wording{"a single-server change adds or removes one voter",
                RAFT_TRANSLATE_NOOP("ui::text", "a single-server change adds or removes only one voter")},
        Wording{"no change waits for new members",
                RAFT_TRANSLATE_NOOP("ui::text", "no membership change is waiting for new nodes to catch up")},
        Wording{"the batch holds no entries", RAFT_TRANSLATE_NOOP("ui::text", "the batch is empty")},
        Wording{"only a leader makes such entries",
                RAFT_TRANSLATE_NOOP("ui::text", "clients cannot append this type of entry")},
        Wording{"a range needs a first index of at least 1 and a last one not below it",
                RAFT_TRANSLATE_NOOP(
                    "ui::text", "a range must start at index 1 or later and must not end before it starts")},
        Wording{"serials lie below 2^53",
                RAFT_TRANSLATE_NOOP("ui::text", "serial numbers must be below 2^53")},
        Wording{"not a question: ", RAFT_TRANSLATE_NOOP("ui::text", "“%1” is not a valid read")},
        Wording{"the log begins at index ", RAFT_TRANSLATE_NOOP("ui::text", "the log starts at index %1")},
        Wording{
            "the client has acknowledged the answer to serial ",
            RAFT_TRANSLATE_NOOP("ui::text", "the client has already acknowledged the reply to request %1")},
        Wording{"the session no longer keeps the reply to serial ",
                RAFT_TRANSLATE_NOOP("ui::text", "the session no longer keeps the reply to request %1")},
    };
    for (const auto& [recorded, shown] : wordings) {
        if (recorded.ends_with(' ') && detail.starts_with(recorded))
            return raft::translate("ui::text", shown).arg(plain(detail.substr(recorded.size())));
        if (detail == recorded)
            return raft::translate("ui::text", shown);
    }
    return plain(detail);
}

} // namespace ui::text
