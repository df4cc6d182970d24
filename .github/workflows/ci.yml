# Each job calls one script, so the same command repeats it on any machine.
# The scripts run as root, because they install missing packages and Ubuntu restricts user namespaces.
name: CI

on:
  pull_request:
  push:
    branches: [main]
    tags: ['release-*']
  schedule:
    - cron: '17 1 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  REKINDLE_CACHE: /tmp/rekindle-cache
  # The packages for arm64 are built from Debian, which Ubuntu's apt does not know.
  REKINDLE_DEBIAN_MIRROR: ${{ vars.DEBIAN_MIRROR }}

jobs:
  unit:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/set-up
      - run: hack/test --quick

  integration:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/set-up
      - run: sudo -E env "PATH=$PATH" bash .ci/run

  kind:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/set-up
      - run: sudo -E env "PATH=$PATH" hack/e2e --images

  # The parts of hack/nightly run side by side, because GitHub ends a job after six hours. The part e2e has the tests on three nodes.
  nightly:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' || github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        part: [test, soak, e2e, readme]
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: ./.github/actions/set-up
      - run: sudo -E env "PATH=$PATH" hack/nightly ${{ matrix.part }}

  # The tag release-1.2.0 asks for a release. hack/release creates v1.2.0, a commit on top of it with the digests of the images.
  release:
    if: github.event_name == 'push' && github.ref_type == 'tag'
    needs: [unit, integration, kind, nightly]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: ./.github/actions/set-up
      - run: sudo -E env "PATH=$PATH" hack/publish "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}
          REKINDLE_RELEASE_KEY: ${{ secrets.RELEASE_KEY }}
