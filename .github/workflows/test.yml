name: Checks and tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    # The tests install database servers from Debian. The sandbox runs pods in bubblewrap, which needs its own namespaces and mounts.
    container:
      image: docker.io/library/node:26.15.1-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v5
        with:
          # The compatibility tests check out earlier releases.
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: npm ci
      # Its first part is "npm run check": the types and the linters.
      - run: npm test
