//! Fills in the paths of a command and of a request with a cluster's own parts, and ends them where a fault or a simulated failure does.
//! A rule with the tag `Outage` ends a path even if the component's pods are ready.

mod command;
mod faults;
mod request;

use porthole_base::i18n::{Phrase, Text};
use porthole_explain::journey::{Actor, Hop, Journey, Station, Subject};
use porthole_explain::whatif::failure::Failure;
use porthole_explain::whatif::known::Known;
use porthole_explain::whatif::survivors::Survivors;
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::products;
use porthole_session::report::Report;

use crate::drill::kubectl::print::{Row, aligned};
use crate::lesson::case::Case;
use crate::lesson::texts::filled;

pub fn journey(report: &Report, subject: Subject, failures: &[Failure]) -> Journey {
    let known = Known::new(&report.cluster);
    let survivors = Survivors::new(&known, failures);
    match subject {
        Subject::Command => command::journey(report, &survivors),
        Subject::Request => request::journey(report, &survivors),
    }
}

/// One step before the cluster's names are filled in.
struct Script {
    arrow: (Actor, Actor),
    title: Text,
    words: Text,
}

impl Script {
    fn hop(&self, names: &Case, output: String, obstacle: Option<Phrase>) -> Hop {
        let (from, to) = self.arrow;
        Hop { from, to, title: filled(self.title, names), words: filled(self.words, names), output, obstacle }
    }
}

fn station(actor: Actor, name: Phrase, label: Text) -> Station {
    Station { actor, name, label: label.phrase() }
}

fn product_name(cluster: &Cluster, role: Role) -> Option<Phrase> {
    Some(Phrase::untranslated(products::name(&cluster.pods_of(role).next()?.component.as_ref()?.product)))
}

/// A command with some columns of one row.
fn printed(command: &str, cells: &[(&str, &str)]) -> String {
    let (header, row) = cells.iter().map(|(column, cell)| ((*column).to_owned(), (*cell).to_owned())).unzip();
    let lines: Vec<String> = aligned(&[header, row].map(|cells| Row { cells, at: None })).into_iter().map(|line| line.text).collect();
    format!("$ {command}\n{}", lines.join("\n"))
}

#[cfg(test)]
mod tests {
    use porthole_explain::whatif::failure::What;
    use porthole_session::Session;

    use super::*;
    use crate::gallery::lesson;

    const NEW_CLUSTER: &str =
        "$ kubectl get nodes\nNAME   STATUS     ROLES           AGE   VERSION\ncp     NotReady   control-plane   2m    v1.34.1\n";
    const MANAGED: &str =
        "$ kubectl get nodes\nNAME   STATUS   ROLES    AGE   VERSION\nn1     Ready    <none>   2d    v1.34.1-eks-113cf36\n";

    #[test]
    fn a_path_ends_where_the_cluster_or_the_simulation_breaks_it() {
        let (seed, shop) = (lesson().unwrap().outputs, include_str!("../../../../gallery/florist/outputs.txt"));
        let without_dns = include_str!("../../../../gallery/toy-shop/outputs.txt");
        let over_quota = "$ kubectl get events -n default\nLAST SEEN   TYPE      REASON         OBJECT                      MESSAGE\n\
            5s          Warning   FailedCreate   replicaset/api-6878d6bc49   Error creating: pods \"api-6878d6bc49-5lmhz\" is forbidden: \
            exceeded quota: team, requested: pods=1, used: pods=4, limited: pods=4\n";
        for (text, subject, failure, expected) in [
            (seed.as_str(), Subject::Command, None, None),
            (&seed, Subject::Command, Some((What::Scheduler, "")), None),
            (&seed, Subject::Command, Some((What::Balancer, "")), Some((Actor::Kubectl, Actor::ApiServer))),
            (&seed, Subject::Request, Some((What::Dns, "")), Some((Actor::Backend, Actor::Dns))),
            (NEW_CLUSTER, Subject::Command, None, Some((Actor::Scheduler, Actor::ApiServer))),
            (MANAGED, Subject::Command, None, None),
            (over_quota, Subject::Command, None, Some((Actor::Controllers, Actor::ApiServer))),
            (MANAGED, Subject::Command, Some((What::Network, "n1")), Some((Actor::Runtime, Actor::Network))),
            (shop, Subject::Request, None, Some((Actor::Service, Actor::Backend))),
            (without_dns, Subject::Request, None, Some((Actor::Caller, Actor::Dns))),
            (without_dns, Subject::Command, Some((What::Etcd, "cp-1")), Some((Actor::ApiServer, Actor::Etcd))),
            (without_dns, Subject::Command, Some((What::Controllers, "")), Some((Actor::Controllers, Actor::ApiServer))),
        ] {
            let mut session = Session::default();
            session.add("paste", text.as_bytes().to_vec());
            let failures: Vec<Failure> = failure.map(|(what, of)| Failure::new(what, of)).into_iter().collect();
            let journey = journey(&session.analyze(), subject, &failures);
            let last = journey.reached().last().unwrap();
            assert_eq!(last.obstacle.as_ref().map(|_| (last.from, last.to)), expected, "{subject:?} {failure:?}: {last:?}");
        }
    }
}
