#!/usr/bin/env bash
# Checks that the terminal program installs from a repository and from its package, and that it then works in another folder.
# Uses the checkout as it is, committed or not.
#
# The sources are compiled only once, from the package. It is made from a clone, so the repository has every file that the package has.
set -euo pipefail
cd "$(dirname "$0")/.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
CARGO_TARGET_DIR=$(mkdir -p "${CARGO_TARGET_DIR:-target}" && cd "${CARGO_TARGET_DIR:-target}" && pwd)
export CARGO_TARGET_DIR

fail() { printf 'installable: %s\n' "$*" >&2; exit 1; }

# Uses the debug profile, because speed does not matter here.
install_into() { # root option...
  local programs
  cargo install --quiet --locked --debug --root "$@"
  programs=$(ls "$1/bin")
  [ "$programs" = $'kubectl-porthole\nporthole' ] || fail "installed $(tr '\n' ' ' <<<"$programs"), not porthole and its kubectl plugin"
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
mkdir "$work/package"

# In a repository, cargo must also pick the right package among all manifests and accept the lock file. Stub sources are enough for that.
# This comes first because each installation overwrites target/debug/porthole, which the benchmarks' smoke run uses.
start=$SECONDS
echo >"$work/clone/src/lib.rs"
echo 'fn main() {}' >"$work/clone/src/bin/porthole/main.rs"
git -C "$work/clone" "${commit[@]}" --all --message=stub
install_into "$work/from-git" --git "file://$work/clone"
echo "from a repository, with stub sources: installed in $((SECONDS - start)) s"

# Packaged files have old timestamps. Without -m, cargo would take the build of the stubs for up to date.
tar -xmzf "$crate" -C "$work/package" --strip-components 1
start=$SECONDS
install_into "$work/from-package" --path "$work/package"
mkdir "$work/elsewhere"
answer=$(cd "$work/elsewhere" && "$work/from-package/bin/porthole" diagnose --lang en - <<'PASTE'
NAME    READY   STATUS             RESTARTS   AGE
web-1   0/1     CrashLoopBackOff   7          5m
PASTE
)
grep -q '^Critical  web-1 ' <<<"$answer" || fail "the installed program printed: $answer"
help=$("$work/from-package/bin/kubectl-porthole" --lang en --help)
grep -q '^  kubectl porthole collect ' <<<"$help" || fail "the installed plugin printed: $help"
echo "from the package, $(du -h "$crate" | cut -f1): installed in $((SECONDS - start)) s, diagnoses"
