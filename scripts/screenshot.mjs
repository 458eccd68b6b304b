// Retakes the README's screenshots: the first screens for the lesson and the bookshop. Build the page first: make screenshot does both.
import { fileURLToPath, pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { page as pageFile } from './serve.mjs';

const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium', args: ['--no-sandbox'] });
try {
  for (const [name, example] of [
    ['lesson', '[data-example=lesson]'],
    ['map', '.start-preview'],
  ]) {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, locale: 'en-US', colorScheme: 'light' });
    await page.goto(pathToFileURL(pageFile).href);
    await page.locator(example).click();
    await page.locator('.dg-step.is-cause').waitFor();
    await page.waitForFunction(() => !document.body.innerText.includes('loading…'));
    await page.mouse.move(0, 0);
    await page.screenshot({ path: fileURLToPath(new URL(`../docs/${name}.png`, import.meta.url)) });
  }
} finally {
  await browser.close();
}
