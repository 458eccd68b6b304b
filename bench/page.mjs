// Times the page on a large cluster: opening the file, changing the view and panning.
import { pathToFileURL } from 'node:url';
import { withPage } from './chromium.mjs';
import { assertSays } from './command.mjs';
import { cluster, podCount } from './inputs/cluster.mjs';
import { store } from './inputs/store.mjs';
import { createProbe } from './probe.mjs';
import { alternate, detail, median } from './samples.mjs';

/** @typedef {import('./options.mjs').Options} Options */

/** The controls to use, in order, each with the value to choose in it. Some earlier releases have the nodes in the breadcrumb. @type {Record<string, string[]>} */
const CHANGES = {
  incident: ['.incident-list .incident .incident-row'],
  namespace: ['#namespace', 'team-7'],
  cluster: ['.breadcrumb button'],
  nodes: ['#level-nodes, #tab-nodes'],
};

/** One visit. All times are in milliseconds. @param {import('playwright-core').Page} page @param {string} file @param {Options['sizes']} sizes */
async function visit(page, file, sizes) {
  const input = page.locator('input[type=file]');
  await input.waitFor({ state: 'attached' });
  const probe = await page.evaluateHandle(createProbe, sizes.quietMs);
  const takeLongestTask = () => probe.evaluate((it) => it.takeLongestTask());
  const changeView = (/** @type {string} */ view) => probe.evaluate((it, [selector, value]) => it.change(selector, value), CHANGES[view]);
  const pan = () => probe.evaluate((it, count) => it.pan(count), sizes.frames);

  await input.setInputFiles(file);
  const diagram = await probe.evaluate((it) => it.firstDiagram());
  /** The longest task of each step. @type {Record<string, number>} */
  const tasks = { opening: await takeLongestTask() };
  /** @type {Record<string, number>} */
  const views = {};
  for (const view of Object.keys(CHANGES)) {
    views[view] = await changeView(view);
    tasks[view] = await takeLongestTask();
  }
  const frames = await pan();
  tasks.panning = await takeLongestTask();
  assertSays((await page.locator('body').textContent()) ?? '', `${podCount(sizes.nodes)} pods`);
  return { diagram, views, frames, tasks };
}

/** The largest of the medians of each key; prints them all. @param {string} label @param {Record<string, number>[]} samples */
function worst(label, samples) {
  const medians = Object.keys(samples[0]).map((key) => ({ key, time: median(samples.map((it) => it[key])) }));
  detail(`${label}: ${medians.map(({ key, time }) => `${key} ${time.toFixed(0)} ms`).join(', ')}`);
  return Math.max(...medians.map((it) => it.time));
}

/** Returns each page's times in milliseconds. @param {Options} options */
export async function measurePage({ pages, runs, sizes }) {
  const file = store(`nodes-${sizes.nodes}.txt`, cluster(sizes.nodes));
  const samples = await alternate(pages, runs, (path) =>
    withPage(async (page) => {
      await page.goto(pathToFileURL(path).href);
      return visit(page, file, sizes);
    }),
  );
  return samples.map((visits, at) => {
    const [views, tasks] = [visits.map((it) => it.views), visits.map((it) => it.tasks)];
    return {
      diagram: median(visits.map((it) => it.diagram)),
      view: worst(`${pages[at]}, view changes`, views),
      longestTask: worst(`${pages[at]}, longest tasks`, tasks),
      frames: visits.flatMap((it) => it.frames),
    };
  });
}
