# Publishes the npm packages, the container image, the Helm chart and the site. See docs/internals/releasing.md.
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
          node-version: 24
      - run: node tools/release/check-tag.mjs "$GITHUB_REF_NAME"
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
          node-version: 24
      - uses: actions/configure-pages@v6
        id: pages
      - run: node site/main.mjs build
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}/
          REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
      - uses: actions/upload-pages-artifact@v5
        with:
          name: site-${{ github.run_attempt }}
          path: site/dist
          retention-days: 30

  npm:
    needs: [ci, build-site]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write # The tag and the GitHub release of each package.
      id-token: write # Provenance and trusted publishing.
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: actions/setup-node@v6
        with:
          # Trusted publishing needs npm 11.5.1 or newer, which comes with this version.
          node-version: 24
      # Installs and builds before any token is in the environment.
      - run: npm run build
      # Version 2 of the action needs version 3 of the Changesets CLI. Without pending changesets, the action uses no
      # branch: it pushes the tags that the script creates at HEAD, so a detached HEAD is fine.
      - uses: changesets/action@v1
        id: changesets
        with:
          publish: npm run release
        env:
          # Without this secret, npm uses trusted publishing.
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
      - run: node tools/release/link-release-notes.mjs
        env:
          GITHUB_TOKEN: ${{ github.token }}
          PUBLISHED_PACKAGES: ${{ steps.changesets.outputs.publishedPackages }}

  image:
    needs: [check, npm]
    if: needs.check.outputs.server-version != ''
    runs-on: ubuntu-24.04
    timeout-minutes: 45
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
          fetch-depth: 0
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - name: Check whether this version exists, and whether it is the newest
        id: version
        env:
          GITHUB_TOKEN: ${{ github.token }}
        run: |
          exists="$(node tools/release/oci-exists.mjs https://ghcr.io "$OWNER/chronik" "$VERSION")"
          newest="$(git describe --tags --abbrev=0 --match 'v[0-9]*' origin/main)"
          printf 'exists=%s\nnewest=%s\n' "$exists" "$newest" | tee -a "$GITHUB_OUTPUT"
      - uses: docker/setup-qemu-action@v4
        with:
          platforms: arm64
      - uses: docker/setup-buildx-action@v4
      - uses: docker/login-action@v4
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - uses: docker/metadata-action@v6
        id: metadata
        with:
          images: ghcr.io/${{ env.OWNER }}/chronik
          tags: type=raw,value=${{ env.VERSION }}
          # A rerun of an older release must not move `latest` back.
          flavor: latest=${{ steps.version.outputs.newest == github.ref_name }}
      - uses: docker/build-push-action@v7
        if: steps.version.outputs.exists == 'false'
        with:
          context: .
          file: deploy/Dockerfile
          platforms: linux/amd64,linux/arm64
          push: true
          tags: ${{ steps.metadata.outputs.tags }}
          labels: ${{ steps.metadata.outputs.labels }}

  # Follows the image, so that no chart refers to an image that does not exist. The runner provides helm.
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
          node-version: 24
      - name: Package the chart
        run: |
          cp -R deploy/helm/chronik "$RUNNER_TEMP/chronik"
          cd "$RUNNER_TEMP"
          sed --in-place "/^image:/,/^[a-z]/ s|^  repository: \"\"|  repository: ghcr.io/$OWNER/chronik|" chronik/values.yaml
          helm package chronik --version "$VERSION" --app-version "$VERSION"
          # Without a cluster, the chart renders only with the name of a Secret.
          helm template chronik "chronik-$VERSION.tgz" --set existingSecret=unused |
            grep --fixed-strings "ghcr.io/$OWNER/chronik:$VERSION"
      - name: Push the chart, unless this version exists
        env:
          GITHUB_TOKEN: ${{ github.token }}
        run: |
          exists="$(node tools/release/oci-exists.mjs https://ghcr.io "$OWNER/charts/chronik" "$VERSION")"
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
