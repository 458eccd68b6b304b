// The Copy buttons work on plain HTTP, where browsers have no clipboard API, and a failed copy is reported.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { address, mapToLoopback, openPage } from './browser.mjs';
import { press, together } from './lesson.mjs';
import { openShare, sharedLink } from './sharing.mjs';

const HOST = 'tools.test';
mapToLoopback(HOST);

async function openDiagnosis(t, host, script) {
  const url = (await address('http')).replace('127.0.0.1', host);
  const { page } = await openPage(t, { url, prepare: (context) => script && context.addInitScript(script) });
  await page.locator('textarea').fill(together);
  await page.getByRole('button', { name: 'Analyse' }).click();
  await page.locator('.diagram').waitFor();
  return page;
}

// Reads the clipboard as a user does, by pasting into another tab.
async function pasted(page) {
  const tab = await page.context().newPage();
  await tab.setContent('<textarea></textarea>');
  await tab.locator('textarea').press('ControlOrMeta+V');
  const text = await tab.locator('textarea').inputValue();
  await tab.close();
  return text;
}

const hasFocus = (button) => button.evaluate((it) => it === document.activeElement);
const failure = (page) => page.getByRole('alert').filter({ hasText: 'Not copied' });

test('on plain HTTP, a command is copied and its button keeps the focus', async (t) => {
  const page = await openDiagnosis(t, HOST);
  assert.equal(await page.evaluate(() => typeof navigator.clipboard), 'undefined');
  const button = page.locator('.command-copy').first();
  await button.press('Enter');
  await button.getByText('Copied').waitFor();
  assert.ok(await hasFocus(button));
  assert.equal(await pasted(page), await page.locator('.command code').first().textContent());
  assert.equal(await page.locator('.copy-source').count(), 0);
});

test('on plain HTTP, copying works inside a dialog', async (t) => {
  const page = await openDiagnosis(t, HOST);
  await press(page, 'Add output');
  const command = page.getByRole('dialog').locator('.command:visible').first();
  await command.getByRole('button').click();
  await command.getByText('Copied').waitFor();
  assert.ok(await hasFocus(command.getByRole('button')));
  assert.equal(await pasted(page), await command.locator('code').textContent());
});

test('on plain HTTP, a link is copied with its headline', async (t) => {
  const page = await openDiagnosis(t, HOST);
  const dialog = await openShare(page);
  await dialog.getByRole('button', { name: 'Copy link' }).click();
  await dialog.getByRole('button', { name: 'Copied' }).waitFor();
  const [headline, link] = (await pasted(page)).split('\n');
  assert.match(headline, /^Porthole: etcd is missing/);
  assert.equal(link, await sharedLink(page));
});

test('if the selection cannot be copied either, a message says so until a copy works', async (t) => {
  const page = await openDiagnosis(t, HOST, () => {
    document.execCommand = () => false;
  });
  const button = page.locator('.command-copy').first();
  await button.click();
  await failure(page).waitFor();
  assert.equal(await button.innerText(), 'Copy');
  await page.evaluate(() => delete document.execCommand);
  await button.click();
  await failure(page).waitFor({ state: 'detached' });
});

test('if the clipboard refuses, the message is shown above an open dialog', async (t) => {
  const page = await openDiagnosis(t, '127.0.0.1', () => {
    navigator.clipboard.writeText = () => Promise.reject(new DOMException('denied', 'NotAllowedError'));
  });
  await press(page, 'Add output');
  await page.getByRole('dialog').locator('.command-copy:visible').first().click();
  await failure(page).getByRole('button', { name: 'Close' }).click();
  await failure(page).waitFor({ state: 'detached' });
  assert.equal(await page.getByRole('dialog').count(), 1);
});
