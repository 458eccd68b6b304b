//! The collection as one line for a shell, for users who have only kubectl.
//!
//! Both scripts list each resource in all namespaces, or in the context's namespace if that fails. They cannot diagnose, so they fetch the
//! logs of pods that are not ready, and the recent log of one ready pod of each workload. They leave no function or variable behind, and
//! avoid names such as `k`, which are common aliases.

use porthole_model::provenance::{COLLECTOR_LOG_OPTIONS, RECENT_LOG_OPTIONS};

use crate::collect::kuberc::{NO_LABELS, ONE_NAMESPACE, RAW};
use crate::collect::logs::MAX_SAMPLED_WORKLOADS;
use crate::collect::query::{LOG_LINES, READYZ};
use crate::collect::resources::{BUILT_IN, CUSTOM, GATEWAY_ROUTES, POLICIES, SHOW_MANAGED_FIELDS, WITH_EDIT_TIMES};

/// The file that the scripts write.
pub(crate) const FILE: &str = "porthole.txt";
/// The most unready pods whose logs are fetched.
const MAX_PODS: usize = 50;
/// Prints `NAMESPACE POD true,false 0,3 web-5d8f-`: whether each container is ready, the restarts of all containers, and the name that
/// the pods of one revision share. Static pods have `<none>` there.
const PODS: &str = "'--field-selector=status.phase!=Succeeded' --no-headers '-o=custom-columns=:metadata.namespace,:metadata.name,\
    :status.containerStatuses[*].ready,:status..restartCount,:metadata.generateName'";

/// A shell that a script is written for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shell {
    /// Also works in zsh.
    Bash,
    PowerShell,
}

impl Shell {
    pub const ALL: [Self; 2] = [Self::Bash, Self::PowerShell];

    pub const fn name(self) -> &'static str {
        match self {
            Self::Bash => "bash",
            Self::PowerShell => "PowerShell",
        }
    }

    /// The line that writes `FILE`.
    pub fn script(self) -> String {
        let custom = format!("^([a-z]*{POLICIES}|{})[.]", CUSTOM.replace(' ', "|"));
        let edited = WITH_EDIT_TIMES.replace(' ', "|");
        let logs = format!("--all-containers --prefix --ignore-errors {COLLECTOR_LOG_OPTIONS}");
        let (whole, recent) = (format!("--tail={LOG_LINES}"), RECENT_LOG_OPTIONS.join(" "));
        let statements: &[&str] = match self {
            Self::Bash => &[
                // A sign-in prompt must reach the terminal, not the file.
                "(kubectl version >&2",
                r#"ph() { echo "kubectl $*" >&2; echo "\$ kubectl $*"; kubectl "$@" 2>&1; }"#,
                &format!("ph_list() {{ case $1 in {edited}|*{GATEWAY_ROUTES}) m={SHOW_MANAGED_FIELDS};; *) m=;; esac"),
                &format!("ph get $1 -A -o json $m {NO_LABELS} || ph get $1 -o json $m {NO_LABELS} {ONE_NAMESPACE}; }}"),
                &format!("ph_pods() {{ kubectl get pods \"$@\" {PODS} {NO_LABELS} 2>/dev/null; }}"),
                &format!("ph_logs() {{ ph logs -n $n $p {logs} \"$@\"; }}"),
                "kubectl config current-context >/dev/null 2>&1 && ph config current-context",
                &format!("ph version || exit; ph get '{READYZ}' {RAW}; ph cluster-info"),
                &format!("for r in {BUILT_IN}; do ph_list $r; done; c='{custom}'"),
                "for r in $(kubectl api-resources --verbs=list -o name); do [[ $r =~ $c ]] && ph_list $r; done; i=0; j=0; l=",
                &format!(
                    "{{ ph_pods -A || ph_pods {ONE_NAMESPACE}; }} | while read -r n p r c g; do if [[ $r = *false* ]]; then ((i++ < {MAX_PODS})) || continue"
                ),
                &format!("ph_logs {whole}; [[ $c = *[1-9]* ]] && ph_logs {whole} --previous"),
                &format!(
                    "elif [[ $r = true* && ( $n/$g != \"$l\" || $g != *- ) ]] && ((j++ < {MAX_SAMPLED_WORKLOADS})); then l=$n/$g; ph_logs {recent}; fi"
                ),
                &format!("done; true) > {FILE}"),
            ],
            Self::PowerShell => &[
                "& { $ErrorActionPreference = 'Continue'; [Console]::OutputEncoding = [Text.UTF8Encoding]::new()",
                "kubectl version | Out-Host",
                r#"function ph { Write-Host "kubectl $args"; "`$ kubectl $args""#,
                // PowerShell can deliver an error in the middle of the output, which would break the JSON.
                r#"$out, $err = @(kubectl @args 2>&1).Where({ $_ -is [string] }, 'Split'); $out; $err | ForEach-Object { "$_" } }"#,
                &format!("function ph_list($r) {{ $m = @(if ($r -match '^({edited}|.*{GATEWAY_ROUTES})$') {{ '{SHOW_MANAGED_FIELDS}' }})"),
                &format!(
                    "ph get $r -A -o json @m {NO_LABELS}; if ($LASTEXITCODE) {{ ph get $r -o json @m {NO_LABELS} {ONE_NAMESPACE} }} }}"
                ),
                &format!("function ph_pods {{ kubectl get pods @args {PODS} {NO_LABELS} 2>$null }}"),
                &format!("function ph_logs {{ ph logs -n $n $p {logs} @args }}"),
                "if (kubectl config current-context 2>$null) { ph config current-context }",
                &format!("ph version; if ($LASTEXITCODE) {{ return }}; ph get '{READYZ}' {RAW}; ph cluster-info"),
                &format!("foreach ($r in -split '{BUILT_IN}') {{ ph_list $r }}"),
                &format!("foreach ($r in @(kubectl api-resources --verbs=list -o name) -match '{custom}') {{ ph_list $r }}"),
                &format!("$pods = @(ph_pods -A); if ($LASTEXITCODE) {{ $pods = @(ph_pods {ONE_NAMESPACE}) }}"),
                &format!(
                    "$pods -match '[ ,]false[ ,]' | Select-Object -First {MAX_PODS} | ForEach-Object {{ $n, $p, $r, $c, $g = -split $_"
                ),
                &format!("ph_logs {whole}; if ($c -match '[1-9]') {{ ph_logs {whole} --previous }} }}"),
                "$ready = $pods -match ' true[ ,]' -notmatch '[ ,]false[ ,]' | Sort-Object -Unique { $n, $p, $r, $c, $g = -split $_; $n + '/' + $g.Replace('<none>', $p) }",
                &format!("$ready | Select-Object -First {MAX_SAMPLED_WORKLOADS} | ForEach-Object {{ $n, $p, $r = -split $_"),
                &format!("ph_logs {recent} }} }} | Set-Content -Encoding UTF8 {FILE}"),
            ],
        };
        statements.join("; ")
    }
}
