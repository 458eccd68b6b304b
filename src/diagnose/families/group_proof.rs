//! The lines that prove a finding about a group of pods.

use crate::base::i18n::Phrase;
use crate::diagnose::finding::Proof;
use crate::model::query::pods::pod_line;
use crate::model::query::workload::{Group, status_line};
use crate::phrase;

impl Group<'_> {
    /// A proof with the line of each pod.
    pub fn proof(&self, note: Phrase) -> Proof {
        let first = Proof::new(pod_line(self.first), note);
        self.rest.iter().fold(first, |proof, pod| proof.and(pod_line(pod), phrase!("the same", "同上")))
    }

    /// A proof with the STATUS line of each pod. In a description, restarts are on another line.
    pub fn proof_of_status(&self, note: Phrase) -> Proof {
        let first = Proof::new(status_line(self.first), note);
        self.rest.iter().fold(first, |proof, pod| proof.and(status_line(pod), phrase!("the same", "同上")))
    }
}
