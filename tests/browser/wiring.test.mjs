// A broken link between manifests is shown with its fix as a diff.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPage, paste } from './browser.mjs';

const manifests = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: catalog
spec:
  selector:
    matchLabels:
      app: catalog
  template:
    metadata:
      labels:
        app: catalog
    spec:
      containers:
      - name: catalog
        image: registry.example.com/catalog:1.0
---
apiVersion: v1
kind: Service
metadata:
  name: catalog
spec:
  selector:
    app: catalogue
  ports:
  - port: 80
`;

test('a misspelt selector is fixed by a diff of its line', async (t) => {
  const { page } = await openPage(t);
  await paste(page, manifests);
  const diff = page.locator('.findings .diff').first();
  await diff.waitFor();
  assert.match((await diff.locator('.diff-head > span').textContent()) ?? '', /:24$/);
  assert.equal(await diff.locator('del').textContent(), '- app: catalogue');
  assert.equal(await diff.locator('ins').textContent(), '+ app: catalog');
  await diff.getByRole('button', { name: 'Copy new text' }).waitFor();
});
