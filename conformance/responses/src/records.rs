//! Encodes record batches from scripts, valid and damaged ones, and decodes those in responses into readable values.
//!
//! A batch in a script: `{records: [a, {key: k, value: v, headers: {h: x}, time: 5}], codec: lz4, time: 1000, producer:
//! [7, 0, 0]}`. Bytes can be changed before the checksum is computed (`patch: {21: "00ff"}`) or afterwards (`damage`),
//! and cut off at the end (`cut: 10`).

use bellwether_wire::compression::{Codec, Levels, compress, decompress};
use bellwether_wire::varint::{put_i64, take_i64};

use crate::codec::{bytes_of, text_of};
use crate::host::wall_ms;
use crate::value::Value;

/// Byte positions in a batch.
const CRC: usize = 17;
const COVERED: usize = 21;
const HEADER: usize = 61;
/// Default timestamp of records in scripts, in ms since 1970.
const TIME: i64 = 1_000;

/// Encodes `hex:…`, one batch, or a list of batches.
pub fn encode(batches: &Value) -> Result<Vec<u8>, String> {
    match batches {
        Value::Text(text) => bytes_of(text),
        Value::List(batches) => Ok(batches.iter().map(encode).collect::<Result<Vec<_>, _>>()?.concat()),
        batch => batch_of(batch),
    }
}

const KNOWN: &[&str] = &[
    "records",
    "codec",
    "time",
    "maxTime",
    "producer",
    "attributes",
    "magic",
    "baseOffset",
    "leaderEpoch",
    "lastOffsetDelta",
    "count",
    "patch",
    "damage",
    "cut",
];

fn batch_of(batch: &Value) -> Result<Vec<u8>, String> {
    let Value::Map(fields) = batch else { return Err(format!("{batch} is not a batch")) };
    if let Some((unknown, _)) = fields.iter().find(|(name, _)| !KNOWN.contains(&name.as_str())) {
        return Err(format!("unknown batch field '{unknown}'"));
    }
    let number = |name: &str, default: i64| match batch.get(name) {
        None => Ok(default),
        Some(Value::Text(text)) if text == "now" => Ok(wall_ms()),
        Some(value) => value.int().ok_or_else(|| format!("{name}: {value} is not a number")),
    };
    let none = Vec::new();
    let records = match batch.get("records") {
        Some(Value::List(records)) => records,
        None => &none,
        Some(other) => return Err(format!("{other} is not a list of records")),
    };
    let (time, magic) = (number("time", TIME)?, number("magic", 2)?);
    let codec = batch.get("codec").and_then(Value::text).unwrap_or("none");
    let (codec, linked) = match codec {
        "none" => (Codec::None, false),
        "gzip" => (Codec::Gzip, false),
        "snappy" => (Codec::Snappy, false),
        "lz4" => (Codec::Lz4, false),
        "lz4-linked" => (Codec::Lz4, true),
        "zstd" => (Codec::Zstd, false),
        _ => return Err(format!("unknown codec {codec}")),
    };
    if magic < 2 {
        return old_messages(records, magic as u8, time);
    }
    let (mut plain, mut last_delta, mut latest) = (Vec::new(), 0, time);
    for (i, record) in records.iter().enumerate() {
        let (bytes, offset, delta) = one_record(record, i as i64)?;
        (last_delta, latest) = (offset, latest.max(time + delta));
        put_i64(&mut plain, bytes.len() as i64);
        plain.extend(bytes);
    }
    let mut payload = compress(codec, Levels::default(), &plain).map_err(|e| e.to_string())?;
    if linked {
        link_blocks(&mut payload);
    }
    let producer = match batch.get("producer") {
        None => [-1, -1, -1],
        Some(Value::List(of)) => match of.iter().filter_map(Value::int).collect::<Vec<_>>()[..] {
            [id, epoch, sequence] => [id, epoch, sequence],
            _ => return Err("producer: expected three numbers, [id, epoch, sequence]".into()),
        },
        Some(other) => return Err(format!("{other} is not a producer")),
    };
    let attributes = i64::from(codec.id()) | number("attributes", 0)?;
    let mut out = number("baseOffset", 0)?.to_be_bytes().to_vec();
    out.extend(((HEADER - 12 + payload.len()) as i32).to_be_bytes());
    out.extend((number("leaderEpoch", -1)? as i32).to_be_bytes());
    out.push(magic as u8);
    out.extend([0; 4]);
    out.extend((attributes as i16).to_be_bytes());
    out.extend((number("lastOffsetDelta", last_delta)? as i32).to_be_bytes());
    out.extend(time.to_be_bytes());
    out.extend(number("maxTime", latest)?.to_be_bytes());
    out.extend(producer[0].to_be_bytes());
    out.extend((producer[1] as i16).to_be_bytes());
    out.extend((producer[2] as i32).to_be_bytes());
    out.extend((number("count", records.len() as i64)? as i32).to_be_bytes());
    out.extend(payload);
    change(&mut out, batch.get("patch"))?;
    let crc = crc32c::crc32c(&out[COVERED..]);
    out[CRC..COVERED].copy_from_slice(&crc.to_be_bytes());
    change(&mut out, batch.get("damage"))?;
    out.truncate(out.len().saturating_sub(number("cut", 0)? as usize));
    Ok(out)
}

