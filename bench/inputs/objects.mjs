// API objects as the server returns them, with the managed fields that make up much of a must-gather's YAML.
import { NOW } from './logs.mjs';
import { times, word } from './random.mjs';

/** @typedef {import('./random.mjs').Random} Random */
/** @typedef {{ namespace: string, app: string, name: string, node: string, containers: string[], outOfMemory: boolean }} Pod */

const TEMPLATE_HASH = '6c8d7f9b54';

/** @param {number} minutes */
const ago = (minutes) => new Date(NOW - minutes * 60_000).toISOString().replace('.000', '');
const CREATED = ago(200);

/** @param {string} app */
export const replicaSetName = (app) => `${app}-${TEMPLATE_HASH}`;

/** @param {unknown} value @returns {object} */
function managedFields(value) {
  if (typeof value !== 'object' || value === null) return {};
  if (!Array.isArray(value)) return Object.fromEntries(Object.entries(value).map(([key, item]) => [`f:${key}`, managedFields(item)]));
  return Object.fromEntries(value.filter((item) => item.name).map((item) => [`k:{"name":"${item.name}"}`, managedFields(item)]));
}

/** @param {Random} random @param {string} apiVersion @param {string} kind @param {object} metadata @param {object} body */
function object(random, apiVersion, kind, metadata, body) {
  const managed = [{ apiVersion, fieldsType: 'FieldsV1', fieldsV1: managedFields(body), manager: 'controller', operation: 'Update', time: CREATED }];
  const generated = { resourceVersion: `${random.below(1e6)}`, uid: random.uid() };
  return { apiVersion, kind, metadata: { creationTimestamp: CREATED, managedFields: managed, ...metadata, ...generated }, ...body };
}

/** @param {string} apiVersion @param {string} kind @param {object[]} items */
export const list = (apiVersion, kind, items) => ({ apiVersion, items, kind: `${kind}List`, metadata: { resourceVersion: '1000000' } });

/** @param {string} name */
const image = (name) => `registry.example.com/platform/${name}:4.2.0`;

/** @param {string[]} containers */
function podSpec(containers) {
  const container = (/** @type {string} */ name) => ({
    args: ['--config=/etc/config/config.yaml', '--v=2'],
    env: times(5, (n) => ({ name: word(n).toUpperCase(), value: word(n + 9) })),
    image: image(name),
    imagePullPolicy: 'IfNotPresent',
    name,
    ports: [{ containerPort: 8443, name: 'https', protocol: 'TCP' }],
    readinessProbe: { failureThreshold: 3, httpGet: { path: '/readyz', port: 8443, scheme: 'HTTPS' }, periodSeconds: 10, timeoutSeconds: 1 },
    resources: { limits: { memory: '256Mi' }, requests: { cpu: '10m', memory: '64Mi' } },
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
    volumeMounts: [{ mountPath: '/tmp', name: 'scratch' }],
  });
  return { containers: containers.map(container), dnsPolicy: 'ClusterFirst', restartPolicy: 'Always', volumes: [{ emptyDir: {}, name: 'scratch' }] };
}

/** @param {Random} random @param {Pod} pod */
export function podObject(random, { namespace, app, name, node, containers, outOfMemory }) {
  const health = outOfMemory
    ? {
        lastState: { terminated: { exitCode: 137, finishedAt: ago(2), reason: 'OOMKilled', startedAt: ago(3) } },
        ready: false,
        restartCount: 31,
        state: { waiting: { message: 'back-off 5m0s restarting failed container', reason: 'CrashLoopBackOff' } },
      }
    : { lastState: {}, ready: true, restartCount: 0, state: { running: { startedAt: CREATED } } };
  const conditions = ['Initialized', 'Ready', 'ContainersReady', 'PodScheduled'].map((type) => ({
    lastProbeTime: null,
    lastTransitionTime: CREATED,
    status: outOfMemory && type.endsWith('Ready') ? 'False' : 'True',
    type,
  }));
  const containerStatuses = containers.map((it) => ({ containerID: `cri-o://${random.hex(64)}`, image: image(it), name: it, ...health }));
  const ownerReferences = [{ apiVersion: 'apps/v1', controller: true, kind: 'ReplicaSet', name: replicaSetName(app) }];
  const metadata = { labels: { app, 'pod-template-hash': TEMPLATE_HASH }, name, namespace, ownerReferences };
  const status = { conditions, containerStatuses, phase: 'Running', podIP: random.ip(), qosClass: 'Burstable', startTime: CREATED };
  return object(random, 'v1', 'Pod', metadata, { spec: { ...podSpec(containers), nodeName: node }, status });
}

