//! The reasons why a workload can be down, as kubectl shows them.

pub struct Outage {
    /// The id of the finding.
    pub id: &'static str,
    /// Empty if the pod was never created.
    status: &'static str,
    /// The reason and message of its event, if it has one.
    event: (&'static str, &'static str),
}

const fn outage(id: &'static str, status: &'static str, reason: &'static str, message: &'static str) -> Outage {
    Outage { id, status, event: (reason, message) }
}

pub const OUTAGES: [Outage; 12] = [
    outage("crashloop", "CrashLoopBackOff", "", ""),
    outage("exit-137-oom", "OOMKilled", "", ""),
    outage("image-pull", "ImagePullBackOff", "", ""),
    outage("running-not-ready", "Running", "", ""),
    outage("config-error", "CreateContainerConfigError", "Failed", "Error: secret \"token\" not found"),
    outage("readiness-failing", "Running", "Unhealthy", "Readiness probe failed: HTTP probe failed with statuscode: 500"),
    outage("sched-insufficient", "Pending", "FailedScheduling", "0/3 nodes are available: 3 Insufficient cpu."),
    outage(
        "hostport-conflict",
        "Pending",
        "FailedScheduling",
        "0/3 nodes are available: 3 node(s) didn't have free ports for the requested pod ports.",
    ),
    outage(
        "mount-missing-secret-cm",
        "ContainerCreating",
        "FailedMount",
        "MountVolume.SetUp failed for volume \"conf\" : configmap \"conf\" not found",
    ),
    outage("init-blocking", "Init:0/1", "", ""),
    outage(
        "quota-exceeded",
        "",
        "FailedCreate",
        "Error creating: pods \"x\" is forbidden: exceeded quota: team, requested: pods=1, used: pods=4, limited: pods=4",
    ),
    outage(
        "rs-failedcreate",
        "",
        "FailedCreate",
        "Error creating: pods \"x\" is forbidden: error looking up service account a/b: serviceaccount \"b\" not found",
    ),
];

impl Outage {
    /// The output for a Deployment with one replica.
    pub fn of(&self, namespace: &str, name: &str) -> String {
        let (set, (reason, message)) = (format!("{name}-6c8d7f9b54"), self.event);
        if self.status.is_empty() {
            return event(namespace, &format!("replicaset/{set}"), reason, message);
        }
        let row = pod(namespace, &format!("{set}-k2x9p"), self.status);
        if reason.is_empty() { row } else { row + &event(namespace, &format!("pod/{set}-k2x9p"), reason, message) }
    }
}

/// A pod that is not ready.
pub fn pod(namespace: &str, name: &str, status: &str) -> String {
    let restarts = if matches!(status, "CrashLoopBackOff" | "OOMKilled") { "7 (1m ago)" } else { "0" };
    table(
        &format!("pod -n {namespace} {name}"),
        &[("NAME", name), ("READY", "0/1"), ("STATUS", status), ("RESTARTS", restarts), ("AGE", "40m")],
    )
}

pub fn event(namespace: &str, object: &str, reason: &str, message: &str) -> String {
    let cells = [("LAST SEEN", "20s (x30 over 35m)"), ("TYPE", "Warning"), ("REASON", reason), ("OBJECT", object), ("MESSAGE", message)];
    table(&format!("events -n {namespace} --field-selector reason={reason}"), &cells)
}

/// `kubectl get` with one row.
pub fn table(arguments: &str, cells: &[(&str, &str)]) -> String {
    let (mut header, mut row) = (String::new(), String::new());
    for (column, value) in cells {
        let width = column.len().max(value.len()) + 3;
        header += &format!("{column:width$}");
        row += &format!("{value:width$}");
    }
    format!("$ kubectl get {arguments}\n{}\n{}\n", header.trim_end(), row.trim_end())
}
