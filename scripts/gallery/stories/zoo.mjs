// A zoo: half an hour ago an update made readiness probes fail for a minute, and pods waited for a node. It is over, and all is well.
import { deployment, http, ingress, namespaces, served, service, statefulSet } from '../objects.mjs';
import { kubeadm, traefik } from '../platforms.mjs';
import { restarted } from '../states.mjs';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-09-12T11:02:00Z',
  age: '512d',
  upgraded: '51d',
  platform: kubeadm([
    { name: 'okapi', ip: '10.61.0.10', cpu: 4, memory: 16, roles: ['control-plane'] },
    { name: 'giraffe', ip: '10.61.0.11', cpu: 8, memory: 32 },
    { name: 'hippo', ip: '10.61.0.12', cpu: 8, memory: 32 },
  ]),
  async play({ at, apply, behave, settle, event, list }) {
    behave(/aquarium/, restarted('12d', 5, { code: 137, reason: 'OOMKilled' }));
    const kiosk = (/** @type {string} */ tag) =>
      deployment('visitors/ticket-kiosk', {
        image: `registry.zoo.example/ticket-kiosk:${tag}`,
        port: 8080,
        replicas: 3,
        requests: 'cpu=200m,memory=256Mi',
        readinessProbe: http('/ready', 8080),
      });
    await apply(
      namespaces('visitors', 'keepers'),
      traefik(),
      ...[kiosk('4.4.1'), service('visitors/ticket-kiosk', 80, 8080), ingress('visitors/ticket-kiosk', 'tickets.zoo.example', 'ticket-kiosk', 80, 'traefik')],
      served('keepers/feeding-plan', { image: 'registry.zoo.example/feeding-plan:2.8.0', port: 8080, replicas: 2 }),
      served('keepers/aquarium', { image: 'registry.zoo.example/aquarium:1.6.4', port: 8080 }),
      statefulSet('keepers/mongodb', { image: 'mongo:8.0', port: 27017 }),
      service('keepers/mongodb', 27017),
    );
    await settle();
    await at('31m');
    await apply(kiosk('4.5.0'));
    await settle();
    const fresh = (await list('Pod')).filter((it) => it.metadata.name.startsWith('ticket-kiosk'));
    const refused = 'Readiness probe failed: Get "http://ADDRESS:8080/ready": dial tcp ADDRESS:8080: connect: connection refused';
    for (const pod of fresh)
      await event(
        { ...pod, kind: 'Pod' },
        { reason: 'Unhealthy', message: refused.replaceAll('ADDRESS', pod.status.podIP), count: 3, first: '30m', last: '29m' },
        'spec.containers{ticket-kiosk}',
      );
  },
  ask: ['describe pods -n visitors', 'describe deploy,svc,ingress -n visitors', 'describe pods -n keepers'],
  logs: {
    'visitors/ticket-kiosk-': '{30m} ticket kiosk 4.5.0 loads its prices\n{29m} ready on :8080\n{1m} 2 adults, 3 children',
    'keepers/feeding-plan-': '{start} feeding plan on :8080\n{2m} penguins: 11:30, 6 kg',
    'keepers/aquarium-': '{12d} aquarium 1.6.4 with 1 GiB\n{5m} 24.8 °C',
    'keepers/mongodb-0':
      '{"t":{"$date":"{start}"},"s":"I","c":"NETWORK","id":23016,"ctx":"listener","msg":"Waiting for connections","attr":{"port":27017,"ssl":"off"}}',
  },
};
