// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

class QWidget;

namespace raft::trace {
struct Header;
struct SourceLine;
} // namespace raft::trace

namespace app {

// "lab.log:120", or nothing if the event has no source line.
QString sourceLine(const raft::trace::Header& header, const raft::trace::SourceLine& source);
// Shows the line among its neighbors. Later calls reuse the same window, which is not modal.
void showSource(QWidget* parent, const raft::trace::Header& header, const raft::trace::SourceLine& source);

} // namespace app
