//! The bodies of AddPartitionsToTxn. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=5,
    flexible: 3,
    body: &plain(&[
        since(
            4,
            "transactions",
            Array(&Struct(&plain(&[
                since(4, "transactional_id", Str).names(Role::TransactionalId),
                since(4, "producer_id", Fixed(8)),
                since(4, "producer_epoch", Fixed(2)),
                since(4, "verify_only", Fixed(1)),
                since(
                    4,
                    "topics",
                    Array(&Struct(&plain(&[all("name", Str).names(Role::Topic), all("partitions", Array(&Fixed(4)))]))),
                ),
            ]))),
        ),
        within(0, 3, "v3_and_below_transactional_id", Str).names(Role::TransactionalId),
        within(0, 3, "v3_and_below_producer_id", Fixed(8)),
        within(0, 3, "v3_and_below_producer_epoch", Fixed(2)),
        within(
            0,
            3,
            "v3_and_below_topics",
            Array(&Struct(&plain(&[all("name", Str).names(Role::Topic), all("partitions", Array(&Fixed(4)))]))),
        ),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=5,
    flexible: 3,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        since(4, "error_code", Fixed(2)),
        since(
            4,
            "results_by_transaction",
            Array(&Struct(&plain(&[
                since(4, "transactional_id", Str).names(Role::TransactionalId),
                since(
                    4,
                    "topic_results",
                    Array(&Struct(&plain(&[
                        all("name", Str).names(Role::Topic),
                        all(
                            "results_by_partition",
                            Array(&Struct(&plain(&[
                                all("partition_index", Fixed(4)),
                                all("partition_error_code", Fixed(2)),
                            ]))),
                        ),
                    ]))),
                ),
            ]))),
        ),
        within(
            0,
            3,
            "results_by_topic_v3_and_below",
            Array(&Struct(&plain(&[
                all("name", Str).names(Role::Topic),
                all(
                    "results_by_partition",
                    Array(&Struct(&plain(&[all("partition_index", Fixed(4)), all("partition_error_code", Fixed(2))]))),
                ),
            ]))),
        ),
    ]),
};
