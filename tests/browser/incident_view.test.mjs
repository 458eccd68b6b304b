// The stages of an incident in the inspector, and the font sizes of every view.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { openPage, paste } from './browser.mjs';
import { details, openStages, showView } from './lesson.mjs';

const rule = (path) => readFile(new URL(`../rules/${path}.txt`, import.meta.url), 'utf8');
const view = (page) => page.locator('.fault');

// The font size of all visible text in screen pixels, including the scaling of diagrams.
const smallest = (page) =>
  page.evaluate(() => {
    const sizes = [];
    const texts = document.createTreeWalker(document.querySelector('.stage'), NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const element = /** @type {Element} */ (texts.currentNode.parentElement);
      if (!texts.currentNode.textContent.trim() || !element.checkVisibility() || element.closest('.sr-only')) continue;
      const scale = element instanceof SVGGraphicsElement ? element.getScreenCTM().a : 1;
      sizes.push([Number.parseFloat(getComputedStyle(element).fontSize) * scale, texts.currentNode.textContent.trim()]);
    }
    return sizes.sort((a, b) => a[0] - b[0])[0];
  });

// Runs in the page: whether the diagram, if there is one, has been laid out for its current size.
function isFitted() {
  const canvas = /** @type {SVGSVGElement} */ (document.querySelector('.stage svg.dg-canvas'));
  if (!canvas) return true;
  const [room, shown] = [canvas.getBoundingClientRect(), canvas.viewBox.baseVal];
  const hasCamera = Math.abs(shown.width / shown.height - room.width / room.height) < 0.01;
  // A diagram that was laid out for a smaller size is magnified until the new layout arrives.
  return hasCamera && (!canvas.closest('.is-fitted') || room.width < 1.5 * shown.width);
}

test('a pod that cannot start shows how far it got, and what is missing', async (t) => {
  const { page } = await openPage(t);
  await paste(page, await rule('config-error/fires-secret-absent'));
  await openStages(page);
  await view(page).getByText('Pod startup:').waitFor();
  assert.equal(await view(page).locator('.is-steps .is-failed .fault-name').innerText(), 'Configured');
  assert.equal(await view(page).locator('.is-steps .is-done').count(), 5);
  assert.equal(await view(page).locator('.is-cards .is-failed .fault-name').innerText(), 'smtp-login');
  await view(page).getByRole('button', { name: 'Volumes' }).click();
  await view(page).getByText('The kubelet mounts all volumes').waitFor();
  await view(page).getByRole('button', { name: 'smtp-login', exact: true }).click();
  await details(page).getByRole('heading', { level: 2, name: 'smtp-login' }).waitFor();
});

test('one event highlights one step, and input without a node still has a diagram', async (t) => {
  const { page } = await openPage(t);
  await paste(page, '  Warning  FailedScheduling  38s (x10 over 3m)  default-scheduler  0/1 nodes are available: 1 Insufficient cpu.\n');
  await openStages(page);
  assert.equal(await view(page).locator('.is-steps .is-failed .fault-name').innerText(), 'Scheduled');
  assert.equal(await view(page).locator('.is-steps .is-unseen').count(), 7);
});

test('a Service without endpoints is a broken hop, and every later hop has a test command', async (t) => {
  const { page } = await openPage(t);
  await paste(page, await rule('svc-no-endpoints/fires-none'));
  await openStages(page);
  assert.equal(await view(page).locator('.is-way .is-failed').count(), 1);
  const unseen = await view(page).locator('.is-way .is-unseen').count();
  assert.ok(unseen > 0 && unseen === (await view(page).locator('.is-way .is-unseen .command').count()));
});

test('no text in any view is initially smaller than 12 pixels, on a phone or a laptop', async (t) => {
  const { page } = await openPage(t, { viewport: { width: 390, height: 844 } });
  await paste(page, await rule('pod-terminating-node-lost/fires-not-ready'));
  await page.locator('.dg-canvas .dg-part').first().waitFor();
  for (const viewport of [
    { width: 390, height: 844 },
    { width: 1366, height: 768 },
  ]) {
    await page.setViewportSize(viewport);
    // Only views that have content are in the menu.
    const names = await page.locator('.stage-bar [id^=tab-]').evaluateAll((all) => all.map((it) => it.id));
    assert.ok(names.includes('tab-architecture') && names.includes('tab-table'), `${names}`);
    for (const name of names) {
      await showView(page, name.replace('tab-', ''));
      await page.locator('.dg-canvas .dg-part, div.no-picture, .table-view, .terminal').first().waitFor();
      await page.waitForFunction(isFitted);
      const [size, text] = await smallest(page);
      assert.ok(size >= 11.95, `${viewport.width}, ${name}: “${text}” has ${size} px`);
    }
  }
});
