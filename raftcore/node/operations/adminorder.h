// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/admin.h"
#include "raftcore/node/request.h"

// How admin requests and their outcomes are written in log entries.
namespace raft {

// "add S4 127.0.0.1:7004", "add-learner …", "remove S1", "transfer S2", "trim 500", "cancel" or "barrier"
std::string adminText(const AdminOrder& order);
std::optional<AdminOrder> adminOrderOf(const std::string& text);
bool isValid(const AdminOrder& order); // Its text names the node and the address that it means.

// The leader of `term` must not begin the order after `time`, which is on that leader's clock.
struct OrderDeadline {
    Term term;
    Time time{};
};
// It follows the entry's client name, as in "raftarium:S1-Zm9vYmFyYmE 3 9400000".
std::string deadlineText(const OrderDeadline& deadline);
std::optional<OrderDeadline> deadlineOf(const Entry& entry);

// "refused INDEX CODE NUMBERS… =NODE TEXT", with the reason's fields as in a ForwardResult.
std::string rejectionText(Index index, const RequestRejected& rejection);
std::optional<RequestRejected> rejectionOf(const std::string& text, Index index);
std::string completionText(Index index); // of a cancellation, which has no effect that shows that it is done
std::string progressText(const AdminOrder& order); // "working add S4 127.0.0.1:7004"

} // namespace raft
