// A university: the course wants twenty notebooks, and the quota of its namespace is used up after twelve.
import { claim, http, namespaces, served, thing } from '../objects.mjs';
import { kubeadm, storageClass } from '../platforms.mjs';
import { restarted } from '../states.mjs';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-10-13T08:18:00Z',
  age: '205d',
  upgraded: '54d',
  platform: kubeadm([
    { name: 'campus-cp', ip: '10.12.0.1', cpu: 8, memory: 32, roles: ['control-plane'] },
    ...['newton', 'noether', 'turing', 'hopper'].map((it, i) => ({ name: it, ip: `10.12.1.${i + 1}`, cpu: 32, memory: 256 })),
  ]),
  async play({ at, apply, behave, settle, change }) {
    behave(/physics/, restarted('30h', 1, { code: 137, reason: 'OOMKilled' }));
    const quota = (/** @type {string} */ of, /** @type {object} */ hard) => thing('v1', 'ResourceQuota', `${of}/course`, { spec: { hard } });
    const notebook = { image: 'quay.io/jupyter/scipy-notebook:2026-09-28', port: 8888, requests: 'cpu=1,memory=4Gi', limits: 'cpu=2,memory=8Gi' };
    await apply(
      namespaces('statistics-1', 'physics-3', 'grading'),
      storageClass('longhorn', 'driver.longhorn.io', true),
      quota('statistics-1', { 'requests.cpu': '12', 'requests.memory': '64Gi', pods: '40' }),
      quota('physics-3', { 'requests.cpu': '20', 'requests.memory': '96Gi', pods: '40' }),
      ...[
        served('physics-3/notebook', { ...notebook, replicas: 6 }),
        served('statistics-1/notebook', { ...notebook, replicas: 8, readinessProbe: http('/api', 8888) }),
      ],
      claim('grading/hand-ins', '100Gi'),
      served('grading/nbgrader', {
        ...{ image: 'registry.campus.example/nbgrader:0.9.5', port: 8000, volumeMounts: [{ name: 'hand-ins', mountPath: '/exchange' }] },
        pod: { volumes: [{ name: 'hand-ins', persistentVolumeClaim: { claimName: 'hand-ins' } }] },
      }),
    );
    await settle();
    await at('17m');
    await change('Deployment', 'statistics-1/notebook', { spec: { replicas: 20 } });
  },
  ask: ['describe quota -A', 'describe deploy,rs,svc -n statistics-1', 'describe pods -n statistics-1', 'describe deploy -n physics-3'],
  logs: {
    'statistics-1/notebook-': '[I {15m log}.204 ServerApp] Jupyter Server 2.17.0 is running at: http://localhost:8888/lab',
    'physics-3/notebook-': '[I {30h log}.118 ServerApp] Jupyter Server 2.17.0 is running at: http://localhost:8888/lab',
    'grading/nbgrader-': '{9d} 211 hand-ins collected',
  },
};
