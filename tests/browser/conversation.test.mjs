// A mistaken paste can be taken back, a fix is followed by its check, and equal faults share a row.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { openPage, paste, settled } from './browser.mjs';
import { choose, press, unfold } from './lesson.mjs';

const header = '$ kubectl get pods -n shop\nNAME                   READY   STATUS             RESTARTS      AGE\n';
const row = (name) => `${name}-5d8f7c6b9-2x4kz   0/1     CrashLoopBackOff   12 (3m ago)   40m\n`;
const crashing = header + row('cart');
const next = (page) => page.locator('.verdict-next .command code');

test('pasting the command keeps the question open, and Undo takes back a paste', async (t) => {
  const { page } = await openPage(t);
  await paste(page, crashing);
  await page.locator('.receipt', { hasText: 'Read 1 pod' }).waitFor();
  const command = await next(page).innerText();
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, command);
  await page.locator('.receipt', { hasText: 'That is the command' }).waitFor();
  assert.equal(await next(page).innerText(), command);

  for (const undo of [() => page.locator('.receipt').getByRole('button', { name: 'Undo' }).click(), () => page.keyboard.press('Control+z')]) {
    await paste(page, `$ ${command}\nFATAL dial tcp: lookup db on 10.96.0.10:53: no such host\n`);
    await page.locator('.verdict h3', { hasText: 'cannot resolve db' }).waitFor();
    await undo();
    await page.locator('.verdict h3', { hasText: 'is crash-looping' }).waitFor();
    await settled(page);
    assert.equal(await next(page).innerText(), command);
  }
  await press(page, 'New diagnosis');
  await page.locator('.start').waitFor();
});

test('a fix is followed by the check of its repair', async (t) => {
  const { page } = await openPage(t);
  await paste(page, `${crashing}$ kubectl logs -n shop cart-5d8f7c6b9-2x4kz --previous\nModuleNotFoundError: No module named 'flask'\n`);
  const check = page.locator('.verdict-next.is-check');
  await check.getByText('Check the repair').waitFor();
  assert.equal(await next(page).innerText(), 'kubectl get pods -n shop');
  await paste(page, `${header}cart-6c9d7f5b8-7q2mz   1/1     Running            0             2m\n`);
  await page.locator('.verdict h3', { hasText: /^Resolved: .*flask/ }).waitFor();
});

test('equal faults share a row, and a text without nodes offers no view of them', async (t) => {
  const { page } = await openPage(t);
  await paste(page, header + ['cart', 'mail', 'menu'].map(row).join(''));
  await page.locator('.incident-group > summary', { hasText: '3 workloads keep crashing' }).click();
  await page.locator('.incident-row', { hasText: 'menu' }).click();
  await page.locator('.verdict h3', { hasText: 'menu is crash-looping' }).waitFor();
  assert.equal(await page.locator('#tab-nodes, #tab-whatif').count(), 0);
});

test('Esc returns the focus to where a panel was opened', async (t) => {
  const { page } = await openPage(t);
  await choose(page, { 'shop.txt.gz': await readFile(new URL('../../lab/recordings/redis-full.fault.txt.gz', import.meta.url)) });
  await (await unfold(page, '.incident-more')).locator('.sequence li').first().waitFor();
  const isFocused = (locator) => locator.evaluate((it) => new Promise((done) => requestAnimationFrame(() => done(it === document.activeElement))));
  await press(page, 'Open the log');
  await page.locator('.log input').first().focus();
  await page.keyboard.press('Escape');
  await page.locator('.log').waitFor({ state: 'detached' });
  assert.ok(await isFocused(page.getByRole('button', { name: 'Open the log' }).first()));

  await page.locator('.dg-part[role][tabindex="0"]').first().focus();
  await page.keyboard.press('Space');
  await page.locator('.details-back').focus();
  await page.keyboard.press('Escape');
  await page.locator('.details.is-open').waitFor({ state: 'detached' });
  await page.waitForFunction(() => document.activeElement?.closest('.stage'));
});
