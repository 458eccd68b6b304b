// Helpers for the tests of what the page stores in the browser.
import { settled } from './browser.mjs';
import { press } from './lesson.mjs';

// Everything that the page has stored in the browser, decompressed and joined.
export function stored(page) {
  return page.evaluate(async () => {
    const unpack = (blob) => new Response(blob.stream().pipeThrough(new DecompressionStream('gzip'))).text();
    const found = [];
    for (const storage of [sessionStorage, localStorage]) {
      for (const [key, value] of Object.entries(storage)) {
        found.push(key, value);
        if (value[0] === '=') found.push(await unpack(new Blob([Uint8Array.from(value.slice(1), (it) => it.charCodeAt(0))])));
      }
    }
    for (const { name } of await indexedDB.databases()) {
      const db = await new Promise((resolve) => {
        indexedDB.open(name).onsuccess = function () {
          resolve(this.result);
        };
      });
      for (const store of db.objectStoreNames) {
        const all = await new Promise((resolve) => {
          db.transaction(store).objectStore(store).getAll().onsuccess = function () {
            resolve(this.result);
          };
        });
        for (const it of all) {
          found.push(JSON.stringify(it));
          for (const text of [it.text, ...(it.texts ?? []).map((pair) => pair[1])]) if (text) found.push(await unpack(text));
        }
      }
      db.close();
    }
    return found.join('\n');
  });
}

// Waits until `count` texts have been stored for a reload.
export const held = (page, count) =>
  page.waitForFunction((count) => Object.keys(sessionStorage).filter((it) => /^porthole \d+$/.test(it)).length === count, count);

export async function reload(page) {
  await page.reload();
  await settled(page);
}

export const dialog = (page) => page.getByRole('dialog');

// Opens another tab of the same profile.
export async function openTab(page, url) {
  const tab = await page.context().newPage();
  await tab.goto(url);
  await settled(tab);
  return tab;
}

// Saves the session under a name, and leaves the dialog open.
export async function saveAs(page, name) {
  await press(page, 'Saved sessions');
  await dialog(page).getByLabel('Session name').fill(name);
  await dialog(page).getByRole('button', { name: 'Save', exact: true }).click();
  await dialog(page)
    .getByRole('button', { name: `Open: ${name}` })
    .waitFor();
}

// Presses a button of the dialog that deletes, and confirms its question.
export async function confirmDelete(page, name) {
  await dialog(page).getByRole('button', { name }).click();
  await dialog(page).getByRole('button', { name: 'Delete permanently' }).click();
}
