// Nothing of a closed tab or a deleted session stays in the browser's storage, and open tabs keep their texts.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import { address, mapToLoopback, openPage, settled } from './browser.mjs';
import { choose, part, press, texts } from './lesson.mjs';
import { confirmDelete, dialog, held, openTab, reload, saveAs, stored } from './storage.mjs';

const HOST = 'tools.test';
mapToLoopback(HOST);
const addresses = {
  'plain HTTP': async () => (await address('http')).replace('127.0.0.1', HOST),
  'a file': () => address('file'),
};

// Makes sessionStorage refuse every text, so that a small one goes to the database as a large one does.
function refuseTexts() {
  const setItem = Storage.prototype.setItem;
  Storage.prototype.setItem = function (key, value) {
    if (value[0] === '=') throw new DOMException('full', 'QuotaExceededError');
    setItem.call(this, key, value);
  };
}

const node = (page) => part(page, /^xos-hnbk692u, .*Ready/);
const recordCount = async (page) => (await stored(page)).split('{"at":').length - 1;

async function recordsBecome(page, count) {
  for (const end = Date.now() + 20_000; (await recordCount(page)) !== count; await delay(50)) {
    assert.ok(Date.now() < end, `expected ${count} large texts in the database`);
  }
}

async function addText(page) {
  await choose(page, { 'nodes.txt': texts['get-nodes-wide.txt'] });
  await node(page).waitFor();
  await held(page, 1);
}

async function openWithLargeText(t, url) {
  const { page } = await openPage(t, { url, prepare: (context) => context.addInitScript(refuseTexts) });
  await addText(page);
  await recordsBecome(page, 1);
  return page;
}

for (const [place, addressOf] of Object.entries(addresses)) {
  test(`on ${place}, the next start deletes the text of a closed tab and keeps that of an open one`, async (t) => {
    const url = await addressOf();
    const page = await openWithLargeText(t, url);
    const closed = await openTab(page, url);
    await addText(closed);
    await recordsBecome(page, 2);
    await closed.close();
    const next = await openTab(page, url);
    await recordsBecome(next, 1);
    await next.close();
    await reload(page);
    await node(page).waitFor();
  });

  test(`on ${place}, nothing stays of a session that was saved, opened and deleted`, async (t) => {
    const url = await addressOf();
    const page = await openWithLargeText(t, url);
    await saveAs(page, 'Monday');
    await page.close();
    const second = await openTab(page, url);
    await second.getByRole('button', { name: /^Monday/ }).click();
    await node(second).waitFor();
    await held(second, 1);
    await press(second, 'Saved sessions');
    await confirmDelete(second, 'Delete: Monday');
    await dialog(second).getByText('No saved sessions.').waitFor();
    await second.close();
    const third = await openTab(page, url);
    await recordsBecome(third, 0);
    assert.doesNotMatch(await stored(third), /xos|nodes\.txt|Monday/);
  });

  test(`on ${place}, a tab that reloads while another one starts keeps its text`, async (t) => {
    const url = await addressOf();
    const page = await openWithLargeText(t, url);
    // Between leaving and coming back, the tab cannot answer, as during a slow reload.
    await page.goto('about:blank');
    const other = await openTab(page, url);
    await recordsBecome(other, 0);
    await page.goBack();
    await settled(page);
    await node(page).waitFor();
    await recordsBecome(other, 1);
  });

  test(`on ${place}, "Delete all stored data" also clears the other tabs`, async (t) => {
    const url = await addressOf();
    const { page } = await openPage(t, { url });
    await addText(page);
    const away = await openTab(page, url);
    await addText(away);
    await away.goto('about:blank');
    const deleting = await openTab(page, url);
    await press(deleting, 'Saved sessions');
    await confirmDelete(deleting, 'Delete all stored data');

    await page.getByText('All stored data was deleted in another tab.').waitFor();
    assert.equal(await node(page).count(), 1, 'the view remains');
    await node(page).press('Enter');
    await away.goBack();
    await away.getByRole('heading', { level: 1, name: /^Paste kubectl output/ }).waitFor();
    for (const tab of [page, away]) assert.doesNotMatch(await stored(tab), /xos|nodes\.txt/);

    // A tab that had nothing to delete stores its next diagnosis as usual.
    await deleting.keyboard.press('Escape');
    await addText(deleting);
    await reload(deleting);
    await node(deleting).waitFor();
  });
}

test('a tab that was suspended stores its text again when it is shown', async (t) => {
  const url = await address('http');
  const page = await openWithLargeText(t, url);
  const debug = await page.context().newCDPSession(page);
  await debug.send('Debugger.enable');
  const paused = new Promise((resolve) => debug.once('Debugger.paused', resolve));
  const resumed = debug.send('Runtime.evaluate', { expression: 'debugger' });
  await paused;
  const other = await openTab(page, url);
  await recordsBecome(other, 0);
  await debug.send('Debugger.resume');
  await resumed;
  // A headless browser shows all its tabs at once, so switching to this one is simulated.
  await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  await recordsBecome(other, 1);
  await other.close();
  await reload(page);
  await node(page).waitFor();
});

test('a text that no tab has any more is named, and the other texts are restored', async (t) => {
  const url = await address('http');
  const { page } = await openPage(t, { url });
  await addText(page);
  await page.evaluate(refuseTexts);
  await press(page, 'Add output');
  await choose(page, { 'pods.txt': texts['get-pods-kube-system.txt'] });
  await recordsBecome(page, 1);
  await page.goto('about:blank');
  const other = await openTab(page, url);
  await recordsBecome(other, 0);
  await other.close();
  await page.goBack();
  await page.getByText('Not restored after the reload: pods.txt. Add the text again.').waitFor();
  await node(page).waitFor();
  assert.equal(await page.getByRole('alert').count(), 0);
});
