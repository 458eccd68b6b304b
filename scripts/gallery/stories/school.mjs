// A school: twelve examination rooms are needed, and each requests a whole CPU.
import { deployment, http, namespaces, served, service, statefulSet, thing } from '../objects.mjs';
import { kubeadm } from '../platforms.mjs';
import { restarted } from '../states.mjs';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-12-07T07:48:00Z',
  age: '97d',
  platform: kubeadm(
    [
      { name: 'schoolserver', ip: '10.1.0.2', cpu: 4, memory: 16, roles: ['control-plane'] },
      { name: 'lab-a', ip: '10.1.0.21', cpu: 4, memory: 16 },
      { name: 'lab-b', ip: '10.1.0.22', cpu: 4, memory: 16 },
    ],
    { network: 'flannel' },
  ),
  async play({ at, apply, behave, settle, change }) {
    behave(/moodle/, restarted('21d', 1));
    await apply(
      namespaces('exams', 'learning'),
      statefulSet('learning/mariadb', { image: 'mariadb:11.8', port: 3306, requests: 'cpu=250m,memory=1Gi' }),
      service('learning/mariadb', 3306),
      served('learning/moodle', { image: 'bitnamilegacy/moodle:5.0', port: 8080, requests: 'cpu=500m,memory=1Gi', env: { MOODLE_DATABASE_HOST: 'mariadb' } }),
      served('exams/registration', { image: 'registry.school.example/exams/registration:2.2.0', port: 5000, requests: 'cpu=100m,memory=128Mi' }),
      served('exams/room', {
        image: 'registry.school.example/exams/room:6.1.3',
        port: 8000,
        replicas: 2,
        requests: 'cpu=1,memory=512Mi',
        limits: 'cpu=1,memory=1Gi',
        readinessProbe: http('/login', 8000),
      }),
      deployment('exams/proctor', { image: 'registry.school.example/exams/proctor:1.4.0', requests: 'cpu=100m,memory=256Mi' }),
      thing('batch/v1', 'CronJob', 'learning/moodle-cron', {
        spec: {
          schedule: '*/30 * * * *',
          suspend: false,
          jobTemplate: { spec: { template: { spec: { restartPolicy: 'OnFailure', containers: [{ name: 'cron', image: 'bitnamilegacy/moodle:5.0' }] } } } },
        },
      }),
    );
    await settle();
    await at('18m');
    await change('Deployment', 'exams/room', { spec: { replicas: 12 } });
  },
  ask: ['describe pods -n exams', 'describe deploy,svc -n exams', 'describe pods -n learning'],
  logs: {
    'exams/room-': '{start} examination room 6.1.3, 30 seats\n{17m} 30 of 30 seats taken\n{3m} waiting list: 64',
    'exams/registration-': '{17m} class 12b registered, 28 students\n{16m} class 12c registered, 27 students\n{3m} ERROR no free seat for 211 students',
    'exams/proctor-': '{17m} watching 2 rooms',
    'learning/moodle-': '{start} Apache/2.4 configured, resuming normal operations\n{4m} 10.244.1.1 - "GET /login/index.php" 200',
    'learning/mariadb-': '{start log} 0 [Note] mariadbd: ready for connections. port: 3306',
  },
};
