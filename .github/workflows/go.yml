# SPDX-License-Identifier: MIT
# Virtual time changes Go's own sources, so each new Go can break it. The other workflows have only Debian's Go.
name: Go
on:
  push:
    branches: [main]
    paths: ['app/addons/outside/**', 'tests/app/addons/outside/**', '.ci/go', '.github/workflows/go.yml']
  schedule:
    - cron: '17 4 * * 1'
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: go-${{ github.ref }}
  cancel-in-progress: true
jobs:
  virtual-time:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        go: ['1.18', stable]
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: ./run --build-only
      - uses: actions/setup-go@v7
        with:
          go-version: ${{ matrix.go }}
          check-latest: true
          cache: false
      - run: .ci/go build/bin
