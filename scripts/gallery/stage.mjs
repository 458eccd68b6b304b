// Plays a story in a cluster of its own. kubelet.mjs simulates the machines, and later.mjs adds the events that would have repeated for hours.
import { spawn } from 'node:child_process';
import { clock, length } from './clock.mjs';
import { kubelets } from './kubelet.mjs';
import { later, waits } from './later.mjs';
import { MERGE, path, start } from './servers.mjs';

/** @typedef {import('./servers.mjs').Thing} Thing */

/**
 * @typedef {object} Story
 * @property {string} now the story's present
 * @property {string} age of the cluster
 * @property {import('./platforms.mjs').Platform} platform
 * @property {string} [upgraded] when its machines were last upgraded, which restarts all pods
 * @property {string} [grace] the node monitor grace period, for stories that lose a node
 * @property {(stage: Stage) => Promise<unknown>} play what happens after the cluster was installed
 * @property {string[]} ask commands to record besides the usual ones, such as `describe pods -n shop`
 * @property {Record<string, string>} logs keyed by a prefix of namespace/pod, optionally with a space and a suffix of its image, `:container`,
 *   and `!` for the previous run. In a log, `ADDRESS` is the pod's address and `IP(namespace/pod)` that of another pod
 * @property {string} [also] further outputs, with their commands
 */

/** @typedef {Awaited<ReturnType<typeof open>>} Stage */

/**
 * Plays a story to its end. The controllers are then stopped, and the API server keeps running until `servers.stop` is called.
 * @param {Story} story
 */
export async function perform(story) {
  const stage = await open(story);
  try {
    for (const machine of story.platform.machines) await stage.join(machine);
    stage.servers.controllers(story.grace);
    await stage.settle();
    await stage.files();
    await stage.apply(story.platform.objects);
    await stage.settle();
    await story.play(stage);
    await stage.settle();
    await stage.rest();
    await setBack(stage);
    return stage;
  } catch (error) {
    await stage.servers.stop();
    throw error;
  }
}

/**
 * @param {Story} story
 */
async function open(story) {
  const time = clock(story.now, story.age);
  const servers = await start();
  const machines = kubelets(servers, time, story.platform);
  const apply = async (/** @type {(Thing | Thing[])[]} */ ...things) => {
    for (const it of things.flat()) {
      const where = path(/** @type {string} */ (it.kind), it.metadata.namespace, it.metadata.name);
      await servers.ask('PATCH', `${where}?fieldManager=kubectl&force=true`, it, 'application/apply-patch+yaml');
    }
  };
  const pass = async (/** @type {string} */ ago) => {
    await servers.forget();
    await time.at(ago);
  };
  const files = async () => {
    for (const { node, pod } of story.platform.files ?? []) await machines.mirror(node, pod);
  };
  /** Restarts all pods. */
  const upgrade = async () => {
    for (const { metadata, status } of (await servers.ask('GET', path('Pod'))).items)
      if (status.phase !== 'Succeeded') await servers.ask('DELETE', path('Pod', metadata.namespace, metadata.name));
    await machines.settle();
    await files();
    await machines.settle();
  };
  let { upgraded } = story;
  const env = { PATH: process.env.PATH, KUBECONFIG: servers.config, KUBECACHEDIR: `${servers.config}-cache`, TZ: 'UTC' };
  const notes = /** @type {string[]} */ ([]);
  return {
    ...machines,
    env,
    /** The output of commands that were run during the story. */
    notes,
    /**
     * Runs kubectl while the cluster is working, and records its output.
     * @param {string} command
     * @param {string} [patience] the timeout
     */
    async run(command, patience) {
      const program = spawn('kubectl', command.split(' '), { env });
      let said = `$ kubectl ${command}\n`;
      for (const it of [program.stdout, program.stderr]) it.on('data', (part) => (said += part));
      const over = new Promise((done) => program.on('close', done));
      if (patience) setTimeout(() => program.kill(), length(patience));
      await Promise.all([over, machines.settle()]);
      notes.push(said);
    },
    apply,
    servers,
    time,
    /** Dates everything from now on `ago` before the story's present. */
    async at(/** @type {string} */ ago) {
      if (upgraded) {
        await pass(upgraded);
        await upgrade();
        upgraded = '';
      }
      await pass(ago);
    },
    /** Runs the static pods. */
    files,
    /**
     * @param {string} kind
     * @param {string} at namespace/name
     */
    remove: (kind, at) =>
      servers.ask('DELETE', path(kind, ...(at.includes('/') ? /** @type {[string, string]} */ (at.split('/')) : /** @type {[string, string]} */ (['', at])))),
    /**
     * Patches an existing object.
     * @param {string} kind
     * @param {string} at namespace/name
     * @param {object} change
     * @param {string} [part] such as /status
     */
    change: (kind, at, change, part = '') => {
      const [name, namespace = ''] = at.split('/').reverse();
      return servers.ask('PATCH', path(kind, namespace, name) + part, change, MERGE);
    },
    /** The objects of a kind. */
    list: async (/** @type {string} */ kind) => /** @type {Thing[]} */ ((await servers.ask('GET', path(kind))).items),
  };
}

/**
 * Rewrites all times to story time, and drops the events that the API server would have dropped after an hour.
 * @param {Stage} stage
 */
async function setBack({ servers, time }) {
  const encode = (/** @type {string} */ text) => Buffer.from(text).toString('base64');
  await servers.freeze();
  time.tell();
  const { kvs } = await servers.store('range', { key: encode('/registry/'), range_end: encode('/registry0') });
  const stored = kvs
    .map((/** @type {{ key: string, value: string }} */ it) => ({ key: it.key, json: Buffer.from(it.value, 'base64').toString() }))
    .filter((/** @type {{ json: string }} */ it) => it.json.startsWith('{'))
    .map((/** @type {{ key: string, json: string }} */ it) => ({ key: it.key, thing: /** @type {Thing} */ (JSON.parse(time.store(it.json))) }));
  const waiting = new Set(
    stored.filter((/** @type {{ thing: Thing }} */ it) => waits(it.thing)).map((/** @type {{ thing: Thing }} */ it) => it.thing.metadata.uid),
  );
  const told = new Date(time.before(0));
  for (const { key, thing } of stored) {
    later(thing, waiting, told);
    const gone = thing.reason === 'RegisteredNode' || Date.now() - lastSeen(thing) > 36e5; // written whenever a controller manager starts
    if (thing.kind === 'Event' && gone) await servers.store('deleterange', { key });
    else await servers.store('put', { key, value: encode(JSON.stringify(thing)) });
  }
}

/** @param {Thing} event */
const lastSeen = (event) => Date.parse(event.series?.lastObservedTime ?? event.lastTimestamp ?? event.eventTime ?? event.metadata.creationTimestamp);
