// A town hall: one of three control-plane machines was skipped when the certificates were renewed, and its certificates have expired.
import { http, ingress, namespaces, served, service, statefulSet } from '../objects.mjs';
import { kubeadm, traefik } from '../platforms.mjs';
import { crashing, restarted, unready } from '../states.mjs';

/** The versions of a year ago. */
const built = { os: 'Ubuntu 24.04.3 LTS', kernel: '6.8.0-87-generic', runtime: 'containerd://2.1.5' };

const platform = kubeadm(
  [
    ...['east', 'north', 'west'].map((it, i) => ({ ...built, name: `hall-${it}`, ip: `10.44.0.1${i + 1}`, cpu: 4, memory: 16, roles: ['control-plane'] })),
    ...[1, 2].map((it) => ({ ...built, name: `desk-${it}`, ip: `10.44.0.2${it}`, cpu: 8, memory: 32 })),
  ],
  { version: 'v1.34.2', address: 'https://10.44.0.10:6443' },
);

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-11-17T07:26:00Z',
  age: '364d20h30m',
  platform,
  async play({ at, apply, behave, settle, remove, mirror }) {
    behave(/passports-/, restarted('23d', 1, { code: 1 }));
    await apply(
      namespaces('citizens', 'registry'),
      traefik(),
      served('citizens/appointments', { image: 'registry.townhall.example/appointments:3.9.0', port: 8080, replicas: 2, readinessProbe: http('/ready', 8080) }),
      served('citizens/passports', { image: 'registry.townhall.example/passports:6.2.1', port: 8080, replicas: 2 }),
      ingress('citizens/appointments', 'visit.townhall.example', 'appointments', 80, 'traefik'),
      statefulSet('registry/births', { image: 'postgres:17.7', port: 5432 }),
      service('registry/births', 5432),
    );
    await settle();
    await at('48d');
    const renewed = (platform.files ?? []).filter((it) => it.node !== 'hall-west');
    for (const { node, pod } of renewed) await remove('Pod', `kube-system/${pod.metadata.name}-${node}`);
    await settle();
    for (const { node, pod } of renewed) await mirror(node, pod);
    await settle();
    await at('52m');
    behave(/kube-apiserver-hall-west/, crashing('52m', { container: 'kube-apiserver', ran: '22s' }));
    behave(/etcd-hall-west/, unready('51m', 'HTTP probe failed with statuscode: 503', '1s'));
  },
  ask: ['describe pods -n kube-system -l tier=control-plane', 'describe pods -n citizens', 'describe svc,deploy,ingress -n citizens'],
  logs: {
    'kube-system/kube-apiserver-hall-west': `
I{2m klog}       1 options.go:263] external host was not specified, using 10.44.0.13
W{2m klog}       1 logging.go:55] [core] [Channel #1 SubChannel #3]grpc: addrConn.createTransport failed to connect to {Addr: "127.0.0.1:2379", ServerName: "127.0.0.1:2379", }. Err: connection error: desc = "transport: authentication handshake failed: tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-11-17T07:23:51Z is after 2026-11-17T06:33:40Z"
F{1m klog}       1 instance.go:233] Error creating leases: error creating storage factory: context deadline exceeded`,
    'kube-system/etcd-hall-west': `
{"level":"warn","ts":"{50s}","caller":"embed/config_logging.go:188","msg":"rejected connection on peer endpoint","remote-addr":"10.44.0.11:51320","server-name":"","error":"remote error: tls: bad certificate"}
{"level":"warn","ts":"{40s}","caller":"embed/config_logging.go:188","msg":"rejected connection on peer endpoint","remote-addr":"10.44.0.12:40418","server-name":"","error":"remote error: tls: bad certificate"}
{"level":"warn","ts":"{31s}","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"6f1c2a90d7be4583","rtt":"0s","error":"remote error: tls: expired certificate"}`,
    'kube-system/kube-apiserver-hall-east': 'I{start klog}       1 secure_serving.go:211] Serving securely on [::]:6443',
    'citizens/appointments-': '{start} appointments 3.9.0 on :8080\n{1m} 14 visitors have an appointment today',
    'citizens/passports-': '{start} passports 6.2.1 on :8080',
  },
};
