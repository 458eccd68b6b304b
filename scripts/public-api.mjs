// Fails if a public path of a release is lost, or if a path is added that the documented API at the crate root does not lead to.
// Usage: node scripts/public-api.mjs [--record RELEASE]
// --record writes tests/released/RELEASE/api.txt instead.
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { compare, publicPaths } from './public-api/paths.mjs';

const RELEASES = 'tests/released';

/** A method of a released trait cannot be private, and a deprecated method cannot be limited to the released name of its type. */
const UNAVOIDABLE = [
  'porthole::parse::format::Sink::log_mark',
  'porthole::parse::format::Sink::log_values',
  'porthole::parse::format::Sink::ordinary_line',
  'porthole::parse::format::Sink::request',
  'porthole::ingest::line_prefix::LinePrefix::of',
  'porthole::ingest::margin::LinePrefix::of',
  'porthole::lesson::Question::new',
  'porthole::teach::lesson::Question::new',
];

/** Rustdoc's description of the library without features. Its JSON format is unstable, hence RUSTC_BOOTSTRAP. */
function documentation() {
  const target = join(process.env.CARGO_TARGET_DIR ?? 'target', 'public-api');
  const options = ['-Z', 'unstable-options', '--output-format', 'json', '--document-hidden-items', '--cap-lints', 'allow'];
  execFileSync('cargo', ['rustdoc', '--quiet', '--locked', '--lib', '--no-default-features', '--', ...options], {
    stdio: 'inherit',
    env: { ...process.env, RUSTC_BOOTSTRAP: '1', CARGO_TARGET_DIR: target },
  });
  return JSON.parse(readFileSync(join(target, 'doc/porthole.json'), 'utf8'));
}

const [option, release] = process.argv.slice(2);
if (option === '--record' && release) {
  writeFileSync(join(RELEASES, release, 'api.txt'), `${[...publicPaths(documentation()).keys()].sort().join('\n')}\n`);
} else if (option) {
  console.error('usage: node scripts/public-api.mjs [--record RELEASE]');
  process.exitCode = 2;
} else {
  const lists = readdirSync(RELEASES).map((name) => join(RELEASES, name, 'api.txt'));
  const released = new Set(lists.filter(existsSync).flatMap((list) => readFileSync(list, 'utf8').trim().split('\n')));
  const { lost, added } = compare(documentation(), new Set([...released, ...UNAVOIDABLE]));
  for (const path of lost) console.error(`lost: ${path}. Keep it as a hidden re-export; see CONTRIBUTING.md.`);
  for (const path of added) console.error(`added: ${path}. Make it private, or export it from src/internal.rs.`);
  console.log(`${released.size} released paths, ${lost.length} lost, ${added.length} added outside the documented API`);
  process.exitCode = released.size > 0 && lost.length + added.length === 0 ? 0 : 1;
}
