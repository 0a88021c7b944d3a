// SPDX-License-Identifier: MIT
#include "app/support/refusaltext.h"

#include "app/support/tr.h"

#include <QLocale>

namespace app {

namespace {

QString words(raft::wire::Cause cause)
{
    using raft::wire::Cause;
    switch (cause) {
    case Cause::Empty: return Tr::tr("empty");
    case Cause::TooBig: return Tr::tr("larger than this cluster's limit");
    case Cause::WrongAddress: return Tr::tr("wrong source address");
    case Cause::NotJson: return Tr::tr("not JSON");
    case Cause::BadChecksum: return Tr::tr("wrong checksum");
    case Cause::BadMac: return Tr::tr("missing or wrong authentication code");
    case Cause::BadEnvelope: return Tr::tr("invalid envelope");
    case Cause::BadVersion: return Tr::tr("unsupported protocol version");
    case Cause::ForeignCluster: return Tr::tr("from another cluster");
    case Cause::BadCookie: return Tr::tr("from an earlier run of this cluster");
    case Cause::WrongReceiver: return Tr::tr("addressed to another node");
    case Cause::SelfSent: return Tr::tr("same sender and receiver");
    case Cause::UnknownSender: return Tr::tr("unknown sender");
    case Cause::UnknownType: return Tr::tr("unknown message type");
    case Cause::Unsupported: return Tr::tr("unsupported message type");
    case Cause::BadField: return Tr::tr("missing or out-of-range field");
    case Cause::TermTooHigh: return Tr::tr("implausibly high term");
    case Cause::BadIndex: return Tr::tr("invalid index");
    case Cause::NotContiguous: return Tr::tr("non-consecutive entries");
    }
    return {};
}

QString counted(std::uint64_t count, const QString& why)
{
    return Tr::tr("%1 × %2", "how many, why").arg(QLocale().toString(static_cast<qulonglong>(count)), why);
}

} // namespace

QStringList refusalLines(const raft::cluster::Refusals& refusals)
{
    QStringList lines;
    for (std::size_t i = 0; i < refusals.byCause.size(); ++i) {
        if (refusals.byCause[i] > 0)
            lines << counted(refusals.byCause[i], words(static_cast<raft::wire::Cause>(i)));
    }
    if (refusals.strays > 0)
        lines << counted(refusals.strays, Tr::tr("late or replayed"));
    return lines;
}

} // namespace app
