//! Reads and writes the message bodies that `cargo xtask schemas` generates. Each generated struct is a list of fields,
//! and `structure!` turns that into the type and its [`Value`].

mod macros;
mod values;

use std::collections::BTreeMap;

use bytes::{Buf as _, Bytes};
use kafka_protocol::protocol::VersionRange;
use kafka_protocol::protocol::buf::ByteBuf;

use crate::varint::{put_u32, take_u32};

/// What a generated file uses.
pub(crate) mod prelude {
    pub(crate) use bytes::Bytes;
    pub(crate) use kafka_protocol::messages::{BrokerId, GroupId, ProducerId, TopicName, TransactionalId};
    pub(crate) use kafka_protocol::protocol::StrBytes;
    pub(crate) use uuid::Uuid;

    use super::Place;
    pub(crate) use super::macros::{message, request, structure};

    pub(crate) const ALL: Place = since(0);
    /// The place of a field that exists only in versions that Kafka has removed.
    pub(crate) const NEVER: Place = within(-1, -1);

    pub(crate) const fn since(first: i16) -> Place {
        within(first, i16::MAX)
    }

    pub(crate) const fn within(first: i16, last: i16) -> Place {
        Place { first, last, tag: None, is_ignorable: false }
    }

    /// The default of a field whose definition names none.
    pub(crate) fn unset<T: Default>() -> T {
        T::default()
    }
}

/// Tagged fields as they are on the wire, by their tags.
pub(crate) type Tagged = BTreeMap<i32, Bytes>;

/// The error says why a body cannot be written.
pub(crate) type Written = Result<(), String>;

/// The type of a field.
pub(crate) trait Value: Sized {
    fn put(&self, out: &mut Output<'_>) -> Written;
    fn take(from: &mut Input) -> Option<Self>;
}

/// The versions of a message, and the first flexible one.
type Versions = (VersionRange, i16);

fn is_flexible((known, flexible): Versions, version: i16) -> anyhow::Result<bool> {
    anyhow::ensure!((known.min..=known.max).contains(&version), "the message has no version {version}");
    Ok(version >= flexible)
}

pub(crate) fn encoded(value: &impl Value, versions: Versions, version: i16) -> anyhow::Result<Vec<u8>> {
    let mut out = Output::new(version, is_flexible(versions, version)?, Vec::with_capacity(256));
    value.put(&mut out).map_err(anyhow::Error::msg)?;
    Ok(out.bytes)
}

pub(crate) fn decoded<T: Value>(from: &mut impl ByteBuf, versions: Versions, version: i16) -> anyhow::Result<T> {
    let mut input = Input::new(version, is_flexible(versions, version)?, from.peek_bytes(0..from.remaining()));
    let value = T::take(&mut input).ok_or_else(|| anyhow::Error::msg("the body is malformed"))?;
    from.advance(from.remaining() - input.rest.len());
    Ok(value)
}

/// The versions that have a field, and its tag if it has one.
#[derive(Clone, Copy)]
pub(crate) struct Place {
    first: i16,
    last: i16,
    tag: Option<i32>,
    /// If the field is set, a version that lacks it leaves it out instead of failing.
    is_ignorable: bool,
}

impl Place {
    pub(crate) const fn tagged(self, tag: i32) -> Place {
        Place { tag: Some(tag), ..self }
    }

    pub(crate) const fn ignorable(self) -> Place {
        Place { is_ignorable: true, ..self }
    }

    /// Whether this version has the field under this tag, or as an ordinary field if `tag` is `None`.
    fn is_at(self, version: i16, tag: Option<i32>) -> bool {
        self.tag == tag && (self.first..=self.last).contains(&version)
    }
}

/// A body that is being written.
pub(crate) struct Output<'a> {
    version: i16,
    flexible: bool,
    /// Everything but the records in `cuts`.
    pub(crate) bytes: Vec<u8>,
    /// Records that replace the body's record fields, in the order of those fields.
    pub(crate) records: std::slice::Iter<'a, Vec<Bytes>>,
    /// Positions in `bytes`, and the records that belong there.
    pub(crate) cuts: Vec<(usize, &'a [Bytes])>,
}

impl Output<'_> {
    /// An output that appends to `bytes`.
    pub(crate) fn new(version: i16, flexible: bool, bytes: Vec<u8>) -> Self {
        Output { version, flexible, bytes, records: [].iter(), cuts: Vec::new() }
    }

