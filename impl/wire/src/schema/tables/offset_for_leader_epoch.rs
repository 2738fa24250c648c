//! The bodies of OffsetForLeaderEpoch. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 2..=4,
    flexible: 4,
    body: &plain(&[
        since(3, "replica_id", Fixed(4)).or(-2),
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("topic", Str).names(Role::Topic),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[
                        all("partition", Fixed(4)),
                        all("current_leader_epoch", Fixed(4)).or(-1),
                        all("leader_epoch", Fixed(4)),
                    ]))),
                ),
            ]))),
        ),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 2..=4,
    flexible: 4,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("topic", Str).names(Role::Topic),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[
                        all("error_code", Fixed(2)),
                        all("partition", Fixed(4)),
                        all("leader_epoch", Fixed(4)).or(-1),
                        all("end_offset", Fixed(8)).or(-1),
                    ]))),
                ),
            ]))),
        ),
    ]),
};
