// Runs the checks for the paths that have changed, committed or not, since the checks last passed. The first run has all of them.
// Usage: scripts/summary.sh node scripts/check.mjs [COMMIT | all]
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { ALL_TARGETS, targetsFor } from './check/targets.mjs';

const folder = resolve(process.env.CARGO_TARGET_DIR ?? 'target', 'check');
const passedFile = resolve(folder, 'passed');

/** Git with an index of its own, so that nothing is staged for the user. @param {string[]} words */
function git(...words) {
  return execFileSync('git', words, { encoding: 'utf8', env: { ...process.env, GIT_INDEX_FILE: resolve(folder, 'index') } }).trim();
}

/** The tree that last passed, unless git has pruned it. */
function lastPassed() {
  if (!existsSync(passedFile)) return undefined;
  const tree = readFileSync(passedFile, 'utf8');
  return spawnSync('git', ['cat-file', '-e', tree]).status === 0 ? tree : undefined;
}

/** @param {string} since @param {string} tree */
function changedPaths(since, tree) {
  return git('diff', '--name-only', '--no-renames', '-z', since, tree, '--').split('\0').filter(Boolean);
}

/** Under a summary, a failed step is logged and does not stop make. */
function everyStepPassed() {
  return !process.env.STEP_LOG || !/^FAILED /m.test(readFileSync(process.env.STEP_LOG, 'utf8'));
}

/** Resolves to the exit code. @param {string[]} targets @param {string[]} changed */
async function make(targets, changed) {
  if (targets.length === 0) return 0;
  // Without any, every file's format is checked.
  const sources = changed.includes('rustfmt.toml') ? [] : changed.filter((path) => path.endsWith('.rs') && existsSync(path));
  const [code] = await once(spawn('make', targets, { stdio: 'inherit', env: { ...process.env, CHANGED: sources.join('\n') } }), 'exit');
  return code ?? 1;
}

mkdirSync(folder, { recursive: true });
git('add', '--all');
const tree = git('write-tree');
const since = process.argv[2] ?? lastPassed() ?? 'all';
const changed = since === 'all' ? [] : changedPaths(since, tree);
const targets = since === 'all' ? ALL_TARGETS : targetsFor(changed, (path) => (existsSync(path) ? readFileSync(path, 'utf8') : ''));
if (targets.length === 0) {
  console.log('No change needs a check. To run every step, use: make check SINCE=all');
} else {
  // A lint uses one core, so those of the page run beside the other steps.
  const lanes = [targets.filter((target) => target === 'page-lints'), targets.filter((target) => target !== 'page-lints')];
  process.exitCode = Math.max(...(await Promise.all(lanes.map((lane) => make(lane, changed)))));
}
if (!process.exitCode && everyStepPassed()) writeFileSync(passedFile, tree);
