name: Build

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  change:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04]
        command: [mvn -B -ntp verify, .ci/run]
        include:
          - { os: windows-latest, command: mvn -B -ntp verify }
          - { os: macos-latest, command: mvn -B -ntp verify }
    steps:
      - uses: actions/checkout@v5
        with:
          # The previous release is built from its commit.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ${{ matrix.command }}
      - if: failure()
        uses: actions/upload-artifact@v5
        with:
          name: reports-${{ strategy.job-index }}
          path: |
            **/target/*-reports
            system-tests/target/processes/**/*.log

  nightly:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        tier: [long, protocol]
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      # The script installs MySQL with it.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      # Network namespaces, name servers and small disks need root.
      - run: sudo --preserve-env=JAVA_HOME env "PATH=$PATH" .ci/run ${{ matrix.tier }}
      - if: failure()
        uses: actions/upload-artifact@v5
        with:
          name: reports-${{ matrix.tier }}
          path: |
            **/target/*-reports
            system-tests/target/processes/**/*.log
