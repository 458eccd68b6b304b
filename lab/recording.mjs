// Stores collections as test inputs, without the objects and fields that every cluster has.
import { mkdirSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';

/** No scenario changes these, and they are most of a collection. */
const UNCHANGED = /^\$ kubectl get (clusterroles|clusterrolebindings|apiservices|certificatesigningrequests) /;
const UNUSED_FIELDS = new Set(['resourceVersion', 'containerID', 'imageID', 'images', 'kubectl.kubernetes.io/last-applied-configuration']);

/** @typedef {'fault' | 'dump' | 'repaired'} Moment */

/**
 * @param {string} name of the scenario
 * @param {Moment} moment
 */
export const recording = (name, moment) => fileURLToPath(new URL(`recordings/${name}.${moment}.txt.gz`, import.meta.url));

/**
 * @param {string} path
 * @param {string} collection
 */
export function record(path, collection) {
  const outputs = collection.split(/^(?=\$ kubectl )/m).filter((it) => !UNCHANGED.test(it));
  writeFileSync(path, gzipSync(outputs.map(trim).join(''), { level: 9 }));
}

/**
 * Stores an untrimmed text with its report, for a person to read.
 * @param {string} folder
 * @param {string} name
 * @param {{ text: string, report: object }} diagnosis
 */
export function save(folder, name, { text, report }) {
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}/${name}.txt`, text);
  writeFileSync(`${folder}/${name}.json`, JSON.stringify(report, null, 1));
}

/** @param {string} output a command with its output */
function trim(output) {
  return output.replace(/(?<=^\$ kubectl get .* -o json.*\n)\{\n[\s\S]*\n\}$/m, (list) =>
    JSON.stringify(JSON.parse(list), (key, value) => (UNUSED_FIELDS.has(key) ? undefined : value), 1),
  );
}
