//! An Ingress names a Secret for TLS that does not exist.

use crate::base::span::Span;
use crate::diagnose::rule::prelude::*;
use crate::diagnose::shell_quote::quote_value;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("An Ingress references a TLS Secret that does not exist.", "Ingress 引用的 TLS Secret 不存在。"),
    needs: "kubectl get ingress,secrets -o yaml; kubectl describe ingress …",
    check: |cluster| cluster.others_of(&Kind::Ingress).filter_map(|ingress| finding(cluster, ingress)).collect(),
    ..Rule::DEFAULT
};

/// The TLS Secrets of an Ingress: by path in an object, as `web-tls terminates shop.example.com` in a description.
fn secrets(ingress: &Other) -> impl Iterator<Item = (&str, Span)> {
    ingress.fields.iter().flat_map(|(path, seen)| {
        let own = path.starts_with("spec.tls.") && path.ends_with(".secretName");
        let described = seen.value.lines().filter(move |_| path == "TLS" || path.starts_with("TLS."));
        let described = described.filter_map(|line| Some(line.split_once(" terminates")?.0.trim())).filter(|it| !it.contains(' '));
        own.then_some(seen.value.as_str()).into_iter().chain(described).map(|it| (it, seen.span))
    })
}

fn finding(cluster: &Cluster, ingress: &Other) -> Option<Finding> {
    let namespace = ingress.id.namespace.as_deref()?;
    let list = cluster.scope.covering(&Kind::Secret, Some(namespace))?;
    let absent = |name: &str| !name.is_empty() && !cluster.others.contains_key(&ObjectRef::namespaced(Kind::Secret, namespace, name));
    let (secret, span) = secrets(ingress).find(|(name, _)| absent(name))?;
    let name = ingress.id.name.as_str();
    let issued = ingress.fields.iter().any(|(path, seen)| path.contains("cert-manager.io/") || seen.value.contains("cert-manager.io/"));
    let of = namespace_flag(&ingress.id);
    let mut next = vec![command!("kubectl get secrets{of}", of).step(phrase!("the existing Secrets", "现有的 Secret"))];
    if issued {
        next.insert(
            0,
            command!("kubectl get certificates,certificaterequests,challenges{of}", of)
                .step(phrase!("where cert-manager is stuck", "cert-manager 卡在哪一步")),
        );
    }
    Some(
        Finding::warning(phrase!(
            "Ingress {name} references TLS Secret {secret}, which does not exist",
            "Ingress {name} 引用的 TLS Secret {secret} 不存在",
            name = name,
            secret = secret
        ))
        .about(&ingress.id)
        .also(vec![ObjectRef::namespaced(Kind::Secret, namespace, secret)])
        .why(if issued {
            // Source: kubernetes/ingress-nginx docs/user-guide/tls.md.
            phrase!(
                "cert-manager has not created this Secret yet: the certificate is still being issued, or validation is \
                failing. Meanwhile most controllers serve a default certificate, which triggers browser warnings.",
                "cert-manager 尚未创建这个 Secret：证书还没有签发，或验证失败。在此之前，多数控制器使用默认证书，浏览器会告警。"
            )
        } else {
            phrase!(
                "The namespace has no Secret with that name, and an Ingress cannot use Secrets from other namespaces. Most \
                controllers fall back to a default certificate, which triggers browser warnings.",
                "其命名空间中没有这个名称的 Secret，而 Ingress 不会读取其他命名空间。多数控制器此时使用默认证书，浏览器会告警。"
            )
        })
        .fix(if issued {
            phrase!("Check the Certificate and its Challenge for the reason.", "查看 Certificate 及其 Challenge，找出原因。")
        } else {
            phrase!(
                "Correct the name in the Ingress, or create the Secret: `kubectl create secret tls {secret}{of} \
                --cert=tls.crt --key=tls.key`.",
                "更正 Ingress 中的名称，或创建该 Secret：`kubectl create secret tls {secret}{of} --cert=tls.crt --key=tls.key`。",
                secret = quote_value(secret),
                of = of
            )
        })
        .steps(next)
        .proof(
            Proof::new(span, phrase!("the referenced Secret", "它引用的 Secret"))
                .and(list.span, phrase!("the Secret is not in this list", "列表中没有这个 Secret")),
        ),
    )
}
