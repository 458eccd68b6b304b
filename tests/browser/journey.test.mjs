// A complete user journey, with mouse and keyboard: paste, diagram, cause, explanation, evidence and language.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPage, paste } from './browser.mjs';
import { choose, details, drawer, findings, language, linesCome, openLesson, part, parts, texts, together, wholePicture } from './lesson.mjs';

const ways = [
  { way: 'one paste', give: (page) => paste(page, together), inputs: { 'Pasted text': together } },
  { way: 'four files', give: (page) => choose(page, texts), inputs: texts },
];

for (const scheme of ['http', 'file']) {
  for (const { way, give, inputs } of ways) {
    test(`from ${scheme}, by ${way}: picture, cause, proof, the other language, back`, async (t) => {
      const { page } = await openPage(t, { scheme });
      await give(page);
      await wholePicture(page);
      await part(page, parts.ghost.en).waitFor();
      for (const node of ['xos-00002-294e', 'xos-00003-3760', 'xos-hnbk692u']) {
        assert.equal(await part(page, new RegExp(`^${node}, .*Ready`)).count(), 1, node);
      }
      assert.equal(await part(page, parts.quorum.en).count(), 1);
      assert.match(await findings(page).getByRole('heading', { level: 3 }).first().innerText(), /etcd is missing on xos-hnbk692u/);

      await part(page, parts.ghost.en).click();
      await details(page).getByRole('heading', { name: 'etcd on xos-hnbk692u' }).waitFor();
      await details(page).locator('.is-without > summary').click();
      const told = await details(page).innerText();
      assert.match(told, /etcd is the key-value store.*Like a ledger/s, 'what etcd is');
      assert.match(told, /2 of 3 members up, 2 needed/, 'how it fares here');
      assert.match(told, /crictl ps -a --name etcd/, 'what to run next');

      const proof = await openEachLine(page, inputs);
      for (const line of [
        /^etcd-xos-00002-294e /,
        /^etcd-xos-00003-3760 /,
        /^NAME .* RESTARTS /,
        /^xos-hnbk692u +Ready/,
        /^kube-apiserver-xos-hnbk692u .* CrashLoopBackOff/,
      ]) {
        assert.ok(
          proof.some((it) => line.test(it)),
          `${line} is not in the proof: ${proof.join('\n')}`,
        );
      }

      await language(page, '中文').click();
      await page.locator('html[lang=zh-CN]').waitFor();
      // The inspector covers the verdict.
      assert.match(await page.locator('.verdict h3').textContent(), /xos-hnbk692u 上缺少 etcd/);
      assert.match(await details(page).innerText(), /法定人数/);
      assert.equal(await page.locator('.text-row.is-marked').count(), 1, 'the text stays open');
      // The control plane is folded while the text takes half of the stage.
      await drawer(page).getByRole('button', { name: /^关闭/ }).click();
      assert.equal(await part(page, parts.ghost.zh).getAttribute('aria-pressed'), 'true', 'the selection is kept');
      assert.equal(await part(page, parts.quorum.zh).count(), 1);

      await page.goBack();
      await page.locator('.dg-part[aria-pressed=true]').waitFor({ state: 'detached' });
      assert.equal(await page.locator('html').getAttribute('lang'), 'zh-CN', 'Back leaves the language alone');
    });
  }
}

// Clicks each evidence line in the panel, and checks that the viewer highlights exactly that line of the input.
async function openEachLine(page, inputs) {
  await linesCome(page);
  const proof = await details(page).locator('.evidence-line:visible').all();
  assert.ok(proof.length >= 5, `${proof.length} lines of proof`);
  const seen = [];
  for (const line of proof) {
    const number = await line.locator('.evidence-number').innerText();
    await line.click();
    const marked = drawer(page)
      .locator('.text-row.is-marked')
      .filter({ has: page.getByText(number, { exact: true }) });
    await marked.waitFor();
    await linesCome(page);
    const from = await drawer(page).locator('.drawer-name').innerText();
    const text = inputs[from].split('\n')[Number(number) - 1];
    assert.equal(await drawer(page).locator('.text-row.is-marked').count(), 1);
    assert.equal(await marked.locator('span').last().textContent(), text, `line ${number} of ${from}`);
    await assertInSight(marked);
    assert.equal(await line.locator('code').textContent(), text.trim(), 'the panel quotes the same line');
    seen.push(text);
  }
  return seen;
}

