#!/usr/bin/env bash
# SPDX-License-Identifier: MIT
# Gradescope runs this once, when it builds the autograder. Zip these files, without a folder around them:
#   setup.sh, run_autograder
#   raftarium-cli-*.tar.gz   from ./run --portable
#   course/                  your exercises, with their solutions and answers
set -euo pipefail
cd "${AUTOGRADER:-/autograder}/source"
tar -xzf raftarium-cli-*.tar.gz
# A mistake in the course stops the build, before any student meets it.
raftarium-cli/bin/raftarium-cli scenario check course
