//! A map in a sorted vector, so that entries have positions. Inserting is O(n) except at the end: build large maps in key order.

use crate::order::SharedSort;
use std::borrow::Borrow;
use std::cmp::Ordering;

/// A map from `K` to `V`, sorted by key.
pub type Map<K, V> = Entries<(K, V)>;

/// Map entries, sorted by key.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Entries<E>(Vec<E>);

/// A key and its value. The key may be stored inside the value.
pub trait Entry {
    type Key;
    type Value;

    /// Builds an entry.
    fn of(key: Self::Key, value: Self::Value) -> Self;

    fn pair(&self) -> (&Self::Key, &Self::Value);

    /// Borrows the value mutably.
    fn value_mut(&mut self) -> &mut Self::Value;

    /// Consumes the entry and returns its value.
    fn into_value(self) -> Self::Value;
}

impl<K, V> Entry for (K, V) {
    type Key = K;
    type Value = V;

    fn of(key: K, value: V) -> Self {
        (key, value)
    }

    fn pair(&self) -> (&K, &V) {
        (&self.0, &self.1)
    }

    fn value_mut(&mut self) -> &mut V {
        &mut self.1
    }

    fn into_value(self) -> V {
        self.1
    }
}

/// An iterator over the keys and values of a map.
pub(crate) type Iter<'a, E> = std::iter::Map<std::slice::Iter<'a, E>, fn(&'a E) -> (&'a <E as Entry>::Key, &'a <E as Entry>::Value)>;

impl<E> Default for Entries<E> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<E> Entries<E> {
    pub const fn new() -> Self {
        Self(Vec::new())
    }

    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn clear(&mut self) {
        self.0.clear();
    }
}

impl<E: Entry> Entries<E> {
    /// Keys and values, in order.
    pub fn iter(&self) -> Iter<'_, E> {
        self.0.iter().map(E::pair)
    }

    /// Keys, in order.
    pub fn keys(&self) -> impl DoubleEndedIterator<Item = &E::Key> + Clone {
        self.0.iter().map(|it| it.pair().0)
    }

    /// Values, in the order of their keys.
    pub fn values(&self) -> impl DoubleEndedIterator<Item = &E::Value> + Clone {
        self.0.iter().map(|it| it.pair().1)
    }

    /// Mutable values, in key order.
    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut E::Value> {
        self.0.iter_mut().map(E::value_mut)
    }

    /// The entry at a position in key order.
    pub fn nth(&self, at: usize) -> Option<(&E::Key, &E::Value)> {
        self.0.get(at).map(E::pair)
    }

    /// The range of entries for which `place` returns `Equal`. It must return `Less` for earlier keys and `Greater` for later ones.
    pub fn part(&self, place: &dyn Fn(&E::Key) -> Ordering) -> Iter<'_, E> {
        super::equal_range(&self.0, |it| place(it.pair().0)).iter().map(E::pair)
    }

    /// Appends an entry. Its key must be greater than all others.
    pub fn push(&mut self, last: E) {
        self.0.push(last);
    }
}

impl<K, V> Map<K, V> {
    /// Keys with mutable values, in key order.
    pub fn iter_mut(&mut self) -> impl Iterator<Item = (&K, &mut V)> {
        self.0.iter_mut().map(|(key, value)| (&*key, value))
    }
}

impl<E: Entry<Key: Ord>> Entries<E> {
    /// The value of a key.
    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&E::Value>
    where
        E::Key: Borrow<Q>,
    {
        let at = self.find(key).ok()?;
        self.0.get(at).map(|it| it.pair().1)
    }

    /// The value of a key, mutably.
    pub fn get_mut<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<&mut E::Value>
    where
        E::Key: Borrow<Q>,
    {
        let at = self.find(key).ok()?;
        self.0.get_mut(at).map(E::value_mut)
    }

    pub fn contains_key<Q: Ord + ?Sized>(&self, key: &Q) -> bool
    where
        E::Key: Borrow<Q>,
    {
        self.find(key).is_ok()
    }

    /// Sets the value of a key and returns the previous one.
    pub fn insert(&mut self, key: E::Key, value: E::Value) -> Option<E::Value> {
        match self.find(&key) {
            Ok(at) => self.0.get_mut(at).map(|have| std::mem::replace(have, E::of(key, value)).into_value()),
            Err(at) => {
                self.0.insert(at, E::of(key, value));
                None
            }
        }
    }

    /// Like [`Self::insert`] for each item, without moving the entries each time.
    pub fn insert_all(&mut self, items: impl IntoIterator<Item = (E::Key, E::Value)>) {
        self.0.extend(items.into_iter().map(|(key, value)| E::of(key, value)));
        if !self.0.is_sorted_by(|a, b| a.pair().0 < b.pair().0) {
            // The sort is stable, so this puts the last value of each key first.
            self.0.reverse();
            self.0.order_by(|a, b| a.pair().0.cmp(b.pair().0));
            self.0.dedup_by(|a, b| a.pair().0 == b.pair().0);
        }
    }

    /// Adds entries whose keys are not in the map yet. Sorts once, which is cheaper than inserting one by one.
    pub fn extend(&mut self, more: Vec<E>) {
        if !more.is_empty() {
            self.0.extend(more);
            self.0.sort_by(|a, b| a.pair().0.cmp(b.pair().0));
        }
    }

    /// Removes a key and returns its value.
    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<E::Value>
    where
        E::Key: Borrow<Q>,
    {
        let at = self.find(key).ok()?;
        Some(self.0.remove(at).into_value())
    }

    /// The value of a key, inserted with `make` if it is missing.
    #[expect(clippy::indexing_slicing, reason = "it was found there, or has just been put there")]
    pub fn slot(&mut self, key: E::Key, make: impl FnOnce() -> E::Value) -> &mut E::Value {
        let at = match self.find(&key) {
            Ok(at) => at,
            Err(at) => {
                self.0.insert(at, E::of(key, make()));
                at
            }
        };
        self.0[at].value_mut()
    }

    /// Binary search. Checks the end first, because maps are usually built in order.
    fn find<Q: Ord + ?Sized>(&self, key: &Q) -> Result<usize, usize>
    where
        E::Key: Borrow<Q>,
    {
        match self.0.last() {
            Some(last) if last.pair().0.borrow() < key => Err(self.0.len()),
            _ => self.0.binary_search_by(|have| have.pair().0.borrow().cmp(key)),
        }
    }
}

impl<'a, E: Entry> IntoIterator for &'a Entries<E> {
    type Item = (&'a E::Key, &'a E::Value);
    type IntoIter = Iter<'a, E>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl<E> IntoIterator for Entries<E> {
    type Item = E;
    type IntoIter = std::vec::IntoIter<E>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_iter()
    }
}

impl<E: Entry<Key: Ord>> FromIterator<(E::Key, E::Value)> for Entries<E> {
    fn from_iter<I: IntoIterator<Item = (E::Key, E::Value)>>(items: I) -> Self {
        let mut map = Self::default();
        map.insert_all(items);
        map
    }
}
