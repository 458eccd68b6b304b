// A post office: a typo in the CoreDNS configuration had no effect until its pods were restarted at night.
import { configMap, http, namespaces, served, service, statefulSet, thing } from '../objects.mjs';
import { COREFILE, kubeadm } from '../platforms.mjs';
import { crashing, restarted, unready } from '../states.mjs';

const registry = 'registry.post.example';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-12-15T05:02:00Z',
  age: '390d',
  upgraded: '75d',
  platform: kubeadm([
    { name: 'pillar', ip: '10.150.0.10', cpu: 4, memory: 16, roles: ['control-plane'] },
    { name: 'satchel-1', ip: '10.150.0.11', cpu: 8, memory: 32 },
    { name: 'satchel-2', ip: '10.150.0.12', cpu: 8, memory: 32 },
    { name: 'satchel-3', ip: '10.150.0.13', cpu: 8, memory: 32 },
  ]),
  async play({ at, apply, behave, settle, list, remove }) {
    behave(/labels-/, restarted('15d', 1));
    const ready = { port: 8080, readinessProbe: http('/ready', 8080), requests: 'cpu=100m,memory=256Mi' };
    await apply(
      namespaces('parcels', 'counters'),
      statefulSet('parcels/rabbitmq', { image: 'rabbitmq:4.2-management', port: 5672 }),
      service('parcels/rabbitmq', 5672),
      served('parcels/tracking', { image: `${registry}/tracking:16.2.0`, replicas: 3, ...ready, env: { BROKER: 'rabbitmq.parcels.svc.cluster.local' } }),
      served('parcels/sorting', { image: `${registry}/sorting:9.0.4`, replicas: 2, ...ready, env: { BROKER: 'rabbitmq.parcels.svc.cluster.local' } }),
      served('counters/labels', { image: `${registry}/labels:4.4.4`, port: 8080, replicas: 2 }),
      thing('batch/v1', 'Job', 'counters/yearly-prices', {
        spec: { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'prices', image: `${registry}/labels:4.4.4` }] } } },
      }),
    );
    behave(/yearly-prices/, { done: true });
    await settle();
    await at('2d');
    await apply(configMap('kube-system/coredns', { Corefile: COREFILE.replace('forward .', 'foward .') }));
    await settle();
    await at('43m');
    behave(/kube-system\/coredns/, crashing('43m', { container: 'coredns', code: 1 }));
    for (const { metadata } of (await list('Pod')).filter((it) => it.metadata.name.startsWith('coredns'))) await remove('Pod', `kube-system/${metadata.name}`);
    await settle();
    behave(/parcels\/(tracking|sorting)/, unready('41m', 'HTTP probe failed with statuscode: 503'));
  },
  ask: [
    'describe pods -n kube-system -l k8s-app=kube-dns',
    'describe cm coredns -n kube-system',
    'describe svc,deploy,sts -n parcels',
    'describe pods -n parcels',
    'describe svc kube-dns -n kube-system',
  ],
  logs: {
    'kube-system/coredns-': "/etc/coredns/Corefile:13 - Error during parsing: Unknown directive 'foward'",
    'parcels/tracking-': `
{50m} parcel 00340434161094015902: Central
{42m} ERROR broker: getaddrinfo EAI_AGAIN rabbitmq.parcels.svc.cluster.local
{1m} ERROR broker: getaddrinfo EAI_AGAIN rabbitmq.parcels.svc.cluster.local`,
    'parcels/sorting-': '{42m} ERROR broker: getaddrinfo EAI_AGAIN rabbitmq.parcels.svc.cluster.local\n{1m} belt stopped: no orders from the broker',
    'parcels/rabbitmq-0':
      '{start log}.551+00:00 [info] <0.9.0> Server startup complete; 4 plugins started.\n{42m log}.020+00:00 [warning] <0.811.0> closing AMQP connection (client unexpectedly closed TCP connection)',
    'counters/labels-': '{15d} labels 4.4.4 on :8080\n{11h} 3,120 labels printed yesterday',
  },
};