/** The events of a pod's start. @param {Random} random @param {Pod} pod */
export function events(random, { namespace, name, node, containers }) {
  const steps = containers.flatMap((it) => [
    ['Pulling', `Pulling image "${image(it)}"`],
    ['Pulled', `Successfully pulled image "${image(it)}" in ${random.below(9)}.${random.below(999)}s`],
    ['Created', `Created container: ${it}`],
    ['Started', `Started container ${it}`],
  ]);
  return [['Scheduled', `Successfully assigned ${namespace}/${name} to ${node}`], ...steps].map(([reason, message]) => {
    const seen = { count: 1, firstTimestamp: CREATED, lastTimestamp: CREATED };
    const body = { ...seen, involvedObject: { apiVersion: 'v1', kind: 'Pod', name, namespace }, message, reason, source: { host: node }, type: 'Normal' };
    return object(random, 'v1', 'Event', { name: `${name}.${random.hex(16)}`, namespace }, body);
  });
}

/** @param {Random} random @param {Pod[]} pods the pods of one application */
export function deployment(random, pods) {
  const { namespace, app, containers } = pods[0];
  const [replicas, ready] = [pods.length, pods.filter((pod) => !pod.outOfMemory).length];
  const spec = { replicas, selector: { matchLabels: { app } }, template: { metadata: { labels: { app } }, spec: podSpec(containers) } };
  const status = { availableReplicas: ready, readyReplicas: ready, replicas, updatedReplicas: replicas };
  return object(random, 'apps/v1', 'Deployment', { name: app, namespace }, { spec, status });
}

/** @param {Random} random @param {Pod} pod */
export function service(random, { namespace, app }) {
  const ports = [{ name: 'https', port: 443, protocol: 'TCP', targetPort: 8443 }];
  const spec = { clusterIP: `172.30.${random.below(250)}.${random.below(250)}`, ports, selector: { app }, type: 'ClusterIP' };
  return object(random, 'v1', 'Service', { name: app, namespace }, { spec });
}

/** @param {Random} random @param {Pod} pod */
export function configMap(random, { namespace, app }) {
  const data = Object.fromEntries(times(20, (n) => [`${word(n)}.conf`, random.hex(400)]));
  return object(random, 'v1', 'ConfigMap', { name: app, namespace }, { data });
}

/** @param {Random} random @param {string} name */
export function nodeObject(random, name) {
  const conditions = ['MemoryPressure', 'DiskPressure', 'PIDPressure', 'Ready'].map((type) => ({
    lastHeartbeatTime: ago(1),
    lastTransitionTime: CREATED,
    status: type === 'Ready' ? 'True' : 'False',
    type,
  }));
  const capacity = { cpu: '16', memory: '65842312Ki', pods: '250' };
  const images = times(50, (n) => ({ names: [`${image(word(n))}@sha256:${random.hex(64)}`], sizeBytes: random.below(1e9) }));
  const labels = { 'kubernetes.io/hostname': name, [`node-role.kubernetes.io/${name.split('-')[0]}`]: '' };
  const status = { allocatable: capacity, capacity, conditions, images, nodeInfo: { kubeletVersion: 'v1.36.1' } };
  return object(random, 'v1', 'Node', { labels, name }, { spec: {}, status });
}

/** @param {Random} random @param {string} plural */
export function customResourceDefinition(random, plural) {
  const field = () => ({ description: `Sets the ${times(20, () => word(random.below(300))).join(' ')}.`, type: 'string' });
  const properties = Object.fromEntries(times(5 + random.below(60), (n) => [word(n), field()]));
  const versions = [{ name: 'v1', schema: { openAPIV3Schema: { properties, type: 'object' } }, served: true, storage: true }];
  const body = { spec: { group: 'example.com', names: { plural }, versions }, status: { conditions: [{ status: 'True', type: 'Established' }] } };
  return object(random, 'apiextensions.k8s.io/v1', 'CustomResourceDefinition', { name: `${plural}.example.com` }, body);
}
