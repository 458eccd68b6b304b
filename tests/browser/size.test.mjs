// What the released file contains: not too many bytes, and no way to reach a network.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { page as pageFile } from '../../scripts/serve.mjs';

// An alarm for accidents, such as a debug build or a file embedded twice. If a feature needs more, raise it.
const MAX_BYTES = 4_200_000;

const file = await readFile(pageFile);

test('the file is no larger than the alarm allows', (t) => {
  t.diagnostic(`${file.length} bytes`);
  assert.ok(file.length <= MAX_BYTES, `porthole.html has ${file.length} bytes, the alarm is at ${MAX_BYTES}`);
});

test('no network interface of the browser is compiled in', () => {
  const glue = file.toString().match(/<script id="glue">(.*?)<\/script>/s)[1];
  assert.match(glue, /__wbg_/, 'this looks for the imports of the glue');
  // The glue's own loader mentions fetch() for an address; the page gives it a module. Imports are what Rust can call.
  const imports = glue.match(/__wbg_(fetch|send|newWebSocket|newXmlHttp|new_?EventSource|sendBeacon|importScripts)\w*/gi);
  assert.deepEqual(imports, null);
});
