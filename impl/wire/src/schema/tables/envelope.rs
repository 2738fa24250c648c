//! The bodies of Envelope. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[all("request_data", Bytes), all("request_principal", Bytes), all("client_host_address", Bytes)]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[all("response_data", Bytes).or(NULL), all("error_code", Fixed(2))]),
};
