#!/usr/bin/env bash
# Runs rustfmt on every Rust file of the checkout. `cargo fmt` would miss the modules that a macro declares.
# usage: [CHANGED="a path on each line"] scripts/rustfmt.sh [--check]
set -euo pipefail
cd "$(dirname "$0")/.."
listed=${CHANGED:-$(git ls-files --cached --others --exclude-standard '*.rs')}
files=()
while read -r file; do
  if [ -f "$file" ]; then files+=("$file"); fi # git also lists a deleted file until the deletion is staged
done <<<"$listed"
[ ${#files[@]} -gt 0 ] || { echo "rustfmt: git lists no Rust file" >&2; exit 1; }
rustfmt "$@" "${files[@]}"
