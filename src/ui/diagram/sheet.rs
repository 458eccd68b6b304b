//! A shared scene that is cheap to compare as a Yew property.

use std::ops::Deref;
use std::rc::Rc;

use porthole_layout::scene::Scene;

/// A scene that is compared by pointer.
#[derive(Clone, Debug)]
pub struct Sheet(pub Rc<Scene>);

impl PartialEq for Sheet {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Deref for Sheet {
    type Target = Scene;

    fn deref(&self) -> &Scene {
        &self.0
    }
}
