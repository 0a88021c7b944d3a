// SPDX-License-Identifier: MIT
#include "ui/clients/requestsmodel.h"

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/text.h"

#include <algorithm>
#include <optional>

namespace ui {

using namespace raft::trace;
using raft::ReadMode;

namespace {

// How many new ones stand in front of those that were shown; nothing where it is another history.
std::optional<std::size_t> newOnes(const std::vector<ClientRequestView>& shown, const std::vector<ClientRequestView>& now)
{
    const auto isSame = [](const ClientRequestView& a, const ClientRequestView& b) { return a.event == b.event; };
    if (shown.empty() || now.empty())
        return std::nullopt;
    const auto first = std::find_if(now.begin(), now.end(), [&](const ClientRequestView& each) { return isSame(each, shown.front()); });
    const std::size_t kept = std::min<std::size_t>(shown.size(), static_cast<std::size_t>(now.end() - first));
    const bool fits = kept > 0 && static_cast<std::size_t>(now.end() - first) == kept && std::equal(shown.begin(), shown.begin() + static_cast<std::ptrdiff_t>(kept), first, isSame);
    return fits ? std::optional(static_cast<std::size_t>(first - now.begin())) : std::nullopt;
}

// What a row shows that can change without a new event.
bool sameRows(const std::vector<ClientRequestView>& a, const std::deque<ClientRequestView>& b)
{
    return a.size() == b.size()
           && std::equal(a.begin(), a.end(), b.rbegin(), [](const ClientRequestView& x, const ClientRequestView& y) {
                  return x.event == y.event && x.answerEvent == y.answerEvent && x.attempts == y.attempts;
              });
}

} // namespace

void RequestsModel::show(const ClientView* client, raft::Time now)
{
    static const std::deque<ClientRequestView> none;
    const std::deque<ClientRequestView>& history = client ? client->history : none;
    m_now = now;
    if (!sameRows(m_requests, history)) {
        std::vector<ClientRequestView> fresh(history.rbegin(), history.rend());
        const auto added = newOnes(m_requests, fresh);
        if (!added) {
            beginResetModel();
            m_requests = std::move(fresh);
            endResetModel();
            return;
        }
        // The chosen one stays chosen, wherever it stands now.
        const std::size_t kept = fresh.size() - *added;
        if (kept < m_requests.size()) {
            beginRemoveRows({}, static_cast<int>(kept), rowCount() - 1);
            m_requests.resize(kept);
            endRemoveRows();
        }
        if (*added > 0)
            beginInsertRows({}, 0, static_cast<int>(*added) - 1);
        m_requests = std::move(fresh);
        if (*added > 0)
            endInsertRows();
    }
    if (!m_requests.empty())
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
}

void RequestsModel::setTheme(const Theme& theme)
{
    m_theme = theme;
    if (!m_requests.empty())
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
}

void RequestsModel::retranslate()
{
    Q_EMIT headerDataChanged(Qt::Horizontal, 0, ColumnCount - 1);
    setTheme(m_theme);
}

const ClientRequestView* RequestsModel::request(const QModelIndex& index) const
{
    return index.isValid() && index.row() < rowCount() ? &m_requests[static_cast<std::size_t>(index.row())] : nullptr;
}

int RequestsModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_requests.size());
}

int RequestsModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

namespace {

// For a narrow column; the tool tip has it in full.
QString inShort(raft::ReadMode mode)
{
    return mode == raft::ReadMode::Log     ? RequestsModel::tr("log")
           : mode == raft::ReadMode::Local ? RequestsModel::tr("local, may be stale")
                                           : Narrator::readMode(mode);
}

} // namespace

QString RequestsModel::words(const Requested& request)
{
    switch (request.op) {
    case ClientOp::Append: {
        const QString what = request.entries.size() == 1 ? text::plain(request.entries.front(), 60)
                                                         : tr("%n entries", nullptr, static_cast<int>(request.entries.size()));
        return request.prevLogIndex ? tr("%1 (after %2)", "a command and an index").arg(what, text::of(*request.prevLogIndex)) : what;
    }
    case ClientOp::Range:
        return request.to.isZero() ? tr("entries from %1").arg(text::of(request.from))
                                   : tr("entries %1 to %2").arg(text::of(request.from), text::of(request.to));
    case ClientOp::Read: return text::plain(request.query, 60);
    case ClientOp::Register: return tr("open a session");
    case ClientOp::Close: return tr("close session %1").arg(text::of(request.session));
    }
    return {};
}

