// The released file is within its size limit and contains no network API.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { page as pageFile } from '../../scripts/serve.mjs';

// An alarm for accidents, such as a debug build or a file embedded twice. If a feature needs more, raise it.
const MAX_BYTES = 9_600_000;

const file = await readFile(pageFile);

test('the file is no larger than the alarm allows', (t) => {
  t.diagnostic(`${file.length} bytes`);
  assert.ok(file.length <= MAX_BYTES, `porthole.html has ${file.length} bytes, the alarm is at ${MAX_BYTES}`);
});

test('no network interface of the browser is compiled in', () => {
  const glue = file.toString().match(/<script id="glue">(.*?)<\/script>/s)[1];
  assert.match(glue, /__wbg_/, 'this looks for the imports of the glue');
  // The glue's own loader mentions fetch() for loading from a URL, but the page passes it a module. Rust can only call the imports.
  const imports = glue.match(/__wbg_(fetch|send|newWebSocket|newXmlHttp|new_?EventSource|sendBeacon|importScripts)\w*/gi);
  assert.deepEqual(imports, null);
});
