// Retakes the pictures of the README and of the walkthrough. Build the page first: make screenshot does both.
import { fileURLToPath, pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { page as pageFile } from './serve.mjs';
import { requireProgram } from './programs.mjs';

/** @typedef {import('playwright-core').Page} Page */

const path = (/** @type {string} */ relative) => fileURLToPath(new URL(`../${relative}`, import.meta.url));
const browser = await chromium.launch({ executablePath: requireProgram('chromium'), args: ['--no-sandbox'] });

/** @param {string} locale */
async function open(locale) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, locale, colorScheme: 'light' });
  await page.goto(pathToFileURL(pageFile).href);
  return page;
}

/**
 * @param {Page} page
 * @param {string} selector of what the picture must show
 * @param {string} name
 */
async function take(page, selector, name) {
  await page.locator(selector).first().waitFor();
  await page.waitForFunction(() => !/loading…|加载中/.test(document.body.innerText));
  await page.mouse.move(0, 0);
  await page.screenshot({ path: path(`docs/${name}.png`), animations: 'disabled' });
}

try {
  for (const [name, example] of [
    ['lesson', '[data-example=lesson]'],
    ['map', '[data-example=bookshop]'],
  ]) {
    const page = await open('en-US');
    await page.locator(example).click();
    await take(page, '.dg-step.is-cause', name);
  }
  for (const locale of ['en', 'zh-CN']) {
    const page = await open(locale);
    await page.locator('input[type=file]').setInputFiles(path('gallery/florist/outputs.txt'));
    await take(page, '.verdict-next .diff ins', `walkthrough/answer.${locale}`);
    await page.locator('.dg-app[aria-label^="api"]').click();
    await take(page, '.details-purpose', `walkthrough/application.${locale}`);
    await page.getByRole('button', { name: /^(Cluster|集群)$/ }).click();
    await page.locator('.dg-part[aria-label^="API "]').click();
    await take(page, '.dg-connections .dg-label', `walkthrough/component.${locale}`);
  }
} finally {
  await browser.close();
}
