// Shared links, pages and files show the same result elsewhere, without network requests.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { manyFaults } from '../../bench/inputs/many-faults.mjs';
import { address, addressBecomes, openPage, paste, titleBecomes } from './browser.mjs';
import { large } from './clusters.mjs';
import { choose, details, findings, linesCome, openLesson, openStages, part, parts, showView } from './lesson.mjs';
import { closeShare, openShare, saveShared, sharedLink, sharedText } from './sharing.mjs';

const WHOLE = 'The whole diagnosis';
const layer = (page) => page.getByRole('dialog', { name: /^(Share|分享)$/ });

// What the page shows about the cluster, without line numbers, because a link omits the lines that no rule reads.
const told = async (page) => {
  await findings(page).waitFor();
  await linesCome(page);
  const told = await findings(page).innerText();
  return told
    .replace(/^Shared snapshot.*$|^Read .*\s+Undo$|^\d+$/gm, '')
    .replace(/\n+/g, '\n')
    .trim();
};

/** @param {import('playwright-core').Page} page @param {string} [scope] */
async function link(page, scope) {
  await openShare(page, scope);
  const text = await sharedLink(page);
  await closeShare(page);
  return text;
}

async function take(page, name, scope) {
  await openShare(page, scope);
  const path = await saveShared(page, name);
  await closeShare(page);
  return path;
}

