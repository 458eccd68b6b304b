// The reference: available without a paste, cross-linked and searchable, with a URL for each entry.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { address, addressBecomes, openPage } from './browser.mjs';
import { details, language, openLesson } from './lesson.mjs';

const axeSource = await readFile(new URL('../../node_modules/axe-core/axe.min.js', import.meta.url), 'utf8');
const phone = { width: 390, height: 844 };

const title = (page, name) => page.getByRole('heading', { level: 1, name, exact: true });
const tab = (page, name) => page.waitForFunction((it) => document.title === it, name);

async function violations(page) {
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(axeSource);
  const found = await page.evaluate(() => axe.run(document, { resultTypes: ['violations'] }));
  return found.violations.flatMap((it) => it.nodes.map((node) => `${it.id}: ${node.target.join(' ')}`));
}

// Opens the page at a hand-written URL fragment.
async function openAt(t, hash, options = {}) {
  const url = await address(options.scheme ?? 'http');
  return { ...(await openPage(t, { ...options, url: `${url}#${hash}` })), url };
}

test('the reference opens without a paste, its links work, and Back returns', async (t) => {
  const { page } = await openPage(t);
  await page.getByRole('banner').getByRole('link', { name: 'Reference' }).click();
  await title(page, 'Reference').waitFor();
  await tab(page, 'Reference · Porthole');
  await page.getByRole('main').getByRole('link', { name: 'etcd', exact: true }).click();
  await title(page, 'etcd').waitFor();
  await tab(page, 'etcd · Porthole');
  await addressBecomes(page, /ref=etcd/);
  assert.equal(await page.evaluate(() => document.activeElement.textContent), 'etcd', 'the focus follows the link');

  const order = await page.locator('.reference h2').allInnerTexts();
  assert.ok(order.includes('Why it matters') && order.indexOf('Why it matters') < order.indexOf('How to check'), order.join());
  const term = page.locator('.reference p > a').first();
  const next = await term.getAttribute('href');
  await term.click();
  await page.waitForFunction((it) => location.hash.includes(it.slice(1)), next);

  await page.goBack();
  await title(page, 'etcd').waitFor();
  await page.goBack();
  await title(page, 'Reference').waitFor();
  await page.goBack();
  await page.locator('#app textarea').waitFor();
});

/** @type {[string, string, string | null, RegExp][]} */
const HAND_WRITTEN = [
  ['ref=oomkilled', 'en-US', 'OOMKilled', /OOM killer terminated/],
  ['ref=oomkilled', 'zh-CN', 'OOMKilled', /Exit Code: +137/],
  ['ref=exit-137', 'en-US', 'exit code 137', /SIGKILL/],
  ['ref=502', 'en-US', '502 Bad Gateway', /targetPort/],
  ['ref=Exit%20Code%20137', 'en-US', 'exit code 137', /SIGKILL/],
  ['ref=污点', 'zh-CN', '污点', /容忍/],
  ['ref=audit-log-path', 'en-US', '--audit-log-path', /kube-apiserver --audit-log-path/],
  ['ref=etcd-quorum-lost', 'en-US', null, /kubectl get pods/],
];

for (const lang of new Set(HAND_WRITTEN.map(([, own]) => own))) {
  test(`hand-written URLs, in ${lang}`, async (t) => {
    const cases = HAND_WRITTEN.filter(([, own]) => own === lang);
    const { page, url } = await openAt(t, cases[0][0], { lang });
    for (const [hash, , name, text] of cases) {
      await page.goto(`${url}#${hash}`);
      if (name) await title(page, name).waitFor();
      else await title(page, cases.at(-2)[2]).waitFor({ state: 'detached' });
      await page.locator('.reference article').filter({ hasText: text }).waitFor();
    }
  });
}

test('an unknown name leads to similar entries and to the list', async (t) => {
  const { page } = await openAt(t, 'ref=taints%20and');
  await page.getByRole('heading', { level: 1, name: /taints and/ }).waitFor();
  await page.getByRole('heading', { level: 2, name: /Objects/ }).waitFor();
});

