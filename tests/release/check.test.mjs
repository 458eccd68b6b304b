// The steps that `make check` chooses for a change.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { ALL_TARGETS, targetsFor } from '../../scripts/check/targets.mjs';

const UNIT_TEST = '#[cfg(test)]\nmod tests {}';
/** The changed path, its text, and the targets. */
const CASES = [
  ['crates/diagnose/src/rules/crashloop.rs', '', 'rust-format library-lints diagnosis-tests'],
  ['crates/diagnose/src/rules/crashloop.yaml', '', 'library-lints diagnosis-tests'],
  ['crates/diagnose/src/rank.rs', UNIT_TEST, 'rust-format native-lints unit-tests diagnosis-tests'],
  ['crates/session/src/lib.rs', '#[cfg(target_arch = "wasm32")]', 'rust-format library-lints page-lints quick-tests'],
  ['src/ui/app.rs', '', 'rust-format library-lints page-lints quick-tests'],
  ['crates/cli/src/mcp.rs', '', 'rust-format library-lints quick-tests program-tests'],
  ['crates/model/build.rs', '', 'rust-format native-lints page-lints unit-tests quick-tests'],
  ['tests/diagnosis/rules.rs', '#[test]', 'rust-format native-lints quick-tests'],
  ['tests/rules/crashloop/fires-table.txt', '', 'diagnosis-tests'],
  ['tests/browser/share.test.mjs', '', 'script-lints'],
  ['.github/workflows/test.yml', '', 'workflow-lints script-tests'],
  ['docs/collect.md', '', 'quick-tests program-tests'],
  ['Makefile', '', ALL_TARGETS.join(' ')],
];

for (const [path, text, targets] of CASES) {
  test(`a change of ${path}`, () => assert.equal(targetsFor([path], () => text).join(' '), targets));
}

test('the Makefile has every target', () => {
  const makefile = readFileSync(new URL('../../Makefile', import.meta.url), 'utf8');
  for (const target of ALL_TARGETS) assert.ok(makefile.includes(`\n${target}:`), target);
});
