//! The bodies of ListTransactions. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=2,
    flexible: 0,
    body: &plain(&[
        all("state_filters", Array(&Str)),
        all("producer_id_filters", Array(&Fixed(8))),
        since(1, "duration_filter", Fixed(8)).or(-1),
        since(2, "transactional_id_pattern", Str).or(NULL),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=2,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all("error_code", Fixed(2)),
        all("unknown_state_filters", Array(&Str)),
        all(
            "transaction_states",
            Array(&Struct(&plain(&[
                all("transactional_id", Str).names(Role::TransactionalId),
                all("producer_id", Fixed(8)),
                all("transaction_state", Str),
            ]))),
        ),
    ]),
};
