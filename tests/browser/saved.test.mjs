// A reload restores each tab's own session. Anything longer-lived is saved only on request, masked, and can be deleted.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { addressBecomes, eventually, openPage, paste, settled } from './browser.mjs';
import { choose, details, findings, language, linesCome, openLesson, outputs, part, parts, press, showView, texts, unfold } from './lesson.mjs';
import { confirmDelete, dialog, held, reload, stored } from './storage.mjs';

const secret = 'aHVudGVyMi1odW50ZXIy';
const password = 'correct-horse-battery';
const secrets = `apiVersion: v1
kind: Secret
metadata:
  name: db
  namespace: shop
data:
  password: ${secret}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-1
  namespace: shop
spec:
  nodeName: worker-1
  containers:
  - name: web
    image: web:1
    env:
    - name: DATABASE_URL
      value: postgres://app:${password}@db:5432/shop
status:
  phase: Running
`;

// Also while the inspector covers them.
const titles = (page) => page.locator('.findings').locator('h2, h3, .note-heading').allTextContents();

// Opens the form that dismisses a note.
async function setNoteAside(page) {
  const notes = (await unfold(page, '.findings-more')).locator('.notes');
  await notes.locator('> .note .note-heading').first().click();
  await notes.getByRole('button', { name: 'Dismiss' }).click();
}

for (const scheme of ['http', 'file']) {
  test(`a reload brings the session back as it was, from ${scheme}`, async (t) => {
    const { page } = await openLesson(t, { scheme });
    await paste(
      page,
      '$ kubectl get pods -n shop\nNAME    READY   STATUS             RESTARTS      AGE\ncart    0/1     CrashLoopBackOff   12 (3m ago)   40m\n',
    );
    await findings(page).locator('.incident-row', { hasText: 'cart' }).waitFor();
    await setNoteAside(page);
    await page.getByLabel('Reason for dismissing').fill('known, ticket 4711');
    await findings(page).locator('.dismiss button[type=submit]').click();
    await findings(page).getByText('known, ticket 4711').waitFor();
    await showView(page, 'nodes');
    await part(page, /^xos-hnbk692u/)
      .first()
      .press('Enter');
    await details(page)
      .getByRole('heading', { name: /xos-hnbk692u/ })
      .waitFor();
    await press(page, /^Theme:/);
    await press(page, /^Theme:/);
    await language(page, '中文').click();
    await page.locator('html[lang=zh-CN][data-theme=dark]').waitFor();
    await held(page, 2);
    const route = await addressBecomes(page, /s=.*xos-hnbk692u/);
    const before = { chips: await outputs(page).textContent(), findings: await titles(page) };

    await reload(page);
    await part(page, /^xos-hnbk692u/)
      .first()
      .waitFor();
    await details(page)
      .getByRole('heading', { name: /xos-hnbk692u/ })
      .waitFor();
    assert.deepEqual({ chips: await outputs(page).textContent(), findings: await titles(page) }, before);
    await addressBecomes(page, route);
    assert.equal(await page.locator('html').getAttribute('data-theme'), 'dark');
    assert.equal(await page.locator('html').getAttribute('lang'), 'zh-CN');
    assert.equal(await page.locator('.findings').getByText('known, ticket 4711').count(), 1);
  });
}

test('corrections survive a reload, and text being typed survives a new result', async (t) => {
  const { page } = await openPage(t);
  await paste(page, texts['get-pods-kube-system.txt']);
  await part(page, parts.ghost.en).waitFor();
  await press(page, 'Your text');
  const form = page.locator('.correction').first();
  await form.locator('summary').click();
  const cluster = form.getByLabel('Cluster');
  await cluster.pressSequentially('prod');
  // Make the page render twice more: for another language and for another result.
  await page.evaluate(() => document.querySelector('.lang-switch[lang=zh-CN]').click());
  await page.locator('html[lang=zh-CN]').waitFor();
  assert.equal(await form.locator('input').nth(3).inputValue(), 'prod');
  await page.evaluate(() => document.querySelector('.lang-switch[lang=en]').click());
  await page.locator('html[lang=en]').waitFor();
  await cluster.press('Enter');
  await form.getByText('Corrected by you').waitFor();
  await held(page, 1);

  await reload(page);
  await part(page, parts.ghost.en).waitFor();
  await press(page, 'Your text');
  await form.getByText('Corrected by you').click();
  assert.equal(await cluster.inputValue(), 'prod');
  await form.getByRole('button', { name: 'Reset' }).click();
  await form.getByText('Edit', { exact: true }).waitFor();
  assert.equal(await cluster.inputValue(), '');
});

