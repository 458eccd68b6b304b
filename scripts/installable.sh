#!/usr/bin/env bash
# Checks that the terminal program installs from a repository and from its packages, and that it then works in another folder.
# Uses the checkout as it is, committed or not.
#
# Given the program of `make program`, it does not compile our crates: it installs stub sources, and checks that the packages have
# every file that the compiler read for that program. With --full, it compiles the real sources both times.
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

stub() { # package folder...
  local folder file
  for folder in "$@"; do
    echo >"$folder/src/lib.rs"
    for file in "$folder"/{build.rs,build/main.rs,src/bin/porthole.rs}; do
      if [ -f "$file" ]; then echo 'fn main() {}' >"$file"; fi
    done
  done
}

try() { # program
  local answer help
  answer=$(cd "$work/elsewhere" && "$1" diagnose --lang en bookshop.txt)
  grep -q '^Critical  .*redis' <<<"$answer" || fail "the program printed: $answer"
  help=$("$(dirname "$1")/kubectl-porthole" --lang en --help)
  grep -q '^  kubectl porthole collect ' <<<"$help" || fail "the plugin printed: $help"
  echo "in another folder: diagnoses the example"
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
    case $path in
      crates/*) [ -e "$work/packages/porthole-${path#crates/}" ] ;;
      *) [ -e "$work/packages/porthole/$path" ] ;;
    esac || fail "not in a package: $path"
    count=$((count + 1))
  done
  [ "$count" -gt 0 ] || fail "$1 lists no source"
  echo "the packages have all $count files that the compiler read"
}

commit=(-c user.name=checkout -c user.email=checkout@localhost -c commit.gpgsign=false commit --quiet --no-verify)
git init --quiet --bare "$work/repository"
git --git-dir="$work/repository" --work-tree=. add --all
git --git-dir="$work/repository" --work-tree=. "${commit[@]}" --message=checkout
git clone --quiet "$work/repository" "$work/clone"
mkdir "$work/packages" "$work/elsewhere"
cp crates/teach/src/examples/bookshop.txt "$work/elsewhere"

# In a package, our crates come from the registry, where anyone could have published their names. So each is patched to its own package.
(cd "$work/clone" && CARGO_BUILD_BUILD_DIR=$CARGO_TARGET_DIR cargo package --quiet --locked --no-verify --workspace)
version=$(scripts/release-tag.sh)
patches=()
for folder in . crates/*; do
  name=porthole
  if [ "$folder" != . ]; then
    name=porthole-${folder#crates/}
    patches+=(--config "patch.crates-io.$name.path='$work/packages/$name'")
  fi
  mkdir "$work/packages/$name"
  # Packaged files have old timestamps. Without -m, cargo would take an earlier build for up to date.
  tar -xmzf "$CARGO_TARGET_DIR/package/$name-${version#v}.crate" -C "$work/packages/$name" --strip-components 1
done

# In a repository, cargo must also pick the right package among all manifests and accept the lock file. Stub sources are enough for that.
if [ "$program" != --full ]; then
  check_sources "$program.d"
  stub "$work/clone" "$work"/clone/crates/* "$work"/packages/*
  git -C "$work/clone" "${commit[@]}" --all --message=stub
fi
install_into "$work/from-git" --git "file://$work/clone"
echo "from a repository: installed"

cargo update --quiet --workspace --manifest-path "$work/packages/porthole/Cargo.toml" "${patches[@]}"
install_into "$work/from-packages" --path "$work/packages/porthole" "${patches[@]}"
echo "from the packages: installed"

if [ "$program" = --full ]; then
  try "$work/from-git/bin/porthole"
  try "$work/from-packages/bin/porthole"
else
  try "$program"
fi
