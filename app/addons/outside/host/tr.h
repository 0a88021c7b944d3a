// SPDX-License-Identifier: MIT
#pragma once

#include <QCoreApplication>

namespace raft::outside {

struct OutsideText {
    Q_DECLARE_TR_FUNCTIONS(raft::outside::OutsideText)
};

} // namespace raft::outside
