// Around the diagram: the band with an incident's moments, and "Open" on a selected card.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { openPage, paste } from './browser.mjs';
import { choose } from './lesson.mjs';

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 844 };
const read = (/** @type {string} */ path) => readFile(new URL(`../../${path}`, import.meta.url), 'utf8');
const recording = async (/** @type {string} */ name) => gunzipSync(await readFile(new URL(`../../lab/recordings/${name}.txt.gz`, import.meta.url))).toString();
const [fault, repaired] = await Promise.all([recording('missing-key.fault'), recording('missing-key.repaired')]);
const bookshop = await read('crates/teach/src/examples/bookshop.txt');

test('"When" stands below the cards, explains its subject, and follows the repair', async (t) => {
  const { page } = await openPage(t, { viewport: LAPTOP });
  await choose(page, { 'outputs.txt': fault });
  const moment = (/** @type {string} */ label) => page.locator(`.dg-canvas .dg-moment[aria-label*="${label}"]`);
  const box = await moment('Still failing').boundingBox();
  const cause = await page.locator('.dg-canvas .dg-app.is-broken, .dg-canvas .dg-app.is-look').first().boundingBox();
  assert.ok(cause.y + cause.height <= box.y && box.y + box.height <= LAPTOP.height);
  await moment('Still failing').click();
  await page.locator('.details .details-purpose').waitFor();
  await page.keyboard.press('Escape');

  await paste(page, repaired);
  await moment('Repair confirmed').waitFor();
  assert.equal(await moment('Still failing').count(), 0);
  await page.setViewportSize(PHONE);
  await moment('Repair confirmed').waitFor({ state: 'detached' });
});

for (const viewport of [LAPTOP, PHONE]) {
  test(`a selected card has "Open", and the breadcrumb ends at the level that is shown, at ${viewport.width} px`, async (t) => {
    const { page } = await openPage(t, { viewport });
    await paste(page, bookshop);
    const crumbs = () => page.locator('.breadcrumb > :not([aria-hidden])').allInnerTexts();
    const open = page.locator(viewport === PHONE ? '.details' : '.diagram').getByRole('button', { name: 'Open', exact: true });
    const card = page.locator('.dg-app[aria-label^="catalog"]');
    await card.waitFor();
    assert.equal(await page.locator('.open-level, .dg-moment').count(), 0, 'nothing is selected, and a list of pods dates too little');
    await card.press('Space');
    await open.waitFor();
    assert.deepEqual(await crumbs(), ['Cluster', 'books']);
    await (viewport === PHONE ? open.click() : open.press('Enter'));
    await page.locator('.breadcrumb [aria-current]', { hasText: 'catalog' }).waitFor();
    assert.deepEqual(await crumbs(), ['Cluster', 'books', 'catalog']);
    if (viewport === LAPTOP) await page.locator('.dg-canvas :focus').waitFor();
  });
}
