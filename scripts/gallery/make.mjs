// Makes the clusters of the gallery: node scripts/gallery/make.mjs [story…]
//
// Each story in stories/ runs in its own cluster, with the real etcd, kube-apiserver, kube-controller-manager, kube-scheduler and kubectl of
// Kubernetes 1.34. They must be on PATH: conda-forge has them as kubernetes-server, kubernetes-client and etcd. The output of an operator's
// commands is written to gallery/<story>/outputs.txt, in story time. The logs are made up. All servers listen on 127.0.0.1 only.
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { logs } from './logs.mjs';
import { perform } from './stage.mjs';
import { nodeUsage, podUsage } from './usage.mjs';

/** @typedef {import('./servers.mjs').Thing} Thing */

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

/**
 * The outputs of a story, each below its command.
 * @param {import('./stage.mjs').Story} story
 */
async function tell(story) {
  const stage = await perform(story);
  try {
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
    for (const { namespace, pod, container, previous, text } of logs(story, pods, stage.time))
      outputs.push(`$ kubectl logs -n ${namespace} ${pod}${container ? ` -c ${container}` : ''}${previous ? ' --previous' : ''}\n${text}`);
    outputs.push(...pods.flatMap(unstarted));
    outputs.push(...stage.notes.map(tidy));
    if (story.also) outputs.push(`${stage.time.log(story.also).trim()}\n`);
    return outputs.join('\n');
  } finally {
    await stage.servers.stop();
  }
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
