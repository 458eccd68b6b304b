// What the page explains without scrolling: the fix of a proved cause, the purpose of a part, and the connections of a component.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { openPage, paste } from './browser.mjs';
import { choose, together } from './lesson.mjs';

const viewport = { width: 1366, height: 768 };
const scheduler = (page) => page.locator('.dg-part[aria-label*="kube-scheduler"]').first();

test('a proved cause shows its diff and its whole command in the first screen of a tall window', async (t) => {
  const tall = { width: 1440, height: 900 };
  const { page } = await openPage(t, { viewport: tall });
  await choose(page, { 'florist.txt': await readFile(new URL('../../gallery/florist/outputs.txt', import.meta.url)) });
  await page.locator('.verdict-next .diff ins', { hasText: '8080' }).waitFor();
  const command = page.locator('.verdict-next .fix-command');
  assert.match(await command.locator('code').textContent(), /^kubectl patch service\/api .*8080\}\]"$/);
  const box = await command.boundingBox();
  assert.ok(box.y + box.height <= tall.height, `the command ends at ${box.y + box.height}`);
  assert.equal(await command.getByRole('button', { name: /^Copy: kubectl patch/ }).count(), 1);
  assert.equal(await page.locator('#outputs-open').textContent(), '1 file');
});

test('a component states its purpose on hover, on focus and in the inspector, and draws its connections', async (t) => {
  const { page } = await openPage(t, { viewport });
  await paste(page, together);
  const purpose = 'Chooses a node for each new pod.';
  await scheduler(page).hover();
  await page.locator('.dg-tip', { hasText: purpose }).waitFor();
  await page.mouse.move(0, 0);
  await page.locator('.dg-tip').waitFor({ state: 'detached' });
  await page.keyboard.press('Tab');
  await scheduler(page).focus();
  await page.locator('.dg-tip', { hasText: purpose }).waitFor();
  await page.keyboard.press('Space');
  const sentence = page.locator('.details-purpose', { hasText: purpose });
  assert.ok((await sentence.boundingBox()).y < 320);
  assert.equal(await page.locator('.dg-connections .dg-edge').count(), 1);
  assert.equal(await page.locator('.dg-connections .dg-label').textContent(), 'watches pods');
  assert.match(await page.locator('.connections').innerText(), /watches the API server.*general knowledge/s);
  await page.getByText('What fails without it').click();
  await page.locator('.is-without[open] > p', { hasText: 'Pending' }).waitFor();
});

test('on a phone the inspector leaves the tapped part in sight', async (t) => {
  const { page } = await openPage(t, { viewport: { width: 390, height: 844 } });
  await paste(page, together);
  await scheduler(page).click();
  await page.locator('.details-purpose').waitFor();
  const [part, inspector] = [await scheduler(page).boundingBox(), await page.locator('.details').boundingBox()];
  assert.ok(part.y >= 0 && part.y + part.height <= inspector.y, JSON.stringify({ part, inspector }));
});

test('each part of an add-on has its own explanation', async (t) => {
  const { page } = await openPage(t);
  await paste(
    page,
    `$ kubectl get pods -n argocd
NAME                                  READY   STATUS    RESTARTS   AGE
argocd-repo-server-5d8f7c6b94-x2x4z   1/1     Running   0          9d
`,
  );
  await page.getByRole('button', { name: /^argocd-repo-server.*Running/ }).click();
  await page.locator('.details-purpose', { hasText: 'manifests' }).waitFor();
  await page.locator('.details-record', { hasText: 'Git repositories' }).waitFor();
});
