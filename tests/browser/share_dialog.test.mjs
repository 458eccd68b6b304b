// The sender's choices in the Share dialog, and what each shared form then shows to its recipient.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { openPage, paste, titleBecomes } from './browser.mjs';
import { fault, read, runCheck } from './florist.mjs';
import { choose, press } from './lesson.mjs';
import { openShare, saveShared, sharedLink, sharedText, shareReady } from './sharing.mjs';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {import('node:test').TestContext} TestContext */

const input = await read('tests/sharing/cover.txt');
const NODES = '$ kubectl get nodes\nNAME     STATUS   ROLES    AGE   VERSION\ndock-1   Ready    <none>   9d    v1.33.1\n';
const pod = (namespace, state) => `$ kubectl get pods -n ${namespace}\nNAME      READY   STATUS             RESTARTS   AGE\ncrane-0   ${state}\n`;
const [CRASHING, RUNNING] = ['0/1     CrashLoopBackOff   9          2h', '1/1     Running            9          3h'];

/** Opens the page with a diagnosis of the pod crane-0. @param {TestContext} t @param {string} text */
async function diagnosing(t, text) {
  const { page } = await openPage(t, { isHosted: true });
  await paste(page, text);
  await titleBecomes(page, /crane-0/);
  await page.locator('.dg-canvas').waitFor();
  return page;
}

/** Each form is made in the sender's page, and opened in a new profile. @type {Record<string, (t: TestContext, sender: Page) => Promise<Page>>} */
const receive = {
  link: async (t, sender) => (await openPage(t, { url: await sharedLink(sender), isHosted: true })).page,
  'saved page': async (t, sender) => (await openPage(t, { url: pathToFileURL(await saveShared(sender, 'Save as a page')).href })).page,
  async 'Porthole file'(t, sender) {
    const { page } = await openPage(t);
    await page.locator('input[type=file]').setInputFiles(await saveShared(sender, 'Porthole file'));
    return page;
  },
};

/** All text that a recipient has. @param {Page} page */
async function receivedText(page) {
  await openShare(page, 'Everything, masked');
  return sharedText(page);
}

/** Saves the diagram as SVG, and resolves to its source and its visible words. @param {Page} page */
async function savedSvg(page) {
  const source = await readFile(await saveShared(page, 'Whole diagram: SVG'), 'utf8');
  const blank = await page.context().newPage();
  await blank.goto(`data:image/svg+xml;base64,${Buffer.from(source).toString('base64')}`);
  assert.ok(await blank.evaluate(() => document.documentElement instanceof SVGSVGElement && !document.querySelector('parsererror')), source);
  const words = await blank.evaluate(() => [...document.querySelectorAll('text')].filter((it) => it.getBBox().width > 0).map((it) => it.textContent));
  await blank.close();
  return { source, words: words.join(' ') };
}

for (const { quote, survives } of [
  { quote: 'permission denied', survives: false },
  { quote: 'leakcorp-notes', survives: true },
]) {
  test(`a struck quote leaves the link, and the dialog says that the diagnosis ${survives ? 'survives' : 'changes'}`, async (t) => {
    const { page } = await openPage(t, { isHosted: true });
    await choose(page, { 'leakcorp-notes.txt': input });
    const verdict = (/** @type {Page} */ of) => of.locator('.verdict-meta').innerText();
    const outcome = async () => (await shareReady(page)).locator('.share-outcome').innerText();
    const box = (await openShare(page)).locator('.share-quotes').getByRole('checkbox', { name: quote });
    assert.ok((await receivedText(await receive.link(t, page))).includes(quote));
    await box.uncheck();
    assert.match(await outcome(), survives ? /same diagnosis/ : /different diagnosis/);
    assert.ok(await box.evaluate((it) => it === document.activeElement), 'the box keeps the focus');
    const recipient = await receive.link(t, page);
    assert.equal((await verdict(recipient)) === (await verdict(page)), survives);
    assert.ok(!(await receivedText(recipient)).includes(quote));
    await box.check();
    assert.match(await outcome(), /same diagnosis/);
  });
}

test('a typed mask counts without a second click', async (t) => {
  const page = await diagnosing(t, input);
  await (await openShare(page)).getByLabel('Text to mask').fill('crane');
  await press(page, 'Copy link');
  await page.getByRole('button', { name: 'Copied' }).waitFor();
  const [headline, url] = (await page.evaluate(() => navigator.clipboard.readText())).split('\n');
  assert.match(headline, /masked1-0/);
  assert.doesNotMatch(await receivedText((await openPage(t, { url })).page), /crane/);
});

test('a comparison is shared as a comparison', async (t) => {
  const page = await diagnosing(t, pod('harbour', CRASHING));
  await press(page, 'Compare with earlier or later output…');
  await page.getByRole('dialog').waitFor();
  await paste(page, pod('harbour', RUNNING));
  const headline = await page.locator('.compared-headline').innerText();
  assert.equal(await (await openShare(page)).locator('option:checked').textContent(), 'The comparison');
  for (const [form, open] of Object.entries(receive)) assert.equal(await (await open(t, page)).locator('.compared-headline').innerText(), headline, form);
  const change = /Not shown now: .*crane-0.* is crash-looping/;
  assert.match((await savedSvg(page)).words, change);
  assert.match(await readFile(await saveShared(page, 'Report: Markdown'), 'utf8'), change);
});

test('the picture and the link of a resolved incident say that it is resolved', async (t) => {
  const { page } = await openPage(t, { isHosted: true });
  await choose(page, { 'outputs.txt': fault });
  await runCheck(page);
  assert.match((await savedSvg(page)).words, /Resolved: Service \S+ targets port 8000/);
  assert.equal(await (await receive.link(t, page)).locator('.verdict h3').textContent(), await page.locator('.verdict h3').textContent());
});

test('masks and pseudonyms change the words of an SVG, but not its markup', async (t) => {
  const page = await diagnosing(t, `${pod('text', CRASHING)}bay-2000  ${RUNNING}\n`);
  await openShare(page, 'The whole diagnosis');
  const before = await savedSvg(page);
  for (const word of [/\b2000\b/, /\btext\b/]) assert.match(before.words, word);
  await page.getByLabel('Text to mask').fill('2000');
  await page.getByLabel('Hide names').check();
  const after = await savedSvg(page);
  assert.match(after.words, /crane-0.*masked1|masked1.*crane-0/);
  assert.doesNotMatch(after.words, /\b(2000|text)\b/);
  const markup = ({ source }) => new Set(source.match(/<\w+|xmlns="[^"]*"|<style.*<\/style>/gs));
  assert.deepEqual(markup(after), markup(before));
});

for (const [form, open] of Object.entries(receive)) {
  test(`a ${form} accepts added output, and the reply holds it`, async (t) => {
    const sender = await diagnosing(t, input);
    const recipient = await open(t, sender);
    await titleBecomes(recipient, await sender.title());
    await paste(recipient, NODES);
    await recipient.locator('.receipt').waitFor();
    const reply = await open(t, recipient);
    assert.equal(await reply.locator('.shared-cover').innerText(), 'The sender added: 1 node');
    await titleBecomes(reply, await sender.title());
    const text = await receivedText(reply);
    for (const line of [/dock-1 +Ready/, /permission denied/]) assert.match(text, line);
  });
}
