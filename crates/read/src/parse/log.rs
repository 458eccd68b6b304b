//! Logs: of control-plane parts, kubelets, etcd, CoreDNS, network agents and applications.

pub mod access;
pub(crate) mod begin;
pub(crate) mod clock;
pub(crate) mod containers;
pub(crate) mod event;
pub mod level;
pub mod line;
mod listener;
mod meaning;
mod mentions;
pub(crate) mod of_path;
pub(crate) mod owner;
pub mod peer;
pub(crate) mod program;
pub(crate) mod reading;
pub mod said;
pub(crate) mod section;
pub mod shapes;
pub mod timing;
pub(crate) mod words;
pub(crate) mod wrapped;