test('the reason being typed for a dismissal survives a new result', async (t) => {
  const { page } = await openLesson(t);
  await setNoteAside(page);
  const why = page.getByLabel('Reason for dismissing');
  await why.fill('known since');
  await why.blur();
  await paste(page, '$ kubectl get namespaces\nNAME      STATUS   AGE\ndefault   Active   34d\n');
  await outputs(page).getByText('get namespaces').waitFor({ state: 'attached' });
  assert.equal(await why.inputValue(), 'known since');
});

test('answers from later outputs survive a reload', async (t) => {
  const { page } = await openPage(t);
  await paste(page, `${texts['get-nodes-wide.txt']}\n${texts['get-pods-kube-system.txt']}`);
  await part(page, parts.ghost.en).waitFor();
  await paste(
    page,
    '$ kubectl get pods -n kube-system -l component=etcd\nNAME                 READY   STATUS    RESTARTS   AGE\netcd-xos-hnbk692u    1/1     Running   0          2m\n',
  );
  const answers = page.locator('.trail');
  await answers.waitFor({ state: 'attached' });
  await unfold(page, '.findings-more');
  await linesCome(page);
  const before = await answers.innerText();
  await held(page, 2);
  await reload(page);
  await answers.waitFor({ state: 'attached' });
  await unfold(page, '.findings-more');
  await linesCome(page);
  assert.equal(await answers.innerText(), before);
});

test('two tabs keep separate sessions, and so do a tab and its duplicate', async (t) => {
  const { page } = await openPage(t);
  await paste(page, texts['get-nodes-wide.txt']);
  await part(page, /^xos-hnbk692u, .*Ready/).waitFor();
  await held(page, 1);
  // As "duplicate tab" does, this gives the new tab a copy of the storage.
  const [twin] = await Promise.all([
    page.context().waitForEvent('page'),
    page.evaluate(() => {
      open(location.href);
    }),
  ]);
  await settled(twin);
  await part(twin, /^xos-hnbk692u, .*Ready/).waitFor();
  await press(twin, 'New diagnosis');
  await paste(twin, 'NAME    STATUS   ROLES    AGE   VERSION\nother   Ready    <none>   9d    v1.33.1\n');
  await part(twin, /^other/).waitFor();
  const alone = await page.context().newPage();
  await alone.goto(page.url().split('#')[0]);
  await settled(alone);
  assert.equal(await alone.getByRole('heading', { level: 1 }).innerText(), 'Paste kubectl output. See your cluster, what is broken, and why.');
  await reload(page);
  await part(page, /^xos-hnbk692u, .*Ready/).waitFor();
  await reload(twin);
  await part(twin, /^other/).waitFor();
  assert.equal(await part(twin, /^xos-hnbk692u/).count(), 0);
});

