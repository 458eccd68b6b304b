// The base installations of the clusters: kubeadm, k3s and Amazon EKS.
import { configMap, container, daemonSet, deployment, service, thing } from './objects.mjs';

/** @typedef {import('./machine.mjs').Machine} Machine */
/** @typedef {import('./servers.mjs').Thing} Thing */

/**
 * @typedef {object} Platform
 * @property {Machine[]} machines
 * @property {Thing[]} objects
 * @property {{ node: string, pod: Thing }[]} [files] static pods
 * @property {string} address of the API
 * @property {object[]} [entry] where load balancers are reached
 * @property {boolean} [flat] pods get addresses from their machines' network
 */

const critical = { priorityClassName: 'system-node-critical', tolerations: [{ operator: 'Exists' }], nodeSelector: { 'kubernetes.io/os': 'linux' } };
export const COREFILE = `.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30
    loop
    reload
    loadbalance
}
`;

/**
 * CoreDNS with its Service.
 * @param {string} image
 * @param {number} replicas
 * @param {object} [pod]
 */
function dns(image, replicas, pod) {
  const ports = { dns: 53, 'dns-tcp': 53, metrics: 9153 };
  const work = deployment('kube-system/coredns', {
    ...{ image, replicas, labels: { 'k8s-app': 'kube-dns' }, args: ['-conf', '/etc/coredns/Corefile'] },
    ...{ requests: 'cpu=100m,memory=70Mi', limits: 'memory=170Mi' },
    livenessProbe: { httpGet: { path: '/health', port: 8080 }, initialDelaySeconds: 60, timeoutSeconds: 5, failureThreshold: 5 },
    readinessProbe: { httpGet: { path: '/ready', port: 8181 } },
    volumeMounts: [{ name: 'config-volume', mountPath: '/etc/coredns', readOnly: true }],
    pod: {
      priorityClassName: 'system-cluster-critical',
      tolerations: [
        { key: 'CriticalAddonsOnly', operator: 'Exists' },
        { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' },
      ],
      volumes: [{ name: 'config-volume', configMap: { name: 'coredns', items: [{ key: 'Corefile', path: 'Corefile' }] } }],
      ...pod,
    },
  });
  work.spec.template.spec.containers[0].ports = Object.entries(ports).map(([name, containerPort]) => ({
    name,
    containerPort,
    protocol: name === 'dns' ? 'UDP' : 'TCP',
  }));
  const face = Object.entries(ports).map(([name, port]) => ({ name, port, targetPort: port, protocol: name === 'dns' ? 'UDP' : 'TCP' }));
  const labels = { 'k8s-app': 'kube-dns', 'kubernetes.io/cluster-service': 'true', 'kubernetes.io/name': 'CoreDNS' };
  const front = service('kube-system/kube-dns', face, undefined, { selector: { 'k8s-app': 'kube-dns' }, clusterIP: '10.96.0.10' });
  return [configMap('kube-system/coredns', { Corefile: COREFILE }), work, { ...front, metadata: { ...front.metadata, labels } }];
}

/**
 * The address at which pods reach the API server.
 * @param {string[]} addresses
 * @param {number} port
 */
const api = (addresses, port) => {
  const ports = [{ name: 'https', port, protocol: 'TCP' }];
  const meta = (/** @type {Record<string, string>} */ labels) => ({ metadata: { name: 'kubernetes', namespace: 'default', labels } });
  return [
    thing('discovery.k8s.io/v1', 'EndpointSlice', 'default/kubernetes', {
      ...{ ...meta({ 'kubernetes.io/service-name': 'kubernetes' }), addressType: 'IPv4', ports },
      endpoints: addresses.map((it) => ({ addresses: [it], conditions: { ready: true } })),
    }),
    thing('v1', 'Endpoints', 'default/kubernetes', {
      ...meta({ 'endpointslice.kubernetes.io/skip-mirror': 'true' }),
      subsets: [{ addresses: addresses.map((ip) => ({ ip })), ports }],
    }),
  ];
};

/**
 * The metrics server, for `kubectl top`.
 * @param {string} image
 */
const metrics = (image) => [
  deployment('kube-system/metrics-server', {
    ...{ image, labels: { 'k8s-app': 'metrics-server' }, port: { https: 10250 }, requests: 'cpu=100m,memory=200Mi' },
    pod: { priorityClassName: 'system-cluster-critical' },
  }),
  service('kube-system/metrics-server', [{ name: 'https', port: 443, targetPort: 'https' }], undefined, { selector: { 'k8s-app': 'metrics-server' } }),
];

/**
 * A self-managed cluster installed with kubeadm.
 * @param {Machine[]} machines those with the role control-plane run the control plane
 * @param {{ version?: string, network?: 'calico' | 'flannel' | 'cilium', address?: string }} [how]
 * @returns {Platform}
 */
export function kubeadm(machines, { version = 'v1.36.2', network = 'calico', address } = {}) {
  const leaders = machines.filter((it) => it.roles?.includes('control-plane'));
  const members = leaders.map((it) => `${it.name}=https://${it.ip}:2380`).join(',');
  const proxy = daemonSet('kube-system/kube-proxy', {
    ...{ image: `registry.k8s.io/kube-proxy:${version}`, labels: { 'k8s-app': 'kube-proxy' }, securityContext: { privileged: true } },
    ...{ command: '/usr/local/bin/kube-proxy --config=/var/lib/kube-proxy/config.conf --hostname-override=$(NODE_NAME)' },
    ...{ env: { NODE_NAME: { fieldRef: { fieldPath: 'spec.nodeName' } } }, pod: { ...critical, hostNetwork: true } },
  });
  const networks = {
    calico: [
      daemonSet('kube-system/calico-node', {
        image: 'quay.io/calico/node:v3.31.3',
        labels: { 'k8s-app': 'calico-node' },
        requests: 'cpu=250m',
        pod: { ...critical, hostNetwork: true },
      }),
      deployment('kube-system/calico-kube-controllers', {
        image: 'quay.io/calico/kube-controllers:v3.31.3',
        labels: { 'k8s-app': 'calico-kube-controllers' },
        pod: { ...critical, priorityClassName: 'system-cluster-critical' },
      }),
    ],
    flannel: [
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'kube-flannel' } },
      daemonSet('kube-flannel/kube-flannel-ds', {
        name: 'kube-flannel',
        image: 'ghcr.io/flannel-io/flannel:v0.27.4',
        labels: { app: 'flannel' },
        requests: 'cpu=100m,memory=50Mi',
        args: ['--ip-masq', '--kube-subnet-mgr'],
        pod: { ...critical, hostNetwork: true },
      }),
    ],
    cilium: [
      daemonSet('kube-system/cilium', {
        name: 'cilium-agent',
        image: 'quay.io/cilium/cilium:v1.18.5',
        labels: { 'k8s-app': 'cilium' },
        pod: { ...critical, hostNetwork: true },
      }),
      deployment('kube-system/cilium-operator', {
        image: 'quay.io/cilium/operator-generic:v1.18.5',
        labels: { 'io.cilium/app': 'operator' },
        pod: { ...critical, hostNetwork: true, priorityClassName: 'system-cluster-critical' },
      }),
    ],
  };
  /**
   * @param {string} name
   * @param {string} image
   * @param {string} cpu
   * @param {[string, number, string, string, string?]} probes scheme, port, and the liveness and readiness paths
   * @param {Record<string, string>} mounts names and paths, the same on the node
   * @param {string[]} flags
   */
  const file = (name, image, cpu, [scheme, port, lives, ready, host = '127.0.0.1'], mounts, flags) => {
    const probe = (
      /** @type {string} */ path,
      /** @type {number} */ failureThreshold,
      /** @type {object} */ more = { initialDelaySeconds: 10, periodSeconds: 10 },
    ) => ({
      ...{ httpGet: { scheme, host, port, path }, timeoutSeconds: 15, failureThreshold, ...more },
    });
    const program = container(name, {
      ...{ image, requests: `cpu=${cpu}`, livenessProbe: probe(lives, 8), startupProbe: probe(lives, 24) },
      ...(ready && { readinessProbe: probe(ready, 3, { periodSeconds: 1 }) }),
      volumeMounts: Object.entries(mounts).map(([name, mountPath]) => ({ name, mountPath, readOnly: name !== 'etcd-data' })),
    });
    const volumes = Object.entries(mounts).map(([name, path]) => ({
      name,
      hostPath: { path, type: path.endsWith('.conf') ? 'FileOrCreate' : 'DirectoryOrCreate' },
    }));
    return {
      ...{ apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace: 'kube-system', labels: { component: name, tier: 'control-plane' } } },
      spec: { containers: [{ ...program, command: [name, ...flags.map((it) => `--${it}`)] }], volumes },
    };
  };
  const pki = '/etc/kubernetes/pki';
  const files = leaders.flatMap(({ name: node, ip }) =>
    [
      file('etcd', 'registry.k8s.io/etcd:3.6.5-0', '100m', ['HTTP', 2381, '/livez', '/readyz'], { 'etcd-data': '/var/lib/etcd', 'etcd-certs': `${pki}/etcd` }, [
        ...[`advertise-client-urls=https://${ip}:2379`, `cert-file=${pki}/etcd/server.crt`, 'client-cert-auth=true', 'data-dir=/var/lib/etcd'],
        ...[`initial-advertise-peer-urls=https://${ip}:2380`, `initial-cluster=${members}`, `key-file=${pki}/etcd/server.key`],
        ...[
          `listen-client-urls=https://127.0.0.1:2379,https://${ip}:2379`,
          'listen-metrics-urls=http://127.0.0.1:2381',
          `listen-peer-urls=https://${ip}:2380`,
          `name=${node}`,
        ],
        ...['peer-client-cert-auth=true', `peer-cert-file=${pki}/etcd/peer.crt`, `peer-key-file=${pki}/etcd/peer.key`],
        ...[`peer-trusted-ca-file=${pki}/etcd/ca.crt`, 'snapshot-count=10000', `trusted-ca-file=${pki}/etcd/ca.crt`],
      ]),
      file('kube-apiserver', `registry.k8s.io/kube-apiserver:${version}`, '250m', ['HTTPS', 6443, '/livez', '/readyz', ip], { 'k8s-certs': pki }, [
        ...[`advertise-address=${ip}`, 'allow-privileged=true', 'authorization-mode=Node,RBAC', `client-ca-file=${pki}/ca.crt`],
        ...['enable-admission-plugins=NodeRestriction', 'enable-bootstrap-token-auth=true', `etcd-cafile=${pki}/etcd/ca.crt`],
        ...[`etcd-certfile=${pki}/apiserver-etcd-client.crt`, `etcd-keyfile=${pki}/apiserver-etcd-client.key`, 'etcd-servers=https://127.0.0.1:2379'],
        ...['secure-port=6443', 'service-account-issuer=https://kubernetes.default.svc.cluster.local', `service-account-key-file=${pki}/sa.pub`],
        ...[`service-account-signing-key-file=${pki}/sa.key`, 'service-cluster-ip-range=10.96.0.0/16', `tls-cert-file=${pki}/apiserver.crt`],
        `tls-private-key-file=${pki}/apiserver.key`,
      ]),
      file(
        'kube-controller-manager',
        `registry.k8s.io/kube-controller-manager:${version}`,
        '200m',
        ['HTTPS', 10257, '/healthz', ''],
        { 'k8s-certs': pki, kubeconfig: '/etc/kubernetes/controller-manager.conf' },
        [
          ...['allocate-node-cidrs=true', 'bind-address=127.0.0.1', `client-ca-file=${pki}/ca.crt`, 'cluster-cidr=10.244.0.0/16'],
          ...['controllers=*,bootstrapsigner,tokencleaner', 'kubeconfig=/etc/kubernetes/controller-manager.conf', 'leader-elect=true'],
          ...[`root-ca-file=${pki}/ca.crt`, 'use-service-account-credentials=true'],
        ],
      ),
      file(
        'kube-scheduler',
        `registry.k8s.io/kube-scheduler:${version}`,
        '100m',
        ['HTTPS', 10259, '/livez', '/readyz'],
        { kubeconfig: '/etc/kubernetes/scheduler.conf' },
        ['bind-address=127.0.0.1', 'kubeconfig=/etc/kubernetes/scheduler.conf', 'leader-elect=true'],
      ),
    ].map((pod) => ({ node, pod })),
  );
  const taint = leaders.length < machines.length ? [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }] : undefined;
  return {
    machines: machines.map((it) => ({
      ...{ version, network: network[0].toUpperCase() + network.slice(1) },
      ...it,
      taints: [...((it.roles?.includes('control-plane') && taint) || []), ...(it.taints ?? [])],
    })),
    objects: [
      ...api(
        leaders.map((it) => it.ip),
        6443,
      ),
      ...networks[network].filter((it) => it.kind === 'Namespace'),
      configMap('kube-system/kubeadm-config', { ClusterConfiguration: `kind: ClusterConfiguration\nkubernetesVersion: ${version}\n` }),
      configMap('kube-system/kubelet-config', { kubelet: 'kind: KubeletConfiguration\ncgroupDriver: systemd\n' }),
      configMap('kube-system/kube-proxy', { 'config.conf': 'kind: KubeProxyConfiguration\nmode: ""\n', 'kubeconfig.conf': 'kind: Config\n' }),
      ...dns('registry.k8s.io/coredns/coredns:v1.12.1', 2),
      proxy,
      ...metrics('registry.k8s.io/metrics-server/metrics-server:v0.8.0'),
      ...networks[network].filter((it) => it.kind !== 'Namespace'),
    ],
    files,
    address: address ?? `https://${leaders[0].ip}:6443`,
    entry: [{ ip: machines[machines.length - 1].ip }],
  };
}

