//! Joins the builders of single texts, so that texts can be read independently of each other.

use crate::build::Builder;
use crate::build::observed::Observation;

impl Builder {
    /// Adds what another builder has read, as if its text followed the texts of this one.
    pub fn append(&mut self, mut next: Self) {
        let count = |length: usize| u32::try_from(length).unwrap_or(u32::MAX);
        let parts = count(self.parts.len());
        let pods = next.seen.iter().filter_map(|it| if let Observation::Pod(pod) = &it.what { Some(&**pod) } else { None });
        self.specs.append(next.specs, pods);
        self.cautions.append(next.cautions);
        self.logs.append(next.logs, parts);
        // A program is noted once for all consecutive commands that use it.
        if let Some(at) = next.first_program
            && next.seen.get(at).is_some_and(|it| matches!(&it.what, Observation::Program(name) if name.value == self.program))
        {
            next.seen.remove(at);
        }
        if !next.program.is_empty() {
            self.program = next.program;
        }
        for (it, at) in next.seen.iter_mut().zip(count(self.seen.len())..) {
            (it.part, it.at) = (it.part.saturating_add(parts), at);
        }
        self.seen.append(&mut next.seen);
        self.units.extend(next.units.into_iter().map(|(part, report)| (part.saturating_add(parts), report)));
        self.parts.append(&mut next.parts);
        for (root, builder) in next.roots {
            self.roots.entry(root).or_default().append(builder);
        }
    }

    /// The maximum number of distinct log messages, if it is reached.
    pub fn reached_log_limit(&self) -> Option<usize> {
        self.logs.reached_limit()
    }
}
