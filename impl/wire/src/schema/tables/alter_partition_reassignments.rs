//! The bodies of AlterPartitionReassignments. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=1,
    flexible: 0,
    body: &plain(&[
        all("timeout_ms", Fixed(4)).or(60000),
        since(1, "allow_replication_factor_change", Fixed(1)).or(1),
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("name", Str).names(Role::Topic),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[
                        all("partition_index", Fixed(4)),
                        all("replicas", Array(&Fixed(4))).or(NULL),
                    ]))),
                ),
            ]))),
        ),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=1,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        since(1, "allow_replication_factor_change", Fixed(1)).or(1),
        all("error_code", Fixed(2)),
        all("error_message", Str),
        all(
            "responses",
            Array(&Struct(&plain(&[
                all("name", Str).names(Role::Topic),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[
                        all("partition_index", Fixed(4)),
                        all("error_code", Fixed(2)),
                        all("error_message", Str),
                    ]))),
                ),
            ]))),
        ),
    ]),
};