/// Overwrites bytes, as in `{21: "00ff"}`. Negative positions count from the end.
fn change(bytes: &mut [u8], changes: Option<&Value>) -> Result<(), String> {
    let Some(changes) = changes else { return Ok(()) };
    let Value::Map(changes) = changes else { return Err(format!("{changes} is not a map from positions to bytes")) };
    for (at, new) in changes {
        let new = bytes_of(&format!("hex:{}", new.text().map_or_else(|| new.to_string(), str::to_owned)))?;
        let place: i64 = at.parse().map_err(|_| format!("'{at}' is not a position"))?;
        let from = if place < 0 { place + bytes.len() as i64 } else { place } as usize;
        let target = bytes.get_mut(from..from + new.len()).ok_or_else(|| format!("{at} is outside the batch"))?;
        target.copy_from_slice(&new);
    }
    Ok(())
}

/// Sets the flag for linked blocks in an LZ4 frame header, and updates the header's checksum.
fn link_blocks(frame: &mut [u8]) {
    frame[4] &= !0x20;
    // The checksum is a byte of xxHash32. A frame with a single block is otherwise the same with linked blocks.
    frame[6] = header_checksum(&frame[4..6]);
}

/// The second byte of xxHash32 (seed 0) of a short input, as used by the LZ4 frame format.
fn header_checksum(input: &[u8]) -> u8 {
    let (p1, p2, p3, p5) = (0x9e37_79b1u32, 0x85eb_ca77u32, 0xc2b2_ae3du32, 0x1656_67b1u32);
    let mut hash = p5.wrapping_add(input.len() as u32);
    for byte in input {
        hash = hash.wrapping_add(u32::from(*byte).wrapping_mul(p5)).rotate_left(11).wrapping_mul(p1);
    }
    hash = (hash ^ hash >> 15).wrapping_mul(p2);
    hash = (hash ^ hash >> 13).wrapping_mul(p3);
    ((hash ^ hash >> 16) >> 8) as u8
}

/// Encodes a record without its length prefix. Also returns its offset and timestamp deltas.
fn one_record(record: &Value, place: i64) -> Result<(Vec<u8>, i64, i64), String> {
    let bytes = |value: Option<&Value>| match value {
        None | Some(Value::Null) => Ok(None),
        Some(Value::Text(text)) => bytes_of(text).map(Some),
        Some(other) => Ok(Some(other.to_string().into_bytes())),
    };
    let (key, value) = match record {
        Value::Map(_) => (bytes(record.get("key"))?, bytes(record.get("value"))?),
        text => (None, bytes(Some(text))?),
    };
    let number = |name: &str, default| record.get(name).and_then(Value::int).unwrap_or(default);
    let (time, offset) = (number("time", 0), number("offset", place));
    let mut out = vec![0];
    put_i64(&mut out, time);
    put_i64(&mut out, offset);
    let mut put = |bytes: Option<Vec<u8>>| match bytes {
        None => put_i64(&mut out, -1),
        Some(bytes) => {
            put_i64(&mut out, bytes.len() as i64);
            out.extend(bytes);
        }
    };
    put(key);
    put(value);
    let headers = match record.get("headers") {
        Some(Value::Map(headers)) => &headers[..],
        _ => &[],
    };
    put_i64(&mut out, headers.len() as i64);
    for (name, value) in headers {
        put_i64(&mut out, name.len() as i64);
        out.extend(name.as_bytes());
        match bytes(Some(value))? {
            None => put_i64(&mut out, -1),
            Some(value) => {
                put_i64(&mut out, value.len() as i64);
                out.extend(value);
            }
        }
    }
    Ok((out, offset, time))
}

