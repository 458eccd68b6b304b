// A weather service: since the finer grid, the forecast needs more memory than its limit.
import { claim, deployment, http, namespaces, served, thing } from '../objects.mjs';
import { eks } from '../platforms.mjs';
import { crashing, restarted } from '../states.mjs';

const registry = '218733064019.dkr.ecr.eu-north-1.amazonaws.com';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-11-24T03:22:00Z',
  age: '310d',
  upgraded: '38d',
  platform: eks(
    [
      { ip: '10.40.1.73', cpu: 8, memory: 32, type: 'm7i.2xlarge', zone: 'a' },
      { ip: '10.40.2.118', cpu: 8, memory: 32, type: 'm7i.2xlarge', zone: 'b' },
      { ip: '10.40.2.201', cpu: 8, memory: 32, type: 'm7i.2xlarge', zone: 'b' },
    ],
    'eu-north-1',
  ),
  async play({ at, apply, behave, settle }) {
    behave(/radar-/, restarted('2d', 1, { code: 1, reason: 'Error' }));
    const forecast = (/** @type {string} */ grid) =>
      deployment('forecast/model', {
        ...{ image: `${registry}/model:11.2.0`, replicas: 2, requests: 'cpu=2,memory=1Gi', limits: 'memory=2Gi', env: { GRID_KM: grid, HOURS: '72' } },
        volumeMounts: [{ name: 'scratch', mountPath: '/scratch' }],
        pod: { volumes: [{ name: 'scratch', emptyDir: {} }] },
      });
    await apply(
      namespaces('forecast', 'observations'),
      claim('observations/archive', '200Gi', 'gp3'),
      deployment('observations/stations', {
        ...{ image: `${registry}/stations:3.1.5`, requests: 'cpu=100m,memory=256Mi', volumeMounts: [{ name: 'archive', mountPath: '/archive' }] },
        pod: { volumes: [{ name: 'archive', persistentVolumeClaim: { claimName: 'archive' } }] },
      }),
      deployment('observations/radar', { image: `${registry}/radar:2.7.0`, replicas: 2, requests: 'cpu=500m,memory=1Gi', limits: 'memory=2Gi' }),
      served('forecast/api', {
        image: `${registry}/api:5.9.1`,
        port: 8080,
        replicas: 3,
        readinessProbe: http('/status', 8080),
        requests: 'cpu=200m,memory=256Mi',
      }),
      forecast('11'),
      thing('batch/v1', 'CronJob', 'forecast/verify', {
        spec: {
          schedule: '15 6 * * *',
          jobTemplate: { spec: { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'verify', image: `${registry}/verify:1.1.0` }] } } } },
        },
      }),
    );
    await settle();
    await at('6h58m');
    behave(/forecast\/model/, crashing('6h57m45s', { container: 'model', code: 137, reason: 'OOMKilled', ran: '4m' }));
    await apply(forecast('4'));
  },
  ask: ['describe pods -n forecast', 'describe deploy,svc,cronjob -n forecast', 'describe pods -n observations'],
  logs: {
    'forecast/model-': '{94s} model 11.2.0: grid 4 km, 72 hours\n{90s} reading observations of 03:00\n{20s} hour 9 of 72',
    'forecast/model-!': '{10m34s} model 11.2.0: grid 4 km, 72 hours\n{10m30s} reading observations of 03:00\n{8m} hour 18 of 72\n{6m40s} hour 27 of 72',
    'forecast/api-': '{start} api 5.9.1 on :8080\n{6h} WARN newest forecast is 60 min old\n{2m} WARN newest forecast is 421 min old',
    'observations/stations-': '{2m} 1,204 stations reported, 11 silent',
    'observations/radar-': '{2d} radar 2.7.0\n{3m} picture of 03:15 stored',
  },
};
