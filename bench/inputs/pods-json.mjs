// The output of `kubectl get pods -A -o json`, about 10 kB for each pod.
import { readFileSync } from 'node:fs';
import { Random, times } from './random.mjs';

/** One pod, in which `@d` stands for a random decimal digit and `@x` for a hexadecimal one. */
const TEMPLATE = readFileSync(new URL('pod.json', import.meta.url), 'utf8');

/** @param {number} count */
export function podsJson(count) {
  const random = new Random(1);
  const pods = times(count, () => TEMPLATE.replace(/@[dx]/g, (mark) => random.below(mark === '@d' ? 10 : 16).toString(16)));
  return `{\n    "apiVersion": "v1",\n    "items": [\n${pods.join(',\n')}\n    ],\n    "kind": "List",\n    "metadata": {\n        "resourceVersion": ""\n    }\n}\n`;
}
