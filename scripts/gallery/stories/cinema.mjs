// A cinema: ticket sales were scaled to zero for an update on Monday, and were never scaled back up.
import { configMap, deployment, http, ingress, namespaces, service, thing } from '../objects.mjs';
import { eks } from '../platforms.mjs';
import { restarted } from '../states.mjs';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-11-19T17:24:00Z',
  age: '96d',
  platform: eks(
    [
      { ip: '10.0.21.44', cpu: 2, memory: 8, type: 'm7i.large', zone: 'a' },
      { ip: '10.0.38.9', cpu: 2, memory: 8, type: 'm7i.large', zone: 'b' },
      { ip: '10.0.55.130', cpu: 2, memory: 8, type: 'm7i.large', zone: 'c' },
    ],
    'eu-west-1',
  ),
  async play({ at, apply, behave, settle, change }) {
    const probe = { readinessProbe: http('/ready', 8080), requests: 'cpu=100m,memory=256Mi', limits: 'memory=512Mi' };
    behave(/programme-/, restarted('6h', 1, { code: 137, reason: 'Error' }));
    await apply(
      namespaces('lumiere', 'ingress'),
      thing('networking.k8s.io/v1', 'IngressClass', 'nginx', { spec: { controller: 'k8s.io/ingress-nginx' } }),
      deployment('ingress/ingress-nginx-controller', {
        name: 'controller',
        image: 'registry.k8s.io/ingress-nginx/controller:v1.14.1',
        replicas: 2,
        port: { http: 80, https: 443 },
      }),
      service(
        'ingress/ingress-nginx-controller',
        [
          { name: 'http', port: 80, targetPort: 'http' },
          { name: 'https', port: 443, targetPort: 'https' },
        ],
        undefined,
        { type: 'LoadBalancer' },
      ),
      deployment('lumiere/programme', { image: 'registry.lumiere.example/programme:2026.11', port: 8080, replicas: 2, ...probe }),
      deployment('lumiere/seats', { image: 'registry.lumiere.example/seats:1.9.0', port: 8080, replicas: 3, ...probe, env: { HALLS: '5' } }),
      deployment('lumiere/tickets', { image: 'registry.lumiere.example/tickets:3.14.2', port: 8080, replicas: 3, ...probe }),
      deployment('lumiere/mailer', { image: 'registry.lumiere.example/mailer:1.2.7', port: 8025 }),
      configMap('lumiere/halls', { 'halls.yaml': 'halls: [grand, studio, attic, garden, bar]\n' }),
      ...['programme', 'seats', 'tickets'].map((it) => service(`lumiere/${it}`, 80, 8080)),
      ...[
        service('lumiere/mailer', 25, 8025),
        ingress('lumiere/tickets', 'tickets.lumiere.example', 'tickets', 80, 'nginx'),
        ingress('lumiere/programme', 'lumiere.example', 'programme', 80, 'nginx'),
      ],
    );
    await settle();
    await at('3d');
    await change('Deployment', 'lumiere/tickets', { spec: { replicas: 0 } });
    await settle();
    await at('25m');
    await change('Deployment', 'lumiere/mailer', {
      spec: { template: { spec: { containers: [{ name: 'mailer', image: 'registry.lumiere.example/mailer:1.2.8' }] } } },
    });
  },
  ask: ['describe pods -n lumiere', 'describe deploy,svc,ingress,cm -n lumiere'],
  logs: {
    'ingress/ingress-nginx-controller-': `
10.0.21.7 - - [{9m web}] "GET / HTTP/2.0" 200 18233 "-" "Mozilla/5.0" 402 0.011 [lumiere-programme-80] [] IP(lumiere/programme-):8080 18233 0.011 200
10.0.21.7 - - [{8m web}] "GET /book/4711 HTTP/2.0" 503 190 "https://lumiere.example/" "Mozilla/5.0" 511 0.000 [lumiere-tickets-80] [] - - - -
10.0.38.2 - - [{2m web}] "GET /book/4712 HTTP/2.0" 503 190 "https://lumiere.example/" "Mozilla/5.0" 498 0.000 [lumiere-tickets-80] [] - - - -`,
    'lumiere/programme-': `
{6h} programme 2026.11 listens on :8080
{9m} GET / 200 8ms`,
    'lumiere/seats-': `
{start} seats 1.9.0 listens on :8080, 5 halls
{70h} last client has gone`,
    'lumiere/mailer-': `
{25m} mailer 1.2.8 accepts mail on :8025
{25m} 0 mails in the queue`,
  },
};
