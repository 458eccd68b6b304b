// A theatre: a machine is being drained for repair, and the box office's disruption budget blocks the eviction of its only pod.
import { claim, deployment, http, namespaces, served, service, statefulSet, thing } from '../objects.mjs';
import { kubeadm, storageClass } from '../platforms.mjs';
import { restarted } from '../states.mjs';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-09-22T08:40:00Z',
  age: '420d',
  upgraded: '66d',
  platform: kubeadm([
    { name: 'prompter', ip: '10.17.0.1', cpu: 4, memory: 16, roles: ['control-plane'] },
    ...['left', 'right', 'back'].map((it, i) => ({ name: `stage-${it}`, ip: `10.17.0.1${i}`, cpu: 8, memory: 32 })),
  ]),
  async play({ at, apply, behave, settle, run, change, list, event }) {
    behave(/costumes/, restarted('17d', 1, { code: 143 }));
    const budget = (/** @type {string} */ at, /** @type {object} */ spec) =>
      thing('policy/v1', 'PodDisruptionBudget', at, { spec: { selector: { matchLabels: { app: at.split('/')[1] } }, ...spec } });
    await apply(
      namespaces('box-office', 'backstage'),
      storageClass('openebs-lvm', 'local.csi.openebs.io', true),
      claim('backstage/scores', '30Gi'),
      served('box-office/seating', { image: 'registry.theatre.example/seating:5.0.3', port: 8080, replicas: 1, readinessProbe: http('/ready', 8080) }),
      served('box-office/website', { image: 'registry.theatre.example/website:11.8.0', port: 8080, replicas: 3 }),
      statefulSet('backstage/scores', {
        ...{ image: 'registry.theatre.example/scores:2.0.0', port: 9000, volumeMounts: [{ name: 'data', mountPath: '/data' }] },
        pod: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'scores' } }] },
      }),
      service('backstage/scores', 9000),
      deployment('backstage/costumes', { image: 'registry.theatre.example/costumes:1.9.1', replicas: 2 }),
      budget('box-office/seating', { minAvailable: 1 }),
      budget('box-office/website', { maxUnavailable: 1 }),
    );
    await settle();
    await at('6m');
    const held = (await list('Pod')).find((it) => it.metadata.name.startsWith('seating'))?.spec.nodeName;
    await change('Node', held, { spec: { unschedulable: true } });
    const node = { kind: 'Node', apiVersion: 'v1', metadata: { name: held, uid: held } };
    await event(node, { reason: 'NodeNotSchedulable', message: `Node ${held} status is now: NodeNotSchedulable`, type: 'Normal' });
    await run(`drain ${held} --ignore-daemonsets --delete-emptydir-data`, '17s');
  },
  ask: ['describe pdb -A', 'describe pods -n box-office', 'describe deploy,svc -n box-office', 'describe pods -n backstage'],
  logs: {
    'box-office/seating-': '{start} seating 5.0.3: 412 seats, 2 of them behind a pillar\n{2m} row 7, seats 3 and 4 taken',
    'box-office/website-': '{5m} website 11.8.0 on :8080\n{1m} GET /tonight 200',
    'backstage/scores-0': '{start} 118 scores',
    'backstage/costumes-': '{9m} 2 capes in the laundry',
  },
};
