// "About Porthole": keyboard access, the third-party notices, and accessibility.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { openPage } from './browser.mjs';

const axe = await readFile(new URL('../../node_modules/axe-core/axe.min.js', import.meta.url), 'utf8');

for (const { lang, colorScheme, width, name } of [
  { lang: 'en-US', colorScheme: 'light', width: 1440, name: 'About Porthole' },
  { lang: 'zh-CN', colorScheme: 'dark', width: 390, name: '关于 Porthole' },
]) {
  test(`the licences are shown: ${lang}, ${colorScheme}, ${width} px`, async (t) => {
    const { page } = await openPage(t, { lang, colorScheme, viewport: { width, height: 844 } });
    const button = page.locator('#more-menu-open');
    await button.focus();
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name, exact: true }).press('Enter');
    const dialog = page.getByRole('dialog', { name });
    const terms = dialog.getByText('Permission is hereby granted, free of charge, to any person obtaining a copy of this software').first();
    await dialog.waitFor();
    assert.equal(await terms.isVisible(), false);
    await page.keyboard.press('Tab'); // the cross
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await terms.waitFor();
    await dialog
      .getByText(/Rust standard library \d/)
      .first()
      .waitFor();
    assert.equal(await dialog.evaluate((it) => it.scrollWidth > it.clientWidth), false, 'nothing is wider than the dialog');

    await page.evaluate(axe);
    const found = await page.evaluate('axe.run(document, { resultTypes: ["violations"] })');
    assert.ok(found.passes.length > 0, 'axe-core judged the page');
    assert.deepEqual(
      found.violations.flatMap((it) => it.nodes.map((node) => `${it.id}: ${node.target.join(' ')}`)),
      [],
    );

    await page.keyboard.press('Escape');
    await dialog.waitFor({ state: 'detached' });
    assert.ok(await button.evaluate((it) => it === document.activeElement), 'the focus is back where it was');
  });
}
