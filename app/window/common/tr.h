// SPDX-License-Identifier: MIT
#pragma once

#include <QCoreApplication>

namespace app {

// The context under which translators find the texts of the window that belong to no class.
struct Tr {
    Q_DECLARE_TR_FUNCTIONS(app::actions)
};

} // namespace app
