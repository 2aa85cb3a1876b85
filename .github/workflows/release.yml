name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: write

jobs:
  draft:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
      - run: .ci/run verify
      - name: Import the signing key
        if: vars.SIGNING_KEY != ''
        env:
          PRIVATE_KEY: ${{ secrets.SIGNING_PRIVATE_KEY }}
        run: gpg --batch --import <<<"$PRIVATE_KEY"
      - name: Build and verify the release
        env:
          PROJECT_URL: ${{ github.server_url }}/${{ github.repository }}
          PROJECT_OWNER: ${{ github.repository_owner }}
          SIGNING_KEY: ${{ vars.SIGNING_KEY }}
        run: |
          .ci/release build "${GITHUB_REF_NAME#v}" target/release
          .ci/release verify "${GITHUB_REF_NAME#v}" target/release
      - name: Create a draft release
        env:
          GH_TOKEN: ${{ github.token }}
        run: >-
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes 'See CHANGELOG.md.'
          target/release/vertx-raft-* target/release/SHA256SUMS*

  site:
    # A pre-release, such as v1.2.3-rc.1, does not replace the manual.
    if: ${{ !contains(github.ref_name, '-') }}
    needs: draft
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
      - id: pages
        uses: actions/configure-pages@v5
      - name: Build the manual and the Javadoc
        env:
          PROJECT_URL: ${{ github.server_url }}/${{ github.repository }}
          SITE_BASE: ${{ steps.pages.outputs.base_path }}/
        run: .ci/release site "${GITHUB_REF_NAME#v}" target/site
      - uses: actions/upload-pages-artifact@v4
        with:
          path: target/site

  publish-site:
    needs: site
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v4
