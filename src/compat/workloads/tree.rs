//! A workload before layout: its own card, its `ReplicaSets` or Jobs with their pods, and its autoscalers and budgets.

use crate::layout::card::Card;
use crate::layout::scene::{Drawn, Health};
use crate::layout::squares::Filled;

#[doc(hidden)]
pub use crate::compat::f09e732::layout_workloads_tree::*;

/// One workload.
#[derive(Clone, Debug)]
pub struct Tree<'a> {
    /// The owner; with its pods if there is nothing between.
    pub owner: Filled<'a>,
    /// The `ReplicaSets` or Jobs between it and its pods.
    pub branches: Vec<Filled<'a>>,
    /// Autoscalers and budgets.
    pub guards: Vec<Card>,
}

impl<'a> Tree<'a> {
    /// A tree of a single card.
    pub const fn single_card(owner: Filled<'a>) -> Self {
        Self { owner, branches: Vec::new(), guards: Vec::new() }
    }

    /// The worst health in it.
    pub fn health(&self) -> Health {
        let branches = self.branches.iter().map(|it| it.card.health);
        branches.chain(self.guards.iter().map(|it| it.health)).fold(self.owner.card.health, Health::max)
    }

    /// The number of parts that it needs.
    pub fn cost(&self) -> usize {
        1 + self.branches.len() + self.guards.len()
    }
}

/// The health of a line to a card: broken if the card is missing, unknown if it is not shown.
pub const fn edge_health(card: &Card) -> Health {
    match (card.presence, card.health) {
        (Drawn::Absent, _) => Health::Broken,
        (Drawn::NotShown, _) => Health::Unknown,
        (_, health) => health,
    }
}
