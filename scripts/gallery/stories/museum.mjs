// A museum: the audio guide was renamed in its chart, and its Service still looks for the old label.
import { claim, daemonSet, deployment, http, ingress, namespaces, service, thing } from '../objects.mjs';
import { kubeadm, storageClass } from '../platforms.mjs';
import { restarted } from '../states.mjs';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-10-17T08:06:00Z',
  age: '401d',
  upgraded: '40d',
  platform: kubeadm(
    [
      { name: 'vault', ip: '172.16.4.10', cpu: 4, memory: 8, roles: ['control-plane'] },
      { name: 'gallery-east', ip: '172.16.4.21', cpu: 8, memory: 16 },
      { name: 'gallery-west', ip: '172.16.4.22', cpu: 8, memory: 16 },
    ],
    { network: 'flannel' },
  ),
  async play({ at, apply, behave, remove, settle }) {
    behave(/kube-scheduler|kube-controller/, restarted('33d', 3, { code: 1 }));
    const labels = { 'app.kubernetes.io/name': 'audioguide', 'app.kubernetes.io/instance': 'museum' };
    const guide = (/** @type {Record<string, string>} */ labels, /** @type {string} */ version) =>
      deployment('visitors/audio-guide', {
        ...{ name: 'guide', image: `harbor.museum.example/visitors/audio-guide:${version}`, port: { http: 8090 }, replicas: 2, labels },
        ...{ readinessProbe: http('/', 'http'), env: { LANGUAGES: 'en,fr,zh,ar' }, requests: 'cpu=50m,memory=128Mi' },
      });
    await apply(
      namespaces('visitors', 'edge', 'archive'),
      storageClass('nfs', 'nfs.csi.k8s.io', true),
      thing('networking.k8s.io/v1', 'IngressClass', 'haproxy', { spec: { controller: 'haproxy.org/ingress-controller/haproxy' } }),
      daemonSet('edge/haproxy-ingress', { image: 'haproxytech/kubernetes-ingress:3.1.14', port: { http: 8080 }, pod: { hostNetwork: true } }),
      guide({ ...labels, 'app.kubernetes.io/name': 'audio-guide' }, '4.3.1'),
      service('visitors/audio-guide', 80, 'http', { selector: { ...labels, 'app.kubernetes.io/name': 'audio-guide' } }),
      ...[deployment('visitors/floor-plan', { image: 'nginx:1.29.4', port: 80 }), service('visitors/floor-plan', 80)],
      ...[
        ingress('visitors/audio-guide', 'guide.museum.example', 'audio-guide', 80, 'haproxy'),
        ingress('visitors/floor-plan', 'plan.museum.example', 'floor-plan', 80, 'haproxy'),
      ],
      claim('archive/scans', '500Gi'),
      deployment('archive/viewer', {
        ...{ image: 'harbor.museum.example/archive/viewer:1.7.0', port: 8182, volumeMounts: [{ name: 'scans', mountPath: '/scans', readOnly: true }] },
        pod: { volumes: [{ name: 'scans', persistentVolumeClaim: { claimName: 'scans' } }] },
      }),
      service('archive/viewer', 8182),
    );
    await settle();
    await at('14h');
    await remove('Deployment', 'visitors/audio-guide');
    await settle();
    await apply(guide(labels, '5.0.0'));
  },
  ask: ['describe pods -n visitors', 'describe deploy,svc,ingress -n visitors', 'describe pods -n archive', 'get pods -n visitors --show-labels'],
  logs: {
    'visitors/audio-guide-': `
{14h} audio guide 5.0.0, 212 works in 4 languages
{14h} listening on 0.0.0.0:8090`,
    'visitors/floor-plan-': `
IP(edge/haproxy-) - - [{7m web}] "GET /ground-floor.svg HTTP/1.1" 200 88121 "-" "Mozilla/5.0"`,
    'archive/viewer-': `
{start} IIIF image server 1.7.0 on port 8182
{21m} WARN slow read: /scans/1911/map-07.tif took 1.9 s`,
    'edge/haproxy-ingress-': `
{6m log} visitors_svc_audio-guide_http/<NOSRV> 0/-1/-1/-1/0 503 217 - - SC-- 3/3/0/0/0 0/0 "GET /start HTTP/1.1"
{5m log} visitors_svc_floor-plan_http/SRV_1 0/0/1/2/3 200 88364 - - ---- 3/3/0/0/0 0/0 "GET /ground-floor.svg HTTP/1.1"`,
  },
};
