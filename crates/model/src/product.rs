//! A product that runs in clusters, and how its pods are recognised.

use crate::component::{Placement, Role};

/// One entry of the catalogue in [`products`](crate::products).
#[derive(Clone, Debug)]
pub struct Product {
    /// Its id in kebab-case, which is also that of its explanation.
    pub id: &'static str,
    /// Its name, the same in all languages.
    pub name: &'static str,
    pub role: Role,
    /// How it is deployed.
    pub placement: Placement,
    /// Pod-name prefixes; a pod matches if its name is the prefix or continues with `-`.
    pub(crate) prefixes: Vec<&'static str>,
    /// Its own namespaces.
    pub namespaces: Vec<&'static str>,
    /// Names of its images (last path part, without tag).
    pub images: Vec<&'static str>,
    /// The pod network that it is part of: `calico`, `cilium`.
    pub cni: Option<&'static str>,
}
