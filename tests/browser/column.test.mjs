// The left column has one order and two folds, whatever the input and the window. A row expands into its incident.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPage, paste } from './browser.mjs';
import { corpus } from './corpus.mjs';
import { fault, read, repaired } from './florist.mjs';
import { findings, language, linesCome, unfold } from './lesson.mjs';

const windows = [
  { width: 1440, height: 900 },
  { width: 1366, height: 600 },
  { width: 390, height: 844 },
];
const BLOCKS = {
  receipt: '.receipt',
  headline: '.verdict-card',
  reason: '.verdict-body > .verdict-facts',
  proof: '.verdict-proof',
  breaks: '.verdict-card > .chain',
  steps: '.verdict-effects',
  story: '.past',
  fix: '.is-fix',
  command: '.verdict-body > .verdict-next:not(.is-fix)',
  folds: '.folds',
};
const EXPLAINED = ['Explanation and all evidence', 'What was checked'];
const header = '$ kubectl get pods -n shop\nNAME                   READY   STATUS             RESTARTS      AGE\n';
const row = (name, status) => `${name}-5d8f7c6b9-2x4kz   0/1     ${status.padEnd(16)}   12 (3m ago)   40m\n`;

const cases = [
  {
    name: 'a cause with its effects',
    text: fault,
    blocks: 'receipt headline breaks reason proof fix command steps folds',
    folds: EXPLAINED,
    receipt: [/^Read \d+ outputs with \d+ pods on \d+ nodes?\.$/, /^已读取 \d+ 段输出，包含 \d+ 个节点上的 \d+ 个 Pod。$/],
  },
  {
    name: 'a symptom',
    text: header + row('cart', 'CrashLoopBackOff'),
    blocks: 'receipt headline breaks reason proof command folds',
    folds: EXPLAINED,
    receipt: [/^Read 1 pod\.$/, /^已读取 1 个 Pod。$/],
  },
  {
    name: 'ready pods',
    text: await read('docs/guide/ready-pods.txt'),
    blocks: 'receipt headline command folds',
    folds: ['What was checked', 'About this cluster'],
    receipt: [/^Read \d+ pods( on \d+ nodes?)?\.$/, /^已读取 .*个 Pod。$/],
    says: /\d+ pods are ready\. No logs were pasted\./,
  },
  {
    name: 'a resolved incident',
    text: `${fault}\n${repaired}`,
    blocks: 'receipt headline story folds',
    folds: EXPLAINED,
    receipt: [/^Read \d+ outputs/, /^已读取 \d+ 段输出/],
    says: /Resolved: .*What happened.*How we know that it is over.*Copy summary/s,
  },
];

// Runs in the page: the names of the visible blocks, from top to bottom.
function blocksFromTop(selectors) {
  const found = Object.entries(selectors).flatMap(([name, selector]) =>
    [...document.querySelectorAll(`.findings ${selector}`)].filter((it) => it.checkVisibility()).map((it) => ({ name, top: it.getBoundingClientRect().top })),
  );
  return found
    .sort((one, other) => one.top - other.top)
    .map((it) => it.name)
    .join(' ');
}

for (const { name, text, blocks, folds, receipt, says } of cases) {
  test(`${name}: one order in any window, two folds, and a sentence as the receipt`, async (t) => {
    const { page } = await openPage(t, { viewport: windows[0] });
    await paste(page, text);
    await page.locator('.verdict h3').waitFor();
    await linesCome(page);
    const summaries = await findings(page).locator('summary:visible').allInnerTexts();
    assert.deepEqual(
      summaries.map((it) => it.split('\n')[0]),
      folds,
    );
    const words = await findings(page).innerText();
    assert.doesNotMatch(words, /\d+ rules|Weak spots|Shown now|^(Cause|Symptom) /m);
    if (says) assert.match(words, says);
    for (const viewport of windows) {
      await page.setViewportSize(viewport);
      assert.equal(await page.evaluate(blocksFromTop, BLOCKS), blocks, `at ${viewport.width}×${viewport.height}`);
    }
    await page.setViewportSize(windows[0]);
    assert.match(await page.locator('.receipt-line').innerText(), receipt[0]);
    await language(page, '中文').click();
    await page.locator('.receipt-line', { hasText: receipt[1] }).waitFor();
  });
}

test('a row expands into its incident in its own place, and takes the focus', async (t) => {
  const { page } = await openPage(t, { viewport: windows[0] });
  await paste(page, header + row('cart', 'CrashLoopBackOff') + row('mail', 'ImagePullBackOff') + row('menu', 'OOMKilled'));
  await page.locator('.incident-total', { hasText: '3 incidents · 2 more below' }).waitFor();
  const titles = () => page.locator('.incident-title, .verdict h3').allTextContents();
  const before = await titles();
  assert.equal(before.length, 3);
  await page.locator('.incident-row').first().press('Enter');
  await page.locator('.verdict h3', { hasText: before[1] }).waitFor();
  assert.deepEqual(await titles(), before);
  assert.equal(await page.locator('.verdict-answer:focus').count(), 1);
});

test('the single points of failure are in what-if', async (t) => {
  const { page } = await openPage(t, { viewport: windows[0] });
  await paste(page, await read('docs/guide/ready-pods.txt'));
  await (await unfold(page, '.about-cluster')).getByRole('button', { name: 'Simulate a failure' }).click();
  await page.locator('.whatif').getByRole('heading', { name: 'Single points of failure' }).waitFor();
});

test('a product keeps its explanation when it is opened', async (t) => {
  const { page } = await openPage(t, { viewport: windows[0] });
  await paste(page, await corpus('01-healthy-kubeadm-calico'));
  await page.locator('.dg-canvas .dg-app[aria-label^="cert-manager"]').click();
  const purpose = await page.locator('.details-purpose').innerText();
  await page.locator('.dg-app.is-selected').click();
  await page.locator('.dg-app[aria-label*="cert-manager-webhook"]').waitFor();
  assert.equal(await page.locator('.details.is-open .details-purpose').innerText(), purpose);
});
