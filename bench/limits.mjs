// Runs the terminal program on inputs past its limits, with capped memory.
import { rmSync } from 'node:fs';
import { timed } from './command.mjs';
import { EXCESS } from './inputs/excess.mjs';
import { store } from './inputs/store.mjs';
import { detail, seconds } from './samples.mjs';

const MEMORY_KIB = 2_000_000;
const MAX_SECONDS = 60;
const SMOKE_COUNT = 20;

/** The elapsed seconds, or infinity if the program ends without a report. @param {string} program @param {string} path */
function timeWithCap(program, path) {
  // macOS has no `timeout`, so the limit is on processor time.
  const script = `ulimit -v ${MEMORY_KIB}; ulimit -t ${MAX_SECONDS}; "$@" || true`;
  const { output, elapsed } = timed('bash', ['-c', script, 'bash', program, 'diagnose', path]);
  return output.trim() ? elapsed : Number.POSITIVE_INFINITY;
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
