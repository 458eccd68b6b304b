//! One row of a namespace: its cards, in the lanes from the entry to the dependencies.

use std::collections::BTreeMap;

use crate::base::i18n::Text;
use crate::layout::card::Card;
use crate::model::object_ref::ObjectRef;
use crate::model::part::PartId;

pub(super) const ENTRY: usize = 0;
pub(super) const SERVICE: usize = 1;
pub(super) const WORKLOAD: usize = 2;
pub(super) const NEEDS: usize = 3;

/// A label and its value.
pub(super) type Field = (Text, String);

/// A workload with the objects around it. Any lane may be empty.
#[derive(Clone, Default)]
pub(super) struct Row {
    pub lanes: [Vec<Card>; 4],
    /// Both ends of its broken reference.
    pub callout: Option<Card>,
    /// Its rank in the focus.
    pub rank: Option<usize>,
    /// The objects that its workload calls.
    pub calls: Vec<ObjectRef>,
    /// What its cards show if there is room to spare.
    pub fields: BTreeMap<PartId, Vec<Field>>,
    /// Further cards for that case, each with its lane.
    pub spare: Vec<(usize, Card)>,
}

impl Row {
    /// A copy that has the first `count` spare cards in their lanes.
    pub fn with_spare(&self, count: usize) -> Self {
        let mut row = self.clone();
        for (lane, card) in self.spare.iter().take(count) {
            row.push(*lane, card.clone());
        }
        row
    }

    pub fn cards(&self) -> impl Iterator<Item = &Card> {
        self.lanes.iter().flatten()
    }

    /// Whether it has more than one card, and so needs a line of its own.
    pub fn is_flow(&self) -> bool {
        self.cards().nth(1).is_some() || self.callout.is_some()
    }

    pub fn push(&mut self, lane: usize, card: Card) {
        if let Some(cards) = self.lanes.get_mut(lane) {
            cards.push(card);
        }
    }
}
