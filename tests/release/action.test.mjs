// The script behind the GitHub Action.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { appendFileSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { newFolder, PLATFORMS, pack, placeholders, program, ROOT, run, stub, writeManifest } from './support.mjs';

// Logs the URL, and copies the file of that name from the folder STUB_RELEASE.
const curl = stub('curl', 'while [ "$1" != --output ]; do shift; done; echo "GET $3"; cp "$STUB_RELEASE/$(basename "$3")" "$2"');
const hasZip = ['zip', 'unzip'].every((name) => !spawnSync(name, ['-v']).error);
const LINUX = { RUNNER_OS: 'Linux', RUNNER_ARCH: 'X64', INPUT_REPOSITORY: 'OWNER/REPO' };

/**
 * Runs the action, which must always exit with 0.
 * @param {Record<string, string>} env
 */
function action(env) {
  const folder = newFolder();
  const files = { GITHUB_STEP_SUMMARY: join(folder, 'summary'), GITHUB_OUTPUT: join(folder, 'output'), RUNNER_TEMP: folder };
  const result = run('action.sh', [], { PATH: `${dirname(curl)}:${process.env.PATH}`, GITHUB_SERVER_URL: 'https://forge.invalid', ...files, ...env });
  assert.equal(result.status, 0, result.stderr);
  assert.equal(result.stderr, '', 'the runner does not keep the order of stdout and stderr');
  const lines = readFileSync(files.GITHUB_OUTPUT, 'utf8').split('\n');
  return { log: result.stdout, summary: readFileSync(files.GITHUB_STEP_SUMMARY, 'utf8'), outputs: Object.fromEntries(lines.map((line) => line.split('='))) };
}

/** @param {string} target */
function release(target) {
  const folder = placeholders();
  pack(target, folder);
  writeManifest(folder);
  return folder;
}

for (const [name, value, args] of [
  ['INPUT_CONTEXT', 'a $(b) "c"', '<--lang><en><--context=a $(b) "c">'],
  ['INPUT_KUBECONFIG', 'my config', '<--kubeconfig=my config>'],
  ['INPUT_NAMESPACE', 'shop', '<-n><shop>'],
  ['INPUT_ALL_NAMESPACES', 'true', '<-A>'],
  ['INPUT_ALL_NAMESPACES', 'false', '<--lang><en>'],
  ['INPUT_LANG', 'zh', '<--lang><zh>'],
  ['INPUT_TIMEOUT', '9', '<--timeout=9>'],
  ['INPUT_MASK', 'Acme Ltd\r\n\n  -x*\n', '<en><--mask=Acme Ltd><--mask=-x*>'],
]) {
  test(`${name}=${JSON.stringify(value)} reaches the program`, () => {
    const { log, summary, outputs } = action({ INPUT_PROGRAM: program, [name]: value });
    assert.ok(summary.endsWith(args), summary);
    assert.equal(readFileSync(outputs.page, 'utf8'), 'page\n');
    assert.doesNotMatch(log, /::warning/);
  });
}

test('action.yml passes every variable that the script reads', () => {
  const variables = (/** @type {string} */ file) => new Set(readFileSync(join(ROOT, file), 'utf8').match(/INPUT_[A-Z_]+/g));
  assert.deepEqual(variables('action.yml'), variables('scripts/action.sh'));
});

for (const { target, format, archive, RUNNER_OS, RUNNER_ARCH } of PLATFORMS) {
  test(`a ${RUNNER_OS} ${RUNNER_ARCH} runner downloads ${archive}`, { skip: format === 'zip' && !hasZip && 'zip or unzip is missing' }, () => {
    const { log, outputs } = action({ RUNNER_OS, RUNNER_ARCH, INPUT_REPOSITORY: 'OWNER/REPO', STUB_RELEASE: release(target) });
    assert.ok(log.includes(`GET https://forge.invalid/OWNER/REPO/releases/download/${run('release-tag.sh').stdout.trim()}/${archive}\n`), log);
    assert.equal(outputs['exit-code'], '0');
  });
}

test('a local archive needs no download', () => {
  const { log, outputs } = action({ INPUT_ARCHIVE: join(release(PLATFORMS[0].target), PLATFORMS[0].archive) });
  assert.doesNotMatch(log, /GET/);
  assert.equal(outputs['exit-code'], '0');
});

const damaged = release(PLATFORMS[0].target);
appendFileSync(join(damaged, PLATFORMS[0].archive), '\0');

for (const [name, env, reason, code] of /** @type {const} */ ([
  ['a wrong checksum', { ...LINUX, STUB_RELEASE: damaged }, /checksum .* does not match/, ''],
  ['an unknown version', { ...LINUX, STUB_RELEASE: newFolder(), INPUT_VERSION: '9.9.9' }, /Cannot download .*\/download\/v9.9.9\//, ''],
  ['no release', { ...LINUX, STUB_RELEASE: newFolder(), INPUT_VERSION: 'latest' }, /Cannot download .*\/releases\/latest\/download\//, ''],
  ['an unknown repository', { ...LINUX, INPUT_REPOSITORY: '' }, /Set the input 'repository'/, ''],
  ['an unsupported runner', { ...LINUX, RUNNER_ARCH: 'X86' }, /no release archive for the runner Linux\/X86/, ''],
  ['a missing program', { INPUT_PROGRAM: './missing' }, /missing does not exist/, ''],
  ['an unreachable cluster', { INPUT_PROGRAM: program, STUB_EXIT: '2', STUB_STDERR: 'connection refused' }, /\n {4}connection refused/, '2'],
])) {
  test(`${name} gives a warning with the reason, and no artifact`, () => {
    const { log, summary, outputs } = action(env);
    assert.match(log, /^::warning .*could not collect/m);
    assert.match(summary, reason);
    assert.equal(outputs['exit-code'], code);
    assert.equal(outputs.results, undefined);
  });
}

test('the report is kept if the page cannot be saved', () => {
  const { summary, outputs } = action({ INPUT_PROGRAM: program, STUB_NO_PAGE: '1' });
  assert.match(summary, /did not finish.*<collect>/s);
  assert.ok(outputs.results && !outputs.page);
});

test('cluster text is logged only while workflow commands are off', () => {
  const { log } = action({ INPUT_PROGRAM: program, STUB_STDERR: '::error::from a pod' });
  assert.match(log, /^::stop-commands::([0-9a-f]{32})\n::error::from a pod\n::\1::\n$/);
});

test('a long report is truncated at the end of a line', () => {
  const { summary, outputs } = action({ INPUT_PROGRAM: program, STUB_LINES: '100000' });
  assert.ok(Buffer.byteLength(summary) < 2 ** 20 && readFileSync(outputs.report).length > 2 ** 20);
  assert.ok(summary.includes('is truncated') && summary.endsWith('\n一行报告\n'));
});

test('two runs in one job get different artifact names', () => {
  const name = () => action({ INPUT_PROGRAM: program, GITHUB_JOB: 'deploy' }).outputs['artifact-name'];
  assert.notEqual(name(), name());
});
