//! The released module `diagnose::fields`, which only forwards to the model.

use crate::model::cluster::Other;
pub use crate::model::fields::ObjectCondition;

/// A field as text.
#[deprecated(note = "use `Other::field`")]
pub fn field_text<'a>(it: &'a Other, path: &str) -> Option<&'a str> {
    it.fields.get(path).map(|it| it.value.as_str())
}

/// A condition by its type, from a description or an object of the API.
#[deprecated(note = "use `Other::condition`")]
pub fn condition<'a>(it: &'a Other, kind: &str) -> Option<ObjectCondition<'a>> {
    it.condition(kind)
}
