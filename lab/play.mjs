// Plays one scenario: break the application, diagnose it, run the printed fix, and check that Porthole is quiet.
import { createHash } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import { runCheck, stateAfter } from './check.mjs';
import { checkCollectors } from './collectors.mjs';
import { paste } from './paste.mjs';
import { record, recording, save } from './recording.mjs';
import { alarm, complaint, fixCommands, hasWorkloadFirst } from './scenarios.mjs';

const POLL_SECONDS = 10;
export const START_SECONDS = 400;
/** Longer than the back-off of a container that has crashed a few times. */
const HEAL_SECONDS = 240;
const QUIET_SECONDS = 180;
/** The clients call every ten seconds, and an error counts as over once it has failed to appear three times. */
const FIRST_CHECK_SECONDS = 50;
/** A container must run for two minutes before its crashes count as over. */
export const CHECK_SECONDS = 130;

/** @import { Diagnosis } from './cluster.mjs' */

/**
 * @typedef {object} Result
 * @property {{ wrong?: string, isAllClear: boolean }} [dump] the answer for `cluster-info dump`
 * @property {string} [wrong] what is wrong with the diagnosis
 * @property {boolean} [isOutage] whether requests failed
 * @property {boolean} [isAllClear] whether the verdict was "healthy" during an outage
 * @property {boolean} [isWorkloadFirst]
 * @property {{ isFound: boolean, commands: number, headline: string }} [conversation] where the next steps have led
 * @property {string[]} commands the printed fix
 * @property {boolean} [healed] whether the printed fix was enough
 * @property {string} [noise] what was still reported when the time was up
 * @property {number} [quietAfter] seconds from the first working request to the start of the first quiet collection
 * @property {string} [checked] the state of the incident after the repair and its printed check
 * @property {{ state?: string, works: boolean }} [restart] the same after a restart without a repair
 */

/**
 * @param {import('./cluster.mjs').Cluster} cluster
 * @param {import('./scenarios.mjs').Scenario} scenario
 * @param {{ record: boolean, paste: boolean, 'faults-only': boolean, restart: boolean, save?: string }} options
 * @returns {Promise<Result>}
 */
