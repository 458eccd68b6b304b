// Exported files are complete, valid, safe for any paste, and made without network requests.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { test } from 'node:test';
import { openPage, paste, watchedPage } from './browser.mjs';
import { language, openLesson, press, showView } from './lesson.mjs';
import { closeShare, openShare, saveShared, shareReady } from './sharing.mjs';

const said = (page) => page.locator('.share .export-said');

// Clicks a button of the Share dialog and resolves to { name, body } of the file that the browser saves.
async function take(page, name) {
  const path = await saveShared(page, name);
  return { name: basename(path), body: await readFile(path) };
}

// Parses a file as XML and applies `look` to the result.
const parsed = (page, body, look) =>
  page
    .context()
    .newPage()
    .then(async (blank) => {
      const found = await blank.evaluate(
        ([text, look]) => new Function('document', `return (${look})()`)(new DOMParser().parseFromString(text, 'application/xml')),
        [body.toString(), look.toString()],
      );
      await blank.close();
      return found;
    });

// Opens a file as a separate document and applies `look` to it.
async function reopen(t, type, body, look) {
  const { page, requests, problems } = await watchedPage(t, {});
  await page.goto(`data:${type};base64,${Buffer.from(body).toString('base64')}`);
  const seen = await page.evaluate(look);
  assert.deepEqual(
    requests.filter((it) => !it.startsWith('data:')),
    [],
    'the file asks for something',
  );
  assert.deepEqual(problems, []);
  return seen;
}

// Loads a picture as an <img> and counts its colours on a canvas.
const measure = (page, type, body) =>
  page.evaluate(
    async ([type, base64]) => {
      const image = new Image();
      image.src = `data:${type};base64,${base64}`;
      await image.decode();
      const canvas = document.createElement('canvas');
      [canvas.width, canvas.height] = [Math.min(image.naturalWidth, 1500), Math.min(image.naturalHeight, 1500)];
      const context = canvas.getContext('2d');
      context.drawImage(image, 0, 0, canvas.width, canvas.height);
      const colours = new Set(new Uint32Array(context.getImageData(0, 0, canvas.width, canvas.height).data.buffer));
      return { width: image.naturalWidth, height: image.naturalHeight, colours: colours.size };
    },
    [type, Buffer.from(body).toString('base64')],
  );

const outline = () => ({
  root: document.documentElement.localName,
  errors: document.querySelectorAll('parsererror').length,
  text: document.documentElement.textContent,
  view: document.documentElement.getAttribute('viewBox'),
  elements: [...new Set([...document.querySelectorAll('*')].map((it) => it.localName))].sort(),
  handlers: [...document.querySelectorAll('*')].flatMap((it) => it.getAttributeNames()).filter((it) => /^on|href/i.test(it)),
  fill: getComputedStyle(document.querySelector('.dg-box')).fill,
});

