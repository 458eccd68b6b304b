// Runs the benchmarks and prints one Markdown table; progress and details go to standard error. `make bench` builds what it needs.
// It fails if a run gives a wrong result, never because of a time.
import { spawnSync } from 'node:child_process';
import { arch, availableParallelism, cpus, totalmem, type } from 'node:os';
import { VIEWPORT } from './chromium.mjs';
import { parseOptions, USAGE } from './options.mjs';
import { rows } from './rows.mjs';
import { findProgram } from '../scripts/programs.mjs';

/** @typedef {import('./options.mjs').Options} Options */
/** @typedef {import('./rows.mjs').Row} Row */

/** @param {unknown} error */
function report(error) {
  console.error(`error: ${error instanceof Error ? error.message : error}`);
  process.exitCode = 1;
}

/** @param {Options} options */
function conditions({ smoke, runs }) {
  if (smoke) return 'Smoke run on small inputs: the figures mean nothing.';
  const machine = `${cpus()[0]?.model}, ${availableParallelism()} cores, ${Math.round(totalmem() / 2 ** 30)} GiB, ${type()} ${arch()}`;
  const browser = spawnSync(findProgram('chromium') ?? 'chromium', ['--version'], { encoding: 'utf8' }).stdout?.match(/\S+ [\d.]+/)?.[0] ?? 'no Chromium';
  return `${machine}; ${browser}, headless, ${VIEWPORT.width} × ${VIEWPORT.height}. ${runs === 1 ? 'One run' : `Medians of ${runs} runs`}.`;
}

/** @param {{ row: Row, cells: string[] }[]} results */
function table(results) {
  const columns = results.some(({ cells }) => cells.length > 1) ? ['before', 'after'] : ['measured'];
  const line = (/** @type {string[]} */ cells) => `| ${cells.join(' | ')} |`;
  // A row with a single figure has it in the last column.
  const body = results.map(({ row, cells }) => line([row.label, ...['', ...cells].slice(-columns.length), row.goal]));
  return [line(['', ...columns, 'goal']), `|${'---|'.repeat(columns.length + 2)}`, ...body].join('\n');
}

async function main() {
  const options = parseOptions();
  const all = rows(options);
  const names = all.map((row) => row.name);
  if (options.help) return console.log(`${USAGE}\nRows: ${names.join(', ')}.`);
  const unknown = options.only.find((name) => !names.includes(name));
  if (unknown) throw new Error(`there is no row "${unknown}"; the rows are ${names.join(', ')}`);

  const chosen = all.filter((row) => (options.only.length > 0 ? options.only.includes(row.name) : !(options.smoke && row.skipInSmoke)));
  const results = [];
  for (const row of chosen) {
    console.error(`measuring ${row.name}`);
    // One failure should not discard the rows that took minutes to measure.
    const cells = await row.measure().catch(report);
    results.push({ row, cells: cells ?? ['failed'] });
  }
  console.log(`\n${table(results)}\n\n${conditions(options)}`);
}

await main().catch(report);
