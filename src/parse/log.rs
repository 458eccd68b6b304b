//! Logs: of control-plane parts, kubelets, etcd, CoreDNS, network agents and applications.

pub(crate) mod access;
pub mod begin;
pub mod clock;
pub(crate) mod containers;
pub mod event;
pub mod level;
pub mod line;
mod listener;
mod meaning;
mod mentions;
pub mod of_path;
pub mod owner;
mod peer;
pub mod program;
pub mod reading;
pub mod said;
pub mod section;
pub mod shapes;
pub(crate) mod timing;
pub mod words;
pub mod wrapped;
