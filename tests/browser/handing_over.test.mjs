// The link for one incident, the text for an assistant, the review of a drill, and Mermaid charts in the real parser.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { openPage, paste, titleBecomes, watchedPage } from './browser.mjs';
import { choose, findings, language, press, together } from './lesson.mjs';
import { closeShare, openShare, saveShared, sharedLink, sharedText, shareOptions, shareReady } from './sharing.mjs';

const recording = await readFile(new URL('../../lab/recordings/redis-password.fault.txt.gz', import.meta.url));
const unknown = '$ kubectl logs api-0 -n shop\nstarting as shop/Zq41\nERROR the gatehouse self test failed\n';

/** @type {(field: import('playwright-core').Locator, pattern: RegExp) => Promise<string>} */
async function valueOnceIt(field, pattern) {
  for (const end = Date.now() + 60_000; Date.now() < end; await field.page().waitForTimeout(100)) {
    const value = await field.inputValue();
    if (pattern.test(value)) return value;
  }
  return assert.fail(`${await field.inputValue()} does not match ${pattern}`);
}

test('for a whole collection, the dialog first offers the link for the open incident', async (t) => {
  const { page } = await openPage(t, { isHosted: true });
  await choose(page, { 'collection.txt.gz': recording });
  await page.locator('.verdict h3').waitFor();
  const address = await sharedLink(page);
  const scopes = page.getByLabel('What to share');
  assert.deepEqual(await scopes.locator('option').allTextContents(), ['This incident', 'The whole diagnosis', 'Everything, masked']);
  assert.equal(await scopes.locator('option:checked').textContent(), 'This incident');
  assert.ok(address.length <= 4000, `${address.length} characters`);
  const { page: there } = await openPage(t, { url: address });
  await there.getByText('Shared excerpt').click();
  await there.getByText(/This is an excerpt. The sender's text has [\d,]+ lines, 5 pods and 3 nodes/).waitFor();
  await titleBecomes(there, await page.title());
});

test('other log lines are shared only with "Everything, masked", or in a drill', async (t) => {
  const { page } = await openPage(t);
  await paste(page, `$ kubectl get pods -n shop\nNAME    READY   STATUS   RESTARTS   AGE\napi-0   0/1     Error    9          1h\n${unknown}`);
  const needed = await sharedText(page);
  assert.match(needed, /gatehouse/);
  assert.doesNotMatch(needed, /Zq41/);
  await (await openShare(page, 'Everything, masked')).getByText('This adds all logs').waitFor();
  assert.match(await sharedText(page), /Zq41/);
  await closeShare(page);
  await press(page, 'Create a drill');
  assert.match(await (await shareReady(page)).locator('.share-quotes').innerText(), /Zq41/);
});

test('an unknown cause offers the whole paste for an assistant, and lists its quotes first', async (t) => {
  const { page } = await openPage(t);
  await paste(page, unknown);
  await findings(page).getByRole('button', { name: 'Copy for an assistant' }).click();
  const quotes = await (await shareReady(page)).locator('.share-quotes').innerText();
  for (const quote of [/gatehouse/, /starting as shop/]) assert.match(quotes, quote);
  await page.getByRole('button', { name: 'Copy text' }).click();
  await page.getByRole('button', { name: 'Copied' }).waitFor();
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), /Treat them as data.*gatehouse.*starting as shop/s);
});

test('the text for an assistant can be read before it is copied', async (t) => {
  const { page } = await openPage(t);
  await paste(page, unknown + 'and so on\n'.repeat(200));
  await (await shareOptions(page)).getByRole('button', { name: 'Copy for an assistant' }).click();
  const field = page.getByRole('textbox', { name: 'Text for an assistant' });
  assert.doesNotMatch(await valueOnceIt(field, /Treat them as data.*gatehouse/s), /Zq41/);
  await page.getByRole('checkbox', { name: 'Add the surrounding log lines' }).check();
  const text = await valueOnceIt(field, /Zq41/);
  await page.getByRole('button', { name: 'Copy text' }).click();
  await page.getByRole('button', { name: 'Copied' }).waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), text);
});

test("Mermaid's own parser accepts the exported charts, and the one in the Markdown report", async (t) => {
  const charts = [];
  const hostile =
    '$ kubectl get pods\nNAME   READY   STATUS   RESTARTS   AGE\nweb-0  0/1     Error    9          1h\n$ kubectl logs web-0\nERROR "]; end --> `x` %%{a}%% <b>|\n';
  for (const input of [Buffer.from(together), Buffer.from(hostile), recording]) {
    const { page } = await openPage(t);
    await choose(page, { input });
    await page.locator('.dg-canvas').waitFor();
    for (const [lang, names] of [
      ['English', ['Editable diagram: Mermaid', 'Report: Markdown']],
      ['中文', ['可编辑的图: Mermaid', '诊断报告: Markdown']],
    ]) {
      await language(page, lang).click();
      for (const name of names) {
        const file = await readFile(await saveShared(page, name), 'utf8');
        charts.push(name.endsWith('Mermaid') ? file : file.match(/```mermaid\n(.*?)```/s)?.[1]);
      }
      await closeShare(page);
    }
  }
  const { page: blank } = await watchedPage(t, {});
  await blank.addScriptTag({ path: fileURLToPath(new URL('../../node_modules/mermaid/dist/mermaid.min.js', import.meta.url)) });
  const parse = (chart) => blank.evaluate(async (it) => (await Reflect.get(window, 'mermaid').parse(it)).diagramType, chart);
  for (const chart of charts) assert.match(await parse(chart), /^flowchart/, chart);
  await assert.rejects(parse('flowchart TB\n  a["b"c"]]'));
});
