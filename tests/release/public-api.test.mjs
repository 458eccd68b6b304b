// The check of the library's public paths, on small crates that rustdoc describes.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { compare, publicPaths } from '../../scripts/public-api/paths.mjs';

const RELEASED = `
  #[doc(hidden)] pub mod inner {
    pub struct Report { /* report */ }
    impl Report { /* report methods */ }
    pub enum Mode { Plain, /* mode */ }
    impl Mode { /* mode methods */ }
    pub fn old() {}
    /* inner */
  }
  pub use inner::Report;`;

/** @param {string} source */
function describe(source) {
  const folder = mkdtempSync(join(tmpdir(), 'public-api-'));
  const options = ['-Z', 'unstable-options', '--output-format', 'json', '--document-hidden-items', '--edition', '2024'];
  try {
    execFileSync('rustdoc', ['-', '--crate-name', 'porthole', '-o', folder, ...options], {
      input: source,
      env: { ...process.env, RUSTC_BOOTSTRAP: '1' },
    });
    return JSON.parse(readFileSync(join(folder, 'porthole.json'), 'utf8'));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const released = new Set(publicPaths(describe(RELEASED)).keys());

/** @type {[string, Record<string, string>, string[], string[]][]} */
const CASES = [
  ['a removed function is lost', { 'pub fn old() {}': '' }, ['porthole::inner::old'], []],
  ['a re-export keeps a path', { 'pub fn old() {}': 'mod moved { pub fn new() {} } pub use moved::new as old;' }, [], []],
  ['a function in a hidden module is refused', { '/* inner */': 'pub fn helper() {}' }, [], ['porthole::inner::helper']],
  ['a method of a hidden type is refused', { '/* mode methods */': 'pub fn name() {}' }, [], ['porthole::inner::Mode::name']],
  ['a variant of a released type is allowed', { '/* mode */': 'Rich' }, [], []],
  ['a method of a documented type is allowed', { '/* report methods */': 'pub fn len() {}' }, [], []],
  ['the type of a documented field is allowed', { '/* report */': 'pub gaps: Vec<Gap>', '/* inner */': 'pub struct Gap(pub u8);' }, [], []],
];

for (const [name, changes, lost, added] of CASES) {
  test(name, () => {
    const source = Object.entries(changes).reduce((text, [old, now]) => text.replace(old, now), RELEASED);
    assert.deepEqual(compare(describe(source), released), { lost, added });
  });
}
