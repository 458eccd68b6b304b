// The summary of `make test` and `make ci`: what a failure and a missing program do to the later steps and to the exit code.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';

const NO_BROWSER = { FIREFOX: '/no/such/firefox' };
const CASES = [
  { name: 'a failure is counted, and later steps run', step: 'first false', env: {}, status: 1, summary: '1 ok, 1 failed, 0 skipped' },
  { name: 'a missing browser is skipped', step: '--needs firefox first false', env: NO_BROWSER, status: 0, summary: '1 ok, 0 failed, 1 skipped' },
  { name: 'CI skips nothing', step: '--needs firefox first true', env: { ...NO_BROWSER, CI: 'true' }, status: 1, summary: '1 ok, 1 failed, 0 skipped' },
  { name: 'a variable names the browser', step: '--needs firefox first true', env: { FIREFOX: process.execPath }, status: 0, summary: '2 ok, 0 failed' },
  { name: 'a failure between steps is counted', step: 'first true && false', env: {}, status: 1, summary: '1 ok, 1 failed' },
];

for (const { name, step, env, status, summary } of CASES) {
  test(name, () => {
    const steps = `scripts/step.sh ${step} && scripts/step.sh second true`;
    const cwd = new URL('../..', import.meta.url);
    const run = spawnSync('scripts/summary.sh', ['sh', '-c', steps], { cwd, env: { ...process.env, CI: '', ...env }, encoding: 'utf8' });
    assert.equal(run.status, status, run.stdout + run.stderr);
    assert.ok(run.stdout.includes(`Steps: ${summary}`), run.stdout);
  });
}
