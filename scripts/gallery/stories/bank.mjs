// A bank: the policy after an audit lets payments reach the ledger's database, but no DNS server.
import { deployment, http, namespaces, served, service, statefulSet, thing } from '../objects.mjs';
import { kubeadm } from '../platforms.mjs';
import { restarted, unready } from '../states.mjs';

const registry = 'artifacts.bank.example';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-11-10T14:20:00Z',
  age: '812d',
  upgraded: '97d',
  platform: kubeadm(
    [
      ...[1, 2, 3].map((it) => ({ name: `vault-cp${it}`, ip: `10.250.1.1${it}`, cpu: 4, memory: 16, roles: ['control-plane'] })),
      ...[1, 2, 3].map((it) => ({ name: `vault-w${it}`, ip: `10.250.1.2${it}`, cpu: 16, memory: 64 })),
    ],
    { address: 'https://k8s.bank.example:6443' },
  ),
  async play({ at, apply, behave, settle }) {
    behave(/fraud-/, restarted('3d', 2, { code: 1 }));
    const ready = { port: 8443, readinessProbe: { ...http('/ready', 8443), timeoutSeconds: 2 }, requests: 'cpu=250m,memory=512Mi' };
    const policy = (/** @type {string} */ at, /** @type {object} */ spec) => thing('networking.k8s.io/v1', 'NetworkPolicy', at, { spec });
    await apply(
      namespaces('payments', 'ledger', 'fraud'),
      statefulSet('ledger/postgres', { image: `${registry}/postgres:17.7`, port: 5432, replicas: 2 }),
      service('ledger/postgres', 5432),
      served('payments/transfers', { image: `${registry}/transfers:22.8.1`, replicas: 3, ...ready, env: { LEDGER: 'postgres.ledger.svc.cluster.local:5432' } }),
      served('payments/cards', { image: `${registry}/cards:18.0.0`, replicas: 3, ...ready, env: { LEDGER: 'postgres.ledger.svc.cluster.local:5432' } }),
      deployment('fraud/fraud-scores', { image: `${registry}/fraud-scores:6.6.0`, replicas: 2 }),
      policy('ledger/only-payments', {
        podSelector: {},
        policyTypes: ['Ingress'],
        ingress: [{ from: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'payments' } } }], ports: [{ port: 5432 }] }],
      }),
    );
    await settle();
    await at('19m');
    await apply(
      policy('payments/audit-2026-17', {
        ...{ podSelector: {}, policyTypes: ['Egress'] },
        egress: [{ to: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'ledger' } } }], ports: [{ port: 5432, protocol: 'TCP' }] }],
      }),
    );
    behave(/payments\//, unready('18m', 'HTTP probe failed with statuscode: 503'));
  },
  ask: ['describe netpol -A', 'describe pods -n payments', 'describe svc,deploy -n payments', 'describe svc,sts -n ledger'],
  logs: {
    'payments/transfers-': `
{20m} transfer 7741902 booked
{18m} ERROR ledger: dial tcp: lookup postgres.ledger.svc.cluster.local on 10.96.0.10:53: read udp ADDRESS:41922->10.96.0.10:53: i/o timeout
{1m} ERROR ledger: dial tcp: lookup postgres.ledger.svc.cluster.local on 10.96.0.10:53: read udp ADDRESS:50713->10.96.0.10:53: i/o timeout`,
    'payments/cards-':
      '{2m} ERROR ledger: dial tcp: lookup postgres.ledger.svc.cluster.local on 10.96.0.10:53: read udp ADDRESS:38114->10.96.0.10:53: i/o timeout',
    'ledger/postgres-':
      '{start log}.410 UTC [1] LOG:  database system is ready to accept connections\n{4m log}.013 UTC [30] LOG:  checkpoint complete: wrote 12 buffers (0.1%)',
    'fraud/fraud-scores-': '{3d} model of November loaded\n{1m} 0 payments per second (expected: 140)',
  },
};
