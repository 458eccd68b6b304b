// Helpers for the Share dialog.
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** @typedef {import('playwright-core').Page} Page */

/** Waits until the quotes and the buttons match the sender's choices, and resolves to the dialog's content. @param {Page} page */
export async function shareReady(page) {
  const content = page.locator('.share[aria-busy=false]');
  await content.waitFor();
  return content;
}

/** Opens the dialog unless it is open. @param {Page} page @param {string} [scope] an option of "What to share" */
export async function openShare(page, scope) {
  if ((await page.locator('.share').count()) === 0) await page.locator('#share').click();
  if (scope) await page.getByLabel('What to share').selectOption({ label: scope });
  return shareReady(page);
}

/** Opens the dialog and its "More" fold, and resolves to the fold. @param {Page} page */
export async function shareOptions(page) {
  const fold = (await openShare(page)).locator('.share-more');
  if ((await fold.getAttribute('open')) === null) await fold.locator('> summary').click();
  return fold;
}

/** The link for the current choices. @param {Page} page */
export const sharedLink = async (page) => (await shareOptions(page)).getByRole('textbox', { name: /^(Link|链接)$/ }).inputValue();

/** All text of the share, from "Show all text". @param {Page} page */
export async function sharedText(page) {
  const toggle = (await openShare(page)).getByRole('button', { name: 'Show all text' });
  if ((await toggle.getAttribute('aria-expanded')) === 'false') await toggle.click();
  await page.waitForFunction(() => document.querySelector('.share-facts')?.querySelector('textarea')?.value);
  return page.getByRole('textbox', { name: 'Shared text' }).inputValue();
}

/** Clicks a button of the dialog, and resolves to the path of its download. @param {Page} page @param {string} name */
export async function saveShared(page, name) {
  await shareOptions(page);
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('dialog').getByRole('button', { name, exact: true }).click()]);
  await page.locator('.export-said', { hasText: download.suggestedFilename() }).waitFor();
  // Browsers choose the file type by extension.
  const path = join(await mkdtemp(join(tmpdir(), 'porthole-')), download.suggestedFilename());
  await download.saveAs(path);
  return path;
}

/** @param {Page} page */
export async function closeShare(page) {
  await page.keyboard.press('Escape');
  await page.locator('.share').waitFor({ state: 'detached' });
}

/** Clicks "Link for the class", and resolves to the link. @param {Page} page */
export async function homeworkLink(page) {
  await page.getByRole('button', { name: 'Link for the class' }).click();
  await shareReady(page);
  return sharedLink(page);
}
