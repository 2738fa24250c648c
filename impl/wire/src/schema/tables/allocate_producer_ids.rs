//! The bodies of AllocateProducerIds. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[all("broker_id", Fixed(4)), all("broker_epoch", Fixed(8)).or(-1)]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all("error_code", Fixed(2)),
        all("producer_id_start", Fixed(8)),
        all("producer_id_len", Fixed(4)),
    ]),
};
