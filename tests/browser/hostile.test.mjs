// Names and messages that contain markup or invisible characters are shown as visible, plain text in every view, panel and field.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPage, paste } from './browser.mjs';
import { details, linesCome, openStages, showView, unfold } from './lesson.mjs';

const names = [
  '<img src=x onerror="portholePanic(1)">',
  '</script><script>portholePanic(2)</script>',
  '</title></svg><svg onload=portholePanic(3)>',
  'javascript:portholePanic(4)',
  '"\' onmouseover="portholePanic(5)" &lt;b&gt;&amp;',
  'abc\u202egpj.exe',
  'zero\u200bwidth\ufeff',
  '\u001b[31mred\u001b[0m',
];

// Nodes that are not ready, with pods that crash, an owner, a Service and an event, as kubectl prints them with -o json.
const items = names.flatMap((name, i) => {
  const metadata = { name, namespace: name, labels: { app: name }, creationTimestamp: '2025-11-20T03:00:00Z' };
  const involvedObject = { kind: 'Pod', name, namespace: name };
  const state = { waiting: { reason: 'CrashLoopBackOff', message: name } };
  return [
    {
      kind: 'Node',
      metadata: { ...metadata, namespace: undefined },
      status: { conditions: [{ type: 'Ready', status: 'False', reason: name, message: name }], nodeInfo: { kubeletVersion: 'v1.33.1', osImage: name } },
    },
    {
      kind: 'Pod',
      metadata: { ...metadata, ownerReferences: [{ kind: 'ReplicaSet', name, controller: true }] },
      spec: { nodeName: name, containers: [{ name, image: name, command: [name, `--${name}`] }] },
      status: { phase: 'Running', podIP: `10.0.0.${i}`, containerStatuses: [{ name, image: name, restartCount: 9, ready: false, state }] },
    },
    { kind: 'Service', metadata, spec: { type: 'ClusterIP', clusterIP: `10.1.0.${i}`, selector: { app: name }, ports: [{ name, port: 80 }] } },
    {
      kind: 'Event',
      metadata,
      type: 'Warning',
      reason: 'BackOff',
      message: name,
      involvedObject,
      count: 3,
      firstTimestamp: '2025-11-20T03:10:00Z',
      lastTimestamp: '2025-11-20T03:20:00Z',
    },
  ].map((it) => ({ apiVersion: 'v1', ...it }));
});
const text = JSON.stringify({ apiVersion: 'v1', kind: 'List', items }, null, 2);

// Finds elements and attributes that could run or load something, and invisible characters in any text or attribute.
const look = () => {
  const hidden = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u061c\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff]/;
  const found = [];
  for (const element of document.body.querySelectorAll('*')) {
    if (element.closest('script, textarea')) continue;
    const said = element.outerHTML.slice(0, 200);
    // The page's own links point at entries of the reference.
    const known = element.localName === 'a' && /^#ref=[a-z0-9-]*$/.test(element.getAttribute('href'));
    if (!known && /^(img|script|iframe|object|embed|a|base|link|meta)$/i.test(element.localName)) found.push(`<${element.localName}>: ${said}`);
    for (const { name, value } of element.attributes) {
      if (!(known && name === 'href') && /^on|^(href|src|srcdoc|action|formaction)$/i.test(name)) found.push(`${name}: ${said}`);
      // A correction field holds the original value, so that it can be submitted unchanged.
      if (hidden.test(value) && !element.matches('input, option')) found.push(`hidden in ${name}: ${JSON.stringify(value)}`);
    }
    for (const child of element.childNodes)
      if (child.nodeType === 3 && hidden.test(child.data))
        found.push(`hidden in <${element.localName} class="${element.className.baseVal ?? element.className}">: ${JSON.stringify(child.data)}`);
  }
  return [...new Set(found)];
};

test('a hostile paste is plain text in every view and panel, and its invisible characters are shown', async (t) => {
  const { page } = await openPage(t);
  const check = async (where) => assert.deepEqual(await page.evaluate(look), [], where);
  await paste(page, text);
  await page.locator('.diagram').waitFor();
  await check('the architecture');
  await openStages(page);
  await check('the fault');
  await page.keyboard.press('Escape');

  for (const view of ['nodes', 'timeline', 'table']) {
    await showView(page, view);
    await page.locator(view === 'table' ? '.table tbody' : '.diagram', { hasText: 'abc‹U+202E›gpj.exe' }).waitFor();
    await check(view);
  }
  await page.locator('.table tbody tr', { hasText: 'gpj.exe' }).first().click();
  await details(page)
    .getByRole('heading', { level: 2, name: /abc‹U\+202E›gpj\.exe/ })
    .waitFor();
  await linesCome(page);
  await check('the explanation of a row');
  // The inspector covers the findings.
  await page.keyboard.press('Escape');

  await unfold(page, '.incident-list details');
  await check('the rows of the incidents');
  const count = Number.parseInt(await page.locator('.incident-count').innerText(), 10);
  assert.ok(count >= names.length, `${count} incidents`);
  for (let shown = 0; shown < count; shown++) {
    const before = await page.locator('.verdict h3').getAttribute('id');
    await page.keyboard.press('n');
    await page.locator(`.verdict h3:not(#${before})`).waitFor();
    await linesCome(page);
    await check('an incident');
  }
  await (await unfold(page, '.incident-more')).locator('.evidence-line').first().click();
  await page.locator('.text-row').first().waitFor();
  await linesCome(page);
  await check('the text itself');

  await showView(page, 'nodes');
  await page.locator('#find').fill('gpj');
  await check('a search');
});
