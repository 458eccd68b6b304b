// Follows docs/guide/repair.md: the florist's fault, the printed check, and the story of the resolved incident.
// Outputs that show no repair leave an incident open.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { openPage, paste } from './browser.mjs';
import { answered, fault, read, runCheck } from './florist.mjs';
import { choose } from './lesson.mjs';

const guide = await read('docs/guide/repair.md');

/** A label that the guide must quote. */
function quoted(label) {
  assert.ok(guide.includes(`"${label}"`), `the guide does not mention "${label}"`);
  return label;
}

test('the guide leads from the fix to a resolved incident', async (t) => {
  const { page } = await openPage(t, { prepare: (context) => context.grantPermissions(['clipboard-read', 'clipboard-write']) });
  await choose(page, { 'outputs.txt': fault });
  await page.locator('.verdict').getByText(quoted('makes changes')).waitFor();
  ['Check the repair', 'Paste the output'].forEach(quoted);
  await runCheck(page);
  assert.equal(await page.locator('.verdict h3').textContent(), guide.match(/^Resolved: .*/m)[0]);
  await page.getByRole('heading', { name: quoted('What happened') }).waitFor();
  assert.match(await page.locator('.past').innerText(), /requests for \S+ succeeded/);
  await page.getByRole('button', { name: quoted('Copy summary') }).click();
  await page.getByRole('button', { name: 'Copied' }).waitFor();
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), /^Resolved: .*What happened.*How we know that it is over/s);
});

test('looking at an outage does not end it', async (t) => {
  const { page } = await openPage(t);
  const recording = gunzipSync(await readFile(new URL('../../lab/recordings/redis-full.fault.txt.gz', import.meta.url))).toString();
  const outputs = recording.split(/^(?=\$ )/m);
  const starting = (command) => outputs.filter((output) => output.startsWith(`$ kubectl ${command} `)).join('');
  await paste(page, starting('get pods'));
  await answered(page, () => paste(page, starting('logs')));
  await answered(page, () => paste(page, starting('get')));
  await page.getByText('3 pastes').first().waitFor();
  assert.match(await page.locator('.verdict h3').innerText(), /^(?!Not confirmed|Resolved).*memory/s);
  assert.match(await page.locator('.verdict-next.is-fix').innerText(), /keys without expiry/);
  await page.locator('.diagram .dg-part:is(.is-broken, .is-look):not(.dg-label)').first().waitFor();
});
