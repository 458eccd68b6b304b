//! Matches fields of the kubelet's and kube-proxy's configuration files with flags.
//!
//! Source: `KubeletConfiguration` v1beta1 and `KubeProxyConfiguration` v1alpha1 (kubernetes/website,
//! content/en/docs/reference/config-api/kubelet-config.v1beta1.md and kube-proxy-config.v1alpha1.md).

/// A field that is not named after its flag in camel case, or that has a default of its own.
struct IrregularField {
    component: &'static str,
    name: &'static str,
    flag: &'static str,
    default: Option<&'static str>,
}

/// The rows of `fields.yaml`.
static IRREGULAR_FIELDS: &[IrregularField] = include!(concat!(env!("OUT_DIR"), "/fields.rs"));

/// The flag of a field, and the field's own default if it has one; `None` for a component without a configuration file.
pub(crate) fn flag_of<'a>(component: &str, field: &str, flags: impl Iterator<Item = &'a str>) -> Option<(&'a str, Option<&'static str>)> {
    if !matches!(component, "kubelet" | "kube-proxy") || field.contains('-') {
        return None;
    }
    let irregular = IRREGULAR_FIELDS.iter().find(|it| it.component == component && it.name.eq_ignore_ascii_case(field));
    let (wanted, default) = irregular.map_or((field, None), |it| (it.flag, it.default));
    let wanted = normalize(wanted);
    Some((flags.into_iter().find(|flag| normalize(flag) == wanted)?, default))
}

fn normalize(name: &str) -> String {
    name.chars().filter(|c| !matches!(c, '-' | '.')).map(|c| c.to_ascii_lowercase()).collect()
}
