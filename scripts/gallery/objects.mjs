// Short ways to write the manifests of the stories.

/** @typedef {import('./servers.mjs').Thing} Thing */

/**
 * A container. Other fields are written as in a manifest.
 * @typedef {object} Program
 * @property {string} image
 * @property {string} [name] that of its workload, unless given
 * @property {number | Record<string, number>} [port] or several by name
 * @property {Record<string, string | object>} [env] values, or `valueFrom`
 * @property {string} [requests] as `cpu=100m,memory=128Mi`
 * @property {string} [limits]
 * @property {string} [command] as typed in a shell
 * @property {string[]} [args]
 * @property {object} [livenessProbe]
 * @property {object} [readinessProbe]
 * @property {object} [startupProbe]
 * @property {object[]} [volumeMounts]
 * @property {object[]} [envFrom]
 * @property {object} [securityContext]
 */

/**
 * A workload around one container.
 * @typedef {Program & { replicas?: number, labels?: Record<string, string>, pod?: object, more?: object, also?: Program[], meta?: object }} Work
 */

/** @param {string} [text] */
const amounts = (text) => text && Object.fromEntries(text.split(',').map((it) => it.split('=')));

/**
 * @param {string} workload
 * @param {Program} program
 */
export function container(workload, { name = workload, port, env, requests, limits, command, ...rest }) {
  const ports = typeof port === 'number' ? [{ containerPort: port }] : Object.entries(port ?? {}).map(([name, containerPort]) => ({ name, containerPort }));
  return {
    name,
    ...rest,
    ...(ports.length && { ports }),
    ...(command && { command: command.startsWith('sh -c ') ? ['sh', '-c', command.slice(6)] : command.split(' ') }),
    ...(env && { env: Object.entries(env).map(([name, value]) => (typeof value === 'string' ? { name, value } : { name, valueFrom: value })) }),
    ...((requests || limits) && { resources: { requests: amounts(requests), limits: amounts(limits) } }),
  };
}

/**
 * @param {string} kind
 * @param {string} at namespace/name
 * @param {Work} work
 * @returns {Thing}
 */
function workload(kind, at, { replicas = 1, labels, pod, more, also = [], meta, ...program }) {
  const [namespace, name] = at.split('/');
  const marks = labels ?? { app: name };
  return {
    ...{ apiVersion: 'apps/v1', kind, metadata: { name, namespace, labels: marks, ...meta } },
    spec: {
      ...(kind !== 'DaemonSet' && { replicas }),
      selector: { matchLabels: marks },
      template: { metadata: { labels: marks }, spec: { containers: [program, ...also].map((it) => container(name, it)), ...pod } },
      ...more,
    },
  };
}

/** @type {(at: string, work: Work) => Thing} */
export const deployment = (at, work) => workload('Deployment', at, work);
/** @type {(at: string, work: Work) => Thing} */
export const daemonSet = (at, work) => workload('DaemonSet', at, work);
/** @type {(at: string, work: Work) => Thing} */
export const statefulSet = (at, work) => workload('StatefulSet', at, { ...work, more: { serviceName: at.split('/')[1], ...work.more } });

/**
 * @param {string} at namespace/name
 * @param {number | object[]} port or ports as in a manifest
 * @param {number | string} [target]
 * @param {{ app?: string, selector?: Record<string, string>, type?: string, clusterIP?: string, more?: object }} [how]
 * @returns {Thing}
 */
export function service(at, port, target, { app, selector, type, clusterIP, more } = {}) {
  const [namespace, name] = at.split('/');
  const ports = typeof port === 'number' ? [{ port, targetPort: target ?? port }] : port;
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, namespace },
    spec: { selector: selector ?? { app: app ?? name }, ports, type, clusterIP, ...more },
  };
}

/**
 * A Deployment and the Service in front of it.
 * @param {string} at namespace/name
 * @param {Work & { port: number }} work
 * @param {number} [port] of the Service
 */
export const served = (at, work, port = 80) => [deployment(at, work), service(at, port, work.port)];

/**
 * Any other object.
 * @param {string} apiVersion
 * @param {string} kind
 * @param {string} at namespace/name, or name
 * @param {object} rest
 * @returns {Thing}
 */
export function thing(apiVersion, kind, at, rest) {
  const [name, namespace] = at.split('/').reverse();
  return { apiVersion, kind, metadata: { name, namespace }, ...rest };
}

/** @type {(...names: string[]) => Thing[]} */
export const namespaces = (...names) => names.map((it) => thing('v1', 'Namespace', it, {}));
/** @type {(at: string, data: Record<string, string>) => Thing} */
export const configMap = (at, data) => thing('v1', 'ConfigMap', at, { data });
/** @type {(at: string, texts: Record<string, string>) => Thing} */
export const secret = (at, texts) =>
  thing('v1', 'Secret', at, { data: Object.fromEntries(Object.entries(texts).map(([key, text]) => [key, Buffer.from(text).toString('base64')])) });
/** @type {(at: string, size: string, storageClassName?: string, mode?: string) => Thing} */
export const claim = (at, size, storageClassName, mode = 'ReadWriteOnce') =>
  thing('v1', 'PersistentVolumeClaim', at, { spec: { accessModes: [mode], storageClassName, resources: { requests: { storage: size } } } });
/** @type {(at: string, host: string, backend: string, port: number, ingressClassName: string) => Thing} */
export const ingress = (at, host, backend, port, ingressClassName) =>
  thing('networking.k8s.io/v1', 'Ingress', at, {
    spec: {
      ingressClassName,
      rules: [{ host, http: { paths: [{ path: '/', pathType: 'Prefix', backend: { service: { name: backend, port: { number: port } } } }] } }],
    },
  });
/** @type {(path: string, port: number | string, more?: object) => object} */
export const http = (path, port, more) => ({ httpGet: { path, port }, ...more });
