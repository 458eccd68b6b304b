// Times the reader (bench/src/lib.rs) beside JSON.parse, on the same bytes in the same Chromium.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { withPage } from './chromium.mjs';
import { podsJson } from './inputs/pods-json.mjs';
import { store } from './inputs/store.mjs';
import { alternate, detail, median } from './samples.mjs';

/** @typedef {{ records(text: Uint8Array): number, pods(text: Uint8Array): number, free(): void }} Reader */

/** Runs in the page. Returns milliseconds. @param {{ glue: string, wasm: string, pods: number }} job */
async function timeInPage({ glue, wasm, pods }) {
  const init = new Function(`${glue}\nreturn wasm_bindgen;`)();
  await init({ module_or_path: Uint8Array.from(atob(wasm), (it) => it.charCodeAt(0)) });
  const reader = /** @type {Reader} */ (init);
  const file = /** @type {File} */ (document.querySelector('input')?.files?.[0]);
  const bytes = new Uint8Array(await file.arrayBuffer());
  /** @param {string} name @param {() => boolean} findsEveryPod */
  const time = (name, findsEveryPod) => {
    const start = performance.now();
    if (!findsEveryPod()) throw new Error(`${name} did not find ${pods} pods`);
    const elapsed = performance.now() - start;
    reader.free();
    return elapsed;
  };
  const round = () => ({
    // The reader checks the encoding too, so decoding counts for JSON.parse.
    parse: time('JSON.parse', () => JSON.parse(new TextDecoder().decode(bytes)).items.length === pods),
    read: time('reading', () => reader.records(bytes) >= pods),
    cluster: time('building the cluster', () => reader.pods(bytes) === pods),
  });
  // The browser optimises the module and grows its memory during the first rounds.
  round();
  round();
  return round();
}

/** Returns each reader's times as fractions of the time of JSON.parse. @param {import('./options.mjs').Options} options */
export async function measureReader({ readers, runs, sizes }) {
  const path = store('pods.json', podsJson(sizes.jsonPods));
  const samples = await alternate(readers, runs, (folder) => {
    const [glue, wasm] = [readFileSync(join(folder, 'bench.js'), 'utf8'), readFileSync(join(folder, 'bench_bg.wasm'), 'base64')];
    return withPage(async (page) => {
      await page.setContent('<input type="file">');
      await page.setInputFiles('input', path);
      return page.evaluate(timeInPage, { glue, wasm, pods: sizes.jsonPods });
    });
  });
  return samples.map((times, at) => {
    const [parse, read, cluster] = /** @type {const} */ (['parse', 'read', 'cluster']).map((step) => median(times.map((it) => it[step])));
    detail(`${readers[at]}: JSON.parse ${parse.toFixed(0)} ms, reading ${read.toFixed(0)} ms, to a cluster ${cluster.toFixed(0)} ms`);
    return { read: read / parse, cluster: cluster / parse };
  });
}
