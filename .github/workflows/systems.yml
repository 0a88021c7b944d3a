# SPDX-License-Identifier: MIT
name: Other systems
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: systems-${{ github.ref }}
  cancel-in-progress: true
jobs:
  build:
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-24.04, macos-15]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - if: runner.os == 'macOS'
        run: .ci/homebrew
      - run: ./run --build-only
      - run: .ci/smoke build/bin
      - if: runner.os == 'Linux'
        run: ./run --web --build-only
