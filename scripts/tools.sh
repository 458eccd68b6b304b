#!/usr/bin/env bash
# Installs the missing tools and says why each is needed. Trunk and wasm-bindgen go to the user's cache and are linked into .tools/.
# usage: scripts/tools.sh rust|page|lint|test|engines|bench|pictures|drains|lab|archive TARGET
set -euo pipefail
unset MAKEFLAGS MFLAGS # rustc warns about the job slots of a parallel make
cd "$(dirname "$0")/.."
PATH=$PWD/.tools:$PATH
cache=${XDG_CACHE_HOME:-$HOME/.cache}/porthole

say() { printf '[tools] %s\n' "$*" >&2; }
need() { command -v "$1" >/dev/null 2>&1; }
version_of() { "$1" --version 2>/dev/null | cut -d' ' -f2 || true; }
link() { mkdir -p .tools && ln -sf "$1" .tools/; }

has_program() { node scripts/programs.mjs "$1" >/dev/null; }

# Installs the packages if this is root on a system whose apt has them. Otherwise it says what is missing, and fails.
debian() { # why package...
  local why=$1; shift
  if need apt-get && need dpkg && [ "$(id -u)" -eq 0 ]; then
    say "$*: $why; from the system's packages, about a minute"
    [ -n "${has_package_lists:-}" ] || apt-get update -qq >&2
    has_package_lists=1
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@" >&2 && return
  fi
  say "not installed: $* ($why). These are Debian's names for the packages."
  return 1
}

compile() { # root option...
  cargo install --locked --quiet --root "$@" >&2
}

rust_target() {
  need cargo || { say "cargo is missing: install Rust with rustup first (https://rustup.rs)"; exit 1; }
  if [ ! -d "$(rustc --print=target-libdir --target wasm32-unknown-unknown)" ]; then
    say "wasm32-unknown-unknown: the page's code is WebAssembly; through rustup, a few seconds"
    rustup target add wasm32-unknown-unknown >&2
  fi
}

install_trunk() {
  local version root
  version=$(sed -n 's/^trunk-version = ">=\(.*\)"$/\1/p' Trunk.toml)
  printf '%s\n' "$version" "$(version_of trunk)" | sort --version-sort --check=quiet && return
  root=$cache/trunk-$version
  if [ ! -x "$root/bin/trunk" ] && need micromamba; then
    say "Trunk $version: builds the page; prebuilt from conda-forge, a few seconds"
    micromamba create --yes --quiet --prefix "$root" --override-channels --channel conda-forge "trunk=$version" >&2 || say "micromamba could not install Trunk"
  fi
  if [ ! -x "$root/bin/trunk" ]; then
    say "Trunk $version: builds the page; compiling it takes several minutes, which a prebuilt trunk on PATH avoids"
    compile "$root" "trunk@$version" --debug --config profile.dev.debug=false
  fi
  link "$root/bin/trunk"
}

# The program must have exactly the version of the crate.
install_wasm_bindgen() {
  local version root
  version=$(sed -n '/^name = "wasm-bindgen"$/{n;s/^version = "\(.*\)"$/\1/p;}' Cargo.lock)
  [ "$(version_of wasm-bindgen)" = "$version" ] && return
  root=$cache/wasm-bindgen-$version
  if [ ! -x "$root/bin/wasm-bindgen" ]; then
    say "wasm-bindgen $version: connects the WebAssembly to the browser; compiling it takes 2 minutes on one core"
    compile "$root" --path packaging/bindgen --example bindgen-driver --profile bindgen
    ln -sf bindgen-driver "$root/bin/wasm-bindgen"
  fi
  link "$root/bin/wasm-bindgen"
}

# Linked as a folder of its own, so that this kubectl does not replace the one that the tests use.
install_kubernetes() {
  local version=1.34 root
  root=$cache/kubernetes-$version
  need node || { say "node is missing: install Node.js 26 or newer"; exit 1; }
  need openssl || debian "creates the API server's signing key" openssl
  need etcd && need kube-apiserver && need kube-controller-manager && need kube-scheduler && need kubectl && return
  if [ ! -x "$root/bin/kube-apiserver" ]; then
    if ! need micromamba; then
      say "missing: etcd, kube-apiserver, kube-controller-manager, kube-scheduler and kubectl $version. Put them on PATH, or install micromamba."; exit 1
    fi
    say "Kubernetes $version and etcd: a real API server to test against; prebuilt from conda-forge, about a minute"
    micromamba create --yes --quiet --prefix "$root" --override-channels --channel conda-forge "kubernetes-server=$version" "kubernetes-client=$version" etcd >&2
  fi
  mkdir -p .tools && ln -sfn "$root/bin" .tools/kubernetes
}

