name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  nightly:
    runs-on: ubuntu-24.04 # The distribution determines the versions of PostgreSQL and Redis.
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        # Each part has its own job, because all parts together take longer than a job may run.
        jdk: [25]
        part: [findings, plans, systems, causes, bugs, growth, tests, scripts, platforms]
        include:
          # The archives and the release are built and must run on the oldest supported JDK.
          - jdk: 17
            part: scripts
          # The debug agents and the simulated threads of the two JDKs differ.
          - jdk: 17
            part: tests
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          fetch-depth: 0
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: ${{ matrix.jdk }}
          cache: maven
      - uses: mamba-org/setup-micromamba@add3a49764cedee8ee24e82dfde87f5bc2914462 # v2.0.7
      # Only this step runs as root, so that Maven uses the restored cache. .ci/checks/platforms needs the keyring and user namespaces.
      - run: |
          sudo apt-get update -qq && sudo apt-get install -y -qq debian-archive-keyring
          sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
          sudo env "PATH=$PATH" .ci/setup/debian-servers
      - run: .ci/nightly ${{ matrix.part }}
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        if: always()
        with:
          name: nightly-${{ matrix.part }}-${{ matrix.jdk }}
          path: target/nightly
  conformance:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      image: debian:12 # The lists of known differences hold for the packages of this release.
      options: --privileged # The checks use ptrace, personality and namespaces.
    steps:
      - run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates gcc git iproute2 libc6-dev maven netbase openjdk-17-jdk-headless xz-utils
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
      - run: |
          git config --global --add safe.directory "$PWD"
          .ci/nightly conformance
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        if: always()
        with:
          name: nightly-conformance
          path: target/nightly
