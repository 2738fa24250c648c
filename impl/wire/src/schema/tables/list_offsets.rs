//! The bodies of ListOffsets. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 1..=11,
    flexible: 6,
    body: &plain(&[
        all("replica_id", Fixed(4)),
        since(2, "isolation_level", Fixed(1)),
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("name", Str).names(Role::Topic),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[
                        all("partition_index", Fixed(4)),
                        since(4, "current_leader_epoch", Fixed(4)).or(-1),
                        all("timestamp", Fixed(8)),
                    ]))),
                ),
            ]))),
        ),
        since(10, "timeout_ms", Fixed(4)),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 1..=11,
    flexible: 6,
    body: &plain(&[
        since(2, "throttle_time_ms", Fixed(4)),
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("name", Str).names(Role::Topic),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[
                        all("partition_index", Fixed(4)),
                        all("error_code", Fixed(2)),
                        all("timestamp", Fixed(8)).or(-1),
                        all("offset", Fixed(8)).or(-1),
                        since(4, "leader_epoch", Fixed(4)).or(-1),
                    ]))),
                ),
            ]))),
        ),
    ]),
};
