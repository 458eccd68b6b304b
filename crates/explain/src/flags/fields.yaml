# Fields of configuration files that are not named after their flag in camel case, as `maxPods` and `podCIDR` are, or that have a
# different default from their flag. Sources: see field.rs.

- {component: kubelet, field: staticPodPath, flag: pod-manifest-path}
- {component: kubelet, field: serverTLSBootstrap, flag: rotate-server-certificates}
- {component: kubelet, field: authentication.anonymous.enabled, flag: anonymous-auth, default: "false"}
- {component: kubelet, field: authentication.anonymous, flag: anonymous-auth, default: "false"}
- {component: kubelet, field: authentication.x509.clientCAFile, flag: client-ca-file}
- {component: kubelet, field: authorization.mode, flag: authorization-mode, default: Webhook}
- {component: kubelet, field: readOnlyPort, flag: read-only-port, default: "0"}
- {component: kubelet, field: imageGCHighThresholdPercent, flag: image-gc-high-threshold}
- {component: kubelet, field: imageGCLowThresholdPercent, flag: image-gc-low-threshold}
- {component: kube-proxy, field: mode, flag: proxy-mode}
- {component: kube-proxy, field: maxPerCore, flag: conntrack-max-per-core}
- {component: kube-proxy, field: strictARP, flag: ipvs-strict-arp}
- {component: kube-proxy, field: iptables.masqueradeAll, flag: masquerade-all}
- {component: kube-proxy, field: clientConnection.kubeconfig, flag: kubeconfig}
