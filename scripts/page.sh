#!/usr/bin/env bash
# Runs Trunk for the release page. Trunk needs wasm-bindgen and the packer only after the module, so they are compiled beside it.
# usage: scripts/page.sh build|serve [option of Trunk...]
set -euo pipefail
cd "$(dirname "$0")/.."

say() { printf '[page] %s\n' "$*" >&2; }

# Cargo prints nothing while it compiles a large crate.
show_progress() {
  local seconds=0
  while sleep 1; do
    seconds=$((seconds + 1))
    if [ $((seconds % 60)) -eq 0 ]; then say "still compiling, $((seconds / 60)) min so far"; fi
  done
}

say "1 of 2: compiling. The first build takes 5 to 10 minutes on two slow cores, and less on more."
show_progress &
progress=$!
trap 'kill $progress' EXIT
make --no-print-directory --jobs=2 page-module page-tools
trap - EXIT
kill $progress

say "2 of 2: packing the page into one file"
exec scripts/neutral-paths.sh trunk "$@" --release
