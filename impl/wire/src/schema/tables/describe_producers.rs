//! The bodies of DescribeProducers. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[all(
        "topics",
        Array(&Struct(&plain(&[all("name", Str).names(Role::Topic), all("partition_indexes", Array(&Fixed(4)))]))),
    )]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("name", Str).names(Role::Topic),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[
                        all("partition_index", Fixed(4)),
                        all("error_code", Fixed(2)),
                        all("error_message", Str).or(NULL),
                        all(
                            "active_producers",
                            Array(&Struct(&plain(&[
                                all("producer_id", Fixed(8)),
                                all("producer_epoch", Fixed(4)),
                                all("last_sequence", Fixed(4)).or(-1),
                                all("last_timestamp", Fixed(8)).or(-1),
                                all("coordinator_epoch", Fixed(4)),
                                all("current_txn_start_offset", Fixed(8)).or(-1),
                            ]))),
                        ),
                    ]))),
                ),
            ]))),
        ),
    ]),
};
