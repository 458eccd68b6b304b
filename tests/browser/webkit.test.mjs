// The page in WebKit, opened from disk: reading, drawing, explaining and sharing.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { address } from './browser.mjs';
import { together } from './lesson.mjs';
import { watchedWindow } from './webkit.mjs';

const [control, all, cut, insert] = ['\uE009', 'a', 'x', 'v'];

const notShown = '.diagram .is-not-shown > .dg-endpoint, .diagram .is-not-shown > .dg-box, .diagram .dg-note';

// Whether a screenshot shows dots along the top edge of a shape.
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

  // Use the clipboard, which a page may only write to in response to a user action.
  await page.evaluate((text) => {
    const area = document.querySelector('textarea');
    area.value = text;
    // Without the event, the next rendering would empty the field.
    area.dispatchEvent(new Event('input', { bubbles: true }));
    area.focus();
  }, together);
  await page.press(control, all);
  await page.press(control, cut);
  await page.press(control, insert);
  await page.until(() => document.querySelector('.verdict'));
  await page.until(() => /^etcd is missing on xos-hnbk692u/.test(document.title));

  await page.until(() => document.querySelector('.diagram [role=button]'));

  // Parts that the input does not show have a dotted outline. When zoomed out, short dashes of non-zero length would vanish in WebKit.
  await page.untilSeen(isDotted, notShown);

  await page.evaluate(() => document.getElementById('share').click());
  await page.until(() => document.querySelector('.share[aria-busy=false] .share-link'));
  const link = await page.evaluate(() => document.querySelector('.share-more').querySelector('textarea').value);
  assert.match(link, /^#d=1d\./);
  assert.deepEqual(await page.problems(), []);
  await page.goto(url + link);
  await page.until(() => /^etcd is missing on xos-hnbk692u/.test(document.title));
  assert.deepEqual(await page.problems(), []);
});
