// Sharing from a page that was opened from a file, and opening the result as its recipient would.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { eventually, openPage, paste } from './browser.mjs';
import { details, findings, openLesson, part, parts } from './lesson.mjs';
import { openShare, saveShared, shareOptions, shareReady } from './sharing.mjs';

/** @typedef {import('playwright-core').Page} Page */

/** @param {Page} page */
async function copyMessage(page) {
  await (await shareReady(page)).getByRole('button', { name: 'Copy link' }).click();
  await eventually(page, async () => (await navigator.clipboard.readText()).includes('#d='));
  return page.evaluate(() => navigator.clipboard.readText());
}

/** @param {Page} page */
async function questions(page) {
  await page.locator('.question').first().waitFor();
  return page.locator('.question-ask, .choices').allTextContents();
}

test('homework opens on its questions from a message, a file and a page', async (t) => {
  const { page: trainer } = await openLesson(t, { scheme: 'file' });
  await trainer.evaluate(() => location.assign('#v=lesson;set=3'));
  const asked = await questions(trainer);
  await trainer.getByRole('button', { name: 'Link for the class' }).click();
  const message = await copyMessage(trainer);
  assert.doesNotMatch(message.split('#')[0], /etcd/);
  const [file, copy] = [await saveShared(trainer, 'Porthole file'), await saveShared(trainer, 'Save as a page')];
  /** @type {[import('./browser.mjs').Options, (page: Page) => unknown][]} */
  const forms = [
    [{ scheme: 'file' }, (page) => paste(page, `Ana 09:12\n${message}\nDue on Friday`)],
    [{ scheme: 'file' }, (page) => page.locator('input[type=file]').setInputFiles(file)],
    [{ url: pathToFileURL(copy).href }, () => {}],
  ];
  for (const [options, open] of forms) {
    const { page } = await openPage(t, options);
    await open(page);
    assert.deepEqual(await questions(page), asked);
    assert.doesNotMatch(await page.title(), /etcd/);
    assert.equal(await findings(page).count(), 0);
  }
});

test('a diagnosis opens from a message at its selection, and is only offered beside output', async (t) => {
  const { page: sender } = await openLesson(t, { scheme: 'file' });
  await part(sender, parts.ghost.en).click();
  await openShare(sender);
  const message = await copyMessage(sender);
  assert.match(message, /^Porthole: etcd is missing/);
  assert.match(await sender.locator('#modal').innerText(), /Save as a page.*Cop(y link|ied)/s);
  assert.equal(await sender.getByText('QR code').count(), 0);

  const { page } = await openPage(t, { scheme: 'file' });
  await paste(page, `Can you look? ${message} Thanks!`);
  await details(page).getByRole('heading', { name: 'etcd' }).first().waitFor();

  const { page: other } = await openPage(t, { scheme: 'file' });
  await paste(other, `${message}\n\nNAME     READY   STATUS             RESTARTS   AGE\ndock-0   0/1     CrashLoopBackOff   9          2h\n`);
  await eventually(other, () => document.title.includes('dock-0'));
  await other.getByRole('button', { name: 'Open the link instead' }).click();
  await eventually(other, () => document.title.includes('etcd is missing'));
});

test('the address of a hosted page is kept, and gives whole links', async (t) => {
  const { page } = await openLesson(t, { scheme: 'file' });
  await shareOptions(page);
  await page.getByLabel("Address of your team's Porthole").fill('https://porthole.test/team/');
  await page.keyboard.press('Enter');
  await page.locator('.share .is-primary', { hasText: 'Copy link' }).waitFor();
  await page.reload();
  await openShare(page);
  assert.match(await copyMessage(page), /^Porthole: etcd is missing.*\nhttps:\/\/porthole\.test\/team\/#d=1d\./);
});

test('a page that only this machine can reach first offers a page that opens without it', async (t) => {
  const { page: sender } = await openLesson(t);
  await openShare(sender);
  const buttons = await sender.locator('.share-buttons').getByRole('button').allInnerTexts();
  assert.deepEqual(buttons, ['Save as a page', 'Copy link', 'Copy summary']);
  const copy = await saveShared(sender, 'Save as a page');
  assert.doesNotMatch(await copyMessage(sender), /127\.0\.0\.1/);
  const { page } = await openPage(t, { url: pathToFileURL(copy).href });
  await eventually(page, () => document.title.includes('etcd is missing'));
});
