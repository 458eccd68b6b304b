// Follows docs/guide/repair.md: the florist's fault, the printed check, and the story of the resolved incident.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { openPage, settled } from './browser.mjs';
import { choose } from './lesson.mjs';

const read = (path) => readFile(new URL(`../../${path}`, import.meta.url), 'utf8');
const [guide, fault, repaired] = await Promise.all(['docs/guide/repair.md', 'gallery/florist/outputs.txt', 'gallery/florist/repaired.txt'].map(read));

/** What the repaired cluster has printed for the same kinds, or for the log of the same application. */
function outputOf(command) {
  const recorded = (words) =>
    repaired
      .split(/^\$ /m)
      .find((output) => output.split('\n')[0].includes(words))
      .replace(/.*\n/, '');
  const app = command.match(/ -l 'app=(\S+)'/)?.[1];
  if (!app)
    return command
      .split(' ')[2]
      .split(',')
      .map((kind) => recorded(`get ${kind} `))
      .join('');
  const [words, pod, container] = repaired.match(new RegExp(` (${app}-\\S+) -c (\\S+)`));
  return recorded(words).replace(/^(?=.)/gm, `[pod/${pod}/${container}] `);
}

/** A label that the guide must quote. */
function quoted(label) {
  assert.ok(guide.includes(`"${label}"`), `the guide does not mention "${label}"`);
  return label;
}

test('the guide leads from the fix to a resolved incident', async (t) => {
  const { page } = await openPage(t, { prepare: (context) => context.grantPermissions(['clipboard-read', 'clipboard-write']) });
  await choose(page, { 'outputs.txt': fault });
  await page.locator('.verdict').getByText(quoted('makes changes')).waitFor();
  await page.locator('.verdict').getByText(quoted('Check the repair')).click();
  const check = page.locator('.verdict-checks, .verdict-next.is-check');
  const typed = new Set();
  while (await check.count()) {
    const commands = await check.locator('.command code').allTextContents();
    const at = commands.findIndex((command) => !typed.has(command));
    assert.ok(at >= 0, `nothing is left to run: ${await page.locator('.verdict').innerText()}`);
    typed.add(commands[at]);
    await check.getByLabel(quoted('Paste output')).nth(at).fill(outputOf(commands[at]));
    await page
      .locator('.trail-line')
      .nth(typed.size - 1)
      .waitFor({ state: 'attached' });
    await settled(page);
  }
  assert.equal(await page.locator('.verdict h3').textContent(), guide.match(/^Resolved: .*/m)[0]);
  await page.getByRole('heading', { name: quoted('What happened') }).waitFor();
  assert.match(await page.locator('.past').innerText(), /requests for \S+ succeeded/);
  await page.getByRole('button', { name: quoted('Copy summary') }).click();
  await page.getByRole('button', { name: 'Copied' }).waitFor();
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), /^Resolved: .*What happened.*How we know that it is over/s);
});
