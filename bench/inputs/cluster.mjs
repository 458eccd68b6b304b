// A cluster of any size as tables: nodes in pools and zones, pods and Services. One node in 97 and one pod in 401 has a fault.
import { suffix, times } from './random.mjs';

const PODS_PER_NODE = 30;
const CONTROL_PLANE_NODES = 3;
const CONTROL_PLANE = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

/** @param {number} n */
const nodeName = (n) => `node-${String(n).padStart(4, '0')}`;

/** @param {number[]} widths @param {string[]} cells */
const row = (widths, cells) => `${cells.map((cell, at) => cell.padEnd(widths[at] ?? 0)).join('')}\n`;

/** @param {string[]} cells */
const podRow = (cells) => row([14, 46, 8, 19, 18, 6, 13], cells);

/** @param {number} n */
function nodeRow(n) {
  const pool = ['general', 'memory', 'gpu', 'batch'][Math.floor((n * 7) / 3) % 4];
  const labels = `node-pool=${pool},topology.kubernetes.io/zone=eu-${'abc'[n % 3]}`;
  const role = n < CONTROL_PLANE_NODES ? 'control-plane' : '<none>';
  return row([14, 11, 16, 7, 10], [nodeName(n), n % 97 === 50 ? 'NotReady' : 'Ready', role, '90d', 'v1.36.1', labels]);
}

/** The pods of node `n`. @param {number} n */
function podRows(n) {
  /** @param {string} namespace @param {string} name */
  const pod = (namespace, name, crashing = false) => {
    const state = crashing ? ['0/1', 'CrashLoopBackOff', '37 (2m21s ago)'] : ['1/1', 'Running', '0'];
    return podRow([namespace, name, ...state, '9d', `10.${Math.floor(n / 250)}.${n % 250}.9`, nodeName(n)]);
  };
  const controlPlane = n < CONTROL_PLANE_NODES ? CONTROL_PLANE.map((name) => pod('kube-system', `${name}-${nodeName(n)}`)) : [];
  const daemons = ['kube-proxy', 'calico-node'].map((name) => pod('kube-system', `${name}-${suffix(n)}`));
  const applications = times(PODS_PER_NODE - daemons.length, (k) => {
    const at = n * PODS_PER_NODE + daemons.length + k;
    return pod(`team-${at % 41}`, `service-${at % 613}-7d4b9c6f5d-${suffix(at)}`, at % 401 === 200);
  });
  return [...controlPlane, ...daemons, ...applications].join('');
}

/** @param {number} n */
const serviceRow = (n) => row([14, 14, 12, 14, 14, 10], [`team-${n % 41}`, `service-${n}`, 'ClusterIP', `10.96.0.${n % 250}`, '<none>', '80/TCP', '9d']);

/** The number of pods in `cluster(nodes)`. @param {number} nodes */
export const podCount = (nodes) => nodes * PODS_PER_NODE + CONTROL_PLANE_NODES * CONTROL_PLANE.length;

/** @param {number} nodes at least three */
export function cluster(nodes) {
  return [
    '$ kubectl get nodes --show-labels\nNAME          STATUS     ROLES           AGE    VERSION   LABELS\n',
    ...times(nodes, nodeRow),
    '\n$ kubectl get pods -A -o wide\n',
    podRow(['NAMESPACE', 'NAME', 'READY', 'STATUS', 'RESTARTS', 'AGE', 'IP', 'NODE']),
    ...times(nodes, podRows),
    '\n$ kubectl get services -A\nNAMESPACE     NAME          TYPE        CLUSTER-IP    EXTERNAL-IP   PORT(S)   AGE\n',
    ...times(Math.min(nodes >> 1, 600), serviceRow),
  ].join('');
}
