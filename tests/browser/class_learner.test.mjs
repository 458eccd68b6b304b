// The class on a phone, a detour from it, and homework with picked questions.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { addressBecomes, openPage } from './browser.mjs';
import { homeworkLink } from './sharing.mjs';

test('on a phone, the text is readable above three buttons, and Next shows the answer first', async (t) => {
  const { page } = await openPage(t, { view: 'lesson;class=open;cluster=example', viewport: { width: 390, height: 844 } });
  await page.locator('.class-board text', { hasText: /^Pod / }).first().waitFor();
  const bar = page.locator('.class-bar');
  assert.deepEqual(await bar.getByRole('button').allInnerTexts(), ['Back', 'Next', 'Outline']);
  await bar.getByRole('button', { name: 'Next' }).click();
  const [answer, buttons] = [await page.locator('.class-answer').boundingBox(), await bar.boundingBox()];
  assert.equal(await page.locator('.class h2').textContent(), 'Pods and nodes');
  assert.ok(answer.y + answer.height <= buttons.y && buttons.height < 60);
  await bar.getByRole('button', { name: 'Next' }).click();
  await page.getByRole('heading', { name: 'The two halves of a cluster' }).waitFor();
});

test('a card explains itself, and what-if is one click away and one back', async (t) => {
  const { page } = await openPage(t, { view: 'lesson;class=open;cluster=example;step=kube-scheduler,1' });
  const room = page.locator('.class');
  await room
    .getByRole('button', { name: /^kube-scheduler/ })
    .first()
    .click();
  await room.locator('.class-card', { hasText: 'has not revealed its state' }).waitFor();
  await page.keyboard.press('Escape');
  await room.getByRole('button', { name: 'What if?' }).click();
  await addressBecomes(page, /;class=paused;/);
  await page.getByRole('button', { name: 'Back to the class' }).click();
  await room.locator('.class-answer').waitFor();
  await addressBecomes(page, /^#v=lesson;class=open;cluster=example;step=kube-scheduler,1&/);
});

test('the link for the class has only the picked questions', async (t) => {
  const { page } = await openPage(t, { view: 'lesson;cluster=example', isHosted: true });
  await page.getByText(/^Pick questions/).click();
  for (const name of [/ROLES column/, /\(CNI\)/, /highly available/]) await page.getByRole('checkbox', { name }).check();
  await page.getByText('Pick questions (3 of 15)').waitFor();
  const asked = await page.locator('.question-ask').allTextContents();
  assert.equal(asked.length, 3);
  const url = await homeworkLink(page);
  const learner = (await openPage(t, { url })).page;
  await learner.locator('.question').first().waitFor();
  assert.deepEqual(await learner.locator('.question-ask').allTextContents(), asked);
});