test('a search without a match says so and suggests alternatives', async (t) => {
  const { page } = await openPage(t);
  await page.locator('#find').fill('crashlop');
  await page.getByText('No entry for “crashlop”').waitFor();
  await page.locator('.reference-none').getByRole('link', { name: 'CrashLoopBackOff' }).click();
  await title(page, 'CrashLoopBackOff').waitFor();
});

test('the search finds entries without a paste: by name, by sentence, with the keys', async (t) => {
  const { page } = await openPage(t);
  await page.keyboard.press('/');
  await page.keyboard.type('oomk');
  await page.locator('.find-entries a').first().waitFor();
  await page.keyboard.press('Enter');
  await title(page, 'OOMKilled').waitFor();

  await page.keyboard.press('/');
  await page.keyboard.type('etcd');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  const second = await page.evaluate(() => document.activeElement.getAttribute('href'));
  await page.keyboard.press('Enter');
  await page.waitForFunction((it) => location.hash.includes(it.slice(1)), second);

  await page.keyboard.press('/');
  await page.keyboard.type('Error: configmap "app-config" not found');
  await page.locator('.find-entries a').first().click();
  await page.locator('.reference article').getByText('ConfigMap').first().waitFor();
});

test('Enter opens the entry for the text in the field, even before the list has updated', async (t) => {
  const { page } = await openPage(t);
  await page.locator('#find').fill('etcd');
  await page.locator('.find-entries a').first().waitFor();
  await page.locator('#find').evaluate((field) => {
    Object.assign(field, { value: 'oomk' });
    field.dispatchEvent(new InputEvent('input', { bubbles: true }));
    field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
  });
  await title(page, 'OOMKilled').waitFor();
});

test('beside a diagnosis, the reference covers the left column and shows matching objects, and Back returns to the part', async (t) => {
  const { page } = await openLesson(t, { viewport: { width: 1440, height: 900 } });
  await page.locator('#find').fill('etcd');
  await page.locator('.find-entries a').first().press('Enter');
  const column = page.getByRole('complementary', { name: 'Reference' });
  await column.getByRole('heading', { level: 1, name: 'etcd' }).waitFor();
  assert.ok(await page.locator('.diagram').isVisible());
  await column.getByRole('button', { name: /etcd · expected here/ }).click();
  await details(page).getByRole('heading', { level: 2, name: 'etcd on xos-hnbk692u' }).waitFor();

  // Terms in a part's explanation are links too.
  await details(page).locator('.is-without > summary').click();
  await details(page).locator('.article a').first().click();
  await column.waitFor();
  await addressBecomes(page, /v=architecture.*s=component.*ref=/); // what was shown stays in the address
  await page.goBack();
  await details(page).getByRole('heading', { level: 2, name: 'etcd on xos-hnbk692u' }).waitFor();
});

for (const { lang, colorScheme, viewport } of [
  { lang: 'en-US', colorScheme: 'light', viewport: { width: 1440, height: 900 } },
  { lang: 'zh-CN', colorScheme: 'dark', viewport: phone },
]) {
  test(`axe-core finds nothing, nothing is cut off: ${lang}, ${viewport.width} px`, async (t) => {
    const { page } = await openPage(t, { lang, colorScheme, viewport });
    await page
      .getByRole('banner')
      .getByRole('link', { name: /^(Reference|参考手册)$/ })
      .click();
    await page.locator('.reference details').first().waitFor();
    const faults = await violations(page);
    for (const id of ['etcd', 'crashloopbackoff', 'audit-log-path', 'no-such-thing']) {
      await page.evaluate((it) => {
        location.hash = `#ref=${it}`;
      }, id);
      await page.waitForFunction((it) => location.hash.includes(it) && document.activeElement.id === 'entry', id);
      faults.push(...(await violations(page)));
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${id} is wider than the window`);
    }
    assert.deepEqual(faults, []);
    await language(page, lang === 'en-US' ? '中文' : 'English').click();
    await page.getByRole('heading', { level: 1, name: /no-such-thing/ }).waitFor();
  });
}
