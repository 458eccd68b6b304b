//! A part before layout.

use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;

use crate::scene::{Caption, Drawn, Health};

/// A part with its captions.
#[derive(Clone, Debug)]
pub struct Card {
    pub id: PartId,
    pub captions: Vec<Caption>,
    pub health: Health,
    pub presence: Drawn,
    pub objects: Vec<ObjectRef>,
}

impl Card {
    /// A healthy card with that identity.
    pub fn new(id: PartId, captions: Vec<Caption>) -> Self {
        Self { id, captions, health: Health::Ok, presence: Drawn::Seen, objects: Vec::new() }
    }
}
