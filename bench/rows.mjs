// The rows of the table: what each measures, its goal, and how its figures are written.
import { MAX_EXPONENT, measureGrowth } from './growth.mjs';
import { measureLargest, measureLimits } from './limits.mjs';
import { measureFirstVisit, measureLinks, measureManyFaults } from './links.mjs';
import { measureBundle, measureForeign, measureRipgrep, measureSharing, storeBundle } from './native.mjs';
import { measurePage } from './page.mjs';
import { measureReader } from './reader.mjs';
import { detail, median, percentile, seconds } from './samples.mjs';
import { measureEvent, measureStart } from './start.mjs';

/**
 * @typedef {object} Row
 * @property {string} name the name for `--only`
 * @property {string} label
 * @property {string} goal
 * @property {() => Promise<string[]>} measure returns a cell for each program, page or reader
 * @property {boolean} [skipInSmoke] whether it needs time, a build or a tool that `make ci` does not provide
 */

/** For work that several rows share. @template T @param {() => T} make */
function once(make) {
  /** @type {T | undefined} */
  let result;
  return () => (result ??= make());
}

/** @param {import('./native.mjs').Time} time */
const withProcessorTime = ({ elapsed, processor }) => `${seconds(elapsed)} (${seconds(processor)} of processor time)`;

/** @param {number[]} frames */
const frameTimes = (frames) => `${median(frames).toFixed(0)} and ${percentile(frames, 0.95).toFixed(0)} ms`;

/** @param {number[]} exponents */
function growthCell(exponents) {
  const above = exponents.filter((it) => it > MAX_EXPONENT).length;
  return `${above} of ${exponents.length} cases above ${MAX_EXPONENT}, worst ${Math.max(...exponents).toFixed(2)}`;
}

/** @param {number[]} times */
function limitsCell(times) {
  const reported = times.filter(Number.isFinite);
  return `${reported.length} of ${times.length} give a report, the slowest in ${seconds(Math.max(...reported))}`;
}

/** @param {import('./options.mjs').Options} options @returns {Row[]} */
export function rows(options) {
  const page = once(() => measurePage(options));
  const bundle = once(() => storeBundle(options));
  const bundleTimes = once(() => measureBundle(options, bundle()));
  const start = once(() => measureStart(options));
  return [
    {
      name: 'field',
      label: 'the page from disk, until the paste field takes input',
      goal: '0.28 s',
      measure: async () => (await start()).map((it) => seconds(it.field / 1_000)),
    },
    {
      name: 'verdict',
      label: 'the page from disk, until the verdict for one event',
      goal: '85% of 196af58e',
      measure: async () => (await start()).map((it) => `${seconds(it.verdict / 1_000)} (from a link: ${seconds(it.link / 1_000)})`),
    },
    {
      name: 'event',
      label: 'one event in the terminal',
      goal: '20 ms',
      measure: async () => (await measureEvent(options)).map((it) => `${it.toFixed(0)} ms`),
    },
    {
      name: 'limits',
      label: 'inputs at or past a limit, in the terminal with 2 GB of memory',
      goal: 'all, within 10 s of the limit',
      measure: async () => measureLimits(options).map(limitsCell),
    },
    {
      name: 'largest',
      label: '150,000 pods as JSON, in the terminal with 2 GB of memory',
      goal: 'read whole',
      measure: async () => measureLargest(options).map((it) => `${it.pods} pods in ${seconds(it.elapsed)}`),
    },
    {
      name: 'shared',
      label: 'saving 3,000 pods as a file to share ÷ their diagnosis',
      goal: '5',
      measure: async () => (await measureSharing(options)).map((it) => `${(it.file / it.diagnosis).toFixed(1)} (${seconds(it.file)})`),
    },
    {
      name: 'link',
      label: "an incident's link ÷ the diagnosis, median of the lab's recordings",
      goal: '10 (90%)',
      measure: async () => (await measureLinks(options)).map((links) => `${links.ratio.toFixed(1)} (${links.short} of ${links.all} within 4,000 characters)`),
    },
    {
      name: 'faults',
      label: "120 pods with many faults: an incident's link, and the whole link, ÷ the diagnosis",
      goal: '5 and 10',
      measure: async () => (await measureManyFaults(options)).map((it) => `${it.incident.toFixed(1)} and ${it.whole.toFixed(1)}`),
    },
    {
      name: 'hosted',
      label: 'hosted, first visit at 1.6 Mbit/s: until the headline, and transferred before the verdict',
      goal: '2 s, 4.2 MB',
      measure: async () =>
        (await measureFirstVisit(options)).map(
          (visit) => `${seconds(visit.headline)}, ${(visit.bytes / 1e6).toFixed(2)} MB (verdict: ${seconds(visit.verdict)})`,
        ),
      skipInSmoke: true,
    },
    {
      name: 'growth',
      label: 'growth from the usual size to ten times that, as an exponent (1 is linear)',
      goal: `none above ${MAX_EXPONENT}`,
      measure: async () => (await measureGrowth(options)).map(growthCell),
    },
    {
      name: 'json',
      label: '`get pods -A -o json`, 123 MB: time to a cluster in Chromium ÷ time of `JSON.parse`',
      goal: '0.5',
      measure: async () => (await measureReader(options)).map((it) => `${it.cluster.toFixed(2)} (reading alone ${it.read.toFixed(2)})`),
      skipInSmoke: true,
    },
    {
      name: 'diagram',
      label: '5,000 nodes and 150,000 pods, from file to diagram in the page',
      goal: '80% of 196af58e',
      measure: async () => (await page()).map((it) => seconds(it.diagram / 1_000)),
    },
    {
      name: 'view',
      label: 'another view, incident or namespace at that size, the slowest',
      goal: '0.2 s',
      measure: async () => (await page()).map((it) => seconds(it.view / 1_000)),
    },
    {
      name: 'frames',
      label: 'frames while panning the architecture, median and 95th percentile',
      goal: '17 and 33 ms',
      measure: async () => (await page()).map((it) => frameTimes(it.frames)),
    },
    {
      name: 'task',
      label: 'longest task on the main thread during the three rows above',
      goal: '200 ms',
      measure: async () => (await page()).map((it) => (it.longestTask ? `${it.longestTask.toFixed(0)} ms` : 'under 50 ms')),
    },
    {
      name: 'bundle',
      label: 'a must-gather of 147 MB in 5,000 files, natively',
      goal: '2.2 s',
      measure: async () => (await bundleTimes()).map(withProcessorTime),
    },
    {
      name: 'ripgrep',
      label: "that time ÷ the time of ripgrep with the catalogue's fixed strings",
      goal: '1.5',
      measure: async () => {
        const { catalogue, errorWords } = await measureRipgrep(options, bundle());
        detail(`ripgrep: ${withProcessorTime(catalogue)}; ${seconds(errorWords.elapsed)} with only five words`);
        return (await bundleTimes()).map((it) => (it.elapsed / catalogue.elapsed).toFixed(1));
      },
      skipInSmoke: true,
    },
    {
      name: 'foreign',
      label: '10 MB that are not kubectl output, the slower of CSV and prose with code',
      goal: 'under 1 s',
      measure: async () => (await measureForeign(options)).map(seconds),
    },
  ];
}
