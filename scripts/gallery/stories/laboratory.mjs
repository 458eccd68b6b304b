// A laboratory: the machines for sequencing are kept free by a taint, which the new workflow does not tolerate.
import { deployment, http, namespaces, served, service, statefulSet, thing } from '../objects.mjs';
import { kubeadm } from '../platforms.mjs';
import { restarted } from '../states.mjs';

const registry = 'registry.genelab.example';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-11-26T16:09:00Z',
  age: '144d',
  platform: kubeadm(
    [
      { name: 'bench-0', ip: '10.33.0.10', cpu: 8, memory: 32, roles: ['control-plane'] },
      ...[1, 2].map((it) => ({ name: `bench-${it}`, ip: `10.33.0.1${it}`, cpu: 16, memory: 64 })),
      ...[1, 2].map((it) => ({
        ...{ name: `sequencer-${it}`, ip: `10.33.0.2${it}`, cpu: 64, memory: 512, disk: 4000, labels: { pool: 'sequencing' } },
        taints: [{ key: 'dedicated', value: 'sequencing', effect: 'NoSchedule' }],
      })),
    ],
    { network: 'cilium' },
  ),
  async play({ at, apply, behave, settle }) {
    behave(/samples-/, restarted('12d', 1, { code: 143 }));
    const tolerations = [{ key: 'dedicated', operator: 'Equal', value: 'sequencing', effect: 'NoSchedule' }];
    await apply(
      namespaces('genomes', 'office'),
      deployment('genomes/basecaller', {
        image: `${registry}/basecaller:5.1.0`,
        replicas: 2,
        requests: 'cpu=16,memory=128Gi',
        pod: { nodeSelector: { pool: 'sequencing' }, tolerations },
      }),
      served('genomes/samples', { image: `${registry}/samples:2.6.0`, port: 8080, replicas: 2, readinessProbe: http('/ready', 8080) }),
      statefulSet('genomes/minio', { image: 'quay.io/minio/minio:RELEASE.2025-09-07T16-13-09Z', port: 9000 }),
      service('genomes/minio', 9000),
      served('office/wiki', { image: 'requarks/wiki:2.5', port: 3000 }),
    );
    await settle();
    await at('44m');
    await apply(
      thing('batch/v1', 'Job', 'genomes/align-run-118', {
        spec: {
          ...{ parallelism: 2, completions: 2 },
          template: {
            spec: {
              ...{ restartPolicy: 'Never', nodeSelector: { pool: 'sequencing' } },
              containers: [{ name: 'align', image: `${registry}/align:0.7.19`, resources: { requests: { cpu: '24', memory: '96Gi' } } }],
            },
          },
        },
      }),
    );
  },
  ask: ['describe pods -n genomes', 'describe job,deploy,sts,svc -n genomes', 'get nodes --show-labels'],
  logs: {
    'genomes/basecaller-': '{start} basecaller 5.1.0, 16 threads\n{50m} run 118: all bases called, handed to align-run-118',
    'genomes/samples-': '{12d} samples 2.6.0 on :8080\n{46m} run 118: 96 samples',
    'genomes/minio-0': '{start} API: http://ADDRESS:9000\n{48m} 1 bucket, 118 runs',
    'office/wiki-': '{start} wiki on :3000',
  },
};
