//! Who controls an object, and so where a change to it belongs.

use porthole_base::kind::is_foreign;
use porthole_model::cluster::Cluster;

use crate::families::wiring::described;
use crate::prelude::*;
use crate::texts::advise_owner as texts;

pub(super) enum Owner<'a> {
    /// The kind and the name of a custom resource.
    Operator(&'a str, &'a str),
    GitOps(&'static str),
    Helm {
        release: String,
        namespace: Option<String>,
    },
}

impl<'a> Owner<'a> {
    /// An operator can copy the marks of its resource, so the reference comes first.
    pub(super) fn of(cluster: &Cluster, spec: &'a Spec) -> Option<Self> {
        for reference in spec.root.select("metadata.ownerReferences.*") {
            let group = reference.text_at("apiVersion").and_then(|version| version.split_once('/'));
            if group.is_some_and(|(group, _)| is_foreign(group)) {
                return Some(Self::Operator(reference.text_at("kind")?, reference.text_at("name")?));
            }
        }
        if cluster.graph.operators.application(&spec.id).is_some() {
            return Some(Self::GitOps("Argo CD"));
        }
        let (mark, release) = spec.delivered_by()?;
        let ObjectRef { namespace, name, .. } = release.value;
        Some(if mark.tool == "Helm" {
            Self::Helm { release: name, namespace: namespace.or(spec.id.namespace.clone()) }
        } else {
            Self::GitOps(mark.tool)
        })
    }

    pub(super) fn how_to_change(&self, id: &ObjectRef) -> Wording {
        let object = described(id);
        match *self {
            Self::Operator(kind, name) => say!(change_resource, object, kind, name),
            Self::GitOps(tool) => say!(change_source, object, tool),
            Self::Helm { ref release, .. } => say!(change_values, object, release),
        }
    }

    pub(super) fn how_to_roll_back(&self, id: &ObjectRef) -> Wording {
        let object = described(id);
        match *self {
            Self::Operator(kind, name) => say!(revert_resource, object, kind, name),
            Self::GitOps(tool) => say!(revert_source, object, tool),
            // Helm numbers its revisions independently of the Deployment.
            Self::Helm { ref release, ref namespace } => {
                let of = namespace.as_deref().map_or_default(|namespace| command!(" -n {namespace}", namespace));
                let history = command!("helm history {release}{of}", release, of);
                say!(revert_release, object, history, rollback = command!("helm rollback {release} REVISION{of}", release, of))
            }
        }
    }
}
