// A paste opens on the diagram: whole, readable, and with the first incident in it.
import assert from 'node:assert/strict';
import { readdir, readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { address, openPage, paste } from './browser.mjs';
import { corpus } from './corpus.mjs';
import { details, language, part, parts, press, together, viewBecomes } from './lesson.mjs';

const windows = [
  { width: 1366, height: 768 },
  { width: 1920, height: 1080 },
];
const folder = new URL('../corpus/real/', import.meta.url);
const errors = '25-client-errors';
const clusters = (await readdir(folder)).filter((it) => it !== 'mangled' && it !== errors).sort();
const refused = (await readdir(new URL(`${errors}/`, folder))).filter((it) => it.endsWith('__get_nodes'));
const cases = [
  ['the lesson', together],
  ...(await Promise.all(clusters.map(async (it) => [it, await corpus(it)]))),
  ...(await Promise.all(refused.map(async (it) => [it, await readFile(new URL(`${errors}/${it}/paste.txt`, folder), 'utf8')]))),
];

// Runs in the page: whether the diagram has been laid out for its current size.
function isSettled() {
  const canvas = /** @type {SVGSVGElement | null} */ (document.querySelector('.is-fitted .dg-canvas'));
  const room = canvas?.getBoundingClientRect();
  const [width, height] = (canvas?.dataset.size ?? '').split(' ').map(Number);
  return canvas && room && Math.abs(canvas.viewBox.baseVal.width - width) < 1 && Math.abs(room.width / room.height - width / height) < 0.01;
}

// Runs in the page: the layout errors of the diagram.
function faultsOfDiagram() {
  const canvas = document.querySelector('.dg-canvas');
  const room = canvas.getBoundingClientRect();
  const faults = [];
  const strip = document.querySelector('.moments')?.getBoundingClientRect().height ?? 0;
  if (room.width * (room.height + strip) < 0.6 * innerWidth * innerHeight) faults.push(`only ${room.width}×${room.height}`);
  const inside = (a, b) => a.left >= b.left - 1 && a.right <= b.right + 1 && a.top >= b.top - 1 && a.bottom <= b.bottom + 1;
  if (!inside(room, { left: 0, top: 0, right: innerWidth, bottom: innerHeight })) faults.push('outside the window');
  const texts = [...canvas.querySelectorAll('text')].filter((it) => it.textContent.trim()).map((it) => ({ it, box: it.getBoundingClientRect() }));
  for (const [at, { it, box }] of texts.entries()) {
    const name = `"${it.textContent.trim()}"`;
    const size = Number.parseFloat(getComputedStyle(it).fontSize) * it.getScreenCTM().a;
    if (size < 11.95) faults.push(`${name} has ${size} px`);
    const frame = it.parentElement.querySelector(':scope > rect:not(.dg-focus, .dg-meter-ground, .dg-meter-bar)');
    if (!inside(box, frame?.getBoundingClientRect() ?? room)) faults.push(`${name} leaves its box`);
    // The boxes of neighbouring lines include their leading, and may touch.
    const meets = (other) =>
      Math.min(box.right, other.right) - Math.max(box.left, other.left) > 1 && Math.min(box.bottom, other.bottom) - Math.max(box.top, other.top) > 3;
    for (const other of texts.slice(at + 1)) if (meets(other.box)) faults.push(`${name} overlaps "${other.it.textContent.trim()}"`);
  }
  for (const it of canvas.querySelectorAll('.dg-part > rect:not(.dg-focus)')) if (!inside(it.getBoundingClientRect(), room)) faults.push('a part is cut off');
  const cause = document.querySelector('.dg-step.is-cause');
  if (document.querySelector('.verdict-meta') && !(cause && inside(cause.getBoundingClientRect(), room))) faults.push('step 1 is not in it');
  return faults;
}

test('every scenario opens on the whole diagram, with its first incident, in both languages', async (t) => {
  const { page } = await openPage(t, { url: await address('http'), viewport: windows[0] });
  const faults = [];
  for (const [name, text] of cases) {
    await paste(page, text);
    await viewBecomes(page, 'architecture');
    for (const viewport of windows) {
      await page.setViewportSize(viewport);
      await page.waitForFunction(isSettled);
      await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
      for (const lang of ['中文', 'English']) {
        await language(page, lang).click();
        await page.locator(`html[lang^=${lang === 'English' ? 'en' : 'zh'}]`).waitFor();
        faults.push(...(await page.evaluate(faultsOfDiagram)).map((it) => `${name}, ${lang}, ${viewport.width}: ${it}`));
      }
    }
    await press(page, 'New diagnosis');
    await page.locator('.start').waitFor();
  }
  assert.deepEqual(faults, []);
});

test('the steps have the same numbers in the column and the drawing, and selecting a part moves nothing', async (t) => {
  const { page } = await openPage(t, { url: await address('http'), viewport: windows[0] });
  await paste(page, together);
  await page.waitForFunction(isSettled);
  await page.locator('.dg-step.is-cause').waitFor();
  const numbers = async (selector) => [...new Set(await page.locator(selector).allTextContents())].map((it) => it.trim()).sort();
  // The headline stands for the first step. Two steps are about the same API server, and only the first of them has a number.
  assert.deepEqual(await numbers('.dg-step-number'), ['1', '2', '3']);
  assert.deepEqual(await numbers('.verdict .chain-number'), ['2', '3']);

  const ghost = part(page, parts.ghost.en);
  const places = async () => [await page.locator('.dg-canvas').boundingBox(), await ghost.locator('.dg-box').boundingBox()];
  const before = await places();
  await ghost.click();
  await details(page).getByRole('heading', { level: 2 }).first().waitFor();
  assert.deepEqual(await places(), before);
});

test('the chip for the nodes opens their level, and Back leaves it', async (t) => {
  const { page } = await openPage(t, { url: await address('http'), viewport: windows[0] });
  await paste(page, await corpus('01-healthy-kubeadm-calico'));
  await part(page, /^3 nodes, .*collapsed/).focus();
  await page.keyboard.press('Enter');
  await part(page, /^cp-2/).waitFor();
  await page.locator('.dg-canvas :focus').waitFor();
  await page.goBack();
  await part(page, /^3 nodes, .*collapsed/).waitFor();
});

test('"Show less" folds what a chip has opened', async (t) => {
  const { page } = await openPage(t, { viewport: windows[0] });
  const rows = Array.from({ length: 70 }, (_, at) => `yard   crate${at}-5d8f7c6b94-x2x4z   1/1   Running   0   9d`);
  await paste(page, ['NAMESPACE   NAME   READY   STATUS   RESTARTS   AGE', ...rows].join('\n'));
  await part(page, /more.*collapsed/).click();
  await part(page, /^Show less/).click();
  await part(page, /more.*collapsed/).waitFor();
});
