// The terminal program that `make program` has built, and the recordings that it is tried on.
import { execFileSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('../..', import.meta.url));
export const PROGRAM = resolve(ROOT, process.env.CARGO_TARGET_DIR ?? 'target', 'program/porthole');

/** @param {string} name */
export const recording = (name) => join(ROOT, 'lab/recordings', name);

/** @param {string[]} args */
export const run = (...args) => execFileSync(PROGRAM, [...args, '--lang', 'en'], { encoding: 'utf8', maxBuffer: 1 << 28 });
