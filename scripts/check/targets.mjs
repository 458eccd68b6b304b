// Which targets of the Makefile a changed path can break.

const RUST = /\.rs$|(^|\/)Cargo\.(toml|lock)$|^(clippy|rustfmt)\.toml$|^\.cargo\//;
/** These change how everything is compiled. */
const BUILD = /^crates\/(codegen\/|\w+\/(build\b|Cargo\.))|^Cargo\.|^clippy\.toml$|^\.cargo\//;
const DIAGNOSIS = /^(crates\/diagnose\/src|tests\/rules|tests\/snapshots\/first_answers)\//;
const USES_PROGRAM = /^README|^docs\/|^lab\/|^tests\/clients\/|^crates\/cli\/src\/mcp|^crates\/export\/src\/json/;

/** In the order in which they run. @type {Record<string, RegExp[]>} */
const TRIGGERS = {
  'rust-format': [RUST],
  'script-lints': [/\.(m?js|ts|css|json)$/],
  'workflow-lints': [/^\.github\/|^action\.yml$/],
  'script-tests': [/^(scripts|\.github|tests\/release)\/|^action\.yml$|^Cargo\.toml$/],
  'library-lints': [RUST, /^(crates|src)\//],
  'native-lints': [BUILD, /^tests\/.*\.rs$/],
  'page-lints': [BUILD, /^src\/(ui|bin\/page)\b/],
  'driver-lints': [/^packaging\/bindgen\//],
  'unit-tests': [BUILD],
  // The Rust tests also read the documents, the styles and the gallery.
  'quick-tests': [/^(?!tests\/(browser|release)\/|\.github\/)/],
  'program-tests': [USES_PROGRAM],
};

/** `native-lints` includes `library-lints`. */
export const ALL_TARGETS = Object.keys(TRIGGERS).filter((target) => target !== 'library-lints');

/**
 * Whether a source file has unit tests, or has code that only the page compiles. Each costs another pass over its crate.
 * @param {string} source
 */
function targetsOfSource(source) {
  const targets = [];
  if (/#\[(test\]|cfg\(test\))/.test(source)) targets.push('native-lints', 'unit-tests');
  if (/target_(arch|family)/.test(source)) targets.push('page-lints');
  return targets;
}

/** @param {string[]} paths @param {(path: string) => string} read gives the text of a file, which is empty if it was deleted */
export function targetsFor(paths, read) {
  if (paths.includes('Makefile')) return ALL_TARGETS;
  const needed = new Set();
  for (const path of paths) {
    for (const [target, patterns] of Object.entries(TRIGGERS)) {
      if (patterns.some((pattern) => pattern.test(path))) needed.add(target);
    }
    if (path.endsWith('.rs') && !path.startsWith('tests/')) {
      for (const target of targetsOfSource(read(path))) needed.add(target);
    }
  }
  if (needed.has('native-lints')) needed.delete('library-lints');
  const targets = Object.keys(TRIGGERS).filter((target) => needed.has(target));
  if (!paths.every((path) => DIAGNOSIS.test(path))) return targets;
  return targets.map((target) => (target === 'quick-tests' ? 'diagnosis-tests' : target));
}
