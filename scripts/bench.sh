#!/usr/bin/env bash
# Runs the benchmarks, natively and in Chromium. Needs dist/porthole.html and the tools on PATH (the Makefile provides both).
# With --smoke it only checks that they work: debug builds, small inputs, meaningless figures.
# usage: scripts/bench.sh [--smoke]
set -euo pipefail
cd "$(dirname "$0")/.."
if [ "${1:-}" = --smoke ]; then
  # The same features as the native tests, so that the library is not compiled again.
  native=(test --workspace --no-default-features --features porthole/cli) profile=page-dev nodes=100 frames=8
else
  native=(bench --package bench --profile cli) profile=page nodes=5000 frames=120
fi

echo "== natively"
cargo "${native[@]}" --locked --quiet --bench native --bench report --bench pictures
echo "== frames of the page in Chromium, software rendering"
node bench/frames.mjs "target/bench/nodes-$nodes.txt" $frames
echo "== the reader in Chromium"
scripts/neutral-paths.sh cargo build --locked --quiet --package bench --lib --target wasm32-unknown-unknown --profile $profile
wasm-bindgen --target no-modules --no-typescript --out-dir target/bench "${CARGO_TARGET_DIR:-target}/wasm32-unknown-unknown/$profile/bench.wasm"
node bench/browser.mjs
