// Runs the terminal program on inputs past its limits, with capped memory.
import { rmSync } from 'node:fs';
import { timed } from './command.mjs';
import { EXCESS } from './inputs/excess.mjs';
import { podsJsonPieces } from './inputs/pods-json.mjs';
import { store, storePieces } from './inputs/store.mjs';
import { detail, seconds } from './samples.mjs';

const MEMORY_KIB = 2_000_000;
const MAX_SECONDS = 60;
const SMOKE_COUNT = 20;

/** @param {string} program @param {string} path */
function runWithCap(program, path) {
  // macOS has no `timeout`, so the limit is on processor time.
  const script = `ulimit -v ${MEMORY_KIB}; ulimit -t ${MAX_SECONDS}; "$@" || true`;
  return timed('bash', ['-c', script, 'bash', program, 'diagnose', path]);
}

/** The elapsed seconds, or infinity if the program ends without a report. @param {string} program @param {string} path */
function timeWithCap(program, path) {
  const { output, elapsed } = runWithCap(program, path);
  return output.trim() ? elapsed : Number.POSITIVE_INFINITY;
}

/** How many pods of the largest cluster each program reads as JSON, and in what time. @param {import('./options.mjs').Options} options */
export function measureLargest({ programs, sizes }) {
  const path = storePieces('largest.json', podsJsonPieces(sizes.largestPods));
  const runs = programs.map((program) => runWithCap(program, path));
  rmSync(path);
  return runs.map(({ output, elapsed }) => ({ pods: Number(/(\d+) pods (?:·|read)/.exec(output)?.[1] ?? 0), elapsed }));
}

/** Returns each program's seconds, one figure for each input. @param {import('./options.mjs').Options} options */
export function measureLimits({ programs, smoke }) {
  const rows = Object.entries(EXCESS).map(([name, [count, make]]) => {
    const path = store('excess.txt', make(smoke ? SMOKE_COUNT : count));
    const times = programs.map((program) => timeWithCap(program, path));
    rmSync(path);
    detail(name.padEnd(16) + times.map((it) => (Number.isFinite(it) ? seconds(it) : 'no report')).join(', '));
    return times;
  });
  return programs.map((_, at) => rows.map((times) => times[at]));
}
