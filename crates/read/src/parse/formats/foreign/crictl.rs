//! `crictl ps -a` and `docker ps -a`: control-plane containers that keep exiting. They are the only source if no API server answers.
//!
//! ```text
//! CONTAINER      IMAGE          CREATED          STATE    NAME  ATTEMPT  POD ID         POD
//! a1b2c3d4e5f60  f6f496300a2ae  21 seconds ago   Exited   etcd  12       0f1e2d3c4b5a6  etcd-cp-1
//!
//! CONTAINER ID  IMAGE         COMMAND    CREATED         STATUS                     PORTS  NAMES
//! a1b2c3d4e5f6  f6f496300a2a  "etcd --"  23 seconds ago  Exited (2) 22 seconds ago         k8s_etcd_etcd-cp-1_kube-system_0f1e_198
//! ```

use std::collections::BTreeSet;

use porthole_base::span::Span;
use porthole_base::strings::is_name;

use crate::parse::record::LogOf;
use crate::parse::stated::Stated;

/// The static pods of the control plane.
const COMPONENTS: [&str; 4] = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"];
/// Reboots and upgrades explain fewer attempts than this.
const MANY_ATTEMPTS: u32 = 10;
/// A container that crashes is younger than twice the longest back-off.
const RECENT_SECS: u32 = 600;
/// A container that has run for longer has started successfully.
const JUST_STARTED_SECS: u32 = 60;

/// A row of either list. Its columns may be collapsed.
struct Row<'a> {
    id: &'a str,
    name: &'a str,
    age_secs: u32,
    has_exited: bool,
    attempt: u32,
}

impl<'a> Row<'a> {
    fn parse(text: &'a str) -> Option<Self> {
        let (before, after) = text.split_once(" ago ")?;
        let mut created = before.split_whitespace().rev();
        let unit = created.next()?;
        // `About a minute`, `Less than a second`
        let count: u32 = created.next()?.parse().unwrap_or(1);
        let unit_secs = if unit.starts_with("second") {
            1
        } else if unit.starts_with("minute") {
            60
        } else {
            3_600
        };
        let mut words = after.split_whitespace();
        let (state, next) = (words.next()?, words.next()?);
        let (name, attempt) = if matches!(state, "Up" | "Restarting") || next.starts_with('(') {
            // The kubelet names containers `k8s_NAME_POD_NAMESPACE_UID_ATTEMPT`, RKE just `etcd`.
            let name = words.last()?;
            name.strip_prefix("k8s_").map_or((name, None), |it| (it.split('_').next().unwrap_or(it), it.rsplit('_').next()))
        } else {
            (next, words.next())
        };
        Some(Self {
            id: before.split_whitespace().next()?,
            name,
            age_secs: count.saturating_mul(unit_secs),
            has_exited: matches!(state, "Exited" | "Restarting"),
            attempt: attempt.and_then(|it| it.parse().ok()).unwrap_or(0),
        })
    }

    fn component(&self) -> Option<&'static str> {
        COMPONENTS.iter().copied().find(|part| *part == self.name)
    }

    fn keeps_restarting(&self) -> bool {
        self.attempt >= MANY_ATTEMPTS && self.age_secs <= RECENT_SECS
    }
}

/// The fault of a container outside the control plane. After a reboot, every container is new and has
/// one more attempt, so one that runs proves nothing once its first minute is over.
pub(super) fn failing_container(text: &str) -> Option<Stated> {
    let row = Row::parse(text).filter(|row| row.component().is_none() && row.name != "POD")?;
    let loops = row.keeps_restarting() && !text.contains("Exited (0)") && (row.has_exited || row.age_secs < JUST_STARTED_SECS);
    let fault = if loops || text.contains(" Restarting (") { "restarting" } else { text.contains("(unhealthy)").then_some("unhealthy")? };
    Some(Stated::new("runtime-container-fails", &[("container", row.name), ("id", row.id), ("fault", fault)]))
}