// Whether the row is within the part of the text that is scrolled into view.
async function assertInSight(row) {
  const inSight = await row.evaluate((it) => {
    const [line, frame] = [it.getBoundingClientRect(), it.closest('.text-scroll').getBoundingClientRect()];
    return line.top >= frame.top && line.bottom <= frame.bottom;
  });
  assert.ok(inSight, 'the marked line is scrolled into view');
}

test('every flag of the described API server is explained, the notable ones first', async (t) => {
  const { page } = await openLesson(t, { viewport: { width: 1600, height: 900 } });
  await part(page, parts.described.en).click();
  await details(page).locator('.is-configuration > summary').click();
  await details(page)
    .getByRole('heading', { name: /^Flags/ })
    .waitFor();

  const given = [...texts['describe-pod-kube-apiserver.txt'].matchAll(/^ +(--([a-z0-9-]+)=.*)$/gm)];
  assert.equal(given.length, 35, 'the flags of the command in the text');
  const flags = await details(page)
    .locator('.flags details')
    .evaluateAll((all) =>
      all.map((it) => ({
        words: it.querySelector('summary code').textContent,
        verdict: it.querySelector('summary .tag')?.textContent ?? '',
        meaning: it.querySelector('p').textContent.trim(),
      })),
    );
  for (const [, words] of given)
    assert.ok(
      flags.some((it) => it.words === words),
      `${words} is not listed`,
    );
  for (const { words, meaning } of flags) assert.ok(meaning.length > 10, `${words} is not explained`);

  const order = ['risk', 'notable', 'recommended', ''];
  const ranks = flags.map((it) => order.indexOf(it.verdict));
  assert.ok(!ranks.includes(-1), `an unknown verdict: ${flags.map((it) => it.verdict)}`);
  assert.deepEqual(
    ranks,
    ranks.toSorted((a, b) => a - b),
    'the notable ones first',
  );
  for (const name of ['audit-policy-file', 'encryption-provider-config']) {
    const flag = flags.find((it) => it.words.startsWith(`--${name} `));
    assert.match(flag?.words ?? '', /not set/, `${name} is missing from the command, and that is said`);
    assert.ok(order.indexOf(flag.verdict) < 2, `${name}: ${flag.verdict}`);
  }

  const audit = details(page)
    .locator('.flags details')
    .filter({ has: page.locator('summary', { hasText: '--audit-policy-file' }) });
  await audit.locator('summary').click();
  assert.match(await audit.locator('.flag-remark').innerText(), /audit/);
});

// Presses Tab until the diagram has the focus. It is a single tab stop, at its least healthy part.
async function tabToPicture(page) {
  for (let presses = 0; presses < 80; presses++) {
    await page.keyboard.press('Tab');
    if (await page.evaluate(() => document.activeElement.closest('.dg-part') !== null)) return;
  }
  assert.fail('Tab does not lead to the picture');
}

const focused = (page) => page.evaluate(() => document.activeElement.getAttribute('aria-label'));

test('with keys alone: to a part, its explanation, and back', async (t) => {
  const { page } = await openLesson(t);
  await part(page, parts.ghost.en).waitFor();
  await tabToPicture(page);
  assert.match(await focused(page), parts.ghost.en, 'the keyboard enters at what is missing');
  await page.keyboard.press('ArrowUp');
  assert.match(await focused(page), parts.failing.en);
  await page.keyboard.press('Space');
  await details(page).getByRole('heading', { name: 'kube-apiserver on xos-hnbk692u' }).waitFor();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Space');
  await details(page).getByRole('heading', { name: 'etcd on xos-hnbk692u' }).waitFor();
  await page.keyboard.press('Escape');
  await details(page).waitFor({ state: 'hidden' });
  await page.locator('.dg-part[aria-pressed=true]').waitFor({ state: 'detached' });
  assert.match(await focused(page), parts.ghost.en, 'the keyboard stays where it was');
});

test('n and p walk through the incidents', async (t) => {
  const { page } = await openLesson(t);
  const open = page.locator('.verdict h3');
  await open.filter({ hasText: /etcd is missing/ }).waitFor();
  /** @type {[string, RegExp][]} */
  const steps = [
    ['n', /Pods that use leader election keep restarting/],
    ['n', /etcd is missing/],
    ['p', /Pods that use leader election keep restarting/],
    ['p', /etcd is missing/],
  ];
  for (const [key, headline] of steps) {
    await page.keyboard.press(key);
    await open.filter({ hasText: headline }).waitFor();
    assert.equal(await open.count(), 1, 'one incident is open');
  }
  await part(page, parts.ghost.en).waitFor();
  assert.equal(await page.locator('.dg-part[aria-pressed=true]').count(), 0, 'no inspector covers the incident');
});
