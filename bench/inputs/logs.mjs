// Logs in the formats that a cluster's programs write. Most lines are routine; a few percent are warnings and errors of passing trouble.
import { fill, suffix, word } from './random.mjs';

/** @typedef {import('./random.mjs').Random} Random */
/** @typedef {'info' | 'warn' | 'error'} Level */
/** @typedef {(random: Random, time: string, level: Level) => string} Format */

/** The time at which the logs end. */
export const NOW = Date.UTC(2026, 10, 12, 14, 0, 0);
const DURATION = 3 * 3_600_000;

const KINDS = ['ConfigMap', 'Secret', 'Pod', 'Service', 'EndpointSlice', 'Lease', 'Deployment', 'Node', 'Namespace', 'ServiceAccount'];
const SOURCES = ['controller.go', 'reflector.go', 'sync.go', 'queue.go', 'server.go', 'status.go', 'store.go', 'handler.go', 'manager.go'];

/** @param {Random} r */
const object = (r) => `${word(r.below(50))}/${word(100 + r.below(400))}-${suffix(r.below(1e7))}`;
/** @param {Random} r */
const path = (r) => `/api/v1/namespaces/${word(r.below(50))}/${r.pick(KINDS).toLowerCase()}s`;
/** @param {Random} r */
const elapsed = (r) => `${r.below(400)}.${r.below(1e6)}ms`;

/** A message and its fields. @type {Record<Level, ((random: Random) => [string, Record<string, string>])[]>} */
const MESSAGES = {
  info: [
    (r) => ['Reconciling object', { kind: r.pick(KINDS), object: object(r), reconcileID: r.uid() }],
    (r) => ['Finished syncing', { key: object(r), duration: elapsed(r) }],
    (r) => [`Caches populated for *v1.${r.pick(KINDS)}`, {}],
    (r) => ['HTTP', { verb: r.pick(['GET', 'LIST', 'WATCH', 'PUT']), URI: path(r), latency: elapsed(r), auditID: r.uid(), srcIP: r.ip(), resp: '200' }],
    (r) => [`Updated status of ${object(r)} to generation ${r.below(90)}`, {}],
    (r) => ['Renewed lease', { lease: object(r), holder: r.uid() }],
    (r) => ['Container started', { pod: object(r), containerID: r.hex(64) }],
    (r) => [`Assigned address ${r.ip()}/23 to port ${r.hex(15)} of ${object(r)}`, {}],
    (r) => ['Configuration is unchanged, skipping reload', { checksum: r.hex(32) }],
    (r) => ['Wrote block', { series: `${r.below(1e6)}`, id: r.hex(26), duration: elapsed(r) }],
    (r) => [`Watch of *v1.${r.pick(KINDS)} closed after ${r.below(300)} items`, {}],
    (r) => ['Health check passed', { target: `${r.ip()}:8443`, errors: '0', timeout: '5s' }],
    (r) => [`Copying files: [${[1, 2, 3, 4, 5, 6, 7, 8].map(() => `{${word(r.below(30))}-bundle false}`).join(' ')}]`, {}],
    (r) => ['Volume is attached', { volume: `pvc-${r.uid()}`, pod: object(r) }],
  ],
  warn: [
    (r) => ['Request was slow', { took: elapsed(r), expected: '100ms', path: path(r) }],
    (r) => [`Waited for ${elapsed(r)} due to client-side throttling, request: GET:https://172.30.0.1:443${path(r)}`, {}],
    (r) => [`Watch of *v1.${r.pick(KINDS)} ended with: too old resource version: ${r.below(1e6)} (${r.below(1e7)})`, {}],
    (r) => ['Object is not in the cache yet, requeuing', { key: object(r), attempt: `${r.below(5)}` }],
    (r) => [`Ignoring unknown field spec.${word(r.below(200))} of ${object(r)}`, {}],
  ],
  error: [
    (r) => [
      'Reconciler error',
      { object: object(r), reconcileID: r.uid(), err: 'the object has been modified; please apply your changes to the latest version' },
    ],
    (r) => ['Failed to list objects', { err: `Get "https://172.30.0.1:443${path(r)}?resourceVersion=${r.below(1e7)}": context canceled` }],
    (r) => [`http: TLS handshake error from ${r.ip()}:${32_768 + r.below(28_000)}: EOF`, {}],
    (r) => ['Scrape failed', { err: `dial tcp ${r.ip()}:9100: connect: connection refused` }],
    (r) => ['Could not write the response', { request: r.uid(), err: `write tcp ${r.ip()}:8443->${r.ip()}:${32_768 + r.below(28_000)}: broken pipe` }],
    (r) => [`Unable to sync ${object(r)}: ${r.pick(KINDS).toLowerCase()} ${word(r.below(3_000))} has no owner yet`, {}],
  ],
};

