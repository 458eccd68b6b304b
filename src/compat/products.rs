//! A look-up of products that earlier releases offered.

use crate::model::products::prefixes_like;

/// Whether a pod's name may have one of the prefixes.
#[deprecated(note = "use `model::recognise::recognise`")]
pub fn may_be_known(name: &str) -> bool {
    !prefixes_like(name).is_empty()
}
