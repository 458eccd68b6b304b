// Diagrams, search and follow-up pastes, as far as they need a browser.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { addressBecomes, openPage, paste, settled } from './browser.mjs';
import { nodes, pod, pods } from './clusters.mjs';
import { details, findings, openLesson, part, parts, pointAtLine, showView, unfold } from './lesson.mjs';

const small = nodes(3) + pods([pod(1, 3, true), pod(2, 3, false), pod(3, 3, false)]);

test('every view shows its picture of the same cluster, and the address names it', async (t) => {
  const { page } = await openPage(t);
  await paste(page, small);
  for (const view of ['nodes', 'timeline', 'architecture']) {
    await showView(page, view);
    await page.locator('.dg-canvas .dg-part').first().waitFor();
    await addressBecomes(page, new RegExp(`v=${view}`));
  }
});

test('a search dims what does not match, and appears in the URL', async (t) => {
  const { page } = await openPage(t);
  await paste(page, small);
  await showView(page, 'nodes');
  const node = (/** @type {string} */ name) => page.locator(`.dg-band[aria-label^="${name}"]`);
  await node('n-3').waitFor();
  assert.equal(await page.locator('.is-dim').count(), 0);
  await page.keyboard.press('/');
  await page.keyboard.type('node:n-2 status:crash');
  await page.getByText('1 found').waitFor();
  await node('n-3').and(page.locator('.is-dim')).waitFor();
  assert.equal(await node('n-2').and(page.locator('.is-dim')).count(), 0);
  await addressBecomes(page, /find=node:n-2 status:crash/);
});

test('a pod selected as a square stays selected in the next picture', async (t) => {
  const { page } = await openPage(t);
  await paste(page, small);
  await showView(page, 'table');
  await page.getByRole('row').filter({ hasText: 'CrashLoopBackOff' }).click();
  await page.locator('.explanation h2').waitFor();
  await showView(page, 'nodes');
  await page.locator('.dg-selected, .dg-part.is-selected').first().waitFor();
  await addressBecomes(page, /s=pod\/shop\/web-7d4b9c6f5d-xxxx1/);
});

test('a large timeline is painted on a canvas, exposed as a tree, and reachable by keyboard', async (t) => {
  const { page } = await openPage(t);
  const event = (/** @type {number} */ at) =>
    `${`${3 + 4 * Math.floor(at / 55)}m`.padEnd(12)}Warning   ${`Reason${Math.floor(at / 55)}`.padEnd(10)}${`pod/dock${at % 55}`.padEnd(12)}step ${at} failed\n`;
  await paste(
    page,
    `$ kubectl get events -n shop\nLAST SEEN   TYPE      REASON    OBJECT      MESSAGE\n${Array.from({ length: 770 }, (_, at) => event(at)).join('')}`,
  );
  await showView(page, 'timeline');
  const canvas = page.locator('canvas.dg-canvas');
  await canvas.waitFor();
  assert.ok((await page.locator('.diagram *').count()) < 400, 'few live elements');
  await page.waitForFunction(() => {
    const it = document.querySelector('canvas.dg-canvas');
    const pixels = it.getContext('2d').getImageData(0, 0, it.width, it.height).data;
    const colours = new Set();
    for (let i = 0; i < pixels.length; i += 4) colours.add((pixels[i] << 16) | (pixels[i + 1] << 8) | pixels[i + 2]);
    return colours.size > 4;
  });
  const tree = page.getByRole('tree');
  assert.ok((await tree.getByRole('treeitem').count()) >= 2);
  await tree.getByRole('treeitem').first().focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await page.locator('.explanation h2').waitFor();
  const before = await page.evaluate(() => location.hash);
  await canvas.hover();
  await page.mouse.wheel(0, -400);
  await page.waitForFunction((old) => location.hash !== old && /at=/.test(location.hash), before);
});

