// Checks every way to collect: each finds a fault, only reads, and never requests a Secret.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { complaint } from './scenarios.mjs';

const SECRET_VALUE = 'made-for-the-lab';

const script = (/** @type {string} */ shell) =>
  readFileSync(new URL('../docs/collect.md', import.meta.url), 'utf8')
    .split(`\`\`\`${shell}\n`)[1]
    .split('\n')[0];

const WAYS = {
  plugin: ['kubectl', 'porthole', '--save', 'porthole.txt'],
  bash: ['bash', '-c', script('bash')],
  PowerShell: ['pwsh', '-NoProfile', '-NonInteractive', '-Command', script('powershell')],
};

/**
 * Collects in each way, as an administrator and as a viewer of one namespace, while the scenario's fault is present.
 * @param {import('./cluster.mjs').Cluster} cluster
 * @param {import('./scenarios.mjs').Scenario} scenario
 * @param {string} namespace
 */
export async function checkCollectors(cluster, scenario, namespace) {
  const kubectl = (/** @type {string} */ line) => cluster.control('kubectl', ...line.split(' '));
  const audit = async () => (await cluster.control('on', 'cp-1', 'cat', '/etc/kubernetes/audit/log')).split('\n').filter(Boolean);
  const folder = mkdtempSync(`${tmpdir()}/porthole-lab-`);
  await kubectl('create clusterrolebinding administrator --clusterrole=cluster-admin --user=administrator');
  await kubectl(`create rolebinding viewer -n ${namespace} --clusterrole=view --user=viewer`);
  try {
    for (const user of ['administrator', 'viewer']) {
      const config = JSON.parse(await kubectl('config view --raw -o json'));
      config.users[0].user.as = user;
      if (user === 'viewer') config.contexts[0].context.namespace = namespace;
      writeFileSync(`${folder}/kubeconfig`, JSON.stringify(config));
      const run = (/** @type {string[]} */ words) =>
        cluster.control('run', 'env', '-C', folder, `KUBECONFIG=${folder}/kubeconfig`, 'DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1', ...words);

      for (const [way, words] of Object.entries(WAYS)) {
        const [label, earlier] = [`${way}, as ${user}`, (await audit()).length];
        await run(words);
        const report = JSON.parse(await run(['kubectl', 'porthole', 'diagnose', 'porthole.txt', '--lang', 'en', '-o', 'json']));
        assert.equal(complaint(scenario, report), undefined, label);
        const requests = (await audit()).slice(earlier).map((line) => JSON.parse(line));
        assert.ok(requests.filter((it) => it.impersonatedUser).length > 30, `${label}: the audit log has the requests`);
        const isImproper = (/** @type {any} */ it) => !['get', 'list'].includes(it.verb) || it.objectRef?.resource === 'secrets';
        assert.deepEqual(requests.filter((it) => it.impersonatedUser).filter(isImproper), [], label);
        const text = readFileSync(`${folder}/porthole.txt`, 'utf8');
        assert.ok(!text.includes(SECRET_VALUE) && !text.includes(Buffer.from(SECRET_VALUE).toString('base64')), `${label}: no Secret is saved`);
      }
    }
  } finally {
    rmSync(folder, { recursive: true });
    await kubectl('delete clusterrolebinding administrator');
  }
}
