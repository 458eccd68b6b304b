#!/usr/bin/env bash
# Builds the terminal program and packs it with the page into dist/release/porthole-TARGET.tar.gz, or .zip for Windows.
# The name has no version, so that a link to the latest release stays valid.
# Runs on Linux, macOS and Git Bash. The machine must be able to run the program, which generates the completions and man pages.
#
# usage: scripts/archive.sh TARGET
#   PORTHOLE_PROGRAM   a program to pack instead of building one
#   PORTHOLE_PAGE      the page to pack (default: dist/porthole.html)
#   PORTHOLE_OUT       the output folder (default: dist/release)
set -euo pipefail
umask 022
root=$(cd "$(dirname "$0")/.." && pwd)
target=${1:?usage: scripts/archive.sh TARGET}
page=${PORTHOLE_PAGE:-$root/dist/porthole.html}
out=${PORTHOLE_OUT:-$root/dist/release}
name=porthole-$target
case $target in
  *-windows-*) exe=.exe archive=$name.zip ;;
  *) exe='' archive=$name.tar.gz ;;
esac

fail() { printf 'archive: %s\n' "$*" >&2; exit 1; }
need() { command -v "$1" >/dev/null 2>&1; }
native_path() { if need cygpath; then cygpath -w "$1"; else printf '%s\n' "$1"; fi; }

# Panic messages contain source paths. As in neutral-paths.sh, the builder's folders get neutral names.
build() (
  cd "$root"
  cargo fetch --locked --quiet # creates the registry's folder
  flags=("--remap-path-prefix=$(native_path "$root")=porthole" "--remap-path-prefix=$(rustc --print=sysroot)=rust")
  for registry in "${CARGO_HOME:-$HOME/.cargo}"/registry/src/*; do flags+=("--remap-path-prefix=$(native_path "$registry")=crates"); done
  # Without this, the program needs the Visual C++ runtime.
  case $target in *-msvc) flags+=(-Ctarget-feature=+crt-static) ;; esac
  # Unlike RUSTFLAGS, this variable allows spaces in paths.
  CARGO_ENCODED_RUSTFLAGS=$(IFS=$'\x1f' && echo "${flags[*]}") cargo build --locked --release --bin porthole --target "$target"
)

pack() {
  if [ -n "$exe" ]; then
    if need zip; then zip -qrX "$archive" "$name"; else 7z a -tzip -bso0 "$archive" "$name"; fi
  elif [[ $(tar --version) == *GNU* ]]; then
    tar --format=ustar --owner=0 --group=0 --numeric-owner -czf "$archive" "$name"
  else
    # COPYFILE_DISABLE keeps the "._" metadata files of macOS out of the archive.
    COPYFILE_DISABLE=1 tar --format=ustar --uid 0 --gid 0 --numeric-owner -czf "$archive" "$name"
  fi
}

[ -f "$page" ] || fail "$page does not exist. Run make dist, or set PORTHOLE_PAGE."
program=${PORTHOLE_PROGRAM:-}
if [ -z "$program" ]; then
  build
  program=$(cd "$root" && cd "${CARGO_TARGET_DIR:-target}" && pwd)/$target/release/porthole$exe
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
folder=$work/$name
mkdir -p "$folder"/{completions,licences,man/man1,man/zh_CN/man1} "$out"

# kubectl-porthole is a copy, because krew rejects an archive that contains a symbolic or hard link.
for copy in porthole kubectl-porthole; do install -m 755 "$program" "$folder/$copy$exe"; done
install -m 644 "$page" "$folder/porthole.html"
install -m 644 "$root"/{README.md,README.zh-CN.md,LICENSE-APACHE,LICENSE-MIT} "$folder"
install -m 644 "$root/packaging/licences/page.md" "$folder/licences"
install -m 644 "$root/crates/cli/src/licences.md" "$folder/licences/program.md"

# LC_ALL keeps the builder's language out of the generated files.
generate() { LC_ALL=C "$folder/porthole$exe" "$@"; }
generate completions bash >"$folder/completions/porthole.bash"
generate completions zsh >"$folder/completions/_porthole"
generate completions fish >"$folder/completions/porthole.fish"
generate completions powershell >"$folder/completions/porthole.ps1"
generate man >"$folder/man/man1/porthole.1"
generate man --lang zh >"$folder/man/zh_CN/man1/porthole.1"

(cd "$work" && pack)
mv "$work/$archive" "$out/"
echo "$out/$archive"
