//! The bodies of AssignReplicasToDirs. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[
        all("broker_id", Fixed(4)),
        all("broker_epoch", Fixed(8)).or(-1),
        all(
            "directories",
            Array(&Struct(&plain(&[
                all("id", Fixed(16)),
                all(
                    "topics",
                    Array(&Struct(&plain(&[
                        all("topic_id", Fixed(16)),
                        all("partitions", Array(&Struct(&plain(&[all("partition_index", Fixed(4))])))),
                    ]))),
                ),
            ]))),
        ),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all("error_code", Fixed(2)),
        all(
            "directories",
            Array(&Struct(&plain(&[
                all("id", Fixed(16)),
                all(
                    "topics",
                    Array(&Struct(&plain(&[
                        all("topic_id", Fixed(16)),
                        all(
                            "partitions",
                            Array(&Struct(&plain(&[all("partition_index", Fixed(4)), all("error_code", Fixed(2))]))),
                        ),
                    ]))),
                ),
            ]))),
        ),
    ]),
};
