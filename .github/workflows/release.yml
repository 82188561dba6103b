# Publishes the npm packages, the container image, the Helm chart and the site. See docs/internals/releasing.md.
# Every job skips what is already published, so a rerun completes a release that has failed halfway.
# This workflow has been linted and its scripts rehearsed, but it has not run on GitHub.
name: Release

on:
  push:
    # v1.2.3 names the server's version. queue-v1.2.3 names a library's, for a release without a new server.
    tags: ["v*", "*-v*"]

permissions: {}

# One release at a time, so that nothing is pushed between the check that a version is missing and its push.
concurrency: release

defaults:
  run:
    shell: bash

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
    outputs:
      # Empty in a release without a new server.
      server-version: ${{ steps.names.outputs.server-version }}
      owner: ${{ steps.names.outputs.owner }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: actions/setup-node@v6
        with:
          node-version-file: .node-version
      - run: node tools/release/check-tag.ts "$GITHUB_REF_NAME"
      - name: Derive the version, and the owner's name in the lower case that registries require
        id: names
        run: |
          if [[ "$GITHUB_REF_NAME" == v[0-9]* ]]; then
            echo "server-version=${GITHUB_REF_NAME#v}" >> "$GITHUB_OUTPUT"
          fi
          echo "owner=${GITHUB_REPOSITORY_OWNER,,}" >> "$GITHUB_OUTPUT"

  ci:
    needs: check
    permissions:
      contents: read
    uses: ./.github/workflows/ci.yml

  # Builds and tests the images that this release publishes.
  containers:
    needs: check
    permissions:
      contents: read
    uses: ./.github/workflows/containers.yml

  # Runs before anything is published, because it fails if GitHub Pages is not enabled.
  build-site:
    needs: check
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
      pages: read
    outputs:
      # A rerun must not upload a second artifact with the same name.
      artifact: site-${{ github.run_attempt }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version-file: .node-version
      - uses: actions/configure-pages@v6
        id: pages
      - run: node site/main.ts build
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}/
          REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
      - uses: actions/upload-pages-artifact@v5
        with:
          name: site-${{ github.run_attempt }}
          path: site/dist
          retention-days: 30

  # Pushes the tested images under tags that name their architecture, and packages the chart. Users see neither yet, but
  # a registry that rejects the push stops the release before npm, where a version cannot be replaced. Only the steps
  # are conditional, because GitHub skips the jobs that follow a skipped one.
  stage:
    needs: [check, ci, containers, build-site]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
      packages: write
    env:
      OWNER: ${{ needs.check.outputs.owner }}
      VERSION: ${{ needs.check.outputs.server-version }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version-file: .node-version
      # The runner provides helm.
      - name: Package the chart
        if: env.VERSION != ''
        run: |
          cp -R deploy/helm/chronik "$RUNNER_TEMP/chronik"
          cd "$RUNNER_TEMP"
          sed --in-place "/^image:/,/^[a-z]/ s|^  repository: \"\"|  repository: ghcr.io/$OWNER/chronik|" chronik/values.yaml
          helm package chronik --version "$VERSION" --app-version "$VERSION"
          # Without a cluster, the chart renders only with the name of a Secret and a choice of authentication.
          helm template chronik "chronik-$VERSION.tgz" --set existingSecret=unused,sasl.enabled=true |
            grep --fixed-strings "ghcr.io/$OWNER/chronik:$VERSION"
      - uses: actions/upload-artifact@v7
        if: env.VERSION != ''
        with:
          name: chart
          path: ${{ runner.temp }}/chronik-${{ env.VERSION }}.tgz
          if-no-files-found: error
          overwrite: true
          retention-days: 30
      - uses: actions/download-artifact@v8
        if: env.VERSION != ''
        with:
          pattern: image-*
          merge-multiple: true
          path: ${{ runner.temp }}
      - uses: docker/login-action@v4
        if: env.VERSION != ''
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - name: Push the tested images, unless this version exists
        if: env.VERSION != ''
        env:
          GITHUB_TOKEN: ${{ github.token }}
        run: |
          exists="$(node tools/release/oci-exists.ts https://ghcr.io "$OWNER/chronik" "$VERSION")"
          echo "exists=$exists"
          if [ "$exists" = false ]; then
            for architecture in amd64 arm64; do
              docker load --input "$RUNNER_TEMP/$architecture.tar"
              docker tag "chronik:$architecture" "ghcr.io/$OWNER/chronik:$VERSION-$architecture"
              docker push "ghcr.io/$OWNER/chronik:$VERSION-$architecture"
            done
          fi

  npm:
    needs: stage
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
      id-token: write # Provenance and trusted publishing.
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: actions/setup-node@v6
        with:
          # Trusted publishing needs npm 11.5.1 or newer, which comes with this version.
          node-version-file: .node-version
      # Installs and builds before any token is in the environment.
      - run: npm run build
      - name: Publish the versions that are not on npm yet
        env:
          # Without this secret, npm uses trusted publishing.
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
        run: |
          # npm expands the variable, so the token is not written to the file.
          if [ -n "$NPM_TOKEN" ]; then echo "//registry.npmjs.org/:_authToken=\${NPM_TOKEN}" >> ~/.npmrc; fi
          npm run release

  # No job waits for this one, so its failure cannot leave a version on npm without an image.
  github-release:
    needs: npm
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write # The GitHub release of the pushed tag.
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: actions/setup-node@v6
        with:
          node-version-file: .node-version
      - run: node tools/release/github-release.ts
        env:
          GITHUB_TOKEN: ${{ github.token }}

  # Builds nothing: it only names the two staged images.
  image:
    needs: [check, npm]
    if: needs.check.outputs.server-version != ''
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      packages: write
    env:
      OWNER: ${{ needs.check.outputs.owner }}
      VERSION: ${{ needs.check.outputs.server-version }}
      IMAGE: ghcr.io/${{ needs.check.outputs.owner }}/chronik
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: actions/setup-node@v6
        with:
          node-version-file: .node-version
      - uses: docker/login-action@v4
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - name: Combine the images, unless this version exists
        env:
          GITHUB_TOKEN: ${{ github.token }}
        run: |
          exists="$(node tools/release/oci-exists.ts https://ghcr.io "$OWNER/chronik" "$VERSION")"
          echo "exists=$exists"
          if [ "$exists" = false ]; then
            docker buildx imagetools create --tag "$IMAGE:$VERSION" "$IMAGE:$VERSION-amd64" "$IMAGE:$VERSION-arm64"
          fi
      # Runs even if the version exists, because an earlier attempt may have failed in between.
      - name: Move the tag latest, unless this is a rerun of an older release
        run: |
          newest="$(git describe --tags --abbrev=0 --match 'v[0-9]*' origin/main)"
          if [ "$newest" = "$GITHUB_REF_NAME" ]; then
            docker buildx imagetools create --tag "$IMAGE:latest" "$IMAGE:$VERSION"
          fi

  # Follows the image, so that no chart refers to an image that does not exist.
  chart:
    needs: [check, image]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      packages: write
    env:
      OWNER: ${{ needs.check.outputs.owner }}
      VERSION: ${{ needs.check.outputs.server-version }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version-file: .node-version
      - uses: actions/download-artifact@v8
        with:
          name: chart
          path: ${{ runner.temp }}
      - name: Push the chart, unless this version exists
        env:
          GITHUB_TOKEN: ${{ github.token }}
        run: |
          exists="$(node tools/release/oci-exists.ts https://ghcr.io "$OWNER/charts/chronik" "$VERSION")"
          echo "exists=$exists"
          if [ "$exists" = false ]; then
            helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$GITHUB_TOKEN"
            helm push "$RUNNER_TEMP/chronik-$VERSION.tgz" "oci://ghcr.io/$OWNER/charts"
          fi

  deploy-site:
    needs: [build-site, npm]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      # By default, this environment rejects tags. Allow the two patterns above in its settings.
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          fetch-depth: 0
      - name: Find the newest release, because a rerun of an older one must not replace its site
        id: newest
        run: |
          tag="$(git describe --tags --abbrev=0 --match 'v[0-9]*' --match '*-v[0-9]*' origin/main)"
          commit="$(git rev-parse "refs/tags/$tag^{commit}")"
          echo "commit=$commit" | tee -a "$GITHUB_OUTPUT"
      - uses: actions/deploy-pages@v5
        if: steps.newest.outputs.commit == github.sha
        id: deployment
        with:
          artifact_name: ${{ needs.build-site.outputs.artifact }}
