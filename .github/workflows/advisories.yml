name: Advisories

on:
  schedule:
    - cron: "43 4 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # Users cannot replace a bundled library, and their own `npm audit` does not see it.
  scan:
    name: bundled libraries
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version-file: .nvmrc
          cache: npm
      - run: npm ci
      - run: npm run build
      # The runner has Go, which verifies the scanner against its checksum database and downloads a newer Go if needed.
      - run: go run github.com/google/osv-scanner/v2/cmd/osv-scanner@v2.2.2 scan source -L dist/sbom.cdx.json
        env:
          GOTOOLCHAIN: auto
