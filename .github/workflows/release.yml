name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  # Dependencies run their install scripts here, so this job has no token that can write.
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    outputs:
      checksum: ${{ steps.pack.outputs.checksum }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version-file: .nvmrc
      - name: Check that the tag is the package's version
        run: |
          version=$(node -p 'require("./package.json").version')
          [ "$GITHUB_REF_NAME" = "v$version" ] || { echo "::error::package.json has version $version. Tag the commit as v$version."; exit 1; }
      - name: Build the tarball
        id: pack
        run: |
          mkdir "$RUNNER_TEMP/release"
          npm pack --pack-destination "$RUNNER_TEMP/release"
          cd "$RUNNER_TEMP/release"
          sha256sum -- *.tgz >SHA256SUMS
          echo "checksum=$(cat SHA256SUMS)" >>"$GITHUB_OUTPUT"
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: release
          path: ${{ runner.temp }}/release
          if-no-files-found: error

  # This runs packages that are not in the lock file, so it gets only a copy of the tarball.
  install:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions: {}
    strategy:
      matrix:
        # build/node-20.ts explains the second.
        node: [26, 20]
    steps:
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: ${{ matrix.node }}
      - uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093 # v4.3.0
        with:
          name: release
      - name: Install it as the README does
        run: |
          npm install ./*.tgz aws-cdk-lib constructs --prefix .
          npx --no gdf validate --config node_modules/global-datastore-failover/docs/example-several.config.ts

  publish:
    needs: [build, install]
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093 # v4.3.0
        with:
          name: release
      # Any job of this run can replace an artifact, but not the output of another job.
      - name: Check that this is the tarball that was built
        run: |
          sha256sum -- *.tgz >SHA256SUMS
          [ "$(cat SHA256SUMS)" = "$CHECKSUM" ] || { echo "::error::The tarball has changed since it was built."; exit 1; }
        env:
          CHECKSUM: ${{ needs.build.outputs.checksum }}
      - name: Create the release
        run: |
          changelog="$GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md"
          gh release create "$GITHUB_REF_NAME" ./*.tgz SHA256SUMS --verify-tag --notes "Read [the changelog]($changelog) before you upgrade."
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
