// Every way to collect, against a real API server with a gallery story in it. Run it with `make live`.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { live } from '../../scripts/gallery/live.mjs';
import { thing } from '../../scripts/gallery/objects.mjs';

const STORIES = (process.env.STORIES || 'bakery bank clinic library travel observatory').split(' ');
/** The value of the stories' own Secrets, and of one that is applied as kubectl does it. */
const SECRET_VALUES = ['not-shown', 'a plain sentence that no mask would find'];

const read = (/** @type {string} */ path) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
const script = (/** @type {string} */ shell) => read('docs/collect.md').split(`\`\`\`${shell}\n`)[1].split('\n')[0];
const WAYS = {
  plugin: ['kubectl', 'porthole', '--save', 'porthole.txt', '--save', 'shared.porthole', '-o', 'json'],
  bash: ['bash', '-c', script('bash')],
  PowerShell: ['pwsh', '-NoProfile', '-NonInteractive', '-Command', script('powershell')],
};

/**
 * Collects in an empty folder. Returns the report and the text of every file that was written.
 * @param {string[]} command
 * @param {string} kubeconfig
 */
async function collect(command, kubeconfig) {
  const cwd = mkdtempSync(`${tmpdir()}/collect-`);
  const env = { ...process.env, KUBECONFIG: kubeconfig, KUBECACHEDIR: `${kubeconfig}-cache`, DOTNET_SYSTEM_GLOBALIZATION_INVARIANT: '1' };
  const run = async (/** @type {string[]} */ [program, ...args]) => (await promisify(execFile)(program, args, { cwd, env, maxBuffer: 1 << 28 })).stdout;
  try {
    const printed = await run(command);
    const report = JSON.parse(command === WAYS.plugin ? printed : await run(['porthole', 'porthole.txt', '-o', 'json']));
    const texts = readdirSync(cwd).map((name) =>
      name.endsWith('.porthole') ? run(['porthole', 'link', '--review', '--save', name, name]) : readFileSync(`${cwd}/${name}`, 'utf8'),
    );
    return { report, texts: await Promise.all(texts) };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/**
 * The root finding of each incident.
 * @param {any} report
 * @returns {any[]}
 */
const roots = (report) => report.incidents.map((/** @type {any} */ it) => report.findings.find((/** @type {any} */ finding) => finding.id === it.root));

for (const name of STORIES) {
  test(name, async (t) => {
    const [rule, word] = /^finding (.*)/m.exec(read(`gallery/${name}/story.txt`))?.[1].split(' ') ?? [];
    const cluster = await live(name);
    t.after(() => cluster.stop());
    const admin = await cluster.account('cluster-admin');
    const subject = roots((await collect(WAYS.plugin, admin)).report)[0]?.subject;
    const namespace = subject?.namespace ?? (await cluster.stage.list('Pod')).map((it) => it.metadata.namespace).findLast((it) => it !== 'kube-system');
    const canary = thing('v1', 'Secret', `${namespace}/canary`, { stringData: { note: SECRET_VALUES[1] } });
    canary.metadata.annotations = { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(canary) };
    await cluster.stage.apply(canary);

    const accounts = { 'an administrator': admin, [`a viewer of ${namespace}`]: await cluster.account('view', namespace) };
    for (const [account, kubeconfig] of Object.entries(accounts)) {
      // The fault of a node is not visible from one namespace.
      if (kubeconfig !== admin && subject && !subject.namespace) continue;
      for (const [way, command] of Object.entries(WAYS)) {
        await t.test(`${way}, as ${account}`, async (t) => {
          const earlier = cluster.audit().length;
          const { report, texts } = await collect(command, kubeconfig);
          const [first] = roots(report);
          t.diagnostic(
            roots(report)
              .map((it) => it.rule)
              .join(', ') || report.verdict,
          );
          if (rule === 'none') assert.equal(report.verdict, 'healthy', first?.title);
          else assert.ok(first?.rule === rule && `${first.subject.name} ${first.title}`.includes(word), `${first?.rule}: ${first?.title}`);

          const requests = cluster.audit().slice(earlier);
          assert.ok(requests.length > 30, 'the audit log has the requests');
          assert.deepEqual(
            requests.filter((it) => !['get', 'list'].includes(it.verb) || it.objectRef?.resource === 'secrets'),
            [],
          );
          const encodings = SECRET_VALUES.flatMap((it) => [it, Buffer.from(it).toString('base64')]);
          assert.deepEqual(
            encodings.filter((it) => texts.some((text) => text.includes(it))),
            [],
          );
          const blocks = report.sources.flatMap((/** @type {any} */ it) => it.blocks);
          assert.deepEqual(
            blocks.filter((/** @type {any} */ it) => it.format === 'unknown' && !it.command?.includes(' logs ')),
            [],
          );
        });
      }
    }
  });
}
