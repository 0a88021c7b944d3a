// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

namespace raft::outside {

// Finds a panic of Raftarium's own Go code in what a lab prints. A panic belongs to the innermost function on its
// stack that is not part of Go's library.
class OwnErrorWatch {
public:
    void read(const QString& line);
    const QString& error() const { return m_error; } // as a sentence for the user; empty if there is none

private:
    QString m_panic;    // its message, until we know whose it is
    QString m_function; // the line before
    QString m_error;
};

} // namespace raft::outside
