//! The bodies of InitProducerId. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=5,
    flexible: 2,
    body: &plain(&[
        all("transactional_id", Str).names(Role::TransactionalId),
        all("transaction_timeout_ms", Fixed(4)),
        since(3, "producer_id", Fixed(8)).or(-1),
        since(3, "producer_epoch", Fixed(2)).or(-1),
        since(6, "enable2_pc", Fixed(1)),
        since(6, "keep_prepared_txn", Fixed(1)),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=6,
    flexible: 2,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all("error_code", Fixed(2)),
        all("producer_id", Fixed(8)).or(-1),
        all("producer_epoch", Fixed(2)),
        since(6, "ongoing_txn_producer_id", Fixed(8)).or(-1),
        since(6, "ongoing_txn_producer_epoch", Fixed(2)).or(-1),
    ]),
};
