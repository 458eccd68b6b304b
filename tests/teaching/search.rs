//! Searching for objects by their fields, and for explanations by Kubernetes terms.

use porthole_base::i18n::Lang;
use porthole_explain::find::find;
use porthole_export::document::Block;
use porthole_export::handbook::explain;
use porthole_session::Session;

const TEXT: &str = "$ kubectl get nodes\n\
    NAME   STATUS     ROLES           AGE   VERSION\n\
    cp-1   Ready      control-plane   90d   v1.33.1\n\
    w-1    NotReady   <none>          90d   v1.32.4\n\n\
    $ kubectl get pods -A -o wide --show-labels\n\
    NAMESPACE   NAME                   READY   STATUS             RESTARTS      AGE   IP         NODE   NOMINATED NODE   READINESS GATES   LABELS\n\
    shop        cart-5d8f7c6b9-2x4kz   0/1     CrashLoopBackOff   12 (3m ago)   40m   10.0.0.1   cp-1   <none>           <none>            app=cart,tier=back\n\
    shop        web-7d4b9c6f5d-2x4kz   1/1     Running            0             40m   10.0.0.2   cp-1   <none>           <none>            app=web,tier=front\n\
    prod        web-7d4b9c6f5d-9q8wz   1/1     Running            0             40m   10.0.1.2   w-1    <none>           <none>            app=web,tier=front\n\n\
    $ kubectl get deploy -n shop\n\
    NAME   READY   UP-TO-DATE   AVAILABLE   AGE\n\
    cart   0/1     1            0           40m\n";

#[test]
fn every_word_narrows_the_search_and_fields_can_be_selected() {
    let mut session = Session::default();
    session.add("paste", TEXT.as_bytes().to_vec());
    let report = session.analyze();
    let (cart, web, far) = ("cart-5d8f7c6b9-2x4kz", "web-7d4b9c6f5d-2x4kz", "web-7d4b9c6f5d-9q8wz");
    for (query, expected) in [
        ("", vec![]),
        ("web", vec![far, web]),
        ("WEB shop", vec![web]),
        ("cart", vec![cart, "cart"]),
        ("kind:deploy cart", vec!["cart"]),
        ("ns:prod", vec![far]),
        ("w-1", vec!["w-1", far]),
        ("node:w-1", vec!["w-1", far]),
        ("name:w-1", vec!["w-1"]),
        ("status:crash", vec![cart]),
        ("app=web ns:shop", vec![web]),
        ("label:tier", vec![far, cart, web]),
        ("tier", vec![]),
        ("rule:crashloop", vec![cart]),
        ("v1.32", vec!["w-1"]),
        ("nothing-like-it", vec![]),
    ] {
        let found: Vec<String> = find(&report, query).into_iter().map(|it| it.name).collect();
        assert_eq!(found, expected, "{query}");
    }
}

#[test]
fn a_missing_object_is_found() {
    let mut session = Session::default();
    for name in ["get-nodes-wide.txt", "get-pods-kube-system.txt"] {
        session.add(name, std::fs::read(format!("tests/corpus/seed/{name}")).expect(name));
    }
    let found = find(&session.analyze(), "etcd xos-hnbk692u");
    assert!(found.iter().any(|it| it.name == "etcd-xos-hnbk692u"), "{found:?}");
}

#[test]
fn kubernetes_terms_are_explained() {
    for (word, expected) in [
        ("静态 Pod", "静态 Pod"),
        ("集群 DNS", "集群 DNS"),
        ("法定人数", "法定人数"),
        ("污点", "污点与容忍度"),
        ("存活探针", "探针"),
        ("taint", "污点与容忍度"),
        ("livenessProbe", "探针"),
        ("排空", "排空（术语）"),
    ] {
        let found = explain(word, Lang::Zh);
        let title = found.first().map(|it| match it {
            Block::Title(text) | Block::Heading { text, .. } => text.as_str(),
            _ => "",
        });
        assert_eq!(title, Some(expected), "{word}");
    }
}
