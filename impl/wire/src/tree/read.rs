//! Reads a tree from untrusted bytes that may come in pieces. `None` means that they are malformed.

use bytes::{Buf, Bytes};
use uuid::Uuid;

use super::{Slot, Struct, UNKNOWN_TAG, Value};
use crate::LONGEST_STRING;
use crate::schema::{Field, Kind, Message, Schema};

#[derive(Clone)]
pub(super) struct Reader<'a> {
    piece: Bytes,
    further: std::slice::Iter<'a, Bytes>,
    left: usize,
    /// How many more array elements and tagged fields are allowed.
    elements: usize,
    version: i16,
    flexible: bool,
}

impl Reader<'_> {
    pub(super) fn new(pieces: &[Bytes], elements: usize) -> Reader<'_> {
        let left = pieces.iter().map(Bytes::len).sum();
        let mut further = pieces.iter();
        Reader {
            piece: further.next().cloned().unwrap_or_default(),
            further,
            left,
            elements,
            version: 0,
            flexible: false,
        }
    }

    /// The number of unread bytes.
    pub(super) fn left(&self) -> usize {
        self.left
    }

    pub(super) fn header_tags(&mut self, present: bool) -> Option<()> {
        if present { self.tagged(&[], &mut Vec::new()) } else { Some(()) }
    }

    pub(super) fn body(mut self, message: &Message, version: i16) -> Option<Struct> {
        (self.version, self.flexible) = (version, version >= message.flexible);
        self.structure(message.body)
    }

    /// A signed number of this many bytes.
    pub(super) fn int(&mut self, size: usize) -> Option<i64> {
        self.look(size, |bytes| {
            let (first, rest) = bytes.split_first()?;
            Some(rest.iter().fold(i64::from(*first as i8), |number, byte| (number << 8) | i64::from(*byte)))
        })?
    }

    /// Takes the next bytes. They are copied only if they span pieces.
    fn look<T>(&mut self, size: usize, at: impl FnOnce(&[u8]) -> T) -> Option<T> {
        let Some(bytes) = self.piece.get(..size) else { return Some(at(&self.take(size)?.concat())) };
        let seen = at(bytes);
        self.piece.advance(size);
        self.left -= size;
        Some(seen)
    }

    pub(super) fn value(&mut self, kind: &Kind) -> Option<Value> {
        Some(match kind {
            Kind::Fixed(16) => Value::Id(Uuid::from_u64_pair(self.int(8)? as u64, self.int(8)? as u64)),
            Kind::Fixed(size) => Value::Int(self.int(*size)?),
            Kind::Str => match self.length(2)? {
                None => Value::Null,
                Some(size) if size > LONGEST_STRING => return None,
                // A copy, so that a name that is kept does not keep its frame alive.
                Some(size) => Value::Text(self.look(size, Bytes::copy_from_slice)?),
            },
            Kind::Bytes => match self.length(4)? {
                None => Value::Null,
                Some(size) => Value::Bytes(self.take(size)?),
            },
            Kind::Array(element) => match self.length(4)? {
                None => Value::Null,
                Some(count) => {
                    self.elements = self.elements.checked_sub(count)?;
                    let mut elements = Vec::with_capacity(count.min(128));
                    for _ in 0..count {
                        elements.push(self.value(element)?);
                    }
                    Value::Array(elements)
                }
            },
            Kind::NullableStruct(_) if self.int(1)? < 0 => Value::Null,
            Kind::Struct(schema) | Kind::NullableStruct(schema) => Value::Struct(self.structure(schema)?),
        })
    }

    fn structure(&mut self, schema: &Schema) -> Option<Struct> {
        let mut slots = Vec::with_capacity(schema.fields.len());
        for field in schema.fields {
            if field.is_in(self.version) {
                slots.push(Slot { field, tag: None, value: self.value(&field.kind)? });
            }
        }
        if self.flexible {
            self.tagged(schema.tagged, &mut slots)?;
        }
        Some(Struct(slots))
    }

    fn tagged(&mut self, known: &'static [(u32, Field)], slots: &mut Vec<Slot>) -> Option<()> {
        let count = self.varint()?;
        self.elements = self.elements.checked_sub(count as usize)?;
        for _ in 0..count {
            let (tag, size) = (self.varint()?, self.varint()? as usize);
            let after = self.left.checked_sub(size)?;
            let (field, value) = match known.iter().find(|(of, field)| *of == tag && field.is_in(self.version)) {
                Some((_, field)) => (field, self.value(&field.kind)?),
                None => (&UNKNOWN_TAG, Value::Bytes(self.take(size)?)),
            };
            if self.left != after {
                return None;
            }
            slots.push(Slot { field, tag: Some(tag), value });
        }
        Some(())
    }

    /// A length that has `size` bytes unless it is compact. The inner `None` is null.
    fn length(&mut self, size: usize) -> Option<Option<usize>> {
        match if self.flexible { i64::from(self.varint()?) - 1 } else { self.int(size)? } {
            -1 => Some(None),
            length => usize::try_from(length).ok().filter(|length| *length <= self.left).map(Some),
        }
    }

    fn varint(&mut self) -> Option<u32> {
        let mut number = 0;
        for shift in [0, 7, 14, 21, 28] {
            let byte = self.int(1)?;
            number |= (byte & 0x7f) << shift;
            if byte >= 0 {
                return u32::try_from(number).ok();
            }
        }
        None
    }

    fn take(&mut self, mut size: usize) -> Option<Vec<Bytes>> {
        self.left = self.left.checked_sub(size)?;
        let mut pieces = Vec::new();
        while size > 0 {
            if self.piece.is_empty() {
                self.piece = self.further.next()?.clone();
            }
            let piece = self.piece.split_to(size.min(self.piece.len()));
            size -= piece.len();
            pieces.push(piece);
        }
        Some(pieces)
    }
}
