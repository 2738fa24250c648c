//! Released items of `bellwether_wire`. Written by `generate.py`.

use bellwether_wire::messages::{ApiKey};
use bellwether_wire::sample::{Dice, SampleRng};
use bellwether_wire::tree::{Exchange, Part, Role, Struct};
use bytes::{Bytes};
use std::fmt::{Debug};

const _: fn() = || { use bellwether_wire::sample as _; };
const _: fn() = || {
    type This = Dice;
    let _: fn(u64) -> This = This::new;
    let _: fn(&mut This) -> u64 = This::next;
    let _: fn(&mut This, usize) -> usize = This::below;
    implements!(This: Clone + Debug + Send + Sync);
    same!(Dice, SampleRng);
};
const _: fn() = || { type This = SampleRng; let _: fn(u64) -> This = This::new; let _: fn(&mut This) -> u64 = This::next; let _: fn(&mut This, usize) -> usize = This::below; implements!(This: Clone + Debug + Send + Sync); };
const _: fn() = || { let _: fn(ApiKey, i16, &[u8]) -> Vec<u8> = bellwether_wire::sample::frame; };
const _: fn() = || { let _: fn(&mut Vec<u8>, &mut Dice) = bellwether_wire::sample::mutate; let _: fn(&mut Vec<u8>, &mut SampleRng) = bellwether_wire::sample::mutate; };
const _: fn() = || {
    let _: fn(ApiKey, i16, &mut Dice) -> Option<Vec<u8>> = bellwether_wire::sample::request;
    let _: fn(ApiKey, i16, &mut SampleRng) -> Option<Vec<u8>> = bellwether_wire::sample::request;
};
const _: fn() = || {
    let _: fn(ApiKey, i16, &mut Dice) -> Option<Vec<u8>> = bellwether_wire::sample::response;
    let _: fn(ApiKey, i16, &mut SampleRng) -> Option<Vec<u8>> = bellwether_wire::sample::response;
};
const _: fn() = || { use bellwether_wire::api::served as _; let _: fn(ApiKey, i16) -> bool = bellwether_wire::served; };
const _: fn() = || { use bellwether_wire::tree as _; };
const _: fn() = || {
    type This = Exchange;
    field!(This, api: ApiKey);
    field!(This, version: i16);
    field!(This, correlation_id: i32);
    let _: fn(This) -> bool = This::has_errors_by_part;
    let _: fn(This, Part) -> Part = This::widest;
    implements!(This: Clone + Copy + Send + Sync);
};
const _: fn() = || {
    type This = Part;
    let _: fn(&This, Role) -> Option<&str> = This::text;
    let _: fn(&This) -> Option<bellwether_wire::Uuid> = This::topic_id;
    let _: fn(&This) -> Option<i32> = This::partition;
    let _: fn(&This, Role) -> bool = This::covers_every;
    let _: fn(&mut This, Bytes) = This::set_topic;
    let _: fn(This, &[Role]) -> This = This::without;
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_wire::tree::RequestTree;
    field!(This, exchange: Exchange);
    field!(This, client_id: String);
    field!(This, body: Struct);
    let _: fn(&This, i16) -> bellwether_wire::tree::ResponseTree = This::refusal;
    let _: fn(&This) -> Vec<Part> = This::parts;
    { fn f(a0: &mut This, a1: impl std::iter::IntoIterator<Item = bool>) { This::retain_parts(a0, a1) } }
    let _: fn(&Bytes) -> Result<This, bellwether_wire::WireError> = This::read;
    let _: fn(&This) -> Bytes = This::write;
    let _: fn(&This) -> bool = This::expects_response;
    implements!(This: Send + Sync);
};
const _: fn() = || {
    type This = bellwether_wire::tree::ResponseTree;
    field!(This, body: Struct);
    let _: fn(&mut This, &[(Part, i16)]) = This::fail;
    let _: fn(&This) -> Vec<i16> = This::errors;
    let _: fn(&This) -> Vec<Part> = This::parts;
    let _: fn(Exchange, &[Bytes]) -> Result<This, bellwether_wire::WireError> = This::read;
    let _: fn(Exchange) -> This = This::blank;
    let _: fn(&This) -> Vec<Bytes> = This::write;
    implements!(This: Send + Sync);
};
const _: fn() = || { type This = Role; units!(This: Topic, TopicId, Partition, Group, TransactionalId, Key, KeyType); implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = Struct;
    let _: fn(&This, &str) -> Option<i64> = This::int;
    let _: fn(&This, &str) -> Option<bellwether_wire::Uuid> = This::id;
    let _: for<'s> fn(&'s This, &str) -> Option<&'s str> = This::text;
    let _: for<'s> fn(&'s This, &str) -> &'s [Bytes] = This::bytes;
    { fn f<'a>(a0: &'a This, a1: &str) -> impl Iterator<Item = i64> + use<'a> { This::ints(a0, a1) } }
    { fn f<'a>(a0: &'a This, a1: &str) -> impl Iterator<Item = &'a This> + use<'a> { This::structs(a0, a1) } }
    { fn f<'a>(a0: &'a mut This, a1: &str) -> impl Iterator<Item = &'a mut This> + use<'a> { This::structs_mut(a0, a1) } }
    { fn f(a0: &mut This, a1: &str, a2: impl std::ops::FnMut(&mut This) -> bool) { This::retain(a0, a1, a2) } }
    { fn f(a0: &mut This, a1: &str, a2: impl Into<i64>) { This::set_int(a0, a1, a2) } }
    let _: fn(&mut This, &str, &str) = This::set_text;
    implements!(This: Clone + Send + Sync);
};
const _: fn() = || { let _: fn(ApiKey, Role) -> bool = bellwether_wire::tree::can_name; };
const _: fn() = || { let _: fn(ApiKey) -> Option<std::ops::RangeInclusive<i16>> = bellwether_wire::tree::versions; };
const _: fn() = || { use bellwether_wire::varint as _; };
const _: fn() = || { let _: fn(&mut Vec<u8>, i64) = bellwether_wire::varint::put_i64; };
const _: fn() = || { let _: fn(&mut Vec<u8>, u32) = bellwether_wire::varint::put_u32; };
const _: fn() = || { let _: fn(&mut Vec<u8>, u64) = bellwether_wire::varint::put_u64; };
const _: fn() = || { let _: fn(&mut &[u8]) -> Option<i32> = bellwether_wire::varint::take_i32; };
const _: fn() = || { let _: fn(&mut &[u8]) -> Option<i64> = bellwether_wire::varint::take_i64; };
const _: fn() = || { let _: fn(&mut &[u8]) -> Option<u32> = bellwether_wire::varint::take_u32; };
