// The lesson as a trainer and a class use it: step by step on a projector, and as homework.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPage, paste } from './browser.mjs';
import { part, together } from './lesson.mjs';
import { homeworkLink } from './sharing.mjs';

// Opens the lesson view for the lesson's cluster, with every step chosen.
async function lesson(t, options = {}) {
  const { page } = await openPage(t, { view: 'lesson;length=full', ...options });
  await paste(page, together);
  await page.locator('.question').first().waitFor();
  return page;
}

// Presses a key and waits until the class shows something else.
async function advance(page, key) {
  const before = await page.locator('.class-head, .class-side').allTextContents();
  await page.keyboard.press(key);
  await page.waitForFunction((was) => [...document.querySelectorAll('.class-head, .class-side')].map((it) => it.textContent).join() !== was, before.join());
}

const covered = async (page) => (await page.locator('.class-side.is-covered').count()) > 0;

async function uncover(page) {
  while (await covered(page)) await advance(page, 'Space');
}

async function nextStep(page) {
  await uncover(page);
  const before = await page.locator('.class-place').textContent();
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  await page.waitForFunction((was) => document.querySelector('.class-place').textContent !== was, before);
}

async function goTo(page, title) {
  while (!title.test(await page.locator('.class h2').textContent())) await nextStep(page);
}

for (const [lang, begin] of [
  ['en-US', 'Teach with this cluster'],
  ['zh-CN', '用这个集群上课'],
]) {
  test(`one key advances through the class, and all text is large enough for a projector: ${lang}`, async (t) => {
    const page = await lesson(t, { lang, viewport: { width: 1280, height: 720 } });
    await page.getByRole('button', { name: begin }).click();
    await page.locator('.class h2').waitFor();
    const place = () => page.locator('.class-place').textContent();
    const first = await place();
    let steps = 1;
    let shown = first;
    for (let key = 0; key < 150 && !(await page.locator('.class-bar .is-primary').isDisabled()); key++) {
      await page.locator('.class-board svg, .class-rows').first().waitFor();
      const small = await page.evaluate(() => {
        const letters = document.createTreeWalker(document.querySelector('.class'), NodeFilter.SHOW_TEXT);
        const found = [];
        while (letters.nextNode()) {
          const parent = letters.currentNode.parentElement;
          if (parent.closest('title, desc, .is-hidden')) continue;
          // The diagram is scaled as a whole.
          const scale = parent instanceof SVGGraphicsElement ? parent.getScreenCTM().a : 1;
          const size = Number.parseFloat(getComputedStyle(parent).fontSize) * scale;
          if (letters.currentNode.textContent.trim() && size < 16) found.push(`${letters.currentNode.textContent}: ${size} px`);
        }
        return found;
      });
      assert.deepEqual(small, [], shown);
      const shortened = (await page.locator('.class-board text').allTextContents()).filter((it) => it.includes('…'));
      assert.deepEqual(shortened, [], shown);
      await advance(page, 'PageDown');
      const now = await place();
      if (now !== shown) steps++;
      shown = now;
    }
    assert.ok(steps > 15, `${steps} steps`);
    await page.keyboard.press('Escape');
    await page.locator('.class').waitFor({ state: 'detached' });
  });
}

test('states stay covered until the class has answered', async (t) => {
  const page = await lesson(t, { viewport: { width: 1280, height: 720 } });
  await page.getByRole('button', { name: 'Teach with this cluster' }).click();
  await page.locator('.class h2').waitFor();
  await goTo(page, /^etcd$/);
  const board = page.locator('.class-board');
  await board.locator('.is-lifted', { hasText: 'etcd quorum' }).waitFor();
  await uncover(page);
  assert.equal(await board.locator('.is-lifted:not(.is-unknown)').count(), 0);
  assert.doesNotMatch(await board.textContent(), /2 of 3/);
  await goTo(page, /^How much more can fail/);
  await uncover(page);
  await board.locator('.is-lifted', { hasText: '2 of 3' }).waitFor();
});

test('no picture answers a vote, which shows the rows to read instead', async (t) => {
  const page = await lesson(t, { viewport: { width: 1280, height: 720 } });
  await page.getByRole('button', { name: 'Teach with this cluster' }).click();
  await page.locator('.class h2').waitFor();
  const board = page.locator('.class-board');
  await goTo(page, /^High availability/);
  await page.locator('.class-rows', { hasText: 'CrashLoopBackOff' }).waitFor();
  assert.equal(await page.locator('.class-rows tbody tr:not(.is-proof)').count(), 3);
  assert.equal(await board.count(), 0);
  await goTo(page, /^How much more can fail/);
  await page.locator('.class-asked', { hasText: 'etcd-xos' }).waitFor();
  await board.locator('text', { hasText: 'etcd quorum' }).waitFor();
  assert.equal(await board.locator('.is-broken, .is-ok, .dg-edge').count(), 0);
  assert.doesNotMatch(await board.textContent(), /can lose/);
  await uncover(page);
  await board.locator('text', { hasText: 'can lose 0 more' }).first().waitFor();
});

