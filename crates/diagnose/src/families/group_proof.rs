//! The title and the proof of a candidate about a group of pods.

use porthole_model::query::pods::pod_line;
use porthole_model::query::workload::{Group, status_line};

use crate::prelude::*;

pub(crate) trait GroupProof {
    /// The first text for a single pod, else the second, which gets the number of pods and their workload.
    fn one_or_several(&self, one: Wording, several: impl Fn(usize, &str) -> Wording) -> Wording;

    /// The first pod's name for a title. A part of a description may show only its product.
    fn title_name(&self) -> &str;

    /// A proof with the line of each pod.
    fn quote(&self, note: Wording) -> Proof<Wording>;

    /// A proof with the STATUS line of each pod. In a description, restarts are on another line.
    fn quote_status(&self, note: Wording) -> Proof<Wording>;
}

impl GroupProof for Group<'_> {
    fn one_or_several(&self, one: Wording, several: impl Fn(usize, &str) -> Wording) -> Wording {
        if self.rest.is_empty() { one } else { several(self.rest.len() + 1, &self.workload) }
    }

    fn title_name(&self) -> &str {
        let product = self.first.component.as_ref().filter(|_| self.first.id.is_stand_in());
        product.map_or(self.first.id.name.as_str(), |component| component.product.as_str())
    }

    fn quote(&self, note: Wording) -> Proof<Wording> {
        let first = Proof::new(pod_line(self.first), note);
        self.rest.iter().fold(first, |proof, pod| proof.and(pod_line(pod), Wording::Empty))
    }

    fn quote_status(&self, note: Wording) -> Proof<Wording> {
        let first = Proof::new(status_line(self.first), note);
        self.rest.iter().fold(first, |proof, pod| proof.and(status_line(pod), Wording::Empty))
    }
}
