//! Tables of `kubectl get`: headers, cells, kinds by columns, wrapped and squeezed rows.

pub(crate) mod align;
pub(crate) mod cell;
pub(crate) mod counted;
pub(crate) mod custom;
pub(crate) mod cut;
pub(crate) mod delimited;
pub(crate) mod header;
pub(crate) mod headless;
pub mod kinds;
mod marks;
pub mod reading;
pub(crate) mod resource;
mod signature;
pub(crate) mod wrap;
