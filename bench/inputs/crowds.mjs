// Growth cases in which one group becomes large: the runs of a CronJob, the pods of a workload, the victims of a cause, or the namespaces.
import { podName, table } from './growth.mjs';
import { ago, deployment, list, live, nodes, ownedBy, pod, service } from './outages.mjs';
import { suffix, times, word } from './random.mjs';

/** @typedef {import('./growth.mjs').Kind} Kind */

const NEWEST_MINUTE = 29_908_140;
const MINUTES_BETWEEN_RUNS = 5;
const POD_COLUMNS = 'NAME,READY,STATUS,RESTARTS,AGE';

/** @param {number} n the number of runs that came after it */
const jobName = (n) => `invoices-${NEWEST_MINUTE - n * MINUTES_BETWEEN_RUNS}`;
/** @param {number} n */
const minutesSinceRun = (n) => (n + 1) * MINUTES_BETWEEN_RUNS;

/** Every run of a CronJob has failed. Later, the newest has completed. @type {Kind['make']} */
function failedRuns(count, later) {
  const hasFailed = (/** @type {number} */ n) => !later || n > 0;
  const age = (/** @type {number} */ n) => (minutesSinceRun(n) < 180 ? `${minutesSinceRun(n)}m` : `${Math.floor(minutesSinceRun(n) / 60)}h`);
  const jobs = times(count, (n) => [jobName(n), ...(hasFailed(n) ? ['Failed', '0/1'] : ['Complete', '1/1']), '40s', age(n)]);
  const pods = times(count, (n) => [`${jobName(n)}-${suffix(n * 7_919)}`, '0/1', hasFailed(n) ? 'Error' : 'Completed', '0', age(n)]);
  return table('get jobs -n retail', 'NAME,STATUS,COMPLETIONS,DURATION,AGE', jobs) + table('get pods -n retail', POD_COLUMNS, pods);
}

/** The newer half of a CronJob's runs has failed, and every second one before. Later, the newest has completed. @type {Kind['make']} */
function mixedRuns(count, later) {
  const hasFailed = (/** @type {number} */ n) => (n < count / 2 || n % 2 === 0) && (!later || n > 0);
  const began = (/** @type {number} */ n) => ago(minutesSinceRun(n) * 60);
  const ended = (/** @type {number} */ n) => ago(minutesSinceRun(n) * 60 - 40);
  const spec = { containers: [{ image: 'images.example.com/invoices:2', name: 'app' }], restartPolicy: 'Never' };
  const job = (/** @type {number} */ n) => {
    const failure = { message: 'Job has reached the specified backoff limit', reason: 'BackoffLimitExceeded', type: 'Failed' };
    const conditions = [{ lastTransitionTime: ended(n), status: 'True', ...(hasFailed(n) ? failure : { type: 'Complete' }) }];
    const status = { conditions, startTime: began(n), ...(hasFailed(n) ? { failed: 1 } : { completionTime: ended(n), succeeded: 1 }) };
    const metadata = { creationTimestamp: began(n), ...ownedBy('batch/v1', 'CronJob', 'invoices') };
    return live('batch/v1', 'Job', jobName(n), { spec: { backoffLimit: 0, completions: 1, template: { spec } }, status }, metadata);
  };
  const run = (/** @type {number} */ n) => {
    const terminated = { exitCode: Number(hasFailed(n)), finishedAt: ended(n), reason: hasFailed(n) ? 'Error' : 'Completed', startedAt: began(n) };
    const status = { containerStatuses: [{ name: 'app', ready: false, restartCount: 0, state: { terminated } }], phase: hasFailed(n) ? 'Failed' : 'Succeeded' };
    const metadata = { creationTimestamp: began(n), labels: { 'job-name': jobName(n) }, ...ownedBy('batch/v1', 'Job', jobName(n)) };
    return live('v1', 'Pod', `${jobName(n)}-${suffix(n * 7_919)}`, { spec: { ...spec, nodeName: 'worker-0' }, status }, metadata);
  };
  const schedule = { spec: { jobTemplate: { spec: { template: { spec } } }, schedule: '*/5 * * * *' }, status: { lastScheduleTime: began(0) } };
  const cronJobs = list('cronjobs', [live('batch/v1', 'CronJob', 'invoices', schedule)]);
  return nodes(1) + cronJobs + list('jobs', times(count, job)) + list('pods', times(count, run));
}

