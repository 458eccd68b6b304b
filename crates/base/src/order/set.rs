//! A set in a sorted vector, so that items have positions.

use std::borrow::Borrow;

/// Up to this size, inserting into the middle costs less than sorting.
const SMALL: usize = 512;

/// Unique items in sorted order.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Set<T>(Vec<T>);

impl<T> Default for Set<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<T> Set<T> {
    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Items, in order.
    pub fn iter(&self) -> std::slice::Iter<'_, T> {
        self.0.iter()
    }
}

impl<T: Ord> Set<T> {
    /// Adds an item and returns whether it is new. Checks the end first, because sets are usually built in order.
    pub fn insert(&mut self, item: T) -> bool {
        if self.0.last().is_none_or(|last| *last < item) {
            self.0.push(item);
            return true;
        }
        match self.0.binary_search(&item) {
            Ok(_) => false,
            Err(at) => {
                self.0.insert(at, item);
                true
            }
        }
    }

    /// The position of an item in sorted order.
    pub(crate) fn place<Q: Ord + ?Sized>(&self, item: &Q) -> Option<usize>
    where
        T: Borrow<Q>,
    {
        self.0.binary_search_by(|have| have.borrow().cmp(item)).ok()
    }

    pub fn contains<Q: Ord + ?Sized>(&self, item: &Q) -> bool
    where
        T: Borrow<Q>,
    {
        self.place(item).is_some()
    }
}

impl<'a, T> IntoIterator for &'a Set<T> {
    type Item = &'a T;
    type IntoIter = std::slice::Iter<'a, T>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.iter()
    }
}

impl<T> IntoIterator for Set<T> {
    type Item = T;
    type IntoIter = std::vec::IntoIter<T>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_iter()
    }
}

impl<T: Ord> FromIterator<T> for Set<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let (mut set, mut late) = (Self::default(), Vec::new());
        for item in items {
            set.insert_or_defer(item, &mut late);
        }
        set.merge(late);
        set
    }
}

impl<T: Ord> Set<T> {
    /// Inserting into the middle of a large set would move half of it each time.
    fn insert_or_defer(&mut self, item: T, late: &mut Vec<T>) {
        if self.len() < SMALL || self.0.last().is_some_and(|last| *last < item) {
            self.insert(item);
        } else if !self.contains(&item) {
            late.push(item);
        }
    }

    fn merge(&mut self, late: Vec<T>) {
        if !late.is_empty() {
            self.0.extend(late);
            self.0.sort();
            self.0.dedup();
        }
    }
}
