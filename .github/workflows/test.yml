name: test

on:
  push:
  pull_request:
  schedule:
    - cron: '17 3 * * *'

permissions:
  contents: read

jobs:
  linux:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    # The script needs Debian and root. Network namespaces and small disks need privileges,
    # and without an init process nothing reaps the processes that the tests kill.
    container:
      image: node:26-bookworm
      options: --privileged --init --shm-size 1g
    steps:
      - uses: actions/checkout@v6
        with:
          # Some tests build earlier releases from the history.
          fetch-depth: 0
      # The checkout belongs to the runner's user.
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: sh .ci/run ${{ github.event_name == 'schedule' && '--all' || '' }}

  fresh-seeds:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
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
