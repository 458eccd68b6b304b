//! Commands that change where later commands go.

use crate::command_line::CommandLine;

/// A name is empty if the command does not show it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Switch<'a> {
    Context(&'a str),
    Kubeconfig(&'a str),
    Namespace(&'a str),
    /// An `ssh` session begins on this host, which has its own kubeconfig.
    Login(&'a str),
    Logout,
}

impl CommandLine {
    pub fn switch(&self) -> Option<Switch<'_>> {
        let mut words: Vec<&str> = self.operands.iter().map(String::as_str).collect();
        words.insert(0, if self.is_kubectl() { &self.verb } else { &self.program });
        Some(match words[..] {
            ["ssh"] => Switch::Login(self.ssh_host.as_deref()?),
            ["exit" | "logout"] => Switch::Logout,
            ["kubectx" | "ctx" | "kctx", name] | ["config", "use-context" | "use", name] | ["kubie", "ctx", name] => Switch::Context(name),
            ["login", ..] | ["tsh", "kube", "login", ..] => Switch::Context(""),
            _ if self.has_operand("get-credentials") || self.has_operand("update-kubeconfig") => Switch::Context(""),
            ["kubens" | "ns" | "kns" | "project" | "new-project", name, ..] | ["kubie", "ns", name] => Switch::Namespace(name),
            ["config", "set-context", ..] => Switch::Namespace(self.option("namespace")?),
            ["unset", "KUBECONFIG"] => Switch::Kubeconfig(""),
            ["$env:KUBECONFIG", "=", file] => Switch::Kubeconfig(file),
            ["export" | "set", setting] => Switch::Kubeconfig(setting.strip_prefix("KUBECONFIG=")?),
            [""] if !self.is_kubectl() => Switch::Kubeconfig(self.option("kubeconfig")?),
            _ => return None,
        })
    }
}

impl<'a> Switch<'a> {
    /// The switch that a line of output confirms, in the words of kubectl, kubectx, kubens, `oc`, `aws` or `az`.
    pub fn confirmed_by(line: &'a str) -> Option<Self> {
        let name_after = |beginnings: &[&str]| {
            let rest = beginnings.iter().find_map(|words| line.trim_start_matches(['✔', ' ']).strip_prefix(words))?;
            Some(rest.split(' ').next()?.trim_end_matches('.').trim_matches('"'))
        };
        let context = name_after(&["Switched to context ", "Updated context ", "Added new context ", "Merged \""]);
        context.map(Self::Context).or_else(|| name_after(&["Active namespace is ", "Now using project "]).map(Self::Namespace))
    }
}
