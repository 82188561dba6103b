# Builds the image on each architecture, and tests it under Docker, Compose, Kubernetes and Testcontainers. A release
# publishes the images that this workflow saves. The runners provide docker, kind, kubectl and helm.
# This workflow has been linted, but it has not run on GitHub.
name: Containers

on:
  push:
    branches: [main]
  pull_request:
  # The release workflow runs these jobs before it publishes.
  workflow_call:

permissions:
  contents: read

# In a release, github.workflow is the caller's name, so the prefix keeps this group apart from that of ci.yml.
concurrency:
  group: containers-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

defaults:
  run:
    shell: bash

jobs:
  image:
    name: ${{ matrix.architecture }} image
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        include:
          - { architecture: amd64, runner: ubuntu-24.04 }
          - { architecture: arm64, runner: ubuntu-24.04-arm }
    env:
      ARCHITECTURE: ${{ matrix.architecture }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # GHCR links the image to the repository in the source label.
      - name: Build the image
        run: |
          version="$(jq --raw-output .version apps/server/package.json)"
          docker build --file deploy/Dockerfile --tag "chronik:$ARCHITECTURE" --provenance=false \
            --label "org.opencontainers.image.title=Chronik" \
            --label "org.opencontainers.image.licenses=Apache-2.0" \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" \
            --label "org.opencontainers.image.revision=$GITHUB_SHA" \
            --label "org.opencontainers.image.version=$version" .
          test "$(docker image inspect --format '{{.Architecture}}' "chronik:$ARCHITECTURE")" = "$ARCHITECTURE"
      - run: tools/release/containers/test-image.sh "chronik:$ARCHITECTURE"
      - run: docker save --output "$RUNNER_TEMP/$ARCHITECTURE.tar" "chronik:$ARCHITECTURE"
      - uses: actions/upload-artifact@v7
        with:
          name: image-${{ matrix.architecture }}
          path: ${{ runner.temp }}/${{ matrix.architecture }}.tar
          if-no-files-found: error
          # For a rerun of this job.
          overwrite: true
          # GitHub allows a rerun for 30 days.
          retention-days: ${{ github.ref_type == 'tag' && 30 || 1 }}

  # Starts without an image, as a user's first `docker compose up` does.
  compose:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: tools/release/containers/test-compose.sh

  kind:
    needs: image
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: image-amd64
          path: ${{ runner.temp }}
      - run: docker load --input "$RUNNER_TEMP/amd64.tar"
      - run: tools/release/containers/test-chart.sh chronik:amd64

  testcontainers:
    needs: image
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version-file: .node-version
      - uses: ./.github/actions/setup-java
      - uses: actions/download-artifact@v8
        with:
          name: image-amd64
          path: ${{ runner.temp }}
      - run: docker load --input "$RUNNER_TEMP/amd64.tar" && docker tag chronik:amd64 chronik
      - run: node tools/release/containers/test-recipes.ts
