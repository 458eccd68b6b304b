//! The released serialisation API, as a thin layer over postcard. The page and its worker use `ui::worker::protocol` instead.
//!
//! The format has no names or versions, so only the build that encoded a value can decode it.

use std::borrow::Cow;

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::explain::article::Article;
use crate::explain::articles::article;
use crate::{base, compare, diagnose, explain, layout, link, model, parse, redact, report, teach, ui, whatif};

/// A value that can be encoded. Implement it with the `wire!` macro.
pub trait Wire: Sized {
    /// Appends the encoded value.
    fn write(&self, out: &mut Vec<u8>);
    /// Decodes a value. Never panics: invalid bytes give a default value and mark the reader as failed.
    fn read(from: &mut Reader<'_>) -> Self;
}

/// Encodes a value.
pub fn encode(value: &impl Wire) -> Vec<u8> {
    let mut out = Vec::new();
    value.write(&mut out);
    out
}

/// Decodes a value; `None` unless the bytes are exactly one value.
pub fn decode<T: Wire>(bytes: &[u8]) -> Option<T> {
    let mut reader = Reader { rest: bytes, failed: false };
    let value = T::read(&mut reader);
    (!reader.failed && reader.rest.is_empty()).then_some(value)
}

/// The bytes that are still to be decoded.
#[derive(Debug)]
pub struct Reader<'a> {
    rest: &'a [u8],
    failed: bool,
}

impl Reader<'_> {
    /// Marks the bytes as invalid. Everything decoded afterwards is zero or empty.
    pub fn fail(&mut self) {
        self.failed = true;
        self.rest = &[];
    }

    /// Decodes one byte.
    pub fn byte(&mut self) -> u8 {
        self.deserialize()
    }

    /// Decodes a value with postcard. If that fails, returns the value that zeros decode to: empty, `None`, or the first variant.
    #[expect(clippy::expect_used, reason = "does not depend on the input, and is tested for every type")]
    fn deserialize<T: DeserializeOwned>(&mut self) -> T {
        if let Ok((value, rest)) = postcard::take_from_bytes(self.rest) {
            self.rest = rest;
            return value;
        }
        self.fail();
        postcard::from_bytes(&[0; 1024]).expect("zeros are a valid encoding")
    }
}

fn serialize(value: &impl Serialize, out: &mut Vec<u8>) {
    // Writing to a vector only fails for a sequence of unknown length, which none of the types has.
    out.extend(postcard::to_allocvec(value).unwrap_or_default());
}

/// Implements [`Wire`] through serde for each type, and tests that.
macro_rules! through_serde {
    ($($name:ty),* $(,)?) => {
        // Inline, so that no code is generated unless a caller uses it.
        $(impl Wire for $name {
            #[inline]
            fn write(&self, out: &mut Vec<u8>) {
                serialize(self, out);
            }

            #[inline]
            fn read(from: &mut Reader<'_>) -> Self {
                from.deserialize()
            }
        })*

        #[test]
        fn every_type_survives_invalid_bytes() {
            $(tests::check_invalid_bytes::<$name>();)*
        }
    };
}

through_serde! {
    bool, u16, u32, u64, usize, i64, f32, String,
    base::i18n::Phrase, base::kind::Kind, base::span::SourceId, base::span::Span, base::time::Stamp,
    compare::comparison::Chapter, compare::comparison::Comparison, compare::comparison::Difference, compare::comparison::Field,
    compare::comparison::KnownBy, compare::comparison::ObjectChange, compare::comparison::OnlyInOne, compare::comparison::Point,
    compare::comparison::SameCluster, compare::comparison::Trend, compare::comparison::Turn,
    diagnose::diagnosis::Diagnosis, diagnose::diagnosis::Gap, diagnose::dismissal::Dismissal, diagnose::dismissal::Dismissed,
    diagnose::finding::Confidence, diagnose::finding::Evidence, diagnose::finding::Finding, diagnose::finding::Place,
    diagnose::finding::Proof, diagnose::finding::Severity, diagnose::finding::Step, diagnose::follow_up::Answer,
    diagnose::follow_up::Outcome, diagnose::follow_up::Round, diagnose::incident::Effect, diagnose::incident::Incident,
    diagnose::unexplained::Unexplained,
    explain::explanation::Explanation, explain::explanation::FlagNote, explain::explanation::Verdict, explain::incident::Form,
    explain::incident::Group, explain::incident::Item, explain::incident::State, explain::overview::Fact,
    layout::edge_purpose::EdgePurpose, layout::geometry::Point, layout::geometry::Rect, layout::geometry::Size, layout::request::Grouping,
    layout::request::LayoutRequest, layout::request::Picture, layout::scene::Caption, layout::scene::Cells, layout::scene::Drawn,
    layout::scene::Edge, layout::scene::Fineness, layout::scene::Health, layout::scene::Part, layout::scene::Scene, layout::scene::Shape,
    layout::table::Column, layout::table::Row, layout::table::Rows, layout::table::RowsRequest,
    link::Handover, link::excerpt::Detail,
    model::component::Role, model::moment::MomentKind, model::object_ref::ObjectRef, model::part::PartId, model::part::Section,
    parse::correction::CorrectedFields, parse::correction::Correction, parse::format::MatchCertainty,
    redact::aliases::AliasKind, redact::aliases::HideOptions, redact::aliases::Replacement, redact::hit::Secret, redact::hit::Tally,
    report::BlockReport, report::IssueReport, report::SourceReport,
    teach::drill::exercise::Briefing, teach::drill::exercise::Judgement, teach::drill::exercise::Reply, teach::drill::exercise::Solution,
    teach::drill::sheet::Made, teach::drill::sheet::Opened, teach::drill::sheet::Sheet, teach::lesson::Chapter, teach::lesson::Choice,
    teach::lesson::Covered, teach::lesson::Level, teach::lesson::Notes, teach::lesson::Question, teach::lesson::Rows, teach::lesson::Step,
    ui::worker::protocol::AnalysisOptions, ui::worker::report_summary::ReportSummary<'_>,
    whatif::Course, whatif::Fate, whatif::Loss, whatif::Moment, whatif::failure::Failure, whatif::failure::What, whatif::ranking::Point,
}

