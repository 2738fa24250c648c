//! Writes a tree as a list of pieces. Record batches are separate pieces, so they are not copied.

use bytes::{BufMut, Bytes};

use super::{Struct, UNKNOWN_TAG, Value};
use crate::schema::Kind;
use crate::varint::put_u32;

/// The header followed by the body.
pub(super) fn pieces(header: Vec<u8>, body: &Struct, flexible: bool) -> Vec<Bytes> {
    let mut writer = Writer { done: Vec::new(), open: header, flexible };
    writer.structure(body);
    writer.finish()
}

struct Writer {
    done: Vec<Bytes>,
    open: Vec<u8>,
    flexible: bool,
}

impl Writer {
    fn structure(&mut self, fields: &Struct) {
        for slot in fields.0.iter().filter(|slot| slot.tag.is_none()) {
            self.value(&slot.field.kind, &slot.value);
        }
        if !self.flexible {
            return;
        }
        let tagged = fields.0.iter().filter_map(|slot| Some((slot.tag?, slot)));
        put_u32(&mut self.open, tagged.clone().count() as u32);
        for (tag, slot) in tagged {
            let mut inner = Writer { done: Vec::new(), open: Vec::new(), flexible: true };
            match &slot.value {
                Value::Bytes(pieces) if std::ptr::eq(slot.field, &UNKNOWN_TAG) => inner.append(pieces),
                value => inner.value(&slot.field.kind, value),
            }
            let content = inner.finish().concat();
            put_u32(&mut self.open, tag);
            put_u32(&mut self.open, content.len() as u32);
            self.open.extend(content);
        }
    }

    fn value(&mut self, kind: &Kind, value: &Value) {
        match (value, kind) {
            (Value::Int(number), Kind::Fixed(size)) => self.open.put_int(*number, *size),
            (Value::Id(id), _) => self.open.put_slice(id.as_bytes()),
            (Value::Text(text), _) => {
                self.length(text.len() as i64, 2);
                self.open.put_slice(text);
            }
            (Value::Bytes(pieces), _) => {
                self.length(pieces.iter().map(Bytes::len).sum::<usize>() as i64, 4);
                self.append(pieces);
            }
            (Value::Array(elements), Kind::Array(kind)) => {
                self.length(elements.len() as i64, 4);
                elements.iter().for_each(|element| self.value(kind, element));
            }
            (Value::Struct(fields), Kind::NullableStruct(_)) => {
                self.open.put_i8(1);
                self.structure(fields);
            }
            (Value::Struct(fields), _) => self.structure(fields),
            // Any other value is null.
            (_, Kind::NullableStruct(_)) => self.open.put_i8(-1),
            (_, Kind::Str) => self.length(-1, 2),
            _ => self.length(-1, 4),
        }
    }

    fn length(&mut self, length: i64, size: usize) {
        if self.flexible { put_u32(&mut self.open, (length + 1) as u32) } else { self.open.put_int(length, size) }
    }

    fn append(&mut self, pieces: &[Bytes]) {
        if !pieces.is_empty() {
            self.done.push(std::mem::take(&mut self.open).into());
            self.done.extend_from_slice(pieces);
        }
    }

    fn finish(mut self) -> Vec<Bytes> {
        self.done.push(self.open.into());
        self.done.retain(|piece| !piece.is_empty());
        self.done
    }
}
