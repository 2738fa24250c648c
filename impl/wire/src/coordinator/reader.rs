//! Reads the fields of a record. Lengths and counts are trusted only as far as there are bytes for them.

use std::collections::BTreeSet;

use bytes::Bytes;
use uuid::Uuid;

use super::{Assignment, GroupRecordError, Partitions, Result};
use crate::varint::take_u32;

#[derive(Clone)]
pub(crate) struct Reader<'a> {
    bytes: &'a Bytes,
    rest: &'a [u8],
    pub(crate) version: i16,
    pub(crate) flexible: bool,
}

impl<'a> Reader<'a> {
    pub(crate) fn new(bytes: &'a Bytes) -> Reader<'a> {
        Reader { bytes, rest: bytes, version: 0, flexible: false }
    }

    /// Takes the version that the bytes begin with.
    pub(crate) fn versioned(bytes: &'a Bytes) -> Result<Reader<'a>> {
        let mut reader = Reader::new(bytes);
        reader.version = reader.i16()?;
        Ok(reader)
    }

    fn take(&mut self, size: usize) -> Result<&'a [u8]> {
        let (head, rest) = self.rest.split_at_checked(size).ok_or(GroupRecordError::Malformed("truncated"))?;
        self.rest = rest;
        Ok(head)
    }

    fn fixed<const N: usize>(&mut self) -> Result<[u8; N]> {
        let (head, rest) = self.rest.split_first_chunk().ok_or(GroupRecordError::Malformed("truncated"))?;
        self.rest = rest;
        Ok(*head)
    }

    pub(crate) fn i8(&mut self) -> Result<i8> {
        Ok(i8::from_be_bytes(self.fixed()?))
    }

    pub(crate) fn i16(&mut self) -> Result<i16> {
        Ok(i16::from_be_bytes(self.fixed()?))
    }

    pub(crate) fn i32(&mut self) -> Result<i32> {
        Ok(i32::from_be_bytes(self.fixed()?))
    }

    pub(crate) fn i64(&mut self) -> Result<i64> {
        Ok(i64::from_be_bytes(self.fixed()?))
    }

    pub(crate) fn uuid(&mut self) -> Result<Uuid> {
        Ok(Uuid::from_bytes(self.fixed()?))
    }

    pub(crate) fn bool(&mut self) -> Result<bool> {
        Ok(self.i8()? != 0)
    }

    pub(crate) fn u16(&mut self) -> Result<u16> {
        Ok(u16::from_be_bytes(self.fixed()?))
    }

    pub(crate) fn f64(&mut self) -> Result<f64> {
        Ok(f64::from_be_bytes(self.fixed()?))
    }

    /// Whether all bytes have been read.
    pub(crate) fn is_done(&self) -> bool {
        self.rest.is_empty()
    }

    /// An unsigned varint.
    pub(crate) fn u32(&mut self) -> Result<usize> {
        Ok(take_u32(&mut self.rest).ok_or(GroupRecordError::Malformed("a varint"))? as usize)
    }

    /// A count: no more than there are bytes left, so that no memory is reserved for missing elements.
    fn count(&mut self) -> Result<usize> {
        let count = match self.flexible {
            true => self.u32()?.checked_sub(1),
            false => usize::try_from(self.i32()?).ok(),
        };
        count.filter(|c| *c <= self.rest.len()).ok_or(GroupRecordError::Malformed("a count"))
    }

    pub(crate) fn array<T, C: Elements<T>>(&mut self, read: impl Fn(&mut Reader<'a>) -> Result<T>) -> Result<C> {
        let mut elements = C::default();
        for _ in 0..self.count()? {
            elements.add(read(self)?);
        }
        Ok(elements)
    }

    pub(crate) fn nullable_array<T>(&mut self, read: impl Fn(&mut Reader<'a>) -> Result<T>) -> Result<Option<Vec<T>>> {
        let null: &[u8] = if self.flexible { &[0] } else { &[0xff; 4] };
        match self.rest.starts_with(null) {
            true => self.take(null.len()).map(|_| None),
            false => self.array(read).map(Some),
        }
    }

    pub(crate) fn bytes(&mut self) -> Result<Bytes> {
        let size = self.count()?;
        let slice = self.take(size)?;
        Ok(self.bytes.slice_ref(slice))
    }

    /// Nullable bytes in a version that is not flexible. Null is read as empty.
    pub(crate) fn nullable_bytes(&mut self) -> Result<Bytes> {
        match self.rest.starts_with(&[0xff; 4]) {
            true => self.i32().map(|_| Bytes::new()),
            false => self.bytes(),
        }
    }

    pub(crate) fn nullable(&mut self) -> Result<Option<String>> {
        let size = match self.flexible {
            true => self.u32()?.checked_sub(1),
            false => match self.i16()? {
                -1 => None,
                size => Some(usize::try_from(size).map_err(|_| GroupRecordError::Malformed("a length"))?),
            },
        };
        let Some(size) = size else { return Ok(None) };
        let text = std::str::from_utf8(self.take(size)?).map_err(|_| GroupRecordError::Malformed("not UTF-8"))?;
        Ok(Some(text.to_string()))
    }

    pub(crate) fn str(&mut self) -> Result<String> {
        self.nullable()?.ok_or(GroupRecordError::Malformed("null"))
    }

    /// Ends a struct that has no known tagged fields.
    pub(crate) fn end(&mut self) -> Result<()> {
        self.find(None).map(|_| ())
    }

    /// Ends a struct that has one known tagged field. `None` if the field is left out.
    pub(crate) fn tagged<T>(&mut self, tag: usize, read: impl Fn(&mut Reader<'a>) -> Result<T>) -> Result<Option<T>> {
        self.find(Some(tag))?.map(|mut field| read(&mut field)).transpose()
    }

    /// Like [`Reader::tagged`] for a nullable struct, which begins with 0 for null.
    pub(crate) fn tagged_struct<T>(
        &mut self,
        tag: usize,
        read: impl Fn(&mut Reader<'a>) -> Result<T>,
    ) -> Result<Option<T>> {
        let field = self.tagged(tag, |r| if r.u32()? == 0 { Ok(None) } else { read(r).map(Some) })?;
        Ok(field.flatten())
    }

    /// Skips the tagged fields at the end of a struct. Returns the content of the one with this tag.
    fn find(&mut self, wanted: Option<usize>) -> Result<Option<Reader<'a>>> {
        let mut found = None;
        let count = if self.flexible { self.u32()? } else { 0 };
        for _ in 0..count {
            let tag = self.u32()?;
            let size = self.u32()?;
            let rest = self.take(size)?;
            if wanted == Some(tag) {
                found = Some(Reader { rest, ..*self });
            }
        }
        Ok(found)
    }
}

/// What the elements of an array are kept in.
pub(crate) trait Elements<T>: Default {
    fn add(&mut self, element: T);
}

impl<T> Elements<T> for Vec<T> {
    fn add(&mut self, element: T) {
        self.push(element);
    }
}

impl<T: Ord> Elements<T> for BTreeSet<T> {
    fn add(&mut self, element: T) {
        self.insert(element);
    }
}

impl Elements<(Uuid, BTreeSet<i32>)> for Assignment {
    fn add(&mut self, (topic, partitions): (Uuid, BTreeSet<i32>)) {
        self.insert(topic, partitions);
    }
}

/// Clients may name a topic more than once.
impl Elements<(String, BTreeSet<i32>)> for Partitions {
    fn add(&mut self, (topic, partitions): (String, BTreeSet<i32>)) {
        self.entry(topic).or_default().extend(partitions);
    }
}
