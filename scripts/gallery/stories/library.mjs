// A library: the catalogue was installed without a namespace, so it landed in default, where its Ingress does not look.
import { configMap, deployment, http, ingress, namespaces, served, service, thing } from '../objects.mjs';
import { kubeadm } from '../platforms.mjs';
import { restarted } from '../states.mjs';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-10-20T12:33:00Z',
  age: '251d',
  upgraded: '47d',
  platform: kubeadm([
    { name: 'stacks-0', ip: '10.5.8.10', cpu: 4, memory: 16, roles: ['control-plane'] },
    { name: 'stacks-1', ip: '10.5.8.11', cpu: 8, memory: 32 },
    { name: 'stacks-2', ip: '10.5.8.12', cpu: 8, memory: 32 },
  ]),
  async play({ at, apply, behave, settle }) {
    behave(/opening-hours/, restarted('5d', 1, { code: 143 }));
    const image = (/** @type {string} */ it) => `quay.io/citylibrary/${it}`;
    await apply(
      namespaces('library', 'ingress-nginx'),
      thing('networking.k8s.io/v1', 'IngressClass', 'nginx', { spec: { controller: 'k8s.io/ingress-nginx' } }),
      deployment('ingress-nginx/ingress-nginx-controller', {
        name: 'controller',
        image: 'registry.k8s.io/ingress-nginx/controller:v1.14.1',
        port: { http: 80, https: 443 },
      }),
      service('ingress-nginx/ingress-nginx-controller', [{ name: 'http', port: 80, targetPort: 'http', nodePort: 30080 }], undefined, { type: 'NodePort' }),
      served('library/opening-hours', { image: image('opening-hours:1.3.0'), port: 8080 }),
      served('library/loans', { image: image('loans:14.2.1'), port: 8080, replicas: 2, readinessProbe: http('/q/health/ready', 8080) }),
      configMap('library/search', { synonyms: 'novel, fiction\nmap, atlas\n' }),
      ...['opening-hours', 'loans'].map((it) => ingress(`library/${it}`, `${it}.library.example`, it, 80, 'nginx')),
    );
    await settle();
    await at('3h');
    await apply(
      configMap('default/search', { synonyms: 'novel, fiction\nmap, atlas\n' }),
      served('default/catalogue', { image: image('catalogue:7.0.0'), port: 8080, replicas: 2, readinessProbe: http('/ready', 8080) }),
      ingress('library/catalogue', 'catalogue.library.example', 'catalogue', 80, 'nginx'),
    );
  },
  ask: ['describe ingress,svc,deploy -n library', 'describe pods -n library', 'describe pods,svc,deploy -n default'],
  logs: {
    'default/catalogue-': '{3h} catalogue 7.0.0: 612480 titles\n{3h} ready on :8080',
    'library/loans-': '{start} loans 14.2.1 ready on :8080\n{6m} 14 books returned',
    'library/opening-hours-': '{5d} opening hours on :8080',
    'ingress-nginx/ingress-nginx-controller-': `
W{3h klog}       7 controller.go:1126] Error obtaining Endpoints for Service "library/catalogue": no object matching key "library/catalogue" in local store
10.244.1.1 - - [{4m web}] "GET /search?q=tides HTTP/1.1" 503 190 "-" "Mozilla/5.0" 471 0.000 [library-catalogue-80] [] - - - -
10.244.1.1 - - [{3m web}] "GET /my HTTP/1.1" 200 7713 "-" "Mozilla/5.0" 489 0.014 [library-loans-80] [] IP(library/loans-):8080 7713 0.014 200`,
  },
};
