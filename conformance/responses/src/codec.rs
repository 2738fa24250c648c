//! Encodes and decodes values according to the message schemas.

use bellwether_wire::varint::{put_u32, take_u32};

use crate::records;
use crate::schema::{Field, Kind, Message, messages};
use crate::value::Value;

/// Encodes a body. Fields that the version does not have are left out; missing ones get their defaults.
pub fn encode(message: &Message, version: i16, body: &Value) -> Result<Vec<u8>, String> {
    let mut writer = Writer { out: Vec::new(), version, flexible: message.flexible.contains(&version) };
    writer.fields(&message.fields, body)?;
    Ok(writer.out)
}

/// Decodes a body with all fields of the version. Trailing bytes are an error.
pub fn decode(message: &Message, version: i16, body: &[u8]) -> Result<Value, String> {
    let mut reader = Reader { rest: body, version, flexible: message.flexible.contains(&version) };
    let value = reader.fields(&message.fields)?;
    if !reader.rest.is_empty() {
        return Err(format!("{} trailing bytes", reader.rest.len()));
    }
    Ok(value)
}

/// Checks all field names, at every depth.
pub fn check_names(fields: &[Field], value: &Value) -> Result<(), String> {
    let Value::Map(given) = value else { return Err(format!("{value} has no fields")) };
    for (name, inner) in given {
        let field = fields.iter().find(|field| field.name == *name);
        let mut kind = &field.ok_or_else(|| format!("unknown field {name}"))?.kind;
        let mut items = std::slice::from_ref(inner);
        if let (Kind::List(element), Value::List(values)) = (kind, inner) {
            (kind, items) = (element, values);
        }
        if let Kind::Struct(fields) = kind {
            let items = items.iter().filter(|item| **item != Value::Null);
            items.into_iter().try_for_each(|item| check_names(fields, item)).map_err(|e| format!("{name}: {e}"))?;
        }
    }
    Ok(())
}

/// An id in Kafka's format: URL-safe base64 without padding.
pub fn uuid_text(bytes: &[u8; 16]) -> String {
    let number = u128::from_be_bytes(*bytes);
    // 22 digits of 6 bits have 132 bits: the last digit ends with 4 zeros.
    let digit = |i: u32| DIGITS[if i == 21 { (number << 4) & 63 } else { (number >> (122 - 6 * i)) & 63 } as usize];
    (0..22).map(|i| char::from(digit(i))).collect()
}

const DIGITS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

fn uuid_bytes(text: &str) -> Option<[u8; 16]> {
    let digit = |c: u8| DIGITS.iter().position(|d| *d == c).map(|d| d as u128);
    let mut digits = text.bytes().map(digit);
    let first = digits.by_ref().take(21).try_fold(0u128, |sum, d| Some(sum << 6 | d?))?;
    let last = digits.next()??;
    (text.len() == 22).then(|| (first << 2 | last >> 4).to_be_bytes())
}

/// The bytes of `hex:…`, or of plain text.
pub fn bytes_of(text: &str) -> Result<Vec<u8>, String> {
    let Some(hex) = text.strip_prefix("hex:") else { return Ok(text.as_bytes().to_vec()) };
    let digits: Vec<u8> = hex.bytes().filter(|b| *b != b' ').collect();
    let byte = |pair: &[u8]| u8::from_str_radix(std::str::from_utf8(pair).ok()?, 16).ok();
    let bytes = digits.chunks(2).map(|pair| byte(pair).filter(|_| pair.len() == 2));
    bytes.collect::<Option<_>>().ok_or_else(|| format!("'{text}' is not hexadecimal"))
}

/// Readable bytes as plain text, others as `hex:…`.
pub fn text_of(bytes: &[u8]) -> String {
    match std::str::from_utf8(bytes) {
        Ok(text) if text.chars().all(|c| !c.is_control()) => text.to_owned(),
        _ => format!("hex:{}", bytes.iter().map(|b| format!("{b:02x}")).collect::<String>()),
    }
}

struct Writer {
    out: Vec<u8>,
    version: i16,
    flexible: bool,
}

impl Writer {
    fn fields(&mut self, fields: &[Field], value: &Value) -> Result<(), String> {
        let (version, mut tagged) = (self.version, Vec::new());
        for field in fields.iter().filter(|field| field.versions.contains(&version)) {
            let given = value.get(&field.name).unwrap_or(&field.default);
            let nullable = field.nullable.contains(&version);
            let failed = |why| format!("{}: {why}", field.name);
            match &field.tag {
                Some((tag, versions)) if versions.contains(&version) => {
                    if *given != field.default {
                        let outer = std::mem::take(&mut self.out);
                        self.value(&field.kind, given, nullable).map_err(failed)?;
                        tagged.push((*tag, std::mem::replace(&mut self.out, outer)));
                    }
                }
                _ => self.value(&field.kind, given, nullable).map_err(failed)?,
            }
        }
        if self.flexible {
            tagged.sort();
            put_u32(&mut self.out, tagged.len() as u32);
            for (tag, bytes) in tagged {
                put_u32(&mut self.out, tag);
                put_u32(&mut self.out, bytes.len() as u32);
                self.out.extend(bytes);
            }
        }
        Ok(())
    }

