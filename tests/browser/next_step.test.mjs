// Follows docs/guide/site-down.md from ready pods to the repair, and filters the incidents by their namespace.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPage, paste } from './browser.mjs';
import { answered, fault, outputOf, read, runCheck } from './florist.mjs';
import { openViews } from './lesson.mjs';
import { closeShare, openShare, sharedText } from './sharing.mjs';

const READY = await read('docs/guide/ready-pods.txt');
const MAX_STEPS = 4;
const nextCommand = (page) => page.locator('.verdict-next:not(.is-fix) .command code').textContent();

/** Drops a file on the field of the next step. */
async function dropFile(page, bytes) {
  const dataTransfer = await page.evaluateHandle(
    (content) => {
      const data = new DataTransfer();
      data.items.add(new File([new Uint8Array(content)], 'output.txt'));
      return data;
    },
    [...bytes],
  );
  await page.getByLabel('Paste the output').dispatchEvent('drop', { dataTransfer });
}

test('the next steps lead from ready pods through the cause to a resolved incident', async (t) => {
  const { page } = await openPage(t);
  await paste(page, READY);
  await page.locator('.verdict-answer.is-unknown').getByRole('heading', { name: 'Is an application failing?' }).waitFor();
  assert.match(await page.locator('.verdict h3').textContent(), /^No fault found/);
  await page.locator('.applications').getByRole('button', { name: 'shop-afd7' }).click();
  await page.locator('.verdict-next').getByText('logs -n shop-afd7').waitFor();
  // Windows PowerShell writes UTF-16.
  const logs = Buffer.from(`\ufeff${outputOf(fault, await nextCommand(page))}`, 'utf16le');
  await answered(page, () => dropFile(page, logs));
  assert.doesNotMatch(await page.locator('.verdict h3').textContent(), /^No fault found/);
  for (let steps = 0; !(await page.locator('.verdict').getByText('makes changes').count()); steps++) {
    assert.ok(steps < MAX_STEPS, await page.locator('.verdict').innerText());
    const output = outputOf(fault, await nextCommand(page));
    await answered(page, () => dropFile(page, Buffer.from(output)));
  }
  assert.match(await page.locator('.fix-command').innerText(), /kubectl patch service\/api/);
  await runCheck(page);
  assert.equal(await page.locator('.receipt-line').textContent(), 'The log shows that requests succeed.');
  assert.match(await page.locator('.verdict h3').textContent(), /^Resolved: Service shop-afd7\/api targets port 8000/);
});

test('a refused or empty log leads to the next command', async (t) => {
  const refusal =
    'Error from server (Forbidden): pods "wiki" is forbidden: User "dev" cannot get resource "pods/log" in API group "" in the namespace "intranet"\n';
  for (const answer of [
    (page) => page.getByLabel('Paste the output').fill(refusal),
    (page) => page.getByRole('button', { name: 'It printed nothing' }).click(),
  ]) {
    const { page } = await openPage(t);
    await paste(page, READY);
    await page.getByLabel('Paste the output').focus();
    await answered(page, () => answer(page));
    assert.match(await nextCommand(page), /^kubectl get deploy,\S+ -n intranet/);
  }
});

test('the namespace selector hides the incidents of other teams, and Share leaves them out', async (t) => {
  const { page } = await openPage(t);
  await paste(page, READY.replace(/((?:wiki|api|cache)-\S+ +)1\/1 {5}Running/g, '$10/1     Error  '));
  await page.locator('.incident-count', { hasText: '3 incidents' }).waitFor();
  await (await openViews(page)).locator('#namespace').selectOption('shop-afd7');
  await page.getByText('1 incident in another namespace is hidden').waitFor();
  await page.locator('.incident-row').last().click();
  await page.locator('.verdict .incident-row').waitFor();
  assert.equal(await page.locator('.incident-row').count(), 1);
  assert.doesNotMatch(await page.locator('.findings').innerText(), /wiki/);
  await openShare(page, 'This namespace');
  const shared = await sharedText(page);
  for (const pod of [/api-/, /cache-/]) assert.match(shared, pod);
  assert.doesNotMatch(shared, /wiki/);
  await closeShare(page);
  await page.getByRole('button', { name: 'Show all incidents' }).click();
  await page.locator('.incident-count', { hasText: '3 incidents' }).waitFor();
});
