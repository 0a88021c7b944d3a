# SPDX-License-Identifier: MIT
"""Writes to a follower at a fixed pace, and crashes the leader again and again. compare.py runs it on both systems.

Each member has a process that takes one command a line. It replies as soon as it can, so in any order:

    write VALUE    "accepted VALUE" or "failed VALUE REASON". It sends the write once, without a session.
    status         "status OWN_ID LEADER_ID COMMIT_INDEX". The leader's id is 0 if the member knows none.
    log            "log VALUE VALUE ...", with all committed writes. Only our members take this command.
"""
import asyncio
import collections
import contextlib
import dataclasses
import random
import time

HEARTBEAT_MS = 25
ELECTION_MS = 10 * HEARTBEAT_MS  # etcd's default ratio
# etcd ticks once a heartbeat, and draws a timeout of 10 to 19 ticks (resetRandomizedElectionTimeout in raft/raft.go).
# The first tick comes at any time within one heartbeat, so the real timeouts are spread evenly over 9 to 19 heartbeats.
ELECTION_RANGE_MS = (ELECTION_MS - HEARTBEAT_MS, 2 * ELECTION_MS - HEARTBEAT_MS)
REQUEST_MS = 10 * ELECTION_MS  # An etcd server has a limit of its own, but that is above 5 s.

WRITES_PER_SECOND = 50
CRASH_SECONDS = 3  # enough for an election and a request timeout, so one crash rarely delays the next
JITTER_SECONDS = 0.1  # lets a crash come at any time between two writes and between two heartbeats
POLL_SECONDS = 0.02
STUCK_SECONDS = 30  # A step that takes this long ends the benchmark with an error.
MAX_LINE_BYTES = 1 << 24  # The whole log comes in one line.


@dataclasses.dataclass
class Write:
    value: str
    sent_at: float
    wait: float | None = None  # in seconds; None until the reply comes
    failure: str | None = None


class Member:
    """Runs the commands of one member. The last of them is the process that takes the lines above."""

    def __init__(self, commands):
        self.commands = commands
        self.processes = []
        self.unanswered = {}  # the writes, by value

    async def start(self):
        *servers, client = ([str(word) for word in command] for command in self.commands)
        pipe, nowhere = asyncio.subprocess.PIPE, asyncio.subprocess.DEVNULL
        for server in servers:
            self.processes.append(await asyncio.create_subprocess_exec(*server, stdout=nowhere, stderr=nowhere))
        self.processes.append(
            await asyncio.create_subprocess_exec(*client, stdin=pipe, stdout=pipe, limit=MAX_LINE_BYTES))
        self.replies = asyncio.Queue()
        self.reader = asyncio.create_task(self.read(self.processes[-1].stdout))

    async def kill(self):
        for process in self.processes:
            with contextlib.suppress(ProcessLookupError):
                process.kill()
        while self.processes:
            await self.processes.pop().wait()

    async def read(self, output):
        async for line in output:
            verb, *words = line.decode().split()
            if verb in ("accepted", "failed"):
                write = self.unanswered.pop(words[0])
                write.wait = time.monotonic() - write.sent_at
                if verb == "failed":
                    write.failure = " ".join(words[1:])
            else:
                self.replies.put_nowait(words)

    def tell(self, command):
        self.processes[-1].stdin.write(f"{command}\n".encode())

    async def ask(self, command):
        self.tell(command)
        return await self.replies.get()

    def send(self, write):
        self.unanswered[write.value] = write
        self.tell(f"write {write.value}")

    async def finish_writes(self):
        while self.unanswered:
            await asyncio.sleep(POLL_SECONDS)


async def find_leader(members):
    """Waits until the members follow one of them, and each has caught up with what was committed before this call."""
    goal = None
    while True:
        ids, leaders, commits = zip(*[await member.ask("status") for member in members])
        if goal is None:
            goal = max(map(int, commits))
        if len(set(leaders)) == 1 and leaders[0] in ids and min(map(int, commits)) >= goal:
            return members[ids.index(leaders[0])]
        await asyncio.sleep(POLL_SECONDS)


class Client:
    def __init__(self, members):
        self.members = members
        self.member = members[0]
        self.writes = []

    async def write_until(self, is_done):
        began = time.monotonic()
        while not is_done():
            self.writes.append(Write(f"{len(self.writes):016}", time.monotonic()))
            self.member.send(self.writes[-1])
            await asyncio.sleep(began + len(self.writes) / WRITES_PER_SECOND - time.monotonic())

    async def leave_leader(self):
        """Returns the leader. If that is the client's member, the client moves to a follower.

        The leadership stays where it is, because a transfer of leadership can fail writes by itself.
        """
        leader = await find_leader(self.members)
        if self.member is leader:
            self.member = next(member for member in self.members if member is not leader)
        return leader


async def crash_leader(client):
    leader = await client.leave_leader()
    while leader.unanswered:  # The client was at this member before, and the crash would lose those replies.
        await leader.finish_writes()
        leader = await client.leave_leader()
    await leader.kill()
    await find_leader([member for member in client.members if member is not leader])
    await leader.start()
    await client.leave_leader()


async def crash_leaders(client, crashes):
    began = time.monotonic()
    for crash in range(crashes):
        due = began + (crash + 0.5) * CRASH_SECONDS + random.uniform(0, JITTER_SECONDS)
        await asyncio.sleep(due - time.monotonic())
        await in_time(crash_leader(client), f"the recovery from crash {crash + 1}")


async def in_time(step, description):
    try:
        return await asyncio.wait_for(step, STUCK_SECONDS)
    except asyncio.TimeoutError:
        raise TimeoutError(f"{description} did not end within {STUCK_SECONDS} s") from None


async def run(commands, crashes, reads_log):
    members = [Member(each) for each in commands]
    client = Client(members)
    async with contextlib.AsyncExitStack() as stack:
        for member in members:
            stack.push_async_callback(member.kill)
            await member.start()
        await in_time(client.leave_leader(), "the first election")
        crasher = asyncio.create_task(crash_leaders(client, crashes))
        planned_writes = crashes * CRASH_SECONDS * WRITES_PER_SECOND
        await asyncio.gather(
            crasher, client.write_until(lambda: crasher.done() and len(client.writes) >= planned_writes))
        for member in members:
            await in_time(member.finish_writes(), "the last writes")
        log = await in_time(client.member.ask("log"), "reading the log") if reads_log else None
        return client.writes, log


def measure(commands, crashes, reads_log=False):
    """Takes a list of commands for each member. Returns the writes, and the values in the log or None."""
    return asyncio.run(run(commands, crashes, reads_log))


def describe(writes):
    failures = collections.Counter(write.failure for write in writes if write.failure is not None)
    reasons = "".join(f"\n    {count:,} failed: {reason}" for reason, count in failures.most_common())
    longest = max(write.wait for write in writes)
    longest_accepted = max((write.wait for write in writes if write.failure is None), default=0)
    return (f"{len(writes):,} writes sent, {failures.total():,} failed;"
            f" longest wait {longest * 1000:,.0f} ms of all writes, {longest_accepted * 1000:,.0f} ms of accepted ones"
            + reasons)


def count_log_errors(writes, log):
    """Returns how many accepted writes the log lacks, and how many writes it has more than once."""
    copies = collections.Counter(log)
    missing = sum(write.failure is None and copies[write.value] == 0 for write in writes)
    repeated = sum(count > 1 for count in copies.values())
    return missing, repeated
