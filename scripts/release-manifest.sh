#!/usr/bin/env bash
# Writes SHA256SUMS and the krew manifest, porthole.yaml, into a folder that holds the archives of all platforms.
# usage: GITHUB_REPOSITORY=OWNER/REPO scripts/release-manifest.sh FOLDER TAG
set -euo pipefail

# Rust target, then krew's names for the operating system and the architecture.
PLATFORMS='x86_64-unknown-linux-musl linux amd64
aarch64-unknown-linux-musl linux arm64
x86_64-apple-darwin darwin amd64
aarch64-apple-darwin darwin arm64
x86_64-pc-windows-msvc windows amd64'

fail() { printf 'release-manifest: %s\n' "$*" >&2; exit 1; }
sha256() { if command -v sha256sum >/dev/null; then sha256sum; else shasum -a 256; fi <"$1" | cut -d' ' -f1; }

[ $# -eq 2 ] || fail "usage: GITHUB_REPOSITORY=OWNER/REPO scripts/release-manifest.sh FOLDER TAG"
tag=$2
[[ $tag =~ ^v[0-9]+\.[0-9]+\.[0-9]+(-[0-9A-Za-z.-]+)?$ ]] || fail "krew needs a tag such as v1.2.3, not $tag"
[[ ${GITHUB_REPOSITORY:-} =~ ^[A-Za-z0-9_.-]+/[A-Za-z0-9_.-]+$ ]] || fail "set GITHUB_REPOSITORY to OWNER/REPO"
homepage=${GITHUB_SERVER_URL:-https://github.com}/$GITHUB_REPOSITORY
cd "$1"

sums=''
manifest="apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: porthole
spec:
  version: $tag
  homepage: $homepage
  shortDescription: Find the root cause of a fault in a cluster
  description: |
    Collects a cluster's state with read-only kubectl commands, then reports
    the fault, its cause and the next command to run. The diagnosis can be
    saved as a web page with diagrams. Secrets are never requested.
  platforms:"

while read -r target os arch; do
  folder=porthole-$target
  if [ "$os" = windows ]; then archive=$folder.zip program=porthole.exe; else archive=$folder.tar.gz program=porthole; fi
  [ -f "$archive" ] || fail "$archive is missing in $1"
  sum=$(sha256 "$archive")
  sums+="$sum  $archive"$'\n'
  # krew creates the link kubectl-porthole itself. Its index requires a file named LICENSE.
  manifest+="
    - selector:
        matchLabels: {os: $os, arch: $arch}
      uri: $homepage/releases/download/$tag/$archive
      sha256: '$sum'
      bin: $program
      files:
        - {from: $folder/$program, to: .}
        - {from: $folder/porthole.html, to: .}
        - {from: $folder/licences, to: .}
        - {from: $folder/LICENSE-APACHE, to: .}
        - {from: $folder/LICENSE-MIT, to: LICENSE}"
done <<<"$PLATFORMS"

[ ! -f porthole.html ] || sums+="$(sha256 porthole.html)  porthole.html"$'\n'
printf '%s' "$sums" >SHA256SUMS
printf '%s\n' "$manifest" >porthole.yaml
