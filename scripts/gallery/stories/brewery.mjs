// A brewery: the kettle control waits for a database under a name that no Service has.
import { claim, configMap, deployment, http, namespaces, secret, served, service, statefulSet, thing } from '../objects.mjs';
import { k3s } from '../platforms.mjs';
import { restarted } from '../states.mjs';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-09-29T09:12:00Z',
  age: '34d',
  platform: k3s([
    { name: 'brewhouse', ip: '192.168.40.10', cpu: 4, memory: 16 },
    { name: 'cellar', ip: '192.168.40.11', cpu: 4, memory: 8 },
    { name: 'bottling', ip: '192.168.40.12', cpu: 4, memory: 8 },
  ]),
  async play({ at, apply, behave, settle }) {
    behave(/temperature-/, restarted('2d', 4, { code: 1, reason: 'Error' }));
    await apply(
      namespaces('production', 'shop'),
      secret('production/postgres', { password: 'not-shown' }),
      claim('production/recipes', '20Gi'),
      statefulSet('production/postgres', {
        ...{ image: 'postgres:18.1', port: 5432, env: { POSTGRES_DB: 'recipes', POSTGRES_PASSWORD: { secretKeyRef: { name: 'postgres', key: 'password' } } } },
        volumeMounts: [{ name: 'recipes', mountPath: '/var/lib/postgresql' }],
        pod: { volumes: [{ name: 'recipes', persistentVolumeClaim: { claimName: 'recipes' } }] },
      }),
      service('production/postgres', 5432),
      deployment('production/temperature', { image: 'hopfen/temperature:1.8', env: { SENSORS: 'mash,lauter,boil,whirlpool' } }),
      served('production/mosquitto', { image: 'eclipse-mosquitto:2.0.22', port: 1883 }, 1883),
      served('shop/webshop', { image: 'hopfen/webshop:12.0.3', port: 8080 }),
    );
    await settle();
    await at('26m');
    const wait = 'until nslookup recipes-db.production.svc.cluster.local; do echo waiting for recipes-db; sleep 2; done';
    behave(/kettle-control/, { ready: false }, 'wait-for-db');
    await apply(
      configMap('production/kettle-control', { 'kettles.toml': '[kettle.1]\nlitres = 1200\n\n[kettle.2]\nlitres = 800\n' }),
      served('production/kettle-control', {
        ...{ image: 'hopfen/kettle-control:4.0.0', port: 8081, readinessProbe: http('/state', 8081), env: { DB: 'recipes-db:5432' } },
        pod: { initContainers: [{ name: 'wait-for-db', image: 'busybox:1.37', command: ['sh', '-c', wait] }] },
      }),
      thing('batch/v1', 'Job', 'production/import-recipes', {
        spec: {
          template: { spec: { restartPolicy: 'Never', containers: [{ name: 'import', image: 'hopfen/kettle-control:4.0.0', args: ['import', '/recipes'] }] } },
        },
      }),
    );
    behave(/import-recipes/, { done: true });
  },
  ask: ['describe pods -n production', 'describe deploy,sts,svc,pvc,job -n production'],
  logs: {
    'production/kettle-control-:wait-for-db': `
Server:		10.96.0.10
Address:	10.96.0.10:53

** server can't find recipes-db.production.svc.cluster.local: NXDOMAIN

waiting for recipes-db
Server:		10.96.0.10
Address:	10.96.0.10:53

** server can't find recipes-db.production.svc.cluster.local: NXDOMAIN

waiting for recipes-db`,
    'production/import-recipes-': 'connected to postgres:5432\n38 recipes imported, 0 left out',
    'production/postgres-0':
      '{start log}.301 UTC [1] LOG:  database system is ready to accept connections\n{25m log}.118 UTC [61] LOG:  checkpoint complete: wrote 211 buffers (1.3%)',
    'production/temperature-': '{2d} mqtt: connected to mosquitto:1883\n{1m} mash 66.8 °C, boil off',
    'production/mosquitto-': '{start} mosquitto version 2.0.22 running\n{2d} New client connected from IP(production/temperature-) as temperature',
    'shop/webshop-': '{start} webshop on :8080\n{7m} order 3311: 2 crates',
  },
};
