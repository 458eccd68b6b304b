// The archives, their checksums and the krew manifest.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { PLATFORMS, pack, placeholders, ROOT, writeManifest } from './support.mjs';

test('each platform is built, and has a checksum and a krew entry', () => {
  const folder = placeholders();
  assert.equal(writeManifest(folder).status, 0);
  const sums = readFileSync(join(folder, 'SHA256SUMS'), 'utf8').split('\n');
  const entries = readFileSync(join(folder, 'porthole.yaml'), 'utf8').split('- selector:').slice(1);
  const workflow = readFileSync(join(ROOT, '.github/workflows/release.yml'), 'utf8');
  assert.equal(entries.length, PLATFORMS.length);
  for (const { target, format, archive, krew } of PLATFORMS) {
    const sum = createHash('sha256').update(archive).digest('hex');
    const entry = entries.find((text) => text.includes(krew)) ?? '';
    assert.ok(sums.includes(`${sum}  ${archive}`), archive);
    assert.ok(entry.includes(`uri: https://forge.invalid/OWNER/REPO/releases/download/v1.2.3/${archive}\n`), entry);
    assert.ok(entry.includes(sum), entry);
    assert.match(workflow, new RegExp(`target: ${target},.* format: ${format} `));
  }
});

test('the archive has every file that krew installs, and no links, which krew rejects', () => {
  const folder = placeholders();
  const { target, archive } = PLATFORMS[0];
  pack(target, folder);
  writeManifest(folder);
  const listing = execFileSync('tar', ['-tvzf', archive], { cwd: folder, encoding: 'utf8' });
  assert.doesNotMatch(listing, /^[^d-]/m);
  const files = [...readFileSync(join(folder, 'porthole.yaml'), 'utf8').matchAll(new RegExp(`from: (porthole-${target}/[^,]+)`, 'g'))];
  assert.ok(files.length > 0);
  for (const [, file] of files) assert.match(listing, new RegExp(` ${file}/?$`, 'm'));
});

for (const { name, tag, repository, remove, message } of [
  { name: 'a tag that krew rejects', tag: '1.2', message: /tag such as v1.2.3/ },
  { name: 'no repository', repository: '', message: /GITHUB_REPOSITORY/ },
  { name: 'a missing archive', remove: PLATFORMS[4].archive, message: /msvc.zip is missing/ },
]) {
  test(`nothing is written with ${name}`, () => {
    const folder = placeholders();
    if (remove) rmSync(join(folder, remove));
    const result = writeManifest(folder, tag, repository);
    assert.equal(result.status, 1);
    assert.match(result.stderr, message);
    assert.ok(!existsSync(join(folder, 'SHA256SUMS')) && !existsSync(join(folder, 'porthole.yaml')));
  });
}
