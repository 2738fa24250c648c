//! The bodies of SaslAuthenticate. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message =
    Message { versions: 0..=2, flexible: 2, body: &plain(&[all("auth_bytes", Bytes)]) };

pub(super) static RESPONSE: Message = Message {
    versions: 0..=2,
    flexible: 2,
    body: &plain(&[
        all("error_code", Fixed(2)),
        all("error_message", Str),
        all("auth_bytes", Bytes),
        since(1, "session_lifetime_ms", Fixed(8)),
    ]),
};
