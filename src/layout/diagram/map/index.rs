//! Finds the card of an object. Objects are keyed by a digest, because copying and comparing the names of 150,000 pods is slow.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

use crate::model::object_ref::ObjectRef;

/// The card of each object.
#[derive(Default)]
pub(super) struct CardIndex(BTreeMap<u64, usize>);

impl CardIndex {
    pub fn insert(&mut self, id: &ObjectRef, card: usize) {
        self.0.insert(digest(id), card);
    }

    pub fn get(&self, id: &ObjectRef) -> Option<usize> {
        self.0.get(&digest(id)).copied()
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