static_target() { # target
  [ "$(uname -s)" = Linux ] || { say "make archive needs Linux. On other systems, run scripts/archive.sh with this machine's Rust target."; exit 1; }
  rustup target list --installed | grep -qx "$1" && return
  say "$1: links the program statically, so that it runs on every Linux; through rustup, a few seconds"
  rustup target add "$1" >&2
}

# Debian has no package for it. actionlint runs ShellCheck on the workflows' scripts.
install_actionlint() {
  local version=1.7.12 root
  root=$cache/actionlint-$version
  need actionlint && return
  if [ ! -x "$root/bin/actionlint" ] && need micromamba; then
    say "actionlint $version and ShellCheck: check the GitHub workflows; prebuilt from conda-forge, a few seconds"
    micromamba create --yes --quiet --prefix "$root" --override-channels --channel conda-forge "actionlint=$version" shellcheck >&2 || say "micromamba could not install actionlint"
  fi
  if [ -x "$root/bin/actionlint" ]; then
    link "$root/bin/actionlint"; link "$root/bin/shellcheck"
  elif need go; then
    say "actionlint $version: checks the GitHub workflows; compiling it with Go takes about a minute"
    GOBIN=$PWD/.tools go install "github.com/rhysd/actionlint/cmd/actionlint@v$version" >&2 || say "Go could not install actionlint"
  else
    say "actionlint is missing, so the workflows are not checked. Put actionlint $version or newer on PATH, or install micromamba or Go."
  fi
}

install_powershell() {
  local root=$cache/powershell
  need pwsh && return
  need micromamba || { say "missing: pwsh. Put PowerShell 7 on PATH, or install micromamba."; exit 1; }
  if [ ! -x "$root/bin/pwsh" ]; then
    say "PowerShell: runs the one-line collection; prebuilt from conda-forge, about a minute"
    micromamba create --yes --quiet --prefix "$root" --override-channels --channel conda-forge powershell >&2
  fi
  mkdir -p .tools && ln -sfn "$root/powershell" .tools/powershell
}

npm_packages() {
  need npm || { say "npm is missing: install Node.js 26 or newer"; exit 1; }
  if ! cmp -s package-lock.json node_modules/installed.json; then
    say "npm packages of package.json: check scripts and styles, drive the browser in tests; under a minute"
    npm ci --silent --no-audit --no-fund >&2
    cp package-lock.json node_modules/installed.json
  fi
}

# What cannot be installed is no error here: scripts/step.sh skips or fails the tests that need it.
test_tools() {
  has_program chromium || debian "the browser tests drive a real browser" chromium chromium-headless-shell || true
  need kubectl || debian "its parser checks the commands that Porthole suggests" kubernetes-client || true
  has_chinese_font || debian "Chinese text in the browser tests and screenshots" fonts-noto-cjk || true
}

other_engines() {
  has_program firefox || debian "the page has to run in a stock Firefox, too" firefox-esr || true
  has_program webkit || debian "the page has to run in the engine of Safari, too" webkit2gtk-driver xvfb || true
}

has_chinese_font() { [ "$(uname -s)" = Darwin ] || [ -n "$(fc-list :lang=zh-cn 2>/dev/null)" ]; }

bench_tools() {
  has_program chromium || debian "the benchmarks time the page in a real browser" chromium
  need rg || debian "its search is the limit for the speed of reading logs" ripgrep
}

case ${1:-} in
  rust) rust_target ;;
  page) install_trunk; install_wasm_bindgen ;;
  lint) rust_target; npm_packages; install_actionlint ;;
  test) npm_packages; test_tools ;;
  engines) other_engines ;;
  bench) npm_packages; bench_tools ;;
  pictures) [ -n "$(fc-list Inter)" ] || debian "the font of the manual's pictures" fonts-inter ;;
  drains) install_kubernetes ;;
  lab) install_powershell ;;
  archive) static_target "${2:?the Rust target is missing}" ;;
  *) echo "usage: scripts/tools.sh rust|page|lint|test|engines|bench|pictures|drains|lab|archive TARGET" >&2; exit 2 ;;
esac
