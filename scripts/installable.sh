#!/usr/bin/env bash
# Checks that the terminal program installs from a repository and from its package, and that it then works in another folder.
# Uses the checkout as it is, committed or not.
#
# Given the program of `make program`, it does not compile the library: it installs stub sources, and checks that the package has
# every file that the compiler read for that program. With --full, it compiles the package's own sources instead.
# usage: scripts/installable.sh PROGRAM | --full
set -euo pipefail
program=${1:?name the program that make program has built, or use --full}
cd "$(dirname "$0")/.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# The compiled dependencies are shared with the other builds, but a stub must not replace their program.
CARGO_BUILD_BUILD_DIR=$(mkdir -p "${CARGO_TARGET_DIR:-target}" && cd "${CARGO_TARGET_DIR:-target}" && pwd)
export CARGO_BUILD_BUILD_DIR CARGO_TARGET_DIR=$work/target

fail() { printf 'installable: %s\n' "$*" >&2; exit 1; }

# Uses the debug profile, because speed does not matter here.
install_into() { # root option...
  local programs
  cargo install --quiet --locked --debug --root "$@"
  programs=$(ls "$1/bin")
  [ "$programs" = $'kubectl-porthole\nporthole' ] || fail "installed $(tr '\n' ' ' <<<"$programs"), not porthole and its kubectl plugin"
}

stub() { # folder
  echo >"$1/src/lib.rs"
  echo 'fn main() {}' >"$1/src/bin/porthole/main.rs"
}

# Cargo writes the files that a program was made from as one rule of a makefile. Those in its own folder are generated.
check_sources() { # rule
  local root paths path count=0
  root=$(pwd -P)
  # shellcheck disable=SC2162 # a backslash escapes a space in a path
  read -a paths <"$1"
  for path in "${paths[@]:1}"; do
    case $path in "$CARGO_BUILD_BUILD_DIR"/*) continue ;; esac
    path=${path#"$root"/}
    [ -e "$work/package/$path" ] || fail "not in the package: $path"
    count=$((count + 1))
  done
  [ "$count" -gt 0 ] || fail "$1 lists no source"
  echo "the package has all $count files that the compiler read"
}

# Packaging replaces a path dependency with the registry's crate of that name, which anyone could have published.
paths=$(cargo tree --locked --package porthole --all-features --target all --edges all --prefix none | grep -F ' (/' | sort -u)
[ "$(wc -l <<<"$paths")" -eq 1 ] || fail "not in the package: $paths"

commit=(-c user.name=checkout -c user.email=checkout@localhost -c commit.gpgsign=false commit --quiet --no-verify)
git init --quiet --bare "$work/repository"
git --git-dir="$work/repository" --work-tree=. add --all
git --git-dir="$work/repository" --work-tree=. "${commit[@]}" --message=checkout
git clone --quiet "$work/repository" "$work/clone"

(cd "$work/clone" && cargo package --quiet --locked --no-verify --package porthole)
crate=$(ls -t "$CARGO_TARGET_DIR"/package/porthole-*.crate | head -1)
mkdir "$work/package" "$work/elsewhere"

# In a repository, cargo must also pick the right package among all manifests and accept the lock file. Stub sources are enough for that.
stub "$work/clone"
git -C "$work/clone" "${commit[@]}" --all --message=stub
install_into "$work/from-git" --git "file://$work/clone"
echo "from a repository, with stub sources: installed"

# Packaged files have old timestamps. Without -m, cargo would take the build of the stubs for up to date.
tar -xmzf "$crate" -C "$work/package" --strip-components 1
if [ "$program" = --full ]; then
  install_into "$work/from-package" --path "$work/package"
  program=$work/from-package/bin/porthole
else
  check_sources "$program.d"
  stub "$work/package"
  install_into "$work/from-package" --path "$work/package"
fi
echo "from the package, $(du -h "$crate" | cut -f1): installed"

answer=$(cd "$work/elsewhere" && "$program" diagnose --lang en - <<'PASTE'
NAME    READY   STATUS             RESTARTS   AGE
web-1   0/1     CrashLoopBackOff   7          5m
PASTE
)
grep -q '^Critical  web-1 ' <<<"$answer" || fail "the program printed: $answer"
help=$("$(dirname "$program")/kubectl-porthole" --lang en --help)
grep -q '^  kubectl porthole collect ' <<<"$help" || fail "the plugin printed: $help"
echo "in another folder: diagnoses"
