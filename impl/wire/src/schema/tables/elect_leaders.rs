//! The bodies of ElectLeaders. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=2,
    flexible: 2,
    body: &plain(&[
        since(1, "election_type", Fixed(1)),
        all(
            "topic_partitions",
            Array(&Struct(&plain(&[all("topic", Str).names(Role::Topic), all("partitions", Array(&Fixed(4)))]))),
        ),
        all("timeout_ms", Fixed(4)).or(60000),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=2,
    flexible: 2,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        since(1, "error_code", Fixed(2)),
        all(
            "replica_election_results",
            Array(&Struct(&plain(&[
                all("topic", Str).names(Role::Topic),
                all(
                    "partition_result",
                    Array(&Struct(&plain(&[
                        all("partition_id", Fixed(4)),
                        all("error_code", Fixed(2)),
                        all("error_message", Str),
                    ]))),
                ),
            ]))),
        ),
    ]),
};
