// A travel agency: the new version of the booking service never becomes ready, because its migration has not run. The old one keeps working.
import { configMap, deployment, http, ingress, namespaces, served, service, statefulSet, thing } from '../objects.mjs';
import { eks } from '../platforms.mjs';
import { restarted, unready } from '../states.mjs';

const registry = 'registry.gitlab.com/faraway';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-12-02T15:31:00Z',
  age: '181d',
  upgraded: '94d',
  platform: eks(
    [
      { ip: '10.9.16.12', cpu: 4, memory: 16, type: 'm7i.xlarge', zone: 'a' },
      { ip: '10.9.48.201', cpu: 4, memory: 16, type: 'm7i.xlarge', zone: 'b' },
      { ip: '10.9.80.66', cpu: 4, memory: 16, type: 'm7i.xlarge', zone: 'c' },
    ],
    'ap-southeast-1',
  ),
  async play({ at, apply, behave, settle }) {
    behave(/hotels-/, restarted('5d', 1, { code: 143 }));
    const booking = (/** @type {string} */ tag) =>
      deployment('trips/booking', {
        ...{ image: `${registry}/booking:${tag}`, port: 8080, replicas: 4, requests: 'cpu=250m,memory=512Mi', readinessProbe: http('/ready', 8080) },
        more: { strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } },
      });
    await apply(
      namespaces('trips', 'mail'),
      deployment('kube-system/aws-load-balancer-controller', { image: 'public.ecr.aws/eks/aws-load-balancer-controller:v2.17.0', replicas: 2 }),
      thing('networking.k8s.io/v1', 'IngressClass', 'alb', { spec: { controller: 'ingress.k8s.aws/alb' } }),
      statefulSet('trips/postgres', { image: 'postgres:17.7', port: 5432 }),
      service('trips/postgres', 5432),
      ...[booking('2026.11.2'), service('trips/booking', 80, 8080), ingress('trips/booking', 'book.faraway.example', 'booking', 80, 'alb')],
      served('trips/hotels', { image: `${registry}/hotels:9.3.0`, port: 8080, replicas: 2 }),
      served('trips/flights', { image: `${registry}/flights:14.0.1`, port: 8080, replicas: 2 }),
      configMap('trips/partners', { 'partners.csv': 'id,name\n1,Blue Lagoon\n2,Northern Lights\n' }),
      deployment('mail/newsletter', { image: `${registry}/newsletter:1.1.1` }),
    );
    await settle();
    await at('70m');
    behave(/booking:2026\.12/, unready('69m', 'HTTP probe failed with statuscode: 503'));
    await apply(booking('2026.12.0'));
  },
  ask: [
    'describe deploy,rs -n trips',
    'describe pods -n trips',
    'describe svc,ingress,sts -n trips',
    'rollout status deploy/booking -n trips --timeout=1s',
    'rollout history deploy/booking -n trips',
  ],
  logs: {
    'trips/booking- 2026.12.0': `
{69m}  INFO booking 2026.12.0 on :8080
{69m} ERROR not ready: relation "vouchers" does not exist (SQLSTATE 42P01)
{1m} ERROR not ready: relation "vouchers" does not exist (SQLSTATE 42P01)`,
    'trips/booking- 2026.11.2': '{start}  INFO booking 2026.11.2 on :8080\n{2m}  INFO trip 90114 booked',
    'trips/hotels-': '{5d}  INFO hotels 9.3.0 on :8080',
    'trips/flights-': '{start}  INFO flights 14.0.1 on :8080\n{3m}  INFO 212 offers in 340 ms',
    'trips/postgres-0': '{start log}.640 UTC [1] LOG:  database system is ready to accept connections',
    'mail/newsletter-': '{8h} 18,220 letters sent, 41 came back',
  },
};