/// Encodes messages in the formats before Kafka 0.11: magic 0, or 1 with a timestamp.
fn old_messages(records: &[Value], magic: u8, time: i64) -> Result<Vec<u8>, String> {
    let mut out = Vec::new();
    for (offset, record) in records.iter().enumerate() {
        let value = bytes_of(record.text().ok_or("an old message must be a plain value")?)?;
        let mut covered = vec![magic, 0];
        if magic == 1 {
            covered.extend(time.to_be_bytes());
        }
        covered.extend((-1i32).to_be_bytes());
        covered.extend((value.len() as i32).to_be_bytes());
        covered.extend(value);
        out.extend((offset as i64).to_be_bytes());
        out.extend((covered.len() as i32 + 4).to_be_bytes());
        out.extend(crc32fast::hash(&covered).to_be_bytes());
        out.extend(covered);
    }
    Ok(out)
}

/// Decodes the batches in a response; the last one may be cut off. Default values are omitted.
pub fn decode(mut bytes: &[u8]) -> Value {
    let mut batches = Vec::new();
    while !bytes.is_empty() {
        let size =
            bytes.get(8..12).and_then(|size| size.try_into().ok()).map(|size| u32::from_be_bytes(size) as usize + 12);
        let Some((batch, rest)) = size.and_then(|size| bytes.split_at_checked(size)) else {
            batches.push(Value::Map(vec![("cutAfter".into(), Value::Int(bytes.len() as i64))]));
            break;
        };
        batches.push(told(batch).unwrap_or_else(|| Value::Text(text_of(batch))));
        bytes = rest;
    }
    Value::List(batches)
}

fn told(batch: &[u8]) -> Option<Value> {
    let number = |at: usize, size: usize| {
        let bytes = batch.get(at..at + size)?;
        let sign = if bytes[0] & 0x80 == 0 { 0 } else { -1 };
        Some(bytes.iter().fold(sign, |n, byte| n << 8 | i64::from(*byte)))
    };
    let mut fields: Vec<(String, Value)> = vec![("offset".into(), Value::Int(number(0, 8)?))];
    let mut tell = |name: &str, value: i64, usual: i64| {
        if value != usual {
            fields.push((name.to_owned(), Value::Int(value)));
        }
    };
    let (attributes, time, count) = (number(21, 2)?, number(27, 8)?, number(57, 4)?);
    tell("magic", number(16, 1)?, 2);
    tell("leaderEpoch", number(12, 4)?, 0);
    tell("attributes", attributes & !7, 0);
    tell("lastOffsetDelta", number(23, 4)?, count - 1);
    tell("time", time, TIME);
    tell("maxTime", number(35, 8)?, time);
    tell("producerId", number(43, 8)?, -1);
    tell("producerEpoch", number(51, 2)?, -1);
    tell("baseSequence", number(53, 4)?, -1);
    if crc32c::crc32c(&batch[COVERED..]) != number(CRC, 4)? as u32 {
        fields.push(("crc".into(), Value::Text("wrong".into())));
    }
    let codec = Codec::of((attributes & 7) as u8)?;
    if codec != Codec::None {
        fields.push(("codec".into(), Value::Text(format!("{codec:?}").to_lowercase())));
    }
    let plain = decompress(codec.id(), &batch[HEADER..], 64 << 20).ok()?;
    let mut rest = &plain[..];
    let mut records = Vec::new();
    for place in 0..count {
        let size = usize::try_from(take_i64(&mut rest)?).ok()?;
        let (record, behind) = rest.split_at_checked(size)?;
        records.push(told_record(record, place)?);
        rest = behind;
    }
    fields.push(("records".into(), Value::List(records)));
    Some(Value::Map(fields))
}

