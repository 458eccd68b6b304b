// Makes the clusters of the gallery: node scripts/gallery/make.mjs [story…]
//
// Each story in stories/ runs in its own cluster, with the real etcd, kube-apiserver, kube-controller-manager, kube-scheduler and kubectl of
// Kubernetes 1.34. They must be on PATH: conda-forge has them as kubernetes-server, kubernetes-client and etcd. kubelet.mjs simulates the machines,
// and later.mjs adds the events that would have repeated for hours. The output of an operator's commands is written to gallery/<story>/outputs.txt,
// in story time. The logs are made up. All servers listen on 127.0.0.1 only.
import { spawn, spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { clock, length } from './clock.mjs';
import { kubelets } from './kubelet.mjs';
import { later, waits } from './later.mjs';
import { MERGE, path, start } from './servers.mjs';
import { nodeUsage, podUsage } from './usage.mjs';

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

const USUAL = [
  'cluster-info',
  'get nodes -o wide',
  'get namespaces',
  'get pods -A -o wide',
  'get deploy,rs,sts,ds,job,cronjob -A -o wide',
  'get svc,endpointslices,ingress -A -o wide',
  'get endpoints -A',
  'get pvc,pv,sc -A -o wide',
  'get cm,secret,sa -A',
  'get netpol,pdb,quota,limits,hpa -A',
  'get events -A',
  'describe nodes',
];

/** Kinds of which a cluster may have no objects. A list of several kinds does not mention those. */
const PERHAPS = ['sts', 'ds', 'jobs', 'cronjobs', 'ingress', 'pvc', 'pv', 'netpol', 'pdb', 'quota', 'limits', 'hpa'];

/** @param {Story} story */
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

/**
 * The outputs of a story, each below its command.
 * @param {Story} story
 */
async function tell(story) {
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

    const tidy = (/** @type {string} */ text) => {
      const shown = story.platform.flat ? text.replace(/^PodCIDRs?:.*\n/gm, '') : text;
      const told = stage.time.print(shown).replace(/https:\/\/127\.0\.0\.1:\d{5}/g, story.platform.address);
      return `${told.replace(/\u001b\[[0-9;]*m/g, '').trim()}\n`;
    };
    const kubectl = (/** @type {string} */ command) => {
      const { stdout, stderr } = spawnSync('kubectl', command.split(' '), { env: stage.env, encoding: 'utf8', maxBuffer: 1 << 28 });
      return tidy(`$ kubectl ${command}\n${stderr}${stdout}`);
    };
    const none = (/** @type {string} */ it) => it.endsWith('\nNo resources found\n');
    const outputs = [...USUAL.map(kubectl), ...PERHAPS.map((it) => kubectl(`get ${it} -A`)).filter(none)];
    const pods = await stage.list('Pod');
    outputs.push(podUsage(pods), nodeUsage(pods, await stage.list('Node')), ...story.ask.map(kubectl));
    outputs.push(...logs(story, pods, stage.time));
    outputs.push(...pods.flatMap(unstarted));
    outputs.push(...stage.notes.map(tidy));
    if (story.also) outputs.push(`${stage.time.log(story.also).trim()}\n`);
    return outputs.join('\n');
  } finally {
    await stage.servers.stop();
  }
}

/**
 * The logs of the pods, each below its command. If several logs match a pod, the most specific one is used.
 * @param {Story} story
 * @param {Thing[]} pods
 * @param {import('./clock.mjs').Clock} time
 */
function logs(story, pods, time) {
  const parts = (/** @type {string} */ of) => (/([^ :!]+)(?: ([^!]+))?(?::([^!]+))?/.exec(of) ?? []).slice(1);
  return Object.entries(story.logs).flatMap(([of, log]) => {
    const [begin, image = '', container] = parts(of);
    return pods.flatMap(({ metadata, spec, status }) => {
      const name = `${metadata.namespace}/${metadata.name}`;
      const better = Object.keys(story.logs).some((it) => parts(it)[0].length > begin.length && name.startsWith(parts(it)[0]));
      const all = [...(status.containerStatuses ?? []), ...(status.initContainerStatuses ?? [])];
      const wrote = all.find((it) => (it.restartCount || !it.state.waiting) && (!container || it.name === container));
      if (!name.startsWith(begin) || better || !spec.containers[0].image.endsWith(image) || !wrote) return [];
      const before = of.endsWith('!');
      const command = `$ kubectl logs -n ${metadata.namespace} ${metadata.name}${container ? ` -c ${container}` : ''}${before ? ' --previous' : ''}`;
      const text = time.log(log, before ? '' : wrote.state.running?.startedAt, Number.parseInt(metadata.uid.slice(0, 4), 16));
      const address = (/** @type {string} */ of) => pods.find((it) => `${it.metadata.namespace}/${it.metadata.name}`.startsWith(of))?.status.podIP;
      const placed = text.replaceAll('ADDRESS', status.podIP).replace(/IP\((.*?)\)/g, (_, of) => address(of));
      return `${command}\n${placed.trim()}\n`;
    });
  });
}

/**
 * kubectl's error for the log of a container that never ran.
 * @param {Thing} pod
 */
function unstarted({ metadata, status }) {
  const never = (status.containerStatuses ?? []).filter((/** @type {any} */ it) => it.state.waiting && !it.restartCount);
  return never.map((/** @type {any} */ { name, state }) => {
    const why = state.waiting.reason === 'ImagePullBackOff' ? 'trying and failing to pull image' : state.waiting.reason;
    const error = `Error from server (BadRequest): container "${name}" in pod "${metadata.name}" is waiting to start: ${why}`;
    return `$ kubectl logs -n ${metadata.namespace} ${metadata.name}\n${error}\n`;
  });
}

const here = fileURLToPath(new URL('.', import.meta.url));
const all = readdirSync(`${here}stories`).map((it) => it.replace('.mjs', ''));
for (const name of process.argv.length > 2 ? process.argv.slice(2) : all) {
  const folder = fileURLToPath(new URL(`../../gallery/${name}`, import.meta.url));
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}/outputs.txt`, await tell((await import(`./stories/${name}.mjs`)).default));
  console.log(name);
}
