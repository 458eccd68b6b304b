// Plays a user without the plugin, who pastes the list of pods and then the output of the commands that Porthole suggests.
import { causes, workloadOf } from './scenarios.mjs';

/** @import { Report } from './scenarios.mjs' */

const MAX_ROUNDS = 3;
/** One kubectl command that only reads, optionally followed by filters. */
const READ_ONLY = /^kubectl (-n \S+ )?(get|describe|logs|events|top|rollout history|auth can-i) [^|;&<>`$\n]*(\| (grep|head|tail)\b[^|;&<>`$\n]*)*$/;
const NEVER_EXITS = / (-w|-f|--watch|--follow)\b/;
const PLACEHOLDER = /[ =/][A-Z][A-Z_]+( |$)|…/;
const ALL_NAMESPACES = / (-A|--all-namespaces)(?= |$)/;

/**
 * Returns the text and its report after the list of pods and after each round.
 * @param {import('./cluster.mjs').Cluster} cluster
 * @param {string} namespace
 * @param {boolean} isAlone otherwise commands are limited to the namespace, because other namespaces have the faults of other scenarios
 */
export async function paste(cluster, namespace, isAlone) {
  /** @type {{ command: string, text: string, report: Report }[]} */
  const rounds = [];
  /** @type {string | undefined} */
  let command = `kubectl get pods -n ${namespace}`;
  let text = '';
  while (command && rounds.length <= MAX_ROUNDS) {
    text += await cluster.type(command);
    const report = await cluster.diagnose(text);
    rounds.push({ command, text, report });
    command = suggestions(report)
      .map((it) => (isAlone ? it : it.replace(ALL_NAMESPACES, ` -n ${namespace}`)))
      .find((it) => !rounds.some((round) => round.command === it));
  }
  return rounds;
}

/**
 * The commands that can be run as printed: those of the first incident, then those of the rest of the report.
 * @param {Report} report
 */
function suggestions(report) {
  const commands = [...(causes(report)[0]?.next ?? []), ...report.unexplained.flatMap((it) => it.next), ...report.not_judged.flatMap((it) => it.command ?? [])];
  return commands.filter((it) => READ_ONLY.test(it) && !NEVER_EXITS.test(it) && !PLACEHOLDER.test(it));
}

/**
 * The rule and workload of the first incident, or the verdict if there is no incident.
 * @param {Report} report
 */
export function answer(report) {
  const [first] = causes(report);
  return first ? `${first.rule} of ${workloadOf(first)}` : report.verdict;
}
