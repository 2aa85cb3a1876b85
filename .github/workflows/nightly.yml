name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  extended:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        stages:
          - verify release
          - search simulate
          - long
          - root java-engine cluster browser
          - endurance
          - runbook fuzz containers
          - arm64 windows oldest-vertx
    steps:
      - uses: actions/checkout@v5
        with:
          # The upgrade tests build earlier commits.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last one is the default.
          java-version: |
            25
            17
      - if: contains(matrix.stages, 'containers') || contains(matrix.stages, 'windows')
        uses: mamba-org/setup-micromamba@v2
      # Root can mount small disks and install packages.
      - run: |
          sudo git config --system --add safe.directory '*'
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "JDK25_HOME=$JAVA_HOME_25_X64" \
            .ci/run --extended ${{ matrix.stages }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports ${{ matrix.stages }}
          path: '**/target/*-reports'
