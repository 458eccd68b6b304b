// The servers of a cluster without machines: etcd, kube-apiserver, and on demand controller manager and scheduler, on loopback only.
// Objects are stored as JSON, so that clock.mjs can set their times back.
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { request as plain } from 'node:http';
import { request as secure } from 'node:https';
import { tmpdir } from 'node:os';
import { setTimeout as wait } from 'node:timers/promises';

/**
 * An object as the API server stores it.
 * @typedef {{ apiVersion?: string, kind?: string, metadata: Record<string, any>, spec?: any, status?: any, [field: string]: any }} Thing
 */

const PORT = Number(process.env.GALLERY_PORT ?? 23790);
const [ETCD, PEER, API, MANAGER, SCHEDULER] = [0, 1, 2, 3, 4].map((it) => PORT + it);
const TOKEN = 'made-for-this-run-only';
/** The content type of a patch that merges lists by key. */
export const MERGE = 'application/strategic-merge-patch+json';

/** Where each kind lives in the API: its group and version, its plural, and whether it has a namespace. */
const PLACES = Object.fromEntries(
  `api/v1: Node nodes, Namespace namespaces, PersistentVolume persistentvolumes, Pod pods +, Service services +, Endpoints endpoints +, ConfigMap configmaps +,
    Secret secrets +, PersistentVolumeClaim persistentvolumeclaims +, ServiceAccount serviceaccounts +, Event events +,
    ResourceQuota resourcequotas +, LimitRange limitranges +
  apis/apps/v1: Deployment deployments +, StatefulSet statefulsets +, DaemonSet daemonsets +, ReplicaSet replicasets +
  apis/batch/v1: Job jobs +, CronJob cronjobs +
  apis/networking.k8s.io/v1: Ingress ingresses +, IngressClass ingressclasses, NetworkPolicy networkpolicies +
  apis/discovery.k8s.io/v1: EndpointSlice endpointslices +
  apis/storage.k8s.io/v1: StorageClass storageclasses, CSIDriver csidrivers, CSINode csinodes, VolumeAttachment volumeattachments
  apis/policy/v1: PodDisruptionBudget poddisruptionbudgets +
  apis/autoscaling/v2: HorizontalPodAutoscaler horizontalpodautoscalers +
  apis/rbac.authorization.k8s.io/v1: Role roles +, RoleBinding rolebindings +, ClusterRole clusterroles, ClusterRoleBinding clusterrolebindings
  apis/coordination.k8s.io/v1: Lease leases +`
    .replace(/,\s+/g, ', ')
    .split('\n')
    .flatMap((line) => {
      const [group, kinds] = line.trim().split(': ');
      return kinds.split(', ').map((it) => {
        const [kind, plural, namespaced] = it.split(' ');
        return [kind, { group, plural, namespaced: Boolean(namespaced) }];
      });
    }),
);

/**
 * The path of a kind, or of one object.
 * @param {string} kind
 * @param {string} [namespace]
 * @param {string} [name]
 */
export function path(kind, namespace, name) {
  const { group, plural, namespaced } = PLACES[kind];
  return `/${group}${namespaced && namespace ? `/namespaces/${namespace}` : ''}/${plural}${name ? `/${name}` : ''}`;
}

/**
 * Starts etcd and the API server in a folder of their own.
 */
