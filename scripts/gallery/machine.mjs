// A cluster's machine, and how its kubelet registers it.
import { digits, hash } from './digits.mjs';
import { MERGE, path } from './servers.mjs';

/**
 * A machine.
 * @typedef {object} Machine
 * @property {string} name
 * @property {string} ip
 * @property {number} cpu
 * @property {number} memory in GiB
 * @property {string[]} [roles]
 * @property {Record<string, string>} [labels]
 * @property {object[]} [taints]
 * @property {string} [version] of the kubelet
 * @property {string} [os]
 * @property {string} [kernel]
 * @property {string} [runtime]
 * @property {number} [disk] in GiB
 * @property {string} [network] the network plugin: Calico, Cilium or Flannel
 * @property {Record<string, string>} [more] resources, such as GPUs
 */

const uuid = (/** @type {string} */ of) => digits(of, 32).replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5');

/**
 * Registers a machine as a healthy node.
 * @param {import('./servers.mjs').Servers} servers
 * @param {import('./clock.mjs').Clock} clock
 * @param {Machine} it
 */
export async function join({ ask }, clock, it) {
  const roles = Object.fromEntries((it.roles ?? []).map((role) => [`node-role.kubernetes.io/${role}`, '']));
  const labels = { 'kubernetes.io/hostname': it.name, 'kubernetes.io/os': 'linux', 'kubernetes.io/arch': 'amd64', ...roles, ...it.labels };
  const annotations = { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' };
  await ask('POST', path('Node'), { kind: 'Node', apiVersion: 'v1', metadata: { name: it.name, labels, annotations }, spec: { taints: it.taints } });
  const [memory, disk] = [it.memory * 1024 * 1024 - 98316, (it.disk ?? 80) * 1024 * 1024 - 2204669];
  const room = { cpu: String(it.cpu), memory: `${memory}Ki`, 'ephemeral-storage': `${disk}Ki`, pods: '110', 'hugepages-2Mi': '0', ...it.more };
  const now = new Date().toISOString().replace(/\.\d+/, '');
  const condition = (/** @type {string} */ type, /** @type {string} */ status, /** @type {string} */ reason, /** @type {string} */ message) => ({
    ...{ type, status, reason, message, lastTransitionTime: now },
    lastHeartbeatTime: clock.before(15e3 + (Number.parseInt(hash(it.name).slice(0, 4), 16) % 240) * 1e3),
  });
  const status = {
    addresses: [
      { type: 'InternalIP', address: it.ip },
      { type: 'Hostname', address: it.name },
    ],
    capacity: room,
    allocatable: { ...room, memory: `${memory - 102400}Ki`, 'ephemeral-storage': String(Math.round(disk * 1024 * 0.9)) },
    conditions: [
      ...(it.network
        ? [{ ...condition('NetworkUnavailable', 'False', `${it.network}IsUp`, `${it.network} is running on this node`), lastHeartbeatTime: now }]
        : []),
      condition('MemoryPressure', 'False', 'KubeletHasSufficientMemory', 'kubelet has sufficient memory available'),
      condition('DiskPressure', 'False', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure'),
      condition('PIDPressure', 'False', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'),
      condition('Ready', 'True', 'KubeletReady', 'kubelet is posting ready status'),
    ],
    daemonEndpoints: { kubeletEndpoint: { Port: 10250 } },
    nodeInfo: {
      machineID: digits(it.name, 32),
      systemUUID: uuid(`${it.name} system`),
      bootID: uuid(it.ip),
      kernelVersion: it.kernel ?? '6.8.0-101-generic',
      osImage: it.os ?? 'Ubuntu 24.04.4 LTS',
      containerRuntimeVersion: it.runtime ?? 'containerd://2.3.4',
      kubeletVersion: it.version ?? 'v1.36.2',
      ...{ kubeProxyVersion: '', operatingSystem: 'linux', architecture: 'amd64' },
    },
  };
  await ask('PATCH', `${path('Node', '', it.name)}/status`, { status }, MERGE);
  await ask('POST', path('Lease', 'kube-node-lease'), {
    metadata: { name: it.name, namespace: 'kube-node-lease' },
    spec: { holderIdentity: it.name, leaseDurationSeconds: 40, renewTime: clock.before('4s').replace('Z', '.000000Z') },
  });
}
