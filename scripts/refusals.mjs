// Checks the inputs of the rules about manifests against a real API server: node scripts/refusals.mjs [--verbose]
//
// Every fires-* input must be refused by `kubectl apply --dry-run=server`, and every silent-* input accepted. etcd, kube-apiserver and kubectl must be
// on PATH: conda-forge has them as etcd, kubernetes-server and kubernetes-client. The servers listen on 127.0.0.1 only. --verbose prints each refusal.
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { path, start } from './gallery/servers.mjs';

const INPUTS = fileURLToPath(new URL('../tests/rules', import.meta.url));
const RULES = ['manifest-refused', 'manifest-field-unknown', 'manifest-api-removed'];

/**
 * Why the API server cannot judge an input, if it cannot.
 * @param {string} name of the file
 * @param {string} text
 */
function reasonToSkip(name, text) {
  const groups = [...text.matchAll(/^\W*apiVersion"?: *"?([\w.-]+)\//gm)].map((it) => it[1]);
  if (groups.includes('kustomize.config.k8s.io') || /patch|partial|omission|helm|placeholder/.test(name) || text.includes('{{')) return 'deliberately partial';
  if (groups.some((it) => it.includes('.') && (!it.endsWith('.k8s.io') || /^(gateway|snapshot)\./.test(it)))) return 'needs a CRD';
  if (/^\s*(resourceVersion|uid):/m.test(text)) return 'a live object';
  if (/^(\$ |(Client|Server) Version:|NAME {2})/m.test(text)) return 'has the output of commands';
  if (name === 'silent-removed-version.txt') return 'has a fault that another rule reports';
  return undefined;
}

/**
 * Creates the namespaces that an input names, with the account that a pod needs, so that their absence is not taken for a refusal.
 * @param {import('./gallery/servers.mjs').Servers} servers
 * @param {string} text
 */
async function prepare({ ask }, text) {
  for (const name of new Set(['default', ...[...text.matchAll(/\bnamespace"?: *"?([a-z0-9-]+)/g)].map((it) => it[1])])) {
    if (!(await ask('GET', path('Namespace', undefined, name)))) await ask('POST', path('Namespace'), { metadata: { name } });
    if (!(await ask('GET', path('ServiceAccount', name, 'default')))) await ask('POST', path('ServiceAccount', name), { metadata: { name: 'default' } });
  }
}

/**
 * The error for a manifest, or `undefined` if it is accepted.
 * @param {string} config for kubectl
 * @param {string} text
 */
function refusal(config, text) {
  /** @param {string[]} command */
  const kubectl = (...command) => {
    const args = ['--kubeconfig', config, '--cache-dir', `${dirname(config)}/cache`, ...command, '-f', '-'];
    const { error, status, stderr } = spawnSync('kubectl', args, { input: text, encoding: 'utf8' });
    if (error) throw error;
    return status === 0 ? undefined : stderr.trim().replace(/\s+/g, ' ');
  };
  const error = kubectl('apply', '--dry-run=server');
  if (error || !text.includes('nodePort')) return error;
  // A dry run allocates no node port, so it does not check their range.
  const allocation = kubectl('apply');
  kubectl('delete', '--ignore-not-found', '--wait=false');
  return allocation;
}

const servers = await start();
try {
  console.log(`API server ${(await servers.ask('GET', '/version')).gitVersion}`);
  for (const rule of RULES.filter((it) => existsSync(`${INPUTS}/${it}`))) {
    const counts = { refused: 0, accepted: 0, skipped: 0, disagree: 0 };
    for (const name of readdirSync(`${INPUTS}/${rule}`).filter((it) => /^(fires|silent)-/.test(it))) {
      const [text] = readFileSync(`${INPUTS}/${rule}/${name}`, 'utf8').split(/^#= /m);
      const reason = reasonToSkip(name, text);
      if (reason) {
        counts.skipped++;
        console.log(`skipped ${rule}/${name}: ${reason}`);
        continue;
      }
      await prepare(servers, text);
      const error = refusal(servers.config, text);
      if (Boolean(error) === name.startsWith('fires-')) {
        counts[error ? 'refused' : 'accepted']++;
        if (error && process.argv.includes('--verbose')) console.log(`refused ${rule}/${name}: ${error}`);
      } else {
        counts.disagree++;
        process.exitCode = 1;
        console.log(`DISAGREES ${rule}/${name}: ${error ?? 'accepted'}`);
      }
    }
    console.log(`${rule}: ${counts.refused} refused, ${counts.accepted} accepted, ${counts.skipped} skipped, ${counts.disagree} disagree`);
  }
} finally {
  await servers.stop();
}
