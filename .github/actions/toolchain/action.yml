# SPDX-License-Identifier: MIT
name: Toolchain
description: Installs the GCC, CMake and Node.js that Raftarium needs on Linux.
runs:
  using: composite
  steps:
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    - run: .ci/toolchain "$RUNNER_TEMP/toolchain"
      shell: bash
