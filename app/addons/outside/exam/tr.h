// SPDX-License-Identifier: MIT
#pragma once

#include <QCoreApplication>

namespace raft::exam {

struct ExamText {
    Q_DECLARE_TR_FUNCTIONS(raft::exam::ExamText)
};

} // namespace raft::exam
