// Clusters of any size, as kubectl prints them.

const row = (...cells) => cells.map((it, i) => String(it).padEnd([12, 26, 8, 20, 14, 6, 12, 10][i] ?? 12)).join('');

// The output of `kubectl get pods -A -o wide` for these rows, with its command.
export const pods = (rows) =>
  `$ kubectl get pods -A -o wide\n${row('NAMESPACE', 'NAME', 'READY', 'STATUS', 'RESTARTS', 'AGE', 'IP', 'NODE')}NOMINATED NODE   READINESS GATES\n${rows.map((it) => `${row(...it)}<none>           <none>`).join('\n')}\n`;

// The output of `kubectl get nodes` for n-1, n-2 and so on. The first is the control plane.
export const nodes = (count) =>
  `$ kubectl get nodes\nNAME      STATUS   ROLES           AGE   VERSION\n${Array.from({ length: count }, (_, i) => `${`n-${i + 1}`.padEnd(9)} Ready    ${(i ? '<none>' : 'control-plane').padEnd(15)} 90d   v1.36.1`).join('\n')}\n\n`;

// The row of pod number `i`, placed on one of `count` nodes.
export const pod = (i, count, broken) => [
  'shop',
  `web-7d4b9c6f5d-${String(i).padStart(5, 'x')}`,
  broken ? '0/1' : '1/1',
  broken ? 'CrashLoopBackOff' : 'Running',
  broken ? '12 (3m ago)' : '0',
  '9d',
  '10.0.0.1',
  `n-${(i % count) + 1}`,
];

/**
 * A cluster of `count` nodes with 16 pods each. The last 20 pods crash. Names are as random as those that Kubernetes generates, so the
 * text compresses poorly.
 * @param {number} count
 */
export function large(count) {
  let seed = 7;
  const letter = () => {
    seed = (seed * 48271) % 2147483647;
    return 'bcdfghjklmnpqrstvwxz2456789'[seed % 27];
  };
  const letters = (/** @type {number} */ length) => Array.from({ length }, letter).join('');
  const sets = Array.from({ length: count }, (_, i) => `web-${i}-${letters(9)}`);
  const rows = Array.from({ length: 16 * count }, (_, i) => {
    const [namespace, , ...cells] = pod(i * 7, count, i >= 16 * count - 20);
    return [namespace, `${sets[Math.floor(i / 20)]}-${letters(5)}`, ...cells];
  });
  return nodes(count) + pods(rows);
}
