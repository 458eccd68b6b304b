#!/usr/bin/env bash
# Builds the terminal program and the reader, then runs the benchmarks. Needs dist/porthole.html and the tools on PATH (the Makefile provides both).
# With --smoke it builds nothing and only checks that the benchmarks work, using the program of `make program`.
# usage: scripts/bench.sh [--smoke | options of bench/main.mjs]
set -euo pipefail
cd "$(dirname "$0")/.."
target=${CARGO_TARGET_DIR:-target}

case ${1:-} in
  --help) exec node bench/main.mjs --help ;;
  --smoke) exec node bench/main.mjs "$@" --program "$target/program/porthole" ;;
esac

cargo build --locked --quiet --profile cli
scripts/neutral-paths.sh cargo build --locked --quiet --package bench --lib --target wasm32-unknown-unknown --profile page
wasm-bindgen --target no-modules --no-typescript --out-name bench --out-dir target/bench/reader "$target/wasm32-unknown-unknown/page/bench.wasm"
exec node bench/main.mjs "$@"
