// Opens the built page in a stock Firefox and records what it does. Firefox supports WebDriver BiDi, so a socket is enough: playwright-core sends
// commands that the ESR does not support yet, and other drivers need eighty packages or another program.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after } from 'node:test';
import WebSocket from 'ws';
import { requireProgram } from '../../scripts/programs.mjs';

// Stops a new profile from making network requests and from showing overlays.
const preferences = {
  'app.normandy.enabled': false,
  'browser.shell.checkDefaultBrowser': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'services.settings.server': 'data:,#remote-settings-dummy/v1',
  'toolkit.telemetry.enabled': false,
};

let running;
after(async () => (await running)?.close());

async function launch() {
  const profile = await mkdtemp(join(tmpdir(), 'porthole-firefox-'));
  await writeFile(
    join(profile, 'user.js'),
    Object.entries(preferences)
      .map(([name, value]) => `user_pref('${name}', ${JSON.stringify(value)});\n`)
      .join(''),
  );
  const command = requireProgram('firefox');
  // Firefox refuses to run as root if another user owns HOME, as in a container job on GitHub.
  const firefox = spawn(command, ['--headless', '--no-remote', '--profile', profile, '--remote-debugging-port=0'], {
    stdio: ['ignore', 'ignore', 'pipe'],
    env: { ...process.env, HOME: profile },
  });
  const ended = new Promise((done) => firefox.once('close', done));
  let said = '';
  const socketUrl = await new Promise((resolve, reject) => {
    firefox.once('error', reject);
    ended.then((code) => reject(new Error(`${command} ended with ${code}: ${said}`)));
    firefox.stderr.on('data', (data) => {
      said += data;
      const found = said.match(/WebDriver BiDi listening on (ws:\S+)/);
      if (found) resolve(`${found[1]}/session`);
    });
  });
  const socket = new WebSocket(socketUrl);
  await new Promise((resolve, reject) => {
    socket.once('open', resolve);
    socket.once('error', reject);
  });

  const waiting = new Map();
  const listeners = new Set();
  socket.on('message', (data) => {
    const message = JSON.parse(data);
    if (message.type === 'event') return listeners.forEach((it) => it(message.method, message.params));
    const { resolve, reject, method } = waiting.get(message.id);
    waiting.delete(message.id);
    if (message.type === 'success') resolve(message.result);
    else reject(new Error(`${method}: ${message.error}: ${message.message}`));
  });
  let calls = 0;
  const send = (method, params = {}) =>
    new Promise((resolve, reject) => {
      waiting.set(++calls, { resolve, reject, method });
      socket.send(JSON.stringify({ id: calls, method, params }));
    });
  await send('session.new', { capabilities: {} });
  await send('session.subscribe', { events: ['network.beforeRequestSent', 'log.entryAdded'] });
  return {
    send,
    listeners,
    async close() {
      socket.close();
      firefox.kill();
      await ended;
      await rm(profile, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}

// A new tab whose requests and problems are recorded but not checked:
//   goto(url)               resolves when the document has loaded
//   evaluate(look, ...it)   runs a function in the page and resolves to its value, passed as JSON
//   until(look, ...it)      waits until that value is true
//   problem(words)          waits for a matching problem, because Firefox reports them late
//   click(selector)         clicks the element's centre
//   press(...keys)          presses the keys in order and holds them until the last is down
export async function watchedTab(t) {
  running ??= launch();
  const { send, listeners } = await running;
  const { context } = await send('browsingContext.create', { type: 'tab' });
  const [requests, problems] = [[], []];
  const listen = (method, params) => {
    if (method === 'network.beforeRequestSent') requests.push(params.request.url);
    else if (params.level === 'error') problems.push(`${params.type}: ${params.text}`);
  };
  listeners.add(listen);
  t.after(async () => {
    listeners.delete(listen);
    await send('browsingContext.close', { context });
  });

  async function patiently(isSo, what) {
    for (const end = Date.now() + 30_000; !(await isSo()); await new Promise((done) => setTimeout(done, 50))) {
      assert.ok(Date.now() < end, `still not so after 30 seconds: ${what}`);
    }
  }
  async function evaluate(look, ...it) {
    const code = `async () => JSON.stringify(await (${look})(...${JSON.stringify(it)}))`;
    const answer = await send('script.callFunction', { functionDeclaration: code, awaitPromise: true, target: { context }, userActivation: true });
    if (answer.type === 'exception') throw new Error(answer.exceptionDetails.text);
    return answer.result.value === undefined ? undefined : JSON.parse(answer.result.value);
  }
  const perform = (...actions) => send('input.performActions', { context, actions });
  return {
    requests,
    problems,
    evaluate,
    goto: (url) => send('browsingContext.navigate', { context, url, wait: 'complete' }),
    until: (look, ...it) => patiently(() => evaluate(look, ...it), look),
    problem: (words) => patiently(() => problems.some((it) => words.test(it)), words),
    async click(selector) {
      const {
        nodes: [element],
      } = await send('browsingContext.locateNodes', { context, locator: { type: 'css', value: selector }, maxNodeCount: 1 });
      assert.ok(element, `${selector} is not there`);
      const origin = { type: 'element', element: { sharedId: element.sharedId } };
      await perform({
        type: 'pointer',
        id: 'mouse',
        actions: [
          { type: 'pointerMove', x: 0, y: 0, origin },
          { type: 'pointerDown', button: 0 },
          { type: 'pointerUp', button: 0 },
        ],
      });
    },
    press: (...keys) =>
      perform({
        type: 'key',
        id: 'keyboard',
        actions: [...keys.map((value) => ({ type: 'keyDown', value })), ...keys.toReversed().map((value) => ({ type: 'keyUp', value }))],
      }),
  };
}
