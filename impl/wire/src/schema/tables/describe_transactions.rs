//! The bodies of DescribeTransactions. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[all("transactional_ids", Array(&Str)).names(Role::TransactionalId)]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all(
            "transaction_states",
            Array(&Struct(&plain(&[
                all("error_code", Fixed(2)),
                all("transactional_id", Str).names(Role::TransactionalId),
                all("transaction_state", Str),
                all("transaction_timeout_ms", Fixed(4)),
                all("transaction_start_time_ms", Fixed(8)),
                all("producer_id", Fixed(8)),
                all("producer_epoch", Fixed(2)),
                all(
                    "topics",
                    Array(&Struct(&plain(&[
                        all("topic", Str).names(Role::Topic),
                        all("partitions", Array(&Fixed(4))),
                    ]))),
                ),
            ]))),
        ),
    ]),
};