/// Encoded as the id, which is empty for `None`.
impl Wire for Option<&'static Article> {
    fn write(&self, out: &mut Vec<u8>) {
        serialize(&self.map_or("", |it| it.id), out);
    }

    fn read(from: &mut Reader<'_>) -> Self {
        article(&String::read(from))
    }
}

// The containers cannot go through serde, because their items may only implement `Wire`. They have the same encoding as in postcard.
impl<T: Wire> Wire for Option<T> {
    fn write(&self, out: &mut Vec<u8>) {
        self.is_some().write(out);
        if let Some(value) = self {
            value.write(out);
        }
    }

    fn read(from: &mut Reader<'_>) -> Self {
        bool::read(from).then(|| T::read(from))
    }
}

impl<T: Wire> Wire for Vec<T> {
    fn write(&self, out: &mut Vec<u8>) {
        write_all(self, out);
    }

    fn read(from: &mut Reader<'_>) -> Self {
        let length = usize::read(from);
        let mut items = Self::new();
        while items.len() < length && !from.failed {
            items.push(T::read(from));
        }
        items
    }
}

fn write_all<T: Wire>(items: &[T], out: &mut Vec<u8>) {
    items.len().write(out);
    for item in items {
        item.write(out);
    }
}

impl<A: Wire, B: Wire> Wire for (A, B) {
    fn write(&self, out: &mut Vec<u8>) {
        self.0.write(out);
        self.1.write(out);
    }

    fn read(from: &mut Reader<'_>) -> Self {
        (A::read(from), B::read(from))
    }
}

/// Borrowed when encoded, owned when decoded.
impl<T: Wire + Clone> Wire for Cow<'_, T> {
    fn write(&self, out: &mut Vec<u8>) {
        T::write(self, out);
    }

    fn read(from: &mut Reader<'_>) -> Self {
        Self::Owned(T::read(from))
    }
}

impl<T: Wire + Clone> Wire for Cow<'_, [T]> {
    fn write(&self, out: &mut Vec<u8>) {
        write_all(self, out);
    }

    fn read(from: &mut Reader<'_>) -> Self {
        Self::Owned(Vec::read(from))
    }
}

