#!/usr/bin/env bash
# Runs a command, then lists the results of all its steps (scripts/step.sh). Fails if the command or a step failed.
# usage: scripts/summary.sh command...
set -uo pipefail
[ -z "${STEP_LOG:-}" ] || exec "$@" # an outer summary lists these steps
STEP_LOG=$(mktemp) || exit
export STEP_LOG
trap 'rm -f "$STEP_LOG"' EXIT

"$@" || echo "FAILED   $* (stopped early)" >>"$STEP_LOG"

count() { grep -c "^$1 " "$STEP_LOG"; }
printf '\n== Summary\n'
cat "$STEP_LOG"
printf 'Steps: %d ok, %d failed, %d skipped, in %d min %d s\n' "$(count ok)" "$(count FAILED)" "$(count skipped)" $((SECONDS / 60)) $((SECONDS % 60))
[ "$(count FAILED)" -eq 0 ]
