// A newspaper: the election page was installed with a tag that nobody pushed.
import { configMap, deployment, http, ingress, namespaces, served, thing } from '../objects.mjs';
import { kubeadm } from '../platforms.mjs';
import { restarted, unpullable } from '../states.mjs';

const registry = 'registry.morningpost.example/web';

/** @type {import('../stage.mjs').Story} */
export default {
  now: '2026-11-03T18:41:00Z',
  age: '163d',
  upgraded: '46d',
  platform: kubeadm(
    [
      { name: 'press-cp', ip: '10.30.0.5', cpu: 4, memory: 8, roles: ['control-plane'] },
      ...[11, 12, 13].map((it) => ({ name: `press-${it}`, ip: `10.30.0.${it}`, cpu: 8, memory: 32 })),
    ],
    { network: 'cilium' },
  ),
  async play({ at, apply, behave, event, list, settle }) {
    behave(/articles-/, restarted('8d', 1, { code: 137, reason: 'OOMKilled' }));
    const ready = { readinessProbe: http('/up', 8080), requests: 'cpu=200m,memory=256Mi' };
    await apply(
      namespaces('newsroom', 'website'),
      thing('networking.k8s.io/v1', 'IngressClass', 'cilium', { spec: { controller: 'cilium.io/ingress-controller' } }),
      served('website/front-page', { image: `${registry}/front-page:8.12.0`, port: 8080, replicas: 3, ...ready }),
      served('website/articles', { image: `${registry}/articles:8.11.4`, port: 8080, replicas: 3, limits: 'memory=1Gi', ...ready }),
      served('website/comments', { image: `${registry}/comments:3.0.7`, port: 8080, replicas: 2, ...ready }),
      ...['front-page', 'articles', 'comments'].map((it) =>
        ingress(`website/${it}`, `${it === 'front-page' ? 'www' : it}.morningpost.example`, it, 80, 'cilium'),
      ),
      served('newsroom/editor', { image: 'registry.morningpost.example/newsroom/editor:21.3', port: 8443, replicas: 2 }, 443),
      deployment('newsroom/wire-import', {
        image: 'registry.morningpost.example/newsroom/wire-import:4.0.1',
        env: { AGENCIES: 'north,south,overseas' },
        readinessProbe: { exec: { command: ['/app/ready'] } },
      }),
    );
    await settle();
    await at('52m');
    const wire = (await list('Pod')).find((it) => it.metadata.name.startsWith('wire-import'));
    if (wire)
      await event({ ...wire, kind: 'Pod' }, { reason: 'Unhealthy', message: 'Readiness probe failed: command timed out', count: 2, first: '52m', last: '51m' });
    await at('34m');
    const image = `${registry}/elections:2026.11.3`;
    const missing = `rpc error: code = NotFound desc = failed to pull and unpack image "${image}": failed to resolve reference "${image}": ${image}: not found`;
    behave(/website\/elections/, unpullable('34m', missing));
    await apply(
      configMap('website/elections', { 'counties.json': '{"counties": 42, "source": "https://results.example"}' }),
      served('website/elections', { image, port: 8080, replicas: 3, ...ready }),
      ingress('website/elections', 'elections.morningpost.example', 'elections', 80, 'cilium'),
    );
  },
  ask: ['describe pods -n website', 'describe deploy,svc,ingress -n website', 'describe pods -n newsroom'],
  logs: {
    'website/front-page-': `
{4h} front-page 8.12.0 ready on :8080
{12m} WARN teaser "elections" left out: http://elections: connection refused
{2m} WARN teaser "elections" left out: http://elections: connection refused`,
    'website/articles-': '{8d} articles 8.11.4 ready on :8080\n{5m} cache: 48211 articles, 91 % hits',
    'website/comments-': '{start} comments 3.0.7 ready on :8080\n{9m} 17 comments wait for a moderator',
    'newsroom/wire-import-': '{50m} agency overseas: timeout, next try in 60 s\n{49m} agency overseas: 14 reports\n{4m} agency north: 3 reports',
  },
};
