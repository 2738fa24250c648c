//! The bodies of ListPartitionReassignments. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[
        all("timeout_ms", Fixed(4)).or(60000),
        all(
            "topics",
            Array(&Struct(&plain(&[all("name", Str).names(Role::Topic), all("partition_indexes", Array(&Fixed(4)))]))),
        )
        .or(NULL),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all("error_code", Fixed(2)),
        all("error_message", Str),
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("name", Str).names(Role::Topic),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[
                        all("partition_index", Fixed(4)),
                        all("replicas", Array(&Fixed(4))),
                        all("adding_replicas", Array(&Fixed(4))),
                        all("removing_replicas", Array(&Fixed(4))),
                    ]))),
                ),
            ]))),
        ),
    ]),
};