test('a text too large for the tab’s own storage comes back too, in a duplicate as well', async (t) => {
  const { page } = await openPage(t);
  // Letters without a pattern do not compress below six bits each.
  let state = 1;
  const noise = () => {
    state = (state * 48271) % 2147483647;
    return state.toString(36);
  };
  const lines = Array.from({ length: 200_000 }, () => `I1123 23:55:00.000001       1 x.go:42] "${noise()}${noise()}${noise()}${noise()}${noise()}"`);
  await choose(page, { 'all.txt': `${texts['get-nodes-wide.txt']}\n${lines.join('\n')}\n` });
  await part(page, /^xos-hnbk692u, .*Ready/).waitFor();
  await page.waitForFunction(() => Object.entries(sessionStorage).some(([key, value]) => /^porthole \d+$/.test(key) && value[0] === '@'));
  // The key is there before the text is.
  await eventually(page, async () => {
    if (!(await indexedDB.databases()).length) return false;
    return new Promise((done) => {
      const opening = indexedDB.open('porthole');
      opening.onsuccess = () => {
        const asked = opening.result.transaction('kept').objectStore('kept').count();
        asked.onsuccess = () => {
          opening.result.close();
          done(asked.result > 0);
        };
      };
    });
  });
  await reload(page);
  await part(page, /^xos-hnbk692u, .*Ready/).waitFor();
  const [twin] = await Promise.all([
    page.context().waitForEvent('page'),
    page.evaluate(() => {
      open(location.href);
    }),
  ]);
  await settled(twin);
  await part(twin, /^xos-hnbk692u, .*Ready/).waitFor();
  const key = (it) => it.evaluate(() => Object.values(sessionStorage).find((value) => value[0] === '@'));
  assert.notEqual(await key(twin), await key(page), 'each has its own copy');
});

test('a cleared session can be restored, even after a reload and another paste', async (t) => {
  const { page } = await openLesson(t);
  await part(page, parts.quorum.en).click();
  await held(page, 1);
  await press(page, 'New diagnosis');
  const toast = page.getByRole('status').filter({ hasText: 'Everything was removed.' });
  await toast.waitFor();
  await reload(page);
  await page.keyboard.press('ControlOrMeta+z');
  await part(page, parts.quorum.en).waitFor();
  await details(page).getByRole('heading', { name: 'etcd quorum', exact: true }).waitFor();

  await press(page, 'New diagnosis');
  await toast.waitFor();
  await page.keyboard.press('ControlOrMeta+z');
  await part(page, parts.quorum.en).waitFor();

  await press(page, 'New diagnosis');
  await paste(page, 'NAME    STATUS   ROLES    AGE   VERSION\nother   Ready    <none>   9d    v1.33.1\n');
  await part(page, /^other/).waitFor();
  assert.equal(await toast.count(), 0);
  await press(page, 'Saved sessions');
  await dialog(page).getByRole('button', { name: 'Restore' }).click();
  await outputs(page).locator('li').nth(1).waitFor({ state: 'attached' });
});

for (const scheme of ['http', 'file']) {
  test(`a session is saved, opened in another tab, deleted, and all is wiped, from ${scheme}`, async (t) => {
    const { page, url } = await openLesson(t, { scheme });
    await press(page, 'Saved sessions');
    await dialog(page).getByText('No saved sessions.').waitFor();
    assert.equal(
      await dialog(page)
        .getByText(/opened from a file/)
        .count(),
      scheme === 'file' ? 1 : 0,
    );
    const name = dialog(page).getByLabel('Session name');
    assert.notEqual(await name.inputValue(), '', 'a name is proposed');
    for (const it of ['Monday', 'Tuesday']) {
      await name.fill(it);
      await name.press('Enter');
      await dialog(page)
        .getByRole('button', { name: `Open: ${it}` })
        .waitFor();
    }
    assert.match(await dialog(page).locator('.saved-list li').first().innerText(), /Tuesday\s+\w+ \d+, 20\d\d, .* · \d+(\.\d)? K?B/);
    const before = await titles(page);

    const other = await page.context().newPage();
    await other.goto(url);
    await settled(other);
    await other
      .getByRole('region', { name: 'Continue a saved session' })
      .getByRole('button', { name: /^Monday/ })
      .click();
    await part(other, parts.ghost.en).waitFor();
    assert.deepEqual(await titles(other), before);
    await held(other, 1);
    await reload(other);
    await part(other, parts.ghost.en).waitFor();

    await press(other, 'Saved sessions');
    await confirmDelete(other, 'Delete: Monday');
    await dialog(other).getByRole('button', { name: 'Delete: Monday' }).waitFor({ state: 'detached' });
    assert.equal(await dialog(other).getByRole('button', { name: 'Open: Tuesday' }).count(), 1);
    await confirmDelete(other, 'Delete all stored data');
    await dialog(other).getByText('No saved sessions.').waitFor();
    await other.keyboard.press('Escape');
    await showView(other, 'table');
    assert.doesNotMatch(await stored(other), /xos|input|=/, 'nothing is left, and nothing comes back');
    await reload(other);
    await other.getByRole('heading', { level: 1, name: /^Paste kubectl output/ }).waitFor();
  });
}