    /// Writes an ordinary field, or collects a tagged one. A tagged field with its default value is left out.
    pub(crate) fn field<T: Value + PartialEq>(
        &mut self,
        (name, place): (&str, Place),
        value: &T,
        default: fn() -> T,
        tagged: &mut Tagged,
    ) -> Written {
        let is_here = place.is_at(self.version, place.tag);
        match place.tag {
            None if is_here => value.put(self),
            _ if !is_here && place.is_ignorable || *value == default() => Ok(()),
            Some(tag) if is_here => {
                let mut inner = Output::new(self.version, true, Vec::new());
                value.put(&mut inner)?;
                tagged.insert(tag, inner.bytes.into());
                Ok(())
            }
            _ => Err(format!("this version has no field {name}")),
        }
    }

    /// Ends a struct.
    pub(crate) fn end(&mut self, mut tagged: Tagged, unknown: &Tagged) -> Written {
        if self.flexible {
            tagged.extend(unknown.iter().map(|(tag, bytes)| (*tag, bytes.clone())));
            self.varint(tagged.len())?;
            for (tag, bytes) in tagged {
                put_u32(&mut self.bytes, tag.cast_unsigned());
                self.varint(bytes.len())?;
                self.bytes.extend_from_slice(&bytes);
            }
        }
        Ok(())
    }

    fn varint(&mut self, number: usize) -> Written {
        put_u32(&mut self.bytes, u32::try_from(number).map_err(too_long)?);
        Ok(())
    }

    /// The length of an array, of bytes or of a string, which is an `L` unless it is compact. `None` is null.
    fn length<L: Value + TryFrom<usize> + From<i8>>(&mut self, length: Option<usize>) -> Written {
        let plain = length.map_or(Ok(L::from(-1)), L::try_from).map_err(too_long)?;
        if self.flexible { self.varint(length.map_or(0, |length| length + 1)) } else { plain.put(self) }
    }
}

fn too_long<E>(_: E) -> String {
    "a field is too long".into()
}

/// A body that is being read.
pub(crate) struct Input {
    version: i16,
    flexible: bool,
    rest: Bytes,
}

impl Input {
    fn new(version: i16, flexible: bool, rest: Bytes) -> Input {
        Input { version, flexible, rest }
    }

    /// The tagged fields at the end of a struct.
    pub(crate) fn tagged(&mut self) -> Option<Tagged> {
        let mut tagged = Tagged::new();
        for _ in 0..if self.flexible { self.varint()? } else { 0 } {
            let (tag, size) = (i32::try_from(self.varint()?).ok()?, self.varint()?);
            tagged.insert(tag, self.bytes(size)?);
        }
        Some(tagged)
    }

    /// Reads a field if this version has it as an ordinary field.
    pub(crate) fn plain<T: Value>(&mut self, place: Place, field: &mut T) -> Option<()> {
        if place.is_at(self.version, None) {
            *field = T::take(self)?;
        }
        Some(())
    }

    /// Takes a field out of the tagged fields, if it is there.
    pub(crate) fn known<T: Value>(&self, place: Place, field: &mut T, tagged: &mut Tagged) -> Option<()> {
        let tag = place.tag.filter(|tag| place.is_at(self.version, Some(*tag)));
        if let Some(bytes) = tag.and_then(|tag| tagged.remove(&tag)) {
            *field = T::take(&mut Input::new(self.version, true, bytes))?;
        }
        Some(())
    }

    fn varint(&mut self) -> Option<usize> {
        let mut rest = &self.rest[..];
        let number = take_u32(&mut rest)?;
        self.rest.advance(self.rest.len() - rest.len());
        Some(number as usize)
    }

    fn bytes(&mut self, size: usize) -> Option<Bytes> {
        (size <= self.rest.len()).then(|| self.rest.split_to(size))
    }

    fn fixed<const N: usize>(&mut self) -> Option<[u8; N]> {
        let bytes = *self.rest.first_chunk()?;
        self.rest.advance(N);
        Some(bytes)
    }

    /// As in [`Output::length`]. The outer `None` is an error.
    fn length<L: Value + Into<i32>>(&mut self) -> Option<Option<usize>> {
        if self.flexible {
            return Some(self.varint()?.checked_sub(1));
        }
        match L::take(self)?.into() {
            -1 => Some(None),
            length => usize::try_from(length).ok().map(Some),
        }
    }
}
