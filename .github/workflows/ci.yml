# Tests, the lesson in real Electron, and the installers. Not run yet: see docs/development/packaging.md.
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:
  schedule:
    - cron: "17 3 * * *"

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}-${{ github.event_name }}
  cancel-in-progress: true

defaults:
  run:
    shell: bash

jobs:
  deep:
    name: deep tests
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' || github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          check-latest: true
          cache: npm
      - uses: actions/setup-go@v5
        with:
          go-version: stable
          cache: false
      - run: npm ci
      - name: Allow Chromium's sandbox
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: npm run test:deep

  check:
    if: github.event_name != 'schedule'
    name: ${{ matrix.task }} (${{ matrix.os }})
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15, windows-2025]
        task: [tests, electron, installers]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          check-latest: true
          cache: npm
      - run: npm ci

      - name: Allow Chromium's sandbox
        if: runner.os == 'Linux' && matrix.task != 'installers'
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0

      - name: Run the fast tier
        if: matrix.task == 'tests'
        run: npm test
      - uses: actions/setup-go@v5
        if: matrix.task == 'tests' && runner.os == 'Linux'
        with:
          go-version: stable
          cache: false
      - name: Run the slow tier
        if: matrix.task == 'tests' && runner.os == 'Linux'
        run: npm run test:slow

      - name: Download Electron
        if: matrix.task == 'electron'
        run: node node_modules/electron/install.js
      - name: Run the lesson in Electron
        if: matrix.task == 'electron'
        run: |
          lesson=(npx vitest run test/browser/e2e/classroom-workflow.slow.test.ts -t "Electron itself" --reporter=default --reporter=json --outputFile=lesson.json)
          if [ "$RUNNER_OS" = Linux ]; then xvfb-run --auto-servernum "${lesson[@]}"; else "${lesson[@]}"; fi
          node scripts/require-passed.mjs lesson.json "Electron itself"

      - name: Build the installers
        if: matrix.task == 'installers'
        run: npx --yes electron-builder@26 --publish never
        env:
          # The signature is ad hoc and uses no secret. Without it, the application does not start on Apple silicon.
          CSC_FOR_PULL_REQUEST: "true"
      - uses: actions/upload-artifact@v4
        if: matrix.task == 'installers'
        with:
          name: installers-${{ runner.os }}
          if-no-files-found: error
          path: |
            dist/*.AppImage
            dist/*.deb
            dist/*.dmg
            dist/*.exe
            dist/*.zip
