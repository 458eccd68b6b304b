//! Which incidents concern the team that owns a namespace.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::identity::role_of;
use porthole_model::object_ref::ObjectRef;

use crate::result::diagnosis::{Diagnosis, Limit};
use crate::result::finding::Finding;
use crate::result::incident::Incident;

/// Whether an object runs the control plane, the network or DNS.
pub(crate) fn is_of_platform(cluster: &Cluster, id: &ObjectRef) -> bool {
    role_of(cluster, id).is_some_and(|(role, _)| role.is_control_plane() || matches!(role, Role::Dns | Role::Cni | Role::KubeProxy))
}

/// Follows a headline.
pub fn hidden_count(n: usize) -> Phrase {
    phrase!("{n} ‹incident in another namespace is|incidents in other namespaces are› hidden", "已隐藏其他命名空间的 {n} 起故障", n = n)
}

/// The headline if all incidents are hidden. It is no all-clear: beside an incident, the other doubts are not examined.
pub fn none_in(namespace: &str, hidden: usize) -> Phrase {
    phrase!(
        "No incident found in {namespace}; {count}",
        "{namespace} 中没有发现故障；{count}",
        namespace = namespace,
        count = hidden_count(hidden)
    )
}

impl Finding {
    fn concerns(&self, namespace: &str) -> bool {
        let is_shared = self.subject.home().is_none() || self.is_of_platform;
        is_shared || self.objects().any(|id| id.home() == Some(namespace))
    }
}

impl Diagnosis {
    #[doc(hidden)]
    pub fn concerns(&self, incident: &Incident, namespace: &str) -> bool {
        let mut members = incident.findings().filter_map(|at| self.findings.get(at));
        members.any(|member| member.concerns(namespace)) || incident.affected.iter().any(|id| id.home() == Some(namespace))
    }

    /// Removes the incidents, notes and errors of the other namespaces.
    pub(crate) fn limit_to(&mut self, namespace: &str) {
        self.namespace = Some(namespace.to_owned());
        let (kept, hidden): (Vec<_>, Vec<_>) =
            std::mem::take(&mut self.incidents).into_iter().partition(|incident| self.concerns(incident, namespace));
        self.incidents = kept;
        if hidden.is_empty() {
            return;
        }
        self.limit = Some(Limit::OneNamespace);
        self.doubt = Some(if self.incidents.is_empty() { none_in(namespace, hidden.len()) } else { hidden_count(hidden.len()) });
        self.unexplained.retain(|error| error.subject.home().is_none_or(|own| own == namespace));
        self.reasoning.clear();

        let members: BTreeSet<usize> = self.incidents.iter().flat_map(Incident::findings).collect();
        let mut new_indices = Vec::new();
        for (at, finding) in std::mem::take(&mut self.findings).into_iter().enumerate() {
            let stays = members.contains(&at) || finding.concerns(namespace);
            new_indices.push(stays.then_some(self.findings.len()));
            self.findings.extend(stays.then_some(finding));
        }
        let new_index = |at: &usize| new_indices.get(*at).copied().flatten();
        self.posture = self.posture.iter().filter_map(new_index).collect();
        self.causes = self.causes.iter().filter_map(new_index).collect();
        self.doubted_note = None;
        self.past.retain_mut(|past| new_index(&past.note).inspect(|at| past.note = *at).is_some());
        for incident in &mut self.incidents {
            incident.renumber(&new_index);
        }
    }
}
