//! Who controls an object, and so where a change to it belongs.

use crate::base::kind::is_foreign;
use crate::diagnose::families::wiring::described;
use crate::diagnose::prelude::*;
use crate::diagnose::texts::advise_owner as texts;

/// The labels and annotations with which these tools mark their objects.
/// Sources: fluxcd.io, "Kustomization" and `HelmRelease`; argo-cd.readthedocs.io, "Resource Tracking".
const GITOPS_MARKS: [(&str, &str); 4] = [
    ("helm.toolkit.fluxcd.io/name", "Flux"),
    ("kustomize.toolkit.fluxcd.io/name", "Flux"),
    ("argocd.argoproj.io/tracking-id", "Argo CD"),
    ("argocd.argoproj.io/instance", "Argo CD"),
];

pub(super) enum Owner<'a> {
    /// The kind and the name of a custom resource.
    Operator(&'a str, &'a str),
    GitOps(&'static str),
    Helm {
        release: &'a str,
        namespace: Option<&'a str>,
    },
}

impl<'a> Owner<'a> {
    /// An operator can copy the marks of its resource, and Flux installs Helm charts, which gives the order.
    pub(super) fn of(spec: &'a Spec) -> Option<Self> {
        for reference in spec.root.select("metadata.ownerReferences.*") {
            let group = reference.text_at("apiVersion").and_then(|version| version.split_once('/'));
            if group.is_some_and(|(group, _)| is_foreign(group)) {
                return Some(Self::Operator(reference.text_at("kind")?, reference.text_at("name")?));
            }
        }
        let mark = |key: &str| spec.annotation(key).or_else(|| spec.labels()?.get(key))?.text();
        if let Some((_, tool)) = GITOPS_MARKS.iter().find(|(key, _)| mark(key).is_some()) {
            return Some(Self::GitOps(tool));
        }
        // Source: helm/helm, `pkg/action/validate.go`.
        Some(Self::Helm {
            release: mark("meta.helm.sh/release-name")?,
            namespace: mark("meta.helm.sh/release-namespace").or(spec.namespace()),
        })
    }

    pub(super) fn how_to_change(&self, id: &ObjectRef) -> Wording {
        let object = described(id);
        match *self {
            Self::Operator(kind, name) => say!(change_resource, object, kind, name),
            Self::GitOps(tool) => say!(change_source, object, tool),
            Self::Helm { release, .. } => say!(change_values, object, release),
        }
    }

    pub(super) fn how_to_roll_back(&self, id: &ObjectRef) -> Wording {
        let object = described(id);
        match *self {
            Self::Operator(kind, name) => say!(revert_resource, object, kind, name),
            Self::GitOps(tool) => say!(revert_source, object, tool),
            // Helm numbers its revisions independently of the Deployment.
            Self::Helm { release, namespace } => {
                let of = namespace.map(|namespace| command!(" -n {namespace}", namespace)).unwrap_or_default();
                let history = command!("helm history {release}{of}", release, of);
                say!(revert_release, object, history, rollback = command!("helm rollback {release} REVISION{of}", release, of))
            }
        }
    }
}
