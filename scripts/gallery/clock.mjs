// The clock of a story. A cluster that ran for months is built in seconds: every timestamp that the servers write between two calls of `at` is mapped
// to story time, and so is every timestamp that kubectl prints.
import { setTimeout as wait } from 'node:timers/promises';

const UNITS = { s: 1e3, m: 6e4, h: 36e5, d: 864e5 };
const STAMP = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z/g;
const MONTHS = 'JanFebMarAprMayJunJulAugSepOctNovDec';

/**
 * A duration such as `41d` or `2m30s`, in milliseconds.
 * @param {string} text
 */
export function length(text) {
  return [...text.matchAll(/(\d+)([smhd])/g)].reduce((sum, [, count, unit]) => sum + Number(count) * UNITS[/** @type {'s'} */ (unit)], 0);
}

/**
 * Starts a clock. Call it before starting the servers, which create objects immediately.
 * @param {string} now the story's present, RFC 3339
 * @param {string} age how long before that the story starts
 */
export function clock(now, age) {
  const told = Date.parse(now);
  const started = Math.floor(Date.now() / 1000) * 1000;
  /** Adds a small offset, so that old events are not an exact number of days ago. */
  const means = (/** @type {number} */ ago) => told - ago - (ago < UNITS.d ? 0 : Math.round(ago / 2e6) * 1e3);
  /** Maps real time to story time, from each `from` onwards. */
  const phases = [{ from: started, means: means(length(age)) }];
  let shown = 0;

  /** @param {number} time */
  const inStory = (time) => {
    if (time < started) return time; // written by the story itself
    const phase = phases.findLast((it) => it.from <= time) ?? phases[0];
    return phase.means + time - phase.from;
  };
  /**
   * Formats a time with the same fractional seconds as `form`.
   * @param {string} form
   * @param {number} time
   */
  const written = (form, time) => new Date(time).toISOString().replace(/\.\d+Z$/, `${/\.\d+/.exec(form)?.[0] ?? ''}Z`);
  const clock = {
    /** How long ago the current events are in story time. */
    ago: length(age),
    /** @param {string} ago dates everything from now on this long before the story's present */
    async at(ago) {
      clock.ago = length(ago);
      await wait(1000 - (Date.now() % 1000)); // many times are whole seconds
      phases.push({ from: Math.floor(Date.now() / 1000) * 1000, means: means(clock.ago) });
    },
    /**
     * A story time, formatted as in objects.
     * @param {string | number} ago
     */
    before: (ago) => new Date(means(typeof ago === 'string' ? length(ago) : ago)).toISOString().replace(/\.\d+Z$/, 'Z'),
    /** Fixes the current moment as the story's present. */
    tell() {
      shown = Math.floor(Date.now() / 1000) * 1000 - told;
    },
    /** The story's present in real time, RFC 3339. */
    present: () => new Date(told + shown).toISOString(),
    /**
     * Rewrites the times of a stored object so that kubectl prints the story's ages.
     * @param {string} json
     */
    store: (json) => json.replace(STAMP, (it) => written(it, inStory(Date.parse(it)) + shown)),
    /**
     * Rewrites the dates in kubectl's output to story time.
     * @param {string} text
     */
    print: (text) =>
      text
        .replace(STAMP, (it) => written(it, Date.parse(it) - shown))
        .replace(/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d \+0000 UTC/g, (it) =>
          new Date(Date.parse(it.replace(' UTC', '')) - shown).toISOString().replace('T', ' ').replace(/\..*/, ' +0000 UTC'),
        )
        .replace(/\w{3}, \d\d \w{3} \d{4} \d\d:\d\d:\d\d \+0000/g, (it) => new Date(Date.parse(it) - shown).toUTCString().replace('GMT', '+0000')),
    /**
     * A log whose times are written as `{2m}` (RFC 3339), `{2m log}` (2026-03-10 09:40:00), `{2m web}` (10/Mar/2026:09:40:00 +0000) or
     * `{2m klog}` (0310 09:40:00.000000), and `{start}` where the container started.
     * @param {string} text
     * @param {string} [start] as kubectl will see it
     * @param {number} [chance] so that no two pods write in the same millisecond
     */
    log: (text, start = '', chance = 0) =>
      text.replace(/\{(start|(?:\d+[smhd])+)(?: (\w+))?\}/g, (_, ago, form) => {
        const from = start ? Date.parse(start) - shown + 1e3 : 0;
        const time = new Date(Math.max(from, ago === 'start' ? 0 : means(length(ago)))).toISOString();
        const part = String((length(ago) + chance) % 991).padStart(3, '0');
        const [day, hour] = [time.slice(0, 10), time.slice(11, 19)];
        const month = MONTHS.slice(Number(day.slice(5, 7)) * 3 - 3, Number(day.slice(5, 7)) * 3);
        if (form === 'log') return `${day} ${hour}`;
        if (form === 'web') return `${day.slice(8)}/${month}/${day.slice(0, 4)}:${hour} +0000`;
        if (form === 'klog') return `${day.slice(5, 7)}${day.slice(8)} ${hour}.${part}512`;
        return `${day}T${hour}.${part}Z`;
      }),
  };
  return clock;
}

/** @typedef {ReturnType<typeof clock>} Clock */
