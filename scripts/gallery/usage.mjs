// The output of `kubectl top`. There are no real machines to measure, so the numbers are made up, and are stable for each pod.
import { createHash } from 'node:crypto';

/** @typedef {import('./servers.mjs').Thing} Thing */

const UNITS = { Ki: 1 / 1024, Mi: 1, Gi: 1024 };

/** The usage of system components that differs from their requests, in millicores and MiB. */
const KNOWN = /** @type {Record<string, [number, number]>} */ ({
  ...{ 'kube-apiserver': [52, 460], etcd: [31, 120], 'kube-controller-manager': [17, 74], 'kube-scheduler': [9, 36], coredns: [3, 22] },
  ...{ 'metrics-server': [4, 27], 'kube-proxy': [1, 24], 'calico-node': [28, 150], 'cilium-agent': [35, 210], 'kube-flannel': [6, 21] },
});

/** @param {string} [text] in MiB */
const mebibytes = (text) => (text ? Number.parseFloat(text) * (UNITS[/** @type {'Mi'} */ (text.slice(-2))] ?? 1 / 1048576) : 0);
/** @param {string} [text] in thousandths of a CPU */
const millis = (text) => (text ? (text.endsWith('m') ? Number.parseFloat(text) : Number(text) * 1000) : 0);

/**
 * @param {Thing} pod
 * @returns {[number, number]} in millis and MiB
 */
function usage(pod) {
  const chance = createHash('sha256').update(pod.metadata.name).digest();
  let [cpu, memory] = [0, 0];
  for (const { name, resources = {} } of pod.spec.containers) {
    const known = KNOWN[name]?.map((it, i) => it * (0.8 + chance[i] / 600));
    if (known) return [Math.ceil(known[0]), Math.round(known[1])];
    const [requests, limits] = [resources.requests ?? {}, resources.limits ?? {}];
    cpu += 1 + (millis(requests.cpu) * chance[0]) / 500 + chance[1] / 30;
    memory += Math.min(mebibytes(requests.memory) * (0.5 + chance[2] / 500) + 12 + chance[3] / 5, mebibytes(limits.memory) * 0.8 || Number.POSITIVE_INFINITY);
  }
  return [Math.round(cpu), Math.round(memory)];
}

/**
 * Aligns columns as kubectl does.
 * @param {string} command
 * @param {string[][]} rows
 */
function table(command, rows) {
  const widths = rows[0].map((_, i) => Math.max(...rows.map((row) => row[i].length)) + 3);
  return `$ kubectl ${command}\n${rows.map((row) => row.map((it, i) => it.padEnd(widths[i])).join('')).join('\n')}\n`;
}

const running = (/** @type {Thing} */ pod) => pod.status.phase === 'Running' && pod.status.containerStatuses?.some((/** @type {any} */ it) => it.state.running);

/** @param {Thing[]} pods */
export function podUsage(pods) {
  const rows = pods.filter(running).map((pod) => [pod.metadata.namespace, pod.metadata.name, `${usage(pod)[0]}m`, `${usage(pod)[1]}Mi`]);
  return table('top pods -A', [['NAMESPACE', 'NAME', 'CPU(cores)', 'MEMORY(bytes)'], ...rows]);
}

/**
 * @param {Thing[]} pods
 * @param {Thing[]} nodes
 */
export function nodeUsage(pods, nodes) {
  const ready = (/** @type {Thing} */ node) => node.status.conditions.some((/** @type {any} */ it) => it.type === 'Ready' && it.status === 'True');
  const rows = nodes.filter(ready).map((node) => {
    const here = pods.filter((it) => it.spec.nodeName === node.metadata.name && running(it)).map(usage);
    const [cpu, memory] = here.reduce((sum, it) => [sum[0] + it[0], sum[1] + it[1]], [70, 900]);
    const { allocatable } = node.status;
    const share = (/** @type {number} */ part, /** @type {number} */ all) => `${Math.floor((part * 100) / all)}%`;
    return [node.metadata.name, `${cpu}m`, share(cpu, millis(allocatable.cpu)), `${memory}Mi`, share(memory, mebibytes(allocatable.memory))];
  });
  return table('top nodes', [['NAME', 'CPU(cores)', 'CPU(%)', 'MEMORY(bytes)', 'MEMORY(%)'], ...rows]);
}
