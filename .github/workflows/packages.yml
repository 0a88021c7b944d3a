# SPDX-License-Identifier: MIT
name: Packages
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
concurrency:
  group: packages-${{ github.ref }}
  cancel-in-progress: true
jobs:
  debian:
    strategy:
      fail-fast: false
      matrix:
        debian: [12, 13] # .ci/release expects the same ones.
    runs-on: ubuntu-24.04
    container: debian:${{ matrix.debian }}
    timeout-minutes: 60
    env:
      # Unless the repository's variables name a maintainer, it is the account that started the workflow.
      DEBFULLNAME: ${{ vars.DEBFULLNAME || github.actor }}
      DEBEMAIL: ${{ vars.DEBEMAIL || format('{0}+{1}@users.noreply.github.com', github.actor_id, github.actor) }}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: ./run --packages
      - uses: actions/upload-artifact@v7
        with:
          name: debian-${{ matrix.debian }}
          path: build/packages/*.deb
          if-no-files-found: error
  linux:
    runs-on: ubuntu-24.04
    container: debian:12
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: ./run --portable
      - uses: actions/upload-artifact@v7
        with:
          name: linux
          path: build/packages/*.tar.gz
          if-no-files-found: error
  shared: # The fonts and the engine. Windows and macOS need this job, so it builds no program for Linux.
    runs-on: ubuntu-24.04
    container: debian:12
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: ./run --shared
      - uses: actions/upload-artifact@v7
        with:
          name: shared
          path: build/packages/*.tar.gz
          if-no-files-found: error
  windows:
    needs: shared
    runs-on: windows-2025
    timeout-minutes: 120
    defaults:
      run:
        shell: msys2 {0}
    steps:
      - uses: actions/checkout@v7
      - uses: msys2/setup-msys2@v2
        with:
          msystem: UCRT64
          update: true
      - run: .ci/msys2
      - uses: actions/download-artifact@v8
        with:
          name: shared
          path: build/shared
      - run: ./resources/packaging/windows.sh build build/shared/*.tar.gz build/packages
      - uses: actions/upload-artifact@v7
        with:
          name: windows
          path: build/packages/*.zip
          if-no-files-found: error
  macos:
    needs: shared
    runs-on: macos-15
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: .ci/homebrew librsvg
      - run: ./run --build-only
      - run: .ci/smoke build/bin
      - uses: actions/download-artifact@v8
        with:
          name: shared
          path: build/shared
      - run: ./resources/packaging/macos.sh build build/shared/*.tar.gz build/packages
      - uses: actions/upload-artifact@v7
        with:
          name: macos
          path: build/packages/*.zip
          if-no-files-found: error
