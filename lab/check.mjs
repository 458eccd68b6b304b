// Runs the check that Porthole printed for a fault, and adds its output to the text of that fault.
import { causes, workloadOf } from './scenarios.mjs';

/** @import { Cluster, Diagnosis } from './cluster.mjs' */

/**
 * @param {Cluster} cluster
 * @param {Diagnosis} fault
 * @param {string} [between] what the user typed before the check, with its output
 * @returns {Promise<Diagnosis>}
 */
export async function runCheck(cluster, fault, between = '') {
  let text = fault.text + between;
  for (const command of new Set(fault.report.incidents.flatMap((incident) => incident.check))) text += await cluster.type(command);
  return { text, report: await cluster.diagnose(text) };
}

/**
 * What became of the fault's first incident: open, unconfirmed, resolved, gone or forgotten. Undefined if there was none.
 * @param {Diagnosis} fault
 * @param {Diagnosis} checked
 */
export function stateAfter(fault, checked) {
  const [first] = causes(fault.report);
  if (!first) return undefined;
  const earlier = checked.report.earlier.find((incident) => incident.rule === first.rule && workloadOf(incident) === workloadOf(first));
  if (earlier) return earlier.state;
  return causes(checked.report).some((cause) => workloadOf(cause) === workloadOf(first)) ? 'open' : 'forgotten';
}
