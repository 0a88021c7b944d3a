// SPDX-License-Identifier: MIT
#include "raftcore/network/udpport.h"

#include <QCoreApplication>
#include <QHostInfo>

#include <algorithm>

namespace raft {

Result<UdpAddress> UdpAddress::resolve(std::string_view text, QAbstractSocket::NetworkLayerProtocol family)
{
    if (const std::optional<UdpAddress> literal = parse(text))
        return *literal;
    const QString whole = QString::fromStdString(std::string(text));
    const QString name = whole.section(u':', 0, -2);
    const quint16 port = whole.section(u':', -1).toUShort();
    if (whole.count(u':') != 1 || name.isEmpty() || port == 0) {
        return Error{QCoreApplication::translate("UdpPort", "“%1” is not an address. Write it as HOST:PORT.")
                         .arg(whole)
                         .toStdString()};
    }
    const QList<QHostAddress> hosts = QHostInfo::fromName(name).addresses();
    if (hosts.isEmpty()) {
        return Error{QCoreApplication::translate("UdpPort", "Cannot find the address of the host “%1”.")
                         .arg(name)
                         .toStdString()};
    }
    // Every member must pick the same address, in whichever order its name service lists them.
    const auto rank = [family](const QHostAddress& host) {
        return std::tuple(host.protocol() != family, host.isLinkLocal(), host.isLoopback(), host.toString());
    };
    return UdpAddress{std::ranges::min(hosts, {}, rank), port};
}

} // namespace raft
