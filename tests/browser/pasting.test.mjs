// The ordinary way of pasting: outputs without their commands, anywhere in the page.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPage, paste, titleBecomes } from './browser.mjs';
import { choose, press } from './lesson.mjs';
import { held, reload } from './storage.mjs';

const PODS = `NAMESPACE   NAME                    READY   STATUS             RESTARTS      AGE
quay        dock-7f8b6c5d94-k2x9p   0/1     CrashLoopBackOff   7 (62s ago)   13m
quay        tally-0                 1/1     Running            0             20d
`;
const LOG = '2026/03/04 10:41:01 starting dock\n2026/03/04 10:41:02 open /etc/dock/config.yaml: no such file or directory\n';
const REPAIRED = `NAME                    READY   STATUS    RESTARTS   AGE
dock-5b7c9d8f66-m4r7t   1/1     Running   0          6m12s
tally-0                 1/1     Running   0          20d
`;

/** A page with the list of pods and the log. @param {import('node:test').TestContext} t */
async function withCause(t) {
  const { page } = await openPage(t);
  await paste(page, PODS);
  await titleBecomes(page, /crash-looping/);
  await paste(page, LOG);
  await titleBecomes(page, /dock: .*config\.yaml/);
  return page;
}

test('outputs without commands lead to Resolved, and one click corrects what they were taken for', async (t) => {
  const page = await withCause(t);
  const taken = page.locator('.taken-for');
  assert.match(await taken.innerText(), /Read as logs dock-7f8b6c5d94-k2x9p -n quay/);
  await press(page, 'Change');
  await taken.getByRole('button', { name: /It is from logs/ }).click();
  await taken.getByText('Read as').waitFor();
  await paste(page, REPAIRED);
  await titleBecomes(page, /Resolved/);
  await held(page, 3);
  await reload(page);
  await titleBecomes(page, /Resolved/);
});

test('a field does not label a text of another form, and keeps the focus for the next paste', async (t) => {
  const { page } = await openPage(t);
  await paste(page, PODS);
  await page.locator('.verdict .reply-field').first().focus();
  await paste(page, LOG);
  await titleBecomes(page, /config\.yaml/);
  await page.locator('.verdict .reply-field:focus').waitFor();
  await paste(page, REPAIRED);
  await titleBecomes(page, /Resolved/);
  assert.match(await page.locator('.taken-for').innerText(), /get pods -n quay/);
});

test('an empty log leads to the next command', async (t) => {
  const { page } = await openPage(t);
  await paste(page, PODS);
  await page.locator('.verdict .reply-field').first().focus();
  await press(page, 'It printed nothing');
  await page.locator('.verdict .reply-field[data-command*=describe]').waitFor();
});

test('a picture, an empty file and prose are not added, and the page says why', async (t) => {
  const page = await withCause(t);
  const notice = page.getByRole('alert').filter({ hasText: 'It was not added' });
  const picture = Buffer.from('89504e470d0a1a0a0000000d49484452000000010000000108060000', 'hex');
  /** @param {string} name @param {Buffer} buffer */
  const drop = async (name, buffer) => {
    await press(page, 'Add output');
    await choose(page, { [name]: buffer });
  };
  /** @type {[() => Promise<unknown>, RegExp][]} */
  const cases = [
    [() => drop('log.png', picture), /image|picture|screenshot/i],
    [() => drop('empty.txt', Buffer.alloc(0)), /empty/],
    [() => paste(page, 'Hello, could you have a look?'), /not recognised/],
  ];
  for (const [add, why] of cases) {
    await add();
    assert.match(await notice.innerText(), why);
    await notice.getByRole('button', { name: 'Close' }).click();
    await page.getByText('2 pastes', { exact: true }).first().waitFor();
  }
});

test('a complaint leads to the list of pods, which then takes its place', async (t) => {
  const { page } = await openPage(t);
  await paste(page, 'my website is down');
  await page.getByRole('heading', { name: 'Is an application failing?' }).waitFor();
  await paste(page, PODS);
  await page.getByText('1 paste', { exact: true }).first().waitFor();
});

test('Undo removes one paste, also after a reload, and Redo restores it', async (t) => {
  const page = await withCause(t);
  await paste(page, REPAIRED);
  await titleBecomes(page, /Resolved/);
  await held(page, 3);
  await press(page, 'Undo');
  await titleBecomes(page, /^(?!.*Resolved).*config\.yaml/);
  await reload(page);
  await titleBecomes(page, /config\.yaml/);
  assert.equal(await page.getByRole('button', { name: 'Undo' }).count(), 1);
  await page.keyboard.press('ControlOrMeta+Z');
  await titleBecomes(page, /crash-looping/);
  await press(page, 'Redo');
  await titleBecomes(page, /config\.yaml/);
  await page.keyboard.press('ControlOrMeta+Shift+Z');
  await titleBecomes(page, /Resolved/);
});

test('the notice about a removal has the only Undo, can be closed, and does not return after a reload', async (t) => {
  const page = await withCause(t);
  const toast = page.locator('.toast');
  await press(page, 'New diagnosis');
  await toast.getByRole('button', { name: 'Undo' }).click();
  await titleBecomes(page, /config\.yaml/);
  await press(page, 'New diagnosis');
  await toast.getByRole('button', { name: 'Close' }).click();
  await toast.waitFor({ state: 'detached' });
  await reload(page);
  assert.equal(await toast.count(), 0);
});

test('typed text outlasts a click beside its dialog, and closing the tab asks first', async (t) => {
  const page = await withCause(t);
  const field = page.getByRole('dialog').getByRole('textbox');
  await press(page, 'Add output');
  await field.fill('NAME   READY');
  await page.mouse.click(2, 400);
  await field.waitFor({ state: 'detached' });
  await press(page, 'Add output');
  assert.equal(await field.inputValue(), 'NAME   READY');
  const [dialog] = await Promise.all([page.waitForEvent('dialog'), page.close({ runBeforeUnload: true })]);
  assert.equal(dialog.type(), 'beforeunload');
  await dialog.accept();
});
