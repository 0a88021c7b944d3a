// SPDX-License-Identifier: MIT
#include "tests/raftcore/node/simulation/process.h"

#include "raftcore/node/keyvaluemachine.h"

#include <stdexcept>
#include <utility>

namespace raft::simulation {

namespace {

class WatchedMachine final : public KeyValueMachine {
public:
    using Watch = std::function<void(Index, const Entry&, std::uint64_t stateHash)>;
    explicit WatchedMachine(Watch watch) : m_watch(std::move(watch)) { }

    ApplyResult apply(const Entry& entry) override
    {
        ApplyResult result = KeyValueMachine::apply(entry);
        m_watch(entryIndex(), entry, hash());
        return result;
    }

private:
    Watch m_watch;
};

} // namespace

Process::Process(World& world, Host& host)
    : m_world(world)
    , m_host(host)
    , m_epoch(world.now())
    , m_client(host.id().toString() + '-' + randomId(world.dice.next()).substr(5))
    , m_node(optionsOf(host),
             {m_client, (world.foundsAsBefore ? randomId : Roster::newIdentity)(world.dice.next()),
              world.dice.next(), randomId(world.dice.next())},
             *this, m_status)
{ }

NodeOptions Process::optionsOf(const Host& host)
{
    NodeOptions options = host.options;
    options.log = [this](const std::string& line) {
        m_host.log += std::to_string(ownTime().count() / 1'000) + " ms " + line + '\n';
        m_host.unread.push_back(line);
    };
    options.failed = [this](const std::string& reason) { m_host.failure = reason; };
    options.leaderChanged = [this](const std::optional<NodeId>& leader, Term term) {
        if (status().leader != leader || status().term != term)
            m_host.failure = "leaderChanged and status() disagree";
    };
    options.observer = [this](const Observation& observation) {
        const auto* snapshot = std::get_if<SnapshotNoted>(&observation);
        if (snapshot != nullptr && snapshot->what == SnapshotNoted::What::Installed)
            ++m_host.installedSnapshots;
    };
    if (m_world.hasOwnMachine != host.hasOtherMachine)
        options.stateMachine = [this] { return makeStore(); };
    return options;
}

std::unique_ptr<StateMachine> Process::makeStore()
{
    return std::make_unique<WatchedMachine>([this](Index index, const Entry& entry, std::uint64_t stateHash) {
        if (std::exchange(m_host.throwsNext, false))
            throw std::runtime_error("out of cheese");
        m_world.applied(m_host, index, entry, stateHash);
        stall(std::exchange(m_host.nextStall, {}) + m_host.everyStall);
    });
}

// As SqliteFile::open() does.
Result<Ok> Process::start()
{
    const bool isNew = !m_host.file;
    if (isNew) {
        m_host.file = {{}, randomId(m_world.dice.next()), m_node.firstNotes()};
        m_host.file->restored.incarnation = Incarnation();
        m_host.file->restored.hasForgotten = m_host.options.lostFile || m_host.options.joins;
    }
    File& file = *m_host.file;
    file.restored.incarnation = file.restored.incarnation.next();
    storage::Contents contents{file.restored, file.diskId, isNew, {}, file.notes};
    file.restored.hasForgotten = file.restored.hasForgotten || m_host.options.restoredFile;
    return m_node.start(std::move(contents));
}

void Process::shutDown()
{
    m_isKilled = true;
    m_node.shutDown();
}

void Process::kill()
{
    m_isKilled = true;
    for (std::size_t left = m_world.dice.below(m_writes.size() + 1); left > 0; --left, m_writes.pop_front())
        m_writes.front()(openFile());
    for (const auto& [serial, answered] : std::exchange(m_waiting, {}))
        answered(RequestRejected{why::NodeStopped{}, RequestRejected::Class::OutcomeUnknown});
}

void Process::at(Time time, std::function<void()> action)
{
    m_world.at(time, [self = weak_from_this(), action = std::move(action)] {
        if (const auto process = self.lock(); process && !process->m_isKilled)
            action();
    });
}

// ---------------------------------------------------------------- the node's thread

void Process::pause(Duration duration)
{
    m_busyUntil = ownTime() + duration;
    at(m_busyUntil, [this] { resume(); });
}

void Process::stall(Duration duration)
{
    if (duration == 0ms)
        return;
    KeepAlive& keepAlive = m_node.keepAlive();
    for (Time time = ownTime(); time < ownTime() + duration; time += keepAlive.interval()) {
        keepAlive.watch(time - m_epoch, [&](std::string_view datagram, const UdpAddress& to) {
            at(time, [this, bytes = std::string(datagram), to] { m_world.send(m_host, bytes, to); });
        });
    }
    m_host.whileStalled = status();
    pause(duration);
}

void Process::input(std::function<void(EmbeddedNode&)> action)
{
    m_inputs.push_back(std::move(action));
    resume();
}

void Process::resume()
{
    while (m_busyUntil <= m_world.now() && !(m_inputs.empty() && m_socket.empty())) {
        if (m_inputs.empty() || (!m_socket.empty() && m_world.dice.oneIn(2))) {
            const auto [datagram, from] = std::move(m_socket.front());
            m_socket.pop_front();
            m_node.receive(datagram, from);
            if (m_socket.empty() || m_busyUntil > m_world.now() || m_world.dice.oneIn(4))
                m_node.receivedAll();
        } else {
            const auto action = std::move(m_inputs.front());
            m_inputs.pop_front();
            action(m_node);
        }
    }
}

void Process::wakeAt(Time time)
{
    const Time due = std::max(m_epoch + time, ownTime());
    if (m_timer && *m_timer <= due)
        return;
    m_timer = due;
    at(due, [this, due] {
        if (m_timer != due)
            return;
        m_timer.reset();
        input([](EmbeddedNode& node) { node.wake(); });
    });
}

// ---------------------------------------------------------------- its socket

void Process::arrive(std::string datagram, const UdpAddress& from)
{
    constexpr std::size_t bufferedDatagrams = 500;
    if (m_socket.size() < bufferedDatagrams)
        m_socket.emplace_back(std::move(datagram), from);
    resume();
}

void Process::receiveWaiting()
{
    for (const auto& [datagram, from] : std::exchange(m_socket, {}))
        m_node.receive(datagram, from);
}

void Process::send(std::string_view datagram, const UdpAddress& to)
{
    if (ownTime() == m_world.now())
        m_world.send(m_host, std::string(datagram), to);
    else
        at(ownTime(), [this, bytes = std::string(datagram), to] { m_world.send(m_host, bytes, to); });
}

// ---------------------------------------------------------------- its disk

void Process::store(std::function<void(File&)> change, std::function<void(EmbeddedNode&)> then)
{
    Dice& dice = m_world.dice;
    const bool isSlow = m_world.weather.hasSlowDisks && dice.oneIn(20);
    m_diskBusyUntil = std::max(
        {m_diskBusyUntil, m_host.diskHangsUntil, ownTime() + dice.between(100us, isSlow ? 200ms : 2ms)});
    at(ownTime(), [this, change = std::move(change)] { m_writes.push_back(change); });
    at(m_diskBusyUntil, [this, then = std::move(then)] {
        m_writes.front()(openFile());
        m_writes.pop_front();
        checkPlace();
        input(then); // A real disk has stopped by now. This one shows that the node does not rely on that.
    });
}

void Process::displaceFile(std::optional<File> replacement)
{
    m_displaced = std::exchange(m_host.file, std::move(replacement));
    at(m_world.now() + m_world.dice.between(0ms, 1s), [this] { checkPlace(); });
}

void Process::checkPlace()
{
    if (m_displaced)
        input([](EmbeddedNode& node) { node.fail("The file is gone.", true); });
}

void Process::write(Persist persist)
{
    const WriteToken token = persist.token;
    store([persist = std::move(persist)](File& file) { takeWrite(file.restored, persist); },
          [token](EmbeddedNode& node) { node.durable(token); });
}

void Process::writeNotes(const std::string& notes)
{
    store([notes](File& file) { file.notes = notes; }, [](EmbeddedNode& node) { node.notesStored(); });
}

void Process::makeSnapshot(std::function<SnapshotPtr()> make)
{
    at(ownTime() + m_world.dice.between(1ms, 100ms), [this, make = std::move(make)] {
        input([snapshot = make()](EmbeddedNode& node) { node.snapshotStaged(snapshot); });
    });
}

// ---------------------------------------------------------------- its user

void Process::subscribe(std::uint64_t id, Index from, World::Answered receiver)
{
    const auto schedule = [this, busyUntil = std::make_shared<Time>()](const std::shared_ptr<Feed>& feed) {
        at(std::max(ownTime(), *busyUntil), [this, feed, busyUntil] {
            m_readerBusyUntil = busyUntil.get();
            feed->serve();
            m_readerBusyUntil = nullptr;
        });
    };
    const auto wake = [this] {
        at(m_world.now(), [this] { input([](EmbeddedNode& node) { node.wake(); }); });
    };
    const auto feed = std::make_shared<Feed>(std::move(receiver), schedule, wake);
    input([id, from, feed](EmbeddedNode& node) { node.subscribe(id, from, feed); });
}

void Process::spend(Duration duration)
{
    if (m_readerBusyUntil != nullptr)
        *m_readerBusyUntil = m_world.now() + duration;
    else
        stall(duration);
}

std::uint64_t Process::expect(World::Answered answered, std::size_t entries)
{
    m_waiting.emplace(++m_serial, std::move(answered));
    return std::exchange(m_serial, m_serial + std::max<std::size_t>(entries, 1) - 1);
}

void Process::answer(std::uint64_t serial, const Answer& answer)
{
    const auto deliver = [this, serial, answer] {
        const auto waiting = m_waiting.extract(serial);
        if (!waiting)
            m_host.failure = "a request was answered twice";
        else
            waiting.mapped()(answer);
    };
    if (m_isKilled)
        deliver();
    else
        at(ownTime(), deliver);
}

// The node goes on before the entries are read.
void Process::answerRange(std::uint64_t serial, std::function<Answer()> read)
{
    at(ownTime() + 1ms, [this, serial, read = std::move(read)] { answer(serial, read()); });
}

} // namespace raft::simulation
