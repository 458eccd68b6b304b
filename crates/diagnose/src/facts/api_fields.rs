//! The fields of the built-in kinds that people write. `make api-fields` generates the table from Kubernetes' OpenAPI schema.

use std::collections::BTreeMap;
use std::sync::LazyLock;

static TABLE: LazyLock<Table> = LazyLock::new(|| Table::parse(include_str!("api_fields.txt")));

#[derive(Default)]
struct Table {
    release: &'static str,
    kinds: Vec<ServedKind>,
    fields: BTreeMap<&'static str, Vec<(&'static str, Type)>>,
}

/// A kind in an API version that Kubernetes serves.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ServedKind {
    pub kind: &'static str,
    pub api_version: &'static str,
    pub root: Type,
}

/// A type as the table writes it: `integer`, `[]Container`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Type(&'static str);

/// The values that a type accepts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    String,
    Integer,
    Boolean,
    /// A number or a string.
    Scalar,
    Any,
    List(Type),
    /// A map with any keys, such as labels.
    Map(Type),
    /// A map with fixed fields.
    Object,
}

impl Table {
    fn parse(text: &'static str) -> Self {
        let mut table = Self::default();
        for line in text.lines() {
            let words: Vec<&'static str> = line.split(' ').collect();
            match *words.as_slice() {
                [] | ["#", ..] => {}
                ["release", release] => table.release = release,
                ["@", kind, api_version, root] => table.kinds.push(ServedKind { kind, api_version, root: Type(root) }),
                [name, ref fields @ ..] => {
                    let fields = fields.iter().copied().map(|field| field.split_once(':').unwrap_or((field, "string")));
                    table.fields.insert(name, fields.map(|(field, of)| (field, Type(of))).collect());
                }
            }
        }
        table
    }
}

impl Type {
    /// `Container`, `LabelSelector`.
    pub(crate) fn name(self) -> &'static str {
        self.0
    }

    pub fn shape(self) -> Shape {
        match self.0 {
            "string" => Shape::String,
            "integer" => Shape::Integer,
            "boolean" => Shape::Boolean,
            "scalar" => Shape::Scalar,
            "any" => Shape::Any,
            name => {
                let list = name.strip_prefix("[]").map(|item| Shape::List(Self(item)));
                list.or_else(|| name.strip_prefix("{}").map(|value| Shape::Map(Self(value)))).unwrap_or(Shape::Object)
            }
        }
    }

    /// The fields of an object; empty for other shapes.
    pub(crate) fn fields(self) -> &'static [(&'static str, Self)] {
        TABLE.fields.get(self.0).map_or_default(Vec::as_slice)
    }

    pub(crate) fn field(self, name: &str) -> Option<Self> {
        self.fields().iter().find(|(field, _)| *field == name).map(|(_, of)| *of)
    }
}

/// The release of Kubernetes that the table describes: `1.37.0`.
pub(crate) fn release() -> &'static str {
    TABLE.release
}

/// Sorted by kind and API version.
pub(crate) fn served_kinds() -> &'static [ServedKind] {
    &TABLE.kinds
}

/// The newest API version of a built-in kind.
pub(crate) fn newest(kind: &str) -> Option<&'static ServedKind> {
    served_kinds().iter().rfind(|it| it.kind == kind)
}

/// The type of a whole object; `None` for custom resources and for API versions that are not served.
pub(crate) fn root_type(api_version: &str, kind: &str) -> Option<Type> {
    served_kinds().iter().find(|it| it.kind == kind && it.api_version == api_version).map(|it| it.root)
}

/// The fields of all types.
pub fn every_field() -> impl Iterator<Item = (&'static str, Type)> {
    TABLE.fields.values().flatten().copied()
}
