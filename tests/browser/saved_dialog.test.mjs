// The dialog of saved sessions: saving once, reopening with the name and the privacy choices, and deleting only after a question.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openLesson, press } from './lesson.mjs';
import { confirmDelete, dialog, held, openTab, reload, saveAs, stored } from './storage.mjs';
import { openShare, sharedText } from './sharing.mjs';

const names = (page) => dialog(page).locator('.saved-list strong').allTextContents();
const card = (page, name) => page.getByRole('region', { name: 'Continue a saved session' }).getByRole('button', { name });

async function reopen(page, url, name) {
  const tab = await openTab(page, url);
  await card(tab, name).click();
  await tab.locator('.diagram').waitFor();
  return tab;
}

test('"Hide names", the masks and the note survive a reload and a saved session', async (t) => {
  const { page, url } = await openLesson(t, { isHosted: true });
  await openShare(page);
  await page.getByLabel('Hide names').check();
  await page.getByLabel('Your note').fill('Is this yours?');
  await page.getByLabel('Text to mask').fill('kube-apiserver');
  await page.getByLabel('Text to mask').press('Enter');
  await dialog(page).getByText('→ masked1').waitFor();
  await page.keyboard.press('Escape');
  await held(page, 1);
  await saveAs(page, 'Monday');
  await reload(page);
  await page.locator('.diagram').waitFor();
  for (const tab of [page, await reopen(page, url, 'Monday')]) {
    await openShare(tab);
    await dialog(tab).getByText('→ masked1').waitFor();
    assert.ok(await tab.getByLabel('Hide names').isChecked());
    assert.equal(await tab.getByLabel('Your note').inputValue(), 'Is this yours?');
    const shared = await sharedText(tab);
    assert.match(shared, /masked1/);
    assert.doesNotMatch(shared, /kube-apiserver|xos-hnbk692u/);
  }
});

for (const button of ['Delete: Monday', 'Delete all stored data']) {
  test(`"${button}" asks first, also after a double click`, async (t) => {
    const { page } = await openLesson(t);
    await saveAs(page, 'Monday');
    const asks = dialog(page).getByRole('button', { name: button });
    await asks.dblclick();
    await dialog(page).getByText('This cannot be undone.').waitFor();
    await dialog(page).getByRole('button', { name: 'Cancel' }).press('Enter');
    await dialog(page).getByText('This cannot be undone.').waitFor({ state: 'detached' });
    assert.ok(await asks.evaluate((it) => it === document.activeElement));
    assert.match(await stored(page), /"name":"Monday"/);
    await confirmDelete(page, button);
    await dialog(page).getByText('No saved sessions.').waitFor();
    assert.doesNotMatch(await stored(page), /Monday/);
  });
}

test('a session that another tab has deleted is reported, in the dialog and on the start page', async (t) => {
  const { page, url } = await openLesson(t);
  await saveAs(page, 'Monday');
  const start = await openTab(page, url);
  await card(start, 'Monday').waitFor();
  const deleting = await openTab(page, url);
  await press(deleting, 'Saved sessions');
  await confirmDelete(deleting, 'Delete: Monday');
  await dialog(deleting).getByText('No saved sessions.').waitFor();

  await dialog(page).getByRole('button', { name: 'Open: Monday' }).click();
  await dialog(page).getByText('This session was deleted or replaced in another tab.').waitFor();
  await dialog(page).getByText('No saved sessions.').waitFor();
  await card(start, 'Monday').click();
  await start.getByText('This session was deleted or replaced in another tab.').waitFor();
  await card(start, 'Monday').waitFor({ state: 'detached' });
});

for (const [speed, clickTwice] of Object.entries({
  fast: (button) =>
    button.evaluate((it) => {
      it.click();
      it.click();
    }),
  slow: (button) => button.dblclick({ delay: 120 }),
})) {
  test(`a ${speed} double click on Save makes one session`, async (t) => {
    const { page } = await openLesson(t);
    await press(page, 'Saved sessions');
    await dialog(page).getByText('No saved sessions.').waitFor();
    await dialog(page).getByLabel('Session name').fill('Monday');
    await clickTwice(dialog(page).getByRole('button', { name: 'Save', exact: true }));
    await dialog(page).getByText('Saved.', { exact: true }).waitFor();
    await reload(page);
    await press(page, 'Saved sessions');
    await dialog(page).locator('.saved-list').waitFor();
    assert.deepEqual(await names(page), ['Monday']);
  });
}

test('a reopened session offers its name, and only that session is replaced under it', async (t) => {
  const { page, url } = await openLesson(t);
  await saveAs(page, 'Monday');
  const tab = await reopen(page, url, 'Monday');
  await held(tab, 1);
  await reload(tab);
  await tab.locator('.diagram').waitFor();
  await press(tab, 'Saved sessions');
  await dialog(tab).getByText('Saving under the same name replaces the saved session.').waitFor();
  const name = dialog(tab).getByLabel('Session name');
  assert.equal(await name.inputValue(), 'Monday');
  await name.press('Enter');
  await dialog(tab).getByText('Saved.', { exact: true }).waitFor();
  await name.fill('Tuesday');
  await name.press('Enter');
  await dialog(tab).getByRole('button', { name: 'Open: Tuesday' }).waitFor();
  assert.deepEqual(await names(tab), ['Tuesday', 'Monday']);
});

for (const viewport of [
  { width: 1366, height: 650 },
  { width: 360, height: 740 },
]) {
  test(`a name of 80 letters fits a page that is ${viewport.width} pixels wide`, async (t) => {
    const { page, url } = await openLesson(t);
    await saveAs(page, 'W'.repeat(80));
    await page.setViewportSize(viewport);
    assert.equal(await dialog(page).evaluate((it) => it.scrollWidth - it.clientWidth), 0);
    const start = await openTab(page, url);
    await start.setViewportSize(viewport);
    assert.equal(await card(start, 'WWW').evaluate((it) => it.scrollWidth - it.clientWidth), 0);
    assert.ok((await card(start, 'WWW').boundingBox()).width < viewport.width);
  });
}
