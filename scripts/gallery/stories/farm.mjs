// A farm: the feeding robot looks up its herd in ConfigMaps, and its ServiceAccount may only read pods.
import { configMap, deployment, http, namespaces, served, thing } from '../objects.mjs';
import { k3s } from '../platforms.mjs';
import { restarted, unready } from '../states.mjs';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-10-08T04:55:00Z',
  age: '12d',
  platform: k3s([{ name: 'barn', ip: '192.168.8.2', cpu: 4, memory: 8 }], { traefik: false }),
  async play({ at, apply, behave, settle }) {
    behave(/milk-tank/, restarted('10h', 1, { code: 255, reason: 'Unknown' }));
    const rbac = 'rbac.authorization.k8s.io/v1';
    const feeder = (/** @type {string} */ tag) =>
      served('farm/feeder', {
        ...{ image: `meadow/feeder:${tag}`, port: 8080, readinessProbe: http('/herds', 8080), pod: { serviceAccountName: 'feeder' } },
        more: { strategy: { type: 'Recreate' } },
      });
    await apply(
      namespaces('farm'),
      thing('v1', 'ServiceAccount', 'farm/feeder', {}),
      thing(rbac, 'Role', 'farm/feeder', { rules: [{ apiGroups: [''], resources: ['pods'], verbs: ['get', 'list', 'watch'] }] }),
      thing(rbac, 'RoleBinding', 'farm/feeder', {
        roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'feeder' },
        subjects: [{ kind: 'ServiceAccount', name: 'feeder', namespace: 'farm' }],
      }),
      configMap('farm/herd-young', { cows: '31', kilos: '9' }),
      configMap('farm/herd-milking', { cows: '84', kilos: '22' }),
      served('farm/milk-tank', { image: 'meadow/milk-tank:1.2', port: 8080 }),
      feeder('1.9.4'),
      deployment('farm/stable-door', { image: 'meadow/stable-door:0.9.3' }),
    );
    await settle();
    await at('55m');
    behave(/farm\/feeder/, unready('54m', 'HTTP probe failed with statuscode: 500'));
    await apply(feeder('2.0.0'));
  },
  ask: ['describe pods -n farm', 'describe role,rolebinding,sa -n farm', 'describe deploy,svc,cm -n farm'],
  logs: {
    'farm/feeder-': `
{54m} feeder 2.0.0: herds are now kept in ConfigMaps
{54m} ERROR configmaps is forbidden: User "system:serviceaccount:farm:feeder" cannot list resource "configmaps" in API group "" in the namespace "farm"
{1m} ERROR configmaps is forbidden: User "system:serviceaccount:farm:feeder" cannot list resource "configmaps" in API group "" in the namespace "farm"`,
    'farm/milk-tank-': '{10h} milk tank on :8080\n{10m} 3.8 °C, 2,140 litres',
    'farm/stable-door-': '{9h} door closed\n{16m} door opens at 05:10',
  },
};
