//! The collection as one line for a shell, for users who have only kubectl.
//!
//! Both scripts list each resource in all namespaces, or in the context's namespace if that fails. They cannot diagnose, so they fetch the
//! logs of pods that are not ready. They leave no function or variable behind, and avoid names such as `k`, which are common aliases.

use crate::collect::query::{LOG_LINES, READYZ};
use crate::collect::resources::{BUILT_IN, CUSTOM};

/// The file that the scripts write.
pub const FILE: &str = "porthole.txt";
/// The most pods whose logs are fetched.
const MAX_PODS: usize = 50;
/// Prints `NAMESPACE POD true,false 0,3`: whether each container is ready, and the restarts of all containers.
const PODS: &str = "'--field-selector=status.phase!=Succeeded' --no-headers '-o=custom-columns=:metadata.namespace,:metadata.name,\
    :status.containerStatuses[*].ready,:status..restartCount'";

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

    /// The line that writes [`FILE`].
    pub fn script(self) -> String {
        let custom = format!("^({})[.]", CUSTOM.replace(' ', "|"));
        let logs = format!("--all-containers --prefix --ignore-errors --tail={LOG_LINES}");
        let statements: &[&str] = match self {
            Self::Bash => &[
                r#"(ph() { echo "kubectl $*" >&2; echo "\$ kubectl $*"; kubectl "$@" 2>&1; }"#,
                "ph_list() { ph get $1 -A -o yaml || ph get $1 -o yaml; }",
                &format!("ph_pods() {{ kubectl get pods $1 {PODS} 2>/dev/null; }}"),
                &format!("ph_logs() {{ ph logs -n $n $p {logs} $1; }}"),
                &format!("ph version || exit; ph cluster-info; ph get '{READYZ}'"),
                &format!("for r in {BUILT_IN}; do ph_list $r; done; c='{custom}'"),
                "for r in $(kubectl api-resources --verbs=list -o name); do [[ $r =~ $c ]] && ph_list $r; done; i=0",
                &format!("{{ ph_pods -A || ph_pods; }} | while read -r n p r c; do [[ $r = *false* ]] && ((i++ < {MAX_PODS})) || continue"),
                &format!("ph_logs; [[ $c = *[1-9]* ]] && ph_logs --previous; done; true) > {FILE}"),
            ],
            Self::PowerShell => &[
                "& { $ErrorActionPreference = 'Continue'; [Console]::OutputEncoding = [Text.UTF8Encoding]::new()",
                r#"function ph { Write-Host "kubectl $args"; "`$ kubectl $args""#,
                // PowerShell can deliver an error in the middle of the output, which would break the YAML.
                r#"$out, $err = @(kubectl @args 2>&1).Where({ $_ -is [string] }, 'Split'); $out; $err | ForEach-Object { "$_" } }"#,
                "function ph_list($r) { ph get $r -A -o yaml; if ($LASTEXITCODE) { ph get $r -o yaml } }",
                &format!("function ph_pods {{ kubectl get pods @args {PODS} 2>$null }}"),
                &format!("function ph_logs {{ ph logs -n $n $p {logs} @args }}"),
                &format!("ph version; if ($LASTEXITCODE) {{ return }}; ph cluster-info; ph get '{READYZ}'"),
                &format!("foreach ($r in -split '{BUILT_IN}') {{ ph_list $r }}"),
                &format!("foreach ($r in @(kubectl api-resources --verbs=list -o name) -match '{custom}') {{ ph_list $r }}"),
                "$pods = @(ph_pods -A); if ($LASTEXITCODE) { $pods = @(ph_pods) }",
                &format!("$pods -match '[ ,]false[ ,]' | Select-Object -First {MAX_PODS} | ForEach-Object {{ $n, $p, $r, $c = -split $_"),
                &format!("ph_logs; if ($c -match '[1-9]') {{ ph_logs --previous }} }} }} | Set-Content -Encoding UTF8 {FILE}"),
            ],
        };
        statements.join("; ")
    }
}
