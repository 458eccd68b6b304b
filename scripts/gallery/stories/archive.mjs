// A town archive: the scanner's claim names no StorageClass, and the cluster has no default.
import { claim, deployment, namespaces, served, service, statefulSet, thing } from '../objects.mjs';
import { kubeadm, storageClass } from '../platforms.mjs';
import { restarted } from '../states.mjs';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-09-16T13:25:00Z',
  age: '76d',
  platform: kubeadm(
    [
      { name: 'parchment', ip: '10.66.0.2', cpu: 4, memory: 16, roles: ['control-plane'] },
      { name: 'papyrus', ip: '10.66.0.3', cpu: 8, memory: 32 },
      { name: 'vellum', ip: '10.66.0.4', cpu: 8, memory: 32 },
    ],
    { network: 'cilium' },
  ),
  async play({ at, apply, behave, settle }) {
    behave(/meilisearch/, restarted('9d', 1));
    const mount = (/** @type {string} */ name, /** @type {string} */ mountPath) => ({
      volumeMounts: [{ name, mountPath }],
      pod: { volumes: [{ name, persistentVolumeClaim: { claimName: name } }] },
    });
    await apply(
      namespaces('archive', 'rook'),
      ...[storageClass('ceph-block', 'rook-ceph.rbd.csi.ceph.com'), storageClass('ceph-files', 'rook-ceph.cephfs.csi.ceph.com')],
      deployment('rook/rbd-provisioner', { name: 'csi-provisioner', image: 'registry.k8s.io/sig-storage/csi-provisioner:v6.1.0', replicas: 2 }),
      ...[claim('archive/index', '50Gi', 'ceph-block'), claim('archive/originals', '2Ti', 'ceph-files', 'ReadWriteMany')],
      statefulSet('archive/meilisearch', { image: 'getmeili/meilisearch:v1.29', port: 7700, ...mount('index', '/meili_data') }),
      service('archive/meilisearch', 7700),
      served('archive/reading-room', {
        image: 'registry.town.example/archive/reading-room:3.8.0',
        port: 8080,
        replicas: 2,
        ...mount('originals', '/originals'),
      }),
    );
    await settle();
    await at('51m');
    await apply(
      claim('archive/inbox', '100Gi'),
      served('archive/scanner', { image: 'registry.town.example/archive/scanner:1.0.0', port: 9100, ...mount('inbox', '/inbox') }),
      thing('v1', 'ConfigMap', 'archive/scanner', { data: { resolution: '600', colour: 'yes' } }),
    );
  },
  ask: ['describe pods -n archive', 'describe pvc,deploy,sts,svc -n archive', 'describe sc'],
  logs: {
    'archive/reading-room-': '{start} reading room 3.8.0 on :8080\n{30m} 12 readers\n{5m} WARN inbox: http://scanner:9100: connection refused',
    'archive/meilisearch-0': '{9d} INFO actix_server::builder: starting 8 workers\n{44m} INFO index "records": 1,204,118 documents',
    'rook/rbd-provisioner-': 'I{start klog}       1 controller.go:860] Starting provisioner controller rook-ceph.rbd.csi.ceph.com',
  },
};
