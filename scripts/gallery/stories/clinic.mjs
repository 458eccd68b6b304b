// A clinic: the laboratory link needs a key that its renewed Secret spells differently.
import { configMap, deployment, http, namespaces, secret, served, service, statefulSet, thing } from '../objects.mjs';
import { kubeadm } from '../platforms.mjs';
import { restarted, unconfigured } from '../states.mjs';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-12-01T06:58:00Z',
  age: '445d',
  upgraded: '68d',
  platform: kubeadm([
    ...['a', 'b', 'c'].map((it, i) => ({
      name: `ward-${it}`,
      ip: `10.90.0.1${i}`,
      cpu: 8,
      memory: 32,
      roles: ['control-plane'],
      os: 'SUSE Linux Enterprise Server 15 SP7',
      kernel: '6.4.0-150700.53.22-default',
    })),
  ]),
  async play({ at, apply, behave, settle }) {
    behave(/beds-/, restarted('26d', 1));
    const key = (/** @type {string} */ key) => ({ secretKeyRef: { name: 'lab-link', key } });
    const link = deployment('clinic/lab-link', {
      ...{
        image: 'registry.clinic.example/lab-link:3.3.1',
        port: 2575,
        env: { LAB_URL: 'https://lab.example/hl7', LAB_TOKEN: key('api-token'), LAB_USER: key('user') },
      },
      more: { strategy: { type: 'Recreate' } },
    });
    await apply(
      namespaces('clinic'),
      secret('clinic/lab-link', { user: 'ward', 'api-token': 'not-shown' }),
      secret('clinic/records-db', { password: 'not-shown' }),
      configMap('clinic/wards', { wards: 'surgery, children, eyes' }),
      ...[link, service('clinic/lab-link', 2575)],
      statefulSet('clinic/records-db', {
        image: 'postgres:17.7',
        port: 5432,
        env: { POSTGRES_PASSWORD: { secretKeyRef: { name: 'records-db', key: 'password' } } },
      }),
      service('clinic/records-db', 5432),
      served('clinic/records', { image: 'registry.clinic.example/records:8.0.2', port: 8080, replicas: 3, readinessProbe: http('/ready', 8080) }),
      served('clinic/beds', { image: 'registry.clinic.example/beds:2.1.0', port: 8080, replicas: 2 }),
      thing('policy/v1', 'PodDisruptionBudget', 'clinic/records', { spec: { maxUnavailable: 1, selector: { matchLabels: { app: 'records' } } } }),
    );
    await settle();
    await at('41m');
    behave(/clinic\/lab-link/, unconfigured('41m', "couldn't find key api-token in Secret clinic/lab-link"));
    const renewed = {
      ...link.spec.template,
      metadata: { ...link.spec.template.metadata, annotations: { 'kubectl.kubernetes.io/restartedAt': '2026-12-01T06:17:00Z' } },
    };
    await apply(secret('clinic/lab-link', { user: 'ward', api_token: 'not-shown' }), { ...link, spec: { ...link.spec, template: renewed } });
  },
  ask: ['describe pods -n clinic', 'describe deploy,svc,secret,cm -n clinic'],
  logs: {
    'clinic/records-':
      '{start} records 8.0.2 on :8080\n{40m} WARN laboratory: http://lab-link:2575: connection refused\n{1m} WARN laboratory: 23 results are waiting',
    'clinic/records-db-0': '{start log}.912 UTC [1] LOG:  database system is ready to accept connections',
    'clinic/beds-': '{start} beds 2.1.0 on :8080\n{9m} 141 of 160 beds taken',
  },
};