test('further output settles a hypothesis, and shows the earlier line and the deciding line', async (t) => {
  const { page } = await openPage(t);
  await paste(
    page,
    '$ kubectl get pods -n shop\nNAME                   READY   STATUS             RESTARTS      AGE\ncart-5d8f7c6b9-2x4kz   0/1     CrashLoopBackOff   12 (3m ago)   40m\n',
  );
  await page
    .getByRole('heading', { name: /is crash-looping/ })
    .first()
    .waitFor();
  await page.locator('body').evaluate((body, text) => {
    const data = new DataTransfer();
    data.setData('text/plain', text);
    body.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, bubbles: true, cancelable: true }));
  }, '$ kubectl describe pod -n shop cart-5d8f7c6b9-2x4kz\nName:             cart-5d8f7c6b9-2x4kz\nNamespace:        shop\nStatus:           Running\nContainers:\n  cart:\n    State:          Waiting\n      Reason:       CrashLoopBackOff\n    Last State:     Terminated\n      Reason:       OOMKilled\n      Exit Code:    137\n    Ready:          False\n    Restart Count:  12\n    Limits:\n      memory:  64Mi\n');
  const card = page.locator('.trail');
  await page.locator('.receipt').getByText('The description shows the cause.').waitFor();
  await unfold(page, '.findings-more');
  await card.getByText('explained by').waitFor();
  await card.getByText('CrashLoopBackOff').first().waitFor();
  await card.getByText('Reason: OOMKilled').waitFor();
});

test('a finding is dismissed with a reason, listed, and restored', async (t) => {
  const { page } = await openPage(t);
  await paste(page, small);
  const heading = page.getByRole('heading', { name: /is crash-looping/ });
  await heading.first().waitFor();
  await (await unfold(page, '.incident-more')).getByRole('button', { name: 'Dismiss' }).click();
  // On a busy machine, the form is submitted before the typed text has been rendered.
  await page.getByLabel('Reason for dismissing').evaluate((/** @type {HTMLInputElement} */ field) => {
    field.value = 'known, ticket 7';
    field.dispatchEvent(new InputEvent('input', { bubbles: true }));
    field.form?.requestSubmit();
  });
  await page.getByText('known, ticket 7').waitFor();
  await page.locator('.incident').waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Restore' }).click();
  await heading.first().waitFor();
});

test('an edge shows its ends, purpose and port, and so do the panels of its ends', async (t) => {
  const { page } = await openLesson(t, { viewport: { width: 1600, height: 900 } });
  await pointAtLine(page);
  await page
    .locator('.dg-tip')
    .filter({ hasText: /kubectl → API endpoint.*: all kubectl commands, .*; port 8443$/ })
    .waitFor();
  await part(page, parts.described.en).click();
  await details(page)
    .getByText(/kube-apiserver \(xos-00002-294e\) → etcd .*port 2379$/)
    .waitFor();
});

test('the grouping of the nodes and the state of the table are stored in the URL', async (t) => {
  const { page, url } = await openPage(t);
  const upgrading = small.replace('v1.36.1', 'v1.36.2');
  await paste(page, upgrading);
  await showView(page, 'nodes');
  const buttons = page.locator('.grouping button');
  await buttons.first().waitFor();
  assert.equal(await buttons.count(), 2, 'only roles and versions differ');
  await buttons.last().click();
  await page.locator('.dg-band[aria-label^="v1.36.2"]').waitFor();
  await addressBecomes(page, /version/);
  await page.goto(`${url}${await page.evaluate(() => location.hash)}`);
  await page.reload();
  await settled(page);
  await paste(page, upgrading);
  await page.locator('.dg-band[aria-label^="v1.36.2"]').waitFor();
  await showView(page, 'table');
  await page.getByRole('columnheader').filter({ hasText: 'NAME' }).last().click();
  await page.waitForFunction(() => /rows=,\d+,/.test(location.hash));
});

test('a single error fills the stage, and the menu has no empty views', async (t) => {
  const { page } = await openPage(t);
  await paste(page, 'The connection to the server 10.0.0.1:6443 was refused - did you specify the right host or port?\n');
  await findings(page).getByRole('heading', { level: 3 }).first().waitFor();
  await page.locator('.stage-view .dg-canvas').waitFor();
  assert.deepEqual(await page.locator('#views [id^=tab-]').evaluateAll((all) => all.map((it) => it.id)), ['tab-architecture']);
});
