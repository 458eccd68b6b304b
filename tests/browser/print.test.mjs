// Printing gives a hand-out without the page's controls.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { linesCome, openLesson } from './lesson.mjs';

for (const { lang, title, fix } of [
  { lang: 'en-US', title: 'Your cluster', fix: 'What to do' },
  { lang: 'zh-CN', title: '你的集群', fix: '处理建议' },
]) {
  test(`a print has the whole diagram on white, and every incident with its evidence: ${lang}`, async (t) => {
    const { page } = await openLesson(t, { lang, colorScheme: 'dark' });
    await linesCome(page);
    const incidents = await page.locator('.findings .incident').count();
    // Dispatch the event that the browser sends before printing.
    await page.evaluate(() => {
      addEventListener('afterprint', () => {
        globalThis.printed = true;
      });
      new MutationObserver(() => {
        const it = document.querySelector('.handout')?.cloneNode(true);
        if (it)
          globalThis.handout = {
            text: it.textContent,
            open: it.querySelectorAll('.incident.is-open').length,
            folds: it.querySelectorAll('details').length,
            parts: it.querySelectorAll('figure .dg-part').length,
            theme: document.documentElement.dataset.theme,
          };
      }).observe(document.querySelector('#app'), { childList: true, subtree: true });
    });
    const pdf = await page.pdf({ preferCSSPageSize: true, format: 'A4' });
    assert.ok(pdf.length > 20_000, 'the PDF has something in it');
    await page.waitForFunction(() => globalThis.printed);
    const { text, open, folds, parts, theme } = await page.evaluate(() => globalThis.handout);
    assert.equal(open, incidents);
    assert.equal(folds, 0, 'nothing is folded');
    assert.ok(parts > 20, `${parts} parts of the picture`);
    assert.equal(theme, 'light');
    assert.ok(text.includes(title) && text.includes(fix));
    assert.ok(/kube-apiserver-xos-hnbk692u\s+0\/1\s+CrashLoopBackOff/.test(text), 'a line of the text proves it');
    assert.ok(!/loading…|加载中/.test(text), 'every line has come');
    // Afterwards the page is as it was.
    await page.waitForFunction(() => !document.querySelector('.handout'));
    assert.equal(await page.evaluate(() => document.documentElement.dataset.theme), 'dark');

    await page.emulateMedia({ media: 'print' });
    await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
    await page.locator('.handout').waitFor();
    for (const control of ['.top-bar', '.stage', '.findings', '.handout .link-button', '.handout .command-copy']) {
      assert.equal(await page.locator(control).first().isVisible(), false, `${control} is not printed`);
    }
  });
}
