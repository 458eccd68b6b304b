// The output of `kubectl get pods -A -o json`, about 10 kB for each pod.
import { readFileSync } from 'node:fs';
import { Random } from './random.mjs';

/** One pod, in which `@d` stands for a random decimal digit and `@x` for a hexadecimal one. */
const TEMPLATE = readFileSync(new URL('pod.json', import.meta.url), 'utf8');

/** The text in pieces, because a string holds at most 512 MB. @param {number} count */
export function* podsJsonPieces(count) {
  const random = new Random(1);
  yield '{\n    "apiVersion": "v1",\n    "items": [\n';
  for (let n = 0; n < count; n++) {
    yield (n ? ',\n' : '') + TEMPLATE.replace(/@[dx]/g, (mark) => random.below(mark === '@d' ? 10 : 16).toString(16));
  }
  yield '\n    ],\n    "kind": "List",\n    "metadata": {\n        "resourceVersion": ""\n    }\n}\n';
}

/** @param {number} count */
export const podsJson = (count) => [...podsJsonPieces(count)].join('');
