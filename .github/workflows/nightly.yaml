name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  nightly:
    runs-on: ubuntu-latest
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        include:
          - jdk: 25
            part: ""
          # The archives and the release are built and must run on the oldest supported JDK.
          - jdk: 17
            part: scripts
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.jdk }}
          cache: maven
      - uses: mamba-org/setup-micromamba@v2
      # The checks install Debian packages, which needs root.
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/nightly ${{ matrix.part }}
      - uses: actions/upload-artifact@v6
        if: always()
        with:
          name: nightly-${{ matrix.jdk }}
          path: target/nightly
