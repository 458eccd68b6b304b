// The paths of a command and a request, homework with its rows, and the repair at the end of a recorded drill.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPage, paste } from './browser.mjs';
import { together } from './lesson.mjs';
import { homeworkLink } from './sharing.mjs';

test('a command is followed by keyboard, and stops where what-if breaks it', async (t) => {
  const { page } = await openPage(t);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await paste(page, together);
  await page.locator('.verdict').waitFor();
  await page.getByText('Learn and try').click();
  await page.getByRole('button', { name: 'Follow a command' }).press('Enter');
  for (let step = 1; step <= 9; step++) {
    await page.locator(`.journey li:nth-child(${step})[aria-current]`).waitFor();
    assert.equal(await page.locator('.journey-picture .dg-edge.is-ok').count(), 1);
    await page.keyboard.press('ArrowRight');
  }
  assert.match(await page.locator('.journey-output').innerText(), /1\/1 +Running +xos-/);
  await page.keyboard.press('Escape');
  await page.getByText('Learn and try').click();
  await page.getByRole('button', { name: 'What if?' }).click();
  await page.locator('.whatif-list').getByRole('button', { name: 'xos-00002-294e' }).click();
  await page.locator('.diagram text', { hasText: '1 of 3' }).first().waitFor();
  await page.locator('.diagram .is-off', { hasText: 'kube-scheduler' }).first().waitFor();
  await page.locator('.whatif').getByRole('button', { name: 'Follow a command' }).click();
  await page.getByRole('button', { name: 'The Deployment is stored' }).click();
  assert.match(await page.locator('.journey-stop').innerText(), /no quorum/);
  assert.ok(await page.getByRole('button', { name: 'Controllers create the pod' }).isDisabled());
});

test('homework shows the output for each question, and no way to the diagnosis', async (t) => {
  const { page: trainer } = await openPage(t, { view: 'lesson', isHosted: true });
  await paste(trainer, together);
  const { page } = await openPage(t, { url: await homeworkLink(trainer) });
  await page.locator('.question-rows', { hasText: 'ROLES' }).first().waitFor();
  assert.equal(await page.locator('.question:not(:has(.question-rows))').count(), 0);
  await page.keyboard.press('3');
  await page.locator('.dg-part[aria-label^="etcd"]').first().click();
  assert.equal(await page.locator('#views [id^=tab-], .table-view, .way-back, .verdict, .details.is-open').count(), 0);
  await page.getByText('For the trainer').click();
  await page.getByLabel('Show states in the diagram').check();
  await page.locator('#tab-table').waitFor({ state: 'attached' });
});

test('a recorded drill ends with the repair and the repaired cluster', async (t) => {
  const { page } = await openPage(t);
  await page.locator('.gallery-offer button').click();
  await page.locator('[data-story=florist]').click();
  await page.getByRole('button', { name: 'I know the cause' }).click();
  await page.getByLabel('Which object is at fault?').fill('api');
  await page
    .locator('.choice', { hasText: /targetPort|target port|port that/ })
    .first()
    .click();
  await page.getByRole('button', { name: /rollout restart/ }).click();
  await page.getByText('that leaves the cause in place').waitFor();
  assert.equal(await page.locator('.drill-solution').count(), 0);
  await page.getByRole('button', { name: /value: 8080/ }).click();
  await page.getByRole('button', { name: 'See the repaired cluster' }).click();
  await page.locator('.verdict h3', { hasText: /^Resolved: Service api/ }).waitFor();
});

test('the start page opens the class, which ends at the questions', async (t) => {
  const { page } = await openPage(t);
  await page.locator('.start').getByRole('button', { name: 'Start the class' }).click();
  await page.locator('.class-head h2').waitFor();
  await page.locator('.class-end').click();
  await page.locator('.question').first().waitFor();
  assert.equal(await page.locator('.verdict').count(), 0);
});
