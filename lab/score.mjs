// Grades Porthole on the recordings. It needs no cluster, and fails if a result differs from what the scenario declares.
// usage: node lab/score.mjs PROGRAM [SCENARIO | SET]...
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { recording } from './recording.mjs';
import { alarm, complaint, fixCommands, hasWorkloadFirst, scenarios } from './scenarios.mjs';

const [program, ...wanted] = process.argv.slice(2);
const diagnose = (/** @type {string} */ path) =>
  JSON.parse(execFileSync(program, ['diagnose', '--format', 'json', '--lang', 'en', path], { encoding: 'utf8', maxBuffer: 1 << 26 }));

const results = scenarios(wanted).map((scenario) => {
  const isFault = scenario.expect.length > 0;
  const report = diagnose(recording(scenario.name, 'fault'));
  const wrong = complaint(scenario, report);
  const repaired = recording(scenario.name, 'repaired');
  const noise = isFault ? (existsSync(repaired) ? alarm(diagnose(repaired)) : 'there is no recording') : undefined;
  const problem = wrong ?? (noise && `after the repair, ${noise}`);
  if (problem || scenario.missed) console.log(`${scenario.name}: ${problem ?? 'passes; remove its "missed" line'}`);
  if (Boolean(problem) !== Boolean(scenario.missed)) process.exitCode = 1;
  const hasCommand = fixCommands(scenario, report).length > 0;
  return { isFault, isRight: !wrong, isQuiet: !noise, hasCommand, isWorkloadFirst: hasWorkloadFirst(scenario, report) };
});

const faults = results.filter((it) => it.isFault);
const count = (/** @type {'isRight' | 'isQuiet' | 'hasCommand' | 'isWorkloadFirst'} */ key) => faults.filter((it) => it[key]).length;
const healthy = results.filter((it) => !it.isFault);
console.log(`${faults.length} faults: ${count('isRight')} right first, ${count('hasCommand')} with a fix command, ${count('isQuiet')} quiet after the repair`);
console.log(`${faults.filter((it) => it.isWorkloadFirst !== undefined).length} faults name a failing workload: ${count('isWorkloadFirst')} have it first`);
console.log(`${healthy.length} healthy clusters: ${healthy.filter((it) => it.isRight).length} quiet`);

// A dump lacks ConfigMaps, Secrets and earlier runs, so it need not show the cause. It must still tell a fault from health.
const dumped = scenarios(wanted).filter(({ name }) => existsSync(recording(name, 'dump')));
const rightDumps = dumped.filter((scenario) => {
  const report = diagnose(recording(scenario.name, 'dump'));
  if (scenario.expect.length > 0 ? report.verdict === 'healthy' : alarm(report)) {
    console.log(`${scenario.name}: from the dump, ${report.headline}`);
    process.exitCode = 1;
  }
  return !complaint(scenario, report);
});
console.log(`${dumped.length} dumps: ${rightDumps.length} right`);
