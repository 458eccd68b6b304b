//! Numbers the masks of values that differ, so that a saved or shared text still shows which field has changed, and nothing of its values.

use std::collections::BTreeMap;

use porthole_model::cluster::Cluster;
use porthole_model::comparison::masked_differences;
use porthole_model::spec::Fingerprint;

use crate::Session;

impl Session {
    pub(super) fn number_masks(&mut self, cluster: &Cluster) {
        if cluster.graph.specs().iter().all(|spec| spec.masked.is_empty()) && cluster.history.revisions.is_empty() {
            return;
        }
        let mut by_field: BTreeMap<String, BTreeMap<Fingerprint, u16>> = BTreeMap::new();
        for difference in masked_differences(cluster) {
            let numbers = by_field.entry(difference.field).or_default();
            for (span, fingerprint) in difference.masked {
                let next = u16::try_from(numbers.len() + 1).unwrap_or_default();
                let number = *numbers.entry(fingerprint).or_insert(next);
                let Some(first) =
                    self.source(span.source.0).map(|source| self.secrets(source).partition_point(|found| found.to <= span.start))
                else {
                    continue;
                };
                let secrets = self.sources.get_mut((span.source.0 - self.first) as usize).and_then(|source| source.secrets.get_mut());
                for found in secrets.into_iter().flat_map(|all| all.iter_mut().skip(first)).take_while(|found| found.from < span.end) {
                    found.number = number;
                }
            }
        }
    }
}
