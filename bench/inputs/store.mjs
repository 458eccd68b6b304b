// Writes generated inputs to target/bench/inputs/. They are written again in every run, so they are never out of date.
import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** @typedef {[path: string, text: string]} File */

const FOLDER = fileURLToPath(new URL('../../target/bench/inputs', import.meta.url));

/** @param {string} path @param {string} text */
function write(path, text) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

/** Stores a text as a file, or several files as a folder, and returns the path. @param {string} name @param {string | File[]} content */
export function store(name, content) {
  const path = join(FOLDER, name);
  rmSync(path, { recursive: true, force: true });
  if (typeof content === 'string') write(path, content);
  else for (const [inner, text] of content) write(join(path, inner), text);
  return path;
}

/** Stores a text that is too long for one string. @param {string} name @param {Iterable<string>} pieces */
export function storePieces(name, pieces) {
  const path = store(name, '');
  for (const piece of pieces) appendFileSync(path, piece);
  return path;
}

/** Packs a folder as a tar.gz beside it, and returns the archive's path. @param {string} folder */
export function pack(folder) {
  execFileSync('tar', ['-czf', `${folder}.tar.gz`, '-C', folder, '.']);
  return `${folder}.tar.gz`;
}
