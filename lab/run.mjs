// Starts the clusters, plays the scenarios, and removes the clusters. kubectl-porthole must be on PATH.
// usage: node lab/run.mjs [--record] [--paste] [--save FOLDER] [--faults-only] [--restart] [--sequence] [--keep] [--clusters N] [--parallel N] [SCENARIO | SET]...
import { setTimeout } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Cluster } from './cluster.mjs';
import { play } from './play.mjs';
import { describe, describeConversation, describeEffect, isFalseRepair, summarize, summarizeConversations } from './results.mjs';
import { scenarios } from './scenarios.mjs';
import { playInSequence } from './sequence.mjs';

/** Applications that start at the same moment would fail their probes for lack of CPU. */
const STAGGER_MS = 10_000;

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    record: { type: 'boolean', default: false },
    paste: { type: 'boolean', default: false },
    save: { type: 'string' },
    'faults-only': { type: 'boolean', default: false },
    restart: { type: 'boolean', default: false },
    sequence: { type: 'boolean', default: false },
    keep: { type: 'boolean', default: false },
    clusters: { type: 'string', default: '2' },
    parallel: { type: 'string', default: '10' },
  },
});
const [describeResult, summarizeResults] = options.paste ? [describeConversation, summarizeConversations] : [describe, summarize];
const chosen = scenarios(positionals);
const [alone, together] = [chosen.filter((it) => it.alone), chosen.filter((it) => !it.alone)];
const clusterCount = options.sequence ? 1 : Math.min(Number(options.clusters), alone.length + Math.sign(together.length));
const clusters = Array.from({ length: clusterCount }, (_, at) => new Cluster(at + 1));
/** @type {(import('./play.mjs').Result & { isFault: boolean })[]} */
const results = [];

/**
 * Plays scenarios from the queue until it is empty.
 * @param {Cluster} cluster
 * @param {import('./scenarios.mjs').Scenario[]} queue
 */
async function work(cluster, queue) {
  for (let scenario = queue.shift(); scenario; scenario = queue.shift()) {
    try {
      const result = await play(cluster, scenario, options);
      results.push({ ...result, isFault: scenario.expect.length > 0 });
      console.log(`${scenario.name}: ${options['faults-only'] ? describeEffect(result) : describeResult(result)}`);
      if (result.healed === false || isFalseRepair(result) || ((result.wrong || result.noise) && !scenario.missed)) process.exitCode = 1;
    } catch (error) {
      console.log(`${scenario.name}: could not be played: ${error}`);
      process.exitCode = 1;
    }
  }
}

async function removeClusters() {
  if (!options.keep) await Promise.all(clusters.map((it) => it.control('down')));
}

for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => removeClusters().finally(() => process.exit(130)));
try {
  console.log(`Starting ${clusters.length} cluster(s) for ${chosen.length} scenario(s)`);
  const runs = [];
  for (const cluster of clusters) {
    // A cluster that --keep has left running is used again.
    await cluster.control('kubectl', 'version').catch(() => cluster.control('down').then(() => cluster.control('up')));
    if (options.sequence) {
      runs.push(playInSequence(cluster, chosen, options.save));
      continue;
    }
    const lanes = cluster === clusters[0] ? Math.min(Number(options.parallel), together.length) : 0;
    const sideBySide = Array.from({ length: lanes }, (_, lane) => setTimeout(lane * STAGGER_MS).then(() => work(cluster, together)));
    runs.push(Promise.all(sideBySide).then(() => work(cluster, alone)));
  }
  await Promise.all(runs);
} finally {
  await removeClusters();
}

if (!options['faults-only'] && !options.sequence) console.log(summarizeResults(results));
