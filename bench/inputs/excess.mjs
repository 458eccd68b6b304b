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
  'small-pods': [450_000, (count) => jsonList(times(count, (n) => JSON.stringify(podObject(n, false))))],
  'large-pods': [48_000, podsJson],
  'yaml-pods': [450_000, (count) => lines(count, (n) => `---\n${yaml(podObject(n, false))}`)],
  fields: [10_000, (count) => jsonList(times(count, (n) => JSON.stringify(configMap(n, 500, 'on'))))],
  'long-values': [12_000, (count) => jsonList(times(count, (n) => JSON.stringify(configMap(n, 10, 'some text '.repeat(380)))))],
  events: [300_000, (count) => `${EVENT_HEADER}\n${lines(count, eventRow)}`],
  outputs: [300_000, (count) => lines(count, (n) => `$ kubectl get pods -n ${word(n)}\n${POD_HEADER}\n${podRow(n)}`)],
  errors: [300_000, (count) => lines(count, (n) => `$ kubectl get pod ${podName(n)}\nError from server (NotFound): pods "${podName(n)}" not found`)],
  unrecognised: [60_000, (count) => lines(count, (n) => `$ kubectl get pods\n${POD_HEADER}\n${podRow(n)}\n${lines(10, (k) => `?? ${word(n + k)} !! ${k}`)}`)],
  description: [
    250_000,
    (count) =>
      `Name:         web\nNamespace:    retail\nStatus:       Running\nContainers:\n  app:\n    Image:  web:2\n    Environment:\n${lines(count, (n) => `      VALUE_${n}:  ${word(n)}`)}`,
  ],
};