/**
 * Small machines with k3s.
 * @param {Machine[]} machines the first is the server
 * @param {{ version?: string, traefik?: boolean }} [how]
 * @returns {Platform}
 */
export function k3s(machines, { version = 'v1.36.2+k3s1', traefik = true } = {}) {
  const base = { os: 'Debian GNU/Linux 13 (trixie)', kernel: '6.12.63+deb13-amd64', runtime: 'containerd://2.3.1-k3s1', version };
  const small = { priorityClassName: 'system-cluster-critical' };
  return {
    machines: machines.map((it, i) => ({ ...base, ...it, roles: i ? it.roles : ['control-plane'] })),
    address: `https://${machines[0].ip}:6443`,
    entry: machines.map(({ ip }) => ({ ip })),
    objects: [
      ...api([machines[0].ip], 6443),
      ...dns('rancher/mirrored-coredns-coredns:1.12.3', 1),
      deployment('kube-system/local-path-provisioner', { image: 'rancher/local-path-provisioner:v0.0.32', pod: small }),
      ...metrics('rancher/mirrored-metrics-server:v0.8.0'),
      storageClass('local-path', 'rancher.io/local-path', true),
      ...(traefik
        ? [
            thing('networking.k8s.io/v1', 'IngressClass', 'traefik', { spec: { controller: 'traefik.io/ingress-controller' } }),
            deployment('kube-system/traefik', {
              image: 'rancher/mirrored-library-traefik:3.5.1',
              labels: { 'app.kubernetes.io/name': 'traefik' },
              port: { web: 8000, websecure: 8443 },
              pod: small,
            }),
            service(
              'kube-system/traefik',
              [
                { name: 'web', port: 80, targetPort: 'web' },
                { name: 'websecure', port: 443, targetPort: 'websecure' },
              ],
              undefined,
              {
                ...{ selector: { 'app.kubernetes.io/name': 'traefik' }, type: 'LoadBalancer' },
              },
            ),
            daemonSet('kube-system/svclb-traefik', { image: 'rancher/klipper-lb:v0.4.13', name: 'lb-tcp-80', pod: { tolerations: critical.tolerations } }),
          ]
        : []),
    ],
  };
}

