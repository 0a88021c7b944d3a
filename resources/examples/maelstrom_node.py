#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Figure 2 of the Raft paper as a key-value store that speaks Maelstrom's protocol.

    raftarium --exec ./maelstrom_node.py --nodes 5 --disks
"""
import json
import os
import queue
import random
import sys
import threading
import time
from pathlib import Path
from typing import Any

Json = dict[str, Any]
HEARTBEAT = 0.1  # seconds
ELECTION_TIMEOUT = (0.5, 1.0)


class Node:
    def __init__(self, name: str, names: list[str]) -> None:
        self.name = name
        self.peers = [peer for peer in names if peer != name]
        self.majority = len(names) // 2 + 1
        self.term = 0
        self.voted_for: str | None = None
        self.log: list[Json] = [{"term": 0}]  # the first real entry has index 1
        self.disk = Path(os.environ["RAFTARIUM_DATA"], "state") if "RAFTARIUM_DATA" in os.environ else None
        if self.disk and self.disk.exists():
            self.term, self.voted_for, self.log = json.loads(self.disk.read_text())
        self.leader: str | None = None
        self.votes: set[str] = set()
        self.next_index: dict[str, int] = {}
        self.match_index: dict[str, int] = {}
        self.commit_index = 0
        self.store: dict[Any, Any] = {}
        self.sent = 0
        self.reset_timer()

    def reset_timer(self) -> None:
        self.deadline = time.monotonic() + random.uniform(*ELECTION_TIMEOUT)

    def persist(self) -> None:
        """Survives a kill. To survive a power failure, it would also need fsync."""
        if self.disk:
            draft = self.disk.with_suffix(".new")
            draft.write_text(json.dumps([self.term, self.voted_for, self.log]))
            draft.replace(self.disk)

    def send(self, dest: str, **body: Any) -> None:
        self.sent += 1
        print(json.dumps({"src": self.name, "dest": dest, "body": {**body, "msg_id": self.sent}}), flush=True)

    def reply(self, request: Json, **body: Any) -> None:
        self.send(request["src"], in_reply_to=request["body"]["msg_id"], **body)

    def receive(self, message: Json) -> None:
        body = message["body"]
        if body.get("term", 0) > self.term:
            self.term, self.voted_for, self.leader = body["term"], None, None
            self.persist()
        if body["type"] in ("read", "write", "cas"):
            self.on_client(message)
        elif body["type"] == "request_vote":
            self.reply(message, type="request_vote_res", term=self.term, vote_granted=self.vote(message["src"], body))
        elif body["type"] == "append_entries":
            self.reply(message, type="append_entries_res", term=self.term, **self.append(message["src"], body))
        elif body["term"] < self.term:
            pass  # a reply from an earlier term
        elif body["type"] == "request_vote_res" and body["vote_granted"]:
            self.count_vote(message["src"])
        elif body["type"] == "append_entries_res" and self.leader == self.name:
            self.on_append_reply(message["src"], body)

    # Elections (§5.2, §5.4.1)

    def on_timeout(self) -> None:
        if self.leader == self.name:
            self.replicate()
            return
        self.term, self.voted_for, self.leader, self.votes = self.term + 1, self.name, None, set()
        self.persist()
        self.reset_timer()
        for peer in self.peers:
            self.send(peer, type="request_vote", term=self.term,
                      last_log_index=len(self.log) - 1, last_log_term=self.log[-1]["term"])
        self.count_vote(self.name)

    def vote(self, candidate: str, body: Json) -> bool:
        up_to_date = (body["last_log_term"], body["last_log_index"]) >= (self.log[-1]["term"], len(self.log) - 1)
        if body["term"] < self.term or self.voted_for not in (None, candidate) or not up_to_date:
            return False
        self.voted_for = candidate
        self.persist()
        self.reset_timer()
        return True

    def count_vote(self, voter: str) -> None:
        self.votes.add(voter)
        if self.leader is None and len(self.votes) >= self.majority:
            self.leader = self.name
            self.next_index = dict.fromkeys(self.peers, len(self.log))
            self.match_index = dict.fromkeys(self.peers, 0)
            self.replicate()

    # Replication (§5.3, §5.4.2)

    def replicate(self) -> None:
        self.deadline = time.monotonic() + HEARTBEAT
        for peer, first in self.next_index.items():
            self.send(peer, type="append_entries", term=self.term, entries=self.log[first:first + 50],
                      prev_log_index=first - 1, prev_log_term=self.log[first - 1]["term"],
                      leader_commit=self.commit_index)

    def append(self, leader: str, body: Json) -> Json:
        rejection = {"success": False, "retry_from": self.commit_index + 1}
        if body["term"] < self.term:
            return rejection
        self.leader = leader
        self.reset_timer()
        index = body["prev_log_index"]
        if index >= len(self.log) or self.log[index]["term"] != body["prev_log_term"]:
            return rejection
        for entry in body["entries"]:
            index += 1
            if index == len(self.log) or self.log[index]["term"] != entry["term"]:
                self.log[index:] = [entry]
        if body["entries"]:
            self.persist()
        self.commit(min(body["leader_commit"], index))
        return {"success": True, "match_index": index}

    def on_append_reply(self, peer: str, body: Json) -> None:
        if body["success"]:
            self.match_index[peer] = max(self.match_index[peer], body["match_index"])
            self.next_index[peer] = self.match_index[peer] + 1
            self.count_replicas()
        else:
            self.next_index[peer] = min(self.next_index[peer], body["retry_from"])

    def count_replicas(self) -> None:
        index = sorted([len(self.log) - 1, *self.match_index.values()])[-self.majority]
        if self.log[index]["term"] == self.term:
            self.commit(index)

    # Clients. Reads go through the log too, so they cannot be stale (§8).

    def on_client(self, request: Json) -> None:
        if self.leader == self.name:
            self.log.append({"term": self.term, "command": request})
            self.persist()
            self.count_replicas()
            self.replicate()
        elif self.leader:
            print(json.dumps({**request, "dest": self.leader}), flush=True)
        else:
            self.reply(request, type="error", code=11, text="no leader")

    def commit(self, index: int) -> None:
        while self.commit_index < index:
            self.commit_index += 1
            request = self.log[self.commit_index]["command"]
            result = self.apply(request["body"])
            if self.leader == self.name:
                self.reply(request, **result)

    def apply(self, body: Json) -> Json:
        key = body["key"]
        if body["type"] != "write" and key not in self.store:
            return {"type": "error", "code": 20, "text": "no such key"}
        if body["type"] == "read":
            return {"type": "read_ok", "value": self.store[key]}
        if body["type"] == "cas" and self.store[key] != body["from"]:
            return {"type": "error", "code": 22, "text": "the key has another value"}
        self.store[key] = body["to" if body["type"] == "cas" else "value"]
        return {"type": body["type"] + "_ok"}


def read_input(inbox: queue.Queue[Json]) -> None:
    for line in sys.stdin:
        inbox.put(json.loads(line))
    os._exit(0)


def main() -> None:
    init = json.loads(sys.stdin.readline())
    node = Node(init["body"]["node_id"], init["body"]["node_ids"])
    node.reply(init, type="init_ok")
    inbox: queue.Queue[Json] = queue.Queue()
    threading.Thread(target=read_input, args=[inbox], daemon=True).start()
    while True:
        try:
            node.receive(inbox.get(timeout=max(0, node.deadline - time.monotonic())))
        except queue.Empty:
            node.on_timeout()


if __name__ == "__main__":
    main()
