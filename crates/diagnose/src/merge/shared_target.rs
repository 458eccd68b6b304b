//! If several workloads get the same error from a dependency that they share, that dependency is the subject.

use std::collections::BTreeSet;

use crate::prelude::*;
use crate::read::standing::calls::{calls, targets};

pub(super) fn name_shared_target(input: &Input<'_>, candidate: &mut Candidate) {
    let errors = candidate.messages.iter().filter_map(|at| input.message(*at));
    let errors = errors.filter(|it| candidate.reading.is_some() && calls(it, Site::External) && !it.is_failed_call());
    let (mut callers, mut shared) = (BTreeSet::new(), None::<BTreeSet<&ObjectRef>>);
    for message in errors {
        let own: BTreeSet<&ObjectRef> = targets(input, message).into_iter().filter(|it| it.kind == Kind::Service).collect();
        // The server itself may log the error too.
        if let Some(caller) =
            message.statement.object.as_ref().and_then(|id| input.graph.workload_of(input, id)).filter(|_| !own.is_empty())
        {
            callers.insert(&caller.id);
            shared = Some(shared.map_or_else(|| own.clone(), |all| &all & &own));
        }
    }
    if let Some(service) = shared.filter(|it| it.len() == 1 && callers.len() > 1).and_then(|it| it.first().copied()) {
        candidate.also.insert(0, std::mem::replace(&mut candidate.subject, service.clone()));
    }
}
