// Repeats measurements and summarises them.

/** The value below which `share` of the values lie. @param {number[]} values @param {number} share */
export function percentile(values, share) {
  return values.toSorted((a, b) => a - b)[Math.min(values.length - 1, Math.floor(values.length * share))];
}

/** @param {number[]} values */
export const median = (values) => percentile(values, 0.5);

/**
 * Measures the subjects in turn, so that a change in the machine's load affects them alike. Returns each subject's samples.
 * @template Subject, Sample
 * @param {Subject[]} subjects
 * @param {number} runs
 * @param {(subject: Subject) => Sample | Promise<Sample>} measure
 */
export async function alternate(subjects, runs, measure) {
  const samples = subjects.map(() => /** @type {Sample[]} */ ([]));
  for (let run = 0; run < runs; run++) {
    for (const [at, subject] of subjects.entries()) samples[at].push(await measure(subject));
  }
  return samples;
}

/** @param {number} value */
export const seconds = (value) => `${value.toFixed(value < 1 ? 2 : 1)} s`;

/** Prints a detail behind a row to standard error, so that standard output holds only the table. @param {string} line */
export const detail = (line) => console.error(`  ${line}`);
