// Starts the browser for the benchmarks.
import { chromium } from 'playwright-core';
import { requireProgram } from '../scripts/programs.mjs';

export const VIEWPORT = { width: 1920, height: 1080 };

/**
 * Runs `use` with a page in a new browser, so that no run inherits memory or compiled code from another.
 * @template T
 * @param {(page: import('playwright-core').Page) => Promise<T>} use
 */
export async function withPage(use) {
  const browser = await chromium.launch({ executablePath: requireProgram('chromium'), args: ['--no-sandbox', '--disable-background-networking'] });
  try {
    const page = await browser.newPage({ viewport: VIEWPORT, locale: 'en' });
    page.setDefaultTimeout(120_000);
    return await use(page);
  } finally {
    await browser.close();
  }
}
