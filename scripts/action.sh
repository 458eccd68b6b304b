#!/usr/bin/env bash
# The GitHub Action: gets the program, runs one collection and appends the report to the job summary.
# Exits with 0 even if the collection fails, so that the job's result and its first error stay as they are.
#
# Each input of action.yml arrives as a variable, such as INPUT_NAMESPACE. Outside GitHub, the summary and the outputs are printed:
#   INPUT_PROGRAM=path/to/porthole INPUT_NAMESPACE=shop scripts/action.sh
set -uo pipefail

# GitHub drops a step's summary if it is larger than 1 MiB.
MAX_REPORT_BYTES=1000000

append() { if [ -n "$1" ]; then cat >>"$1"; else cat; fi; }
summary() { append "${GITHUB_STEP_SUMMARY:-}"; }
output() { printf '%s=%s\n' "$1" "$2" | append "${GITHUB_OUTPUT:-}"; }
random_hex() { od -An -N"$1" -tx1 /dev/urandom | tr -d ' \n'; }
sha256() { if command -v sha256sum >/dev/null; then sha256sum; else shasum -a 256; fi <"$1" | cut -d' ' -f1; }
# Git Bash and Windows programs both accept paths with forward slashes.
portable_path() { if command -v cygpath >/dev/null; then cygpath -m "$1"; else printf '%s\n' "$1"; fi; }
fail() { printf '%s\n' "$*"; exit 1; }

# Sets $archive.
download() {
  local name url file tag=${INPUT_VERSION:-$("$(dirname "$0")/release-tag.sh")}
  case ${RUNNER_OS:-}/${RUNNER_ARCH:-} in
    Linux/X64) name=porthole-x86_64-unknown-linux-musl.tar.gz ;;
    Linux/ARM64) name=porthole-aarch64-unknown-linux-musl.tar.gz ;;
    macOS/X64) name=porthole-x86_64-apple-darwin.tar.gz ;;
    macOS/ARM64) name=porthole-aarch64-apple-darwin.tar.gz ;;
    Windows/X64 | Windows/ARM64) name=porthole-x86_64-pc-windows-msvc.zip ;;
    *) fail "There is no release archive for the runner ${RUNNER_OS:-}/${RUNNER_ARCH:-}. Set the input 'program'." ;;
  esac
  [ -n "${INPUT_REPOSITORY:-}" ] || fail "The action's repository is unknown. Set the input 'repository', 'archive' or 'program'."
  url=${GITHUB_SERVER_URL:-https://github.com}/$INPUT_REPOSITORY/releases
  if [ "$tag" = latest ]; then url+=/latest/download; else url+=/download/v${tag#v}; fi
  for file in SHA256SUMS "$name"; do
    curl --fail --silent --show-error --location --retry 2 --connect-timeout 20 --max-time 120 --output "$work/$file" "$url/$file" ||
      fail "Cannot download $url/$file. Check the inputs 'version' and 'repository'."
  done
  archive=$work/$name
  grep -qxF "$(sha256 "$archive")  $name" "$work/SHA256SUMS" || fail "The checksum of $name does not match SHA256SUMS."
}

# Sets $program.
install_program() {
  local archive=${INPUT_ARCHIVE:-}
  program=${INPUT_PROGRAM:-}
  if [ -z "$program" ]; then
    [ -n "$archive" ] || download
    case $archive in
      *.zip) unzip -q "$archive" -d "$work" ;;
      *) tar -xzf "$archive" -C "$work" ;;
    esac || fail "Cannot unpack $archive."
    for program in "$work"/porthole-*/porthole{,.exe}; do [ -f "$program" ] && break; done
  fi
  command -v "$program" >/dev/null || fail "The program $program does not exist or is not executable."
}

collect() {
  local program text args=(collect --format markdown --save "$page" --lang "${INPUT_LANG:-en}")
  install_program
  [ -z "${INPUT_CONTEXT:-}" ] || args+=("--context=$INPUT_CONTEXT")
  [ -z "${INPUT_KUBECONFIG:-}" ] || args+=("--kubeconfig=$INPUT_KUBECONFIG")
  [ -z "${INPUT_NAMESPACE:-}" ] || args+=(-n "$INPUT_NAMESPACE")
  [ "${INPUT_ALL_NAMESPACES:-}" != true ] || args+=(-A)
  [ -z "${INPUT_TIMEOUT:-}" ] || args+=("--timeout=$INPUT_TIMEOUT")
  while read -r text; do
    [ -z "$text" ] || args+=("--mask=$text")
  done <<<"$(tr -d '\r' <<<"${INPUT_MASK:-}")"
  "$program" "${args[@]}" >"$report" </dev/null
  echo $? >"$work/exit-code"
}

write_report() {
  if [ "$(wc -c <"$report")" -le $MAX_REPORT_BYTES ]; then cat "$report"; return; fi
  # The note comes first, because the cut can leave a code block open.
  printf '> This report is truncated to fit the job summary. The artifact has the full report.\n\n'
  head -c $MAX_REPORT_BYTES "$report" | LC_ALL=C sed '$d'
}

write_failure() { # message
  printf '**%s** The last lines of the log:\n\n' "$1"
  # Indented lines are a code block that their own text cannot close.
  tr -d '\r' <"$log" | tail -n 10 | head -c 10000 | LC_ALL=C sed 's/^/    /'
  printf '\n\n'
}

if ! work=$(mktemp -d "$(portable_path "${RUNNER_TEMP:-${TMPDIR:-/tmp}}")/porthole.XXXXXX"); then
  echo "::warning title=Porthole::Porthole could not create a temporary folder, so nothing was collected."
  exit 0
fi
mkdir "$work/results"
page=$work/results/porthole.html report=$work/results/report.md log=$work/log

# The runner executes log lines such as "::error::". Cluster text can contain those, so commands are off until the random token appears.
token=$(random_hex 16)
echo "::stop-commands::$token"
collect 2>&1 | tee "$log"
printf '\n::%s::\n' "$token"

code=$(cat "$work/exit-code" 2>/dev/null)
problem=''
if [ ! -s "$report" ] || [ "$code" = 2 ]; then
  problem='Porthole could not collect from the cluster.'
elif [ "$code" != 0 ] || [ ! -s "$page" ]; then
  problem='Porthole did not finish, so the report or the page may be incomplete.'
fi
[ -z "$problem" ] || echo "::warning title=Porthole::$problem See the log of this step."
{
  printf '# Porthole\n\n'
  [ -z "$problem" ] || write_failure "$problem"
  [ ! -s "$report" ] || write_report
} | summary

output exit-code "$code"
[ ! -s "$page" ] || output page "$page"
if [ -s "$report" ]; then
  output report "$report"
  output results "$work/results"
  # All jobs of a matrix have the same GITHUB_JOB, and artifact names must be unique in a run.
  output artifact-name "porthole-${GITHUB_JOB:-local}-$(random_hex 4)"
fi