    fn length(&mut self, length: Option<usize>, short: bool) {
        match (self.flexible, short) {
            (true, _) => put_u32(&mut self.out, length.map_or(0, |n| n as u32 + 1)),
            (false, true) => self.out.extend(length.map_or(-1, |n| n as i16).to_be_bytes()),
            (false, false) => self.out.extend(length.map_or(-1, |n| n as i32).to_be_bytes()),
        }
    }

    fn value(&mut self, kind: &Kind, value: &Value, nullable: bool) -> Result<(), String> {
        match (kind, value) {
            (Kind::Bool, Value::Bool(b)) => self.out.push(u8::from(*b)),
            (Kind::Int(size), Value::Int(n)) => self.out.extend(&n.to_be_bytes()[8 - size..]),
            (Kind::Uint16, Value::Int(n)) => self.out.extend(&n.to_be_bytes()[6..]),
            (Kind::Uint32, Value::Int(n)) => self.out.extend(&n.to_be_bytes()[4..]),
            (Kind::Float64, Value::Float(x)) => self.out.extend(x.to_be_bytes()),
            (Kind::Float64, Value::Int(n)) => self.out.extend((*n as f64).to_be_bytes()),
            (Kind::Uuid, Value::Text(text)) => {
                self.out.extend(uuid_bytes(text).ok_or_else(|| format!("'{text}' is not an id"))?)
            }
            (Kind::Struct(fields), Value::Map(_)) => {
                if nullable {
                    self.out.push(1);
                }
                self.fields(fields, value)?;
            }
            (Kind::Struct(_), Value::Null) if nullable => self.out.push(0xff),
            // Tests may send a null in a field that does not allow it.
            (Kind::String, Value::Null) => self.length(None, true),
            (Kind::Bytes | Kind::Records | Kind::List(_), Value::Null) => self.length(None, false),
            (Kind::String, Value::Text(text)) => {
                self.length(Some(text.len()), true);
                self.out.extend(text.as_bytes());
            }
            (Kind::String, Value::Int(_) | Value::Bool(_) | Value::Float(_)) => {
                self.value(kind, &Value::Text(value.to_string()), nullable)?;
            }
            (Kind::Bytes, Value::Text(text)) => {
                let bytes = bytes_of(text)?;
                self.length(Some(bytes.len()), false);
                self.out.extend(bytes);
            }
            (Kind::Bytes, Value::Map(message)) => {
                let bytes = embedded(message)?;
                self.length(Some(bytes.len()), false);
                self.out.extend(bytes);
            }
            (Kind::Records, batches) => {
                let bytes = records::encode(batches)?;
                self.length(Some(bytes.len()), false);
                self.out.extend(bytes);
            }
            (Kind::List(element), Value::List(items)) => {
                self.length(Some(items.len()), false);
                items.iter().try_for_each(|item| self.value(element, item, false))?;
            }
            _ => return Err(format!("{value} does not fit {kind:?}")),
        }
        Ok(())
    }
}

/// Encodes an embedded message, preceded by its version: `{ConsumerProtocolSubscription 1: {…}}`.
fn embedded(message: &[(String, Value)]) -> Result<Vec<u8>, String> {
    let [(name, body)] = message else { return Err("expected one message".into()) };
    let (name, version) = name.split_once(' ').ok_or("expected a message name and a version")?;
    let message = messages().get(name).ok_or_else(|| format!("unknown message {name}"))?;
    let version: i16 = version.parse().map_err(|_| format!("'{version}' is not a version"))?;
    check_names(&message.fields, body)?;
    Ok([version.to_be_bytes().to_vec(), encode(message, version, body)?].concat())
}

struct Reader<'a> {
    rest: &'a [u8],
    version: i16,
    flexible: bool,
}

