// Reads the current price from a ConfigMap, through the API server.
import { readFileSync } from 'node:fs';
import { get } from 'node:https';
import { json } from 'node:stream/consumers';
import { serve } from './serve.mjs';

const account = (/** @type {string} */ file) => readFileSync(`/var/run/secrets/kubernetes.io/serviceaccount/${file}`, 'utf8');

serve(4000, async () => {
  const url = `https://${process.env.KUBERNETES_SERVICE_HOST}/api/v1/namespaces/${account('namespace')}/configmaps/prices`;
  const options = { ca: account('ca.crt'), headers: { authorization: `Bearer ${account('token')}` } };
  const body = /** @type {any} */ (await json(await new Promise((resolve, reject) => get(url, options, resolve).on('error', reject))));
  if (body.kind === 'Status') throw new Error(body.message);
  return body.data.standard;
});
