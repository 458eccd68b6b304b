// Opens the built page in Chromium and records its requests and errors. `openPage` checks at the end of each test that there were no unexpected ones.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { page as pageFile, serve } from '../../scripts/serve.mjs';
import { requireProgram } from '../../scripts/programs.mjs';

// These are promises so that pages that open concurrently can share them.
/** @type {Promise<import('playwright-core').Browser> | undefined} */
let browser;
/** @type {ReturnType<typeof serve> | undefined} */
let server;
after(async () => {
  await (await browser)?.close();
  await (await server)?.close();
});

let program = 'headless-chromium';

/** For a test file that needs more than the engine, such as the checks before a page is installed. */
export function useWholeBrowser() {
  program = 'chromium';
}

const launchArguments = ['--no-sandbox', '--disable-background-networking'];

/** For a test file that needs a host other than localhost: the browser resolves this name to 127.0.0.1. @param {string} host */
export function mapToLoopback(host) {
  launchArguments.push(`--host-resolver-rules=MAP ${host} 127.0.0.1`, '--no-proxy-server');
}

// The page's URL for a scheme: 'http' or 'file'.
export async function address(scheme) {
  if (scheme === 'file') return pathToFileURL(pageFile).href;
  server ??= serve(0);
  return (await server).url;
}

/**
 * @typedef {object} Options
 * @property {string} [url] defaults to the built page
 * @property {string} [scheme] 'http' or 'file'
 * @property {string} [view] the view that a result opens with; defaults to the architecture
 * @property {string} [lang] the browser's language, for example 'zh-CN'
 * @property {string} [colorScheme] 'light' or 'dark'
 * @property {{ width: number, height: number }} [viewport]
 * @property {boolean} [isHosted] true makes the page's own address that of the team, so that Share gives links to it
 * @property {boolean} [javaScript] false switches it off
 * @property {(context: import('playwright-core').BrowserContext, page: import('playwright-core').Page) => unknown} [prepare] runs before the page is loaded
 * @property {boolean} [settle] false returns while the page is still starting
 */

/**
 * Opens the page in a new profile, and resolves to { page, url, requests, problems } once it runs or shows a startup error.
 * `requests` and `problems` fill up while the test runs. When it ends, both are checked: the only requests are the
 * document and its own blobs, and there was no console error, page error or refused action. A test that provokes
 * problems checks them itself and empties the list.
 * @param {import('node:test').TestContext} t
 * @param {Options} options
 */
export async function openPage(t, options = {}) {
  const { scheme = 'http', lang = 'en-US', colorScheme = 'light', viewport = { width: 1280, height: 800 } } = options;
  const url = options.url ?? (await address(scheme));
  const { context, page, requests, problems } = await watchedPage(t, { lang, colorScheme, viewport, javaScript: options.javaScript });
  if (options.isHosted)
    await context.addInitScript((address) => location.href.startsWith(address) && localStorage.setItem('porthole page url', address), url.split('#')[0]);
  await options.prepare?.(context, page);
  t.after(() => {
    assert.deepEqual(foreign(requests, url), [], 'the page asked for something besides itself');
    assert.deepEqual(problems, [], 'the page had problems');
  });
  await page.goto(options.url ? url : `${url}#v=${options.view ?? 'architecture'}`);
  if (options.javaScript !== false && options.settle !== false) await settled(page);
  return { page, url, requests, problems };
}

/**
 * A page in a new profile whose requests and problems are recorded but not checked.
 * @param {import('node:test').TestContext} t
 * @param {{ lang?: string, colorScheme?: string, viewport?: { width: number, height: number }, javaScript?: boolean }} options
 */
export async function watchedPage(t, { lang, colorScheme, viewport, javaScript = true } = {}) {
  browser ??= chromium.launch({
    executablePath: requireProgram(program),
    args: launchArguments,
  });
  const context = await (await browser).newContext({
    locale: lang,
    colorScheme: /** @type {'light' | 'dark'} */ (colorScheme),
    viewport,
    javaScriptEnabled: javaScript,
  });
  // Two test files run concurrently, so on a busy machine everything takes twice as long.
  context.setDefaultTimeout(Number(process.env.BROWSER_TIMEOUT ?? 60_000));
  // Loading takes longer than any action, so a short BROWSER_TIMEOUT does not apply to it.
  context.setDefaultNavigationTimeout(60_000);
  t.after(() => context.close());
  const requests = [];
  const problems = [];
  // The context's events cover workers and windows that the page may open.
  context.on('request', (request) => requests.push(request.url()));
  context.on('console', (message) => {
    if (message.type() === 'error') problems.push(`console: ${message.text()}`);
  });
  context.on('weberror', (error) => problems.push(`error: ${error.error()}`));
  const page = await context.newPage();
  page.on('websocket', (socket) => requests.push(socket.url()));
  return { context, page, requests, problems };
}

// The requests for anything other than the document and its own blobs.
export function foreign(requests, url) {
  const document = url.split('#')[0];
  return requests.filter((it) => it.split('#')[0] !== document && !it.startsWith('blob:'));
}

// Waits until the page has replaced its loading line, or shows a notice instead.
export async function settled(page) {
  await page.locator('#boot-notice:not([hidden]), body:not(:has(#boot-loading))').first().waitFor({ state: 'attached', timeout: 60_000 });
}

// Pastes a text as a user does: from the clipboard, with the keyboard, into the focused element.
export async function paste(page, text) {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.bringToFront();
  await page.evaluate((it) => navigator.clipboard.writeText(it), text);
  await page.keyboard.press('ControlOrMeta+V');
}

// Polls until a function in the page resolves to true. Playwright's waitForFunction treats any promise as true and does not retry.
export async function eventually(page, isTrue, argument) {
  for (const end = Date.now() + 60_000; !(await page.evaluate(isTrue, argument)); await page.waitForTimeout(50)) {
    assert.ok(Date.now() < end, `still false after 60 seconds: ${isTrue}`);
  }
}

/**
 * Waits until a text equals a string or matches a pattern. The page writes its address and title some time after it has rendered.
 * @param {() => string | Promise<string>} read @param {string | RegExp} expected
 */
async function becomes(read, expected) {
  for (const end = Date.now() + 60_000; ; await delay(50)) {
    const text = await read();
    if (typeof expected === 'string' ? text === expected : expected.test(text)) return text;
    assert.ok(Date.now() < end, `expected ${expected}, but after 60 seconds it is still ${text}`);
  }
}

/** @param {import('playwright-core').Page} page @param {string | RegExp} expected */
export const addressBecomes = (page, expected) => becomes(() => page.evaluate(() => decodeURIComponent(location.hash)), expected);

/** @param {import('playwright-core').Page} page @param {string | RegExp} expected */
export const titleBecomes = (page, expected) => becomes(() => page.title(), expected);
