// Runs the real kubectl: first the snapshots that Porthole reads, then the drain.
import { spawn } from 'node:child_process';
import { setTimeout as wait } from 'node:timers/promises';
import { fingerprint, list } from './cluster.mjs';

/** @typedef {import('../gallery/servers.mjs').Servers} Servers */

/** kubectl retries a refused eviction every 5 seconds, so this covers two retries. */
const QUIET_MS = 11e3;

/**
 * @param {Servers} servers
 * @param {string} command
 * @returns {Promise<{ code: number | null, output: string }>}
 */
function kubectl({ config }, command) {
  const program = spawn('kubectl', command.split(' '), { env: { PATH: process.env.PATH, KUBECONFIG: config, KUBECACHEDIR: `${config}-cache`, TZ: 'UTC' } });
  const streams = ['', ''];
  for (const [i, stream] of [program.stdout, program.stderr].entries()) stream.on('data', (part) => (streams[i] += part));
  return new Promise((done, fail) => {
    program.on('error', fail).on('close', (code) => done({ code, output: streams.join('').replace(/127\.0\.0\.1:\d+/g, 'api.example.com:6443') }));
  });
}

/**
 * The cluster as tables and as YAML, both of the same state.
 * @param {Servers} servers
 * @returns {Promise<{ tables: string, objects: string }>}
 */
export async function snapshot(servers) {
  const storage = (await list(servers, ['PersistentVolume'])).length ? ['get pv,pvc -A'] : [];
  /** @param {string[]} commands */
  const transcript = async (commands) => {
    const parts = commands.map(async (command) => {
      const { code, output } = await kubectl(servers, command);
      if (code !== 0) throw new Error(`kubectl ${command}: ${output}`);
      return `$ kubectl ${command}\n${output}`;
    });
    return (await Promise.all(parts)).join('\n');
  };
  const before = await state(servers);
  const tables = await transcript(['get nodes -o wide', 'get pods -A -o wide', 'get deploy,sts,ds,jobs,pdb -A', ...storage]);
  const objects = await transcript(['get nodes', 'get pods -A', 'get deploy,rs,sts,ds,jobs,pdb -A', ...storage].map((it) => `${it} -o yaml`));
  if (before !== (await state(servers))) return snapshot(servers);
  return { tables, objects };
}

/** @param {Servers} servers */
const state = async (servers) => fingerprint(await list(servers, ['Pod', 'PodDisruptionBudget']));

/**
 * Drains a node. Returns nothing if the drain timed out while pods or budgets were still changing: that may be a slow machine, not a deadlock.
 * @param {Servers} servers
 * @param {string} node
 * @param {number} timeout in seconds
 */
export async function drain(servers, node, timeout) {
  const started = Date.now();
  const running = kubectl(servers, `drain ${node} --ignore-daemonsets --delete-emptydir-data --timeout=${timeout}s`);
  let [last, changed] = ['', started];
  for (let exited = false; !exited;) {
    exited = Boolean(await Promise.race([running, wait(500)]));
    const now = await state(servers);
    if (now !== last) [last, changed] = [now, Date.now()];
  }
  const { code, output } = await running;
  const timedOut = /global timeout reached|context deadline/.test(output);
  const outcome = code === 0 ? 'completes' : timedOut ? 'hangs' : 'fails';
  if (outcome === 'hangs' && Date.now() - changed < QUIET_MS) return undefined;
  return { outcome, text: `${node} ${outcome}\n${[...new Set(output.trim().split('\n'))].join('\n')}\n` };
}