/** One Deployment has left many evicted and killed pods behind. Its newest pod crashes, and later runs. @type {Kind['make']} */
function deadReplicas(count, later) {
  const name = (/** @type {number} */ n) => `basket-5f6d8c7b9d-${suffix(n * 7_919)}`;
  const dead = times(count, (n) => [name(n + 1), '0/1', ['Evicted', 'ContainerStatusUnknown', 'Error', 'OOMKilled'][n % 4], '0', `${30 + (n % 140)}m`]);
  const newest = later ? [name(0), '1/1', 'Running', '0', '20m'] : [name(0), '0/1', 'CrashLoopBackOff', '6 (1m ago)', '20m'];
  return table('get pods -n retail', POD_COLUMNS, [newest, ...dead]);
}

/** Each application has a namespace of its own, and one in ten crashes. @type {Kind['make']} */
function namespaces(count, later) {
  const isReady = (/** @type {number} */ n) => n % 10 !== Number(later);
  const spread = (/** @type {(n: number) => { metadata: object }} */ make) =>
    times(count, make).map((object, n) => ({ ...object, metadata: { ...object.metadata, namespace: `team-${word(n)}` } }));
  const pods = spread((n) => pod(n, isReady(n)));
  const deployments = spread((n) => deployment(n, 1, Number(isReady(n))));
  const services = spread((n) => service(n));
  return nodes(count / 20) + list('pods', pods) + list('deployments', deployments) + list('services', services);
}

/** One application crashes, and all others fail to call it, each from another time: one incident with many key moments. @type {Kind['make']} */
function victims(count, later) {
  const log = (/** @type {number} */ n) => {
    const line = (/** @type {number} */ at) => `${ago(10 + ((n + at * 100) % 500))} ERROR dial tcp 10.96.0.2:80: connect: connection refused\n`;
    return `$ kubectl logs -n retail ${podName(n)} --timestamps\n${times(5, line).sort().join('')}`;
  };
  const pods = times(count, (n) => pod(n, later || n > 0));
  const services = times(count, (n) => service(n));
  const logs = times(later ? 0 : count - 1, (n) => log(n + 1));
  return nodes(count / 20) + list('pods', pods) + list('services', services) + logs.join('');
}

/** Only events: no list shows the state of any pod, and each workload lacks its image. @type {Kind['make']} */
function eventsAlone(count, later) {
  const event = (/** @type {number} */ n) => ['40s', 'Warning', 'Failed', `pod/${podName(n)}`, `Failed to pull image "${word(n)}:2": not found`];
  return table('get events -n retail', 'LAST SEEN,TYPE,REASON,OBJECT,MESSAGE', times(count, event).slice(Number(later)));
}

/** @type {Kind[]} */
export const CROWDS = [
  { name: 'failed-runs', usual: 1_000, make: failedRuns, expected: () => 'invoices' },
  { name: 'mixed-runs', usual: 300, make: mixedRuns, expected: () => 'invoices' },
  { name: 'dead-replicas', usual: 1_000, make: deadReplicas, expected: () => 'basket' },
  { name: 'namespaces', usual: 200, make: namespaces, expected: () => 'crash-looping' },
  { name: 'victims', usual: 100, make: victims, expected: () => 'crash-looping', commands: ['draw --view timeline'] },
  { name: 'events-alone', usual: 1_000, make: eventsAlone, expected: () => 'was not found in the registry' },
];
