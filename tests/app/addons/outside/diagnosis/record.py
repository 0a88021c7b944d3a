#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Makes the pinned recordings again: record.py CLI [PART OF A NAME…]

It plants each mistake of planted.py in a copy of the fixture, and tries seeds until the diagnosis is the expected one.
Without names, it also deletes the recordings that planted.py no longer lists.
"""
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent))
sys.dont_write_bytecode = True

from planted import PINS, Pin  # noqa: E402
from variants import patched  # noqa: E402

EXAMPLE = HERE.parents[4] / "resources/examples/maelstrom_node.py"
SEEDS = range(1, 40, 4)  # these put no delays before locks


def fits(pin: Pin, findings: list[dict]) -> bool:
    """The same test as in tst_pinned.cpp."""
    if pin.codes == "none":
        return not findings
    firsts = [next((each["code"] for each in findings if each["proven"] == proven and not each["alsoFound"]), None)
              for proven in (True, False)]
    aside = ["also-" + each["code"] for each in findings if each["alsoFound"]]
    return all(code in firsts + aside for code in pin.codes.split("+"))


def prepare(pin: Pin, scratch: Path) -> tuple[Path, list[str]]:
    """Returns the folder to run in, and the command to record."""
    if pin.test is None:
        (scratch / "node.py").write_text(patched(EXAMPLE.read_text(), pin.patches))
        return scratch, ["python3", "-S", "node.py"]
    shutil.rmtree(scratch / "src", ignore_errors=True)
    lab = shutil.copytree(HERE.parent / "golab/lab/src", scratch / "src") / pin.package
    if pin.package == "timed":
        shutil.copy(HERE / "short_test.go", lab)
    source = patched((lab / pin.file).read_text(), pin.patches)
    for old, new in pin.everywhere:
        source = source.replace(old, new)
    (lab / pin.file).write_text(source)
    if pin.client:
        (lab / "client.go").write_text(patched((lab / "client.go").read_text(), pin.client))
    return lab, ["go", "test", "-ldflags=-s -w", *pin.flags, "-run", f"^{pin.test}$"]


def record(cli: str, pin: Pin, scratch: Path) -> bool:
    environment = {**os.environ, "LC_ALL": "C.UTF-8", "LANGUAGE": "en", "RAFTARIUM_PROBES": str(int(pin.probes))}
    folder, command = prepare(pin, scratch)
    recording = scratch / f"{pin.test if pin.is_item else 'run'}.raftlog.gz"
    for seed in SEEDS[:pin.tries]:
        mode = (["exec", *pin.flags] if pin.test is None else ["tap"] if pin.real_time
                else ["tap", "--virtual", "--seed", str(seed)])
        recording.unlink(missing_ok=True)
        arguments = [*mode, "--trace", str(recording), "--", *command]
        if pin.is_item:
            arguments = ["exam", "--only", str(pin.test), "--seed", str(seed), "--recordings", str(scratch)]
        run = subprocess.run([cli, *arguments], cwd=folder, env=environment, capture_output=True, text=True)
        if not recording.exists():
            break
        why = subprocess.run([cli, "why", "--json", recording], env=environment, capture_output=True, check=True)
        ends_right = pin.codes != "none" or (run.returncode != 0) == pin.variant.startswith(("hung-", "failed-"))
        if fits(pin, json.loads(why.stdout)["findings"]) and ends_right:
            shutil.copy(recording, HERE / "recordings" / pin.name)
            print(f"{pin.name}: seed {seed}, {recording.stat().st_size} bytes", flush=True)
            return True
    print(f"{pin.name}: NOT SHOWN. The last attempt:\n{(run.stdout + run.stderr)[-1500:]}", flush=True)
    return False


def main() -> int:
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    cli, parts = os.path.abspath(sys.argv[1]), sys.argv[2:]
    for old in [] if parts else (HERE / "recordings").iterdir():
        if old.name not in {pin.name for pin in PINS}:
            old.unlink()
    with tempfile.TemporaryDirectory() as scratch:  # one folder for all, so that Go's cache serves labrpc
        results = [record(cli, pin, Path(scratch)) for pin in PINS
                   if not parts or any(part in pin.name for part in parts)]
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
