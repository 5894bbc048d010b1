name: test
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
jobs:
  tests:
    name: ${{ matrix.os }}, JDK ${{ matrix.jdk }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    # macOS and Windows are experimental, so their failures are shown, but do not block a change or a release.
    continue-on-error: ${{ matrix.os != 'ubuntu-latest' }}
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        jdk: [17, 21, 25, 27]
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: ${{ matrix.jdk }}
          cache: maven
      - name: Fetch the data-driven tests of etcd-io/raft
        shell: bash
        run: |
          git clone -q --filter=blob:none --no-checkout -c core.autocrlf=false https://github.com/etcd-io/raft ../etcd-raft
          git -C ../etcd-raft checkout -q cdfbeed3149e
      # With this property, missing data fails EtcdConformanceTest instead of skipping it.
      - run: mvn -B test "-Draft.conformance.data=../etcd-raft"
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        if: failure()
        with:
          name: reports-${{ matrix.os }}-${{ matrix.jdk }}
          path: |
            **/target/surefire-reports
            **/target/sim
  checks:
    name: .ci/run
    runs-on: ubuntu-24.04 # The distribution determines the versions of PostgreSQL and Redis.
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          fetch-depth: 0 # The examples of an earlier commit must still compile.
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - uses: mamba-org/setup-micromamba@add3a49764cedee8ee24e82dfde87f5bc2914462 # v2.0.7
      - run: sudo env "PATH=$PATH" .ci/setup/debian-servers
      - run: .ci/run
