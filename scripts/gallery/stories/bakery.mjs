// A bakery's order page: since a change in the afternoon, the orders service is configured with a port that is not a number.
import { claim, configMap, deployment, http, ingress, namespaces, secret, service, statefulSet, thing } from '../objects.mjs';
import { k3s } from '../platforms.mjs';
import { crashing, restarted } from '../states.mjs';

const settings = { SHOP_NAME: 'Brezn & Co', PICKUP_SLOTS: '06:30-11:00', QUEUE_URL: 'redis://queue:6379/0', DB_HOST: 'orders-db', DB_PORT: '5432' };

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-11-13T15:52:00Z',
  age: '212d',
  upgraded: '41d',
  platform: k3s([
    { name: 'backstube', ip: '192.168.178.20', cpu: 4, memory: 8 },
    { name: 'laden', ip: '192.168.178.21', cpu: 4, memory: 8 },
  ]),
  async play({ at, apply, behave, settle }) {
    behave(/traefik-|local-path/, restarted('19d', 2));
    const orders = deployment('bakery/orders', {
      ...{ image: 'ghcr.io/brezn/orders:2.8.1', replicas: 2, port: 8000, envFrom: [{ configMapRef: { name: 'orders' } }], requests: 'cpu=50m,memory=96Mi' },
      readinessProbe: http('/healthz', 8000),
      more: { strategy: { type: 'Recreate' } },
    });
    await apply(
      namespaces('bakery'),
      configMap('bakery/orders', settings),
      secret('bakery/orders-db', { password: 'not-shown' }),
      statefulSet('bakery/orders-db', {
        ...{ image: 'postgres:17.7', port: 5432, env: { POSTGRES_PASSWORD: { secretKeyRef: { name: 'orders-db', key: 'password' } } } },
        volumeMounts: [{ name: 'data', mountPath: '/var/lib/postgresql/data' }],
        pod: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'orders-db' } }] },
      }),
      claim('bakery/orders-db', '8Gi'),
      deployment('bakery/queue', { image: 'valkey/valkey:8.1', port: 6379 }),
      deployment('bakery/website', { image: 'ghcr.io/brezn/website:5.0.2', port: 3000, replicas: 2, env: { API: 'http://orders' } }),
      orders,
      ...[service('bakery/orders', 80, 8000), service('bakery/orders-db', 5432), service('bakery/queue', 6379), service('bakery/website', 80, 3000)],
      ingress('bakery/website', 'brezn.example', 'website', 80, 'traefik'),
      thing('batch/v1', 'CronJob', 'bakery/daily-numbers', {
        spec: {
          schedule: '0 20 * * *',
          jobTemplate: { spec: { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'report', image: 'ghcr.io/brezn/orders:2.8.1' }] } } } },
        },
      }),
    );
    await settle();
    await at('47m');
    behave(/bakery\/orders-[^d]/, crashing('47m', { container: 'orders', ran: '2s' }));
    orders.spec.template.metadata = { ...orders.spec.template.metadata, annotations: { 'kubectl.kubernetes.io/restartedAt': '2026-11-13T15:05:00Z' } };
    await apply(configMap('bakery/orders', { ...settings, DB_PORT: '5432/orders' }), orders);
  },
  ask: ['describe pods -n bakery', 'describe deploy,sts,svc,ingress,pvc,cm -n bakery'],
  logs: {
    'bakery/orders-db-0': `
{start log}.114 UTC [1] LOG:  starting PostgreSQL 17.7 on x86_64-pc-linux-gnu
{start log}.120 UTC [1] LOG:  listening on IPv4 address "0.0.0.0", port 5432
{start log}.155 UTC [1] LOG:  database system is ready to accept connections
{9m log}.010 UTC [27] LOG:  checkpoint starting: time
{8m log}.702 UTC [27] LOG:  checkpoint complete: wrote 3 buffers (0.0%)`,
    'bakery/orders-': `
{2m log} INFO  orders 2.8.1 starts
{2m log} INFO  settings: environment
Traceback (most recent call last):
  File "/app/orders/main.py", line 31, in <module>
    settings = Settings.from_environment()
  File "/app/orders/settings.py", line 58, in from_environment
    db_port=int(environ["DB_PORT"]),
ValueError: invalid literal for int() with base 10: '5432/orders'`,
    'bakery/website-': `
{46m} GET /order 502 upstream http://orders: connect ECONNREFUSED
{31m} GET / 200
{12m} GET /order 502 upstream http://orders: connect ECONNREFUSED
{3m} GET /opening-hours 200`,
  },
};
