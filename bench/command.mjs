// Runs a program and times it.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';

/** Stops a program that hangs. */
const MAX_PROCESSOR_SECONDS = 300;

/**
 * Returns the output, and the elapsed time and processor time in seconds. Throws if the exit code is not among `exitCodes`.
 * @param {string} program
 * @param {string[]} args
 */
export function timed(program, args, exitCodes = [0]) {
  // Node does not report a child's processor time, but bash does.
  const script = `ulimit -t ${MAX_PROCESSOR_SECONDS}; TIMEFORMAT=$'\\n%3R %3U %3S'; time "$@"`;
  const env = { ...process.env, LC_ALL: 'C' };
  const result = spawnSync('bash', ['-c', script, 'bash', program, ...args], { encoding: 'utf8', env, maxBuffer: 2 ** 30 });
  if (result.error) throw result.error;
  const errors = result.stderr.trimEnd().split('\n');
  const [elapsed, user, system] = (errors.pop() ?? '').split(' ').map(Number);
  assert.ok(exitCodes.includes(result.status ?? -1), `${program} ${args.join(' ')} exited with ${result.status}: ${errors.join(' ').slice(0, 300)}`);
  return { output: result.stdout, elapsed, processor: user + system };
}

/** Throws unless a report has these words, however it wraps lines and groups digits. @param {string} report @param {string} words */
export function assertSays(report, words) {
  const plain = report.replace(/\s+/g, ' ').replace(/(?<=\d),(?=\d{3})/g, '');
  assert.ok(plain.includes(words), `expected "${words}" in: ${plain.slice(0, 300)}`);
}
