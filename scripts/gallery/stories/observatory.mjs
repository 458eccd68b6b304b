// An observatory after a planned power cut: every pod was restarted nine days ago. All is well.
import { claim, deployment, http, namespaces, served, service, statefulSet, thing } from '../objects.mjs';
import { k3s } from '../platforms.mjs';
import { restarted } from '../states.mjs';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-10-11T22:05:00Z',
  age: '301d',
  upgraded: '52d',
  platform: k3s([
    { name: 'dome', ip: '10.99.0.2', cpu: 8, memory: 32 },
    { name: 'hut', ip: '10.99.0.3', cpu: 4, memory: 16 },
  ]),
  async play({ at, apply, behave, settle }) {
    behave(/./, restarted('9d', 1));
    await apply(
      namespaces('telescope', 'visitors'),
      claim('telescope/plates', '500Gi'),
      statefulSet('telescope/plates', {
        ...{ image: 'registry.observatory.example/plates:4.1.0', port: 8080, volumeMounts: [{ name: 'plates', mountPath: '/plates' }] },
        pod: { volumes: [{ name: 'plates', persistentVolumeClaim: { claimName: 'plates' } }] },
      }),
      service('telescope/plates', 8080),
      served(
        'telescope/mount-control',
        { image: 'registry.observatory.example/mount-control:7.3.0', port: 7624, readinessProbe: { tcpSocket: { port: 7624 } } },
        7624,
      ),
      deployment('telescope/all-sky-camera', { image: 'registry.observatory.example/all-sky-camera:2.2.2' }),
      served('visitors/star-map', { image: 'registry.observatory.example/star-map:1.12.0', port: 8080, replicas: 2, readinessProbe: http('/ready', 8080) }),
    );
    await settle();
    await at('5h');
    const job = {
      spec: { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'calibrate', image: 'registry.observatory.example/calibrate:3.0.0' }] } } },
    };
    behave(/calibrate/, { done: true });
    await apply(thing('batch/v1', 'Job', 'telescope/calibrate-october', job));
  },
  ask: ['describe pods -n telescope', 'describe sts,deploy,svc,job,pvc -n telescope', 'describe pods -n visitors'],
  logs: {
    'telescope/plates-0': '{9d} 41,206 plates\n{12m} plate 41,207 stored',
    'telescope/mount-control-': '{9d} mount found its home position\n{9m} slewing to M31',
    'telescope/all-sky-camera-': '{9d} camera found\n{2m} 4 % clouds',
    'telescope/calibrate-october-': '{5h} 40 dark frames, 40 flat frames\n{5h} done',
    'visitors/star-map-': '{9d} star map on :8080\n{20m} GET /tonight 200',
  },
};
