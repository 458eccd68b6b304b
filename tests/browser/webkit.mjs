// Opens the built page in WebKit, the engine of Safari, through Debian's MiniBrowser and its WebDriver. Xvfb provides the display. WebDriver does not
// report console messages, so listeners are added once the page has loaded.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { createServer } from 'node:net';
import { requireProgram } from '../../scripts/programs.mjs';

// An unused port.
const freePort = () =>
  new Promise((done) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
      server.close(() => done(port));
    });
  });

async function display(screen) {
  const number = await new Promise((done, failed) => {
    screen.once('error', failed);
    screen.stdio[3].once('data', done);
  });
  return `:${String(number).trim()}`;
}

// A window of 1366 by 860 pixels:
//   goto(url)               resolves when the document has loaded
//   evaluate(look, ...it)   runs a function in the page and resolves to its value, passed as JSON
//   until(look, ...it)      waits until that value is true
//   press(...keys)          presses the keys in order and holds them until the last is down
//   untilSeen(look, ...it)  like `until`, for a function that receives a screenshot as a base64 PNG
//   problems()              console errors, exceptions and policy violations since the document loaded
export async function watchedWindow(t) {
  const port = await freePort();
  const screen = spawn('Xvfb', ['-displayfd', '3', '-screen', '0', '1400x900x24', '-nolisten', 'tcp'], { stdio: ['ignore', 'ignore', 'ignore', 'pipe'] });
  // WebKit's sandbox cannot be set up inside a container, and the browser only opens this page.
  const env = { ...process.env, DISPLAY: await display(screen), GDK_BACKEND: 'x11', WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS: '1' };
  const driver = spawn('WebKitWebDriver', [`--port=${port}`, '--host=127.0.0.1'], { env, stdio: 'ignore' });
  let session;
  t.after(async () => {
    // Close the window first, because it needs both the driver and the display.
    if (session) await call('DELETE', session);
    for (const program of [driver, screen]) {
      const ended = new Promise((done) => program.once('close', done));
      program.kill();
      await ended;
    }
  });
  async function patiently(isSo, what) {
    for (const end = Date.now() + 60_000; !(await isSo()); await new Promise((done) => setTimeout(done, 50))) {
      assert.ok(Date.now() < end, `still not so after 60 seconds: ${what}`);
    }
  }
  async function call(method, path, body) {
    const answer = await fetch(`http://127.0.0.1:${port}${path}`, { method, body: body && JSON.stringify(body) });
    const { value } = await answer.json();
    if (!answer.ok) throw new Error(`${path}: ${value.error}: ${value.message}`);
    return value;
  }
  const answers = () =>
    call('GET', '/status').then(
      () => true,
      () => false,
    );
  await patiently(answers, 'the driver answers');
  const capabilities = { alwaysMatch: { 'webkitgtk:browserOptions': { binary: process.env.MINIBROWSER ?? requireProgram('webkit'), args: ['--automation'] } } };
  session = `/session/${(await call('POST', '/session', { capabilities })).sessionId}`;
  const send = (method, path, body) => call(method, `${session}/${path}`, body);
  await send('POST', 'window/rect', { x: 0, y: 0, width: 1366, height: 860 });

  async function evaluate(look, ...it) {
    const script = `const done = arguments[0]; (async () => JSON.stringify(await (${look})(...${JSON.stringify(it)})))().then(done, (it) => done('!' + it));`;
    const answer = await send('POST', 'execute/async', { script, args: [] });
    if (answer?.startsWith('!')) throw new Error(answer.slice(1));
    return answer === null ? undefined : JSON.parse(answer);
  }
  const keys = (type, values) => values.map((value) => ({ type, value }));
  return {
    evaluate,
    async goto(url) {
      // Navigating to another fragment of the same page would not reload it.
      await send('POST', 'url', { url: 'about:blank' });
      await send('POST', 'url', { url });
      await evaluate(() => {
        const problems = [];
        Object.assign(window, { problems });
        const { error } = console;
        console.error = (...words) => {
          problems.push(words.join(' '));
          error(...words);
        };
        addEventListener('error', (it) => problems.push(it.message));
        addEventListener('unhandledrejection', (it) => problems.push(String(it.reason)));
        document.addEventListener('securitypolicyviolation', (it) => problems.push(`${it.violatedDirective}: ${it.blockedURI}`));
      });
    },
    until: (look, ...it) => patiently(() => evaluate(look, ...it), look),
    press: (...values) =>
      send('POST', 'actions', {
        actions: [{ type: 'key', id: 'keyboard', actions: [...keys('keyDown', values), ...keys('keyUp', values.toReversed())] }],
      }),
    untilSeen: (look, ...it) => patiently(async () => evaluate(look, await send('GET', 'screenshot'), ...it), look),
    problems: () => evaluate(() => /** @type {any} */ (window).problems),
  };
}