fn told_record(mut record: &[u8], place: i64) -> Option<Value> {
    let rest = &mut record;
    *rest = rest.get(1..)?;
    let (time, offset) = (take_i64(rest)?, take_i64(rest)?);
    let mut bytes = || {
        let Ok(size) = usize::try_from(take_i64(rest)?) else { return Some(Value::Null) };
        let (bytes, behind) = rest.split_at_checked(size)?;
        *rest = behind;
        Some(Value::Text(text_of(bytes)))
    };
    let (key, value) = (bytes()?, bytes()?);
    let mut headers = Vec::new();
    for _ in 0..take_i64(rest)? {
        let mut bytes = || {
            let Ok(size) = usize::try_from(take_i64(rest)?) else { return Some(Value::Null) };
            let (bytes, behind) = rest.split_at_checked(size)?;
            *rest = behind;
            Some(Value::Text(text_of(bytes)))
        };
        headers.push((bytes()?.text()?.to_owned(), bytes()?));
    }
    if key == Value::Null && headers.is_empty() && time == 0 && offset == place && value != Value::Null {
        return Some(value);
    }
    let mut fields = vec![("key".to_owned(), key), ("value".to_owned(), value)];
    if !headers.is_empty() {
        fields.push(("headers".into(), Value::Map(headers)));
    }
    if time != 0 {
        fields.push(("time".into(), Value::Int(time)));
    }
    if offset != place {
        fields.push(("offset".into(), Value::Int(offset)));
    }
    Some(Value::Map(fields))
}

#[cfg(test)]
mod tests {
    use bellwether_wire::batch;

    use super::*;

    fn made(batch: &str) -> Vec<u8> {
        encode(&Value::parse(batch).unwrap()).unwrap()
    }

    #[test]
    fn a_batch_round_trips_with_each_codec() {
        for codec in ["gzip", "snappy", "lz4", "zstd"] {
            let text = format!(
                "{{offset: 0, leaderEpoch: -1, maxTime: 1007, codec: {codec}, records: [a, {{key: k, value: null, headers: {{h: x}}, time: 7}}]}}"
            );
            let bytes = made(&text.replace("offset: 0, leaderEpoch: -1, maxTime: 1007, ", ""));
            let header = batch::validate(&bytes).unwrap();
            assert_eq!((header.size(), header.last_offset()), (bytes.len(), 1));
            assert_eq!(decode(&bytes).to_string(), format!("[{text}]"));
        }
        let two = made("[{records: [a]}, {records: [b], producer: [5, 0, 3]}]");
        assert!(decode(&two[..two.len() - 1]).to_string().ends_with("{cutAfter: 68}]"));
    }

    #[test]
    fn damage_invalidates_the_checksum_and_a_patch_does_not() {
        assert!(batch::validate(&made("{records: [a], patch: {-1: \"01\"}}")).is_ok());
        let damaged = made("{records: [a], damage: {-2: \"62\"}}");
        assert!(batch::validate(&damaged).is_err());
        assert!(decode(&damaged).to_string().contains("crc: wrong"));
        assert_eq!(made("{records: [a], cut: 3}").len(), damaged.len() - 3);
        assert!(encode(&Value::parse("{records: [a], patch: {999: \"00\"}}").unwrap()).is_err());
        assert!(encode(&Value::parse("{recods: [a]}").unwrap()).is_err());
    }

    #[test]
    fn linked_blocks_have_their_flag_and_a_valid_header() {
        let (linked, plain) = (made("{records: [a], codec: lz4-linked}"), made("{records: [a], codec: lz4}"));
        // The codec's decoder verifies the header checksum.
        assert_eq!(decode(&linked), decode(&plain));
        assert_ne!(linked[HEADER + 4], plain[HEADER + 4]);
    }
}
