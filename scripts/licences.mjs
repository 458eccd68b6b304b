// Writes the notices of all software included in the page and the terminal program.
// Run it when dependencies or the Rust release change; builds and tests only read these lists.
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * A licence with its text, as found with some software.
 * @typedef {{ id: string, name: string, text: string, authors?: string[] }} Found
 */

const LISTS = [
  { file: 'packaging/licences/page.md', features: 'web', targets: ['wasm32-unknown-unknown'] },
  {
    file: 'crates/cli/src/licences.md',
    features: 'cli',
    targets: ['x86_64-unknown-linux-musl', 'x86_64-unknown-linux-gnu', 'x86_64-apple-darwin', 'x86_64-pc-windows-msvc'],
  },
];
// Where the terms begin. The lines before them name the copyright holders.
const TERMS =
  /^\W*(Permission is hereby granted|Permission to use|Permission is granted|Redistribution and use|This software is provided|NOTICE TO USER|Boost Software)/m;
const TITLE = /^((the )?(MIT|ISC|zlib|BSD|UNICODE)\b.*licen[sc]e.*|COPYRIGHT AND PERMISSION NOTICE)$/i;

for (const [what, there, how] of /** @type {const} */ ([
  ['cargo-about', () => run('cargo', ['about', '--version']), 'cargo install --locked --features cli cargo-about'],
  ["the standard library's source", () => existsSync(library()), 'rustup component add rust-src'],
])) {
  if (there()) continue;
  console.error(`${what} is missing; install it with: ${how}`);
  process.exit(1);
}
for (const { file, features, targets } of LISTS) {
  const ours = crates('Cargo.toml', features, targets);
  // The standard library's manifests use features that only its own compiler may use.
  const std = crates(join(library(), 'std/Cargo.toml'), 'backtrace', targets.slice(0, 1), { RUSTC_BOOTSTRAP: '1' });
  writeFileSync(file, list([...ours, ...std, ...standardLibrary(), ...(targets.some((it) => it.endsWith('-musl')) ? [musl()] : [])]));
  console.log(`${file}: ${statSync(file).size} bytes`);
}

/**
 * A program's output; empty if it fails, after it has printed why.
 * @param {string} program
 * @param {string[]} args
 * @param {Record<string, string>} [env] in addition to that of this process
 */
function run(program, args, env) {
  try {
    return execFileSync(program, args, { encoding: 'utf8', maxBuffer: 1 << 28, stdio: ['ignore', 'pipe', 'inherit'], env: { ...process.env, ...env } });
  } catch {
    return '';
  }
}

function library() {
  return join(run('rustc', ['--print=sysroot']).trim(), 'lib/rustlib/src/rust/library');
}

/**
 * The licences of the crates linked into a package.
 * @param {string} manifest
 * @param {string} features
 * @param {string[]} targets
 * @param {Record<string, string>} [env]
 * @returns {Found[]}
 */
function crates(manifest, features, targets, env) {
  const what = ['--locked', '--no-default-features', `--features=${features}`, `--manifest-path=${manifest}`, ...targets.map((it) => `--target=${it}`)];
  run('cargo', ['fetch', '--locked', '--quiet', `--manifest-path=${manifest}`], env);
  // Crates used only while compiling are not part of the result. A crate with a path is our own, or the standard library's.
  const tree = run('cargo', ['tree', '--edges=normal,no-proc-macro', '--prefix=none', '--format={p}', ...what], env);
  const linked = new Set(tree.split('\n').flatMap((it) => (it.includes('/') ? [] : it.replace(' v', ' ').replace(' (*)', ''))));
  // cargo-about does not know that the page has vector instructions. It finds the crates for those on x86.
  const options = ['--offline', '--fail', '--format=json', '--config=packaging/licences/about.toml', '--target=x86_64-unknown-linux-gnu'];
  const about = run('cargo', ['about', 'generate', ...options, ...what], env);
  if (!about) process.exit(1);
  /** @type {{ id: string, text: string, used_by: { crate: { name: string, version: string, authors: string[], manifest_path: string } }[] }[]} */
  const licences = JSON.parse(about).licenses;
  return licences.flatMap(({ id, text, used_by }) =>
    used_by.flatMap(({ crate }) => {
      const name = `${crate.name} ${crate.version}`;
      return linked.has(name) ? [{ id, name, text, authors: crate.authors }, ...inner(name, dirname(crate.manifest_path))] : [];
    }),
  );
}

/**
 * The licences of code included in a crate, which are stored beside that code.
 * @param {string} name
 * @param {string} folder
 */
function inner(name, folder) {
  const files = filesBelow(folder).filter((it) => /\/(LICEN[CS]E|COPYING|COPYRIGHT|NOTICE)[^/]*$/i.test(it.slice(folder.length + 1)) && !it.endsWith('.rs'));
  return files.map((file) => {
    const text = readFileSync(file, 'utf8');
    if (!text.includes('Permission is hereby granted, free of charge')) throw new Error(`${name} has a licence that this script does not know: ${file}`);
    return { id: 'MIT', name, text };
  });
}

