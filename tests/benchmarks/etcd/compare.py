#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Runs three durable nodes of ours and three etcd members by turns, and compares commit rates and longest waits.

The workload "failover" crashes the leader while a client writes to a follower. It runs once, for a minute on each
system. The script fails if our nodes fail a write in it, lose an accepted one, or have one twice in their log.

The workload "distance" puts the same long and lossy link between the members of either system. It runs in a network
namespace, so it needs Linux, iproute2 and /dev/net/tun.

Both keep their data in TMPDIR, which should be on a real disk. Needs etcd-server, golang-go and golang-etcd-server-dev.
"""
import argparse
import contextlib
import os
import socket
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

import distance
import failover


def free_ports(count):
    with contextlib.ExitStack() as stack:
        return [stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(count)]


def measure(*command):
    return float(subprocess.check_output(list(map(str, command))))


def etcd_command(k, data, ports, is_far=False):
    """The first three ports are for clients, and the other three for peers."""
    client = f"http://127.0.0.1:{ports[k]}"
    own, other = (distance.OWN_HOST, distance.OTHER_HOST) if is_far else ("127.0.0.1", "127.0.0.1")
    return ["etcd", f"--name=m{k}", f"--data-dir={data}/{k}", f"--listen-client-urls={client}",
            f"--advertise-client-urls={client}", f"--listen-peer-urls=http://{own}:{ports[3 + k]}",
            f"--initial-advertise-peer-urls=http://{other}:{ports[3 + k]}",
            "--initial-cluster=" + ",".join(f"m{j}=http://{other}:{ports[3 + j]}" for j in range(3))]


def measure_etcd(*client, far=()):
    ports = free_ports(6)
    with tempfile.TemporaryDirectory() as data, contextlib.ExitStack() as stack:
        for k in range(3):
            member = stack.enter_context(subprocess.Popen(
                etcd_command(k, data, ports, bool(far)), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
            stack.callback(member.kill)
        return measure(*client, *ports[:3], *far)


def print_floor(ours, request, rounds):
    floors = [subprocess.check_output([ours, "1", "floor", *map(str, free_ports(3))]).split() for _ in range(rounds)]
    trip, alone, shared = (statistics.median(map(float, column)) for column in zip(*floors))
    print(f"one request takes {request:.0f} µs: {request / (trip + alone):.2f}× a round trip ({trip:.0f} µs)"
          f" and an fsync ({alone:.0f} µs), or {request / (trip + shared):.2f}×"
          f" with three fsyncs at once ({shared:.0f} µs)", flush=True)


def compare_rates(ours, put, options):
    for title, load, unit in (("commit rate, 1 outstanding", (1, options.seconds), "/s"),
                              ("commit rate, 64 outstanding", (64, options.seconds), "/s"),
                              ("longest wait, large state", (12, "large"), " ms")):
        rounds = [(measure(ours, *load, *free_ports(3)), measure_etcd(put, *load)) for _ in range(options.rounds)]
        ratios = [own / peer for own, peer in rounds]
        own, peer = map(statistics.median, zip(*rounds))
        print(f"{title}: {statistics.median(ratios):.2f}× ({min(ratios):.2f} to {max(ratios):.2f});"
              f" ours {own:,.0f}{unit}, etcd {peer:,.0f}{unit}", flush=True)
        if load[0] == 1:
            print_floor(ours, 1e6 / own, options.rounds)


def measure_our_failover(ours, crashes):
    ports = free_ports(3)
    timers = (failover.HEARTBEAT_MS, *failover.ELECTION_RANGE_MS, failover.REQUEST_MS)
    with tempfile.TemporaryDirectory() as data:
        members = [[[ours, number, f"{data}/{number}.db", *timers, *ports]] for number in (1, 2, 3)]
        return failover.measure(members, crashes, reads_log=True)


def measure_etcd_failover(put, crashes):
    ports = free_ports(6)
    # Our nodes use PreVote too, and do not shorten their first election timeout after a start.
    flags = (f"--heartbeat-interval={failover.HEARTBEAT_MS}", f"--election-timeout={failover.ELECTION_MS}",
             "--pre-vote", "--initial-election-tick-advance=false")
    with tempfile.TemporaryDirectory() as data:
        members = [[[*etcd_command(k, data, ports), *flags], [put, "relay", failover.REQUEST_MS, ports[k]]]
                   for k in range(3)]
        return failover.measure(members, crashes)[0]


def compare_failover(ours, put, crashes):
    writes, log = measure_our_failover(ours, crashes)
    missing, repeated = failover.count_log_errors(writes, log)
    print(f"failover, ours: {failover.describe(writes)}")
    print(f"failover, our log: {missing} accepted writes missing, {repeated} writes more than once", flush=True)
    print(f"failover, etcd: {failover.describe(measure_etcd_failover(put, crashes))}", flush=True)
    if missing or repeated or any(write.failure is not None for write in writes):
        sys.exit("Our nodes failed, lost or repeated a write.")


def compare_distances(build, put, options):
    def measure_both(cell):
        load, far = (cell.outstanding, options.seconds), (cell.size, cell.client)
        return (measure(build / "bin/bench_embedded", *load, *free_ports(3), *far), measure_etcd(put, *load, far=far))

    distance.compare(build / "bin/bench_link", measure_both, options.rounds, options.cells)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path)
    parser.add_argument("--only", choices=("rates", "failover", "distance"), help='"rates" are those on loopback')
    parser.add_argument("--cells", type=int, nargs="+", help="the rows of the workload distance, from 1")
    parser.add_argument("--rounds", type=int, default=3, help="of each workload but failover")
    parser.add_argument("--seconds", type=int, default=4, help="of each round that measures a commit rate")
    parser.add_argument("--crashes", type=int, default=20, help="of the leader, in the workload failover")
    options = parser.parse_args()
    if options.crashes < 1:
        parser.error("--crashes must be at least 1")
    put = options.build / "bin/bench_etcd_put"
    subprocess.run(["go", "build", "-o", put, Path(__file__).with_name("put.go")], check=True,
                   env={**os.environ, "GO111MODULE": "off", "GOPATH": "/usr/share/gocode"})
    if options.only in (None, "rates"):
        compare_rates(options.build / "bin/bench_embedded", put, options)
    if options.only in (None, "failover"):
        compare_failover(options.build / "bin/bench_failover", put, options.crashes)
    if options.only in (None, "distance"):
        compare_distances(options.build, put, options)


if __name__ == "__main__":
    main()
