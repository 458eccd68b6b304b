// For every cluster of the gallery, a homework link has exactly the trainer's questions.
import assert from 'node:assert/strict';
import { readdir, readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { openPage } from './browser.mjs';
import { choose } from './lesson.mjs';
import { closeShare, homeworkLink, openShare, sharedLink, shareOptions } from './sharing.mjs';

/** @typedef {import('playwright-core').Page} Page */

const gallery = new URL('../../gallery/', import.meta.url);

/** Each question, followed by its choices. @param {Page} page */
async function questions(page) {
  await page.locator('.question').first().waitFor();
  return page
    .locator('.question')
    .evaluateAll((all) => all.map((it) => [...it.querySelectorAll(':is(.question-ask, .choice) > :last-child')].map((part) => part.textContent)));
}

/** @param {import('node:test').TestContext} t @param {string} url */
async function learnerQuestions(t, url) {
  const { page } = await openPage(t, { url });
  const asked = await questions(page);
  await page.close();
  return asked;
}

/** The questions with the pseudonyms that the dialog lists. @param {Page} trainer @param {string[][]} asked */
async function withPseudonyms(trainer, asked) {
  const rows = (await shareOptions(trainer)).locator('.share-replaced tr');
  const pairs = await rows.evaluateAll((all) => all.map((row) => [row.children[0].textContent, row.children[1].textContent.replace('→ ', '')]));
  const pseudonyms = new Map(pairs.map(([name, pseudonym]) => [name, pseudonym]));
  const names = [...pseudonyms.keys()].sort((a, b) => b.length - a.length).map((name) => name.replace(/\W/g, '\\$&'));
  const pattern = new RegExp(`\\b(${names.join('|')})\\b`, 'g');
  return asked.map((texts) => texts.map((text) => text.replace(pattern, (name) => pseudonyms.get(name) ?? name)));
}

/** The dialog does not list the pseudonym of every address. Those of the default networks have none. @param {string[][]} asked */
const withoutAddresses = (asked) => asked.map((texts) => texts.map((text) => text.replace(/\b(?!10\.(244|96)\.)\d+(\.\d+){3}\b/g, 'ADDRESS')));

for (const cluster of await readdir(gallery)) {
  test(`the learner gets the trainer's questions: ${cluster}`, async (t) => {
    const { page: trainer } = await openPage(t, { view: 'lesson', isHosted: true });
    await choose(trainer, { 'outputs.txt': await readFile(new URL(`${cluster}/outputs.txt`, gallery)) });
    const all = await questions(trainer);
    assert.deepEqual(await learnerQuestions(t, await homeworkLink(trainer)), all, 'all questions');
    await closeShare(trainer);

    const picker = trainer.locator('.lesson-picker');
    const picks = [1, all.length - 1].map((at) => picker.getByRole('checkbox').nth(at));
    await picker.locator('> summary').click();
    for (const box of picks) await box.check();
    assert.deepEqual(await learnerQuestions(t, await homeworkLink(trainer)), [all[1], all.at(-1)], 'picked questions');
    await closeShare(trainer);
    for (const box of picks) await box.uncheck();

    await (await openShare(trainer)).getByLabel('Hide names').check();
    const hidden = await learnerQuestions(t, await sharedLink(trainer));
    assert.deepEqual(withoutAddresses(hidden), withoutAddresses(await withPseudonyms(trainer, all)), 'with hidden names');
  });
}
