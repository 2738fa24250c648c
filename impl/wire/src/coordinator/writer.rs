//! Writes the fields of a record.

use bytes::Bytes;
use uuid::Uuid;

use super::{GroupRecordError, Result};
use crate::bound::LONGEST_STRING;
use crate::varint::put_u32;

/// Room for most keys and for a committed offset, so that these are allocated once.
const ROOM: usize = 64;

/// A tagged field: its tag, whether it differs from its default, and the function that writes it.
type Tagged<'a> = (u32, bool, &'a dyn Fn(&mut Writer));

pub(crate) struct Writer {
    out: Vec<u8>,
    pub(crate) version: i16,
    flexible: bool,
    /// The length of a string that does not fit.
    too_long: Option<usize>,
}

impl Writer {
    /// A writer for the fields of this version.
    pub(crate) fn new(version: i16) -> Writer {
        Writer { out: Vec::with_capacity(ROOM), version, flexible: false, too_long: None }
    }

    /// A writer for fields with compact lengths and tags.
    pub(crate) fn flexible() -> Writer {
        Writer { flexible: true, ..Writer::new(0) }
    }

    /// Writes the version: the requested one, but at most the newest in Kafka's definition.
    pub(crate) fn begin(&mut self, newest: i16, first_flexible: i16) {
        self.version = self.version.min(newest);
        self.flexible = self.version >= first_flexible;
        self.i16(self.version);
    }

    pub(crate) fn done(self) -> Result<Bytes> {
        self.too_long.map_or_else(|| Ok(self.out.into()), |size| Err(GroupRecordError::TooLong(size)))
    }

    pub(crate) fn i8(&mut self, v: i8) {
        self.out.extend_from_slice(&v.to_be_bytes());
    }

    pub(crate) fn i16(&mut self, v: i16) {
        self.out.extend_from_slice(&v.to_be_bytes());
    }

    pub(crate) fn i32(&mut self, v: i32) {
        self.out.extend_from_slice(&v.to_be_bytes());
    }

    pub(crate) fn i64(&mut self, v: i64) {
        self.out.extend_from_slice(&v.to_be_bytes());
    }

    pub(crate) fn uuid(&mut self, v: Uuid) {
        self.out.extend_from_slice(v.as_bytes());
    }

    pub(crate) fn bool(&mut self, v: bool) {
        self.out.push(v.into());
    }

    pub(crate) fn u16(&mut self, v: u16) {
        self.out.extend_from_slice(&v.to_be_bytes());
    }

    pub(crate) fn f64(&mut self, v: f64) {
        self.out.extend_from_slice(&v.to_be_bytes());
    }

    /// An unsigned varint.
    pub(crate) fn u32(&mut self, v: u32) {
        put_u32(&mut self.out, v);
    }

    pub(crate) fn array<T>(&mut self, elements: &[T], write: fn(&T, &mut Writer)) {
        self.count(elements.len());
        elements.iter().for_each(|each| write(each, self));
    }

    pub(crate) fn nullable_array<T>(&mut self, elements: &Option<Vec<T>>, write: fn(&T, &mut Writer)) {
        match elements {
            Some(elements) => self.array(elements, write),
            None => self.nullable_count(None),
        }
    }

    /// The number of elements of an array.
    pub(crate) fn count(&mut self, count: usize) {
        match self.flexible {
            true => put_u32(&mut self.out, count as u32 + 1),
            false => self.i32(count as i32),
        }
    }

    /// Writes the count of an array that may be null.
    pub(crate) fn nullable_count(&mut self, count: Option<usize>) {
        match count {
            Some(count) => self.count(count),
            None if self.flexible => put_u32(&mut self.out, 0),
            None => self.i32(-1),
        }
    }

    pub(crate) fn bytes(&mut self, v: &[u8]) {
        self.count(v.len());
        self.out.extend_from_slice(v);
    }

    /// Nullable bytes in a version that is not flexible: null if there are none.
    pub(crate) fn nullable_bytes(&mut self, v: &[u8]) {
        match v.is_empty() {
            true => self.i32(-1),
            false => self.bytes(v),
        }
    }

    pub(crate) fn str(&mut self, v: &str) {
        if v.len() > LONGEST_STRING {
            self.too_long = Some(v.len());
            return;
        }
        match self.flexible {
            true => self.bytes(v.as_bytes()),
            false => {
                self.i16(v.len() as i16);
                self.out.extend_from_slice(v.as_bytes());
            }
        }
    }

    pub(crate) fn nullable(&mut self, v: &Option<String>) {
        match v {
            Some(v) => self.str(v),
            None if self.flexible => put_u32(&mut self.out, 0),
            None => self.i16(-1),
        }
    }

    /// Ends a struct without tagged fields.
    pub(crate) fn end(&mut self) {
        if self.flexible {
            put_u32(&mut self.out, 0);
        }
    }

    /// Ends a flexible struct with those of these fields that differ from their defaults. Tags must ascend.
    pub(crate) fn end_with(&mut self, fields: &[Tagged<'_>]) {
        let set = || fields.iter().filter(|(_, is_set, _)| *is_set);
        self.u32(set().count() as u32);
        set().for_each(|(tag, _, write)| self.field(*tag, write));
    }

    /// Ends a struct with one tagged field. Versions that are not flexible leave it out.
    pub(crate) fn tagged(&mut self, tag: u32, write: impl FnOnce(&mut Writer)) {
        if !self.flexible {
            return;
        }
        put_u32(&mut self.out, 1);
        self.field(tag, write);
    }

    /// Like [`Writer::tagged`] for a nullable struct that is not null.
    pub(crate) fn tagged_struct(&mut self, tag: u32, write: impl FnOnce(&mut Writer)) {
        self.tagged(tag, |w| {
            put_u32(&mut w.out, 1);
            write(w);
        });
    }

    fn field(&mut self, tag: u32, write: impl FnOnce(&mut Writer)) {
        put_u32(&mut self.out, tag);
        let start = self.out.len();
        write(self);
        // The size comes first, but is known only now.
        let end = self.out.len();
        put_u32(&mut self.out, (end - start) as u32);
        let size = self.out.len() - end;
        if let Some(field) = self.out.get_mut(start..) {
            field.rotate_right(size);
        }
    }
}
