#!/usr/bin/env bash
# Unpacks a release archive in an empty folder and checks that its files are complete and its programs run. Needs no cluster.
# usage: scripts/try-archive.sh ARCHIVE
set -euo pipefail
archive=${1:?usage: scripts/try-archive.sh ARCHIVE}
tag=$("$(dirname "$0")/release-tag.sh")
work=$(mktemp -d)
trap 'cd / && rm -rf "$work"' EXIT

fail() { printf 'try-archive: %s\n' "$*" >&2; exit 1; }

case $archive in
  *.zip) unzip -q "$archive" -d "$work" ;;
  *) tar -xzf "$archive" -C "$work" ;;
esac
cd "$work"/porthole-*

for file in porthole.html LICENSE-* licences/* completions/* man/man1/* man/zh_CN/man1/*; do
  [ -s "$file" ] || fail "$file is missing or empty"
done
version=$(./porthole --version)
[ "$version" = "porthole ${tag#v}" ] || fail "expected version ${tag#v}, but the program printed: $version"
./kubectl-porthole --help >/dev/null || fail "kubectl-porthole does not run"
if [[ $archive == *-linux-musl.tar.gz && $(ldd porthole 2>&1) == *'=>'* ]]; then fail "the program is not statically linked"; fi

report=$(printf '%s\n' 'NAME    READY   STATUS             RESTARTS   AGE' 'web-1   0/1     CrashLoopBackOff   7          5m' | ./porthole diagnose --lang en -)
grep -q '^Critical  web-1 ' <<<"$report" || fail "the program printed: $report"
echo "$archive: $version runs and diagnoses"
