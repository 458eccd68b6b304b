//! One sentence on what a part of a cluster is for, from its record or from `purposes.yaml`.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_base::sentences::first_sentence;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::{PartId, Section};
use porthole_model::records::{custom_kinds, record};

use crate::glossary::{TermKind, term_meaning};

/// Names separated by spaces, their purpose, and what fails without them.
static PURPOSES: &[(&str, Text, Option<Text>)] = include!(concat!(env!("OUT_DIR"), "/purposes.rs"));

/// What a part is for.
pub struct Purpose {
    pub sentence: Phrase,
    /// What fails without it.
    pub without: Option<Text>,
}

/// The purpose of a part, which is that of its product if it has one. `None` for an arrow, a note or an event.
pub fn purpose(part: &PartId, product: Option<&str>) -> Option<Purpose> {
    product.and_then(of_product).or_else(|| match part {
        PartId::Kubectl => named("kubectl"),
        PartId::Endpoint => named("load-balancer-endpoint"),
        PartId::Quorum => named("quorum"),
        PartId::Node(_) => named("node"),
        PartId::Product(product) | PartId::Component { product, .. } => of_product(product),
        PartId::Pod(id) => Some(of_object(id)),
        PartId::Section { section: Section::ControlPlane, .. } => named("control-plane-node"),
        PartId::Group { by, .. } if by == "pod" => Some(of_object(&ObjectRef::pod(None, ""))),
        PartId::Group { by, name } if by == "product" => of_product(name),
        PartId::Group { by, .. } if by == "control-plane" => named("control-plane-node"),
        PartId::Group { by, name } if by == "namespace" && !["", "+"].contains(&name.as_str()) => named("namespace"),
        PartId::Section { .. } | PartId::Group { .. } | PartId::NotShown | PartId::Moment { .. } => None,
    })
}

fn of_product(id: &str) -> Option<Purpose> {
    record(id).map(|record| Purpose { sentence: record.does.phrase(), without: Some(record.without) }).or_else(|| named(id))
}

fn of_object(id: &ObjectRef) -> Purpose {
    let plain = |sentence| Purpose { sentence, without: None };
    if id.is_outside_host() {
        return plain(phrase!("A host outside the cluster that applications call.", "应用所调用的集群外主机。"));
    }
    let kind = if id.kind == Kind::Node { "node" } else { id.kind.name() };
    if kind.contains('.')
        && let [known] = custom_kinds(kind).as_slice()
    {
        return plain(known.purpose.phrase());
    }
    // `clusters.example.com` are not what the glossary calls a cluster.
    let kind = kind.split('.').next().filter(|bare| *bare == kind || Kind::parse(bare).is_custom()).unwrap_or_default();
    named(kind).or_else(|| term_meaning(TermKind::Kind, kind).map(|meaning| plain(first_sentence(&meaning)))).unwrap_or_else(|| {
        plain(phrase!("A custom resource, which the controller of an add-on reconciles.", "自定义资源，由某个插件的控制器负责调谐。"))
    })
}

fn named(name: &str) -> Option<Purpose> {
    let (_, sentence, without) = PURPOSES.iter().find(|(names, ..)| names.split(' ').any(|it| it == name))?;
    Some(Purpose { sentence: sentence.phrase(), without: *without })
}

#[cfg(test)]
mod tests {
    use porthole_model::products::all_products;

    use super::*;
    use crate::articles::article;
    use crate::prose;

    #[test]
    fn every_product_has_a_purpose() {
        let lacking: Vec<&str> = all_products().map(|it| it.id).filter(|id| of_product(id).is_none()).collect();
        assert!(lacking.is_empty(), "{lacking:?}");
    }

    #[test]
    fn each_purpose_is_one_sentence_about_something_known() {
        for (names, sentence, without) in PURPOSES {
            prose::check_sentences(names, sentence.en(), sentence.zh());
            assert_eq!(first_sentence(&sentence.phrase()), sentence.phrase(), "{names}");
            assert!(without.is_none() || names.starts_with(char::is_uppercase), "{names}: an article says what fails without it");
            let is_site = |name: &str| ["runtime", "registry", "external", "configmap"].contains(&name);
            for name in names.split(' ').filter(|it| it.starts_with(char::is_lowercase)) {
                assert!(article(name).is_some() || is_site(name), "{name}");
            }
        }
    }

    #[test]
    fn an_object_has_the_purpose_of_its_kind() {
        for (kind, start) in [("Deployment", "Keeps a set number"), ("Ingress", "Routes requests"), ("Widget", "A custom resource")] {
            let found = purpose(&PartId::Pod(ObjectRef::namespaced(Kind::parse(kind), "shop", "a")), None).unwrap();
            assert!(found.sentence.en.starts_with(start), "{kind}: {}", found.sentence.en);
            assert_eq!(found.without.is_some(), kind == "Ingress");
        }
    }
}
