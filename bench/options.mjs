// The command line of bench/main.mjs.
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';

const FULL_SIZES = {
  jsonPods: 12_000,
  largestPods: 150_000,
  sharedPods: 3_000,
  nodes: 5_000,
  frames: 120,
  bundleFiles: 5_000,
  bundleBytes: 147e6,
  foreignBytes: 10e6,
  quietMs: 1_500,
};
const SMOKE_SIZES = {
  jsonPods: 12,
  largestPods: 20,
  sharedPods: 12,
  nodes: 100,
  frames: 8,
  bundleFiles: 120,
  bundleBytes: 1e6,
  foreignBytes: 2e4,
  quietMs: 500,
};

/** @typedef {ReturnType<typeof parseOptions>} Options */

export const USAGE = `usage: node bench/main.mjs [OPTIONS]

  --only ROW       measure only this row; repeatable
  --runs NUMBER    runs to take the median of (default: 5)
  --program FILE   the terminal program (default: target/cli/porthole)
  --page FILE      the page (default: dist/porthole.html)
  --reader FOLDER  the reader's module, as scripts/bench.sh builds it (default: target/bench/reader)
  --smoke          only check that the benchmarks work: small inputs, one run, no reader and no ripgrep

Give --program, --page or --reader twice to measure before and after a change, alternating between the two.`;

/** @param {string} option @param {string[] | undefined} given @param {string} fallback */
function paths(option, given, fallback) {
  if (!given) return [fallback];
  if (given.length > 2) throw new Error(`--${option} can be given at most twice`);
  const missing = given.find((path) => !existsSync(path));
  if (missing) throw new Error(`--${option}: ${missing} does not exist`);
  return given.map((path) => resolve(path));
}

export function parseOptions() {
  const repeatable = /** @type {const} */ ({ type: 'string', multiple: true });
  const flag = /** @type {const} */ ({ type: 'boolean' });
  const options = { only: repeatable, program: repeatable, page: repeatable, reader: repeatable, smoke: flag, help: flag };
  const { values } = parseArgs({ options: { ...options, runs: { type: 'string' } } });
  const runs = Number(values.runs ?? (values.smoke ? 1 : 5));
  if (!Number.isInteger(runs) || runs < 1) throw new Error('--runs needs a positive whole number');
  return {
    help: Boolean(values.help),
    smoke: Boolean(values.smoke),
    only: values.only ?? [],
    runs,
    sizes: values.smoke ? SMOKE_SIZES : FULL_SIZES,
    programs: paths('program', values.program, join(process.env.CARGO_TARGET_DIR ?? 'target', 'cli/porthole')),
    pages: paths('page', values.page, 'dist/porthole.html'),
    readers: paths('reader', values.reader, 'target/bench/reader'),
  };
}