QString RequestsModel::outcome(const ClientRequestView& request)
{
    if (!request.response)
        return tr("pending");
    switch (request.response->outcome) {
    case raft::trace::Outcome::Ok: {
        const std::string& result = request.response->result;
        const bool isPlain = result.empty() || result == "ok" || request.request.op == ClientOp::Register; // the tool tip has what it says more
        return isPlain ? tr("accepted") : tr("accepted: %1").arg(text::plain(result, 20));
    }
    case raft::trace::Outcome::Refused: return tr("rejected");
    case raft::trace::Outcome::Unknown: return tr("unknown");
    }
    return {};
}

QString RequestsModel::text(const ClientRequestView& request, int column) const
{
    switch (column) {
    case Serial: return request.attempts > 1 ? tr("%1 (×%2)", "serial and attempts").arg(request.request.serial).arg(request.attempts) : QString::number(request.request.serial);
    case Request: return words(request.request);
    case Outcome: return outcome(request);
    case Latency: return text::duration((request.response ? request.changedAt : std::max(m_now, request.askedAt)) - request.askedAt);
    case Answer: {
        if (!request.response || request.response->outcome != raft::trace::Outcome::Ok)
            return {};
        if (!request.response->mode)
            return text::of(request.response->index);
        return tr("%1 · %2", "index and how it was read").arg(text::of(request.response->index), inShort(*request.response->mode));
    }
    case Node: return text::of(request.node);
    default: return {};
    }
}

QString RequestsModel::explain(const ClientRequestView& request) const
{
    QStringList lines{words(request.request), tr("Sent at %1, %n attempts", nullptr, static_cast<int>(request.attempts)).arg(text::clock(request.askedAt))};
    if (!request.request.session.isZero())
        lines << tr("Session %1 ensures that it is applied at most once.").arg(text::of(request.request.session));
    if (request.request.mode)
        lines << tr("Read mode: %1").arg(Narrator::readMode(*request.request.mode));
    if (request.response && request.response->mode)
        lines << tr("Read at index %1: %2").arg(text::of(request.response->index), Narrator::readMode(*request.response->mode));
    if (request.response && request.request.op == ClientOp::Register && request.response->result.starts_with("ok;"))
        lines << text::plain(request.response->result, 200); // sessions that had to make room
    if (request.response && request.request.op == ClientOp::Range) {
        for (const QString& value : QString::fromStdString(request.response->result).split(u'\n', Qt::SkipEmptyParts))
            lines << text::plain(value.toStdString(), 80);
    }
    if (request.response && request.response->why)
        lines << Narrator::why(*request.response->why);
    if (request.response && request.response->outcome == raft::trace::Outcome::Unknown)
        lines << tr("The request may have taken effect, or may still do so.");
    return lines.join(QLatin1Char('\n'));
}

QVariant RequestsModel::data(const QModelIndex& index, int role) const
{
    const ClientRequestView* found = request(index);
    if (!found)
        return {};
    switch (role) {
    case Qt::DisplayRole: return text(*found, index.column());
    case Qt::ToolTipRole: return explain(*found);
    case Qt::TextAlignmentRole:
        return index.column() == Latency || index.column() == Serial ? QVariant(Qt::AlignRight | Qt::AlignVCenter) : QVariant();
    case Qt::ForegroundRole: {
        if (index.column() != Outcome)
            return {};
        if (!found->response)
            return m_theme.color(ColorRole::TextMuted);
        if (found->response->outcome == raft::trace::Outcome::Ok && found->response->mode == raft::ReadMode::Local)
            return {}; // Green would vouch for a result that may be stale.
        return m_theme.color(found->response->outcome == raft::trace::Outcome::Ok ? ColorRole::Good : ColorRole::Fault);
    }
    default: return {};
    }
}

QVariant RequestsModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    switch (section) {
    case Serial: return tr("No.");
    case Request: return tr("Request");
    case Outcome: return tr("Outcome");
    case Latency: return tr("Latency");
    case Answer: return tr("Index");
    case Node: return tr("Node");
    default: return {};
    }
}

} // namespace ui
