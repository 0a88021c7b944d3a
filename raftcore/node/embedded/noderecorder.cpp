// SPDX-License-Identifier: MIT
#include "raftcore/node/embedded/noderecorder.h"

#include "raftcore/files/output.h"
#include "raftcore/node/replica/nodeevents.h"
#include "raftcore/storage/durablefiles.h"
#include "raftcore/trace/merge.h"

#include <QDateTime>
#include <QFile>
#include <QUrl>

#include <ranges>

namespace raft {

namespace {

std::string wallClockText()
{
    const auto micro =
        std::chrono::duration_cast<Time>(std::chrono::system_clock::now().time_since_epoch()).count();
    const QString seconds =
        QDateTime::fromSecsSinceEpoch(micro / 1'000'000).toUTC().toString(Qt::ISODate).chopped(1);
    return QStringLiteral("%1.%2Z").arg(seconds).arg(micro % 1'000'000, 6, 10, QChar(u'0')).toStdString();
}

// The recordings of earlier starts become private too.
QString unusedRecordingPath(const NodeOptions& options)
{
    const auto name =
        QString::fromLatin1(QUrl::toPercentEncoding(QString::fromStdString(options.id.toString())));
    for (int number = 1;; ++number) {
        QString path =
            QStringLiteral("%1/%2-%3.raftlog").arg(options.recordings, name, QString::number(number));
        if (!QFile::exists(path))
            return path;
        storage::makePrivate(path);
    }
}

} // namespace

NodeRecorder::~NodeRecorder()
{
    stop(why::Shutdown{});
}

Result<Ok> NodeRecorder::start(const NodeOptions& options, const RaftOptions& raft, const Restored& restored,
                               const std::string& disk, AddressBook& scratch)
{
    using enum trace::Known;
    m_node = options.id;
    // The monitor judges the replies as those of a key-value store.
    m_recordsClients = options.stateMachine && scratch.wrapsKeyValueStore();
    trace::KnownFacts known{Terms,        Roles,  Logs,  Commits, Progress,
                            StateMachine, Timers, Disks, Rules,   Reasons};
    if (m_recordsClients)
        known.add(Clients);

    trace::Header header;
    static_cast<RaftTuning&>(header) = raft;
    header.program = "raftarium " RAFTARIUM_VERSION;
    header.mode = trace::Mode::Imported;
    header.importedFrom = trace::memberRecording;
    header.known = known;
    header.cluster = options.cluster;
    header.configuration = raft.bootstrap;
    header.requestTimeout = options.requestTimeout;
    header.nodes.append_range(options.members | std::views::keys);
    m_epoch = std::chrono::steady_clock::now();
    header.started = wallClockText();

    if (auto made = files::makeFolder(options.recordings.toStdString()); !made)
        return made;
    const QString path = unusedRecordingPath(options);
    if (auto made = storage::createPrivate(path); !made) // The writer keeps its permissions.
        return made;
    auto file = trace::FileWriter::create(path.toStdString(), header);
    if (!file)
        return file.error();
    m_file = std::move(*file);
    record(startedEvent(restored, disk));
    flush();
    if (auto state = restored.snapshot ? stateEvent(*restored.snapshot, restored.log, scratch) : std::nullopt)
        m_fromDisk.emplace_back(std::move(*state));
    for (Index index = restored.log.firstIndex(); restored.log.contains(index); index = index.next())
        m_fromDisk.emplace_back(trace::Loaded{index, restored.log.at(index)});
    return Ok{};
}

Time NodeRecorder::now() const
{
    return std::chrono::duration_cast<Time>(std::chrono::steady_clock::now() - m_epoch);
}

void NodeRecorder::record(trace::EventBody body)
{
    if (m_file)
        check(m_file->write({++m_events, now(), m_node, std::move(body)}));
}

void NodeRecorder::observe(const Observation& observation, Time nodeTime)
{
    if (const auto* lease = std::get_if<LeaseChanged>(&observation); lease != nullptr && lease->until)
        record(LeaseChanged{now() + (*lease->until - nodeTime)});
    else
        std::visit([this](const auto& observed) { record(observed); }, observation);
    for (trace::EventBody& body : std::exchange(m_fromDisk, {})) // they follow the first configuration
        record(std::move(body));
}

// A trace identifies a request by client and serial. A session numbers its own requests, at whichever node they are
// made, so it counts as a client.
void NodeRecorder::requested(ClientRequest& request)
{
    const auto* append = std::get_if<AppendRequest>(&request.body);
    const bool isInSession = append != nullptr && append->sessionSerial != 0;
    if (isInSession)
        request.client = "session-" + std::to_string(append->session.value());
    if (!m_recordsClients)
        return;
    trace::Requested event = requestEvent(request);
    if (isInSession)
        event.serial = append->sessionSerial;
    m_requests[request.serial] = {event.client, event.serial};
    record(std::move(event));
}

void NodeRecorder::answered(std::uint64_t serial, const Answer& answer)
{
    if (const auto request = m_requests.extract(serial))
        record(responseEvent(request.mapped().first, request.mapped().second, answer));
}

void NodeRecorder::flush()
{
    if (m_file && std::exchange(m_flushed, m_events) != m_events)
        check(m_file->flush());
}

void NodeRecorder::stop(Why why)
{
    record(trace::Stopped{std::move(why)});
    if (m_file)
        check(m_file->close(now()));
    m_file.reset();
}

// A recording is not worth stopping the node for.
void NodeRecorder::check(const Result<Ok>& written)
{
    if (written)
        return;
    qWarning("%s stopped recording: %s", m_node.toString().c_str(), written.error().message.c_str());
    m_file.reset();
}

} // namespace raft
