#!/usr/bin/env bash
# SPDX-License-Identifier: MIT
# Gradescope runs this once, when it builds the autograder. Zip these files, without a folder around them:
#   setup.sh, run_autograder
#   raftarium-cli-*.tar.gz   from ./run --portable
#   src/                     the MIT 6.5840 lab as you handed it out, with labrpc and raft or raft1
#   items/                   optional: the items to stage in place of the shipped ones
set -euo pipefail
export HOME=${HOME-~} # Go keeps its cache there.
cd "${AUTOGRADER:-/autograder}/source"
cli=$PWD/raftarium-cli/bin/raftarium-cli
tar -xzf raftarium-cli-*.tar.gz
# If your lab needs a newer Go than the system has, install that one here.
if ! command -v go >/dev/null; then
    apt-get update
    DEBIAN_FRONTEND=noninteractive apt-get install -y golang-go
fi
# A lab that this Go cannot compile stops the build, before any student meets it.
cd src/raft1 2>/dev/null || cd src/raft
go build .

# One item fills Go's cache, so that no submission waits for Go to compile its library. The lab as you handed it out
# may fail the item. The report has a seed only in virtual time, without which grades would depend on the machine's load.
recordings=$(mktemp -d)
trap 'rm -rf "$recordings"' EXIT
report=$("$cli" exam --only 1 --json --recordings "$recordings") || true
if ! grep -Eq '"seed": *[0-9]' <<<"$report"; then
    echo "The exam does not run in virtual time with this lab and $(go env GOVERSION). The lines above say why." >&2
    exit 1
fi
