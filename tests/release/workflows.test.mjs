// What actionlint does not check in the workflows and the action.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { ROOT } from './support.mjs';

const FILES = ['action.yml', ...readdirSync(join(ROOT, '.github/workflows')).map((name) => `.github/workflows/${name}`)];

test('every action of another repository is pinned to a commit', () => {
  const used = FILES.flatMap((file) => [...readFileSync(join(ROOT, file), 'utf8').matchAll(/uses: ([^.\s]\S*)/g)].map(([, action]) => action));
  assert.ok(used.length > 5, used.join());
  assert.deepEqual(
    used.filter((action) => !/@[0-9a-f]{40}$/.test(action)),
    [],
  );
});
