//! An Ingress names a Secret for TLS that does not exist.

use porthole_base::span::Span;

use crate::command::shell_quote::quote_value;
use crate::prelude::*;
use crate::texts::rules_ingress_tls_missing as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get ingress,secrets -o yaml; kubectl describe ingress …",
    depth: Depth::Cause,
    site: &[Site::Entry, Site::Config],
    check: |input| input.others_of(&Kind::Ingress).filter_map(|ingress| finding(input, ingress)).collect(),
    ..Rule::DEFAULT
};

/// The TLS Secrets of an Ingress: by path in an object, as `web-tls terminates shop.example.com` in a description.
fn secrets(ingress: &Other) -> impl Iterator<Item = (&str, Span)> {
    let texts = ingress.label("spec.tls").into_iter().chain(ingress.below_label("spec.tls").map(|(_, seen)| seen));
    let lines = texts.flat_map(|seen| seen.value.lines().map(|line| (line, seen.span)));
    let described = lines.filter_map(|(line, span)| Some((line.split_once(" terminates")?.0.trim(), span)));
    let declared = ingress.below("spec.tls").filter(|(path, _)| path.ends_with(".secretName"));
    described.filter(|(name, _)| !name.contains(' ')).chain(declared.map(|(_, seen)| (seen.value.as_str(), seen.span)))
}

fn finding(cluster: &Cluster, ingress: &Other) -> Option<Candidate> {
    let namespace = ingress.id.namespace.as_deref()?;
    let list = cluster.scope.covering(&Kind::Secret, Some(namespace))?;
    let absent = |name: &str| !name.is_empty() && !cluster.others.contains_key(&ObjectRef::namespaced(Kind::Secret, namespace, name));
    let (secret, span) = secrets(ingress).find(|(name, _)| absent(name))?;
    let name = ingress.id.name.as_str();
    let issued = ingress.below("metadata").any(|(path, _)| path.contains("cert-manager.io/"))
        || ingress.values().any(|seen| seen.value.contains("cert-manager.io/"))
        || ingress.below_label("metadata.annotations").any(|(key, _)| key.contains("cert-manager.io/"));
    let of = namespace_flag(&ingress.id);
    let mut next = vec![command!("kubectl get secrets{of}", of).suggest(say!(shows_existing_secrets))];
    if issued {
        next.insert(0, command!("kubectl get certificates,certificaterequests,challenges{of}", of).suggest(say!(shows_where_cert)));
    }
    Some(
        Candidate::warning(say!(title, name, secret))
            .about(&ingress.id)
            .also(vec![ObjectRef::namespaced(Kind::Secret, namespace, secret)])
            .why(if issued {
                // Source: kubernetes/ingress-nginx docs/user-guide/tls.md.
                say!(why_cert_manager)
            } else {
                say!(why_namespace_no)
            })
            .fix(if issued { say!(fix_check_certificate) } else { say!(fix_correct_name, secret = quote_value(secret), of) })
            .steps(next)
            .proof(Proof::new(span, say!(note_referenced_secret)).and(list.span, say!(note_secret_not))),
    )
}
