// The HTTP server of the Node.js programs.
import { createServer } from 'node:http';

/**
 * Answers /healthz, and every other path with the result of `handle`.
 * @param {number} port
 * @param {() => Promise<string>} handle
 */
export function serve(port, handle) {
  process.on('SIGTERM', () => process.exit(0));
  createServer(async (request, response) => {
    if (request.url === '/healthz') return void response.end();
    try {
      response.end(await handle());
      console.log(new Date().toISOString(), 'info', `GET ${request.url} 200`);
    } catch (error) {
      console.error(new Date().toISOString(), 'error', `GET ${request.url} failed:`, error);
      response.writeHead(500).end();
    }
  }).listen(port, () => console.log(new Date().toISOString(), 'info', `listening on port ${port}`));
}
