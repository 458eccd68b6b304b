# Runs `make ci`, and keeps the page that passed. pages.yml calls it for main, and release.yml for a tag.
name: Test

on:
  push:
    branches-ignore: [main]
  pull_request:
  workflow_call:

permissions: {}

defaults:
  run:
    shell: bash

jobs:
  test:
    runs-on: ubuntu-latest
    container: debian:trixie # the tests drive its Chromium, Firefox and WebKit
    timeout-minutes: 90
    permissions:
      contents: read
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends build-essential ca-certificates curl git golang-go nodejs npm rustup
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      # In a container the checkout belongs to another user, and git refuses to read it without this.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: rustup default 1.95.0 # as in release.yml
      - run: make ci
      - run: |
          cd dist && sha256sum porthole.html | tee porthole.html.sha256
          echo "Built with $(rustc --version): the same release of Rust gives the same porthole.html." > notes.md
          cp porthole.html porthole.html.sha256 site/
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: page
          path: |
            dist/porthole.html
            dist/porthole.html.sha256
            dist/notes.md
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        with:
          path: dist/site