// Runs in the page before its own scripts. While `globalThis.held` is a list, the worker's responses wait in it.
function holdResponses() {
  globalThis.Worker = class extends Worker {
    constructor(url, options) {
      super(url, options);
      this.addEventListener('message', (event) => {
        if (!globalThis.held || !event.isTrusted) return;
        event.stopImmediatePropagation();
        globalThis.held.push(() => this.dispatchEvent(new MessageEvent('message', { data: event.data })));
      });
    }
  };
}

test('a late diagram for an earlier size does not empty the board', async (t) => {
  const page = await lesson(t, { prepare: (context) => context.addInitScript(holdResponses) });
  await page.getByRole('button', { name: 'Teach with this cluster' }).click();
  const part = page.locator('.class-board .dg-part:not(.is-hidden)').first();
  await part.waitFor();
  await page.evaluate(() => (globalThis.held = []));
  for (const height of ['500px', '400px']) {
    const before = await page.evaluate(() => globalThis.held.length);
    // The class fills the screen, so the window cannot be resized.
    await page.locator('.class-board').evaluate((board, maxHeight) => Object.assign(board.style, { maxHeight }), height);
    await page.waitForFunction((count) => globalThis.held.length > count, before);
  }
  await part.waitFor({ state: 'detached' });
  await page.evaluate(() => {
    const responses = globalThis.held.reverse();
    globalThis.held = undefined;
    for (const deliver of responses) deliver();
  });
  await part.waitFor();
});

test('the board fills a small projector, and a node without power is switched off on it', async (t) => {
  const page = await lesson(t, { viewport: { width: 1280, height: 720 } });
  await page.getByRole('button', { name: 'Teach with this cluster' }).click();
  const board = page.locator('.class-board');
  await board.locator('.dg-part:not(.is-hidden)').first().waitFor();
  const { width, height } = await board.boundingBox();
  assert.ok(width >= 800 && height >= 590, `${width} × ${height}`);
  await goTo(page, /loses power/);
  await page.keyboard.press('Space');
  await board.locator('text', { hasText: 'no power' }).waitFor();
  assert.equal(await board.locator('.is-off.is-ok').count(), 0);
  await board.locator('text', { hasText: '1 of 3' }).waitFor();
  const colour = (selector, property) =>
    board
      .locator(selector)
      .first()
      .evaluate((it, name) => getComputedStyle(it).getPropertyValue(name), property);
  assert.equal(await colour('.dg-client', 'stroke'), await colour('.dg-edge.is-broken .dg-edge-line', 'stroke'), 'kubectl fails with the quorum');
});

test('the board never shows the drawing of the stage', async (t) => {
  const page = await lesson(t, { viewport: { width: 1280, height: 720 } });
  await page.locator('.diagram .dg-part').first().waitFor();
  // Records the zoom of the first drawing on the board.
  await page.evaluate(() => {
    const observer = new MutationObserver(() => {
      const svg = /** @type {SVGSVGElement | null} */ (document.querySelector('.class-board svg'));
      if (!svg) return;
      document.body.dataset.firstZoom = String(svg.parentElement.clientWidth / svg.viewBox.baseVal.width);
      observer.disconnect();
    });
    observer.observe(document.body, { childList: true, subtree: true });
  });
  await page.getByRole('button', { name: 'Teach with this cluster' }).click();
  const zoom = Number(await page.locator('body[data-first-zoom]').getAttribute('data-first-zoom'));
  // In a window of 1280 pixels, the panel's text has 16.64 pixels and the diagram's 12.
  assert.ok(Math.abs(zoom - 16.64 / 12) < 0.01, `zoom ${zoom}`);
});

test('the step about Services draws a line from kube-dns to each CoreDNS pod', async (t) => {
  const page = await lesson(t, { viewport: { width: 1280, height: 720 } });
  await page.getByRole('button', { name: 'Teach with this cluster' }).click();
  await page.locator('.class h2').waitFor();
  await goTo(page, /^A Service/);
  const board = page.locator('.class-board');
  await board.locator('text', { hasText: 'Service kube-dns' }).waitFor();
  assert.equal(await board.locator('text', { hasText: 'Pod coredns-' }).count(), 2);
  assert.equal(await board.locator('.dg-edge').count(), 2);
});

test('the link for the class shows neither the diagnosis nor the solutions', async (t) => {
  const trainer = await lesson(t, { isHosted: true });
  const url = await homeworkLink(trainer);
  const { page } = await openPage(t, { url });
  await page.locator('.question').first().waitFor();
  assert.doesNotMatch(await page.title(), /etcd/);
  const solutions = page.getByRole('button', { name: 'Print answer key' });
  assert.equal(await solutions.count(), 0);
  await page.getByText('For the trainer').click();
  await solutions.waitFor();
});

