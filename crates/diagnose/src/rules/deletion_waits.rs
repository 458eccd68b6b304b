//! An object is marked for deletion, and one of its finalizers keeps it.

use porthole_base::time::Stamp;

use crate::prelude::*;
use crate::texts::rules_deletion_waits as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get … -o yaml",
    depth: Depth::Cause,
    is_symptom: true,
    check: |input| input.others.values().filter_map(|it| finding(input, it)).collect(),
    ..Rule::DEFAULT
};

/// Most controllers clean up within seconds, those of clouds within minutes.
const GRACE_SECS: i64 = 600;

fn finding(cluster: &Cluster, it: &Other) -> Option<Candidate> {
    // These have rules of their own.
    if matches!(it.id.kind, Kind::Namespace | Kind::PersistentVolumeClaim | Kind::PersistentVolume) {
        return None;
    }
    let marked = it.at("metadata.deletionTimestamp")?;
    let holder = it.at("metadata.finalizers.0").or(it.at("metadata.finalizers"))?;
    let since = Stamp::parse(&marked.value).and_then(|at| cluster.since(it, at));
    if since.is_some_and(|secs| secs < GRACE_SECS) {
        return None;
    }
    let (name, of) = (it.id.name.as_str(), namespace_flag(&it.id));
    let kind = it.id.kind.name().to_ascii_lowercase();
    Some(
        // `describe` lists them below.
        Candidate::warning(if holder.value.is_empty() {
            say!(title_deletion_waiting_finalizers, name)
        } else {
            say!(title_deletion_waiting_finalizer, name, finalizer = holder.value.as_str())
        })
        .confidence(if since.is_some() { Confidence::Certain } else { Confidence::Possible })
        .about(&it.id)
        .why(say!(why))
        .fix(say!(fix))
        .run(command!("kubectl describe {kind}{of} {name}", kind, of, name).suggest(say!(shows)))
        .proof(Proof::new(marked.span, say!(note_when_deletion)).and(holder.span, say!(note_finalizer_blocking))),
    )
}
