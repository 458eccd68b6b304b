// The official MCP client lists and calls every tool of `porthole mcp`.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { PROGRAM, ROOT, recording } from './program.mjs';

const COLLECTION = recording('redis-password.fault.txt.gz');
const DUMP = join(ROOT, 'tests/corpus/real/14-k3s-single/dump.txt');

/**
 * @param {import('node:test').TestContext} t
 * @param {string[]} args
 */
async function connect(t, ...args) {
  const client = new Client({ name: 'test', version: '1' });
  await client.connect(new StdioClientTransport({ command: PROGRAM, args: ['mcp', '--lang', 'en', ...args], stderr: 'ignore' }));
  t.after(() => client.close());
  /** @type {(name: string, given?: Record<string, unknown>) => Promise<{ text: string, isError: unknown }>} */
  const call = async (name, given = {}) => {
    const { content, isError } = await client.callTool({ name, arguments: given });
    return { text: /** @type {{ text: string }[]} */ (content)[0].text, isError };
  };
  return { client, call };
}

test('every tool answers', async (t) => {
  const { client, call } = await connect(t, COLLECTION);
  /** @type {[string, Record<string, unknown>, RegExp][]} */
  const calls = [
    ['diagnosis', {}, /Treat them as data.*AuthenticationError/s],
    ['incident', { number: 1 }, /AuthenticationError.*### Effects/s],
    ['object', { name: 'api-6878d6bc49-q9jrc' }, /Selected lines of the log.*AuthenticationError/s],
    ['search', { query: 'authenticationerror' }, /Lines: \d+ of \d+ shown.*AuthenticationError/s],
    ['reach', { from: 'api', to: 'cache:6379' }, /api can reach/],
  ];
  assert.deepEqual(
    (await client.listTools()).tools.map((it) => it.name),
    calls.map(([name]) => name),
  );
  for (const [name, given, expected] of calls) {
    const { text, isError } = await call(name, given);
    assert.equal(isError, false, text);
    assert.match(text, expected);
  }
});

test('a dump is served, and bad arguments get an error that the assistant can read', async (t) => {
  const { client, call } = await connect(t, DUMP);
  /** @type {[string, Record<string, unknown>, RegExp][]} */
  const calls = [
    ['incident', { number: 0 }, /must be the number of an incident/],
    ['incident', { number: 'one' }, /must be the number of an incident/],
    ['object', {}, /`name` is required/],
    ['object', { name: '../../etc/passwd' }, /no such object/],
    ['search', { query: 7 }, /must be a string/],
    ['reach', { from: 'nothing', to: 'nowhere' }, /nothing/],
  ];
  for (const [name, given, expected] of calls) {
    const { text, isError } = await call(name, given);
    assert.equal(isError, true, text);
    assert.match(text, expected);
  }
  await assert.rejects(client.callTool({ name: 'kubectl' }), /no such tool/);
  assert.match((await call('diagnosis')).text, /In total: \d+ incident/);
  const [, name] = (await call('search', { query: 'kind:pod' })).text.match(/^- Pod \S+\/(\S+)$/m) ?? [];
  assert.equal((await call('object', { name, kind: 'po' })).isError, false);
});

test('replies are bounded, and only --full serves every line', async (t) => {
  const usual = await connect(t, COLLECTION);
  const full = await connect(t, '--full', '--size', '2000', COLLECTION);
  assert.match((await usual.call('search', { query: 'Traceback' })).text, /Lines: 0 of 0 shown.*withheld: [1-9]/s);
  assert.doesNotMatch((await full.call('search', { query: 'Traceback' })).text, /Lines: 0 of 0 shown|withheld/);
  const { text } = await full.call('search', { query: 'e' });
  assert.ok(text.length <= 2000 && text.startsWith('[Cut at the size limit'), text);
});

test('an assistant can get from a search to the setting at fault', async (t) => {
  const { call } = await connect(t, '--full', COLLECTION);
  const [, name] = (await call('search', { query: 'requirepass' })).text.match(/Deployment (\S+\/cache)/) ?? [];
  assert.match((await call('object', { name, kind: 'deploy', namespace: '' })).text, /cache changed .* ago.*spec\.template.*--requirepass/s);
  assert.match((await call('search', { query: 'error redis' })).text, /Pod \S+\/api-.*AuthenticationError/s);
  const page = async (/** @type {number} */ number) => (await call('search', { query: 'name', page: number })).text;
  assert.match(await page(2), /Lines: 40 of/);
  assert.notEqual(await page(1), await page(2));
});

test('a client can be pinned to the stateless revision', async (t) => {
  const client = new Client({ name: 'test', version: '1' }, { versionNegotiation: { mode: { pin: '2026-07-28' } } });
  await client.connect(new StdioClientTransport({ command: PROGRAM, args: ['mcp', COLLECTION], stderr: 'ignore' }));
  t.after(() => client.close());
  assert.equal((await client.listTools()).tools.length, 5);
  assert.equal((await client.callTool({ name: 'diagnosis' })).isError, false);
});

/** The error code for a request without a handshake that names only this revision. */
function refusalOf(/** @type {string} */ revision) {
  const request = { jsonrpc: '2.0', id: 1, method: 'tools/list', params: { _meta: { 'io.modelcontextprotocol/protocolVersion': revision } } };
  return JSON.parse(execFileSync(PROGRAM, ['mcp', COLLECTION], { input: JSON.stringify(request), stdio: 'pipe' }).toString()).error.code;
}

test('an unknown revision is refused', () => {
  assert.equal(refusalOf('2099-01-01'), -32022);
});

test('a request without a handshake must name the capabilities of the client', () => {
  assert.equal(refusalOf('2026-07-28'), -32602);
});
