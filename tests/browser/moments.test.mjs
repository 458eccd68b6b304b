// Around the diagram: the strip with an incident's moments, the timeline that it opens, and "Open" on a selected card.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { addressBecomes, openPage, paste } from './browser.mjs';
import { choose, viewBecomes } from './lesson.mjs';

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 844 };
const read = (/** @type {string} */ path) => readFile(new URL(`../../${path}`, import.meta.url), 'utf8');
const recording = async (/** @type {string} */ name) => gunzipSync(await readFile(new URL(`../../lab/recordings/${name}.txt.gz`, import.meta.url))).toString();
const [fault, repaired] = await Promise.all([recording('missing-key.fault'), recording('missing-key.repaired')]);
const bookshop = await read('crates/teach/src/examples/bookshop.txt');

test('the strip stands below the diagram, opens the whole timeline, and follows the repair', async (t) => {
  const { page } = await openPage(t, { viewport: LAPTOP });
  await choose(page, { 'outputs.txt': fault });
  const strip = page.getByRole('button', { name: /Open the timeline$/ });
  await page.locator('.dg-canvas .dg-part').first().waitFor();
  assert.equal(await strip.locator('.moment-label').last().innerText(), 'Still failing');
  const [diagram, box] = [await page.locator('.dg-canvas').boundingBox(), await strip.boundingBox()];
  assert.ok(diagram.y + diagram.height <= box.y && box.y + box.height <= LAPTOP.height);

  await strip.press('Enter');
  await addressBecomes(page, /v=timeline/);
  await page.waitForFunction(() => {
    const [stage, lane] = ['.stage', '.dg-lane'].map((it) => document.querySelector(it)?.getBoundingClientRect());
    return stage && lane && lane.left >= stage.left && lane.right <= stage.right;
  });
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await viewBecomes(page, 'architecture');

  await paste(page, repaired);
  await strip.getByText('Repair confirmed').waitFor();
  assert.equal(await strip.getByText('Still failing').count(), 0);
  for (const viewport of [PHONE, { width: 1366, height: 600 }]) {
    await page.setViewportSize(viewport);
    await strip.waitFor({ state: 'hidden' });
  }
});

for (const viewport of [LAPTOP, PHONE]) {
  test(`a selected card has "Open", and the breadcrumb ends at the level that is shown, at ${viewport.width} px`, async (t) => {
    const { page } = await openPage(t, { viewport });
    await paste(page, bookshop);
    const crumbs = () => page.locator('.breadcrumb > :not([aria-hidden])').allInnerTexts();
    const open = page.locator(viewport === PHONE ? '.details' : '.diagram').getByRole('button', { name: 'Open', exact: true });
    const card = page.locator('.dg-app[aria-label^="catalog"]');
    await card.waitFor();
    assert.equal(await page.locator('.open-level, .moments').count(), 0, 'nothing is selected, and a list of pods dates too little');
    await card.press('Space');
    await open.waitFor();
    assert.deepEqual(await crumbs(), ['Cluster', 'books']);
    await (viewport === PHONE ? open.click() : open.press('Enter'));
    await page.locator('.breadcrumb [aria-current]', { hasText: 'catalog' }).waitFor();
    assert.deepEqual(await crumbs(), ['Cluster', 'books', 'catalog']);
    if (viewport === LAPTOP) await page.locator('.dg-canvas :focus').waitFor();
  });
}
