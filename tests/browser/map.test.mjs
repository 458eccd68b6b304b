// The application map in the page: selecting, opening, proofs, namespaces and the search.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { eventually, openPage, paste } from './browser.mjs';
import { corpus } from './corpus.mjs';
import { showView, unfold, viewBecomes } from './lesson.mjs';

const LAPTOP = { viewport: { width: 1366, height: 768 } };
const bookshop = await readFile(new URL('../../crates/teach/src/examples/bookshop.txt', import.meta.url), 'utf8');
const healthy = await corpus('01-healthy-kubeadm-calico');

/**
 * @param {import('playwright-core').Page} page
 * @param {string} name
 */
const card = (page, name) => page.locator(`.dg-canvas .dg-app[aria-label^="${name}"]`);

test('the incident is numbered from the cause to the entry, in readable text', async (t) => {
  const { page } = await openPage(t, LAPTOP);
  await paste(page, bookshop);
  await page.locator('.dg-step.is-cause').waitFor();
  assert.equal(await page.locator('.dg-app').count(), 7);
  const numbers = await page.locator('.dg-step-number').allTextContents();
  const impact = await page.locator('.verdict-impact .chain-number').textContent();
  assert.deepEqual(numbers, ['1', impact, impact, impact]);
  const smallest = await page.locator('.dg-canvas text').evaluateAll((all) => {
    const size = (/** @type {Element} */ it) => Number.parseFloat(getComputedStyle(it).fontSize) * /** @type {SVGTextElement} */ (it).getScreenCTM().a;
    return Math.min(...all.map(size));
  });
  assert.ok(smallest >= 11.95, `${smallest} px`);
});

test('a card dims what it does not touch, and opens on a second click', async (t) => {
  const { page } = await openPage(t, LAPTOP);
  await paste(page, bookshop);
  await card(page, 'postgres').click();
  await card(page, 'redis').and(page.locator('.is-dim')).waitFor();
  assert.equal(await page.locator('.dg-app.is-dim').count(), 2, 'cart and redis');
  await card(page, 'postgres').first().click();
  await page.locator('.dg-field', { hasText: 'postgres:17' }).waitFor();
  await page.locator('.dg-app[aria-label*="Secret"]').waitFor();
});

test('an arrow shows its proof, by pointer and from the inspector', async (t) => {
  const { page } = await openPage(t, LAPTOP);
  await paste(page, bookshop);
  const cross = await page.locator('.dg-reference .dg-cross').boundingBox();
  await page.mouse.click(cross.x + cross.width / 2, cross.y + cross.height / 2);
  await page.locator('.details', { hasText: 'cart → redis' }).getByText('REDIS_ADDR').first().waitFor();
  await card(page, 'search').click();
  await page.getByRole('button', { name: /^search → postgres/ }).press('Enter');
  await page.locator('.details').getByText('DB_ADDR').first().waitFor();
});

test('a healthy cluster describes itself, and a namespace has an address and a way back', async (t) => {
  const { page } = await openPage(t, LAPTOP);
  await paste(page, healthy);
  await (await unfold(page, '.about-cluster')).getByText('Calico').first().waitFor();
  const shop = page.locator('.dg-band[aria-label*="shop"]');
  await shop.press('Enter');
  await page.locator('.breadcrumb [aria-current]', { hasText: 'shop' }).waitFor();
  await eventually(page, () => document.querySelectorAll('.dg-band').length === 1 && location.hash.includes('only/shop'));
  await page.locator('.dg-canvas :focus').waitFor();
  await page.goBack();
  await card(page, 'Grafana').waitFor();
  await page.goForward();
  await page.locator('.breadcrumb').getByRole('button', { name: 'Cluster' }).click();
  await card(page, 'Grafana').waitFor();
});

test('the search lists its matches, and Enter selects the first', async (t) => {
  const { page } = await openPage(t, LAPTOP);
  await paste(page, healthy);
  await page.locator('.find input').fill('cert-manager-webhook');
  await page.locator('.find-entries button').first().waitFor();
  await page.keyboard.press('Enter');
  await page.locator('.explanation h2', { hasText: 'cert-manager-webhook' }).waitFor();
  await card(page, 'cert-manager').and(page.locator('.is-selected')).waitFor();
});

