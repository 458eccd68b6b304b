// An admission webhook that allows every request.
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { json } from 'node:stream/consumers';

process.on('SIGTERM', () => process.exit(0));
createServer({ cert: readFileSync('/tls/tls.crt'), key: readFileSync('/tls/tls.key') }, async (request, response) => {
  const review = /** @type {any} */ (await json(request));
  response.setHeader('content-type', 'application/json');
  response.end(JSON.stringify({ apiVersion: review.apiVersion, kind: review.kind, response: { uid: review.request.uid, allowed: true } }));
}).listen(8443, () => console.log('listening on port 8443'));
