// A web server for the browser tests, on loopback only. By default it serves the finished page.
import { createServer } from 'node:http';
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';

export const page = fileURLToPath(new URL('../dist/porthole.html', import.meta.url));

/**
 * Answers with the finished page at / and /porthole.html, and with 404 elsewhere.
 * @param {string} path
 * @param {import('node:http').ServerResponse} response
 */
async function finished(path, response) {
  if (path !== '/' && path !== '/porthole.html') {
    response.writeHead(404, { 'content-type': 'text/plain; charset=utf-8' });
    response.end('Nothing here but the page itself, at /\n');
    return;
  }
  try {
    const body = await readFile(page);
    response.writeHead(200, { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store', 'x-content-type-options': 'nosniff' });
    response.end(body);
  } catch (error) {
    response.writeHead(500, { 'content-type': 'text/plain; charset=utf-8' });
    response.end(`${error}\nBuild the page first: make dist\n`);
  }
}

/**
 * Listens on loopback at `port` (0: any).
 * @param {number} port
 * @param {(path: string, response: import('node:http').ServerResponse) => void} answer
 * @returns {Promise<{ url: string, hits: string[], close: () => Promise<void> }>} hits are the requested paths
 */
export function serve(port, answer = finished) {
  /** @type {string[]} */
  const hits = [];
  const server = createServer((request, response) => {
    const path = new URL(request.url ?? '/', 'http://localhost').pathname;
    hits.push(path);
    answer(path, response);
  });
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, '127.0.0.1', () => {
      resolve({
        url: `http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (server.address()).port}/`,
        hits,
        close: () =>
          new Promise((done) => {
            server.close(() => done());
            server.closeAllConnections();
          }),
      });
    });
  });
}