test('a link shows what its sender saw: picture, causes, selection, view and language', async (t) => {
  const { page } = await openLesson(t, { isHosted: true });
  await part(page, parts.ghost.en).click();
  const address = await link(page, WHOLE);
  assert.ok(address.length <= 1200, `${address.length} characters`);
  // The inspector covers the findings.
  await page.keyboard.press('Escape');
  const here = await told(page);
  const { page: there } = await openPage(t, { url: address, lang: 'zh-CN' });
  await there.locator('.diagram').waitFor();
  await details(there).getByRole('heading', { name: 'etcd' }).first().waitFor();
  await there.keyboard.press('Escape');
  assert.equal(await told(there), here);
  await there.getByText('Shared snapshot').waitFor();
  // The URL is kept, so that the page can be reloaded.
  await addressBecomes(there, /#d=1d\./);
  await there.reload();
  await there.locator('.diagram').waitFor();
  await there.keyboard.press('Escape');
  assert.equal(await told(there), here);
});

test('dismissals are shared', async (t) => {
  const { page } = await openLesson(t, { isHosted: true });
  await findings(page).locator('.incident-more > summary').click();
  await findings(page).getByRole('button', { name: 'Dismiss' }).first().click();
  await page.getByLabel('Reason for dismissing').fill('known since May');
  await page.keyboard.press('Enter');
  await findings(page).getByText('known since May').waitFor();
  const { page: there } = await openPage(t, { url: await link(page) });
  await findings(there).getByText('known since May').waitFor();
});

test('a truncated or altered link shows an error and no cluster', async (t) => {
  const { page } = await openLesson(t, { isHosted: true });
  const whole = (await link(page, WHOLE)).replace(/&.*$/, '');
  const altered = whole.slice(0, 500) + (whole[500] === 'A' ? 'B' : 'A') + whole.slice(501);
  for (const { url, words } of [
    { url: whole.slice(0, 700), words: /truncated at character \d+ of/ },
    { url: altered, words: /altered in transit/ },
    { url: whole.replace('1d.', '9x.'), words: /newer version/ },
  ]) {
    const { page: there } = await openPage(t, { url });
    await there.getByText(words).waitFor();
    assert.equal(await there.locator('.diagram').count(), 0);
  }
});

test('a link for a large cluster carries only its incidents', async (t) => {
  const { page } = await openPage(t, { isHosted: true });
  await paste(page, large(500));
  const title = await titleBecomes(page, /20 pods of web-399 are crash-looping/);
  const fault = async (/** @type {import('playwright-core').Page} */ of) => (await openStages(of)).locator('.fault-name, .fault-note').allInnerTexts();
  const address = await link(page, WHOLE);
  assert.ok(address.length <= 8000, `${address.length} characters`);
  const { page: there } = await openPage(t, { url: address });
  await there.getByText('Shared excerpt').click();
  await there.getByText(/The sender's text has [\d,]+ lines, 8,?000 pods and 500 nodes/).waitFor();
  await titleBecomes(there, title);
  assert.deepEqual(await fault(there), await fault(page));
  await there.keyboard.press('Escape');
  await findings(there).getByText('CrashLoopBackOff').first().waitFor();
});

test('a page with an embedded diagnosis runs from a file and has the same content policy', async (t) => {
  const { page } = await openLesson(t, { isHosted: true });
  const here = await told(page);
  const path = await take(page, 'Save as a page', WHOLE);
  const { page: there } = await openPage(t, { url: pathToFileURL(path).href });
  await showView(there, 'architecture');
  await there.locator('.diagram').waitFor();
  assert.equal(await told(there), here);
  const policy = (html) => html.match(/Content-Security-Policy" content="([^"]*)"/)[1];
  const original = await readFile(new URL('../../dist/porthole.html', import.meta.url), 'utf8');
  const handed = await readFile(path, 'utf8');
  assert.equal(policy(handed), policy(original));
  // It can be shared again.
  const again = await take(there, 'Save as a page');
  assert.ok((await readFile(again, 'utf8')) === handed, 'the page changes when it is handed on again');
});

test('a Porthole file and a pasted link open like any text', async (t) => {
  const { page } = await openLesson(t, { isHosted: true });
  const here = await told(page);
  const file = await readFile(await take(page, 'Porthole file', WHOLE));
  const text = await link(page, WHOLE);
  const { page: there } = await openPage(t, { scheme: 'file' });
  await choose(there, { 'lesson.porthole': file });
  await showView(there, 'architecture');
  await there.locator('.diagram').waitFor();
  assert.equal(await told(there), here);
  const { page: third } = await openPage(t, { url: await address('http') });
  await paste(third, text);
  await showView(third, 'architecture');
  await third.locator('.diagram').waitFor();
  assert.equal(await told(third), here);
});

test('the shared text can be reviewed, and masked text is in neither link nor file', async (t) => {
  const { page } = await openPage(t, { isHosted: true });
  await paste(page, await readFile(new URL('../sharing/masks/unrecognised.txt', import.meta.url), 'utf8'));
  assert.match(await sharedText(page), /LEAK_\*open<sesame>/);
  const field = layer(page).getByRole('textbox', { name: 'Text to mask' });
  for (const text of ['leakcorp', 'LEAK_*open<sesame>', 'absent']) {
    await field.fill(text);
    await field.press('Enter');
  }
  await layer(page).getByText('not found, or already masked').waitFor();
  assert.match(await sharedText(page), /cannot open the vault with masked2/);
  await closeShare(page);
  for (const url of [await link(page), pathToFileURL(await take(page, 'Save as a page')).href]) {
    assert.doesNotMatch(url, /leakcorp/);
    const { page: there } = await openPage(t, { url });
    await findings(there).getByText('masked1-api').first().waitFor();
    await linesCome(there);
    assert.doesNotMatch(await there.locator('body').innerText(), /leak/i);
  }
  await openShare(page);
  await layer(page).getByRole('button', { name: 'Stop masking leakcorp' }).click();
  assert.match(await sharedText(page), /leakcorp-api-0/);
});

test('the dialog starts with few buttons, and "Hide names" replaces the names of nodes', async (t) => {
  const { page } = await openLesson(t, { isHosted: true });
  const buttons = await (await openShare(page)).getByRole('button').allInnerTexts();
  assert.deepEqual(buttons, ['Show all text', 'Mask another', 'Copy link', 'Save as a page', 'Copy summary']);
  assert.match(await sharedText(page), /xos-hnbk692u/);
  await layer(page).getByLabel('Hide names').check();
  const hidden = await sharedText(page);
  assert.match(hidden, /kube-apiserver-node/);
  assert.doesNotMatch(hidden, /hnbk692u/);
});

test('a slow link can be cancelled, and the page answers again', async (t) => {
  const { page } = await openPage(t, { isHosted: true });
  await choose(page, { 'cluster.txt': Buffer.from(manyFaults(60)) });
  const title = await titleBecomes(page, /depot|shop|tickets/);
  await page.locator('#share').click();
  await layer(page).getByLabel('What to share').selectOption({ label: WHOLE });
  await layer(page).getByRole('progressbar').waitFor();
  await layer(page).getByRole('button', { name: 'Cancel' }).click();
  await layer(page).waitFor({ state: 'detached' });
  const { page: there } = await openPage(t, { url: await link(page) });
  await titleBecomes(there, title);
});
