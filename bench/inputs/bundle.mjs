// A must-gather: four fifths logs and one fifth YAML, a few large files among many small and empty ones. One pod runs out of memory.
import { containerLog, FORMATS, journal } from './logs.mjs';
import { configMap, customResourceDefinition, deployment, events, list, nodeObject, podObject, replicaSetName, service } from './objects.mjs';
import { Random, suffix, times, word } from './random.mjs';
import { yaml } from './yaml.mjs';

/** @typedef {import('./objects.mjs').Pod} Pod */
/** @typedef {import('./store.mjs').File} File */
/** @typedef {{ path: string, weight: number, write: (bytes: number) => string }} Log A log that gets its share of the bytes by weight. */

/** The application that has the fault. */
export const FAULTY_APP = 'ledger';

const FILES_PER_NAMESPACE = 100;
const APPS_PER_NAMESPACE = 7;
const REPLICAS = 2;
const NODES = [...times(3, (n) => `master-${n}`), ...times(9, (n) => `worker-${n}`)];
const APP_FORMATS = [FORMATS.klog, FORMATS.klog, FORMATS.klog, FORMATS.klog, FORMATS.json, FORMATS.json, FORMATS.logfmt, FORMATS.access];
const EMPTY_LISTS = [
  ['apps/daemonsets', 'apps/v1', 'DaemonSet'],
  ['apps/statefulsets', 'apps/v1', 'StatefulSet'],
  ['autoscaling/horizontalpodautoscalers', 'autoscaling/v2', 'HorizontalPodAutoscaler'],
  ['batch/cronjobs', 'batch/v1', 'CronJob'],
  ['batch/jobs', 'batch/v1', 'Job'],
  ['core/persistentvolumeclaims', 'v1', 'PersistentVolumeClaim'],
  ['networking.k8s.io/networkpolicies', 'networking.k8s.io/v1', 'NetworkPolicy'],
  ['policy/poddisruptionbudgets', 'policy/v1', 'PodDisruptionBudget'],
  ['route.openshift.io/routes', 'route.openshift.io/v1', 'Route'],
];

/** @param {string} path @param {object} object @returns {File} */
const yamlFile = (path, object) => [`${path}.yaml`, `---\n${yaml(object)}`];

/** The pods of the n-th namespace, by application. @param {Random} random @param {number} n @returns {Pod[][]} */
function applications(random, n) {
  return times(APPS_PER_NAMESPACE, (k) => {
    const app = (n === 0 && ['store', FAULTY_APP][k]) || word(100 + n * APPS_PER_NAMESPACE + k);
    return times(REPLICAS, (replica) => ({
      namespace: word(n),
      app,
      name: `${replicaSetName(app)}-${suffix(random.below(1e7))}`,
      node: random.pick(NODES),
      containers: k % 2 === 0 ? [app, 'proxy'] : [app],
      outOfMemory: app === FAULTY_APP && replica === 0,
    }));
  });
}

/** @param {Random} random @param {Pod[][]} apps @returns {File[]} */
function namespaceFiles(random, apps) {
  const pods = apps.flat();
  const folder = `namespaces/${pods[0].namespace}`;
  const podObjects = pods.map((pod) => podObject(random, pod));
  /** @type {[string, string, string, object[]][]} */
  const lists = [
    ['core/pods', 'v1', 'Pod', podObjects],
    ['core/events', 'v1', 'Event', pods.flatMap((pod) => events(random, pod))],
    ['core/services', 'v1', 'Service', apps.map(([pod]) => service(random, pod))],
    ['core/configmaps', 'v1', 'ConfigMap', pods.filter((_, at) => at % REPLICAS === 0).map((pod) => configMap(random, pod))],
    ['apps/deployments', 'apps/v1', 'Deployment', apps.map((app) => deployment(random, app))],
  ];
  return [
    ...lists.map(([path, version, kind, items]) => yamlFile(`${folder}/${path}`, list(version, kind, items))),
    ...EMPTY_LISTS.map(([path, version, kind]) => yamlFile(`${folder}/${path}`, list(version, kind, []))),
    ...pods.map((pod, at) => yamlFile(`${folder}/pods/${pod.name}/${pod.name}`, podObjects[at])),
  ];
}

/** @param {Random} random @param {Pod} pod @returns {Log[]} */
function podLogs(random, pod) {
  return pod.containers.flatMap((container) => {
    const folder = `namespaces/${pod.namespace}/pods/${pod.name}/${container}/${container}/logs`;
    const format = container === 'store' ? FORMATS.etcd : random.pick(APP_FORMATS);
    const write = (/** @type {number} */ bytes) => containerLog(random, bytes, format);
    // As in real bundles, the largest tenth of the logs has most of the bytes.
    const weight = container === 'store' ? 2_000 : 3_000 / (1 + random.below(200)) ** 1.2;
    return [
      { path: `${folder}/current.log`, weight, write },
      { path: `${folder}/previous.log`, weight: pod.outOfMemory ? 20 : 0, write },
      { path: `${folder}/previous.insecure.log`, weight: 0, write },
    ];
  });
}

/** @param {Random} random @returns {Log[]} */
function journals(random) {
  return Object.entries({ kubelet: FORMATS.klog, crio: FORMATS.logfmt }).map(([unit, format]) => ({
    path: `host_service_logs/masters/${unit}_service.log`,
    weight: 6_000,
    write: (bytes) => journal(random, bytes, NODES[0], unit, format),
  }));
}

/**
 * @param {number} count number of files, at least 120
 * @param {number} bytes their total size; the logs take what the YAML leaves
 * @returns {{ files: File[], pods: number }}
 */
export function bundle(count, bytes) {
  const random = new Random(4);
  const namespaces = times(Math.floor((count - NODES.length - 2) / FILES_PER_NAMESPACE), (n) => applications(random, n));
  const pods = namespaces.flat(2);
  const logs = [...journals(random), ...pods.flatMap((pod) => podLogs(random, pod))];
  const files = [
    ...NODES.map((name) => yamlFile(`cluster-scoped-resources/core/nodes/${name}`, nodeObject(random, name))),
    ...namespaces.flatMap((apps) => namespaceFiles(random, apps)),
  ];
  for (let n = 0; files.length + logs.length < count; n++) {
    const path = `cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/${word(n)}s.example.com`;
    files.push(yamlFile(path, customResourceDefinition(random, `${word(n)}s`)));
  }
  const logBytes = files.reduce((left, [, text]) => left - text.length, bytes);
  const totalWeight = logs.reduce((sum, log) => sum + log.weight, 0);
  for (const { path, weight, write } of logs) files.push([path, write((logBytes * weight) / totalWeight)]);
  return { files, pods: pods.length };
}
