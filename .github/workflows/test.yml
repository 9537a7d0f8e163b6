name: test

on:
  push:
  pull_request:
  schedule:
    - cron: '17 3 * * *'

jobs:
  test:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        node: [20, 22, 24, 26]
    steps:
      - uses: actions/checkout@v4
        with:
          # Some tests build earlier releases from the history.
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci
      - run: npm test
      # The image has chromium, curl, openssl and systemd.
      - run: sudo apt-get update && sudo apt-get install -y redis-server redis-tools tmux iproute2 strace
      # Network namespaces and small disks need root.
      - run: sudo --preserve-env env "PATH=$PATH" npm run test:all

  laptops:
    if: github.event_name != 'schedule'
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
        node: [22, 24, 26]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci
      - run: npm run check:style
      - run: npm run test:native
      - run: npm run test:fast
      - run: npm test -- platform library/options library/mocked-time cluster/node-options cluster/secret-pipe

  fresh-seeds:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - name: Take the seeds from the date
        run: echo "DAY=$(date -u +%Y%m%d)" >> "$GITHUB_ENV"
      # `set -x` prints each command with its seed, so that a failure can be repeated.
      - name: Simulator
        run: |
          set -x
          npm run sim -- --seed "$(( (DAY - 20000000) * 100000 ))" --seeds 40000
      - name: Tests with random inputs
        if: ${{ !cancelled() }}
        run: |
          set -x
          env "SEED=$DAY" npm test