/// Implements [`Wire`](crate::wire::Wire) for a type, given the names of its fields, or of its variants with theirs. A missing name does
/// not compile.
///
/// ```
/// use porthole::wire::{decode, encode};
///
/// #[derive(Debug, PartialEq)]
/// enum Shape {
///     Dot,
///     Ring { wide: u32 },
///     Text(String),
/// }
/// porthole::wire! { enum Shape { Dot, Ring { wide }, Text(words) } }
///
/// assert_eq!(decode(&encode(&Shape::Ring { wide: 300 })), Some(Shape::Ring { wide: 300 }));
/// ```
#[doc(hidden)]
#[macro_export]
macro_rules! wire {
    (struct $name:ident $(<$life:lifetime>)? { $($field:ident),* $(,)? }) => {
        impl $(<$life>)? $crate::wire::Wire for $name $(<$life>)? {
            fn write(&self, out: &mut Vec<u8>) {
                let Self { $($field),* } = self;
                $($crate::wire::Wire::write($field, out);)*
            }

            fn read(from: &mut $crate::wire::Reader<'_>) -> Self {
                Self { $($field: $crate::wire::Wire::read(from)),* }
            }
        }
    };
    (struct $name:ident ( $($item:ident),* )) => {
        impl $crate::wire::Wire for $name {
            fn write(&self, out: &mut Vec<u8>) {
                let Self($($item),*) = self;
                $($crate::wire::Wire::write($item, out);)*
            }

            fn read(from: &mut $crate::wire::Reader<'_>) -> Self {
                $(let $item = $crate::wire::Wire::read(from);)*
                Self($($item),*)
            }
        }
    };
    (enum $name:ident { $($variant:ident $(($($item:ident),*))? $({ $($field:ident),* })?),* $(,)? }) => {
        const _: () = {
            enum Index { $($variant),* }

            impl $crate::wire::Wire for $name {
                fn write(&self, out: &mut Vec<u8>) {
                    match self {
                        $(Self::$variant $(($($item),*))? $({ $($field),* })? => {
                            out.push(Index::$variant as u8);
                            $($($crate::wire::Wire::write($item, out);)*)?
                            $($($crate::wire::Wire::write($field, out);)*)?
                        })*
                    }
                }

                fn read(from: &mut $crate::wire::Reader<'_>) -> Self {
                    let index = from.byte();
                    $(if index == Index::$variant as u8 {
                        $($(let $item = $crate::wire::Wire::read(from);)*)?
                        $($(let $field = $crate::wire::Wire::read(from);)*)?
                        return Self::$variant $(($($item),*))? $({ $($field),* })?;
                    })*
                    // The reader has failed and yields only zeros, so this gives the first variant.
                    from.fail();
                    Self::read(from)
                }
            }
        };
    };
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[derive(Clone, Debug, Default, PartialEq)]
    struct Row {
        name: String,
        cells: Vec<(Option<u32>, bool)>,
        at: f32,
        shift: i64,
    }

    #[derive(Clone, Debug, PartialEq)]
    enum Mark {
        None,
        Plain(Row, u64),
        Named { name: String, width: usize },
    }

    wire! { struct Row { name, cells, at, shift } }
    wire! { enum Mark { None, Plain(row, count), Named { name, width } } }

    fn marks() -> impl Strategy<Value = Vec<Mark>> {
        let row = (".*", prop::collection::vec((any::<Option<u32>>(), any::<bool>()), 0..4), -1e6_f32..1e6, any::<i64>());
        let row = row.prop_map(|(name, cells, at, shift)| Row { name, cells, at, shift });
        let mark = prop_oneof![
            Just(Mark::None),
            (row, any::<u64>()).prop_map(|(row, count)| Mark::Plain(row, count)),
            (".*", any::<usize>()).prop_map(|(name, width)| Mark::Named { name, width }),
        ];
        prop::collection::vec(mark, 0..5)
    }

    pub(super) fn check_invalid_bytes<T: Wire>() {
        let name = std::any::type_name::<T>();
        assert!(decode::<T>(&[]).is_none() && decode::<T>(&[0xff; 64]).is_none(), "{name}");
        let mut reader = Reader { rest: &[], failed: false };
        let fallback = encode(&T::read(&mut reader));
        assert!(reader.failed, "{name}");
        assert_eq!(decode::<T>(&fallback).map(|value| encode(&value)), Some(fallback), "{name}");
    }

    #[test]
    fn released_types_round_trip_inside_containers() {
        let parts = vec![(Some(model::part::PartId::Node("cp-1".to_owned())), base::time::Stamp(-5)), (None, base::time::Stamp(7))];
        assert_eq!(Ok(encode(&parts)), postcard::to_allocvec(&parts));
        assert_eq!(decode(&encode(&parts)), Some(parts));
        for value in [article("quorum"), None] {
            assert_eq!(decode(&encode(&value)), Some(value));
        }
    }

    proptest! {
        #[test]
        fn values_round_trip(marks in marks()) {
            prop_assert_eq!(decode::<Vec<Mark>>(&encode(&marks)), Some(marks));
        }

        #[test]
        fn truncated_or_padded_bytes_are_rejected(marks in marks(), cut in any::<prop::sample::Index>(), bytes in any::<Vec<u8>>()) {
            let whole = encode(&marks);
            prop_assert_eq!(decode::<Vec<Mark>>(&whole[..cut.index(whole.len())]), None);
            prop_assert_eq!(decode::<Vec<Mark>>(&[whole.as_slice(), &[0]].concat()), None);
            let _ = decode::<Vec<Mark>>(&bytes);
        }
    }

    #[test]
    fn numbers_are_short() {
        for (number, length) in [(0, 1), (127, 1), (128, 2), (u64::MAX, 10)] {
            assert_eq!(encode(&number).len(), length);
            assert_eq!(decode(&encode(&number)), Some(number));
        }
        assert_eq!(decode::<u32>(&encode(&u64::MAX)), None);
    }

    #[test]
    fn borrowed_values_are_decoded_as_owned() {
        let names = ["a".to_owned(), "b".to_owned()];
        assert_eq!(decode::<Cow<'static, [String]>>(&encode(&Cow::Borrowed(&names[..]))).as_deref(), Some(&names[..]));
    }
}
