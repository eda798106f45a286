name: Smoke test on kind

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  smoke:
    # Its image has Docker and kind.
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        # Each node pulls its own copy of an image, so all engines would not fit one runner's disk.
        engines: ['postgres,redis', 'etcd,nats,app', 'kafka,zookeeper', mysql, mongodb, cassandra]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      # The clients run in bubblewrap, which needs user namespaces.
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      # The profile of the runner's own MySQL would also confine the mysqld in kind's nodes.
      - run: if sudo grep -q mysqld /sys/kernel/security/apparmor/profiles; then sudo apparmor_parser --remove /etc/apparmor.d/usr.sbin.mysqld; fi
      - run: test/kubernetes/kind.sh
        env:
          LIFE: ${{ matrix.engines }}
          KIND_LOGS: ${{ runner.temp }}/kind-logs
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: kind-logs-${{ strategy.job-index }}
          path: ${{ runner.temp }}/kind-logs
