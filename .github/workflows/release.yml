# A pushed tag becomes a release, if every test passes: the page, an archive for each platform, checksums and a krew manifest.
# A manual run builds and tests the same files, but publishes nothing.
name: Release

on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions: {}

env:
  RUST_VERSION: 1.100.1 # as in test.yml, which builds the page

defaults:
  run:
    shell: bash

jobs:
  version:
    runs-on: ubuntu-latest
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - name: Check that the tag matches Cargo.toml
        if: github.ref_type == 'tag'
        run: |
          expected=$(scripts/release-tag.sh)
          if [ "$GITHUB_REF_NAME" != "$expected" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but the version in Cargo.toml requires $expected."
            exit 1
          fi

  page:
    needs: version
    uses: ./.github/workflows/test.yml
    with:
      publish: true
    permissions:
      contents: read

  installation:
    needs: version
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - run: |
          rustup toolchain install "$RUST_VERSION" --profile minimal --no-self-update
          rustup default "$RUST_VERSION"
      - run: scripts/installable.sh --full

  archive:
    needs: page
    strategy:
      fail-fast: false
      matrix:
        include: # each runner can run the program that it builds
          - { target: x86_64-unknown-linux-musl, runner: ubuntu-24.04, format: tar.gz }
          - { target: aarch64-unknown-linux-musl, runner: ubuntu-24.04-arm, format: tar.gz }
          - { target: x86_64-apple-darwin, runner: macos-15-intel, format: tar.gz }
          - { target: aarch64-apple-darwin, runner: macos-15, format: tar.gz }
          - { target: x86_64-pc-windows-msvc, runner: windows-2025, format: zip }
    runs-on: ${{ matrix.runner }}
    permissions:
      contents: read
    env:
      TARGET: ${{ matrix.target }}
      ARCHIVE: dist/release/porthole-${{ matrix.target }}.${{ matrix.format }}
    steps:
      # The program embeds text files, so their line endings must be the same on Windows.
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: page
          path: dist
      - run: |
          rustup toolchain install "$RUST_VERSION" --profile minimal --target "$TARGET" --no-self-update
          rustup default "$RUST_VERSION"
      - run: scripts/archive.sh "$TARGET"
      - run: scripts/try-archive.sh "$ARCHIVE"
      - name: Run the action without a cluster (a warning is expected)
        id: porthole
        uses: ./
        with:
          archive: ${{ env.ARCHIVE }}
          kubeconfig: no-such-kubeconfig
          retention-days: 1
      - name: Check that the action started the program
        run: '[[ $EXIT_CODE == [12] ]]'
        env:
          EXIT_CODE: ${{ steps.porthole.outputs.exit-code }}
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: archive-${{ matrix.target }}
          path: ${{ env.ARCHIVE }}
          if-no-files-found: error

  action:
    needs: archive
    runs-on: ubuntu-24.04 # has kind and kubectl
    timeout-minutes: 15
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: archive-x86_64-unknown-linux-musl
      - name: Deploy an image that does not exist
        run: |
          kind create cluster --wait 3m
          kubectl create deployment storefront --image=registry.invalid/storefront:1
          kubectl rollout status deployment/storefront --timeout=45s || true
      - id: porthole
        uses: ./
        with:
          archive: porthole-x86_64-unknown-linux-musl.tar.gz
          namespace: default
          retention-days: 1
      - name: Check that the report names the fault
        run: |
          test -s "$PAGE"
          test -n "$ARTIFACT_URL"
          grep -F registry.invalid "$REPORT"
        env:
          PAGE: ${{ steps.porthole.outputs.page }}
          REPORT: ${{ steps.porthole.outputs.report }}
          ARTIFACT_URL: ${{ steps.porthole.outputs.artifact-url }}

  manifest:
    needs: archive
    runs-on: ubuntu-latest
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: archive-*
          merge-multiple: true
          path: dist/release
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: page
          path: dist/release
      - run: scripts/release-manifest.sh dist/release "$(scripts/release-tag.sh)"
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: release
          path: dist/release

  # The only job that can write. It runs no code from the repository.
  publish:
    if: github.event_name == 'push'
    needs: [action, installation, manifest]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: release
      - run: |
          gh release create "$TAG" porthole.html porthole.html.sha256 porthole-*.tar.gz porthole-*.zip SHA256SUMS porthole.yaml \
            --title "Porthole $TAG" --notes-file notes.md --generate-notes --prerelease="$PRERELEASE"
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
          TAG: ${{ github.ref_name }}
          PRERELEASE: ${{ contains(github.ref_name, '-') }}
