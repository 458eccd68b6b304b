// Times the link for one incident: making it from each of the lab's recordings, and a first visit to the hosted page on a slow network.
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { withPage } from './chromium.mjs';
import { timed } from './command.mjs';
import { manyFaults } from './inputs/many-faults.mjs';
import { store } from './inputs/store.mjs';
import { alternate, median } from './samples.mjs';
import { serve } from '../scripts/serve.mjs';

/** @typedef {import('./options.mjs').Options} Options */

const RECORDINGS = 'lab/recordings';
const CHAT_LENGTH = 4_000;
const NO_INCIDENT = 1;
const SLOW_NETWORK = { offline: false, latency: 150, downloadThroughput: 1_600_000 / 8, uploadThroughput: 750_000 / 8 };

/** Each recording is one sample. @param {Options} options */
export async function measureLinks({ programs, smoke }) {
  const names = readdirSync(RECORDINGS).filter((name) => name.endsWith('.fault.txt.gz'));
  const samples = programs.map(() => /** @type {{ ratio: number, fits: boolean }[]} */ ([]));
  for (const name of smoke ? names.slice(0, 1) : names) {
    for (const [at, program] of programs.entries()) {
      const path = join(RECORDINGS, name);
      const link = timed(program, ['link', '--incident', '1', path], [0, NO_INCIDENT]);
      if (link.output) samples[at].push({ ratio: link.processor / timed(program, ['diagnose', path]).processor, fits: link.output.length <= CHAT_LENGTH });
    }
  }
  return samples.map((links) => ({ ratio: median(links.map((link) => link.ratio)), short: links.filter((link) => link.fits).length, all: links.length }));
}

/** The median over the first incidents, and the whole link, each as a multiple of the diagnosis. @param {Options} options */
export async function measureManyFaults({ programs, runs, smoke }) {
  const path = store('many-faults.txt', manyFaults(smoke ? 5 : 120));
  const numbers = smoke ? ['1'] : ['1', '2', '3', '4', '5'];
  const samples = await alternate(programs, runs, (program) => {
    const diagnosis = median(numbers.map(() => timed(program, ['diagnose', path]).processor));
    const incident = median(numbers.map((number) => timed(program, ['link', '--incident', number, path]).processor));
    return { incident: incident / diagnosis, whole: timed(program, ['link', path]).processor / diagnosis };
  });
  return samples.map((ratios) => ({ incident: median(ratios.map((it) => it.incident)), whole: median(ratios.map((it) => it.whole)) }));
}

/** One visit to the site beside each page, served with gzip. The network decides these times, so they hardly vary. @param {Options} options */
export async function measureFirstVisit({ pages, programs }) {
  const fragment = timed(programs[programs.length - 1], ['link', '--incident', '1', 'gallery/florist/outputs.txt']).output.match(/#\S+/)?.[0];
  const visits = await alternate(pages, 1, async (path) => {
    const body = gzipSync(readFileSync(join(dirname(path), 'site/index.html')));
    const server = await serve(0, (requested, response) => {
      if (requested === '/') response.writeHead(200, { 'content-type': 'text/html; charset=utf-8', 'content-encoding': 'gzip' }).end(body);
      else response.writeHead(404).end();
    });
    return withPage(async (page) => {
      await (await page.context().newCDPSession(page)).send('Network.emulateNetworkConditions', SLOW_NETWORK);
      await page.goto(server.url + fragment, { waitUntil: 'commit' });
      const secondsUntil = async (/** @type {string} */ selector) => {
        await page.locator(selector).first().waitFor();
        return page.evaluate(() => performance.now() / 1_000);
      };
      return { headline: await secondsUntil('#boot-headline, .verdict'), verdict: await secondsUntil('.verdict'), bytes: body.length };
    }).finally(server.close);
  });
  return visits.flat();
}
