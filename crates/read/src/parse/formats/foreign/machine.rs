//! Finds faults of a machine in the output of `df` and `ls`, and words them as messages that the catalogue knows.

use crate::parse::stated::Stated;

/// The disk usage in percent at which the kubelet evicts pods by default (`nodefs.available<10%`).
const FULL_PERCENT: u32 = 90;

/// Programs whose output is read in full.
const FULLY_READ: &[&str] = &["df", "ls", "systemctl status", "systemctl", "etcdctl"];

/// Whether a program's output is read in full.
pub(crate) fn is_read(program: &str) -> bool {
    FULLY_READ.contains(&program)
}

/// The state from the lines read so far.
#[derive(Default)]
pub(crate) struct Machine {
    /// Whether `df` lists inodes rather than space.
    inodes: bool,
    /// The manifest files in a listing.
    manifests: Vec<String>,
}

impl Machine {
    /// The fault that a line shows, if any.
    pub(crate) fn fault(&mut self, program: &str, line: &str) -> Option<Stated> {
        match program {
            "df" => self.disk(line),
            "ls" => {
                self.manifests.extend(line.split_whitespace().last().filter(|it| it.contains(".yaml")).map(str::to_owned));
                None
            }
            _ => None,
        }
    }

    /// The fault that only the whole listing shows: a static pod manifest for the API server, but none for etcd.
    pub(crate) fn listing_fault(&self) -> Option<Stated> {
        let has = |name: &str| self.manifests.iter().any(|it| it == name);
        (has("kube-apiserver.yaml") && !has("etcd.yaml")).then(|| Stated::new("etcd-manifest-missing", &[]))
    }

    /// `/dev/sda1        20G   19G     0 100% /`
    fn disk(&mut self, line: &str) -> Option<Stated> {
        if line.starts_with("Filesystem") {
            self.inodes = line.contains("IUse%");
            return None;
        }
        // Read-only images, such as snaps and CD-ROMs, are always full.
        if !line.starts_with("/dev/") || line.starts_with("/dev/loop") || line.starts_with("/dev/sr") {
            return None;
        }
        let mut cells = line.split_whitespace().skip_while(|it| !it.ends_with('%'));
        let (used, path) = (cells.next()?, cells.next()?);
        // The boot partition is small, and the cluster does not write to it.
        let full = used.trim_end_matches('%').parse::<u32>().ok()? >= FULL_PERCENT && !path.starts_with("/boot");
        let what = if self.inodes { "inodes" } else { "space" };
        full.then(|| Stated::new("filesystem-full", &[("path", path), ("share", used), ("what", what)]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_faults_are_reported() {
        let mut it = Machine::default();
        for (program, line, expected) in [
            ("df", "Filesystem      Size  Used Avail Use% Mounted on", None),
            ("df", "/dev/sda1        20G   19G     0 100% /", Some("/ 100% space")),
            ("df", "/dev/sdb1        20G    9G   11G  45% /var/lib/etcd", None),
            ("df", "/dev/sda15      105M   98M    7M  94% /boot/efi", None),
            ("df", "/dev/loop3       64M   64M     0 100% /snap/core20/2318", None),
            ("df", "Filesystem      Inodes  IUsed IFree IUse% Mounted on", None),
            ("df", "/dev/sda1      1310720 1297612 13108   99% /", Some("/ 99% inodes")),
            ("ls", "-rw------- 1 root root 3896 Oct 12 20:35 kube-apiserver.yaml", None),
        ] {
            let values = it.fault(program, line).map(|it| it.values.into_iter().map(|(_, value)| value).collect::<Vec<_>>().join(" "));
            assert_eq!(values.as_deref(), expected, "{line}");
        }
        assert!(it.listing_fault().is_some());
        it.fault("ls", "-rw------- 1 root root 2412 Oct 12 20:35 etcd.yaml");
        assert_eq!(it.listing_fault(), None);
    }
}
