// Simulates what runs on the machines: the kubelets, which report nodes and pods, and the storage driver. Events are worded as by the kubelet of
// Kubernetes 1.36.
import { setTimeout as wait } from 'node:timers/promises';
import { length } from './clock.mjs';
import { digits, hash } from './digits.mjs';
import { join } from './machine.mjs';
import { MERGE, path } from './servers.mjs';

/** @typedef {import('./servers.mjs').Thing} Thing */
/** @typedef {import('./states.mjs').State} State */

/**
 * @param {import('./servers.mjs').Servers} servers
 * @param {import('./clock.mjs').Clock} clock
 * @param {import('./platforms.mjs').Platform} platform
 */
export function kubelets(servers, clock, { entry = [], flat }) {
  const { ask } = servers;
  /** @type {Map<string, Thing>} */
  const nodes = new Map();
  const lost = new Set();
  /** @type {{ pod: RegExp, container?: string, state: State }[]} */
  const states = [];
  const told = new Map();
  const born = new Map();
  const addresses = new Map();
  const images = new Set();
  let events = 0;

  /**
   * Writes an event, dated now unless it specifies a time.
   * @param {Thing} about
   * @param {import('./states.mjs').Said} said
   * @param {string} [field]
   * @param {{ component: string, host?: string }} [source]
   */
  async function event(about, { reason, message, type = 'Warning', count = 1, first, last = first, after = 0 }, field, source = kubelet(about)) {
    const { name, namespace = 'default' } = about.metadata;
    const when = (/** @type {string | number | undefined} */ ago) =>
      ago === undefined
        ? new Date(Date.now() + after * 1e3).toISOString().replace(/\.\d+/, '')
        : clock.before(typeof ago === 'number' ? sooner(ago, name) : ago);
    await ask('POST', path('Event', namespace), {
      metadata: { name: `${name}.${hash(`${name}${events++}`).slice(0, 16)}`, namespace },
      involvedObject: { kind: about.kind, apiVersion: about.apiVersion, name, namespace: about.metadata.namespace, uid: known(about), fieldPath: field },
      ...{ reason, message: inWordsOf(nodes.get(source.host ?? ''), message, field), type, count, source, reportingComponent: source.component },
      ...{ firstTimestamp: when(first), lastTimestamp: when(last) },
    });
  }
  /** The uid that the kubelet uses. A static pod's differs from that of its mirror pod. */
  const known = (/** @type {Thing} */ { metadata }) => metadata.annotations?.['kubernetes.io/config.mirror'] ?? metadata.uid;
  const kubelet = (/** @type {Thing} */ about) => ({ component: 'kubelet', host: about.spec?.nodeName ?? about.metadata.name });

  /**
   * Runs a static pod on a node, such as the API server itself.
   * @param {string} node
   * @param {Thing} pod
   */
  async function mirror(node, pod) {
    const { uid } = (await ask('GET', path('Node', '', node))).metadata;
    const owner = { apiVersion: 'v1', kind: 'Node', name: node, uid, controller: true };
    const mark = digits(pod.metadata.name + node, 32);
    const annotations = { 'kubernetes.io/config.hash': mark, 'kubernetes.io/config.mirror': mark, 'kubernetes.io/config.source': 'file' };
    await ask('POST', path('Pod', pod.metadata.namespace), {
      ...pod,
      metadata: { ...pod.metadata, name: `${pod.metadata.name}-${node}`, annotations, ownerReferences: [owner] },
      spec: {
        ...pod.spec,
        nodeName: node,
        hostNetwork: true,
        priorityClassName: 'system-node-critical',
        tolerations: [{ operator: 'Exists', effect: 'NoExecute' }],
      },
    });
  }

  /**
   * @param {Thing} pod
   * @param {string} container
   */
  const stateOf = (pod, container) => {
    const name = `${pod.metadata.namespace}/${pod.metadata.name} ${pod.spec.containers[0].image}`;
    const age = born.get(pod.metadata.uid) ?? clock.ago;
    born.set(pod.metadata.uid, age);
    // States from before this pod was created belong to an earlier pod.
    const fits = (/** @type {typeof states[0]} */ it) => it.pod.test(name) && (it.container ?? container) === container && length(it.state.since ?? '') <= age;
    return states.findLast(fits)?.state ?? {};
  };

  /**
   * Reports a pod's status, and writes the events that led to it.
   * @param {Thing} pod
   */
  async function report(pod) {
    const node = /** @type {Thing} */ (nodes.get(pod.spec.nodeName));
    const { name, namespace, uid } = pod.metadata;
    const here = node.status.addresses[0].address;
    const now = new Date().toISOString().replace(/\.\d+/, '');
    const started = pod.status.startTime ?? now;
    const full = `${name}_${namespace}(${known(pod)})`;
    const own = pod.spec.hostNetwork ? here : podAddress(node, uid);
    const fill = (/** @type {string} */ text, /** @type {Thing} */ container) =>
      text
        .replaceAll('IMAGE', container.image)
        .replaceAll('ADDRESS', own)
        .replace(/\bPOD\b/, full);
    let held = false; // by an init container that has not completed
    let failed = false;
    const soon = clock.ago < length('1h') && !told.has(uid);
    const statuses = async (/** @type {any[]} */ containers = [], /** @type {boolean} */ init = false) => {
      const list = /** @type {any[]} */ ([]);
      for (const container of containers) {
        const state = stateOf(pod, container.name);
        const restarts = state.restarts ?? 0;
        const id = (/** @type {number} */ run) => `containerd://${digits(`${name}${container.name}${run}`)}`;
        const ended = (/** @type {NonNullable<State['last']>} */ last, /** @type {number} */ run) => {
          const finished = typeof last.ago === 'string' ? length(last.ago) : sooner(last.ago, name);
          const startedAt = last.ran || restarts > 1 ? clock.before(finished + length(last.ran ?? '3d')) : started;
          const times = { startedAt, finishedAt: clock.before(finished) };
          return { terminated: { exitCode: last.code, reason: last.reason ?? (last.code ? 'Error' : 'Completed'), ...times, containerID: id(run) } };
        };
        const waits = held ? { reason: 'PodInitializing' } : state.waits;
        const over = state.done || (init && !waits && state.ready !== false);
        const runs = !waits && !over;
        const ready = init ? over : runs && state.ready !== false;
        const before = [...(pod.status.containerStatuses ?? []), ...(pod.status.initContainerStatuses ?? [])].find((it) => it.name === container.name);
        const running = { running: { startedAt: state.since ? clock.before(length(state.since) - 2e3) : (before?.state.running?.startedAt ?? now) } };
        const terminated =
          state.last && state.done
            ? ended(state.last, restarts)
            : { terminated: { exitCode: 0, reason: 'Completed', startedAt: now, finishedAt: now, containerID: id(restarts) } };
        const known = runs || over || restarts > 0;
        list.push({
          ...{ name: container.name, image: container.image, ready, started: runs, restartCount: restarts },
          imageID: known ? `${container.image.replace(/:[^:/]*$/, '')}@sha256:${digits(container.image)}` : '',
          containerID: known ? id(restarts) : '',
          state: waits ? { waiting: { ...waits, message: waits.message && fill(waits.message, container) } } : over ? terminated : running,
          lastState: state.last && !state.done ? ended(state.last, restarts - 1) : {},
        });
        if (state.done && state.last?.code) failed = true;
        if (held) continue;
        const field = `spec.${init ? 'initContainers' : 'containers'}{${container.name}}`;
        const image = `${node.metadata.name} ${container.image}`;
        const ordinary = soon && !state.waits && !state.restarts;
        /** @type {import('./states.mjs').Said[]} */
        const start = images.has(image)
          ? [{ reason: 'Pulled', message: `Container image "${container.image}" already present on machine and can be accessed by the pod` }]
          : [
              { reason: 'Pulling', message: `Pulling image "${container.image}"` },
              { reason: 'Pulled', message: pulled(container.image) },
            ];
        start.push({ reason: 'Created', message: 'Container created' }, { reason: 'Started', message: 'Container started' });
        if (ordinary) for (const [after, it] of start.entries()) await event(pod, { ...it, type: 'Normal', after }, field);
        const pulls =
          soon && !ordinary && !images.has(image) && state.waits?.reason !== 'ImagePullBackOff' && state.events?.find((it) => it.reason === 'Pulled');
        if (pulls) for (const it of start.slice(0, 2)) await event(pod, { ...it, type: 'Normal', first: pulls.first }, field);
        if (!state.waits || restarts || pulls) images.add(image);
        for (const it of state.events ?? [])
          if (it !== pulls || Number(it.count) > 1)
            await event(pod, { ...it, ...(it === pulls && { count: Number(it.count) - 1 }), message: fill(it.message, container) }, field);
        if (init && !over) held = true;
      }
      return list;
    };
    const initContainerStatuses = await statuses(pod.spec.initContainers, true);
    const initialized = !held;
    const containerStatuses = await statuses(pod.spec.containers);
    const unready = containerStatuses.filter((it) => !it.ready).map((it) => it.name);
    const over = containerStatuses.every((it) => it.state.terminated);
    const pending = containerStatuses.some((it) => it.state.waiting && !it.restartCount);
    const address = containerStatuses.some((it) => it.state.waiting?.reason === 'ContainerCreating') ? undefined : own;
    const condition = (/** @type {string} */ type, /** @type {boolean} */ holds, /** @type {object} */ why = {}) => ({
      ...{ type, status: holds ? 'True' : 'False', lastTransitionTime: now, reason: null, message: null },
      ...(holds ? {} : why),
    });
    const waiting = { reason: over ? 'PodCompleted' : 'ContainersNotReady', message: over ? null : `containers with unready status: [${unready.join(' ')}]` };
    const unfinished = initContainerStatuses.filter((it) => !it.ready).map((it) => it.name);
    const status = {
      phase: over ? (failed ? 'Failed' : 'Succeeded') : pending ? 'Pending' : 'Running',
      conditions: [
        condition('PodReadyToStartContainers', Boolean(address) && !over),
        condition('Initialized', initialized, { reason: 'ContainersNotInitialized', message: `containers with incomplete status: [${unfinished.join(' ')}]` }),
        condition('Ready', !unready.length, waiting),
        condition('ContainersReady', !unready.length, waiting),
        condition('PodScheduled', true),
      ],
      ...{ hostIP: here, hostIPs: [{ ip: here }], startTime: started, containerStatuses },
      ...(address ? { podIP: address, podIPs: [{ ip: address }] } : {}),
      ...(initContainerStatuses.length ? { initContainerStatuses } : {}),
    };
    await ask('PATCH', `${path('Pod', namespace, name)}/status`, { status }, MERGE);
  }

  /**
   * @param {Thing} node
   * @param {string} uid
   */
  function podAddress(node, uid) {
    const known = addresses.get(uid);
    if (known) return known;
    const own = node.status.addresses[0].address;
    const net = (flat ? own : String(node.spec.podCIDR)).replace(/\d+(\/\d+)?$/, '');
    const taken = new Set([...addresses.values(), ...[...nodes.values()].map((it) => it.status.addresses[0].address)]);
    let last = flat ? Number(own.split('.')[3]) : 2;
    while (taken.has(net + last)) last = ((last + (flat ? 11 : 3)) % 250) + (flat ? 4 : 0);
    addresses.set(uid, net + last);
    return net + last;
  }

  /** Provisions volumes for pending claims, as a storage driver would. */
  async function provision() {
    const classes = new Map((await ask('GET', path('StorageClass'))).items.map((/** @type {Thing} */ it) => [it.metadata.name, it]));
    for (const claim of (await ask('GET', path('PersistentVolumeClaim'))).items) {
      const type = classes.get(claim.spec.storageClassName);
      const chosen = claim.metadata.annotations?.['volume.kubernetes.io/selected-node'];
      const name = `pvc-${claim.metadata.uid}`;
      if (claim.spec.volumeName || !type || type.metadata.annotations?.idle || told.has(name)) continue;
      if (type.volumeBindingMode === 'WaitForFirstConsumer' && !chosen) continue;
      told.set(name, true);
      const local = type.provisioner === 'rancher.io/local-path';
      const { namespace, uid, resourceVersion } = claim.metadata;
      await ask('POST', path('PersistentVolume'), {
        metadata: { name, annotations: { 'pv.kubernetes.io/provisioned-by': type.provisioner } },
        spec: {
          ...{ accessModes: claim.spec.accessModes, capacity: claim.spec.resources.requests, storageClassName: type.metadata.name },
          persistentVolumeReclaimPolicy: type.reclaimPolicy,
          claimRef: { kind: 'PersistentVolumeClaim', apiVersion: 'v1', name: claim.metadata.name, namespace, uid, resourceVersion },
          ...(local
            ? { hostPath: { path: `/var/lib/rancher/k3s/storage/${name}_${namespace}_${claim.metadata.name}`, type: 'DirectoryOrCreate' } }
            : { csi: { driver: type.provisioner, volumeHandle: `vol-0${hash(name).slice(0, 16)}`, fsType: 'ext4' } }),
          ...(local && {
            nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [chosen] }] }] } },
          }),
        },
      });
    }
    for (const it of (await ask('GET', path('VolumeAttachment'))).items)
      if (!it.status?.attached) await ask('PATCH', `${path('VolumeAttachment', '', it.metadata.name)}/status`, { status: { attached: true } }, MERGE);
  }

  /**
   * @param {string} node
   * @param {string} time
   */
  const renew = (node, time) =>
    ask('PATCH', path('Lease', 'kube-node-lease', node), { spec: { renewTime: time.replace(/(\.\d+)?Z/, '.000000Z') } }, 'application/merge-patch+json');

  /** Assigns external addresses. */
  async function expose() {
    for (const kind of ['Service', 'Ingress'])
      for (const { metadata, spec, status } of (await ask('GET', path(kind))).items)
        if ((kind === 'Ingress' || spec.type === 'LoadBalancer') && !status.loadBalancer?.ingress && entry.length)
          await ask('PATCH', `${path(kind, metadata.namespace, metadata.name)}/status`, { status: { loadBalancer: { ingress: entry } } }, MERGE);
  }

  /** Runs one round of the kubelets' pending work. */
  async function work() {
    for (const node of (await ask('GET', path('Node'))).items) nodes.set(node.metadata.name, node);
    for (const node of nodes.keys()) if (!lost.has(node)) await renew(node, new Date().toISOString());
    const { items } = await ask('GET', path('Pod'));
    for (const pod of items) {
      Object.assign(pod, { kind: 'Pod', apiVersion: 'v1' });
      const node = nodes.get(pod.spec.nodeName);
      if (!node?.spec.podCIDR || lost.has(pod.spec.nodeName)) continue;
      const { uid, name, namespace } = pod.metadata;
      if (pod.metadata.deletionTimestamp) {
        if (clock.ago < length('1h'))
          for (const it of pod.spec.containers)
            await event(pod, { reason: 'Killing', message: `Stopping container ${it.name}`, type: 'Normal' }, `spec.containers{${it.name}}`);
        await ask('DELETE', `${path('Pod', namespace, name)}?gracePeriodSeconds=0`);
        continue;
      }
      const all = [...(pod.spec.initContainers ?? []), ...pod.spec.containers].map((it) => stateOf(pod, it.name));
      const before = told.get(uid);
      if (before && all.every((it, i) => it === before[i] || (!Object.keys(it).length && !Object.keys(before[i]).length))) continue;
      await report(pod);
      told.set(uid, all);
    }
    await provision();
    await expose();
  }

  return {
    event,
    join: (/** @type {import('./machine.mjs').Machine} */ it) => join(servers, clock, it),
    mirror,
    work,
    /**
     * Sets the state of the matching pods from now on.
     * @param {RegExp} pod as namespace/name, followed by a space and its image
     * @param {State} state
     * @param {string} [container] all of them, unless named
     */
    behave: (pod, state, container) => states.push({ pod, container, state }),
    /**
     * Stops this node's kubelet. The cluster must have been given a short `grace`.
     * @param {string} node
     * @param {string} ago the age of its last heartbeat
     */
    async lose(node, ago) {
      lost.add(node);
      const types = ['MemoryPressure', 'DiskPressure', 'PIDPressure', 'Ready'];
      const conditions = types.map((type) => ({ type, lastHeartbeatTime: clock.before(ago) }));
      await ask('PATCH', `${path('Node', '', node)}/status`, { status: { conditions } }, MERGE);
      await renew(node, clock.before(ago));
    },
    /** Sends the kubelets' final reports before the outputs are recorded. */
    async rest() {
      for (const node of nodes.keys()) if (!lost.has(node)) await renew(node, clock.before('4s'));
    },
    /** Works until controllers, scheduler and kubelets have nothing left to do. */
    async settle() {
      let last = '';
      const until = Date.now() + 45e3;
      for (let same = 0; same < 4;) {
        if (Date.now() > until) throw new Error('the cluster does not come to rest');
        await work();
        await wait(300);
        const kinds = ['Pod', 'Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'EndpointSlice', 'PersistentVolumeClaim', 'Job', 'Node'];
        const lists = await Promise.all(kinds.map((it) => ask('GET', path(it))));
        const items = lists.flatMap((it) => it.items);
        const now = hash(JSON.stringify(items));
        const busy = items.some(({ metadata, spec, status }) => {
          const seen = status?.observedGeneration === undefined || spec?.containers || status.observedGeneration === metadata.generation;
          return !seen || (metadata.deletionTimestamp && !lost.has(spec?.nodeName));
        });
        same = now === last && !busy ? same + 1 : 0;
        last = now;
      }
    },
  };
}

/**
 * Offsets a time per pod, so that pods do not all act in the same second.
 * @param {number} ago
 * @param {string} pod
 */
const sooner = (ago, pod) => Math.max(3e3, ago - (Number.parseInt(hash(pod).slice(0, 4), 16) % 8) * 1e3);

/**
 * Words a message for that node's kubelet version. Until 1.34, it named the container.
 * @param {Thing | undefined} node
 * @param {string} message
 * @param {string} [field]
 */
function inWordsOf(node, message, field) {
  const name = /{(.*)}/.exec(field ?? '')?.[1];
  if (!name || Number(node?.status.nodeInfo.kubeletVersion.split('.')[1]) > 34) return message;
  return message
    .replace(/^Container created$/, `Created container: ${name}`)
    .replace(/^Container started$/, `Started container ${name}`)
    .replace(' and can be accessed by the pod', '');
}

/** @param {string} image */
function pulled(image) {
  const size = Number.parseInt(hash(image).slice(0, 7), 16);
  const took = `${(size / 1.6e8).toFixed(3)}s`;
  return `Successfully pulled image "${image}" in ${took} (${took} including waiting). Image size: ${size} bytes.`;
}
