# SPDX-License-Identifier: MIT
"""The cells of the workload "distance" of compare.py, and the link that they run on."""
import ctypes
import os
import statistics
import subprocess
import time
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

OWN_HOST, OTHER_HOST = "10.0.0.1", "10.0.0.2"  # as in bench_link.cpp
MTU = 1228  # 1,200 bytes, and the headers of IPv4 and UDP
CLONE_NEWUSER, CLONE_NEWNET = 0x10000000, 0x40000000


class Cell(NamedTuple):
    round_trip_ms: int
    loss_percent: int
    size: int
    outstanding: int
    client: str = "leader"

    def limit(self) -> float:
        """No system commits more in a second. A request at a follower needs two round trips."""
        trips = 1 if self.client == "leader" else 2
        return 1000 * self.outstanding / (trips * self.round_trip_ms) if self.round_trip_ms else float("inf")


CELLS = [
    Cell(0, 0, 16, 1), Cell(0, 0, 16, 4000, "follower"), Cell(0, 1, 1024, 64), Cell(0, 0, 65536, 64),
    Cell(2, 0, 16, 64), Cell(2, 1, 16, 1, "follower"), Cell(2, 0, 1024, 1000), Cell(2, 1, 65536, 1),
    Cell(30, 0, 16, 1), Cell(30, 0, 16, 64, "follower"), Cell(30, 0, 16, 1000), Cell(30, 0, 16, 4000),
    Cell(30, 0, 16, 4000, "follower"), Cell(30, 1, 16, 4000), Cell(30, 1, 1024, 1000, "follower"),
    Cell(30, 0, 65536, 64), Cell(100, 0, 16, 1000, "follower"), Cell(100, 0, 1024, 1000), Cell(100, 1, 16, 64),
    Cell(100, 1, 65536, 64),
]


def enter_namespace() -> None:
    """This process and its children get a network of their own, with the device that bench_link serves."""
    user, group = os.getuid(), os.getgid()
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWUSER | CLONE_NEWNET) != 0:
        raise OSError(ctypes.get_errno(), "cannot make a network namespace")
    for name, text in (("uid_map", f"0 {user} 1"), ("setgroups", "deny"), ("gid_map", f"0 {group} 1")):
        Path("/proc/self", name).write_text(text, encoding="ascii")
    for command in ("link set lo up", "tuntap add far mode tun", f"address add {OWN_HOST}/24 dev far",
                    f"link set far mtu {MTU} txqueuelen 20000 up"):
        subprocess.run(["ip", *command.split()], check=True)


def compare(link: Path, measure_both: Callable[[Cell], tuple[float, float]], rounds: int,
            rows: list[int] | None) -> None:
    enter_namespace()
    print("| Round trip | Loss | Bytes | Outstanding | Client at | Ours | etcd | Ours ÷ etcd's | Of the limit |")
    for cell in [CELLS[row - 1] for row in rows] if rows else CELLS:
        with subprocess.Popen([link, str(cell.round_trip_ms), str(cell.loss_percent)]) as process:
            try:
                time.sleep(0.1)
                rates = [measure_both(cell) for _ in range(rounds)]
            finally:
                process.kill()
        own, peer = map(statistics.median, zip(*rates))
        share = f"{own / cell.limit():.0%}" if cell.round_trip_ms else ""
        print(f"| {cell.round_trip_ms} ms | {cell.loss_percent}% | {cell.size:,} | {cell.outstanding:,} |"
              f" {cell.client} | {own:,.0f} | {peer:,.0f} | {own / max(peer, 1):.2f} | {share} |", flush=True)
