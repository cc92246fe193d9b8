# Runs the two lists of stages of tests/run: one for each change, and the other weekly and on a tag. Each job needs 30 GB of free
# disk: if the default runner has less, name a larger one in the repository's variable CI_RUNNER.
name: CI

on:
  push:
    branches: [main]
    tags: ["v[0-9]*"]
  pull_request:
  schedule:
    - cron: "17 19 * * 6"
  workflow_dispatch:

permissions:
  contents: read

env:
  TONGGUAN_CACHE: /tmp/tongguan-cache

jobs:
  test:
    if: github.event_name != 'schedule'
    runs-on: ${{ vars.CI_RUNNER || 'ubuntu-latest' }}
    timeout-minutes: 90
    # The stages install Debian's packages as root, and start network namespaces and containers of their own.
    container:
      image: rust:1.100-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - id: restored
        uses: actions/cache/restore@v5
        with:
          path: ${{ env.TONGGUAN_CACHE }}/dependencies
          key: dependencies-
          restore-keys: dependencies-
      - run: .ci/run
      # GitHub never replaces a stored key. The file's name has its checksum, so a new file gives a new key.
      - id: built
        run: find "$TONGGUAN_CACHE" -path '*/dependencies/*.tar' -printf 'key=dependencies-%f\n' >>"$GITHUB_OUTPUT"
      - if: steps.built.outputs.key && steps.built.outputs.key != steps.restored.outputs.cache-matched-key
        uses: actions/cache/save@v5
        with:
          path: ${{ env.TONGGUAN_CACHE }}/dependencies
          key: ${{ steps.built.outputs.key }}

  before-release:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' || github.ref_type == 'tag'
    runs-on: ${{ vars.CI_RUNNER || 'ubuntu-latest' }}
    timeout-minutes: 240
    container:
      image: rust:1.100-bookworm
      options: --privileged --init
    steps:
      # The stage `upgrade` builds the last release from the history.
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - run: tests/run before-release
