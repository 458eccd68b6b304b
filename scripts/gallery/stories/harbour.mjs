// A harbour: one machine was in the flooded shed. It has been unreachable for four minutes.
import { claim, deployment, http, namespaces, served, service, statefulSet, thing } from '../objects.mjs';
import { k3s } from '../platforms.mjs';
import { restarted } from '../states.mjs';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-10-25T23:36:00Z',
  age: '268d',
  upgraded: '64d',
  grace: '9s',
  platform: k3s([
    { name: 'pilot', ip: '10.8.0.2', cpu: 8, memory: 16 },
    { name: 'shed-4', ip: '10.8.0.4', cpu: 4, memory: 8 },
    { name: 'crane-7', ip: '10.8.0.7', cpu: 4, memory: 8 },
  ]),
  async play({ at, apply, behave, settle, lose, list }) {
    behave(/tide-gauge/, restarted('36h', 3, { code: 1 }));
    await apply(
      namespaces('harbour', 'customs'),
      claim('harbour/positions', '40Gi'),
      statefulSet('harbour/positions-db', {
        ...{ image: 'timescale/timescaledb:2.24.0-pg17', port: 5432, volumeMounts: [{ name: 'data', mountPath: '/var/lib/postgresql/data' }] },
        pod: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'positions' } }], nodeSelector: { 'kubernetes.io/hostname': 'shed-4' } },
      }),
      service('harbour/positions-db', 5432),
      served('harbour/ship-map', { image: 'registry.harbour.example/ship-map:3.2.2', port: 8080, replicas: 3, readinessProbe: http('/ready', 8080) }),
      served('harbour/radio-log', { image: 'registry.harbour.example/radio-log:1.7.1', port: 8080 }),
      deployment('harbour/tide-gauge', { image: 'registry.harbour.example/tide-gauge:0.8.0', replicas: 2 }),
      served('customs/declarations', { image: 'registry.harbour.example/declarations:12.0.0', port: 8080, replicas: 2 }),
      thing('batch/v1', 'CronJob', 'customs/nightly-export', {
        spec: {
          schedule: '30 1 * * *',
          jobTemplate: {
            spec: { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'export', image: 'registry.harbour.example/declarations:12.0.0' }] } } },
          },
        },
      }),
    );
    await settle();
    await at('4m');
    await lose('shed-4', '4m35s');
    const unknown = async () =>
      (await list('Node')).some((it) => it.status.conditions.some((/** @type {any} */ of) => of.type === 'Ready' && of.status === 'Unknown'));
    for (let rounds = 0; rounds < 10 && !(await unknown()); rounds++) await settle();
  },
  ask: ['describe pods -n harbour', 'describe sts,deploy,svc,pvc -n harbour', 'describe pods -n customs', 'get lease -n kube-node-lease'],
  logs: {
    'harbour/ship-map-': '{start} ship map 3.2.2 on :8080\n{4m} ERROR positions-db:5432: no route to host\n{1m} ERROR positions-db:5432: no route to host',
    'harbour/radio-log-': '{12m} channel 12: "shed 4, water at the door"\n{6m} channel 12: "shed 4, lights out"',
    'harbour/tide-gauge-': '{15m} 3.91 m above chart datum, rising\n{1m} 4.18 m above chart datum, rising',
    'customs/declarations-': '{start} declarations 12.0.0 on :8080\n{20m} 2 declarations accepted',
  },
};