export async function play(cluster, scenario, options) {
  // A namespace with the scenario's name would put the expected words into the report.
  const namespace = `${scenario.app}-${createHash('sha256').update(scenario.name).digest('hex').slice(0, 4)}`;
  const step = (/** @type {string} */ name) => cluster.step(scenario, namespace, name);
  const works = () => succeeds(step('works'));
  const mustWork = async (/** @type {number} */ seconds, /** @type {string} */ when) => {
    if (!(await within(seconds, POLL_SECONDS, works))) throw new Error(`the application in ${namespace} does not work ${when}`);
  };
  const namespaces = (await step('namespaces')).trim().split(' ');
  const keep = (/** @type {import('./recording.mjs').Moment} */ moment, /** @type {Diagnosis} */ diagnosis) => {
    if (options.record) record(recording(scenario.name, moment), diagnosis.text);
    if (options.save) save(`${options.save}/${scenario.name}`, moment, diagnosis);
    return diagnosis;
  };
  const diagnose = async (/** @type {'fault' | 'repaired'} */ moment) =>
    keep(moment, await cluster.collectAll(scenario.alone ? [['-A']] : namespaces.map((name) => ['-n', name])));
  const gradeDump = async () => {
    // The ingress controller is shared, so beside a healthy application its log has the failures of other scenarios.
    const dumped = scenario.expect.length > 0 ? [...namespaces, 'traefik'] : namespaces;
    const { report } = keep('dump', await cluster.dump(scenario.alone ? ['-A'] : ['--namespaces', dumped.join()]));
    return { wrong: complaint(scenario, report), isAllClear: report.verdict === 'healthy' };
  };
  const converse = async () => {
    const last = await paste(cluster, scenario, namespace);
    if (options.save) save(`${options.save}/${scenario.name}`, 'paste', last);
    return { isFound: last.isFound, commands: last.commands, headline: last.report.headline };
  };
  const check = async (/** @type {Diagnosis} */ fault, between = '') => {
    const checked = await runCheck(cluster, fault, between);
    if (options.save) save(`${options.save}/${scenario.name}`, 'checked', checked);
    return stateAfter(fault, checked);
  };
  const repair = async () => {
    await step('repair');
    await mustWork(START_SECONDS, 'after the repair');
  };

  try {
    // The API server can restart once more after the repair of the scenario before.
    if (scenario.alone && !(await within(START_SECONDS, POLL_SECONDS, () => succeeds(step('isolate'))))) {
      throw new Error('the ingress controller of earlier scenarios could not be removed');
    }
    await step('deploy');
    await step('prepare');
    await mustWork(START_SECONDS, 'before the fault');
    await step('traffic');
    await step('fault');
    if (scenario.expect.length === 0) {
      await mustWork(START_SECONDS, 'without a fault');
      if (options['faults-only']) return { commands: [] };
      if (options.paste) return { conversation: await converse(), commands: [] };
      const { report } = await diagnose('fault');
      return { wrong: complaint(scenario, report), dump: await gradeDump(), conversation: await converse(), commands: [] };
    }
    if (scenario.ready && !(await within(START_SECONDS, POLL_SECONDS, () => succeeds(step('rolled_out'))))) throw new Error('not all pods are ready');
    await setTimeout(scenario.wait * 1000);
    if (await works()) throw new Error('the application works despite the fault');
    const isOutage = !(await succeeds(step('responds')));
    if (options['faults-only']) {
      await repair();
      return { isOutage, commands: [] };
    }
    if (options.paste) {
      const conversation = await converse();
      if (scenario.alone) await repair();
      return { conversation, commands: [] };
    }
    const fault = await diagnose('fault');
    const { report } = fault;
    const dump = await gradeDump();
    if (options.restart) {
      const restarted = await cluster.type(`kubectl rollout restart deployments -n ${namespace}`);
      await setTimeout(CHECK_SECONDS * 1000);
      const restart = { state: await check(fault, restarted), works: await works() };
      if (scenario.alone) await repair();
      return { wrong: complaint(scenario, report), dump, restart, commands: [] };
    }
    const conversation = await converse();
    if (scenario.collectors) await checkCollectors(cluster, scenario, namespace);

    const commands = fixCommands(scenario, report);
    const runFix = () => succeeds(cluster.control('run', 'bash', '-ec', commands.join('\n')));
    const healed = commands.length > 0 ? (await runFix()) && (await within(HEAL_SECONDS, POLL_SECONDS, works)) : undefined;
    if (!healed) await repair();

    const repairedAt = Date.now();
    /** @type {Result} */
    const result = {
      wrong: complaint(scenario, report),
      isOutage,
      isAllClear: isOutage && report.verdict === 'healthy',
      isWorkloadFirst: hasWorkloadFirst(scenario, report),
      dump,
      conversation,
      commands,
      healed,
    };
    await setTimeout(FIRST_CHECK_SECONDS * 1000);
    await within(QUIET_SECONDS - FIRST_CHECK_SECONDS, 55, async () => {
      result.quietAfter = Math.round((Date.now() - repairedAt) / 1000);
      result.noise = alarm((await diagnose('repaired')).report);
      return !result.noise;
    });
    await setTimeout(Math.max(0, repairedAt + CHECK_SECONDS * 1000 - Date.now()));
    result.checked = await check(fault);
    return result;
  } catch (error) {
    // The next scenario needs a healthy cluster.
    await succeeds(step('repair'));
    throw error;
  } finally {
    await succeeds(step('remove'));
  }
}

export const succeeds = (/** @type {Promise<unknown>} */ work) => work.then(() => true).catch(() => false);

/**
 * Whether `check` passes in time. Its last attempt starts when the time is up.
 * @param {number} seconds
 * @param {number} pause seconds between attempts
 * @param {() => Promise<boolean>} check
 */
export async function within(seconds, pause, check) {
  const end = Date.now() + seconds * 1000;
  while (!(await check())) {
    if (Date.now() >= end) return false;
    await setTimeout(Math.min(pause * 1000, end - Date.now()));
  }
  return true;
}
