//! Finds the card of an object. Objects are keyed by a digest, because copying and comparing the names of 150,000 pods is slow.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use porthole_base::order::equal_range;
use porthole_model::object_ref::ObjectRef;

use crate::diagram::card::ObjectCard;

/// The card of each object.
#[derive(Clone, Default)]
pub(super) struct CardIndex {
    /// Sorted, and shared with the copies for each focus.
    settled: Rc<[(u64, usize)]>,
    added: BTreeMap<u64, usize>,
}

impl CardIndex {
    pub(crate) fn insert(&mut self, id: &ObjectRef, card: usize) {
        self.added.insert(digest(id), card);
    }

    /// Makes a new index cheap to copy.
    pub(crate) fn settle(self) -> Self {
        Self { settled: self.added.into_iter().collect(), added: BTreeMap::new() }
    }

    pub(crate) fn get(&self, id: &ObjectRef) -> Option<usize> {
        let wanted = digest(id);
        self.added.get(&wanted).copied().or_else(|| Some(equal_range(&self.settled, |(own, _)| own.cmp(&wanted)).first()?.1))
    }
}

/// Every card that lists an object.
#[derive(Default)]
pub(super) struct Listings(Vec<(u64, usize)>);

impl Listings {
    pub(crate) fn new<'a>(cards: impl Iterator<Item = &'a ObjectCard>) -> Self {
        let mut all: Vec<_> = cards.enumerate().flat_map(|(at, card)| card.objects.iter().map(move |id| (digest(id), at))).collect();
        all.sort_unstable_by_key(|(digest, _)| *digest);
        Self(all)
    }

    pub(crate) fn of(&self, id: &ObjectRef) -> impl Iterator<Item = usize> {
        let wanted = digest(id);
        equal_range(&self.0, |(it, _)| it.cmp(&wanted)).iter().map(|(_, card)| *card)
    }
}

fn digest(id: &ObjectRef) -> u64 {
    let mut hasher = Fnv(0xcbf2_9ce4_8422_2325);
    id.hash(&mut hasher);
    hasher.finish()
}

/// FNV-1a with 64 bits.
struct Fnv(u64);

impl Hasher for Fnv {
    fn write(&mut self, bytes: &[u8]) {
        for byte in bytes {
            self.0 = (self.0 ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3);
        }
    }

    fn finish(&self) -> u64 {
        self.0
    }
}
