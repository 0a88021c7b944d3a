# SPDX-License-Identifier: MIT
name: Tests
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: tests-${{ github.ref }}
  cancel-in-progress: true
jobs:
  debian:
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      options: --init --shm-size=1g # The tests kill processes, which someone must reap, and they run Chromium.
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: .ci/run
  debian-13: # a newer Qt
    runs-on: ubuntu-24.04
    container:
      image: debian:13
      options: --init --shm-size=1g
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: ./test
