// Records real drains in tests/simulation/drains/: node scripts/drains/make.mjs [number…]
//
// One set of Kubernetes servers on 127.0.0.1 plays all cases in turn. `make drains` installs the servers and puts them on PATH.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { path, start } from '../gallery/servers.mjs';
import { CASES } from './cases.mjs';
import { build, clean } from './cluster.mjs';
import { startKubelets } from './kubelets.mjs';
import { CSI_DRIVER } from './objects.mjs';
import { randomCase } from './random.mjs';
import { drain, snapshot } from './record.mjs';

const RANDOM_CASES = 13;
/** In seconds. A case is played again with the next timeout if its drain was still making progress. */
const TIMEOUTS = [19, 39, 79];
const FOLDER = fileURLToPath(new URL('../../tests/simulation/drains', import.meta.url));

/**
 * @param {import('../gallery/servers.mjs').Servers} servers
 * @param {import('./objects.mjs').Case} it
 * @param {number} number
 */
async function play(servers, it, number) {
  for (const timeout of TIMEOUTS) {
    const kubelets = startKubelets(servers);
    const node = await build(servers, kubelets, it, number);
    const before = await snapshot(servers);
    const result = await drain(servers, node, timeout);
    await kubelets.stop();
    await clean(servers);
    if (result) return { ...before, ...result };
  }
  throw new Error(`${it.name}: pods were still changing at the longest timeout`);
}

const cases = [...CASES, ...Array.from({ length: RANDOM_CASES }, (_, i) => randomCase(i + 1))];
const numbers = process.argv.length > 2 ? process.argv.slice(2).map(Number) : cases.map((_, i) => i + 1);
if (numbers.some((it) => !cases[it - 1])) {
  console.error(`usage: node scripts/drains/make.mjs [number…], with numbers from 1 to ${cases.length}`);
  process.exit(2);
}

const servers = await start();
let stopping = false;
/** Stops the servers however the run ends. Requests that fail because of the shutdown are not reported. */
async function exit(/** @type {unknown} */ problem) {
  if (stopping) return;
  stopping = true;
  if (problem) console.error(problem);
  await servers.stop();
  process.exit(problem ? 1 : 0);
}
for (const event of ['SIGINT', 'SIGTERM', 'uncaughtException']) process.on(event, exit);

servers.controllers();
await servers.ask('POST', path('CSIDriver'), { metadata: { name: CSI_DRIVER }, spec: { attachRequired: false } });
if (process.argv.length === 2) rmSync(FOLDER, { recursive: true, force: true });
for (const number of numbers) {
  const it = cases[number - 1];
  const name = `${String(number).padStart(2, '0')}-${it.name}`;
  const { tables, objects, outcome, text } = await play(servers, it, number);
  mkdirSync(`${FOLDER}/${name}`, { recursive: true });
  for (const [file, content] of Object.entries({ tables, objects, outcome: text })) writeFileSync(`${FOLDER}/${name}/${file}.txt`, content);
  console.log(`${name}: ${outcome}`);
}
await exit(undefined);
