//! Writes the fields of a record.

use bytes::Bytes;
use uuid::Uuid;

use super::{GroupRecordError, Result};
use crate::bound::LONGEST_STRING;
use crate::varint::put_u32;

/// Room for most keys and for a committed offset, so that these are allocated once.
const ROOM: usize = 64;

pub(super) struct Writer {
    out: Vec<u8>,
    pub(super) version: i16,
    flexible: bool,
    /// The length of a string that does not fit.
    too_long: Option<usize>,
}

impl Writer {
    /// For fields in this version.
    pub(super) fn new(version: i16) -> Writer {
        Writer { out: Vec::with_capacity(ROOM), version, flexible: false, too_long: None }
    }

    /// Begins with the version: the one that was asked for, but none that is newer than Kafka's definition.
    pub(super) fn begin(&mut self, newest: i16, first_flexible: i16) {
        self.version = self.version.min(newest);
        self.flexible = self.version >= first_flexible;
        self.i16(self.version);
    }

    pub(super) fn done(self) -> Result<Bytes> {
        self.too_long.map_or_else(|| Ok(self.out.into()), |size| Err(GroupRecordError::TooLong(size)))
    }

    pub(super) fn i8(&mut self, v: i8) {
        self.out.extend_from_slice(&v.to_be_bytes());
    }

    pub(super) fn i16(&mut self, v: i16) {
        self.out.extend_from_slice(&v.to_be_bytes());
    }

    pub(super) fn i32(&mut self, v: i32) {
        self.out.extend_from_slice(&v.to_be_bytes());
    }

    pub(super) fn i64(&mut self, v: i64) {
        self.out.extend_from_slice(&v.to_be_bytes());
    }

    pub(super) fn uuid(&mut self, v: Uuid) {
        self.out.extend_from_slice(v.as_bytes());
    }

    /// The number of elements of an array.
    pub(super) fn count(&mut self, count: usize) {
        match self.flexible {
            true => put_u32(&mut self.out, count as u32 + 1),
            false => self.i32(count as i32),
        }
    }

    /// The same for an array that may be null.
    pub(super) fn nullable_count(&mut self, count: Option<usize>) {
        match count {
            Some(count) => self.count(count),
            None if self.flexible => put_u32(&mut self.out, 0),
            None => self.i32(-1),
        }
    }

    pub(super) fn bytes(&mut self, v: &[u8]) {
        self.count(v.len());
        self.out.extend_from_slice(v);
    }

    /// Nullable bytes in a version that is not flexible: null if there are none.
    pub(super) fn nullable_bytes(&mut self, v: &[u8]) {
        match v.is_empty() {
            true => self.i32(-1),
            false => self.bytes(v),
        }
    }

    pub(super) fn str(&mut self, v: &str) {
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

    pub(super) fn nullable(&mut self, v: &Option<String>) {
        match v {
            Some(v) => self.str(v),
            None if self.flexible => put_u32(&mut self.out, 0),
            None => self.i16(-1),
        }
    }

    /// Ends a struct without tagged fields.
    pub(super) fn end(&mut self) {
        if self.flexible {
            put_u32(&mut self.out, 0);
        }
    }

    /// Ends a struct with the encoded fields for the tags 0, 1, 2, … Those that are `None` are left out.
    pub(super) fn tagged_fields(&mut self, fields: &[Option<&[u8]>]) {
        if !self.flexible {
            return;
        }
        put_u32(&mut self.out, fields.iter().flatten().count() as u32);
        for (tag, field) in (0..).zip(fields) {
            let Some(field) = field else { continue };
            put_u32(&mut self.out, tag);
            put_u32(&mut self.out, field.len() as u32);
            self.out.extend_from_slice(field);
        }
    }

    /// Ends a struct with one tagged field. Versions that are not flexible leave it out.
    pub(super) fn tagged(&mut self, tag: u32, write: impl FnOnce(&mut Writer)) {
        if !self.flexible {
            return;
        }
        put_u32(&mut self.out, 1);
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

    /// The same for a nullable struct that is not null.
    pub(super) fn tagged_struct(&mut self, tag: u32, write: impl FnOnce(&mut Writer)) {
        self.tagged(tag, |w| {
            put_u32(&mut w.out, 1);
            write(w);
        });
    }
}
