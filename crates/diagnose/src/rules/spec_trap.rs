//! Known traps: values that look right and do not work. To add one, add a row to a table in `spec_trap/` and an input to
//! `tests/rules/spec-trap/`.

mod listing;
mod pods;
mod routes;
mod services;
mod trap;

use porthole_base::strings::truncate;
use porthole_model::spec::is_placeholder;

use self::trap::{Context, POD, Site, Trap};
use crate::families::wiring::{describe, described, is_unchosen, is_working};
use crate::prelude::*;
use crate::texts::rules_spec_trap as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get ingress,svc,deploy -o yaml",
    depth: Depth::Cause,
    phases: &[Phase::Create, Phase::Mount, Phase::Configure, Phase::Run, Phase::Ready],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let context = Context::new(input);
    let is_checked = |it: &&Spec| it.is_complete() && !is_unchosen(input, it);
    let workloads: Vec<&Spec> = input.graph.workloads().filter(is_checked).collect();
    let mut found = listing::findings(input);
    for trap in [routes::TRAPS, services::TRAPS, pods::TRAPS].into_iter().flatten() {
        let specs: Vec<&Spec> = if trap.kinds == POD {
            workloads.clone()
        } else {
            trap.kinds.split('|').flat_map(|kind| input.graph.of_kind(kind)).filter(is_checked).collect()
        };
        let sites = specs.into_iter().filter_map(|spec| first_site(&context, trap, spec));
        found.extend(sites.filter(|it| trap.kinds != POD || !is_working(input, it.spec)).map(|it| finding(trap, &it)));
    }
    found
}

/// The first field of an object that is in this trap.
fn first_site<'a>(context: &'a Context<'a>, trap: &Trap, spec: &'a Spec) -> Option<Site<'a>> {
    let root = if trap.kinds == POD { spec.pod_spec()? } else { &spec.root };
    root.select(trap.holder).into_iter().find_map(|holder| {
        holder.select(trap.field).into_iter().find_map(|field| {
            // The `$` that ends a regular expression is no placeholder.
            let value = field.text().filter(|it| !is_placeholder(it.replace("$)", ")").trim_end_matches('$')))?;
            Some(Site { context, spec, holder, field, value }).filter(|it| (trap.when)(it) && !(trap.unless)(it))
        })
    })
}

fn finding(trap: &Trap, site: &Site<'_>) -> Candidate {
    let mut proof = Proof::new(site.field.span, Wording::Empty).with_edit((trap.edit)(site));
    if let Some(span) = (trap.other_end)(site) {
        proof = proof.and(span, say!(note_conflicting_setting));
    }
    Candidate::with_severity(trap.severity, (trap.title)(&described(&site.spec.id), &truncate(site.value, 80)))
        .likely()
        .about(&site.spec.id)
        .why(trap.why.wording())
        .fix(trap.fix.wording())
        .run(describe(&site.spec.id, say!(shows)))
        .proof(proof)
}
