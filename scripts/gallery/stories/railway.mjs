// A railway: the departure boards listen on 3000 since their rewrite, and their Service still sends to 8080.
import { deployment, http, ingress, namespaces, served, service, statefulSet, thing } from '../objects.mjs';
import { kubeadm } from '../platforms.mjs';
import { restarted } from '../states.mjs';

const registry = 'harbor.railway.example';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-10-02T05:17:00Z',
  age: '588d',
  upgraded: '38d',
  platform: kubeadm(
    [
      ...[1, 2, 3].map((it) => ({ name: `signal-${it}`, ip: `10.77.1.${it}`, cpu: 4, memory: 16, roles: ['control-plane'] })),
      ...[1, 2].map((it) => ({ name: `track-${it}`, ip: `10.77.2.${it}`, cpu: 16, memory: 64 })),
    ],
    { address: 'https://10.77.1.100:6443' },
  ),
  async play({ at, apply, behave, settle }) {
    behave(/kube-apiserver-signal-2|etcd-signal-2/, restarted('11d', 2, { code: 0 }));
    const board = (/** @type {string} */ version, /** @type {number} */ port) =>
      deployment('passengers/departures', {
        image: `${registry}/passengers/departures:${version}`,
        port,
        replicas: 4,
        requests: 'cpu=100m,memory=128Mi',
        readinessProbe: http('/ready', port),
      });
    await apply(
      namespaces('passengers', 'operations', 'ingress'),
      thing('networking.k8s.io/v1', 'IngressClass', 'traefik', { spec: { controller: 'traefik.io/ingress-controller' } }),
      deployment('ingress/traefik', { image: 'traefik:v3.6.2', replicas: 2, port: { web: 8000 } }),
      service('ingress/traefik', [{ name: 'web', port: 80, targetPort: 'web', nodePort: 30080 }], undefined, { type: 'NodePort' }),
      ...[board('9.4.2', 8080), service('passengers/departures', 80, 8080)],
      served('passengers/tickets', { image: `${registry}/passengers/tickets:5.5.0`, port: 8080, replicas: 3, readinessProbe: http('/ready', 8080) }),
      served('passengers/delays', { image: `${registry}/passengers/delays:2.0.9`, port: 8080, replicas: 2 }),
      ...['departures', 'tickets'].map((it) => ingress(`passengers/${it}`, `${it}.railway.example`, it, 80, 'traefik')),
      statefulSet('operations/nats', { image: 'nats:2.12-alpine', port: 4222, replicas: 3 }),
      service('operations/nats', 4222, 4222, { clusterIP: 'None' }),
      deployment('operations/train-positions', { image: `${registry}/operations/train-positions:7.1.0`, replicas: 2 }),
    );
    await settle();
    await at('4h');
    await apply(board('10.0.0', 3000));
  },
  ask: ['describe svc,deploy,ingress -n passengers', 'describe pods -n passengers', 'describe svc -n operations'],
  logs: {
    'passengers/departures-': `
{4h} departures 10.0.0 (rewritten for faster boards)
{4h} 312 stations, 41 lines
{4h} listening on http://0.0.0.0:3000`,
    'ingress/traefik-': `
10.244.3.1 - - [{3m web}] "GET /board/central HTTP/1.1" 502 11 "-" "board/2" 88110 "passengers-departures" "http://IP(passengers/departures-):8080" 1ms
10.244.3.1 - - [{2m web}] "GET /ticket/day HTTP/1.1" 200 5120 "-" "Mozilla/5.0" 88111 "passengers-tickets" "http://IP(passengers/tickets-):8080" 9ms`,
    'passengers/tickets-': '{start} tickets 5.5.0 on :8080\n{5m} sold: 41 day tickets',
    'passengers/delays-': '{start} delays 2.0.9 on :8080\n{1m} 3 trains late',
    'operations/train-positions-': '{6m} 218 trains on the map',
  },
};