test('opening a saved session can be undone', async (t) => {
  const { page } = await openLesson(t);
  await press(page, 'Saved sessions');
  await dialog(page).getByLabel('Session name').press('Enter');
  await dialog(page)
    .getByRole('button', { name: /^Open:/ })
    .waitFor();
  await page.keyboard.press('Escape');
  await press(page, 'New diagnosis');
  await paste(page, 'NAME    STATUS   ROLES    AGE   VERSION\nother   Ready    <none>   9d    v1.33.1\n');
  await part(page, /^other/).waitFor();
  await press(page, 'Saved sessions');
  await dialog(page)
    .getByRole('button', { name: /^Open:/ })
    .click();
  await part(page, parts.ghost.en).waitFor();
  assert.equal(await part(page, /^other/).count(), 0, 'it takes the place of the one before');
  await page.getByRole('status').filter({ hasText: 'Another session was opened.' }).getByRole('button', { name: 'Undo' }).click();
  await part(page, /^other/).waitFor();
  assert.equal(await part(page, parts.ghost.en).count(), 0);
});

test('a secret is stored nowhere', async (t) => {
  const { page } = await openPage(t);
  await paste(page, secrets);
  await part(page, /^Pod /).waitFor();
  await held(page, 1);
  await press(page, 'Saved sessions');
  await dialog(page).getByLabel('Session name').press('Enter');
  await dialog(page)
    .getByRole('button', { name: /^Open:/ })
    .waitFor();
  const all = await stored(page);
  assert.match(all, /kind: Secret[\s\S]*kind: Secret/, 'the text lies there twice: for the reload and under its name');
  assert.ok(!all.includes(secret), 'the data of a Secret');
  assert.ok(!all.includes(password), 'a password in an address');
});

for (const [what, deny] of Object.entries({
  'is denied': () => {
    Object.defineProperty(globalThis, 'sessionStorage', {
      get() {
        throw new DOMException('denied', 'SecurityError');
      },
    });
  },
  'has no room': () => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  },
})) {
  test(`if storage ${what}, the page works and warns once that a reload loses the session`, async (t) => {
    const { page } = await openPage(t, { prepare: (context) => context.addInitScript(deny) });
    await paste(page, texts['get-pods-kube-system.txt']);
    await part(page, parts.ghost.en).waitFor();
    const said = page.getByRole('status').filter({ hasText: 'reloading clears your input' });
    await said.waitFor();
    await said.getByRole('button', { name: 'Close' }).click();
    await paste(page, texts['get-nodes-wide.txt']);
    await outputs(page).locator('li').nth(1).waitFor({ state: 'attached' });
    await showView(page, 'nodes');
    assert.equal(await said.count(), 0);
    await reload(page);
    await page.getByRole('heading', { level: 1, name: /^Paste kubectl output/ }).waitFor();
  });
}

test('a paste during startup is read once the page runs', async (t) => {
  const slow = () => {
    const compile = WebAssembly.compileStreaming;
    WebAssembly.compileStreaming = async (bytes) => {
      await new Promise((resolve) => {
        globalThis.goOn = resolve;
      });
      return compile(bytes);
    };
  };
  const { page } = await openPage(t, { settle: false, prepare: (context) => context.addInitScript(slow) });
  await page.waitForFunction(() => globalThis.goOn);
  await paste(page, texts['get-nodes-wide.txt']);
  await page.evaluate(() => goOn());
  await part(page, /^xos-hnbk692u, .*Ready/).waitFor();
  assert.equal(await outputs(page).locator('li').count(), 1);
});
