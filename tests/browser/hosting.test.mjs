// What docs/hosting.md promises: the policy it shows is the page's own, and the page works under the headers it recommends.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { eventually, foreign, openPage, watchedPage } from './browser.mjs';
import { together } from './lesson.mjs';
import { page as pageFile, serve } from '../../scripts/serve.mjs';

const guide = await readFile(new URL('../../docs/hosting.md', import.meta.url), 'utf8');
const html = await readFile(pageFile, 'utf8');
const block = (language) => guide.match(new RegExp(`^ *\`\`\`${language}\n(.*?)^ *\`\`\``, 'ms'))[1];
const headers = Object.fromEntries([...block('nginx').matchAll(/^ *add_header (\S+) "(.*)" always;$/gm)].map(([, name, value]) => [name, value]));

test('the policy in the guide is the one in the page', () => {
  const policy = html.match(/http-equiv="Content-Security-Policy" content="([^"]*)"/)[1];
  assert.equal(block('text').trim(), policy.replace(/sha256-[^']+/g, 'sha256-…'));
  assert.ok(html.indexOf('http-equiv="Content-Security-Policy"') < 100, 'it stands before anything that it governs');
});

test('nginx and Caddy send the same headers', () => {
  assert.equal(Object.keys(headers).length, 6);
  assert.deepEqual(Object.fromEntries([...block('caddyfile').matchAll(/^\t\t(\S+) "(.*)"$/gm)].map(([, name, value]) => [name, value])), headers);
});

test('with these headers the page works at any path, and cannot be framed', async (t) => {
  const { url: origin, close } = await serve(0, (path, response) => {
    if (path === '/frame')
      return response.writeHead(200, { 'content-type': 'text/html' }).end('<link rel="icon" href="data:,"><iframe src="/tools/kubernetes/"></iframe>');
    response.writeHead(200, { 'content-type': 'text/html', ...headers }).end(html);
  });
  t.after(close);

  const { page } = await openPage(t, { url: `${origin}tools/kubernetes/` });
  await page.locator('textarea').fill(together);
  await page.getByRole('button', { name: 'Analyse' }).click();
  await page.locator('.diagram').waitFor();
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.locator('.command-copy').first().click();
  const command = await page.locator('.command code').first().textContent();
  await eventually(page, (it) => navigator.clipboard.readText().then((text) => text === it), command);

  const framed = await watchedPage(t);
  await framed.page.goto(`${origin}frame`);
  assert.ok(
    framed.problems.some((it) => it.includes('frame-ancestors')),
    `${framed.problems}`,
  );
  assert.deepEqual(foreign(framed.requests, `${origin}frame`), [`${origin}tools/kubernetes/`]);
});