/**
 * An Amazon EKS cluster, whose control plane is not visible.
 * @param {{ ip: string, cpu: number, memory: number, type: string, zone: string, labels?: Record<string, string>, taints?: object[], more?: Record<string, string> }[]} machines
 * @param {string} region
 * @returns {Platform}
 */
export function eks(machines, region) {
  const version = 'v1.36.2-eks-9adbfea';
  const image = `602401143452.dkr.ecr.${region}.amazonaws.com/eks`;
  const agent = (/** @type {string} */ name, /** @type {string} */ path, /** @type {string} */ cpu) =>
    daemonSet(`kube-system/${name}`, {
      image: `${image}/${path}`,
      labels: { 'k8s-app': name },
      requests: `cpu=${cpu}`,
      pod: { ...critical, hostNetwork: true },
    });
  return {
    address: `https://3FA9C1E27B5D48A6.gr7.${region}.eks.amazonaws.com`,
    machines: machines.map(({ type, zone, labels, ...it }) => ({
      ...{ ...it, name: `ip-${it.ip.replaceAll('.', '-')}.${region}.compute.internal`, version, runtime: 'containerd://2.3.7+unknown' },
      ...{ os: 'Amazon Linux 2023.11.20260526', kernel: '6.12.58-82.121.amzn2023.x86_64' },
      labels: {
        'node.kubernetes.io/instance-type': type,
        'topology.kubernetes.io/region': region,
        'topology.kubernetes.io/zone': `${region}${zone}`,
        ...labels,
      },
    })),
    flat: true,
    entry: [{ hostname: `k8s-entry-5d0c7b1e92-418263.elb.${region}.amazonaws.com` }],
    objects: [
      ...api(['10.0.101.17', '10.0.142.203'], 443),
      ...dns(`${image}/coredns:v1.14.7-eksbuild.35`, 2),
      agent('aws-node', 'amazon-k8s-cni:v1.23.3', '50m'),
      agent('kube-proxy', 'kube-proxy:v1.36.0-eksbuild.65', '100m'),
      agent('ebs-csi-node', 'aws-ebs-csi-driver:v1.54.0', '30m'),
      deployment('kube-system/ebs-csi-controller', {
        image: `${image}/aws-ebs-csi-driver:v1.54.0`,
        replicas: 2,
        requests: 'cpu=60m,memory=240Mi',
        pod: { priorityClassName: 'system-cluster-critical' },
      }),
      ...metrics(`${image}/metrics-server:v0.8.0-eksbuild.5`),
      storageClass('gp3', 'ebs.csi.aws.com', true),
    ],
  };
}

/**
 * @param {string} name
 * @param {string} provisioner
 * @param {boolean} [standard] whether it is the default class
 * @returns {Thing}
 */
export const storageClass = (name, provisioner, standard) => ({
  ...thing('storage.k8s.io/v1', 'StorageClass', name, { provisioner, reclaimPolicy: 'Delete', volumeBindingMode: 'WaitForFirstConsumer' }),
  metadata: { name, annotations: standard && { 'storageclass.kubernetes.io/is-default-class': 'true' } },
});

/** An ingress controller, of the class `traefik`. */
export const traefik = () => [
  thing('v1', 'Namespace', 'traefik', {}),
  thing('networking.k8s.io/v1', 'IngressClass', 'traefik', { spec: { controller: 'traefik.io/ingress-controller' } }),
  deployment('traefik/traefik', {
    image: 'docker.io/traefik:v3.6.2',
    replicas: 2,
    port: { web: 8000 },
    readinessProbe: { httpGet: { path: '/ping', port: 8080 } },
  }),
  service('traefik/traefik', [{ name: 'web', port: 80, targetPort: 'web' }], undefined, { type: 'LoadBalancer' }),
];