/// The state of a container list, which has the newest container first.
#[derive(Default)]
pub(crate) struct Containers {
    seen: Vec<(&'static str, bool)>,
    /// The first row of each component.
    newest: Vec<(&'static str, String, Span)>,
    /// The components for which an exited container was reported.
    reported: Vec<&'static str>,
    /// The pods whose newest container has been read.
    pods: BTreeSet<String>,
}

impl Containers {
    /// The program of a row whose container keeps exiting: the newest container has exited, or has just replaced one that had.
    pub(crate) fn exits(&mut self, row: &str) -> Option<&'static str> {
        let row = Row::parse(row)?;
        let name = row.component()?;
        let exits = match self.seen.iter_mut().find(|(of, _)| *of == name) {
            None => {
                self.seen.push((name, row.age_secs <= JUST_STARTED_SECS && !row.has_exited));
                row.has_exited.then_some(name)
            }
            Some((_, just_started)) => (std::mem::take(just_started) && row.has_exited && row.age_secs < 3_600).then_some(name),
        };
        self.reported.extend(exits);
        exits
    }

    /// The pod in a row of `crictl ps`, if this is its newest container, and that runs without having just been restarted.
    pub(super) fn running_pod<'a>(&mut self, text: &'a str) -> Option<LogOf<'a>> {
        let row = Row::parse(text)?;
        // STATE, NAME, ATTEMPT, POD ID, POD, and in newer releases NAMESPACE.
        let mut cells = text.split_once(" ago ")?.1.split_whitespace();
        let (state, pod) = (cells.next()?, cells.nth(3).filter(|name| is_name(name))?);
        let runs = self.pods.insert(pod.to_owned()) && state == "Running" && (row.attempt == 0 || row.age_secs > JUST_STARTED_SECS);
        runs.then(|| LogOf { name: Some(pod), namespace: cells.next().filter(|name| is_name(name)), program: None })
    }

    /// Remembers the newest container of each component.
    pub(super) fn note(&mut self, row: &str, span: Span) {
        let name = Row::parse(row).and_then(|it| it.component()).filter(|name| self.newest.iter().all(|(have, ..)| have != name));
        self.newest.extend(name.map(|name| (name, row.to_owned(), span)));
    }

    /// The components that run, but have just started for yet another attempt. If all four started together, the host has rebooted.
    pub(super) fn restarting(&self) -> Vec<(&'static str, String, Span)> {
        let rows = || self.newest.iter().filter_map(|it| Some((Row::parse(&it.1)?, it))).filter(|(row, _)| !row.has_exited);
        let has_rebooted = rows().filter(|(row, _)| row.age_secs <= RECENT_SECS).count() == COMPONENTS.len();
        let was_reported = |name: &'static str| self.reported.contains(&name);
        rows().filter(|(row, it)| row.keeps_restarting() && !has_rebooted && !was_reported(it.0)).map(|(_, it)| it.clone()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_containers_that_keep_exiting_are_reported() {
        let mut rows = Containers::default();
        for (row, expected) in [
            ("a1  f6  1 second ago  Running  etcd  13  0f  etcd-cp-1", None),
            ("a2  f6  3 minutes ago  Exited  etcd  12  0f  etcd-cp-1", Some("etcd")),
            ("a3  f6  9 minutes ago  Exited  etcd  11  0f  etcd-cp-1", None),
            ("a4  f7  21 seconds ago  Exited  kube-apiserver  5  1f  kube-apiserver-cp-1", Some("kube-apiserver")),
            // After a reboot.
            ("a5  f8  5 minutes ago  Running  kube-scheduler  3  2f  kube-scheduler-cp-1", None),
            ("a6  f8  9 days ago  Exited  kube-scheduler  2  2f  kube-scheduler-cp-1", None),
            // After a restart of the runtime.
            ("a5  f8  5 minutes ago  Running  kube-controller-manager  3  2f  kube-controller-manager-cp-1", None),
            ("a6  f8  9 minutes ago  Exited  kube-controller-manager  2  2f  kube-controller-manager-cp-1", None),
            ("a7  f9  2 minutes ago  Exited  web  2  3f  web-1", None),
        ] {
            assert_eq!(rows.exits(row), expected, "{row}");
        }
    }

    #[test]
    fn docker_prints_other_columns() {
        let mut rows = Containers::default();
        for (row, expected) in [
            (
                "a1  f6  \"kube-apiserver --ad…\"  9 seconds ago  Up 8 seconds  k8s_kube-apiserver_kube-apiserver-cp-1_kube-system_0f_13",
                None,
            ),
            (
                "a2  f7  \"etcd --advertise-cl…\"  23 seconds ago  Exited (2) 22 seconds ago  k8s_etcd_etcd-cp-1_kube-system_1f_19",
                Some("etcd"),
            ),
            ("a3  f8  \"/pause\"  9 minutes ago  Exited (0) 8 minutes ago  k8s_POD_etcd-cp-1_kube-system_1f_2", None),
            ("a4  f9  \"/opt/rke-tools/entry…\"  2 hours ago  Up 2 hours  kube-scheduler", None),
        ] {
            assert_eq!(rows.exits(row), expected, "{row}");
        }
    }
}
