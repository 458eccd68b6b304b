//! syslog and the journal: `Oct 28 12:27:41 host kubelet[2923]: message`.

use crate::parse::log::clock;
use crate::parse::log::line::Line;
use crate::parse::log::shapes::{note, read_inner};
use crate::parse::record::Level;

/// Tags without a process id: rsyslog omits it in `/var/log/messages` for entries from the journal.
const BARE: &[&str] = &["kernel", "systemd", "audit", "kubelet", "containerd", "dockerd", "crio", "etcd", "k3s", "rke2"];

const MAX_NAME_LEN: usize = 79;

/// Parses such a line.
pub(crate) fn read<'a>(text: &'a str, line: &mut Line<'a>, depth: u8) -> bool {
    let Some((time, rest)) = clock::syslog(text) else { return false };
    if line.time.is_empty() {
        (line.time, line.after_time) = (time, rest);
    }
    tagged(rest, line, depth)
}

/// Parses the text after the time: ` host program[123]: message`.
pub(crate) fn tagged<'a>(text: &'a str, line: &mut Line<'a>, depth: u8) -> bool {
    let Some(rest) = text.strip_prefix(' ') else { return false };
    let (host, rest) = first_word(rest);
    let Some(rest) = rest.strip_prefix(' ') else { return false };
    let (program, rest) = first_word(rest);
    if !rest.starts_with('[') && !BARE.contains(&program) {
        return false;
    }
    let Some((id, message)) = rest.split_once(':') else { return false };
    let is_tag = id.starts_with('[') && id.ends_with(']') || (id.is_empty() || id.starts_with('[')) && BARE.contains(&program);
    if host.is_empty() || program.is_empty() || !is_tag || !message.is_empty() && !message.starts_with(' ') {
        return false;
    }
    line.host = host;
    line.program = plain_program(program);
    let message = message.trim_start();
    note(line, 2, Level::Unknown, message);
    read_inner(message, line, depth);
    true
}

/// The name of a host or a program at the start of a text, and the rest.
fn first_word(text: &str) -> (&str, &str) {
    let is_in_name = |byte: &u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'.' | b'/' | b'@');
    text.split_at_checked(text.bytes().take(MAX_NAME_LEN).take_while(is_in_name).count()).unwrap_or_default()
}

/// The program without its path: `/usr/bin/kubelet` is kubelet, and so are the names that `OpenShift` and `MicroK8s` use for it.
fn plain_program(tag: &str) -> &str {
    let name = tag.rsplit('/').next().unwrap_or(tag);
    let kubelet = ["kubenswrapper", "hyperkube", "origin-node", "atomic-openshift-node", "microk8s.daemon-kubelet"];
    if kubelet.contains(&name) { "kubelet" } else { name }
}
