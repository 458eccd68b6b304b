//! Limits for what is kept in memory while texts are read. `docs/limits.md` states them.

use std::cell::Cell;

/// What is counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resource {
    /// Rows, descriptions, objects and messages. An object that appears in two outputs counts twice.
    Objects,
    /// Fields of objects other than pods and nodes.
    Fields,
    /// Further events are folded, and reading goes on.
    Events,
    /// The events that are not `Normal`. Further ones are folded too.
    Warnings,
    /// Outputs, and runs of lines that were not recognised.
    Blocks,
    /// Outputs, and single lines that report an error outside a log.
    Parts,
    /// Notices about lines.
    Issues,
    /// Lines in stretches of text whose lines are far shorter than those of any kubectl output.
    ShortLines,
    /// What the diagnosis has to explain one by one: failing objects, examples of folded events and errors of kubectl.
    Faults,
    /// Objects as people write them. Only the diagnosis shows which of them are faults.
    Manifests,
    /// What may start another cluster: a list of other nodes, or a further context in the same file.
    Clusters,
    /// Bytes, as `footprint.rs` estimates them.
    Memory,
}

impl Resource {
    const ALL: [Self; 12] = [
        Self::Objects,
        Self::Fields,
        Self::Events,
        Self::Warnings,
        Self::Blocks,
        Self::Parts,
        Self::Issues,
        Self::ShortLines,
        Self::Faults,
        Self::Manifests,
        Self::Clusters,
        Self::Memory,
    ];

    /// The limit for all inputs together. The largest cluster that Kubernetes supports has 5,000 nodes and 150,000 pods.
    pub const fn limit(self) -> usize {
        match self {
            Self::Objects => 400_000,
            Self::Fields => 4_000_000,
            Self::Events | Self::Blocks | Self::Parts => 250_000,
            Self::Issues => 500_000,
            Self::ShortLines => 1_000_000,
            Self::Warnings | Self::Faults | Self::Manifests => 50_000,
            Self::Clusters => 1_000,
            Self::Memory => 1_300 << 20,
        }
    }
}

/// An amount of each resource.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Amounts([usize; Resource::ALL.len()]);

impl Default for Amounts {
    /// The limits.
    fn default() -> Self {
        Self(Resource::ALL.map(Resource::limit))
    }
}

impl Amounts {
    /// The limits, with this many bytes of memory.
    pub fn with_memory(bytes: usize) -> Self {
        Self(Resource::ALL.map(|resource| if resource == Resource::Memory { bytes } else { resource.limit() }))
    }

    pub fn of(self, resource: Resource) -> usize {
        self.0.get(resource as usize).copied().unwrap_or_default()
    }

    /// What is left after `used`; `None` if that is more than there is.
    pub fn minus(mut self, used: Self) -> Option<Self> {
        for (left, used) in self.0.iter_mut().zip(used.0) {
            *left = left.checked_sub(used)?;
        }
        Some(self)
    }

    /// What is left beside inputs that take this many bytes of memory themselves.
    pub fn beside(mut self, bytes: u64) -> Self {
        if let Some(left) = self.0.get_mut(Resource::Memory as usize) {
            *left = left.saturating_sub(usize::try_from(bytes).unwrap_or(usize::MAX));
        }
        self
    }

    /// A fraction of each amount.
    #[cfg(any(test, not(target_arch = "wasm32")))]
    pub fn divided_by(self, divisor: usize) -> Self {
        Self(self.0.map(|amount| amount / divisor))
    }
}

/// What one text may still add. Once it is closed, the rest of the text is ignored.
#[derive(Default)]
pub struct Budget {
    left: Cell<Amounts>,
    exceeded: Cell<Option<Resource>>,
    is_closed: Cell<bool>,
    /// The number of events that were only counted.
    pub folded_events: Cell<usize>,
}

impl Budget {
    pub fn new(left: Amounts) -> Self {
        Self { left: Cell::new(left), ..Self::default() }
    }

    /// Takes an amount and returns whether it was available. If it was not, the budget is closed.
    pub fn take(&self, resource: Resource, amount: usize) -> bool {
        if self.is_closed() {
            return false;
        }
        let mut all = self.left.get();
        let Some(left) = all.0.get_mut(resource as usize).filter(|left| **left >= amount) else {
            self.exceeded.set(Some(resource));
            self.close();
            return false;
        };
        *left -= amount;
        self.left.set(all);
        true
    }

    pub fn close(&self) {
        self.is_closed.set(true);
    }

    pub fn is_closed(&self) -> bool {
        self.is_closed.get()
    }

    pub fn left(&self) -> Amounts {
        self.left.get()
    }

    /// The resource that ran out.
    pub fn exceeded(&self) -> Option<Resource> {
        self.exceeded.get()
    }
}
