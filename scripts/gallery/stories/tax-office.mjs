// A tax office: the forms service needs a minute and a half to start; its liveness probe gives it thirty-five seconds.
import { http, ingress, namespaces, served, service, statefulSet } from '../objects.mjs';
import { kubeadm, traefik } from '../platforms.mjs';
import { crashing, restarted } from '../states.mjs';

const registry = 'nexus.taxoffice.example:8443';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-10-30T10:05:00Z',
  age: '720d',
  upgraded: '71d',
  platform: kubeadm([
    {
      name: 'tax-master-1',
      ip: '10.200.10.11',
      cpu: 4,
      memory: 16,
      roles: ['control-plane'],
      os: 'Red Hat Enterprise Linux 9.7 (Plow)',
      kernel: '5.14.0-611.16.1.el9_7.x86_64',
    },
    ...[1, 2, 3].map((it) => ({
      name: `tax-worker-${it}`,
      ip: `10.200.10.2${it}`,
      cpu: 8,
      memory: 32,
      os: 'Red Hat Enterprise Linux 9.7 (Plow)',
      kernel: '5.14.0-611.16.1.el9_7.x86_64',
    })),
  ]),
  async play({ at, apply, behave, settle }) {
    behave(/assessment-/, restarted('13d', 2, { code: 143 }));
    const java = { port: 8080, requests: 'cpu=500m,memory=1Gi', limits: 'cpu=1,memory=2Gi' };
    await apply(
      namespaces('citizens', 'identity'),
      traefik(),
      served('citizens/assessment', { image: `${registry}/assessment:2026.3`, replicas: 2, ...java, readinessProbe: http('/actuator/health/readiness', 8080) }),
      served('citizens/appointments', { image: `${registry}/appointments:4.4.0`, replicas: 2, ...java }),
      statefulSet('identity/keycloak', { image: 'quay.io/keycloak/keycloak:26.4.7', replicas: 2, port: 8080 }),
      service('identity/keycloak', 8080),
    );
    await settle();
    await at('37m15s');
    const failed = (/** @type {string} */ probe) =>
      `${probe} probe failed: Get "http://ADDRESS:8080/actuator/health/${probe.toLowerCase()}": dial tcp ADDRESS:8080: connect: connection refused`;
    const said = [5, 15, 25, 35].flatMap((it) => [
      { ago: it * 1e3, reason: 'Unhealthy', message: failed('Readiness') },
      ...(it > 10 ? [{ ago: it * 1e3, reason: 'Unhealthy', message: failed('Liveness') }] : []),
    ]);
    const killed = { ago: 35e3, reason: 'Killing', message: 'Container forms failed liveness probe, will be restarted', type: 'Normal' };
    behave(/citizens\/forms/, crashing('37m13s', { ...{ container: 'forms', ready: false, code: 143, ran: '36s' }, said: [...said, killed] }));
    await apply(
      served('citizens/forms', {
        ...{ image: `${registry}/forms:2026.4`, replicas: 2, ...java, env: { JAVA_TOOL_OPTIONS: '-XX:MaxRAMPercentage=75' } },
        livenessProbe: http('/actuator/health/liveness', 8080, { initialDelaySeconds: 10, periodSeconds: 10, failureThreshold: 3 }),
        readinessProbe: http('/actuator/health/readiness', 8080),
      }),
      ingress('citizens/forms', 'forms.taxoffice.example', 'forms', 80, 'traefik'),
    );
  },
  ask: ['describe pods -n citizens', 'describe deploy,svc,ingress -n citizens', 'describe pods -n identity'],
  logs: {
    'citizens/forms-': `
{26s}  INFO 1 --- [forms] [main] FormsApplication : Starting FormsApplication v2026.4 using Java 25.0.1
{14s}  INFO 1 --- [forms] [main] TemplateStore    : Compiling 2,614 form templates
{3s}  INFO 1 --- [forms] [main] TemplateStore    : 512 of 2,614 compiled`,
    'citizens/forms-!': `
{6m2s}  INFO 1 --- [forms] [main] FormsApplication : Starting FormsApplication v2026.4 using Java 25.0.1
{5m50s}  INFO 1 --- [forms] [main] TemplateStore    : Compiling 2,614 form templates
{5m31s}  INFO 1 --- [forms] [main] TemplateStore    : 1,024 of 2,614 compiled
{5m28s}  INFO 1 --- [forms] [ionShutdownHook] FormsApplication : Shutdown requested, templates not compiled`,
    'citizens/assessment-':
      '{13d}  INFO 1 --- [assessment] [main] AssessmentApplication : Started AssessmentApplication in 21.3 seconds\n{4m}  INFO 1 --- [assessment] [nio-8080-exec-4] Notices : 3 notices sent',
    'citizens/appointments-': '{start}  INFO 1 --- [appointments] [main] AppointmentsApplication : Started AppointmentsApplication in 14.8 seconds',
    'identity/keycloak-': '{start} INFO  [io.quarkus] (main) Keycloak 26.4.7 on JVM started in 11.204s. Listening on: http://0.0.0.0:8080',
  },
};
