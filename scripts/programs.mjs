// Finds the programs that tests and benchmarks drive, however they were installed.
// Usage: node scripts/programs.mjs NAME   prints the program's path, or exits with 1
import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const CHROMIUM = [
  'chromium',
  'google-chrome',
  'chromium-browser',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
];
// The same engine without a browser window, which takes half of a short test's time to create.
const HEADLESS_SHELL = ['chromium-headless-shell', 'chrome-headless-shell'];
const FIREFOX = ['firefox-esr', 'firefox', '/Applications/Firefox.app/Contents/MacOS/firefox'];

/**
 * The first of these names or paths that exists. An environment variable, if it is set, replaces them all.
 * @param {string[]} names @param {string} [variable]
 */
function firstOf(names, variable) {
  const chosen = variable && process.env[variable];
  const folders = (process.env.PATH ?? '').split(delimiter);
  const paths = (chosen ? [chosen] : names).flatMap((name) => (name.includes('/') ? [name] : folders.map((folder) => join(folder, name))));
  return paths.find(existsSync);
}

/** @param {string} folder @param {RegExp} pattern */
function inside(folder, pattern) {
  const names = existsSync(folder) ? readdirSync(folder) : [];
  return names.filter((name) => pattern.test(name)).map((name) => join(folder, name));
}

/** WebKitGTK's MiniBrowser is beside its library, in a folder whose name contains the API version. It needs a driver and a display. */
function webkit() {
  if (!firstOf(['WebKitWebDriver']) || !firstOf(['Xvfb'])) return undefined;
  const folders = inside('/usr/lib', /-linux-gnu\w*$/).flatMap((folder) => inside(folder, /^webkit2?gtk-/));
  return firstOf(folders.map((folder) => join(folder, 'MiniBrowser')));
}

/** @param {string} name @returns {string | undefined} */
export function findProgram(name) {
  if (name === 'chromium') return firstOf(CHROMIUM, 'CHROMIUM');
  if (name === 'headless-chromium') return firstOf([...HEADLESS_SHELL, ...CHROMIUM], 'CHROMIUM');
  if (name === 'firefox') return firstOf(FIREFOX, 'FIREFOX');
  if (name === 'webkit') return webkit();
  return firstOf([name]);
}

/** @param {string} name */
export function requireProgram(name) {
  const path = findProgram(name);
  if (!path) throw new Error(`${name} is missing; see "Browsers" in docs/building.md`);
  return path;
}

if (process.argv[1] && realpathSync(process.argv[1]) === fileURLToPath(import.meta.url)) {
  const path = findProgram(process.argv[2]);
  if (path) console.log(path);
  else process.exitCode = 1;
}
