//! Traps in Services and load balancers.
//! Sources: kubernetes.io, "Service"; metallb.io, "Configuration" and "Usage".

use porthole_model::graph::{Address, Relation};

use super::trap::{Site, Trap, has_annotation};
use crate::prelude::*;
use crate::texts::rules_spec_trap_services as texts;

pub(super) const TRAPS: &[Trap] = &[
    Trap { when: |it| is_load_balancer(it) && uses_metallb(it), ..EXTERNAL_IP },
    // It works if the address already leads to a node.
    Trap { when: |it| is_load_balancer(it) && !uses_metallb(it), severity: Severity::Info, ..EXTERNAL_IP },
    Trap {
        kinds: "IPAddressPool",
        field: "metadata.name",
        when: |it| it.spec.group() == "metallb.io",
        unless: |it| it.has_kind("L2Advertisement") || it.has_kind("BGPAdvertisement"),
        severity: Severity::Info,
        title: |object, _| say!(title_no_pasted, object),
        why: &texts::why_metallb_assigns(),
        fix: texts::fix_create_l2advertisement(),
        ..Trap::DEFAULT
    },
    Trap {
        kinds: "Service",
        field: "spec.externalName",
        when: |it| it.spec.is_external_name() && it.value.parse::<core::net::Ipv4Addr>().is_ok(),
        // Ingress controllers read the field themselves, and accept an address.
        unless: |it| it.context.cluster.graph.references_to(&it.spec.id).any(|reference| reference.relation == Relation::Routes),
        title: |object, value| say!(title_externalname_ip, object, value),
        why: &texts::why_externalname_service(),
        fix: texts::fix_use_service(),
        ..Trap::DEFAULT
    },
    Trap {
        kinds: "Service",
        field: "spec.externalName",
        when: |it| it.spec.is_external_name() && it.value.contains([':', '/']),
        title: |object, _| say!(title_externalname_not, object),
        why: &texts::why_dns_alias(),
        fix: texts::fix_use_only(),
        edit: |it| it.set(Address::parse(it.value).filter(|address| !address.is_ip())?.host),
        ..Trap::DEFAULT
    },
];

const EXTERNAL_IP: Trap = Trap {
    kinds: "Service",
    field: "spec.externalIPs.*",
    unless: |it| {
        let live = it.context.cluster.others.get(&it.spec.id);
        it.spec.root.at("spec.loadBalancerIP").is_some()
            || has_annotation(it.spec, &["loadBalancerIPs"])
            || live.and_then(|service| service.at("status.loadBalancer.ingress.0.ip")).is_some_and(|ip| ip.value == it.value)
    },
    title: |object, value| say!(title_externalips_no, object, value),
    why: &texts::why_externalips_only(),
    fix: texts::fix_request_address(),
    other_end: |it| Some(it.spec.root.at("spec.type")?.span),
    ..Trap::DEFAULT
};

fn is_load_balancer(site: &Site<'_>) -> bool {
    site.spec.root.text_at("spec.type") == Some("LoadBalancer")
}

fn uses_metallb(site: &Site<'_>) -> bool {
    site.has_kind("IPAddressPool") || has_annotation(site.spec, &["metallb"])
}
