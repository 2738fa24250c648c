//! The fields of variable length in a message to or from the JVM: each begins with its length, which is -1 for null.
//!
//! Numbers are big-endian, as `bytes` and Java write them.

use anyhow::{Context as _, ensure};
use bytes::{Buf as _, BufMut as _, Bytes};

pub fn put(message: &mut Vec<u8>, field: impl AsRef<[u8]>) {
    put_nullable(message, Some(field.as_ref()));
}

pub fn put_nullable(message: &mut Vec<u8>, field: Option<&[u8]>) {
    message.put_i32(field.map_or(-1, |field| field.len() as i32));
    message.put_slice(field.unwrap_or_default());
}

pub fn nullable(reply: &mut Bytes) -> anyhow::Result<Option<Bytes>> {
    let Ok(length) = usize::try_from(reply.try_get_i32()?) else { return Ok(None) };
    ensure!(length <= reply.len(), "a reply of the JVM ends within a field");
    Ok(Some(reply.split_to(length)))
}

pub fn bytes(reply: &mut Bytes) -> anyhow::Result<Bytes> {
    nullable(reply)?.context("a field in a reply of the JVM is null")
}

pub fn text(reply: &mut Bytes) -> anyhow::Result<String> {
    Ok(String::from_utf8(bytes(reply)?.into())?)
}
