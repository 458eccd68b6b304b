//! Restates kubectl's defaults, because `~/.kube/kuberc` can replace them. `KUBERC=off` would also disable its policy for credential plugins.

/// For `get --raw`, which accepts no output format.
pub(super) const RAW: &str = "--output=";
pub(super) const NO_LABELS: &str = "--show-labels=false";
pub(super) const ONE_NAMESPACE: &str = "--all-namespaces=false";

/// The options to add to a query. They change nothing without a kuberc, so they are not recorded.
pub fn kuberc_overrides(query: &crate::collect::query::Query) -> &'static [&'static str] {
    let arguments = query.arguments();
    let has = |word: &str| arguments.iter().any(|argument| argument == word);
    match arguments.first().map(String::as_str) {
        Some("get") if has(crate::collect::query::READYZ) => &[RAW],
        Some("get") if has("-A") => &[NO_LABELS],
        Some("get") => &[NO_LABELS, ONE_NAMESPACE],
        Some("describe") => &[ONE_NAMESPACE],
        Some("logs") => &["--follow=false"],
        _ => &[],
    }
}
