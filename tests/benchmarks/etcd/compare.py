#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Runs three durable nodes of ours and three etcd members by turns, and compares commit rates and longest waits.

Both keep their data in TMPDIR, which should be on a real disk. Needs etcd-server, golang-go and golang-etcd-server-dev.
"""
import argparse
import contextlib
import os
import socket
import statistics
import subprocess
import tempfile
from pathlib import Path


def free_ports(count):
    with contextlib.ExitStack() as stack:
        return [stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(count)]


def measure(*command):
    return float(subprocess.check_output(list(map(str, command))))


def measure_etcd(*client):
    ports = free_ports(6)
    urls = [f"http://127.0.0.1:{port}" for port in ports]
    with tempfile.TemporaryDirectory() as data, contextlib.ExitStack() as stack:
        for k in range(3):
            member = stack.enter_context(subprocess.Popen(
                ["etcd", f"--name=m{k}", f"--data-dir={data}/{k}", f"--listen-client-urls={urls[k]}",
                 f"--advertise-client-urls={urls[k]}", f"--listen-peer-urls={urls[3 + k]}",
                 f"--initial-advertise-peer-urls={urls[3 + k]}",
                 "--initial-cluster=" + ",".join(f"m{j}={urls[3 + j]}" for j in range(3))],
                stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
            stack.callback(member.kill)
        return measure(*client, *ports[:3])


def print_floor(ours, request, rounds):
    floors = [subprocess.check_output([ours, "1", "floor", *map(str, free_ports(3))]).split() for _ in range(rounds)]
    trip, alone, shared = (statistics.median(map(float, column)) for column in zip(*floors))
    print(f"one request takes {request:.0f} µs: {request / (trip + alone):.2f}× a round trip ({trip:.0f} µs)"
          f" and an fsync ({alone:.0f} µs), or {request / (trip + shared):.2f}×"
          f" with three fsyncs at once ({shared:.0f} µs)", flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--seconds", type=int, default=4)
    options = parser.parse_args()
    put, ours = options.build / "bin/bench_etcd_put", options.build / "bin/bench_embedded"
    subprocess.run(["go", "build", "-o", put, Path(__file__).with_name("put.go")], check=True,
                   env={**os.environ, "GO111MODULE": "off", "GOPATH": "/usr/share/gocode"})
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


if __name__ == "__main__":
    main()