export async function start() {
  const folder = mkdtempSync(`${tmpdir()}/gallery-`);
  const programs = /** @type {Map<string, import('node:child_process').ChildProcess>} */ (new Map());
  /**
   * @param {string} name of the program
   * @param {Record<string, string | number>} flags
   */
  const run = (name, flags) => {
    const log = openSync(`${folder}/${name}.log`, 'w');
    const args = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
    programs.set(name, spawn(name, args, { stdio: ['ignore', log, log] }));
  };
  /** @param {string} name */
  const end = (name) => {
    const program = programs.get(name);
    programs.delete(name);
    return program && program.exitCode === null && !program.signalCode ? new Promise((done) => program.on('exit', done).kill()) : undefined;
  };
  const at = (/** @type {number} */ port) => `http://127.0.0.1:${port}`;
  const key = `${folder}/accounts.key`;
  execFileSync('openssl', ['genrsa', '-out', key, '2048'], { stdio: 'ignore' });
  writeFileSync(`${folder}/tokens.csv`, `${TOKEN},admin,admin,system:masters\n`);
  mkdirSync(`${folder}/certs`);
  run('etcd', {
    'data-dir': `${folder}/etcd`,
    'listen-client-urls': at(ETCD),
    'advertise-client-urls': at(ETCD),
    'listen-peer-urls': at(PEER),
    'initial-advertise-peer-urls': at(PEER),
    'initial-cluster': `default=${at(PEER)}`,
  });
  run('kube-apiserver', {
    'etcd-servers': at(ETCD),
    'storage-media-type': 'application/json',
    'bind-address': '127.0.0.1',
    'secure-port': API,
    'cert-dir': `${folder}/certs`,
    'token-auth-file': `${folder}/tokens.csv`,
    'authorization-mode': 'RBAC',
    'allow-privileged': 'true',
    'service-account-issuer': 'https://kubernetes.default.svc.cluster.local',
    'service-account-key-file': key,
    'service-account-signing-key-file': key,
    'service-cluster-ip-range': '10.96.0.0/16',
    'endpoint-reconciler-type': 'none', // there is no address that others could reach
  });
  const config = `${folder}/kubeconfig`;
  let manager = /** @type {Record<string, string | number>} */ ({});
  writeFileSync(
    config,
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'Config',
      'current-context': 'admin',
      clusters: [{ name: 'here', cluster: { server: `https://127.0.0.1:${API}`, 'certificate-authority': `${folder}/certs/apiserver.crt` } }],
      users: [{ name: 'admin', user: { token: TOKEN } }],
      contexts: [{ name: 'admin', context: { cluster: 'here', user: 'admin' } }],
    }),
  );

  /**
   * Sends a request to the API server. Returns `undefined` if the object is not found, and throws on any other failure.
   * @param {string} method
   * @param {string} where
   * @param {object} [body]
   * @param {string} [type]
   * @returns {Promise<any>}
   */
  const ask = async (method, where, body, type = 'application/json') => {
    const ca = readFileSync(`${folder}/certs/apiserver.crt`);
    const headers = { authorization: `Bearer ${TOKEN}`, 'content-type': type };
    const { status, text } = await answer(secure(`https://127.0.0.1:${API}${where}`, { method, ca, servername: 'kubernetes', headers, agent: false }), body);
    if (status === 404 && method !== 'POST') return undefined;
    if (status >= 300) throw new Error(`${method} ${where}: ${status} ${text}`);
    return text.startsWith('{') ? JSON.parse(text) : text;
  };
  /**
   * etcd's own API, as JSON.
   * @param {string} what
   * @param {object} body
   */
  const store = async (what, body) => {
    const { status, text } = await answer(plain(`${at(ETCD)}/v3/kv/${what}`, { method: 'POST', agent: false }), body);
    if (status !== 200) throw new Error(`etcd: ${status} ${text}`);
    return JSON.parse(text);
  };

  for (let left = 100; (await ask('GET', '/readyz').catch(() => '')) !== 'ok'; left--) {
    if (!left) {
      for (const name of programs.keys()) await end(name);
      throw new Error(`the API server does not start: see ${folder}/kube-apiserver.log`);
    }
    await wait(300);
  }
  return {
    ask,
    store,
    /** For kubectl. */
    config,
    /**
     * Starts the controller manager and the scheduler.
     * @param {string} [grace] the node monitor grace period
     */
    controllers(grace = '10m') {
      const common = { kubeconfig: config, 'bind-address': '127.0.0.1', 'leader-elect': 'false' };
      manager = {
        ...common,
        'secure-port': MANAGER,
        'service-account-private-key-file': key,
        'root-ca-file': `${folder}/certs/apiserver.crt`,
        'allocate-node-cidrs': 'true',
        'cluster-cidr': '10.244.0.0/16',
        'node-monitor-grace-period': grace, // nodes fail when a story says so
        'kube-api-qps': 200,
        'kube-api-burst': 400,
      };
      run('kube-controller-manager', manager);
      run('kube-scheduler', { ...common, 'secure-port': SCHEDULER });
    },
    /** Clears the controllers' event cache, as happens after ten minutes. Otherwise they would aggregate events that are months apart. */
    async forget() {
      await end('kube-controller-manager');
      run('kube-controller-manager', manager);
      const alive = () => answer(secure(`https://127.0.0.1:${MANAGER}/healthz`, { rejectUnauthorized: false, agent: false })).catch(() => undefined);
      while ((await alive())?.status !== 200) await wait(300);
    },
    /** Stops the controllers, so that the objects no longer change. */
    async freeze() {
      await Promise.all([end('kube-controller-manager'), end('kube-scheduler')]);
    },
    /** Stops all servers and deletes the folder. */
    async stop() {
      for (const name of [...programs.keys()].reverse()) await end(name);
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** @typedef {Awaited<ReturnType<typeof start>>} Servers */

/**
 * @param {import('node:http').ClientRequest} request
 * @param {object} [body]
 * @returns {Promise<{ status: number, text: string }>}
 */
function answer(request, body) {
  return new Promise((done, fail) => {
    request.on('error', fail).on('response', (response) => {
      const parts = /** @type {Buffer[]} */ ([]);
      response.on('data', (part) => parts.push(part)).on('end', () => done({ status: response.statusCode ?? 0, text: Buffer.concat(parts).toString() }));
    });
    request.end(body && JSON.stringify(body));
  });
}
