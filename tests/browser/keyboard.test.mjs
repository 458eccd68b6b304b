// Every fault of three clusters can be reached by keyboard: with the arrow keys in the diagram, and with `n` through the incidents.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPage, paste } from './browser.mjs';
import { corpus } from './corpus.mjs';
import { details, showView } from './lesson.mjs';

const ARROWS = ['ArrowRight', 'ArrowDown', 'ArrowLeft', 'ArrowUp'];

for (const name of ['04-node-notready', '06-coredns-loop', '09a-oomkilled']) {
  test(`every fault is reached by keys: ${name}`, async (t) => {
    const { page } = await openPage(t, { viewport: { width: 1440, height: 900 } });
    await paste(page, await corpus(name));
    await showView(page, 'architecture');
    await page.locator('.dg-canvas .dg-part').first().waitFor();

    const faults = await page.locator('.dg-part[role=button]:is(.is-broken, .is-absent)').evaluateAll((all) => all.map((it) => it.id));
    assert.ok(faults.length > 0, 'the cluster has faults');
    // Tab leads from the page into the picture, to one part of it.
    await page.locator('#find').focus();
    for (let i = 0; i < 12 && !(await here(page)); i++) await page.keyboard.press('Tab');
    const entry = await here(page);
    assert.ok(entry, 'Tab enters the picture');
    const ways = await explore(page, entry);
    for (const fault of faults) {
      assert.ok(ways.has(fault), `arrow keys lead to ${await page.locator(`#${fault}`).getAttribute('aria-label')}`);
    }
    // Walk to the farthest part by keyboard, and explain it with Space. On a folded chip, that would unfold it instead.
    const folded = await page.locator('.dg-part:has(.dg-fold)').evaluateAll((all) => all.map((it) => it.id));
    const farthest = faults.filter((it) => !folded.includes(it)).reduce((a, b) => (ways.get(b).length > ways.get(a).length ? b : a));
    await page.locator(`#${entry}`).focus();
    for (const key of ways.get(farthest)) {
      await followsFocus(page);
      await page.keyboard.press(key);
    }
    await followsFocus(page);
    assert.equal(await here(page), farthest);
    await page.keyboard.press('Space');
    await details(page).locator('.explanation').waitFor();
    assert.equal(await page.locator(`#${farthest}`).getAttribute('aria-pressed'), 'true');
    await page.keyboard.press('Escape');
    await details(page).waitFor({ state: 'hidden' });

    // `n` walks all incidents and shows each with its chain.
    const incidents = await page.locator('.findings .incident').count();
    const seen = new Set();
    for (let i = 0; i < incidents; i++) {
      await page.keyboard.press('n');
      seen.add(await page.locator(`.verdict h3#incident-${(i + 1) % incidents}`).textContent());
    }
    assert.equal(seen.size, incidents);
  });
}

// The page renders shortly after the focus moves. Only then do keys start from the new part.
const followsFocus = (page) => page.locator('.dg-part[tabindex="0"]:focus').waitFor();

const here = (page) => page.evaluate(() => (document.activeElement?.matches('.dg-part') ? document.activeElement.id : null));

// Finds the keys that lead from the entry to every part, by trying each key at each part. Runs in the page because there are hundreds.
async function explore(page, entry) {
  const ways = await page.evaluate(
    async ({ entry, keys }) => {
      const drawn = () => new Promise((done) => setTimeout(done));
      const ways = new Map([[entry, []]]);
      const next = [entry];
      while (next.length) {
        const from = next.shift();
        for (const key of keys) {
          document.getElementById(from).focus({ preventScroll: true });
          while (document.getElementById(from).tabIndex !== 0) await drawn();
          document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
          const to = document.activeElement.id;
          if (!ways.has(to)) {
            ways.set(to, [...ways.get(from), key]);
            next.push(to);
          }
        }
      }
      return [...ways];
    },
    { entry, keys: ARROWS },
  );
  return new Map(ways);
}

test('the skip link leads to the verdict', async (t) => {
  const { page } = await openPage(t);
  await paste(page, await corpus('09a-oomkilled'));
  await page.locator('.dg-part').first().waitFor();
  await page.locator('.skip').focus();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Tab');
  assert.equal(await page.locator('.verdict :focus').count(), 1);
});
