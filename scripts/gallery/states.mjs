// Unhealthy states of containers, as the kubelet would report them.
import { length } from './clock.mjs';

/**
 * The state of a container. With no field set, it is running and ready.
 * @typedef {object} State
 * @property {boolean} [ready] false if its readiness probe fails
 * @property {{ reason: string, message?: string }} [waits] why it is not running
 * @property {boolean} [done] it has completed
 * @property {number} [restarts]
 * @property {{ code: number, reason?: string, ago: string | number, ran?: string }} [last] how the previous run ended
 * @property {string} [since] how long it has run, if not since the pod started
 * @property {Said[]} [events] besides those of an ordinary start
 */

/**
 * An event with the ages of its first and last occurrence. Without them it happens now, or `after` seconds later.
 * @typedef {{ reason: string, message: string, type?: string, count?: number, first?: string | number, last?: string | number, after?: number }} Said
 */

/**
 * A kubelet event with its age in milliseconds.
 * @typedef {{ ago: number, reason: string, message: string, type?: string }} Word
 */

/** A kubelet syncs a failing pod every 10 to 15 seconds. */
const LOOK = 12.5e3;

/** @type {(from: number, to: number, every: number) => number[]} */
const each = (from, to, every) => Array.from({ length: Math.max(0, Math.ceil((from - to) / every)) }, (_, i) => from - i * every);

/**
 * The events that are stored for one pod: the first 25, then one every five minutes. The others are only counted (`EventCorrelator` in
 * client-go).
 * @param {Word[]} words
 * @returns {Said[]}
 */
function kept(words) {
  const all = words.toSorted((a, b) => b.ago - a.ago);
  const said = /** @type {Map<string, { seen: number, told?: Said }>} */ (new Map());
  let [room, before] = [25, all[0]?.ago];
  for (const { ago, ...word } of all) {
    room = Math.min(25, room + (before - ago) / 300e3);
    before = ago;
    const key = word.reason + word.message;
    const one = said.get(key) ?? { seen: 0 };
    said.set(key, one);
    one.seen++;
    if (room < 1) continue;
    room--;
    one.told = { first: ago, ...one.told, ...word, count: one.seen, last: ago };
  }
  return [...said.values()].flatMap((it) => it.told ?? []);
}

const present = { reason: 'Pulled', message: 'Container image "IMAGE" already present on machine and can be accessed by the pod', type: 'Normal' };

/**
 * A container that keeps crashing. The kubelet restarts it at once, then after 10 s, and doubles the delay up to 5 minutes.
 * @param {string} age how long it has been in this state
 * @param {{ code?: number, reason?: string, ran?: string, container: string, ready?: boolean, said?: Word[] }} how `said` has the events of each run, with their delay
 *   after its start
 * @returns {State}
 */
export function crashing(age, { code = 1, reason = 'Error', ran = '1s', container, ready, said = [] }) {
  const took = length(ran);
  const starts = [length(age)];
  let delay = 0;
  for (let next = starts[0] - took; next >= 0; next = starts[starts.length - 1] - took - delay) {
    starts.push(next);
    delay = Math.min(delay * 2 || 10e3, 300e3);
  }
  const last = starts[starts.length - 1];
  const runs = last < took;
  const end = runs ? starts[starts.length - 2] - took : last - took;
  const words = starts.flatMap((ago, i) => [
    ...[present, { reason: 'Created', message: 'Container created', type: 'Normal' }, { reason: 'Started', message: 'Container started', type: 'Normal' }].map(
      (it) => ({ ...it, ago }),
    ),
    ...said.map((it) => ({ ...it, ago: ago - it.ago })).filter((it) => it.ago > 0),
    ...each(ago - took - 1e3, starts[i + 1] ?? 0, LOOK).map((ago) => ({
      ...{ ago, reason: 'BackOff', message: `Back-off restarting failed container ${container} in pod POD` },
    })),
  ]);
  const pause = delay >= 6e4 ? `${Math.floor(delay / 6e4)}m${(delay / 1e3) % 60}s` : `${delay / 1e3}s`;
  return {
    ...{ ready, restarts: starts.length - 1, last: { code, reason, ago: end, ran }, events: kept(words) },
    ...(runs
      ? { since: `${last / 1e3}s` }
      : { waits: { reason: 'CrashLoopBackOff', message: `back-off ${pause} restarting failed container=${container} pod=POD` } }),
  };
}

/**
 * An image that cannot be pulled.
 * @param {string} age how long it has been in this state
 * @param {string} error of the container runtime
 * @returns {State}
 */
export function unpullable(age, error) {
  const words = /** @type {Word[]} */ ([]);
  for (let [ago, delay] = [length(age), 10e3]; ago > 0; ago -= delay + 2e3, delay = Math.min(delay * 2, 300e3)) {
    words.push({ ago, reason: 'Pulling', message: 'Pulling image "IMAGE"', type: 'Normal' });
    words.push({ ago: ago - 1e3, reason: 'Failed', message: `Failed to pull image "IMAGE": ${error}` });
    words.push({ ago: ago - 1e3, reason: 'Failed', message: 'Error: ErrImagePull' });
    for (const look of each(ago - 2e3, Math.max(0, ago - 2e3 - delay), LOOK)) {
      words.push({ ago: look, reason: 'BackOff', message: 'Back-off pulling image "IMAGE"', type: 'Normal' });
      words.push({ ago: look, reason: 'Failed', message: 'Error: ImagePullBackOff' });
    }
  }
  return { waits: { reason: 'ImagePullBackOff', message: `Back-off pulling image "IMAGE": ErrImagePull: ${error}` }, events: kept(words) };
}

/**
 * A container that the kubelet cannot create, because its configuration refers to something missing.
 * @param {string} age how long it has been in this state
 * @param {string} message
 * @returns {State}
 */
export function unconfigured(age, message) {
  const words = each(length(age), 0, LOOK).flatMap((ago) => [
    { ...present, ago },
    { ago, reason: 'Failed', message: `Error: ${message}` },
  ]);
  return { waits: { reason: 'CreateContainerConfigError', message }, events: kept(words) };
}

/**
 * A container that runs, but whose readiness probe fails.
 * @param {string} age how long it has been in this state
 * @param {string} why the probe's error message
 * @param {string} [every]
 * @returns {State}
 */
export function unready(age, why, every = '10s') {
  const words = each(length(age), 0, length(every)).map((ago) => ({ ago, reason: 'Unhealthy', message: `Readiness probe failed: ${why}` }));
  return { ready: false, events: kept(words) };
}

/**
 * A harmless restart long ago.
 * @param {string} ago
 * @param {number} [restarts]
 * @param {{ code: number, reason?: string }} [end]
 * @returns {State}
 */
export const restarted = (ago, restarts = 1, end = { code: 255, reason: 'Unknown' }) => ({ restarts, last: { ...end, ago }, since: ago });
