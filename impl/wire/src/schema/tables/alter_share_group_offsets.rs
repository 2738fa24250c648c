//! The bodies of AlterShareGroupOffsets. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[
        all("group_id", Str).names(Role::Group),
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("topic_name", Str).names(Role::Topic),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[all("partition_index", Fixed(4)), all("start_offset", Fixed(8))]))),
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
        all("error_message", Str).or(NULL),
        all(
            "responses",
            Array(&Struct(&plain(&[
                all("topic_name", Str).names(Role::Topic),
                all("topic_id", Fixed(16)),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[
                        all("partition_index", Fixed(4)),
                        all("error_code", Fixed(2)),
                        all("error_message", Str).or(NULL),
                    ]))),
                ),
            ]))),
        ),
    ]),
};
