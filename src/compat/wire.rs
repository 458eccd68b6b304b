//! Serialises values for messages between the page and its worker. A leaf: knows nothing.
//!
//! Both sides run the same build, so the format needs no names or versions, and decoding needs no early exits: invalid bytes give default
//! values and mark the reader as failed.

use std::borrow::Cow;

/// A value that can be sent; mostly implemented by [`wire!`](crate::wire).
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

impl<'a> Reader<'a> {
    /// Marks the bytes as invalid. Everything decoded afterwards is zero or empty.
    pub fn fail(&mut self) {
        self.failed = true;
        self.rest = &[];
    }

    fn take(&mut self, count: usize) -> &'a [u8] {
        if let Some((taken, rest)) = self.rest.split_at_checked(count) {
            self.rest = rest;
            return taken;
        }
        self.fail();
        &[]
    }

    /// One byte.
    pub fn byte(&mut self) -> u8 {
        self.take(1).first().copied().unwrap_or_default()
    }

    /// A number in LEB128: seven bits in each byte, lowest first.
    fn number(&mut self) -> u64 {
        let mut number = 0;
        for shift in (0..64).step_by(7) {
            let byte = self.byte();
            number |= u64::from(byte & 0x7f) << shift;
            if byte < 0x80 {
                return number;
            }
        }
        self.fail();
        0
    }
}

fn write_number(mut number: u64, out: &mut Vec<u8>) {
    while number >= 0x80 {
        out.push(number.to_le_bytes()[0] | 0x80);
        number >>= 7;
    }
    out.push(number.to_le_bytes()[0]);
}

macro_rules! numbers {
    ($($number:ident),*) => {$(
        impl Wire for $number {
            fn write(&self, out: &mut Vec<u8>) {
                // No type that is sent has wider numbers.
                write_number(u64::try_from(*self).unwrap_or_default(), out);
            }

            fn read(from: &mut Reader<'_>) -> Self {
                Self::try_from(from.number()).unwrap_or_else(|_| {
                    from.fail();
                    0
                })
            }
        }
    )*};
}

numbers! { u16, u32, u64, usize }

impl Wire for i64 {
    fn write(&self, out: &mut Vec<u8>) {
        self.cast_unsigned().write(out);
    }

    fn read(from: &mut Reader<'_>) -> Self {
        u64::read(from).cast_signed()
    }
}

impl Wire for f32 {
    fn write(&self, out: &mut Vec<u8>) {
        self.to_bits().write(out);
    }

    fn read(from: &mut Reader<'_>) -> Self {
        Self::from_bits(u32::read(from))
    }
}

impl Wire for bool {
    fn write(&self, out: &mut Vec<u8>) {
        out.push(u8::from(*self));
    }

    fn read(from: &mut Reader<'_>) -> Self {
        from.byte() != 0
    }
}

impl Wire for String {
    fn write(&self, out: &mut Vec<u8>) {
        self.len().write(out);
        out.extend_from_slice(self.as_bytes());
    }

    fn read(from: &mut Reader<'_>) -> Self {
        let length = usize::read(from);
        Self::from_utf8(from.take(length).to_vec()).unwrap_or_default()
    }
}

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

    proptest! {
        #[test]
        fn what_was_written_is_read(marks in marks()) {
            prop_assert_eq!(decode::<Vec<Mark>>(&encode(&marks)), Some(marks));
        }

        #[test]
        fn other_bytes_are_no_value_or_another_one(marks in marks(), cut in any::<prop::sample::Index>(), bytes in any::<Vec<u8>>()) {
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
    fn what_is_lent_arrives_owned() {
        let names = ["a".to_owned(), "b".to_owned()];
        assert_eq!(decode::<Cow<'static, [String]>>(&encode(&Cow::Borrowed(&names[..]))).as_deref(), Some(&names[..]));
    }
}
