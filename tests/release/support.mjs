// Runs the release scripts on stubs, so that the tests need no build, cluster or network.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('../..', import.meta.url));

export const PLATFORMS = [
  { target: 'x86_64-unknown-linux-musl', format: 'tar.gz', krew: 'os: linux, arch: amd64', RUNNER_OS: 'Linux', RUNNER_ARCH: 'X64' },
  { target: 'aarch64-unknown-linux-musl', format: 'tar.gz', krew: 'os: linux, arch: arm64', RUNNER_OS: 'Linux', RUNNER_ARCH: 'ARM64' },
  { target: 'x86_64-apple-darwin', format: 'tar.gz', krew: 'os: darwin, arch: amd64', RUNNER_OS: 'macOS', RUNNER_ARCH: 'X64' },
  { target: 'aarch64-apple-darwin', format: 'tar.gz', krew: 'os: darwin, arch: arm64', RUNNER_OS: 'macOS', RUNNER_ARCH: 'ARM64' },
  { target: 'x86_64-pc-windows-msvc', format: 'zip', krew: 'os: windows, arch: amd64', RUNNER_OS: 'Windows', RUNNER_ARCH: 'X64' },
].map((platform) => ({ ...platform, archive: `porthole-${platform.target}.${platform.format}` }));

// Prints its arguments as the report. Variables named STUB_… change what `collect` does.
const PROGRAM = `[ "$1" = collect ] || { echo "$@"; exit; }
printf '%s' "$STUB_STDERR" >&2
[ -z "$STUB_EXIT" ] || exit "$STUB_EXIT"
printf '<%s>' "$@"
[ -z "$STUB_LINES" ] || yes '一行报告' | head -n "$STUB_LINES"
while [ "$1" != --save ]; do shift; done
[ -z "$STUB_NO_PAGE" ] || exit 1
echo page >"$2"`;

const scratch = mkdtempSync(join(tmpdir(), 'porthole release '));
process.on('exit', () => rmSync(scratch, { recursive: true }));

/** A new empty folder, with a space in its path. */
export const newFolder = () => mkdtempSync(join(scratch, 'test-'));

/**
 * Writes a shell script into a new folder and returns its path.
 * @param {string} name
 * @param {string} body
 */
export function stub(name, body) {
  const path = join(newFolder(), name);
  writeFileSync(path, `#!/bin/sh\n${body}\n`, { mode: 0o755 });
  return path;
}

export const program = stub('porthole', PROGRAM);

/**
 * Runs a script of scripts/ without the variables of the CI job that runs the tests.
 * @param {string} script
 * @param {string[]} args
 * @param {Record<string, string>} env
 */
export function run(script, args = [], env = {}) {
  return spawnSync(join(ROOT, 'scripts', script), args, { encoding: 'utf8', env: { PATH: process.env.PATH, ...env } });
}

/**
 * Packs the stub program into the folder.
 * @param {string} target
 * @param {string} folder
 */
export function pack(target, folder) {
  const result = run('archive.sh', [target], { PORTHOLE_PROGRAM: program, PORTHOLE_PAGE: join(ROOT, 'index.html'), PORTHOLE_OUT: folder });
  assert.equal(result.status, 0, result.stderr);
}

/** A new folder with a placeholder for each platform's archive. */
export function placeholders() {
  const folder = newFolder();
  for (const { archive } of PLATFORMS) writeFileSync(join(folder, archive), archive);
  return folder;
}

/**
 * Writes SHA256SUMS and porthole.yaml into the folder.
 * @param {string} folder
 */
export function writeManifest(folder, tag = 'v1.2.3', repository = 'OWNER/REPO') {
  return run('release-manifest.sh', [folder, tag], { GITHUB_REPOSITORY: repository, GITHUB_SERVER_URL: 'https://forge.invalid' });
}
