#!/usr/bin/env bash
# Prints the release tag that belongs to this checkout: "v" and the version in Cargo.toml.
set -euo pipefail
awk -F'"' '/^version = / { print "v" $2; exit }' "$(dirname "$0")/../Cargo.toml"
