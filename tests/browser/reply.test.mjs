// A link from its sender to a recipient on a phone, and the reply.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { test } from 'node:test';
import { page as pageFile } from '../../scripts/serve.mjs';
import { eventually, openPage, paste, titleBecomes, watchedPage } from './browser.mjs';
import { details, part, press } from './lesson.mjs';
import { openShare, sharedLink, sharedText } from './sharing.mjs';

const input = await readFile(new URL('../sharing/cover.txt', import.meta.url), 'utf8');

/** The link, after checking that the shared text has these words. @param {import('playwright-core').Page} page @param {string} words */
async function linkWith(page, words) {
  const text = await sharedText(page);
  assert.ok(text.includes(words), text);
  return sharedLink(page);
}

test('a link opens at the incident and the log of its sender, with the note, and a reply says what it adds', async (t) => {
  const { page: sender } = await openPage(t, { isHosted: true });
  await paste(sender, input);
  await titleBecomes(sender, /crane-0/);
  await sender
    .locator('.findings')
    .getByRole('button', { name: /tally-0/ })
    .first()
    .click();
  const title = await titleBecomes(sender, /tally-0/);
  await press(sender, 'Open the log');
  await openShare(sender);
  await sender.getByLabel('Your note').fill('Is <b>this</b> yours?');
  const { page: brief } = await openPage(t, { url: await linkWith(sender, 'yours?') });
  assert.match(await brief.locator('.log').innerText(), /lines not shared: 3\s+ERROR the ledger/);

  await sender.getByLabel('Add the surrounding log lines').check();
  const { page: recipient } = await openPage(t, { url: await linkWith(sender, 'opening the ledger'), viewport: { width: 390, height: 844 }, isHosted: true });
  await titleBecomes(recipient, title);
  await recipient.locator('.log').getByText('opening the ledger').waitFor();
  assert.doesNotMatch(await recipient.locator('body').innerText(), /Tr0ub4dor/);
  await recipient.locator('.log').getByRole('button', { name: 'Close' }).click();
  assert.equal(await recipient.locator('.shared-cover q').innerText(), 'Is <b>this</b> yours?');
  assert.ok((await recipient.locator('.shared-notice').boundingBox()).height < 36, 'the notice has one line');

  await paste(recipient, '$ kubectl get nodes\nNAME     STATUS   ROLES    AGE   VERSION\ndock-1   Ready    <none>   9d    v1.33.1\n');
  await recipient.locator('.receipt').waitFor();
  await openShare(recipient);
  const answer = await linkWith(recipient, 'dock-1');
  const { page: reply } = await openPage(t, { url: answer });
  assert.equal(await reply.locator('.shared-cover').innerText(), 'The sender added: 1 node');
  await titleBecomes(reply, title);

  await sender.keyboard.press('Escape');
  await paste(sender, answer);
  assert.equal(await sender.locator('.shared-cover').innerText(), 'The sender added: 1 node', 'the reply opens in the diagnosis that it answers');
});

test('a link with a selected card shows the verdict and the note above the inspector', async (t) => {
  const { page: sender } = await openPage(t, { isHosted: true });
  await paste(sender, input);
  await part(sender, /crane/).click();
  await details(sender).locator('.explanation').waitFor();
  await openShare(sender);
  await sender.getByLabel('Your note').fill('Look at this one');
  const { page } = await openPage(t, { url: await linkWith(sender, 'Look at this one') });
  await details(page).getByText('Look at this one').waitFor();
  assert.match(await details(page).locator('.details-headline').innerText(), /crane-0/);
});

test('while half of the page has arrived, it shows the headline and its progress, but no headline for homework', async (t) => {
  const { page: sender } = await openPage(t, { isHosted: true });
  await paste(sender, input);
  await openShare(sender);
  const { hash } = new URL(await linkWith(sender, 'crane-0'));
  const html = await readFile(pageFile);
  const server = createServer((_, response) => {
    let sent = Math.floor(html.length / 2);
    response.setHeader('Content-Type', 'text/html').write(html.subarray(0, sent));
    // Chromium holds back the end of a long script's text until more bytes arrive.
    const trickle = setInterval(() => response.write(html.subarray(sent, ++sent)), 100);
    response.on('close', () => clearInterval(trickle));
  });
  await new Promise((resolve) => server.listen(0, '127.0.0.1', () => resolve(null)));
  t.after(() => server.close().closeAllConnections());
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  for (const view of ['architecture', 'lesson']) {
    const { page } = await watchedPage(t, {});
    await page.goto(`http://127.0.0.1:${port}/${hash.replace(/&v=\w+/, `&v=${view}`)}`, { waitUntil: 'commit' });
    await eventually(page, () => Math.abs(document.querySelector('progress')?.value - 0.5) < 0.1);
    assert.equal(/crane-0.*has not checked it yet/s.test(await page.locator('body').innerText()), view !== 'lesson');
  }
});
