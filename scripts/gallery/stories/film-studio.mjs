// A film studio: an update starts the new pod on another node, while the old one still holds the disk that only one node may use.
import { claim, deployment, http, namespaces, served, service } from '../objects.mjs';
import { eks } from '../platforms.mjs';
import { restarted } from '../states.mjs';

const registry = 'ghcr.io/nightowl-films';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-12-09T21:14:00Z',
  age: '133d',
  platform: eks(
    [
      { ip: '172.20.10.31', cpu: 16, memory: 64, type: 'c7i.4xlarge', zone: 'a' },
      { ip: '172.20.10.77', cpu: 16, memory: 64, type: 'c7i.4xlarge', zone: 'a' },
    ],
    'us-west-2',
  ),
  async play({ at, apply, behave, settle, event, list }) {
    behave(/render-/, restarted('4d', 3, { code: 1 }));
    const library = (/** @type {string} */ tag, /** @type {object} */ pod = {}) =>
      deployment('cutting/asset-library', {
        ...{ image: `${registry}/asset-library:${tag}`, port: 8000, requests: 'cpu=1,memory=2Gi', readinessProbe: http('/health', 8000) },
        volumeMounts: [{ name: 'assets', mountPath: '/assets' }],
        pod: { volumes: [{ name: 'assets', persistentVolumeClaim: { claimName: 'assets' } }], ...pod },
      });
    await apply(
      namespaces('cutting', 'render'),
      ...[claim('cutting/assets', '4Ti', 'gp3'), library('5.2.0'), service('cutting/asset-library', 80, 8000)],
      served('cutting/timeline', { image: `${registry}/timeline:2.14.0`, port: 3000, replicas: 2, requests: 'cpu=500m,memory=1Gi' }),
      deployment('render/render', { image: `${registry}/render:19.1`, replicas: 4, requests: 'cpu=3,memory=8Gi', env: { QUEUE: 'shots' } }),
    );
    await settle();
    await at('23m');
    const old = (await list('Pod')).find((it) => it.metadata.name.startsWith('asset-library'));
    const elsewhere = {
      affinity: {
        nodeAffinity: {
          requiredDuringSchedulingIgnoredDuringExecution: {
            nodeSelectorTerms: [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'NotIn', values: [old?.spec.nodeName] }] }],
          },
        },
      },
    };
    behave(/asset-library:5\.3/, { waits: { reason: 'ContainerCreating' } });
    await apply(library('5.3.0', elsewhere));
    await settle();
    const pods = await list('Pod');
    const fresh = pods.find((it) => it.metadata.name.startsWith('asset-library') && it.metadata.name !== old?.metadata.name);
    const volume = (await list('PersistentVolumeClaim'))[0].spec.volumeName;
    const events = (await list('Event')).some((it) => it.reason === 'FailedAttachVolume');
    const said = `Multi-Attach error for volume "${volume}" Volume is already used by pod(s) ${old?.metadata.name}`;
    if (fresh && !events)
      await event({ ...fresh, kind: 'Pod' }, { reason: 'FailedAttachVolume', message: said, first: '23m' }, undefined, {
        component: 'attachdetach-controller',
      });
  },
  ask: ['describe pods -n cutting', 'describe pvc,deploy,svc -n cutting', 'describe pods -n render'],
  logs: {
    'cutting/asset-library-': '{start} asset library 5.2.0: 88,120 clips in /assets\n{6m} GET /clips/night-harbour-041 200',
    'cutting/timeline-': '{start} timeline 2.14.0 on :3000\n{12m} asset library answers as 5.2.0, plug-in wants 5.3.0',
    'render/render-': '{4d} render 19.1 joins the queue "shots"\n{2m} shot 114: frame 880 of 1,440',
  },
};
