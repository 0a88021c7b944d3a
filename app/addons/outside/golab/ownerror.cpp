// SPDX-License-Identifier: MIT
#include "app/addons/outside/golab/ownerror.h"

#include "app/addons/outside/host/tr.h"

#include <QRegularExpression>

#include <utility>

namespace raft::outside {

// A frame has two lines:
//     lab/labrpc.(*tapPlayer).offer(0xc000128000)
//         /home/me/src/labrpc/raftarium_play.go:143 +0x5c
void OwnErrorWatch::read(const QString& line)
{
    constexpr qsizetype maxMessage = 200;
    static const QRegularExpression place(QStringLiteral(R"(^\t.*?([^/]+\.go:\d+)(?: \+0x.*)?$)"));
    static const QRegularExpression ofGo(QStringLiteral(
        R"(^(?:panic\(|(?:runtime|testing|reflect|sync|internal|encoding|fmt|strconv|strings|bytes|regexp|sort|time)[./]))"));
    const QString function = std::exchange(m_function, line);
    if (line.startsWith(u"panic: ") && m_error.isEmpty())
        m_panic = line.section(u' ', 1).section(QStringLiteral(" [recovered"), 0, 0).left(maxMessage);
    if (m_panic.isEmpty())
        return;
    const QString file = place.match(line).captured(1);
    if (file.isEmpty() || function.contains(ofGo))
        return;
    constexpr QStringView otherSignature = u"other signature: "; // from shim/signatures.go
    const bool isOurs = file.contains(u"raftarium_") && !function.startsWith(u"created by");
    if (isOurs && m_panic.startsWith(otherSignature))
        m_error =
            OutsideText::tr("Raftarium cannot call this lab's %1, because its signature is not the course's. "
                            "Restore it, or run the lab's own tests with “raftarium-cli tap”.")
                .arg(m_panic.mid(otherSignature.size()));
    else if (isOurs)
        m_error = OutsideText::tr("Raftarium's own code failed at %1: %2. This says nothing about your Raft. "
                                  "Please report it.")
                      .arg(file, m_panic);
    m_panic.clear();
}

} // namespace raft::outside
