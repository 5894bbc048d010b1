# A nightly search that resumes the sweep; see docs/ci.md. Save it as .github/workflows/search.yaml, and replace URL.
name: search
on:
  schedule:
    - cron: "0 3 * * *"
  workflow_dispatch:
jobs:
  search:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - name: Install Ariadne
        run: |
          git clone --depth 1 URL "$RUNNER_TEMP/ariadne"
          mvn -f "$RUNNER_TEMP/ariadne" install -Dmaven.test.skip
      - name: Restore the sweep and the class cache
        id: sweep
        uses: actions/cache/restore@v5
        with:
          path: |
            sweep
            ~/.cache/ariadne
          key: sweep-${{ github.job }}-${{ strategy.job-index }}-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: sweep-${{ github.job }}-${{ strategy.job-index }}-
      - run: mvn test -Dsim.seeds=10000 -Dsim.time=10m -Dsim.progress="$PWD/sweep"
      - uses: actions/cache/save@v5
        if: always()
        with:
          path: |
            sweep
            ~/.cache/ariadne
          key: ${{ steps.sweep.outputs.cache-primary-key }}
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: sim-${{ github.job }}-${{ strategy.job-index }}
          path: "**/target/sim"
