//! Matches fields of the kubelet's and kube-proxy's configuration files with flags.
//!
//! Source: `KubeletConfiguration` v1beta1 and `KubeProxyConfiguration` v1alpha1 (kubernetes/website,
//! content/en/docs/reference/config-api/kubelet-config.v1beta1.md and kube-proxy-config.v1alpha1.md).

/// One row per line: component, field, flag, and the field's default if it differs from the flag's. Fields that are not listed are named
/// after their flag in camel case: `maxPods`, `conntrack.maxPerCore`, `podCIDR`.
const IRREGULAR_FIELDS: &str = "\
kubelet staticPodPath pod-manifest-path
kubelet serverTLSBootstrap rotate-server-certificates
kubelet authentication.anonymous.enabled anonymous-auth false
kubelet authentication.anonymous anonymous-auth false
kubelet authentication.x509.clientCAFile client-ca-file
kubelet authorization.mode authorization-mode Webhook
kubelet readOnlyPort read-only-port 0
kubelet imageGCHighThresholdPercent image-gc-high-threshold
kubelet imageGCLowThresholdPercent image-gc-low-threshold
kube-proxy mode proxy-mode
kube-proxy maxPerCore conntrack-max-per-core
kube-proxy strictARP ipvs-strict-arp
kube-proxy iptables.masqueradeAll masquerade-all
kube-proxy clientConnection.kubeconfig kubeconfig
";

/// The rest of a field's line in that table.
fn irregular_field(component: &str, field: &str) -> Option<&'static str> {
    IRREGULAR_FIELDS.lines().find_map(|line| {
        let (name, rest) = line.strip_prefix(component)?.trim_start().split_once(' ')?;
        name.eq_ignore_ascii_case(field).then_some(rest)
    })
}

/// The flag of a field, and the field's own default if it has one; `None` for a component without a configuration file.
pub fn flag_of<'a>(component: &str, field: &str, flags: impl Iterator<Item = &'a str>) -> Option<(&'a str, Option<&'static str>)> {
    if !matches!(component, "kubelet" | "kube-proxy") || field.contains('-') {
        return None;
    }
    let rest = irregular_field(component, field);
    let (wanted, default) = rest.map_or((field, None), |rest| rest.split_once(' ').map_or((rest, None), |(flag, it)| (flag, Some(it))));
    let wanted = normalize(wanted);
    Some((flags.into_iter().find(|flag| normalize(flag) == wanted)?, default))
}

fn normalize(name: &str) -> String {
    name.chars().filter(|c| !matches!(c, '-' | '.')).map(|c| c.to_ascii_lowercase()).collect()
}
