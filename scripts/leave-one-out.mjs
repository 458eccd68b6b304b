// Measures false alarms on partial pastes: leaves each object out of each sound set of manifests in turn, and counts the incidents.
// usage: node scripts/leave-one-out.mjs PROGRAM FILE...
// PROGRAM is the terminal program, and each FILE one sound set with `---` between its objects. Fails above 2% of the tries.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

const MAX_SHARE = 0.02;
const [program, ...files] = process.argv.slice(2);
if (!files.length) throw new Error('usage: node scripts/leave-one-out.mjs PROGRAM FILE...');

/**
 * The headline of the first incident, if there is one.
 * @param {string} input
 * @returns {string | undefined}
 */
function alarm(input) {
  const { stdout, error } = spawnSync(program, ['diagnose', '--format', 'json', '--lang', 'en', '-'], { input, encoding: 'utf8', maxBuffer: 2 ** 28 });
  if (error) throw error;
  return stdout ? JSON.parse(stdout).incidents[0]?.headline : undefined;
}

let [tries, alarms] = [0, 0];
for (const file of files) {
  const objects = readFileSync(file, 'utf8')
    .split(/^---.*\n/m)
    .filter((it) => /^kind:/m.test(it));
  if (objects.length < 2) continue;
  for (const [at, object] of objects.entries()) {
    const headline = alarm(objects.toSpliced(at, 1).join('---\n'));
    tries += 1;
    if (!headline) continue;
    alarms += 1;
    console.log(`${file} without ${/^kind: *(.*)/m.exec(object)?.[1]} (object ${at + 1}): ${headline}`);
  }
}
console.log(`${alarms} of ${tries} tries raised an alarm`);
process.exitCode = alarms > tries * MAX_SHARE ? 1 : 0;
