// Inputs that pass the limits of docs/limits.md, or come close to them.
import { podName, podObject } from './growth.mjs';
import { podsJson } from './pods-json.mjs';
import { times, word } from './random.mjs';
import { yaml } from './yaml.mjs';

/** @param {string[]} items */
const jsonList = (items) => `{"apiVersion":"v1","items":[\n${items.join(',\n')}\n],"kind":"List"}\n`;

/** @param {number} n @param {number} fields @param {string} value */
function configMap(n, fields, value) {
  const data = Object.fromEntries(times(fields, (k) => [`setting-${k}`, value]));
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: word(n), namespace: 'retail' }, data };
}

/** @param {number} count @param {(n: number) => string} line */
const lines = (count, line) => `${times(count, line).join('\n')}\n`;

/** A table whose rows differ only in their names. @param {string} header @param {number} count @param {string} cells */
const table = (header, count, cells) => `${'NAME'.padEnd(40)}${header}\n${lines(count, (n) => word(n).padEnd(40) + cells)}`;

/** Its selector does not match its pods. @param {number} n */
function brokenDeployment(n) {
  const template = { metadata: { labels: { app: word(n) } }, spec: { containers: [{ name: 'app', image: 'web:2' }] } };
  return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: word(n) }, spec: { selector: { matchLabels: { app: 'web' } }, template } };
}

const POD_HEADER = `${'NAME'.padEnd(40)}READY   STATUS             RESTARTS   AGE`;
/** @param {number} n */
const podRow = (n, state = '1/1     Running         ') => `${podName(n).padEnd(40)}${state}   0          25m`;

const EVENT_HEADER = `LAST SEEN   TYPE      REASON   ${'OBJECT'.padEnd(46)}MESSAGE`;
/** @param {number} n */
const eventRow = (n) => `40s         Warning   Failed   ${`pod/${podName(n)}`.padEnd(46)}Failed to pull image "${word(n)}:2": not found`;

/** Each input with its number of items. @type {Record<string, [number, (count: number) => string]>} */
export const EXCESS = {
  rows: [450_000, (count) => `${POD_HEADER}\n${lines(count, (n) => podRow(n))}`],
  'failing-rows': [450_000, (count) => `${POD_HEADER}\n${lines(count, (n) => podRow(n, '0/1     CrashLoopBackOff'))}`],
  'failing-nodes': [450_000, (count) => table('STATUS     ROLES    AGE   VERSION', count, 'NotReady   <none>   25d   v1.36.1')],
  deployments: [450_000, (count) => table('READY   UP-TO-DATE   AVAILABLE   AGE', count, '0/2     2            0           25d')],
  services: [
    450_000,
    (count) => table('TYPE           CLUSTER-IP   EXTERNAL-IP   PORT(S)        AGE', count, 'LoadBalancer   10.96.0.9    <pending>     80:31000/TCP   25d'),
  ],
  endpoints: [450_000, (count) => table('ENDPOINTS   AGE', count, '<none>      25d')],
  manifests: [450_000, (count) => lines(count, (n) => `---\n${yaml(brokenDeployment(n))}`)],
  'small-pods': [450_000, (count) => jsonList(times(count, (n) => JSON.stringify(podObject(n, false))))],
  'large-pods': [48_000, podsJson],
  'yaml-pods': [450_000, (count) => lines(count, (n) => `---\n${yaml(podObject(n, false))}`)],
  fields: [10_000, (count) => jsonList(times(count, (n) => JSON.stringify(configMap(n, 500, 'on'))))],
  'long-values': [12_000, (count) => jsonList(times(count, (n) => JSON.stringify(configMap(n, 10, 'some text '.repeat(380)))))],
  events: [300_000, (count) => `${EVENT_HEADER}\n${lines(count, eventRow)}`],
  outputs: [300_000, (count) => lines(count, (n) => `$ kubectl get pods -n ${word(n)}\n${POD_HEADER}\n${podRow(n)}`)],
  clusters: [100_000, (count) => lines(count, (n) => `$ kubectl --context ${word(n)} get pods\n${POD_HEADER}\n${podRow(n)}`)],
  errors: [300_000, (count) => lines(count, (n) => `$ kubectl get pod ${podName(n)}\nError from server (NotFound): pods "${podName(n)}" not found`)],
  unrecognised: [60_000, (count) => lines(count, (n) => `$ kubectl get pods\n${POD_HEADER}\n${podRow(n)}\n${lines(10, (k) => `?? ${word(n + k)} !! ${k}`)}`)],
  description: [
    250_000,
    (count) =>
      `Name:         web\nNamespace:    retail\nStatus:       Running\nContainers:\n  app:\n    Image:  web:2\n    Environment:\n${lines(count, (n) => `      VALUE_${n}:  ${word(n)}`)}`,
  ],
};