impl<'a> Reader<'a> {
    fn take(&mut self, size: usize) -> Result<&'a [u8], String> {
        let (taken, rest) = self.rest.split_at_checked(size).ok_or("the response is truncated")?;
        self.rest = rest;
        Ok(taken)
    }

    fn int(&mut self, size: usize) -> Result<i64, String> {
        let bytes = self.take(size)?;
        let sign = if bytes[0] & 0x80 == 0 { 0 } else { -1 };
        Ok(bytes.iter().fold(sign, |n, byte| n << 8 | i64::from(*byte)))
    }

    fn varint(&mut self) -> Result<usize, String> {
        take_u32(&mut self.rest).map(|n| n as usize).ok_or_else(|| "invalid varint".into())
    }

    fn length(&mut self, short: bool) -> Result<Option<usize>, String> {
        let length = match self.flexible {
            true => self.varint()? as i64 - 1,
            false => self.int(if short { 2 } else { 4 })?,
        };
        Ok(usize::try_from(length).ok())
    }

    fn fields(&mut self, fields: &[Field]) -> Result<Value, String> {
        let mut out = Vec::new();
        let (version, mut tagged) = (self.version, Vec::new());
        for field in fields.iter().filter(|field| field.versions.contains(&version)) {
            let value = match &field.tag {
                Some((tag, versions)) if versions.contains(&version) => {
                    tagged.push((*tag, out.len(), field));
                    field.default.clone()
                }
                _ => {
                    let value = self.value(&field.kind, field.nullable.contains(&version));
                    value.map_err(|why| format!("{}: {why}", field.name))?
                }
            };
            out.push((field.name.clone(), value));
        }
        if self.flexible {
            for _ in 0..self.varint()? {
                let (tag, size) = (self.varint()?, self.varint()?);
                let bytes = self.take(size)?;
                match tagged.iter().find(|(known, ..)| *known as usize == tag) {
                    Some((_, at, field)) => {
                        let mut inner = Reader { rest: bytes, ..*self };
                        out[*at].1 = inner.value(&field.kind, field.nullable.contains(&version))?;
                    }
                    // A newer Kafka may send tags that this version of the schema does not have.
                    None => out.push((format!("tag {tag}"), Value::Text(text_of(bytes)))),
                }
            }
        }
        Ok(Value::Map(out))
    }

    fn value(&mut self, kind: &Kind, nullable: bool) -> Result<Value, String> {
        Ok(match kind {
            Kind::Bool => Value::Bool(self.int(1)? != 0),
            Kind::Int(size) => Value::Int(self.int(*size)?),
            Kind::Uint16 => Value::Int(self.int(2)? & 0xffff),
            Kind::Uint32 => Value::Int(self.int(4)? & 0xffff_ffff),
            Kind::Float64 => Value::Float(f64::from_bits(self.int(8)? as u64)),
            Kind::Uuid => {
                let bytes = self.take(16)?.try_into().map_err(|_| "truncated id")?;
                Value::Text(uuid_text(bytes))
            }
            Kind::String => match self.length(true)? {
                None => Value::Null,
                Some(length) => Value::Text(text_of(self.take(length)?)),
            },
            Kind::Bytes => match self.length(false)? {
                None => Value::Null,
                Some(length) => Value::Text(text_of(self.take(length)?)),
            },
            Kind::Records => match self.length(false)? {
                None => Value::Null,
                Some(length) => records::decode(self.take(length)?),
            },
            Kind::Struct(_) if nullable && self.int(1)? < 0 => Value::Null,
            Kind::Struct(fields) => self.fields(fields)?,
            Kind::List(element) => match self.length(false)? {
                None => Value::Null,
                Some(count) => Value::List((0..count).map(|_| self.value(element, false)).collect::<Result<_, _>>()?),
            },
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_are_formatted_as_in_kafka() {
        // Expected values from `Uuid.toString`, including the metadata topic's id, 1.
        assert_eq!(uuid_text(&1u128.to_be_bytes()), "AAAAAAAAAAAAAAAAAAAAAQ");
        let id = 0x5a5f_0102_0304_0506_0708_090a_0b0c_fffeu128.to_be_bytes();
        assert_eq!(uuid_bytes(&uuid_text(&id)), Some(id));
        assert_eq!((uuid_bytes("short"), uuid_bytes("AAAAAAAAAAAAAAAAAAAAA?")), (None, None));
    }

    #[test]
    fn encoded_bodies_match_the_brokers_codec() {
        use bellwether_wire::messages::FetchRequest;
        let message = &messages()["FetchRequest"];
        let text = "{maxWaitMs: 5, clusterId: c, topics: [{topic: t, partitions: [{partition: 3, fetchOffset: 7}]}], rackId: r}";
        let body = Value::parse(text).unwrap();
        check_names(&message.fields, &body).unwrap();
        for version in message.versions.clone() {
            let bytes = encode(message, version, &body).unwrap();
            let mut frame = [&1i16.to_be_bytes()[..], &version.to_be_bytes(), &[0, 0, 0, 1, 0xff, 0xff]].concat();
            frame.extend(message.flexible.contains(&version).then_some(0));
            frame.extend(&bytes);
            let request = bellwether_wire::decode_request(frame.into()).unwrap().body;
            let bellwether_wire::RequestKind::Fetch(FetchRequest { topics, rack_id, .. }) = request else { panic!() };
            assert_eq!((topics[0].partitions[0].fetch_offset, &rack_id[..]), (7, if version < 11 { "" } else { "r" }));
            let back = decode(message, version, &bytes).unwrap();
            assert_eq!(back.at("topics.0.partitions.0.partition"), Some(&Value::Int(3)));
            assert!(decode(message, version, &bytes[..bytes.len() - 1]).is_err(), "truncated");
            assert!(decode(message, version, &[&bytes[..], &[1]].concat()).is_err(), "trailing byte");
        }
    }

    #[test]
    fn unknown_fields_are_rejected_at_any_depth() {
        let fields = &messages()["FetchRequest"].fields;
        let wrong = |text: &str| check_names(fields, &Value::parse(text).unwrap()).unwrap_err();
        assert_eq!(wrong("{topics: [{partitions: [{offset: 1}]}]}"), "topics: partitions: unknown field offset");
        assert_eq!(wrong("{maxWait: 1}"), "unknown field maxWait");
    }
}
