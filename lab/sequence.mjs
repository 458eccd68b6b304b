// Plays faults one after the other in the same applications, so that each dump also holds the faults that were repaired before.
import { mkdirSync, writeFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { stateAfter } from './check.mjs';
import { CHECK_SECONDS, START_SECONDS, succeeds, within } from './play.mjs';

const POLL_SECONDS = 5;

/** @import { Cluster } from './cluster.mjs' */
/** @import { Scenario } from './scenarios.mjs' */

/**
 * @param {Cluster} cluster
 * @param {Scenario[]} scenarios
 * @param {string} [folder] receives the pastes and the last headline of each scenario
 */
export async function playInSequence(cluster, scenarios, folder) {
  const deployed = new Set();
  for (const scenario of scenarios) {
    if (deployed.has(scenario.app)) continue;
    deployed.add(scenario.app);
    await cluster.step(scenario, scenario.app, 'deploy');
    await waitUntilWorking(cluster, scenario);
    await cluster.step(scenario, scenario.app, 'traffic');
  }
  let resolved = 0;
  for (const scenario of scenarios) {
    const { pastes, headline, state } = await breakAndRepair(cluster, scenario);
    console.log(`${scenario.name}: ${state ?? 'no incident'}; "${headline}"`);
    if (headline.startsWith('Resolved')) resolved += 1;
    if (folder) {
      mkdirSync(folder, { recursive: true });
      writeFileSync(`${folder}/${scenario.name}.json`, JSON.stringify({ pastes, headline }));
    }
  }
  console.log(`${resolved} of ${scenarios.length} headlines say "Resolved"`);
}

/**
 * @param {Cluster} cluster
 * @param {Scenario} scenario
 */
async function breakAndRepair(cluster, scenario) {
  await cluster.step(scenario, scenario.app, 'prepare');
  await cluster.step(scenario, scenario.app, 'fault');
  await setTimeout(scenario.wait * 1000);
  const fault = await cluster.dump(['-A']);
  await cluster.step(scenario, scenario.app, 'repair');
  await waitUntilWorking(cluster, scenario);
  await setTimeout(CHECK_SECONDS * 1000);
  const pastes = [fault.text];
  for (const command of new Set(fault.report.incidents.flatMap((incident) => incident.check))) pastes.push(await cluster.type(command));
  const text = pastes.join('');
  const report = await cluster.diagnose(text);
  return { pastes, headline: report.headline, state: stateAfter(fault, { text, report }) };
}

/**
 * @param {Cluster} cluster
 * @param {Scenario} scenario
 */
async function waitUntilWorking(cluster, scenario) {
  const works = () => succeeds(cluster.step(scenario, scenario.app, 'works'));
  if (!(await within(START_SECONDS, POLL_SECONDS, works))) throw new Error(`${scenario.app} does not work before or after ${scenario.name}`);
}
