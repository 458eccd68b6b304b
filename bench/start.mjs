// Times the smallest case, one event: in the terminal, pasted into the page as it opens, and from a link.
import { pathToFileURL } from 'node:url';
import { withPage } from './chromium.mjs';
import { assertSays, timed } from './command.mjs';
import { store } from './inputs/store.mjs';
import { alternate, median } from './samples.mjs';

/** @typedef {import('./options.mjs').Options} Options */

const IMAGE = 'registry.example.com/shop/cart:2.4';
const EVENT = `Warning  Failed  12s (x4 over 96s)  kubelet  Failed to pull image "${IMAGE}": not found\n`;

/** A run in the terminal is so short that it can be repeated more often. */
const TERMINAL_REPEATS = 5;

/** A new browser keeps both cores busy for a moment. A user's browser is already running. */
const BROWSER_START_MS = 1_500;

/** Returns each program's time in milliseconds. @param {Options} options */
export async function measureEvent({ programs, runs }) {
  const path = store('event.txt', EVENT);
  const samples = await alternate(programs, runs * TERMINAL_REPEATS, (program) => {
    const { output, elapsed } = timed(program, ['diagnose', path]);
    assertSays(output, IMAGE);
    return elapsed * 1_000;
  });
  return samples.map(median);
}

/** Runs in the page before its own scripts. Pastes `text`, if any, as soon as the field is on the screen. @param {string} text */
async function markFieldAndVerdict(text) {
  const nextFrame = () => new Promise((resolve) => requestAnimationFrame(resolve));
  /** @param {string} selector @param {string} mark */
  const markWhenPainted = async (selector, mark) => {
    do await nextFrame();
    while (!document.querySelector(selector));
    // A task that is queued during a frame runs after it has been painted, like the user's next input.
    await new Promise((resolve) => setTimeout(resolve));
    performance.mark(mark);
  };
  if (text) {
    await markWhenPainted('.input-field', 'field');
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    document.querySelector('.input-field')?.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }
  await markWhenPainted('.verdict', 'verdict');
}

/** Milliseconds from the start of the navigation to each mark. @param {string} url @param {string} text */
function open(url, text) {
  return withPage(async (page) => {
    await page.addInitScript(markFieldAndVerdict, text);
    await page.waitForTimeout(BROWSER_START_MS);
    await page.goto(url);
    const marks = () => page.evaluate(() => Object.fromEntries(performance.getEntriesByType('mark').map((it) => [it.name, it.startTime])));
    assertSays(await page.locator('.verdict').innerText(), IMAGE);
    while (!(await marks()).verdict) await page.waitForTimeout(50);
    return marks();
  });
}

/** Returns each page's times in milliseconds. @param {Options} options */
export async function measureStart({ pages, programs, runs }) {
  const fragment = timed(programs[0], ['link', store('event.txt', EVENT)]).output.match(/#\S+/)?.[0];
  const samples = await alternate(pages, runs, async (path) => {
    const url = pathToFileURL(path).href;
    const { field, verdict } = await open(url, EVENT);
    return { field, verdict, link: (await open(url + fragment, '')).verdict };
  });
  return samples.map((visits) => {
    const [field, verdict, link] = /** @type {const} */ (['field', 'verdict', 'link']).map((key) => median(visits.map((it) => it[key])));
    return { field, verdict, link };
  });
}
