// Adds what the control plane would have written during the time that a story skips: repeated events for things that are still pending, and timeouts
// of stalled rollouts.
import { length } from './clock.mjs';

/** @typedef {import('./servers.mjs').Thing} Thing */

const since = (/** @type {string} */ time) => Date.now() - Date.parse(time);
const ago = (/** @type {number} */ ms) => new Date(Date.now() - ms).toISOString();

/** A pseudo-random number derived from a text. */
const chance = (/** @type {string} */ text, /** @type {number} */ under) => [...text].reduce((sum, it) => (sum * 31 + it.charCodeAt(0)) % 99991, 7) % under;

/**
 * The scheduler retries a pod about every five minutes, and stores the count every half hour (`refreshTime` in client-go's tools/events).
 * @param {Thing} event
 */
function rescheduled(event) {
  const first = since(event.eventTime ?? event.firstTimestamp);
  const [every, stored] = [length('5m15s'), length('9m')];
  const seen = 1 + Math.max(1, Math.floor((first - stored) / every));
  if (first > every) event.series = { count: seen, lastObservedTime: ago(first - (seen - 1) * every).replace('Z', '000Z') };
}

/**
 * The volume controller checks a claim every 15 seconds. One event in five minutes is stored (`EventCorrelator` in client-go).
 * @param {Thing} event
 */
function stillUnbound(event) {
  const first = since(event.firstTimestamp);
  const last = Math.min(first, chance(event.metadata.name, 300) * 1e3);
  event.count = 1 + Math.floor((first - last) / 15e3);
  event.lastTimestamp = ago(last).replace(/\.\d+/, '');
}

/**
 * A controller that fails to create a pod retries after 5 ms, and doubles the delay up to 1000 s.
 * @param {Thing} event the aggregate of those after the first nine
 */
function refusedAgain(event) {
  const first = since(event.firstTimestamp);
  let [at, tries] = [0, 1];
  for (let delay = 5; at + delay <= first; delay = Math.min(delay * 2, 1e6)) {
    at += delay;
    tries++;
  }
  event.count = Math.max(event.count, tries - 9);
  event.lastTimestamp = ago(first - at).replace(/\.\d+/, '');
}

/**
 * A rollout has ten minutes to make progress, unless its Deployment sets another deadline.
 * @param {Thing} deployment
 */
function overdue({ spec, status }) {
  const progress = status.conditions?.find((/** @type {any} */ it) => it.type === 'Progressing');
  const deadline = spec.progressDeadlineSeconds * 1e3;
  if (!progress || !['ReplicaSetUpdated', 'NewReplicaSetCreated', 'FoundNewReplicaSet'].includes(progress.reason)) return;
  if (since(progress.lastUpdateTime) < deadline) return;
  const time = ago(since(progress.lastUpdateTime) - deadline).replace(/\.\d+/, '');
  const message = progress.message.replace(/^(ReplicaSet "[^"]+").*/, '$1 has timed out progressing.');
  Object.assign(progress, { status: 'False', reason: 'ProgressDeadlineExceeded', message, lastUpdateTime: time, lastTransitionTime: time });
}

/**
 * The last run before `before` of a daily or more frequent schedule, such as `15 6 * * *` or `*\/30 * * * *`.
 * @param {string} schedule
 * @param {Date} before
 */
function lastRun(schedule, before) {
  const [minutes, hours] = schedule.split(' ');
  const fits = (/** @type {string} */ field, /** @type {number} */ now) =>
    field === '*' || (field.startsWith('*/') ? now % Number(field.slice(2)) === 0 : Number(field) === now);
  const time = new Date(before);
  time.setUTCSeconds(0, 0);
  while (!fits(minutes, time.getUTCMinutes()) || !fits(hours, time.getUTCHours())) time.setTime(time.getTime() - 6e4);
  return time;
}

/**
 * Marks a CronJob as having run on time, with no Jobs kept.
 * @param {Thing} cron
 * @param {Date} told the story's present
 */
function ran({ spec, status }, told) {
  const time = ago(told.getTime() - lastRun(spec.schedule, told).getTime()).replace(/\.\d+/, '');
  spec.successfulJobsHistoryLimit = 0;
  Object.assign(status, { lastScheduleTime: time, lastSuccessfulTime: time });
}

/**
 * Brings an object up to date; its times are already those that kubectl will see.
 * @param {Thing} thing
 * @param {Set<string>} waiting the uids of the objects for which `waits` is true
 * @param {Date} told the story's present
 */
export function later(thing, waiting, told) {
  if (thing.kind === 'CronJob') ran(thing, told);
  if (thing.kind === 'Deployment') overdue(thing);
  if (thing.kind !== 'Event' || !waiting.has(thing.involvedObject.uid)) return;
  if (thing.reason === 'FailedScheduling') rescheduled(thing);
  if (thing.reason === 'FailedBinding') stillUnbound(thing);
  if (thing.reason === 'FailedCreate' && thing.message.startsWith('(combined')) refusedAgain(thing);
}

/**
 * Whether it is a pod without a node, a claim without a volume, or a ReplicaSet without all its pods.
 * @param {Thing} thing
 */
export const waits = ({ kind, spec, status }) =>
  (kind === 'Pod' && !spec.nodeName) || (kind === 'PersistentVolumeClaim' && !spec.volumeName) || (kind === 'ReplicaSet' && status.replicas < spec.replicas);
