# SPDX-License-Identifier: MIT
name: Ubuntu
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: ubuntu-${{ github.ref }}
  cancel-in-progress: true
jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: ./run --build-only
      - run: .ci/smoke build/bin
      - run: ./run --web --build-only
