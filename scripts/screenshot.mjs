// Retakes the pictures of the README and of the guide. Build the page first: make screenshot does both.
import { readFileSync } from 'node:fs';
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
  // The page uses the system's font, which on a bare Linux is wider than on any desktop.
  await page.evaluate(() => document.documentElement.style.setProperty('--font', 'Inter, "Noto Sans CJK SC", sans-serif'));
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
  const sender = await open('en-US');
  await sender.locator('.start-preview').click();
  await take(sender, '.dg-step.is-cause', 'map');
  await sender.locator('#share').click();
  await sender.getByLabel('What to share').selectOption({ label: 'The whole diagnosis' });
  await sender.getByLabel('Your note').fill('Can we raise the limit of redis, or is this a leak?');
  await sender.locator('.share[aria-busy=false] .share-more > summary').click();
  const [download] = await Promise.all([sender.waitForEvent('download'), sender.getByRole('button', { name: /^Porthole file/ }).click()]);
  const recipient = await open('en-US');
  await recipient.locator('input[type=file]').setInputFiles({ name: download.suggestedFilename(), mimeType: '', buffer: readFileSync(await download.path()) });
  await take(recipient, '.dg-step.is-cause', 'shared');

  const trainer = await open('en-US');
  await trainer.locator('[data-example=lesson]').click();
  await trainer.locator('.verdict').waitFor();
  await trainer.getByText('Learn and try').click();
  await trainer.getByRole('button', { name: 'Follow a command' }).click();
  await trainer.getByRole('button', { name: 'The container starts' }).click();
  await take(trainer, '.journey-picture', 'lesson');

  for (const locale of ['en', 'zh-CN']) {
    const page = await open(locale);
    await page.locator('input[type=file]').setInputFiles(path('gallery/florist/outputs.txt'));
    await take(page, '.verdict-next .diff ins', `walkthrough/answer.${locale}`);
    await page.locator('.dg-app[aria-label^="api"]').click();
    await take(page, '.details-purpose', `walkthrough/application.${locale}`);
    const healthy = await open(locale);
    await healthy.locator('[data-example=healthy]').click();
    await healthy.locator('.dg-part[aria-label^="etcd"]').click();
    await take(healthy, '.dg-connections .dg-label', `walkthrough/component.${locale}`);
  }
} finally {
  await browser.close();
}
