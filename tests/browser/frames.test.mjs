// The open incident, the letters of the others, and the arrows that the text only suggests.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPage, paste } from './browser.mjs';
import { read } from './florist.mjs';

const [listing] = (await read('tests/diagrams/application/services-and-revisions.txt')).split('#= ');

/** @param {import('node:test').TestContext} t */
async function opened(t) {
  const { page } = await openPage(t, { viewport: { width: 1366, height: 650 } });
  await paste(page, listing);
  await page.locator('.diagram .dg-letter-sign').first().waitFor();
  return page;
}

test('other incidents have the same letters in the diagram and in the column', async (t) => {
  const page = await opened(t);
  const inColumn = () => page.locator('.incident-letter').evaluateAll((all) => all.map((it) => it.getAttribute('data-letter')));
  assert.deepEqual((await page.locator('.diagram .dg-letter-sign').allTextContents()).sort(), ['B', 'C']);
  assert.deepEqual(await inColumn(), ['B', 'C']);
  await page.locator('.incident-row', { hasText: 'tickets' }).click();
  await page.locator('.diagram .dg-letter-sign', { hasText: 'A' }).waitFor();
  assert.deepEqual(await inColumn(), ['A', 'C']);
});

test('the incident can be set aside, and comes back', async (t) => {
  const page = await opened(t);
  const button = page.getByRole('button', { name: 'Architecture only' });
  await page.locator('#views-open').click();
  await button.click();
  await page.locator('.diagram .dg-letter-sign').first().waitFor({ state: 'detached' });
  assert.equal(await page.locator('.diagram :is(.dg-step-number, .dg-reason)').count(), 0);
  assert.match(await page.locator('.verdict h3').innerText(), /storefront/);
  await button.click();
  await page.locator('.diagram .dg-step-number').waitFor();
});

test('a dotted arrow and a placeholder explain themselves', async (t) => {
  const page = await opened(t);
  const inspector = page.locator('.details .explanation');
  const middle = await page
    .locator('.diagram .dg-edge.is-unknown .dg-edge-line')
    .first()
    .evaluate((/** @type {SVGPathElement} */ line) => {
      const { x, y } = line.getPointAtLength(line.getTotalLength() / 2).matrixTransform(line.getScreenCTM() ?? undefined);
      return { x, y };
    });
  await page.mouse.click(middle.x, middle.y);
  await inspector.getByText('Their names suggest').waitFor();
  assert.match(await inspector.locator('h2').innerText(), /^ferry-(\w+) → \1$/);
  await page
    .locator('.diagram')
    .getByRole('button', { name: /^Settings/ })
    .click();
  await inspector.getByText('Pods that wait').waitFor();
});