test('the addresses of the former tabs open the map', async (t) => {
  const { page } = await openPage(t, LAPTOP);
  await paste(page, bookshop);
  for (const view of ['traffic', 'workloads']) {
    await showView(page, 'table');
    await page.evaluate((name) => location.assign(`#v=${name}`), view);
    await viewBecomes(page, 'architecture');
    await card(page, 'redis').waitFor();
  }
});

test('a product opens into its parts, and the breadcrumb leads back through each level', async (t) => {
  const { page } = await openPage(t, LAPTOP);
  await paste(page, healthy);
  const current = (/** @type {string} */ name) => page.locator('.breadcrumb [aria-current]').getByText(name, { exact: true }).waitFor();
  const crumb = (/** @type {string} */ name) => page.locator('.breadcrumb').getByRole('button', { name, exact: true }).click();
  const open = page.getByRole('button', { name: 'Open', exact: true });
  await card(page, 'cert-manager').click();
  await page.locator('.details-purpose').waitFor();
  const purpose = await page.locator('.details-purpose').innerText();
  await current('Cluster');
  await open.click();
  await current('cert-manager');
  assert.equal(await page.locator('.details-purpose').innerText(), purpose, 'the product stays explained');
  await card(page, 'API server').waitFor();
  await page.locator('.dg-app[aria-label*="cert-manager-webhook"]').click();
  await page.locator('.dg-app.is-selected').click();
  await current('cert-manager-webhook');
  for (const name of ['cert-manager', 'Cluster']) {
    await crumb(name);
    await current(name);
  }
  await card(page, 'etcd').click();
  await open.click();
  await current('Nodes');
  await page.locator('.dg-gauge').waitFor();
});

const FAULTS = `$ kubectl get pods -A
NAMESPACE     NAME                        READY   STATUS             RESTARTS      AGE
kube-system   coredns-6d8d55d55d-dqbxz    1/1     Running            0             9d
quay          berths-5d8f7c6b94-x2x4z     0/1     CrashLoopBackOff   12 (1m ago)   1h
quay          cranes-5d8f7c6b94-k7m2p     1/1     Running            0             9d
quay          gates-5d8f7c6b94-b4n7x      1/1     Running            0             9d
${Array.from({ length: 60 }, (_, at) => `tides         gauge${at + 10}-5d8f7c6b94-w9j4c    1/1     Running            0             9d\n`).join('')}`;

test('a double click opens a card, and Backspace goes up', async (t) => {
  const { page } = await openPage(t, LAPTOP);
  await paste(page, FAULTS);
  const current = (/** @type {string} */ name) => page.locator('.breadcrumb [aria-current]').getByText(name, { exact: true }).waitFor();
  await current('Cluster');
  await card(page, 'cranes').dblclick();
  await current('cranes');
  for (const name of ['quay', 'Cluster']) {
    await page.keyboard.press('Backspace');
    await current(name);
  }
  await card(page, 'gates').press('Space');
  await page.locator('.details-headline', { hasText: 'berths' }).waitFor();
  await current('Cluster');
});

test('"Faults only" folds what is healthy, and the search unfolds its match', async (t) => {
  const { page } = await openPage(t, LAPTOP);
  await paste(page, FAULTS);
  await card(page, 'cranes').waitFor();
  await page.getByRole('button', { name: 'Faults only' }).click();
  await card(page, 'cranes').waitFor({ state: 'detached' });
  await card(page, 'berths').waitFor();
  await page.locator('.find input').fill('gauge69');
  await card(page, 'gauge69').waitFor();
  await page.locator('.find input').fill('');
  await page.locator('.dg-part[aria-label^="2 without a fault"]').click();
  await card(page, 'cranes').waitFor();
});

test('on a phone, the card of the cause follows the headline', async (t) => {
  const { page } = await openPage(t, { viewport: { width: 390, height: 844 } });
  await paste(page, FAULTS);
  const box = await page.locator('.verdict-cause', { hasText: 'Keeps crashing' }).boundingBox();
  assert.ok(box.y + box.height < 400, `${box.y}`);
});
