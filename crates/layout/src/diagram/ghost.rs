//! The card for a cause that is absent from the cluster, such as a network plugin that was never installed.

use porthole_base::phrase;
use porthole_explain::articles::article_for;
use porthole_model::object_ref::ObjectRef;

use crate::diagram::card::ObjectCard;
use crate::diagram::chips::{group, words};
use crate::diagram::focus::Focus;
use crate::scene::{Drawn, Health, Symbol};

/// It has no object of its own, so it stands for the cluster.
pub(super) fn card(focus: &Focus<'_>) -> Option<ObjectCard> {
    let (root, _) = focus.findings.first()?;
    let part = root.absent_part()?;
    let mut card = ObjectCard::new(group("missing", part), words(article_for(part)?.name.phrase()), Symbol::of_product(part));
    (card.health, card.presence, card.rank) = (Health::Broken, Drawn::Absent, Some(0));
    (card.state, card.brief) = (Some(words(phrase!("not in the pod list", "Pod 列表中没有它"))), root.root_brief().cloned());
    card.objects.push(ObjectRef::cluster());
    Some(card)
}
