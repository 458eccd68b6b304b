// The headline is on the first screen, and the whole verdict is legible, at any width.
import assert from 'node:assert/strict';
import { readdir, readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { openPage, paste, titleBecomes } from './browser.mjs';
import { corpus } from './corpus.mjs';
import { findings, language, linesCome, press, unfold } from './lesson.mjs';

const windows = [
  { width: 390, height: 844 },
  { width: 720, height: 450 },
  { width: 1366, height: 768 },
  { width: 1440, height: 900 },
];
const folder = new URL('../corpus/real/', import.meta.url);
const errors = '25-client-errors';
const clusters = (await readdir(folder)).filter((it) => it !== 'mangled' && it !== errors).sort();
const refused = (await readdir(new URL(`${errors}/`, folder))).filter((it) => it.endsWith('__get_nodes'));
/** @type {[string, string][]} */
const cases = [
  ...(await Promise.all(clusters.map(async (it) => /** @type {[string, string]} */ ([it, await corpus(it)])))),
  ...(await Promise.all(
    refused.map(async (it) => /** @type {[string, string]} */ ([it, await readFile(new URL(`${errors}/${it}/paste.txt`, folder), 'utf8')])),
  )),
];
const SMALLEST = 14;
const MAX_CONTROLS = 8;
const SIDE_BY_SIDE = 3;

// Runs in the page: the parts of the verdict that are clipped, outside the window or too small.
function outOfSight(smallest) {
  const faults = [];
  const parts = document.querySelectorAll(
    '.verdict :is(h3, .verdict-meta, .verdict-why, .chain-link > p, dt, dd, .verdict-next p, .verdict-next code, .command-copy, .reply-field)',
  );
  for (const part of parts) {
    const { top, bottom, left, right, width } = part.getBoundingClientRect();
    if (width === 0 || !part.checkVisibility()) continue;
    const style = getComputedStyle(part);
    const name = `${part.className || part.tagName} "${part.textContent.slice(0, 40)}"`;
    // The order is fixed, so a long answer continues below the first screen. In a tall window, only its commands and what follows them may.
    const mayScroll = part.closest(innerHeight < 900 ? '.verdict-body' : '.verdict-next, .verdict-next ~ *') !== null;
    if (top < 0 || left < 0 || (bottom > innerHeight && !mayScroll) || right > innerWidth)
      faults.push(`${name} ends at ${right.toFixed()}, ${bottom.toFixed()}`);
    if (part.scrollWidth > part.clientWidth + 1 && style.display !== 'inline') faults.push(`${name} is cut off`);
    const letters = document.createTreeWalker(part, NodeFilter.SHOW_TEXT);
    while (letters.nextNode()) {
      const holder = letters.currentNode.parentElement;
      const size = Number.parseFloat(getComputedStyle(holder).fontSize);
      // Commands are set one size smaller. A name that is wider than the column gets smaller type instead of a line break.
      const least = holder.matches('.command-word[style]') ? 10 : holder.closest('.command code') ? smallest - 1 : smallest;
      if (letters.currentNode.textContent.trim() && holder.getBoundingClientRect().width > 1 && size < least) faults.push(`${name}: ${size} px`);
    }
  }
  for (const word of document.querySelectorAll('.verdict-next .command-word')) {
    const { height, width } = word.getBoundingClientRect();
    if (height > 2 * smallest && width < word.parentElement.clientWidth - 20) faults.push(`${word.textContent} is broken across lines`);
  }
  return faults;
}

// Runs in the page: the controls of the left column in the first screen, apart from the rows of the incident list.
function controlsInSight() {
  const all = [...document.querySelectorAll('.findings :is(button, a[href], input, textarea, select, summary):not(.incident-row)')];
  return all.filter((it) => it.checkVisibility() && it.getBoundingClientRect().top < innerHeight).map((it) => it.textContent.slice(0, 30));
}

// Pages share their browser's clipboard, so concurrent pages get only the paste event.
const insert = (page, text) =>
  page.evaluate((it) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', it);
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, text);

// The problems of a cluster's first screen, for each window size and language. Restores the page afterwards.
async function faultsOf(page, name, text) {
  await page.setViewportSize(windows[0]);
  await insert(page, text);
  await page.locator('.verdict h3').waitFor();
  const faults = [];
  for (const lang of ['English', '中文']) {
    await language(page, lang).click();
    await page.locator(`html[lang^=${lang === 'English' ? 'en' : 'zh'}]`).waitFor();
    const faulty = (await page.locator('.verdict-meta').count()) > 0;
    const parts = faulty ? ['.verdict-next', '.reply-field'] : ['.verdict-why'];
    for (const part of parts) if ((await page.locator(part).count()) === 0) faults.push(`${name}, ${lang}: no ${part}`);
    if (faulty && (await page.locator('.verdict .command-copy').count()) === 0) faults.push(`${name}, ${lang}: no command to copy`);
    await titleBecomes(page, `${await page.locator('.verdict h3').textContent()} · Porthole`);
    for (const viewport of windows) {
      await page.setViewportSize(viewport);
      const where = `${name}, ${lang}, ${viewport.width}×${viewport.height}`;
      faults.push(...(await page.evaluate(outOfSight, SMALLEST)).map((it) => `${where}: ${it}`));
      const controls = viewport === windows[2] ? await page.evaluate(controlsInSight) : [];
      if (controls.length > MAX_CONTROLS) faults.push(`${where}: too many controls: ${controls.join(' | ')}`);
    }
  }
  await language(page, 'English').click();
  await press(page, 'New diagnosis');
  await page.locator('.start').waitFor();
  return faults;
}

test('the first screen has the verdict of every cluster, in any window and language', async (t) => {
  const faults = [];
  const open = [...cases];
  const work = async () => {
    const { page } = await openPage(t, { viewport: windows[0] });
    for (let next = open.shift(); next; next = open.shift()) faults.push(...(await faultsOf(page, ...next)));
  };
  await Promise.all(Array.from({ length: SIDE_BY_SIDE }, work));
  assert.deepEqual(faults, []);
});

for (const viewport of [windows[2], { width: 1920, height: 1080 }]) {
  test(`in a window of ${viewport.width}×${viewport.height} the document does not scroll, and the wheel zooms the picture`, async (t) => {
    const { page } = await openPage(t, { viewport });
    const height = () => page.evaluate(() => document.documentElement.scrollHeight);
    await page.locator('[data-example=lesson]').click();
    await linesCome(page);
    const canvas = page.locator('.dg-canvas');
    await canvas.hover();
    assert.equal(await height(), viewport.height);
    const before = await canvas.getAttribute('viewBox');
    await page.mouse.wheel(0, 300);
    await page.waitForFunction((it) => document.querySelector('.dg-canvas').getAttribute('viewBox') !== it, before);
    assert.equal(await page.evaluate(() => scrollY), 0);
  });
}

test('on a phone one finger scrolls the page over the picture, which follows the verdict', async (t) => {
  const { page } = await openPage(t, { viewport: windows[0] });
  await paste(page, await corpus('06-coredns-loop'));
  const canvas = page.locator('.dg-canvas');
  await canvas.waitFor();
  await linesCome(page);
  const top = async (selector) => (await page.locator(selector).first().boundingBox()).y;
  assert.ok((await top('.verdict')) < (await top('.dg-canvas')));
  assert.ok((await top('.dg-canvas')) < (await top('.folds')), 'the folds follow the diagram');
  await canvas.evaluate((it) => it.scrollIntoView({ block: 'center' }));
  const [before, seen] = [await page.evaluate(() => scrollY), await canvas.getAttribute('viewBox')];
  await swipe(page, 400, 600);
  assert.ok((await page.evaluate(() => scrollY)) < before - 100, 'the page has moved');
  assert.equal(await canvas.getAttribute('viewBox'), seen, 'the picture has not');
});

// Swipes with one finger in the middle of the window.
async function swipe(page, from, to) {
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setTouchEmulationEnabled', { enabled: true });
  const touch = (type, ...ys) => session.send('Input.dispatchTouchEvent', { type, touchPoints: ys.map((y) => ({ x: 195, y })) });
  await touch('touchStart', from);
  for (let y = from; y !== to; y += Math.sign(to - from) * 10) await touch('touchMove', y);
  await touch('touchEnd');
}

test('the verdict says for how long the incident has lasted, and each step has one number', async (t) => {
  const { page } = await openPage(t, { viewport: windows[2] });
  await paste(page, await corpus('04-node-notready'));
  assert.match(await page.locator('.verdict-meta').textContent(), /^Critical · cause not shown yet · for at least \d+ (min|h|days)$/);
  const numbers = await findings(page).locator('.chain-number').allTextContents();
  assert.deepEqual(
    numbers,
    numbers.map((_, at) => String(at + 2)),
  );
});

test('the summary has the incident without empty rows, and no link', async (t) => {
  const { page } = await openPage(t);
  await paste(page, await corpus('06-coredns-loop'));
  await (await unfold(page, '.incident-more')).getByRole('button', { name: 'Copy summary' }).click();
  await page.getByRole('button', { name: 'Copied', exact: true }).waitFor();
  const lines = (await page.evaluate(() => navigator.clipboard.readText())).split('\n');
  const next = lines.findIndex((it) => /^(What to do|Next): /.test(it));
  assert.ok(next >= 2 && next <= 6, lines.join('\n'));
  assert.ok(lines.some((it) => it.startsWith('Proof: `')) && lines.every((it) => !/: (unknown)?$/.test(it)), lines.join('\n'));
  for (const line of lines.slice(next + 1)) assert.match(line, /^(Next|Other incident): /);
  const headline = await page.locator('.verdict h3').textContent();
  assert.equal(lines[0], `${headline} (cause not shown yet)`);
});

test('a verdict that asks for output shows one command and its field', async (t) => {
  const { page } = await openPage(t);
  await paste(
    page,
    'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web, namespace: shop}\nspec:\n  selector: {matchLabels: {app: web}}\n' +
      '  template:\n    metadata: {labels: {app: web}}\n    spec: {containers: [{name: web, image: "a/b:1"}]}\n',
  );
  await page.locator('.verdict-next .reply-field').waitFor();
  assert.match((await page.locator('.verdict-next').textContent()) ?? '', /kubectl describe deployment/);
});

const crashing =
  '$ kubectl get pods -n shop\nNAME                   READY   STATUS             RESTARTS      AGE\ncart-5d8f7c6b9-2x4kz   0/1     CrashLoopBackOff   12 (3m ago)   40m\n';
const running =
  '$ kubectl get pods -n shop\nNAME                   READY   STATUS    RESTARTS       AGE\ncart-5d8f7c6b9-2x4kz   1/1     Running   13 (20m ago)   70m\n';

test('each further output adds a line to the trail, and a command that was run is no longer suggested', async (t) => {
  const { page } = await openPage(t);
  await paste(page, crashing);
  const next = page.locator('.verdict-next .command code');
  const first = await next.innerText();
  await page.locator('.verdict .proof mark').getByText('CrashLoopBackOff').waitFor();
  await (await unfold(page, '.incident-more')).locator('.chain-seen').getByText('Symptom').waitFor();
  assert.equal(await findings(page).locator('.chain-cause').count(), 0, 'a crash loop is no cause');

  const trail = page.locator('.trail-line');
  await paste(page, `$ ${first}\nstarting\n`);
  await page.locator('.receipt').getByText('changes the advice').waitFor();
  assert.notEqual(await next.innerText(), first);

  await paste(page, running);
  await page.locator('.receipt').getByText('The list shows a recovery.').waitFor();
  assert.equal(await trail.count(), 2);
  assert.match(await page.locator('.verdict h3').innerText(), /^Resolved: cart is crash-looping/);
});

test('a word that is longer than the line fills the line, and does not break at its hyphen', async (t) => {
  const { page } = await openPage(t, { viewport: windows[2] });
  await paste(page, crashing);
  const word = page.locator('.verdict-next .command-word').last();
  const unused = await word.evaluate((it) => {
    it.textContent = `--field-selector=involvedObject.name=${'x'.repeat(80)}`;
    const range = document.createRange();
    range.selectNodeContents(it);
    return it.getBoundingClientRect().width - range.getClientRects()[0].width;
  });
  assert.ok(unused < SMALLEST, `${unused} px of the first line are empty`);
});
