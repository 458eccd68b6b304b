#!/usr/bin/env bash
# Runs one step: prints its name, all its output, and how long it took.
# With --needs, a missing program skips the step, or fails it if CI is set.
# If STEP_LOG names a file, the result goes there for scripts/summary.sh, and a failure does not stop the later steps.
# usage: scripts/step.sh [--needs PROGRAM] "what" command...
set -uo pipefail
unset MAKEFLAGS MFLAGS # rustc warns about the job slots of a parallel make

finish() { # result detail code
  printf '== %s: %s, %s\n' "$what" "$1" "$2"
  [ -n "${STEP_LOG:-}" ] || exit "$3"
  printf '%-8s %s (%s)\n' "$1" "$what" "$2" >>"$STEP_LOG"
  exit
}

program=
if [ "$1" = --needs ]; then program=$2; shift 2; fi
what=$1; shift
printf '\n== %s\n' "$what"
if [ -n "$program" ] && ! node "$(dirname "$0")/programs.mjs" "$program" >/dev/null; then
  [ -z "${CI:-}" ] || finish FAILED "$program is missing" 1
  finish skipped "$program is missing" 0
fi
env -u STEP_LOG "$@" || finish FAILED "exit code $?, $SECONDS s" 1
finish ok "$SECONDS s" 0
