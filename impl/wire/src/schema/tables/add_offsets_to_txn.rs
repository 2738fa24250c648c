//! The bodies of AddOffsetsToTxn. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=4,
    flexible: 3,
    body: &plain(&[
        all("transactional_id", Str).names(Role::TransactionalId),
        all("producer_id", Fixed(8)),
        all("producer_epoch", Fixed(2)),
        all("group_id", Str).names(Role::Group),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=4,
    flexible: 3,
    body: &plain(&[all("throttle_time_ms", Fixed(4)), all("error_code", Fixed(2))]),
};