/** @param {Random} r @param {Level} level */
const message = (r, level) => r.pick(MESSAGES[level])(r);
/** @param {Random} r */
const caller = (r) => `${r.pick(SOURCES)}:${40 + 17 * r.below(20)}`;
/** @param {Record<string, string>} fields */
const pairs = (fields) => Object.entries(fields).reduce((text, [key, value]) => `${text} ${key}=${JSON.stringify(value)}`, '');

/** @type {Format} */
function klog(r, time, level) {
  const [text, fields] = message(r, level);
  const details = pairs(fields);
  return `${level[0].toUpperCase()}${time.slice(5, 7)}${time.slice(8, 10)} ${time.slice(11, 26)}       1 ${caller(r)}] ${details ? `"${text}"${details}` : text}`;
}

/** @type {Format} */
function json(r, time, level) {
  const [msg, fields] = message(r, level);
  return JSON.stringify({ level, ts: time, logger: 'controller', msg, ...fields });
}

/** @type {Format} */
function logfmt(r, time, level) {
  const [msg, fields] = message(r, level);
  return `ts=${time} caller=${caller(r)} level=${level}${pairs({ msg, ...fields })}`;
}

/** @type {Format} */
function etcd(r, time, level) {
  const revision = r.below(1e7);
  if (level !== 'info') {
    const slow = { msg: 'apply request took too long', took: `${100 + r.below(90)}.${r.below(1e6)}ms`, 'expected-duration': '100ms' };
    return JSON.stringify({ level: 'warn', ts: time, caller: 'etcdserver/util.go:170', ...slow, request: `key:"/registry/pods/${object(r)}" ` });
  }
  const details = r.pick([
    { caller: 'mvcc/index.go:214', msg: 'compact tree index', revision },
    { caller: 'mvcc/hash.go:151', msg: 'storing new hash', hash: r.below(2 ** 31), revision },
    {
      caller: 'traceutil/trace.go:171',
      msg: `trace[${r.below(2 ** 31)}] range`,
      detail: `{range_begin:/registry/leases/${object(r)}; }`,
      duration: elapsed(r),
    },
  ]);
  return JSON.stringify({ level, ts: time, ...details });
}

/** @type {Format} */
function access(r, time, level) {
  const status = r.pick({ info: [200, 200, 200, 204, 304], warn: [401, 404, 499], error: [500, 503] }[level]);
  const request = `${r.pick(['GET', 'GET', 'POST'])} /${word(r.below(40))}/${r.below(1e5)} HTTP/1.1`;
  const agent = r.pick(['kube-probe/1.36', 'Go-http-client/2.0', 'Mozilla/5.0 (X11; Linux x86_64)']);
  return `${r.ip()} - - [12/Nov/2026:${time.slice(11, 19)} +0000] "${request}" ${status} ${r.below(40_000)} "-" "${agent}" ${r.hex(32)}`;
}

export const FORMATS = { klog, json, logfmt, etcd, access };

/**
 * @param {Random} random
 * @param {number} bytes
 * @param {(time: string, level: Level) => string} line
 */
function lines(random, bytes, line) {
  return fill(bytes, (written) => {
    const progress = written / bytes;
    const time = new Date(NOW - DURATION * (1 - progress)).toISOString().replace('Z', `${100_000 + random.below(900_000)}Z`);
    // The trouble ends half an hour before the logs do, so it is no current fault.
    const roll = progress < 5 / 6 ? random.below(100) : 99;
    return `${line(time, roll < 2 ? 'error' : roll < 5 ? 'warn' : 'info')}\n`;
  });
}

/** A log as `kubectl logs --timestamps` prints it. @param {Random} random @param {number} bytes @param {Format} format */
export function containerLog(random, bytes, format) {
  return lines(random, bytes, (time, level) => `${time} ${format(random, time, level)}`);
}

/** A unit's log as `journalctl` prints it. @param {Random} random @param {number} bytes @param {string} host @param {string} unit @param {Format} format */
export function journal(random, bytes, host, unit, format) {
  return lines(random, bytes, (time, level) => `Nov 12 ${time.slice(11, 26)} ${host} ${unit}[2143]: ${format(random, time, level)}`);
}
