//! Links between findings about Services and Ingresses.

use crate::base::i18n::Phrase;
use crate::diagnose::finding::Finding;
use crate::model::cluster::Cluster;
use crate::phrase;

/// The cause is about the Service or pod that a program cannot reach.
pub fn link_called_service(_: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let target = cause.objects().any(|id| *id != effect.subject && effect.also.contains(id));
    target.then(|| phrase!("the application connects to this target", "应用连接的正是该目标"))
}

/// Both are about one Ingress.
pub fn link_same_ingress(_: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    (cause.subject == effect.subject).then(|| phrase!("the controller therefore cannot serve this Ingress", "控制器因此无法处理该 Ingress"))
}
