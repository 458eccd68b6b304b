// What readers saved and shared with an earlier release opens whole in this page: every text, and what was set aside.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { mkdtemp, readFile, readdir, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { page as pageFile } from '../../scripts/serve.mjs';
import { address, openPage } from './browser.mjs';
import { drawer, findings, press } from './lesson.mjs';

const releases = new URL('../released/', import.meta.url);

// Puts sessions into the browser's storage as the release's page did; `texts` are [number, gzip in base64].
function store(page, sessions) {
  return page.evaluate(
    (sessions) =>
      new Promise((done, fail) => {
        const opening = indexedDB.open('porthole', 1);
        opening.onupgradeneeded = () => opening.result.createObjectStore('kept');
        opening.onerror = () => fail(opening.error);
        opening.onsuccess = () => {
          const work = opening.result.transaction('kept', 'readwrite');
          for (const { key, case: name, made, memo, texts } of sessions) {
            const blobs = texts.map(([id, text]) => [id, new Blob([Uint8Array.from(atob(text), (it) => it.charCodeAt(0))])]);
            work.objectStore('kept').put({ name, made, memo, texts: blobs }, key);
          }
          work.oncomplete = () => {
            opening.result.close();
            done(undefined);
          };
        };
      }),
    sessions,
  );
}

// The lines of the text that the drawer shows, from the first to the last: it draws only those in sight.
async function linesShown(page, count) {
  const lines = [];
  while (lines.length < count) {
    const rows = await page.waitForFunction((from) => {
      const rows = [...document.querySelectorAll('.text-row')].map((row) => [Number(row.firstChild.textContent), row.lastChild.firstChild?.textContent]);
      const next = rows.filter(([number]) => number > from);
      return next.length > 0 && next.every(([, text]) => text !== undefined) && next;
    }, lines.length);
    lines.push(...(await rows.jsonValue()).map(([, text]) => text));
    await drawer(page).locator('.text-row').last().scrollIntoViewIfNeeded();
  }
  return lines;
}

// Checks that the drawer has these texts, every line of them.
async function assertWhole(page, texts) {
  await page.locator('.stage-view').waitFor();
  await press(page, 'Your text');
  for (const [name, text] of texts) {
    await drawer(page).getByRole('button', { name, exact: true }).click();
    await drawer(page).locator('.drawer-name').getByText(name, { exact: true }).waitFor();
    const lines = text.trimEnd().split('\n');
    assert.deepEqual((await linesShown(page, lines.length)).slice(0, lines.length), lines, name);
  }
}

// What a release left in one of its files; nothing where it has none.
async function left(release, name) {
  const file = new URL(`${release}/${name}`, releases);
  return existsSync(file) ? JSON.parse(await readFile(file, 'utf8')) : [];
}

for (const release of await readdir(releases)) {
  const sessions = await left(release, 'stored.json');
  for (const { case: name, memo, shows } of sessions) {
    test(`the session "${name}", saved with ${release}, opens whole`, async (t) => {
      const { page } = await openPage(t);
      await store(page, sessions);
      await press(page, 'Saved sessions');
      await page
        .getByRole('dialog')
        .getByRole('button', { name: `Open: ${name}`, exact: true })
        .click();
      await assertWhole(page, Object.entries(shows.texts));
      for (const [, reason] of memo.matchAll(/^dismiss \S+ \S* (.+)$/gm)) {
        await findings(page).getByText(decodeURIComponent(reason)).first().waitFor();
      }
    });
  }

  for (const { case: name, link, shows } of (await left(release, 'shared.json')).slice(0, 1)) {
    const texts = Object.entries(shows.texts).map(([name, text]) => [`shared/${name}`, text]);
    test(`the link "${name}" of ${release} opens whole, in the address and in a page`, async (t) => {
      const { page } = await openPage(t, { url: (await address('http')) + link.slice(link.indexOf('#')) });
      await assertWhole(page, texts);
      const [, payload] = link.match(/#d=([^&]+)/);
      const html = (await readFile(pageFile, 'utf8')).replace('<meta name="porthole-shared" content="">', `<meta name="porthole-shared" content="${payload}">`);
      const path = join(await mkdtemp(join(tmpdir(), 'porthole-')), 'diagnosis.html');
      await writeFile(path, html);
      const { page: there } = await openPage(t, { url: pathToFileURL(path).href });
      await assertWhole(there, texts);
    });
  }

  for (const { case: name, link, shows } of await left(release, 'drills.json')) {
    test(`the drill "${name}" of ${release} opens and answers a command`, async (t) => {
      const { page } = await openPage(t, { url: `${await address('http')}#d=${link}` });
      if (shows.situation) await page.getByText(shows.situation[0]).waitFor();
      await page.locator('#prompt').fill('kubectl get nodes');
      await page.keyboard.press('Enter');
      const output = await page.locator('.terminal-entry pre').first().innerText();
      const [, node] = output.match(/^(\S+) +Ready/m);
      assert.ok(Object.values(shows.texts).join('\n').includes(node), output);
    });
  }
}
