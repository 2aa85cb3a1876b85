name: CI

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  all:
    runs-on: ubuntu-24.04
    timeout-minutes: 50
    steps:
      - uses: actions/checkout@v5
        with:
          # The upgrade tests build an earlier commit.
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v2
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last one is the default.
          java-version: |
            25
            17
      # Root can mount small disks and install packages.
      - run: |
          sudo git config --system --add safe.directory '*'
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "JDK25_HOME=$JAVA_HOME_25_X64" .ci/run
        # A login shell, in which micromamba is initialized.
        shell: bash -el {0}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports
          path: '**/target/*-reports'

  jdk-25:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - run: .ci/run verify demo
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-jdk-25
          path: '**/target/*-reports'
