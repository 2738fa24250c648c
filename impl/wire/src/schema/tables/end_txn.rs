//! The bodies of EndTxn. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=5,
    flexible: 3,
    body: &plain(&[
        all("transactional_id", Str).names(Role::TransactionalId),
        all("producer_id", Fixed(8)),
        all("producer_epoch", Fixed(2)),
        all("committed", Fixed(1)),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=5,
    flexible: 3,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all("error_code", Fixed(2)),
        since(5, "producer_id", Fixed(8)).or(-1),
        since(5, "producer_epoch", Fixed(2)).or(-1),
    ]),
};
