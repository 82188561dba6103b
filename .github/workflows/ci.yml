name: CI

on:
  push:
    branches: [main]
  pull_request:
  # The release workflow runs these jobs before it publishes.
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  lanes:
    name: ${{ matrix.lane }} lane
    runs-on: ubuntu-24.04
    # The runtimes lane runs every test, including the long ones, and a release.
    timeout-minutes: ${{ matrix.lane == 'runtimes' && 90 || 45 }}
    strategy:
      fail-fast: false
      matrix:
        lane: [core, simulation, storage, chaos, backup, clients, console, release, upgrade, runtimes, windows]
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          # The changeset check compares private packages with the commit of each release, and the upgrade lane builds
          # those commits.
          fetch-depth: 0
      - uses: actions/setup-node@v6
        with:
          node-version-file: .node-version
      - name: Allow the user namespaces in which the examples run the container image
        if: matrix.lane == 'release'
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - uses: ./.github/actions/setup-java
        if: matrix.lane == 'release'
      - uses: actions/setup-python@v5
        if: matrix.lane == 'clients'
        with:
          python-version-file: .python-version
      - uses: actions/setup-go@v5
        if: matrix.lane == 'clients'
        with:
          go-version-file: tools/compat/clients/go-consumers/go.mod
          # The script runs as root, whose caches the action does not save.
          cache: false
      # Installs GCC in the next step, and MinIO, rclone, Helm and actionlint in the script.
      - uses: mamba-org/setup-micromamba@v2
        if: matrix.lane == 'release' || matrix.lane == 'storage'
      - name: Install GCC 16, because the runner's default compiler does not accept -std=c23
        if: matrix.lane == 'storage'
        run: |
          micromamba create --yes --quiet --prefix "$RUNNER_TEMP/gcc" --channel conda-forge gcc=16
          echo "$RUNNER_TEMP/gcc/bin" >> "$GITHUB_PATH"
      - name: Cache the builds of earlier releases
        if: matrix.lane == 'upgrade'
        uses: actions/cache@v5
        with:
          path: .turbo/releases
          key: releases-${{ runner.os }}-${{ hashFiles('tools/compat/upgrade/releases.ts', 'tools/compat/upgrade/builds.ts') }}
      # The script installs missing system packages, so it runs as root.
      - run: sudo env "PATH=$PATH" CI=true .ci/run ${{ matrix.lane }}

  # This job has never run. Once it passes, update the Windows section of docs/reference/limits.md, and remove the
  # condition, which keeps it from blocking a release.
  windows:
    if: github.ref_type != 'tag'
    runs-on: windows-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          # npm clones this checkout below.
          fetch-depth: 0
      - uses: actions/setup-node@v6
        with:
          node-version-file: .node-version
      - run: npm start -- --version
      - run: npm run verify windows
      - name: Install from git
        shell: bash
        working-directory: ${{ runner.temp }}
        run: |
          npm init --yes
          npm install "@chronik/server@git+file:///$(cygpath -m "$GITHUB_WORKSPACE")#$GITHUB_SHA"
          npx chronik --version