/** @param {string} folder */
function filesBelow(folder) {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true });
  return entries.filter((it) => it.isFile()).map((it) => join(it.parentPath, it.name));
}

/** The standard library's own files: few have a licence file beside them, but some begin with a notice or with terms of their own. */
function standardLibrary() {
  const mit = readFileSync(join(library(), 'backtrace/LICENSE-MIT'), 'utf8');
  const unicode = readFileSync(join(library(), '../../../../../share/doc/rust/licenses/Unicode-3.0.txt'), 'utf8');
  const licences = new Map([['MIT', { terms: mit.slice(mit.search(TERMS)), notices: new Set(['Copyright (c) The Rust Project Developers']) }]]);
  const folders = ['core', 'alloc', 'std', 'backtrace', 'compiler-builtins', 'portable-simd/crates/core_simd', 'stdarch/crates/core_arch'];
  for (const file of folders.flatMap((it) => filesBelow(join(library(), it))).sort()) {
    if (!/\.rs$|LICENSE(-MIT|\.txt)$/.test(file) || /\/(tests|fuchsia)\b/.test(file)) continue;
    const text = readFileSync(file, 'utf8').replace(/^ *(\/\/[/!-]?|\/?\*+\/?) ?/gm, '');
    const terms = text.match(/^(Permission to use,.*?is preserved\.|Redistribution and use.*?SUCH DAMAGE\.)/ms)?.[0] ?? '';
    const id = terms && (terms.startsWith('P') ? 'SunPro' : 'BSD-2-Clause');
    const licence = licences.get(id || 'MIT') ?? { terms, notices: new Set() };
    licences.set(id || 'MIT', licence);
    for (const [notice] of text.matchAll(/^.*(Copyright|©).*[12][09]\d\d.*$/gm)) licence.notices.add(notice.trim().replace(/( or|\. See the COPYRIGHT)$/, ''));
  }
  const name = `Rust standard library ${run('rustc', ['--version']).split(' ')[1]}`;
  const found = [...licences].map(([id, { terms, notices }]) => ({ id, name, text: `${[...notices].join('\n')}\n\n${terms}` }));
  return [...found, { id: 'Unicode-3.0', name, text: unicode }];
}

/** The C library that Rust links into the static Linux program. Rust ships it without its notice, so the notice is repeated here. */
function musl() {
  const mit = readFileSync(join(library(), 'backtrace/LICENSE-MIT'), 'utf8');
  return { id: 'MIT', name: 'musl (static Linux program only)', text: `Copyright © 2005-2020 Rich Felker, et al.\n\n${mit.slice(mit.search(TERMS))}` };
}

/**
 * The list: each licence with its software, grouped by notice, and its terms. Texts that differ only in punctuation and line breaks count as one.
 * @param {Found[]} found
 */
function list(found) {
  /** @type {Map<string, { id: string, terms: string, notices: Map<string, Set<string>> }>} */
  const licences = new Map();
  for (const { id, name, text, authors } of found) {
    const at = Math.max(text.search(TERMS), 0);
    const terms = text
      .slice(at)
      .trim()
      .split(/\n\s*\n/);
    const key =
      id +
      terms
        .join('')
        .toLowerCase()
        .replace(/[^a-z]/g, '');
    const licence = licences.get(key) ?? { id, terms: terms.map((it) => it.replace(/\s+/g, ' ').trim()).join('\n\n'), notices: new Map() };
    licences.set(key, licence);
    const notice = noticeOf(text.slice(0, at)) || (authors?.length ? `by ${authors.map((it) => it.replace(/ *<.*/, '')).join(', ')}` : '');
    licence.notices.set(notice, (licence.notices.get(notice) ?? new Set()).add(name));
  }
  const sections = [...licences.values()].sort((a, b) => b.notices.size - a.notices.size || (a.id < b.id ? -1 : 1));
  return sections
    .map(({ id, terms, notices }) => {
      const items = [...notices].map(([notice, names]) => `- ${[...names].sort().join(', ')}${notice && `: ${notice}`}`);
      return `# ${id}\n\n${items.sort().join('\n')}\n\n${terms}\n`;
    })
    .join('\n');
}

/**
 * The copyright holders in one line: without titles, addresses, and unfilled placeholders of a template.
 * @param {string} head
 */
function noticeOf(head) {
  const lines = head.split('\n').map((it) => it.replace(/\s+/g, ' ').trim());
  const said = lines.filter((it) => it && !TITLE.test(it) && !/<(year|copyright)/.test(it));
  return said
    .join(' ')
    .replace(/ <[^>]*@[^>]*>/g, '')
    .replace(/\.? (?=Copyright )/g, '; ');
}
