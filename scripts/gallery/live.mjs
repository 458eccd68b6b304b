// A story as a live cluster for kubectl: its API server with an audit log, the kubelets' log endpoint, and accounts for one namespace.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer as plain } from 'node:http';
import { createServer as secure } from 'node:https';
import { tmpdir } from 'node:os';
import { clock } from './clock.mjs';
import { logs } from './logs.mjs';
import { thing } from './objects.mjs';
import { USERS } from './servers.mjs';
import { perform } from './stage.mjs';

/** @typedef {{ verb: string, requestURI: string, objectRef?: { resource: string, namespace?: string } }} AuditEvent */

/**
 * Plays a story and leaves its cluster running.
 * @param {string} name of a file in stories/
 */
export async function live(name) {
  /** @type {import('./stage.mjs').Story} */
  const story = (await import(`./stories/${name}.mjs`)).default;
  const folder = mkdtempSync(`${tmpdir()}/live-`);
  const write = (/** @type {string} */ file, /** @type {object} */ content) => {
    writeFileSync(`${folder}/${file}`, JSON.stringify(content));
    return `${folder}/${file}`;
  };
  /** @type {ReturnType<typeof logs>} */
  let written = [];
  const tunnel = await kubelets(folder, () => written);
  // The nodes' addresses are made up. Everything that the API server sends into the cluster goes to the tunnel instead.
  const connection = { proxyProtocol: 'HTTPConnect', transport: { uds: { udsName: `${folder}/tunnel` } } };
  const egress = { apiVersion: 'apiserver.k8s.io/v1beta1', kind: 'EgressSelectorConfiguration', egressSelections: [{ name: 'cluster', connection }] };
  const policy = { apiVersion: 'audit.k8s.io/v1', kind: 'Policy', rules: [{ level: 'Metadata', users: Object.values(USERS) }] };
  const stage = await perform(story, {
    'egress-selector-config-file': write('egress.json', egress),
    'audit-policy-file': write('policy.json', policy),
    'audit-log-path': `${folder}/audit.log`,
  });
  // The stories' kubelets can be newer than the real API server, which would be a fault of its own.
  const { gitVersion } = await stage.servers.ask('GET', '/version');
  for (const { metadata, status } of await stage.list('Node')) {
    const kubeletVersion = status.nodeInfo.kubeletVersion.replace(/^v[\d.]+/, gitVersion);
    await stage.change('Node', metadata.name, { status: { nodeInfo: { kubeletVersion } } }, '/status');
  }
  written = logs(story, await stage.list('Pod'), clock(stage.time.present(), story.age));

  return {
    stage,
    /**
     * Grants a role to a user and returns the path of a kubeconfig. Only the requests of these users are audited.
     * @param {keyof typeof USERS} role a ClusterRole
     * @param {string} [namespace] limits the role to this namespace, which the kubeconfig then selects
     */
    async account(role, namespace) {
      const [user, apiGroup] = [USERS[role], 'rbac.authorization.k8s.io'];
      const grant = { roleRef: { apiGroup, kind: 'ClusterRole', name: role }, subjects: [{ apiGroup, kind: 'User', name: user }] };
      await stage.apply(
        namespace ? thing(`${apiGroup}/v1`, 'RoleBinding', `${namespace}/${user}`, grant) : thing(`${apiGroup}/v1`, 'ClusterRoleBinding', user, grant),
      );
      const config = JSON.parse(readFileSync(stage.servers.config, 'utf8'));
      config.users[0].user.token = `token-of-${user}`;
      config.contexts = [{ name, context: { ...config.contexts[0].context, namespace } }];
      return write(`${user}-${namespace ?? 'all'}.kubeconfig`, { ...config, 'current-context': name });
    },
    /** @returns {AuditEvent[]} */
    audit: () =>
      readFileSync(`${folder}/audit.log`, 'utf8')
        .split('\n')
        .filter(Boolean)
        .map((line) => JSON.parse(line)),
    async stop() {
      await stage.servers.stop();
      tunnel.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/**
 * Answers the API server's requests for container logs, behind an HTTP CONNECT proxy on a Unix socket.
 * @param {string} folder
 * @param {() => ReturnType<typeof logs>} written
 */
async function kubelets(folder, written) {
  const [key, cert] = [`${folder}/kubelet.key`, `${folder}/kubelet.crt`];
  execFileSync('openssl', ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-subj', '/CN=kubelet', '-keyout', key, '-out', cert], { stdio: 'ignore' });
  const kubelet = secure({ key: readFileSync(key), cert: readFileSync(cert) }, (request, response) => {
    const url = new URL(request.url ?? '', 'https://kubelet');
    const [endpoint, namespace, pod, container] = url.pathname.split('/').slice(1);
    if (endpoint !== 'containerLogs') return void response.writeHead(404).end();
    const own = written().filter((it) => it.namespace === namespace && it.pod === pod && (it.container ?? container) === container);
    // While a container waits for its restart, the current log is that of its previous run.
    response.end((own.find((it) => it.previous === url.searchParams.has('previous')) ?? own[0])?.text);
  });
  const tunnel = plain().on('connect', (_request, socket) => {
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    kubelet.emit('connection', socket);
  });
  await once(tunnel.listen(`${folder}/tunnel`), 'listening');
  return tunnel;
}
