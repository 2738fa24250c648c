//! The bodies of AlterReplicaLogDirs. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 1..=2,
    flexible: 2,
    body: &plain(&[all(
        "dirs",
        Array(&Struct(&plain(&[
            all("path", Str),
            all(
                "topics",
                Array(&Struct(&plain(&[all("name", Str).names(Role::Topic), all("partitions", Array(&Fixed(4)))]))),
            ),
        ]))),
    )]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 1..=2,
    flexible: 2,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all(
            "results",
            Array(&Struct(&plain(&[
                all("topic_name", Str).names(Role::Topic),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[all("partition_index", Fixed(4)), all("error_code", Fixed(2))]))),
                ),
            ]))),
        ),
    ]),
};
