//! The bodies of SaslHandshake. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message =
    Message { versions: 0..=1, flexible: i16::MAX, body: &plain(&[all("mechanism", Str)]) };

pub(super) static RESPONSE: Message = Message {
    versions: 0..=1,
    flexible: i16::MAX,
    body: &plain(&[all("error_code", Fixed(2)), all("mechanisms", Array(&Str))]),
};