test('a second screen shows the answers before the class sees them, and its keys advance the class', async (t) => {
  const page = await lesson(t);
  await page.getByRole('button', { name: 'Teach with this cluster' }).click();
  await page.locator('.class-bar').getByRole('button', { name: 'Outline' }).click();
  const [notes] = await Promise.all([page.context().waitForEvent('page'), page.getByRole('button', { name: 'Second screen' }).click()]);
  const heading = notes.getByRole('heading', { level: 1 });
  await heading.waitFor();
  await page.keyboard.press('o');
  await page.locator('.class-side').waitFor();
  while ((await notes.locator('.speaker li').count()) === 0) await notes.keyboard.press('PageDown');
  assert.equal(await heading.textContent(), await page.locator('.class h2').textContent());
  const answer = (await notes.locator('.speaker li').first().textContent()) ?? '';
  assert.equal(await page.getByText(answer).count(), 0);
  await notes.keyboard.press('Space');
  await page.getByText(answer).waitFor();
  const closed = notes.waitForEvent('close');
  await page.getByRole('button', { name: 'End', exact: true }).click();
  await closed;
});

test('every step links to the reference, and Back keeps the answers', async (t) => {
  const page = await lesson(t, { viewport: { width: 1280, height: 720 } });
  await page.getByRole('button', { name: 'Teach with this cluster' }).click();
  const title = page.locator('.class h2').first();
  await title.waitFor();
  const side = page.locator('.class-side');
  const ways = [() => page.getByRole('button', { name: 'Back to the lesson' }).click(), () => page.keyboard.press('Escape'), () => page.goBack()];
  let links = 0;
  for (let last = false; !last;) {
    await uncover(page);
    const [step, before, names] = [await title.textContent(), await side.textContent(), await page.locator('.class-links a').allTextContents()];
    assert.ok(names.length > 0, step);
    for (const at of names.keys()) {
      await page.locator('.class-links a').nth(at).click();
      await page.locator('.class-entry h1').waitFor();
      // A moment after the screen changes, the page completes the link's `#ref=` to the whole address. Back must not race with that.
      await page.waitForFunction(() => location.hash.includes('&ref='));
      assert.equal(await title.textContent(), step);
      await ways[links++ % ways.length]();
      await page.locator('.class-entry').waitFor({ state: 'detached' });
      await page.waitForFunction(() => !location.hash.includes('ref='));
      assert.equal(await side.textContent(), before, `${step}: ${names[at]}`);
    }
    last = await page.locator('.class-bar .is-primary').isDisabled();
    if (!last) await nextStep(page);
  }
  assert.ok(links > 25, `${links} links`);
});

test('a wrong answer gets a second try before the solution is shown', async (t) => {
  const page = await lesson(t);
  const question = page.locator('.question').first();
  await question.getByRole('button', { name: '1 control plane, 2 workers' }).click();
  await question.getByText('Try again').waitFor();
  assert.equal(await question.locator('.evidence').count(), 0);
  await question.getByRole('button', { name: '3 control plane, 0 workers' }).click();
  await question.getByText('Correct.').waitFor();
  assert.ok((await question.locator('.evidence').count()) > 0);
  await page.getByText('0 right, 1 on the second try').waitFor();
});

test('the picture beside the questions does not answer them', async (t) => {
  const page = await lesson(t);
  await page.locator('.diagram .dg-part').first().waitFor();
  assert.doesNotMatch(await page.locator('.diagram').textContent(), /CrashLoopBackOff|expected here/);
  await page.getByLabel('Show states in the diagram').check();
  await page.getByText('expected here').first().waitFor({ state: 'attached' });
});

test('a question is answered by a click on the picture', async (t) => {
  const page = await lesson(t);
  const choice = page.locator('button', { hasText: 'kube-apiserver-xos-hnbk692u' });
  const question = page.locator('.question', { has: choice }).filter({ has: page.locator('[aria-pressed]') });
  const id = await question.first().locator('.question-ask').getAttribute('id');
  await question.first().locator('[aria-pressed]').click();
  await question.locator('[aria-pressed=true]').waitFor();
  await part(page, /^kube-apiserver, .*on xos-hnbk692u/).click();
  await page.locator(`.question:has([id="${id}"])`).getByText('Correct.').waitFor();
  assert.equal(await page.locator('.details.is-open').count(), 0, 'the click selects nothing');
});

test('a question set has a URL that gives everybody the same questions', async (t) => {
  const page = await lesson(t);
  const asked = () => page.locator('.question-ask').allTextContents();
  const before = await asked();
  await page.getByRole('button', { name: 'New questions' }).click();
  await page.waitForFunction((was) => ![was, ''].includes([...document.querySelectorAll('.question-ask')].map((it) => it.textContent).join()), before.join());
  await page.waitForFunction(() => location.hash.includes('set=1'));
  const other = await asked();
  assert.notDeepEqual(other, before);
  await page.reload();
  await page.locator('.question').first().waitFor();
  assert.deepEqual(await asked(), other);
});
