#!/usr/bin/env bash
# Runs a command with this machine's folders renamed in all WebAssembly that it compiles. Panic messages contain source paths:
# neutral ones keep private names out of the page, and make one commit give the same bytes on every machine.
# usage: scripts/neutral-paths.sh command...
set -euo pipefail
unset MAKEFLAGS MFLAGS # rustc warns about the job slots of a parallel make
cd "$(dirname "$0")/.."
flags=${CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS:-}

remap() { # folder name
  case $1 in
    *[[:space:]]*) echo "warning: cargo splits flags at spaces, so the page may contain the path $1" >&2 ;;
    *) flags+=" --remap-path-prefix=$1=$2" ;;
  esac
}

cargo fetch --locked --quiet # creates the registry's folder
remap "$PWD" porthole
# The name that rustc uses where the component rust-src is not installed.
remap "$(rustc --print=sysroot)/lib/rustlib/src/rust" "/rustc/$(rustc --version --verbose | sed -n 's/^commit-hash: //p')"
for registry in "${CARGO_HOME:-$HOME/.cargo}"/registry/src/*; do remap "$registry" crates; done

# Cargo adds these to the flags in .cargo/config.toml.
CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS=$flags exec "$@"
