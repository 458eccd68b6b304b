//! The pods of a cluster, in a sorted vector so that indices can refer to them by position. They are boxed because each takes nearly a
//! kilobyte, and inserting would otherwise move hundreds of thousands of them.

use porthole_base::order::{Entries, Entry};

use crate::object_ref::ObjectRef;
use crate::pod::Pod;

/// Pods sorted by their ids, which are the keys.
pub(crate) type Pods = Entries<Box<Pod>>;

impl Entry for Box<Pod> {
    type Key = ObjectRef;
    type Value = Pod;

    fn of(id: ObjectRef, pod: Pod) -> Self {
        Self::new(Pod { id, ..pod })
    }

    fn pair(&self) -> (&ObjectRef, &Pod) {
        (&self.id, self)
    }

    fn value_mut(&mut self) -> &mut Pod {
        self
    }

    fn into_value(self) -> Pod {
        *self
    }
}