for (const scheme of ['http', 'file']) {
  test(`from ${scheme}: the diagram as SVG and PNG, in Chinese`, async (t) => {
    const { page } = await openLesson(t, { scheme, lang: 'zh-CN', colorScheme: 'dark' });
    const svg = await take(page, '完整图片: SVG');
    assert.match(svg.name, /^porthole-.*architecture\.svg$/);
    const seen = await reopen(t, 'image/svg+xml', svg.body, outline);
    assert.deepEqual([seen.root, seen.errors, seen.handlers], ['svg', 0, []]);
    for (const words of ['etcd 法定人数', '本应在此，列表中没有']) assert.ok(seen.text.includes(words), words);
    assert.deepEqual(seen.elements, ['circle', 'defs', 'g', 'path', 'pattern', 'rect', 'style', 'svg', 'text', 'title']);
    assert.equal(seen.fill, 'rgb(21, 30, 48)', 'the colours are those of the page: dark');
    assert.ok(
      !/var\(|dg-focus|@import|https?:\/\/(?!www\.w3\.org\/2000\/svg)/.test(svg.body.toString().replace(/<text.*?<\/text>|<title.*?<\/title>/gs, '')),
      'it needs nothing else',
    );
    assert.match(seen.view, /^0 0 /);
    const drawn = await measure(page, 'image/svg+xml', svg.body);
    assert.ok(drawn.colours > 20, `${drawn.colours} colours`);

    const png = await take(page, '完整图片: PNG');
    assert.match(png.name, /architecture\.png$/);
    const [, , width, height] = seen.view.split(' ').map(Number);
    const painted = await measure(page, 'image/png', png.body);
    assert.equal(painted.width, Math.max(4096, Math.round(2 * width)));
    assert.ok(Math.abs(painted.height - (painted.width * height) / width) < 2, `${painted.height}`);
    assert.ok(painted.colours > 50, `${painted.colours} colours`);
  });
}

test('drawings for other programs, and the report, in both languages', async (t) => {
  const { page } = await openLesson(t);
  for (const { lang, rows, missing } of [
    { lang: 'English', rows: { edit: 'Editable diagram', report: 'Report', copy: 'Copy', json: /^Save as JSON/ }, missing: 'expected here, not in the list' },
    { lang: '中文', rows: { edit: '可编辑的图', report: '诊断报告', copy: '复制', json: /^保存为 JSON/ }, missing: '本应在此，列表中没有' },
  ]) {
    await language(page, lang).click();
    const mermaid = await take(page, `${rows.edit}: Mermaid`);
    assert.match(mermaid.name, /\.mmd$/);
    assert.ok(mermaid.body.toString().startsWith('flowchart TB\n') && mermaid.body.includes(missing));
    const drawio = await take(page, `${rows.edit}: draw.io`);
    const cells = await parsed(page, drawio.body, () => [
      document.documentElement.localName,
      document.querySelectorAll('mxCell[vertex]').length,
      document.querySelectorAll('parsererror').length,
    ]);
    assert.deepEqual([cells[0], cells[2]], ['mxfile', 0]);
    assert.ok(cells[1] > 20, `${cells[1]} shapes`);

    const markdown = await take(page, `${rows.report}: Markdown`);
    assert.match(markdown.body.toString(), lang === 'English' ? /etcd is missing on xos-hnbk692u/ : /xos-hnbk692u 上缺少 etcd/);

    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    for (const [name, body] of [
      ['Mermaid', mermaid.body],
      ['Markdown', markdown.body],
    ]) {
      await press(page, `${rows.copy} ${name}`);
      await said(page)
        .filter({ hasText: new RegExp(`^(Copied: |已复制：)${name}$`) })
        .waitFor();
      assert.equal(await page.evaluate(() => navigator.clipboard.readText()), body.toString());
    }
    await closeShare(page);

    const [json] = await Promise.all([page.waitForEvent('download'), press(page, rows.json)]);
    const report = JSON.parse(await readFile(await json.path(), 'utf8'));
    assert.equal(report.schema, 1);
    assert.ok(report.findings.some((it) => it.rule === 'etcd-member-missing'));
    assert.match(json.suggestedFilename(), /^porthole(-[\w.-]+)?\.json$/);
  }
});

test('a hostile paste is text in every file', async (t) => {
  const names = [
    '</text><script>alert(1)</script>',
    ']]><b>x</b>',
    '" onload="alert(1)',
    'abc\u202egpj.exe',
    'zero\u200bwidth',
    '`a`|b|<img/src=x>',
    'esc\u001b[31mred',
  ];
  // As in `kubectl -o json`, hidden characters arrive as escapes, which cleaning the text does not remove.
  const items = names.map((name) => ({ apiVersion: 'v1', kind: 'Node', metadata: { name }, status: { conditions: [{ type: 'Ready', status: 'True' }] } }));
  const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items }, null, 2);
  const text = list.replace(/[\u0080-\uffff]/g, (it) => `\\u${it.charCodeAt(0).toString(16).padStart(4, '0')}`);
  const { page } = await openPage(t);
  await paste(page, text);
  await showView(page, 'architecture');
  await page.locator('.diagram').waitFor();
  const svg = await take(page, 'Whole diagram: SVG');
  const seen = await reopen(t, 'image/svg+xml', svg.body, outline);
  assert.deepEqual([seen.root, seen.errors, seen.handlers], ['svg', 0, []]);
  assert.ok(!seen.elements.includes('script') && !seen.elements.includes('b') && !seen.elements.includes('img'), `${seen.elements}`);
  assert.ok(seen.text.includes('<script>alert(1)'), seen.text);
  assert.ok(seen.text.includes('abc‹U+202E›gpj.exe') && seen.text.includes('zero‹U+200B›width'), seen.text);
  for (const [name, type] of [['Editable diagram: draw.io', 'application/xml'], ['Editable diagram: Mermaid'], ['Report: Markdown']]) {
    const { body } = await take(page, name);
    assert.ok(!/[\u202a-\u202e\ufeff]/.test(body.toString()), name);
    if (type) assert.equal(await parsed(page, body, () => document.querySelectorAll('parsererror, script, b, img').length), 0, name);
    else assert.ok(!/<(script|b>|img)/.test(body.toString().replace(/^(`{3,}).*?^\1$/gms, '')), name);
  }
});

test('the dialog works with keys, closes, and fits wherever it opens', async (t) => {
  for (const viewport of [
    { width: 1280, height: 800 },
    { width: 390, height: 844 },
  ]) {
    const { page } = await openLesson(t, { viewport });
    await page.locator('#share').press('Enter');
    await (await shareReady(page)).locator('.share-more > summary').press('Enter');
    for (const key of ['Tab', 'Tab', 'Tab']) await page.keyboard.press(key);
    assert.equal(await page.evaluate(() => document.activeElement.getAttribute('aria-label')), 'Whole diagram: PNG');
    const dialog = page.getByRole('dialog');
    const box = await dialog.boundingBox();
    assert.ok(box.x >= 0 && box.x + box.width <= viewport.width, JSON.stringify(box));
    for (const part of [page.locator('html'), dialog]) assert.equal(await part.evaluate((it) => it.scrollWidth > it.clientWidth), false, 'nothing sticks out');
    await closeShare(page);
    assert.equal(await page.evaluate(() => document.activeElement.id), 'share');
    await openShare(page);
    await page.mouse.click(1, 1);
    await dialog.waitFor({ state: 'detached' });
  }
});
