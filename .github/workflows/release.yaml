# docs/releasing.md lists the secrets and the settings that this workflow needs.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  test:
    uses: ./.github/workflows/test.yaml
  release:
    needs: test
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - uses: mamba-org/setup-micromamba@v2
      - name: Compare the tag with the version
        run: |
          version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' pom.xml)
          [[ $GITHUB_REF_NAME == "v$version" ]] || { echo "The tag is $GITHUB_REF_NAME, but pom.xml has version $version. Tag it as v$version."; exit 1; }
      - run: .ci/archive
      - run: .ci/release/check
      - run: .ci/site/build
      - uses: actions/upload-pages-artifact@v4
        with:
          path: target/site
      - run: .ci/release/build
        env:
          RELEASE_SIGNING_KEY: ${{ secrets.RELEASE_SIGNING_KEY }}
          RELEASE_SIGNING_PASSPHRASE: ${{ secrets.RELEASE_SIGNING_PASSPHRASE }}
      # A published version can never be withdrawn, so the upload waits for a confirmation in the Central Portal.
      - name: Upload the bundle to Maven Central
        run: |
          curl --fail-with-body --silent --show-error --form bundle=@target/release/bundle.zip \
            --header "Authorization: Bearer $(printf %s "$CENTRAL_TOKEN" | base64 -w 0)" \
            "https://central.sonatype.com/api/v1/publisher/upload?name=ariadne-$GITHUB_REF_NAME&publishingType=USER_MANAGED"
        env:
          CENTRAL_TOKEN: ${{ secrets.CENTRAL_TOKEN }}
      - name: Create the GitHub release
        run: gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file target/release/notes.md target/release/archives/*
        env:
          GH_TOKEN: ${{ github.token }}
  site:
    needs: release
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@v4
