// The page in the engine of Safari, from the disk: it reads, draws, explains and shares.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { address } from './browser.mjs';
import { together } from './lesson.mjs';
import { watchedWindow } from './webkit.mjs';

const [control, all, cut, insert] = ['\uE009', 'a', 'x', 'v'];

const notShown = '.diagram .is-not-shown > .dg-endpoint, .diagram .is-not-shown > .dg-box, .diagram .dg-note';

// Whether dots can be seen along the upper edge of a shape, in a picture of the window.
async function isDotted(png, selector) {
  const shape = document.querySelector(selector);
  if (!shape) return false;
  const { x, y, width } = shape.getBoundingClientRect();
  const image = await createImageBitmap(new Blob([Uint8Array.from(atob(png), (it) => it.charCodeAt(0))]));
  const context = new OffscreenCanvas(image.width, image.height).getContext('2d');
  context.drawImage(image, 0, 0);
  return [-1, 0, 1].some((row) => {
    const edge = new Uint32Array(context.getImageData(Math.round(x), Math.round(y) + row, Math.round(width), 1).data.buffer);
    return edge.filter((color, at) => at > 0 && color !== edge[at - 1]).length > width / 5;
  });
}

test('paste, headline, fault, picture and a shared link', async (t) => {
  const url = await address('file');
  const page = await watchedWindow(t);
  await page.goto(url);
  await page.until(() => !document.querySelector('#boot-loading'));
  assert.equal(await page.evaluate(() => document.querySelector('#boot-notice').hidden), true);

  // By way of the clipboard, which a page may only fill at a reader's wish.
  await page.evaluate((text) => {
    const area = document.querySelector('textarea');
    area.value = text;
    area.focus();
  }, together);
  await page.press(control, all);
  await page.press(control, cut);
  await page.press(control, insert);
  await page.until(() => document.querySelector('.verdict'));
  await page.until(() => /^etcd is missing on xos-hnbk692u/.test(document.title));

  await page.until(() => document.querySelector('.diagram [role=button]'));

  // What the text does not show has a dotted outline. From afar, dashes that are short but not of no length would vanish here.
  await page.untilSeen(isDotted, notShown);

  await page.evaluate(() => [...document.querySelectorAll('button')].find((it) => it.textContent === 'Share a link').click());
  await page.until(() => document.querySelector('.share-link textarea'));
  const link = await page.evaluate(() => document.querySelector('.share-link textarea').value);
  assert.match(link, /^#d=1d\./);
  assert.deepEqual(await page.problems(), []);
  await page.goto(url + link);
  await page.until(() => /^etcd is missing on xos-hnbk692u/.test(document.title));
  assert.deepEqual(await page.problems(), []);
});
