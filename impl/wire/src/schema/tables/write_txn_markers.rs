//! The bodies of WriteTxnMarkers. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 1..=2,
    flexible: 1,
    body: &plain(&[all(
        "markers",
        Array(&Struct(&plain(&[
            all("producer_id", Fixed(8)),
            all("producer_epoch", Fixed(2)),
            all("transaction_result", Fixed(1)),
            all(
                "topics",
                Array(&Struct(&plain(&[
                    all("name", Str).names(Role::Topic),
                    all("partition_indexes", Array(&Fixed(4))),
                ]))),
            ),
            all("coordinator_epoch", Fixed(4)),
            since(2, "transaction_version", Fixed(1)),
        ]))),
    )]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 1..=2,
    flexible: 1,
    body: &plain(&[all(
        "markers",
        Array(&Struct(&plain(&[
            all("producer_id", Fixed(8)),
            all(
                "topics",
                Array(&Struct(&plain(&[
                    all("name", Str).names(Role::Topic),
                    all(
                        "partitions",
                        Array(&Struct(&plain(&[all("partition_index", Fixed(4)), all("error_code", Fixed(2))]))),
                    ),
                ]))),
            ),
        ]))),
    )]),
};
