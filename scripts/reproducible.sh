#!/usr/bin/env bash
# Builds the last commit again from scratch, in a folder with another name, and compares every byte with dist/.
# Needs the tools on PATH (the Makefile puts them there).
set -euo pipefail
cd "$(dirname "$0")/.."
git diff --quiet HEAD || { echo "commit your changes first: dist/ must be built from the last commit" >&2; exit 1; }
elsewhere=$(mktemp -d)/a-folder-of-another-name
trap 'rm -rf "$(dirname "$elsewhere")"' EXIT
mkdir "$elsewhere"
git archive HEAD | tar -x -C "$elsewhere"
env --unset=CARGO_TARGET_DIR "$elsewhere/scripts/neutral-paths.sh" trunk build --release
diff -r dist "$elsewhere/dist"
echo "$(git rev-parse HEAD) gives the same bytes in both places"
