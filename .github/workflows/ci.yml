# Tests, the installers and their self-tests. Not run yet: see docs/development/packaging.md.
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
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          check-latest: true
          cache: npm
      - uses: actions/setup-go@v7
        with:
          go-version: stable
          cache: false
      - name: Allow the browsers' sandboxes
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run --full --deep

  full:
    name: tests (${{ matrix.shard }})
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          check-latest: true
          cache: npm
      - uses: actions/setup-go@v7
        with:
          go-version: stable
          cache: false
      - name: Allow the browsers' sandboxes
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run --full --shard=${{ matrix.shard }}/${{ strategy.job-total }}

  check:
    if: github.event_name != 'schedule'
    name: ${{ matrix.task }} (${{ matrix.os }})
    strategy:
      fail-fast: false
      matrix:
        # The job `full` covers Linux.
        os: [macos-15, windows-2025]
        task: [tests, electron]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          check-latest: true
          cache: npm
      - run: npm ci

      - name: Run the fast tier
        if: matrix.task == 'tests'
        run: node scripts/require-browser.ts && npm test

      - name: Download Electron
        if: matrix.task == 'electron'
        run: node node_modules/electron/install.js
      - name: Run the main job in Electron
        if: matrix.task == 'electron'
        run: npm test test/desktop/classroom-workflow

  installers:
    name: installers (${{ matrix.platform }}-${{ matrix.arch }})
    if: github.event_name != 'schedule'
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-24.04, platform: linux, arch: x64 }
          - { os: ubuntu-24.04-arm, platform: linux, arch: arm64 }
          - { os: macos-15-intel, platform: darwin, arch: x64 }
          - { os: macos-15, platform: darwin, arch: arm64 }
          - { os: windows-2025, platform: win32, arch: x64 }
          - { os: windows-11-arm, platform: win32, arch: arm64 }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          check-latest: true
          cache: npm
      - run: npm ci
      - name: Build the installers
        run: npm run package -- --${{ matrix.arch }}
        env:
          # The signature is ad hoc and uses no secret. Without it, the application does not start on Apple silicon.
          CSC_FOR_PULL_REQUEST: "true"
      - name: Build the portable folder
        run: npm run portable -- ${{ matrix.platform }}-${{ matrix.arch }}
      - uses: actions/upload-artifact@v7
        with:
          name: installers-${{ matrix.os }}
          if-no-files-found: error
          path: |
            dist/*.AppImage
            dist/*.deb
            dist/*.dmg
            dist/*.exe
            dist/*.tar.gz
            dist/*.zip

  # Each package gets a fresh runner without node_modules, and with Ubuntu's restriction of user namespaces.
  self-test:
    name: self-test (${{ matrix.package }}, ${{ matrix.os }})
    needs: installers
    # A failed build for one system does not stop the tests of the others.
    if: ${{ !cancelled() && needs.installers.result != 'skipped' }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-24.04, package: AppImage }
          - { os: ubuntu-24.04, package: deb }
          - { os: ubuntu-24.04, package: tar.gz }
          - { os: ubuntu-24.04, package: portable }
          - { os: ubuntu-24.04-arm, package: AppImage }
          - { os: ubuntu-24.04-arm, package: deb }
          - { os: ubuntu-24.04-arm, package: tar.gz }
          - { os: ubuntu-24.04-arm, package: portable }
          - { os: macos-15-intel, package: dmg }
          - { os: macos-15-intel, package: portable }
          - { os: macos-15, package: dmg }
          - { os: macos-15, package: portable }
          - { os: windows-2025, package: nsis }
          - { os: windows-2025, package: zip }
          - { os: windows-2025, package: portable }
          - { os: windows-11-arm, package: nsis }
          - { os: windows-11-arm, package: zip }
          - { os: windows-11-arm, package: portable }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          sparse-checkout: .github
      - uses: actions/download-artifact@v8
        with:
          name: installers-${{ matrix.os }}
          path: dist
      - run: bash .github/self-test-package.sh ${{ matrix.package }}

  page:
    name: one-file page
    if: github.event_name != 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          check-latest: true
          cache: npm
      - run: npm ci
      - run: npm run build
      - uses: actions/upload-artifact@v7
        with:
          name: page
          if-no-files-found: error
          path: out/quorate.html

  # The only job that may write. It runs no code of the repository or its packages.
  release:
    name: attach the page to the release
    if: github.event_name == 'push' && github.ref_type == 'tag'
    needs: [deep, full, check, installers, self-test, page]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: page
      - name: Attach it, to a new draft if the tag has no release
        run: |
          gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes ""
          gh release upload "$GITHUB_REF_NAME" quorate.html --clobber
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
